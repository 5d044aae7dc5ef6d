/* Signature and revocation checks of an entry's document, using the replica to look up DID
 * documents and status lists. */
#ifndef FC_NODE_CONTROL_RPC_SIGNATURE_H
#define FC_NODE_CONTROL_RPC_SIGNATURE_H

#include "node/formats/vc_jwt/did_choice.h"
#include "node/formats/vc_proofs/credential_status.h"
#include "store/derived/offers/issuers.h"

struct fc_query_result;

/* Receives one entry's document. `to` is the callback's context. */
typedef enum fc_err fc_signature_entry_fn(void *to, const struct fc_hash *participant,
                                          struct fc_span content);

/* Where DID documents and status lists are looked up: in a replica, or through a node's socket. */
struct fc_signature_store {
    void *ctx;
    /* Calls `each` for every active, visible entry under a key whose content is available. */
    enum fc_err (*entries)(void *ctx, struct fc_span key, fc_signature_entry_fn *each, void *to);
    /* Calls fc_did_choice_add with the name and URL of the participant's certificate. */
    enum fc_err (*add_candidate)(void *ctx, const struct fc_hash *participant,
                                 struct fc_span content, struct fc_did_choice *choice);
};

/* These two functions find a DID document, and the copies of a status list, among the catalogue's
 * entries. They are the callbacks of struct fc_credential_resolver and struct fc_standing_source;
 * `store` is a struct fc_signature_store. */
FC_MUST_USE enum fc_err fc_signature_find_did(void *store, const char *did, struct fc_buf *out,
                                              struct fc_credential_source *source);
FC_MUST_USE enum fc_err fc_signature_find_entries(
    void *store, const char *key, enum fc_err (*each)(void *to, struct fc_span document), void *to);

/* Whether the keys of trusted issuers may give a better verdict on this document. */
bool fc_signature_needs_issuers(const struct fc_credential *verdict);

/* Replaces the verdict if one of the keys that the governors list for its issuer verifies it. */
FC_MUST_USE enum fc_err fc_signature_try_issuers(struct fc_signature_store *store,
                                                 const struct fc_issuers *issuers,
                                                 struct fc_span content, uint64_t now_ms,
                                                 struct fc_credential *verdict);

struct fc_signature_setup { /* inputs other than the replica */
    uint64_t now_ms;
    const struct fc_roots *roots;     /* trusted root certificates, or NULL */
    struct fc_credential_asked asked; /* what is required of the presenter */
    bool with_issuers;                /* also try the keys of the trusted issuers */
};

/* Runs fc_credential_check and checks the status lists. A reader's replica is sufficient
 * (store/core/replica/reader.h). Returns FC_E_NOMEM or the store's errors. */
FC_MUST_USE enum fc_err fc_signature_check_held(struct fc_replica *replica, struct fc_span content,
                                                const struct fc_signature_setup *setup,
                                                struct fc_credential *out);

/* Checks only the status lists, without verifying the document's signature. */
FC_MUST_USE enum fc_err fc_signature_standing(struct fc_replica *replica, struct fc_span content,
                                              uint64_t now_ms, struct fc_credential *out);

/* The result of checking one search hit. */
struct fc_hit_check {
    enum fc_standing_state standing; /* whether its status lists revoke or suspend it */
    bool has_signature;              /* also false if the signature was not checked */
    enum fc_credential_state signature;
    uint32_t warnings; /* a bit mask; see node/control/rpc/entry_warnings.h */
    uint64_t now_ms;   /* of the check */
};

/* Fills in one element of `checks` for each hit of a search. `views` are those given to
 * fc_query_run_with, or NULL. */
FC_MUST_USE enum fc_err fc_signature_of_hits(struct fc_replica *replica,
                                             struct fc_replica *const *views,
                                             const struct fc_query_result *result, uint64_t now_ms,
                                             struct fc_hit_check *checks);

#endif
