/* What a node remembers, for a while, of the news that passed: one entry for each subject. Bounded,
 * sized on demand; the entry that was touched longest ago goes. */
#ifndef FC_NET_SPREAD_RECENT_H
#define FC_NET_SPREAD_RECENT_H

#include "net/spread/link_bits.h"
#include "net/spread/spread.h"

enum {
    FC_RECENTS_MAX = 4096,
    FC_RECENT_US = 10000000,    /* so long one is kept in any case while there is room */
    FC_RECENT_FETCHED = 0xfffd, /* `from` of what came by no push; else a link, or see FC_GROUP_ */
};

enum fc_recent_set {
    FC_RECENT_KNOWN,    /* links that have what is wanted here, or held */
    FC_RECENT_ANNOUNCE, /* links that wait for its announcement */
    FC_RECENT_TRIED,    /* links that were asked for it */
    FC_RECENT_SETS,
};
struct fc_recent {
    uint64_t id;
    fc_version held, wanted;
    uint64_t at_us;              /* when it was accepted */
    uint64_t due_us;             /* when to ask for what is wanted */
    uint16_t from;               /* who pushed what is held first */
    uint16_t far;                /* from who published it to here */
    uint16_t heard;              /* the link that announced what is wanted first */
    uint16_t asked;              /* the link that was asked last */
    uint16_t next, newer, older; /* in its chain; by time. Places are counted from 1 */
    uint8_t hops;                /* `far` in links */
    uint8_t attempts : 3;
    bool is_held : 1, is_wanted : 1;
    bool asking : 1;  /* is being asked for in this step */
    bool no_tree : 1; /* it was announced as caught up: no push of it is on its way */
    uint32_t lender;  /* short id of the tree that what is held borrowed, or 0 */
    uint32_t links[][FC_RECENT_SETS];
};
struct fc_recents { /* all zero is empty */
    uint8_t *rows;
    uint16_t *chains; /* as many as places */
    uint32_t cap, count;
    uint16_t newest, oldest;
    uint32_t last_word; /* of each entry's `links` */
};
void fc_recents_finish(struct fc_recents *recents);

struct fc_recent *fc_recents_find(const struct fc_recents *recents, uint64_t id);
/* The place a new entry will take is given up by this one first: NULL when it is free, or can be
 * made. Whatever hangs on the entry must be let go of before fc_recents_add. */
struct fc_recent *fc_recents_victim(struct fc_recents *recents, uint64_t now_us);
/* A new entry, the newest; there must be none of this id. Other pointers are void. NULL: no memory.
 */
struct fc_recent *fc_recents_add(struct fc_recents *recents, uint64_t id, uint64_t now_us);
/* Makes it the newest. */
void fc_recents_touch(struct fc_recents *recents, struct fc_recent *recent);
/* From the newest back: NULL at the end. Begins with NULL. */
struct fc_recent *fc_recents_before(const struct fc_recents *recents,
                                    const struct fc_recent *recent);
/* Makes room in every entry for links up to this one; invalidates pointers. False: no memory. */
bool fc_recents_widen(struct fc_recents *recents, uint32_t link);

static inline bool fc_recent_has(const struct fc_recent *recent, enum fc_recent_set set,
                                 uint32_t link)
{
    return (recent->links[fc_link_word(link)][set] & fc_link_bit(link)) != 0;
}
static inline void fc_recent_add(struct fc_recent *recent, enum fc_recent_set set, uint32_t link)
{
    recent->links[fc_link_word(link)][set] |= fc_link_bit(link);
}
static inline void fc_recent_remove(struct fc_recent *recent, enum fc_recent_set set, uint32_t link)
{
    recent->links[fc_link_word(link)][set] &= ~fc_link_bit(link);
}
void fc_recent_clear(const struct fc_recents *recents, struct fc_recent *recent,
                     enum fc_recent_set set);
/* Whether it is still wanted, or still to be announced. */
bool fc_recent_is_pending(const struct fc_recents *recents, const struct fc_recent *recent);

#endif
