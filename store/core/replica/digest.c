#include <assert.h>
#include <string.h>

#include "store/core/replica/bulk_reads.h"
#include "store/core/replica/priv.h"
#include "store/util/sorted.h"

/* What the digest hashes of each feed. A replica keeps them in `head_list`, ascending, so that the
 * digest after a change reads no row. Replicas that share remember each other's digests instead. */
struct listed_head {
    struct fc_head_key key; /* begins with the participant */
    struct fc_hash hash;
};
_Static_assert(sizeof(struct listed_head) == 72, "the list is hashed as it is");

static struct listed_head listed(const struct fc_feed *feed)
{
    return (struct listed_head){fc_head_key(&feed->participant, feed->version), feed->head_hash};
}

/* A damaged feed's entries are not what its head says, and one that is set aside nobody gets any
 * more, so neither is a part of the digest. */
static bool counts(const struct fc_feed *feed)
{
    return !feed->damaged && !feed->aside;
}

static void count_in(struct fc_replica *replica, const struct fc_feed *feed)
{
    replica->missing += feed->aside ? 0 : feed->missing;
    if (!feed->aside && feed->time_ms > replica->newest_ms)
        replica->newest_ms = feed->time_ms;
    if (!counts(feed))
        return;
    for (int i = 0; i < 4; i++)
        replica->heads.words[i] += fc_get_be64(feed->head_hash.b + 8 * i);
    replica->digest.feeds++;
    replica->digest.entries += feed->entries;
    replica->digest.bytes += feed->bytes;
}

static void count_out(struct fc_replica *replica, const struct fc_feed *feed)
{
    replica->missing -= feed->aside ? 0 : feed->missing;
    if (!counts(feed))
        return;
    for (int i = 0; i < 4; i++)
        replica->heads.words[i] -= fc_get_be64(feed->head_hash.b + 8 * i);
    replica->digest.feeds--;
    replica->digest.entries -= feed->entries;
    replica->digest.bytes -= feed->bytes;
}

static void list_head(struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_feed *feed);

static enum fc_err list_arrived_head(void *ctx, const struct fc_arrival *arrival)
{
    struct fc_replica *replica = ctx;
    struct fc_replica_row row;
    const enum fc_err err = fc_replica_row_get(replica, &arrival->subject, &row);
    list_head(replica, &arrival->subject, err == FC_OK && counts(&row.feed) ? &row.feed : NULL);
    return err == FC_E_MISSING ? fc_buf_check(&replica->head_list) : err;
}

/* A reader brings its list up to date from the arrival log, and takes the writer's totals. A feed
 * can also leave or return without an arrival, which the sum of the heads then shows. */
static bool follow_writer(struct fc_replica *replica)
{
    const struct fc_replica_totals *totals = replica->writer_totals;
    struct fc_heads_sum sum = {{0}};
    if (!totals || replica->listed_arrival == 0 ||
        fc_replica_arrivals_of(replica, 1u << FC_RECORD_HEAD, replica->listed_arrival,
                               list_arrived_head, replica) != FC_OK)
        return false;
    const struct listed_head *list = (const void *)replica->head_list.data;
    for (size_t at = 0; at < replica->head_list.len / sizeof *list; at++)
        for (int i = 0; i < 4; i++)
            sum.words[i] += fc_get_be64(list[at].hash.b + 8 * i);
    if (replica->head_list.failed || memcmp(&sum, &totals->heads, sizeof sum) != 0)
        return false;
    replica->heads = totals->heads;
    replica->digest = totals->digest;
    replica->missing = totals->missing;
    replica->newest_ms = totals->newest_ms;
    return true;
}

static enum fc_err read_heads(struct fc_replica *replica)
{
    struct fc_replica_read read;
    struct fc_kv_cursor *cursor = NULL;
    struct fc_replica_row row;
    replica->heads_known = follow_writer(replica);
    replica->digest_known = false;
    replica->listed_arrival = fc_replica_arrival_mark(replica).index;
    if (replica->heads_known)
        return FC_OK;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    replica->heads = (struct fc_heads_sum){{0}};
    replica->digest = (struct fc_digest){0};
    replica->missing = replica->newest_ms = 0;
    fc_buf_finish(&replica->head_list);
    err = fc_kv_cursor_open(read.txn, FC_TABLE_FEED, &cursor);
    while (err == FC_OK && (err = fc_replica_row_next(cursor, fc_span(NULL, 0), &row)) == FC_OK) {
        const struct listed_head head = listed(&row.feed);
        count_in(replica, &row.feed);
        if (counts(&row.feed))
            fc_buf_append(&replica->head_list, &head, sizeof head);
    }
    fc_kv_cursor_close(cursor);
    fc_replica_read_end(&read);
    if (err == FC_E_MISSING)
        err = fc_buf_check(&replica->head_list);
    replica->heads_known = err == FC_OK;
    return err;
}

static enum fc_err find_digest(struct fc_replica *replica)
{
    struct fc_shared *memo = replica->shared;
    if (memo && replica->heads_known &&
        fc_digest_memo_find(memo, &replica->heads, &replica->digest.hash))
        return FC_OK;
    enum fc_err err = replica->heads_known && !memo ? FC_OK : read_heads(replica);
    if (err != FC_OK)
        return err;
    replica->digest.hash = fc_hash("fedcat.digest.1", fc_buf_span(&replica->head_list));
    if (memo) {
        fc_digest_memo_note(memo, &replica->heads, &replica->digest.hash);
        fc_buf_finish(&replica->head_list);
    }
    return FC_OK;
}

enum fc_err fc_replica_digest(struct fc_replica *replica, struct fc_digest *out)
{
    enum fc_err err = FC_OK;
    if (!replica->heads_known || !replica->digest_known) {
        err = find_digest(replica);
        replica->digest_known = err == FC_OK;
    }
    *out = replica->digest;
    return err;
}

enum fc_err fc_replica_heads_each(struct fc_replica *replica, fc_head_visitor *each, void *ctx)
{
    enum fc_err err = replica->heads_known && !replica->shared ? FC_OK : read_heads(replica);
    const struct listed_head *list = (const void *)replica->head_list.data;
    for (size_t i = 0; i < replica->head_list.len / sizeof *list && err == FC_OK; i++) {
        struct fc_held_head head = {.version = fc_get_be64(list[i].key.b + sizeof head.participant),
                                    .head_hash = list[i].hash};
        memcpy(head.participant.b, list[i].key.b, sizeof head.participant);
        err = each(ctx, &head);
    }
    if (replica->shared)
        fc_buf_finish(&replica->head_list);
    return err;
}

enum fc_err fc_replica_missing(struct fc_replica *replica, uint64_t *count)
{
    struct fc_digest digest;
    enum fc_err err = replica->heads_known ? FC_OK : fc_replica_digest(replica, &digest);
    *count = err == FC_OK ? replica->missing : 0;
    return err;
}

enum fc_err fc_replica_newest(struct fc_replica *replica, uint64_t *time_ms)
{
    enum fc_err err = replica->heads_known ? FC_OK : read_heads(replica);
    *time_ms = err == FC_OK ? replica->newest_ms : 0;
    return err;
}

void fc_replica_copy_digest(struct fc_replica *replica, const struct fc_replica *twin)
{
    assert(replica->shared && twin->shared == replica->shared);
    replica->heads_known = twin->heads_known;
    replica->digest_known = twin->digest_known;
    replica->heads = twin->heads;
    replica->digest = twin->digest;
    replica->missing = twin->missing;
    replica->newest_ms = twin->newest_ms;
}

/* Replaces a participant's place in the list; `feed` is NULL if it has none any more. */
static void list_head(struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_feed *feed)
{
    struct fc_buf *list = &replica->head_list;
    const size_t size = sizeof(struct listed_head), id = sizeof participant->b;
    size_t count = list->len / size;
    size_t at = size * fc_lower_bound(i, count, memcmp(list->data + i * size, participant, id) < 0);
    bool held = at < list->len && memcmp(list->data + at, participant, id) == 0;
    if (held && !feed) {
        list->len -= size;
        memmove(list->data + at, list->data + at + size, list->len - at);
    }
    if (!feed)
        return;
    const struct listed_head head = listed(feed);
    if (!held)
        fc_buf_append(list, &head, size);
    replica->heads_known = !list->failed;
    if (!held && !list->failed)
        memmove(list->data + at + size, list->data + at, list->len - size - at);
    if (!list->failed)
        memcpy(list->data + at, &head, size);
}

enum fc_err fc_replica_digest_follow(struct fc_replica *replica, const struct fc_hash *participant,
                                     const struct fc_replica_row *row)
{
    struct fc_replica_row old;
    if (!replica->heads_known)
        return FC_OK;
    const struct fc_heads_sum before = replica->heads;
    enum fc_err err = fc_replica_row_get(replica, participant, &old);
    if (err == FC_OK)
        count_out(replica, &old.feed);
    else if (err != FC_E_MISSING)
        return err;
    if (err == FC_OK && !old.feed.aside && old.feed.time_ms == replica->newest_ms &&
        (!row || row->feed.aside || row->feed.time_ms < old.feed.time_ms)) {
        replica->heads_known = false; /* which is the newest now, only all rows can say */
        return FC_OK;
    }
    if (row)
        count_in(replica, &row->feed);
    if (!replica->shared)
        list_head(replica, participant, row && counts(&row->feed) ? &row->feed : NULL);
    if (memcmp(&before, &replica->heads, sizeof before) != 0)
        replica->digest_known = false;
    return FC_OK;
}
