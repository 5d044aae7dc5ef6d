#include "node/control/search/page_defaults.h"

#include <stdio.h>

#include "store/model/price/currency.h"
#include "store/search/parse/ranges.h"

unsigned fc_search_currency_default(const struct fc_query *query)
{
    for (uint16_t i = 0; i < query->term_count; i++) {
        const struct fc_query_term *term = &query->terms[i];
        struct fc_monthly_range range;
        if (term->field == FC_QUERY_MONTHLY &&
            fc_range_monthly_read(fc_span(query->text + term->at, term->len), 0, &range))
            return range.currency_rank;
    }
    return FC_EURO_RANK;
}

void fc_search_page_defaults(struct fc_query *query, const char *languages)
{
    (void)snprintf(query->language, sizeof query->language, "%s",
                   fc_words_language(fc_words_choose(languages)));
    (void)snprintf(query->languages, sizeof query->languages, "%s", languages);
    if (query->currency == 0)
        query->currency = fc_search_currency_default(query);
}
