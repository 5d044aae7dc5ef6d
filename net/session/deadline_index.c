#include "net/session/deadline_index.h"

#include <assert.h>
#include <stdlib.h>

/* Recomputes an inner node from its children. Returns whether it changed. */
static bool update_node(struct fc_agenda_entry *tree, size_t at)
{
    const struct fc_agenda_entry *left = &tree[2 * at], *right = left + 1;
    struct fc_agenda_entry old = tree[at];
    tree[at].deadline_us =
        left->deadline_us < right->deadline_us ? left->deadline_us : right->deadline_us;
    tree[at].busy = left->busy || right->busy;
    return tree[at].deadline_us != old.deadline_us || tree[at].busy != old.busy;
}

bool fc_agenda_reserve(struct fc_agenda *agenda, uint32_t count)
{
    if (count <= agenda->places)
        return true;
    uint32_t places = 1;
    while (places < count)
        places *= 2;
    struct fc_agenda_entry *tree = calloc(2 * (size_t)places, sizeof *tree);
    if (!tree)
        return false;
    for (uint32_t i = 0; i < places; i++)
        tree[places + i] = i < agenda->places ? fc_agenda_get(agenda, i) : FC_AGENDA_UNUSED;
    for (uint32_t at = places - 1; at > 0; at--)
        update_node(tree, at);
    free(agenda->tree);
    *agenda = (struct fc_agenda){.tree = tree, .places = places};
    return true;
}

void fc_agenda_finish(struct fc_agenda *agenda)
{
    free(agenda->tree);
    *agenda = (struct fc_agenda){};
}

struct fc_agenda_entry fc_agenda_get(const struct fc_agenda *agenda, uint32_t place)
{
    assert(place < agenda->places);
    return agenda->tree[agenda->places + place];
}

void fc_agenda_set(struct fc_agenda *agenda, uint32_t place, struct fc_agenda_entry entry)
{
    assert(place < agenda->places);
    uint32_t at = agenda->places + place;
    agenda->tree[at] = entry;
    for (at /= 2; at > 0; at /= 2)
        if (!update_node(agenda->tree, at))
            return;
}

static bool is_due(const struct fc_agenda_entry *entry, uint64_t now_us)
{
    return entry->busy || entry->deadline_us <= now_us;
}

uint32_t fc_agenda_next(const struct fc_agenda *agenda, uint32_t from, uint64_t now_us)
{
    if (from >= agenda->places || !is_due(&agenda->tree[1], now_us))
        return UINT32_MAX;
    uint32_t at = agenda->places + from;
    /* Move right from the leaf until a subtree contains something that is due. Odd indexes are
     * right children, and 0 means that the search has climbed past the root. */
    while (!is_due(&agenda->tree[at], now_us)) {
        while (at % 2 == 1) /* up, until there is a subtree to the right */
            at /= 2;
        if (at == 0)
            return UINT32_MAX;
        at++;
    }
    /* Descend to the leftmost leaf that is due. */
    while (at < agenda->places)
        at = is_due(&agenda->tree[2 * (size_t)at], now_us) ? 2 * at : 2 * at + 1;
    return at - agenda->places;
}

uint64_t fc_agenda_deadline_us(const struct fc_agenda *agenda)
{
    return agenda->places != 0 ? agenda->tree[1].deadline_us : UINT64_MAX;
}
