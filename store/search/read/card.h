/* What a list of results shows of an entry's description: its modification date, and the names of
 * its licences and formats. They are packed into one span, which is cheap to cache and to copy. */
#ifndef FC_STORE_SEARCH_READ_CARD_H
#define FC_STORE_SEARCH_READ_CARD_H

#include "store/model/description/description.h"

enum fc_card_field { FC_CARD_MODIFIED = 1, FC_CARD_LICENSE, FC_CARD_FORMAT };

/* Returns the size in bytes, and writes them unless `out` is NULL. */
size_t fc_card_pack(const struct fc_description *about, uint8_t *out);
/* Returns the field's next value and moves `*rest` past it; NULL after the last. */
const char *fc_card_next(struct fc_span *rest, enum fc_card_field field);

#endif
