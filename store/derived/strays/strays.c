#include "store/derived/strays/strays.h"

#include "store/core/replica/priv.h"
#include "store/core/rules/pieces.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/part_rows.h"
#include "store/util/hash_map.h"
#include "store/util/sorted.h"

enum { CACHED_RESULTS_MAX = 65536 };

struct finding {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    enum fc_err (*each)(void *ctx, const struct fc_entry *entry);
    void *ctx;
    struct fc_buf part_hold, whole_hold, carried;
    /* The main entry whose document was read last, and the sorted digits that it refers to: */
    struct fc_hash document_key_hash;
    struct fc_buf document, references;
    size_t reference_count;
    /* The sorted hashes that rules name, read at the first carrier: */
    bool has_pieces;
    struct fc_buf pieces;
    size_t piece_count;
};

/* -- cache ------------------------------------------------------------------------------------- */

/* A document is read only to compare it with a part's key. The result depends on nothing but that
 * key and the document's commitment, so the replica keeps it and it never goes stale. */

static void destroy_cache(void *cache)
{
    fc_hash_map_finish(cache);
    free(cache);
}

static struct fc_hash cache_key(const struct fc_entry *read, const struct fc_entry *part)
{
    const struct fc_hash compared[] = {read->key_hash, read->commitment, part->key_hash};
    return fc_hash("fedcat.stray.1", fc_span(compared, sizeof compared));
}

static bool cache_get(const struct fc_replica *replica, const struct fc_hash *key, bool *result)
{
    const struct fc_hash_map *cache = replica->strays.data;
    const bool *cached = cache ? fc_hash_map_get(cache, fc_span(key->b, sizeof key->b)) : NULL;
    *result = cached && *cached;
    return cached != NULL;
}

static enum fc_err cache_put(struct fc_replica *replica, const struct fc_hash *key, bool result)
{
    if (!replica->strays.data)
        replica->strays =
            (struct fc_replica_guest){calloc(1, sizeof(struct fc_hash_map)), destroy_cache};
    struct fc_hash_map *cache = replica->strays.data;
    if (!cache)
        return FC_E_NOMEM;
    if (cache->table.count >= CACHED_RESULTS_MAX)
        fc_hash_map_finish(cache);
    return fc_hash_map_add(cache, fc_span(key->b, sizeof key->b), &result, sizeof result);
}

/* -- what can stand for a part ----------------------------------------------------------------- */

static enum fc_err read_references(struct finding *finding, const struct fc_entry *whole)
{
    if (fc_hash_eq(&finding->document_key_hash, &whole->key_hash))
        return FC_OK;
    finding->document_key_hash = (struct fc_hash){{0}};
    fc_buf_clear(&finding->document);
    fc_buf_clear(&finding->references);
    const enum fc_err err = fc_replica_content(finding->replica, finding->participant,
                                               &whole->key_hash, &finding->document);
    if (err != FC_OK)
        return err;
    struct fc_span rest = fc_buf_span(&finding->document), digits;
    while (fc_part_next_reference(&rest, &digits))
        fc_buf_append(&finding->references, &digits, sizeof digits);
    finding->reference_count =
        fc_sort_unique(finding->references.data, finding->references.len / sizeof digits,
                       sizeof digits, fc_compare_spans);
    finding->document_key_hash = whole->key_hash;
    return fc_buf_check(&finding->references);
}

static enum fc_err refers_to(struct finding *finding, const struct fc_entry *whole,
                             const struct fc_entry *part, bool *refers)
{
    const struct fc_hash key = cache_key(whole, part);
    if (cache_get(finding->replica, &key, refers))
        return FC_OK;
    const enum fc_err err = read_references(finding, whole);
    if (err != FC_OK)
        return err;
    const struct fc_span digits = fc_part_digits(part->key);
    *refers = finding->reference_count > 0 &&
              bsearch(&digits, finding->references.data, finding->reference_count, sizeof digits,
                      fc_compare_spans);
    return cache_put(finding->replica, &key, *refers);
}

static enum fc_err dataset_stands_for(struct finding *finding, const struct fc_entry *part,
                                      bool *stands)
{
    const struct fc_span key = fc_part_whole(part->key);
    const struct fc_hash key_hash = fc_key_hash(key);
    struct fc_entry whole;
    if (!fc_part_can_belong_to(key))
        return FC_OK;
    fc_buf_clear(&finding->whole_hold);
    const enum fc_err err = fc_replica_entry(finding->replica, finding->participant, &key_hash,
                                             &finding->whole_hold, &whole);
    if (err != FC_OK)
        return err;
    if (whole.state == FC_CONTENT_PRESENT)
        return refers_to(finding, &whole, part, stands);
    /* A publisher can hold a document back for ever, so one that is missing hides no other. */
    *stands = part->state != FC_CONTENT_PRESENT;
    return FC_OK;
}

static enum fc_err read_pieces(struct finding *finding)
{
    if (finding->has_pieces)
        return FC_OK;
    finding->has_pieces = true;
    const enum fc_err err = fc_pieces_of_held_rules(finding->replica, &finding->pieces);
    finding->piece_count =
        fc_sort_unique(finding->pieces.data, finding->pieces.len / sizeof(struct fc_hash),
                       sizeof(struct fc_hash), fc_compare_hashes);
    return err;
}

static enum fc_err carries(struct finding *finding, const struct fc_entry *carrier,
                           const struct fc_hash *piece, bool *matches)
{
    const struct fc_hash key = cache_key(carrier, carrier);
    if (cache_get(finding->replica, &key, matches))
        return FC_OK;
    fc_buf_clear(&finding->carried);
    const enum fc_err err = fc_replica_content(finding->replica, finding->participant,
                                               &carrier->key_hash, &finding->carried);
    if (err != FC_OK)
        return err;
    const struct fc_hash actual = fc_piece_hash(fc_buf_span(&finding->carried));
    *matches = fc_hash_eq(&actual, piece);
    return cache_put(finding->replica, &key, *matches);
}

static enum fc_err rule_stands_for(struct finding *finding, const struct fc_entry *carrier,
                                   const struct fc_hash *piece, bool *stands)
{
    const enum fc_err err = read_pieces(finding);
    if (err != FC_OK || finding->piece_count == 0 ||
        !bsearch(piece, finding->pieces.data, finding->piece_count, sizeof *piece,
                 fc_compare_hashes))
        return err;
    if (carrier->state == FC_CONTENT_PRESENT)
        return carries(finding, carrier, piece, stands);
    *stands = true;
    return FC_OK;
}

/* What is absent or damaged stands for nothing; fc_replica_verify reports the damage. */
static bool is_unreadable(enum fc_err err)
{
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT;
}

static enum fc_err pass_if_stray(struct finding *finding, const struct fc_hash *key_hash)
{
    struct fc_entry part;
    struct fc_hash piece;
    bool stands = false;
    fc_buf_clear(&finding->part_hold);
    enum fc_err err = fc_replica_entry(finding->replica, finding->participant, key_hash,
                                       &finding->part_hold, &part);
    if (err != FC_OK || !fc_part_is(part.key))
        return is_unreadable(err) ? FC_OK : err;
    if (fc_carrier_piece(part.key, &piece))
        err = rule_stands_for(finding, &part, &piece, &stands);
    if (!stands && err == FC_OK)
        err = dataset_stands_for(finding, &part, &stands);
    if (stands || (err != FC_OK && !is_unreadable(err)))
        return err;
    return finding->each(finding->ctx, &part);
}

/* -- a feed's parts ---------------------------------------------------------------------------- */

static enum fc_err add_if_part(void *rows, const struct fc_entry *entry)
{
    if (fc_part_is(entry->key)) {
        const struct fc_part_row row = fc_part_row_of(entry);
        fc_buf_append(rows, &row, sizeof row);
    }
    return fc_buf_check(rows);
}

static int compare_rows(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_part_row));
}

static bool has_index(const struct fc_replica *replica)
{
    return fc_replica_index_state(replica) == FC_INDEX_READY;
}

/* In order of their main entries, so that each of those is read once. */
static enum fc_err read_parts(struct fc_replica *replica, const struct fc_hash *participant,
                              struct fc_buf *rows)
{
    struct fc_replica_row feed;
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
    enum fc_err err = fc_replica_row_seen(replica, participant, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    if (!has_index(replica)) {
        err = fc_replica_entries_all(replica, participant, NULL, add_if_part, rows);
        (void)fc_sort_unique(rows->data, rows->len / sizeof(struct fc_part_row),
                             sizeof(struct fc_part_row), compare_rows);
        return err;
    }
    err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_part_rows_read(fc_index_view(replica->index, read.txn, &side), feed.feed.generation,
                            rows);
    fc_replica_read_end(&read);
    return err;
}

static void finding_finish(struct finding *finding)
{
    fc_buf_finish(&finding->part_hold);
    fc_buf_finish(&finding->whole_hold);
    fc_buf_finish(&finding->carried);
    fc_buf_finish(&finding->document);
    fc_buf_finish(&finding->references);
    fc_buf_finish(&finding->pieces);
}

enum fc_err fc_strays_each(struct fc_replica *replica, const struct fc_hash *participant,
                           struct fc_span after,
                           enum fc_err (*each)(void *ctx, const struct fc_entry *entry), void *ctx)
{
    struct finding finding = {
        .replica = replica, .participant = participant, .each = each, .ctx = ctx};
    struct fc_buf list = {0};
    enum fc_err err = read_parts(replica, participant, &list);
    const struct fc_part_row *rows = (const void *)list.data;
    const size_t count = list.len / sizeof *rows;
    size_t at = 0;
    if (after.len > 0) {
        const struct fc_part_row last = {fc_key_hash(fc_part_whole(after)), fc_key_hash(after)};
        at = fc_lower_bound(i, count, compare_rows(&rows[i], &last) <= 0);
    }
    for (; at < count && err == FC_OK; at++)
        err = pass_if_stray(&finding, &rows[at].part);
    finding_finish(&finding);
    fc_buf_finish(&list);
    return err;
}

static enum fc_err count_unless_withheld(void *count, const struct fc_entry *entry)
{
    *(uint64_t *)count += entry->state != FC_CONTENT_REFUSED;
    return FC_OK;
}

enum fc_err fc_strays_count(struct fc_replica *replica, const struct fc_hash *participant,
                            uint64_t *out)
{
    *out = 0;
    if (!has_index(replica))
        return FC_E_AGAIN;
    return fc_strays_each(replica, participant, fc_span(NULL, 0), count_unless_withheld, out);
}
