#include "node/control/rpc/message.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/local/imposed_keys.h"
#include "store/util/field_table.h"

#define MEMBER(kind, member, max) FC_MEMBER_OF(kind, struct OF, member, max)
#define NUMBER(member, max)       MEMBER(FC_MEMBER_UINT, member, max)
#define U32(member)               NUMBER(member, UINT32_MAX)
#define U64(member)               NUMBER(member, UINT64_MAX)
#define FLAG(member)              NUMBER(member, 1)
#define FIXED(member)             MEMBER(FC_MEMBER_FIXED, member, 0) /* a hash, a key */
#define BIN(member, max)          MEMBER(FC_MEMBER_BIN, member, max)
#define TEXT(member, max)         MEMBER(FC_MEMBER_STR, member, max)

void fc_message_put_hash(struct fc_buf *out, const struct fc_hash *hash)
{
    fc_pack_bin(out, fc_span(hash->b, sizeof hash->b));
}

struct fc_hash fc_message_get_hash(struct fc_unpack *in)
{
    struct fc_hash hash;
    fc_unpack_fixed(in, hash.b, sizeof hash.b);
    return hash;
}

void fc_message_put_hash_or_nil(struct fc_buf *out, const struct fc_hash *hash)
{
    if (hash)
        fc_message_put_hash(out, hash);
    else
        fc_pack_nil(out);
}

bool fc_message_get_hash_or_nil(struct fc_unpack *in, struct fc_hash *hash)
{
    if (fc_unpack_nil(in))
        return false;
    *hash = fc_message_get_hash(in);
    return true;
}

#define OF fc_message_participant
static const struct fc_member participant[] = {FIXED(id),
                                               BIN(certificate, FC_RECORD_BYTES_MAX),
                                               NUMBER(revoked, FC_REVOKE_REMOVE),
                                               FLAG(recovery_frozen),
                                               FLAG(contested),
                                               FLAG(unsettled),
                                               U64(feed.version),
                                               FIXED(feed.head_hash),
                                               FIXED(feed.certificate),
                                               FIXED(feed.root),
                                               U64(feed.entries),
                                               U64(feed.bytes),
                                               U64(feed.time_ms),
                                               U64(feed.deletes_from),
                                               U64(feed.missing),
                                               U64(feed.accepted_ms),
                                               NUMBER(imposed.what, FC_IMPOSED_REPLACED_KEY),
                                               FIXED(imposed.certificate),
                                               U64(imposed.since_ms),
                                               FLAG(imposed.is_current),
                                               {0}};
#undef OF

void fc_message_put_participant(struct fc_buf *out, const struct fc_message_participant *in)
{
    fc_fields_pack(out, participant, in);
}

void fc_message_get_participant(struct fc_unpack *in, struct fc_message_participant *out)
{
    *out = (struct fc_message_participant){0};
    fc_fields_unpack(in, participant, out);
    out->feed.participant = out->id;
}

enum fc_err fc_message_certificate(const struct fc_message_participant *of,
                                   struct fc_certificate *out)
{
    struct fc_record record;
    enum fc_err err = fc_record_parse(of->certificate, &record);
    return err == FC_OK ? fc_certificate_parse(&record, out) : err;
}

#define OF fc_message_entry
static const struct fc_member entry[] = {FIXED(participant),
                                         FIXED(entry.key_hash),
                                         U64(entry.version),
                                         NUMBER(entry.status, FC_STATUS_REVOKED),
                                         FIXED(entry.commitment),
                                         TEXT(entry.media_type, FC_MEDIA_TYPE_BYTES_MAX),
                                         U64(entry.size),
                                         TEXT(entry.key, FC_KEY_BYTES_MAX),
                                         NUMBER(entry.state, FC_CONTENT_REFUSED),
                                         FLAG(hidden),
                                         FLAG(opened),
                                         {0}};
#undef OF

void fc_message_put_entry(struct fc_buf *out, const struct fc_message_entry *in)
{
    fc_fields_pack(out, entry, in);
}

void fc_message_get_entry(struct fc_unpack *in, struct fc_message_entry *out)
{
    *out = (struct fc_message_entry){0};
    fc_fields_unpack(in, entry, out);
}

void fc_message_put_condition(struct fc_buf *out, const struct fc_message_condition *in)
{
    fc_pack_array(out, 3);
    fc_message_put_hash(out, &in->key_hash);
    fc_message_put_hash_or_nil(out, in->there ? &in->commitment : NULL);
    fc_pack_uint(out, in->there ? (uint64_t)in->status : 0);
}

void fc_message_get_condition(struct fc_unpack *in, struct fc_message_condition *out)
{
    *out = (struct fc_message_condition){.there = false};
    fc_unpack_array(in, 3, 3);
    out->key_hash = fc_message_get_hash(in);
    out->there = fc_message_get_hash_or_nil(in, &out->commitment);
    out->status = (enum fc_status)fc_unpack_uint(in, FC_STATUS_REVOKED);
}

#define OF fc_op
static const struct fc_member op[] = {NUMBER(kind, FC_OP_DELETE),
                                      TEXT(key, FC_KEY_BYTES_MAX),
                                      TEXT(media_type, FC_MEDIA_TYPE_BYTES_MAX),
                                      NUMBER(size, FC_CONTENT_BYTES_MAX),
                                      NUMBER(status, FC_STATUS_REVOKED),
                                      FIXED(commitment),
                                      {0}};
#undef OF

void fc_message_put_op(struct fc_buf *out, const struct fc_op *in)
{
    fc_fields_pack(out, op, in);
}

void fc_message_get_op(struct fc_unpack *in, struct fc_op *out)
{
    *out = (struct fc_op){0};
    fc_fields_unpack(in, op, out);
    out->key_hash = fc_key_hash(out->key);
    if (out->kind == 0 || out->key.len == 0)
        fc_unpack_fail(in, FC_E_FORMAT);
}

#define OF fc_content
static const struct fc_member content[] = {
    FIXED(key_hash), FIXED(salt), FLAG(compressed), BIN(bytes, FC_CONTENT_BYTES_MAX + 64), {0}};
#undef OF

void fc_message_put_contents(struct fc_buf *out, const struct fc_content *contents, uint32_t count)
{
    fc_pack_array(out, count);
    for (uint32_t i = 0; i < count; i++)
        fc_fields_pack(out, content, &contents[i]);
}

enum fc_err fc_message_get_contents(struct fc_unpack *in, struct fc_content **contents,
                                    uint32_t *count)
{
    /* The header's count was held against the bytes that are left, so it bounds the memory. */
    *count = fc_unpack_array(in, 0, FC_OPS_MAX);
    *contents = calloc(*count ? *count : 1, sizeof **contents);
    if (!*contents)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < *count && in->err == FC_OK; i++)
        fc_fields_unpack(in, content, &(*contents)[i]);
    return FC_OK;
}

static enum fc_err describe_imposed(struct fc_replica *replica, const struct fc_participant *from,
                                    struct fc_message_imposed *out)
{
    struct fc_imposition mark;
    enum fc_err err = fc_imposition_latest(replica, &from->id, &mark);
    if (err == FC_OK && mark.certificate)
        *out = (struct fc_message_imposed){
            mark.what, mark.certificate->record.hash, mark.since_ms,
            fc_ledger_imposes_now(fc_replica_ledger(replica), from->certificate) !=
                FC_IMPOSED_NOTHING};
    return err;
}

enum fc_err fc_message_participant_of(struct fc_replica *replica, const struct fc_participant *from,
                                      struct fc_message_participant *out)
{
    *out = (struct fc_message_participant){
        .id = from->id,
        .certificate = from->certificate->record.bytes,
        .recovery_frozen = from->recovery_frozen,
        .contested = from->contested,
        .unsettled = from->unsettled,
    };
    if (from->revocation)
        out->revoked = from->revocation->revocation.mode;
    enum fc_err err = fc_replica_feed(replica, &from->id, &out->feed);
    if (err == FC_E_MISSING) {
        out->feed = (struct fc_feed){.participant = from->id};
        err = FC_OK;
    }
    return err == FC_OK ? describe_imposed(replica, from, &out->imposed) : err;
}
