/* Query fields and the values that they accept. */
#ifndef FC_STORE_SEARCH_PARSE_FIELDS_H
#define FC_STORE_SEARCH_PARSE_FIELDS_H

#include "store/search/parse/query_types.h"

bool fc_query_is_text(enum fc_query_field field);
bool fc_query_is_day(enum fc_query_field field);
bool fc_query_is_date(enum fc_query_field field); /* modified, issued or time */
bool fc_query_takes(enum fc_query_field field, enum fc_query_match match);
bool fc_query_is_id(struct fc_span text); /* a full id or a prefix of one */
/* The field that a misspelt word may have meant; NULL: none. */
const char *fc_query_field_near(struct fc_span name);

/* Localised field and state names, as on the web page: a user who sees "Land" can type
 * "Land:Frankreich". tests/unit/store/search/parse/test_shown_names.c checks them against
 * node/web/i18n. */

/* FC_E_MISSING: unknown name. */
FC_MUST_USE enum fc_err fc_field_named(struct fc_span name, enum fc_query_field *field);
const char *fc_state_named(struct fc_span text); /* NULL: not a state */

/* Whether a word such as "sovereign:yes" was probably meant as a filter. Identifiers such as
 * "urn:x:1", "gx:Region" and "27001:2022" are not. */
bool fc_query_looks_like_filter(struct fc_span word);

#endif
