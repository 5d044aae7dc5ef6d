/* Faults that change the membership, by acts of governors and operators. sim/scenario/faults.h
 * describes each of them. Throughout, `owner` is the participant that an act concerns, and `via` is
 * the node through which its records are submitted. `run->left` marks the participants that have
 * been revoked or removed.
 *
 * A fault's function is called with FC_PHASE_BEGIN, with FC_PHASE_NEXT at any time that it has
 * asked for through fc_fault_go_on, and with FC_PHASE_END when its duration is over. */
#include <stdio.h>

#include "sim/run/bootstrap.h"
#include "sim/run/priv.h"
#include "sim/world/abuse.h"
#include "sim/world/gate.h"

enum { ADMISSION_POLL_US = 1000000 }; /* how often an operator checks whether it was admitted */

/* Draws a running, honest member that no eclipse attack has cut off. Returns FC_WORLD_NONE if 64
 * draws find none. */
static uint32_t pick_honest_node(struct fc_run *run)
{
    for (uint32_t i = 0; i < 64; i++) {
        uint32_t node = (uint32_t)fc_rng_below(&run->rng, run->fleet.nodes);
        if (fc_fleet_is_awake(&run->fleet, node) && run->honest[node] && !run->left[node] &&
            !fc_eclipse_is_cut_off(run, node))
            return node;
    }
    return FC_WORLD_NONE;
}

/* Whether governors can submit records through this node: it is up, has disk space, and knows their
 * charter. They also heed the warning of a node whose signing gate is closed. */
static bool may_govern(const struct fc_run *run, uint32_t node)
{
    return node != FC_WORLD_NONE && fc_world_can_govern(run->fleet.world, node) &&
           fc_world_gate_is_open(run->fleet.world, node);
}

/* Gives a joining node its name, class and site, and enters it into the results. */
static void register_newcomer(struct fc_run *run, const struct fc_active_fault *fault,
                              uint32_t node, char name[FC_WORLD_NAME_MAX])
{
    snprintf(name, FC_WORLD_NAME_MAX, "new%u", node);
    fc_classes_join(&run->classes, node, fault->spec.pick.class_name);
    fc_run_place_newcomer(run, node);
    fc_run_describe_node(run, node, name);
    fc_run_record_class(run, node);
    fc_work_add_joiner(run, node);
}

/* Adds a light node, which has no replica and needs no certificate. */
static void join_light(struct fc_run *run, const struct fc_active_fault *fault)
{
    char name[FC_WORLD_NAME_MAX];
    uint32_t node = run->fleet.nodes + run->light_newcomers++;
    register_newcomer(run, fault, node, name);
    fc_fleet_apply_class(&run->fleet, node);
    fc_run_start(run, node);
}

/* Adds a full node and its operator, whom the governors admit. */
static void join_full(struct fc_run *run, const struct fc_active_fault *fault)
{
    char name[FC_WORLD_NAME_MAX];
    uint32_t via = pick_honest_node(run), node = fc_world_count(run->fleet.world);
    if (!may_govern(run, via) || node >= run->total)
        return;

    register_newcomer(run, fault, node, name);
    fc_world_prepare(run->fleet.world, name, via, fc_fleet_dials_only(&run->fleet, node));
    if (run->topology.sites[run->site_of[node]].country[0] != 0)
        fc_world_country(run->fleet.world, node, run->topology.sites[run->site_of[node]].country);
    fc_fleet_apply_class(&run->fleet, node);
    fc_bootstrap_assign(run, node);

    fc_world_start(run->fleet.world, node);
    fc_world_admit(run->fleet.world, node, via);
    /* Give the new certificate to the peers on the node's bootstrap list too. */
    if (run->bootstrap)
        fc_world_introduce(run->fleet.world, node, via);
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

/* Returns how many nodes may join during the run, counting each repetition of a fault. */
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
            count += 64; /* a reserve for random joins */
    }
    return count;
}

/* Calls `act` for the operator of each of the fault's nodes, with a random honest node as `via`. An
 * operator is skipped if that node cannot submit records or does not know the operator. Revoked
 * operators are skipped too, unless `include_revoked` is set. */
static void apply_to_owners(struct fc_run *run, const struct fc_active_fault *fault,
                            void (*act)(struct fc_run *run, uint32_t owner, uint32_t via),
                            bool include_revoked)
{
    struct fc_world *world = run->fleet.world;
    for (uint32_t i = 0; i < fault->count; i++) {
        uint32_t owner = fault->nodes[i], via = pick_honest_node(run);
        if (!may_govern(run, via) || owner >= fc_world_count(world))
            continue;
        struct fc_hash id = fc_world_participant(world, owner);
        struct fc_participant participant;
        const struct fc_ledger *ledger = fc_replica_ledger(fc_world_replica(world, via));
        if (fc_ledger_participant(ledger, &id, &participant) != FC_OK)
            continue;
        if (participant.revocation && !include_revoked)
            continue;
        act(run, owner, via);
    }
    pick_honest_node(run); /* one extra draw, so that existing seeds give the same runs */
}

static void mark_as_left(struct fc_run *run, uint32_t owner)
{
    if (run->left[owner])
        return;
    run->left[owner] = 1;
    fc_event_leave(run, owner);
    fc_results_leave(run->results, fc_run_now_us(run), owner);
}

/* Freezes the owner's feed at the version that `via` has. */
static void revoke(struct fc_run *run, uint32_t owner, uint32_t via)
{
    struct fc_hash id = fc_world_participant(run->fleet.world, owner);
    struct fc_feed feed;
    if (fc_replica_feed(fc_world_replica(run->fleet.world, via), &id, &feed) != FC_OK)
        feed.version = 0;
    mark_as_left(run, owner);
    fc_world_revoke(run->fleet.world, owner, via, feed.version, FC_REVOKE_FREEZE);
}

void fc_fault_revoke(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    apply_to_owners(run, fault, revoke, false); /* skip revoked owners */
}

static void remove_feed(struct fc_run *run, uint32_t owner, uint32_t via)
{
    mark_as_left(run, owner);
    fc_world_revoke(run->fleet.world, owner, via, 0, FC_REVOKE_REMOVE);
}

void fc_fault_remove(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    apply_to_owners(run, fault, remove_feed, true); /* revoked owners too */
}

/* Removes the earliest of the participants that joined during the run, and stops their nodes for
 * good. The initial nodes and the hosted participants stay. */
void fc_fault_leave(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    struct fc_world *world = run->fleet.world;
    uint32_t removed = 0;
    const uint32_t first = fc_fleet_first_joiner_feed(&run->fleet);
    (void)phase;
    for (uint32_t i = first; i < fc_world_count(world) && removed < fault->spec.pick.count; i++) {
        uint32_t via = pick_honest_node(run);
        if (run->left[i] || !may_govern(run, via))
            continue;
        remove_feed(run, i, via);
        fc_run_take_down(run, i);
        removed++;
    }
}

static void admit(struct fc_run *run, uint32_t owner, uint32_t via)
{
    fc_world_admit(run->fleet.world, owner, via);
}

/* A readmission or recovery gives a feed a new incarnation, which its owner must open by signing a
 * first head. An owner can do that only once the new certificate has reached its own node. This
 * function therefore has the fault called again, until every owner has succeeded. */
static void open_incarnations(struct fc_run *run, const struct fc_active_fault *fault,
                              enum fc_phase phase)
{
    bool done = phase == FC_PHASE_NEXT; /* at FC_PHASE_BEGIN, only schedule the first poll */
    for (uint32_t i = 0; done && i < fault->count; i++)
        done = fc_world_open_incarnation(run->fleet.world, fault->nodes[i]);
    if (!done)
        fc_fault_go_on(run, fault, fc_run_now_us(run) + ADMISSION_POLL_US);
}

void fc_fault_readmit(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        apply_to_owners(run, fault, admit, true); /* revoked owners too */
    open_incarnations(run, fault, phase);
}

void fc_fault_renew(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    apply_to_owners(run, fault, admit, false); /* skip revoked owners */
}

/* Replaces the certificate with one that expires almost at once. */
static void expire_certificate(struct fc_run *run, uint32_t owner, uint32_t via)
{
    fc_world_admit_for(run->fleet.world, owner, via, 1);
}

/* The certificates expire when the fault begins, and are renewed when it ends. */
void fc_fault_expire(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    apply_to_owners(run, fault, phase == FC_PHASE_END ? admit : expire_certificate, false);
}

static void take_down(struct fc_run *run, uint32_t owner, uint32_t via)
{
    fc_world_takedown(run->fleet.world, owner, via);
}

void fc_fault_takedown(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    apply_to_owners(run, fault, take_down, true);
}

/* The governors sign two rival charters with the same predecessor, and submit them through
 * different nodes. When the fault ends, all operators pin (choose) the same one. */
void fc_fault_rivals(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)fault;
    if (phase == FC_PHASE_END) {
        run->settled = true; /* operators now know which rival to pin */
        fc_world_pin_all(run->fleet.world);
        return;
    }
    uint32_t via = pick_honest_node(run), other = pick_honest_node(run);
    if (may_govern(run, via) && may_govern(run, other) && via != other)
        fc_world_rotate_twice(run->fleet.world, via, other);
}

/* Replaces the owner's feed key by means of its recovery key, as the real command does. It submits
 * the new certificate, and then an empty delta, whose head opens the new incarnation. */
static void recover(struct fc_run *run, uint32_t owner, uint32_t via)
{
    struct fc_world *world = run->fleet.world;
    enum fc_err err = fc_world_recover(world, owner, via);
    if (err == FC_OK)
        err = fc_world_publish(world, via, owner, nullptr, 0);
    if (err != FC_OK)
        fc_run_say(run, "%s does not recover at %s: %s", fc_fleet_name(&run->fleet, owner),
                   fc_fleet_name(&run->fleet, via), fc_err_text(err));
}

void fc_fault_recover(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        apply_to_owners(run, fault, recover, false);
    open_incarnations(run, fault, phase);
}

/* The governors sign the next charter. */
void fc_fault_rotate(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    uint32_t via = FC_WORLD_NONE;
    (void)phase;
    /* Only the last draw counts. The others make existing seeds give the same runs. */
    for (uint32_t i = 0; i <= fault->count; i++)
        via = pick_honest_node(run);
    if (may_govern(run, via))
        fc_world_rotate(run->fleet.world, via);
}

/* A stranger submits a carry list (the records that stay in force under a new charter) to which no
 * charter commits. */
void fc_fault_stray_list(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    const uint32_t via = pick_honest_node(run);
    (void)fault;
    (void)phase;
    if (may_govern(run, via))
        fc_world_stray_list(run->fleet.world, via);
}

static void exhaust_numbers(struct fc_run *run, uint32_t owner, uint32_t via)
{
    fc_world_exhaust_numbers(run->fleet.world, owner, via);
}

/* Retired governors certify each owner with the highest possible sequence numbers, in an attempt to
 * leave none for its future certificates. */
void fc_fault_retired_key(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    apply_to_owners(run, fault, exhaust_numbers, true);
}

/* Retired governors sign a rival of the charter that replaced them. The fault ends like
 * `rivals`. */
void fc_fault_late_rival(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_END) {
        fc_fault_rivals(run, fault, phase);
        return;
    }
    const uint32_t via = pick_honest_node(run);
    if (may_govern(run, via))
        fc_world_late_rival(run->fleet.world, via);
}

/* The governors certify a feed key of their own choice for the owner, who then takes the feed back
 * with its recovery key. */
static void impose_key(struct fc_run *run, uint32_t owner, uint32_t via)
{
    fc_world_impose_key(run->fleet.world, owner, via);
    recover(run, owner, via);
}

void fc_fault_impose_key(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        apply_to_owners(run, fault, impose_key, false);
    open_incarnations(run, fault, phase);
}

static void claim_node(struct fc_run *run, uint32_t owner, uint32_t via)
{
    fc_world_claim_node(run->fleet.world, owner, via);
}

/* Another member claims the key of each owner's node as its own. */
void fc_fault_claim_node(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    (void)phase;
    apply_to_owners(run, fault, claim_node, false);
}
