/* What a node remembers of each tree it is part of: a bounded table, sized on demand, from which
 * the least recently used goes. */
#ifndef FC_NET_SPREAD_GROUPS_H
#define FC_NET_SPREAD_GROUPS_H

#include <stdbool.h>

#include "net/spread/link_bits.h"

enum {
    FC_GROUPS_MAX = 65536,
    FC_GROUPS_LINKS_MAX = 2048, /* links are numbered from 0 */
    FC_GROUP_OFFERS = 7,        /* distances kept per group */
    FC_GROUPS_FAR_UNKNOWN = 0xffff,
    FC_GROUP_NONE = 0xffff, /* no link */
    FC_GROUP_SELF = 0xfffe, /* news of this group begins here */
};

/* The distance from the source to a link's other end, as reported since the last update. */
struct fc_group_offer {
    uint16_t link, far;
};
struct fc_group_links {
    uint32_t eager; /* updates are pushed over these; the other open links are lazy */
    uint32_t asks;  /* these wait for this node's distance */
};
struct fc_group {
    uint32_t id;
    uint16_t used;
    uint16_t parent;       /* the link that news comes from */
    uint16_t before;       /* a former one that still pushes here */
    uint8_t repairs : 3;   /* tried in vain */
    uint8_t young : 1;     /* the parent may not know yet that it is one */
    uint8_t orphan : 1;    /* in want of a parent */
    uint8_t withdrawn : 1; /* and no neighbour may be one: they were told so */
    uint8_t changed : 1;   /* its distance, which neighbours are to be told */
    uint8_t marked : 1;    /* free for use within one step */
    uint8_t grown : 1;     /* an update or a distance has come */
    uint8_t borrowed;      /* updates that this node published along other trees */
    uint8_t usual;         /* as `far`, when news came last; 0: unknown */
    uint16_t updated;      /* when the last update came; units are the user's */
    uint16_t far;          /* from who publishes to here; units are the user's */
    uint16_t low;          /* the lowest of it since news came last */
    struct fc_group_offer offers[FC_GROUP_OFFERS]; /* an unknown distance ends the list */
    struct fc_group_links links[];
};
struct fc_groups { /* all zero is empty */
    uint8_t *rows; /* side by side: to look at all of them is frequent */
    uint32_t count, room;
    struct fc_group_place *places;
    uint32_t cap;       /* of the places */
    uint32_t last_word; /* of each group's `links` */
};
void fc_groups_finish(struct fc_groups *groups);

/* NULL: not there. Pointers hold until the next fc_groups_add. */
struct fc_group *fc_groups_find(struct fc_groups *groups, uint32_t id, uint64_t now_us);
/* 20 bits that name a group in a push; never 0. */
uint32_t fc_group_short_id(uint32_t id);
/* Of several groups with this short id, the one with the lowest id. NULL: there is none. */
const struct fc_group *fc_groups_find_short(const struct fc_groups *groups, uint32_t short_id);
/* A new one; another may go for it if `evict`. NULL: no room, or no memory. */
struct fc_group *fc_groups_add(struct fc_groups *groups, uint32_t id, bool evict, uint64_t now_us);
/* All of them in turn: `*at` begins at 0. NULL at the end. */
struct fc_group *fc_groups_next(struct fc_groups *groups, uint32_t *at);
/* Makes room in every group for links up to this one; invalidates pointers. False: no memory. */
bool fc_groups_widen(struct fc_groups *groups, uint32_t link);

/* These take any number that is no link, such as FC_GROUP_NONE, as not in the set. */
static inline bool fc_group_is_eager(const struct fc_group *group, uint32_t link)
{
    return link < FC_GROUPS_LINKS_MAX &&
           (group->links[fc_link_word(link)].eager & fc_link_bit(link));
}
static inline void fc_group_set_eager(struct fc_group *group, uint32_t link)
{
    if (link < FC_GROUPS_LINKS_MAX)
        group->links[fc_link_word(link)].eager |= fc_link_bit(link);
}
static inline void fc_group_set_lazy(struct fc_group *group, uint32_t link)
{
    if (link < FC_GROUPS_LINKS_MAX)
        group->links[fc_link_word(link)].eager &= ~fc_link_bit(link);
}

/* FC_GROUPS_FAR_UNKNOWN: the link made no offer, or it was not kept. */
uint16_t fc_group_offer_of(const struct fc_group *group, uint16_t link);
/* Replaces the link's offer, or else the farthest of a full list. An unknown distance removes it.
 */
void fc_group_note_offer(struct fc_group *group, uint16_t link, uint16_t far);
static inline void fc_group_clear_offers(struct fc_group *group)
{
    group->offers[0].far = FC_GROUPS_FAR_UNKNOWN;
}
uint32_t fc_group_offer_count(const struct fc_group *group);

#endif
