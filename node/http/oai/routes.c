/* OAI-PMH 2.0 data provider at /oai. An OAI record is an entry, and a set is a participant.
 *
 * Lists are read from the changelog, which has one "activity" for each key: its last creation,
 * update or deletion. A change moves its key to the end, and nothing else moves. A position in the
 * changelog therefore stays valid, and a datestamp is when this node logged the change, however
 * long ago it was signed. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/http/interop/interop.h"
#include "node/http/oai/dublin_core.h"
#include "node/http/oai/record.h"
#include "node/http/page/markup.h"
#include "node/http/server/site_branding.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"
#include "store/derived/changelog/activity_query.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"

enum {
    PAGE_RECORDS = 100,
    PAGE_ITEMS = 500,                /* headers or sets */
    PAGE_BYTES = 1024 * 1024,        /* a page ends with the record that passes this */
    PAGE_CONTENT_BYTES = 512 * 1024, /* a page also ends after converting this much of documents */
    COUNTED_ITEMS = 20000,           /* the size of a longer list is estimated */
    /* How long a request waits for the search index to be rebuilt; see put_record. */
    INDEX_WAIT_MS = 10 * 1000,
    FORM_BYTES = 16 * 1024, /* the largest body of a POST request */
};

/* The response being built. It lives as long as the request. */
struct response {
    struct fc_pmh_request request;
    char base[FC_HTTP_BASE_BYTES];
    /* the changelog's first and last times, and its number of deletions */
    struct fc_activity_summary log;
    uint64_t date_ms;       /* the responseDate */
    struct fc_buf body;     /* the content of the verb's element */
    uint64_t items;         /* records, headers or sets in `body` */
    uint64_t content_bytes; /* the size of the documents behind them */
    bool more;              /* the list has another page */
    /* A long response is built in several time slices, between which other requests run. `records`
     * writes records from the current slice's snapshot of the replica, and is NULL between
     * slices. */
    struct fc_pmh_records *records;
    uint64_t slice_end_us; /* on the monotonic clock */
};

static void response_destroy(void *kept)
{
    struct response *response = kept;
    fc_pmh_request_finish(&response->request);
    fc_buf_finish(&response->body);
    free(response);
}

static void identify(struct fc_http_call *call, struct response *response)
{
    char earliest[FC_DATE_TEXT_BYTES];
    const char *email = fc_site_config(call)->admin_email;
    struct fc_span name = fc_site_name(call);
    uint64_t earliest_ms =
        response->log.first_us ? response->log.first_us / 1000 : response->date_ms;
    fc_time_text((int64_t)(earliest_ms / 1000), earliest);
    fc_markup(&response->body, nullptr,
              "<repositoryName>%.*s</repositoryName>\n<baseURL>%s/oai</baseURL>\n"
              "<protocolVersion>2.0</protocolVersion>\n",
              (int)name.len, (const char *)name.data, response->base);
    if (!email) /* the protocol requires an address */
        fc_markup(&response->body, nullptr,
                  "<!-- The operator has not set http.admin_email. -->\n");
    fc_markup(&response->body, nullptr,
              "<adminEmail>%s</adminEmail>\n<earliestDatestamp>%s</earliestDatestamp>\n"
              "<deletedRecord>transient</deletedRecord>\n"
              "<granularity>YYYY-MM-DDThh:mm:ssZ</granularity>\n<compression>gzip</compression>\n",
              email ? email : "nobody@example.invalid", earliest);
}

static void put_format(struct response *response, const char *prefix, const char *schema,
                       const char *ns)
{
    fc_markup(&response->body, nullptr,
              "<metadataFormat><metadataPrefix>%s</metadataPrefix><schema>%s</schema>"
              "<metadataNamespace>%s</metadataNamespace></metadataFormat>\n",
              prefix, schema, ns);
}

/* Appends the resumption token, unless the whole list fits on one page. The last of several pages
 * has an empty token (section 3.5). The list's size is always given, because the importer of the
 * piveau portal software requires it. While pages remain, the size is kept above the number of
 * items sent, so that no client stops early. */
static void put_token(struct response *response)
{
    struct fc_pmh_list next = response->request.list;
    char token[FC_PMH_TOKEN_BYTES] = "", size[24], cursor[24];
    if (!response->more && !response->request.arguments[FC_PMH_TOKEN])
        return;
    snprintf(cursor, sizeof cursor, "%" PRIu64, next.cursor);
    next.cursor += response->items;
    if (!response->more)
        next.size = next.cursor;
    else if (next.size <= next.cursor)
        next.size = next.cursor + 1;
    snprintf(size, sizeof size, "%" PRIu64, next.size);
    fc_markup(&response->body, nullptr,
              "<resumptionToken completeListSize=\"%s\" cursor=\"%s\">%s</resumptionToken>\n", size,
              cursor,
              response->more ? fc_pmh_token_write(response->request.verb, &next, token) : "");
}

static void fail_without_sets(struct response *response)
{
    fc_pmh_request_fail(&response->request, "noSetHierarchy",
                        "There are no sets, because this node knows no participant yet.");
}

static void list_sets(struct response *response)
{
    struct fc_pmh_list *list = &response->request.list;
    const struct fc_ledger *ledger = fc_replica_ledger(response->records->replica);
    list->size = fc_ledger_participant_count(ledger);
    for (size_t i = 0; i < list->size && !response->more; i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        const struct fc_certificate *certificate = &participant.certificate->certificate;
        /* In ListSets, `set` is the position: the last participant that was listed. */
        if (list->has_set && fc_hash_cmp(&certificate->participant, &list->set) <= 0)
            continue;
        response->more = response->items == PAGE_ITEMS;
        if (response->more)
            break;
        response->items++;
        list->has_set = true;
        list->set = certificate->participant;
        fc_markup(&response->body, nullptr,
                  "<set><setSpec>%s</setSpec><setName>%.*s</setName></set>\n",
                  fc_hex_of(&list->set), (int)certificate->name.len,
                  (const char *)certificate->name.data);
    }

    if (response->items == 0 && list->has_set)
        fc_pmh_request_fail(&response->request, "badResumptionToken",
                            "The list of sets has changed. Start it again.");
    else if (response->items == 0)
        fail_without_sets(response);
    put_token(response);
}

/* Appends a record, or nothing on an error. A record includes its agents, such as the publisher,
 * which are found through the search index. Returns FC_E_AGAIN to wait if they were missed because
 * the index is being rebuilt (`others.behind`). */
static enum fc_err put_record(struct response *response, const struct fc_activity *activity)
{
    size_t start = response->body.len;
    enum fc_err err = fc_pmh_write_record(response->records, activity,
                                          response->request.list.format, &response->body);
    if (err == FC_OK && response->records->others.behind && response->records->waits_for_index)
        err = FC_E_AGAIN;
    if (err != FC_OK)
        response->body.len = start;
    return err;
}

/* Appends the next item of a list, or skips it if its content has not arrived (FC_E_MISSING). Stops
 * the iteration with FC_E_BOUND when the page is full, and with FC_E_AGAIN to continue in another
 * time slice. */
static enum fc_err put_item(void *ctx, const struct fc_activity *activity)
{
    struct response *response = ctx;
    bool headers_only = response->request.verb == FC_PMH_LIST_IDENTIFIERS;
    size_t start = response->body.len;
    if (response->items >= (headers_only ? PAGE_ITEMS : PAGE_RECORDS) || start >= PAGE_BYTES ||
        response->content_bytes >= PAGE_CONTENT_BYTES) {
        /* The page is full. Announce another page only if this item can be listed, because that
         * page must not be empty. To find out, write the item's header and discard it again. */
        enum fc_err err = fc_pmh_write_header(response->records, activity, &response->body);
        response->body.len = start;
        response->more = err == FC_OK;
        if (response->more)
            return FC_E_BOUND;
        return err == FC_E_MISSING ? FC_OK : err;
    }

    enum fc_err err;
    if (headers_only)
        err = fc_pmh_write_header(response->records, activity, &response->body);
    else
        err = put_record(response, activity);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;

    const struct fc_span content = fc_buf_span(&response->records->content);
    /* A large dataset that is stored as several entries fills a page. */
    if (err == FC_OK && content.len > 0)
        response->content_bytes +=
            fc_part_has(activity->key, content) ? PAGE_CONTENT_BYTES : content.len;
    if (err == FC_OK)
        response->items++;
    response->request.list.after_us = activity->time_us;
    return fc_clock_mono_us() >= response->slice_end_us ? FC_E_AGAIN : FC_OK;
}

static enum fc_err add_feed_size(void *ctx, const struct fc_feed *feed)
{
    struct fc_pmh_list *list = ctx;
    if (!list->has_set || fc_hash_eq(&list->set, &feed->participant))
        list->size += feed->entries;
    return FC_OK;
}

/* Sets the size of the whole list once its first page is written, by counting the remaining items.
 * The count stops at COUNTED_ITEMS. An upper bound is then used instead: the number of logged
 * deletions, plus the entries of all selected feeds. */
static enum fc_err estimate_size(struct response *response, struct fc_activity_selection rest)
{
    struct fc_pmh_list *list = &response->request.list;
    uint64_t count;
    rest.from_us = list->after_us + 1;
    enum fc_err err = fc_activity_count(response->records->replica, &rest, COUNTED_ITEMS, &count);
    list->size = count < COUNTED_ITEMS ? response->items + count : response->log.deletions;
    if (err == FC_OK && count == COUNTED_ITEMS)
        err = fc_replica_feeds(response->records->replica, add_feed_size, list);
    return err;
}

/* Serves ListRecords and ListIdentifiers. It appends the items after `list->after_us`, and then the
 * resumption token. If it returns FC_E_AGAIN, it is called again in a later time slice and
 * continues the same page. */
static enum fc_err list_records(struct response *response)
{
    const struct fc_pmh_list *list = &response->request.list;
    struct fc_replica *replica = response->records->replica;
    struct fc_activity_selection selection = {list->from_s * 1000000, list->to_s * 1000000,
                                              list->has_set ? &list->set : nullptr};
    if (list->after_us >= selection.from_us)
        selection.from_us = list->after_us + 1;
    enum fc_err err = fc_activity_select(replica, &selection, put_item, response);
    if (response->more) {
        err = FC_OK; /* a full page is not an error */
        /* Only the first page computes the list's size. Later pages get it from their token. */
        if (!response->request.arguments[FC_PMH_TOKEN])
            err = estimate_size(response, selection);
    }
    if (err != FC_OK)
        return err;

    if (list->has_set && fc_ledger_participant_count(fc_replica_ledger(replica)) == 0)
        fail_without_sets(response);
    if (response->items == 0)
        fc_pmh_request_fail(&response->request, "noRecordsMatch", "No records match the request.");
    put_token(response);
    return FC_OK;
}

/* Looks up the identifier, if one is given. GetRecord also writes the record. */
static enum fc_err find_item(struct response *response)
{
    const char *identifier = response->request.arguments[FC_PMH_IDENTIFIER];
    struct fc_activity activity;
    struct fc_buf activity_buf = {};
    if (!identifier)
        return FC_OK;
    struct fc_hash key_hash = fc_pmh_identifier_hash(identifier);
    enum fc_err err =
        fc_activity_find(response->records->replica, &key_hash, &activity_buf, &activity);
    if (err == FC_E_MISSING) {
        fc_pmh_request_fail(&response->request, "idDoesNotExist", "No entry has this identifier.");
        err = FC_OK;
    } else if (err == FC_OK && response->request.verb == FC_PMH_GET_RECORD) {
        err = put_record(response, &activity);
    }
    fc_buf_finish(&activity_buf);
    return err;
}

static enum fc_err run_verb(struct fc_http_call *call, struct response *response)
{
    switch (response->request.verb) {
    case FC_PMH_IDENTIFY:
        identify(call, response);
        return FC_OK;
    case FC_PMH_LIST_FORMATS:
        put_format(response, "oai_dc", FC_PMH_DC_SCHEMA, FC_PMH_DC_NAMESPACE);
        put_format(response, "dcat_ap", "http://www.openarchives.org/OAI/2.0/rdf.xsd", FC_RDF_NS);
        return find_item(response);
    case FC_PMH_GET_RECORD:
        return find_item(response);
    case FC_PMH_LIST_SETS:
        list_sets(response);
        return FC_OK;
    case FC_PMH_LIST_IDENTIFIERS:
    case FC_PMH_LIST_RECORDS:
        return list_records(response);
    }
    return FC_OK;
}

/* The protocol's errors are sent with status 200. */
static void reply(struct fc_http_call *call, const struct response *response)
{
    const struct fc_pmh_request *request = &response->request;
    struct fc_buf out = {};
    char date[FC_DATE_TEXT_BYTES];
    fc_markup(&out, nullptr,
              "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
              "<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\" " FC_PMH_XSI
              " xsi:schemaLocation=\"http://www.openarchives.org/OAI/2.0/ "
              "http://www.openarchives.org/OAI/2.0/OAI-PMH.xsd\">\n"
              "<responseDate>%s</responseDate>\n<request",
              fc_date_text(response->date_ms, date));
    fc_pmh_request_echo(request, &out);
    fc_markup(&out, nullptr, ">%s/oai</request>\n", response->base);
    if (request->error) {
        fc_markup(&out, nullptr, "<error code=\"%s\">%s</error>\n", request->error,
                  request->message);
    } else {
        fc_markup(&out, nullptr, "<%s>\n", request->arguments[FC_PMH_VERB]);
        fc_buf_append(&out, response->body.data, response->body.len);
        fc_markup(&out, nullptr, "</%s>\n", request->arguments[FC_PMH_VERB]);
    }
    fc_markup(&out, nullptr, "</OAI-PMH>\n");
    fc_http_reply(call, 200, "text/xml; charset=utf-8", &out);
}

/* Works on the response for one time slice, and then sends it or yields. */
static void run_slice(struct fc_http_call *call)
{
    struct response *response = fc_http_kept(call);
    struct fc_interop *interop = fc_http_interop(call);
    bool waits_for_index = fc_clock_wall_ms() < fc_http_now_ms(call) + INDEX_WAIT_MS;
    struct fc_pmh_records records = {.replica = fc_http_replica(call),
                                     .base = response->base,
                                     .contexts = fc_interop_contexts(interop),
                                     .waits_for_index = waits_for_index};
    if (!records.replica)
        return;

    response->records = &records;
    response->slice_end_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    enum fc_err err = response->request.error ? FC_OK : run_verb(call, response);
    response->records = nullptr;
    bool index_incomplete = records.others.behind;
    fc_pmh_records_finish(&records);

    if (err == FC_OK)
        err = fc_buf_check(&response->body);
    if (err == FC_OK) {
        reply(call, response);
    } else if (err == FC_E_AGAIN && !fc_http_stopping(call)) {
        /* Wait for the search index if it was needed; otherwise only yield to other requests. */
        if (!index_incomplete ||
            !fc_asset_index_waits(call, records.replica, INDEX_WAIT_MS, run_slice))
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

/* Chooses the responseDate. Harvesters pass it as `from` the next time, so a change that this
 * response cannot see must never get an earlier datestamp.
 *
 * The changelog stamps a batch of changes before it commits them. If it was writing one when this
 * request began, the current time may be too late, so the time of the last visible change is
 * used. */
static uint64_t response_date_ms(struct fc_http_call *call, const struct fc_activity_summary *log)
{
    uint64_t now_ms = fc_http_now_ms(call), last_ms = log->last_us / 1000;
    bool overlaps = fc_interop_log_busy_until(fc_http_interop(call)) >= now_ms;
    return overlaps && last_ms < now_ms ? last_ms : now_ms;
}

static void handle_request(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    struct response *response = calloc(1, sizeof *response);
    enum fc_err err = response ? FC_OK : FC_E_NOMEM;
    if (response) {
        fc_http_keep(call, response, response_destroy);
        err = fc_pmh_request_parse(&response->request, fc_http_query_string(call),
                                   fc_http_body(call));
    }
    if (err == FC_OK)
        err = fc_activity_summarise(replica, &response->log);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the catalogue cannot be read");
        return;
    }
    fc_http_base(call, response->base);
    response->date_ms = response_date_ms(call, &response->log);
    run_slice(call);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/oai", handle_request, 0, FC_HTTP_READER},
    {FC_HTTP_POST, "/oai", handle_request, FORM_BYTES, FC_HTTP_READER | FC_HTTP_NO_CHANGE},
};

const struct fc_http_group fc_pmh_group = {
    .name = "oai", .routes = routes, .count = sizeof routes / sizeof routes[0], .harvested = true};
