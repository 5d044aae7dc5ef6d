#include "net/spread/recent.h"

#include <assert.h>
#include <stddef.h>
#include <stdlib.h>

enum { FIRST = 16 };
_Static_assert(FC_RECENTS_MAX < UINT16_MAX, "a place fits 16 bits");

void fc_recents_finish(struct fc_recents *recents)
{
    free(recents->rows);
    free(recents->chains);
    *recents = (struct fc_recents){0};
}

/* These chains are faster than store/util/hash_table.h, whose removal reinserts a cluster: see
 * table_recent_ns in tests/bench/bench_tables.c. */
static uint16_t *chain_of(const struct fc_recents *recents, uint64_t id)
{
    return &recents->chains[(id * 0x9e3779b97f4a7c15u) >> 32 & (recents->cap - 1)];
}

static size_t row_bytes(uint32_t last_word)
{
    size_t bytes =
        offsetof(struct fc_recent, links) + (last_word + 1) * sizeof(uint32_t[FC_RECENT_SETS]);
    return (bytes + sizeof(uint64_t) - 1) / sizeof(uint64_t) * sizeof(uint64_t);
}

static struct fc_recent *at(const struct fc_recents *recents, uint16_t place)
{
    return place ? (void *)(recents->rows + (place - 1u) * row_bytes(recents->last_word)) : NULL;
}

static uint16_t place_of(const struct fc_recents *recents, const struct fc_recent *recent)
{
    return (uint16_t)((uint32_t)((const uint8_t *)recent - recents->rows) /
                          (uint32_t)row_bytes(recents->last_word) +
                      1);
}

struct fc_recent *fc_recents_find(const struct fc_recents *recents, uint64_t id)
{
    struct fc_recent *recent = recents->cap ? at(recents, *chain_of(recents, id)) : NULL;
    while (recent && recent->id != id)
        recent = at(recents, recent->next);
    return recent;
}

/* -- in order of time ------------------------------------------------------------------------- */

static void unlink_from_order(struct fc_recents *recents, struct fc_recent *recent)
{
    struct fc_recent *newer = at(recents, recent->newer), *older = at(recents, recent->older);
    if (newer)
        newer->older = recent->older;
    else
        recents->newest = recent->older;
    if (older)
        older->newer = recent->newer;
    else
        recents->oldest = recent->newer;
}

static void put_first(struct fc_recents *recents, struct fc_recent *recent)
{
    uint16_t place = place_of(recents, recent);
    recent->newer = 0;
    recent->older = recents->newest;
    if (recents->newest)
        at(recents, recents->newest)->newer = place;
    else
        recents->oldest = place;
    recents->newest = place;
}

void fc_recents_touch(struct fc_recents *recents, struct fc_recent *recent)
{
    unlink_from_order(recents, recent);
    put_first(recents, recent);
}

struct fc_recent *fc_recents_before(const struct fc_recents *recents,
                                    const struct fc_recent *recent)
{
    return at(recents, recent ? recent->older : recents->newest);
}

/* -- places ----------------------------------------------------------------------------------- */

static bool grow(struct fc_recents *recents)
{
    uint32_t cap = recents->cap ? 2 * recents->cap : FIRST;
    uint16_t *chains = calloc(cap, sizeof *chains);
    uint8_t *rows = chains ? realloc(recents->rows, cap * row_bytes(recents->last_word)) : NULL;
    if (!rows) {
        free(chains);
        return false;
    }
    free(recents->chains);
    recents->rows = rows;
    recents->chains = chains;
    recents->cap = cap;
    for (uint32_t i = 0; i < recents->count; i++) {
        struct fc_recent *recent = at(recents, (uint16_t)(i + 1));
        uint16_t *chain = chain_of(recents, recent->id);
        recent->next = *chain;
        *chain = (uint16_t)(i + 1);
    }
    return true;
}

bool fc_recents_widen(struct fc_recents *recents, uint32_t link)
{
    uint32_t word = fc_link_word(link);
    if (word <= recents->last_word)
        return true;
    uint8_t *rows = fc_link_rows_widen(recents->rows, recents->count, recents->cap,
                                       row_bytes(recents->last_word), row_bytes(word));
    if (!rows)
        return false;
    recents->rows = rows;
    recents->last_word = word;
    return true;
}

void fc_recent_clear(const struct fc_recents *recents, struct fc_recent *recent,
                     enum fc_recent_set set)
{
    for (uint32_t i = 0; i <= recents->last_word; i++)
        recent->links[i][set] = 0;
}

bool fc_recent_is_pending(const struct fc_recents *recents, const struct fc_recent *recent)
{
    for (uint32_t i = 0; i <= recents->last_word; i++)
        if (recent->links[i][FC_RECENT_ANNOUNCE] != 0)
            return true;
    return recent->is_wanted;
}

static bool is_done_with(const struct fc_recents *recents, const struct fc_recent *recent,
                         uint64_t now_us)
{
    return recent->at_us + FC_RECENT_US < now_us && !fc_recent_is_pending(recents, recent);
}

struct fc_recent *fc_recents_victim(struct fc_recents *recents, uint64_t now_us)
{
    struct fc_recent *oldest = at(recents, recents->oldest);
    bool room = recents->count < recents->cap || recents->cap < FC_RECENTS_MAX;
    if (room &&
        !(oldest && recents->count == recents->cap && is_done_with(recents, oldest, now_us)))
        return NULL;
    return oldest;
}

static void take_out(struct fc_recents *recents, struct fc_recent *recent)
{
    uint16_t *link = chain_of(recents, recent->id), place = place_of(recents, recent);
    while (*link != place)
        link = &at(recents, *link)->next;
    *link = recent->next;
    unlink_from_order(recents, recent);
}

struct fc_recent *fc_recents_add(struct fc_recents *recents, uint64_t id, uint64_t now_us)
{
    struct fc_recent *recent = fc_recents_victim(recents, now_us);
    assert(!fc_recents_find(recents, id));
    if (recent)
        take_out(recents, recent);
    else if (recents->count < recents->cap || grow(recents))
        recent = at(recents, (uint16_t)++recents->count);
    else
        return NULL;
    uint16_t *chain = chain_of(recents, id);
    memset(recent, 0, row_bytes(recents->last_word));
    recent->id = id;
    recent->next = *chain;
    *chain = place_of(recents, recent);
    put_first(recents, recent);
    return recent;
}
