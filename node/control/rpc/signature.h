/* Checks the signature of a document that is a verifiable credential, and whether its issuer has
 * revoked or suspended it.
 *
 * The signer's keys are in a DID document, and revocations are in status lists. Both are looked up
 * among the catalogue's own entries. In this file, a verdict is the result of such a check, and a
 * credential's standing is what its status lists say. */
#ifndef FC_NODE_CONTROL_RPC_SIGNATURE_H
#define FC_NODE_CONTROL_RPC_SIGNATURE_H

#include "node/formats/vc_jwt/did_choice.h"
#include "node/formats/vc_proofs/credential_status.h"
#include "store/derived/offers/issuers/issuers.h"

struct fc_query_result;

/* Receives one entry's document. `to` is the callback's context. */
typedef enum fc_err fc_signature_entry_fn(void *to, const struct fc_hash *participant,
                                          struct fc_span content);

/* Where DID documents and status lists are looked up: in a replica, or through a node's socket. */
struct fc_signature_store {
    void *ctx;
    /* Calls `each` for every active, visible entry under a key whose content is available. */
    enum fc_err (*entries)(void *ctx, struct fc_span key, fc_signature_entry_fn *each, void *to);
    /* Several participants may publish a document for the same DID. This offers one participant's
     * document to `choice`, which picks among them. It must call fc_did_choice_add with the name
     * and URL from that participant's certificate. */
    enum fc_err (*add_candidate)(void *ctx, const struct fc_hash *participant,
                                 struct fc_span content, struct fc_did_choice *choice);
};

/* Appends the DID document of `did` to `out`, and describes its publisher in `source`. `store` is a
 * struct fc_signature_store. This is the callback for struct fc_credential_resolver. */
enum fc_err fc_signature_find_did(void *store, const char *did, struct fc_buf *out,
                                  struct fc_credential_source *source);
/* Calls `each` for every document that is published under `key`, such as the copies of a status
 * list. `store` is a struct fc_signature_store. This is the callback for struct
 * fc_standing_source. */
enum fc_err fc_signature_find_entries(void *store, const char *key,
                                      enum fc_err (*each)(void *to, struct fc_span document),
                                      void *to);

/* Whether it is worth calling fc_signature_try_issuers after this verdict. */
bool fc_signature_needs_issuers(const struct fc_credential *verdict);

/* Verifies `content` with each key that the governors list for its issuer. If one of them succeeds,
 * replaces `*verdict` with that result. */
enum fc_err fc_signature_try_issuers(struct fc_signature_store *store,
                                     const struct fc_issuers *issuers, struct fc_span content,
                                     uint64_t now_ms, struct fc_credential *verdict);

struct fc_signature_setup { /* inputs other than the replica */
    uint64_t now_ms;
    const struct fc_roots *roots; /* trusted root certificates, or NULL */
    /* the domain and challenge that a presentation must contain */
    struct fc_credential_asked asked;
    bool with_issuers; /* also try the keys of the trusted issuers */
};

/* Verifies the signature of `content` and checks its status lists. It only reads from `replica`, so
 * a reading thread may call it (store/core/replica/reader.h). Returns FC_E_NOMEM or the store's
 * errors. */
enum fc_err fc_signature_check_held(struct fc_replica *replica, struct fc_span content,
                                    const struct fc_signature_setup *setup,
                                    struct fc_credential *out);

/* Checks only the status lists, without verifying the document's signature. */
enum fc_err fc_signature_standing(struct fc_replica *replica, struct fc_span content,
                                  uint64_t now_ms, struct fc_credential *out);

/* The result of checking one search hit. */
struct fc_hit_check {
    enum fc_standing_state standing; /* whether its status lists revoke or suspend it */
    bool has_signature;              /* also false if the signature was not checked */
    enum fc_credential_state signature;
    uint32_t warnings; /* a bit mask; see node/control/rpc/entry_warnings.h */
    uint64_t now_ms;   /* of the check */
};

/* Fills in one element of `checks` for each hit of a search. `views` are the replicas of decrypted
 * restricted offers that were searched too (fc_query_run_with), or NULL. */
enum fc_err fc_signature_of_hits(struct fc_replica *replica, struct fc_replica *const *views,
                                 const struct fc_query_result *result, uint64_t now_ms,
                                 struct fc_hit_check *checks);

#endif
