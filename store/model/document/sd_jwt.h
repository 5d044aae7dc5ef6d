/* Selective disclosure for JWTs (SD-JWT, RFC 9901). The signed payload contains only the hashes of
 * some claims. The holder reveals such a claim by appending a "disclosure" to the token, after a
 * tilde. */
#ifndef FC_STORE_MODEL_DOCUMENT_SD_JWT_H
#define FC_STORE_MODEL_DOCUMENT_SD_JWT_H

#include "store/util/json/view_load.h"

/* Inserts the disclosed claims into the parsed `payload`. The payload is modified although it is
 * const, so the caller must own it. `text` is everything after the token's first tilde; a final key
 * binding JWT is ignored. Each array or object that changes gets a `source_len` of 0, to show that
 * it no longer matches its source text.
 *
 * Fails with FC_E_DENIED if a disclosure is malformed or its hash is not in the payload, with
 * FC_E_UNKNOWN if the hashes are not SHA-256, or with FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_sd_jwt_disclose(struct fc_arena *arena, const struct fc_json_view *payload,
                               struct fc_span text);

#endif
