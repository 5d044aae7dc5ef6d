#include "net/core/signing_gate.h"

#include "net/core/clock_exchange.h"
#include "net/core/clock_skew.h"
#include "net/session/heard.h"

static constexpr uint64_t day_ms = 24ULL * 3600 * 1000;
static constexpr uint64_t clone_pause_us = 3600ULL * FC_SECOND_US;

static uint64_t time_at(int64_t offset_ms, uint64_t now_us)
{
    const int64_t time_ms = offset_ms + (int64_t)(now_us / 1000);
    return time_ms > 0 ? (uint64_t)time_ms : 0;
}

/* -- who counts -------------------------------------------------------------------------------- */

/* The other nodes of the federation. A node has run if it has signed a descriptor, or was heard. */
struct others {
    bool has_node;                   /* in the ledger, even if it has not run */
    struct fc_heard_count nodes;     /* that have run */
    struct fc_heard_count operators; /* of those, without this node's own */
};

static struct others count_others(const struct fc_core *core)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const struct fc_hash own_operator = fc_heard_own_operator(core);
    struct others others = {.nodes = core->heard.nodes, .operators = core->heard.operators};
    others.has_node = others.nodes.count > 0 || others.operators.count > 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger) && others.operators.count < 2; i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        if (fc_key_eq(&node.key, &core->config.node_key))
            continue;
        others.has_node = true;
        if (!node.descriptor)
            continue;
        const struct fc_hash id = fc_heard_id_of_node(&node.key);
        fc_heard_count_add(&others.nodes, &id, 0);
        if (!fc_hash_eq(&node.participant, &own_operator))
            fc_heard_count_add(&others.operators, &node.participant, 0);
    }
    return others;
}

static bool is_sole_operator(const struct others *others)
{
    return others->operators.count == 0;
}

bool fc_gate_has_other_operator(const struct fc_ledger *ledger, const struct fc_key *node_key)
{
    struct fc_node self, node;
    if (fc_ledger_node(ledger, node_key, &self) != FC_OK)
        return false; /* no peer would answer it */
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        fc_ledger_node_at(ledger, i, &node);
        if (node.descriptor && !fc_hash_eq(&node.participant, &self.participant))
            return true;
    }
    return false;
}

/* -- the clock --------------------------------------------------------------------------------- */

static bool is_confirmed(const struct fc_gate *gate, int64_t offset_ms)
{
    return gate->confirmer != FC_CONFIRMED_BY_NOBODY &&
           !fc_clock_has_jumped(gate->confirmed_offset_ms, offset_ms);
}

/* Votes from before a jump are void, because the machine may have been suspended. */
static bool has_votes(const struct fc_gate *gate, int64_t offset_ms)
{
    const struct fc_gate_evidence *evidence = &gate->evidence;
    return evidence->votes.agreeing + evidence->votes.disagreeing > 0 &&
           !fc_clock_has_jumped(evidence->offset_ms, offset_ms);
}

static bool is_outvoted(const struct fc_gate *gate, int64_t offset_ms)
{
    if (gate->confirmer == FC_CONFIRMED_BY_OWNER && is_confirmed(gate, offset_ms))
        return false;
    return has_votes(gate, offset_ms) &&
           !fc_clocks_agree(gate->evidence.votes.median_offset_ms, offset_ms);
}

static bool is_clock_right(const struct fc_gate *gate, int64_t offset_ms)
{
    return (is_confirmed(gate, offset_ms) || has_votes(gate, offset_ms)) &&
           !is_outvoted(gate, offset_ms);
}

/* Whether the vote on an unconfirmed clock is tied, or awaited peers could still change its
 * outcome. The first votes after a gap may come from machines whose clocks are wrong too. */
static bool is_vote_pending(const struct fc_gate *gate, int64_t offset_ms, uint64_t now_us)
{
    const struct fc_clock_votes *votes = &gate->evidence.votes;
    if (is_confirmed(gate, offset_ms) || now_us >= gate->evidence.since_us + FC_GATE_SETTLE_US)
        return false;
    return votes->agreeing <= votes->disagreeing + votes->awaited &&
           votes->disagreeing <= votes->agreeing + votes->awaited;
}

/* An early date does no lasting harm, so in doubt the earlier of two times is taken. */
static uint64_t date_ms(const struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms)
{
    const int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    const bool is_pending = is_vote_pending(gate, offset_ms, now_us);
    if (!is_pending && is_clock_right(gate, offset_ms))
        return wall_ms;

    /* A vote that is still pending can only make the date earlier. */
    const int64_t median_offset_ms = gate->evidence.votes.median_offset_ms;
    int64_t others_offset_ms = gate->known_offset_ms;
    if (has_votes(gate, offset_ms) && (!is_pending || median_offset_ms < others_offset_ms))
        others_offset_ms = median_offset_ms;
    if (!fc_clock_has_jumped(others_offset_ms, offset_ms))
        return wall_ms;
    /* Peers that lie cannot move the date before a time that was confirmed. */
    const uint64_t others_ms = time_at(others_offset_ms, now_us);
    return fc_earlier(wall_ms, others_ms > gate->confirmed_ms ? others_ms : gate->confirmed_ms);
}

struct fc_clock_standing fc_gate_clock(const struct fc_gate *gate, uint64_t now_us,
                                       uint64_t wall_ms)
{
    if (!is_outvoted(gate, fc_clock_offset_ms(now_us, wall_ms)))
        return (struct fc_clock_standing){.view = FC_CLOCK_GOOD};
    const uint64_t others_ms = time_at(gate->evidence.votes.median_offset_ms, now_us);
    return (struct fc_clock_standing){
        .view = others_ms < wall_ms ? FC_CLOCK_AHEAD : FC_CLOCK_BEHIND, .others_ms = others_ms};
}

/* -- restarts ---------------------------------------------------------------------------------- */

struct fc_gate_memory fc_gate_memory_of_last_run(uint64_t last_run_ms)
{
    return (struct fc_gate_memory){.wall_ms = last_run_ms, .known_ms = last_run_ms};
}

/* Whether the downtime makes the node wait. Nobody could confirm the clock of a sole operator, who
 * would then wait after every night, so a day must have passed. */
static bool starts_a_wait(const struct fc_gate *gate, const struct fc_core *core, uint64_t saved_ms,
                          uint64_t wall_ms)
{
    const struct others others = count_others(core);
    if (is_sole_operator(&others) || !gate->config.expects_peers)
        return wall_ms + FC_SKEW_MS < saved_ms || wall_ms > saved_ms + day_ms;
    return fc_clock_has_jumped((int64_t)saved_ms, (int64_t)wall_ms);
}

void fc_gate_init(struct fc_gate *gate, struct fc_core *core, const struct fc_gate_config *config,
                  const struct fc_gate_memory *memory, uint64_t now_us, uint64_t wall_ms)
{
    fc_clock_exchange_watch(core, now_us, wall_ms);
    const int64_t offset_ms = core->jumps.offset_ms;
    *gate = (struct fc_gate){.config = *config,
                             .started_us = now_us,
                             .is_running = true,
                             .evidence = {.since_us = now_us, .offset_ms = offset_ms},
                             .known_offset_ms = offset_ms,
                             .open_us = now_us,
                             .jumps = core->jumps.count};
    if (memory->wall_ms == 0)
        return;

    /* The downtime is unknown, so it is taken to be zero. A longer one then looks like a jump. */
    gate->confirmer = memory->confirmer;
    gate->confirmed_offset_ms = fc_clock_offset_ms(now_us, memory->wall_ms);
    if (is_confirmed(gate, offset_ms))
        gate->confirmed_offset_ms = offset_ms;
    gate->confirmed_ms = memory->confirmed_ms;
    gate->known_offset_ms = fc_clock_offset_ms(now_us, memory->known_ms);
    gate->closed_before_start_us = memory->closed_ms * 1000;
    gate->has_waited = memory->has_waited;
    if (starts_a_wait(gate, core, memory->wall_ms, wall_ms))
        gate->gap_until_us = now_us + FC_CLOCK_DOUBT_US;
    else if (memory->gap_wait_ms > 0)
        gate->gap_until_us = now_us + fc_earlier(memory->gap_wait_ms * 1000, FC_CLOCK_DOUBT_US);
}

/* How long the node has run since the last gap, counted up to FC_CLOCK_DOUBT_US. */
static uint64_t gap_age_us(const struct fc_gate *gate, uint64_t now_us)
{
    if (now_us >= gate->gap_until_us)
        return FC_CLOCK_DOUBT_US;
    return FC_CLOCK_DOUBT_US - fc_earlier(gate->gap_until_us - now_us, FC_CLOCK_DOUBT_US);
}

uint64_t fc_gate_closed_us(const struct fc_gate *gate, uint64_t now_us)
{
    return gate->closed_before_start_us + (now_us - gate->open_us);
}

struct fc_gate_memory fc_gate_memory(const struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms)
{
    struct fc_gate_memory memory = {.wall_ms = wall_ms,
                                    .confirmed_ms = gate->confirmed_ms,
                                    .known_ms = time_at(gate->known_offset_ms, now_us),
                                    .gap_wait_ms =
                                        (FC_CLOCK_DOUBT_US - gap_age_us(gate, now_us)) / 1000,
                                    .closed_ms = fc_gate_closed_us(gate, now_us) / 1000,
                                    .has_waited = gate->has_waited};
    if (is_confirmed(gate, fc_clock_offset_ms(now_us, wall_ms)))
        memory.confirmer = gate->confirmer;
    return memory;
}

/* -- opening ----------------------------------------------------------------------------------- */

/* `heard` are those of `existing` that the node has caught up with. */
static bool has_heard_enough(const struct fc_heard_count *heard,
                             const struct fc_heard_count *existing, uint64_t now_us)
{
    if (heard->count != 1)
        return heard->count > 1;
    return existing->count <= 1 || now_us >= heard->first_us + FC_GATE_SETTLE_US;
}

static bool do_peers_confirm_clock(const struct fc_gate *gate, const struct others *others,
                                   uint64_t now_us)
{
    const struct fc_gate_evidence *evidence = &gate->evidence;
    const struct fc_clock_votes *votes = &evidence->votes;
    if (is_outvoted(gate, evidence->offset_ms))
        return false;
    if (is_confirmed(gate, evidence->offset_ms))
        return true;
    if (!is_sole_operator(others) && gap_age_us(gate, now_us) < FC_GATE_SETTLE_US)
        return false;
    if (!has_votes(gate, evidence->offset_ms))
        return false;
    /* The first vote may come from a machine whose clock is wrong in the same way. Unless the
     * outcome is clear, more operators get some time to be heard. */
    return votes->agreeing > votes->disagreeing + votes->awaited ||
           now_us >= evidence->since_us + FC_GATE_SETTLE_US;
}

/* A node without peers can only wait, in case its clock is corrected. A member that has not run
 * before may yet connect, and know that this node was rolled back. */
static bool may_open_alone(const struct fc_gate *gate, const struct others *others, uint64_t now_us)
{
    const uint64_t wait_us = others->has_node ? FC_GATE_START_US : 0;
    return !gate->config.expects_peers && !is_outvoted(gate, gate->evidence.offset_ms) &&
           now_us >= gate->gap_until_us && now_us >= gate->evidence.since_us + wait_us;
}

static void open_gate(struct fc_gate *gate)
{
    if (!is_confirmed(gate, gate->evidence.offset_ms))
        gate->confirmer = FC_CONFIRMED_BY_PEERS;
    gate->confirmed_offset_ms = gate->evidence.offset_ms;
    gate->has_opened = true;
}

static void weigh_evidence(struct fc_gate *gate, struct fc_core *core, uint64_t now_us,
                           uint64_t wall_ms)
{
    struct fc_gate_evidence *evidence = &gate->evidence;
    const struct others others = count_others(core);
    const struct fc_heard_count *heard = &core->heard.operators, *existing = &others.operators;
    if (is_sole_operator(&others)) {
        heard = &core->heard.nodes;
        existing = &others.nodes;
    }
    const struct fc_clock_poll poll = {.now_us = now_us,
                                       .wall_ms = wall_ms,
                                       .has_own_vote = is_confirmed(gate, evidence->offset_ms),
                                       .asks_own_nodes = is_sole_operator(&others)};
    fc_clock_votes_count(core, &poll, &evidence->votes);
    evidence->has_peer = heard->count > 0;
    gate->is_feed_confirmed |= core->heard.operators.count > 0;
    evidence->is_caught_up = has_heard_enough(heard, existing, now_us);

    const bool do_peers_open =
        evidence->is_caught_up && do_peers_confirm_clock(gate, &others, now_us);
    if (do_peers_open)
        gate->has_waited = false;
    if (do_peers_open || may_open_alone(gate, &others, now_us))
        open_gate(gate);
}

static void note_time(struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms)
{
    const int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    if (is_outvoted(gate, offset_ms)) {
        /* The peers' time must still count if they go away. */
        const int64_t date_offset_ms = fc_clock_offset_ms(now_us, date_ms(gate, now_us, wall_ms));
        if (date_offset_ms < gate->known_offset_ms)
            gate->known_offset_ms = date_offset_ms;
    } else if (is_confirmed(gate, offset_ms)) {
        gate->confirmed_ms = wall_ms;
        gate->known_offset_ms = offset_ms;
    }
}

static void note_open(struct fc_gate *gate, uint64_t now_us)
{
    gate->open_us = now_us;
    gate->closed_before_start_us = 0;
    gate->gap_until_us = 0;
}

void fc_gate_update(struct fc_gate *gate, struct fc_core *core, uint64_t now_us, uint64_t wall_ms)
{
    fc_clock_exchange_watch(core, now_us, wall_ms);
    if (core->jumps.count != gate->jumps) {
        gate->jumps = core->jumps.count;
        gate->gap_until_us = now_us + FC_CLOCK_DOUBT_US;
        gate->evidence =
            (struct fc_gate_evidence){.since_us = now_us, .offset_ms = core->jumps.offset_ms};
    }
    weigh_evidence(gate, core, now_us, wall_ms);
    note_time(gate, now_us, wall_ms);
    if (fc_gate_check(gate, FC_GATE_UNATTENDED, now_us, wall_ms).is_allowed)
        note_open(gate, now_us);
}

void fc_gate_confirm(struct fc_gate *gate, uint64_t now_us)
{
    open_gate(gate);
    gate->confirmer = FC_CONFIRMED_BY_OWNER;
    gate->has_waited = gate->is_feed_confirmed = true;
    gate->cloned_until_us = 0;
    note_time(gate, now_us, time_at(gate->evidence.offset_ms, now_us));
    note_open(gate, now_us);
}

void fc_gate_note_clone(struct fc_gate *gate, uint64_t now_us)
{
    gate->cloned_until_us = now_us + clone_pause_us;
    gate->has_waited = false;
}

/* -- verdicts ---------------------------------------------------------------------------------- */

static enum fc_gate_state state_at(const struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms)
{
    const enum fc_clock_view view = fc_gate_clock(gate, now_us, wall_ms).view;
    if (view == FC_CLOCK_AHEAD)
        return FC_GATE_CLOCK_AHEAD;
    if (gate->has_opened && !is_confirmed(gate, fc_clock_offset_ms(now_us, wall_ms)))
        return FC_GATE_JUMPED;
    if (!gate->has_opened || view == FC_CLOCK_BEHIND)
        return FC_GATE_UNCONFIRMED;
    return now_us < gate->cloned_until_us ? FC_GATE_CLONED : FC_GATE_OPEN;
}

/* Whether the node has only just started, and a peer may be about to answer. */
static bool awaits_first_peer(const struct fc_gate *gate, uint64_t now_us)
{
    return !gate->has_opened && !gate->evidence.has_peer &&
           now_us < gate->started_us + FC_GATE_START_US;
}

/* Whether the gate has been closed for so long that harvests go on. A new gap is given some time to
 * be corrected, however long the gate was closed before it. */
static bool has_waited_alone(const struct fc_gate *gate, uint64_t now_us, int64_t offset_ms)
{
    const uint64_t wait_us = gate->config.alone_after_us;
    if (wait_us == UINT64_MAX || fc_clock_has_jumped(gate->evidence.offset_ms, offset_ms))
        return false;
    return (gate->has_waited || fc_gate_closed_us(gate, now_us) >= wait_us) &&
           gap_age_us(gate, now_us) >= fc_earlier(wait_us, FC_CLOCK_DOUBT_US);
}

bool fc_gate_awaits_peer(const struct fc_gate *gate, uint64_t now_us, uint64_t wall_ms)
{
    return gate->config.needs_peer && !gate->is_feed_confirmed &&
           !(gate->config.signs_alone &&
             has_waited_alone(gate, now_us, fc_clock_offset_ms(now_us, wall_ms)));
}

/* Having no peers after a start is no reason for doubt. */
static bool is_clock_in_doubt(const struct fc_gate *gate, int64_t offset_ms)
{
    if (is_clock_right(gate, offset_ms))
        return false;
    return gate->has_opened || is_outvoted(gate, offset_ms) ||
           fc_clock_has_jumped(gate->evidence.offset_ms, offset_ms);
}

struct fc_gate_verdict fc_gate_check(const struct fc_gate *gate, enum fc_gate_work work,
                                     uint64_t now_us, uint64_t wall_ms)
{
    if (!gate->is_running)
        return (struct fc_gate_verdict){FC_GATE_OPEN, true, wall_ms};

    const int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    struct fc_gate_verdict verdict = {.state = state_at(gate, now_us, wall_ms),
                                      .time_ms = date_ms(gate, now_us, wall_ms)};
    const bool may_sign = !awaits_first_peer(gate, now_us);
    const bool goes_on_alone = may_sign && has_waited_alone(gate, now_us, offset_ms);
    const bool awaits_peer = fc_gate_awaits_peer(gate, now_us, wall_ms);
    switch (work) {
    case FC_GATE_FORCED:
        verdict.is_allowed = may_sign;
        break;
    case FC_GATE_COMMAND:
        verdict.is_allowed = may_sign && !awaits_peer;
        break;
    case FC_GATE_LOCAL:
        verdict.is_allowed = (verdict.state == FC_GATE_OPEN || goes_on_alone) && !awaits_peer;
        break;
    case FC_GATE_UNATTENDED:
        verdict.is_allowed = verdict.state == FC_GATE_OPEN;
        break;
    case FC_GATE_TIMESTAMP:
        verdict.is_allowed = goes_on_alone;
        /* Clients ask the change log for all that is newer than their last visit, and would miss
         * a change with an early date. */
        if (!is_clock_in_doubt(gate, offset_ms)) {
            verdict.is_allowed = may_sign;
            verdict.time_ms = wall_ms;
        }
        break;
    }
    return verdict;
}
