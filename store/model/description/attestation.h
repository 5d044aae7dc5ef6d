/* Attestations: what an issuer has stated about an offer, as this node has checked it
 * (store/derived/offers). They are no part of the offer's document. */
#ifndef FC_STORE_MODEL_DESCRIPTION_ATTESTATION_H
#define FC_STORE_MODEL_DESCRIPTION_ATTESTATION_H

#include "store/model/codes/codes.h"
#include "store/util/arena.h"
#include "store/util/crypto.h"

/* Marks an entry as a row of a register. Harvests and imports detect an entry's media type from its
 * document, so no source can set this one. */
#define FC_REGISTER_MEDIA_TYPE "application/vnd.fedcat.register+json"

/* The reasons why an attestation does not count, whatever its dates: X(id, name in the API, ends).
 * `ends` is true if the problem ends an attestation that was once valid. A problem's position is
 * stored, and sent over the control socket, so new ones go at the end. */
#define FC_ATTESTATION_PROBLEM_TABLE(X)                                                            \
    X(NONE, NULL, false)                                                                           \
    X(REVOKED, "revoked", true)                                                                    \
    X(SUSPENDED, "suspended", true)                                                                \
    X(WITHDRAWN, "withdrawn", true)                                                                \
    X(OFFER_CHANGED, "offer_changed", true)                                                        \
    X(ENTRY_UNLISTED, "entry_unlisted", true)                                                      \
    X(LIST_MISSING, "status_list_missing", false)                                                  \
    X(COPY, "copy", false)                                                                         \
    X(OTHER_PROVIDER, "other_provider", false)                                                     \
    X(OWN_OFFER, "own_offer", false)                                                               \
    X(ISSUER_FROZEN, "issuer_frozen", false)                                                       \
    X(SCHEME, "scheme_not_permitted", false)                                                       \
    X(NO_DIGEST, "no_digest", false)                                                               \
    X(SIGNATURE, "signature", false)                                                               \
    X(ISSUER_UNKNOWN, "issuer_not_trusted", false)

enum fc_attestation_problem {
#define FC_PROBLEM_ID(id, ...) FC_PROBLEM_##id,
    FC_ATTESTATION_PROBLEM_TABLE(FC_PROBLEM_ID)
#undef FC_PROBLEM_ID
};

enum { FC_ATTESTATION_PROBLEMS = FC_PROBLEM_ISSUER_UNKNOWN + 1 };

/* Returns NULL for FC_PROBLEM_NONE. */
const char *fc_attestation_problem_name(enum fc_attestation_problem problem);

enum fc_attestation_kind {
    FC_ATTESTATION_LABEL,    /* a signed credential, bound to the offer's text */
    FC_ATTESTATION_REGISTER, /* a row of a register that names the offer */
    FC_ATTESTATION_PROVIDER, /* a row that names only the offer's provider */
};

const char *fc_attestation_kind_name(enum fc_attestation_kind kind);

/* What a buyer should know about an attestation that counts: X(id, name in the API). A caveat's
 * position is stored, so new ones go at the end. */
#define FC_CAVEAT_TABLE(X) X(VIA_SERVICE, "via_service")

enum fc_caveat {
#define FC_CAVEAT_ID(id, name) FC_CAVEAT_##id,
    FC_CAVEAT_TABLE(FC_CAVEAT_ID)
#undef FC_CAVEAT_ID
        FC_CAVEATS
};

const char *fc_caveat_name(enum fc_caveat caveat);

/* The texts are borrowed, NUL-terminated, and NULL if they are not stated. */
struct fc_attestation {
    enum fc_attestation_kind kind;
    enum fc_attestation_problem problem;
    /* Names what `problem` is about, if it concerns a status list (an issuer's list of revoked
     * credentials) or an unlisted entry. */
    const char *detail;
    const struct fc_code *scheme; /* the certification scheme; NULL only if there is a problem */
    const char *issuer;           /* its DID or participant id */
    const char *issuer_name;      /* as the governors give it */
    uint64_t from_ms, until_ms;   /* validity, excluding `until_ms`; 0 means no bound */
    uint64_t list_ms;             /* the date of the status list that was consulted; or 0 */
    const char *service, *scope;  /* a register's own name for the service, and what it covers */
    bool edited;                  /* the offer has changed since a register listed it */
    uint8_t caveats;              /* a bit for each enum fc_caveat */
    struct fc_hash participant;   /* with `key`, identifies the entry that has the label or row */
    const char *key;
};

struct fc_attestations {
    const struct fc_attestation *items; /* those without a problem first */
    uint32_t count;
};

enum fc_attestation_state {
    FC_ATTESTATION_CURRENT,
    FC_ATTESTATION_NOT_YET,
    FC_ATTESTATION_EXPIRED,
    FC_ATTESTATION_ENDED,   /* it has a problem that `ends` it */
    FC_ATTESTATION_INVALID, /* it has any other problem */
};

enum fc_attestation_state fc_attestation_state(const struct fc_attestation *attestation,
                                               uint64_t now_ms);

/* Returns the name that the API uses. */
const char *fc_attestation_state_name(enum fc_attestation_state state);

/* Appends the attestation as a MessagePack array. A list is stored as such arrays in a row. */
void fc_attestation_pack(const struct fc_attestation *attestation, struct fc_buf *out);

/* Reads such a list into the arena. Fails with FC_E_FORMAT or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_attestations_unpack(struct fc_span bytes, struct fc_arena *arena,
                                               struct fc_attestations *out);

#endif
