/* Detects changes outside the documents that may affect an offer's attestations or links. Each such
 * input is called a fact, and is stored as a name (names.h) with a hash of its value. Comparing the
 * stored facts with the current ones shows which offers must be checked again. The facts are:
 *
 * - for each trusted issuer and mirror, its entry in the rules, and whether it is a member in good
 * standing;
 * - the name and URL in a member's certificate;
 * - the members' identities, and who the members are;
 * - for a private view, which is a replica of decrypted restricted offers, also the state of the
 *   public feeds and of the public labels, status lists and register rows. */
#ifndef FC_STORE_DERIVED_OFFERS_FACTS_H
#define FC_STORE_DERIVED_OFFERS_FACTS_H

#include "store/derived/offers/run.h"

/* Appends all current facts to `out`, encoded and sorted. */
enum fc_err fc_offer_facts_collect(struct fc_offer_run *run, struct fc_buf *out);

/* Compares two results of fc_offer_facts_collect. Adds to `names` the name hashes of the facts that
 * were added, removed or changed. */
void fc_offer_facts_compare(struct fc_span before, struct fc_span now, struct fc_docs *names);

#endif
