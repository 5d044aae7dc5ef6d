#include "net/session/cursor.h"

#include "net/session/declined.h"
#include "net/session/heard.h"
#include "net/session/peer.h"
#include "net/session/pending.h"

enum { ROWS_READ_AGAIN_MAX = 32 }; /* above that, a comparison is cheaper than paging */

/* Whether all of the peer's pending records, those that could not be accepted yet, may be ignored
 * in deciding if the session is in sync. Four kinds may:
 * - Orphans, which depend on a record that is still missing although the log has been read up to
 *   them. A record pushed ahead of the cursor is no orphan, as what it needs may yet be announced.
 * - Checkpoints, which are not part of the shared state.
 * - Heads that are dated in the future, which may wait for years.
 * - Heads of feeds that wait for disk space, but only if `space_core` is not NULL. */
static bool has_no_relevant_pending(const struct fc_session *session,
                                    const struct fc_core *space_core)
{
    for (uint32_t i = 0; i < session->pending_count; i++) {
        const struct fc_pending *pending = &session->pending[i];
        const bool is_orphan =
            pending->wait == FC_WAIT_RECORD && pending->index <= session->sync.reached;
        const bool waits_for_space = space_core && pending->wait == FC_WAIT_LOAD &&
                                     fc_space_waiting(space_core, &pending->participant);
        if (!is_orphan && !waits_for_space && pending->wait != FC_WAIT_TIME &&
            pending->type != FC_RECORD_CHECKPOINT)
            return false;
    }
    return true;
}

/* Whether the cursor is at the end of the peer's log. A routine comparison that has found nothing
 * missing so far (`auditing`) may be in progress. */
static bool has_read_all(const struct fc_session *session)
{
    const struct fc_sync *sync = &session->sync;
    return session->state == FC_SESSION_OPEN && !sync->needed &&
           (sync->state == FC_SYNC_IDLE || sync->auditing) && sync->reached >= sync->index;
}

bool fc_cursor_is_synced(const struct fc_session *session)
{
    return has_read_all(session) && has_no_relevant_pending(session, nullptr);
}

bool fc_cursor_has_all_that_fits(const struct fc_core *core, const struct fc_session *session)
{
    return has_read_all(session) && has_no_relevant_pending(session, core);
}

bool fc_cursor_has_future_heads(const struct fc_session *session)
{
    for (uint32_t i = 0; i < session->pending_count; i++)
        if (session->pending[i].wait == FC_WAIT_TIME)
            return true;
    return false;
}

void fc_cursor_note_synced(struct fc_core *core, struct fc_session *session)
{
    /* Being in sync does not count if the peer is not yet known to be a member, or if a charter
     * that this node has pinned is still missing. */
    if (session->unproven || !fc_cursor_has_all_that_fits(core, session) ||
        fc_replica_lacks_pinned_charter(core->config.replica))
        return;
    fc_heard_note_caught_up(core, session);
    if (!fc_cursor_is_synced(session))
        return;
    session->first_sync = false;
    session->synced_ms = core->wall_ms;
    core->synced_ms = core->wall_ms;
}

void fc_cursor_mark(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_mark *mark)
{
    struct fc_sync *sync = &session->sync;
    if (mark->epoch != sync->epoch) {
        /* The peer's log has restarted, so positions in the old log mean nothing. Start again with
         * a comparison. */
        sync->epoch = mark->epoch;
        sync->reached = sync->ahead_prev = sync->ahead_index = 0;
        sync->index = mark->index;
        sync->compare_first = true;
        sync->needed = true;
        return;
    }

    if (mark->index > sync->index)
        sync->index = mark->index;
    if (mark->prev > sync->reached) {
        /* There is a gap between the cursor and the mark, which a sync must fill. One range beyond
         * the gap is remembered as (ahead_prev, ahead_index], so that the sync need not fetch it
         * again. With (15, 17] remembered, the mark (17, 19] extends the range to (15, 19], whereas
         * the mark (20, 22] replaces it. */
        sync->needed = true;
        if (mark->prev > sync->ahead_index)
            sync->ahead_prev = mark->prev;
        if (mark->index > sync->ahead_index)
            sync->ahead_index = mark->index;
    } else if (mark->index > sync->reached) {
        sync->reached = mark->index;
    }
    fc_cursor_note_synced(core, session);
}

void fc_cursor_rewind(struct fc_session *session, uint64_t index)
{
    struct fc_sync *sync = &session->sync;
    if (index != 0 && sync->reached >= index)
        sync->reached = index - 1;
    sync->needed = true;
    fc_session_wake(session);
    if (sync->state != FC_SYNC_IDLE)
        sync->again = true; /* the response in flight starts after the new position */
    else
        sync->compare_first = sync->index - sync->reached > ROWS_READ_AGAIN_MAX;
}

void fc_cursor_restart_all(struct fc_core *core)
{
    fc_declined_forget(core, false);
    for (uint32_t i = 0; i < core->peer_count; i++)
        core->peers[i]->cursor_epoch = 0; /* discards the cursor saved from the last session */
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_sync *sync = &core->sessions[i]->sync;
        if (core->sessions[i]->state != FC_SESSION_OPEN)
            continue;
        sync->reached = sync->ahead_prev = sync->ahead_index = 0;
        sync->compare_first = true;
        sync->needed = true;
        fc_session_wake(core->sessions[i]);
        sync->auditing = false;
        if (sync->state != FC_SYNC_IDLE)
            sync->again = true; /* the response in flight starts after the new position */
    }
}

/* A full pending list evicts the records that wait for another record (pending.h). This schedules a
 * comparison to fetch them again. It does so only if the ledger has changed since the last attempt,
 * because they would otherwise just wait and be evicted again. */
static void refetch_evicted(struct fc_core *core, struct fc_session *session)
{
    const struct fc_ledger_id ledger = fc_ledger_id(fc_replica_ledger(core->config.replica));
    session->evicted = false;
    if (memcmp(&ledger, &session->refetched_with, sizeof ledger) == 0)
        return;
    session->refetched_with = ledger;
    session->sync.needed = session->sync.compare_first = true;
}

void fc_cursor_await_answer(const struct fc_core *core, struct fc_session *session)
{
    session->sync.requested_us = core->now_us;
    session->sync.deadline_us = core->now_us + FC_ANSWER_US;
}

void fc_cursor_answered(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    sync->state = FC_SYNC_IDLE;
    sync->auditing = false;
    if (!sync->again) {
        if (sync->page_next > sync->reached)
            sync->reached = sync->page_next;
        /* If the gap is now filled, skip the range that was received beyond it. */
        if (sync->ahead_prev <= sync->reached && sync->ahead_index > sync->reached)
            sync->reached = sync->ahead_index;
        sync->compare_first = false;
    }
    sync->needed = sync->again || sync->reached < sync->index;
    if (session->evicted && !sync->needed)
        refetch_evicted(core, session);
    fc_cursor_note_synced(core, session);
}
