/* Redrawing a newcomer's neighbours. Those that it chose before it had the whole registry may all
 * be colluders, who can also have filled its other slots. So when one of several bootstrap peers
 * makes the registry much larger, the node chooses some neighbours anew. These functions only
 * decide; registry.c acts. */
#include "net/view/registry_internal.h"

enum { ATTEMPTS = 16, SPACING_US = 2 * SECOND_US };

uint32_t fc_redraw_protected(const struct fc_view *view)
{
    return view->host.active_max > 3 ? view->host.active_max / 2 : 1;
}

void fc_redraw_on_membership(struct fc_view *view)
{
    struct fc_redraw *redraw = &view->redraw;
    if (view->host.bootstrap_count < 2)
        return;
    uint64_t nodes = fc_view_count_reachable(&view->host);
    if (nodes <= redraw->nodes + (redraw->nodes / 4))
        return;
    redraw->nodes = nodes;
    if (view->dial_only || !fc_visits_any_syncing(&view->visits))
        return; /* a dial-only node moves to the best hubs anyway */
    for (uint32_t i = 0; i < view->count; i++)
        view->places[i].early = view->places[i].ours;
    redraw->attempts = ATTEMPTS;
    redraw->at_us = view->now_us + SPACING_US;
}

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
        /* A link from an ordinary search does not count. Colluders accept every request while a
         * full honest node accepts only a swap, so such links favour the colluders. */
        if (place->ours && place->purpose == SEEK)
            place->early = true;
        if (place->state == ACTIVE && place->ours && !place->early && !place->named)
            chosen++;
    }
    bool found = !view->dial_only && chosen < fc_redraw_protected(view) &&
                 fc_view_pick(&view->host, usable, view, out);
    redraw->attempts = found ? redraw->attempts - 1 : 0;
    redraw->at_us = view->now_us + SPACING_US;
    return found;
}

uint64_t fc_redraw_deadline_us(const struct fc_view *view)
{
    return view->redraw.attempts != 0 ? view->redraw.at_us : NEVER;
}
