#include "store/core/replica/frame_checksum.h"

#include "store/util/quick_hash.h"

struct fc_frame_checksum fc_frame_checksum_of(const struct fc_entry *entry, struct fc_span frame)
{
    struct fc_frame_checksum checksum = {.len = sizeof checksum.bytes};
    /* The size, commitment and salt are sent with the frame, so damage to them counts too. The salt
     * is erased with the document, after which the checksum cannot confirm a guess at it. */
    uint64_t hash =
        fc_quick_hash(entry->size, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    hash = fc_quick_hash(hash, fc_span(entry->salt, sizeof entry->salt));
    fc_put_be64(checksum.bytes, fc_quick_hash(hash, frame));
    return checksum;
}

struct fc_frame_checksum fc_frame_checksum_stored(struct fc_txn *txn, uint32_t generation,
                                                  const struct fc_entry *entry)
{
    const struct fc_version_key key = fc_version_key(generation, entry->version, &entry->key_hash);
    struct fc_frame_checksum checksum = {};
    struct fc_span value;
    const enum fc_err err = fc_kv_get(txn, FC_TABLE_BYVER, fc_span(key.b, sizeof key.b), &value);
    if (err == FC_OK && value.len == sizeof checksum.bytes) {
        memcpy(checksum.bytes, value.data, value.len);
        checksum.len = value.len;
    }
    return checksum;
}

bool fc_frame_checksum_matches(struct fc_txn *txn, uint32_t generation,
                               const struct fc_entry *entry, struct fc_span frame)
{
    const struct fc_frame_checksum stored = fc_frame_checksum_stored(txn, generation, entry);
    if (stored.len == 0)
        return false;
    const struct fc_frame_checksum actual = fc_frame_checksum_of(entry, frame);
    return fc_span_eq(fc_span(stored.bytes, stored.len), fc_span(actual.bytes, actual.len));
}
