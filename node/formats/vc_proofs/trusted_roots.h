/* Trusted root certificates: loads all PEM or DER files in a folder that the operator configures.
 */
#ifndef FC_NODE_FORMATS_VC_PROOFS_TRUSTED_ROOTS_H
#define FC_NODE_FORMATS_VC_PROOFS_TRUSTED_ROOTS_H

#include "node/formats/vc_jwt/certificate.h"

/* The caller frees `*roots` with fc_roots_destroy; it is NULL if `path` is "". Returns FC_E_MISSING
 * or FC_E_IO if the folder or a file cannot be read, FC_E_FORMAT if a file has no certificate or
 * the folder is empty, or FC_E_NOMEM. `error` receives the message. */
enum fc_err fc_roots_load(const char *path, struct fc_roots **roots, struct fc_error *error);

#endif
