#include "node/formats/lists/mapped_list.h"

#include <inttypes.h>

#include "node/formats/lists/drift.h"
#include "node/formats/lists/jq.h"
#include "node/formats/lists/law_summary.h"
#include "node/formats/lists/mappings.h"
#include "node/formats/lists/row_cache.h"
#include "node/formats/lists/row_table.h"
#include "node/formats/sheet/sheet.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"

#define SERVICE_ID "service"

static enum fc_err run_mapping(const struct fc_list_settings *settings, struct fc_jq_run run,
                               struct fc_error *error)
{
    const struct fc_mapping *shipped = fc_mapping_find(settings->mapping);
    if (!settings->program && !shipped)
        return fc_error_set(error, FC_E_FORMAT, "this release has no mapping \"%s\"",
                            settings->mapping);
    run.mapping = settings->program ? settings->program : shipped->program;
    return fc_jq_run(&run, error);
}

static const char *text_at(const struct fc_json_value *result, size_t index)
{
    const char *text = fc_json_as_text(fc_json_at(result, index));
    return text ? text : "";
}

/* -- requests ---------------------------------------------------------------------------------- */

struct requester {
    const struct fc_list_settings *settings;
    fc_list_request_each *each;
    void *ctx;
    struct fc_error *error;
};

static enum fc_err on_request(void *ctx, const char *tag, const struct fc_json_value *result)
{
    const struct requester *requester = ctx;
    if (strcmp(tag, "request") != 0)
        return fc_error_set(requester->error, FC_E_FORMAT,
                            "the mapping %s does not recognise the response, so the API may have "
                            "changed. It begins: %.80s",
                            requester->settings->mapping, text_at(result, 1));
    return requester->each(requester->ctx, text_at(result, 1),
                           !requester->settings->program && fc_json_as_bool(fc_json_at(result, 2)));
}

enum fc_err fc_mapped_list_requests(const struct fc_list_settings *settings, const char *url,
                                    struct fc_span json, fc_list_request_each *each, void *ctx,
                                    struct fc_error *error)
{
    static const char driver[] =
        "if [try recognises catch false] | any"
        " then requests | values | select(. != \"\") | tostring | . as $request"
        "   | [\"request\", ., any(hosts; . as $host | $request | "
        "startswith(\"https://\\($host)/\"))]"
        " else [\"unrecognised\", tojson[:80]] end";
    struct requester requester = {settings, each, ctx, error};
    return run_mapping(
        settings,
        (struct fc_jq_run){
            .driver = driver, .input = json, .url = url, .ctx = &requester, .each = on_request},
        error);
}

/* -- the provider's law ------------------------------------------------------------------------ */

static enum fc_err on_service(void *summary, const char *tag, const struct fc_json_value *result)
{
    (void)tag;
    fc_law_summary_write(fc_json_at(result, 1), summary);
    return fc_buf_check(summary);
}

enum fc_err fc_mapped_list_law(const struct fc_list_settings *settings, struct fc_buf *summary)
{
    if (!settings->mapping || settings->service)
        return FC_OK;
    const struct fc_jq_run run = {.driver = "[\"service\", first(try service catch null)]",
                                  .input = fc_span_str("[]"),
                                  .url = settings->url,
                                  .ctx = summary,
                                  .each = on_service};
    return run_mapping(settings, run, &(struct fc_error){});
}

/* -- from records to rows ---------------------------------------------------------------------- */

/* Each record gives exactly one result. A chain of n pages requests n - 1 of them. */
static const char rows_driver[] =
    "[keys[] as $i | select([.[$i] | try recognises catch false] | any | not) | $i + 1] as $strange"
    "| if $strange != [] then [\"unrecognised\", $strange[0]] else"
    "  [\"kind\", kind], [\"service\", (service | if . then {ID: \"" SERVICE_ID
    "\"} + . else . end)],"
    "  (warnings | [\"warning\", .]), [\"total\", total], (aliases | [\"alias\", .]),"
    "  (dated | values | [\"dated\", tostring]),"
    "  (select($saved and ([.[] | requests | values | select(. != \"\")] | unique | length) >= "
    "length)"
    "   | [\"more\"]),"
    "  (records | . as $record"
    "   | (try [\"row\", row] catch (if type == \"object\" and has(\"skip\")"
    "        then [\"skip\", (.skip | tostring)] else [\"fail\", tostring] end))"
    "   | if .[0] != \"row\" or (length == 2 and (.[1] | type) == \"object\") then ."
    "     elif length == 1 then [\"fail\", \"row gives nothing: give an object, or call skip\"]"
    "     else [\"fail\", \"row must give one object\"] end"
    "   | if .[0] == \"fail\" then . + [$record | tojson[:70]]"
    "     else . + [$record | [try is_machine catch true] | any] end) end";

struct reader {
    struct fc_price_list *list;
    const struct fc_list_sink *sink;
    struct fc_row_table table;
    struct fc_row_cache *cache;  /* may be NULL */
    struct fc_span cached;       /* the document of the row at hand, if it is in the cache */
    char provider[FC_URL_BYTES]; /* for rows that have neither a service nor a provider */
    struct fc_buf aliases;       /* of the service's provider, each on a line */
    uint64_t offers;
    struct fc_error *error;
    bool is_refused; /* the sheet reader has found a problem with all rows */
};

static void fail_record(struct reader *reader, uint64_t record, const char *label, const char *text)
{
    char place[160];
    (void)snprintf(place, sizeof place, "record %" PRIu64 " (%.100s)", record, label);
    fc_price_list_fail(reader->list, record > 0 ? fc_sheet_printable(place) : "the service", text);
}

static bool is_zero(const char *price)
{
    return price && price[0] == '0' && strchr(" ", price[strspn(price, "0.")]);
}

/* Without a provider, a copy would look like its publisher's own offer. */
static enum fc_err add_row(struct reader *reader, uint64_t record, const struct fc_json_value *row)
{
    struct fc_price_list *list = reader->list;
    const char *service = list->settings.service ? list->settings.service : list->service_key;
    const bool is_size = record > 0 && service[0];
    const bool lacks_provider = !is_size && !fc_json_get_text(row, "Provider");
    const struct fc_default_cell defaults[] = {
        {"Type", "Service"},
        {"Variant of", is_size ? service : nullptr},
        {"Provider", lacks_provider ? reader->provider : nullptr},
        {0}};
    struct fc_error fault = {};
    const enum fc_err err = fc_row_table_add(&reader->table, record, row, defaults, &fault);
    if (err == FC_E_FORMAT)
        fail_record(reader, record,
                    fc_json_get_text(row, "Title") ? fc_json_get_text(row, "Title") : "no title",
                    fault.text);
    if (err == FC_OK && is_zero(fc_json_get_text(row, "Price")))
        fc_price_list_warn(list, "a price of 0 is published as free of charge: if it is a "
                                 "placeholder, skip such records in the mapping");
    if (err == FC_OK && lacks_provider)
        fc_price_list_warn(list,
                           "no \"Provider\" is given, so the list's host or the mapping's name "
                           "is used: define service in the mapping, or use --service");
    return err == FC_E_FORMAT ? FC_OK : err;
}

static enum fc_err add_register_row(struct reader *reader, const struct fc_json_value *row)
{
    const uint64_t record = ++reader->list->records;
    const char *holder = fc_json_get_text(row, "Holder");
    struct fc_error fault = {};
    const enum fc_err err =
        fc_row_table_add(&reader->table, record, row, &(struct fc_default_cell){}, &fault);
    if (err == FC_E_FORMAT)
        fail_record(reader, record, holder ? holder : "no holder", fault.text);
    return err == FC_E_FORMAT ? FC_OK : err;
}

static enum fc_err set_kind(struct reader *reader, const char *kind)
{
    reader->list->is_register = reader->table.is_register = strcmp(kind, "register") == 0;
    if (reader->list->is_register || (reader->sink && strcmp(kind, "offers") == 0))
        return FC_OK;
    return fc_error_set(reader->error, FC_E_FORMAT,
                        "the mapping %s is of the kind \"%.40s\", not %s\"register\"",
                        reader->list->settings.mapping, kind, reader->sink ? "\"offers\" or " : "");
}

static enum fc_err add_service(struct reader *reader, const struct fc_json_value *row)
{
    struct fc_price_list *list = reader->list;
    if (list->is_register || list->settings.service || fc_json_kind(row) != FC_JSON_OBJECT)
        return FC_OK;
    const char *id = fc_json_get_text(row, "ID");
    struct fc_buf key = {};
    fc_buf_text(&key, list->prefix);
    fc_percent_encode(fc_span_str(id ? id : ""), &key);
    (void)snprintf(list->service_key, sizeof list->service_key, "%.*s", (int)key.len,
                   (const char *)key.data);
    fc_buf_finish(&key);
    fc_law_summary_write(row, &list->law_summary);
    return add_row(reader, 0, row);
}

static enum fc_err set_date(struct reader *reader, const char *text)
{
    struct fc_date date;
    if (!fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) || fc_date_ms(&date) <= 0)
        return fc_error_set(reader->error, FC_E_FORMAT,
                            "the list is dated \"%.60s\", which is no date such as 2027-01-31: "
                            "correct the definition of dated in the mapping",
                            text);
    const uint64_t dated_ms = (uint64_t)fc_date_ms(&date);
    if (reader->list->dated_ms == 0 || dated_ms < reader->list->dated_ms)
        reader->list->dated_ms = dated_ms;
    return FC_OK;
}

static void count_skip(struct fc_price_list *list, const struct fc_json_value *result)
{
    list->records++;
    list->skipped++;
    fc_price_list_skip(list, text_at(result, 1));
    if (fc_json_as_bool(fc_json_at(result, 2))) {
        list->machines++;
        list->skipped_machines++;
    }
}

static enum fc_err on_result(void *ctx, const char *tag, const struct fc_json_value *result)
{
    struct reader *reader = ctx;
    struct fc_price_list *list = reader->list;
    const struct fc_json_value *value = fc_json_at(result, 1);
    if (strcmp(tag, "row") == 0) {
        list->machines += fc_json_as_bool(fc_json_at(result, 2));
        if (list->is_register)
            return add_register_row(reader, value);
        return add_row(reader, ++list->records, value);
    }
    if (strcmp(tag, "dated") == 0)
        return set_date(reader, text_at(result, 1));
    if (strcmp(tag, "service") == 0)
        return add_service(reader, value);
    if (strcmp(tag, "unrecognised") == 0)
        return fc_error_set(reader->error, FC_E_FORMAT,
                            "the mapping %s does not recognise response %" PRId64 " of %u",
                            list->settings.mapping, fc_json_as_int(value), list->response_count);
    if (strcmp(tag, "kind") == 0)
        return set_kind(reader, text_at(result, 1));
    if (strcmp(tag, "fail") == 0) {
        fail_record(reader, ++list->records, text_at(result, 2), text_at(result, 1));
    } else if (strcmp(tag, "skip") == 0) {
        count_skip(list, result);
    } else if (strcmp(tag, "alias") == 0) {
        fc_buf_format(&reader->aliases, "%s\n", text_at(result, 1));
    } else if (strcmp(tag, "warning") == 0) {
        fc_price_list_warn(list, text_at(result, 1));
    } else if (strcmp(tag, "total") == 0 && fc_json_as_real(value) > 0) {
        list->announced =
            fc_json_as_real(value) < 1e15 ? (uint64_t)fc_json_as_real(value) : UINT64_MAX;
    }
    list->lacks_pages |= strcmp(tag, "more") == 0;
    return FC_OK;
}

/* -- from rows to documents -------------------------------------------------------------------- */

static struct fc_table_row *row_numbered(struct reader *reader, uint32_t number)
{
    enum { FIRST_DATA_ROW = 2 }; /* a sheet counts from 1, and begins with its headings */
    if (number < FIRST_DATA_ROW || number - FIRST_DATA_ROW >= reader->table.row_count)
        return nullptr;
    return &reader->table.rows[number - FIRST_DATA_ROW];
}

static void settle_as_failed(struct reader *reader, struct fc_table_row *row, const char *text)
{
    if (!row->is_settled)
        fail_record(reader, row->record, row->id, text);
    row->is_settled = true;
}

static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    struct reader *reader = ctx;
    struct fc_table_row *row = row_numbered(reader, problem->row);
    char text[500];
    (void)snprintf(text, sizeof text, "%s%s%s", problem->heading, problem->heading[0] ? ": " : "",
                   problem->message);
    if (row && !problem->warning) {
        settle_as_failed(reader, row, text);
    } else if (!row && (!problem->warning || strcmp(problem->code, "unknown_column") == 0)) {
        if (!reader->is_refused && problem->warning)
            (void)fc_error_set(
                reader->error, FC_E_FORMAT,
                "the mapping's rows have the unknown heading \"%.60s\": use those of "
                "fedcat import --template",
                problem->heading);
        else if (!reader->is_refused)
            (void)fc_error_set(reader->error, FC_E_FORMAT, "the mapping's rows: %s", text);
        reader->is_refused = true;
    } else if (!problem->note) {
        fc_price_list_warn(reader->list, text);
    }
}

static bool is_cached(void *ctx, const char *key, const struct fc_hash *fingerprint)
{
    struct reader *reader = ctx;
    (void)key;
    reader->cached = fc_row_cache_find(reader->cache, fingerprint);
    return reader->cached.len > 0;
}

static enum fc_err on_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct reader *reader = ctx;
    const struct fc_span document =
        offer->change == FC_SHEET_UNCHANGED ? reader->cached : offer->document;
    struct fc_table_row *row = row_numbered(reader, offer->row);
    if (reader->is_refused)
        return FC_E_FORMAT;
    if (!row || row->is_settled || document.len == 0)
        return FC_OK;
    if (!fc_span_begins(fc_span_str(offer->key), fc_span_str(reader->list->prefix)))
        return FC_OK; /* it is reported with the rows that gave nothing */
    row->is_settled = true;
    reader->offers += row->record > 0;
    if (offer->fingerprint)
        fc_row_cache_add(reader->cache, offer->fingerprint, document);
    return reader->sink->each(reader->sink->ctx, offer->key, document);
}

static enum fc_err read_rows(struct reader *reader)
{
    struct fc_price_list *list = reader->list;
    struct fc_row_table *table = &reader->table;
    struct fc_buf csv = {};
    char list_key[FC_LIST_KEY_BYTES];
    fc_buf_append(&reader->aliases, "", 1);
    if (reader->aliases.failed)
        return FC_E_NOMEM;
    const struct fc_sheet_options options = {
        .base = list->prefix,
        .encoding = "utf-8",
        .decimal = FC_SHEET_DECIMAL_POINT,
        .audience_stated = reader->sink->audience_stated,
        .findings = reader->sink->findings,
        .is_listed = true,
        .aliases = (const char *)reader->aliases.data,
        .aliased_key = list->service_key,
        .derived_from = list->settings.url ? fc_list_key(list->settings.url, list_key) : nullptr};
    const struct fc_sheet_sink sink = {.ctx = reader,
                                       .offer = on_offer,
                                       .problem = on_problem,
                                       .is_current = reader->cache ? is_cached : nullptr};
    for (size_t i = 0; i < table->row_count; i++)
        if (table->rows[i].is_repeated)
            settle_as_failed(reader, &table->rows[i],
                             "another record has the same ID: make it of the SKU and the site");
    enum fc_err err = fc_row_table_write(table, &csv);
    if (err == FC_E_BOUND)
        (void)fc_error_set(reader->error, err, "the list has more rows than a sheet can hold");
    if (err == FC_OK && table->row_count > 0)
        err = fc_sheet_read(fc_buf_span(&csv), &options, &sink);
    fc_buf_finish(&csv);
    for (size_t i = 0; i < table->row_count && err == FC_OK; i++)
        settle_as_failed(reader, &table->rows[i],
                         "its row gave no offer of its own: check its \"ID\" and \"Title\"");
    return err == FC_OK && reader->is_refused ? FC_E_FORMAT : err;
}

static enum fc_err explain_no_rows(const struct fc_price_list *list, struct fc_error *error)
{
    if (list->failures.count > 0)
        return fc_error_set(error, FC_E_FORMAT,
                            "no record gave a row, so nothing is changed. If the API has changed, "
                            "give a corrected mapping with --map. %.110s: %s",
                            list->failures.items[0].place, list->failures.items[0].text);
    if (list->skips.count > 0)
        return fc_error_set(error, FC_E_FORMAT, "all its records were skipped, the first as: %s",
                            list->skips.items[0].text);
    return fc_error_set(error, FC_E_FORMAT, "the list has no records, so nothing is changed");
}

static void join_responses(const struct fc_price_list *list, struct fc_buf *out)
{
    struct fc_span rest = fc_buf_span(&list->responses), json;
    const char *url;
    fc_buf_text(out, "[");
    while (fc_price_list_next(&rest, &url, &json)) {
        fc_buf_put(out, json);
        fc_buf_text(out, rest.len > 0 ? "," : "");
    }
    fc_buf_text(out, "]");
}

enum fc_err fc_mapped_list_read(struct fc_price_list *list, bool is_saved,
                                const struct fc_list_sink *sink, struct fc_error *error)
{
    const struct fc_list_settings *settings = &list->settings;
    struct reader reader = {.list = list, .sink = sink, .error = error};
    struct fc_buf input = {};
    const struct fc_span host = fc_url_host(fc_span_str(settings->url ? settings->url : ""));
    const struct fc_span provider = host.len > 0 ? host : fc_span_str(settings->mapping);
    (void)snprintf(reader.provider, sizeof reader.provider, "%.*s", (int)provider.len,
                   (const char *)provider.data);
    if (settings->base)
        (void)snprintf(list->prefix, sizeof list->prefix, "%s%s", settings->base,
                       strchr("/#:=", settings->base[strlen(settings->base) - 1]) ? "" : "/");
    else
        (void)snprintf(list->prefix, sizeof list->prefix,
                       FC_LIST_KEY_PREFIX "%s:", settings->mapping);

    join_responses(list, &input);
    fc_buf_finish(&list->responses);
    const struct fc_jq_run run = {.driver = rows_driver,
                                  .input = fc_buf_span(&input),
                                  .url = settings->url,
                                  .is_saved = is_saved,
                                  .ctx = &reader,
                                  .each = on_result};
    enum fc_err err = input.failed ? FC_E_NOMEM : run_mapping(settings, run, error);
    fc_buf_finish(&input);
    reader.cache = list->cache_path ? fc_row_cache_open(list->cache_path) : nullptr;
    if (err == FC_OK && list->is_register) {
        list->register_rows = reader.offers = reader.table.row_count;
        err = reader.offers > 0 ? fc_row_table_write(&reader.table, &list->register_sheet) : FC_OK;
    } else if (err == FC_OK && list->failed + list->skips.count + reader.table.row_count > 0) {
        err = read_rows(&reader);
    }
    for (size_t i = 0; i < reader.table.column_count; i++)
        fc_buf_format(&list->columns, "%s\n", reader.table.headings[i]);
    fc_row_cache_close(reader.cache, err == FC_OK && reader.offers > 0);
    if (err == FC_OK && reader.offers == 0)
        err = explain_no_rows(list, error);
    list->lacks_pages |= list->announced > list->records;
    fc_list_drift_check_machines(list);
    fc_row_table_finish(&reader.table);
    fc_buf_finish(&reader.aliases);
    return err;
}
