#include "net/exchange/sync.h"

#include <stdlib.h>
#include <string.h>

#include "net/exchange/accept.h"
#include "net/exchange/compare.h"
#include "net/exchange/findings.h"
#include "net/session/backlog.h"
#include "net/session/cursor.h"
#include "net/session/line.h"
#include "net/session/peer.h"
#include "net/session/state_digest.h"
#include "net/session/table.h"

/* Whether this node is, or was of late, in the state that the peer's hello showed. */
static enum fc_state said_state(struct fc_core *core, const struct fc_session *session)
{
    uint64_t since;
    return fc_state_of(core, &session->hello_heads, &session->hello_records, &since);
}

/* The own history says what was held. That nothing of it was lost since is taken for granted only
 * for a while after a comparison, and never by a survey. */
static bool is_trusted(const struct fc_core *core)
{
    return !core->survey && core->audited_us != 0 &&
           core->now_us - core->audited_us < FC_AUDIT_TRUST_US;
}

/* Where little of what the peer holds can be here, its pages are shorter than a comparison. */
static bool is_mostly_held(const struct fc_core *core, const struct fc_sync *sync)
{
    return fc_replica_arrival_mark(core->config.replica).index >= sync->index / 4;
}

void fc_sync_open(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    enum fc_state known = said_state(core, session);
    sync->epoch = session->hello_epoch;
    sync->index = session->hello_index;
    sync->reached = 0;
    if (known == FC_STATE_PRESENT)
        fc_compare_note(core, session, 0, 0);
    if (known != FC_STATE_UNKNOWN) {
        sync->reached = sync->index;
        sync->audit = known == FC_STATE_PAST && !is_trusted(core);
    } else if (session->peer->cursor_epoch == sync->epoch && session->peer->cursor_index != 0) {
        sync->reached = fc_earlier(session->peer->cursor_index, sync->index);
        sync->audit = true;
    } else {
        sync->compare_first = is_mostly_held(core, sync);
    }
    sync->needed = sync->reached < sync->index;
    fc_findings_open(core, session);
    fc_cursor_note_synced(core, session);
}

static void ask_page(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    struct fc_wire message = {.kind = FC_WIRE_SYNC,
                              .sync = {.epoch = sync->epoch, .after = sync->reached}};
    fc_state_digests(core, &message.sync.heads, &message.sync.records);
    sync->state = FC_SYNC_ASKED;
    sync->needed = false;
    sync->again = false;
    sync->asked_us = core->now_us;
    fc_cursor_await_answer(core, session);
    fc_session_send(core, session, &message);
}

/* One peer must not take every turn: a turn counts even if its audit is blocked or cancelled, and a
 * peer that reconnects goes to the end of the line. */
static uint64_t last_audit_us(const struct fc_session *session)
{
    const struct fc_sync *sync = &session->sync;
    uint64_t turn_us = sync->audit_turn_us ? sync->audit_turn_us : session->opened_us;
    return sync->compared_us > turn_us ? sync->compared_us : turn_us;
}

/* A cursor says what a peer has told, only a comparison what it holds: now and then one neighbour
 * is compared with, each in turn. */
static void run_audit(struct fc_core *core)
{
    struct fc_session *choice = NULL;
    if (core->audit_at_us == 0)
        core->audit_at_us = core->now_us + fc_rng_jitter(&core->rng, FC_AUDIT_US);
    if (core->now_us < core->audit_at_us)
        return;
    core->audit_at_us = core->now_us + fc_rng_jitter(&core->rng, FC_AUDIT_US);
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        if (session->state == FC_SESSION_OPEN &&
            (!choice || last_audit_us(session) < last_audit_us(choice)))
            choice = session;
    }
    if (choice) {
        choice->sync.audit = true;
        choice->sync.audit_turn_us = core->now_us;
        fc_session_wake(choice);
    }
}

static uint64_t unread_rows(const struct fc_sync *sync)
{
    return sync->needed && sync->index > sync->reached ? sync->index - sync->reached : 0;
}

/* Whether something is to be asked of the peer now. The audit of a hub does not wait for a backlog,
 * because its link is brief, and the reader may be the very hub that withholds. */
static bool is_due(struct fc_core *core, struct fc_session *session)
{
    const struct fc_sync *sync = &session->sync;
    if (session->state != FC_SESSION_OPEN || sync->state != FC_SYNC_IDLE ||
        !fc_pending_has_room(session) || (core->now_us < sync->not_before_us && !session->active))
        return false;
    if (unread_rows(sync) > FC_BACKLOG_ROWS && !sync->may_find)
        return fc_backlog_may_ask(core, session);
    return sync->needed || (sync->audit && fc_cursor_is_synced(session));
}

/* Whether most of the unread rows are likely to be held, so that a comparison is shorter than their
 * pages. Other peers may have sent them while this one waited. And a peer that adds many rows to a
 * log that is no longer than ours is catching up with what we have. */
static bool is_gap_mostly_held(const struct fc_core *core, const struct fc_session *session)
{
    const struct fc_sync *sync = &session->sync;
    const uint64_t own_index = fc_replica_arrival_mark(core->config.replica).index;
    const uint64_t rows = unread_rows(sync);
    if (rows > FC_BACKLOG_ROWS && rows > fc_earlier(own_index / 16, FC_SYNC_GAP_ROWS) &&
        sync->index <= own_index)
        return true;
    if (sync->wait.is_waiting &&
        own_index >= sync->wait.own_index + fc_earlier(rows / 4, FC_SYNC_GAP_ROWS))
        return true;
    return sync->asked_us == 0 && sync->reached == 0 && is_mostly_held(core, sync);
}

static void ask(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    sync->overdue_us = 0;
    sync->compare_first = sync->compare_first || is_gap_mostly_held(core, session);
    /* A comparison takes the turn only once it has found a backlog, unless one is likely. */
    if (sync->wait.is_waiting || (!sync->compare_first && unread_rows(sync) > FC_BACKLOG_ROWS))
        fc_backlog_claim(core, session);
    sync->auditing = !sync->needed;
    if (sync->auditing && sync->compared_us == 0) { /* news may have settled it since the hello */
        enum fc_state known = said_state(core, session);
        if (known == FC_STATE_PRESENT)
            fc_compare_note(core, session, 0, 0);
        if (known == FC_STATE_PRESENT || (known == FC_STATE_PAST && is_trusted(core))) {
            sync->auditing = sync->audit = false;
            return;
        }
    }
    if (sync->needed && !sync->compare_first)
        ask_page(core, session);
    else
        fc_compare_ask(core, session);
}

/* Asks the due sessions at these places while there is room. Returns the new `under_way`. */
static uint32_t ask_between(struct fc_core *core, uint32_t from, uint32_t to, uint32_t under_way)
{
    for (struct fc_session *session = fc_sessions_next_awake(core, from);
         session && session->place < to && under_way < FC_SYNCS_MAX;
         session = fc_sessions_next_awake(core, session->place + 1)) {
        if (!is_due(core, session))
            continue;
        ask(core, session);
        core->sync_next = session->place + 1;
        under_way++;
    }
    return under_way;
}

/* Peers that stall must not keep a newcomer from its one honest bootstrap peer, so that is asked
 * without a free slot. On a line too slow for so many answers at once, requests time out, and each
 * timeout makes the peer wait four times as long. A wait for a backlog counts too. */
static uint64_t overdue_at_us(const struct fc_core *core, const struct fc_session *session)
{
    const struct fc_backlog_wait *wait = &session->sync.wait;
    const uint64_t since_us = wait->is_waiting ? wait->since_us : core->now_us;
    return since_us + ((uint64_t)FC_SYNC_SLOT_US << (2 * fc_earlier(session->peer->syncs_lost, 4)));
}

static void ask_overdue(struct fc_core *core)
{
    for (struct fc_session *session = fc_sessions_next_awake(core, 0); session;
         session = fc_sessions_next_awake(core, session->place + 1)) {
        struct fc_sync *sync = &session->sync;
        if (!session->first_sync || !is_due(core, session)) {
            sync->overdue_us = 0;
            continue;
        }
        if (sync->overdue_us == 0)
            sync->overdue_us = overdue_at_us(core, session);
        if (core->now_us >= sync->overdue_us)
            ask(core, session);
    }
}

static void give_up(struct fc_core *core, struct fc_session *session)
{
    session->peer->syncs_lost++;
    fc_session_close(core, session, FC_GOODBYE_SILENT, "no answer to a sync");
}

void fc_sync_run(struct fc_core *core)
{
    uint32_t under_way = 0;
    run_audit(core);
    fc_backlog_review(core);
    for (struct fc_session *session = fc_sessions_next_awake(core, 0); session;
         session = fc_sessions_next_awake(core, session->place + 1)) {
        if (session->state != FC_SESSION_OPEN || session->sync.state == FC_SYNC_IDLE)
            continue;
        if (session->sync.state == FC_SYNC_WAITING)
            fc_compare_waited(core, session);
        else if (session->sync.state == FC_SYNC_PAUSED)
            fc_compare_resume(core, session);
        else if (fc_line_times_out(core, session->sync.requested_us, &session->sync.deadline_us))
            give_up(core, session);
        else /* one that takes its time over a page must not keep the others waiting */
            under_way += core->now_us - session->sync.asked_us < FC_ANSWER_US;
    }
    uint32_t first = core->session_count != 0 ? core->sync_next % core->session_count : 0;
    under_way = ask_between(core, first, core->session_count, under_way);
    ask_between(core, 0, first, under_way);
    ask_overdue(core);
}

static void answered(struct fc_core *core, struct fc_session *session)
{
    fc_compare_drop(session);
    fc_cursor_answered(core, session);
}

static void take_rows(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_page *page)
{
    uint64_t *indexes = calloc(page->rows.count, sizeof *indexes);
    struct fc_span *records = calloc(page->rows.count, sizeof *records);
    uint32_t count = 0;
    struct fc_unpack at;
    fc_wire_items(&at, &page->rows);
    while (indexes && records && fc_wire_more_items(&at)) {
        struct fc_wire_row row;
        fc_wire_get_row(&at, &row);
        indexes[count] = row.index;
        records[count++] = row.record;
    }
    if (!indexes || !records)
        core->err = FC_E_NOMEM;
    else if (fc_accept_records(core, session, indexes, records, count))
        answered(core, session);
    free(indexes);
    free(records);
}

/* Rows are within what the page says it covers. */
static bool rows_fit(const struct fc_wire_page *page)
{
    struct fc_unpack at;
    fc_wire_items(&at, &page->rows);
    while (fc_wire_more_items(&at)) {
        struct fc_wire_row row;
        fc_wire_get_row(&at, &row);
        if (row.index == 0 || row.index > page->next)
            return false;
    }
    return true;
}

/* A page in answer to a comparison: the peer was in the state that is held here, and these are its
 * arrivals since. */
static void was_known(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_page *page)
{
    struct fc_sync *sync = &session->sync;
    sync->audit = false;
    if (page->next < page->index)
        sync->reached = 0; /* go on from the end of this page, even if that is further back */
    fc_compare_note(core, session, 0, 0);
}

void fc_sync_page(struct fc_core *core, struct fc_session *session, const struct fc_wire_page *page)
{
    struct fc_sync *sync = &session->sync;
    bool compared = sync->state == FC_SYNC_COMPARING;
    if (sync->state != FC_SYNC_ASKED && !compared)
        return;        /* an answer to a question that was given up */
    if (sync->again) { /* the cursor went back meanwhile */
        answered(core, session);
        return;
    }
    if (page->epoch != sync->epoch) {
        sync->state = FC_SYNC_IDLE;
        sync->auditing = false;
        fc_cursor_mark(core, session,
                       &(struct fc_wire_mark){.epoch = page->epoch, .index = page->index});
        return;
    }
    if (!rows_fit(page) || (!compared && page->next <= sync->reached && page->next < page->index)) {
        fc_session_close(core, session, FC_GOODBYE_PROTOCOL, "an inconsistent sync page");
        return;
    }
    if (compared)
        was_known(core, session, page);
    if (page->index > sync->index)
        sync->index = page->index;
    sync->page_next = page->next;
    if (page->rows.count == 0)
        answered(core, session);
    else
        take_rows(core, session, page);
}
