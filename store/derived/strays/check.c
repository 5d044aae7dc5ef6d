/* An entry with the key of a part is legitimate in two cases. It may hold some of a large dataset,
 * whose main entry refers to it by the binary digits that end its key. Or it may be a carrier: it
 * holds a piece of a section of the governors' rules, and its key names that piece's hash. Both
 * claims are checked against the documents. */
#include "store/derived/strays/check.h"

#include "store/core/record/part.h"
#include "store/core/replica/state.h"
#include "store/core/rules/pieces.h"
#include "store/util/hash_map.h"
#include "store/util/sorted.h"

/* -- cache ------------------------------------------------------------------------------------- */

/* The replica caches a summary of each document that was read: its references to parts, or its hash
 * as a piece. The key is the document's commitment, so a summary never goes stale. Many are cached,
 * because a listing alternates between the parts of different main entries. */

enum { CACHE_BYTES = 4 * 1024 * 1024, CACHE_ITEM_OVERHEAD_BYTES = 128 };

struct cache {
    struct fc_hash_map map;
    size_t bytes;
};

enum summary { SUMMARY_REFERENCES, SUMMARY_PIECE_HASH };

struct cache_key {
    struct fc_hash commitment;
    uint8_t summary;
};

static void destroy_cache(void *data)
{
    struct cache *cache = data;
    fc_hash_map_finish(&cache->map);
    free(cache);
}

/* Returns the cached summary, which is valid until the next cache_put, or NULL. */
static const void *cache_get(const struct fc_replica *replica, const struct cache_key *key)
{
    const struct cache *cache = replica->strays.data;
    return cache ? fc_hash_map_get(&cache->map, fc_span(key, sizeof *key)) : nullptr;
}

/* Stores a summary. The cache is created on first use, and the replica then owns it. A full cache
 * is simply emptied. */
static enum fc_err cache_put(struct fc_replica *replica, const struct cache_key *key,
                             struct fc_span value)
{
    if (!replica->strays.data)
        replica->strays = (struct fc_replica_guest){calloc(1, sizeof(struct cache)), destroy_cache};
    struct cache *cache = replica->strays.data;
    if (!cache)
        return FC_E_NOMEM;
    if (cache->bytes >= CACHE_BYTES) {
        fc_hash_map_finish(&cache->map);
        cache->bytes = 0;
    }
    cache->bytes += value.len + CACHE_ITEM_OVERHEAD_BYTES;
    return fc_hash_map_add(&cache->map, fc_span(key, sizeof *key), value.data, value.len);
}

/* -- a document's references ------------------------------------------------------------------- */

/* The binary digits that end a part's key, packed into bits. */
struct reference {
    uint8_t digit_count, bits[FC_PART_DIGITS_MAX / 8];
};

/* The cached summary of a main entry: the parts that its document refers to. */
struct references {
    uint8_t count[4]; /* big-endian */
    struct reference sorted[];
};

static struct reference reference_of(struct fc_span digits)
{
    struct reference reference = {.digit_count = (uint8_t)digits.len};
    for (size_t i = 0; i < digits.len; i++)
        if (digits.data[i] == '1')
            reference.bits[i / 8] |= (uint8_t)(1U << (i % 8));
    return reference;
}

static int compare_references(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct reference));
}

/* Replaces the content of `out` with a `struct references`. */
static enum fc_err collect_references(struct fc_span document, struct fc_buf *out)
{
    struct fc_span digits;
    fc_buf_clear(out);
    fc_buf_append(out, &(struct references){{0}}, sizeof(struct references));
    while (fc_part_next_reference(&document, &digits)) {
        if (digits.len > FC_PART_DIGITS_MAX)
            continue;
        const struct reference reference = reference_of(digits);
        fc_buf_append(out, &reference, sizeof reference);
    }
    const enum fc_err err = fc_buf_check(out);
    if (err != FC_OK)
        return err;

    struct references *all = (void *)out->data;
    const size_t count = fc_sort_unique(all->sorted, (out->len - sizeof *all) / sizeof *all->sorted,
                                        sizeof *all->sorted, compare_references);
    fc_put_be32(all->count, (uint32_t)count);
    out->len = sizeof *all + count * sizeof *all->sorted;
    return FC_OK;
}

/* -- what a part can belong to ----------------------------------------------------------------- */

/* Reads an entry's document into `check->document`, and deducts its size from the budget. */
static enum fc_err read_document(struct fc_stray_check *check, const struct fc_entry *entry)
{
    uint64_t *left = &check->budget->document_bytes;
    *left -= entry->size < *left ? entry->size : *left;
    fc_buf_clear(&check->document);
    return fc_replica_content(check->replica, check->participant, &entry->key_hash,
                              &check->document);
}

/* Sets `*refers` if the main entry's document refers to the part. */
static enum fc_err check_refers_to(struct fc_stray_check *check, const struct fc_entry *main_entry,
                                   const struct fc_entry *part, bool *refers)
{
    const struct cache_key key = {main_entry->commitment, SUMMARY_REFERENCES};
    const struct references *references = cache_get(check->replica, &key);
    if (!references) {
        enum fc_err err = read_document(check, main_entry);
        if (err == FC_OK)
            err = collect_references(fc_buf_span(&check->document), &check->references);
        if (err == FC_OK)
            err = cache_put(check->replica, &key, fc_buf_span(&check->references));
        if (err != FC_OK)
            return err;
        references = (const void *)check->references.data;
    }

    const struct reference wanted = reference_of(fc_part_digits(part->key));
    *refers = bsearch(&wanted, references->sorted, fc_get_be32(references->count), sizeof wanted,
                      compare_references) != nullptr;
    return FC_OK;
}

/* Sets `*belongs` if the part's main entry accounts for it. The main entry's key is the part's key
 * without its suffix. Returns FC_E_MISSING if there is no such entry. */
static enum fc_err check_belongs_to_dataset(struct fc_stray_check *check,
                                            const struct fc_entry *part, bool *belongs)
{
    const struct fc_span key = fc_part_whole(part->key);
    const struct fc_hash key_hash = fc_key_hash(key);
    struct fc_entry main_entry;
    if (!fc_part_can_belong_to(key))
        return FC_OK;
    fc_buf_clear(&check->entry_buf);
    const enum fc_err err = fc_replica_entry(check->replica, check->participant, &key_hash,
                                             &check->entry_buf, &main_entry);
    if (err != FC_OK)
        return err;
    if (main_entry.state == FC_CONTENT_PRESENT)
        return check_refers_to(check, &main_entry, part, belongs);
    /* The main document is not here, so its references cannot be checked. The part is then accepted
     * only if it has no document either. Otherwise a publisher could hide content in parts by never
     * supplying the main document. */
    *belongs = part->state != FC_CONTENT_PRESENT;
    return FC_OK;
}

static enum fc_err read_pieces(struct fc_stray_check *check)
{
    if (check->has_pieces)
        return FC_OK;
    check->has_pieces = true;
    const enum fc_err err = fc_pieces_of_carried_rules(check->replica, &check->pieces);
    check->piece_count =
        fc_sort_unique(check->pieces.data, check->pieces.len / sizeof(struct fc_hash),
                       sizeof(struct fc_hash), fc_compare_hashes);
    return err;
}

static enum fc_err check_piece_hash(struct fc_stray_check *check, const struct fc_entry *carrier,
                                    const struct fc_hash *piece, bool *matches)
{
    const struct cache_key key = {carrier->commitment, SUMMARY_PIECE_HASH};
    const struct fc_hash *cached = cache_get(check->replica, &key);
    if (cached) {
        *matches = fc_hash_eq(cached, piece);
        return FC_OK;
    }
    const enum fc_err err = read_document(check, carrier);
    if (err != FC_OK)
        return err;
    const struct fc_hash actual = fc_piece_hash(fc_buf_span(&check->document));
    *matches = fc_hash_eq(&actual, piece);
    return cache_put(check->replica, &key, fc_span(&actual, sizeof actual));
}

/* Sets `*belongs` if a rule names `piece`, the hash in the carrier's key, and if the carrier's
 * document either has that hash or is not here. */
static enum fc_err check_belongs_to_rule(struct fc_stray_check *check,
                                         const struct fc_entry *carrier,
                                         const struct fc_hash *piece, bool *belongs)
{
    const enum fc_err err = read_pieces(check);
    if (err != FC_OK || check->piece_count == 0 ||
        !bsearch(piece, check->pieces.data, check->piece_count, sizeof *piece, fc_compare_hashes))
        return err;
    if (carrier->state == FC_CONTENT_PRESENT)
        return check_piece_hash(check, carrier, piece, belongs);
    *belongs = true;
    return FC_OK;
}

/* Whether the error means that an entry is absent, withheld or damaged. A part whose claim depends
 * on such an entry counts as a stray. Reporting damage is left to fc_replica_verify. */
static bool is_unreadable(enum fc_err err)
{
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT;
}

enum fc_err fc_stray_check_part(struct fc_stray_check *check, const struct fc_entry *part,
                                bool *is_stray)
{
    struct fc_hash piece;
    bool belongs = false;
    enum fc_err err = FC_OK;
    *is_stray = false;
    if (check->budget->parts == 0 || check->budget->document_bytes == 0)
        return FC_E_AGAIN;
    check->budget->parts--;

    if (fc_carrier_piece(part->key, &piece))
        err = check_belongs_to_rule(check, part, &piece, &belongs);
    if (!belongs && err == FC_OK)
        err = check_belongs_to_dataset(check, part, &belongs);
    if (err != FC_OK && !is_unreadable(err))
        return err;
    *is_stray = !belongs;
    return FC_OK;
}

void fc_stray_check_finish(struct fc_stray_check *check)
{
    fc_buf_finish(&check->entry_buf);
    fc_buf_finish(&check->document);
    fc_buf_finish(&check->references);
    fc_buf_finish(&check->pieces);
}
