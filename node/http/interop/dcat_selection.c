#include "node/http/interop/dcat_selection.h"

#include <string.h>

#include "node/http/interop/dcat_lookup.h"
#include "store/derived/changelog/log.h"
#include "store/derived/changelog/query.h"
#include "store/derived/changelog/tail.h"
#include "store/search/run/query.h"

enum { PASSED_PER_PAGE = 3000 }; /* entries that do not qualify: about 15 ms of look-ups */

/* Positions as text: hexadecimal, and of a different length for each order. */

enum { KEY_BYTES = 32 + 32, TIME_BYTES = 8 + 32, ARRIVAL_BYTES = 8 + 4 };

void fc_dcat_position_write(const struct fc_dcat_position *position,
                            char text[FC_DCAT_POSITION_BYTES])
{
    uint8_t bytes[KEY_BYTES] = {0};
    size_t len = 0;
    switch (position->order) {
    case FC_DCAT_AT_START:
        break;
    case FC_DCAT_BY_KEY:
        memcpy(bytes, position->participant.b, 32);
        memcpy(bytes + 32, position->key_hash.b, 32);
        len = KEY_BYTES;
        break;
    case FC_DCAT_BY_TIME:
        fc_put_be64(bytes, position->time_us);
        memcpy(bytes + 8, position->participant.b, 32);
        len = TIME_BYTES;
        break;
    case FC_DCAT_BY_ARRIVAL:
        fc_put_be64(bytes, position->epoch);
        fc_put_be32(bytes + 8, position->document);
        len = ARRIVAL_BYTES;
        break;
    }
    fc_hex(bytes, len, text);
}

bool fc_dcat_position_read(struct fc_span text, const struct fc_dcat_selection *selection,
                           struct fc_dcat_position *position)
{
    uint8_t bytes[KEY_BYTES];
    size_t len = text.len / 2;
    *position = (struct fc_dcat_position){.order = FC_DCAT_AT_START};
    if (len == 0 || len > sizeof bytes || !fc_span_unhex(text, bytes, len))
        return false;
    if (len == KEY_BYTES && !selection->by_time && !selection->query) {
        position->order = FC_DCAT_BY_KEY;
        memcpy(position->participant.b, bytes, 32);
        memcpy(position->key_hash.b, bytes + 32, 32);
    } else if (len == TIME_BYTES && selection->by_time) {
        position->order = FC_DCAT_BY_TIME;
        position->time_us = fc_get_be64(bytes);
        memcpy(position->participant.b, bytes + 8, 32);
    } else if (len == ARRIVAL_BYTES && selection->query) {
        position->order = FC_DCAT_BY_ARRIVAL;
        position->epoch = fc_get_be64(bytes);
        position->document = fc_get_be32(bytes + 8);
    }
    return position->order != FC_DCAT_AT_START;
}

/* Walking. FC_E_AGAIN ends a page. */

struct walking {
    const struct fc_dcat_selection *selection;
    struct fc_replica *replica;
    struct fc_dcat_walk *walk;
    struct fc_query_matches matches; /* if there is a query */
    struct fc_dcat_position here;    /* of the entry being examined */
    uint32_t passed;
};

static enum fc_err offer(struct walking *w, const struct fc_entry *entry)
{
    enum fc_err err = FC_OK;
    if (fc_dcat_http_shows(w->replica, &w->here.participant, entry))
        err = w->walk->take(w->walk->ctx, &w->here.participant, entry);
    if (err == FC_OK)
        w->walk->at = w->here;
    return err;
}

static enum fc_err pass_over(struct walking *w)
{
    if (w->passed++ == PASSED_PER_PAGE)
        return FC_E_AGAIN;
    w->walk->at = w->here;
    return FC_OK;
}

static enum fc_err visit_entry(void *ctx, const struct fc_entry *entry)
{
    struct walking *w = ctx;
    w->here.key_hash = entry->key_hash;
    return offer(w, entry);
}

static enum fc_err visit_feed(void *ctx, const struct fc_feed *feed)
{
    struct walking *w = ctx;
    const struct fc_dcat_position at = w->walk->at;
    int order = at.order == FC_DCAT_BY_KEY ? fc_hash_cmp(&feed->participant, &at.participant) : 1;
    if (order < 0)
        return FC_OK;
    w->here = (struct fc_dcat_position){.order = FC_DCAT_BY_KEY, .participant = feed->participant};
    return fc_replica_entries(w->replica, &feed->participant, order == 0 ? &at.key_hash : NULL,
                              visit_entry, w);
}

/* The log has one activity for a key; the entries of all participants under that key come with it.
 */
static enum fc_err visit_holder(void *ctx, const struct fc_hash *participant,
                                const struct fc_entry *entry)
{
    struct walking *w = ctx;
    const struct fc_dcat_position *at = &w->walk->at;
    bool matches = true;
    enum fc_err err = FC_OK;
    if (w->here.time_us == at->time_us && fc_hash_cmp(participant, &at->participant) <= 0)
        return FC_OK;
    w->here.participant = *participant;
    if (w->selection->query)
        err = fc_query_matches_has(&w->matches, participant, &entry->key_hash, &matches);
    if (err != FC_OK)
        return err;
    return matches ? offer(w, entry) : pass_over(w);
}

static enum fc_err visit_activity(void *ctx, const struct fc_activity *activity)
{
    struct walking *w = ctx;
    if (activity->time_us < w->walk->at.time_us)
        return FC_OK;
    w->here = (struct fc_dcat_position){.order = FC_DCAT_BY_TIME, .time_us = activity->time_us};
    if (activity->kind == FC_ACTIVITY_DELETE)
        return pass_over(w);
    return fc_replica_holders(w->replica, &activity->key_hash, visit_holder, w);
}

static enum fc_err walk_by_time(struct walking *w)
{
    uint64_t at_ms = w->walk->at.time_us / 1000, since_ms = w->selection->since_ms;
    const struct fc_activity_range range = {at_ms > since_ms ? at_ms : since_ms, UINT64_MAX};
    return fc_activities(w->replica, &range, visit_activity, w);
}

static enum fc_err visit_document(struct walking *w, const struct fc_query_document *document,
                                  struct fc_buf *hold)
{
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    w->here = (struct fc_dcat_position){.order = FC_DCAT_BY_ARRIVAL,
                                        .participant = document->participant,
                                        .epoch = w->matches.epoch,
                                        .document = document->number};
    if (w->selection->by_time) {
        struct fc_activity last;
        err = fc_activity_find(w->replica, &document->key_hash, hold, &last);
        if (err == FC_OK && last.time_us / 1000 < w->selection->since_ms)
            return pass_over(w);
        if (err != FC_OK && err != FC_E_MISSING) /* missing: too new to be logged */
            return err;
    }
    fc_buf_clear(hold);
    err = fc_replica_entry(w->replica, &document->participant, &document->key_hash, hold, &entry);
    if (err == FC_E_MISSING)
        return pass_over(w);
    return err == FC_OK ? offer(w, &entry) : err;
}

static enum fc_err walk_by_arrival(struct walking *w)
{
    const struct fc_dcat_position *at = &w->walk->at;
    struct fc_query_document document;
    struct fc_buf hold = {0};
    bool resumed = at->order == FC_DCAT_BY_ARRIVAL;
    uint64_t from = resumed ? (uint64_t)at->document + 1 : 0;
    enum fc_err err = resumed && at->epoch != w->matches.epoch ? FC_E_STALE : FC_OK;
    while (err == FC_OK && from < UINT32_MAX) {
        err = fc_query_matches_from(&w->matches, (uint32_t)from, &document);
        if (err != FC_OK)
            break;
        err = visit_document(w, &document, &hold);
        from = (uint64_t)document.number + 1;
    }
    fc_buf_finish(&hold);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* With both filters the first page chooses the order: few matches are quicker to walk than the log.
 */
static bool goes_by_time(const struct walking *w)
{
    if (w->walk->at.order != FC_DCAT_AT_START)
        return w->walk->at.order == FC_DCAT_BY_TIME;
    return w->selection->by_time && (!w->selection->query || w->matches.count > PASSED_PER_PAGE);
}

enum fc_err fc_dcat_selection_walk(const struct fc_dcat_selection *selection,
                                   struct fc_replica *replica, struct fc_dcat_walk *walk)
{
    struct walking w = {.selection = selection, .replica = replica, .walk = walk};
    enum fc_err err =
        selection->query ? fc_query_matches_open(replica, selection->query, &w.matches) : FC_OK;
    if (err != FC_OK)
        return err;
    walk->counted = selection->query && !selection->by_time;
    walk->count = w.matches.count;
    if (goes_by_time(&w))
        err = walk_by_time(&w);
    else
        err = selection->query ? walk_by_arrival(&w) : fc_replica_feeds(replica, visit_feed, &w);
    fc_query_matches_close(&w.matches);
    walk->more = err == FC_E_AGAIN;
    return walk->more ? FC_OK : err;
}

static enum fc_err note_index(void *ctx, const struct fc_arrival *arrival)
{
    *(uint64_t *)ctx = arrival->index;
    return FC_E_AGAIN;
}

enum fc_err fc_dcat_selection_lags(struct fc_replica *replica, uint64_t index, bool *lags)
{
    struct fc_activity_end end;
    uint64_t unread = 0;
    *lags = false;
    enum fc_err err = fc_activity_end(replica, &end);
    if (err != FC_OK)
        return err;
    err = fc_replica_arrivals(replica, end.arrival.index, note_index, &unread);
    *lags = err == FC_E_AGAIN && unread <= index;
    return err == FC_E_AGAIN ? FC_OK : err;
}
