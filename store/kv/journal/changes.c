#include "store/kv/journal/changes.h"

#include <assert.h>

#include "store/kv/journal/records.h"

/* A change is encoded as: table (1 byte), whether it deletes (1), key length (1), value length (4,
 * big-endian), key, value. */
enum { CHANGE_HEADER_BYTES = 7 };

void fc_journal_change_add(struct fc_buf *changes, const struct fc_journal_change *change)
{
    assert(change->key.len >= 1 && change->key.len <= UINT8_MAX);
    size_t len = CHANGE_HEADER_BYTES + change->key.len + change->value.len;
    if (changes->failed || len > FC_JOURNAL_CHANGES_BYTES_MAX - changes->len) {
        changes->failed = true;
        return;
    }

    uint8_t header[CHANGE_HEADER_BYTES] = {change->table, change->deletes,
                                           (uint8_t)change->key.len};
    fc_put_be32(header + 3, (uint32_t)change->value.len);
    fc_buf_append(changes, header, sizeof header);
    fc_buf_append(changes, change->key.data, change->key.len);
    fc_buf_append(changes, change->value.data, change->value.len);
}

bool fc_journal_change_take(struct fc_span *changes, struct fc_journal_change *change)
{
    if (changes->len < CHANGE_HEADER_BYTES)
        return false;
    const uint8_t *header = changes->data;
    size_t remaining = changes->len - CHANGE_HEADER_BYTES, key_len = header[2];
    size_t value_len = fc_get_be32(header + 3);
    if (header[1] > 1 || key_len == 0 || key_len > remaining || value_len > remaining - key_len)
        return false;

    *change = (struct fc_journal_change){
        .table = header[0],
        .deletes = header[1] == 1,
        .key = fc_span(header + CHANGE_HEADER_BYTES, key_len),
        .value = fc_span(header + CHANGE_HEADER_BYTES + key_len, value_len),
    };
    *changes = fc_span(change->value.data + value_len, remaining - key_len - value_len);
    return true;
}
