/* ISO 639: the languages that have a two-letter code, with their three-letter codes. */
#ifndef FC_STORE_UTIL_TEXT_ISO639_H
#define FC_STORE_UTIL_TEXT_ISO639_H

#include <stddef.h>

struct fc_iso639 {
    char alpha3[4], alpha2[3];
    const char *name; /* in English; NULL for a bibliographic code, such as "ger" beside "deu" */
};

/* Returns the two-letter code for a three-letter one (ignoring case), or NULL if there is none. */
const char *fc_iso639_alpha2(const char *alpha3);

/* Returns a row of the table, counted from 0, or NULL after the last. */
const struct fc_iso639 *fc_iso639_at(size_t number);

#endif
