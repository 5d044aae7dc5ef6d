#include "node/daemon/tasks/signing/upkeep.h"

#include <stdlib.h>
#include <string.h>

#include "node/control/rpc/expiring_certificates.h"
#include "node/control/rpc/message.h"
#include "node/control/rpc/signing.h"
#include "node/os/clock.h"
#include "node/state/home/author.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/recent.h"
#include "store/core/ledger/traits.h"
#include "store/core/record/node_tag.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/checkpoint.h"

enum {
    CHECK_MS = 1000,
    SCAN_MS_PER_MEMBER = 10, /* between scans of all feeds that nothing urgent asks for */
    DESCRIPTOR_RETRY_MS = 60 * 1000,
    CALM_US = 500 * 1000,            /* a state others are likely to be in as well */
    CALM_WAIT_MS = 10 * 1000,        /* for one; then any will do */
    ENDING_MS = 24 * 3600 * 1000,    /* between two warnings of one certificate */
    CHECKPOINT_FIRST_MS = 60 * 1000, /* a first one, at the earliest, unless they come quicker */
};

void fc_upkeep_init(struct fc_upkeep *upkeep, struct fc_service *service,
                    const struct fc_config *config, const struct fc_log *log, uint64_t now_ms)
{
    *upkeep = (struct fc_upkeep){
        .service = service,
        .config = config,
        .log = log,
        .beating = {.service = service, .log = log},
        .groups = {.service = service, .log = log},
        .start_ms = now_ms,
    };
    service->group_checks = &upkeep->groups.checks;
    fc_clone_watch_init(&upkeep->clones, service, log);
}

void fc_upkeep_finish(struct fc_upkeep *upkeep)
{
    fc_heartbeats_finish(&upkeep->beating);
    fc_group_keeper_finish(&upkeep->groups);
    fc_label_reminder_finish(&upkeep->labels);
    fc_clone_watch_finish(&upkeep->clones);
}

static bool store_failed(enum fc_err err)
{
    return err == FC_E_FULL || err == FC_E_IO || err == FC_E_NOMEM || err == FC_E_CORRUPT;
}

/* The operator's key, open, and its participant, when it is a member in good standing. */
static bool find_operator(struct fc_upkeep *upkeep, struct fc_keyfile *key,
                          struct fc_participant *owner)
{
    const struct fc_ledger *ledger = fc_replica_ledger(upkeep->service->replica);
    char *path = NULL;
    bool found = false;
    if (fc_home_key_path(upkeep->service->home, "feed", upkeep->config->operator_name, &path) ==
            FC_OK &&
        fc_keyfile_open(path, fc_span(NULL, 0), key) == FC_OK) {
        found = fc_feed_owners_find(ledger, &key->public_key, 0, owner) == FC_OK;
        if (!found) {
            fc_keyfile_wipe(key);
        }
    }
    free(path);
    return found;
}

static struct fc_span tagged_region(const struct fc_upkeep *upkeep, char out[FC_TEXT_BYTES_MAX])
{
    const struct fc_config *config = upkeep->config;
    return fc_node_tag_write(config->region, FEDCAT_VERSION,
                             fc_config_privacy_words[config->http.privacy], out, FC_TEXT_BYTES_MAX);
}

static bool same_place(const struct fc_upkeep *upkeep, const struct fc_node *node)
{
    char region[FC_TEXT_BYTES_MAX];
    const struct fc_service *service = upkeep->service;
    if (node->endpoint_count != service->announced_count ||
        !fc_span_eq(node->descriptor->descriptor.region, tagged_region(upkeep, region))) {
        return false;
    }
    for (uint32_t i = 0; i < node->endpoint_count; i++) {
        if (!fc_span_eq(node->endpoints[i], fc_span_str(service->announced[i]))) {
            return false;
        }
    }
    return true;
}

static enum fc_err submit(const struct fc_upkeep *upkeep, const struct fc_buf *record,
                          uint64_t now_ms)
{
    struct fc_buf arguments = {0};
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, fc_buf_span(record));
    enum fc_err code,
        err = fc_service_call(upkeep->service, FC_VERB_SUBMIT_RECORD, &arguments, now_ms, &code);
    return err == FC_OK ? code : err;
}

static enum fc_err sign_descriptor(struct fc_upkeep *upkeep, const struct fc_keyfile *key,
                                   const struct fc_hash *participant, uint64_t seq, uint64_t now_ms)
{
    const struct fc_service *service = upkeep->service;
    char region[FC_TEXT_BYTES_MAX];
    struct fc_descriptor descriptor = {
        .federation = fc_replica_federation(service->replica),
        .participant = *participant,
        .node_key = service->node_key,
        .region = tagged_region(upkeep, region),
        .seq = seq,
        .time_ms = now_ms,
    };
    struct fc_buf body = {0}, record = {0};
    for (uint32_t i = 0; i < service->announced_count && i < FC_ENDPOINTS_MAX; i++) {
        descriptor.endpoints[descriptor.endpoint_count++] = fc_span_str(service->announced[i]);
    }
    enum fc_err err = fc_descriptor_body(&descriptor, &body);
    if (err == FC_OK) {
        err = fc_record_sign(FC_RECORD_DESCRIPTOR, fc_buf_span(&body), &key->sign, &record);
        upkeep->descriptor = fc_record_hash(FC_RECORD_DESCRIPTOR, fc_buf_span(&body));
        upkeep->descriptor_us = fc_clock_mono_us();
    }
    if (err == FC_OK) {
        err = submit(upkeep, &record, now_ms);
    }
    fc_buf_finish(&body);
    fc_buf_finish(&record);
    return err;
}

/* Whether to sign over the standing descriptor now. If that has displaced one of this process, a
 * clone with another address may be doing the same, so the pauses double up to an hour. */
static bool may_replace(struct fc_upkeep *upkeep, const struct fc_held *standing)
{
    const uint64_t hour_us = 3600ULL * 1000 * 1000;
    if (upkeep->descriptor_us == 0 || fc_hash_eq(&standing->record.hash, &upkeep->descriptor)) {
        return true;
    }
    bool is_cloned = fc_signing_check(upkeep->service, FC_GATE_UNATTENDED).state == FC_GATE_CLONED;
    uint64_t pause_us = is_cloned ? hour_us : upkeep->descriptor_pause_us;
    if (fc_clock_mono_us() < upkeep->descriptor_us + pause_us) {
        return false;
    }
    pause_us = 2 * pause_us + CHECK_MS * 1000;
    upkeep->descriptor_pause_us = pause_us < hour_us ? pause_us : hour_us;
    return true;
}

static enum fc_err keep_descriptor(struct fc_upkeep *upkeep, uint64_t now_ms)
{
    struct fc_service *service = upkeep->service;
    struct fc_keyfile key;
    struct fc_participant owner;
    struct fc_node node = {0};
    uint64_t seq = 1;
    if (now_ms < upkeep->descriptor_next_ms || !find_operator(upkeep, &key, &owner)) {
        return FC_OK;
    }
    fc_clone_watch_run(&upkeep->clones, &key.public_key);
    enum fc_err err =
        fc_ledger_own_node(fc_replica_ledger(service->replica), &service->node_key, &owner.id, &node);
    bool mine = err == FC_OK && fc_hash_eq(&node.participant, &owner.id);
    if (mine && node.descriptor) {
        seq = node.descriptor->descriptor.seq + 1;
    }
    if (mine && node.descriptor &&
        (same_place(upkeep, &node) || !may_replace(upkeep, node.descriptor))) {
        fc_keyfile_wipe(&key);
        return FC_OK;
    }
    struct fc_hash id = owner.id;
    err = sign_descriptor(upkeep, &key, &id, seq, now_ms);
    fc_keyfile_wipe(&key);
    if (err == FC_OK) {
        fc_log_say(upkeep->log, FC_LOG_INFO, "signed this node's descriptor, %u endpoints",
                   service->announced_count);
    } else {
        fc_log_say(upkeep->log, FC_LOG_WARNING, "this node's descriptor was not accepted: %s",
                   fc_err_text(err));
        upkeep->descriptor_next_ms = now_ms + DESCRIPTOR_RETRY_MS;
    }
    return store_failed(err) ? err : FC_OK;
}

static enum fc_err write_checkpoint(struct fc_upkeep *upkeep, const struct fc_keyfile *key,
                                    const struct fc_hash *participant, uint64_t now_ms)
{
    struct fc_buf body = {0}, record = {0};
    enum fc_err err = fc_replica_checkpoint(upkeep->service->replica, participant,
                                            &upkeep->service->node_key, now_ms, &body);
    if (err == FC_OK) {
        err = fc_record_sign(FC_RECORD_CHECKPOINT, fc_buf_span(&body), &key->sign, &record);
    }
    if (err == FC_OK) {
        fc_clone_watch_add_own(&upkeep->clones, fc_buf_span(&record));
        err = submit(upkeep, &record, now_ms);
    }
    fc_buf_finish(&body);
    fc_buf_finish(&record);
    return err;
}

static void plan_checkpoint(struct fc_upkeep *upkeep, uint64_t now_ms)
{
    const struct fc_service *service = upkeep->service;
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    uint64_t least_ms = (uint64_t)upkeep->config->checkpoint_seconds * 1000;
    uint64_t first_ms = least_ms / 4 < CHECKPOINT_FIRST_MS ? least_ms / 4 : CHECKPOINT_FIRST_MS;
    /* A stolen key may have dated the last one far ahead. */
    const uint64_t last_ms = fc_checkpoint_last_ms(ledger, &service->node_key);
    upkeep->checkpoint_due_ms =
        fc_checkpoint_due_ms(&service->node_key, last_ms < now_ms ? last_ms : now_ms,
                             upkeep->start_ms + first_ms, fc_ledger_node_count(ledger), least_ms);
}

/* What is signed while news pours in was hardly anybody else's state. */
static bool is_calm(const struct fc_upkeep *upkeep, uint64_t now_ms)
{
    struct fc_core_status status;
    if (!upkeep->service->core || now_ms >= upkeep->checkpoint_due_ms + CALM_WAIT_MS) {
        return true;
    }
    fc_core_get_status(upkeep->service->core, &status);
    return fc_clock_mono_us() >= status.changed_us + CALM_US;
}

static enum fc_err keep_checkpoints(struct fc_upkeep *upkeep, uint64_t now_ms)
{
    struct fc_keyfile key;
    struct fc_participant owner;
    if (upkeep->config->checkpoint_seconds == 0) {
        return FC_OK;
    }
    if (upkeep->checkpoint_due_ms == 0) {
        plan_checkpoint(upkeep, now_ms);
    }
    if (now_ms < upkeep->checkpoint_due_ms || !is_calm(upkeep, now_ms)) {
        return FC_OK;
    }
    upkeep->start_ms = now_ms; /* when none was made, it is tried again after a while */
    upkeep->checkpoint_due_ms = 0;
    if (!find_operator(upkeep, &key, &owner)) {
        return FC_OK;
    }
    struct fc_hash id = owner.id;
    enum fc_err err = write_checkpoint(upkeep, &key, &id, now_ms);
    fc_keyfile_wipe(&key);
    fc_log_say(upkeep->log, FC_LOG_DEBUG, "checkpoint: %s",
               err == FC_OK ? "signed" : fc_err_text(err));
    return store_failed(err) ? err : FC_OK;
}

/* Entries stay when a certificate has ended, so nobody would notice. */
static void tell_endings(struct fc_upkeep *upkeep, uint64_t now_ms)
{
    struct fc_status_ending endings[FC_STATUS_ENDINGS_MAX];
    char text[FC_EXPIRY_TEXT_BYTES];
    if (now_ms < upkeep->ending_next_ms) {
        return;
    }
    uint64_t total = fc_service_endings(upkeep->service, now_ms, endings);
    for (size_t i = 0; i < total && i < FC_STATUS_ENDINGS_MAX; i++) {
        fc_log_say(upkeep->log, FC_LOG_WARNING,
                   "the certificate of %.*s %s: governors can renew it with fedcat review",
                   (int)endings[i].name.len, (const char *)endings[i].name.data,
                   fc_expiry_text(endings[i].until_ms, now_ms, text));
    }
    /* one that is admitted with few days left is told within the hour */
    upkeep->ending_next_ms = now_ms + (total > 0 ? ENDING_MS : ENDING_MS / 24);
}

struct inspection {
    struct fc_replica *replica;
    uint64_t after, heads; /* the last arrival that was read; heads left to read of a feed */
    bool urgent;
};

static bool is_urgent_key(struct fc_span key)
{
    const enum fc_restricted_kind kind = fc_restricted_kind(key);
    return kind == FC_RESTRICTED_GROUP || kind == FC_RESTRICTED_READING_KEY ||
           fc_span_has_at(key, 0, "urn:fedcat:rules:");
}

/* A head is urgent if it changes a group, a reading key or a piece of the rules, or if it came
 * without its operations. */
static enum fc_err inspect_head(void *ctx, struct fc_span head, struct fc_span packed)
{
    struct inspection *inspection = ctx;
    (void)head;
    inspection->urgent = fc_ops_may_have_key(packed, is_urgent_key);
    return !inspection->urgent && --inspection->heads > 0 ? FC_OK : FC_E_AGAIN;
}

static enum fc_err inspect_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct inspection *inspection = ctx;
    inspection->heads = arrival->index - inspection->after; /* a feed is listed only once */
    if (arrival->type == FC_RECORD_HEAD)
        (void)!fc_replica_history(inspection->replica, &arrival->subject, 0, inspect_head, ctx);
    return inspection->urgent ? FC_E_AGAIN : FC_OK;
}

/* Neither groups nor rules depend on nodes, or on a newcomer that has published nothing. */
static bool is_urgent_update(struct fc_replica *replica, const struct fc_ledger_update *update)
{
    struct fc_feed feed;
    if (update->type != FC_RECORD_CERTIFICATE)
        return update->type != FC_RECORD_DESCRIPTOR;
    return fc_ledger_traits(fc_replica_ledger(replica), &update->participant) != 0 ||
           fc_replica_feed_kept(replica, &update->participant, &feed) != FC_E_MISSING;
}

static bool has_urgent_update(struct fc_upkeep *upkeep)
{
    struct fc_replica *replica = upkeep->service->replica;
    struct fc_ledger_updates updates;
    bool urgent = !fc_ledger_updates_since(fc_replica_ledger(replica), &upkeep->seen, &updates);
    for (size_t i = 0; i < updates.count && !urgent; i++)
        urgent = is_urgent_update(replica, &updates.list[i]);
    return urgent;
}

/* Counts an urgent record, an urgent head or a burst too long to inspect at once, and other
 * arrivals after `pause_ms`. */
static void count_changes(struct fc_upkeep *upkeep, uint64_t pause_ms, uint64_t now_ms)
{
    struct fc_replica *replica = upkeep->service->replica;
    struct inspection inspection = {.replica = replica, .after = upkeep->inspected};
    upkeep->inspected = fc_replica_arrival_mark(replica).index;
    if (has_urgent_update(upkeep) ||
        (upkeep->inspected != upkeep->counted && now_ms - upkeep->changed_ms >= pause_ms) ||
        upkeep->inspected - inspection.after > FC_HEADS_KEPT ||
        (upkeep->inspected != inspection.after &&
         fc_replica_arrivals(replica, inspection.after, inspect_arrival, &inspection) != FC_OK)) {
        upkeep->changes++;
        upkeep->changed_ms = now_ms;
        upkeep->counted = upkeep->inspected;
    }
}

enum fc_err fc_upkeep_run(struct fc_upkeep *upkeep, uint64_t now_ms)
{
    const struct fc_gate_verdict verdict =
        fc_gate_check(&upkeep->service->gate, FC_GATE_LOCAL, fc_clock_mono_us(), now_ms);
    const struct fc_ledger *ledger = fc_replica_ledger(upkeep->service->replica);
    const uint64_t pause_ms = SCAN_MS_PER_MEMBER * fc_ledger_participant_count(ledger);
    count_changes(upkeep, pause_ms, now_ms); /* in every turn, so that there are few to read */
    if (now_ms + CHECK_MS < upkeep->next_ms) { /* the clock was ahead, and was set */
        upkeep->next_ms = upkeep->descriptor_next_ms = upkeep->checkpoint_due_ms = 0;
        upkeep->start_ms = now_ms;
    }
    if (now_ms < upkeep->next_ms && (upkeep->was_allowed || !verdict.is_allowed)) {
        return FC_OK;
    }
    upkeep->next_ms = now_ms + CHECK_MS;
    upkeep->was_allowed = verdict.is_allowed;
    enum fc_err err = FC_OK;
    /* These go by the wall clock, so they wait while it seems to be wrong. */
    if (verdict.is_allowed ||
        (verdict.state != FC_GATE_CLOCK_AHEAD && verdict.state != FC_GATE_JUMPED)) {
        tell_endings(upkeep, now_ms);
        fc_label_reminder_run(&upkeep->labels, upkeep->service, upkeep->log, now_ms);
        fc_identity_watch_run(&upkeep->identities, upkeep->service, upkeep->log, pause_ms, now_ms);
        err = keep_descriptor(upkeep, now_ms);
    }
    if (err == FC_OK && verdict.is_allowed) {
        err = fc_group_keeper_run(&upkeep->groups, upkeep->changes, pause_ms, now_ms);
    }
    if (err == FC_OK && verdict.state == FC_GATE_OPEN) {
        err = fc_heartbeats_run(&upkeep->beating, now_ms);
    }
    if (err == FC_OK) {
        err = fc_rules_carrier_run(&upkeep->rules, upkeep->service, upkeep->log,
                                   verdict.is_allowed, upkeep->changes, now_ms);
    }
    if (err == FC_OK && verdict.state == FC_GATE_OPEN) {
        err = keep_checkpoints(upkeep, now_ms);
    }
    return err;
}
