/* The replica appends each accepted record or head to its arrival log. This file reads the log from
 * `core->seen_index` on, and reports each new row. The log's epoch changes after a restore or
 * repair, which invalidates all positions in it.
 *
 * Each session has two positions in this log: `pushed` is the last arrival that the broadcast
 * module has dealt with for that peer, and `told` is where the range in the next message to it
 * starts (net/session/cursor.h). */
#include "net/exchange/arrivals.h"

#include <stdlib.h>

#include "net/exchange/best_head.h"
#include "net/exchange/block_cache.h"
#include "net/exchange/push.h"
#include "net/exchange/witness.h"
#include "net/session/backlog.h"
#include "net/session/cursor.h"
#include "net/session/declined.h"
#include "store/core/record/rule.h"
#include "store/util/list.h"

/* A slot of the direct-mapped table of relay rates. It is unused if the bucket's burst is 0. */
struct fc_relayed {
    struct fc_hash participant;
    struct fc_bucket bucket;
};

/* Doubles the table. Slots with a full token bucket are not copied, because a new bucket starts
 * full anyway. */
static bool grow_relay_table(struct fc_core *core)
{
    uint32_t cap = core->relayed_cap ? 2 * core->relayed_cap : FC_RELAYED_SLOTS_MIN;
    struct fc_relayed *table = calloc(cap, sizeof *table);
    if (!table)
        return false;
    for (uint32_t i = 0; i < core->relayed_cap; i++) {
        struct fc_relayed *old = &core->relayed[i];
        if (old->bucket.burst != 0 && !fc_bucket_full(&old->bucket, core->now_us))
            table[fc_get_be32(old->participant.b) % cap] = *old;
    }
    free(core->relayed);
    core->relayed = table;
    core->relayed_cap = cap;
    return true;
}

/* Takes a token from the participant's bucket, and returns false if there was none. The head must
 * then not be forwarded; peers get it when they next sync.
 *
 * The participant's id selects one slot of the table. If that slot belongs to another participant
 * whose bucket is full, nothing is lost by taking it over. Otherwise the table is doubled to
 * separate the two. If it cannot grow, they share the bucket. */
static bool take_relay_token(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_relayed *slot;
    for (;;) {
        if (core->relayed_cap == 0 && !grow_relay_table(core)) {
            core->err = FC_E_NOMEM;
            return false;
        }
        slot = &core->relayed[fc_get_be32(participant->b) % core->relayed_cap];
        if (fc_hash_eq(&slot->participant, participant))
            return fc_bucket_take(&slot->bucket, 1, core->now_us);
        if (slot->bucket.burst == 0 || fc_bucket_full(&slot->bucket, core->now_us))
            break;
        if (core->relayed_cap >= FC_RELAYED_KEPT || !grow_relay_table(core))
            return fc_bucket_take(&slot->bucket, 1, core->now_us); /* two share a bucket */
    }
    slot->participant = *participant;
    fc_bucket_init(&slot->bucket, FC_RELAYED_PER_S, FC_RELAYED_BURST, core->now_us);
    return fc_bucket_take(&slot->bucket, 1, core->now_us);
}

struct arrivals {
    struct fc_arrival *list;
    uint32_t count, cap;
};

static enum fc_err collect_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct arrivals *all = ctx;
    if (!fc_list_room(all->list, all->count, all->cap))
        return FC_E_NOMEM;
    all->list[all->count] = *arrival;
    all->list[all->count++].record = (struct fc_span){}; /* the bytes are only borrowed */
    return FC_OK;
}

/* Whether the arrival ends the governors' block of an entry. Such a "lift" is encoded in the reason
 * of a takedown record. */
static bool unblocks_entry(const struct fc_core *core, const struct fc_arrival *arrival)
{
    struct fc_rule rule;
    const struct fc_held *held =
        arrival->type == FC_RECORD_TAKEDOWN
            ? fc_ledger_find(fc_replica_ledger(core->config.replica), &arrival->hash)
            : nullptr;
    return held && fc_rule_read(held->takedown.reason, &rule) && rule.kind == FC_RULE_LIFT;
}

/* Pushes the head of a large version over all active links but the one it came from. */
static void offer_to_neighbours(struct fc_core *core, const struct fc_arrival *arrival,
                                const struct fc_session *sender)
{
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        if (session->active && session != sender)
            fc_push_one(core, &session->key, arrival, core->spread_ops->offer_tag);
    }
}

/* Whether a backlog is being read, and every neighbour is ahead of this node. */
static bool is_behind_all_neighbours(const struct fc_core *core)
{
    for (uint32_t i = 0; core->backlog.reader && i < core->session_count; i++)
        if (core->sessions[i]->active && !fc_backlog_involves(core, core->sessions[i]))
            return false;
    return core->backlog.reader != nullptr;
}

/* Reports one new record to all parts of the core that depend on it, and offers it to the broadcast
 * module. There are three origins:
 * - `from` is NULL: the record was created on this node.
 * - `is_from_peer` is set: it is the very record that the peer in `from` sent.
 * - Otherwise it was stored at about the same time as that peer's record. */
static void report_arrival(struct fc_core *core, const struct fc_pending_source *from,
                           const struct fc_arrival *arrival, bool is_from_peer)
{
    const struct fc_core_observer *observer = &core->config.observer;
    const struct fc_session *sender = is_from_peer ? from->session : nullptr;
    const struct fc_key *key = sender ? &sender->key : nullptr;
    bool pushed = is_from_peer && from->pushed;
    const bool is_offer = fc_push_is_offer(core, arrival);

    if (arrival->type == FC_RECORD_HEAD)
        fc_block_cache_drop_feed(core, &arrival->subject);
    if (is_offer && is_from_peer && !pushed && observer->pushed)
        observer->pushed(observer->ctx, key, &arrival->subject, arrival->version);
    if (arrival->type == FC_RECORD_CHECKPOINT)
        fc_witness_take(core, &arrival->hash);
    else if (arrival->type != FC_RECORD_HEAD)
        core->membership_changed = true;
    else if (observer->accepted)
        observer->accepted(observer->ctx, key, arrival);
    if (arrival->type == FC_RECORD_REVOCATION || arrival->type == FC_RECORD_CERTIFICATE)
        fc_best_head_on_governance_record(core, arrival);
    /* This node may now accept records that it has declined before (declined.h). After a charter or
     * its carry list, which names the earlier decisions that stay in force, it also compares at
     * once with the peers that offered them. */
    if (arrival->type == FC_RECORD_CHARTER || arrival->type == FC_RECORD_CARRY ||
        arrival->type == FC_RECORD_CERTIFICATE)
        fc_declined_forget(core, arrival->type != FC_RECORD_CERTIFICATE);
    if (unblocks_entry(core, arrival))
        core->want_due = true; /* request the unblocked content, which a peer may still have */

    /* Only heads that came from peers are subject to the rate limit. */
    bool relayed =
        !from || arrival->type != FC_RECORD_HEAD || take_relay_token(core, &arrival->subject);
    if (!relayed)
        fc_core_limit(core, "relay-rate-limit", FC_RELAYED_PER_S);
    if (relayed && core->view_ops->on_news)
        core->view_ops->on_news(core->view, core->now_us);

    struct fc_spread_item item = fc_spread_item_of(arrival);
    /* A record that the peer did not send was created on this node. The exception is a head that
     * arrives along with a peer's record: its feed was fetched in the same batch. */
    bool is_local = !is_from_peer && (!from || arrival->type != FC_RECORD_HEAD);
    enum fc_spread_way way = pushed ? FC_SPREAD_PUSHED : FC_SPREAD_FETCHED;
    if (is_local)
        way = FC_SPREAD_OWN;
    if (way == FC_SPREAD_FETCHED && is_behind_all_neighbours(core))
        relayed = false;
    core->telling = arrival->index; /* read by the module's callbacks */
    if (relayed && is_offer)
        offer_to_neighbours(core, arrival, sender);
    else if (relayed)
        core->spread_ops->on_accepted(core->spread, arrival, way, key, pushed ? from->tag : 0,
                                      core->now_us);

    /* Find the peers that the broadcast module has left out, so that they can be made to sync. The
     * module also advances `pushed` for a peer that holds a higher version of the feed. That is not
     * enough if this head may replace a higher version, after a freeze or a rollback (best_head.h).
     * Every peer but the sender then counts as left out. */
    bool show_gap_to_all = fc_best_head_may_replace_newer(core, arrival);
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        fc_pending_drop_news(core, session, &item); /* stop waiting for it, if it was announced */
        if ((session->pushed >= arrival->index && !show_gap_to_all) || session == sender)
            continue;
        /* A peer that is ahead would only read back what it holds. */
        if (way == FC_SPREAD_FETCHED && fc_backlog_involves(core, session)) {
            session->is_muted = true;
            continue;
        }
        /* Make the range in the next message start after this record. The peer will see that it has
         * missed something, and ask for it. Setting `hole` sends a ping for that purpose. */
        session->told = arrival->index;
        session->hole = session->state == FC_SESSION_OPEN && session->active;
        if (session->hole)
            fc_session_wake(session);
    }
}

void fc_arrivals_tell(struct fc_core *core, const struct fc_pending_source *from,
                      const struct fc_hash *hash)
{
    struct arrivals all = {};
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    if (mark.epoch != core->seen_epoch) {
        /* The log has restarted. Read it from its beginning, and forget all positions in the old
         * log. */
        core->seen_epoch = mark.epoch;
        core->seen_index = 0;
        for (uint32_t i = 0; i < core->session_count; i++)
            core->sessions[i]->pushed = core->sessions[i]->told = core->sessions[i]->deferred = 0;
        fc_cursor_restart_all(core); /* a repair may have dropped data that cursors count as held */
        fc_history_finish(&core->history);
        fc_block_cache_clear(core);
    }

    core->digest_known = false; /* invalidates the cached digests of this node's state */
    enum fc_err err =
        fc_replica_arrivals(core->config.replica, core->seen_index, collect_arrival, &all);
    if (!fc_core_store_failed(core, err)) {
        core->seen_index = mark.index;
        for (uint32_t i = 0; i < all.count && core->err == FC_OK; i++)
            report_arrival(core, from, &all.list[i], hash && fc_hash_eq(hash, &all.list[i].hash));
    }
    free(all.list);
}
