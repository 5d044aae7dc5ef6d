/* X.509 certificate chains attached to a key or signature ("x5c", RFC 7515 section 4.1.6, RFC 7517
 * section 4.7): their subjects, and whether they lead to a root that the operator trusts. A chain's
 * URL ("x5u") is reported but never fetched. Uses OpenSSL. */
#ifndef FC_NODE_FORMATS_VC_JWT_CERTIFICATE_H
#define FC_NODE_FORMATS_VC_JWT_CERTIFICATE_H

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_jwt/jose.h"
#include "store/model/document/json_members.h"

/* Creates an empty set of trusted root certificates. */
enum fc_err fc_roots_create(struct fc_roots **roots);
void fc_roots_destroy(struct fc_roots *roots); /* NULL is fine */

/* Adds the certificates in a file: any number in PEM, or one in DER. Returns FC_E_FORMAT if it has
 * none, or FC_E_NOMEM. */
enum fc_err fc_roots_add(struct fc_roots *roots, struct fc_span file);

struct fc_certificates { /* as attached to a key or signature */
    /* each certificate in DER, starting with that of the key itself */
    struct fc_buf ders[FC_CHAIN_MAX];
    uint32_t count;
    bool unreadable;                      /* the chain is too long or malformed */
    char address[FC_CHAIN_ADDRESS_BYTES]; /* the "x5u" URL, or "" */
};

/* Reads the chain of `holder`, a JWK or a JWS header. Returns false if it has neither certificates
 * nor a URL for them. */
bool fc_certificates_read(const struct fc_json_view *holder, struct fc_certificates *out);
void fc_certificates_finish(struct fc_certificates *certificates);

/* Verifies the chain at the time `now_ms`, and stores the result in `out`. The first certificate
 * must be for exactly this key. If `roots` is NULL, trust is not checked, and a chain that is
 * otherwise in order gets the state FC_CHAIN_UNJUDGED. */
void fc_certificates_verify(const struct fc_certificates *certificates,
                            const struct fc_jose_key *key, const struct fc_roots *roots,
                            uint64_t now_ms, struct fc_chain *out);

#endif
