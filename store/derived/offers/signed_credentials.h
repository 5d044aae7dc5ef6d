/* The credentials in an entry as they were signed, with the digests by which labels list them. */
#ifndef FC_STORE_DERIVED_OFFERS_SIGNED_CREDENTIALS_H
#define FC_STORE_DERIVED_OFFERS_SIGNED_CREDENTIALS_H

#include "store/util/json/view_load.h"

enum { FC_SIGNED_CREDENTIALS_MAX = 256 }; /* in one entry; one with more counts as having none */

struct fc_signed_credential {
    const struct fc_json_view *json; /* for a JWT, its "vc" claim or else its payload */
    struct fc_span bytes;            /* the standalone form: the JWT, or canonical JSON */
    bool is_token;                   /* it is a JWT */
    /* SHA-256 of the canonical JSON (RFC 8785) of a JWT's payload, else of the credential with its
     * proof. */
    struct fc_hash digest;
    const char *id, *issuer; /* from what the digest covers; may be NULL */
};

struct fc_signed_credentials {
    const struct fc_signed_credential *items;
    uint32_t count;
    bool complete; /* their digests cover all that the entry states */
};

/* Reads a document's credentials. The result lives in the arena and borrows from `document`. A
 * document that repeats a member name in one object yields none, and an SD-JWT is skipped because
 * it has no digest. Fails only with FC_E_NOMEM. */
enum fc_err fc_signed_credentials_read(struct fc_span document, struct fc_arena *arena,
                                       struct fc_signed_credentials *out);

/* Returns the credential with this digest, or NULL. */
const struct fc_signed_credential *fc_signed_credentials_find(struct fc_signed_credentials all,
                                                              const struct fc_hash *digest);

#endif
