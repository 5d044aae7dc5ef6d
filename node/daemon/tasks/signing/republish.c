#include "node/daemon/tasks/signing/republish.h"

#include "node/control/rpc/write_request.h"

enum { SECONDS_PER_TURN = 2, TURNS = 60 };

uint32_t fc_republish_delay_seconds(const struct fc_service *service)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    uint32_t turn = 0;
    for (; turn < TURNS && turn < fc_ledger_node_count(ledger); turn++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, turn, &node);
        if (fc_key_eq(&node.key, &service->node_key))
            break;
    }
    /* Only the first TURNS nodes have a turn of their own. The others follow, spread over about a
     * thousand turns by the first byte of their key. */
    if (turn == TURNS)
        turn += 4U * service->node_key.b[0];
    return turn * SECONDS_PER_TURN;
}

enum fc_err fc_republish(struct fc_service *service, struct fc_span key, const char *media_type,
                         struct fc_span bytes, uint64_t now_ms, enum fc_err *refusal)
{
    struct fc_op op = {.kind = FC_OP_PUT,
                       .key = key,
                       .media_type = fc_span_str(media_type),
                       .status = FC_STATUS_ACTIVE};
    struct fc_content content = {.key_hash = fc_key_hash(key), .bytes = bytes};
    const struct fc_write write = {.asker = FC_ASKER_OWNER,
                                   .participant = service->operator_id,
                                   .audience.is_public = true,
                                   .ops = &op,
                                   .op_count = 1,
                                   .contents = &content,
                                   .content_count = 1};
    return fc_write_run(service, &write, now_ms, refusal);
}
