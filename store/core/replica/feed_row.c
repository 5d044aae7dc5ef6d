/* Rows of table FEED. */
#include <string.h>

#include "store/core/replica/priv.h"
#include "store/util/field_table.h"

enum { MARK_DAMAGED = 1, MARK_ASIDE = 2 };

#define UINT(member, max) FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_replica_row, member, max)
#define HASH(member)      FC_MEMBER_OF(FC_MEMBER_FIXED, struct fc_replica_row, member, 0)
static const struct fc_member members[] = {UINT(feed.generation, UINT32_MAX),
                                           UINT(feed.version, UINT64_MAX),
                                           HASH(feed.head_hash),
                                           HASH(feed.certificate),
                                           HASH(feed.root),
                                           UINT(feed.entries, UINT64_MAX),
                                           UINT(feed.bytes, UINT64_MAX),
                                           UINT(feed.time_ms, UINT64_MAX),
                                           UINT(feed.deletes_from, UINT64_MAX),
                                           UINT(feed.missing, UINT64_MAX),
                                           UINT(marks, MARK_DAMAGED | MARK_ASIDE),
                                           UINT(deletes, UINT32_MAX),
                                           UINT(heads, UINT32_MAX),
                                           {0}};

void fc_replica_row_write(const struct fc_replica_row *row, struct fc_buf *out)
{
    struct fc_replica_row marked = *row;
    marked.marks =
        (uint16_t)((row->feed.damaged ? MARK_DAMAGED : 0) | (row->feed.aside ? MARK_ASIDE : 0));
    fc_fields_pack(out, members, &marked);
}

enum fc_err fc_replica_row_parse(const struct fc_hash *participant, struct fc_span value,
                                 struct fc_replica_row *out)
{
    struct fc_unpack in;
    *out = (struct fc_replica_row){.feed.participant = *participant};
    fc_unpack_init(&in, value);
    fc_fields_unpack(&in, members, out);
    out->feed.damaged = out->marks & MARK_DAMAGED;
    out->feed.aside = out->marks & MARK_ASIDE;
    return fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
}

enum fc_err fc_replica_row_get(struct fc_replica *replica, const struct fc_hash *participant,
                               struct fc_replica_row *out)
{
    struct fc_replica_read read;
    struct fc_span value;
    if (replica->row_known && fc_hash_eq(&replica->last_row.feed.participant, participant)) {
        *out = replica->last_row;
        return FC_OK;
    }
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err =
        fc_kv_get(read.txn, FC_TABLE_FEED, fc_span(participant->b, sizeof participant->b), &value);
    if (err == FC_OK && fc_replica_row_parse(participant, value, out) != FC_OK)
        err = FC_E_MISSING;
    fc_replica_read_end(&read);
    replica->row_known = err == FC_OK;
    if (err == FC_OK)
        replica->last_row = *out;
    return err;
}

enum fc_err fc_replica_row_seen(struct fc_replica *replica, const struct fc_hash *participant,
                                struct fc_replica_row *out)
{
    enum fc_err err = fc_replica_row_get(replica, participant, out);
    return err == FC_OK && out->feed.aside ? FC_E_MISSING : err;
}

enum fc_err fc_replica_row_whole(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_replica_row *out)
{
    enum fc_err err = fc_replica_row_seen(replica, participant, out);
    return err == FC_OK && out->feed.damaged ? FC_E_MISSING : err;
}

enum fc_err fc_replica_row_next(struct fc_kv_cursor *cursor, struct fc_span from,
                                struct fc_replica_row *row)
{
    struct fc_span key, value;
    enum fc_err err =
        from.data ? fc_kv_seek(cursor, from, &key, &value) : fc_kv_next(cursor, &key, &value);
    for (; err == FC_OK; err = fc_kv_next(cursor, &key, &value)) {
        struct fc_hash participant;
        if (key.len != sizeof participant.b)
            continue;
        memcpy(participant.b, key.data, sizeof participant.b);
        if (fc_replica_row_parse(&participant, value, row) == FC_OK)
            break;
    }
    return err;
}

enum fc_err fc_replica_rows_each(struct fc_replica *replica,
                                 enum fc_err (*each)(void *ctx, const struct fc_replica_row *row),
                                 void *ctx)
{
    uint8_t from[33] = {0}; /* one byte longer than a key: sorts just after the last one */
    struct fc_replica_row row;
    enum fc_err err = FC_OK;
    for (size_t len = 32; err == FC_OK; len = sizeof from) {
        struct fc_replica_read read;
        struct fc_kv_cursor *cursor = NULL;
        err = fc_replica_read_begin(replica, &read);
        if (err != FC_OK)
            return err;
        err = fc_kv_cursor_open(read.txn, FC_TABLE_FEED, &cursor);
        if (err == FC_OK)
            err = fc_replica_row_next(cursor, fc_span(from, len), &row);
        fc_kv_cursor_close(cursor);
        fc_replica_read_end(&read);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err;
        memcpy(from, row.feed.participant.b, sizeof row.feed.participant.b);
        err = each(ctx, &row);
    }
    return err;
}
