#include "node/daemon/forward/requests.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/render/record_text.h"
#include "node/daemon/forward/destination.h"
#include "node/state/home/keyfile.h"
#include "node/state/pending/intake.h"
#include "store/util/append.h"

enum { QUERY_BYTES = 400 };

/* An application's receipt says when a node first received it. This appends the operator's
 * signature of the receipt, which exempts the application from the receiver's limit per address. If
 * the feed key is absent or needs a passphrase, the query stays unsigned. */
static void sign_receipt(const struct fc_forward_source *source, const struct fc_work_item *item,
                         char query[QUERY_BYTES])
{
    struct fc_keyfile key;
    char *path = nullptr, signature[129];
    if (!fc_hash_is_zero(&source->operator_id) &&
        fc_home_key_path(source->home, "feed", source->operator_name, &path) == FC_OK &&
        fc_keyfile_open(path, fc_span(nullptr, 0), &key) == FC_OK) {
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
    /* An application travels with its receipt: when it was first received, and the generation that
     * the applicant's certificate had then (0 for a newcomer). */
    if (item->kind == FC_WORK_APPLICATION) {
        snprintf(query, sizeof query, "&received=%" PRIu64 "&generation=%" PRIu64,
                 item->receipt.received_ms, item->receipt.generation);
        sign_receipt(source, item, query);
    }
    if (asprintf(&request->url, "%s%s%s", base, paths[item->kind], query) < 0) {
        request->url = nullptr;
        return FC_E_NOMEM;
    }
    request->finished = item->kind == FC_WORK_FINISHED;
    fc_buf_put(&request->body, fc_buf_span(&item->bytes));

    struct fc_contact contact;
    fc_intake_lock(); /* another thread may be storing the applicant's contact details */
    bool has_contact = !request->finished && fc_contact_read(source->home, &item->record, &contact);
    fc_intake_unlock();
    enum fc_err err = FC_OK;
    if (has_contact)
        err = fc_contact_encode(&contact, &request->contact);
    if (err != FC_OK)
        return err;
    return fc_buf_check(&request->body);
}

static void write_item_json(struct fc_json *json, const struct fc_work_item *item)
{
    char line[FC_RECORD_LINE_BYTES];
    fc_json_object(json, nullptr);
    fc_json_hash(json, "id", &item->record.hash);
    fc_json_text(json, "type", fc_record_type_name(item->record.type));
    fc_json_text(json, "summary", fc_record_line(&item->record, line));
    fc_json_uint(json, "signatures",
                 item->kind == FC_WORK_APPLICATION ? 0 : item->record.signature_count);
    fc_json_time(json, "since", item->since_ms);
    fc_json_end(json);
}

/* Builds the webhook's notice of new items. Chat services render "text" as markup, so that member
 * never contains what an applicant wrote. */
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
    fc_json_object(json, nullptr);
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

enum fc_err fc_forward_send_due(const struct fc_forward_source *source,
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
    /* The webhook gets a single request for all items. The other requests only record which items
     * it covers. */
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
