/* Whether a catalogue document is signed by whom it says: VC-JWT and presentations (VC-JOSE-COSE,
 * Gaia-X Loire, VC 1.1 as JWT), against the keys that did:key and
 * did:jwk hold, or that DID documents at hand name; and by proofs that stand in it, where somebody
 * is at hand who reads them. Nothing is fetched. A function of the bytes, those documents and the
 * time. */
#ifndef FC_NODE_FORMATS_VC_JWT_CREDENTIAL_H
#define FC_NODE_FORMATS_VC_JWT_CREDENTIAL_H

#include "store/util/crypto.h"
#include "store/util/limits.h"

enum fc_credential_state {
    FC_CREDENTIAL_UNSIGNED,       /* bears no signature of its own */
    FC_CREDENTIAL_VERIFIED,       /* every signature in it is right */
    FC_CREDENTIAL_NOT_VERIFIABLE, /* at least one cannot be judged here, none is wrong */
    FC_CREDENTIAL_WRONG,          /* at least one is wrong, or signs a malformed credential */
};
/* "unsigned", "verified", "not verifiable here", "wrong". */
const char *fc_credential_state_name(enum fc_credential_state state);

enum fc_credential_period {
    FC_CREDENTIAL_CURRENT,
    FC_CREDENTIAL_NOT_YET,
    FC_CREDENTIAL_EXPIRED,
};

/* Why a state is not "verified": for programs, which say it in the language of who reads it. */
enum fc_credential_code {
    FC_CREDENTIAL_NO_CODE, /* it is verified */
    FC_CREDENTIAL_BARE,
    FC_CREDENTIAL_PART_BARE,
    FC_CREDENTIAL_TOKEN_BARE,
    FC_CREDENTIAL_TOKEN_NO_ALGORITHM,
    FC_CREDENTIAL_TOKEN_UNREADABLE,
    FC_CREDENTIAL_TOKEN_TYPE,
    FC_CREDENTIAL_TOKEN_CLAIM,
    FC_CREDENTIAL_TOKEN_HASH,
    FC_CREDENTIAL_TOKEN_ASKED,
    FC_CREDENTIAL_BINDING,
    FC_CREDENTIAL_TOKENS_MANY,
    FC_CREDENTIAL_VALUES_MANY,
    FC_CREDENTIAL_LARGE,
    FC_CREDENTIAL_ASKED_BARE,
    FC_CREDENTIAL_ENVELOPE,
    FC_CREDENTIAL_DATE,
    FC_CREDENTIAL_EXTENSIONS,
    FC_CREDENTIAL_ALGORITHM_UNKNOWN,
    FC_CREDENTIAL_ALGORITHM_OTHER,
    FC_CREDENTIAL_ALGORITHM_MISFIT,
    FC_CREDENTIAL_ISSUERS_DIFFER,
    FC_CREDENTIAL_ISSUER_MISSING,
    FC_CREDENTIAL_ISSUER_NO_DID,
    FC_CREDENTIAL_SIGNER_NOT_ISSUER,
    FC_CREDENTIAL_DID_MISSING,
    FC_CREDENTIAL_DID_DISPUTED,
    FC_CREDENTIAL_DID_INVALID,
    FC_CREDENTIAL_KEY_MISSING,
    FC_CREDENTIAL_KEY_UNNAMED,
    FC_CREDENTIAL_KEY_NOT_ALLOWED,
    FC_CREDENTIAL_KEY_DISCLOSED,
    FC_CREDENTIAL_KEY_SIZE,
    FC_CREDENTIAL_KEY_KIND,
    FC_CREDENTIAL_BYTES_DIFFER,
    FC_CREDENTIAL_PROOF_GRAPH,
    FC_CREDENTIAL_PROOF_UNTYPED,
    FC_CREDENTIAL_PROOF_KIND,
    FC_CREDENTIAL_PROOF_MEMBER,
    FC_CREDENTIAL_PROOF_FORM,
    FC_CREDENTIAL_PROOF_CONTEXT,
    FC_CREDENTIAL_PROOF_GAP,
    FC_CREDENTIAL_PROOF_PART,
    FC_CREDENTIAL_DATA_MODEL,
    FC_CREDENTIAL_PROOF_APPROXIMATION,
    FC_CREDENTIAL_PROOF_CONTEXT_FILE,
    FC_CREDENTIAL_CODES,
};
enum { FC_CREDENTIAL_ABOUT_MAX = 2 };
/* "DID_MISSING"; NULL for none. */
const char *fc_credential_code_name(enum fc_credential_code code);
/* What about[at] of such a verdict is: "did"; NULL: it has no more. */
const char *fc_credential_about_name(enum fc_credential_code code, unsigned at);

enum {
    FC_CREDENTIAL_WHY_BYTES = 256,
    FC_CREDENTIAL_NAME_BYTES = 512,
    FC_CREDENTIAL_TOKENS_MAX = 64, /* JWTs in one document */
    FC_CREDENTIAL_WRAPS_MAX = 4,   /* a JWT in a presentation in a JWT ... */
};

/* Whether its issuer took it back since, as lists say that are entries themselves; the worst last.
 */
enum fc_standing_state {
    FC_STANDING_NONE, /* it names no list, or none was asked */
    FC_STANDING_CLEAR,
    FC_STANDING_UNKNOWN,
    FC_STANDING_SUSPENDED,
    FC_STANDING_REVOKED,
};
enum fc_standing_gap { /* why that is unknown: what its list is, the nearest to a good one last */
                       FC_STANDING_NO_GAP,
                       FC_STANDING_MISSING,   /* no entry */
                       FC_STANDING_FORM,      /* no status list */
                       FC_STANDING_SIGNER,    /* not signed by the issuer */
                       FC_STANDING_PERIOD,    /* expired, or not yet valid */
                       FC_STANDING_UNVOUCHED, /* by a key that is not known to be his */
                       FC_STANDING_PLACE,     /* without a place for the credential */
                       FC_STANDING_MANY,      /* one of more than are looked at */
};
enum { FC_STANDING_GAPS = FC_STANDING_MANY + 1 };
struct fc_standing {
    enum fc_standing_state state;
    enum fc_standing_gap gap;
    char list[FC_CREDENTIAL_NAME_BYTES]; /* that says so, or is meant */
};
/* "valid", "unknown", "suspended", "revoked"; NULL for none. "MISSING"; NULL for none. */
const char *fc_standing_state_name(enum fc_standing_state state);
const char *fc_standing_gap_name(enum fc_standing_gap gap);

/* Whose word it is that a key belongs to a DID. */
struct fc_credential_source {
    char text[128]; /* the participant that published the DID document; NUL-terminated */
    bool vouched;   /* its certificate names that DID; or the DID holds its key itself */
    bool is_operators; /* this node's operator has published the DID document */
    bool listed;    /* the governors list the key for a trusted issuer, which also vouches for it */
};

/* Certificates beside the key, the key's own first, and whether they lead to a root that the
 * operator trusts (node/formats/vc_jwt/certificate.h). */
enum fc_chain_state {
    FC_CHAIN_NONE,
    FC_CHAIN_UNJUDGED, /* no roots are set */
    FC_CHAIN_TRUSTED,
    FC_CHAIN_UNTRUSTED,  /* to none of them */
    FC_CHAIN_EXPIRED,    /* one is not in force today */
    FC_CHAIN_OTHER_KEY,  /* they are of another key */
    FC_CHAIN_UNREADABLE, /* one is none, or there are too many */
};
/* "not checked", "trusted"...; NULL for none. */
const char *fc_chain_state_name(enum fc_chain_state state);
enum { FC_CHAIN_MAX = 6, FC_CHAIN_SUBJECT_BYTES = 160, FC_CHAIN_ADDRESS_BYTES = 256 };
struct fc_chain {
    enum fc_chain_state state;
    uint32_t count;
    char subjects[FC_CHAIN_MAX][FC_CHAIN_SUBJECT_BYTES]; /* RFC 4514 */
    char address[FC_CHAIN_ADDRESS_BYTES]; /* where they are said to be: "x5u", not asked */
};
struct fc_roots;
struct fc_json_view;

/* All texts are NUL-terminated UTF-8, cut where they are longer than their room, empty where there
 * is nothing to say. Of several signatures: the one that decides the state, else the first. */
struct fc_credential {
    enum fc_credential_state state;
    char why[FC_CREDENTIAL_WHY_BYTES]; /* for every state but verified */
    enum fc_credential_code code;      /* the same for programs, and what it names */
    char about[FC_CREDENTIAL_ABOUT_MAX][FC_CREDENTIAL_NAME_BYTES];
    char issuer[FC_CREDENTIAL_NAME_BYTES];
    char key_id[FC_CREDENTIAL_NAME_BYTES];
    struct fc_hash key; /* the key itself; zero: none was found */
    char algorithm[16];
    struct fc_chain chain;
    struct fc_credential_source source;
    bool has_strangers_key; /* some signer's is neither vouched for, nor from this node's operator */
    /* What all of the document's statements have in common, signed or not; 0: not said. */
    uint64_t valid_from_ms, valid_until_ms;
    enum fc_credential_period period; /* by the reader's clock */
    uint32_t tokens;                  /* JWTs, and objects with proofs, that were looked at */
    struct fc_standing
        standing; /* for who asks lists (node/formats/vc_proofs/credential_status.h) */
};

/* What who asks for a presentation told its signer to put in; NULL: nothing. */
struct fc_credential_asked {
    const char *domain, *challenge;
};

/* Where DID documents are looked up (node/formats/vc_jwt/did_choice.h picks one of several).
 * `document` appends the bytes of the one of `did` and says whose it is. FC_E_MISSING: none is
 * held; FC_E_CONTESTED: several that differ are, and none stands above the others; any other error
 * ends the check. */
struct fc_credential_resolver {
    void *ctx;
    enum fc_err (*document)(void *ctx, const char *did, struct fc_buf *out,
                            struct fc_credential_source *source);
    /* Judges the proofs in an object; unsigned: it has none that are known as such. NULL: nobody
     * can here (node/formats/vc_proofs does). */
    enum fc_err (*proofs)(struct fc_span object, const struct fc_credential_resolver *resolver,
                          struct fc_credential *out);
    const struct fc_roots *roots;     /* of certificates; NULL: none are set */
    uint64_t now_ms;                  /* that they are to be in force at */
    struct fc_credential_asked asked; /* of the document itself, not of those in it */
    /* If set, the only key that counts, as a JWK. No DID is resolved then, and the operator's
     * contexts are not used, so that every node gets the same verdict. */
    const struct fc_json_view *pinned_key;
};

/* FC_OK with the verdict, whatever the bytes are; FC_E_NOMEM, and errors of the resolver. Bytes
 * that are no document are unsigned. `resolver` NULL: no DID document is at hand. */
enum fc_err fc_credential_check(struct fc_span bytes,
                                const struct fc_credential_resolver *resolver,
                                uint64_t now_ms, struct fc_credential *out);

#endif
