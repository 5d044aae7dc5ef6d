/* What a request asks for beside its path: the reader's language and currency, and filters. */
#ifndef FC_NODE_HTTP_SERVER_REQUEST_OPTIONS_H
#define FC_NODE_HTTP_SERVER_REQUEST_OPTIONS_H

#include "node/control/rows/fact_rows.h"
#include "node/control/search/filters.h"
#include "node/http/server/http.h"
#include "store/search/read/conversion.h"

/* A reader, with the storage for its list of languages. It must not be copied. */
struct fc_request_reader {
    struct fc_row_reader reader; /* points into this struct */
    char languages[FC_LANGUAGE_LIST_BYTES];
};

/* Sets up a row reader in `out` from the request's "lang" parameter and Accept-Language, and
 * returns it. */
const struct fc_row_reader *fc_request_reader(struct fc_http_call *call,
                                              struct fc_request_reader *out);

/* The storage for a reader's conversion outside a search. */
struct fc_request_rates {
    struct fc_exchange exchange;
    struct fc_conversion conversion;
};

/* Returns the rank of the request's "currency", or `otherwise` if it names no known one. */
unsigned fc_request_currency(const struct fc_http_call *call, unsigned otherwise);

/* Makes `reader` convert monthly costs to the currency of this rank, and borrow from `rates`. If
 * the rank is 0 or the rates cannot be read, costs stay as they are listed. */
void fc_request_convert(struct fc_http_call *call, struct fc_replica *replica, unsigned currency,
                        struct fc_request_rates *rates, struct fc_row_reader *reader);

/* fc_search_filters_read for the request's parameters. */
bool fc_request_filters(const struct fc_http_call *call, struct fc_query *query,
                        struct fc_search_filters *filters);

#endif
