#include "node/control/search/answer.h"

#include "node/control/render/show.h"
#include "node/control/rows/sources.h"
#include "node/control/search/hit_json.h"
#include "store/search/parse/filter_syntax.h"

/* -- hits -------------------------------------------------------------------------------------- */

/* Growing the response step by step would copy it several times. */
static void reserve_for_hits(struct fc_json *json, uint32_t hit_count)
{
    enum { HIT_BYTES = 1536 };
    struct fc_buf *out = fc_json_members(json);
    size_t bytes = (size_t)hit_count * HIT_BYTES;
    if (out && fc_buf_extend(out, bytes))
        out->len -= bytes;
}

static enum fc_err put_rows(struct fc_json *json, struct fc_hit_reading *reading,
                             const struct fc_query_hit *hit)
{
    struct fc_hit_rows rows;
    enum fc_err err = fc_hit_rows_read(reading, hit, &rows);
    fc_fact_rows_json(json, &rows.rows);
    if (rows.group.len > 0) {
        fc_json_span(json, "group", fc_buf_span(&rows.group));
        fc_json_span(json, "group_filter", fc_hit_rows_group_filter(&rows));
    }
    fc_hit_rows_finish(&rows);
    return err;
}

enum fc_err fc_search_hits_json(struct fc_json *json, const struct fc_search *search,
                            const struct fc_query_result *result)
{
    const struct fc_readable *readable = search->readable;
    struct fc_hit_check checks[FC_QUERY_LIMIT_MAX];
    struct fc_row_reader reader = {};
    if (search->row_reader)
        reader = *search->row_reader;
    if (search->converts_rows)
        reader = fc_result_reader(result, reader);
    struct fc_hit_reading reading = {.readable = readable,
                                     .query = search->query,
                                     .reader = &reader,
                                     .scope = FC_ROWS_CARD,
                                     .shows_sources = true};
    enum fc_err err = fc_signature_of_hits(readable->replica, readable->views, result,
                                           search->query->now_ms, checks);
    for (uint32_t i = 0; i < result->hit_count && err == FC_OK; i++) {
        fc_search_hit_json(json, &result->hits[i], search->root, &checks[i]);
        if (search->row_reader)
            err = put_rows(json, &reading, &result->hits[i]);
        fc_json_end(json);
    }
    fc_hit_reading_finish(&reading);
    return err;
}

/* -- counts and suggestions -------------------------------------------------------------------- */

static void put_facet(struct fc_json *json, const char *name, const struct fc_query_value *values,
                      uint32_t count, uint64_t others)
{
    fc_json_object(json, name);
    fc_json_array(json, "values");
    for (const struct fc_query_value *value = values; value != values + count; value++) {
        fc_json_object(json, nullptr);
        fc_json_span(json, "value", value->value);
        fc_json_span(json, "name", value->name);
        fc_json_uint(json, "count", value->count);
        if (value->iri.len > 0)
            fc_json_span(json, "iri", value->iri);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_uint(json, "others", others);
    fc_json_end(json);
}

static void put_facets(struct fc_json *json, const struct fc_query_result *result)
{
    fc_json_object(json, "facets");
    for (uint32_t i = 0; i < result->facet_count; i++) {
        const struct fc_query_facet *facet = &result->facets[i];
        put_facet(json, fc_facet_name(facet->facet), facet->values, facet->value_count,
                  facet->others);
    }
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_counts *counts = &result->attributes[i];
        if (counts->value_count > 0)
            put_facet(json, fc_attributes[i].name, counts->values, counts->value_count,
                      counts->others);
    }
    fc_json_end(json);
}

/* The words that were also searched for. */
static void put_also(struct fc_json *json, const struct fc_query_result *result)
{
    fc_json_array(json, "also");
    for (uint32_t i = 0; i < result->also_count; i++) {
        const struct fc_query_also *also = &result->also[i];
        fc_json_object(json, nullptr);
        fc_json_span(json, "typed", also->typed);
        fc_json_span(json, "word", also->word);
        fc_show_span_json(json, "language", fc_span_str(also->language));
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_suggested_filters(struct fc_json *json, const struct fc_query_result *result)
{
    fc_json_array(json, "suggested_filters");
    for (uint32_t i = 0; i < result->filter_count; i++) {
        const struct fc_query_filter *filter = &result->filters[i];
        fc_json_object(json, nullptr);
        fc_json_span(json, "typed", filter->typed);
        fc_json_text(json, "field", fc_query_field_name(filter->field));
        fc_json_span(json, "value", filter->value);
        fc_json_uint(json, "count", filter->count);
        fc_json_end(json);
    }
    fc_json_end(json);
}

/* -- what the answer leaves out ---------------------------------------------------------------- */

static void put_limits_reached(struct fc_json *json, uint32_t caveats)
{
    static const char *const names[] = {"inexact_counts", "short_page", "ungrouped",
                                        "folded_order"};
    fc_json_array(json, "limits_reached");
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (caveats >> i & 1)
            fc_json_text(json, nullptr, names[i]);
    fc_json_end(json);
}

static void put_unstated(struct fc_json *json, const struct fc_query_result *result)
{
    fc_json_array(json, "unstated");
    for (uint32_t i = 0; i < result->unstated_count; i++) {
        const struct fc_query_unstated *each = &result->unstated[i];
        fc_json_object(json, nullptr);
        fc_json_text(json, "filter", fc_query_field_name(each->field));
        fc_json_uint(json, each->is_included ? "included" : "left_out", each->count);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_conversion(struct fc_json *json, unsigned target,
                           const struct fc_exchange *exchange)
{
    static const char *const states[] = {[FC_EXCHANGE_MISSING] = "missing",
                                         [FC_EXCHANGE_STALE] = "stale",
                                         [FC_EXCHANGE_STALE_SOURCE] = "stale",
                                         [FC_EXCHANGE_CURRENT] = "current"};
    fc_json_object(json, "conversion");
    fc_json_text(json, "currency", fc_currency_of_rank(target));
    fc_json_text(json, "rates", states[exchange->state]);
    fc_json_array(json, "currencies");
    for (unsigned rank = FC_EURO_RANK; fc_currency_of_rank(rank); rank++)
        if (exchange->rates.per_euro[rank] > 0)
            fc_json_text(json, nullptr, fc_currency_of_rank(rank));
    fc_json_end(json);
    fc_json_end(json);
}

/* A note has its filter's list of values, but not the filter. */
bool fc_search_note_is_strict(const struct fc_query_fault *note)
{
    for (unsigned i = 0; i < FC_QUERY_FIELDS && note->note == FC_QUERY_NOTE_VALUE; i++)
        if (fc_filter_syntaxes[i].is_strict && fc_filter_syntaxes[i].values == note->meant)
            return true;
    return false;
}

void fc_search_note_json(struct fc_json *json, const struct fc_query_fault *note)
{
    if (!note->text[0])
        return;
    fc_json_text(json, "note", note->text);
    fc_json_text(json, "note_code", fc_query_note_name(note->note));
    fc_json_uint(json, "note_at", note->at);
    fc_json_uint(json, "note_length", note->len);
    if (note->meant)
        fc_json_text(json, "note_meant", note->meant);
    if (fc_search_note_is_strict(note))
        fc_json_bool(json, "note_strict", true);
}

static void put_completeness(struct fc_json *json, const struct fc_query_result *result)
{
    fc_json_uint(json, "truncated_entries", result->truncated);
    fc_json_uint(json, "loose_matches", result->loose);
    if (result->other_currencies > 0)
        fc_json_uint(json, "other_currencies", result->other_currencies);
    if (result->caveats != 0)
        put_limits_reached(json, result->caveats);
    if (result->by_verdict && result->has_rules)
        fc_json_uint(json, "pending_verdicts", result->pending_verdicts);
    else if (result->by_verdict)
        fc_json_null(json, "pending_verdicts");
    fc_json_uint(json, "pending_offers", result->pending_offers);
    if (result->by_attestation)
        fc_json_text(json, "issuers", fc_issuers_state_name(result->issuers));
    if (result->unstated_count > 0)
        put_unstated(json, result);
}

/* -- the whole --------------------------------------------------------------------------------- */

static enum fc_err put_result(struct fc_json *json, const struct fc_search *search,
                              const struct fc_query_result *result)
{
    fc_json_uint(json, "total", result->total);
    fc_json_bool(json, "at_most", result->at_most);
    fc_json_uint(json, "entries", result->entries);
    fc_json_time(json, "as_of", result->as_of_ms);
    reserve_for_hits(json, result->hit_count);
    fc_json_array(json, "hits");
    const enum fc_err err = fc_search_hits_json(json, search, result);
    fc_json_end(json);
    put_facets(json, result);
    fc_show_span_json(json, "next", result->next);
    put_also(json, result);
    put_suggested_filters(json, result);
    put_completeness(json, result);
    if (search->query->currency != 0)
        put_conversion(json, search->query->currency, &result->exchange);
    fc_search_note_json(json, fc_query_note_to_show(search->note, &result->note));
    if (err != FC_OK || !search->reading)
        return err;
    const struct fc_search_labeller labeller = {search->words, result};
    return fc_search_reading_json(json, search->reading, &labeller,
                                  search->root ? search->root : "");
}

enum fc_err fc_search_answer(const struct fc_search *search, struct fc_json *json,
                             uint64_t *next_change_ms)
{
    struct fc_query_result *result = nullptr;
    enum fc_err err = fc_readable_search(search->readable, search->query, &result);
    if (err != FC_OK)
        return err;
    if (search->reading)
        fc_search_parts_set_order(&search->reading->parts, search->query);
    if (search->reading && search->loosens)
        err = fc_search_reading_loosen(search->reading, search->readable, search->query, result);
    if (err == FC_OK)
        err = put_result(json, search, result);
    *next_change_ms = result->next_change_ms;
    fc_query_result_destroy(result);
    return err;
}
