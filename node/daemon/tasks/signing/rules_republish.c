#include "node/daemon/tasks/signing/rules_republish.h"

#include "node/daemon/tasks/signing/republish.h"
#include "store/core/rules/pieces.h"
#include "store/util/pack.h"

enum { PIECES_PER_RUN = 8 };

struct run {
    struct fc_rules_carrier *carrier;
    struct fc_service *service;
    const struct fc_log *log;
    bool may_publish;
    uint64_t now_ms;
};

/* Saves this node's own copy of a piece. Returns only the store's errors; a refusal is ignored. */
static enum fc_err store_piece(const struct run *run, struct fc_span piece)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, piece);
    enum fc_err code;
    return fc_service_call(run->service, FC_VERB_KEEP_PIECE, &arguments, run->now_ms, &code);
}

/* Publishes a piece in the operator's feed. Only an error of the store is returned. A refusal
 * (`code`) is logged, unless the previous attempt was refused too. */
static enum fc_err publish(const struct run *run, const struct fc_hash *hash, struct fc_span piece)
{
    char key[FC_CARRIER_KEY_BYTES];
    enum fc_err code;
    const enum fc_err err = fc_republish(run->service, fc_carrier_key(hash, key),
                                         FC_CARRIER_MEDIA_TYPE, piece, run->now_ms, &code);
    if (err == FC_OK && code != FC_OK && !run->carrier->warned)
        fc_log_say(run->log, FC_LOG_WARNING,
                   "no feed carries a part of the federation's rules, and this node cannot: %s",
                   fc_err_text(code));
    run->carrier->warned = code != FC_OK;
    run->carrier->has_published = code == FC_OK;
    return err;
}

/* Stores a piece that only a feed has, or publishes one that only this node has. Returns FC_E_AGAIN
 * while the node waits for its turn, so that the next run checks the same piece. */
static enum fc_err check_piece(const struct run *run, const struct fc_hash *hash)
{
    struct fc_rules_carrier *carrier = run->carrier;
    struct fc_buf stored = {}, carried = {};
    bool is_stored = fc_piece_read_copy(run->service->replica, hash, &stored) == FC_OK;
    bool is_carried = fc_piece_read_from_feeds(run->service->replica, hash, &carried) == FC_OK;
    enum fc_err err = FC_OK;
    carrier->found_work = carrier->found_work || !is_stored || !is_carried;
    if (!is_stored && is_carried) {
        err = store_piece(run, fc_buf_span(&carried));
    } else if (is_stored && !is_carried && run->may_publish) {
        /* Wait for this node's turn (republish.h). There is one run a second, so `waited_runs`
         * counts seconds. */
        if (!carrier->has_published &&
            carrier->waited_runs < fc_republish_delay_seconds(run->service))
            err = FC_E_AGAIN;
        if (!carrier->has_published)
            carrier->waited_runs++;
        if (err == FC_OK)
            err = publish(run, hash, fc_buf_span(&stored));
    }
    if (err != FC_E_AGAIN)
        carrier->waited_runs = 0;
    fc_buf_finish(&stored);
    fc_buf_finish(&carried);
    return err;
}

enum fc_err fc_rules_carrier_run(struct fc_rules_carrier *carrier, struct fc_service *service,
                                 const struct fc_log *log, bool may_publish, uint64_t changes,
                                 uint64_t now_ms)
{
    struct run run = {carrier, service, log, may_publish, now_ms};
    struct fc_buf hashes = {};
    struct fc_hash hash;
    /* Start no round if the last one found nothing to do and nothing has changed since. */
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
        if (err == FC_OK)
            carrier->next++;
    }
    /* At the end of a round, reset the state. An `idle_mark` of 0 makes another round follow. */
    if (err == FC_OK && carrier->next >= count)
        *carrier = (struct fc_rules_carrier){
            .idle_mark = carrier->found_work ? 0 : carrier->round_mark, .warned = carrier->warned};
    fc_buf_finish(&hashes);
    return err == FC_E_AGAIN ? FC_OK : err;
}
