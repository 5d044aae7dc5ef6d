#include "net/session/session.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "net/session/listed_peers.h"
#include "net/session/peer.h"
#include "net/session/table.h"
#include "store/util/list.h"

struct fc_session *fc_session_create(struct fc_core *core, fc_link link, const struct fc_key *key,
                                     bool inbound)
{
    struct fc_session *session = calloc(1, sizeof *session);
    if (session)
        session->link = link;
    if (!session || !fc_sessions_add(core, session)) {
        free(session);
        core->err = FC_E_NOMEM;
        return NULL;
    }
    session->probe_at_us = FC_NEVER;
    session->key = *key;
    session->inbound = inbound;
    session->heard_us = core->now_us;
    session->greeting_until_us = core->now_us + FC_GREETING_US;
    session->ping_at_us = core->now_us + fc_rng_jitter(&core->rng, FC_PING_US);
    fc_bucket_init(&session->messages, FC_MESSAGES_PER_S, FC_MESSAGES_BURST, core->now_us);
    fc_bucket_init(&session->bytes, FC_BYTES_PER_S, FC_BYTES_BURST, core->now_us);
    fc_bucket_init(&session->questions, FC_QUESTIONS_PER_S, FC_QUESTIONS_BURST, core->now_us);
    fc_bucket_init(&session->dropped, FC_DROPPED_PER_S, FC_DROPPED_BURST, core->now_us);
    return session;
}

static void outbox_clear(struct fc_session *session)
{
    for (uint32_t i = 0; i < session->outbox_count; i++)
        fc_buf_finish(&session->outbox[i]);
    session->outbox_count = 0;
    session->outbox_returned = 0;
    session->outbox_bytes = 0;
}

void fc_session_destroy(struct fc_session *session)
{
    outbox_clear(session);
    fc_buf_finish(&session->certificate);
    fc_buf_finish(&session->descriptor);
    fc_buf_finish(&session->postponed);
    fc_buf_finish(&session->declined);
    free(session->outbox);
    free(session->pending);
    free(session->served);
    free(session);
}

struct fc_session *fc_session_of(struct fc_core *core, const struct fc_key *key)
{
    struct fc_peer *peer = fc_peer_find(core, key);
    struct fc_session *session = peer ? peer->session : NULL;
    return session && session->state == FC_SESSION_OPEN && !session->unproven ? session : NULL;
}

/* Which state may follow which. */
static const bool follows[4][4] = {
    [FC_SESSION_GREETING] =
        {[FC_SESSION_CHARTERS] = true, [FC_SESSION_OPEN] = true, [FC_SESSION_CLOSED] = true},
    [FC_SESSION_CHARTERS] = {[FC_SESSION_OPEN] = true, [FC_SESSION_CLOSED] = true},
    [FC_SESSION_OPEN] = {[FC_SESSION_CLOSED] = true},
};

void fc_session_move(struct fc_session *session, enum fc_session_state state)
{
    assert(follows[session->state][state]);
    session->state = state;
}

/* Keeps a message at `place` of the outbox. */
static void keep(struct fc_core *core, struct fc_session *session, struct fc_buf *message,
                 uint32_t place)
{
    if (!fc_list_room(session->outbox, session->outbox_count, session->outbox_cap)) {
        core->err = FC_E_NOMEM;
        fc_buf_finish(message);
        return;
    }
    memmove(session->outbox + place + 1, session->outbox + place,
            (session->outbox_count - place) * sizeof *session->outbox);
    session->outbox[place] = *message;
    session->outbox_count++;
    session->outbox_bytes += message->len;
    *message = (struct fc_buf){0};
}

/* When all outboxes together are full, those above the average are. */
static bool outbox_full(const struct fc_core *core, const struct fc_session *session)
{
    size_t total = 0;
    if (session->outbox_count >= FC_OUTBOX_MAX || session->outbox_bytes >= FC_OUTBOX_BYTES_MAX)
        return true;
    if (session->outbox_bytes < FC_OUTBOXES_BYTES_MAX / core->session_count)
        return false;
    for (uint32_t i = 0; i < core->session_count; i++)
        total += core->sessions[i]->outbox_bytes;
    return total >= FC_OUTBOXES_BYTES_MAX;
}

void fc_session_send_bytes(struct fc_core *core, struct fc_session *session, struct fc_buf *message)
{
    if (session->state == FC_SESSION_CLOSED) {
        fc_buf_finish(message);
        return;
    }
    if (message->failed)
        core->err = FC_E_NOMEM;
    session->sent_us = core->now_us;
    session->messages_out++;
    session->bytes_out += message->len;
    if (!session->blocked) {
        fc_effects_send(core->effects, session->link, message);
    } else if (outbox_full(core, session)) {
        fc_core_limit(core, "outbox-limit", FC_OUTBOX_MAX);
        fc_buf_finish(message);
        fc_effects_log(core->effects, FC_LOG_WARNING,
                       "peer %s is not reading messages: link closed",
                       fc_short_key(&session->key).text);
        fc_effects_close(core->effects, session->link);
        fc_session_lost(core, session);
    } else {
        keep(core, session, message, session->outbox_count);
    }
}

void fc_session_send(struct fc_core *core, struct fc_session *session,
                     const struct fc_wire *message)
{
    struct fc_buf bytes = {0};
    if (session->state == FC_SESSION_CLOSED)
        return;
    enum fc_err err = fc_wire_encode(message, &bytes);
    if (err == FC_OK) {
        fc_session_send_bytes(core, session, &bytes);
        return;
    }
    fc_buf_finish(&bytes);
    if (err == FC_E_NOMEM)
        core->err = err;
    else
        fc_effects_log(core->effects, FC_LOG_ERROR, "a %s message does not fit in a frame",
                       fc_wire_kind_name(message->kind));
}

/* Pushes are not kept for a link that is full: by the time it takes messages again they are likely
 * superseded, and the peer's cursor finds the newest. */
static bool is_push(struct fc_span message)
{
    return message.len > 1 &&
           (message.data[1] == FC_WIRE_DELTA || message.data[1] == FC_WIRE_RECORD);
}

/* Messages come back one by one, in order, while newer ones may be in the outbox already: those
 * that came back stand first. */
void fc_session_blocked(struct fc_core *core, struct fc_session *session, struct fc_span refused)
{
    session->blocked = true;
    if (is_push(refused)) {
        session->hole = true;
        session->deferred = false;
        if (session->told < core->seen_index)
            session->told = core->seen_index;
        return;
    }
    if (refused.len == 0)
        return;
    if (outbox_full(core, session)) {
        fc_core_limit(core, "outbox-limit", FC_OUTBOX_MAX);
        fc_effects_close(core->effects, session->link);
        fc_session_lost(core, session);
        return;
    }
    struct fc_buf copy = {0};
    fc_buf_append(&copy, refused.data, refused.len);
    if (copy.failed) {
        core->err = FC_E_NOMEM;
        return;
    }
    keep(core, session, &copy, session->outbox_returned);
    session->outbox_returned++;
}

void fc_session_writable(struct fc_core *core, struct fc_session *session)
{
    session->blocked = false;
    for (uint32_t i = 0; i < session->outbox_count; i++)
        fc_effects_send(core->effects, session->link, &session->outbox[i]);
    outbox_clear(session);
    core->serve_due = true; /* what was held back while it was blocked */
    core->catchup_due = true;
}

void fc_session_lost(struct fc_core *core, struct fc_session *session)
{
    if (session->state == FC_SESSION_CLOSED)
        return;
    bool was_open = session->state == FC_SESSION_OPEN;
    fc_session_move(session, FC_SESSION_CLOSED);
    core->sessions_closed = true;
    core->on_session_closed(core, session, was_open);
}

void fc_session_close(struct fc_core *core, struct fc_session *session, enum fc_goodbye code,
                      const char *text)
{
    if (session->state == FC_SESSION_CLOSED)
        return;
    struct fc_wire goodbye = {.kind = FC_WIRE_GOODBYE,
                              .goodbye = {.code = code, .text = fc_span_str(text)}};
    fc_listed_we_closed(core, &session->key, code);
    session->blocked = false; /* the goodbye overtakes what was kept */
    fc_session_send(core, session, &goodbye);
    fc_effects_log(core->effects, code == FC_GOODBYE_DUPLICATE ? FC_LOG_DEBUG : FC_LOG_INFO,
                   "peer %s: goodbye, %s", fc_short_key(&session->key).text, text);
    fc_effects_close(core->effects, session->link);
    fc_session_lost(core, session);
}

void fc_session_punish(struct fc_core *core, struct fc_session *session, const char *text)
{
    if (session->state == FC_SESSION_CLOSED)
        return;
    fc_effects_log(core->effects, FC_LOG_WARNING, "peer %s is dishonest: %s",
                   fc_short_key(&session->key).text, text);
    fc_peer_strike(core, session->peer);
    fc_session_close(core, session, FC_GOODBYE_INVALID, text);
}
