#include "node/state/restricted/watch.h"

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

/* NULL: out of memory. */
static struct fc_watched_feed *find_or_insert(struct fc_feed_watch *watch,
                                              const struct fc_hash *participant)
{
    size_t at = fc_feed_watch_find(watch, participant);
    if (at < watch->count && fc_hash_eq(&watch->feeds[at].participant, participant))
        return &watch->feeds[at];
    if (!fc_list_room(watch->feeds, watch->count, watch->cap))
        return NULL;
    memmove(watch->feeds + at + 1, watch->feeds + at, (watch->count++ - at) * sizeof *watch->feeds);
    watch->feeds[at] = (struct fc_watched_feed){.participant = *participant};
    return &watch->feeds[at];
}

static void set_unread(struct fc_feed_watch *watch, struct fc_watched_feed *feed, bool unread)
{
    watch->unread += (size_t)unread - feed->unread;
    feed->unread = unread;
}

static enum fc_err restamp(struct fc_feed_watch *watch, struct fc_watched_feed *feed)
{
    struct fc_feed_stamp now;
    enum fc_err err =
        fc_feed_stamp_read(watch->source, fc_buf_span(&watch->takedowns), &feed->participant, &now);
    if (err != FC_OK || fc_feed_stamp_eq(&feed->stamp, &now))
        return err;
    bool continues = fc_feed_stamp_continues(&feed->stamp, &now);
    if (feed->changed) {
        feed->changed = ++watch->round;
    } else if (!feed->unread || !continues) {
        feed->since = continues ? feed->stamp.version : 0;
        feed->at = (struct fc_change_cursor){0};
        set_unread(watch, feed, true);
    } else if (feed->since == 0) {
        return FC_OK; /* a scan in key order misses new entries: they follow when it ends */
    }
    feed->stamp = now;
    return FC_OK;
}

static enum fc_err mark_encrypted(struct fc_feed_watch *watch, struct fc_watched_feed *feed)
{
    set_unread(watch, feed, false);
    feed->changed = ++watch->round;
    return restamp(watch, feed);
}

enum fc_err fc_feed_watch_add(struct fc_feed_watch *watch, const struct fc_hash *participant)
{
    struct fc_watched_feed *feed = find_or_insert(watch, participant);
    if (!feed)
        return FC_E_NOMEM;
    return feed->changed ? FC_OK : mark_encrypted(watch, feed);
}

static enum fc_err append_subject(void *ids, const struct fc_arrival *arrival)
{
    if (arrival->type == FC_RECORD_HEAD)
        fc_buf_append(ids, arrival->subject.b, sizeof arrival->subject.b);
    return fc_buf_check(ids);
}

static enum fc_err follow_arrivals(struct fc_feed_watch *watch, bool anew)
{
    struct fc_buf ids = {0};
    enum fc_err err =
        anew ? fc_derived_source_feeds(watch->source, &ids)
             : fc_replica_arrivals(watch->source, watch->mark.index, append_subject, &ids);
    for (size_t at = 0; at < ids.len && err == FC_OK; at += sizeof(struct fc_hash)) {
        struct fc_hash participant;
        memcpy(participant.b, ids.data + at, sizeof participant.b);
        struct fc_watched_feed *feed = find_or_insert(watch, &participant);
        err = feed ? restamp(watch, feed) : FC_E_NOMEM;
    }
    fc_buf_finish(&ids);
    return err;
}

static enum fc_err follow_side_changes(struct fc_feed_watch *watch)
{
    fc_buf_clear(&watch->takedowns);
    enum fc_err err = fc_feed_stamp_takedowns(watch->source, &watch->takedowns);
    for (size_t i = 0; i < watch->count && err == FC_OK; i++)
        if (watch->feeds[i].changed)
            err = restamp(watch, &watch->feeds[i]);
    return err;
}

static bool is_encrypted(struct fc_span key)
{
    enum fc_restricted_kind kind = fc_restricted_kind(key);
    return kind == FC_RESTRICTED_OFFER || kind == FC_RESTRICTED_GROUP;
}

static enum fc_err search_feed(struct fc_feed_watch *watch, struct fc_watched_feed *feed)
{
    const struct fc_change_scan scan = {feed->participant, feed->since, is_encrypted};
    uint64_t rows = 0;
    enum fc_err err = fc_change_scan_next(watch->source, &scan, &feed->at, &rows);
    if (err == FC_OK)
        return mark_encrypted(watch, feed);
    if (err != FC_E_MISSING)
        return err == FC_E_AGAIN ? FC_OK : err;
    set_unread(watch, feed, false);
    return restamp(watch, feed);
}

static enum fc_err search_feeds(struct fc_feed_watch *watch, uint64_t deadline_us)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < watch->count && watch->unread > 0 && err == FC_OK;) {
        if (!watch->feeds[i].unread) {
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
    return watch->unread == 0 && mark.epoch == watch->mark.epoch &&
           mark.index == watch->mark.index &&
           watch->side_changes == fc_derived_side_changes(watch->source);
}

enum fc_err fc_feed_watch_update(struct fc_feed_watch *watch, uint64_t deadline_us)
{
    struct fc_arrival_mark mark = fc_replica_arrival_mark(watch->source);
    uint64_t side_changes = fc_derived_side_changes(watch->source);
    bool anew = mark.epoch != watch->mark.epoch || mark.index < watch->mark.index;
    watch->round += anew;
    enum fc_err err =
        anew || side_changes != watch->side_changes ? follow_side_changes(watch) : FC_OK;
    if (err == FC_OK)
        err = follow_arrivals(watch, anew);
    if (err != FC_OK)
        return err;
    watch->mark = mark;
    watch->side_changes = side_changes;
    return search_feeds(watch, deadline_us);
}
