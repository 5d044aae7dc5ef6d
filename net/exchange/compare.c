#include "net/exchange/compare.h"

#include <stdlib.h>
#include <string.h>

#include "net/exchange/accept.h"
#include "net/session/backlog.h"
#include "net/session/cursor.h"
#include "net/session/declined.h"
#include "net/session/holding.h"
#include "net/session/state_digest.h"

/* One comparison under way: symbols come until the difference is out, or, where that would cost
 * more, all items; then what is lacking here is fetched. */
struct fc_compare {
    struct fc_sip_key key;
    struct fc_holding own;
    struct fc_riblt riblt;
    struct fc_riblt_tally tally;
    uint64_t index;   /* the peer's last arrival, when it began */
    uint64_t freezes; /* the core's, then */
    uint32_t rounds, lists;
    bool audit;   /* the cursor said in sync */
    bool listing; /* items are asked for, from above `after` on */
    bool looked;  /* `own` has been made */
    bool more;
    bool has_waited; /* it is paused for another peer's backlog, which may bring what is lacking */
    bool is_current; /* see struct fc_sync */
    struct fc_riblt_item after;
    struct fc_riblt_item *lacking;
    uint32_t count, done, asked;
    uint32_t found, ahead; /* in all: lacking here; held here and not there */
    uint32_t shared;       /* of the listed items, those that are held here */
};

void fc_compare_drop(struct fc_session *session)
{
    struct fc_compare *compare = session->sync.compare;
    if (!compare)
        return;
    fc_holding_finish(&compare->own);
    fc_riblt_finish(&compare->riblt);
    free(compare->lacking);
    free(compare);
    session->sync.compare = NULL;
}

void fc_compare_note(struct fc_core *core, struct fc_session *session, uint32_t lacking,
                     uint32_t ahead)
{
    struct fc_core_audit *audit = &core->audit;
    const struct fc_compare *compare = session->sync.compare;
    audit->count++;
    audit->found += lacking != 0 && compare && compare->audit;
    audit->fetched += lacking;
    audit->last_ms = core->wall_ms;
    audit->peer = session->key;
    audit->lacking = lacking;
    audit->ahead = ahead;
    session->sync.is_current = ahead == 0 || (compare && compare->is_current);
    session->sync.compared_us = core->audited_us = core->now_us;
    /* What a freeze makes better was not lacking when this began. */
    session->sync.audit = compare && compare->freezes != core->freezes;
}

/* -- asking ----------------------------------------------------------------------------------- */

/* A peer that knew the key beforehand could make items that cancel each other out. */
static struct fc_sip_key draw_key(struct fc_core *core)
{
    struct fc_sip_key key;
    uint8_t number[8];
    fc_put_be64(number, core->keys_drawn++);
    struct fc_hash hash =
        fc_hash2("fedcat.compare.1", fc_span(core->config.seed, sizeof core->config.seed),
                 fc_span(number, sizeof number));
    memcpy(key.b, hash.b, sizeof key.b);
    return key;
}

static void send_ask(struct fc_core *core, struct fc_session *session, bool tallied)
{
    struct fc_sync *sync = &session->sync;
    struct fc_compare *compare = sync->compare;
    struct fc_wire message = {.kind = FC_WIRE_COMPARE,
                              .compare = {.key = compare->key,
                                                                                    .tallied = tallied,
                                          .index = compare->index,
                                          .from = compare->riblt.cell_count}};
    if (tallied) {
        if (compare->tally.count == 0)
            fc_riblt_count(&compare->key, compare->own.items, compare->own.count, &compare->tally);
        message.compare.tally = compare->tally;
    } else {
        message.compare.want = FC_COMPARE_GUESS;
    }
    if (compare->listing)
        message.compare.after = fc_span(compare->after.b, sizeof compare->after.b);
    fc_state_digests(core, &message.compare.heads, &message.compare.records);
    sync->state = FC_SYNC_COMPARING;
    fc_cursor_await_answer(core, session);
    fc_session_send(core, session, &message);
}

static bool look(struct fc_core *core, struct fc_compare *compare)
{
    fc_holding_finish(&compare->own);
    compare->looked = true;
    enum fc_err err = fc_holding_make(core->config.replica, &compare->key, &compare->own);
    return !fc_core_store_failed(core, err) && err == FC_OK;
}

void fc_compare_ask(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    fc_compare_drop(session);
    sync->compare = calloc(1, sizeof *sync->compare);
    if (!sync->compare) {
        core->err = FC_E_NOMEM;
        return;
    }
    sync->compare->audit = sync->auditing;
    sync->compare->freezes = core->freezes;
    sync->compare->key = sync->compare->riblt.key = draw_key(core);
    if (!sync->auditing && !look(core, sync->compare)) /* an audit's digests mostly settle it */
        return;
    sync->needed = false;
    sync->again = false;
    sync->asked_us = core->now_us;
    send_ask(core, session, !sync->auditing);
}

/* -- what is lacking -------------------------------------------------------------------------- */

static void ask_items(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    struct fc_compare *compare = sync->compare;
    uint32_t left = compare->count - compare->done;
    compare->asked = left < FC_FETCH_MAX ? left : FC_FETCH_MAX;
    struct fc_wire message = {
        .kind = FC_WIRE_FETCH,
        .fetch = {.key = compare->key,
                  .items = fc_span(compare->lacking + compare->done,
                                   compare->asked * sizeof *compare->lacking)}};
    sync->auditing = false; /* from here on this node is not in sync with the peer */
    sync->state = FC_SYNC_FETCHING;
    fc_cursor_await_answer(core, session);
    fc_session_send(core, session, &message);
}

/* Much that is lacking is a backlog. Its heads need room in the pending list. */
static bool may_ask_items(struct fc_core *core, struct fc_session *session)
{
    const struct fc_compare *compare = session->sync.compare;
    if (compare->count - compare->done <= FC_BACKLOG_ROWS || session->sync.may_find)
        return true;
    if (!fc_pending_has_room(session) || !fc_backlog_may_ask(core, session))
        return false;
    fc_backlog_claim(core, session);
    return true;
}

static void ask_items_or_pause(struct fc_core *core, struct fc_session *session)
{
    if (may_ask_items(core, session)) {
        ask_items(core, session);
        return;
    }
    session->sync.auditing = false;
    session->sync.state = FC_SYNC_PAUSED;
    session->sync.compare->has_waited = session->sync.wait.is_waiting;
}

static void end(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    if (!sync->again)
        fc_compare_note(core, session, sync->compare->found, sync->compare->ahead);
    sync->page_next = sync->compare->index;
    if (sync->page_next > sync->index)
        sync->index = sync->page_next;
    fc_compare_drop(session);
    fc_cursor_answered(core, session);
}

/* All that was found so far has been fetched. */
static void go_on(struct fc_core *core, struct fc_session *session)
{
    struct fc_compare *compare = session->sync.compare;
    if (!compare->more || session->sync.again)
        end(core, session);
    else if (look(core, compare))
        send_ask(core, session, false);
}

/* Another peer has told all it holds: what is lacking is likely on its way from there. */
static bool may_come_by_itself(const struct fc_core *core, const struct fc_session *session)
{
    if (session->sync.compare->count > FC_AUDIT_WAIT_MAX)
        return false;
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->sessions[i] != session && core->sessions[i]->active &&
            fc_cursor_is_synced(core->sessions[i]))
            return true;
    return session->sync.auditing;
}

/* `items` differ, or are all that the peer holds: fetches those that are lacking here. */
static void fetch(struct fc_core *core, struct fc_session *session,
                  const struct fc_riblt_item *items, uint32_t count)
{
    struct fc_sync *sync = &session->sync;
    struct fc_compare *compare = sync->compare;
    uint32_t here;
    enum fc_err err;
    free(compare->lacking);
    compare->lacking = calloc(count ? count : 1, sizeof *compare->lacking);
    if (!compare->lacking) {
        core->err = FC_E_NOMEM;
        return;
    }
    if (count != 0)
        memcpy(compare->lacking, items, count * sizeof *items);
    compare->done = 0;
    compare->is_current =
        core->surveyed_ms != 0 &&
        fc_holding_is_shown(core->config.replica,
                            &(struct fc_shown){&compare->key, compare->lacking, count,
                                               compare->listing, core->surveyed_ms, core->wall_ms});
    compare->count = fc_holding_lacking(&compare->own, compare->lacking, count, &here, &err);
    if (err != FC_OK)
        core->err = err;
    compare->count = fc_declined_filter(session, &compare->key, compare->lacking, compare->count);
    fc_holding_put_heads_last(compare->lacking, compare->count);
    compare->shared += compare->listing ? here : 0;
    if (!compare->listing)
        compare->ahead = here;
    else
        compare->ahead =
            compare->own.count > compare->shared ? compare->own.count - compare->shared : 0;
    fc_riblt_finish(&compare->riblt);
    fc_holding_finish(&compare->own);
    if (err != FC_OK) {
        return;
    } else if (compare->count == 0) {
        go_on(core, session);
    } else if (!compare->listing && may_come_by_itself(core, session)) {
        sync->state = FC_SYNC_WAITING;
        sync->deadline_us = core->now_us + FC_AUDIT_WAIT_US;
    } else {
        compare->found += compare->count;
        ask_items_or_pause(core, session);
    }
}

/* Forgets the items that have been fetched, or have come by themselves. */
static bool drop_arrived(struct fc_core *core, struct fc_compare *compare)
{
    uint32_t here;
    enum fc_err err;
    if (!look(core, compare))
        return false;
    compare->count -= compare->done;
    memmove(compare->lacking, compare->lacking + compare->done,
            compare->count * sizeof *compare->lacking);
    compare->done = 0;
    compare->count =
        fc_holding_lacking(&compare->own, compare->lacking, compare->count, &here, &err);
    fc_holding_put_heads_last(compare->lacking, compare->count);
    fc_holding_finish(&compare->own);
    if (err != FC_OK)
        core->err = err;
    return err == FC_OK;
}

void fc_compare_resume(struct fc_core *core, struct fc_session *session)
{
    struct fc_compare *compare = session->sync.compare;
    if (session->sync.again) { /* the cursor went back meanwhile */
        end(core, session);
        return;
    }
    if (!may_ask_items(core, session)) {
        compare->has_waited = compare->has_waited || session->sync.wait.is_waiting;
        return;
    }
    if (compare->has_waited && !drop_arrived(core, compare))
        return;
    if (compare->done == compare->count)
        go_on(core, session);
    else
        ask_items(core, session);
}

void fc_compare_waited(struct fc_core *core, struct fc_session *session)
{
    struct fc_sync *sync = &session->sync;
    struct fc_compare *compare = sync->compare;
    if (core->now_us < sync->deadline_us)
        return;
    if (sync->again) { /* the cursor went back meanwhile */
        end(core, session);
        return;
    }
    if (!drop_arrived(core, compare))
        return;
    if (compare->count == 0) {
        end(core, session);
    } else {
        compare->found += compare->count;
        ask_items(core, session);
    }
}

/* -- answers ---------------------------------------------------------------------------------- */

static void list_instead(struct fc_core *core, struct fc_session *session)
{
    struct fc_compare *compare = session->sync.compare;
    fc_riblt_finish(&compare->riblt);
    compare->listing = true;
    compare->after = (struct fc_riblt_item){{0}};
    compare->index = 0;
    send_ask(core, session, false);
}

/* More symbols are worth it while they cost less than all items would. */
static bool is_worth_it(const struct fc_compare *compare, uint64_t their_count)
{
    uint64_t symbols = (uint64_t)compare->riblt.cell_count * FC_RIBLT_SYMBOL_BYTES;
    return compare->rounds < FC_COMPARE_ROUNDS_MAX && their_count <= UINT32_MAX &&
           symbols < their_count * FC_RIBLT_ITEM_BYTES;
}

static void take_symbols(struct fc_core *core, struct fc_session *session,
                         const struct fc_wire_sketch *sketch)
{
    struct fc_compare *compare = session->sync.compare;
    if (sketch->from == 0) { /* the first, or what is held there has changed meanwhile */
        fc_riblt_finish(&compare->riblt);
        compare->index = sketch->index;
    }
    bool fits = sketch->from == compare->riblt.cell_count && sketch->index == compare->index;
    enum fc_err err = FC_E_FORMAT;
    if (fits)
        err =
            fc_riblt_add(&compare->riblt, compare->own.items, compare->own.count, sketch->symbols);
    compare->rounds++;
    if (err == FC_E_NOMEM)
        core->err = err;
    else if (err == FC_OK && fc_riblt_is_done(&compare->riblt))
        fetch(core, session, compare->riblt.items, compare->riblt.item_count);
    else if (err == FC_OK && is_worth_it(compare, sketch->count))
        send_ask(core, session, true);
    else
        list_instead(core, session);
}

static bool ascend(const struct fc_riblt_item *after, const struct fc_riblt_item *items,
                   uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (fc_holding_compare(after, &items[i]) >= 0)
            return false;
        after = &items[i];
    }
    return true;
}

static void take_items(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_sketch *sketch)
{
    struct fc_compare *compare = session->sync.compare;
    uint32_t count = (uint32_t)(sketch->items.len / FC_RIBLT_ITEM_BYTES);
    const struct fc_riblt_item *items = (const void *)sketch->items.data;
    if (!compare->listing || compare->lists == 0) {
        compare->listing = true;
        compare->after = (struct fc_riblt_item){{0}};
        compare->index = sketch->index; /* what comes later is above it, and asked for then */
    }
    compare->more = sketch->more && count != 0;
    if (!ascend(&compare->after, items, count) || ++compare->lists > FC_COMPARE_LISTS_MAX) {
        fc_session_close(core, session, FC_GOODBYE_PROTOCOL, "an unsorted or endless item list");
    } else {
        if (count != 0)
            compare->after = items[count - 1];
        fetch(core, session, items, count);
    }
}

void fc_compare_sketch(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_sketch *sketch)
{
    struct fc_sync *sync = &session->sync;
    if (sync->state != FC_SYNC_COMPARING)
        return;        /* an answer to a question that was given up */
    if (sync->again) { /* the cursor went back meanwhile */
        fc_compare_drop(session);
        fc_cursor_answered(core, session);
    } else if (sketch->epoch != sync->epoch) {
        fc_compare_drop(session);
        sync->state = FC_SYNC_IDLE;
        sync->auditing = false;
        fc_cursor_mark(core, session,
                       &(struct fc_wire_mark){.epoch = sketch->epoch, .index = sketch->index});
    } else if (!sync->compare->looked && !look(core, sync->compare)) {
        return;
    } else if (sketch->symbols.len != 0 && !sync->compare->listing) {
        take_symbols(core, session, sketch);
    } else {
        take_items(core, session, sketch);
    }
}

/* Each record must be one that was asked for, or the head that has taken its place. */
static bool match(const struct fc_compare *compare, const struct fc_record *record, uint32_t looked,
                  uint32_t *place)
{
    struct fc_head head;
    struct fc_riblt_item item = fc_holding_record(&compare->key, &record->hash);
    if (record->type == FC_RECORD_HEAD) {
        if (fc_head_parse(record, &head) != FC_OK)
            return false;
        item = fc_holding_head(&compare->key, &head.participant, head.version, &record->hash);
    }
    for (; *place < looked; (*place)++) {
        const struct fc_riblt_item *asked = &compare->lacking[compare->done + *place];
        if (record->type == FC_RECORD_HEAD ? fc_holding_covers(&item, asked)
                                           : fc_holding_compare(&item, asked) == 0)
            return true;
    }
    return false;
}

void fc_compare_records(struct fc_core *core, struct fc_session *session,
                        const struct fc_wire_records *message)
{
    struct fc_sync *sync = &session->sync;
    struct fc_compare *compare = sync->compare;
    struct fc_unpack at;
    uint64_t indexes[FC_FETCH_MAX];
    struct fc_span records[FC_FETCH_MAX];
    if (sync->state != FC_SYNC_FETCHING)
        return;
    uint32_t count = 0, place = 0, looked = (uint32_t)message->looked;
    bool fits = looked != 0 && looked <= compare->asked && message->records.count <= looked;
    fc_wire_items(&at, &message->records);
    while (fits && fc_wire_more_items(&at)) {
        struct fc_record record;
        records[count] = fc_wire_get_record(&at);
        fits = fc_record_parse(records[count], &record) == FC_OK &&
               match(compare, &record, looked, &place);
        place++;
        /* Where it stands in the peer's log is not known: what waits keeps the cursor where it was
         * before the comparison. A record that an audit finds lies within what has been read. */
        if (fits)
            indexes[count++] =
                sync->reached + (sync->reached < compare->index || record.type == FC_RECORD_HEAD);
    }
    if (!fits) {
        fc_session_close(core, session, FC_GOODBYE_PROTOCOL, "records that were not asked for");
    } else if (fc_accept_records(core, session, indexes, records, count)) {
        compare->done += looked;
        if (compare->done < compare->count && !sync->again)
            ask_items_or_pause(core, session);
        else
            go_on(core, session);
    }
}
