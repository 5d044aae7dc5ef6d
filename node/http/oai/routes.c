/* OAI-PMH 2.0 data provider at /oai. Lists are read from the changelog, where a change moves its
 * key to the end and nothing else moves. A position in it therefore stays valid, and a datestamp is
 * when this node logged the change, however long ago it was signed. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/http/i18n/markup.h"
#include "node/http/interop/interop.h"
#include "node/http/oai/record.h"
#include "node/http/server/branding.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"
#include "store/derived/changelog/query.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"

enum {
    PAGE_RECORDS = 100,
    PAGE_ITEMS = 500,                /* headers or sets */
    PAGE_BYTES = 1024 * 1024,        /* a page ends with the record that passes this */
    PAGE_CONTENT_BYTES = 512 * 1024, /* likewise, of the documents that were converted */
    COUNTED_ITEMS = 20000,           /* the size of a longer list is estimated */
    INDEX_WAIT_MS = 10 * 1000,       /* then records go out without the agents not yet indexed */
    FORM_BYTES = 16 * 1024,
};

struct response {
    struct fc_pmh_request request;
    char base[FC_HTTP_BASE_BYTES];
    struct fc_activity_summary log;
    uint64_t date_ms;
    struct fc_buf body;             /* the content of the verb's element */
    uint64_t items;                 /* in it */
    uint64_t content_bytes;         /* of their documents */
    bool more;                      /* the list has another page */
    struct fc_pmh_records *records; /* during a time slice */
    uint64_t slice_end_us;
};

static void response_destroy(void *kept)
{
    struct response *r = kept;
    fc_pmh_request_finish(&r->request);
    fc_buf_finish(&r->body);
    free(r);
}

static void identify(struct fc_http_call *call, struct response *r)
{
    char earliest[FC_DATE_TEXT_BYTES];
    const char *email = fc_site_config(call)->admin_email;
    struct fc_span name = fc_site_name(call);
    fc_time_text((int64_t)((r->log.first_us ? r->log.first_us / 1000 : r->date_ms) / 1000),
                 earliest);
    fc_markup(&r->body, NULL,
              "<repositoryName>%.*s</repositoryName>\n<baseURL>%s/oai</baseURL>\n"
              "<protocolVersion>2.0</protocolVersion>\n",
              (int)name.len, (const char *)name.data, r->base);
    if (!email) /* the protocol requires an address */
        fc_markup(&r->body, NULL, "<!-- The operator has not set http.admin_email. -->\n");
    fc_markup(&r->body, NULL,
              "<adminEmail>%s</adminEmail>\n<earliestDatestamp>%s</earliestDatestamp>\n"
              "<deletedRecord>transient</deletedRecord>\n"
              "<granularity>YYYY-MM-DDThh:mm:ssZ</granularity>\n<compression>gzip</compression>\n",
              email ? email : "nobody@example.invalid", earliest);
}

static void put_format(struct response *r, const char *prefix, const char *schema, const char *ns)
{
    fc_markup(&r->body, NULL,
              "<metadataFormat><metadataPrefix>%s</metadataPrefix><schema>%s</schema>"
              "<metadataNamespace>%s</metadataNamespace></metadataFormat>\n",
              prefix, schema, ns);
}

/* Section 3.5: the last of several pages has an empty token. The size is always given, because
 * piveau's importer requires it, and is never so small that a client could stop early. */
static void put_token(struct response *r)
{
    struct fc_pmh_list next = r->request.list;
    char token[FC_PMH_TOKEN_BYTES] = "", size[24], cursor[24];
    if (!r->more && !r->request.arguments[FC_PMH_TOKEN])
        return;
    snprintf(cursor, sizeof cursor, "%" PRIu64, next.cursor);
    next.cursor += r->items;
    if (!r->more || next.size <= next.cursor)
        next.size = next.cursor + r->more;
    snprintf(size, sizeof size, "%" PRIu64, next.size);
    fc_markup(&r->body, NULL,
              "<resumptionToken completeListSize=\"%s\" cursor=\"%s\">%s</resumptionToken>\n", size,
              cursor, r->more ? fc_pmh_token(r->request.verb, &next, token) : "");
}

static void fail_without_sets(struct response *r)
{
    fc_pmh_request_fail(&r->request, "noSetHierarchy",
                        "There are no sets, because this node knows no participant yet.");
}

static void list_sets(struct response *r)
{
    struct fc_pmh_list *list = &r->request.list;
    const struct fc_ledger *ledger = fc_replica_ledger(r->records->replica);
    list->size = fc_ledger_participant_count(ledger);
    for (size_t i = 0; i < list->size && !r->more; i++) {
        struct fc_participant who;
        fc_ledger_participant_at(ledger, i, &who);
        const struct fc_certificate *certificate = &who.certificate->certificate;
        if (list->has_set && fc_hash_cmp(&certificate->participant, &list->set) <= 0)
            continue;
        r->more = r->items == PAGE_ITEMS;
        if (r->more)
            break;
        r->items++;
        list->has_set = true;
        list->set = certificate->participant;
        fc_markup(&r->body, NULL, "<set><setSpec>%s</setSpec><setName>%.*s</setName></set>\n",
                  fc_hex_of(&list->set), (int)certificate->name.len,
                  (const char *)certificate->name.data);
    }
    if (r->items == 0 && list->has_set)
        fc_pmh_request_fail(&r->request, "badResumptionToken",
                            "The list of sets has changed. Start it again.");
    else if (r->items == 0)
        fail_without_sets(r);
    put_token(r);
}

/* FC_E_AGAIN: the index of agents needs another time slice first. */
static enum fc_err put_record(struct response *r, const struct fc_activity *activity)
{
    size_t start = r->body.len;
    enum fc_err err = fc_pmh_write_record(r->records, activity, r->request.list.format, &r->body);
    if (err == FC_OK && r->records->others.behind && r->records->patient)
        err = FC_E_AGAIN;
    if (err != FC_OK)
        r->body.len = start;
    return err;
}

/* FC_E_BOUND: the page is full. */
static enum fc_err put_item(void *ctx, const struct fc_activity *activity)
{
    struct response *r = ctx;
    bool headers = r->request.verb == FC_PMH_LIST_IDENTIFIERS;
    size_t start = r->body.len;
    if (r->items >= (headers ? PAGE_ITEMS : PAGE_RECORDS) || start >= PAGE_BYTES ||
        r->content_bytes >= PAGE_CONTENT_BYTES) {
        /* The next page must not be empty: check that this item can be listed. */
        enum fc_err err = fc_pmh_write_header(r->records, activity, &r->body);
        r->body.len = start;
        r->more = err == FC_OK;
        return r->more ? FC_E_BOUND : err == FC_E_MISSING ? FC_OK : err;
    }
    enum fc_err err =
        headers ? fc_pmh_write_header(r->records, activity, &r->body) : put_record(r, activity);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    const struct fc_span content = fc_buf_span(&r->records->content);
    if (err == FC_OK && content.len > 0) /* a dataset with parts fills a page */
        r->content_bytes += fc_part_has(activity->key, content) ? PAGE_CONTENT_BYTES : content.len;
    r->items += err == FC_OK;
    r->request.list.after_us = activity->time_us;
    return fc_clock_mono_us() >= r->slice_end_us ? FC_E_AGAIN : FC_OK;
}

static enum fc_err add_feed(void *ctx, const struct fc_feed *feed)
{
    struct fc_pmh_list *list = ctx;
    if (!list->has_set || fc_hash_eq(&list->set, &feed->participant))
        list->size += feed->entries;
    return FC_OK;
}

/* Counts what follows the first page. If that is too much, it takes an upper bound. */
static enum fc_err estimate_size(struct response *r, struct fc_activity_selection rest)
{
    struct fc_pmh_list *list = &r->request.list;
    uint64_t count;
    rest.from_us = list->after_us + 1;
    enum fc_err err = fc_activity_count(r->records->replica, &rest, COUNTED_ITEMS, &count);
    list->size = count < COUNTED_ITEMS ? r->items + count : r->log.deletions;
    return err == FC_OK && count == COUNTED_ITEMS
               ? fc_replica_feeds(r->records->replica, add_feed, list)
               : err;
}

static enum fc_err list_records(struct response *r)
{
    const struct fc_pmh_list *list = &r->request.list;
    struct fc_replica *replica = r->records->replica;
    struct fc_activity_selection selection = {list->from_s * 1000000, list->to_s * 1000000,
                                              list->has_set ? &list->set : NULL};
    if (list->after_us >= selection.from_us)
        selection.from_us = list->after_us + 1;
    enum fc_err err = fc_activity_select(replica, &selection, put_item, r);
    if (r->more)
        err = r->request.arguments[FC_PMH_TOKEN] ? FC_OK : estimate_size(r, selection);
    if (err != FC_OK)
        return err;
    if (list->has_set && fc_ledger_participant_count(fc_replica_ledger(replica)) == 0)
        fail_without_sets(r);
    if (r->items == 0)
        fc_pmh_request_fail(&r->request, "noRecordsMatch", "No records match the request.");
    put_token(r);
    return FC_OK;
}

/* Looks up the identifier, if one is given. GetRecord also writes the record. */
static enum fc_err find_item(struct response *r)
{
    const char *identifier = r->request.arguments[FC_PMH_IDENTIFIER];
    struct fc_activity activity;
    struct fc_buf hold = {0};
    if (!identifier)
        return FC_OK;
    struct fc_hash key_hash = fc_pmh_identifier_hash(identifier);
    enum fc_err err = fc_activity_find(r->records->replica, &key_hash, &hold, &activity);
    if (err == FC_E_MISSING) {
        fc_pmh_request_fail(&r->request, "idDoesNotExist", "No entry has this identifier.");
        err = FC_OK;
    } else if (err == FC_OK && r->request.verb == FC_PMH_GET_RECORD) {
        err = put_record(r, &activity);
    }
    fc_buf_finish(&hold);
    return err;
}

static enum fc_err run_verb(struct fc_http_call *call, struct response *r)
{
    switch (r->request.verb) {
    case FC_PMH_IDENTIFY:
        identify(call, r);
        return FC_OK;
    case FC_PMH_LIST_FORMATS:
        put_format(r, "oai_dc", FC_PMH_DC_SCHEMA, FC_PMH_DC_NAMESPACE);
        put_format(r, "dcat_ap", "http://www.openarchives.org/OAI/2.0/rdf.xsd", FC_RDF_NS);
        return find_item(r);
    case FC_PMH_GET_RECORD:
        return find_item(r);
    case FC_PMH_LIST_SETS:
        list_sets(r);
        return FC_OK;
    case FC_PMH_LIST_IDENTIFIERS:
    case FC_PMH_LIST_RECORDS:
        return list_records(r);
    }
    return FC_OK;
}

/* The protocol's errors are sent with status 200. */
static void reply(struct fc_http_call *call, const struct response *r)
{
    const struct fc_pmh_request *request = &r->request;
    struct fc_buf out = {0};
    char date[FC_DATE_TEXT_BYTES];
    fc_markup(&out, NULL,
              "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
              "<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\" " FC_PMH_XSI
              " xsi:schemaLocation=\"http://www.openarchives.org/OAI/2.0/ "
              "http://www.openarchives.org/OAI/2.0/OAI-PMH.xsd\">\n"
              "<responseDate>%s</responseDate>\n<request",
              fc_date_text(r->date_ms, date));
    fc_pmh_request_echo(request, &out);
    fc_markup(&out, NULL, ">%s/oai</request>\n", r->base);
    if (request->error) {
        fc_markup(&out, NULL, "<error code=\"%s\">%s</error>\n", request->error, request->message);
    } else {
        fc_markup(&out, NULL, "<%s>\n", request->arguments[FC_PMH_VERB]);
        fc_buf_append(&out, r->body.data, r->body.len);
        fc_markup(&out, NULL, "</%s>\n", request->arguments[FC_PMH_VERB]);
    }
    fc_markup(&out, NULL, "</OAI-PMH>\n");
    fc_http_reply(call, 200, "text/xml; charset=utf-8", &out);
}

static void run_slice(struct fc_http_call *call)
{
    struct response *r = fc_http_kept(call);
    struct fc_interop *interop = fc_http_interop(call);
    bool patient = fc_clock_wall_ms() < fc_http_now_ms(call) + INDEX_WAIT_MS;
    struct fc_pmh_records records = {.replica = fc_http_replica(call),
                                     .base = r->base,
                                     .contexts = fc_interop_contexts(interop),
                                     .patient = patient};
    if (!records.replica)
        return;
    r->records = &records;
    r->slice_end_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    enum fc_err err = r->request.error ? FC_OK : run_verb(call, r);
    r->records = NULL;
    bool behind = records.others.behind;
    fc_pmh_records_finish(&records);
    if (err == FC_OK)
        err = fc_buf_check(&r->body);
    if (err == FC_OK) {
        reply(call, r);
    } else if (err == FC_E_AGAIN && !fc_http_stopping(call)) {
        if (!behind || !fc_asset_index_waits(call, records.replica, INDEX_WAIT_MS, run_slice))
            fc_http_pause(call, run_slice);
    } else if (err == FC_E_GAP || err == FC_E_MISSING) {
        fc_http_set(call, "Retry-After", "10");
        fc_http_fail(call, 503, "AGAIN", "%s. Try again in a few seconds.",
                     err == FC_E_GAP ? "The index of sets is still being built"
                                     : "The entry's content has not arrived at this node yet");
    } else {
        fc_http_fail_err(call, err, "the catalogue cannot be read");
    }
}

/* Harvesters pass responseDate as `from` the next time, so no change that this response cannot see
 * may get an earlier datestamp. A batch of the changelog is stamped before it is committed; if one
 * overlaps this request, the only safe date is that of the last visible change. */
static uint64_t response_date_ms(struct fc_http_call *call, const struct fc_activity_summary *log)
{
    uint64_t now_ms = fc_http_now_ms(call), last_ms = log->last_us / 1000;
    bool overlaps = fc_interop_log_busy_until(fc_http_interop(call)) >= now_ms;
    return overlaps && last_ms < now_ms ? last_ms : now_ms;
}

static void serve(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    struct response *r = calloc(1, sizeof *r);
    enum fc_err err = r ? FC_OK : FC_E_NOMEM;
    if (r) {
        fc_http_keep(call, r, response_destroy);
        err = fc_pmh_request_parse(&r->request, fc_http_query_string(call), fc_http_body(call));
    }
    if (err == FC_OK)
        err = fc_activity_summarise(replica, &r->log);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the catalogue cannot be read");
        return;
    }
    fc_http_base(call, r->base);
    r->date_ms = response_date_ms(call, &r->log);
    run_slice(call);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/oai", serve, 0, FC_HTTP_READER},
    {FC_HTTP_POST, "/oai", serve, FORM_BYTES, FC_HTTP_READER | FC_HTTP_NO_CHANGE},
};
const struct fc_http_group fc_pmh_group = {
    .name = "oai", .routes = routes, .count = sizeof routes / sizeof routes[0], .harvested = true};
