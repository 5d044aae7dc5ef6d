/* Sets of countries. Besides ISO 3166-1 alpha-2 codes, "EU" and "EEA" stand for their members. */
#ifndef FC_STORE_MODEL_DOCUMENT_COUNTRY_SET_H
#define FC_STORE_MODEL_DOCUMENT_COUNTRY_SET_H

#include "store/util/bytes.h"

struct fc_country_set {                     /* all zero is empty */
    uint32_t second_letters['Z' - 'A' + 1]; /* a bit for each, by the first letter */
};

void fc_country_set_add(struct fc_country_set *set, const char *code);
/* Adds a comma-separated list of codes and names. False: one of them is no country; the others are
 * added all the same. */
bool fc_country_set_read(struct fc_country_set *set, struct fc_span list);
/* For a group: whether the set has all its members. */
bool fc_country_set_has(const struct fc_country_set *set, const char *code);

/* Iterates over the codes that a code stands for: itself and, for a group, the members. `index`
 * counts from 0; NULL after the last. */
const char *fc_country_part(const char *code, size_t index);
/* Whether `code` is `group`, or lies wholly inside it. */
bool fc_country_is_in(const char *code, const char *group);

#endif
