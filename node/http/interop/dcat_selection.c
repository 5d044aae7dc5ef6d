#include "node/http/interop/dcat_selection.h"

#include <string.h>

#include "node/http/interop/dcat_lookup.h"
#include "store/derived/changelog/activity_log.h"
#include "store/derived/changelog/activity_query.h"
#include "store/derived/changelog/activity_tail.h"
#include "store/search/run/query.h"

/* A page ends after skipping this many entries that the filters reject, which takes about 15 ms. */
enum { SKIPPED_PER_PAGE = 3000 };

/* A position's text is these bytes in hexadecimal, with big-endian numbers. The length identifies
 * the order.
 * - By key: participant, H(key).
 * - By time: time_us, participant.
 * - By arrival: epoch, document. */
enum { KEY_BYTES = 32 + 32, TIME_BYTES = 8 + 32, ARRIVAL_BYTES = 8 + 4 };

void fc_dcat_position_write(const struct fc_dcat_position *position,
                            char text[FC_DCAT_POSITION_BYTES])
{
    uint8_t bytes[KEY_BYTES] = {};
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

/* The state of fc_dcat_selection_walk. The functions below return FC_E_AGAIN to end the page. */
struct walker {
    const struct fc_dcat_selection *selection;
    struct fc_replica *replica;
    struct fc_dcat_walk *walk;
    struct fc_query_matches matches; /* if there is a query */
    struct fc_dcat_position current; /* of the entry being examined */
    uint32_t skipped;
};

/* Passes the current entry to the caller if an export may show it, and then moves the position past
 * it. */
static enum fc_err take_if_exported(struct walker *walker, const struct fc_entry *entry)
{
    enum fc_err err = FC_OK;
    if (fc_dcat_http_shows(walker->replica, &walker->current.participant, entry))
        err = walker->walk->take(walker->walk->ctx, &walker->current.participant, entry);
    if (err == FC_OK)
        walker->walk->at = walker->current;
    return err;
}

/* Moves the position past an entry that is not selected, or ends the page if too many have been
 * skipped. */
static enum fc_err skip_entry(struct walker *walker)
{
    if (walker->skipped++ == SKIPPED_PER_PAGE)
        return FC_E_AGAIN;
    walker->walk->at = walker->current;
    return fc_query_matches_are_spent(&walker->matches) ? FC_E_AGAIN : FC_OK;
}

static enum fc_err visit_entry(void *ctx, const struct fc_entry *entry)
{
    struct walker *walker = ctx;
    walker->current.key_hash = entry->key_hash;
    return take_if_exported(walker, entry);
}

static enum fc_err visit_feed(void *ctx, const struct fc_feed *feed)
{
    struct walker *walker = ctx;
    const struct fc_dcat_position at = walker->walk->at;
    /* Skip the feeds before the position, resume within its own feed, and read later ones whole. */
    int order = at.order == FC_DCAT_BY_KEY ? fc_hash_cmp(&feed->participant, &at.participant) : 1;
    if (order < 0)
        return FC_OK;
    walker->current =
        (struct fc_dcat_position){.order = FC_DCAT_BY_KEY, .participant = feed->participant};
    return fc_replica_entries(walker->replica, &feed->participant,
                              order == 0 ? &at.key_hash : nullptr, visit_entry, walker);
}

/* Visits one of the entries that have the current activity's key. An activity is the changelog's
 * record of a key's last change. Several participants may publish under the same key, but the key
 * has only one activity. Their entries therefore share its time, and are ordered by participant. */
static enum fc_err visit_holder(void *ctx, const struct fc_hash *participant,
                                const struct fc_entry *entry)
{
    struct walker *walker = ctx;
    const struct fc_dcat_position *at = &walker->walk->at;
    bool matches = true;
    enum fc_err err = FC_OK;
    /* Skip what the previous page has already covered. */
    if (walker->current.time_us == at->time_us && fc_hash_cmp(participant, &at->participant) <= 0)
        return FC_OK;
    walker->current.participant = *participant;
    if (walker->selection->query)
        err = fc_query_matches_has(&walker->matches, participant, &entry->key_hash, &matches);
    if (err != FC_OK)
        return err;
    return matches ? take_if_exported(walker, entry) : skip_entry(walker);
}

static enum fc_err visit_activity(void *ctx, const struct fc_activity *activity)
{
    struct walker *walker = ctx;
    /* The range that is read starts at a whole millisecond, so it may include activities before the
     * position. */
    if (activity->time_us < walker->walk->at.time_us)
        return FC_OK;
    walker->current =
        (struct fc_dcat_position){.order = FC_DCAT_BY_TIME, .time_us = activity->time_us};
    if (activity->kind == FC_ACTIVITY_DELETE)
        return skip_entry(walker);
    return fc_replica_holders(walker->replica, &activity->key_hash, visit_holder, walker);
}

static enum fc_err walk_by_time(struct walker *walker)
{
    uint64_t at_ms = walker->walk->at.time_us / 1000, since_ms = walker->selection->since_ms;
    const struct fc_activity_range range = {at_ms > since_ms ? at_ms : since_ms, UINT64_MAX};
    return fc_activity_each(walker->replica, &range, visit_activity, walker);
}

/* Visits one match of the query, and applies the time filter if there is one. `row_buf` is scratch
 * space. */
static enum fc_err visit_document(struct walker *walker, const struct fc_query_document *document,
                                  struct fc_buf *row_buf)
{
    struct fc_entry entry;
    enum fc_err err = FC_OK;
    walker->current = (struct fc_dcat_position){.order = FC_DCAT_BY_ARRIVAL,
                                                .participant = document->participant,
                                                .epoch = walker->matches.epoch,
                                                .document = document->number};

    if (walker->selection->by_time) {
        struct fc_activity last;
        err = fc_activity_find(walker->replica, &document->key_hash, row_buf, &last);
        if (err == FC_OK && last.time_us / 1000 < walker->selection->since_ms)
            return skip_entry(walker);
        if (err != FC_OK && err != FC_E_MISSING) /* missing: too new to be logged */
            return err;
    }

    bool matches = true;
    if (walker->matches.at_most) {
        err = fc_query_matches_has(&walker->matches, &document->participant, &document->key_hash,
                                   &matches);
        if (err != FC_OK || !matches)
            return err == FC_OK ? skip_entry(walker) : err;
    }

    fc_buf_clear(row_buf);
    err = fc_replica_entry(walker->replica, &document->participant, &document->key_hash, row_buf,
                           &entry);
    if (err == FC_E_MISSING)
        return skip_entry(walker);
    if (err != FC_OK)
        return err;
    return take_if_exported(walker, &entry);
}

static enum fc_err walk_by_arrival(struct walker *walker)
{
    const struct fc_dcat_position *at = &walker->walk->at;
    struct fc_query_document document;
    struct fc_buf row_buf = {};
    bool resumed = at->order == FC_DCAT_BY_ARRIVAL;
    uint64_t from = resumed ? (uint64_t)at->document + 1 : 0;
    enum fc_err err = resumed && at->epoch != walker->matches.epoch ? FC_E_STALE : FC_OK;
    while (err == FC_OK && from < UINT32_MAX) {
        err = fc_query_matches_from(&walker->matches, (uint32_t)from, &document);
        if (err != FC_OK)
            break;
        err = visit_document(walker, &document, &row_buf);
        from = (uint64_t)document.number + 1;
    }
    fc_buf_finish(&row_buf);
    /* FC_E_MISSING means that there are no more matches. */
    return err == FC_E_MISSING ? FC_OK : err;
}

/* With both a query and a time, the first page chooses the order: a few matches are quicker to walk
 * than the changelog. Later pages keep that order. */
static bool should_walk_by_time(const struct walker *walker)
{
    if (walker->walk->at.order != FC_DCAT_AT_START)
        return walker->walk->at.order == FC_DCAT_BY_TIME;
    return walker->selection->by_time &&
           (!walker->selection->query || walker->matches.count > SKIPPED_PER_PAGE);
}

enum fc_err fc_dcat_selection_walk(const struct fc_dcat_selection *selection,
                                   struct fc_replica *replica, struct fc_dcat_walk *walk)
{
    struct walker walker = {.selection = selection, .replica = replica, .walk = walk};
    enum fc_err err = FC_OK;
    if (selection->query)
        err = fc_query_matches_open(replica, selection->query, &walker.matches);
    if (err != FC_OK)
        return err;

    walk->counted = selection->query && !selection->by_time && !walker.matches.at_most;
    walk->count = walker.matches.count;
    if (should_walk_by_time(&walker))
        err = walk_by_time(&walker);
    else if (selection->query)
        err = walk_by_arrival(&walker);
    else
        err = fc_replica_feeds(replica, visit_feed, &walker);

    fc_query_matches_close(&walker.matches);
    walk->more = err == FC_E_AGAIN;
    return walk->more ? FC_OK : err;
}

/* Saves the number of the first arrival, and stops the iteration with FC_E_AGAIN. */
static enum fc_err copy_first_index(void *ctx, const struct fc_arrival *arrival)
{
    *(uint64_t *)ctx = arrival->index;
    return FC_E_AGAIN;
}

enum fc_err fc_dcat_selection_lags(struct fc_replica *replica, uint64_t index, bool *lags)
{
    struct fc_activity_end end;
    uint64_t first_unread = 0;
    *lags = false;
    enum fc_err err = fc_activity_end(replica, &end);
    if (err != FC_OK)
        return err;
    /* `end.arrival` is the last update that the changelog has processed. Look for the first one
     * after it. */
    err = fc_replica_arrivals(replica, end.arrival.index, copy_first_index, &first_unread);
    *lags = err == FC_E_AGAIN && first_unread <= index;
    return err == FC_E_AGAIN ? FC_OK : err;
}
