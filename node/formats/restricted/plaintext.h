/* Internal helpers for the plaintexts of restricted offers and groups. A plaintext is the
 * MessagePack array [version, participant, entry key, further fields...], padded with zeros. The
 * participant and the entry key are its place. They are checked after decryption, so that a
 * ciphertext cannot be copied to another entry. */
#ifndef FC_NODE_FORMATS_RESTRICTED_PLAINTEXT_H
#define FC_NODE_FORMATS_RESTRICTED_PLAINTEXT_H

#include "node/formats/restricted/jwe.h"
#include "node/formats/restricted/restricted.h"
#include "store/util/pack.h"

/* Reserves capacity in the empty `plain`, so that no reallocation leaves a copy of it behind. */
void fc_plaintext_reserve(struct fc_buf *plain, size_t bytes);

/* Starts the array, and writes the version and the place. The caller then appends `fields`
 * values. */
void fc_plaintext_write_header(struct fc_buf *plain, const struct fc_restricted_place *place,
                               uint32_t fields);

/* Appends zeros until the length is `bytes`. Returns FC_E_NOMEM if this or an earlier append
 * failed. */
enum fc_err fc_plaintext_pad(struct fc_buf *plain, size_t bytes);

/* Parses the JWE of an offer or a group and checks its `id`. Call fc_jwe_finish in any case. */
enum fc_err fc_plaintext_parse_jwe(struct fc_span document, const struct fc_restricted_place *place,
                                   enum fc_restricted_kind kind, struct fc_jwe *jwe);

/* Initialises `in` and reads the version and the place. A different place makes `in` fail with
 * FC_E_SIGNATURE. */
void fc_plaintext_read_header(struct fc_unpack *in, struct fc_span plain,
                              const struct fc_restricted_place *place, uint32_t fields);

/* Returns FC_OK if `in` has not failed and only zeros follow, else FC_E_SIGNATURE or
 * FC_E_FORMAT. */
enum fc_err fc_plaintext_check_end(const struct fc_unpack *in);

/* Sets `error` to the message for `err`, and returns `err`. */
enum fc_err fc_plaintext_set_error(struct fc_error *error, enum fc_err err);

#endif
