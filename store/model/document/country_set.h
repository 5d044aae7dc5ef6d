/* Sets of countries. Besides ISO 3166-1 alpha-2 codes, "EU" and "EEA" stand for their members. */
#ifndef FC_STORE_MODEL_DOCUMENT_COUNTRY_SET_H
#define FC_STORE_MODEL_DOCUMENT_COUNTRY_SET_H

#include "store/util/bytes.h"

/* Initialise it with zeros. "DE" is bit 'E' - 'A' of second_letters['D' - 'A']. */
struct fc_country_set {
    uint32_t second_letters['Z' - 'A' + 1];
};

void fc_country_set_add(struct fc_country_set *set, const char *code);

/* Adds a comma-separated list of codes and names. Returns false if the list is empty or an item is
 * not a country; the other items are still added. */
bool fc_country_set_read(struct fc_country_set *set, struct fc_span list);

/* For "EU" or "EEA", returns whether the set has all the members. */
bool fc_country_set_has(const struct fc_country_set *set, const char *code);

/* Iterates over the codes that a code stands for: itself and, for a group, the members. `index`
 * counts from 0; NULL after the last. */
const char *fc_country_part(const char *code, size_t index);

/* Whether `code` is `group`, or lies wholly inside it. */
bool fc_country_is_in(const char *code, const char *group);

#endif
