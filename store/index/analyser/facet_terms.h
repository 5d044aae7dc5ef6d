/* Appends facet terms to analyser->terms, the terms of the entry that is being analysed. A facet is
 * an attribute such as the licence. A search can filter by it, and can count how many hits have
 * each of its values. Every term added here can match a filter, but only some appear in those
 * counts.
 *
 * The functions that return a bool return whether the entry did not have the term yet. */
#ifndef FC_STORE_INDEX_ANALYSER_FACET_TERMS_H
#define FC_STORE_INDEX_ANALYSER_FACET_TERMS_H

#include "store/index/analyser/analyser.h"
#include "store/index/analyser/filter_values.h"

/* Adds a value that the entry is counted under. */
bool fc_terms_add_value(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span value);

/* Adds a term that is not counted. `kind` is an enum fc_filter_term, or a facet. */
bool fc_terms_add_filter(struct fc_analyser *analyser, unsigned kind, struct fc_span value);

/* Adds another name that the entry is found by, but not counted under. */
bool fc_terms_add_alias(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span text);

/* Adds a free-text name, which is not in the facet's code list. Filters match its folded form, in
 * lower case and without accents. If `counted` is set, the entry is also counted under the name as
 * it is written. */
void fc_terms_add_name(struct fc_analyser *analyser, enum fc_facet facet, const char *text,
                       bool counted);

/* Calls fc_terms_add_name for each of a value's labels and its IRI. At most one is counted: the
 * best label for `language`, or else the IRI. */
void fc_terms_add_names(struct fc_analyser *analyser, enum fc_facet facet,
                        const struct fc_desc_value *value, const char *language, bool counted);

#endif
