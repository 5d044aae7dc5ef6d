/* A search hit does not include its document. This file fetches the document from the node, and
 * builds the same rows from it as the web page does. */
#include "node/cmd/catalogue/search_rows.h"

#include <math.h>

#include "store/search/read/conversion.h"
#include "store/util/date.h"

void fc_search_rows_read(struct fc_client *client, const struct fc_query_hit *hit,
                         const struct fc_row_reader *reader, struct fc_search_rows *out)
{
    *out = (struct fc_search_rows){};
    const bool is_service = fc_span_eq(hit->kind, fc_span_str("service"));
    if (!is_service && hit->attestations.len == 0)
        return;
    if (fc_client_content(client, &hit->participant, &hit->key_hash, &out->content) != FC_OK ||
        fc_client_extras(client, &hit->participant, &hit->key_hash, &out->extras) != FC_OK)
        return;
    const struct fc_document_extras linked = fc_offer_extras_view(&out->extras);
    if (fc_document_describe_with(fc_buf_span(&out->content), &linked, &out->document) != FC_OK)
        return;
    if (fc_fact_rows_of_entry(&out->document.about, reader, FC_ROWS_CARD, &out->rows) != FC_OK)
        fc_fact_rows_finish(&out->rows);
}

static const char *text_or_empty(const struct fc_json_value *object, const char *name)
{
    const char *text = fc_json_get_text(object, name);
    return text ? text : "";
}

/* `converted` is what fc_conversion_extend_json has added to a monthly cost. */
static void read_conversion(const struct fc_json_value *converted, struct fc_converted_cost *cost,
                            struct fc_exchange *exchange)
{
    struct fc_date date;
    const double amount = fc_json_as_real(fc_json_get(converted, "amount"));
    cost->cents = (uint64_t)llround(amount * 100);
    cost->currency = text_or_empty(converted, "currency");
    cost->rate = fc_json_as_real(fc_json_get(converted, "rate"));
    if (fc_date_parse(fc_span_str(text_or_empty(converted, "date")), FC_DATE_RFC3339, &date))
        exchange->date_ms = (uint64_t)fc_date_ms(&date);
    (void)snprintf(exchange->rates.sender, sizeof exchange->rates.sender, "%s",
                   text_or_empty(converted, "sender"));
    (void)snprintf(exchange->participant_name, sizeof exchange->participant_name, "%s",
                   text_or_empty(converted, "participant_name"));
}

void fc_search_rows_read_for_table(struct fc_client *client, const struct fc_query_hit *hit,
                                   struct fc_row_reader reader, struct fc_search_rows *out)
{
    struct fc_json_value *monthly = nullptr;
    struct fc_converted_cost cost;
    struct fc_exchange exchange = {};
    const struct fc_json_value *converted = nullptr;
    if (hit->monthly.len > 0 && fc_json_parse(hit->monthly, &monthly, nullptr) == FC_OK)
        converted = fc_json_get(monthly, "converted");
    if (converted) {
        read_conversion(converted, &cost, &exchange);
        reader.converted = &cost;
        reader.exchange = &exchange;
    }
    fc_search_rows_read(client, hit, &reader, out);
    if (hit->has_distance)
        fc_machine_line_add_distance(&out->rows, hit->distance_km);
    fc_json_free(monthly);
}

void fc_search_rows_finish(struct fc_search_rows *rows)
{
    fc_fact_rows_finish(&rows->rows);
    fc_document_finish(&rows->document);
    fc_offer_extras_finish(&rows->extras);
    fc_buf_finish(&rows->content);
}
