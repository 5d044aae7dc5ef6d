#include "node/control/rpc/parts.h"

#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/util/list.h"

struct adding {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    uint32_t ops_max;
    struct fc_service_parts *parts;
};

static bool is_asked_for(const struct fc_service_parts *parts, const struct fc_hash *key_hash)
{
    for (uint32_t i = 0; i < parts->count; i++)
        if (fc_hash_eq(&parts->ops[i].key_hash, key_hash))
            return true;
    return false;
}

static enum fc_err add(void *ctx, struct fc_span key)
{
    struct adding *adding = ctx;
    struct fc_service_parts *parts = adding->parts;
    struct fc_op op = {.kind = FC_OP_DELETE, .key_hash = fc_key_hash(key)};
    struct fc_buf hold = {0};
    struct fc_entry entry;
    if (parts->count >= adding->ops_max || is_asked_for(parts, &op.key_hash))
        return FC_OK;
    enum fc_err err =
        fc_replica_entry(adding->replica, adding->participant, &op.key_hash, &hold, &entry);
    fc_buf_finish(&hold);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    struct fc_op *ops = realloc(parts->ops, (parts->count + 1) * sizeof *ops);
    if (ops)
        parts->ops = ops;
    char *copy = (char *)fc_span_dup(key);
    if (!ops || !copy || !fc_list_room_of(parts->keys, parts->key_count)) {
        free(copy);
        return FC_E_NOMEM;
    }
    parts->keys[parts->key_count++] = copy;
    op.key = fc_span(copy, key.len);
    parts->ops[parts->count++] = op;
    return FC_OK;
}

enum fc_err fc_service_parts_add(struct fc_replica *replica, const struct fc_hash *participant,
                                 uint32_t ops_max, struct fc_service_parts *parts)
{
    struct adding adding = {replica, participant, ops_max, parts};
    struct fc_buf content = {0};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0, asked = parts->count; i < asked && err == FC_OK; i++) {
        const struct fc_op op = parts->ops[i];
        if (op.kind != FC_OP_DELETE || fc_part_is(op.key))
            continue;
        fc_buf_clear(&content);
        if (fc_replica_content(replica, participant, &op.key_hash, &content) == FC_OK)
            err = fc_part_named(op.key, fc_buf_span(&content), add, &adding);
    }
    fc_buf_finish(&content);
    return err;
}

void fc_service_parts_finish(struct fc_service_parts *parts)
{
    for (size_t i = 0; i < parts->key_count; i++)
        free(parts->keys[i]);
    free(parts->keys);
    free(parts->ops);
}
