/* Name lists: the names of one thing in many languages, in one string such as
 * "|allemand|deutsch|german|". Each name is folded (words.h), and has single spaces between its
 * words. To look up a text, convert it to this list form and search with strstr. */
#ifndef FC_STORE_UTIL_TEXT_NAME_LIST_H
#define FC_STORE_UTIL_TEXT_NAME_LIST_H

#include "store/util/bytes.h"

enum { FC_LISTED_NAME_BYTES = 192 };

/* Converts a text to list form: "Santé publique" becomes "|sante publique|". Returns false if it
 * has no words, or is too long. */
bool fc_listed_name(struct fc_span text, char out[FC_LISTED_NAME_BYTES]);

#endif
