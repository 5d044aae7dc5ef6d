#include "net/view/pick.h"

#include "store/util/list.h"

enum { TRIES = 24, SCANNED_MAX = 256, COUNTED = 64 };

struct wish {
    const struct fc_view_host *host;
    bool (*usable)(void *ctx, const struct fc_key *key);
    void *ctx;
};

static bool fits(const struct wish *wish, const struct fc_key *key)
{
    return !fc_key_eq(key, &wish->host->self) && wish->usable(wish->ctx, key);
}

static bool draw(const struct wish *wish, struct fc_key *out)
{
    for (int tries = 0; tries < TRIES; tries++) {
        struct fc_view_node node;
        if (wish->host->draw_node(wish->host->ctx, &node) && node.can_dial &&
            fits(wish, &node.key)) {
            *out = node.key;
            return true;
        }
    }
    return false;
}

/* Where few are left that fit. */
static bool scan(const struct wish *wish, struct fc_key *out)
{
    const struct fc_view_host *host = wish->host;
    struct fc_view_walk walk = fc_view_walk_begin(host, host->random(host->ctx, INT64_MAX));
    struct fc_view_node node;
    for (size_t i = 0; i < SCANNED_MAX && fc_view_walk_next(&walk, &node); i++) {
        *out = node.key;
        if (fits(wish, &node.key))
            return true;
    }
    return false;
}

bool fc_view_pick_bootstrap(const struct fc_view_host *host,
                            bool (*usable)(void *ctx, const struct fc_key *), void *ctx,
                            struct fc_key *out)
{
    struct wish wish = {host, usable, ctx};
    uint32_t count = host->bootstrap_count;
    uint32_t start = (uint32_t)host->random(host->ctx, count);
    for (uint32_t i = 0; i < count; i++) {
        *out = host->bootstrap[(start + i) % count].key;
        if (fits(&wish, out))
            return true;
    }
    return false;
}

bool fc_view_pick(const struct fc_view_host *host, bool (*usable)(void *ctx, const struct fc_key *),
                  void *ctx, struct fc_key *out)
{
    struct wish wish = {host, usable, ctx};
    return draw(&wish, out) || scan(&wish, out) || fc_view_pick_bootstrap(host, usable, ctx, out);
}

static size_t gcd(size_t a, size_t b)
{
    return b == 0 ? a : gcd(b, a % b);
}

/* A step of about 0.618 of the registry spreads any run of visits evenly over it. */
struct fc_view_walk fc_view_walk_begin(const struct fc_view_host *host, uint64_t start)
{
    size_t count = 0;
    const uint32_t *index = host->reachable ? host->reachable(host->ctx, &count) : NULL;
    if (!index)
        count = host->node_count(host->ctx);
    size_t step = (size_t)((uint64_t)count * 618 / 1000);
    while (gcd(count, step) > 1)
        step++;
    return (struct fc_view_walk){.host = host,
                                 .index = index,
                                 .count = count,
                                 .step = step,
                                 .at = count ? (size_t)(start % count) : 0};
}

bool fc_view_walk_next(struct fc_view_walk *walk, struct fc_view_node *out)
{
    while (walk->visited < walk->count) {
        walk->host->node_at(walk->host->ctx, walk->index ? walk->index[walk->at] : walk->at, out);
        walk->visited++;
        walk->at += walk->step;
        if (walk->at >= walk->count)
            walk->at -= walk->count;
        if (out->can_dial)
            return true;
    }
    return false;
}

uint64_t fc_view_count_reachable(const struct fc_view_host *host)
{
    struct fc_view_walk walk = fc_view_walk_begin(host, 0);
    struct fc_view_node node;
    uint64_t found = 0;
    while (found < COUNTED && fc_view_walk_next(&walk, &node))
        found++;
    return found ? found * walk.count / walk.visited : 0;
}

void fc_view_notes_finish(struct fc_view_notes *notes)
{
    free(notes->list);
    *notes = (struct fc_view_notes){0};
}

static uint32_t place_of(const struct fc_view_notes *notes, const struct fc_key *key)
{
    uint32_t at = 0;
    while (at < notes->count && !fc_key_eq(&notes->list[at].key, key))
        at++;
    return at;
}

void fc_view_note(struct fc_view_notes *notes, const struct fc_key *key, uint64_t until_us)
{
    uint32_t at = place_of(notes, key);
    if (at == notes->count && notes->count < FC_VIEW_NOTES_MAX &&
        fc_list_room(notes->list, notes->count, notes->cap)) {
        notes->count++;
    } else if (at == notes->count) {
        if (notes->count == 0)
            return;
        at = notes->next;
        notes->next = (notes->next + 1) % notes->count;
    }
    notes->list[at] = (struct fc_view_note){.key = *key, .until_us = until_us};
}

bool fc_view_noted(const struct fc_view_notes *notes, const struct fc_key *key, uint64_t now_us)
{
    uint32_t at = place_of(notes, key);
    return at < notes->count && notes->list[at].until_us > now_us;
}

bool fc_view_unnote(struct fc_view_notes *notes, const struct fc_key *key)
{
    uint32_t at = place_of(notes, key);
    if (at == notes->count)
        return false;
    notes->list[at] = notes->list[--notes->count];
    if (notes->next >= notes->count)
        notes->next = 0;
    return true;
}

bool fc_view_can_dial(const struct fc_view_host *host, const struct fc_key *key)
{
    struct fc_view_node node;
    for (uint32_t i = 0; i < host->bootstrap_count; i++)
        if (fc_key_eq(&host->bootstrap[i].key, key))
            return true;
    return host->find_node(host->ctx, key, &node) && node.can_dial;
}
