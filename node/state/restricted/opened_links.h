/* The bookkeeping of a private view, which is a local replica with the restricted offers that one
 * reading key has decrypted ("opened").
 *
 * The public replica, `source`, stores an encrypted entry under an opaque "outer" key. The view
 * shows the decrypted offer under its "real" key, which the publisher chose. For each encrypted
 * entry the view keeps a link, which records the result of decrypting it and its real key. Links
 * are stored as notes, the view's bookkeeping rows (store/derived/views/notes.h). */
#ifndef FC_NODE_STATE_RESTRICTED_OPENED_LINKS_H
#define FC_NODE_STATE_RESTRICTED_OPENED_LINKS_H

#include "store/derived/views/notes.h"

/* Finds the encrypted entry behind a decrypted offer. Returns FC_E_MISSING unless `source` still
 * has that entry, unchanged, with its content and not hidden. Also returns the stores' errors. */
enum fc_err fc_opened_find_outer(struct fc_replica *view, struct fc_replica *source,
                                 const struct fc_hash *participant,
                                 const struct fc_hash *real_key_hash,
                                 struct fc_hash *outer_key_hash);

/* Finds the real key under which the view shows an encrypted entry. Returns FC_E_MISSING if the
 * view does not show that entry. */
enum fc_err fc_opened_find_shown_key(struct fc_replica *view, const struct fc_hash *participant,
                                     const struct fc_hash *outer_key_hash,
                                     struct fc_hash *real_key_hash);

/* The kinds of notes. The kind is the first byte of a note's key. Each comment gives the rest of
 * the key and, after "->", the value; H() is a key's hash. */
enum fc_opened_note {
    FC_OPENED_GROUP = 'g',    /* participant, H(outer key) -> link with the group's keys */
    FC_OPENED_OFFER = 'o',    /* participant, H(outer key) -> link */
    FC_OPENED_WAITING = 'w',  /* participant, H(outer key), of links that wait for content */
    FC_OPENED_CLAIM = 'c',    /* participant, H(real key), inverted version, H(outer key) */
    FC_OPENED_PROGRESS = 'p', /* participant -> how far its feed was followed */
    FC_OPENED_TOTALS = 't',   /* -> struct fc_opened_totals */
};

/* The result of the last attempt to decrypt an entry. The values are stored. Their order matters:
 * from FC_OPENED_LOCKED onwards, the entry's content was available. */
enum fc_opened_state {
    FC_OPENED_NONE,     /* the entry has no link */
    FC_OPENED_PENDING,  /* its content has not arrived */
    FC_OPENED_WITHHELD, /* by a takedown or a block */
    FC_OPENED_LOCKED,   /* not encrypted to this reader */
    FC_OPENED_DAMAGED,  /* its content is invalid */
    FC_OPENED_DECRYPTED,
};

struct fc_opened_link {
    enum fc_opened_state state;
    fc_version version;           /* the encrypted entry's version */
    struct fc_hash commitment;    /* the hash that identifies the encrypted entry's content */
    struct fc_hash real_key_hash; /* set for a decrypted offer */
    struct fc_span group_keys;    /* set for a decrypted group */
};

/* Reads a link. `out->group_keys` points into `buf`. A link that does not exist is returned with
 * state FC_OPENED_NONE. */
enum fc_err fc_opened_link_get(struct fc_replica *view, const struct fc_note_key *key,
                               struct fc_buf *buf, struct fc_opened_link *out);

/* Stores a link, or deletes it if its state is FC_OPENED_NONE. Needs the write transaction. */
enum fc_err fc_opened_link_put(struct fc_replica *view, const struct fc_note_key *key,
                               const struct fc_opened_link *link);

/* Returns the key of an entry's claim note. A provider may put one real key into several encrypted
 * entries. Each claims it, and the view shows the first claim: the one with the highest version,
 * then the lowest hash. */
struct fc_note_key fc_opened_claim_key(const struct fc_hash *participant,
                                       const struct fc_opened_link *link,
                                       const struct fc_hash *outer_key_hash);

/* Finds the entry with the first claim to a real key. Returns FC_E_MISSING if nothing claims it. */
enum fc_err fc_opened_first_claim(struct fc_replica *view, const struct fc_hash *participant,
                                  const struct fc_hash *real_key_hash,
                                  struct fc_hash *outer_key_hash);

#endif
