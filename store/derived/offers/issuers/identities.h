/* Members' identities: the company numbers, domains and DIDs that the governors have recorded for
 * them. They are the section "identities" of the federation's rules (protocol.md, section 11.10). A
 * value that two members have counts for neither. */
#ifndef FC_STORE_DERIVED_OFFERS_ISSUERS_IDENTITIES_H
#define FC_STORE_DERIVED_OFFERS_ISSUERS_IDENTITIES_H

#include "store/derived/offers/issuers/trust_section.h"
#include "store/model/description/origin.h"
#include "store/util/hash_map.h"

#define FC_IDENTITIES_SECTION "identities"

enum {
    FC_IDENTITIES_MAX = 10000,
    FC_IDENTITY_VALUES_MAX = 12, /* of each kind, for one member */
    FC_IDENTITY_VALUE_BYTES = 501,
};

enum fc_identity_kind { FC_IDENTITY_NUMBER, FC_IDENTITY_DOMAIN, FC_IDENTITY_DID };
enum { FC_IDENTITY_KINDS = FC_IDENTITY_DID + 1 };

/* Returns "numbers", "domains" or "dids". */
const char *fc_identity_kind_name(enum fc_identity_kind kind);

/* Brings a value into the one form that the section and registers hold, or returns false:
 * - a number is "vat:", "lei:", "siren:" or "uei:", and capitals and digits;
 * - a domain is in lower case, without "www.";
 * - a DID has no path, query or fragment. */
bool fc_identity_normalise(enum fc_identity_kind kind, struct fc_span text,
                           char out[FC_IDENTITY_VALUE_BYTES]);

struct fc_identity_values {
    const char *items[FC_IDENTITY_VALUES_MAX];
    uint32_t count;
};

struct fc_member_identity {
    struct fc_hash participant;
    struct fc_identity_values values[FC_IDENTITY_KINDS];
};

struct fc_identities { /* all zero: there are none */
    enum fc_issuers_state state;
    struct fc_member_identity *items; /* none unless it is ready */
    uint32_t count;
    /* Private: */
    struct fc_hash stamp;
    struct fc_hash_map by_participant, by_value; /* to indexes into `items` */
    struct fc_arena arena;
};

void fc_identities_finish(struct fc_identities *identities);

/* Parses the section's JSON. Returns FC_E_FORMAT, with the reason in `error` unless that is NULL,
 * or FC_E_NOMEM. Finish `out` even after a failure. */
enum fc_err fc_identities_parse(struct fc_span data, struct fc_identities *out,
                                struct fc_error *error);

/* Appends one item of the section's list, as JSON on one line. */
void fc_member_identity_write(const struct fc_member_identity *identity, struct fc_buf *out);

/* Makes `identities` those that count now in the public replica. It must be zeroed or from an
 * earlier call, and is read again only if the section has changed. While a charter is disputed, a
 * value counts only if every newer version gives it to the same member alone. Returns FC_E_NOMEM or
 * a store error. */
enum fc_err fc_identities_refresh(struct fc_replica *replica, struct fc_identities *identities);

/* Returns what is recorded for a member, shared values included, or NULL. */
const struct fc_member_identity *fc_identities_of(const struct fc_identities *identities,
                                                  const struct fc_hash *participant);

/* Returns the one member that has a normalised value, or NULL. */
const struct fc_hash *fc_identities_owner(const struct fc_identities *identities,
                                          struct fc_span value);

/* Returns the member that has a URL or DID: by the DID itself, or else by the longest recorded
 * domain that its host is in. Returns NULL if there is none. */
const struct fc_hash *fc_identities_owner_of_iri(const struct fc_identities *identities,
                                                 const char *iri);

/* Computes the marks by which a member's own offers are known (origin.h). */
void fc_identities_signer_marks(const struct fc_identities *identities,
                                const struct fc_ledger *ledger, const struct fc_certificate *signer,
                                struct fc_origin_marks *out);

#endif
