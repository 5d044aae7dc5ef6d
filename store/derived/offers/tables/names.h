/* A name is a short hash that identifies something on which an offer's links or attestations
 * depend, such as an entry, an issuer or a status list. Names have two uses:
 *
 * - Evidence (a label, a status list or a register row) is filed under the name by which an offer
 *   looks for it.
 * - The job that processes an offer records each name that it looks up. When the named thing
 *   changes, the jobs that recorded its name are repeated.
 *
 * This header is private to its folder. */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_NAMES_H
#define FC_STORE_DERIVED_OFFERS_TABLES_NAMES_H

#include "store/util/crypto.h"

/* Identifies something that a job can depend on. Its scope is a feed, a status list, or a constant.
 * Both parts are hashes, so whatever is found under a name must still be checked. */
struct fc_offer_name {
    uint64_t scope;
    uint32_t id;
};

/* These three name an entry of a participant's feed. The first takes the 32-bit hash of the entry's
 * key or subject as `id`. The other two compute that hash from the text. */
struct fc_offer_name fc_offer_name_in_feed(const struct fc_hash *participant, uint32_t id);
struct fc_offer_name fc_offer_name_of_key(const struct fc_hash *participant, const char *key);
struct fc_offer_name fc_offer_name_of_subject(const struct fc_hash *participant,
                                              const char *subject);

/* Names the register rows that certify a participant itself, the "holder", rather than particular
 * offers. */
struct fc_offer_name fc_offer_name_of_holder(const struct fc_hash *participant);
bool fc_offer_name_is_holder(struct fc_offer_name name);

/* These three name inputs other than documents (facts.h). The first names a participant's certified
 * name and URL and, for restricted offers, the state of its public feed. The second names an
 * issuer's or a mirror's entry in the rules. The third names all public evidence at once, and is
 * used only for restricted offers. */
struct fc_offer_name fc_offer_name_of_feed(const struct fc_hash *participant);
struct fc_offer_name fc_offer_name_of_issuer(const char *id);
struct fc_offer_name fc_offer_name_of_public_evidence(void);

/* These two name the section "identities", and the set of members with their names and URLs. */
struct fc_offer_name fc_offer_name_of_identities(void);
struct fc_offer_name fc_offer_name_of_members(void);

/* Names a document by its number in the search index. The name is reported as changed when the
 * document vanishes. */
struct fc_offer_name fc_offer_name_of_doc(uint32_t doc);

/* Names a credential that a trusted label lists. `id_hash` is fc_key_hash of its id. */
struct fc_offer_name fc_offer_name_of_labelled(const struct fc_hash *id_hash);

/* These two name a status list, and one bit of it. */
struct fc_offer_name fc_offer_name_of_list(const char *issuer, const char *list);
struct fc_offer_name fc_offer_name_of_bit(struct fc_offer_name list, uint32_t index);

/* The short form in which jobs record names. A collision costs a needless job. */
uint32_t fc_offer_name_hash(struct fc_offer_name name);

#endif
