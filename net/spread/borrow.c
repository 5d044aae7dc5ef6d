/* Lets feeds that rarely publish borrow another feed's broadcast tree.
 *
 * Plumtree builds a tree for a feed by flooding one update over all links, which costs as much as
 * five ordinary updates. For most feeds that would not pay. A feed without a tree therefore uses
 * the tree whose source node is nearest, called the lender. The update does not start at that
 * tree's root, so it travels along the branches in both directions. Each push names the lender.
 * Relaying nodes keep no state for the borrowing feed, and do not change the lender's tree.
 *
 * A struct fc_group (groups.h) is this node's state for one tree. Its `parent` is the link towards
 * the tree's source, and `far` is the latency from that source. A constant that ends in _ODDS is
 * the N of a chance of 1 in N. */
#include "net/spread/internal.h"

enum {
    USUAL_LINKS = 7,   /* the typical number of a node's links */
    SMALL_NODES = 100, /* in so small a federation, one of the first lenders is always near */
};

enum { STAMP_SHIFT = 26 }; /* timestamps count units of 2^26 microseconds, about 67 s */

static uint16_t stamp_of(uint64_t time_us)
{
    return (uint16_t)(time_us >> STAMP_SHIFT);
}

/* Records that the tree has carried an update just now, which keeps it fit for lending. */
void fc_tree_note_update(const struct fc_spread *spread, struct fc_group *group)
{
    group->updated = stamp_of(spread->now_us);
    group->grown = true;
}

/* Whether the group has a usable tree, and so need not borrow one. Any of these is enough:
 * - The group is the kind that all publishers share.
 * - The latency from the tree's source is known.
 * - The tree has carried an update (`grown`), and the link to its parent is still open. */
bool fc_tree_exists(const struct fc_spread *spread, const struct fc_group *group)
{
    return fc_tree_is_shared(spread, group->id) || group->far != FC_SPREAD_FAR_UNKNOWN ||
           (group->grown && fc_tree_is_open(spread, group->parent));
}

/* A tree can be lent if this node is its source, or has a parent link that is not about to close.
 * Only a tree's own updates keep its paths short, so one that has had none for long is not lent. */
static bool can_lend(const struct fc_spread *spread, const struct fc_group *group)
{
    uint16_t age = (uint16_t)(stamp_of(spread->now_us) - group->updated);
    return group->far != FC_SPREAD_FAR_UNKNOWN &&
           (group->parent == FC_GROUP_SELF || fc_tree_lasts(spread, group->parent)) &&
           age <= stamp_of(FC_TREE_LEND_S * UINT64_C(1000000));
}

/* Returns by how many nodes the federation exceeds SMALL_NODES, or 0 if it is small. */
static size_t nodes_above_small(const struct fc_spread *spread)
{
    size_t nodes = spread->host.node_count ? spread->host.node_count(spread->host.ctx) : 0;
    return nodes > SMALL_NODES ? nodes - SMALL_NODES : 0;
}

/* Whether a feed should build its own tree, because there are too few to borrow. Below
 * FC_TREE_LENDERS_LEAST it always does. In a large federation it also does so at random, until
 * there are FC_TREE_LENDERS_ENOUGH. */
static bool should_become_lender(const struct fc_spread *spread, uint32_t lenders)
{
    return lenders < FC_TREE_LENDERS_LEAST ||
           (lenders < FC_TREE_LENDERS_ENOUGH && nodes_above_small(spread) != 0 &&
            spread->host.random(spread->host.ctx, FC_TREE_NEW_LENDER_ODDS) == 0);
}

/* Returns for how many hops a borrowed update is first sent over all links. It then enters the
 * lender's tree in many places, which shortens its detour through that tree's source.
 *
 * Flooding n hops costs about USUAL_LINKS^n pushes. The result is the largest n, up to
 * FC_TREE_WIDE_HOPS, that fits a budget. The budget grows with the federation, and is larger while
 * lenders are few and therefore far away. For example, with 600 nodes and few lenders it is 500 *
 * 2/5 = 200 pushes, enough for two hops (49). With many lenders it is 500 / 16 = 31, enough for
 * one. */
static uint32_t flood_hops(const struct fc_spread *spread, uint32_t lenders)
{
    size_t nodes = nodes_above_small(spread);
    size_t budget = lenders < FC_TREE_LENDERS_ENOUGH / 2 ? nodes * 2 / 5 : nodes / 16;
    uint32_t hops = 0;
    for (size_t pushes = USUAL_LINKS; pushes <= budget && hops < FC_TREE_WIDE_HOPS;
         pushes *= USUAL_LINKS)
        hops++;
    return hops;
}

/* Chooses the nearest lender for the next update of the feed `own`. Returns false if the feed
 * should use or build its own tree, as it does after FC_TREE_BORROWS loans. */
bool fc_tree_borrow(struct fc_spread *spread, struct fc_group *own, struct fc_tree_loan *loan)
{
    const struct fc_group *group, *nearest = nullptr;
    uint32_t at = 0, lenders = 0;
    if (fc_tree_exists(spread, own) || own->borrowed == FC_TREE_BORROWS)
        return false;
    while ((group = fc_groups_next(&spread->groups, &at)) != nullptr) {
        if (!can_lend(spread, group))
            continue;
        lenders++;
        /* A push names its lender by a short id, which must resolve to this group. */
        if ((!nearest || group->far < nearest->far) &&
            fc_groups_find_short(&spread->groups, fc_group_short_id(group->id)) == group)
            nearest = group;
    }
    if (!nearest || should_become_lender(spread, lenders))
        return false;
    own->borrowed++;
    *loan = (struct fc_tree_loan){fc_group_short_id(nearest->id), flood_hops(spread, lenders)};
    return true;
}

/* Decides whether to push a borrowed update in full over this link. Normally it follows the
 * branches of the lender's tree, which are called "eager" links. The earlier tests add further
 * links, to make delivery faster or more reliable.
 *
 * `lender` is NULL if that tree is unknown here. `tag` travels with the push, and fc_tree_wide_of
 * reads from it how many hops of flooding are left. */
bool fc_tree_carries_borrowed(const struct fc_spread *spread, const struct fc_group *lender,
                              uint16_t link, uint32_t tag)
{
    const struct fc_tree_link *peer = &spread->links[link];
    /* Unless the node has many links, it floods the first hops and adds random shortcuts. */
    if (spread->open_count <= 2 * USUAL_LINKS) {
        if (fc_tree_wide_of(tag) != 0)
            return true;
        if (nodes_above_small(spread) != 0 &&
            spread->host.random(spread->host.ctx, FC_TREE_SHORTCUT_ODDS) == 0)
            return true;
    }
    /* While the tree is being rearranged, the path to its source may still lead over a link that is
     * about to close, or over the link to the former parent (`before`). */
    if (peer->leaving || (lender && link == lender->before))
        return true;
    /* The peer has recently sent a graft, which is a request to be sent updates in full. */
    if (peer->bypass_until_us > spread->now_us)
        return true;
    if (lender)
        return fc_group_is_eager(lender, link);
    /* The lender is unknown here, so use the default tree. It consists of the peers that have asked
     * for the updates of all unknown trees (`rest`), and the peer that this node has asked for them
     * (`root`). */
    return peer->rest || link == spread->root;
}
