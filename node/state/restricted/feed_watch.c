#include "node/state/restricted/feed_watch.h"

#include "node/os/clock.h"
#include "store/core/record/restricted.h"
#include "store/util/list.h"

void fc_feed_watch_finish(struct fc_feed_watch *watch)
{
    free(watch->feeds);
    fc_buf_finish(&watch->takedowns);
}

size_t fc_feed_watch_find(const struct fc_feed_watch *watch, const struct fc_hash *participant)
{
    size_t low = 0, high = watch->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (fc_hash_cmp(&watch->feeds[middle].participant, participant) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* Returns NULL when out of memory. */
static struct fc_watched_feed *find_or_insert(struct fc_feed_watch *watch,
                                              const struct fc_hash *participant)
{
    size_t index = fc_feed_watch_find(watch, participant);
    if (index < watch->count && fc_hash_eq(&watch->feeds[index].participant, participant))
        return &watch->feeds[index];
    if (!fc_list_room(watch->feeds, watch->count, watch->cap))
        return nullptr;
    memmove(watch->feeds + index + 1, watch->feeds + index,
            (watch->count - index) * sizeof *watch->feeds);
    watch->count++;
    watch->feeds[index] = (struct fc_watched_feed){.participant = *participant};
    return &watch->feeds[index];
}

static void set_needs_search(struct fc_feed_watch *watch, struct fc_watched_feed *feed,
                             bool needs_search)
{
    if (needs_search && !feed->needs_search)
        watch->unsearched_count++;
    else if (!needs_search && feed->needs_search)
        watch->unsearched_count--;
    feed->needs_search = needs_search;
}

/* Reads the feed's stamp, and reacts to a change in one of four ways:
 *
 * 1. If the feed is known to have encrypted entries, it gets a new round.
 * 2. If no search is under way, or the search has become invalid, a new search starts.
 * 3. If a search of all entries is under way, the change is left until that search ends.
 * 4. If a search of changes is under way, it will reach the new ones, so only the stamp is
 * saved. */
static enum fc_err refresh_stamp(struct fc_feed_watch *watch, struct fc_watched_feed *feed)
{
    struct fc_feed_stamp current;
    enum fc_err err = fc_feed_stamp_read(watch->source, fc_buf_span(&watch->takedowns),
                                         &feed->participant, &current);
    if (err != FC_OK || fc_feed_stamp_eq(&feed->stamp, &current))
        return err;

    /* A stamp "continues" an earlier one if the source can list all changes between them. Only
     * those changes then need a search, and a search that is under way can go on. Otherwise all
     * entries are searched (`since` is 0). */
    bool continues = fc_feed_stamp_continues(&feed->stamp, &current);
    if (feed->changed_round) {
        /* The feed is known to have encrypted entries, so the views must follow the change. */
        feed->changed_round = ++watch->round;
    } else if (!feed->needs_search || !continues) {
        feed->since = continues ? feed->stamp.version : 0;
        feed->cursor = (struct fc_change_cursor){};
        set_needs_search(watch, feed, true);
    } else if (feed->since == 0) {
        /* A search of all entries runs in key order and may miss new ones. Keep the old stamp, so
         * that they are searched when it ends. */
        return FC_OK;
    }
    feed->stamp = current;
    return FC_OK;
}

/* Records that the feed has encrypted entries, which ends its search for good. */
static enum fc_err mark_encrypted(struct fc_feed_watch *watch, struct fc_watched_feed *feed)
{
    set_needs_search(watch, feed, false);
    feed->changed_round = ++watch->round;
    return refresh_stamp(watch, feed);
}

enum fc_err fc_feed_watch_add(struct fc_feed_watch *watch, const struct fc_hash *participant)
{
    struct fc_watched_feed *feed = find_or_insert(watch, participant);
    if (!feed)
        return FC_E_NOMEM;
    if (feed->changed_round)
        return FC_OK;
    return mark_encrypted(watch, feed);
}

/* If the arrival is a head, appends its participant's id to the buffer `ids`. */
static enum fc_err append_feed_id(void *ids, const struct fc_arrival *arrival)
{
    if (arrival->type == FC_RECORD_HEAD)
        fc_buf_append(ids, arrival->subject.b, sizeof arrival->subject.b);
    return fc_buf_check(ids);
}

/* Refreshes the feeds with new heads, or all feeds if the arrival log is not the one that was read
 * before. */
static enum fc_err follow_arrivals(struct fc_feed_watch *watch, bool is_new_log)
{
    struct fc_buf ids = {};
    enum fc_err err;
    if (is_new_log)
        err = fc_derived_source_feeds(watch->source, &ids);
    else
        err = fc_replica_arrivals(watch->source, watch->mark.index, append_feed_id, &ids);

    for (size_t offset = 0; offset < ids.len && err == FC_OK; offset += sizeof(struct fc_hash)) {
        struct fc_hash participant;
        memcpy(participant.b, ids.data + offset, sizeof participant.b);
        struct fc_watched_feed *feed = find_or_insert(watch, &participant);
        err = feed ? refresh_stamp(watch, feed) : FC_E_NOMEM;
    }
    fc_buf_finish(&ids);
    return err;
}

/* Picks up changes that come without a new head, such as takedowns. */
static enum fc_err follow_side_changes(struct fc_feed_watch *watch)
{
    fc_buf_clear(&watch->takedowns);
    enum fc_err err = fc_feed_stamp_takedowns(watch->source, &watch->takedowns);
    for (size_t i = 0; i < watch->count && err == FC_OK; i++)
        if (watch->feeds[i].changed_round)
            err = refresh_stamp(watch, &watch->feeds[i]);
    return err;
}

static bool is_encrypted(struct fc_span key)
{
    enum fc_restricted_kind kind = fc_restricted_kind(key);
    return kind == FC_RESTRICTED_OFFER || kind == FC_RESTRICTED_GROUP;
}

/* Searches the next few hundred changes of a feed for an encrypted entry. */
static enum fc_err search_feed(struct fc_feed_watch *watch, struct fc_watched_feed *feed)
{
    const struct fc_change_scan scan = {feed->participant, feed->since, is_encrypted};
    uint64_t rows = 0;
    enum fc_err err = fc_change_scan_next(watch->source, &scan, &feed->cursor, &rows);
    /* FC_OK means that one was found, FC_E_AGAIN none so far, and FC_E_MISSING none at all. */
    if (err == FC_OK)
        return mark_encrypted(watch, feed);
    if (err != FC_E_MISSING)
        return err == FC_E_AGAIN ? FC_OK : err;
    set_needs_search(watch, feed, false);
    return refresh_stamp(watch, feed);
}

static enum fc_err search_feeds(struct fc_feed_watch *watch, uint64_t deadline_us)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < watch->count && watch->unsearched_count > 0 && err == FC_OK;) {
        if (!watch->feeds[i].needs_search) {
            i++;
            continue;
        }
        err = search_feed(watch, &watch->feeds[i]);
        if (fc_clock_mono_us() >= deadline_us)
            break;
    }
    return err;
}

bool fc_feed_watch_is_current(const struct fc_feed_watch *watch)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(watch->source);
    return watch->unsearched_count == 0 && mark.epoch == watch->mark.epoch &&
           mark.index == watch->mark.index &&
           watch->side_changes == fc_derived_side_changes(watch->source);
}

enum fc_err fc_feed_watch_update(struct fc_feed_watch *watch, uint64_t deadline_us)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(watch->source);
    uint64_t side_changes = fc_derived_side_changes(watch->source);
    /* The log's epoch changes after a restore or repair, which makes the old position
     * meaningless. */
    bool is_new_log = mark.epoch != watch->mark.epoch || mark.index < watch->mark.index;
    if (is_new_log)
        watch->round++;

    enum fc_err err = FC_OK;
    if (is_new_log || side_changes != watch->side_changes)
        err = follow_side_changes(watch);
    if (err == FC_OK)
        err = follow_arrivals(watch, is_new_log);
    if (err != FC_OK)
        return err;

    watch->mark = mark;
    watch->side_changes = side_changes;
    return search_feeds(watch, deadline_us);
}
