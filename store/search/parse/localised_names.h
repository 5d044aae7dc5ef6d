/* Localised field and state names, as on the web page: a user who sees "Land" can type
 * "Land:Frankreich". tests/unit/store/search/parse/test_shown_names.c checks them against
 * node/web/i18n. */
#ifndef FC_STORE_SEARCH_PARSE_LOCALISED_NAMES_H
#define FC_STORE_SEARCH_PARSE_LOCALISED_NAMES_H

#include "store/search/parse/query_types.h"

/* FC_E_MISSING: unknown name. */
FC_MUST_USE enum fc_err fc_field_named(struct fc_span name, enum fc_query_field *field);
const char *fc_state_named(struct fc_span text); /* NULL: not a state */

#endif
