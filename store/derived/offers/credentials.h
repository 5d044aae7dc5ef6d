/* The credentials in an entry as they were signed, with the digests by which labels list them. */
#ifndef FC_STORE_DERIVED_OFFERS_CREDENTIALS_H
#define FC_STORE_DERIVED_OFFERS_CREDENTIALS_H

#include "store/util/json/view_load.h"

enum { FC_SIGNED_CREDENTIALS_MAX = 256 }; /* in one entry; one with more counts as having none */

struct fc_signed_credential {
    const struct fc_json_view *json; /* of a JWT, its payload or the claim "vc" */
    struct fc_span bytes;            /* a document of its own: the JWT, or its canonical JSON */
    bool is_token;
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
/* The result lives in the arena and borrows from `document`. A document with a name twice in one
 * object has none, and an SD-JWT has no digest. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_signed_credentials_read(struct fc_span document, struct fc_arena *arena,
                                                   struct fc_signed_credentials *out);
/* NULL: none has it. */
const struct fc_signed_credential *fc_signed_credentials_find(struct fc_signed_credentials all,
                                                              const struct fc_hash *digest);

#endif
