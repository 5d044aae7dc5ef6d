#include "store/kv/journal/changes.h"

#include <assert.h>

/* One change: table, whether it deletes, length of the key (a byte each), of the value (4,
 * big-endian); the key; the value. */
enum { FRONT_BYTES = 7 };

void fc_journal_change_add(struct fc_buf *changes, const struct fc_journal_change *change)
{
    assert(change->key.len >= 1 && change->key.len <= UINT8_MAX);
    size_t len = FRONT_BYTES + change->key.len + change->value.len;
    if (changes->failed || len > FC_JOURNAL_CHANGES_BYTES_MAX - changes->len) {
        changes->failed = true;
        return;
    }
    uint8_t front[FRONT_BYTES] = {change->table, change->deletes, (uint8_t)change->key.len};
    fc_put_be32(front + 3, (uint32_t)change->value.len);
    fc_buf_append(changes, front, sizeof front);
    fc_buf_append(changes, change->key.data, change->key.len);
    fc_buf_append(changes, change->value.data, change->value.len);
}

bool fc_journal_change_take(struct fc_span *changes, struct fc_journal_change *change)
{
    if (changes->len < FRONT_BYTES)
        return false;
    const uint8_t *front = changes->data;
    size_t left = changes->len - FRONT_BYTES, key_len = front[2];
    size_t value_len = fc_get_be32(front + 3);
    if (front[1] > 1 || key_len == 0 || key_len > left || value_len > left - key_len)
        return false;
    *change = (struct fc_journal_change){
        .table = front[0],
        .deletes = front[1] == 1,
        .key = fc_span(front + FRONT_BYTES, key_len),
        .value = fc_span(front + FRONT_BYTES + key_len, value_len),
    };
    *changes = fc_span(change->value.data + value_len, left - key_len - value_len);
    return true;
}
