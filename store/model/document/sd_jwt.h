/* SD-JWT disclosures (RFC 9901): claims that the holder reveals. They follow the token, which
 * contains only their hashes. */
#ifndef FC_STORE_MODEL_DOCUMENT_SD_JWT_H
#define FC_STORE_MODEL_DOCUMENT_SD_JWT_H

#include "store/util/json/view_load.h"

/* Replaces the hashes in a payload, which the caller must own, with the disclosed claims. `text` is
 * everything after the first tilde; a final key binding JWT is ignored. An array or object that
 * this changes has a `source_len` of 0 afterwards.
 *
 * Fails with FC_E_DENIED if a disclosure is malformed or its hash is not in the payload, with
 * FC_E_UNKNOWN if the hashes are not SHA-256, or with FC_E_BOUND or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sd_jwt_disclose(struct fc_arena *arena,
                                           const struct fc_json_view *payload, struct fc_span text);

#endif
