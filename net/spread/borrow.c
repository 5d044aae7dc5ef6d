/* Borrowed trees. Building a tree takes one flood, which costs as much as five updates, and most
 * feeds publish rarely. A feed without a tree therefore sends its updates along the tree of the
 * nearest source that has one, the lender, in both directions of each branch. Each push names the
 * lender; relays keep no state for the feed and do not change the lender's tree.
 *
 * A group (groups.h) is this node's state for one tree, and its `far` is the latency from the
 * tree's source. */
#include "net/spread/internal.h"

enum {
    USUAL_LINKS = 7,
    SMALL_NODES = 100, /* in so small a federation, one of the first lenders is always near */
};

enum { STAMP_SHIFT = 26 }; /* a tree's age is kept in units of 67 s */

static uint16_t stamp_of(uint64_t time_us)
{
    return (uint16_t)(time_us >> STAMP_SHIFT);
}

void fc_tree_note_update(const struct fc_spread *spread, struct fc_group *group)
{
    group->updated = stamp_of(spread->now_us);
    group->grown = true;
}

/* Whether the group has a usable tree: it is shared by all publishers, or its source's distance is
 * known, or it has carried something (`grown`) and the link to its parent is still open. */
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

/* The nodes beyond those of a small federation. */
static size_t extra_nodes(const struct fc_spread *spread)
{
    size_t nodes = spread->host.node_count ? spread->host.node_count(spread->host.ctx) : 0;
    return nodes > SMALL_NODES ? nodes - SMALL_NODES : 0;
}

/* Whether a feed should build its own tree, because there are too few to borrow. */
static bool should_become_lender(const struct fc_spread *spread, uint32_t lenders)
{
    return lenders < FC_TREE_LENDERS_LEAST ||
           (lenders < FC_TREE_LENDERS_ENOUGH && extra_nodes(spread) != 0 &&
            spread->host.random(spread->host.ctx, FC_TREE_NEW_LENDER_ODDS) == 0);
}

/* Returns for how many hops a borrowed update is sent over all links. Entering the tree in many
 * places shortens the detour by the lender's source. Flooding n hops costs about USUAL_LINKS^n
 * pushes. The budget is 2/5 of a push per extra node while lenders are few, and therefore far away,
 * and 1/16 later. */
static uint32_t flood_hops(const struct fc_spread *spread, uint32_t lenders)
{
    size_t nodes = extra_nodes(spread);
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
    const struct fc_group *group, *nearest = NULL;
    uint32_t at = 0, lenders = 0;
    if (fc_tree_exists(spread, own) || own->borrowed == FC_TREE_BORROWS)
        return false;
    while ((group = fc_groups_next(&spread->groups, &at)) != NULL) {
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

/* Whether to push a borrowed update over this link. The push's `tag` says how many hops of flooding
 * are left (fc_tree_wide_of). `lender` is NULL if that tree is unknown here. A tree's branches are
 * its "eager" links, and a graft is a peer's request to become one. */
bool fc_tree_carries_borrowed(const struct fc_spread *spread, const struct fc_group *lender,
                              uint16_t link, uint32_t tag)
{
    const struct fc_tree_link *peer = &spread->links[link];
    /* Unless the node has many links, it floods the first hops and adds random shortcuts. */
    if (spread->open_count <= 2 * USUAL_LINKS) {
        if (fc_tree_wide_of(tag) != 0)
            return true;
        if (extra_nodes(spread) != 0 &&
            spread->host.random(spread->host.ctx, FC_TREE_SHORTCUT_ODDS) == 0)
            return true;
    }
    /* While the tree moves, the way to its source may still lead over a closing link or the former
     * parent (`before`). */
    if (peer->leaving || (lender && link == lender->before))
        return true;
    if (peer->bypass_until_us > spread->now_us) /* it has sent a graft recently */
        return true;
    if (lender)
        return fc_group_is_eager(lender, link);
    /* The lender is unknown here: use the links that were grafted for all unknown groups. */
    return peer->rest || link == spread->root;
}
