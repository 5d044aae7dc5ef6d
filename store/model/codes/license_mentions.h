/* Finds the licences that running text mentions, such as terms of use. */
#ifndef FC_STORE_MODEL_CODES_LICENSE_MENTIONS_H
#define FC_STORE_MODEL_CODES_LICENSE_MENTIONS_H

#include "store/model/codes/codes.h"
#include "store/util/bytes.h"

/* The licences that a text names, by name or by URL. Initialise it with zeros. */
struct fc_license_mentions {
    /* If a text names more licences than fit, each further one that is not open replaces the last
     * element, so that the result cannot look more open than it is. */
    const struct fc_code *codes[8];
    unsigned count;
    /* Not NULL if the text also restricts the use in words: "all rights reserved". */
    const struct fc_code *restriction;
};

/* Adds the licences that a text mentions to `found`. An open licence that its sentence denies is
 * left out. Thread-safe. */
void fc_license_mentions_add(struct fc_span text, struct fc_license_mentions *found);

#endif
