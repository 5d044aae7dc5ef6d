/* The entry FC_READING_KEY_ENTRY: a participant's public reading key as a JWK (RFC 8037). Key pairs
 * are X25519: see fc_box_key_from_seed and fc_box_key_public. */
#ifndef FC_NODE_FORMATS_RESTRICTED_READING_KEY_H
#define FC_NODE_FORMATS_RESTRICTED_READING_KEY_H

#include "node/formats/restricted/restricted.h"

/* Appends the document; equal keys give equal bytes. May return FC_E_NOMEM. */
enum fc_err fc_reading_key_entry_write(const struct fc_key *key, struct fc_buf *out);

/* Parses the entry's document. Encryption never rejects a key that is accepted here. Returns
 * FC_E_FORMAT if the document is malformed or the key is a point of low order, or FC_E_NOMEM. `key`
 * is zeroed after an error. */
enum fc_err fc_reading_key_entry_parse(struct fc_span document, struct fc_key *key,
                                       struct fc_error *error);

#endif
