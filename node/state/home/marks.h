/* Marks: facts about a key or a participant that only this node knows. Each is an empty file,
 * HOME/marks/KIND-ID, which commands and the running node share without a lock. */
#ifndef FC_NODE_STATE_HOME_MARKS_H
#define FC_NODE_STATE_HOME_MARKS_H

#include "node/state/home/home.h"

enum fc_mark {
    FC_MARK_EXPORTED, /* on a public key: its secret was exported or imported */
    /* The next four are set on a participant's id, after its keys were recovered: */
    FC_MARK_STOLEN,   /* its reading key was withdrawn, and is to be replaced */
    FC_MARK_UNLISTED, /* the operator has yet to be shown who is in its groups */
    /* changes to its groups may be lost, so restricted publishing waits for `fedcat group
     * confirm` */
    FC_MARK_UNCONFIRMED,
    FC_MARK_MOVED, /* the restored backup shows that it had moved to another node */
    /* Set on the hash of a certificate with imposed keys, which the governors certified without the
     * participant's consent. The participant may sign on top of the heads that were signed under
     * that certificate (foreign_heads.h). */
    FC_MARK_ADOPTED,
    /* Set on a hash of a provider and of another participant's imposed keys. The provider has
     * agreed that its named groups accept those keys. */
    FC_MARK_CONFIRMED,
    FC_MARK_GOVERNS, /* on a governor's key: it has been used with this home */
    FC_MARK_COPIED,  /* on a hash of one step of `fedcat move`, which must not be repeated */
};

/* Space for the kind, a hyphen, the id in hex and a NUL. */
enum { FC_MARK_NAME_BYTES = 16 + 65 };

/* Writes the name of a mark's file, and returns `out`. */
const char *fc_mark_name(enum fc_mark mark, const uint8_t id[32], char out[FC_MARK_NAME_BYTES]);

/* Setting and clearing are durable when they return, and may be repeated. Both return the file
 * operation's error. */
enum fc_err fc_mark_set(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32]);
enum fc_err fc_mark_clear(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32]);

/* Returns FC_OK if the mark is set, FC_E_MISSING if it is not, and another error if the check
 * fails. */
enum fc_err fc_mark_find(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32]);

#endif
