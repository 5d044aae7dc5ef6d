/* The groups of filter terms that filter_terms.c adds, each in the file of its name. */
#ifndef FC_STORE_INDEX_ANALYSER_FILTER_TERMS_H
#define FC_STORE_INDEX_ANALYSER_FILTER_TERMS_H

#include "store/index/analyser/facet_terms.h"

void fc_place_terms_add(struct fc_analyser *analyser, const struct fc_description *about);
void fc_certificate_terms_add(struct fc_analyser *analyser, const struct fc_description *about);
void fc_price_terms_add(struct fc_analyser *analyser, const struct fc_description *about);
void fc_range_terms_add(struct fc_analyser *analyser, const struct fc_description *about);

#endif
