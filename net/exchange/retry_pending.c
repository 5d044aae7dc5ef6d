#include "net/exchange/retry_pending.h"

#include "net/exchange/accept.h"
#include "net/session/cursor.h"
#include "net/session/declined.h"

bool fc_retry_pending_record(struct fc_core *core, struct fc_session *session, uint32_t at)
{
    const struct fc_pending_source from = {.session = session};
    struct fc_pending taken = fc_pending_take(session, at);
    bool open = fc_accept_record(core, &from, taken.index, taken.bytes);
    fc_pending_finish(&taken);
    return open;
}

/* Retries the session's records that wait for another record. Returns true if any of them has
 * stopped waiting for that. */
static bool retry_session(struct fc_core *core, struct fc_session *session)
{
    bool progress = false;
    /* Iterate backwards, because a record that must keep waiting is appended to the list again. A
     * retry may also shorten the list. */
    for (uint32_t i = session->pending_count; i-- > 0 && core->err == FC_OK;) {
        if (i >= session->pending_count || session->pending[i].wait != FC_WAIT_RECORD)
            continue;
        struct fc_hash hash = session->pending[i].hash;
        if (!fc_retry_pending_record(core, session, i))
            return progress;
        bool still_waits = false;
        for (uint32_t j = 0; j < session->pending_count && !still_waits; j++)
            still_waits = session->pending[j].wait == FC_WAIT_RECORD &&
                          fc_hash_eq(&session->pending[j].hash, &hash);
        progress = progress || !still_waits;
    }
    if (progress && session->state == FC_SESSION_OPEN)
        fc_cursor_note_synced(core, session);
    return progress;
}

void fc_retry_unknown(struct fc_core *core)
{
    bool progress = true;
    while (progress && core->err == FC_OK) {
        progress = false;
        for (uint32_t i = 0; i < core->session_count && core->err == FC_OK; i++)
            if (core->sessions[i]->state != FC_SESSION_CLOSED)
                progress = retry_session(core, core->sessions[i]) || progress;
    }
}

/* `session->orphaned_us` is when the session was first found to be in sync with records still
 * pending, or 0 if this timer is not running. */
void fc_retry_drop_orphans(struct fc_core *core, struct fc_session *session)
{
    if (session->pending_count == 0)
        session->orphaned_us = 0;
    if (session->pending_count == 0 || !fc_cursor_is_synced(session))
        return;
    if (session->orphaned_us == 0)
        session->orphaned_us = core->now_us;
    if (core->now_us - session->orphaned_us < FC_ORPHAN_US)
        return;
    session->orphaned_us = 0;
    for (uint32_t i = session->pending_count; i-- > 0;) {
        if (session->pending[i].wait != FC_WAIT_RECORD)
            continue;
        struct fc_pending taken = fc_pending_take(session, i);
        /* Declining the record keeps comparisons from fetching it again. A checkpoint is not
         * declined, because it may only be waiting for its node's descriptor. */
        if (taken.type != FC_RECORD_CHECKPOINT)
            fc_declined_add(session, &taken.hash);
        fc_pending_finish(&taken);
    }
}

/* An announced record never arrived: request it from the peer's arrival log. */
static void request_overdue(struct fc_session *session, uint32_t at)
{
    struct fc_pending taken = fc_pending_take(session, at);
    fc_pending_finish(&taken);
    fc_cursor_rewind(session, taken.index);
}

/* Handles the session's future-dated heads (FC_WAIT_TIME) and announced records (FC_WAIT_NEWS) that
 * are due. Lowers `core->pending_at_us` to the earliest due time of the others. */
static void retry_due_in_session(struct fc_core *core, struct fc_session *session)
{
    for (uint32_t i = session->pending_count; i-- > 0 && core->err == FC_OK;) {
        if (session->state == FC_SESSION_CLOSED)
            return;
        if (i >= session->pending_count)
            continue;
        const struct fc_pending *pending = &session->pending[i];
        if (pending->wait != FC_WAIT_TIME && pending->wait != FC_WAIT_NEWS)
            continue;
        if (pending->due_us > core->now_us)
            core->pending_at_us = fc_earlier(core->pending_at_us, pending->due_us);
        else if (pending->wait == FC_WAIT_NEWS)
            request_overdue(session, i);
        else
            fc_retry_pending_record(core, session, i);
    }
}

void fc_retry_due(struct fc_core *core)
{
    if (core->now_us < core->pending_at_us)
        return;
    core->pending_at_us = FC_NEVER;
    for (uint32_t i = 0; i < core->session_count && core->err == FC_OK; i++)
        retry_due_in_session(core, core->sessions[i]);
}
