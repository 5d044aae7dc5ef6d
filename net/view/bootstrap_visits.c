#include "net/view/bootstrap_visits.h"

#include <stdlib.h>

static constexpr uint64_t SECOND_US = 1000000;
#define MINUTE_US (60 * SECOND_US)

/* The first BURST visits start at once, and the rest `spacing_us` apart. They do not wait for
 * others to end, so peers that stall delay nobody. */
enum { BURST = 16 };
static constexpr uint64_t spacing_us = SECOND_US / 4;
static constexpr uint64_t dial_us = 12 * SECOND_US;

struct range {
    uint64_t min, max;
};

/* The bounds on a visit's length, on the wait after a failed one, and on the wait after a
 * successful one. */
static const struct range stay_us = {3 * SECOND_US, MINUTE_US};
static const struct range retry_us = {2 * SECOND_US, 10 * MINUTE_US};
static const struct range revisit_us = {2 * MINUTE_US, 360 * MINUTE_US};

enum state { WAITING, DIALLING, SYNCING };

struct fc_visit {
    struct fc_key key;
    enum state state;
    bool open;                      /* there is a link, whoever wanted it */
    bool dialled;                   /* this visit asked the host to dial */
    bool failing;                   /* the last visit failed */
    uint64_t due_us, until_us;      /* the next action, and the timeout of the dial or sync */
    uint64_t listed_us, failing_us; /* when it was listed, and when its failures began */
};

void fc_visits_init(struct fc_visits *visits, const struct fc_view_host *host,
                    bool (*in_use)(void *ctx, const struct fc_key *key), void *ctx)
{
    *visits = (struct fc_visits){.host = host, .in_use = in_use, .ctx = ctx, .due_us = UINT64_MAX};
    if (host->bootstrap_count != 0)
        fc_visits_relist(visits);
}

void fc_visits_finish(struct fc_visits *visits)
{
    free(visits->list);
}

void fc_visits_relist(struct fc_visits *visits)
{
    visits->relist = true;
    visits->due_us = 0;
}

static struct fc_visit *find_visit(const struct fc_visits *visits, const struct fc_key *key)
{
    for (uint32_t i = 0; i < visits->count; i++)
        if (fc_key_eq(&visits->list[i].key, key))
            return &visits->list[i];
    return nullptr;
}

static void schedule(struct fc_visits *visits, struct fc_visit *visit, uint64_t at_us)
{
    visit->due_us = at_us;
    if (at_us < visits->due_us)
        visits->due_us = at_us;
}

/* Clamps `us` to the bounds, and adds a jitter of ± 25 %. */
static uint64_t jittered_wait_us(const struct fc_visits *visits, uint64_t us, struct range bounds)
{
    if (us < bounds.min)
        us = bounds.min;
    if (us > bounds.max)
        us = bounds.max;
    return us - (us / 4) + visits->host->random(visits->host->ctx, (us / 2) + 1);
}

/* Drops the link if this visit dialled it and the view has no use for it. */
static void hang_up(struct fc_visits *visits, struct fc_visit *visit)
{
    bool dialled = visit->dialled;
    visit->dialled = false;
    if (dialled && !visits->in_use(visits->ctx, &visit->key))
        visits->host->drop(visits->host->ctx, &visit->key);
}

/* Schedules the next visit. After a success, the wait is twice the time for which the peer has been
 * listed. After a failure, it is a quarter of the time for which the peer has been failing. */
static void end_visit(struct fc_visits *visits, struct fc_visit *visit, bool synced,
                      uint64_t now_us)
{
    if (!visit->failing)
        visit->failing_us = now_us;
    visit->failing = !synced;
    visit->state = WAITING;
    uint64_t wait_us = synced
                           ? jittered_wait_us(visits, 2 * (now_us - visit->listed_us), revisit_us)
                           : jittered_wait_us(visits, (now_us - visit->failing_us) / 4, retry_us);
    schedule(visits, visit, now_us + wait_us);
    hang_up(visits, visit);
}

static void begin_sync(struct fc_visits *visits, struct fc_visit *visit, uint64_t now_us)
{
    visit->state = SYNCING;
    visit->until_us = now_us + stay_us.max;
    schedule(visits, visit, now_us + stay_us.min);
}

static void run_due(struct fc_visits *visits, struct fc_visit *visit, uint64_t now_us)
{
    const struct fc_view_host *host = visits->host;
    if (visit->state == WAITING && visit->open) {
        begin_sync(visits, visit, now_us);
    } else if (visit->state == WAITING) {
        visit->state = DIALLING;
        visit->dialled = true;
        visit->until_us = visit->due_us = now_us + dial_us;
        host->dial(host->ctx, &visit->key);
    } else {
        /* The visit is dialling or syncing. Ask the host in both states, because `open` is not set
         * for a link that was opened before the peer was listed. A host without `has_synced` syncs
         * as soon as a link opens. */
        bool synced = host->has_synced ? host->has_synced(host->ctx, &visit->key) : visit->open;
        if (synced || now_us >= visit->until_us)
            end_visit(visits, visit, synced, now_us);
        else
            visit->due_us = now_us + stay_us.min;
    }
}

/* Copies the host's list, starting at a random position so that the first peers of a long list are
 * no hot spot. Returns false if out of memory. */
static bool relist(struct fc_visits *visits, uint64_t now_us)
{
    const struct fc_view_host *host = visits->host;
    struct fc_visits old = *visits;
    uint32_t count = host->bootstrap_count;
    uint32_t added = 0;
    struct fc_visit *list = calloc((size_t)count + 1, sizeof *list);
    if (!list)
        return false;

    visits->list = list;
    visits->count = 0;
    uint64_t first = count > BURST ? host->random(host->ctx, count) : 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_key *key = &host->bootstrap[(first + i) % count].key;
        const struct fc_visit *kept = find_visit(&old, key);
        if (fc_key_eq(key, &host->self) || find_visit(visits, key))
            continue;
        if (kept) {
            list[visits->count++] = *kept;
            continue;
        }
        added++;
        uint64_t due_us = now_us + (added > BURST ? (added - BURST) * spacing_us : 0);
        list[visits->count++] =
            (struct fc_visit){.key = *key, .due_us = due_us, .listed_us = now_us};
    }

    for (uint32_t i = 0; i < old.count; i++)
        if (!find_visit(visits, &old.list[i].key))
            hang_up(visits, &old.list[i]);
    free(old.list);
    return true;
}

void fc_visits_tick(struct fc_visits *visits, uint64_t now_us)
{
    if (now_us < visits->due_us)
        return;
    if (visits->relist && relist(visits, now_us))
        visits->relist = false;
    visits->due_us = visits->relist ? now_us + SECOND_US : UINT64_MAX;
    for (uint32_t i = 0; i < visits->count; i++) {
        struct fc_visit *visit = &visits->list[i];
        if (visit->due_us <= now_us)
            run_due(visits, visit, now_us);
        schedule(visits, visit, visit->due_us); /* includes it in visits->due_us */
    }
}

void fc_visits_opened(struct fc_visits *visits, const struct fc_key *key, uint64_t now_us)
{
    struct fc_visit *visit = find_visit(visits, key);
    if (!visit)
        return;
    visit->open = true;
    if (visit->state == DIALLING)
        begin_sync(visits, visit, now_us);
}

void fc_visits_closed(struct fc_visits *visits, const struct fc_key *key, uint64_t now_us)
{
    struct fc_visit *visit = find_visit(visits, key);
    if (!visit)
        return;
    visit->open = false;
    if (visit->state != WAITING)
        end_visit(visits, visit, false, now_us);
}

bool fc_visits_holds(const struct fc_visits *visits, const struct fc_key *key)
{
    const struct fc_visit *visit = find_visit(visits, key);
    return visit && visit->state == SYNCING;
}

bool fc_visits_any_syncing(const struct fc_visits *visits)
{
    for (uint32_t i = 0; i < visits->count; i++)
        if (visits->list[i].state == SYNCING)
            return true;
    return false;
}
