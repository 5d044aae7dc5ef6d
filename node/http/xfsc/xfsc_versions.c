/* The version routes of the XFSC Federated Catalogue API: an asset's versions and their signers. An
 * asset is an entry, and only its current version's content is stored.
 *
 * A version's `number`, which clients use, counts from 1 for the oldest. Its `index` in the history
 * counts from 0 for the current one. So number = history.count - index. */
#include "node/http/xfsc/xfsc.h"

#include <stdio.h>
#include <string.h>

#include "node/http/interop/interop_publish.h"
#include "node/http/xfsc/xfsc_history.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/write/write.h"

enum { PAGE_SIZE_DEFAULT = 20, PAGE_SIZE_MAX = 100, NUMBER_BYTES = 24 };

/* The asset that the request's path names, with its history. */
struct requested_asset {
    struct fc_replica *replica;
    struct fc_hash participant;
    struct fc_buf storage, key; /* `asset` points into these */
    struct fc_xfsc_asset asset;
    struct fc_xfsc_history history;
    bool found;
};

static void requested_finish(struct requested_asset *requested)
{
    fc_buf_finish(&requested->storage);
    fc_buf_finish(&requested->key);
}

/* Loads the best match with its content and history. It then returns FC_E_BOUND, which makes
 * fc_xfsc_find stop without an error. */
static enum fc_err load_first_match(void *ctx, const struct fc_hash *participant,
                                    const struct fc_entry *entry)
{
    struct requested_asset *requested = ctx;
    enum fc_err err = fc_xfsc_asset_load(requested->replica, participant, entry, true,
                                         &requested->storage, &requested->asset);
    if (err == FC_OK)
        err = fc_xfsc_history_read(requested->replica, participant, entry, &requested->history);
    fc_buf_append(&requested->key, entry->key.data, entry->key.len);
    if (err == FC_OK)
        err = fc_buf_check(&requested->key);
    requested->asset.entry.key = fc_buf_span(&requested->key);
    requested->participant = *participant;
    requested->found = err == FC_OK;
    return err == FC_OK ? FC_E_BOUND : err;
}

/* Loads the asset that the path names. Returns false if the request was refused, or must wait for
 * the search index; the handler `again` then runs later. The caller must finish `requested` in any
 * case. */
static bool find_requested(struct fc_http_call *call, fc_http_handler *again,
                           struct requested_asset *requested)
{
    struct fc_xfsc_found found;
    *requested = (struct requested_asset){.replica = fc_http_replica(call)};
    if (!requested->replica ||
        !fc_xfsc_find(call, requested->replica, again, load_first_match, requested, &found))
        return false;
    if (!requested->found)
        fc_xfsc_refuse(call, 404, "not_found_error", "No feed has an asset with this id.");
    return requested->found;
}

/* Responds with the metadata of a version whose content is no longer stored. */
static void reply_past_version(struct fc_http_call *call, const struct requested_asset *requested,
                               uint64_t number)
{
    const struct fc_xfsc_version *version =
        &requested->history.versions[requested->history.count - number];
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_span(json, "id", fc_http_param(call, "id"));
    fc_json_text(json, "status", fc_xfsc_status_name(version->status));
    fc_json_span(json, "issuer", requested->asset.publisher);
    fc_json_array(json, "validatorDids");
    fc_json_end(json);
    fc_json_time(json, "uploadDatetime", version->time_ms);
    fc_json_text(json, "contentType", version->media_type);
    fc_json_uint(json, "fileSize", version->size);
    fc_xfsc_published_by(json, &requested->participant);
    fc_xfsc_warnings(json, "The content of this version is no longer stored on this node.",
                     nullptr);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

/* Handles the "version" parameter of a request for an asset. Returns true if it is absent or names
 * the current version, which the caller then serves. Otherwise a response has been sent, or the
 * request is suspended until `again` runs. */
bool fc_xfsc_is_current(struct fc_http_call *call, fc_http_handler *again)
{
    struct fc_span text;
    struct requested_asset requested = {.found = false};
    uint64_t number = 0;
    bool current = false;
    if (!fc_http_query(call, "version", &text))
        return true;
    if (!fc_http_query_count(call, "version", UINT32_MAX, &number)) {
        fc_xfsc_refuse(call, 400, "client_error", "version must be a positive integer.");
    } else if (find_requested(call, again, &requested)) {
        current = number == requested.history.count;
        if (number > requested.history.count) {
            fc_xfsc_refuse(call, 404, "not_found_error",
                           "This asset has no such version: the current one is %u.",
                           requested.history.count);
        } else if (!current) {
            reply_past_version(call, &requested, number);
        }
    }
    requested_finish(&requested);
    return current;
}

/* -- lists ------------------------------------------------------------------------------------- */

/* The query parameters of a list. Pages count from 0. */
struct pagination {
    uint64_t page, size, version; /* `version` is 0 to list all versions */
};

static bool read_pagination(struct fc_http_call *call, struct pagination *page)
{
    struct fc_span text;
    *page = (struct pagination){.size = PAGE_SIZE_DEFAULT};
    if (fc_http_query_uint(call, "page", UINT32_MAX, &page->page) &&
        fc_http_query_count(call, "size", PAGE_SIZE_MAX, &page->size) &&
        (!fc_http_query(call, "version", &text) ||
         fc_http_query_count(call, "version", UINT32_MAX, &page->version))) {
        return true;
    }
    fc_xfsc_refuse(call, 400, "client_error",
                   "page must be a non-negative integer, size an integer from 1 to %d, and version "
                   "a positive integer.",
                   PAGE_SIZE_MAX);
    return false;
}

static bool is_on_page(const struct pagination *page, uint64_t index)
{
    return index / page->size == page->page;
}

/* The issuer is known only for the current version; earlier ones show the feed's signer. */
static void write_issuer(struct fc_json *json, const char *name,
                         const struct requested_asset *requested, bool current)
{
    struct fc_document document = {.key = nullptr};
    if (current && requested->asset.content.len > 0 &&
        fc_document_index(requested->asset.content, &document, nullptr, nullptr) == FC_OK &&
        document.issuer) {
        fc_json_text(json, name, document.issuer);
    } else {
        fc_json_span(json, name, requested->asset.publisher);
    }
    fc_document_finish(&document);
}

static void write_version(struct fc_json *json, const struct requested_asset *requested,
                          unsigned index)
{
    const struct fc_xfsc_version *version = &requested->history.versions[index];
    fc_json_object(json, nullptr);
    fc_json_uint(json, "version", requested->history.count - index);
    fc_json_time(json, "createdAt", version->time_ms);
    write_issuer(json, "createdBy", requested, index == 0);
    fc_json_text(json, "status", fc_xfsc_status_name(version->status));
    fc_json_bool(json, "isCurrent", index == 0);
    fc_json_end(json);
}

static void write_history_warnings(struct fc_json *json, const struct requested_asset *requested)
{
    const char *no_content = nullptr, *incomplete = nullptr;
    if (requested->history.count > 1)
        no_content = "This node does not store the content of earlier versions.";
    if (!requested->history.complete)
        incomplete =
            "Older versions may have existed: only the last 64 changes of a feed are kept.";
    fc_xfsc_warnings(json, no_content, incomplete);
}

/* GET /xfsc/assets/{id}/versions */
void fc_xfsc_versions(struct fc_http_call *call)
{
    struct requested_asset requested = {.found = false};
    struct pagination page;
    if (read_pagination(call, &page) && find_requested(call, fc_xfsc_versions, &requested)) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_span(json, "id", fc_http_param(call, "id"));
        fc_json_uint(json, "total", requested.history.count);
        fc_json_array(json, "versions");
        for (unsigned i = 0; i < requested.history.count; i++)
            if (is_on_page(&page, i))
                write_version(json, &requested, i);
        fc_json_end(json);
        write_history_warnings(json, &requested);
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
    requested_finish(&requested);
}

/* -- provenance -------------------------------------------------------------------------------- */

/* Writes "credentialContent": a string with a W3C PROV-O document, which says who published the
 * version, when, and which version it revises. Version N is named "<id>:vN". */
static void write_statement(struct fc_json *json, const struct requested_asset *requested,
                            struct fc_span id, unsigned index)
{
    const struct fc_xfsc_version *version = &requested->history.versions[index];
    struct fc_json *statement = fc_json_create();
    struct fc_buf text = {};
    char name[FC_KEY_BYTES_MAX + NUMBER_BYTES];
    int len = (int)(id.len < FC_KEY_BYTES_MAX ? id.len : FC_KEY_BYTES_MAX);
    unsigned number = requested->history.count - index;

    fc_json_object(statement, nullptr);
    fc_json_object(statement, "@context");
    fc_json_text(statement, "prov", "http://www.w3.org/ns/prov#");
    fc_json_end(statement);
    (void)snprintf(name, sizeof name, "%.*s:v%u", len, (const char *)id.data, number);
    fc_rdf_json_iri(statement, "@id", name);
    fc_json_object(statement, "prov:wasAttributedTo");
    fc_json_span(statement, "@id", fc_iri_strict(requested->asset.publisher, &text));
    fc_buf_clear(&text);
    fc_json_end(statement);
    fc_json_time(statement, "prov:generatedAtTime", version->time_ms);
    if (number > 1) {
        (void)snprintf(name, sizeof name, "%.*s:v%u", len, (const char *)id.data, number - 1);
        fc_json_object(statement, "prov:wasRevisionOf");
        fc_rdf_json_iri(statement, "@id", name);
        fc_json_end(statement);
    }
    fc_json_end(statement);

    if (fc_json_write(statement, &text) == FC_OK)
        fc_json_span(json, "credentialContent", fc_buf_span(&text));
    fc_json_destroy(statement);
    fc_buf_finish(&text);
}

static void write_provenance(struct fc_json *json, const struct requested_asset *requested,
                             struct fc_span id, unsigned index)
{
    const struct fc_xfsc_version *version = &requested->history.versions[index];
    char name[] =
        "urn:fedcat:head:0000000000000000000000000000000000000000000000000000000000000000";
    unsigned number = requested->history.count - index;
    bool first = number == 1 && requested->history.complete;
    fc_hex(version->head.b, 32, name + strlen(name) - 64); /* overwrites the zeros */

    fc_json_object(json, nullptr);
    fc_json_uint(json, "id", number);
    fc_json_span(json, "assetId", id);
    fc_json_uint(json, "assetVersion", number);
    fc_json_text(json, "credentialId", name);
    fc_json_span(json, "issuer", requested->asset.publisher);
    fc_json_time(json, "issuedAt", version->time_ms);
    fc_json_text(json, "provenanceType", first ? "CREATION" : "MODIFICATION");
    fc_json_text(json, "credentialFormat", "JSONLD");
    write_statement(json, requested, id, index);
    fc_json_bool(json, "verified", true); /* only signed heads are accepted */
    fc_json_end(json);
}

/* GET /xfsc/assets/{id}/provenance. The signed head that added a version stands in for its
 * provenance credential, so a version whose head is no longer stored is left out. */
void fc_xfsc_provenance(struct fc_http_call *call)
{
    struct requested_asset requested = {.found = false};
    struct pagination page;
    uint64_t total = 0;
    if (read_pagination(call, &page) && find_requested(call, fc_xfsc_provenance, &requested)) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_array(json, "items");
        for (unsigned i = 0; i < requested.history.count; i++) {
            bool known = !fc_hash_is_zero(&requested.history.versions[i].head);
            bool wanted = !page.version || page.version == requested.history.count - i;
            if (!known || !wanted)
                continue;
            if (is_on_page(&page, total))
                write_provenance(json, &requested, fc_http_param(call, "id"), i);
            total++;
        }
        fc_json_end(json);
        fc_json_uint(json, "totalCount", total);
        write_history_warnings(json, &requested);
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
    requested_finish(&requested);
}

/* -- revoking the current version -------------------------------------------------------------- */

static void reply_revoked(struct fc_http_call *call)
{
    struct requested_asset requested = {.found = false};
    if (find_requested(call, reply_revoked, &requested)) {
        struct fc_json *json = fc_json_create();
        write_version(json, &requested, 0);
        fc_http_reply_json(call, 200, json);
    }
    requested_finish(&requested);
}

static void on_revoked(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                       struct fc_span body)
{
    (void)body;
    if (code == FC_OK)
        reply_revoked(call);
    else
        fc_xfsc_refuse_answer(call, code, text);
}

static void revoke(struct fc_http_call *call, const struct requested_asset *requested,
                   const struct fc_hash *caller)
{
    char number[NUMBER_BYTES];
    struct fc_op op = {
        .kind = FC_OP_STATUS, .key = requested->asset.entry.key, .status = FC_STATUS_REVOKED};
    (void)snprintf(number, sizeof number, "%u", requested->history.count);
    if (!fc_hash_eq(&requested->participant, caller)) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "This asset is in another participant's feed.");
    } else if (!fc_span_eq(fc_http_param(call, "version"), fc_span_str(number))) {
        fc_xfsc_refuse(call, 409, "conflict_error", "Only the current version (%s) can be revoked.",
                       number);
    } else if (requested->asset.entry.status != FC_STATUS_ACTIVE) {
        fc_xfsc_refuse(call, 409, "conflict_error", "Only an active asset can be revoked.");
    } else {
        fc_interop_change(call, caller, &op, 1, on_revoked);
    }
}

/* POST /xfsc/assets/{id}/versions/{version}/revoke */
void fc_xfsc_revoke_version(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct requested_asset requested = {.found = false};
    struct fc_hash caller;
    if (replica && fc_xfsc_authorize(call, replica, &caller) &&
        find_requested(call, fc_xfsc_revoke_version, &requested)) {
        revoke(call, &requested, &caller);
    }
    requested_finish(&requested);
}
