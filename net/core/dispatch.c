/* Decodes a peer's messages, applies its rate limits, and passes each message to its handler. */
#include "net/core/internal.h"

#include "net/core/branch_check.h"
#include "net/core/clock_exchange.h"
#include "net/core/ping.h"
#include "net/exchange/catchup.h"
#include "net/exchange/compare.h"
#include "net/exchange/news.h"
#include "net/exchange/serve.h"
#include "net/exchange/sync.h"
#include "net/exchange/want.h"
#include "net/session/line.h"

/* Closes the session and returns false if the peer has been sent too many response bytes in the
 * current batch. A batch is a series of events that the core handles in one store transaction. Its
 * responses stay in memory until the commit, and a small request can cause a large response.
 *
 * `session->answered` counts the bytes, and `answered_in` is the batch that the count belongs
 * to. */
static bool check_response_budget(struct fc_core *core, struct fc_session *session)
{
    if (session->answered_in != core->batch) {
        session->answered_in = core->batch;
        session->answered = 0;
    }
    if (session->answered < FC_ANSWERED_BYTES_MAX)
        return true;
    fc_session_close(core, session, FC_GOODBYE_BUSY, "requested too much data at once");
    return false;
}

static void dispatch_request(struct fc_core *core, struct fc_session *session,
                             const struct fc_wire *message)
{
    uint64_t before = session->bytes_out;
    bool scans_all_records = message->kind == FC_WIRE_FETCH || message->kind == FC_WIRE_COMPARE;
    if (!check_response_budget(core, session))
        return;
    /* These expensive requests have a token bucket of their own. fc_core_limit only reports that a
     * limit was reached. */
    if (scans_all_records && !fc_bucket_take(&session->questions, 1, core->now_us)) {
        fc_core_limit(core, "request-rate-limit", FC_QUESTIONS_PER_S);
        fc_session_close(core, session, FC_GOODBYE_BUSY, "asks too often");
        return;
    }

    if (message->kind == FC_WIRE_SYNC)
        fc_serve_sync(core, session, &message->sync);
    else if (message->kind == FC_WIRE_FETCH)
        fc_serve_fetch(core, session, &message->fetch);
    else if (message->kind == FC_WIRE_COMPARE)
        fc_serve_compare(core, session, &message->compare);
    else if (message->kind == FC_WIRE_WALK)
        fc_serve_walk(core, session, &message->walk);
    else if (message->kind == FC_WIRE_WANT)
        fc_serve_want(core, session, &message->want);
    session->answered += session->bytes_out - before;
}

/* Passes a message to its handler, for a session that has finished its handshake. */
static void dispatch_open(struct fc_core *core, struct fc_session *session,
                          const struct fc_wire *message)
{
    switch (message->kind) {
    case FC_WIRE_PING:
        fc_ping_ping(core, session, &message->ping);
        break;
    case FC_WIRE_PONG:
        fc_ping_pong(core, session, &message->ping);
        break;
    case FC_WIRE_CLOCK:
        fc_clock_exchange_receive(core, session, &message->clock);
        break;
    case FC_WIRE_SYNC:
    case FC_WIRE_FETCH:
    case FC_WIRE_WALK:
    case FC_WIRE_WANT:
    case FC_WIRE_COMPARE:
        dispatch_request(core, session, message);
        break;
    case FC_WIRE_PAGE:
        fc_sync_page(core, session, &message->page);
        break;
    case FC_WIRE_SKETCH:
        fc_compare_sketch(core, session, &message->sketch);
        break;
    case FC_WIRE_RECORDS:
        fc_compare_records(core, session, &message->records);
        break;
    case FC_WIRE_RECORD:
        fc_news_record(core, session, &message->record);
        break;
    case FC_WIRE_DELTA:
        fc_news_delta(core, session, &message->delta);
        break;
    case FC_WIRE_FEED:
        fc_serve_feed(core, session, &message->feed);
        break;
    case FC_WIRE_REST:
        fc_serve_rest(core, session, &message->rest);
        break;
    case FC_WIRE_MORE:
        fc_serve_more(core, session, &message->more);
        break;
    case FC_WIRE_BLOCK:
        fc_catchup_block(core, session, &message->block);
        break;
    case FC_WIRE_NODES:
        fc_catchup_nodes(core, session, &message->nodes);
        fc_branch_check_nodes(core, session, &message->nodes);
        break;
    case FC_WIRE_CONTENTS:
        fc_want_contents(core, session, &message->contents);
        break;
    case FC_WIRE_VIEW:
        core->view_ops->on_message(core->view, &session->key, message->opaque.bytes, core->now_us);
        break;
    case FC_WIRE_SPREAD:
        /* The broadcast module knows only active peers. */
        if (session->active && core->spread_ops->on_message)
            core->spread_ops->on_message(core->spread, &session->key, message->opaque.bytes,
                                         core->now_us);
        break;
    case FC_WIRE_ANNOUNCE:
        fc_news_announce(core, session, &message->announce);
        break;
    case FC_WIRE_HELLO:
    case FC_WIRE_GOODBYE:
    case FC_WIRE_CHARTERS:
        break; /* handled by dispatch() */
    }
}

static void dispatch(struct fc_core *core, struct fc_session *session,
                     const struct fc_wire *message)
{
    if (message->kind == FC_WIRE_HELLO)
        fc_greet_hello(core, session, &message->hello);
    else if (message->kind == FC_WIRE_GOODBYE)
        fc_greet_goodbye(core, session, &message->goodbye);
    else if (message->kind == FC_WIRE_CHARTERS)
        fc_greet_charters(core, session, &message->charters);
    else if (session->state == FC_SESSION_OPEN)
        dispatch_open(core, session, message);
    else
        fc_session_close(core, session, FC_GOODBYE_PROTOCOL,
                         "a message before the handshake finished");
}

/* Returns false if the message exceeds the peer's rate limit and must be dropped. Anti-entropy
 * (net/exchange/sync.h) later fetches what was lost. A third token bucket, `dropped`, limits the
 * drops themselves: the first is logged, and a peer that empties it loses its link. */
static bool check_rate_limits(struct fc_core *core, struct fc_session *session, size_t len)
{
    if (!fc_bucket_take(&session->messages, 1, core->now_us))
        fc_core_limit(core, "message-rate-limit", FC_MESSAGES_PER_S);
    else if (!fc_bucket_take(&session->bytes, len, core->now_us))
        fc_core_limit(core, "byte-rate-limit", FC_BYTES_PER_S);
    else
        return true;

    if (fc_bucket_full(&session->dropped, core->now_us))
        fc_effects_log(core->effects, FC_LOG_WARNING, "peer %s exceeds its rate limit",
                       fc_short_key(&session->key).text);
    if (!fc_bucket_take(&session->dropped, 1, core->now_us))
        fc_session_close(core, session, FC_GOODBYE_BUSY, "kept exceeding its rate limit");
    /* The dropped message may have been an update or a response. Schedule a sync, and abandon the
     * feed transfers and content requests with this peer as if its session had closed. */
    session->sync.needed = true;
    fc_catchup_closed(core, session);
    fc_want_closed(core, session);
    return false;
}

/* Drops a pushed record or delta if much more input from the peer is waiting (`crowded`), which
 * means that it sends faster than this node can apply. One sync later fetches all that was dropped.
 * Returns true if the message was dropped. */
static bool drop_push_if_overloaded(struct fc_session *session, const struct fc_event *event,
                                    const struct fc_wire *message)
{
    bool push = message->kind == FC_WIRE_DELTA || message->kind == FC_WIRE_RECORD;
    if (!push || !event->crowded || session->state != FC_SESSION_OPEN)
        return false;
    session->sync.needed = true;
    return true;
}

/* Feeds are sent in blocks. Returns whether the message shows that the peer has processed the
 * blocks sent so far. MORE, the request for further blocks, always does. Small feeds need no MORE,
 * so a request for another FEED counts too, once a block's worth of bytes has been sent. */
static bool acknowledges_blocks(const struct fc_session *session, const struct fc_wire *message)
{
    return message->kind == FC_WIRE_MORE ||
           (message->kind == FC_WIRE_FEED && session->bytes_out >= FC_BLOCK_BYTES);
}

/* A link counts as `wide` if it carries 8 MiB a second, and its send queue is empty (`clear`) when
 * the peer acknowledges blocks. The empty queue alone shows nothing, because a peer asks for no
 * more than its line takes. */
static void measure_link(const struct fc_core *core, struct fc_session *session, bool is_clear)
{
    enum { SAMPLE_BYTES = 2 * 1024 * 1024, SAMPLE_US = FC_SECOND_US / 4 };
    const bool is_in_time = core->now_us - session->paced_us < SAMPLE_US;
    if (!is_in_time || session->bytes_out - session->paced_bytes >= SAMPLE_BYTES) {
        session->is_fast = is_in_time;
        session->paced_us = core->now_us;
        session->paced_bytes = session->bytes_out;
    }
    session->wide = session->is_fast && is_clear;
}

static bool is_bulk(enum fc_wire_kind kind)
{
    return kind == FC_WIRE_PAGE || kind == FC_WIRE_SKETCH || kind == FC_WIRE_RECORDS ||
           kind == FC_WIRE_BLOCK || kind == FC_WIRE_NODES || kind == FC_WIRE_CONTENTS;
}

/* An unproven peer is a bootstrap peer that is not yet known to be a member (unproven.c). It may
 * send data, which is checked as usual, but no requests. Any kind of message that is not listed
 * here counts as a request. */
static bool is_denied_to_unproven(const struct fc_session *session, enum fc_wire_kind kind)
{
    static const enum fc_wire_kind harmless[] = {
        FC_WIRE_HELLO, FC_WIRE_GOODBYE, FC_WIRE_CHARTERS, FC_WIRE_PING,     FC_WIRE_PONG,
        FC_WIRE_PAGE,  FC_WIRE_SKETCH,  FC_WIRE_RECORDS,  FC_WIRE_RECORD,   FC_WIRE_DELTA,
        FC_WIRE_BLOCK, FC_WIRE_NODES,   FC_WIRE_CONTENTS, FC_WIRE_ANNOUNCE, FC_WIRE_CLOCK};
    if (!session->unproven)
        return false;
    for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++)
        if (harmless[i] == kind)
            return false;
    return true;
}

/* Saves an unproven peer's latest SYNC or COMPARE request, to be answered if the peer turns out to
 * be a member. An honest peer waits for that answer. Other requests are dropped. */
static void postpone(struct fc_core *core, struct fc_session *session, enum fc_wire_kind kind,
                     struct fc_span bytes)
{
    if (kind != FC_WIRE_SYNC && kind != FC_WIRE_COMPARE)
        return;
    fc_buf_clear(&session->postponed);
    fc_buf_append(&session->postponed, bytes.data, bytes.len);
    if (session->postponed.failed)
        core->err = FC_E_NOMEM;
}

void fc_dispatch_postponed(struct fc_core *core, struct fc_session *session)
{
    struct fc_wire message;
    if (session->postponed.len != 0 &&
        fc_wire_decode(fc_buf_span(&session->postponed), &message) == FC_OK)
        dispatch_request(core, session, &message);
    fc_buf_finish(&session->postponed);
}

void fc_dispatch_message(struct fc_core *core, const struct fc_event *event)
{
    struct fc_session *session = fc_session_find(core, event->link);
    struct fc_wire message;
    if (!session) {
        /* The session was closed in a batch that was then aborted, so the order to close its link
         * was lost. Repeat the order. */
        fc_effects_close(core->effects, event->link);
        return;
    }

    session->messages_in++;
    session->bytes_in += event->bytes.len;
    if (!check_rate_limits(core, session, event->bytes.len))
        return;

    enum fc_err err = fc_wire_decode(event->bytes, &message);
    fc_line_note_message(core, session, event->bytes.len, err == FC_OK && is_bulk(message.kind));
    if (err == FC_OK && drop_push_if_overloaded(session, event, &message))
        return;
    if (err == FC_OK && acknowledges_blocks(session, &message))
        measure_link(core, session, event->clear);
    if (err == FC_OK && is_denied_to_unproven(session, message.kind))
        postpone(core, session, message.kind, event->bytes);
    else if (err == FC_OK)
        dispatch(core, session, &message);
    else if (err == FC_E_VERSION)
        fc_session_punish(core, session, "unknown message type");
    else
        fc_session_punish(core, session, fc_err_text(err));
}
