/* Changes of membership, by governors and operators. */
#include <stdio.h>

#include "sim/run/bootstrap.h"
#include "sim/run/priv.h"
#include "sim/world/abuse.h"

enum { HEARD_US = 1000000 }; /* after which an operator checks whether it was admitted */

static uint32_t someone_up(struct fc_run *run)
{
    for (uint32_t i = 0; i < 64; i++) {
        uint32_t node = (uint32_t)fc_rng_below(&run->rng, run->fleet.nodes);
        if (fc_fleet_is_awake(&run->fleet, node) && run->honest[node] && !run->left[node] &&
            !fc_eclipse_is_cut_off(run, node))
            return node;
    }
    return FC_WORLD_NONE;
}

static bool may_govern(const struct fc_run *run, uint32_t node)
{
    return node != FC_WORLD_NONE && fc_world_can_govern(run->fleet.world, node);
}

static void describe_newcomer(struct fc_run *run, const struct fc_active_fault *fault,
                              uint32_t node, char name[FC_WORLD_NAME_MAX])
{
    snprintf(name, FC_WORLD_NAME_MAX, "new%u", node);
    fc_classes_join(&run->classes, node, fault->spec.pick.class_name);
    fc_run_place_newcomer(run, node);
    fc_run_describe_node(run, node, name);
    fc_run_record_class(run, node);
}

static void join_light(struct fc_run *run, const struct fc_active_fault *fault)
{
    char name[FC_WORLD_NAME_MAX];
    uint32_t node = run->fleet.nodes + run->light_newcomers++;
    describe_newcomer(run, fault, node, name);
    fc_fleet_apply_class(&run->fleet, node);
    fc_run_start(run, node);
}

static void join_full(struct fc_run *run, const struct fc_active_fault *fault)
{
    char name[FC_WORLD_NAME_MAX];
    uint32_t at = someone_up(run), node = fc_world_count(run->fleet.world);
    if (!may_govern(run, at) || node >= run->total)
        return;
    describe_newcomer(run, fault, node, name);
    fc_world_prepare(run->fleet.world, name, at, fc_fleet_dials_only(&run->fleet, node));
    if (run->topology.sites[run->site_of[node]].country[0] != 0)
        fc_world_country(run->fleet.world, node, run->topology.sites[run->site_of[node]].country);
    fc_fleet_apply_class(&run->fleet, node);
    fc_bootstrap_assign(run, node);
    fc_world_start(run->fleet.world, node);
    fc_world_admit(run->fleet.world, node, at);
    if (run->bootstrap)
        fc_world_introduce(run->fleet.world, node, at);
}

void fc_fault_join(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    for (uint32_t i = 0; i < fault->spec.pick.count; i++)
        if (run->fleet.light)
            join_light(run, fault);
        else
            join_full(run, fault);
}

uint32_t fc_run_newcomers(const struct fc_scenario *scenario)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fc_fault_spec *fault = &scenario->faults[i];
        uint64_t times = 1;
        if (fault->every_us != 0 && fault->at_us < scenario->run_us)
            times += (scenario->run_us - fault->at_us) / fault->every_us;
        if (fault->kind == FC_FAULT_JOIN)
            count += (uint32_t)(fault->pick.count * times);
        else if (fault->kind == FC_FAULT_RANDOM)
            count += 64;
    }
    return count;
}

/* Each joins through a randomly chosen node. */
static void govern(struct fc_run *run, const struct fc_active_fault *fault,
                   void (*act)(struct fc_run *run, uint32_t owner, uint32_t at), bool of_revoked)
{
    struct fc_world *world = run->fleet.world;
    for (uint32_t i = 0; i < fault->count; i++) {
        uint32_t owner = fault->nodes[i], at = someone_up(run);
        if (!may_govern(run, at) || owner >= fc_world_count(world))
            continue;
        struct fc_hash id = fc_world_participant(world, owner);
        struct fc_participant party;
        if (fc_ledger_participant(fc_replica_ledger(fc_world_replica(world, at)), &id, &party) !=
                FC_OK ||
            (party.revocation && !of_revoked))
            continue;
        act(run, owner, at);
    }
    someone_up(run); /* one extra draw, so that existing seeds give the same runs */
}

static void leave(struct fc_run *run, uint32_t owner)
{
    if (run->left[owner])
        return;
    run->left[owner] = 1;
    fc_results_leave(run->results, fc_run_now_us(run), owner);
}

static void revoke(struct fc_run *run, uint32_t owner, uint32_t at)
{
    struct fc_hash id = fc_world_participant(run->fleet.world, owner);
    struct fc_feed feed;
    if (fc_replica_feed(fc_world_replica(run->fleet.world, at), &id, &feed) != FC_OK)
        feed.version = 0;
    leave(run, owner);
    fc_world_revoke(run->fleet.world, owner, at, feed.version, FC_REVOKE_FREEZE);
}

void fc_fault_revoke(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    govern(run, fault, revoke, false);
}

static void remove_feed(struct fc_run *run, uint32_t owner, uint32_t at)
{
    leave(run, owner);
    fc_world_revoke(run->fleet.world, owner, at, 0, FC_REVOKE_REMOVE);
}

void fc_fault_remove(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    govern(run, fault, remove_feed, true);
}

/* Permanently. The initial nodes stay. */
void fc_fault_leave(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    struct fc_world *world = run->fleet.world;
    uint32_t left = 0;
    (void)phase;
    for (uint32_t i = run->fleet.nodes; i < fc_world_count(world) && left < fault->spec.pick.count;
         i++) {
        uint32_t at = someone_up(run);
        if (run->left[i] || !may_govern(run, at))
            continue;
        remove_feed(run, i, at);
        fc_run_take_down(run, i);
        left++;
    }
}

static void admit(struct fc_run *run, uint32_t owner, uint32_t at)
{
    fc_world_admit(run->fleet.world, owner, at);
}

/* The owners open their new incarnations at their own nodes as soon as they learn of them. */
static void open_incarnations(struct fc_run *run, const struct fc_active_fault *fault,
                              enum fc_phase phase)
{
    bool done = phase == FC_PHASE_NEXT;
    for (uint32_t i = 0; done && i < fault->count; i++)
        done = fc_world_open_incarnation(run->fleet.world, fault->nodes[i]);
    if (!done)
        fc_fault_go_on(run, fault, fc_run_now_us(run) + HEARD_US);
}

void fc_fault_readmit(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        govern(run, fault, admit, true);
    open_incarnations(run, fault, phase);
}

void fc_fault_renew(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    govern(run, fault, admit, false);
}

/* Uses a very short-lived certificate. */
static void let_end(struct fc_run *run, uint32_t owner, uint32_t at)
{
    fc_world_admit_for(run->fleet.world, owner, at, 1);
}

void fc_fault_expire(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    govern(run, fault, phase == FC_PHASE_END ? admit : let_end, false);
}

static void take_down(struct fc_run *run, uint32_t owner, uint32_t at)
{
    fc_world_takedown(run->fleet.world, owner, at);
}

void fc_fault_takedown(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    govern(run, fault, take_down, true);
}

/* Each half of the federation may receive a different charter first. */
void fc_fault_rivals(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)fault;
    if (phase == FC_PHASE_END) {
        run->settled = true;
        fc_world_pin_all(run->fleet.world);
        return;
    }
    uint32_t at = someone_up(run), other = someone_up(run);
    if (may_govern(run, at) && may_govern(run, other) && at != other)
        fc_world_rotate_twice(run->fleet.world, at, other);
}

/* Like the command: a new certificate, then immediately the head that opens its incarnation. */
static void recover(struct fc_run *run, uint32_t owner, uint32_t at)
{
    struct fc_world *world = run->fleet.world;
    enum fc_err err = fc_world_recover(world, owner, at);
    if (err == FC_OK)
        err = fc_world_publish(world, at, owner, NULL, 0);
    if (err != FC_OK)
        fc_run_say(run, "%s does not recover at %s: %s", fc_fleet_name(&run->fleet, owner),
                   fc_fleet_name(&run->fleet, at), fc_err_text(err));
}

void fc_fault_recover(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        govern(run, fault, recover, false);
    open_incarnations(run, fault, phase);
}

void fc_fault_rotate(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    uint32_t at = FC_WORLD_NONE;
    (void)phase;
    for (uint32_t i = 0; i <= fault->count; i++) /* for the same reason */
        at = someone_up(run);
    if (may_govern(run, at))
        fc_world_rotate(run->fleet.world, at);
}

void fc_fault_stray_list(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    const uint32_t at = someone_up(run);
    (void)fault;
    (void)phase;
    if (may_govern(run, at))
        fc_world_stray_list(run->fleet.world, at);
}

static void exhaust_numbers(struct fc_run *run, uint32_t owner, uint32_t at)
{
    fc_world_exhaust_numbers(run->fleet.world, owner, at);
}

void fc_fault_retired_key(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    govern(run, fault, exhaust_numbers, true);
}

void fc_fault_late_rival(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_END) {
        fc_fault_rivals(run, fault, phase);
        return;
    }
    const uint32_t at = someone_up(run);
    if (may_govern(run, at))
        fc_world_late_rival(run->fleet.world, at);
}

static void impose_key(struct fc_run *run, uint32_t owner, uint32_t at)
{
    fc_world_impose_key(run->fleet.world, owner, at);
    recover(run, owner, at);
}

void fc_fault_impose_key(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        govern(run, fault, impose_key, false);
    open_incarnations(run, fault, phase);
}

static void claim_node(struct fc_run *run, uint32_t owner, uint32_t at)
{
    fc_world_claim_node(run->fleet.world, owner, at);
}

void fc_fault_claim_node(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    govern(run, fault, claim_node, false);
}
