/* Handlers for LABELS, LABEL_ALERTS and LABEL_LOSSES. All use a resumable scan
 * (store/derived/offers/attested_scan.h), which visits a participant at position 0 and then each of
 * its attested offers. A callback pauses the scan with FC_E_AGAIN. `scan.count` is the number of
 * participants still to finish, so 0 means that the scan is complete.
 *
 * LABELS normally reads the public replica. Inside AS_READER, it reads the reader's private views
 * instead, which hold decrypted restricted offers, one view after the other. */
#include "node/control/rpc/labels/labels.h"

#include <stdlib.h>

#include "node/control/rpc/call.h"
#include "node/control/rpc/expiring_certificates.h"
#include "node/control/rpc/labels/label_alerts.h"
#include "node/control/rpc/labels/label_losses.h"
#include "node/control/rpc/offers.h"
#include "store/util/sorted.h"

enum { PAGE_OFFERS = 1024 };

/* -- LABELS ------------------------------------------------------------------------------------ */

struct listing {
    const struct fc_call *call;
    size_t view; /* the index of the private view being read, if the call has views */
    /* `items` holds the packed items of the page. */
    struct fc_buf items, scratch;
    uint32_t count;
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

/* Adds [key, attestations] for an offer, or for the participant itself. Attestations about the
 * participant are listed only once, from the public replica, and not with each offer. */
static enum fc_err list_scanned(void *ctx, const struct fc_attested_item *scanned)
{
    struct listing *listing = ctx;
    const char *key;
    if (!scanned->is_offer && listing->call->views)
        return FC_OK;
    const enum fc_err err = fc_attested_item_key(scanned, &key);
    if (err != FC_OK || is_listed_already(listing, scanned->participant, key))
        return err;

    fc_buf_clear(&listing->scratch);
    for (uint32_t i = 0; i < scanned->attestations.count; i++) {
        const struct fc_attestation *attestation = &scanned->attestations.items[i];
        if (!scanned->is_offer || attestation->kind != FC_ATTESTATION_PROVIDER)
            fc_attestation_pack(attestation, &listing->scratch);
    }
    fc_pack_array(&listing->items, 2);
    fc_pack_bin(&listing->items, fc_span_str(key));
    fc_pack_bin(&listing->items, fc_buf_span(&listing->scratch));
    listing->count++;
    if (listing->scratch.failed || listing->items.failed)
        return FC_E_NOMEM;
    const bool is_full =
        listing->count == PAGE_OFFERS || listing->items.len >= FC_SERVICE_PAGE_BYTES;
    return is_full ? FC_E_AGAIN : FC_OK;
}

/* The response is [items, more, view, position]; the last two are the cursor for the next page. */
enum fc_err fc_service_labels(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const size_t sources = call->view_count > 0 ? call->view_count : 1;
    struct listing listing = {.call = call, .view = fc_unpack_uint(&call->in, sources - 1)};
    struct fc_attested_scan scan = {.participants = &participant,
                                    .count = 1,
                                    .position = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX),
                                    .each = list_scanned,
                                    .ctx = &listing};
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;

    if (!call->views && scan.position == 0)
        fc_service_refresh_offers(call->service);
    err = fc_attested_scan_run(&scan, call->views ? call->views[listing.view] : call->replica);
    const bool is_source_done = scan.count == 0;
    const size_t next = is_source_done ? listing.view + 1 : listing.view;

    fc_pack_array(&call->body, 4);
    fc_pack_array(&call->body, listing.count);
    fc_buf_append(&call->body, listing.items.data, listing.items.len);
    fc_pack_uint(&call->body, next < sources);
    fc_pack_uint(&call->body, next);
    fc_pack_uint(&call->body, scan.position);
    fc_buf_finish(&listing.items);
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

/* Continues the scan for a few milliseconds. The response is [alerts, remaining participants,
 * position]; the client sends the last two back to go on. */
static enum fc_err put_alerts(struct fc_call *call, struct fc_span ids, uint32_t position)
{
    struct fc_attested_scan scan = {.participants = (const struct fc_hash *)(const void *)ids.data,
                                    .count = ids.len / sizeof(struct fc_hash),
                                    .position = position};
    struct fc_label_alerts *alerts = calloc(1, sizeof *alerts);
    if (!alerts)
        return FC_E_NOMEM;
    const enum fc_err err = fc_label_alerts_collect(alerts, &scan, call->replica, call->now_ms);
    fc_pack_array(&call->body, 3);
    fc_label_alerts_pack(alerts, &call->body);
    fc_pack_bin(&call->body, fc_span(scan.participants, scan.count * sizeof(struct fc_hash)));
    fc_pack_uint(&call->body, scan.position);
    free(alerts);
    return err;
}

/* The first request names no participants, and starts a scan of those on this node. */
enum fc_err fc_service_label_alerts(struct fc_call *call)
{
    const struct fc_span ids = fc_unpack_bin(&call->in, FC_REQUEST_BYTES_MAX);
    const uint32_t position = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
    struct fc_buf local = {};
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (ids.len > 0)
        return put_alerts(call, ids, position);

    refresh_if_labelled(call->service);
    err = fc_service_label_holders(call->service, &local);
    if (err == FC_OK)
        err = put_alerts(call, fc_buf_span(&local), 0);
    fc_buf_finish(&local);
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
