/* Public keys and signatures as JSON Web Signatures name them (RFC 7518, 8037, 9864): Ed25519,
 * ECDSA over P-256, P-384 and P-521, RSA with either padding. OpenSSL underneath. */
#ifndef FC_NODE_FORMATS_VC_JWT_JOSE_H
#define FC_NODE_FORMATS_VC_JWT_JOSE_H

#include "store/util/crypto.h"

enum fc_jose_alg {
    FC_JOSE_EDDSA = 1, /* also by the name "Ed25519" */
    FC_JOSE_ES256,
    FC_JOSE_ES384,
    FC_JOSE_ES512,
    FC_JOSE_PS256,
    FC_JOSE_PS384,
    FC_JOSE_PS512,
    FC_JOSE_RS256,
    FC_JOSE_RS384,
    FC_JOSE_RS512,
};
/* By its name in a header, case and all; 0 when it is none of these. */
enum fc_jose_alg fc_jose_alg(const char *name);
const char *fc_jose_alg_name(enum fc_jose_alg alg);

enum {
    FC_JOSE_RSA_BITS_MIN = 2048, /* RFC 7518 section 3.5 */
    FC_JOSE_RSA_BITS_MAX = 8192, /* above, one check takes too long */
    FC_JOSE_RSA_EXPONENT_BYTES_MAX = 8,
    FC_JOSE_SIGNATURE_BYTES_MAX = FC_JOSE_RSA_BITS_MAX / 8,
};

struct fc_jose_key;
/* FC_E_FORMAT: no such key; FC_E_BOUND: an RSA key of a size that is not taken; FC_E_NOMEM. */
enum fc_err fc_jose_key_ed25519(struct fc_span x, struct fc_jose_key **key);
/* A point as SEC 1 writes it: 65 bytes, or 33 compressed. */
enum fc_err fc_jose_key_p256(struct fc_span point, struct fc_jose_key **key);
/* 97 bytes, or 49 compressed. */
enum fc_err fc_jose_key_p384(struct fc_span point, struct fc_jose_key **key);
/* 133 bytes, or 67 compressed. */
enum fc_err fc_jose_key_p521(struct fc_span point, struct fc_jose_key **key);
/* The algorithm that goes with a key: of one of RSA, which all of its kind do, PS256. */
enum fc_jose_alg fc_jose_key_alg(const struct fc_jose_key *key);
/* Big-endian numbers. */
enum fc_err fc_jose_key_rsa(struct fc_span n, struct fc_span e,
                            struct fc_jose_key **key);
void fc_jose_key_destroy(struct fc_jose_key *key); /* NULL is fine */

/* FC_OK: the signature is right. FC_E_DENIED: the algorithm does not belong to this kind of key;
 * FC_E_SIGNATURE; FC_E_NOMEM. */
enum fc_err fc_jose_verify(const struct fc_jose_key *key, enum fc_jose_alg alg,
                           struct fc_span signed_bytes, struct fc_span signature);

/* Tells a key from all others, whatever it is called. All zero: out of memory. */
struct fc_hash fc_jose_key_hash(const struct fc_jose_key *key);
/* Appends the key in DER (SubjectPublicKeyInfo, RFC 5280). FC_E_NOMEM. */
enum fc_err fc_jose_key_write_der(const struct fc_jose_key *key, struct fc_buf *out);
/* Whether a public key in DER (SubjectPublicKeyInfo, RFC 5280) is this very one. */
bool fc_jose_key_is(const struct fc_jose_key *key, struct fc_span der);

#endif
