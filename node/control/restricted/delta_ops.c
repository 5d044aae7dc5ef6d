/* Collects the operations and documents of the delta that a write request is turned into
 * (rewrite.h). They are appended to the batch in `rewrite->out`, which also owns any copies made
 * here. */
#include "node/control/restricted/rewrite.h"
#include "store/util/list.h"

enum fc_err fc_rewrite_add_op(struct fc_group_rewrite *rewrite, const struct fc_op *op,
                              const struct fc_content *content)
{
    struct fc_encrypted_batch *out = rewrite->out;
    if (!fc_list_room_of(out->ops, out->op_count) ||
        (content && !fc_list_room_of(out->contents, out->content_count))) {
        return FC_E_NOMEM;
    }
    out->ops[out->op_count++] = *op;
    if (content) {
        out->contents[out->content_count++] = *content;
        rewrite->bytes += content->bytes.len;
    }
    return FC_OK;
}

/* Makes the batch the owner of `memory`. On failure, frees it and returns false. */
static bool take_ownership(struct fc_encrypted_batch *out, void *memory)
{
    if (!memory || !fc_list_room_of(out->owned, out->owned_count)) {
        free(memory);
        return false;
    }
    out->owned[out->owned_count++] = memory;
    return true;
}

enum fc_err fc_rewrite_copy_into_batch(struct fc_group_rewrite *rewrite, struct fc_span *bytes)
{
    uint8_t *copy = fc_span_dup(*bytes);
    if (!take_ownership(rewrite->out, copy))
        return FC_E_NOMEM;
    bytes->data = copy;
    return FC_OK;
}

static bool set_key(struct fc_encrypted_batch *out, struct fc_span key, struct fc_op *op)
{
    uint8_t *copy = fc_span_dup(key);
    op->key = fc_span(copy, key.len);
    op->key_hash = fc_key_hash(key);
    return take_ownership(out, copy);
}

enum fc_err fc_rewrite_put(struct fc_group_rewrite *rewrite, struct fc_span key,
                           const char *media_type, struct fc_buf *document)
{
    struct fc_content content = {.bytes = fc_buf_span(document)};
    struct fc_op op = {
        .kind = FC_OP_PUT,
        .media_type = fc_span_str(media_type),
        .size = document->len,
        .status = FC_STATUS_ACTIVE,
    };
    bool is_owned = take_ownership(rewrite->out, document->data);
    *document = (struct fc_buf){};
    if (!is_owned || !set_key(rewrite->out, key, &op))
        return FC_E_NOMEM;
    content.key_hash = op.key_hash;
    return fc_rewrite_add_op(rewrite, &op, &content);
}

enum fc_err fc_rewrite_delete(struct fc_group_rewrite *rewrite, struct fc_span key)
{
    struct fc_op op = {.kind = FC_OP_DELETE};
    if (!set_key(rewrite->out, key, &op))
        return FC_E_NOMEM;
    return fc_rewrite_add_op(rewrite, &op, nullptr);
}
