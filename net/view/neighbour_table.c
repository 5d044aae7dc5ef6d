/* The table of a registry view's links with reachable nodes. */
#include "net/view/output.h"
#include "net/view/registry_internal.h"
#include "store/util/list.h"

struct fc_registry_place *fc_registry_find(struct fc_view *view, const struct fc_key *key)
{
    for (uint32_t i = 0; i < view->count; i++)
        if (fc_key_eq(&view->places[i].key, key))
            return &view->places[i];
    return nullptr;
}

bool fc_registry_is_named(const struct fc_view *view, const struct fc_key *key)
{
    for (uint32_t i = 0; i < view->named_count; i++)
        if (fc_key_eq(&view->named[i], key))
            return true;
    return false;
}

struct fc_registry_place *fc_registry_add(struct fc_view *view, const struct fc_key *key)
{
    if (!fc_list_room(view->places, view->count, view->cap))
        return nullptr;
    struct fc_registry_place *place = &view->places[view->count++];
    uint64_t idle_us = view->count > CROWD ? CROWD_US : IDLE_US;
    *place = (struct fc_registry_place){.key = *key,
                                        .state = CONTACT,
                                        .named = fc_registry_is_named(view, key),
                                        .due_us = view->now_us + idle_us};
    return place;
}

void fc_registry_leave(struct fc_view *view, struct fc_registry_place *place)
{
    struct fc_key key = place->key;
    *place = view->places[--view->count];
    view->host.drop(view->host.ctx, &key);
}

uint32_t fc_registry_degree(const struct fc_view *view)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++) {
        const struct fc_registry_place *place = &view->places[i];
        if (place->state == ACTIVE && !place->named && !fc_registry_is_additional(place))
            count++;
    }
    return count;
}

bool fc_registry_may_seek(void *ctx, const struct fc_key *key)
{
    struct fc_view *view = ctx;
    const struct fc_registry_place *place = fc_registry_find(view, key);
    /* A node that already has an entry may be asked only in these cases:
     * - It is connected without being a neighbour (CONTACT), and it chose that link itself.
     * - The same, but this node is dial-only and opened the link for an audit. Such a node may have
     *   few hubs to choose from.
     * - The link is an additional one.
     *
     * Nodes that recently failed or refused (`avoided`) and named hubs are never asked here. */
    bool idle = place && place->state == CONTACT &&
                (!place->ours || (view->dial_only && place->purpose == AUDIT));
    bool additional = place && fc_registry_is_additional(place) && place->state != LEAVING;
    return (!place || idle || additional) && !fc_view_noted(&view->avoided, key, view->now_us) &&
           !fc_registry_is_named(view, key);
}

bool fc_registry_may_audit(void *ctx, const struct fc_key *key)
{
    return !fc_registry_find(ctx, key) && !fc_registry_is_named(ctx, key);
}

void fc_registry_retire(struct fc_view *view, struct fc_registry_place *place, uint64_t for_us)
{
    struct fc_key key = place->key;
    place->state = LEAVING;
    place->due_us = view->now_us + for_us;
    view->host.retire(view->host.ctx, &key);
}

void fc_registry_disconnect(struct fc_view *view, struct fc_registry_place *place)
{
    struct fc_key key = place->key;
    bool was_active = place->state == ACTIVE;
    fc_view_note(&view->avoided, &key, view->now_us + AVOID_US); /* do not ask it again soon */
    fc_view_send(&view->host, &key, (struct fc_view_message){.kind = FC_VIEW_DISCONNECT});
    place = fc_registry_find(view, &key); /* sending may have closed the link */
    if (place && was_active)
        fc_registry_retire(view, place, LEAVE_US);
    else if (place)
        fc_registry_leave(view, place);
}
