#include "store/index/postings/supplements.h"

enum { KEY_BYTES = 1 + sizeof(struct fc_entry_key) };

static struct fc_index_key key_of(uint32_t generation, const struct fc_hash *key_hash)
{
    struct fc_index_key key = fc_index_key_entry(generation, key_hash);
    key.b[0] = FC_INDEX_SUPPLEMENT;
    return key;
}

enum fc_err fc_supplement_get(struct fc_txn *txn, uint32_t generation,
                              const struct fc_hash *key_hash, struct fc_span *out)
{
    const struct fc_index_key key = key_of(generation, key_hash);
    const enum fc_err err = fc_index_row_get(txn, &key, out);
    if (err != FC_OK)
        *out = (struct fc_span){};
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_supplement_put(struct fc_index *index, uint32_t generation,
                              const struct fc_hash *key_hash, struct fc_span supplement)
{
    const struct fc_index_key key = key_of(generation, key_hash);
    if (supplement.len == 0)
        return fc_index_row_del(index, &key);
    return fc_index_row_put(index, &key, supplement);
}

/* No job would check the guess for a hidden entry. A private view marks its links as restricted. */
enum fc_err fc_supplement_guess(struct fc_index *index, struct fc_service_guesser *guesser,
                                fc_version version, struct fc_team_entry *entry)
{
    struct fc_index_generation feed;
    const enum fc_err err = fc_index_generation_get(index->txn, entry->generation, &feed);
    if (err != FC_OK || index->is_private || !fc_index_seen(&feed, version))
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    return fc_service_guess(guesser, index->analyser, index->txn, entry);
}

static enum fc_err check_row(struct fc_txn *txn, struct fc_span key, struct fc_span supplement)
{
    struct fc_linked_entry entry;
    struct fc_hash key_hash;
    uint32_t doc;
    /* Parsing consumes all of a well-formed supplement. */
    while (fc_supplement_next(&supplement, &entry)) {
    }
    if (key.len != KEY_BYTES || supplement.len > 0)
        return FC_E_CORRUPT;
    memcpy(key_hash.b, key.data + KEY_BYTES - sizeof key_hash.b, sizeof key_hash.b);
    const enum fc_err err = fc_index_doc_find(txn, fc_get_be32(key.data + 1), &key_hash, &doc);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_supplements_check(struct fc_txn *txn)
{
    static constexpr uint8_t kind = FC_INDEX_SUPPLEMENT;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, fc_span(&kind, 1));
    while (fc_kv_scan_next(&scan))
        scan.err = check_row(txn, scan.key, scan.value);
    return fc_kv_scan_end(&scan);
}
