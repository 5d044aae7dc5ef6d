/* A cache of all documents sorted by name, with one order for each recently used language. A
 * changed entry gets a new document number, so the name behind a number never changes. Updating an
 * order therefore only has to process additions and deletions. */
#ifndef FC_STORE_SEARCH_READ_NAME_ORDER_H
#define FC_STORE_SEARCH_READ_NAME_ORDER_H

#include "store/search/read/key_columns.h"
#include "store/search/read/names.h"

enum {
    FC_NAME_ORDERS_MAX = 8, /* languages that sort alike share one */
    /* With more documents, building an order would block other requests. */
    FC_NAME_ORDER_DOCS_MAX = 256 * 1024,
};

struct fc_name_orders;
void fc_name_orders_destroy(struct fc_name_orders *orders); /* NULL is fine */

/* Gets the visible documents in order of name. The list is borrowed until the next call. */
FC_MUST_USE enum fc_err fc_name_order_get(struct fc_search_run *run,
                                          const struct fc_collation *collation,
                                          const uint32_t **docs, size_t *count);

/* Gets another cache, that of the sort keys which key_order.h uses. It has nothing to do with
 * names, but is stored with the name orders because the same events invalidate it. Fails with
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_name_order_key_columns(struct fc_search_run *run,
                                                  struct fc_key_columns **columns);

#endif
