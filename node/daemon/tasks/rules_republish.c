#include "node/daemon/tasks/rules_republish.h"

#include "node/control/rpc/write_request.h"
#include "store/core/rules/pieces.h"

enum { PIECES_PER_RUN = 8, RUNS_PER_TURN = 2, TURNS = 60 };

struct run {
    struct fc_rules_carrier *carrier;
    struct fc_service *service;
    const struct fc_log *log;
    bool may_publish;
    uint64_t now_ms;
};

/* Returns a store error. */
static enum fc_err keep(const struct run *run, struct fc_span piece)
{
    struct fc_buf arguments = {0};
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, piece);
    enum fc_err code;
    return fc_service_call(run->service, FC_VERB_KEEP_PIECE, &arguments, run->now_ms, &code);
}

static enum fc_err publish(const struct run *run, const struct fc_hash *hash, struct fc_span piece)
{
    char key[FC_CARRIER_KEY_BYTES];
    struct fc_op op = {.kind = FC_OP_PUT,
                       .key = fc_carrier_key(hash, key),
                       .media_type = fc_span_str(FC_CARRIER_MEDIA_TYPE),
                       .status = FC_STATUS_ACTIVE};
    struct fc_content content = {.key_hash = fc_key_hash(op.key), .bytes = piece};
    const struct fc_write write = {.asker = FC_ASKER_OWNER,
                                   .participant = run->service->operator_id,
                                   .audience.is_public = true,
                                   .ops = &op,
                                   .op_count = 1,
                                   .contents = &content,
                                   .content_count = 1};
    enum fc_err code, err = fc_write_run(run->service, &write, run->now_ms, &code);
    if (err == FC_OK && code != FC_OK && !run->carrier->warned)
        fc_log_say(run->log, FC_LOG_WARNING,
                   "no feed carries a part of the federation's rules, and this node cannot: %s",
                   fc_err_text(code));
    run->carrier->warned = code != FC_OK;
    run->carrier->carrying = code == FC_OK;
    return err;
}

/* Nodes take turns in the ledger's order, so that they do not all publish the same piece. */
static uint32_t runs_to_wait(const struct fc_service *service)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    uint32_t turn = 0;
    for (; turn < TURNS && turn < fc_ledger_node_count(ledger); turn++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, turn, &node);
        if (fc_key_eq(&node.key, &service->node_key))
            break;
    }
    return (turn < TURNS ? turn : TURNS + 4U * service->node_key.b[0]) * RUNS_PER_TURN;
}

/* FC_E_AGAIN: check the same piece in the next run. */
static enum fc_err check_piece(const struct run *run, const struct fc_hash *hash)
{
    struct fc_rules_carrier *carrier = run->carrier;
    struct fc_buf kept = {0}, carried = {0};
    bool has = fc_piece_kept(run->service->replica, hash, &kept) == FC_OK;
    bool is_carried = fc_piece_carried(run->service->replica, hash, &carried) == FC_OK;
    enum fc_err err = FC_OK;
    carrier->unsettled = carrier->unsettled || !has || !is_carried;
    if (!has && is_carried)
        err = keep(run, fc_buf_span(&carried));
    else if (has && !is_carried && run->may_publish)
        err = !carrier->carrying && carrier->waited++ < runs_to_wait(run->service)
                  ? FC_E_AGAIN
                  : publish(run, hash, fc_buf_span(&kept));
    if (err != FC_E_AGAIN)
        carrier->waited = 0;
    fc_buf_finish(&kept);
    fc_buf_finish(&carried);
    return err;
}

enum fc_err fc_rules_carrier_run(struct fc_rules_carrier *carrier, struct fc_service *service,
                                 const struct fc_log *log, bool may_publish, uint64_t changes,
                                 uint64_t now_ms)
{
    struct run run = {carrier, service, log, may_publish, now_ms};
    struct fc_buf hashes = {0};
    struct fc_hash hash;
    if (carrier->next == 0) {
        carrier->round_mark = changes;
        if (carrier->round_mark == carrier->idle_mark)
            return FC_OK;
    }
    enum fc_err err = fc_pieces_in_force(service->replica, &hashes);
    size_t count = hashes.len / sizeof hash.b;
    for (int i = 0; i < PIECES_PER_RUN && carrier->next < count && err == FC_OK; i++) {
        memcpy(hash.b, hashes.data + carrier->next * sizeof hash.b, sizeof hash.b);
        err = check_piece(&run, &hash);
        carrier->next += err == FC_OK;
    }
    if (err == FC_OK && carrier->next >= count)
        *carrier = (struct fc_rules_carrier){
            .idle_mark = carrier->unsettled ? 0 : carrier->round_mark, .warned = carrier->warned};
    fc_buf_finish(&hashes);
    return err == FC_E_AGAIN ? FC_OK : err;
}
