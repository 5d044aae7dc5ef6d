/* Query fields and the values that they accept. */
#ifndef FC_STORE_SEARCH_PARSE_FIELDS_H
#define FC_STORE_SEARCH_PARSE_FIELDS_H

#include "store/search/parse/query_types.h"

/* Whether the field is searched by words. */
bool fc_query_is_text(enum fc_query_field field);

/* Whether the field is one end of an entry's period of validity: valid-from or valid-until. */
bool fc_query_is_day(enum fc_query_field field);

/* Whether the field is one of the data's own dates: modified, issued or time. */
bool fc_query_is_date(enum fc_query_field field);

/* Whether the field supports this type of match. */
bool fc_query_takes(enum fc_query_field field, enum fc_query_match match);

/* Whether the text is a full id or a prefix of one. */
bool fc_query_is_id(struct fc_span text);

/* Returns the name of the field that a misspelt word may have meant, or NULL. */
const char *fc_query_field_near(struct fc_span name);

/* Finds a field by its localised name, as on the web page: a user who sees "Land" can type
 * "Land:Frankreich". Hyphens or underscores may join the words of a name. Returns FC_E_MISSING for
 * an unknown name. The names are in field_names.txt. */
enum fc_err fc_field_named(struct fc_span name, enum fc_query_field *field);

/* Translates a localised value of the "state" filter into the value that queries use. Returns NULL
 * for an unknown name. The names are in state_names.txt. */
const char *fc_state_named(struct fc_span text);

/* Whether a text is this name. Case is ignored, and '-', '_' and a space are the same. */
bool fc_query_is_same_name(struct fc_span text, struct fc_span name);

/* Whether a word such as "sovereign:yes" was probably meant as a filter. Identifiers such as
 * "urn:x:1", "gx:Region" and "27001:2022" are not. */
bool fc_query_looks_like_filter(struct fc_span word);

#endif
