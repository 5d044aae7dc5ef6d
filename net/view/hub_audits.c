#include "net/view/hub_audits.h"

#include "net/view/registry_internal.h"

enum {
    INTERVAL_US = 10 * SECOND_US,   /* between a node's audits, if the hubs can take that */
    HUB_SPACING_US = 2 * SECOND_US, /* between audits at one hub, on average */
    /* With more hubs, each audit draws an operator at random. That saves scanning the registry, and
     * rarely repeats one. */
    WALKED_HUBS_MAX = 512,
    FOUND_LINKS_MAX = 2,
};

static uint64_t interval_us(const struct fc_view_host *host, uint64_t hubs)
{
    const uint64_t nodes = host->node_count(host->ctx);
    const uint64_t budget_us =
        hubs > 0 && nodes > hubs ? (nodes - hubs) * HUB_SPACING_US / hubs : 0;
    return budget_us > INTERVAL_US ? budget_us : INTERVAL_US;
}

/* Finds the next operator that has a hub to audit, and draws one of those hubs. The order is a
 * ring, so the distance wraps around. */
static bool next_in_order(struct fc_view *view, struct fc_key *out)
{
    const struct fc_view_host *host = &view->host;
    struct fc_hub_audits *audits = &view->audits;
    struct fc_view_node node;
    uint64_t nearest = UINT64_MAX, candidates = 0;
    if (audits->secret == 0)
        audits->secret = 1 + host->random(host->ctx, INT64_MAX);
    for (struct fc_view_walk walk = fc_view_walk_begin(host, 0); fc_view_walk_next(&walk, &node);) {
        const uint64_t distance =
            fc_hubs_keyed_hash(audits->secret, node.participant.b) - audits->position - 1;
        if (distance > nearest || !fc_registry_may_audit(view, &node.key))
            continue;
        candidates = distance < nearest ? 1 : candidates + 1;
        nearest = distance;
        if (candidates == 1 || host->random(host->ctx, candidates) == 0)
            *out = node.key;
    }
    audits->position += nearest + 1;
    return candidates > 0;
}

bool fc_hub_audits_pick(struct fc_view *view, struct fc_key *out)
{
    const struct fc_view_host *host = &view->host;
    struct fc_hub_audits *audits = &view->audits;
    if (view->now_us < fc_hub_audits_deadline_us(view))
        return false;
    const uint64_t hubs = fc_view_count_reachable(host);
    if (audits->at_us == 0) { /* nodes that start together must not audit together */
        audits->at_us = view->now_us + 1 + host->random(host->ctx, interval_us(host, hubs));
        audits->near_at_us = view->now_us + AUDIT_US;
        return false;
    }
    audits->at_us = view->now_us + fc_registry_jitter(view, interval_us(host, hubs));
    if (hubs <= WALKED_HUBS_MAX && next_in_order(view, out))
        return true;
    return fc_view_pick(host, fc_registry_may_audit, view, out); /* or a bootstrap peer */
}

uint64_t fc_hub_audits_deadline_us(const struct fc_view *view)
{
    return view->dial_only ? view->audits.at_us : NEVER;
}

bool fc_hub_audits_take_near_try(struct fc_view *view)
{
    if (view->now_us < view->audits.near_at_us)
        return false;
    view->audits.near_at_us = view->now_us + AUDIT_US;
    return true;
}

struct fc_registry_place *fc_hub_audits_surplus(struct fc_view *view)
{
    struct fc_registry_place *oldest = nullptr;
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        if (place->state != ACTIVE || !fc_registry_is_found(place))
            continue;
        count++;
        if (!oldest || place->due_us < oldest->due_us)
            oldest = place;
    }
    return count > FOUND_LINKS_MAX ? oldest : nullptr;
}

bool fc_hub_audits_includes(struct fc_view *view, const struct fc_key *key)
{
    const struct fc_registry_place *place = fc_registry_find(view, key);
    return view->dial_only && place && place->ours && !place->named && place->purpose == AUDIT &&
           (place->state == DIALLING || place->state == CONTACT);
}

void fc_hub_audits_on_finding(struct fc_view *view, const struct fc_key *key, uint64_t now_us)
{
    struct fc_registry_place *place = fc_registry_find(view, key);
    if (!fc_hub_audits_includes(view, key) || place->state != CONTACT)
        return;
    place->purpose = FOUND;
    place->due_us = now_us;
}
