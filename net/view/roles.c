/* Tracks which nodes are dial-only, and which are hubs that the operator has named. Both can change
 * while a link is open.
 *
 * Links with reachable nodes are in `view->places`, and links with dial-only nodes in
 * `view->served`. When a peer's role changes, its link moves to the other table. Setting
 * `seek_at_us` to the current time starts a search for new neighbours. */
#include <stdlib.h>
#include <string.h>

#include "net/view/registry_internal.h"

bool fc_roles_is_dial_only(struct fc_view *view, const struct fc_key *key)
{
    struct fc_view_node node;
    /* `node.can_dial` reflects only the registry. fc_view_can_dial also covers the bootstrap
     * list. */
    return view->host.find_node(view->host.ctx, key, &node) && !node.can_dial &&
           !fc_view_can_dial(&view->host, key);
}

/* Moves the links with nodes that have withdrawn their last endpoint to `view->served`. A link that
 * this node chose itself, or that is about to close, stays where it is. */
static void move_to_served(struct fc_view *view)
{
    for (uint32_t i = view->count; i-- > 0;) {
        const struct fc_registry_place *place = &view->places[i];
        enum fc_served_state state = place->state == ACTIVE ? FC_SERVED_ACTIVE : FC_SERVED_IDLE;
        if (place->ours || place->state == LEAVING || !fc_roles_is_dial_only(view, &place->key) ||
            !fc_served_add(&view->served, &place->key, state, view->now_us))
            continue;
        view->places[i] = view->places[--view->count];
        view->seek_at_us = view->now_us;
    }
}

/* Moves the links with nodes that have announced an endpoint to `view->places`. An active link is
 * disconnected if the view then has too many neighbours. */
static void move_to_places(struct fc_view *view)
{
    for (uint32_t i = view->served.count; i-- > 0;) {
        /* Dropping a link may close others, and so shorten the table. */
        if (i >= view->served.count || !fc_view_can_dial(&view->host, &view->served.peers[i].key))
            continue;
        struct fc_served_peer peer = view->served.peers[i];
        struct fc_registry_place *place = fc_registry_add(view, &peer.key);
        fc_served_remove(&view->served, &peer.key);
        if (!place) {
            view->host.drop(view->host.ctx, &peer.key);
            continue;
        }
        place->due_us = peer.close_us;
        if (peer.state != FC_SERVED_IDLE)
            place->state = peer.state == FC_SERVED_ACTIVE ? ACTIVE : LEAVING;
        if (place->state == ACTIVE && fc_registry_degree(view) > view->host.active_max)
            fc_registry_disconnect(view, place);
    }
}

static void update_named_hubs(struct fc_view *view)
{
    struct fc_key keys[FC_VIEW_NAMED_MAX];
    uint32_t count = view->host.named ? view->host.named(view->host.ctx, keys) : 0;
    for (uint32_t i = count; i-- > 0;)
        if (fc_key_eq(&keys[i], &view->host.self))
            keys[i] = keys[--count];

    if (count == view->named_count &&
        (count == 0 || memcmp(keys, view->named, count * sizeof *keys) == 0))
        return;
    if (!view->named)
        view->named = malloc(sizeof keys);
    if (!view->named)
        return; /* try again at the next change of membership */

    memcpy(view->named, keys, count * sizeof *keys);
    view->named_count = count;
    view->named_at_us = view->seek_at_us = view->now_us;
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        place->named = fc_registry_is_named(view, &place->key);
        if (place->named)
            place->near = false;
    }
}

/* Notes whether this node itself is dial-only. If that has changed, the links that were chosen for
 * their round trip (`near`), their country (LOCAL) or a finding become ordinary ones. */
static void update_own_role(struct fc_view *view)
{
    struct fc_view_node self;
    bool dial_only =
        view->host.find_node(view->host.ctx, &view->host.self, &self) && !self.can_dial;
    if (dial_only == view->dial_only)
        return;
    view->dial_only = dial_only;
    view->seek_at_us = view->now_us;
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        place->near = false;
        if (place->purpose == FOUND && place->state == ACTIVE)
            place->due_us = NEVER;
        if (place->purpose == LOCAL || place->purpose == FOUND)
            place->purpose = SEEK;
        /* A hub may have asked to be a neighbour before this node knew that it is dial-only. Count
         * such a link as this node's own choice, so that a better hub can replace it
         * (hub_selection.h). */
        if (dial_only && place->outbound && place->state == ACTIVE)
            place->ours = true;
    }
}

void fc_roles_update(struct fc_view *view)
{
    update_own_role(view);
    update_named_hubs(view);
    move_to_served(view);
    move_to_places(view);
}
