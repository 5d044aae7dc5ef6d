#include "net/spread/groups.h"

#include <assert.h>

#include "store/util/list.h"

enum { SHORT_SHIFT = 12, SET_SHIFT = 16 }; /* bits of a hash that are left out */
enum { SMALL_PLACES = 4096 };              /* a smaller table grows whenever a set is full */
enum { WAYS = 8, USED_SHIFT = 23 };        /* a use is dated to some 8 s */
_Static_assert(sizeof(struct fc_group) + sizeof(struct fc_group_links) == 56,
               "thousands of nodes with thousands of groups");

struct fc_group_place {
    uint32_t id; /* 0: free */
    uint32_t at; /* in the list */
};

static size_t row_bytes(uint32_t last_word)
{
    return sizeof(struct fc_group) + (last_word + 1) * sizeof(struct fc_group_links);
}

static struct fc_group *row(const struct fc_groups *groups, uint32_t at)
{
    return (void *)(groups->rows + at * row_bytes(groups->last_word));
}

static bool reserve_row(struct fc_groups *groups)
{
    if (groups->count == groups->room)
        groups->room = fc_list_double(&groups->rows, row_bytes(groups->last_word), groups->room);
    return groups->count < groups->room;
}

bool fc_groups_widen(struct fc_groups *groups, uint32_t link)
{
    uint32_t word = fc_link_word(link);
    if (word <= groups->last_word)
        return true;
    uint8_t *rows = fc_link_rows_widen(groups->rows, groups->count, groups->room,
                                       row_bytes(groups->last_word), row_bytes(word));
    if (!rows)
        return false;
    groups->rows = rows;
    groups->last_word = word;
    return true;
}

void fc_groups_finish(struct fc_groups *groups)
{
    free(groups->rows);
    free(groups->places);
    *groups = (struct fc_groups){0};
}

static uint32_t hash_of(uint32_t id)
{
    return id * 2654435769u;
}

/* A group is found in one of the few places of its set. */
static struct fc_group_place *set_at(const struct fc_groups *groups, uint32_t hash)
{
    uint32_t sets = groups->cap / WAYS;
    return groups->places + (size_t)(hash >> SET_SHIFT & (sets - 1)) * WAYS;
}

static struct fc_group_place *set_of(const struct fc_groups *groups, uint32_t id)
{
    return set_at(groups, hash_of(id));
}

uint32_t fc_group_short_id(uint32_t id)
{
    uint32_t short_id = hash_of(id) >> SHORT_SHIFT;
    return short_id ? short_id : 1;
}

const struct fc_group *fc_groups_find_short(const struct fc_groups *groups, uint32_t short_id)
{
    const struct fc_group_place *set = groups->cap ? set_at(groups, short_id << SHORT_SHIFT) : NULL;
    const struct fc_group_place *best = NULL;
    for (int i = 0; set && i < WAYS; i++)
        if (set[i].id != 0 && fc_group_short_id(set[i].id) == short_id &&
            (!best || set[i].id < best->id))
            best = &set[i];
    return best ? row(groups, best->at) : NULL;
}

struct fc_group *fc_groups_find(struct fc_groups *groups, uint32_t id, uint64_t now_us)
{
    const struct fc_group_place *set = groups->cap ? set_of(groups, id) : NULL;
    assert(id != 0);
    for (int i = 0; set && i < WAYS; i++) {
        if (set[i].id != id)
            continue;
        struct fc_group *group = row(groups, set[i].at);
        group->used = (uint16_t)(now_us >> USED_SHIFT);
        return group;
    }
    return NULL;
}

/* The least recently used place of the set; a free one comes first. */
static struct fc_group_place *oldest(const struct fc_groups *groups, struct fc_group_place *set,
                                     uint16_t now)
{
    struct fc_group_place *best = set;
    for (int i = 0; i < WAYS; i++) {
        if (set[i].id == 0)
            return &set[i];
        if ((uint16_t)(now - row(groups, set[i].at)->used) >
            (uint16_t)(now - row(groups, best->at)->used))
            best = &set[i];
    }
    return best;
}

/* Each set splits in two, so every group finds a free place. */
static void grow(struct fc_groups *groups, uint64_t now_us)
{
    uint32_t cap = groups->cap ? 2 * groups->cap : WAYS;
    struct fc_group_place *places = calloc(cap, sizeof *places);
    if (!places)
        return;
    free(groups->places);
    groups->places = places;
    groups->cap = cap;
    for (uint32_t i = 0; i < groups->count; i++) {
        uint32_t id = row(groups, i)->id;
        *oldest(groups, set_of(groups, id), (uint16_t)(now_us >> USED_SHIFT)) =
            (struct fc_group_place){id, i};
    }
}

struct fc_group *fc_groups_add(struct fc_groups *groups, uint32_t id, bool evict, uint64_t now_us)
{
    uint16_t now = (uint16_t)(now_us >> USED_SHIFT);
    if (groups->cap == 0)
        grow(groups, now_us);
    if (groups->cap == 0)
        return NULL;
    struct fc_group_place *place = oldest(groups, set_of(groups, id), now);
    for (int i = 0; i < 8 && place->id != 0 && groups->cap < FC_GROUPS_MAX &&
                    (groups->cap < SMALL_PLACES || groups->count >= groups->cap / 4);
         i++) {
        grow(groups, now_us);
        place = oldest(groups, set_of(groups, id), now);
    }
    if ((place->id != 0 && !evict) || (place->id == 0 && !reserve_row(groups)))
        return NULL;
    *place = (struct fc_group_place){id, place->id == 0 ? groups->count++ : place->at};
    struct fc_group *group = row(groups, place->at);
    memset(group, 0, row_bytes(groups->last_word));
    *group = (struct fc_group){.id = id,
                               .used = now,
                               .parent = FC_GROUP_NONE,
                               .before = FC_GROUP_NONE,
                               .far = FC_GROUPS_FAR_UNKNOWN,
                               .low = FC_GROUPS_FAR_UNKNOWN};
    fc_group_clear_offers(group);
    return group;
}

struct fc_group *fc_groups_next(struct fc_groups *groups, uint32_t *at)
{
    return *at < groups->count ? row(groups, (*at)++) : NULL;
}

uint32_t fc_group_offer_count(const struct fc_group *group)
{
    uint32_t count = 0;
    while (count < FC_GROUP_OFFERS && group->offers[count].far != FC_GROUPS_FAR_UNKNOWN)
        count++;
    return count;
}

uint16_t fc_group_offer_of(const struct fc_group *group, uint16_t link)
{
    for (uint32_t i = 0; i < FC_GROUP_OFFERS && group->offers[i].far != FC_GROUPS_FAR_UNKNOWN; i++)
        if (group->offers[i].link == link)
            return group->offers[i].far;
    return FC_GROUPS_FAR_UNKNOWN;
}

void fc_group_note_offer(struct fc_group *group, uint16_t link, uint16_t far)
{
    struct fc_group_offer *offers = group->offers;
    uint32_t count = fc_group_offer_count(group), at = 0, farthest = 0;
    for (; at < count && offers[at].link != link; at++)
        if (offers[at].far > offers[farthest].far)
            farthest = at;
    if (far != FC_GROUPS_FAR_UNKNOWN) {
        offers[at < FC_GROUP_OFFERS ? at : farthest] = (struct fc_group_offer){link, far};
        if (at == count && count + 1 < FC_GROUP_OFFERS)
            offers[count + 1].far = FC_GROUPS_FAR_UNKNOWN;
    } else if (at < count) {
        offers[at] = offers[count - 1];
        offers[count - 1].far = FC_GROUPS_FAR_UNKNOWN;
    }
}
