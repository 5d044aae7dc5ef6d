/* Cards: what a list of results shows of an entry's document, namely its dates and status, and the
 * names of its licences and formats. A card is packed into one span, which is cheap to cache and to
 * copy. The strings that are read from it point into that span. */
#ifndef FC_STORE_SEARCH_READ_CARD_H
#define FC_STORE_SEARCH_READ_CARD_H

#include "store/model/description/document.h"

enum fc_card_field {
    FC_CARD_MODIFIED = 1,
    FC_CARD_LICENSE,
    FC_CARD_FORMAT,
    FC_CARD_VALID_FROM,
    FC_CARD_VALID_UNTIL,
    FC_CARD_LIFECYCLE,
    FC_CARD_PROOF, /* how it is signed, if it is */
    /* The name of a role, such as "governing_law", for which the document states no jurisdiction. A
     * card has one such value for each of those roles. */
    FC_CARD_UNSTATED,
    FC_CARD_SERVICE_WARNING, /* of a size whose service is not active */
};

/* Writes a document's card, unless `out` is NULL, and returns its size in bytes. */
size_t fc_card_pack(const struct fc_document *document, uint8_t *out);

/* Returns the field's first value, or NULL. */
const char *fc_card_first(struct fc_span card, enum fc_card_field field);

/* Returns the field's next value and moves `*rest` past it; NULL after the last. */
const char *fc_card_next(struct fc_span *rest, enum fc_card_field field);

#endif
