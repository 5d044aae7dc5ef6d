/* The inside of the trees, shared by the files that make them up and by nothing else. */
#ifndef FC_NET_SPREAD_INTERNAL_H
#define FC_NET_SPREAD_INTERNAL_H

#include "net/spread/groups.h"
#include "net/spread/message.h"
#include "net/spread/plumtree.h"
#include "net/spread/recent.h"
#include "net/wire/deadline.h"
#include "store/util/hash_table.h"

#define FC_TREE_NEVER UINT64_MAX
enum {
    FC_TREE_BATCH_US = 50000, /* an announcement waits so long for others, and half more at most */
    FC_TREE_GRAFT_MIN_US = 100000,
    FC_TREE_GRAFT_MAX_US = 3000000, /* round trips may have been measured in worse times */
    FC_TREE_HOP_US = 25000,         /* while no round trip is measured */
    FC_TREE_ASK_US = 200000,        /* an answer to a graft; doubled each time */
    FC_TREE_ASKS_MAX = 6,
    FC_TREE_REPAIRS_MAX = 5,
    FC_TREE_USUAL_SHIFT = 5,     /* the usual distance is kept in units 2^5 times as large */
    FC_TREE_DETOUR_US = 50000,   /* beyond twice the usual distance: so far, and no farther */
    FC_TREE_DETOUR_HOPS = 4,     /* and so many average hops, in the last attempts */
    FC_TREE_SETTLE_US = 20000,   /* so long neighbours may take to tell */
    FC_TREE_OVERLAP_US = 300000, /* a former parent pushes on so long, and twice as long at most */
    FC_TREE_QUICKER_US = 1000,   /* what is not worth another parent */
    FC_TREE_LOOK_US = 1000000,   /* until a new link is looked at again */
    FC_TREE_FAILED_MAX = 4,      /* grafts around a parent, in a row: it is none for a while */
    FC_TREE_UNSERVED_MAX = 8,    /* announced and not served: no more grafts for a while */
    FC_TREE_UNSERVED_DROP = 24,  /* and the link goes */
    FC_TREE_IGNORE_US = 60000000,
    FC_TREE_LENDERS_LEAST = 8,   /* with fewer trees to borrow, a feed builds its own */
    FC_TREE_LENDERS_ENOUGH = 64, /* with fewer, one update in so many does: */
    FC_TREE_NEW_LENDER_ODDS = 32,
    FC_TREE_BORROWS = 16,       /* a feed builds its own tree after this many updates */
    FC_TREE_WIDE_HOPS = 3,      /* a borrowed update goes over all links for so many hops at most */
    FC_TREE_SHORTCUT_ODDS = 25, /* and over one in so many other links, in a large federation */
    FC_TREE_LEND_S = 3600,      /* after its last update a tree is lent for this long */
    FC_TREE_BYPASS_US = 120000000, /* a graft brings all borrowed updates for this long */
    FC_TREE_FEW_LINKS = 32,        /* so many are searched in turn and have their own timers */
    FC_TREE_TAG_FLOOD = 0x100,     /* the group has no tree yet where this comes from */
    FC_TREE_TAG_WANTED = 0x200,    /* it was asked for, once: no sign of a tree */
    FC_TREE_TAG_WIDE_SHIFT = 10,   /* with WANTED and FLOOD: two bits of hops over all links */
    FC_TREE_TAG_LENDER_SHIFT = 12, /* and the short id of a lender */
    FC_TREE_RECORDS = 1,           /* the group of all that is no head */
};

struct fc_tree_link {
    bool open;
    bool leaving; /* it will close: no parent, but it still pushes */
    bool rest;    /* it grafted all groups that are not known here yet */
    struct fc_key key;
    uint32_t queued; /* items to be announced */
    uint64_t flush_at_us;
    bool fresh;      /* not compared with the other links yet */
    bool asks;       /* for the distance of some group */
    bool told;       /* how far this node is from all sources */
    uint32_t failed; /* as a parent, in a row */
    uint32_t unserved;
    uint64_t count_from_us; /* timeouts before this do not add to `unserved` */
    uint64_t ignore_until_us, distrust_until_us, bypass_until_us;
    uint64_t round_us, round_at_us; /* its round trip, and the time of the event it was asked at */
};

struct fc_spread {
    struct fc_spread_host host;
    bool shared;
    uint64_t now_us;
    struct fc_tree_link *links;
    uint32_t link_cap;
    uint16_t open_count;
    uint16_t root;                /* where this node grafted the rest */
    struct fc_hash_table *by_key; /* the open links after the first FC_TREE_FEW_LINKS, or NULL */
    uint64_t flush_many_at_us;    /* when announcements are sent over those */
    struct fc_groups groups;
    struct fc_recents recents;
    uint32_t wanted; /* of the recents */
    uint64_t wanted_at_us, repair_at_us, look_at_us, answer_at_us, prune_at_us;
    uint64_t hop_us, hop_at_us;
};

static inline void fc_tree_limit(const struct fc_spread *spread, const char *code, uint64_t value)
{
    if (spread->host.limit)
        spread->host.limit(spread->host.ctx, code, value);
}
static inline bool fc_tree_is_open(const struct fc_spread *spread, uint32_t link)
{
    return link < spread->link_cap && spread->links[link].open;
}
/* Whether the link may be a parent. */
static inline bool fc_tree_lasts(const struct fc_spread *spread, uint32_t link)
{
    return fc_tree_is_open(spread, link) && !spread->links[link].leaving;
}
static inline bool fc_tree_is_lazy(const struct fc_spread *spread, const struct fc_group *group,
                                   uint32_t link)
{
    return fc_tree_is_open(spread, link) && !fc_group_is_eager(group, link);
}
static inline uint32_t fc_tree_few_links(const struct fc_spread *spread)
{
    return spread->link_cap < FC_TREE_FEW_LINKS ? spread->link_cap : FC_TREE_FEW_LINKS;
}
static inline uint32_t fc_tree_group_of(const struct fc_spread *spread,
                                        const struct fc_spread_item *item)
{
    uint32_t id = (uint32_t)(item->id >> 32);
    return spread->shared || item->version == 0 || id == 0 ? FC_TREE_RECORDS : id;
}
/* Distances add up to unknown when one is. */
static inline uint16_t fc_tree_add(uint32_t a, uint32_t b)
{
    return (uint16_t)(a + b < FC_SPREAD_FAR_UNKNOWN ? a + b : FC_SPREAD_FAR_UNKNOWN);
}
static inline uint16_t fc_tree_far_of(uint32_t tag)
{
    return (uint16_t)(tag >> 16);
}
static inline uint32_t fc_tree_tag(uint32_t hops, uint16_t far, uint32_t flags)
{
    return (hops < FC_SPREAD_HOPS ? hops : FC_SPREAD_HOPS) | flags | (uint32_t)far << 16;
}
/* Nodes that know no borrowing see WANTED, ignore the rest, and announce the update. */
static inline uint32_t fc_tree_borrowed_tag(uint32_t hops, uint32_t lender, uint32_t wide)
{
    return fc_tree_tag(hops, 0, FC_TREE_TAG_WANTED | FC_TREE_TAG_FLOOD) |
           wide << FC_TREE_TAG_WIDE_SHIFT | lender << FC_TREE_TAG_LENDER_SHIFT;
}
static inline uint32_t fc_tree_wide_of(uint32_t tag)
{
    return tag >> FC_TREE_TAG_WIDE_SHIFT & FC_TREE_WIDE_HOPS;
}
/* 0: the push follows no borrowed tree. */
static inline uint32_t fc_tree_lender_of(uint32_t tag)
{
    bool borrowed = (tag & FC_TREE_TAG_WANTED) && (tag & FC_TREE_TAG_FLOOD);
    return borrowed ? tag >> FC_TREE_TAG_LENDER_SHIFT : 0;
}
/* Many publish into it: it has no source to be near to, and no link is upstream for good. */
static inline bool fc_tree_is_shared(const struct fc_spread *spread, uint32_t group)
{
    return spread->shared || group == FC_TREE_RECORDS;
}

/* net/spread/link.c: the table of links, what a link costs, and messages over it */
/* FC_GROUP_NONE: the table is full, or there is no memory. Invalidates groups and recents. */
uint16_t fc_tree_add_link(struct fc_spread *spread, const struct fc_key *key);
void fc_tree_remove_link(struct fc_spread *spread, uint16_t link);
/* Makes eager the links that grafted the rest, or all links. */
void fc_tree_start_group(const struct fc_spread *spread, struct fc_group *group, bool all);
/* FC_GROUP_NONE: it is not open. */
uint16_t fc_tree_link_of(const struct fc_spread *spread, const struct fc_key *key);
uint64_t fc_tree_round_us(struct fc_spread *spread, uint16_t link); /* 0: not measured */
uint64_t fc_tree_hop_us(struct fc_spread *spread); /* one way over a link, in the mean */
/* One way over this link, in units of distance. */
uint32_t fc_tree_way(struct fc_spread *spread, uint16_t link);
void fc_tree_send(struct fc_spread *spread, uint16_t link, const struct fc_spread_message *message);
/* Sends a GRAFT or PRUNE of one group. */
void fc_tree_send_group(struct fc_spread *spread, enum fc_spread_kind kind, uint16_t link,
                        uint32_t id);

/* net/spread/announce.c: what is still to be announced over lazy links */
/* The entry of an id, made when there is none; NULL: no memory. Others may go for it. */
struct fc_recent *fc_tree_recent(struct fc_spread *spread, uint64_t id);
void fc_tree_forget_wanted(struct fc_spread *spread, struct fc_recent *recent);
void fc_tree_queue(struct fc_spread *spread, struct fc_recent *recent, uint16_t link);
/* The peer has it: it need not be announced there. */
void fc_tree_unqueue(struct fc_spread *spread, struct fc_recent *recent, uint16_t link);
void fc_tree_flush_due(struct fc_spread *spread);

/* net/spread/borrow.c: feeds without a tree of their own */
void fc_tree_note_update(const struct fc_spread *spread, struct fc_group *group);
/* False: the group is known here only by name, or its tree has been given up. */
bool fc_tree_exists(const struct fc_spread *spread, const struct fc_group *group);
struct fc_tree_loan {
    uint32_t lender; /* the short id of its group */
    uint32_t wide;   /* how many hops go over all links first */
};
/* Chooses a tree for this node's next update of `own`. False: it uses, or builds, its own. */
bool fc_tree_borrow(struct fc_spread *spread, struct fc_group *own, struct fc_tree_loan *loan);
/* Whether a borrowed update is pushed over an open link. `lender` is NULL if it is unknown here. */
bool fc_tree_carries_borrowed(const struct fc_spread *spread, const struct fc_group *lender,
                              uint16_t link, uint32_t tag);

/* net/spread/graft.c: what is missing, and who should send it */
void fc_tree_want(struct fc_spread *spread, const struct fc_spread_news *news, uint16_t link);
/* It came: what was wanted of it is so no more. */
void fc_tree_came(struct fc_spread *spread, struct fc_recent *recent, uint16_t link);
void fc_tree_ask(struct fc_spread *spread); /* what is due */
/* The parent did not bring what came, asked for, over this link. */
void fc_tree_blame(struct fc_spread *spread, const struct fc_group *group,
                   const struct fc_spread_item *item, uint16_t link);
void fc_tree_on_message(struct fc_spread *spread, uint16_t link, struct fc_span bytes);

/* net/spread/parent.c: from whom to have each group's news */
/* As far as news came: a way that is much longer is none. */
void fc_tree_note_usual(struct fc_group *group);
/* A peer says how far it is; a closer one becomes the parent. */
void fc_tree_hear_far(struct fc_spread *spread, struct fc_group *group, uint16_t link,
                      uint32_t far);
void fc_tree_hear_all(struct fc_spread *spread, uint16_t link, struct fc_span distances);
void fc_tree_look(struct fc_spread *spread);   /* at new links, once they are measured */
void fc_tree_answer(struct fc_spread *spread); /* who asks for distances */
void fc_tree_repair(struct fc_spread *spread); /* groups without a parent; new links */
/* Former parents, once the new ones had time to hear of it: news that passes meanwhile comes from
 * one of the two. */
void fc_tree_prune_former(struct fc_spread *spread);

#endif
