/* The documents whose price today is not the one in the index's columns
 * (store/index/analyser/price_values.h). */
#ifndef FC_STORE_SEARCH_READ_DATED_PRICES_H
#define FC_STORE_SEARCH_READ_DATED_PRICES_H

#include "store/index/analyser/price_values.h"
#include "store/search/read/search_run.h"

struct fc_dated_price {
    uint32_t doc;
    struct fc_price_values values;
};

struct fc_dated_prices {
    struct fc_docs *docs; /* all of them; may include deleted ones */
    /* Those that have a price today. The others have none. */
    struct fc_dated_price *items;
    size_t count, capacity;
};

/* Reads them once for each part of a search, which keeps them. */
enum fc_err fc_dated_prices_get(struct fc_search_run *part, const struct fc_dated_prices **out);
void fc_dated_prices_destroy(struct fc_dated_prices *prices); /* NULL is fine */

/* Returns the values of a dated document, or NULL if it has no price today. Sort them first. */
void fc_dated_prices_sort(struct fc_dated_prices *prices);
const struct fc_price_values *fc_dated_prices_find(const struct fc_dated_prices *prices,
                                                   uint32_t doc);

/* Corrects the result of a filter on the stored values. It removes the dated documents from
 * `matches`, and adds those whose values today pass `test`. */
enum fc_err fc_dated_prices_correct(struct fc_search_run *part,
                                    bool (*test)(const struct fc_price_values *values,
                                                 const void *ctx),
                                    const void *ctx, struct fc_docs *matches);

#endif
