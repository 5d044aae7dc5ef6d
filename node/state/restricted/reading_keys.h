/* Reading keys in a node's home: X25519 keys that open restricted offers and cannot sign.
 *
 * Each is a key file (node/state/home/keyfile.h) named keys/reading-PARTICIPANT-KEY.key, with the
 * participant's id and the start of the public key in hexadecimal. The file name alone says whose
 * key it is: anybody could publish another participant's public key as their own. A participant
 * has several keys after a replacement, until the old one is deleted. */
#ifndef FC_NODE_STATE_RESTRICTED_READING_KEYS_H
#define FC_NODE_STATE_RESTRICTED_READING_KEYS_H

#include "node/state/home/home.h"
#include "store/util/crypto.h"

enum { FC_READING_KEY_NAME_BYTES = 64 + 1 + 16 + 1 }; /* PARTICIPANT-KEY and a NUL */

struct fc_reading_key {
    struct fc_hash participant;
    struct fc_key public_key;
    struct fc_box_key secret;
    char name[FC_READING_KEY_NAME_BYTES]; /* PARTICIPANT-KEY */
};

struct fc_reading_keys {
    struct fc_reading_key *list; /* sorted by name */
    size_t count;
    size_t unusable; /* files that are damaged, passphrase-protected or readable by others */
};

/* Loads the keys of one participant, or of all if `participant` is NULL. Finish `out` after use.
 * Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_reading_keys_load(const struct fc_home *home, const struct fc_hash *participant,
                                 struct fc_reading_keys *out);
void fc_reading_keys_finish(struct fc_reading_keys *keys); /* wipes the secrets */

/* A number that changes when a file is added to keys/ or removed from it. It may miss a second
 * change within one tick of the file system's clock. */
uint64_t fc_reading_keys_stamp(const struct fc_home *home);

/* Returns the path of a key's file, which the caller frees, or NULL when out of memory. */
char *fc_reading_key_path(const struct fc_home *home, const struct fc_hash *participant,
                          const struct fc_key *public_key);

/* Loads one key. Wipe it after use. Returns the errors of fc_keyfile_open. */
enum fc_err fc_reading_key_load(const struct fc_home *home, const struct fc_hash *participant,
                                const struct fc_key *public_key, struct fc_reading_key *out);

/* Deletes a key's file. Returns the errors of fc_file_remove. */
enum fc_err fc_reading_key_remove(const struct fc_home *home, const struct fc_hash *participant,
                                  const struct fc_key *public_key);

/* Generates a key and saves it. Returns the errors of fc_keyfile_create. */
enum fc_err fc_reading_key_create(const struct fc_home *home, const struct fc_hash *participant,
                                  struct fc_key *public_key);

#endif
