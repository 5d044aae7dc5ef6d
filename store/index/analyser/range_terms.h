/* Range terms: an entry's dates, bounding box and price, as values of the index's columns. */
#ifndef FC_STORE_INDEX_ANALYSER_RANGE_TERMS_H
#define FC_STORE_INDEX_ANALYSER_RANGE_TERMS_H

#include "store/model/description/description.h"

/* Appends them to `terms`, which records a failed allocation. */
void fc_range_terms_add(struct fc_buf *terms, const struct fc_description *about);
/* False if the description gives no price as a number. What is free costs 0. */
bool fc_range_price(const struct fc_description *about, double *amount);

#endif
