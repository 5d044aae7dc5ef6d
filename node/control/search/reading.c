#include "node/control/search/reading.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/util/append.h"
#include "store/util/ascii.h"

static void init_query(struct fc_query *query, const struct fc_search_request *request,
                       uint32_t limit)
{
    fc_query_init(query);
    query->limit = limit;
    query->now_ms = request->now_ms;
    query->hide_supporting = true;
}

static enum fc_err look_up(void *ctx, const char *text, uint32_t limit,
                           struct fc_sentence_found *found)
{
    const struct fc_search_request *request = ctx;
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    init_query(&query, request, limit);
    enum fc_err err = fc_query_parse(&query, fc_span_str(text), nullptr);
    fc_query_demand(&query);
    if (err == FC_OK)
        err = fc_readable_search(request->readable, &query, &result);
    if (err != FC_OK)
        return err;
    found->has_match = result->total > 0;
    for (uint32_t i = 0; i < result->hit_count; i++)
        fc_sentence_found_add(found, &result->hits[i]);
    fc_query_result_destroy(result);
    return FC_OK;
}

/* The reading has only the parts of the parameters yet. */
static enum fc_err interpret(struct fc_search_reading *reading, struct fc_search_request request)
{
    struct fc_buf filters = {};
    for (size_t i = 0; i < reading->parts.count; i++) {
        const struct fc_search_part *part = &reading->parts.items[i];
        /* A lookup would otherwise list the offers that fail the filter. */
        if (part->kind != FC_SEARCH_UNSTATED)
            fc_buf_format(&filters, "%.*s ", FC_SPAN_ARGS(part->query));
    }
    const struct fc_sentence_request sentence = {.text = request.text,
                                                 .language = request.language,
                                                 .filters = fc_buf_span(&filters),
                                                 .lookup = look_up,
                                                 .ctx = &request};
    enum fc_err err = fc_buf_check(&filters);
    if (err == FC_OK)
        err = fc_interpret(&sentence, &reading->sentence);
    fc_buf_finish(&filters);
    return err;
}

static enum fc_err find_titled(struct fc_search_reading *reading,
                               const struct fc_search_request *request)
{
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    char participant[65], key[65];
    init_query(&query, request, 1);
    query.snippets = false;
    enum fc_err err = fc_query_clause(&query, false);
    if (err == FC_OK)
        err = fc_query_term(&query, FC_QUERY_NAME, FC_QUERY_EQUAL, fc_ascii_strip(request->text));
    if (err == FC_OK)
        err = fc_readable_search(request->readable, &query, &result);
    if (err == FC_OK && result->hit_count > 0)
        (void)snprintf(reading->titled, sizeof reading->titled, "/entry/%s/%s",
                       fc_hex_32(result->hits[0].participant.b, participant),
                       fc_hex_32(result->hits[0].key_hash.b, key));
    fc_query_result_destroy(result);
    return err;
}

enum fc_err fc_search_reading_create(const struct fc_search_request *request,
                                     struct fc_search_reading **out)
{
    struct fc_search_reading *reading = calloc(1, sizeof *reading);
    enum fc_err err = FC_OK;
    *out = reading;
    if (!reading)
        return FC_E_NOMEM;
    reading->query = request->text;
    fc_search_parts_add_parameters(&reading->parts, request->query_string);
    if (request->interprets && fc_ascii_strip(request->text).len > 0)
        err = interpret(reading, *request);
    fc_search_parts_add_text(&reading->parts, request->text, &reading->sentence);
    if (reading->sentence.is_read)
        reading->query = fc_span_str(reading->sentence.query);
    if (reading->parts.is_sentence)
        err = find_titled(reading, request);
    if (reading->parts.failed)
        return FC_E_NOMEM;
    return err;
}

void fc_search_reading_destroy(struct fc_search_reading *reading)
{
    if (!reading)
        return;
    fc_search_parts_finish(&reading->parts);
    fc_sentence_finish(&reading->sentence);
    free(reading);
}
