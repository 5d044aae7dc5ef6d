/* Marks that say how an offer can be obtained. Interfaces use them to avoid parsing entries that
 * cannot be part of an answer. Each is a filter item of the kind FC_FILTER_ACCESS. */
#ifndef FC_STORE_INDEX_ANALYSER_ACCESS_MARKS_H
#define FC_STORE_INDEX_ANALYSER_ACCESS_MARKS_H

#include "store/core/record/entry.h"

/* A document in doubt gets neither of the first two, so that it is still read. */
enum fc_access_mark {
    /* It states no usage policy, and is identified by its entry's key, which is an absolute IRI. */
    FC_ACCESS_NO_POLICY,
    /* It has that mark, and also no distribution and no endpoint. */
    FC_ACCESS_NO_POLICY_OR_ADDRESS,
    FC_ACCESS_HAS_DISTRIBUTION,
};

struct fc_analyser;
struct fc_document;

/* Whether a property with this local name, in any namespace, gives a usage policy. */
bool fc_access_is_policy(const char *local);

void fc_access_marks_add(struct fc_analyser *analyser, const struct fc_entry *entry,
                         const struct fc_document *document);

#endif
