/* Certification schemes. A code is a family, which may be followed by an edition and a level, as in
 * "c5", "c5:2020", "c5:type-2" and "c5:2020:type-2". Levels have no order: "fedramp:high" does not
 * match "fedramp:moderate". All results are static. */
#ifndef FC_STORE_MODEL_CODES_SCHEMES_H
#define FC_STORE_MODEL_CODES_SCHEMES_H

#include "store/model/codes/codes.h"

struct fc_scheme_name {
    const struct fc_code *code; /* NULL unless every word and sign is known, and they agree */
    bool is_exact;              /* false if the text has an edition or level that is not listed */
    bool is_mentioned;          /* the text contains a scheme's name, even if `code` is NULL */
};

/* fc_code_find returns this function's `code`, which suits a claim. */
struct fc_scheme_name fc_scheme_read(struct fc_span text);

/* Returns NULL if the text has an edition or level that is not listed. Use it for a query or a
 * grant, which must never widen. */
const struct fc_code *fc_scheme_find_exact(struct fc_span text);

/* Returns "iso-27001" for "iso-27001:2022". A code without an edition or level is returned as it
 * is. */
const struct fc_code *fc_code_without_edition(const struct fc_code *scheme);

/* Returns the level of a code, such as "type-2", or NULL. */
const char *fc_scheme_level(const struct fc_code *scheme);
const struct fc_code *fc_scheme_without_level(const struct fc_code *scheme);

/* Returns NULL if that combination is not listed. */
const struct fc_code *fc_scheme_with_level(const struct fc_code *scheme, const char *level);

enum { FC_SCHEME_MATCHES = 4 };

/* The codes by which a filter finds a scheme: its own, and then the broader ones. */
struct fc_scheme_matches {
    const struct fc_code *items[FC_SCHEME_MATCHES];
    size_t count;
};

struct fc_scheme_matches fc_scheme_matches(const struct fc_code *scheme); /* accepts NULL */

/* Whether `wanted` is among the matches of `scheme`. */
bool fc_scheme_satisfies(const struct fc_code *scheme, const struct fc_code *wanted);

#endif
