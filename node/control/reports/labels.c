/* Handlers for LABELS, LABEL_ALERTS and LABEL_LOSSES. All use a resumable scan
 * (store/derived/offers/attested_scan.h), which visits a participant at position 0 and then each of
 * its attested offers. A callback pauses the scan with FC_E_AGAIN. `scan.count` is the number of
 * participants still to finish, so 0 means that the scan is complete.
 *
 * LABELS normally reads the public replica. Inside AS_READER, it reads the reader's private views
 * instead, which hold decrypted restricted offers, one view after the other. */
#include "node/control/reports/labels.h"

#include <stdlib.h>

#include "node/control/render/attestations.h"
#include "node/control/render/label_text.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/expiring_certificates.h"
#include "node/control/rpc/labels/label_alerts.h"
#include "node/control/rpc/labels/label_losses.h"
#include "node/control/rpc/offers.h"
#include "node/state/home/certificate_expiry.h"
#include "store/util/sorted.h"

enum { PAGE_OFFERS = 1024 };

/* -- LABELS ------------------------------------------------------------------------------------ */

struct listing {
    const struct fc_call *call;
    size_t view; /* the index of the private view being read, if the call has views */
    bool only_problems;
    struct fc_json *json; /* the page's open array */
    struct fc_buf scratch;
    uint32_t count; /* of the offers scanned */
};

/* Whether an earlier view has the same offer, which then takes precedence. */
static bool is_listed_already(struct listing *listing, const struct fc_hash *participant,
                              const char *key)
{
    for (size_t i = 0; listing->call->views && i < listing->view; i++) {
        const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
        struct fc_entry entry;
        if (fc_replica_entry(listing->call->views[i], participant, &key_hash, &listing->scratch,
                             &entry) == FC_OK)
            return true;
    }
    return false;
}

/* Attestations about the participant are listed only once, and not with each offer. */
static bool is_listed_with(const struct fc_attested_item *scanned,
                           const struct fc_attestation *attestation)
{
    return !scanned->is_offer || attestation->kind != FC_ATTESTATION_PROVIDER;
}

static bool is_problem(const struct fc_attestation *attestation, uint64_t now_ms)
{
    return fc_attestation_state(attestation, now_ms) != FC_ATTESTATION_CURRENT ||
           (attestation->until_ms > 0 && fc_expiry_soon(attestation->until_ms, now_ms));
}

static bool is_wanted(const struct listing *listing, const struct fc_attested_item *scanned)
{
    for (uint32_t i = 0; i < scanned->attestations.count; i++) {
        const struct fc_attestation *attestation = &scanned->attestations.items[i];
        if (is_listed_with(scanned, attestation) &&
            (!listing->only_problems || is_problem(attestation, listing->call->now_ms)))
            return true;
    }
    return false;
}

/* The key is empty for the participant itself. */
static void put_offer(const struct listing *listing, const struct fc_attested_item *scanned,
                      const char *key)
{
    struct fc_json *json = listing->json;
    const uint64_t now_ms = listing->call->now_ms;
    char text[FC_LABEL_TEXT_BYTES];
    fc_json_object(json, nullptr);
    fc_json_text(json, "key", key[0] ? key : nullptr);
    fc_json_bool(json, "restricted", listing->call->views != nullptr);
    fc_json_array(json, "attestations");
    for (uint32_t i = 0; i < scanned->attestations.count; i++) {
        const struct fc_attestation *attestation = &scanned->attestations.items[i];
        if (!is_listed_with(scanned, attestation))
            continue;
        fc_json_object(json, nullptr);
        fc_attestation_members_json(json, attestation, now_ms);
        fc_json_text(json, "explanation", fc_label_explanation(attestation, now_ms, text));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
}

static enum fc_err list_scanned(void *ctx, const struct fc_attested_item *scanned)
{
    struct listing *listing = ctx;
    const char *key;
    if (!scanned->is_offer && listing->call->views) /* the public replica has listed it */
        return FC_OK;
    const enum fc_err err = fc_attested_item_key(scanned, &key);
    if (err != FC_OK || is_listed_already(listing, scanned->participant, key))
        return err;
    if (is_wanted(listing, scanned))
        put_offer(listing, scanned, key);
    listing->count++;
    return listing->count == PAGE_OFFERS ? FC_E_AGAIN : FC_OK;
}

/* "view" and "position" are the cursor for the next page. */
enum fc_err fc_service_labels(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const size_t sources = call->view_count > 0 ? call->view_count : 1;
    struct listing listing = {.call = call, .json = fc_call_json(call)};
    struct fc_attested_scan scan = {
        .participants = &participant, .count = 1, .each = list_scanned, .ctx = &listing};
    listing.only_problems = fc_unpack_uint(&call->in, 1) == 1;
    listing.view = fc_unpack_uint(&call->in, sources - 1);
    scan.position = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;

    if (!call->views && scan.position == 0)
        fc_service_refresh_offers(call->service);
    fc_json_array(listing.json, "offers");
    err = fc_attested_scan_run(&scan, call->views ? call->views[listing.view] : call->replica);
    fc_json_end(listing.json);
    const bool is_source_done = scan.count == 0;
    const size_t next = is_source_done ? listing.view + 1 : listing.view;
    fc_json_bool(listing.json, "more", next < sources);
    fc_json_uint(listing.json, "view", next);
    fc_json_uint(listing.json, "position", scan.position);
    fc_buf_finish(&listing.scratch);
    return err;
}

/* -- LABEL_ALERTS ------------------------------------------------------------------------------ */

/* If no node is running, does the pending work of matching attestations to offers. That may take
 * long after a bulk import, so it is skipped if the catalogue has no labels. */
static void refresh_if_labelled(const struct fc_service *service)
{
    bool needed = false;
    if (fc_service_is_offline(service) &&
        fc_attested_scan_is_needed(service->replica, &needed) == FC_OK && needed)
        fc_service_refresh_offers(service);
}

enum fc_err fc_service_label_holders(const struct fc_service *service, struct fc_buf *out)
{
    bool needed;
    const enum fc_err err = fc_attested_scan_is_needed(service->replica, &needed);
    return err == FC_OK && needed && service->home ? fc_service_local_members(service, out) : err;
}

enum fc_err fc_service_local_members(const struct fc_service *service, struct fc_buf *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    size_t count = 0;
    struct fc_key *keys = fc_service_feed_keys(service->home, &count);
    if (!keys)
        return FC_E_NOMEM;
    count = fc_sort_unique(keys, count, sizeof *keys, fc_compare_keys);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (!member.revocation && bsearch(&member.certificate->certificate.feed_key, keys, count,
                                          sizeof *keys, fc_compare_keys))
            fc_buf_append(out, &member.id, sizeof member.id);
    }
    free(keys);
    return fc_buf_check(out);
}

/* Continues the scan for a few milliseconds. The client sends the "remaining" participants and
 * the "position" back to go on. */
static enum fc_err put_alerts(struct fc_call *call, struct fc_span ids, uint32_t position)
{
    struct fc_attested_scan scan = {.participants = (const struct fc_hash *)(const void *)ids.data,
                                    .count = ids.len / sizeof(struct fc_hash),
                                    .position = position};
    struct fc_label_alerts *alerts = calloc(1, sizeof *alerts);
    if (!alerts)
        return FC_E_NOMEM;
    const enum fc_err err = fc_label_alerts_collect(alerts, &scan, call->replica, call->now_ms);
    struct fc_json *json = fc_call_json(call);
    fc_label_alerts_json(json, alerts);
    fc_json_hex(json, "remaining", scan.participants, scan.count * sizeof(struct fc_hash));
    fc_json_uint(json, "position", scan.position);
    free(alerts);
    return err;
}

/* The first request names no participants, and starts a scan of those on this node. */
enum fc_err fc_service_label_alerts(struct fc_call *call)
{
    const struct fc_span hex = fc_unpack_str(&call->in, FC_REQUEST_BYTES_MAX);
    const uint32_t position = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
    struct fc_buf ids = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && hex.len > 0) {
        uint8_t *bytes = fc_buf_extend(&ids, hex.len / 2);
        err = bytes && fc_span_unhex(hex, bytes, hex.len / 2) ? FC_OK : FC_E_FORMAT;
    } else if (err == FC_OK) {
        refresh_if_labelled(call->service);
        err = fc_service_label_holders(call->service, &ids);
    }
    if (err == FC_OK)
        err = put_alerts(call, fc_buf_span(&ids), position);
    fc_buf_finish(&ids);
    return err;
}

/* -- LABEL_LOSSES ------------------------------------------------------------------------------ */

static enum fc_err stop_at_offer(void *ctx, const struct fc_attested_item *scanned)
{
    (void)ctx;
    return scanned->is_offer ? FC_E_AGAIN : FC_OK;
}

/* Writes the response [may have labels, losses]. The request has two uses:
 * - With changes in `forecast`, it asks which labels those changes would invalidate. The first
 *   element is then always true, because the scan is not run and `scan.count` stays 1.
 * - Without changes, it asks whether the participant has any attested offer. The scan starts at
 *   position 1, after the participant itself, and pauses at the first offer. So `scan.count` drops
 *   to 0 only if there is none. */
static enum fc_err put_losses(struct fc_call *call, struct fc_label_forecast forecast)
{
    struct fc_label_losses losses = {};
    struct fc_attested_scan scan = {
        .participants = &forecast.participant, .count = 1, .position = 1, .each = stop_at_offer};
    enum fc_err err;
    if (forecast.count == 0) {
        refresh_if_labelled(call->service);
        err = fc_attested_scan_run(&scan, call->replica);
    } else {
        err = fc_label_losses_find(&losses, forecast, call->replica);
    }
    fc_pack_array(&call->body, 2);
    fc_pack_uint(&call->body, scan.count > 0);
    fc_label_losses_pack(&losses, &call->body);
    fc_label_losses_finish(&losses);
    return err;
}

enum fc_err fc_service_label_losses(struct fc_call *call)
{
    struct fc_label_forecast forecast = {.participant = fc_message_get_hash(&call->in),
                                         .now_ms = call->now_ms};
    forecast.count = fc_unpack_array(&call->in, 0, FC_OPS_MAX);
    struct fc_planned_change *changes = calloc(forecast.count + 1, sizeof *changes);
    if (!changes)
        return FC_E_NOMEM;
    for (size_t i = 0; i < forecast.count; i++)
        changes[i] = fc_planned_change_unpack(&call->in);
    forecast.changes = changes;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = put_losses(call, forecast);
    free(changes);
    return err;
}
