/* GET /v1/files: the files of a dataset, by its key. */
#include "node/control/render/description.h"
#include "node/control/rows/sources.h"
#include "node/http/server/paging.h"
#include "node/http/server/request_options.h"
#include "node/http/server/views.h"
#include "node/http/v1/v1.h"
#include "store/derived/offers/lookup.h"

enum { FILES_PAGE_MAX = 10000 };

struct request {
    struct fc_span key;
    struct fc_hash key_hash, participant;
    struct fc_files_position after; /* where the previous page ended */
    uint64_t limit;
    bool with_rows;   /* add each file's labelled rows for display */
    unsigned holders; /* the number of feeds that have the key */
    /* the public replica, and those with the caller's restricted offers */
    struct fc_readable readable;
    struct fc_replica *from; /* the replica in `readable` that has the entry */
};

/* Counts the feeds that have the key, and remembers the last one. */
static enum fc_err count_holder(void *ctx, struct fc_replica *from,
                                const struct fc_hash *participant, const struct fc_entry *entry)
{
    struct request *request = ctx;
    (void)from;
    (void)entry;
    request->participant = *participant;
    request->holders++;
    return FC_OK;
}

/* Returns false after sending an error response. */
static bool read_query(struct fc_http_call *call, struct request *request)
{
    static const char *const names[] = {"key",   "participant", "after", "cursor",
                                        "limit", "rows",        "lang",  nullptr};
    struct fc_span text;
    if (!fc_http_query_only(call, names) ||
        !fc_http_query_bool(call, "rows", &request->with_rows) ||
        !fc_http_query_count(call, "limit", FILES_PAGE_MAX, &request->limit))
        return false;
    if (!fc_http_query(call, "key", &request->key) || request->key.len == 0) {
        fc_http_fail(call, 400, "QUERY", "\"key\" must be an entry's IRI, percent-encoded.");
        return false;
    }
    const char *position = fc_paging_parameter(call);
    if (fc_http_query(call, position, &text) && !fc_files_cursor_parse(text, &request->after)) {
        fc_http_fail(call, 400, "QUERY",
                     "\"%s\" must be the \"files_next\" value of the previous page.", position);
        return false;
    }
    request->key_hash = fc_key_hash(request->key);
    return true;
}

/* Sets `request->participant` from the query, or else to the only one that has the key. Returns
 * false after sending an error response. */
static bool choose_feed(struct fc_http_call *call, struct request *request)
{
    struct fc_span id;
    if (fc_http_query(call, "participant", &id)) {
        if (fc_span_unhex(id, request->participant.b, 32))
            return true;
        fc_http_fail(call, 400, "QUERY", "\"participant\" must be 64 hexadecimal digits.");
        return false;
    }

    enum fc_err err =
        fc_readable_holders(&request->readable, &request->key_hash, count_holder, request);
    if (err != FC_OK)
        fc_http_fail_err(call, err, "the entry cannot be looked up");
    else if (request->holders == 0)
        fc_http_fail(call, 404, "MISSING", "No feed has an entry with this key.");
    else if (request->holders > 1)
        fc_http_fail(call, 400, "QUERY",
                     "%u feeds have an entry with this key. Add \"participant\"; /v1/entries lists "
                     "them.",
                     request->holders);
    return err == FC_OK && request->holders == 1;
}

/* Reads the entry's document, and sets `request->from`. An entry that is hidden because its feed
 * was frozen counts as missing. */
static enum fc_err read_content(struct fc_http_call *call, struct request *request,
                                struct fc_buf *content)
{
    struct fc_replica *replica = request->readable.replica;
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    struct fc_feed feed;
    enum fc_err err = fc_replica_feed(replica, &request->participant, &feed);
    if (err == FC_OK) {
        fc_api_note_feed(call, replica, &feed); /* sets the Fedcat-Feed header */
        err = fc_readable_entry(&request->readable, &request->participant, &request->key_hash,
                                &entry_buf, &entry, &request->from);
    }
    if (err == FC_OK && fc_replica_hidden(replica, &request->participant, entry.version))
        err = FC_E_MISSING;
    fc_buf_finish(&entry_buf);
    if (err != FC_OK)
        return err;
    return fc_replica_content(request->from, &request->participant, &request->key_hash, content);
}

/* Writes one page of the dataset's files. A large dataset is split over several entries, which
 * `files.read` loads from the same feed. */
static enum fc_err write_files(struct fc_json *json, const struct request *request,
                               struct fc_span content, const struct fc_row_reader *reader)
{
    struct fc_document document = {};
    struct fc_offer_extras extras = {};
    struct fc_files_feed feed = {request->from, &request->participant};
    struct fc_files files = {.key = request->key,
                             .content = content,
                             .about = &document.about,
                             .read = fc_files_read_stored,
                             .ctx = &feed,
                             .limit = request->limit,
                             .now_ms = reader->now_ms,
                             .at = request->after};
    if (request->with_rows)
        fc_files_with_rows(&files, reader);

    /* The extras are what other entries add to the document: linked statements and attestations. */
    enum fc_err err =
        fc_offer_extras_get(request->from, &request->participant, &request->key_hash, &extras);
    files.extras = fc_offer_extras_view(&extras);
    /* `err` is the result of reading the store, and `describe_err` that of parsing the document. A
     * document that cannot be parsed gives an empty list. Parsing fails the request only if memory
     * runs out. */
    const enum fc_err describe_err = fc_document_describe_with(content, &files.extras, &document);
    if (describe_err != FC_OK)
        document = (struct fc_document){};

    fc_json_object(json, nullptr);
    if (err == FC_OK && describe_err == FC_E_NOMEM)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_description_files_json(json, &files);
    /* Any replica but the public one holds restricted offers. */
    if (request->from != request->readable.replica)
        fc_json_bool(json, "restricted", true);
    fc_json_end(json);
    fc_document_finish(&document);
    fc_offer_extras_finish(&extras);
    return err;
}

static void get_files(struct fc_http_call *call)
{
    struct request request = {.limit = FILES_PAGE_MAX};
    struct fc_buf content = {};
    struct fc_request_reader reader;
    if (!fc_http_readable(call, &request.readable) || !read_query(call, &request) ||
        !choose_feed(call, &request))
        return;
    if (request.with_rows)
        fc_http_set(call, "Vary", "Accept-Language");

    struct fc_json *json = fc_json_create();
    enum fc_err err = read_content(call, &request, &content);
    if (err == FC_OK)
        err = write_files(json, &request, fc_buf_span(&content), fc_request_reader(call, &reader));
    fc_buf_finish(&content);
    fc_api_reply_json(call, json, err, "the entry's document cannot be read");
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/files", get_files, 0, FC_HTTP_VIEWS}};
const struct fc_http_group fc_api_v1_files = {"files", routes, sizeof routes / sizeof routes[0]};
