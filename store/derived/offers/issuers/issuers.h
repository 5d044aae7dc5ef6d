/* The trusted issuers: who may attest which certification schemes, such as ISO 27001. The governors
 * list them in a JSON document, which is the section "issuers" of the federation's rules
 * (protocol.md, section 11.10). An issuer is either a DID with public keys, which signs labels, or
 * a participant, which keeps a register in its feed. */
#ifndef FC_STORE_DERIVED_OFFERS_ISSUERS_ISSUERS_H
#define FC_STORE_DERIVED_OFFERS_ISSUERS_ISSUERS_H

#include "store/derived/offers/issuers/trust_section.h"
#include "store/model/codes/codes.h"

#define FC_ISSUERS_SECTION "issuers"

enum {
    FC_ISSUERS_MAX = 1000,
    FC_ISSUER_KEYS_MAX = 8,
    FC_ISSUER_SCHEMES_MAX = 64,
    FC_ISSUER_NAME_BYTES_MAX = 200,
    FC_ISSUER_ID_BYTES_MAX = 500,
    FC_KEY_FINGERPRINT_BYTES = 44, /* with the NUL */
};

struct fc_issuer_key {
    char fingerprint[FC_KEY_FINGERPRINT_BYTES];
    const struct fc_json_view *jwk;
};

struct fc_issuer {
    const char *name;
    const char *id; /* a DID, or a participant's id in hex */
    bool is_participant;
    struct fc_hash participant;
    const char *schemes[FC_ISSUER_SCHEMES_MAX]; /* codes; this release may not know some */
    uint32_t scheme_count;
    struct fc_issuer_key keys[FC_ISSUER_KEYS_MAX];
    uint32_t key_count;
};

struct fc_issuers { /* all zero: there are none */
    enum fc_issuers_state state;
    struct fc_issuer *items; /* none unless it is ready */
    uint32_t count;
    struct fc_arena arena;
};

void fc_issuers_finish(struct fc_issuers *issuers);

/* Parses the section's JSON. Returns FC_E_FORMAT, with the reason in `error` unless that is NULL,
 * or FC_E_NOMEM. Finish `out` even after a failure. */
enum fc_err fc_issuers_parse(struct fc_span data, struct fc_issuers *out, struct fc_error *error);

/* Appends the section's data: a line for each issuer, and then the keys. Returns the length of what
 * precedes the keys, which is all that a governor must read. */
size_t fc_issuers_write(const struct fc_issuer *issuers, uint32_t count, struct fc_buf *out);

/* Loads the issuers that count now. While a charter is disputed, the ledger may hold newer versions
 * of the section that are not in force. A key or scheme then counts only if all of those grant it
 * too. Returns FC_E_NOMEM or a store error on failure. Finish `out` even then. */
enum fc_err fc_issuers_in_force(struct fc_replica *replica, struct fc_issuers *out);

/* Returns the issuer with this id, or NULL. `id` may be NULL. */
const struct fc_issuer *fc_issuers_find(const struct fc_issuers *issuers, const char *id);

/* Whether the issuer lists exactly this code, or the key with this fingerprint. */
bool fc_issuer_has_scheme(const struct fc_issuer *issuer, const char *code);
bool fc_issuer_has_key(const struct fc_issuer *issuer, const char *fingerprint);

/* Whether name, schemes and keys are the same, in any order. */
bool fc_issuer_equals(const struct fc_issuer *a, const struct fc_issuer *b);

/* Returns whether the issuer may attest the scheme. Permission for a scheme includes its editions
 * and levels. */
bool fc_issuer_may_attest(const struct fc_issuer *issuer, const struct fc_code *scheme);

/* Reads the member "schemes" of an issuer or a mirror. Returns false if it is not valid. */
bool fc_issuer_read_schemes(const struct fc_json_view *item, struct fc_issuer *out);

/* Removes the schemes and keys that `later` does not grant. Returns whether the issuer can still
 * attest anything. */
bool fc_issuer_narrow(struct fc_issuer *issuer, const struct fc_issuer *later);

/* Computes the JWK thumbprint (RFC 7638) of a public key. Returns FC_E_FORMAT if it is not an OKP,
 * EC or RSA key or has a private part, or FC_E_NOMEM. */
enum fc_err fc_issuer_key_fingerprint(const struct fc_json_view *jwk,
                                      char out[FC_KEY_FINGERPRINT_BYTES]);

#endif
