/* Reads Gaia-X labels and status lists from a credential's JSON, as it was signed. No JSON-LD
 * context is applied, so every node reads the same. Tagus is an older release of Gaia-X, and DOME
 * is a marketplace that issues labels. */
#ifndef FC_STORE_DERIVED_OFFERS_LABEL_H
#define FC_STORE_DERIVED_OFFERS_LABEL_H

#include "store/derived/offers/signed_credentials.h"
#include "store/model/codes/codes.h"

enum { FC_LABEL_ITEMS_MAX = 1024, FC_LABEL_STATUSES_MAX = 4 };

struct fc_label_item { /* a credential that the label lists */
    const char *id;    /* may be NULL */
    struct fc_hash digest;
    bool may_be_offer; /* by the type that the label gives it */
    bool is_unclear; /* it has an id, but its type says neither that it is an offer nor what else */
    bool is_level_1; /* it holds the provider's answers for Tagus level 1 */
};

/* A credentialStatus entry: the bit in a status list that revokes or suspends the label. */
struct fc_label_status {
    const char *list; /* the list's URL; NULL if unreadable, so the status is never known */
    uint32_t index;
    bool suspension; /* the bit suspends the label instead of revoking it */
};

struct fc_label {
    const struct fc_code *scheme;      /* NULL if its level is unknown */
    const char *subject;               /* its subject, or what it is assigned to; may be NULL */
    const struct fc_label_item *items; /* only those with a digest */
    uint32_t item_count;
    struct fc_label_status statuses[FC_LABEL_STATUSES_MAX];
    uint32_t status_count;
};

/* A quick test that saves parsing. It is false only for a document without a label. */
bool fc_label_may_be_in(struct fc_span document);

/* Reads a label into the arena. Returns FC_E_FORMAT if the credential is not a label, or
 * FC_E_NOMEM. */
enum fc_err fc_label_read(const struct fc_signed_credential *credential, struct fc_arena *arena,
                          struct fc_label *out);
bool fc_label_lists_digest(const struct fc_label *label, const struct fc_hash *digest);

/* If the credential holds a provider's answers for Tagus level 1, returns the id of the offer that
 * they are about. Otherwise returns NULL. */
const char *fc_label_assigned_to(const struct fc_signed_credential *credential);

/* Whether a key is that of a product specification in DOME, which its labels are about. */
bool fc_label_is_specification_key(const char *key);

struct fc_list_credential {
    const char *encoded;         /* the status list's bits, as in its "encodedList" */
    bool revocation, suspension; /* its purposes */
};

/* Reads a status list. Returns false if the credential is not one, or lacks an id or an issuer. */
bool fc_list_credential_read(const struct fc_signed_credential *credential,
                             struct fc_list_credential *out);

/* Returns whether a valid signature guarantees that the credential's JSON is as the issuer wrote
 * it. That is always so for a JWT, which signs the JSON itself.
 *
 * An embedded proof may sign only the RDF statements. Anyone could write the same statements with
 * other JSON names, and so hide an end date or a status from this reader. Such a credential is
 * therefore plain only if it has no inline context, no keywords but "@id" and "@type", no full IRIs
 * as names, and no prefix but "gx:". */
bool fc_credential_is_plain(const struct fc_signed_credential *credential);

#endif
