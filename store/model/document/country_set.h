/* Sets of countries. The functions take ISO 3166-1 alpha-2 codes. They also take the codes of two
 * groups, "EU" and "EEA", which stand for all their member states. Åland and the outermost regions
 * count as part of their member states too. */
#ifndef FC_STORE_MODEL_DOCUMENT_COUNTRY_SET_H
#define FC_STORE_MODEL_DOCUMENT_COUNTRY_SET_H

#include "store/util/bytes.h"

/* A bitmap with one bit for each pair of letters. A code's first letter selects the array element,
 * and its second letter selects the bit. A struct of all zeros is the empty set. */
struct fc_country_set {
    uint32_t second_letters['Z' - 'A' + 1];
};

void fc_country_set_add(struct fc_country_set *set, const char *code);

/* Adds a comma-separated list of codes and names. Returns false if the list is empty or an item is
 * not a country; the other items are still added. */
bool fc_country_set_read(struct fc_country_set *set, struct fc_span list);

/* For "EU" or "EEA", returns whether the set has all the members. */
bool fc_country_set_has(const struct fc_country_set *set, const char *code);

/* Lists the codes that `code` covers, one per call. Index 0 gives `code` itself. The following
 * indexes give a group's members, then the regions, and for "EEA" finally "EU". Returns NULL after
 * the last code. */
const char *fc_country_part(const char *code, size_t index);

/* Whether `code` is `group`, or lies wholly inside it. */
bool fc_country_is_in(const char *code, const char *group);
bool fc_countries_are_in(const char *const *codes, size_t count, const char *group);

#endif
