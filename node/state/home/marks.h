/* Marks: facts about a key or a participant that only this node knows. Each is an empty file,
 * HOME/marks/KIND-ID, which commands and the running node share without a lock. */
#ifndef FC_NODE_STATE_HOME_MARKS_H
#define FC_NODE_STATE_HOME_MARKS_H

#include "node/state/home/home.h"

enum fc_mark {
    FC_MARK_EXPORTED, /* of a public key: its secret was exported or imported */
    /* Of a participant, after a recovery: */
    FC_MARK_STOLEN,      /* its reading key was withdrawn, and is to be replaced */
    FC_MARK_UNLISTED,    /* its groups' members have not been shown yet */
    FC_MARK_UNCONFIRMED, /* its groups may be rolled back, so restricted publishing waits */
    FC_MARK_MOVED,       /* the restored backup shows that it had moved to another node */
    /* About keys that the governors have set: */
    FC_MARK_ADOPTED,   /* of a certificate: the owner may sign on top of its heads */
    FC_MARK_CONFIRMED, /* of a provider and an imposition: its named groups accept those keys */
    FC_MARK_GOVERNS,   /* of a governor's key: it has been used with this home */
};

/* The name of a mark's file. */
enum { FC_MARK_NAME_BYTES = 16 + 65 };
const char *fc_mark_name(enum fc_mark mark, const uint8_t id[32], char out[FC_MARK_NAME_BYTES]);

/* Both are durable when they return. Errors of writing files. */
FC_MUST_USE enum fc_err fc_mark_set(const struct fc_home *home, enum fc_mark mark,
                                    const uint8_t id[32]);
FC_MUST_USE enum fc_err fc_mark_clear(const struct fc_home *home, enum fc_mark mark,
                                      const uint8_t id[32]);
/* FC_OK if it is set, FC_E_MISSING if not; any other error if that cannot be told. */
FC_MUST_USE enum fc_err fc_mark_find(const struct fc_home *home, enum fc_mark mark,
                                     const uint8_t id[32]);

#endif
