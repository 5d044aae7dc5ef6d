/* Replaces some of a new node's neighbours once it knows the whole registry, the list of all nodes.
 *
 * A dishonest bootstrap peer can show a new node only colluding nodes, which then become all of its
 * neighbours. So if the registry grows by more than a quarter while the node syncs with one of
 * several bootstrap peers, a "redraw" begins. The neighbours that the node has chosen so far
 * (`ours`) are marked as `early`. The node then asks random nodes, until it has
 * fc_redraw_protected() new neighbours or has used up its attempts.
 *
 * These functions only decide; registry.c acts. */
#include "net/view/registry_internal.h"

enum { ATTEMPTS = 16, SPACING_US = 2 * SECOND_US };

/* Returns how many of the node's own random links are safe from eviction: half of the view, but at
 * least one. */
uint32_t fc_redraw_protected(const struct fc_view *view)
{
    return view->host.active_max > 3 ? view->host.active_max / 2 : 1;
}

/* Is called when the registry has changed, and starts a redraw under the conditions above. */
void fc_redraw_on_membership(struct fc_view *view)
{
    struct fc_redraw *redraw = &view->redraw;
    if (view->host.bootstrap_count < 2)
        return;
    uint64_t nodes = fc_view_count_reachable(&view->host);
    if (nodes <= redraw->reachable_count + (redraw->reachable_count / 4))
        return;
    redraw->reachable_count = nodes;
    if (view->dial_only || !fc_visits_any_syncing(&view->visits))
        return; /* a dial-only node moves to the best hubs anyway */
    for (uint32_t i = 0; i < view->count; i++)
        view->places[i].early = view->places[i].ours;
    redraw->attempts_left = ATTEMPTS;
    redraw->next_attempt_us = view->now_us + SPACING_US;
}

/* If an attempt is due, picks a random node for which `usable` is true, to be asked as a new
 * neighbour. Ends the redraw if there are enough new neighbours, or no such node. */
bool fc_redraw_pick(struct fc_view *view, bool (*usable)(void *view, const struct fc_key *key),
                    struct fc_key *out)
{
    struct fc_redraw *redraw = &view->redraw;
    uint32_t chosen = 0;
    if (view->now_us < fc_redraw_deadline_us(view))
        return false;
    /* Count the neighbours that this node has chosen since the redraw began. It ends when they fill
     * the protected part of the view. */
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        /* A link from the ordinary search for neighbours (SEEK) does not count as new. An honest
         * node whose view is full refuses such a request, whereas colluders accept all, so these
         * links favour the colluders. A redraw asks with swap priority, which a full node accepts
         * too. */
        if (place->ours && place->purpose == SEEK)
            place->early = true;
        if (place->state == ACTIVE && place->ours && !place->early && !place->named)
            chosen++;
    }
    bool found = !view->dial_only && chosen < fc_redraw_protected(view) &&
                 fc_view_pick(&view->host, usable, view, out);
    redraw->attempts_left = found ? redraw->attempts_left - 1 : 0;
    redraw->next_attempt_us = view->now_us + SPACING_US;
    return found;
}

uint64_t fc_redraw_deadline_us(const struct fc_view *view)
{
    return view->redraw.attempts_left != 0 ? view->redraw.next_attempt_us : NEVER;
}
