#include "node/daemon/forward/forwarder.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/control/render/record_text.h"
#include "node/daemon/forward/destination.h"
#include "node/daemon/forward/progress_poller.h"
#include "node/daemon/tasks/restore_watch.h"
#include "node/os/clock.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/hash_folder.h"
#include "node/state/home/keyfile.h"
#include "node/state/pending/intake.h"
#include "node/state/pending/renewals.h"
#include "store/util/append.h"
#include "store/util/pack.h"

enum {
    POLL_US = 500 * 1000,       /* between checks for changes */
    IDLE_US = 60 * 1000 * 1000, /* between rounds while there is no work */
    SUBMITS_PER_ROUND = 32,
};

enum { FC_FORWARD_DESTINATIONS = FC_FORWARD_TO_MAX + 2 }; /* with the sponsor and the webhook */

/* The node that forwards. The pointers are borrowed. */
struct fc_forward_source {
    const struct fc_home *home;
    const struct fc_ledger *ledger;
    struct fc_key node_key;
    struct fc_hash operator_id; /* zero if not admitted */
    char operator_name[FC_HOME_NAME_BYTES_MAX + 1];
};

enum { QUERY_BYTES = 400 };

/* Appends the operator's signature of the receipt, which exempts the application from the
 * receiver's limit per address. A sealed or absent feed key leaves the query unsigned. */
static void sign_receipt(const struct fc_forward_source *source, const struct fc_work_item *item,
                         char query[QUERY_BYTES])
{
    struct fc_keyfile key;
    char *path = NULL, signature[129];
    if (!fc_hash_is_zero(&source->operator_id) &&
        fc_home_key_path(source->home, "feed", source->operator_name, &path) == FC_OK &&
        fc_keyfile_open(path, fc_span(NULL, 0), &key) == FC_OK) {
        struct fc_hash hash = fc_receipt_hash(&item->record.hash, &item->receipt);
        struct fc_sig sig = fc_sign(&key.sign, &hash);
        size_t len = strlen(query);
        fc_keyfile_wipe(&key);
        fc_hex(sig.b, sizeof sig.b, signature);
        snprintf(query + len, QUERY_BYTES - len, "&by=%s&signature=%s",
                 fc_hex_of(&source->operator_id), signature);
    }
    free(path);
}

static enum fc_err build_record(const struct fc_forward_source *source, const char *base,
                                const struct fc_work_item *item,
                                struct fc_delivery_request *request)
{
    static const char *const paths[] = {
        [FC_WORK_FINISHED] = "/v1/records",
        [FC_WORK_PARTLY_SIGNED] = "/v1/applications?forwarded=1",
        [FC_WORK_CHARTER] = "/v1/charter/drafts?forwarded=1",
        [FC_WORK_APPLICATION] = "/v1/applications?forwarded=1",
    };
    char query[QUERY_BYTES] = "";
    if (item->kind == FC_WORK_APPLICATION) {
        snprintf(query, sizeof query, "&received=%" PRIu64 "&generation=%" PRIu64,
                 item->receipt.received_ms, item->receipt.generation);
        sign_receipt(source, item, query);
    }
    if (asprintf(&request->url, "%s%s%s", base, paths[item->kind], query) < 0) {
        request->url = NULL;
        return FC_E_NOMEM;
    }
    request->finished = item->kind == FC_WORK_FINISHED;
    fc_buf_put(&request->body, fc_buf_span(&item->bytes));

    struct fc_contact contact;
    fc_intake_lock(); /* its contact may be being stored */
    bool has_contact = !request->finished && fc_contact_read(source->home, &item->record, &contact);
    fc_intake_unlock();
    enum fc_err err = FC_OK;
    if (has_contact)
        err = fc_contact_encode(&contact, &request->contact);
    return err == FC_OK ? fc_buf_check(&request->body) : err;
}

static void write_item_json(struct fc_json *json, const struct fc_work_item *item)
{
    char line[FC_RECORD_LINE_BYTES];
    fc_json_object(json, NULL);
    fc_json_hash(json, "id", &item->record.hash);
    fc_json_text(json, "type", fc_record_type_name(item->record.type));
    fc_json_text(json, "summary", fc_record_line(&item->record, line));
    fc_json_uint(json, "signatures",
                 item->kind == FC_WORK_APPLICATION ? 0 : item->record.signature_count);
    fc_json_time(json, "since", item->since_ms);
    fc_json_end(json);
}

/* Chat services render "text" as markup, so it never contains what an applicant wrote. */
static enum fc_err build_notice(const struct fc_forward_source *source, const struct fc_work *work,
                                const struct fc_work_item *const *new_items, uint32_t new_count,
                                struct fc_buf *out)
{
    const struct fc_held *first_charter = fc_ledger_charter_version(source->ledger, 1);
    char text[160], node[65];
    size_t decisions = 0;
    for (size_t i = 0; i < work->count; i++)
        if (fc_work_is_decision(&work->items[i]))
            decisions++;
    fc_hex(source->node_key.b, sizeof source->node_key.b, node);
    snprintf(text, sizeof text, "fedcat node %.12s: %zu pending for governors; run fedcat review",
             node, decisions);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "event", "pending");
    fc_json_text(json, "text", text);
    if (first_charter)
        fc_json_hash(json, "federation", &first_charter->record.hash);
    fc_json_text(json, "node", node);
    fc_json_uint(json, "pending", decisions);
    fc_json_array(json, "items");
    for (uint32_t i = 0; i < new_count; i++)
        write_item_json(json, new_items[i]);
    fc_json_end(json);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, out);
    fc_json_destroy(json);
    return err;
}

/* Starts a delivery of the items that are due, unless one is in progress. Fails only with
 * FC_E_NOMEM. */
static enum fc_err forward_send_due(const struct fc_forward_source *source,
                                    struct fc_destination *destination, const struct fc_work *work,
                                    uint64_t now_ms)
{
    struct fc_delivery *delivery = &destination->delivery;
    const struct fc_work_item *due[FC_DELIVERY_REQUESTS];
    uint32_t count = 0;
    enum fc_err err = FC_OK;
    if (delivery->count > 0)
        return FC_OK;
    for (size_t i = 0; i < work->count && count < FC_DELIVERY_REQUESTS; i++)
        if (fc_destination_is_due(destination, &work->items[i], now_ms))
            due[count++] = &work->items[i];

    delivery->webhook = destination->role == FC_DESTINATION_WEBHOOK;
    delivery->stop = &destination->stop;
    delivery->count = count;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        delivery->requests[i].version = due[i]->version;
        if (!delivery->webhook)
            err = build_record(source, destination->url, due[i], &delivery->requests[i]);
    }
    if (delivery->webhook && count > 0) {
        delivery->requests[0].url = strdup(destination->url);
        if (delivery->requests[0].url)
            err = build_notice(source, work, due, count, &delivery->requests[0].body);
        else
            err = FC_E_NOMEM;
    }

    if (err == FC_OK && delivery->count > 0)
        fc_delivery_start(delivery);
    else
        fc_delivery_finish(delivery);
    return err;
}

struct fc_forward_round {
    /* Input. */
    struct fc_forward_source source;
    const struct fc_log *log;
    bool gossiping; /* a peer is in sync with this node, and so receives its records */
    bool is_configured_to_govern;
    struct fc_forward_target {
        enum fc_destination_role role;
        char *url; /* owned */
    } targets[FC_FORWARD_DESTINATIONS];
    uint32_t target_count;
    /* Output. */
    struct fc_buf complete; /* records that have collected their signatures, back to back */
    bool waiting;           /* there is work, which a new record in the ledger may conclude */
    bool busy; /* something is to be delivered or submitted, so the next round is due soon */
    /* Kept from round to round. */
    struct fc_destination *destinations[FC_FORWARD_DESTINATIONS];
    uint32_t destination_count;
    struct fc_pending_summary summary;
    uint64_t reminded_ms;
    enum fc_err err;
};

enum {
    /* `review` saves a record before it submits it, and should be the one to report that. */
    SUBMIT_DELAY_MS = 3000,
    REMINDER_MS = 24 * 3600 * 1000,
};

/* Adds a target, with a copy of its URL, unless it is there already. Fails only with FC_E_NOMEM. */
static enum fc_err forward_round_target(struct fc_forward_round *round,
                                        enum fc_destination_role role, const char *url)
{
    size_t len = strlen(url);
    while (role != FC_DESTINATION_WEBHOOK && len > 0 && url[len - 1] == '/')
        len--;
    for (uint32_t i = 0; i < round->target_count; i++)
        if (role != FC_DESTINATION_WEBHOOK &&
            fc_span_eq(fc_span_str(round->targets[i].url), fc_span(url, len)))
            return FC_OK;
    char *copy = strndup(url, len);
    if (copy)
        round->targets[round->target_count++] = (struct fc_forward_target){role, copy};
    return copy ? FC_OK : FC_E_NOMEM;
}

static void forward_round_clear_targets(struct fc_forward_round *round)
{
    for (uint32_t i = 0; i < round->target_count; i++)
        free(round->targets[i].url);
    round->target_count = 0;
}

/* Takes the target's destination out of the current list, or creates it. */
static struct fc_destination *destination_of(struct fc_forward_round *round,
                                             const struct fc_forward_target *target)
{
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_destination *destination = round->destinations[i];
        if (destination && destination->role == target->role &&
            strcmp(destination->url, target->url) == 0) {
            round->destinations[i] = NULL;
            return destination;
        }
    }
    return fc_destination_create(round->source.home, target->role, target->url);
}

static enum fc_err remove_unused_state(const struct fc_forward_round *round)
{
    struct fc_hash_files saved;
    enum fc_err err = fc_hash_folder_list(round->source.home, &fc_folder_destinations, &saved);
    for (size_t i = 0; i < saved.count; i++) {
        bool used = false;
        for (uint32_t j = 0; j < round->destination_count; j++)
            used = used || fc_hash_eq(&round->destinations[j]->name, &saved.files[i].name);
        if (!used)
            fc_hash_folder_remove(round->source.home, &fc_folder_destinations,
                                  &saved.files[i].name);
    }
    free(saved.files);
    return err;
}

/* Gives each target a destination, and removes the others with their saved state. The sponsor is a
 * target only while no peer receives this node's records. */
static enum fc_err sync_destinations(struct fc_forward_round *round)
{
    struct fc_destination *next[FC_FORWARD_DESTINATIONS];
    char sponsor[FC_OUTBOX_URL_BYTES];
    uint32_t count = 0;
    enum fc_err err = FC_OK;
    if (!round->gossiping && fc_outbox_sponsor(round->source.home, sponsor))
        err = forward_round_target(round, FC_DESTINATION_SPONSOR, sponsor);
    for (uint32_t i = 0; i < round->target_count; i++) {
        next[count] = destination_of(round, &round->targets[i]);
        if (next[count])
            count++;
    }
    for (uint32_t i = 0; i < round->destination_count; i++)
        fc_destination_destroy(round->destinations[i]);
    for (uint32_t i = 0; i < count; i++)
        round->destinations[i] = next[i];
    round->destination_count = count;
    if (err != FC_OK || count != round->target_count)
        return FC_E_NOMEM;
    return remove_unused_state(round);
}

/* A charter stays until its carry list, which has the same time, has been delivered too. */
static bool is_delivered(const struct fc_forward_round *round, const struct fc_work *work,
                         size_t index)
{
    const struct fc_work_item *item = &work->items[index];
    for (size_t i = index; i < work->count && work->items[i].since_ms == item->since_ms; i++)
        for (uint32_t j = 0; j < round->destination_count; j++)
            if (work->items[i].kind == FC_WORK_FINISHED &&
                fc_destination_lacks(round->destinations[j], &work->items[i]))
                return false;
    return true;
}

/* Removes delivered records from the outbox, and adds those with enough signatures to
 * round->complete. */
static void conclude_items(struct fc_forward_round *round, const struct fc_work *work,
                           uint64_t now_ms)
{
    for (size_t i = 0; i < work->count; i++) {
        const struct fc_work_item *item = &work->items[i];
        bool delay_is_over =
            now_ms < item->changed_ms || now_ms - item->changed_ms >= SUBMIT_DELAY_MS;
        bool complete = fc_work_is_complete(round->source.ledger, item);
        round->busy = round->busy || complete || item->kind == FC_WORK_FINISHED;
        if (item->kind == FC_WORK_FINISHED && is_delivered(round, work, i))
            fc_hash_folder_remove(round->source.home, &fc_folder_outbox, &item->record.hash);
        else if (delay_is_over && complete)
            fc_buf_put(&round->complete, item->record.bytes);
    }
}

static void log_pending(struct fc_forward_round *round, const struct fc_pending_summary *next,
                        uint64_t now_ms)
{
    char age[FC_CLOCK_TEXT_BYTES];
    bool changed = next->decisions != round->summary.decisions;
    if (next->decisions > 0 && (changed || now_ms - round->reminded_ms >= REMINDER_MS)) {
        round->reminded_ms = now_ms;
        fc_log_say(round->log, FC_LOG_INFO,
                   "%" PRIu64 " pending for governors, the oldest for %s: run fedcat review",
                   next->decisions,
                   fc_clock_age(now_ms > next->oldest_ms ? now_ms - next->oldest_ms : 0, age));
    } else if (changed) {
        fc_log_say(round->log, FC_LOG_INFO, "nothing is pending for governors any more");
    }
}

static bool has_certificate_for(const struct fc_work *work, const struct fc_hash *participant)
{
    for (size_t i = 0; i < work->count; i++) {
        struct fc_certificate certificate;
        if (work->items[i].record.type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(&work->items[i].record, &certificate) == FC_OK &&
            fc_hash_eq(&certificate.participant, participant))
            return true;
    }
    return false;
}

static void count_decision(struct fc_pending_summary *summary, uint64_t since_ms)
{
    if (summary->decisions == 0 || since_ms < summary->oldest_ms)
        summary->oldest_ms = since_ms;
    summary->decisions++;
}

/* Counts the renewals that are not work already. They are not forwarded, because every governor's
 * node finds them by itself. */
static void count_renewals(const struct fc_forward_round *round, const struct fc_work *work,
                           uint64_t now_ms, struct fc_pending_summary *summary)
{
    const struct fc_ledger *ledger = round->source.ledger;
    if (!round->is_configured_to_govern && !fc_renewals_have_governor(round->source.home, ledger))
        return;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (!fc_renewal_is_due(&member, now_ms) || has_certificate_for(work, &member.id))
            continue;
        const uint64_t due_ms = fc_renewal_due_ms(&member.certificate->certificate);
        summary->renewals++;
        count_decision(summary, due_ms);
    }
}

static enum fc_err update_summary(struct fc_forward_round *round, const struct fc_work *work,
                                  uint64_t now_ms)
{
    struct fc_pending_summary next;
    memset(&next, 0, sizeof next);
    for (size_t i = 0; i < work->count; i++) {
        const struct fc_work_item *item = &work->items[i];
        if (fc_work_is_decision(item))
            count_decision(&next, item->since_ms);
    }
    count_renewals(round, work, now_ms, &next);

    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_pending_destination *destination = &next.destinations[next.destination_count];
        fc_destination_summarise(round->destinations[i], work, destination);
        round->busy = round->busy || destination->undelivered > 0;
        if (round->destinations[i]->role != FC_DESTINATION_SPONSOR || destination->undelivered > 0)
            next.destination_count++;
        else
            memset(destination, 0, sizeof *destination);
    }

    log_pending(round, &next, now_ms);
    bool same =
        round->err == FC_OK && next.decisions == round->summary.decisions &&
        next.oldest_ms == round->summary.oldest_ms && next.renewals == round->summary.renewals &&
        memcmp(next.destinations, round->summary.destinations, sizeof next.destinations) == 0;
    memcpy(&round->summary, &next, sizeof next);
    if (same)
        return FC_OK;
    return fc_pending_summary_write(round->source.home, &next);
}

static enum fc_err forward_work(struct fc_forward_round *round, const struct fc_work *work,
                                uint64_t now_ms)
{
    enum fc_err first_err = FC_OK;
    uint64_t recoveries = fc_restore_watch_recoveries(round->source.ledger);
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_destination *destination = round->destinations[i];
        fc_destination_update(destination, work, round->log, now_ms);
        fc_destination_note_recoveries(destination, recoveries);
        enum fc_err saved = fc_destination_save(destination, round->source.home);
        enum fc_err sent = forward_send_due(&round->source, destination, work, now_ms);
        if (first_err == FC_OK)
            first_err = saved != FC_OK ? saved : sent;
        round->busy = round->busy || destination->delivery.count > 0;
    }
    conclude_items(round, work, now_ms);
    enum fc_err err = update_summary(round, work, now_ms);
    return first_err != FC_OK ? first_err : err;
}

/* Runs one round. `ctx` is a struct fc_forward_round. */
static void forward_round_run(void *ctx)
{
    struct fc_forward_round *round = ctx;
    struct fc_work work = {0};
    uint64_t now_ms = fc_clock_wall_ms();
    enum fc_err err = sync_destinations(round);
    if (err == FC_OK)
        err = fc_work_collect(round->source.home, round->source.ledger, now_ms, &work);
    round->waiting = work.count > 0;
    round->busy = false;
    if (err == FC_OK)
        err = forward_work(round, &work, now_ms);
    if (err != FC_OK && err != round->err)
        fc_log_say(round->log, FC_LOG_ERROR, "cannot update the pending work in %s: %s",
                   round->source.home->path, fc_err_text(err));
    round->err = err;
    fc_pending_work_finish(&work);
}

/* Cancels the deliveries in progress, and frees what the round owns. */
static void forward_round_finish(struct fc_forward_round *round)
{
    for (uint32_t i = 0; i < round->destination_count; i++)
        atomic_store(&round->destinations[i]->stop, true);
    for (uint32_t i = 0; i < round->destination_count; i++)
        fc_destination_destroy(round->destinations[i]);
    forward_round_clear_targets(round);
    fc_buf_finish(&round->complete);
}

struct fc_forwarder {
    struct fc_forwarder_setup setup;
    struct fc_background_call call;
    struct fc_forward_round round;
    struct fc_follower *poller;
    struct fc_ledger *ledger;    /* the snapshot of a round in progress, or NULL */
    struct fc_hash inputs;       /* fingerprint at the start of the last round */
    uint64_t arrivals;           /* the arrival log's length at that time */
    struct fc_ledger_id members; /* the ledger's id at that time */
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
    fc_pending_summary_read(setup->service->home, &forwarder->round.summary);
    forwarder->poller = fc_follower_create(setup->service, setup->log);
    return forwarder->poller ? FC_OK : FC_E_NOMEM;
}

void fc_forwarder_destroy(struct fc_forwarder *forwarder)
{
    if (!forwarder)
        return;
    fc_follower_destroy(forwarder->poller);
    fc_call_wait(&forwarder->call);
    forward_round_finish(&forwarder->round);
    fc_ledger_destroy(forwarder->ledger);
    free(forwarder);
}

static enum fc_err submit_record(const struct fc_forwarder_setup *setup, struct fc_span record)
{
    struct fc_buf arguments = {0}, request = {0}, response = {0};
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

static void submit_complete(struct fc_forwarder *forwarder, uint64_t now_us)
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
        } else if (err != FC_E_STALE || /* superseded records are dropped */
                   fc_hash_folder_write(setup->service->home, &fc_folder_dropped, &record.hash,
                                        fc_span_str("")) != FC_OK) {
            fc_log_say(setup->log, FC_LOG_WARNING, "%s: has enough signatures but was refused: %s",
                       line, fc_err_text(err));
            forwarder->submit_us = now_us + IDLE_US;
        }
    }
}

static enum fc_err set_targets(struct fc_forward_round *round, const struct fc_config *config)
{
    enum fc_err err = FC_OK;
    forward_round_clear_targets(round);
    for (uint32_t i = 0; i < config->governance.forward_to_count && err == FC_OK; i++)
        err =
            forward_round_target(round, FC_DESTINATION_GOVERNOR, config->governance.forward_to[i]);
    if (err == FC_OK && config->governance.webhook && config->governance.webhook[0])
        err = forward_round_target(round, FC_DESTINATION_WEBHOOK, config->governance.webhook);
    return err;
}

/* Changes when a queue or the configuration does, so that an idle node starts no threads. */
static struct fc_hash fingerprint(const struct fc_forward_round *round)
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
        forwarder->ledger = NULL;
        return;
    }
    fc_core_get_status(service->core, &status);
    round->gossiping = status.current_with > 0;
    round->is_configured_to_govern = fc_renewals_are_configured(config);
    round->source.ledger = forwarder->ledger;
    round->source.node_key = service->node_key;
    round->source.operator_id = service->operator_id;
    snprintf(round->source.operator_name, sizeof round->source.operator_name, "%s",
             config->operator_name);
    static const struct fc_call_kind kind = {"forward-round", FC_THREAD_BLOCKING};
    fc_call_start(&forwarder->call, &kind, forward_round_run, round);
}

void fc_forwarder_run(struct fc_forwarder *forwarder, const struct fc_config *config,
                      uint64_t now_us)
{
    if (!fc_call_is_done(&forwarder->call))
        return;
    if (forwarder->ledger) {
        fc_ledger_destroy(forwarder->ledger);
        forwarder->ledger = NULL;
        if (now_us >= forwarder->submit_us)
            submit_complete(forwarder, now_us);
        fc_buf_finish(&forwarder->round.complete);
    }

    if (now_us < forwarder->poll_us)
        return;
    forwarder->poll_us = now_us + POLL_US;
    if (set_targets(&forwarder->round, config) != FC_OK)
        return;

    struct fc_hash inputs = fingerprint(&forwarder->round);
    fc_follower_run(forwarder->poller, config, &inputs, now_us);
    uint64_t arrivals = fc_replica_arrival_mark(forwarder->setup.service->replica).index;
    bool has_updates = forwarder->round.waiting && arrivals != forwarder->arrivals;
    has_updates |= fc_members_changed(fc_replica_ledger(forwarder->setup.service->replica),
                                      &forwarder->members);
    if (forwarder->round.busy || has_updates || now_us >= forwarder->idle_until_us ||
        !fc_hash_eq(&inputs, &forwarder->inputs)) {
        forwarder->inputs = inputs;
        forwarder->arrivals = arrivals;
        forwarder->idle_until_us = now_us + IDLE_US;
        start_round(forwarder, config);
    }
}
