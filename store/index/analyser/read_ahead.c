#include "store/index/analyser/read_ahead.h"

#include <stdlib.h>
#include <string.h>

#include "store/kv/core/scan.h"

struct fc_read_ahead {
    struct fc_team *pool; /* the thread pool that analyses */
    fc_read_ahead_prepare *prepare;
    void *ctx;
    uint32_t generation; /* the one being read */
    struct fc_hash last; /* the last key hash read in it, or zero */
    struct fc_team_terms front;
    bool has_front; /* `front` was taken from the pool, but not yet asked for */
};

struct fc_read_ahead *fc_read_ahead_create(struct fc_analyser *analyser,
                                           fc_read_ahead_prepare *prepare, void *ctx)
{
    struct fc_read_ahead *ahead = calloc(1, sizeof *ahead);
    if (!ahead)
        return nullptr;
    ahead->prepare = prepare;
    ahead->ctx = ctx;
    ahead->pool = fc_team_create_deep(analyser);
    if (ahead->pool)
        return ahead;
    free(ahead);
    return nullptr;
}

void fc_read_ahead_destroy(struct fc_read_ahead *ahead)
{
    if (!ahead)
        return;
    fc_team_destroy(ahead->pool);
    free(ahead);
}

uint32_t fc_read_ahead_generation(const struct fc_read_ahead *ahead)
{
    return ahead->generation;
}

bool fc_read_ahead_is_full(const struct fc_read_ahead *ahead)
{
    return fc_team_full(ahead->pool);
}

/* Hands the entry at `ahead->last` to the pool. Damaged and unwanted entries are skipped. */
static enum fc_err submit_entry(struct fc_read_ahead *ahead, struct fc_txn *txn, struct fc_span row)
{
    struct fc_team_entry job = {
        .generation = ahead->generation, .key_hash = ahead->last, .row = row};
    struct fc_entry entry;
    if (fc_entry_parse(&ahead->last, row, &entry) != FC_OK)
        return FC_OK;
    job.size = (size_t)entry.size;
    enum fc_err err = fc_entry_frame(txn, ahead->generation, &entry, &job.frame);
    if (err == FC_OK)
        err = ahead->prepare(ahead->ctx, &entry, &job);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    return fc_team_put(ahead->pool, &job);
}

enum fc_err fc_read_ahead_read(struct fc_read_ahead *ahead, struct fc_txn *txn, uint32_t generation,
                               const struct fc_hash *after)
{
    /* Resume where the last call stopped, unless the caller has already got further than that. */
    if (generation > ahead->generation || fc_hash_cmp(after, &ahead->last) > 0)
        ahead->last = *after;
    ahead->generation = generation;

    struct fc_entry_key key = fc_entry_key(generation, &ahead->last);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(txn, FC_TABLE_ENTRY, from, sizeof generation);
    while (!fc_team_full(ahead->pool) && fc_kv_scan_next(&scan)) {
        /* The entry at the starting position has been dealt with already. */
        if (fc_span_eq(scan.key, from))
            continue;
        memcpy(ahead->last.b, scan.key.data + sizeof generation, sizeof ahead->last.b);
        scan.err = submit_entry(ahead, txn, scan.value);
    }
    /* `through` means that the scan has reached the end of the generation. */
    if (scan.through) {
        ahead->generation++;
        ahead->last = (struct fc_hash){};
    }
    return fc_kv_scan_end(&scan);
}

static int compare_position(const struct fc_team_terms *front, uint32_t generation,
                            const struct fc_hash *key_hash)
{
    if (front->generation != generation)
        return front->generation < generation ? -1 : 1;
    return fc_hash_cmp(&front->key_hash, key_hash);
}

enum fc_err fc_read_ahead_take(struct fc_read_ahead *ahead, uint32_t generation,
                               const struct fc_hash *key_hash, struct fc_span row,
                               struct fc_team_terms *terms, bool *found)
{
    int order = -1;
    *found = false;
    /* Drop results until one is for this entry or a later one. A later one is kept for the next
     * call. */
    while (order < 0) {
        if (!ahead->has_front) {
            enum fc_err err = fc_team_take(ahead->pool, &ahead->front);
            if (err != FC_OK)
                return err == FC_E_MISSING ? FC_OK : err;
        }
        order = compare_position(&ahead->front, generation, key_hash);
        ahead->has_front = order > 0;
    }
    *found = order == 0 && fc_span_eq(row, ahead->front.row);
    *terms = ahead->front;
    return FC_OK;
}
