/* Names identify what an offer job can depend on. Evidence is filed under names, and each job
 * watches those that it looked up, so that a change finds the jobs to repeat. Private to this
 * folder. */
#ifndef FC_STORE_DERIVED_OFFERS_NAMES_H
#define FC_STORE_DERIVED_OFFERS_NAMES_H

#include "store/util/crypto.h"

/* Identifies something that a job can depend on. Its scope is a feed, a status list, or a constant.
 * Both parts are hashes, so whatever is found under a name must still be checked. */
struct fc_offer_name {
    uint64_t scope;
    uint32_t id;
};

/* These three name an entry of a feed: by the 32-bit hash of its key or subject, by its key, and by
 * its subject. */
struct fc_offer_name fc_offer_name_in_feed(const struct fc_hash *participant, uint32_t id);
struct fc_offer_name fc_offer_name_of_key(const struct fc_hash *participant, const char *key);
struct fc_offer_name fc_offer_name_of_subject(const struct fc_hash *participant,
                                              const char *subject);

/* Names the register rows that are about a participant itself. */
struct fc_offer_name fc_offer_name_of_holder(const struct fc_hash *participant);
bool fc_offer_name_is_holder(struct fc_offer_name name);

/* These three name facts (facts.h). */
struct fc_offer_name fc_offer_name_of_feed(const struct fc_hash *participant);
struct fc_offer_name fc_offer_name_of_issuer(const char *id);
struct fc_offer_name fc_offer_name_of_public_evidence(void);

/* Names a document. It is reported as changed when the document vanishes. */
struct fc_offer_name fc_offer_name_of_doc(uint32_t doc);

/* Names a credential that a trusted label lists. `id_hash` is fc_key_hash of its id. */
struct fc_offer_name fc_offer_name_of_labelled(const struct fc_hash *id_hash);

/* These two name a status list, and one bit of it. */
struct fc_offer_name fc_offer_name_of_list(const char *issuer, const char *list);
struct fc_offer_name fc_offer_name_of_bit(struct fc_offer_name list, uint32_t index);

/* The short form in which jobs record names. A collision costs a needless job. */
uint32_t fc_offer_name_hash(struct fc_offer_name name);

#endif
