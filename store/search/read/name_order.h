/* All documents in the order of their names, kept between searches for the languages that were
 * asked for last. A document under a number never gets another name: only what came and went since
 * is looked at. */
#ifndef FC_STORE_SEARCH_READ_NAME_ORDER_H
#define FC_STORE_SEARCH_READ_NAME_ORDER_H

#include "store/search/read/names.h"

enum {
    FC_NAME_ORDERS_MAX = 8,              /* languages that sort alike share one */
    FC_NAME_ORDER_DOCS_MAX = 256 * 1024, /* with more, to make one would hold others up */
};

struct fc_name_orders;
void fc_name_orders_destroy(struct fc_name_orders *orders); /* NULL is fine */

/* Those that are seen, borrowed until the next call. */
FC_MUST_USE enum fc_err fc_run_name_order(struct fc_run *run, const struct fc_collation *collation,
                                          const uint32_t **docs, size_t *count);

#endif
