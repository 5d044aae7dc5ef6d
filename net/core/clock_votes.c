#include "net/core/clock_votes.h"

#include "net/core/clock_skew.h"
#include "net/session/cursor.h"
#include "store/util/sorted_set.h"

struct ballot {
    uint64_t now_us, wall_ms, old_after_ms;
    struct fc_hash own_operator;
    struct fc_buf agreeing, heard; /* sorted sets of operators */
    struct fc_clock_votes *out;
};

static uint64_t later_of(uint64_t a_ms, uint64_t b_ms)
{
    return a_ms > b_ms ? a_ms : b_ms;
}

/* The latest time in the node's descriptor and checkpoint and in its operator's feed, or 0. */
static uint64_t latest_signed_ms(struct fc_replica *replica, const struct fc_node *node)
{
    const struct fc_checkpoint *checkpoint =
        fc_ledger_checkpoint_of(fc_replica_ledger(replica), &node->participant, &node->key);
    struct fc_feed feed;
    uint64_t time_ms = checkpoint ? checkpoint->time_ms : 0;
    if (node->descriptor)
        time_ms = later_of(time_ms, node->descriptor->descriptor.time_ms);
    if (fc_replica_feed(replica, &node->participant, &feed) == FC_OK)
        time_ms = later_of(time_ms, feed.time_ms);
    return time_ms;
}

/* How far the peer's clock is ahead of this node's, by its last CLOCK message. */
static int64_t lead_ms(const struct fc_session *session, uint64_t now_us, uint64_t wall_ms)
{
    return session->clock.offset_ms - fc_clock_offset_ms(now_us, wall_ms);
}

static void add_vote(struct ballot *ballot, const struct fc_node *node, bool agrees)
{
    if (fc_hash_eq(&node->participant, &ballot->own_operator)) {
        ballot->out->own_agreeing += agrees;
        ballot->out->own_disagreeing += !agrees;
        return;
    }
    (void)fc_sorted_set_add(&ballot->heard, &node->participant, sizeof node->participant);
    if (agrees)
        (void)fc_sorted_set_add(&ballot->agreeing, &node->participant, sizeof node->participant);
}

static void count_message(struct ballot *ballot, const struct fc_session *session,
                          const struct fc_node *node)
{
    const int64_t lead = lead_ms(session, ballot->now_us, ballot->wall_ms);
    const bool agrees = lead <= FC_SKEW_MS && lead >= -FC_SKEW_MS;
    if (!agrees)
        ballot->out->others_ms = (uint64_t)((int64_t)ballot->wall_ms + lead);
    add_vote(ballot, node, agrees);
}

static void count_signatures(struct ballot *ballot, struct fc_replica *replica,
                             const struct fc_node *node)
{
    const uint64_t time_ms = latest_signed_ms(replica, node);
    if (time_ms > ballot->wall_ms + FC_SKEW_MS)
        ballot->out->signed_later++;
    else if (time_ms + ballot->old_after_ms < ballot->wall_ms)
        ballot->out->abstaining++;
    else
        add_vote(ballot, node, true);
}

void fc_core_clock_votes(struct fc_core *core, uint64_t checkpoint_ms, uint64_t now_us,
                         uint64_t wall_ms, struct fc_clock_votes *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    struct ballot ballot = {.now_us = now_us,
                            .wall_ms = wall_ms,
                            .old_after_ms = fc_clock_old_after_ms(ledger, checkpoint_ms),
                            .out = out};
    struct fc_node node;
    *out = (struct fc_clock_votes){0};
    if (fc_ledger_node(ledger, &core->config.node_key, &node) == FC_OK)
        ballot.own_operator = node.participant;

    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        if (fc_session_of(core, &session->key) != session ||
            fc_ledger_node(ledger, &session->key, &node) != FC_OK)
            continue;
        /* Before this node has caught up, the signatures that it holds may be as old as a clock
         * that was rolled back with them. */
        if (session->clock.is_known)
            count_message(&ballot, session, &node);
        else if (session->clock.is_supported)
            out->awaited++;
        else if (fc_cursor_has_all_that_fits(core, session))
            count_signatures(&ballot, core->config.replica, &node);
    }

    if (!ballot.heard.failed && !ballot.agreeing.failed) {
        out->agreeing = (uint32_t)(ballot.agreeing.len / sizeof(struct fc_hash));
        out->disagreeing = (uint32_t)(ballot.heard.len / sizeof(struct fc_hash)) - out->agreeing;
    }
    fc_buf_finish(&ballot.agreeing);
    fc_buf_finish(&ballot.heard);
}

bool fc_clock_peer_is_ahead(struct fc_core *core, const struct fc_session *session)
{
    struct fc_replica *replica = core->config.replica;
    struct fc_node node;
    if (session->clock.is_supported)
        return !session->clock.is_known ||
               lead_ms(session, core->now_us, core->wall_ms) > FC_SKEW_MS;
    return fc_ledger_node(fc_replica_ledger(replica), &session->key, &node) != FC_OK ||
           latest_signed_ms(replica, &node) > core->wall_ms + FC_SKEW_MS;
}
