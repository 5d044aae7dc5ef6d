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
/* The same for a mirror's row, or one without a member's id. */
#define FC_REGISTER_V2_MEDIA_TYPE "application/vnd.fedcat.register.v2+json"

static inline bool fc_is_register_media_type(struct fc_span media_type)
{
    return fc_span_eq(media_type, fc_span_str(FC_REGISTER_MEDIA_TYPE)) ||
           fc_span_eq(media_type, fc_span_str(FC_REGISTER_V2_MEDIA_TYPE));
}

/* The reasons why an attestation does not count, whatever its dates: X(id, name in the API, ends).
 * `ends` is true if the problem ends an attestation that was once valid. A problem's position is
 * stored, so new ones go at the end. */
#define FC_ATTESTATION_PROBLEM_TABLE(X)                                                            \
    X(NONE, nullptr, false)                                                                        \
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
    X(ISSUER_UNKNOWN, "issuer_not_trusted", false)                                                 \
    X(ABSENT, "absent", true)                                                                      \
    X(LIST_UNCHECKED, "list_unchecked", false)                                                     \
    X(NOT_UNDERSTOOD, "not_understood", false)                                                     \
    X(TOO_MANY_DEPENDENCIES, "too_many_dependencies", false)

enum fc_attestation_problem {
#define FC_PROBLEM_ID(id, ...) FC_PROBLEM_##id,
    FC_ATTESTATION_PROBLEM_TABLE(FC_PROBLEM_ID)
#undef FC_PROBLEM_ID
};

enum { FC_ATTESTATION_PROBLEMS = FC_PROBLEM_TOO_MANY_DEPENDENCIES + 1 };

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
#define FC_CAVEAT_TABLE(X)                                                                         \
    X(VIA_SERVICE, "via_service")                                                                  \
    X(ISSUER_EXPIRED, "issuer_expired")                                                            \
    X(ISSUER_SILENT, "issuer_silent")                                                              \
    X(ISSUER_KEYS_IMPOSED, "issuer_keys_imposed")                                                  \
    X(EDITED, "edited")                                                                            \
    X(OFFER_UNSEEN, "offer_unseen")                                                                \
    X(MATCHED_BY_NAME, "matched_by_name")

enum fc_caveat {
#define FC_CAVEAT_ID(id, name) FC_CAVEAT_##id,
    FC_CAVEAT_TABLE(FC_CAVEAT_ID)
#undef FC_CAVEAT_ID
        FC_CAVEATS
};

const char *fc_caveat_name(enum fc_caveat caveat);

/* The copy of a public register that a row is from. Its keeper is the row's participant. */
struct fc_attestation_mirror {
    const char *url;    /* of the register; NULL if the row is no mirror's */
    const char *keeper; /* its name */
    /* When the copy was last checked, and when it becomes too old to count. */
    uint64_t checked_ms, until_ms;
};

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
    uint8_t caveats;              /* read them with fc_attestation_caveats */
    /* When the issuer's membership ends, and when its feed counts as silent; 0 means never. */
    uint64_t issuer_expires_ms, issuer_silent_ms;
    struct fc_attestation_mirror mirror;
    struct fc_hash participant; /* with `key`, identifies the entry that has the label or row */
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

/* The time in which it counts: its own validity, as far as its mirror is current. */
uint64_t fc_attestation_start_ms(const struct fc_attestation *attestation);
uint64_t fc_attestation_end_ms(const struct fc_attestation *attestation); /* 0: it has no end */

/* Whether its issuer has taken it back: withdrawn, revoked, suspended or no longer listed. */
bool fc_attestation_is_withdrawal(const struct fc_attestation *attestation);

/* Whether it is a mirror's, and that copy is too old to count. */
bool fc_attestation_is_stale(const struct fc_attestation *attestation, uint64_t now_ms);

/* Returns a bit for each enum fc_caveat that applies at this time. */
unsigned fc_attestation_caveats(const struct fc_attestation *attestation, uint64_t now_ms);

/* Lowers `*next_change_ms` to the next time at which the state or the caveats change. */
void fc_attestation_next_change(const struct fc_attestation *attestation, uint64_t now_ms,
                                uint64_t *next_change_ms);

/* Returns the attestation by which an issuer has withdrawn or revoked a certificate that the offer
 * claims, or NULL. There is none if another attestation confirms the claim. */
const struct fc_attestation *fc_attestations_find_withdrawal(struct fc_attestations attestations,
                                                             const struct fc_code *claimed,
                                                             uint64_t now_ms);

/* Returns the name that the API uses. */
const char *fc_attestation_state_name(enum fc_attestation_state state);

/* Appends the attestation as a MessagePack array. A list is stored as such arrays in a row. */
void fc_attestation_pack(const struct fc_attestation *attestation, struct fc_buf *out);

/* Reads such a list into the arena. Fails with FC_E_FORMAT or FC_E_NOMEM. */
enum fc_err fc_attestations_unpack(struct fc_span bytes, struct fc_arena *arena,
                                   struct fc_attestations *out);

#endif
