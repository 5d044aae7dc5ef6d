#include "net/exchange/want.h"

#include <stdlib.h>
#include <string.h>

#include "net/session/line.h"
#include "store/core/replica/damage.h"

struct fc_want_request {
    bool used;
    uint64_t id;
    struct fc_session *session;
    uint32_t count;
    uint64_t asked_us, deadline_us;
    struct fc_want *wants; /* while used */
};

void fc_want_soon(struct fc_core *core, const struct fc_session *from)
{
    core->want_due = true;
    core->want_failures = 0;
    core->want_at_us = core->now_us;
    core->want_from = from->key;
}

static uint64_t count_wanted(const struct fc_core *core)
{
    uint64_t missing = 0;
    (void)!fc_replica_missing(core->config.replica, &missing); /* a request meets the error too */
    return missing + fc_damaged_documents_count(core->config.replica);
}

void fc_want_after_local_change(struct fc_core *core)
{
    core->want_due = true;
    if (core->want_failures > 0 && count_wanted(core) > core->wanted_in_vain) {
        core->want_failures = 0;
        core->want_at_us = core->now_us;
    }
}

static bool is_open(const struct fc_session *session)
{
    return session->state == FC_SESSION_OPEN && !session->blocked;
}

static uint32_t count_open(const struct fc_core *core)
{
    uint32_t open = 0;
    for (uint32_t i = 0; i < core->session_count; i++)
        open += is_open(core->sessions[i]);
    return open;
}

/* Which of the open peers it is; FC_WANT_NOBODY: none of them. */
#define FC_WANT_NOBODY UINT32_MAX
static uint32_t place_of(const struct fc_core *core, const struct fc_key *key)
{
    uint32_t open = 0;
    for (uint32_t i = 0; i < core->session_count; i++) {
        if (is_open(core->sessions[i]) && fc_key_eq(&core->sessions[i]->key, key))
            return open;
        open += is_open(core->sessions[i]);
    }
    return FC_WANT_NOBODY;
}

/* Who pushed last knows best; else any open peer, by chance. After it the others in turn: it may be
 * a single one that has what is missing. */
static struct fc_session *choose(struct fc_core *core, uint32_t *place)
{
    uint32_t open = count_open(core), turn = core->want_turn + 1;
    if (core->want_failures == 0)
        turn = place_of(core, &core->want_from);
    if (turn == FC_WANT_NOBODY)
        turn = (uint32_t)fc_rng_below(&core->rng, open);
    *place = turn = open ? turn % open : 0;
    for (uint32_t i = 0; i < core->session_count; i++)
        if (is_open(core->sessions[i]) && turn-- == 0)
            return core->sessions[i];
    return NULL;
}

/* The wait doubles when all have been asked. */
static void later(struct fc_core *core)
{
    core->want_from = (struct fc_key){{0}};
    uint32_t open = count_open(core), rounds = core->want_failures / (open ? open : 1);
    uint32_t doublings = rounds < FC_WANT_DOUBLINGS_MAX ? rounds : FC_WANT_DOUBLINGS_MAX;
    core->want_failures++;
    core->wanted_in_vain = count_wanted(core);
    core->want_at_us =
        core->now_us + fc_rng_jitter(&core->rng, (uint64_t)FC_WANT_BACKOFF_US << doublings);
}

static void end(struct fc_want_request *request)
{
    free(request->wants);
    *request = (struct fc_want_request){0};
}

void fc_want_finish(struct fc_core *core)
{
    for (int i = 0; core->wants && i < FC_WANTS_MAX; i++)
        end(&core->wants[i]);
    free(core->wants);
    core->wants = NULL;
}

static bool was_asked(const struct fc_want_request *request, const struct fc_hash *participant,
                      const struct fc_hash *key_hash)
{
    for (uint32_t i = 0; i < request->count; i++)
        if (fc_hash_eq(&request->wants[i].key_hash, key_hash) &&
            fc_hash_eq(&request->wants[i].participant, participant))
            return true;
    return false;
}

static bool is_asked(const struct fc_core *core, const struct fc_want *want)
{
    for (int i = 0; i < FC_WANTS_MAX; i++)
        if (core->wants[i].used && was_asked(&core->wants[i], &want->participant, &want->key_hash))
            return true;
    return false;
}

/* False when nothing is left to ask for now. */
static bool ask(struct fc_core *core, struct fc_want_request *request)
{
    struct fc_want *wants = calloc(FC_WANT_MAX, sizeof *wants);
    uint32_t count = 0, place;
    if (!wants) {
        core->err = FC_E_NOMEM;
        return false;
    }
    enum fc_err err = fc_replica_wanted(core->config.replica, wants, FC_WANT_MAX, &count);
    struct fc_session *session = choose(core, &place);
    if (fc_core_store_failed(core, err) || err != FC_OK || count == 0 || !session) {
        core->want_due = session == NULL && count != 0;
        if (core->want_due)
            later(core);
        free(wants);
        return false;
    }
    struct fc_wire message = {.kind = FC_WIRE_WANT, .want = {.id = core->next_id++}};
    struct fc_buf list = {0};
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (is_asked(core, &wants[i]))
            continue;
        wants[kept++] = wants[i];
        fc_wire_put_want(&list, &wants[i].participant, &wants[i].key_hash);
    }
    if (list.failed)
        core->err = FC_E_NOMEM;
    if (kept == 0) {
        core->want_at_us = core->now_us + FC_ANSWER_US; /* all is asked for already */
        free(wants);
    } else {
        *request = (struct fc_want_request){.used = true,
                                            .id = message.want.id,
                                            .session = session,
                                            .count = kept,
                                            .asked_us = core->now_us,
                                            .deadline_us = core->now_us + FC_ANSWER_US,
                                            .wants = wants};
        core->want_turn = place;
        message.want.wants = (struct fc_wire_list){kept, fc_buf_span(&list)};
        fc_session_send(core, session, &message);
    }
    fc_buf_finish(&list);
    return kept != 0;
}

void fc_want_run(struct fc_core *core)
{
    if (!core->wants && core->want_due)
        core->wants = calloc(FC_WANTS_MAX, sizeof *core->wants);
    if (!core->wants) {
        if (core->want_due)
            core->err = FC_E_NOMEM;
        return;
    }
    for (int i = 0; i < FC_WANTS_MAX; i++) {
        struct fc_want_request *request = &core->wants[i];
        if (request->used && fc_line_times_out(core, request->asked_us, &request->deadline_us)) {
            end(request);
            later(core);
        }
    }
    if (core->want_due && core->now_us >= core->want_at_us && fc_space_is_used_up(core, NULL, 0))
        core->want_at_us = core->now_us + FC_SECOND_US;
    for (int i = 0; i < FC_WANTS_MAX && core->want_due && core->err == FC_OK; i++)
        if (!core->wants[i].used && core->now_us >= core->want_at_us && !ask(core, &core->wants[i]))
            break;
}

/* While all questions are under way only their answers, or the lack of them, matter. */
uint64_t fc_want_deadline_us(const struct fc_core *core)
{
    uint64_t at_us = FC_NEVER;
    uint32_t used = 0;
    for (int i = 0; core->wants && i < FC_WANTS_MAX; i++) {
        if (!core->wants[i].used)
            continue;
        at_us = fc_earlier(at_us, core->wants[i].deadline_us);
        used++;
    }
    return core->want_due && used < FC_WANTS_MAX ? fc_earlier(at_us, core->want_at_us) : at_us;
}

void fc_want_closed(struct fc_core *core, const struct fc_session *session)
{
    for (int i = 0; core->wants && i < FC_WANTS_MAX; i++) {
        if (!core->wants[i].used || core->wants[i].session != session)
            continue;
        end(&core->wants[i]);
        if (session->state == FC_SESSION_CLOSED)
            core->want_at_us = core->now_us; /* of others, and not only when no answer has come */
    }
}

/* False: the peer lost its link, or the store failed. */
static bool take(struct fc_core *core, struct fc_session *session,
                 const struct fc_want_request *asked, const struct fc_wire_list *contents,
                 bool *progress)
{
    struct fc_unpack at;
    fc_wire_items(&at, contents);
    while (fc_wire_more_items(&at)) {
        struct fc_hash participant;
        struct fc_content content;
        fc_wire_get_content(&at, &participant, &content);
        if (!was_asked(asked, &participant, &content.key_hash)) {
            fc_session_close(core, session, FC_GOODBYE_PROTOCOL,
                             "documents that were not requested");
            return false;
        }
        enum fc_err err = fc_replica_put_content(core->config.replica, &participant, &content);
        if (fc_core_store_failed(core, err))
            return false;
        fc_space_spend(core, content.bytes.len);
        *progress = *progress || err == FC_OK;
    }
    return true;
}

void fc_want_contents(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_contents *message)
{
    struct fc_want_request *request = NULL;
    for (int i = 0; core->wants && i < FC_WANTS_MAX; i++)
        if (core->wants[i].used && core->wants[i].session == session &&
            core->wants[i].id == message->id)
            request = &core->wants[i];
    if (!request)
        return;
    struct fc_want_request asked = *request;
    *request = (struct fc_want_request){0};
    bool progress = false;
    bool taken = take(core, session, &asked, &message->contents, &progress);
    uint64_t asked_us = asked.asked_us;
    end(&asked);
    if (core->err != FC_OK)
        return;
    core->want_due = true;
    if (!taken) {
        later(core); /* of others: it may well come back at once, and lie again */
    } else if (progress) {
        core->want_failures = 0;
        core->want_at_us = core->now_us;
        if (core->now_us - asked_us > FC_ANSWER_US / 10) /* others may be quicker */
            core->want_from = (struct fc_key){{0}};
    } else {
        later(core);
    }
}
