/* Links between encrypted entries in the public replica ("outer") and the offers that a private
 * view holds under their real keys ("inner"). They are notes of the view
 * (store/derived/views/notes.h).
 */
#ifndef FC_NODE_STATE_RESTRICTED_LINKS_H
#define FC_NODE_STATE_RESTRICTED_LINKS_H

#include "store/derived/views/notes.h"

/* The encrypted entry behind an opened offer. FC_E_MISSING unless `source` still has that entry,
 * unchanged, with its content and not hidden. Store errors. */
FC_MUST_USE enum fc_err fc_opened_outer(struct fc_replica *view, struct fc_replica *source,
                                        const struct fc_hash *participant,
                                        const struct fc_hash *real_key_hash,
                                        struct fc_hash *outer_key_hash);
/* The reverse. FC_E_MISSING: the view does not show that entry. */
FC_MUST_USE enum fc_err fc_opened_inner(struct fc_replica *view, const struct fc_hash *participant,
                                        const struct fc_hash *outer_key_hash,
                                        struct fc_hash *real_key_hash);

/* The kinds of notes, and the rest of their keys. */
enum fc_opened_note {
    FC_OPENED_GROUP = 'g',    /* participant, H(outer key) -> link with the group's keys */
    FC_OPENED_OFFER = 'o',    /* participant, H(outer key) -> link */
    FC_OPENED_WAITING = 'w',  /* participant, H(outer key), of links that wait for content */
    FC_OPENED_CLAIM = 'c',    /* participant, H(real key), inverted version, H(outer key) */
    FC_OPENED_PROGRESS = 'p', /* participant -> how far its feed was followed */
    FC_OPENED_TOTALS = 't',
};

enum fc_opened_state {
    FC_OPENED_NONE,
    FC_OPENED_PENDING,  /* its content has not arrived */
    FC_OPENED_WITHHELD, /* by a takedown or a block */
    FC_OPENED_LOCKED,   /* not encrypted to this reader */
    FC_OPENED_DAMAGED,
    FC_OPENED_READ,
};
struct fc_opened_link {
    enum fc_opened_state state;
    fc_version version;
    struct fc_hash commitment;    /* of the outer entry */
    struct fc_hash real_key_hash; /* of an offer that was read */
    struct fc_span group_keys;    /* of a group that was read */
};
/* `group_keys` borrows from `hold`. A link that is not there has state FC_OPENED_NONE. */
FC_MUST_USE enum fc_err fc_opened_link_get(struct fc_replica *view, const struct fc_note_key *key,
                                           struct fc_buf *hold, struct fc_opened_link *out);
/* [w] State FC_OPENED_NONE deletes it. */
FC_MUST_USE enum fc_err fc_opened_link_put(struct fc_replica *view, const struct fc_note_key *key,
                                           const struct fc_opened_link *link);

/* A provider may put one real key into several encrypted entries. Each claims it, and the view
 * shows the one with the highest version, then the lowest hash. */
struct fc_note_key fc_opened_claim_key(const struct fc_hash *participant,
                                       const struct fc_opened_link *link,
                                       const struct fc_hash *outer_key_hash);
/* FC_E_MISSING: nothing claims the key. */
FC_MUST_USE enum fc_err fc_opened_first_claim(struct fc_replica *view,
                                              const struct fc_hash *participant,
                                              const struct fc_hash *real_key_hash,
                                              struct fc_hash *outer_key_hash);

#endif
