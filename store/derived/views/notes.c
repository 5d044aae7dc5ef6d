#include "store/derived/views/notes.h"

#include <assert.h>
#include <string.h>

#include "store/core/replica/state.h"

/* Notes share table LOCAL with the replica's own rows, whose keys begin with capital letters. */
struct fc_note_key fc_note_key(char kind, const struct fc_hash *first, const struct fc_hash *second)
{
    assert(kind >= 'a' && kind <= 'z');
    struct fc_note_key key = {.b = {(uint8_t)kind}, .len = 1};
    if (first)
        fc_note_key_append(&key, first->b, sizeof first->b);
    if (second)
        fc_note_key_append(&key, second->b, sizeof second->b);
    return key;
}

void fc_note_key_append(struct fc_note_key *key, const uint8_t *bytes, size_t len)
{
    assert(key->len + len <= sizeof key->b);
    memcpy(key->b + key->len, bytes, len);
    key->len += len;
}

struct fc_hash fc_note_key_last(const struct fc_note_key *key)
{
    struct fc_hash hash = {{0}};
    if (key->len > sizeof hash.b)
        memcpy(hash.b, key->b + key->len - sizeof hash.b, sizeof hash.b);
    return hash;
}

enum fc_err fc_note_get(struct fc_replica *derived, const struct fc_note_key *key,
                        struct fc_buf *value)
{
    struct fc_replica_read read;
    struct fc_span found;
    fc_buf_clear(value);
    enum fc_err err = fc_replica_read_begin(derived, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_get(read.txn, FC_TABLE_LOCAL, fc_span(key->b, key->len), &found);
    if (err == FC_OK) {
        fc_buf_append(value, found.data, found.len);
        err = fc_buf_check(value);
    }
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_note_put(struct fc_replica *derived, const struct fc_note_key *key,
                        const struct fc_buf *value)
{
    assert(derived->derived && derived->txn);
    if (value->failed)
        return FC_E_NOMEM;
    return fc_kv_put(derived->txn, FC_TABLE_LOCAL, fc_span(key->b, key->len),
                     value->len > 0 ? fc_buf_span(value) : fc_span_str(""));
}

enum fc_err fc_note_delete(struct fc_replica *derived, const struct fc_note_key *key)
{
    assert(derived->derived && derived->txn);
    enum fc_err err = fc_kv_del(derived->txn, FC_TABLE_LOCAL, fc_span(key->b, key->len));
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err seek_after(struct fc_kv_cursor *cursor, size_t prefix_len,
                              struct fc_note_key *key)
{
    struct fc_span from = fc_span(key->b, key->len), found, value;
    enum fc_err err = fc_kv_seek(cursor, from, &found, &value);
    if (err == FC_OK && fc_span_eq(found, from))
        err = fc_kv_next(cursor, &found, &value);
    if (err != FC_OK)
        return err;
    if (found.len > sizeof key->b || !fc_span_begins(found, fc_span(key->b, prefix_len)))
        return FC_E_MISSING;
    key->len = 0;
    fc_note_key_append(key, found.data, found.len);
    return FC_OK;
}

enum fc_err fc_note_next(struct fc_replica *derived, size_t prefix_len, struct fc_note_key *key)
{
    struct fc_replica_read read;
    struct fc_kv_cursor *cursor = nullptr;
    enum fc_err err = fc_replica_read_begin(derived, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_cursor_open(read.txn, FC_TABLE_LOCAL, &cursor);
    if (err == FC_OK) {
        err = seek_after(cursor, prefix_len, key);
        fc_kv_cursor_close(cursor);
    }
    fc_replica_read_end(&read);
    return err;
}
