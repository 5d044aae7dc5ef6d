/* Which field takes what. */
#ifndef FC_STORE_SEARCH_PARSE_FIELDS_H
#define FC_STORE_SEARCH_PARSE_FIELDS_H

#include "store/search/parse/question.h"

bool fc_query_is_text(enum fc_query_field field);
bool fc_query_is_day(enum fc_query_field field);
bool fc_query_takes(enum fc_query_field field, enum fc_query_match match);
bool fc_query_is_id(struct fc_span text); /* as many digits as an id has, or its first ones */
/* The field that a word was perhaps to be, with a typing mistake; NULL: none. */
const char *fc_query_field_near(struct fc_span name);

#endif
