#include "net/core/clock_votes.h"

#include <stdlib.h>

#include "net/core/clock_skew.h"
#include "net/session/heard.h"

/* The votes while they are being collected. */
struct ballot {
    struct fc_core *core;
    const struct fc_clock_poll *poll;
    int64_t own_offset_ms;
    struct fc_clock_vote *votes; /* with room for all sessions, the witnesses and this node */
    uint32_t count;
    uint32_t awaited; /* as in struct fc_clock_votes */
};

static bool is_nearer_to_own_clock(const struct ballot *ballot, int64_t a_ms, int64_t b_ms)
{
    return llabs(a_ms - ballot->own_offset_ms) < llabs(b_ms - ballot->own_offset_ms);
}

static struct fc_clock_vote *find_vote(struct ballot *ballot, const struct fc_hash *operator_id)
{
    for (uint32_t i = 0; i < ballot->count; i++)
        if (fc_hash_eq(&ballot->votes[i].operator_id, operator_id))
            return &ballot->votes[i];
    return nullptr;
}

static void add_vote(struct ballot *ballot, const struct fc_node *node, int64_t offset_ms)
{
    const struct fc_clock_vote vote = {node->participant, node->key, offset_ms};
    struct fc_clock_vote *existing = find_vote(ballot, &node->participant);
    if (!existing || ballot->poll->asks_own_nodes)
        ballot->votes[ballot->count++] = vote;
    else if (is_nearer_to_own_clock(ballot, offset_ms, existing->offset_ms))
        *existing = vote;
}

static void collect_peer_votes(struct ballot *ballot)
{
    struct fc_core *core = ballot->core;
    const struct fc_hash own_operator = fc_heard_own_operator(core);
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        struct fc_node node;
        /* Only a member's open session votes. A poll asks either this operator's own nodes or those
         * of the others, never both. */
        if (fc_session_of(core, &session->key) != session ||
            fc_ledger_node(fc_replica_ledger(core->config.replica), &session->key, &node) !=
                FC_OK ||
            fc_hash_eq(&node.participant, &own_operator) != ballot->poll->asks_own_nodes)
            continue;
        if (session->clock.is_known)
            add_vote(ballot, &node, session->clock.offset_ms);
        else
            ballot->awaited++;
    }
}

/* Call it after collect_peer_votes, because what an operator says on a direct link takes
 * precedence. */
static void collect_witness_votes(struct ballot *ballot)
{
    for (size_t i = 0; i < FC_CLOCK_WITNESSES; i++) {
        const struct fc_clock_witness *witness = &ballot->core->heard.witnesses[i];
        if (witness->is_set && ballot->poll->now_us < witness->arrived_us + FC_CLOCK_DOUBT_US &&
            !find_vote(ballot, &witness->operator_id))
            ballot->votes[ballot->count++] = (struct fc_clock_vote){
                .operator_id = witness->operator_id, .offset_ms = ballot->own_offset_ms};
    }
}

static int compare_offsets(const void *a, const void *b)
{
    const struct fc_clock_vote *x = a, *y = b;
    return (x->offset_ms > y->offset_ms) - (x->offset_ms < y->offset_ms);
}

/* There must be at least one vote. Of two middle votes, the one nearer to this node's clock counts.
 * But a clock that is far ahead of both is no guide, and an early date does less harm. */
static int64_t median_offset_ms(struct ballot *ballot)
{
    qsort(ballot->votes, ballot->count, sizeof *ballot->votes, compare_offsets);
    const int64_t lower_ms = ballot->votes[(ballot->count - 1) / 2].offset_ms;
    const int64_t upper_ms = ballot->votes[ballot->count / 2].offset_ms;
    if (upper_ms < ballot->own_offset_ms && !fc_clocks_agree(upper_ms, ballot->own_offset_ms))
        return lower_ms;
    return is_nearer_to_own_clock(ballot, upper_ms, lower_ms) ? upper_ms : lower_ms;
}

void fc_clock_votes_count(struct fc_core *core, const struct fc_clock_poll *poll,
                          struct fc_clock_votes *out)
{
    struct ballot ballot = {
        .core = core,
        .poll = poll,
        .own_offset_ms = fc_clock_offset_ms(poll->now_us, poll->wall_ms),
        .votes = calloc(core->session_count + FC_CLOCK_WITNESSES + 1, sizeof *ballot.votes)};
    *out = (struct fc_clock_votes){};
    if (!ballot.votes)
        return;
    collect_peer_votes(&ballot);
    collect_witness_votes(&ballot);

    out->awaited = ballot.awaited;
    for (uint32_t i = 0; i < ballot.count; i++) {
        if (fc_clocks_agree(ballot.votes[i].offset_ms, ballot.own_offset_ms)) {
            out->agreeing++;
            continue;
        }
        if (out->disagreeing < FC_CLOCK_DISSENTERS_MAX)
            out->dissenters[out->disagreeing] = ballot.votes[i];
        out->disagreeing++;
    }
    if (poll->has_own_vote)
        ballot.votes[ballot.count++].offset_ms = ballot.own_offset_ms;
    if (ballot.count > 0)
        out->median_offset_ms = median_offset_ms(&ballot);
    free(ballot.votes);
}

bool fc_clock_peer_is_ahead(struct fc_core *core, const struct fc_session *session)
{
    return !session->clock.is_known ||
           session->clock.offset_ms > fc_clock_offset_ms(core->now_us, core->wall_ms) + FC_SKEW_MS;
}
