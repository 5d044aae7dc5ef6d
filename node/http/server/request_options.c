#include "node/http/server/request_options.h"

#include "store/model/price/currency.h"

const struct fc_row_reader *fc_request_reader(struct fc_http_call *call,
                                              struct fc_request_reader *out)
{
    struct fc_span requested = {};
    (void)fc_http_query(call, "lang", &requested);
    fc_languages_read(requested, fc_http_header(call, "Accept-Language"), out->languages);
    out->reader = (struct fc_row_reader){fc_words_choose(out->languages), out->languages,
                                         fc_http_now_ms(call)};
    return &out->reader;
}

unsigned fc_request_currency(const struct fc_http_call *call, unsigned otherwise)
{
    struct fc_span value;
    char code[4] = "";
    if (fc_http_query(call, "currency", &value) && value.len == sizeof code - 1)
        memcpy(code, value.data, value.len);
    if (fc_currency_rank(code) == 0)
        return otherwise;
    return fc_currency_rank(code);
}

void fc_request_convert(struct fc_http_call *call, struct fc_replica *replica, unsigned currency,
                        struct fc_request_rates *rates, struct fc_row_reader *reader)
{
    uint64_t next_change_ms = UINT64_MAX;
    if (currency == 0 ||
        fc_exchange_load(replica, reader->now_ms, &next_change_ms, &rates->exchange) != FC_OK)
        return;
    fc_http_again_until(call, next_change_ms);
    fc_conversion_init(&rates->conversion, &rates->exchange, currency);
    reader->conversion = &rates->conversion;
    reader->exchange = &rates->exchange;
}

static bool parameter_at(const void *call, const char *name, size_t index, struct fc_span *value)
{
    return fc_http_query_at(call, name, index, value);
}

bool fc_request_filters(const struct fc_http_call *call, struct fc_query *query,
                        struct fc_search_filters *filters)
{
    return fc_search_filters_read(parameter_at, call, query, filters);
}
