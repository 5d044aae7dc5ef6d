#include "node/control/rpc/search/unjudged_json.h"
#include "store/search/parse/filter_syntax.h"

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

void fc_search_unjudged_json(struct fc_json *json, const struct fc_query *query,
                             const struct fc_query_result *result)
{
    if (result->unstated_count > 0)
        put_unstated(json, result);
    if (query->currency != 0)
        put_conversion(json, query->currency, &result->exchange);
}

/* A note has its filter's list of values, but not the filter. */
static bool is_about_strict_filter(const struct fc_query_fault *note)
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
    if (is_about_strict_filter(note))
        fc_json_bool(json, "note_strict", true);
}
