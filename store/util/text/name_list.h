/* Name lists: the names of one thing in many languages, each folded, with words separated by a
 * space, between bars: "|allemand|deutsch|german|". */
#ifndef FC_STORE_UTIL_TEXT_NAME_LIST_H
#define FC_STORE_UTIL_TEXT_NAME_LIST_H

#include "store/util/bytes.h"

enum { FC_LISTED_NAME_BYTES = 192 };

/* Converts a text to list form, with its bars; false: it has no words, or too many. */
bool fc_listed_name(struct fc_span text, char out[FC_LISTED_NAME_BYTES]);

#endif
