/* Which messages take a full node's verification time. */
#include "net/wire/wire.h"
#include "sim/world/priv.h"

static bool is_new_head(struct fc_replica *replica, const struct fc_record *record)
{
    struct fc_head head;
    struct fc_feed feed;
    return fc_head_parse(record, &head) == FC_OK &&
           (fc_replica_feed(replica, &head.participant, &feed) != FC_OK ||
            feed.version < head.version);
}

bool fc_world_needs_verifying(void *ctx, uint32_t node, uint64_t tag, struct fc_span bytes)
{
    struct fc_replica *replica = fc_world_replica(ctx, node);
    struct fc_wire message;
    struct fc_delta delta;
    struct fc_record record;
    (void)tag;
    if (fc_wire_decode(bytes, &message) != FC_OK)
        return false;
    if (message.kind == FC_WIRE_DELTA)
        return fc_delta_parse(message.delta.delta, &delta) == FC_OK &&
               is_new_head(replica, &delta.record);
    return message.kind == FC_WIRE_BLOCK && message.block.done &&
           fc_record_parse(message.block.head, &record) == FC_OK && is_new_head(replica, &record);
}
