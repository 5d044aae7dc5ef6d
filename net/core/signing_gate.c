#include "net/core/signing_gate.h"

#include "net/core/clock_exchange.h"
#include "net/core/clock_skew.h"
#include "net/exchange/forks.h"
#include "net/session/pending.h"

static const uint64_t day_ms = 24ULL * 3600 * 1000;
static const uint64_t clone_pause_us = 3600ULL * FC_SECOND_US;

void fc_gate_init(struct fc_gate *gate, struct fc_core *core, uint64_t now_us, uint64_t wall_ms,
                  uint64_t last_run_ms)
{
    fc_clock_exchange_watch(core, now_us, wall_ms);
    const bool is_plausible =
        wall_ms + FC_SKEW_MS >= last_run_ms && wall_ms <= last_run_ms + day_ms;
    *gate = (struct fc_gate){.started_us = now_us,
                             .is_running = true,
                             .evidence = {.since_us = now_us,
                                          .offset_ms = core->jumps.offset_ms,
                                          .follows_gap = last_run_ms != 0 && !is_plausible},
                             .open_us = now_us,
                             .jumps = core->jumps.count};
}

/* -- evidence ---------------------------------------------------------------------------------- */

struct other_nodes {
    size_t listed;  /* in the ledger */
    size_t started; /* those of them that have run, and so signed a descriptor */
    size_t foreign; /* those of the started ones that have another operator */
};

static struct other_nodes count_other_nodes(const struct fc_core *core)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    struct other_nodes count = {0};
    struct fc_node node;
    struct fc_hash own_operator = {{0}};
    if (fc_ledger_node(ledger, &core->config.node_key, &node) == FC_OK)
        own_operator = node.participant;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        fc_ledger_node_at(ledger, i, &node);
        if (fc_key_eq(&node.key, &core->config.node_key))
            continue;
        const bool has_run = node.descriptor || fc_key_eq(&node.key, &core->caught_up.first);
        count.listed++;
        count.started += has_run;
        count.foreign += has_run && !fc_hash_eq(&node.participant, &own_operator);
    }
    return count;
}

static bool has_caught_up(const struct fc_caught_up *peers, const struct other_nodes *others,
                          uint64_t now_us)
{
    if (peers->count != 1)
        return peers->count > 1;
    return others->started <= 1 || now_us >= peers->first_us + FC_GATE_ONE_PEER_US;
}

static bool do_peers_confirm_time(const struct fc_gate_evidence *evidence,
                                  const struct fc_caught_up *peers,
                                  const struct other_nodes *others, uint64_t now_us)
{
    const struct fc_clock_votes *votes = &evidence->votes;
    /* The first answer may come from a machine whose clock is wrong in the same way. Unless the
     * outcome is clear, more peers get some time to be heard. */
    if (votes->agreeing > votes->disagreeing + votes->awaited)
        return true;
    if (votes->agreeing + votes->disagreeing > 0)
        return votes->agreeing >= votes->disagreeing && peers->count > 0 &&
               now_us >= peers->first_us + FC_GATE_ONE_PEER_US;
    if (evidence->signed_times.view != FC_CLOCK_GOOD || votes->signed_later > 0)
        return false;
    /* Other operators get some time to be heard first. */
    if (votes->own_agreeing + votes->own_disagreeing > 0)
        return votes->own_agreeing >= votes->own_disagreeing &&
               (others->foreign == 0 || now_us >= evidence->since_us + FC_GATE_ONE_PEER_US);
    /* Peers of earlier releases would have signed a checkpoint by now, if they signed any. */
    return votes->abstaining > 0 && now_us >= peers->first_us + FC_CLOCK_DOUBT_US;
}

/* A node without peers can only wait, in case its clock is corrected. A member that has not run
 * before may yet connect, and know that this node was rolled back. */
static bool may_open_alone(const struct fc_gate *gate, const struct other_nodes *others,
                           uint64_t now_us)
{
    uint64_t wait_us = others->listed > 0 ? FC_GATE_START_US : 0;
    if (gate->evidence.follows_gap)
        wait_us = FC_CLOCK_DOUBT_US;
    return !gate->config.expects_peers && now_us >= gate->evidence.since_us + wait_us;
}

static bool is_open_for_this_time(const struct fc_gate *gate)
{
    return gate->has_opened &&
           !fc_clock_has_jumped(gate->opened_offset_ms, gate->evidence.offset_ms);
}

static void open_gate(struct fc_gate *gate)
{
    gate->has_opened = true;
    gate->opened_offset_ms = gate->evidence.offset_ms;
}

static void weigh_evidence(struct fc_gate *gate, struct fc_core *core, uint64_t now_us,
                           uint64_t wall_ms)
{
    struct fc_gate_evidence *evidence = &gate->evidence;
    const struct other_nodes others = count_other_nodes(core);
    evidence->has_peer = core->caught_up.count > 0;
    evidence->is_caught_up =
        evidence->is_caught_up || has_caught_up(&core->caught_up, &others, now_us);
    /* A confirmation outlasts the peer that gave it, but not the objections of later ones. */
    if (!evidence->is_time_confirmed || evidence->votes.disagreeing > 0) {
        fc_core_clock(core, gate->config.checkpoint_ms, now_us, wall_ms, &evidence->signed_times);
        evidence->is_time_confirmed =
            do_peers_confirm_time(evidence, &core->caught_up, &others, now_us);
    }
    if ((evidence->is_caught_up && evidence->is_time_confirmed) ||
        may_open_alone(gate, &others, now_us))
        open_gate(gate);
}

void fc_gate_update(struct fc_gate *gate, struct fc_core *core, uint64_t now_us, uint64_t wall_ms)
{
    struct fc_gate_evidence *evidence = &gate->evidence;
    fc_clock_exchange_watch(core, now_us, wall_ms);
    if (core->jumps.count != gate->jumps) {
        gate->jumps = core->jumps.count;
        *evidence = (struct fc_gate_evidence){
            .since_us = now_us, .offset_ms = core->jumps.offset_ms, .follows_gap = true};
    }

    fc_core_clock_votes(core, gate->config.checkpoint_ms, now_us, wall_ms, &evidence->votes);
    if (!is_open_for_this_time(gate) || !evidence->is_time_confirmed)
        weigh_evidence(gate, core, now_us, wall_ms);
    if (fc_gate_check(gate, FC_GATE_UNATTENDED, now_us, wall_ms).is_allowed)
        gate->open_us = now_us;
}

void fc_gate_confirm(struct fc_gate *gate, uint64_t now_us)
{
    gate->evidence.is_time_confirmed = true;
    gate->cloned_until_us = 0;
    gate->open_us = now_us;
    open_gate(gate);
}

void fc_gate_note_clone(struct fc_gate *gate, uint64_t now_us)
{
    gate->cloned_until_us = now_us + clone_pause_us;
}

/* -- verdicts ---------------------------------------------------------------------------------- */

static bool do_peers_disagree(const struct fc_clock_votes *votes)
{
    if (votes->agreeing + votes->disagreeing > 0)
        return votes->disagreeing > votes->agreeing;
    return votes->own_disagreeing > votes->own_agreeing;
}

struct fc_core_clock fc_gate_clock(const struct fc_gate *gate, uint64_t wall_ms)
{
    const struct fc_gate_evidence *evidence = &gate->evidence;
    const uint64_t others_ms = evidence->votes.others_ms;
    if (do_peers_disagree(&evidence->votes))
        return (struct fc_core_clock){
            .view = others_ms < wall_ms ? FC_CLOCK_AHEAD : FC_CLOCK_BEHIND, .others_ms = others_ms};
    if (evidence->is_time_confirmed)
        return (struct fc_core_clock){.view = FC_CLOCK_GOOD};
    return evidence->signed_times;
}

static enum fc_gate_state state_at(const struct fc_gate *gate, uint64_t now_us, int64_t offset_ms)
{
    const struct fc_gate_evidence *evidence = &gate->evidence;
    if (gate->has_opened && fc_clock_has_jumped(gate->opened_offset_ms, offset_ms))
        return FC_GATE_JUMPED;
    if (!evidence->is_time_confirmed && evidence->signed_times.view == FC_CLOCK_AHEAD &&
        !fc_clock_has_jumped(evidence->offset_ms, offset_ms))
        return FC_GATE_CLOCK_AHEAD;
    if (!gate->has_opened)
        return FC_GATE_UNCONFIRMED;
    return now_us < gate->cloned_until_us ? FC_GATE_CLONED : FC_GATE_OPEN;
}

/* Whether the node has only just started, and a peer may be about to answer. */
static bool awaits_first_peer(const struct fc_gate *gate, uint64_t now_us)
{
    const struct fc_gate_evidence *evidence = &gate->evidence;
    const bool has_answer =
        evidence->has_peer && (evidence->is_time_confirmed || do_peers_disagree(&evidence->votes));
    return !gate->has_opened && !has_answer && now_us < gate->started_us + FC_GATE_START_US;
}

static bool is_clock_in_doubt(const struct fc_gate *gate, enum fc_gate_state state, uint64_t now_us,
                              int64_t offset_ms)
{
    const struct fc_gate_evidence *evidence = &gate->evidence;
    if (state == FC_GATE_OPEN || state == FC_GATE_CLONED)
        return false;
    if (fc_clock_has_jumped(evidence->offset_ms, offset_ms))
        return true;
    if (evidence->is_time_confirmed)
        return false;
    return state == FC_GATE_JUMPED || awaits_first_peer(gate, now_us) ||
           do_peers_disagree(&evidence->votes) || evidence->signed_times.view != FC_CLOCK_GOOD;
}

struct fc_gate_verdict fc_gate_check(const struct fc_gate *gate, enum fc_gate_work work,
                                     uint64_t now_us, uint64_t wall_ms)
{
    if (!gate->is_running)
        return (struct fc_gate_verdict){FC_GATE_OPEN, true, wall_ms};

    const int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    struct fc_gate_verdict verdict = {state_at(gate, now_us, offset_ms), false, wall_ms};
    const bool is_in_doubt = is_clock_in_doubt(gate, verdict.state, now_us, offset_ms);
    /* A time that is too early does no lasting harm. */
    if (verdict.state == FC_GATE_JUMPED && is_in_doubt && offset_ms > gate->opened_offset_ms)
        verdict.time_ms -= (uint64_t)(offset_ms - gate->opened_offset_ms);

    const bool may_sign = verdict.state != FC_GATE_CLOCK_AHEAD && !awaits_first_peer(gate, now_us);
    const bool goes_on_alone = may_sign && now_us - gate->open_us >= gate->config.alone_after_us;
    switch (work) {
    case FC_GATE_COMMAND:
        verdict.is_allowed = may_sign;
        break;
    case FC_GATE_LOCAL:
        verdict.is_allowed = verdict.state == FC_GATE_OPEN || goes_on_alone;
        break;
    case FC_GATE_UNATTENDED:
        verdict.is_allowed = verdict.state == FC_GATE_OPEN;
        break;
    case FC_GATE_TIMESTAMP:
        verdict.is_allowed = !is_in_doubt || goes_on_alone;
        break;
    }
    return verdict;
}

/* -- one feed ---------------------------------------------------------------------------------- */

/* Heads of other incarnations were signed with other keys. */
static bool is_later_head(const struct fc_core *core, const struct fc_pending *head)
{
    struct fc_replica *replica = core->config.replica;
    struct fc_participant owner;
    struct fc_feed feed;
    if (fc_ledger_participant(fc_replica_ledger(replica), &head->participant, &owner) != FC_OK ||
        fc_version_incarnation(head->version) != owner.certificate->certificate.incarnation)
        return false;
    return fc_replica_feed_kept(replica, &head->participant, &feed) != FC_OK ||
           feed.version < head->version;
}

enum fc_err fc_gate_check_feed(const struct fc_core *core, const struct fc_hash *participant)
{
    if (fc_forks_has(core, participant))
        return FC_E_CONTESTED;
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        for (uint32_t j = 0; j < session->pending_count; j++) {
            const struct fc_pending *pending = &session->pending[j];
            /* Only these two kinds have had their signature verified. */
            const bool is_verified = pending->wait == FC_WAIT_LOAD || pending->wait == FC_WAIT_TIME;
            if (is_verified && fc_hash_eq(&pending->participant, participant) &&
                is_later_head(core, pending))
                return pending->wait == FC_WAIT_TIME ? FC_E_FUTURE : FC_E_AGAIN;
        }
    }
    return FC_OK;
}
