/* Appends one value or name to an entry's terms (analyser->terms). The first three functions return
 * whether the term was new. */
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

/* Adds a name that has no code. It is found in folded form and, if `counted`, counted as it is
 * written. */
void fc_terms_add_name(struct fc_analyser *analyser, enum fc_facet facet, const char *text,
                       bool counted);

/* Calls fc_terms_add_name for each of a value's labels and its IRI. At most one is counted: the
 * best label for `language`, or else the IRI. */
void fc_terms_add_names(struct fc_analyser *analyser, enum fc_facet facet,
                        const struct fc_desc_value *value, const char *language, bool counted);

#endif
