/* Notes: key-value rows for the bookkeeping of the code that maintains a derived replica
 * (derived.h). A note may say, for example, where an entry came from. Notes are stored in the
 * derived replica, and are written in the same transactions as its entries. */
#ifndef FC_STORE_DERIVED_VIEWS_NOTES_H
#define FC_STORE_DERIVED_VIEWS_NOTES_H

#include "store/core/replica/replica.h"

struct fc_note_key {
    uint8_t b[FC_KV_KEY_BYTES_MAX];
    size_t len;
};

/* Builds a key from `kind`, followed by those of the two hashes that are not NULL. `kind` is a
 * lower-case letter that the caller chooses to tell its sorts of notes apart. */
struct fc_note_key fc_note_key(char kind, const struct fc_hash *first,
                               const struct fc_hash *second);
void fc_note_key_append(struct fc_note_key *key, const uint8_t *bytes, size_t len);

/* Replaces the content of `value` with the note. Returns FC_E_MISSING if there is none. */
enum fc_err fc_note_get(struct fc_replica *derived, const struct fc_note_key *key,
                        struct fc_buf *value);

/* Stores a note. Returns FC_E_NOMEM if an append to `value` has failed. Needs the write
 * transaction. */
enum fc_err fc_note_put(struct fc_replica *derived, const struct fc_note_key *key,
                        const struct fc_buf *value);

/* Deletes a note, if it exists. Needs the write transaction. */
enum fc_err fc_note_delete(struct fc_replica *derived, const struct fc_note_key *key);

/* Advances `key` to the next note whose key has the same first `prefix_len` bytes. Returns
 * FC_E_MISSING if there is none. */
enum fc_err fc_note_next(struct fc_replica *derived, size_t prefix_len, struct fc_note_key *key);

/* The hash at the end of a key. */
struct fc_hash fc_note_key_last(const struct fc_note_key *key);

#endif
