#include "node/daemon/forward/forwarder.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "node/control/render/record_text.h"
#include "node/control/rpc/signing.h"
#include "node/daemon/forward/destination.h"
#include "node/daemon/forward/progress_poller.h"
#include "node/daemon/forward/round.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/renewals.h"
#include "store/util/pack.h"

enum {
    POLL_US = 500 * 1000,       /* between checks for changes */
    IDLE_US = 60 * 1000 * 1000, /* between rounds while there is no work */
    SUBMITS_PER_ROUND = 32,
};

struct fc_forwarder {
    struct fc_forwarder_setup setup;
    struct fc_background_call call;
    /* the state of the rounds, each of which is one pass over the pending work */
    struct fc_forward_round round;
    struct fc_progress_poller *poller; /* asks the governors' nodes what became of that work */
    struct fc_ledger *ledger;          /* the snapshot of a round in progress, or NULL */
    struct fc_hash inputs;             /* fingerprint at the start of the last round */
    uint64_t arrivals; /* the number of records that had arrived in the replica by then */
    struct fc_ledger_id ledger_id; /* identifies the state of the ledger at that time */
    /* When to check for changes next, and when to start a round even without any. */
    uint64_t poll_us, idle_until_us;
    uint64_t submit_us; /* no submissions before this, after the store has refused one */
};

enum fc_err fc_forwarder_create(const struct fc_forwarder_setup *setup, struct fc_forwarder **out)
{
    struct fc_forwarder *forwarder = *out = calloc(1, sizeof *forwarder);
    if (!forwarder)
        return FC_E_NOMEM;
    forwarder->setup = *setup;
    forwarder->round.log = setup->log;
    forwarder->round.source.home = setup->service->home;
    (void)fc_pending_summary_read(setup->service->home, &forwarder->round.summary);
    forwarder->poller = fc_progress_poller_create(setup->service, setup->log);
    return forwarder->poller ? FC_OK : FC_E_NOMEM;
}

void fc_forwarder_destroy(struct fc_forwarder *forwarder)
{
    if (!forwarder)
        return;
    fc_progress_poller_destroy(forwarder->poller);
    fc_call_wait(&forwarder->call);
    fc_forward_round_finish(&forwarder->round);
    fc_ledger_destroy(forwarder->ledger);
    free(forwarder);
}

/* Submits a record as a command would. Returns the error code in the response, or the error that
 * prevented a response. */
static enum fc_err submit_record(const struct fc_forwarder_setup *setup, struct fc_span record)
{
    struct fc_buf arguments = {}, request = {}, response = {};
    struct fc_span text, body;
    enum fc_err code = FC_OK;
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, record);
    fc_service_request(FC_VERB_SUBMIT_RECORD, fc_buf_span(&arguments), &request);
    enum fc_err err = fc_buf_check(&request);
    if (err == FC_OK) {
        setup->answer(setup->ctx, fc_buf_span(&request), &response);
        err = fc_service_read(fc_buf_span(&response), &code, &text, &body);
    }
    fc_buf_finish(&arguments);
    fc_buf_finish(&request);
    fc_buf_finish(&response);
    return err == FC_OK ? code : err;
}

/* Submits to the replica the records for which the last round found enough signatures. */
static void submit_fully_signed(struct fc_forwarder *forwarder, uint64_t now_us)
{
    const struct fc_forwarder_setup *setup = &forwarder->setup;
    struct fc_unpack in;
    fc_unpack_init(&in, fc_buf_span(&forwarder->round.complete));
    for (int i = 0; i < SUBMITS_PER_ROUND && in.pos < in.len; i++) {
        struct fc_record record;
        char line[FC_RECORD_LINE_BYTES];
        if (fc_record_parse(fc_unpack_any(&in), &record) != FC_OK)
            return;
        enum fc_err err = submit_record(setup, record.bytes);
        fc_record_line(&record, line);
        if (err == FC_OK) {
            fc_log_say(setup->log, FC_LOG_INFO, "%s: has enough signatures and was submitted",
                       line);
            continue;
        }
        /* A superseded record is dropped without a warning, by leaving a marker file with its
         * hash. */
        if (err == FC_E_STALE && fc_hash_folder_write(setup->service->home, &fc_folder_dropped,
                                                      &record.hash, fc_span_str("")) == FC_OK)
            continue;
        fc_log_say(setup->log, FC_LOG_WARNING, "%s: has enough signatures but was refused: %s",
                   line, fc_err_text(err));
        forwarder->submit_us = now_us + IDLE_US;
    }
}

static enum fc_err set_targets(struct fc_forward_round *round, const struct fc_config *config)
{
    enum fc_err err = FC_OK;
    fc_forward_round_clear_targets(round);
    for (uint32_t i = 0; i < config->governance.forward_to_count && err == FC_OK; i++)
        err = fc_forward_round_add_target(round, FC_DESTINATION_GOVERNOR,
                                          config->governance.forward_to[i]);
    if (err == FC_OK && config->governance.webhook && config->governance.webhook[0])
        err =
            fc_forward_round_add_target(round, FC_DESTINATION_WEBHOOK, config->governance.webhook);
    return err;
}

/* Hashes the change times of the folders and the file that hold pending work, and the URLs to
 * forward to. While the hash stays the same, an idle node need not start a thread for a round. */
static struct fc_hash fingerprint_inputs(const struct fc_forward_round *round)
{
    const char *const names[] = {fc_folder_applications.path, fc_folder_drafts.path,
                                 fc_folder_outbox.path, "to-sign.fcr"};
    struct fc_hash hash = {{0}};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct stat status;
        char *path = fc_home_path(round->source.home, names[i]);
        if (path && stat(path, &status) == 0)
            hash = fc_hash2("fedcat.queues.1", fc_span(hash.b, sizeof hash.b),
                            fc_span(&status.st_ctim, sizeof status.st_ctim));
        free(path);
    }
    for (uint32_t i = 0; i < round->target_count; i++)
        hash = fc_hash2("fedcat.queues.1", fc_span(hash.b, sizeof hash.b),
                        fc_span_str(round->targets[i].url));
    return hash;
}

static void start_round(struct fc_forwarder *forwarder, const struct fc_config *config)
{
    const struct fc_service *service = forwarder->setup.service;
    struct fc_forward_round *round = &forwarder->round;
    struct fc_core_status status;
    if (fc_ledger_share(fc_replica_ledger(service->replica), &forwarder->ledger) != FC_OK) {
        forwarder->ledger = nullptr;
        return;
    }
    fc_core_get_status(service->core, &status);
    round->gossiping = status.current_with > 0; /* at least one peer is in sync */
    const struct fc_gate_verdict verdict = fc_signing_check(service, FC_GATE_UNATTENDED);
    round->expiry_ms = verdict.is_allowed ? verdict.time_ms : 0;
    round->is_configured_to_govern = fc_renewals_are_configured(config);
    round->source.ledger = forwarder->ledger;
    round->source.node_key = service->node_key;
    round->source.operator_id = service->operator_id;
    snprintf(round->source.operator_name, sizeof round->source.operator_name, "%s",
             config->operator_name);
    static const struct fc_call_kind kind = {"forward-round", FC_THREAD_BLOCKING};
    fc_call_start(&forwarder->call, &kind, fc_forward_round_run, round);
}

void fc_forwarder_run(struct fc_forwarder *forwarder, const struct fc_config *config,
                      uint64_t now_us)
{
    if (!fc_call_is_done(&forwarder->call))
        return;
    if (forwarder->ledger) { /* a round has just ended */
        fc_ledger_destroy(forwarder->ledger);
        forwarder->ledger = nullptr;
        if (now_us >= forwarder->submit_us)
            submit_fully_signed(forwarder, now_us);
        fc_buf_finish(&forwarder->round.complete);
    }

    if (now_us < forwarder->poll_us)
        return;
    forwarder->poll_us = now_us + POLL_US;
    if (set_targets(&forwarder->round, config) != FC_OK)
        return;

    struct fc_hash inputs = fingerprint_inputs(&forwarder->round);
    fc_progress_poller_run(forwarder->poller, config, &inputs, now_us);
    uint64_t arrivals = fc_replica_arrival_mark(forwarder->setup.service->replica).index;
    bool has_updates = forwarder->round.waiting && arrivals != forwarder->arrivals;
    has_updates |= fc_feed_owners_ledger_changed(
        fc_replica_ledger(forwarder->setup.service->replica), &forwarder->ledger_id);
    /* Start a round in any of these cases:
     * - the last round left something to do;
     * - the ledger has changed, or a record has arrived that may conclude pending work;
     * - IDLE_US have passed since the last round;
     * - the pending work or the URLs have changed. */
    if (forwarder->round.busy || has_updates || now_us >= forwarder->idle_until_us ||
        !fc_hash_eq(&inputs, &forwarder->inputs)) {
        forwarder->inputs = inputs;
        forwarder->arrivals = arrivals;
        forwarder->idle_until_us = now_us + IDLE_US;
        start_round(forwarder, config);
    }
}
