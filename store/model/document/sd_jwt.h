/* SD-JWT disclosures (RFC 9901): claims that the holder reveals. They follow the token, which
 * contains only their hashes. */
#ifndef FC_STORE_MODEL_DOCUMENT_SD_JWT_H
#define FC_STORE_MODEL_DOCUMENT_SD_JWT_H

#include "store/util/json/view_load.h"

/* Replaces the hashes in a payload, which the caller must own, with the disclosed claims. `text`:
 * everything after the first tilde; a final key binding JWT is ignored. An array or object that
 * this changes has a `source_len` of 0 afterwards. FC_E_DENIED: a disclosure is malformed or has no
 * hash; FC_E_UNKNOWN: they are not hashed with SHA-256; FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sd_jwt_disclose(struct fc_arena *arena,
                                           const struct fc_json_view *payload, struct fc_span text);

#endif
