/* What the sources of the activity log share: its rows. They are in table LOCAL, which is for what
 * is this node's alone, and begin with a letter that stores of older programs do not use:
 *
 *     'A' 'm'               how far the log is
 *     'A' 'f' participant   what was told of a feed
 *     'A' 'k' H(key)        the last activity of a key
 *     'A' 't' time          its key
 *     'A' 'd' time          nothing; of deletions, which end
 *     'A' 'w' participant H(key)  nothing; of entries whose content is still to come
 *     'A' 'v' time          nothing; where a volume begins
 *     'A' 'p' time          nothing; where a part does
 */
#ifndef FC_STORE_CHANGELOG_INTERNAL_H
#define FC_STORE_CHANGELOG_INTERNAL_H

#include "store/changelog/log.h"
#include "store/replica/priv.h"

struct fc_activity_key {
    uint8_t b[66];
    size_t len;
};
struct fc_activity_key fc_activity_key(char kind, struct fc_span rest);
struct fc_activity_key fc_activity_time_key(char kind, uint64_t time);
static inline struct fc_span fc_activity_key_span(const struct fc_activity_key *key)
{
    return fc_span(key->b, key->len);
}

struct fc_activity_mark {
    uint64_t epoch, arrival; /* up to where the arrival log was read */
    uint64_t last_us;        /* of the last activity */
    uint64_t in_part;        /* activities that were told in the last part */
    uint64_t in_volume;      /* parts of the last volume */
    uint64_t deletions;      /* that are kept */
    uint64_t forgotten_us;   /* the last deletion that had to go before its time; 0: none */
    uint64_t takedowns;      /* of this node alone, when it was looked for them */
    uint64_t reviewed_ms;    /* when all was looked at last */
    bool review;             /* all feeds are to be looked at, */
    bool sweep;              /* all keys are */
};

/* The log as it is written, for one transaction. */
struct fc_activity_log {
    struct fc_replica *replica;
    struct fc_activity_mark mark;
    uint64_t now_us;
    struct fc_buf row;
};
FC_MUST_USE enum fc_err fc_activity_mark_read(struct fc_txn *txn, struct fc_activity_mark *mark);
/* Writes nothing where nothing changed. */
FC_MUST_USE enum fc_err fc_activity_mark_write(struct fc_activity_log *log);

/* What was told last of a key. */
struct fc_activity_last {
    struct fc_activity activity;
    bool shared; /* others have, or had, an entry under it as well */
};
/* `hold` backs its key. FC_E_MISSING, FC_E_CORRUPT. */
FC_MUST_USE enum fc_err fc_activity_last(struct fc_txn *txn, const struct fc_hash *key_hash,
                                         struct fc_buf *hold, struct fc_activity_last *last);
/* Tells the next one, at a time of its own, in the place of `before` (NULL: there is none). */
FC_MUST_USE enum fc_err fc_activity_tell(struct fc_activity_log *log,
                                         const struct fc_activity_last *next,
                                         const struct fc_activity_last *before);
FC_MUST_USE enum fc_err fc_activity_share(struct fc_activity_log *log,
                                          struct fc_activity_last *last);
/* Ends deletions that were told long enough, `max` of them at most. */
FC_MUST_USE enum fc_err fc_activity_expire(struct fc_activity_log *log, uint32_t max);
/* Whatever comes is told in a part and a volume of its own. */
void fc_activity_break(struct fc_activity_log *log);
/* Drops ranges that nothing is left in. */
FC_MUST_USE enum fc_err fc_activity_prune(struct fc_activity_log *log);

#endif
