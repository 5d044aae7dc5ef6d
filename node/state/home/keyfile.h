/* Secret keys in files: text, mode 0600, sealed under a passphrase if wished.
 *
 *     fedcat-key 1
 *     kind feed
 *     public <64 hexadecimal digits>
 *     secret <64 hexadecimal digits>        or: sealed <hexadecimal, store/util/crypto.h's fc_seal>
 *
 * A governor's file may name a command that signs, in place of the last line:
 *
 *     command <program and arguments>
 *     timeout <seconds>                     optional
 */
#ifndef FC_NODE_STATE_HOME_KEYFILE_H
#define FC_NODE_STATE_HOME_KEYFILE_H

#include "node/state/home/home.h"
#include "node/state/home/sign_command.h"
#include "store/util/crypto.h"

enum fc_key_kind { FC_KEY_NODE = 1, FC_KEY_FEED, FC_KEY_RECOVERY, FC_KEY_GOVERNOR, FC_KEY_READING };
/* "node", "feed", "recovery", "governor", "reading"; NULL for none. */
const char *fc_key_kind_name(enum fc_key_kind kind);

struct fc_keyfile {
    enum fc_key_kind kind;
    struct fc_key public_key;
    bool sealed;
    bool has_command; /* and no secret */
    bool open;        /* the secret is here */
    union {
        struct fc_sign_key sign; /* feed, recovery, governor */
        struct fc_box_key box;   /* node, reading */
    };
};

/* Makes a new file from 32 bytes of entropy; an empty passphrase leaves it unsealed. A feed key
 * gets its zero counter with it. FC_E_KNOWN when there is a file already, FC_E_IO, FC_E_FULL,
 * FC_E_NOMEM. */
enum fc_err fc_keyfile_create(const char *path, enum fc_key_kind kind,
                              const uint8_t seed[32], struct fc_span passphrase,
                              struct fc_key *public_key);
/* The public part alone; also of a sealed file. FC_E_MISSING, FC_E_PERMISSION (others than the
 * owner may read it, or somebody else owns it), FC_E_FORMAT, FC_E_IO. */
enum fc_err fc_keyfile_read(const char *path, struct fc_keyfile *out);
/* With the secret. As above, and FC_E_PASSPHRASE when it is sealed and `passphrase` does not open
 * it, or FC_E_ARG when it has a command. Wipe it after use. */
enum fc_err fc_keyfile_open(const char *path, struct fc_span passphrase,
                            struct fc_keyfile *out);
/* Makes a governor's file that names a command. Errors of fc_keyfile_create. */
enum fc_err fc_keyfile_create_command(const char *path, const struct fc_key *public_key,
                                      const struct fc_sign_command *command);
/* fc_keyfile_read that also gives the command, if the file has one. */
enum fc_err fc_keyfile_read_command(const char *path, struct fc_keyfile *out,
                                    struct fc_sign_command *command);
/* Deletes a key that has never signed a delta, with its counter. */
void fc_keyfile_discard(const char *path);
void fc_keyfile_wipe(struct fc_keyfile *key);
/* Writes the file anew, sealed under `next`; `passphrase` opens it as it is. Errors of both. */
enum fc_err fc_keyfile_seal(const char *path, struct fc_span passphrase,
                            struct fc_span next);

/* The text of a key file. `open` needs the passphrase, `read` leaves a sealed secret closed. */
enum fc_err fc_keyfile_parse(struct fc_span text, bool with_secret,
                             struct fc_span passphrase, struct fc_keyfile *out);
/* Overwrites a buffer that held a secret, and frees it. */
void fc_keyfile_wipe_buf(struct fc_buf *buf);

/* Names of hosted participants' keys in keys/. */

/* The key name for a URL or DID: "alpha.example" for https://alpha.example/. */
void fc_hosted_key(const char *url, char out[FC_HOME_NAME_BYTES_MAX + 1]);

#endif
