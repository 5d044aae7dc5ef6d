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
#include "net/exchange/witness.h"
#include "net/session/cursor.h"
#include "net/session/declined.h"
#include "store/core/record/rule.h"
#include "store/util/list.h"

/* A slot of the direct-mapped table of relay rates. It is unused if the bucket's burst is 0. */
struct fc_relayed {
    struct fc_hash participant;
    struct fc_bucket bucket;
};

/* Doubles the table. A full token bucket equals a new one, and is dropped. */
static bool grow_relay_table(struct fc_core *core)
{
    uint32_t cap = core->relayed_cap ? 2 * core->relayed_cap : FC_RELAYED_LEAST;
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

/* Each participant's heads are forwarded at a limited rate; above it, peers fetch them by
 * anti-entropy. */
static bool may_relay(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_relayed *slot;
    /* Find the participant's slot, or take over an idle one. If another participant is using it,
     * grow the table and try again. */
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
    all->list[all->count++].record = (struct fc_span){0};
    return FC_OK;
}

/* Whether the arrival is a rule that ends the block of an entry. */
static bool is_lift(const struct fc_core *core, const struct fc_arrival *arrival)
{
    struct fc_rule rule;
    const struct fc_held *held =
        arrival->type == FC_RECORD_TAKEDOWN
            ? fc_ledger_find(fc_replica_ledger(core->config.replica), &arrival->hash)
            : NULL;
    return held && fc_rule_read(held->takedown.reason, &rule) && rule.kind == FC_RULE_LIFT;
}

/* `is_from_peer` is set for the record that `from` sent, and not for others that arrived
 * meanwhile. */
static void report_arrival(struct fc_core *core, const struct fc_pending_source *from,
                           const struct fc_arrival *arrival, bool is_from_peer)
{
    const struct fc_core_observer *observer = &core->config.observer;
    const struct fc_session *sender = is_from_peer ? from->session : NULL;
    const struct fc_key *key = sender ? &sender->key : NULL;
    bool pushed = is_from_peer && from->pushed;

    if (arrival->type == FC_RECORD_CHECKPOINT)
        fc_witness_take(core, &arrival->hash);
    else if (arrival->type != FC_RECORD_HEAD)
        core->membership_changed = true;
    else if (observer->accepted)
        observer->accepted(observer->ctx, key, arrival);
    if (arrival->type == FC_RECORD_REVOCATION || arrival->type == FC_RECORD_CERTIFICATE)
        fc_best_head_review(core, arrival);
    /* These may make records acceptable that were declined. A charter or its carry list also starts
     * a comparison with the peers that had them. */
    if (arrival->type == FC_RECORD_CHARTER || arrival->type == FC_RECORD_CARRY ||
        arrival->type == FC_RECORD_CERTIFICATE)
        fc_declined_forget(core, arrival->type != FC_RECORD_CERTIFICATE);
    if (is_lift(core, arrival))
        core->want_due = true; /* a peer may still have the content */

    bool relayed = !from || arrival->type != FC_RECORD_HEAD || may_relay(core, &arrival->subject);
    if (!relayed)
        fc_core_limit(core, "relay-rate-limit", FC_RELAYED_PER_S);
    if (relayed && core->view_ops->on_news)
        core->view_ops->on_news(core->view, core->now_us);

    struct fc_spread_item item = fc_spread_item_of(arrival);
    /* Feeds that were fetched together arrive at once; this node is the source of none of them. */
    bool own = !is_from_peer && (!from || arrival->type != FC_RECORD_HEAD);
    enum fc_spread_way way = pushed ? FC_SPREAD_PUSHED : FC_SPREAD_FETCHED;
    if (own)
        way = FC_SPREAD_OWN;
    core->telling = arrival->index; /* read by the module's callbacks */
    if (relayed)
        core->spread_ops->on_accepted(core->spread, arrival, way, key, pushed ? from->tag : 0,
                                      core->now_us);

    /* The broadcast module skips a peer that has a higher version. If this head may be better all
     * the same, every peer is shown a gap. */
    bool by_cursor = fc_best_head_may_replace_newer(core, arrival);
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        fc_pending_drop_news(core, session, &item);
        if ((session->pushed >= arrival->index && !by_cursor) || session == sender)
            continue;
        /* The peer was not sent this record. The next ping shows it the gap (`hole`), so that it
         * asks. */
        session->told = arrival->index;
        session->hole = session->state == FC_SESSION_OPEN && session->active;
        if (session->hole)
            fc_session_wake(session);
    }
}

void fc_arrivals_tell(struct fc_core *core, const struct fc_pending_source *from,
                      const struct fc_hash *hash)
{
    struct arrivals all = {0};
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    if (mark.epoch != core->seen_epoch) {
        core->seen_epoch = mark.epoch;
        core->seen_index = 0;
        for (uint32_t i = 0; i < core->session_count; i++)
            core->sessions[i]->pushed = core->sessions[i]->told = core->sessions[i]->deferred = 0;
        fc_cursor_restart_all(core); /* a repair may have dropped data that cursors count as held */
        fc_history_finish(&core->history);
    }

    core->digest_known = false;
    enum fc_err err =
        fc_replica_arrivals(core->config.replica, core->seen_index, collect_arrival, &all);
    if (!fc_core_store_failed(core, err)) {
        core->seen_index = mark.index;
        for (uint32_t i = 0; i < all.count && core->err == FC_OK; i++)
            report_arrival(core, from, &all.list[i], hash && fc_hash_eq(hash, &all.list[i].hash));
    }
    free(all.list);
}
