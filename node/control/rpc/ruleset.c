/* Handlers for RULESET, which names the rule set in force, and for PIECE and KEEP_PIECE, which
 * fetch and store one piece of the data that a governors' rule refers to
 * (store/core/rules/section.h). */
#include "node/control/rpc/call.h"
#include "store/core/rules/pieces.h"
#include "store/derived/rules/cache.h"

enum fc_err fc_service_ruleset(struct fc_call *call)
{
    struct fc_ruleset_ruling ruling;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    /* If no rule set is in force, this leaves the hash zero, which is the answer. */
    (void)fc_ruleset_ruling(fc_replica_ledger(call->replica), &ruling);
    fc_json_hash(fc_call_json(call), "rules", &ruling.hash);
    return FC_OK;
}

enum fc_err fc_service_piece(struct fc_call *call)
{
    struct fc_buf piece = {};
    struct fc_hash hash = fc_message_get_hash(&call->in);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_piece_find(call->replica, &hash, &piece);
    if (err == FC_OK) {
        fc_pack_array(&call->body, 1);
        fc_pack_bin(&call->body, fc_buf_span(&piece));
    }
    fc_buf_finish(&piece);
    return err;
}

enum fc_err fc_service_keep_piece(struct fc_call *call)
{
    struct fc_span piece = fc_unpack_bin(&call->in, FC_SECTION_PIECE_BYTES);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && piece.len == 0)
        err = FC_E_ARG;
    if (err == FC_OK)
        err = fc_piece_store_copy(call->replica, piece);
    if (err == FC_OK)
        fc_pack_array(&call->body, 0);
    return err;
}
