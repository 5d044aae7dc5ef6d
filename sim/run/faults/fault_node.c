/* Starting and stopping nodes, and the faults of single nodes: crashes, restarts, freezes, full
 * disks, clock skew and churn from a trace file.
 *
 * A fault's function is called with FC_PHASE_BEGIN, with FC_PHASE_NEXT at any time that it has
 * asked for through fc_fault_go_on, and with FC_PHASE_END when its duration (`for_us`) is over.
 * Faults may overlap, so `run->faulty` counts those that keep each node down. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/bootstrap.h"
#include "sim/run/priv.h"
#include "store/util/list.h"

enum { TRACE_ROWS_MAX = 10000000 };

enum { START_RETRY_US = 1000000 };

void fc_run_start(struct fc_run *run, uint32_t node)
{
    if (fc_fleet_is_up(&run->fleet, node) || run->faulty[node] != 0)
        return;
    /* A node that is not a member yet must wait until some node is up that can admit it. */
    if (!fc_fleet_can_start(&run->fleet, node)) {
        fc_run_alarm(run, fc_run_now_us(run) + START_RETRY_US, FC_ACTION_START, node);
        return;
    }
    fc_bootstrap_assign(run, node);
    fc_collude_prepare(run, node);
    fc_fleet_start(&run->fleet, node);
}

void fc_run_take_down(struct fc_run *run, uint32_t node)
{
    if (run->faulty[node] < UINT8_MAX)
        run->faulty[node]++;
    if (fc_fleet_is_up(&run->fleet, node))
        fc_fleet_crash(&run->fleet, node);
}

void fc_run_bring_back(struct fc_run *run, uint32_t node)
{
    if (run->faulty[node] != 0)
        run->faulty[node]--;
    fc_run_start(run, node);
}

void fc_fault_crash(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    for (uint32_t i = 0; i < fault->count; i++)
        if (phase == FC_PHASE_BEGIN)
            fc_run_take_down(run, fault->nodes[i]);
        else
            fc_run_bring_back(run, fault->nodes[i]);
}

void fc_fault_restart(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    for (uint32_t i = 0; i < fault->count; i++) {
        if (fc_fleet_is_up(&run->fleet, fault->nodes[i]))
            fc_fleet_crash(&run->fleet, fault->nodes[i]);
        run->faulty[fault->nodes[i]] = 1; /* overrides any fault that keeps it down */
        fc_run_bring_back(run, fault->nodes[i]);
    }
}

void fc_fault_freeze(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    for (uint32_t i = 0; i < fault->count; i++)
        fc_network_freeze(fc_fleet_network(&run->fleet), fault->nodes[i], phase == FC_PHASE_BEGIN);
}

void fc_fault_disk_full(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    for (uint32_t i = 0; i < fault->count; i++)
        fc_world_disk_full(run->fleet.world, fault->nodes[i], phase == FC_PHASE_BEGIN);
}

/* -- clocks ----------------------------------------------------------------------------------- */

void fc_fault_skew(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    int64_t skew_ms = phase == FC_PHASE_BEGIN ? fault->spec.skew_ms : 0;
    for (uint32_t i = 0; i < fault->count; i++)
        fc_world_skew(run->fleet.world, fault->nodes[i], skew_ms);
}

/* When the fault begins for the last time. Repetitions begin only before the run ends. */
static uint64_t last_start_us(const struct fc_fault_spec *spec, uint64_t run_us)
{
    if (spec->every_us == 0 || spec->at_us >= run_us)
        return spec->at_us;
    return spec->at_us + (run_us - 1 - spec->at_us) / spec->every_us * spec->every_us;
}

/* Returns the time by which all heads signed under clock skew are valid everywhere, or 0 if there
 * is nothing to wait for. A fast clock dates its heads in the future, and a node holds such a head
 * back until its own clock gets there. So if a clock is 30 s ahead until t = 100 s, its last head
 * is due at t = 130 s. */
uint64_t fc_fault_due_us(const struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    /* `due_us` is when a correct clock reaches the latest date that any fast clock signed.
     * `ahead_us` and `behind_us` are the largest skews that are never undone. */
    uint64_t ahead_us = 0, behind_us = 0, due_us = 0;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fc_fault_spec *spec = &scenario->faults[i];
        bool is_permanent = spec->for_us == 0;
        uint64_t start_us = last_start_us(spec, scenario->run_us);
        uint64_t end_us = is_permanent ? scenario->run_us : start_us + spec->for_us;
        uint64_t skew_us = (uint64_t)(spec->skew_ms < 0 ? -spec->skew_ms : spec->skew_ms) * 1000;
        if (spec->kind != FC_FAULT_SKEW)
            continue;
        end_us = end_us < scenario->run_us ? end_us : scenario->run_us;
        if (spec->skew_ms > 0 && end_us + skew_us > due_us)
            due_us = end_us + skew_us;
        if (is_permanent && spec->skew_ms > 0 && skew_us > ahead_us)
            ahead_us = skew_us;
        if (is_permanent && spec->skew_ms < 0 && skew_us > behind_us)
            behind_us = skew_us;
    }

    /* With permanent skews, the slowest clock must reach the time that the fastest showed at the
     * end. */
    uint64_t worst_pair_us = scenario->run_us + ahead_us + behind_us;
    return ahead_us + behind_us > 0 && worst_pair_us > due_us ? worst_pair_us : due_us;
}

/* -- trace files ------------------------------------------------------------------------------ */

/* Parses a whole line `time_s node up|down`; node numbers have up to nine digits. */
static bool read_row(const char *line, uint32_t nodes, struct fc_churn_row *row)
{
    char direction[8];
    double at_s;
    unsigned node;
    int end = 0;
    if (sscanf(line, "%lf %9u %7s %n", &at_s, &node, direction, &end) != 3 || line[end] != 0)
        return false;
    bool up = strcmp(direction, "up") == 0;
    if (!(at_s >= 0 && at_s < 1e9) || node >= nodes || (!up && strcmp(direction, "down") != 0))
        return false;
    *row = (struct fc_churn_row){(uint64_t)(at_s * 1e6 + 0.5), node, up};
    return true;
}

/* The lines must ascend in time, and # begins a comment. */
enum fc_err fc_fault_read_trace(struct fc_run *run, struct fc_active_fault *fault)
{
    FILE *file = fopen(fault->spec.path, "r");
    char *line = nullptr;
    size_t line_cap = 0;
    uint32_t line_number = 0, cap = 0;
    if (!file)
        return fc_error_set(run->error, FC_E_MISSING, "%s: %s", fault->spec.path, strerror(errno));

    fault->keeps_down = calloc(run->fleet.nodes, sizeof *fault->keeps_down);
    enum fc_err err = fault->keeps_down ? FC_OK : FC_E_NOMEM;
    while (err == FC_OK && getline(&line, &line_cap, file) >= 0) {
        struct fc_churn_row row;
        line_number++;
        line[strcspn(line, "#\n")] = 0;
        if (line[strspn(line, " \t\r")] == 0)
            continue;
        if (!read_row(line, run->fleet.nodes, &row) || fault->row_count == TRACE_ROWS_MAX ||
            (fault->row_count != 0 && row.at_us < fault->rows[fault->row_count - 1].at_us)) {
            err = fc_error_set(
                run->error, FC_E_FORMAT,
                "%s:%u: expected `seconds node up` or `seconds node down`, with ascending "
                "seconds and node numbers below %u",
                fault->spec.path, line_number, run->fleet.nodes);
            break;
        }
        if (!fc_list_room(fault->rows, fault->row_count, cap)) {
            err = FC_E_NOMEM;
            break;
        }
        fault->rows[fault->row_count++] = row;
    }

    if (err == FC_OK && ferror(file)) /* a directory, for example */
        err = fc_error_set(run->error, FC_E_MISSING, "%s: %s", fault->spec.path, strerror(errno));
    free(line);
    fclose(file);
    return err;
}

/* Skips the remaining rows, and brings back the nodes that the trace keeps down. */
static void end_trace(struct fc_run *run, struct fc_active_fault *fault)
{
    fault->row_next = fault->row_count;
    for (uint32_t node = 0; fault->keeps_down && node < run->fleet.nodes; node++)
        if (fault->keeps_down[node])
            fc_run_bring_back(run, node);
}

/* Applies the rows that are due, and asks to be called again at the time of the next one. */
void fc_fault_trace(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    uint64_t start_us = fault->spec.at_us;
    if (phase == FC_PHASE_END) {
        end_trace(run, fault);
        return;
    }
    /* A trace without a duration simply stops at its last row. Clearing `begun` marks it as a fault
     * that needs no undoing when the run ends. */
    if (fault->spec.for_us == 0)
        fault->begun = false;
    while (fault->row_next < fault->row_count) {
        const struct fc_churn_row *row = &fault->rows[fault->row_next];
        if (start_us + row->at_us > fc_run_now_us(run)) {
            fc_fault_go_on(run, fault, start_us + row->at_us);
            return;
        }
        /* A "down" row is ignored if some fault keeps the node down already. */
        if (row->up) {
            fault->keeps_down[row->node] = false;
            fc_run_bring_back(run, row->node);
        } else if (run->faulty[row->node] == 0) {
            fault->keeps_down[row->node] = true;
            fc_run_take_down(run, row->node);
        }
        fault->row_next++;
    }
}
