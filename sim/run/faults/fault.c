/* When faults begin and end. What they do is in sim/run/fault_*.c. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/run/priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { RANDOM_LIVE_MAX = 1024 };

static void (*const plays[FC_FAULT_KINDS])(struct fc_run *run, struct fc_active_fault *fault,
                                           enum fc_phase phase) = {
#define PLAY(with, id, name, word, traits, text) [FC_FAULT_##id] = fc_fault_##name,
    FC_FAULT_TABLE(PLAY, )
#undef PLAY
};

/* NULL on failure; `why` is then set unless memory ran out. It may be NULL. */
static struct fc_active_fault *add(struct fc_run *run, const struct fc_fault_spec *spec,
                                   struct fc_topology_fault *why)
{
    if (!fc_list_room(run->faults, run->fault_count, run->fault_cap))
        return NULL;
    struct fc_active_fault *fault = malloc(sizeof *fault);
    if (!fault)
        return NULL;
    *fault = (struct fc_active_fault){.spec = *spec, .index = run->fault_count};
    run->faults[run->fault_count++] = fault;
    if (fc_fault_has(spec->kind, FC_FAULT_OF_UNDERLAY))
        return fc_fault_select_outage(run, fault, why) == FC_OK ? fault : NULL;
    fault->nodes = fc_run_pick(run, &spec->pick, NULL, &fault->count);
    return fault->nodes ? fault : NULL;
}

static enum fc_err refuse(struct fc_run *run, const struct fc_fault_spec *spec, const char *why)
{
    char line[16] = "";
    if (spec->line != 0) /* a fault from --set has none */
        snprintf(line, sizeof line, ":%u", spec->line);
    return fc_error_set(run->error, FC_E_ARG, "%s%s: %s %s", run->scenario->name, line,
                        fc_fault_name(spec->kind), why);
}

enum fc_err fc_fault_begin_all(struct fc_run *run)
{
    for (uint32_t i = 0; i < run->scenario->fault_count; i++) {
        const struct fc_fault_spec *spec = &run->scenario->faults[i];
        struct fc_topology_fault why = {{0}};
        struct fc_active_fault *fault = add(run, spec, &why);
        if (fault && fc_pick_is_zero(&spec->pick))
            continue;
        if (!fault || fc_fault_check_selection(run, fault, &why) != FC_OK)
            return why.text[0] ? refuse(run, spec, why.text) : FC_E_NOMEM;
        enum fc_err err = spec->path ? fc_fault_read_trace(run, fault) : FC_OK;
        if (err != FC_OK)
            return err;
        fc_run_alarm(run, spec->at_us, FC_ACTION_FAULT, i);
    }
    return FC_OK;
}

void fc_fault_finish(struct fc_run *run)
{
    for (uint32_t i = 0; i < run->fault_count; i++) {
        fc_fault_free_snapshots(run->faults[i]);
        free(run->faults[i]->nodes);
        if (i < run->scenario->fault_count) /* a repetition borrows its rows */
            free(run->faults[i]->rows);
        free(run->faults[i]->keeps_down);
        free(run->faults[i]->outage.sites);
        free(run->faults[i]->outage.edges);
        free(run->faults[i]);
    }
    free(run->faults);
    free(run->churners);
}

static void tell_end(struct fc_run *run, const struct fc_active_fault *fault)
{
    fc_event_fault(run, "heal", fault);
    fc_results_fault_end(run->results, fc_run_now_us(run), fault->number);
}

void fc_fault_note_lifted(struct fc_run *run, enum fc_fault_kind kind)
{
    for (uint32_t i = 0; i < run->fault_count; i++)
        if (run->faults[i]->begun && run->faults[i]->spec.kind == kind)
            fc_results_fault_lifted(run->results, fc_run_now_us(run), run->faults[i]->number);
}

static void begin(struct fc_run *run, struct fc_active_fault *fault)
{
    const struct fc_fault_spec *spec = &fault->spec;
    const char *name = fc_fault_name(spec->kind);
    fc_run_say(run, "%s of %u nodes begins", name, fault->count);
    bool joins = spec->kind == FC_FAULT_JOIN; /* more nodes may join than there are to pick */
    uint32_t before = fc_fleet_count(&run->fleet);
    fault->number = fc_results_fault(run->results, fc_run_now_us(run), name,
                                     joins ? spec->pick.count : fault->count);
    fc_event_fault(run, "fault", fault);
    fault->begun = true;
    run->decisions.is_deciding = fc_fault_has(spec->kind, FC_FAULT_DECIDES);
    run->decisions.fault = fault->number;
    plays[spec->kind](run, fault, FC_PHASE_BEGIN);
    run->decisions.is_deciding = false;
    if (joins)
        fc_results_fault_nodes(run->results, fault->number, fc_fleet_count(&run->fleet) - before);
    if (joins)
        fc_warn(&run->warnings, "join-skipped",
                spec->pick.count - (fc_fleet_count(&run->fleet) - before),
                "a node did not join: the node chosen to admit it could not, or random faults had "
                "reached "
                "their limit of newcomers");
    if (!fc_fault_has(spec->kind, FC_WITH_FOR)) {
        fault->ended = true;
        tell_end(run, fault);
    } else if (spec->for_us != 0) {
        fc_run_alarm(run, fc_run_now_us(run) + spec->for_us, FC_ACTION_FAULT_END, fault->index);
    }
}

static bool is_held_by_another(const struct fc_run *run, enum fc_fault_kind kind, uint32_t node)
{
    for (uint32_t i = 0; i < run->fault_count; i++) {
        const struct fc_active_fault *other = run->faults[i];
        if (other->spec.kind != kind || !other->begun || other->ended)
            continue;
        uint32_t at = (uint32_t)fc_lower_bound(j, other->count, other->nodes[j] < node);
        if (at < other->count && other->nodes[at] == node)
            return true;
    }
    return false;
}

/* Where faults of one kind overlap, a node stays affected until the last of them ends. */
static void undo(struct fc_run *run, struct fc_active_fault *fault)
{
    enum fc_fault_kind kind = fault->spec.kind;
    if (!fc_fault_has(kind, FC_FAULT_NESTS)) {
        plays[kind](run, fault, FC_PHASE_END);
        return;
    }
    fault->ended = true;
    for (uint32_t i = 0; i < fault->count; i++)
        if (!is_held_by_another(run, kind, fault->nodes[i]))
            plays[kind](run, &(struct fc_active_fault){.nodes = &fault->nodes[i], .count = 1},
                        FC_PHASE_END);
}

static void end(struct fc_run *run, struct fc_active_fault *fault)
{
    if (fault->ended)
        return;
    fault->ended = true;
    fc_run_say(run, "%s of %u nodes ends", fc_fault_name(fault->spec.kind), fault->count);
    undo(run, fault);
    tell_end(run, fault);
}

/* The same again, of others. */
static void plan_next(struct fc_run *run, const struct fc_active_fault *fault)
{
    struct fc_fault_spec spec = fault->spec;
    spec.at_us += spec.every_us;
    if (spec.every_us == 0 || spec.at_us >= run->scenario->run_us)
        return;
    struct fc_active_fault *next = add(run, &spec, NULL);
    if (!next)
        return;
    if (spec.kind == FC_FAULT_TRACE) {
        next->rows = fault->rows;
        next->row_count = fault->row_count;
        next->keeps_down = calloc(run->fleet.nodes, sizeof *next->keeps_down);
        if (!next->keeps_down)
            return;
    }
    fc_run_alarm(run, spec.at_us, FC_ACTION_FAULT, next->index);
}

void fc_fault_alarm(struct fc_run *run, enum fc_action action, uint32_t index)
{
    struct fc_active_fault *fault = run->faults[index];
    if (action == FC_ACTION_FAULT) {
        plan_next(run, fault);
        begin(run, fault);
    } else if (action == FC_ACTION_FAULT_END) {
        end(run, fault);
    } else {
        plays[fault->spec.kind](run, fault, FC_PHASE_NEXT);
    }
}

/* What lasts longer than the run ends with it, but for crashes that were for good. */
void fc_fault_end_all(struct fc_run *run)
{
    for (uint32_t i = 0; i < run->fault_count; i++)
        if (run->faults[i]->begun && run->faults[i]->spec.for_us != 0)
            end(run, run->faults[i]);
    for (uint32_t i = 0; i < run->fault_count; i++) {
        struct fc_active_fault *fault = run->faults[i];
        if (fault->begun && !fault->ended && fc_fault_has(fault->spec.kind, FC_FAULT_MENDED))
            undo(run, fault);
    }
}

/* -- at random -------------------------------------------------------------------------------- */

static void random_fault(struct fc_run *run, const struct fc_fault_spec *from,
                         const enum fc_fault_kind *kinds, uint32_t count)
{
    enum fc_fault_kind kind = kinds[fc_rng_below(&run->rng, count)];
    struct fc_fault_spec spec = {.kind = kind,
                                 .at_us = fc_run_now_us(run),
                                 .for_us = 500000 + fc_rng_below(&run->rng, 15000000),
                                 .skew_ms = (int64_t)fc_rng_below(&run->rng, 120000) - 60000,
                                 .factor_milli = 1000 + (uint32_t)fc_rng_below(&run->rng, 20000),
                                 .loss_ppm = (uint32_t)fc_rng_below(&run->rng, 300000),
                                 .line = from->line};
    spec.pick =
        (struct fc_pick){.kind = FC_PICK_COUNT,
                         .count = 1 + (uint32_t)fc_rng_below(&run->rng, 1 + run->fleet.nodes / 3)};
    if (kind >= FC_FAULT_JOIN) /* of one operator at a time */
        spec.pick.count = 1;
    fc_warn(&run->warnings, "random-fault-limit", run->fault_count >= RANDOM_LIVE_MAX,
            "random faults stopped at the limit of %d faults in a run; lower their rate",
            RANDOM_LIVE_MAX);
    struct fc_active_fault *fault =
        run->fault_count < RANDOM_LIVE_MAX ? add(run, &spec, NULL) : NULL;
    if (fault)
        begin(run, fault);
}

static void at_random(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase,
                      const enum fc_fault_kind *kinds, uint32_t count)
{
    const struct fc_fault_spec *spec = &fault->spec;
    uint64_t now_us = fc_run_now_us(run);
    uint64_t end_us = spec->for_us ? spec->at_us + spec->for_us : run->scenario->run_us;
    if (phase == FC_PHASE_END || now_us > end_us)
        return;
    if (phase == FC_PHASE_NEXT)
        random_fault(run, spec, kinds, count);
    uint64_t wait_us = fc_run_wait_us(run, UINT64_C(3600000000) / spec->per_hour);
    fc_fault_go_on(run, fault, now_us + 1 + wait_us);
}

/* One that passes, over a few nodes. */
void fc_fault_random(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    static const enum fc_fault_kind kinds[] = {
        FC_FAULT_CRASH, FC_FAULT_CRASH,   FC_FAULT_PARTITION, FC_FAULT_ISOLATE,   FC_FAULT_CUT,
        FC_FAULT_CUT,   FC_FAULT_LOSS,    FC_FAULT_SLOW,      FC_FAULT_DISK_FULL, FC_FAULT_SKEW,
        FC_FAULT_JOIN,  FC_FAULT_RECOVER, FC_FAULT_ROTATE};
    at_random(run, fault, phase, kinds, run->fleet.light ? 8 : sizeof kinds / sizeof kinds[0]);
}

void fc_fault_abuse(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    static const enum fc_fault_kind kinds[] = {FC_FAULT_STRAY_LIST, FC_FAULT_RETIRED_KEY,
                                               FC_FAULT_LATE_RIVAL, FC_FAULT_IMPOSE_KEY,
                                               FC_FAULT_CLAIM_NODE, FC_FAULT_ROTATE};
    at_random(run, fault, phase, kinds, sizeof kinds / sizeof kinds[0]);
}

void fc_fault_govern(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    static const enum fc_fault_kind kinds[] = {
        FC_FAULT_REVOKE,  FC_FAULT_REVOKE,   FC_FAULT_REMOVE,  FC_FAULT_READMIT, FC_FAULT_READMIT,
        FC_FAULT_READMIT, FC_FAULT_TAKEDOWN, FC_FAULT_RECOVER, FC_FAULT_ROTATE,  FC_FAULT_RIVALS,
        FC_FAULT_RENEW,   FC_FAULT_EXPIRE,   FC_FAULT_EXPIRE,
    };
    at_random(run, fault, phase, kinds, sizeof kinds / sizeof kinds[0]);
}
