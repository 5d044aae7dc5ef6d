/* A place (registry_internal.h) is the entry for a link or a dial. There are four kinds of link
 * with a hub:
 * - A ranked link was chosen by this node (`ours`) for the hub's rank. Only these are replaced by
 *   better ones.
 * - A `named` link is with a hub that the operator has configured.
 * - A `near` link was chosen for its short round trip.
 * - An additional link (local_hubs.h, hub_audits.h) is temporary, and is left out of the ranking.
 *
 * fc_view_note adds a key to a set until a given time, and fc_view_noted tests for it. */
#include "net/view/hub_selection.h"

#include "net/view/output.h"
#include "net/view/registry_internal.h"
#include "store/util/splitmix.h"

enum {
    SAMPLE_MAX = 512,                  /* the most hubs compared in one search, sampled at random */
    LINKS_MAX = 2 * FC_VIEW_NAMED_MAX, /* links compared at once */
    NEAR_GAIN_US = 1000,               /* a smaller gain in round trip is noise */
};

/* A hub's rank. The first of these rules that tells two hubs apart decides:
 * 1. A hub that responds beats one that is `missed`.
 * 2. A hub that is not `shared` wins, so that the links lead to different operators.
 * 3. The lower `operator_score` wins, unless both hubs are shared.
 * 4. The lower `node_score` wins. */
struct rank {
    bool missed; /* did not respond the last time */
    bool shared; /* another link leads to the same operator */
    uint64_t operator_score, node_score;
};

struct link {
    struct fc_registry_place *place;
    struct fc_hash participant;
    struct rank rank;
};

struct links {
    struct link list[LINKS_MAX];
    uint32_t count;
};

static bool is_better(const struct rank *a, const struct rank *b)
{
    if (a->missed != b->missed)
        return b->missed;
    if (a->shared != b->shared)
        return b->shared;
    if (!a->shared && a->operator_score != b->operator_score)
        return a->operator_score < b->operator_score;
    return a->node_score < b->node_score;
}

uint64_t fc_hubs_keyed_hash(uint64_t secret, const uint8_t id[32])
{
    for (size_t at = 0; at < 32; at += 8)
        secret = fc_splitmix_scramble(secret ^ fc_get_be64(id + at));
    return secret;
}

/* The operator is ranked first, so that running many hubs gives it no more weight. */
struct fc_hub_score fc_hubs_score(struct fc_view *view, const struct fc_view_node *node)
{
    if (view->hubs.secret == 0)
        view->hubs.secret = 1 + view->host.random(view->host.ctx, INT64_MAX);
    return (struct fc_hub_score){.of_operator =
                                     fc_hubs_keyed_hash(view->hubs.secret, node->participant.b),
                                 .of_node = fc_hubs_keyed_hash(view->hubs.secret, node->key.b)};
}

static struct rank rank_of(struct fc_view *view, const struct fc_view_node *node)
{
    const struct fc_hub_score scores = fc_hubs_score(view, node);
    return (struct rank){.operator_score = scores.of_operator, .node_score = scores.of_node};
}

/* Whether the link was chosen by rank, and so may be replaced by a better hub. */
static bool is_ranked(const struct fc_registry_place *place)
{
    return place->state == ACTIVE && place->ours && !place->named && !place->near;
}

/* Whether a hub of `participant` with this score would only be a second link to that operator. That
 * is so if there is already a link to the operator that has a better score, or that is not subject
 * to ranking. */
static bool duplicates_operator(const struct links *links, const struct fc_hash *participant,
                                uint64_t node_score)
{
    for (uint32_t i = 0; i < links->count; i++) {
        const struct link *link = &links->list[i];
        if (fc_hash_eq(&link->participant, participant) &&
            (!is_ranked(link->place) || link->rank.node_score < node_score)) {
            return true;
        }
    }
    return false;
}

/* Collects the active links, other than additional ones. With `include_pending`, it adds the links
 * that are being set up to fill the view. */
static void collect_links(struct fc_view *view, bool include_pending, struct links *links)
{
    links->count = 0;
    for (uint32_t i = 0; i < view->count && links->count < LINKS_MAX; i++) {
        struct fc_registry_place *place = &view->places[i];
        bool sought = place->purpose == SEEK && (place->state == DIALLING || place->state == ASKED);
        if (fc_registry_is_additional(place) ||
            (place->state != ACTIVE && !(include_pending && sought)))
            continue;
        struct link *link = &links->list[links->count++];
        struct fc_view_node node;
        /* A hub that has left the registry ranks last. */
        *link = (struct link){.place = place, .rank = {.shared = true, .node_score = UINT64_MAX}};
        if (view->host.find_node(view->host.ctx, &place->key, &node)) {
            link->participant = node.participant;
            link->rank = rank_of(view, &node);
        }
    }
}

/* Returns the ranked link with the worst rank, or NULL if there is none. Also sets `shared` in the
 * ranks. */
static const struct link *find_worst_link(struct links *links)
{
    const struct link *worst = nullptr;
    for (uint32_t i = 0; i < links->count; i++) {
        struct link *link = &links->list[i];
        if (!is_ranked(link->place))
            continue;
        link->rank.shared |= duplicates_operator(links, &link->participant, link->rank.node_score);
        if (!worst || is_better(&worst->rank, &link->rank))
            worst = link;
    }
    return worst;
}

/* Whether the node has recently failed to respond. */
static bool is_missed(const struct fc_view *view, const struct fc_key *key)
{
    return fc_view_noted(&view->missed, key, view->now_us);
}

static bool may_ask(void *ctx, const struct fc_key *key)
{
    struct fc_view *view = ctx;
    return fc_registry_may_seek(view, key) && !fc_view_noted(&view->hubs.full, key, view->now_us);
}

/* Finds the best hub that may be asked for a link now, and returns false if there is none. To look
 * for an additional link, pass NULL as `to_beat`. To look for a replacement, pass the rank of the
 * link to replace.
 *
 * Hubs that did not respond come last and in random order, so that dead ones do not hold up the
 * others.
 *
 * Sets `*has_unlinked` if some hub that ranks high enough has no active link, even if it may not be
 * asked now. The caller then knows that a later search may succeed. */
static bool find_best_hub(struct fc_view *view, const struct links *links,
                          const struct rank *to_beat, struct fc_key *out, bool *has_unlinked)
{
    const struct fc_view_host *host = &view->host;
    struct fc_view_walk walk = fc_view_walk_begin(host, host->random(host->ctx, INT64_MAX));
    struct fc_view_node node;
    struct rank best = {};
    bool found = false;
    *has_unlinked = false;
    for (uint32_t i = 0; i < SAMPLE_MAX && fc_view_walk_next(&walk, &node); i++) {
        struct rank rank = rank_of(view, &node);
        /* The hub ranks as shared if it would be a second link to its operator. For an additional
         * link, any existing link to that operator counts, so the worst possible score is passed.
         * For a replacement, the hub's real score is passed, so that it can displace a worse hub of
         * the same operator. */
        rank.shared =
            duplicates_operator(links, &node.participant, to_beat ? rank.node_score : UINT64_MAX);

        /* Skip a hub that does not beat both the link to replace and the best hub so far. */
        if ((to_beat && !is_better(&rank, to_beat)) || (found && !is_better(&rank, &best)))
            continue;

        const struct fc_registry_place *place = fc_registry_find(view, &node.key);
        if (!place || place->state != ACTIVE || fc_registry_is_additional(place))
            *has_unlinked = true;
        if (!may_ask(view, &node.key))
            continue;
        if (is_missed(view, &node.key))
            rank = (struct rank){.missed = true, .node_score = host->random(host->ctx, INT64_MAX)};
        if (!found || is_better(&rank, &best)) {
            found = true;
            best = rank;
            *out = node.key;
        }
    }
    return found;
}

static uint32_t count_links(const struct fc_view *view, enum fc_registry_state state)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++)
        if (view->places[i].state == state && !fc_registry_is_additional(&view->places[i]))
            count++;
    return count;
}

/* Each linked named hub replaces one ranked link, but at least one of those remains. */
uint32_t fc_hubs_wanted(const struct fc_view *view)
{
    uint32_t wanted =
        view->host.active_max < FC_REGISTRY_HUBS ? view->host.active_max : FC_REGISTRY_HUBS;
    for (uint32_t i = 0; i < view->count && wanted > 1; i++)
        if (view->places[i].state == ACTIVE && view->places[i].named)
            wanted--;
    return wanted;
}

enum fc_view_priority fc_hubs_priority(const struct fc_view *view)
{
    uint32_t links = count_links(view, ACTIVE) + count_links(view, ASKED);
    if (links == 0)
        return FC_VIEW_HIGH;
    return links == 1 ? FC_VIEW_SWAP : FC_VIEW_LOW;
}

/* Reports that the hubs are full if this node has fewer than two links, has recently been refused,
 * and awaits no reply. */
static void report_if_full(struct fc_view *view)
{
    uint32_t links = count_links(view, ACTIVE), full = 0;
    for (uint32_t i = 0; i < view->hubs.full.count; i++)
        if (view->hubs.full.list[i].until_us > view->now_us)
            full++;
    if (links < 2 && full > 0 && count_links(view, ASKED) == 0) {
        fc_view_report(&view->host, &view->hubs.report_us, FC_REGISTRY_NO_ROOM, links,
                       view->now_us);
    }
}

bool fc_hubs_pick(struct fc_view *view, struct fc_key *out)
{
    struct links links;
    bool has_unlinked;
    collect_links(view, true, &links);
    view->hubs.settled_count = 0;
    bool found = find_best_hub(view, &links, nullptr, out, &has_unlinked);
    if (found && !is_missed(view, out))
        return true;

    /* A bootstrap peer is a better try than a hub that did not respond. */
    struct fc_key bootstrap;
    if (fc_view_pick_bootstrap(&view->host, may_ask, view, &bootstrap) &&
        (!found || !is_missed(view, &bootstrap))) {
        *out = bootstrap;
        found = true;
    }
    if (!found || is_missed(view, out))
        report_if_full(view);
    return found;
}

bool fc_hubs_pick_better(struct fc_view *view, struct fc_key *out)
{
    struct links links;
    size_t nodes = view->host.node_count(view->host.ctx);
    if (view->hubs.settled_count == nodes)
        return false;
    collect_links(view, false, &links);
    const struct link *worst = find_worst_link(&links);
    bool has_unlinked = false;
    bool found = worst && find_best_hub(view, &links, &worst->rank, out, &has_unlinked);
    /* If no better hub exists, skip this search until the number of nodes changes. If one exists,
     * search again next time, even if it could not be asked now. */
    view->hubs.settled_count = has_unlinked ? 0 : nodes;
    return found;
}

struct fc_registry_place *fc_hubs_surplus(struct fc_view *view)
{
    struct links links;
    uint32_t chosen = 0, wanted = fc_hubs_wanted(view);
    for (uint32_t i = 0; i < view->count; i++) {
        struct fc_registry_place *place = &view->places[i];
        /* A node may keep a link for its short round trip only if it wants all FC_REGISTRY_HUBS
         * links, so that the other two are still chosen by rank. Otherwise that link becomes a
         * ranked one. */
        if (wanted != FC_REGISTRY_HUBS)
            place->near = false;
        if (place->state == ACTIVE && place->ours && !place->named &&
            !fc_registry_is_additional(place))
            chosen++;
    }
    if (chosen <= wanted)
        return nullptr;
    collect_links(view, false, &links);
    const struct link *worst = find_worst_link(&links);
    view->hubs.settled_count = 0;
    return worst ? worst->place : nullptr;
}

bool fc_hubs_is_nearer(const struct fc_view *view, const struct fc_key *key)
{
    const struct fc_view_host *host = &view->host;
    uint64_t candidate_us = host->round_trip_us(host->ctx, key);
    if (candidate_us == 0 || fc_hubs_wanted(view) < FC_REGISTRY_HUBS ||
        fc_view_noted(&view->hubs.full, key, view->now_us)) {
        return false;
    }
    for (uint32_t i = 0; i < view->count; i++) {
        if (view->places[i].state != ACTIVE || fc_registry_is_found(&view->places[i]))
            continue;
        uint64_t other_us = host->round_trip_us(host->ctx, &view->places[i].key);
        /* It must beat every link by a quarter, and by at least NEAR_GAIN_US. */
        if (candidate_us >= other_us / 4 * 3 || candidate_us + NEAR_GAIN_US > other_us)
            return false;
    }
    return true;
}

void fc_hubs_on_refused(struct fc_view *view, const struct fc_key *key)
{
    static const uint64_t wait_s[] = {15, 60, 300}; /* by the number of links */
    uint32_t links = count_links(view, ACTIVE);
    fc_view_note(&view->hubs.full, key, view->now_us + (wait_s[links < 2 ? links : 2] * SECOND_US));
}

void fc_hubs_on_lost(struct fc_view *view)
{
    /* With fewer than two links, this node asks with a higher priority, for which a full hub may
     * evict another node. So forget which hubs were full. */
    if (count_links(view, ACTIVE) < 2)
        fc_view_notes_finish(&view->hubs.full);
}
