#include "net/core/core.h"

#include <stdlib.h>

#include "net/exchange/catchup.h"
#include "net/exchange/witness.h"
#include "net/session/cursor.h"
#include "net/session/peer.h"
#include "net/session/pending.h"
#include "net/session/table.h"
#include "store/core/replica/load_saved.h"

/* Peers with a link, then those being dialled. */
static bool is_dialling(const struct fc_peer *peer)
{
    return !peer->session && (peer->dialling || peer->wanted);
}

size_t fc_core_peer_count(const struct fc_core *core)
{
    size_t count = core->session_count;
    for (uint32_t i = 0; i < core->peer_count; i++)
        count += is_dialling(core->peers[i]);
    return count;
}

static enum fc_peer_state state_of(const struct fc_session *session)
{
    switch (session->state) {
    case FC_SESSION_GREETING:
        return FC_PEER_GREETING;
    case FC_SESSION_CHARTERS:
        return FC_PEER_CHARTERS;
    case FC_SESSION_OPEN:
    case FC_SESSION_CLOSED:
        break;
    }
    return session->unproven ? FC_PEER_GREETING : FC_PEER_OPEN;
}

static bool is_in_sync(const struct fc_session *session)
{
    return fc_cursor_is_synced(session) && !fc_cursor_has_future_heads(session);
}

static void describe(const struct fc_session *session, struct fc_peer_info *out)
{
    const struct fc_sync *sync = &session->sync;
    out->key = session->key;
    out->state = state_of(session);
    out->inbound = session->inbound;
    out->active = session->active && !session->leaving;
    out->in_sync = !session->unproven && is_in_sync(session);
    out->behind =
        (sync->index > sync->reached ? sync->index - sync->reached : 0) + session->pending_count;
    out->synced_ms = session->synced_ms;
    out->round_trip_us = session->round_trip_us;
    out->bytes_in = session->bytes_in;
    out->bytes_out = session->bytes_out;
    out->messages_in = session->messages_in;
    out->messages_out = session->messages_out;
}

void fc_core_peer_at(const struct fc_core *core, size_t index, struct fc_peer_info *out)
{
    struct fc_node node;
    *out = (struct fc_peer_info){.state = FC_PEER_DIALLING};
    if (index < core->session_count) {
        describe(core->sessions[index], out);
    } else {
        index -= core->session_count;
        for (uint32_t i = 0; i < core->peer_count; i++)
            if (is_dialling(core->peers[i]) && index-- == 0) {
                out->key = core->peers[i]->key;
                out->synced_ms = core->peers[i]->synced_ms;
                break;
            }
    }
    if (fc_ledger_node(fc_replica_ledger(core->config.replica), &out->key, &node) == FC_OK)
        out->participant = node.participant;
}

bool fc_core_audit_now(struct fc_core *core, const struct fc_key *peer)
{
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        if (state_of(session) == FC_PEER_OPEN && fc_key_eq(&session->key, peer)) {
            session->sync.audit = true;
            fc_session_wake(session);
            return true;
        }
    }
    return false;
}

void fc_core_get_status(const struct fc_core *core, struct fc_core_status *out)
{
    *out = (struct fc_core_status){.synced_ms = core->synced_ms,
                                   .refusing = core->refusing_count,
                                   .deltas_in = core->deltas_in,
                                   .deltas_duplicate = core->deltas_duplicate,
                                   .deltas_refused = core->deltas_refused,
                                   .rollbacks = core->rollbacks,
                                   .replaced_links = core->replaced_links,
                                   .audit = core->audit,
                                   .witnessed = core->witness.agreed,
                                   .witnessed_ms = core->witness.agreed_ms,
                                   .changed_us = core->state_us};
    for (uint32_t i = 0; i < core->session_count; i++) {
        if (core->sessions[i]->unproven)
            continue;
        out->open += core->sessions[i]->state == FC_SESSION_OPEN;
        out->in_sync_with += is_in_sync(core->sessions[i]);
        out->current_with += fc_cursor_has_all_that_fits(core, core->sessions[i]);
    }
    if (fc_replica_lacks_pinned_charter(core->config.replica))
        out->in_sync_with = out->current_with = 0;
    out->feeds_waiting = (uint32_t)core->space.waiting_count;
    for (uint32_t i = 0; i < core->peer_count; i++)
        out->dialling += is_dialling(core->peers[i]);
    for (uint32_t i = 0; i < core->load_count; i++)
        out->loading += core->loads[i]->used;
    if (fc_replica_missing(core->config.replica, &out->contents_wanted) != FC_OK)
        out->contents_wanted = 0;
}

void fc_core_future_heads(const struct fc_core *core,
                          void (*each)(void *ctx, const struct fc_head *head), void *ctx)
{
    for (uint32_t i = 0; i < core->session_count; i++) {
        for (uint32_t j = 0; j < core->sessions[i]->pending_count; j++) {
            const struct fc_pending *pending = &core->sessions[i]->pending[j];
            struct fc_record record;
            struct fc_head head;
            if (pending->wait == FC_WAIT_TIME && fc_record_parse(pending->bytes, &record) == FC_OK &&
                fc_head_parse(&record, &head) == FC_OK)
                each(ctx, &head);
        }
    }
}

static uint64_t entries_of(const struct fc_pending *pending)
{
    return pending->wait == FC_WAIT_LOAD ? fc_earlier(pending->entries, UINT32_MAX) : 0;
}

struct fc_core_announced fc_core_get_announced(const struct fc_core *core)
{
    struct fc_core_announced most = {.is_partial = core->backlog.reader != nullptr};
    for (uint32_t i = 0; i < core->session_count; i++) {
        uint64_t feeds = 0, entries = 0;
        for (uint32_t j = 0; j < core->sessions[i]->pending_count; j++) {
            const struct fc_pending *pending = &core->sessions[i]->pending[j];
            if (entries_of(pending) == 0 || fc_space_waiting(core, &pending->participant))
                continue;
            feeds++;
            entries += entries_of(pending);
        }
        most.feeds = feeds > most.feeds ? feeds : most.feeds;
        most.entries = entries > most.entries ? entries : most.entries;
    }
    return most;
}

static int by_feed_newest_first(const void *a, const void *b)
{
    const struct fc_pending *x = a, *y = b;
    int order = fc_hash_cmp(&x->participant, &y->participant);
    return order ? order : (x->version < y->version) - (x->version > y->version);
}

/* What is held of the feed is counted already. */
static void add_incomplete(struct fc_replica *replica, const struct fc_pending *head,
                           struct fc_core_transfer *out)
{
    struct fc_feed feed;
    bool is_held = fc_replica_feed(replica, &head->participant, &feed) == FC_OK;
    uint64_t held = is_held ? feed.entries : 0, expected = entries_of(head);
    uint64_t received = fc_load_staged_entries(replica, &head->participant);
    received = received < expected ? received : expected;
    out->feeds_known += !is_held;
    out->feeds_complete -= is_held && out->feeds_complete > 0;
    out->entries_expected += expected > held ? expected - held : 0;
    out->entries_received += received > held ? received - held : 0;
}

enum fc_err fc_core_get_transfer(const struct fc_core *core, struct fc_core_transfer *out)
{
    struct fc_digest held = {0};
    struct fc_buf list = {0}; /* several peers announce the same feed */
    for (uint32_t i = 0; i < core->session_count; i++)
        for (uint32_t j = 0; j < core->sessions[i]->pending_count; j++)
            if (core->sessions[i]->pending[j].wait == FC_WAIT_LOAD)
                fc_buf_append(&list, &core->sessions[i]->pending[j], sizeof(struct fc_pending));
    enum fc_err err = list.failed ? FC_E_NOMEM : fc_replica_digest(core->config.replica, &held);
    *out = (struct fc_core_transfer){held.feeds, held.feeds, held.entries, held.entries};
    struct fc_pending *heads = (void *)list.data;
    size_t count = err == FC_OK ? list.len / sizeof *heads : 0;
    if (count > 0)
        qsort(heads, count, sizeof *heads, by_feed_newest_first);
    for (size_t i = 0; i < count; i++)
        if (i == 0 || !fc_hash_eq(&heads[i].participant, &heads[i - 1].participant))
            add_incomplete(core->config.replica, &heads[i], out);
    fc_buf_finish(&list);
    return err;
}

static bool is_said(const struct fc_doubt *doubt)
{
    return doubt->misses >= FC_WITNESS_MISSES ||
           (doubt->misses != 0 && doubt->about.view == FC_WITNESS_BEHIND);
}

size_t fc_core_witness_count(const struct fc_core *core)
{
    size_t count = 0;
    for (uint32_t i = 0; i < core->witness.count; i++)
        count += is_said(&core->witness.list[i]);
    return count;
}

void fc_core_witness_at(const struct fc_core *core, size_t index, struct fc_core_witness *out)
{
    *out = (struct fc_core_witness){0};
    for (uint32_t i = 0; i < core->witness.count; i++)
        if (is_said(&core->witness.list[i]) && index-- == 0) {
            *out = core->witness.list[i].about;
            return;
        }
}
