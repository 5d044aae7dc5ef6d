/* Keys that decentralised identifiers name. did:key and did:jwk hold their key themselves; any
 * other method's are in its DID document (DID Core 1.0), which is handed in. */
#ifndef FC_NODE_FORMATS_VC_JWT_DID_H
#define FC_NODE_FORMATS_VC_JWT_DID_H

#include "node/formats/vc_jwt/certificate.h"
#include "node/formats/vc_jwt/jose.h"
#include "store/model/document/json_members.h"
#include "store/util/bytes.h"

enum fc_did_use {
    FC_DID_ASSERTION,
    FC_DID_PRESENTATION,   /* assertion or authentication */
    FC_DID_AUTHENTICATION, /* that alone */
};

struct fc_did_key {
    struct fc_jose_key *key;             /* owned */
    char algorithm[16];                  /* the only one its publisher allows; empty: not said */
    struct fc_certificates certificates; /* beside it */
};
void fc_did_key_finish(struct fc_did_key *key);

/* A key as a JSON Web Key says it (RFC 7517). Errors as below. */
enum fc_err fc_did_jwk_key(const struct fc_json_view *jwk, struct fc_did_key *out);
/* Whether the identifier holds its key itself. */
bool fc_did_is_self_contained(const char *did);
/* The key of such an identifier. `key_id`: what the signature names, or NULL. */
enum fc_err fc_did_self_key(const char *did, const char *key_id,
                            struct fc_did_key *out);
/* The key `key_id` (a DID URL, a fragment, a bare name; NULL where there is but one) of a document.
 * FC_E_JSON: no document of this DID; FC_E_MISSING: no such key in it; FC_E_DENIED: the document
 * does not let it sign this; FC_E_ARG: the document has no assertionMethod, and lists the key for
 * another purpose; FC_E_FORMAT: no key that is known here; FC_E_BOUND; FC_E_REVOKED: its
 * secret half stands beside it; FC_E_NOMEM. The same of fc_did_self_key. */
enum fc_err fc_did_document_key(struct fc_span document, const char *did,
                                const char *key_id, enum fc_did_use use,
                                struct fc_did_key *out);

/* Multibase base58btc decoder, for Data Integrity keys and signatures: a "z" followed by the bytes
 * as a base 58 number. */

/* False: the input is invalid, or needs more than `room` bytes. */
bool fc_multibase_decode(struct fc_span text, uint8_t *out, size_t room, size_t *len);

#endif
