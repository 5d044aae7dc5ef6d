/* Search, from this node's own index as of the last commit. */
#include <string.h>

#include "node/control/i18n/messages.h"
#include "node/control/search/answer.h"
#include "node/control/search/filters.h"
#include "node/control/search/reading.h"
#include "node/control/search/typing.h"
#include "node/http/server/request_options.h"
#include "node/http/server/views.h"
#include "node/http/v1/overview.h"
#include "node/http/v1/search_body.h"
#include "node/http/v1/v1.h"
#include "store/search/parse/machine_ranges.h"
#include "store/util/append.h"

/* -- what is asked ----------------------------------------------------------------------------- */

static bool refuse_query(struct fc_http_call *call, enum fc_err err, const char *what)
{
    if (err == FC_OK)
        return true;
    if (err == FC_E_BOUND) {
        fc_http_fail(call, 400, "QUERY",
                     "%s is too complex: a search can have at most %d words and filter values, and "
                     "%d bytes in total.",
                     what, FC_QUERY_TERMS_MAX, FC_QUERY_TEXT_BYTES_MAX);
    } else {
        fc_http_fail(call, 400, "QUERY", "%s has an invalid value.", what);
    }
    return false;
}

static bool read_text(struct fc_http_call *call, struct fc_span text, struct fc_query *query,
                      struct fc_query_fault *note)
{
    *note = (struct fc_query_fault){0};
    if (text.len == 0 || fc_query_parse(query, text, note) == FC_OK)
        return true;
    fc_http_fail(call, 400, "QUERY", "\"q\": %s.", note->text);
    return false;
}

static bool read_filters(struct fc_http_call *call, struct fc_query *query, struct fc_buf *address)
{
    struct fc_search_filters filters = {.address = address};
    if (fc_request_filters(call, query, &filters))
        return true;
    fc_http_fail(call, 400, "QUERY", "%s", filters.fault);
    return false;
}

/* "facets=kind,country"; "facets=all". */
static bool read_facets(struct fc_http_call *call, struct fc_query *query)
{
    struct fc_span list;
    if (!fc_http_query(call, "facets", &list))
        return true;
    if (!fc_search_facets(list, &query->facets, &query->attributes)) {
        fc_http_fail(call, 400, "QUERY",
                     "\"facets\" accepts " FC_FACET_NAMES "and attributes such as arch, separated by commas, or all.");
        return false;
    }
    return true;
}

static bool read_sort(struct fc_http_call *call, struct fc_query *query)
{
    struct fc_span value;
    if (!fc_http_query(call, "sort", &value) || fc_query_sort_find(value, &query->sort))
        return true;
    fc_http_fail(call, 400, "QUERY", "\"sort\" must be " FC_QUERY_SORT_NAMES ".");
    return false;
}

/* How typed words are taken: "exact=true", "without=hospital"; and hits: "together=true",
 * "supporting=false". */
static bool read_manner(struct fc_http_call *call, struct fc_query *query)
{
    struct fc_span value;
    bool exact = false, supporting = true;
    if (!fc_http_query_bool(call, "exact", &exact) ||
        !fc_http_query_bool(call, "supporting", &supporting) ||
        !fc_http_query_bool(call, "together", &query->together)) {
        return false;
    }
    if (fc_http_query(call, "collapse", &value) && !fc_collapse_find(value, &query->collapse)) {
        fc_http_fail(call, 400, "QUERY", "\"collapse\" must be service, provider, auto or none.");
        return false;
    }
    query->hide_supporting = !supporting;
    if (exact)
        fc_query_demand(query);
    for (size_t i = 0; fc_http_query_at(call, "without", i, &value); i++)
        if (!refuse_query(call, fc_query_decline(query, value), "\"without\""))
            return false;
    return true;
}

/* `text` stands for "q". `address` receives the filters, unless it is NULL. */
static bool read_query(struct fc_http_call *call, struct fc_span text, struct fc_query *query,
                       struct fc_query_fault *note, struct fc_buf *address)
{
    static const char *const names[] = {FC_SEARCH_FILTER_NAMES "q",
                                        "facets",
                                        "facet_values",
                                        "sort",
                                        "exact",
                                        "without",
                                        "together",
                                        "collapse",
                                        "supporting",
                                        "rows",
                                        "interpret",
                                        "typing",
                                        "lang",
                                        "limit",
                                        "offset",
                                        "cursor",
                                        NULL};
    uint64_t limit = 20, offset = 0, values = 0;
    fc_query_init(query);
    if (!fc_http_query_only(call, names) || !read_text(call, text, query, note) ||
        !read_filters(call, query, address) || !read_facets(call, query) || !read_sort(call, query) ||
        !read_manner(call, query) ||
        !fc_http_query_uint(call, "limit", FC_QUERY_LIMIT_MAX, &limit) ||
        !fc_http_query_uint(call, "offset", FC_QUERY_OFFSET_MAX, &offset) ||
        !fc_http_query_uint(call, "facet_values", FC_QUERY_FACET_VALUES_MAX, &values)) {
        return false;
    }
    fc_query_review_note(query, note);
    query->limit = (uint32_t)limit;
    query->offset = (uint32_t)offset;
    query->facet_values = (uint32_t)values;
    if (fc_http_query(call, "cursor", &query->cursor) && offset > 0) {
        fc_http_fail(call, 400, "QUERY", "\"cursor\" and \"offset\" cannot be combined.");
        return false;
    }
    return true;
}

/* -- what is answered -------------------------------------------------------------------------- */

static void set_headers(struct fc_http_call *call)
{
    fc_http_set(call, "Cache-Control", "no-cache");
    fc_http_set(call, "Vary", "Accept-Language");
}

static void refuse_run(struct fc_http_call *call, struct fc_replica *replica, enum fc_err err)
{
    if (err == FC_E_MISSING) {
        fc_http_fail_index(call, replica);
    } else if (err == FC_E_STALE) {
        fc_http_fail(call, 410, "CURSOR",
                     "The cursor belongs to another search, or the index was rebuilt. Start again "
                     "from the first page.");
    } else if (err == FC_E_FORMAT) {
        fc_http_fail(call, 400, "CURSOR",
                     "\"cursor\" must be the \"next\" value of the previous page.");
    } else if (err == FC_E_BOUND) {
        fc_http_fail(call, 400, "OFFSET",
                     "Too many entries must be read to check the phrase up to this \"offset\". "
                     "Page with \"cursor\" instead, or narrow the search.");
    } else {
        fc_http_fail_err(call, err, "the search failed");
    }
}

/* `reading` may be NULL. */
static void answer(struct fc_http_call *call, struct fc_query *query,
                   const struct fc_query_fault *note, bool with_rows,
                   struct fc_search_reading *reading, bool loosens)
{
    struct fc_request_reader reader;
    struct fc_readable readable;
    uint64_t next_change_ms;
    query->now_ms = fc_http_now_ms(call);
    if (!fc_http_readable(call, &readable))
        return;
    const struct fc_search search = {
        .readable = &readable,
        .query = query,
        .note = note,
        .root = fc_http_root(call),
        .row_reader = with_rows ? fc_request_reader(call, &reader) : NULL,
        .reading = reading,
        .converts_rows = true,
        .loosens = loosens,
        .words = reading ? fc_words_choose(query->languages) : NULL};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    const enum fc_err err = fc_search_answer(&search, json, &next_change_ms);
    if (err != FC_OK) {
        fc_json_destroy(json);
        refuse_run(call, readable.replica, err);
        return;
    }
    fc_json_end(json);
    set_headers(call);
    fc_http_again_until(call, next_change_ms);
    fc_http_reply_json(call, 200, json);
}

/* The words of the query are taken to be in the reader's first language. */
static void read_language(struct fc_http_call *call, struct fc_query *query)
{
    struct fc_span asked = fc_span(NULL, 0);
    (void)fc_http_query(call, "lang", &asked);
    fc_languages_read(asked, fc_http_header(call, "Accept-Language"), query->languages);
    size_t len = strcspn(query->languages, ",");
    if (len >= 2 && len < sizeof query->language) {
        memcpy(query->language, query->languages, len);
        query->language[len] = '\0';
    }
}

/* Returns NULL if the call has been answered. `query` has the reader's language. */
static struct fc_search_reading *create_reading(struct fc_http_call *call, const struct fc_query *query,
                                                struct fc_span text, const struct fc_buf *address,
                                                bool interprets)
{
    struct fc_readable readable;
    struct fc_search_reading *reading = NULL;
    if (!fc_http_readable(call, &readable))
        return NULL;
    const struct fc_search_request request = {
        .readable = &readable,
        .text = text,
        .query_string = fc_buf_span(address),
        .language = fc_words_language(fc_words_choose(query->languages)),
        .now_ms = fc_http_now_ms(call),
        .interprets = interprets};
    enum fc_err err = fc_buf_check(address);
    if (err == FC_OK)
        err = fc_search_reading_create(&request, &reading);
    if (err == FC_OK)
        return reading;
    refuse_run(call, readable.replica, err);
    fc_search_reading_destroy(reading);
    return NULL;
}

/* Reads the request again, with the reading's query in place of "q", and answers it. */
static void answer_reading(struct fc_http_call *call, struct fc_search_reading *reading,
                           bool is_typing, bool with_rows)
{
    struct fc_query query;
    struct fc_query_fault note;
    struct fc_buf text = {0};
    if (is_typing)
        fc_search_typing_expand(reading->query, &text);
    else
        fc_buf_put(&text, reading->query);
    if (text.failed) {
        fc_http_fail_err(call, FC_E_NOMEM, "the search cannot be read");
    } else if (read_query(call, fc_buf_span(&text), &query, &note, NULL)) {
        read_language(call, &query);
        answer(call, &query, &note, with_rows, reading, true);
    }
    fc_buf_finish(&text);
}

static void get_search(struct fc_http_call *call)
{
    struct fc_query query;
    struct fc_query_fault note;
    struct fc_span text = fc_span_str(""), sort;
    struct fc_buf address = {0};
    bool with_rows = false, interprets = false, is_typing = false;
    (void)fc_http_query(call, "q", &text);
    if (!read_query(call, text, &query, &note, &address) ||
        !fc_http_query_bool(call, "rows", &with_rows) ||
        !fc_http_query_bool(call, "interpret", &interprets) ||
        !fc_http_query_bool(call, "typing", &is_typing)) {
        goto out;
    }
    if (fc_http_again(call, "application/json")) {
        set_headers(call);
        goto out;
    }
    read_language(call, &query);
    if (!interprets && !is_typing) {
        answer(call, &query, &note, with_rows, NULL, false);
        goto out;
    }
    if (fc_http_query(call, "sort", &sort))
        fc_search_query_string_add(&address, "sort", sort);
    struct fc_search_reading *reading = create_reading(call, &query, text, &address, interprets);
    if (reading)
        answer_reading(call, reading, is_typing, with_rows);
    fc_search_reading_destroy(reading);
out:
    fc_buf_finish(&address);
}

/* Writes the members of a valid body that are parameters in a GET request. */
static void put_body_parameters(const struct fc_json_value *body, struct fc_buf *address)
{
    static const char *const options[] = {"currency", "unstated", "sort"};
    for (unsigned i = 0; i < FC_FACETS; i++) {
        const char *name = fc_facet_name((enum fc_facet)i);
        const struct fc_json_value *values = fc_json_get(fc_json_get(body, "chosen"), name);
        for (size_t k = 0; k < fc_json_count(values); k++)
            fc_search_query_string_add(address, name, fc_span_str(fc_json_as_text(fc_json_at(values, k))));
    }
    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
        if (fc_json_get_text(body, options[i]))
            fc_search_query_string_add(address, options[i], fc_span_str(fc_json_get_text(body, options[i])));
}

static bool read_body(struct fc_http_call *call, const struct fc_span *text, struct fc_search_body *body)
{
    char fault[FC_SEARCH_FAULT_BYTES];
    enum fc_err err = fc_search_body_read_as(fc_http_body(call), text, body, fault);
    if (err == FC_OK) {
        read_language(call, &body->query);
    } else if (err == FC_E_NOMEM) {
        fc_http_fail_err(call, err, "the search cannot be read");
    } else {
        fc_http_fail(call, 400, "QUERY", "%s", fault);
    }
    return err == FC_OK;
}

static void interpret_body(struct fc_http_call *call, struct fc_search_body *body)
{
    struct fc_json_value *members = NULL;
    struct fc_error error;
    struct fc_buf address = {0};
    struct fc_span text = fc_span_str("");
    address.failed = fc_json_parse(fc_http_body(call), &members, &error) != FC_OK;
    put_body_parameters(members, &address);
    if (fc_json_get_text(members, "q"))
        text = fc_span_str(fc_json_get_text(members, "q"));
    struct fc_search_reading *reading = create_reading(call, &body->query, text, &address, true);
    /* `clauses` are not among the parts, so counts without a part would ignore them. */
    if (reading && read_body(call, &reading->query, body))
        answer(call, &body->query, &body->note, false, reading, !body->has_clauses);
    fc_search_reading_destroy(reading);
    fc_buf_finish(&address);
    fc_json_free(members);
}

static void post_search(struct fc_http_call *call)
{
    static const char *const none[] = {NULL};
    struct fc_search_body body;
    if (!fc_http_query_only(call, none) || !read_body(call, NULL, &body))
        return;
    if (body.interpret)
        interpret_body(call, &body);
    else
        answer(call, &body.query, &body.note, false, NULL, false);
}

static void get_overview(struct fc_http_call *call)
{
    struct fc_readable readable;
    struct fc_overview overview;
    struct fc_span asked = fc_span(NULL, 0);
    char languages[FC_LANGUAGE_LIST_BYTES];
    if (fc_http_again(call, "application/json")) {
        set_headers(call);
        return;
    }
    if (!fc_http_readable(call, &readable))
        return;
    (void)fc_http_query(call, "lang", &asked);
    fc_languages_read(asked, fc_http_header(call, "Accept-Language"), languages);
    const enum fc_err err =
        fc_overview_read(&readable, fc_words_choose(languages), fc_http_now_ms(call), &overview);
    if (err != FC_OK) {
        refuse_run(call, readable.replica, err);
        return;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_overview_json(json, &overview);
    fc_json_end(json);
    set_headers(call);
    fc_http_reply_json(call, 200, json);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/overview", get_overview, 0, FC_HTTP_VIEWS},
    {FC_HTTP_GET, "/v1/search", get_search, 0, FC_HTTP_VIEWS},
    {FC_HTTP_POST, "/v1/search", post_search, FC_SEARCH_BODY_BYTES_MAX, FC_HTTP_VIEWS},
};
const struct fc_http_group fc_api_v1_search = {"search", routes, sizeof routes / sizeof routes[0]};
