/* Facts: what jobs depend on besides documents. These are each issuer's entry in the rules with its
 * standing, members' certified names and URLs and, for a private view, the state of the public
 * feeds and evidence. A fact is a name (names.h) and a hash of its value. */
#ifndef FC_STORE_DERIVED_OFFERS_FACTS_H
#define FC_STORE_DERIVED_OFFERS_FACTS_H

#include "store/derived/offers/run.h"

/* Appends all current facts to `out`, encoded and sorted. */
FC_MUST_USE enum fc_err fc_offer_facts_make(struct fc_offer_run *run, struct fc_buf *out);

/* Compares two results of fc_offer_facts_make. Adds to `names` the name hashes of the facts that
 * were added, removed or changed. */
void fc_offer_facts_compare(struct fc_span before, struct fc_span now, struct fc_docs *names);

#endif
