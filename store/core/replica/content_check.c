/* Checks a document against its entry's size and commitment, and packs it for the store. */
#include "store/core/replica/priv.h"

enum fc_err fc_content_plain(struct fc_codec *codec, const struct fc_content *content,
                             uint64_t size, struct fc_buf *hold, struct fc_span *plain)
{
    enum fc_err err = FC_OK;
    *plain = content->bytes;
    if (size > FC_CONTENT_BYTES_MAX || content->bytes.len > FC_ITEM_FRAME_BYTES_MAX)
        return FC_E_SIGNATURE;
    if (content->compressed) {
        fc_buf_clear(hold);
        err = fc_content_unpack(codec, content->bytes, (size_t)size, hold);
        *plain = fc_buf_span(hold);
    }
    if (err == FC_E_FORMAT || err == FC_E_BOUND || (err == FC_OK && plain->len != size))
        err = FC_E_SIGNATURE;
    return err;
}

enum fc_err fc_replica_content_commit(struct fc_replica *replica, const struct fc_content *content,
                                      uint64_t size, struct fc_hash *commitment)
{
    struct fc_span plain;
    struct fc_codec *codec;
    enum fc_err err = fc_replica_codec(replica, &codec);
    if (err == FC_OK)
        err = fc_content_plain(codec, content, size, &replica->plain, &plain);
    if (err == FC_OK)
        *commitment = fc_commitment(content->salt, plain);
    return err;
}

enum fc_err fc_replica_content_check(struct fc_replica *replica, const struct fc_content *content,
                                     uint64_t size, const struct fc_hash *commitment,
                                     struct fc_span *frame)
{
    struct fc_hash actual;
    struct fc_codec *codec;
    struct fc_shared *memo = replica->shared;
    bool known = memo && fc_content_memo_knows(memo, content, size, commitment);
    enum fc_err err = known ? FC_OK : fc_replica_content_commit(replica, content, size, &actual);
    if (err == FC_OK && !known && !fc_hash_eq(&actual, commitment))
        err = FC_E_SIGNATURE;
    if (err == FC_OK && memo && !known)
        fc_content_memo_note(memo, content, size, commitment);
    *frame = content->bytes;
    if (err != FC_OK || content->compressed)
        return err;
    fc_buf_clear(&replica->frame);
    err = fc_replica_codec(replica, &codec);
    if (err == FC_OK)
        err = fc_content_pack(codec, content->bytes, &replica->frame);
    *frame = fc_buf_span(&replica->frame);
    return err;
}
