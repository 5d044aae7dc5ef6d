#include "store/index/analyser/read_ahead.h"

#include <stdlib.h>
#include <string.h>

#include "store/kv/core/scan.h"

struct fc_read_ahead {
    struct fc_team *team;
    bool (*wanted)(struct fc_span key);
    uint32_t generation; /* that is being read */
    struct fc_hash last; /* its last entry read; zero: none */
    struct fc_team_terms front;
    bool has_front; /* taken from the team, but not yet asked for */
};

struct fc_read_ahead *fc_read_ahead_create(struct fc_analyser *own,
                                           bool (*wanted)(struct fc_span key))
{
    struct fc_read_ahead *ahead = calloc(1, sizeof *ahead);
    if (!ahead)
        return NULL;
    ahead->wanted = wanted;
    ahead->team = fc_team_create_deep(own);
    if (ahead->team)
        return ahead;
    free(ahead);
    return NULL;
}

void fc_read_ahead_destroy(struct fc_read_ahead *ahead)
{
    if (!ahead)
        return;
    fc_team_destroy(ahead->team);
    free(ahead);
}

uint32_t fc_read_ahead_generation(const struct fc_read_ahead *ahead)
{
    return ahead->generation;
}

bool fc_read_ahead_full(const struct fc_read_ahead *ahead)
{
    return fc_team_full(ahead->team);
}

static enum fc_err submit(struct fc_read_ahead *ahead, struct fc_txn *txn, struct fc_span row)
{
    struct fc_team_entry given = {
        .generation = ahead->generation, .key_hash = ahead->last, .row = row};
    struct fc_entry entry;
    if (fc_entry_parse(&ahead->last, row, &entry) != FC_OK || !ahead->wanted(entry.key))
        return FC_OK;
    given.size = (size_t)entry.size;
    enum fc_err err = fc_entry_frame(txn, ahead->generation, &entry, &given.frame);
    return err == FC_OK ? fc_team_put(ahead->team, &given) : err;
}

enum fc_err fc_read_ahead_read(struct fc_read_ahead *ahead, struct fc_txn *txn, uint32_t generation,
                               const struct fc_hash *after)
{
    if (generation > ahead->generation || fc_hash_cmp(after, &ahead->last) > 0)
        ahead->last = *after;
    ahead->generation = generation;
    struct fc_entry_key key = fc_entry_key(generation, &ahead->last);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(txn, FC_TABLE_ENTRY, from, 4);
    while (!fc_team_full(ahead->team) && fc_kv_scan_next(&scan)) {
        if (fc_span_eq(scan.key, from))
            continue;
        memcpy(ahead->last.b, scan.key.data + 4, sizeof ahead->last.b);
        scan.err = submit(ahead, txn, scan.value);
    }
    if (scan.through) {
        ahead->generation++;
        ahead->last = (struct fc_hash){0};
    }
    return fc_kv_scan_end(&scan);
}

static int compare(const struct fc_team_terms *front, uint32_t generation,
                   const struct fc_hash *key_hash)
{
    if (front->generation != generation)
        return front->generation < generation ? -1 : 1;
    return fc_hash_cmp(&front->key_hash, key_hash);
}

enum fc_err fc_read_ahead_take(struct fc_read_ahead *ahead, uint32_t generation,
                               const struct fc_hash *key_hash, struct fc_span row,
                               struct fc_team_terms *terms, bool *known)
{
    int order = -1;
    *known = false;
    while (order < 0) {
        enum fc_err err = ahead->has_front ? FC_OK : fc_team_take(ahead->team, &ahead->front);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err;
        order = compare(&ahead->front, generation, key_hash);
        ahead->has_front = order > 0;
    }
    *known = order == 0 && fc_span_eq(row, ahead->front.row);
    *terms = ahead->front;
    return FC_OK;
}
