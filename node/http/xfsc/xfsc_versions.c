/* XFSC version routes: an asset's versions and their signers. Only the current version's content is
 * stored. */
#include "node/http/xfsc/xfsc.h"

#include <stdio.h>
#include <string.h>

#include "node/http/interop/interop_publish.h"
#include "store/core/replica/news.h"
#include "store/core/replica/replica.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/write/write.h"

enum { PAGE_SIZE_DEFAULT = 20, PAGE_SIZE_MAX = 100, NUMBER_BYTES = 24 };

/* -- the requested asset ----------------------------------------------------------------------- */

/* Version history of an asset, reconstructed from the stored heads of its feed. If a change only
 * replaces one credential with another, the new one is the next version: this is how renewed
 * credentials, which often have new ids, are published. */

enum { FC_XFSC_VERSIONS_MAX = FC_HEADS_KEPT };

struct fc_xfsc_version {
    uint64_t time_ms; /* signed by the participant; 0: unknown */
    enum fc_status status;
    uint64_t size;
    char media_type[FC_MEDIA_TYPE_BYTES_MAX + 1];
    struct fc_hash head; /* the head that added it; zero: not stored */
};
struct fc_xfsc_history {
    struct fc_xfsc_version versions[FC_XFSC_VERSIONS_MAX]; /* the current one first */
    unsigned count;                                        /* at least 1 */
    bool whole;                                            /* there are no earlier versions */
};

struct reading {
    struct fc_xfsc_history *out;
    struct fc_hash key_hash; /* its key at that time */
    enum fc_status later;    /* status that a newer head gave the next version; 0: none */
    bool renewed;            /* the key is that of a replaced credential */
    bool gap;                /* a head's operations are not stored */
    fc_version first;        /* the oldest stored head */
};

static bool is_credential(struct fc_span media_type)
{
    static const char lead[] = "application/v";
    size_t len = sizeof lead - 1;
    return media_type.len > len && memcmp(media_type.data, lead, len) == 0 &&
           (media_type.data[len] == 'c' || media_type.data[len] == 'p');
}

static void add_version(struct reading *reading, const struct fc_record *record,
                        const struct fc_head *head, const struct fc_op *put)
{
    struct fc_xfsc_version *version = &reading->out->versions[reading->out->count++];
    *version = (struct fc_xfsc_version){.time_ms = head->time_ms,
                                        .status = reading->later ? reading->later : put->status,
                                        .size = put->size,
                                        .head = record->hash};
    (void)snprintf(version->media_type, sizeof version->media_type, "%.*s",
                   (int)put->media_type.len, (const char *)put->media_type.data);
    reading->later = 0;
}

/* Applies a head's operations on the asset. False: the asset was created there. */
static bool read_ops(struct reading *reading, const struct fc_record *record,
                     const struct fc_head *head, struct fc_ops *ops)
{
    struct fc_op op, other = {.kind = 0};
    bool alone = ops->count == 2, put = false;
    while (fc_ops_next(ops, &op)) {
        if (!fc_hash_eq(&op.key_hash, &reading->key_hash)) {
            other = op;
        } else if (op.kind == FC_OP_DELETE ||
                   (op.kind == FC_OP_PUT && reading->renewed && !is_credential(op.media_type))) {
            return false;
        } else if (op.kind == FC_OP_PUT) {
            add_version(reading, record, head, &op);
            put = is_credential(op.media_type);
        } else if (!reading->later) {
            reading->later = op.status;
        }
    }
    if (put && alone && other.kind == FC_OP_DELETE) {
        reading->key_hash = other.key_hash;
        reading->renewed = true;
    }
    return true;
}

static enum fc_err read_head(void *ctx, struct fc_span head_record, struct fc_span ops_bytes)
{
    struct reading *reading = ctx;
    struct fc_record record;
    struct fc_head head;
    struct fc_ops ops;
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK)
        return FC_E_CORRUPT;
    reading->first = head.version;
    if (!ops_bytes.data || fc_ops_init(&ops, ops_bytes) != FC_OK) {
        reading->gap = true;
        return FC_OK;
    }
    if (!read_ops(reading, &record, &head, &ops)) {
        reading->out->whole = !reading->gap;
        return FC_E_CLOSED;
    }
    return reading->out->count == FC_XFSC_VERSIONS_MAX ? FC_E_CLOSED : FC_OK;
}

/* Store errors. */
static enum fc_err xfsc_history(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_entry *entry, struct fc_xfsc_history *out)
{
    struct reading reading = {.out = out, .key_hash = entry->key_hash};
    struct fc_news news = {.time_ms = 0};
    *out = (struct fc_xfsc_history){.count = 0};
    enum fc_err err = fc_replica_history(replica, participant, 0, read_head, &reading);
    if (err != FC_OK && err != FC_E_CLOSED)
        return err;
    if (err == FC_OK && !reading.gap && reading.first == fc_version_make(1, 1))
        out->whole = true;
    if (out->count == 0) { /* older than all stored heads */
        (void)!fc_replica_news_arrival(replica, participant, entry->version, &news);
        out->versions[out->count++] = (struct fc_xfsc_version){.time_ms = news.time_ms};
    }
    out->versions[0].status = entry->status;
    return FC_OK;
}

struct meant {
    struct fc_replica *replica;
    struct fc_hash participant;
    struct fc_buf hold, key;
    struct fc_xfsc_asset asset;
    struct fc_xfsc_history history;
    bool found;
};

static void meant_finish(struct meant *meant)
{
    fc_buf_finish(&meant->hold);
    fc_buf_finish(&meant->key);
}

static enum fc_err take_first(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct meant *meant = ctx;
    enum fc_err err =
        fc_xfsc_asset_load(meant->replica, participant, entry, true, &meant->hold, &meant->asset);
    if (err == FC_OK)
        err = xfsc_history(meant->replica, participant, entry, &meant->history);
    fc_buf_append(&meant->key, entry->key.data, entry->key.len);
    err = err == FC_OK ? fc_buf_check(&meant->key) : err;
    meant->asset.entry.key = fc_buf_span(&meant->key);
    meant->participant = *participant;
    meant->found = err == FC_OK;
    return err == FC_OK ? FC_E_BOUND : err; /* one is enough */
}

/* The caller must finish `meant` in any case. False: the request is waiting or was refused. */
static bool find_meant(struct fc_http_call *call, fc_http_handler *again, struct meant *meant)
{
    struct fc_xfsc_found found;
    *meant = (struct meant){.replica = fc_http_replica(call)};
    if (!meant->replica || !fc_xfsc_find(call, meant->replica, again, take_first, meant, &found))
        return false;
    if (!meant->found)
        fc_xfsc_refuse(call, 404, "not_found_error", "No feed has an asset with this id.");
    return meant->found;
}

/* Responds with the metadata of a version whose content is no longer stored. */
static void reply_past(struct fc_http_call *call, const struct meant *meant, uint64_t number)
{
    const struct fc_xfsc_version *version = &meant->history.versions[meant->history.count - number];
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_span(json, "id", fc_http_param(call, "id"));
    fc_json_text(json, "status", fc_xfsc_status_name(version->status));
    fc_json_span(json, "issuer", meant->asset.publisher);
    fc_json_array(json, "validatorDids");
    fc_json_end(json);
    fc_json_time(json, "uploadDatetime", version->time_ms);
    fc_json_text(json, "contentType", version->media_type);
    fc_json_uint(json, "fileSize", version->size);
    fc_xfsc_published_by(json, &meant->participant);
    fc_xfsc_warnings(json, "The content of this version is no longer stored on this node.", NULL);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

bool fc_xfsc_is_current(struct fc_http_call *call, fc_http_handler *again)
{
    struct fc_span text;
    struct meant meant = {.found = false};
    uint64_t number = 0;
    bool current = false;
    if (!fc_http_query(call, "version", &text))
        return true;
    if (!fc_http_query_count(call, "version", UINT32_MAX, &number)) {
        fc_xfsc_refuse(call, 400, "client_error", "version must be a positive integer.");
    } else if (find_meant(call, again, &meant)) {
        current = number == meant.history.count;
        if (number > meant.history.count) {
            fc_xfsc_refuse(call, 404, "not_found_error",
                           "This asset has no such version: the current one is %u.",
                           meant.history.count);
        } else if (!current) {
            reply_past(call, &meant, number);
        }
    }
    meant_finish(&meant);
    return current;
}

/* -- lists ------------------------------------------------------------------------------------- */

struct page {
    uint64_t page, size, version; /* version 0: all versions */
};

static bool read_page(struct fc_http_call *call, struct page *page)
{
    struct fc_span text;
    *page = (struct page){.size = PAGE_SIZE_DEFAULT};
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

static bool is_on(const struct page *page, uint64_t at)
{
    return at / page->size == page->page;
}

/* The issuer is known only for the current version; earlier ones show the feed's signer. */
static void write_issuer(struct fc_json *json, const char *name, const struct meant *meant,
                         bool current)
{
    struct fc_document document = {.key = NULL};
    if (current && meant->asset.content.len > 0 &&
        fc_document_index(meant->asset.content, &document, NULL, NULL) == FC_OK &&
        document.issuer) {
        fc_json_text(json, name, document.issuer);
    } else {
        fc_json_span(json, name, meant->asset.publisher);
    }
    fc_document_finish(&document);
}

static void write_version(struct fc_json *json, const struct meant *meant, unsigned at)
{
    const struct fc_xfsc_version *version = &meant->history.versions[at];
    fc_json_object(json, NULL);
    fc_json_uint(json, "version", meant->history.count - at);
    fc_json_time(json, "createdAt", version->time_ms);
    write_issuer(json, "createdBy", meant, at == 0);
    fc_json_text(json, "status", fc_xfsc_status_name(version->status));
    fc_json_bool(json, "isCurrent", at == 0);
    fc_json_end(json);
}

static void write_limits(struct fc_json *json, const struct meant *meant)
{
    fc_xfsc_warnings(
        json,
        meant->history.count > 1 ? "This node does not store the content of earlier versions."
                                 : NULL,
        meant->history.whole
            ? NULL
            : "Older versions may have existed: only the last 64 changes of a feed are kept.");
}

void fc_xfsc_versions(struct fc_http_call *call)
{
    struct meant meant = {.found = false};
    struct page page;
    if (read_page(call, &page) && find_meant(call, fc_xfsc_versions, &meant)) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_span(json, "id", fc_http_param(call, "id"));
        fc_json_uint(json, "total", meant.history.count);
        fc_json_array(json, "versions");
        for (unsigned i = 0; i < meant.history.count; i++)
            if (is_on(&page, i))
                write_version(json, &meant, i);
        fc_json_end(json);
        write_limits(json, &meant);
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
    meant_finish(&meant);
}

/* -- provenance -------------------------------------------------------------------------------- */

/* Writes the W3C PROV-O statement that a signed head implies. */
static void write_statement(struct fc_json *json, const struct meant *meant, struct fc_span id,
                            unsigned at)
{
    const struct fc_xfsc_version *version = &meant->history.versions[at];
    struct fc_json *statement = fc_json_create();
    struct fc_buf text = {0};
    char name[FC_KEY_BYTES_MAX + NUMBER_BYTES];
    int len = (int)(id.len < FC_KEY_BYTES_MAX ? id.len : FC_KEY_BYTES_MAX);
    unsigned number = meant->history.count - at;
    fc_json_object(statement, NULL);
    fc_json_object(statement, "@context");
    fc_json_text(statement, "prov", "http://www.w3.org/ns/prov#");
    fc_json_end(statement);
    (void)snprintf(name, sizeof name, "%.*s:v%u", len, (const char *)id.data, number);
    fc_rdf_json_iri(statement, "@id", name);
    fc_json_object(statement, "prov:wasAttributedTo");
    fc_json_span(statement, "@id", fc_iri_strict(meant->asset.publisher, &text));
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

static void write_provenance(struct fc_json *json, const struct meant *meant, struct fc_span id,
                             unsigned at)
{
    const struct fc_xfsc_version *version = &meant->history.versions[at];
    char name[] =
        "urn:fedcat:head:0000000000000000000000000000000000000000000000000000000000000000";
    unsigned number = meant->history.count - at;
    bool first = number == 1 && meant->history.whole;
    fc_hex(version->head.b, 32, name + strlen(name) - 64);
    fc_json_object(json, NULL);
    fc_json_uint(json, "id", number);
    fc_json_span(json, "assetId", id);
    fc_json_uint(json, "assetVersion", number);
    fc_json_text(json, "credentialId", name);
    fc_json_span(json, "issuer", meant->asset.publisher);
    fc_json_time(json, "issuedAt", version->time_ms);
    fc_json_text(json, "provenanceType", first ? "CREATION" : "MODIFICATION");
    fc_json_text(json, "credentialFormat", "JSONLD");
    write_statement(json, meant, id, at);
    fc_json_bool(json, "verified", true); /* only signed heads are accepted */
    fc_json_end(json);
}

void fc_xfsc_provenance(struct fc_http_call *call)
{
    struct meant meant = {.found = false};
    struct page page;
    uint64_t total = 0;
    if (read_page(call, &page) && find_meant(call, fc_xfsc_provenance, &meant)) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_array(json, "items");
        for (unsigned i = 0; i < meant.history.count; i++) {
            bool known = !fc_hash_is_zero(&meant.history.versions[i].head);
            bool wanted = !page.version || page.version == meant.history.count - i;
            if (known && wanted && is_on(&page, total++))
                write_provenance(json, &meant, fc_http_param(call, "id"), i);
        }
        fc_json_end(json);
        fc_json_uint(json, "totalCount", total);
        write_limits(json, &meant);
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
    meant_finish(&meant);
}

/* -- revoking the current version -------------------------------------------------------------- */

static void reply_revoked(struct fc_http_call *call)
{
    struct meant meant = {.found = false};
    if (find_meant(call, reply_revoked, &meant)) {
        struct fc_json *json = fc_json_create();
        write_version(json, &meant, 0);
        fc_http_reply_json(call, 200, json);
    }
    meant_finish(&meant);
}

static void revoked(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                    struct fc_span body)
{
    (void)body;
    if (code == FC_OK)
        reply_revoked(call);
    else
        fc_xfsc_refuse_answer(call, code, text);
}

static void revoke(struct fc_http_call *call, const struct meant *meant,
                   const struct fc_hash *caller)
{
    char number[NUMBER_BYTES];
    struct fc_op op = {
        .kind = FC_OP_STATUS, .key = meant->asset.entry.key, .status = FC_STATUS_REVOKED};
    (void)snprintf(number, sizeof number, "%u", meant->history.count);
    if (!fc_hash_eq(&meant->participant, caller)) {
        fc_xfsc_refuse(call, 403, "forbidden_error",
                       "This asset is in another participant's feed.");
    } else if (!fc_span_eq(fc_http_param(call, "version"), fc_span_str(number))) {
        fc_xfsc_refuse(call, 409, "conflict_error", "Only the current version (%s) can be revoked.",
                       number);
    } else if (meant->asset.entry.status != FC_STATUS_ACTIVE) {
        fc_xfsc_refuse(call, 409, "conflict_error", "Only an active asset can be revoked.");
    } else {
        fc_interop_change(call, caller, &op, 1, revoked);
    }
}

void fc_xfsc_revoke_version(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct meant meant = {.found = false};
    struct fc_hash caller;
    if (replica && fc_xfsc_authorize(call, replica, &caller) &&
        find_meant(call, fc_xfsc_revoke_version, &meant)) {
        revoke(call, &meant, &caller);
    }
    meant_finish(&meant);
}
