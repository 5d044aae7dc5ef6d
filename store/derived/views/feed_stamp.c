#include "store/derived/views/feed_stamp.h"

#include <string.h>

#include "store/core/replica/state.h"
#include "store/index/postings/rows.h"
#include "store/kv/core/scan.h"
#include "store/util/field_table.h"

enum { HASH_BYTES = sizeof(struct fc_hash) };

/* The result is a list of pairs: a participant, and a hash that identifies the takedown. */
enum fc_err fc_feed_stamp_takedowns(struct fc_replica *source, struct fc_buf *out)
{
    for (size_t i = 0; i < fc_ledger_record_count(source->ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(source->ledger, i);
        if (held->record.type != FC_RECORD_TAKEDOWN ||
            !fc_ledger_in_force(source->ledger, &held->record.hash))
            continue;
        fc_buf_append(out, held->takedown.participant.b, HASH_BYTES);
        fc_buf_append(out, held->record.hash.b, HASH_BYTES);
    }

    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(source, &read);
    if (err != FC_OK)
        return err;
    /* Add this node's own blocks. Their keys are 'T', the participant and the key hash. */
    struct fc_kv_scan scan = fc_kv_scan(read.txn, FC_TABLE_LOCAL, fc_span_str("T"));
    while (fc_kv_scan_next(&scan))
        if (scan.key.len == 1 + 2 * HASH_BYTES) /* see fc_takedown_key */
            fc_buf_append(out, scan.key.data + 1, scan.key.len - 1);
    err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

/* XORs the hashes of a participant's takedowns, so that their order does not matter. */
static struct fc_hash combine_takedowns(struct fc_span takedowns, const struct fc_hash *participant)
{
    struct fc_hash sum = {{0}};
    for (size_t at = 0; at < takedowns.len; at += (size_t)2 * HASH_BYTES) {
        if (memcmp(takedowns.data + at, participant->b, HASH_BYTES) != 0)
            continue;
        for (size_t i = 0; i < HASH_BYTES; i++)
            sum.b[i] ^= takedowns.data[at + HASH_BYTES + i];
    }
    return sum;
}

enum fc_err fc_feed_stamp_read(struct fc_replica *source, struct fc_span takedowns,
                               const struct fc_hash *participant, struct fc_feed_stamp *out)
{
    struct fc_replica_row row;
    struct fc_index_generation visibility = {.participant = *participant};
    enum fc_err err = fc_replica_row_get(source, participant, &row);
    *out = (struct fc_feed_stamp){};
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    /* This sets `contested` and `seen_max`, the last visible version, from the ledger. */
    fc_index_judge(source->ledger, row.feed.aside, &visibility);
    *out = (struct fc_feed_stamp){.epoch = source->state.epoch,
                                  .generation = row.feed.generation,
                                  .version = row.feed.version,
                                  .deletes_from = row.feed.deletes_from,
                                  .missing = row.feed.missing,
                                  .damaged = row.feed.damaged,
                                  .contested = visibility.contested,
                                  .visible_to = visibility.seen_max,
                                  .head = row.feed.head_hash,
                                  .takedowns = combine_takedowns(takedowns, participant)};
    return FC_OK;
}

bool fc_feed_stamp_eq(const struct fc_feed_stamp *a, const struct fc_feed_stamp *b)
{
    static_assert(sizeof *a == 8 * sizeof(uint64_t) + 2 * sizeof a->head, "it has no padding");
    return memcmp(a, b, sizeof *a) == 0;
}

bool fc_feed_stamp_continues(const struct fc_feed_stamp *before, const struct fc_feed_stamp *now)
{
    if (before->generation == 0 || before->generation != now->generation ||
        before->epoch != now->epoch || before->damaged || now->damaged)
        return false;
    /* The same version must have the same head. A later version can be reached only if the source
     * remembers all deletions since `before`, and the feed's key was not replaced meanwhile. */
    if (before->version == now->version)
        return fc_hash_eq(&before->head, &now->head);
    return before->version < now->version && now->deletes_from <= before->version &&
           fc_version_incarnation(before->version) == fc_version_incarnation(now->version);
}

#define UINT(member) FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_feed_stamp, member, UINT64_MAX)
#define HASH(member) FC_MEMBER_OF(FC_MEMBER_FIXED, struct fc_feed_stamp, member, 0)
static const struct fc_member stamp_members[] = {UINT(epoch),
                                                 UINT(generation),
                                                 UINT(version),
                                                 UINT(deletes_from),
                                                 UINT(missing),
                                                 UINT(damaged),
                                                 UINT(contested),
                                                 UINT(visible_to),
                                                 HASH(head),
                                                 HASH(takedowns),
                                                 {0}};

void fc_feed_stamp_pack(const struct fc_feed_stamp *stamp, struct fc_buf *out)
{
    fc_fields_pack(out, stamp_members, stamp);
}

void fc_feed_stamp_unpack(struct fc_unpack *in, struct fc_feed_stamp *out)
{
    fc_fields_unpack(in, stamp_members, out);
}
