#include "net/view/local_hubs.h"

#include "net/view/registry_internal.h"

/* How often to check on dials in progress, and how long to pause between two passes over the
 * country's hubs. */
enum { STEP_US = SECOND_US / 2, PASS_PAUSE_US = 5 * SECOND_US };

struct link_counts {
    uint32_t named, ordinary, local; /* active links */
    uint32_t pending;                /* local links that are being set up */
};

static struct link_counts count_links(const struct fc_view *view)
{
    struct link_counts counts = {};
    for (uint32_t i = 0; i < view->count; i++) {
        const struct fc_registry_place *place = &view->places[i];
        if (fc_registry_is_local(place)) {
            if (place->state == ACTIVE)
                counts.local++;
            else if (place->state == DIALLING || place->state == ASKED)
                counts.pending++;
        } else if (place->state == ACTIVE && !fc_registry_is_found(place)) {
            if (place->named)
                counts.named++;
            else
                counts.ordinary++;
        }
    }
    return counts;
}

/* Whether this dial-only node has lost all its hubs. A node that has just started has no link
 * either, so some hub must also have failed to respond (`missed`). */
static bool is_cut_off(const struct fc_view *view)
{
    if (!view->dial_only || !view->host.same_country || view->missed.count == 0)
        return false;
    const struct link_counts counts = count_links(view);
    return counts.named + counts.ordinary + counts.local == 0;
}

static bool precedes(struct fc_hub_score a, struct fc_hub_score b)
{
    return a.of_operator != b.of_operator ? a.of_operator < b.of_operator : a.of_node < b.of_node;
}

/* Finds the best-ranked hub after `view->local.last`, and advances that. Only hubs in this node's
 * country count, and only if they have no link or dial and are not named by the operator. The
 * ranking is that of the ordinary search, which an attacker cannot predict. */
static bool next_in_order(struct fc_view *view, struct fc_key *out)
{
    const struct fc_view_host *host = &view->host;
    struct fc_view_node self, node;
    struct fc_hub_score best = {};
    bool found = false;
    if (!host->find_node(host->ctx, &host->self, &self))
        return false;
    for (struct fc_view_walk walk = fc_view_walk_begin(host, 0); fc_view_walk_next(&walk, &node);) {
        const struct fc_hub_score score = fc_hubs_score(view, &node);
        /* Skip the hubs that this pass has already covered, and those that rank below the best so
         * far. */
        if (!precedes(view->local.last, score) || (found && !precedes(score, best)))
            continue;
        if (!host->same_country(host->ctx, &self, &node) || fc_registry_find(view, &node.key) ||
            fc_registry_is_named(view, &node.key))
            continue;
        found = true;
        best = score;
        *out = node.key;
    }
    view->local.last = best;
    return found;
}

/* A pass goes on until the node has enough links, has reached a named hub, or has tried all local
 * hubs. It does not stop at the first hub that answers, because that one may be dishonest. */
bool fc_local_hubs_pick(struct fc_view *view, struct fc_key *out)
{
    struct fc_local_hubs *local = &view->local;
    if (view->now_us < fc_local_hubs_deadline_us(view))
        return false;
    const struct link_counts counts = count_links(view);
    const uint32_t wanted = fc_hubs_wanted(view);
    if (!local->searching)
        *local = (struct fc_local_hubs){.searching = true};
    const bool is_needed =
        view->dial_only && counts.named == 0 && counts.ordinary + counts.local < wanted;
    /* Enough dials are in progress: wait for their outcome. */
    if (is_needed && counts.ordinary + counts.local + counts.pending >= wanted) {
        local->at_us = view->now_us + STEP_US;
        return false;
    }
    if (is_needed && next_in_order(view, out))
        return true;
    /* End the pass. */
    *local = (struct fc_local_hubs){.at_us = view->now_us + PASS_PAUSE_US};
    return false;
}

uint64_t fc_local_hubs_deadline_us(const struct fc_view *view)
{
    return view->local.searching || is_cut_off(view) ? view->local.at_us : NEVER;
}

struct fc_registry_place *fc_local_hubs_surplus(struct fc_view *view)
{
    const struct link_counts counts = count_links(view);
    if (counts.ordinary + counts.local <= fc_hubs_wanted(view))
        return nullptr;
    for (uint32_t i = 0; i < view->count; i++)
        if (view->places[i].state == ACTIVE && fc_registry_is_local(&view->places[i]))
            return &view->places[i];
    return nullptr;
}
