#include "net/core/bootstrap_contacts.h"

#include <stdlib.h>

#include "net/session/peer.h"
#include "net/session/session.h"

struct contact {
    uint64_t reached_ms;
    size_t distance; /* circular distance from our key, so that nodes list different contacts */
    size_t index;    /* in the ledger */
};

static int latest_first(const void *a, const void *b)
{
    const struct contact *x = a, *y = b;
    if (x->reached_ms != y->reached_ms)
        return x->reached_ms > y->reached_ms ? -1 : 1;
    return x->distance < y->distance ? -1 : x->distance > y->distance;
}

/* Returns the wall time of the last contact, or 0 if there was none since this node started. */
static uint64_t reached_ms(struct fc_core *core, const struct fc_key *key)
{
    const struct fc_peer *peer = core ? fc_peer_find(core, key) : nullptr;
    if (!peer)
        return 0;
    bool open = peer->session && peer->session->state == FC_SESSION_OPEN;
    return open ? core->wall_ms : peer->synced_ms;
}

/* Writes a contact for each other node that has an endpoint, and returns their number. The ledger's
 * nodes are sorted by key. A contact's distance is counted from the first node after `self`, and
 * wraps around at the end of the list. */
static size_t list_dialable(struct fc_core *core, const struct fc_ledger *ledger,
                            const struct fc_key *self, struct contact *out)
{
    size_t count = fc_ledger_node_count(ledger), after_self = count, kept = 0;
    struct fc_node node;
    for (size_t i = 0; i < count; i++) {
        fc_ledger_node_at(ledger, i, &node);
        if (after_self == count && fc_key_cmp(&node.key, self) > 0)
            after_self = i;
        if (node.endpoint_count != 0 && !fc_key_eq(&node.key, self))
            out[kept++] = (struct contact){reached_ms(core, &node.key), 0, i};
    }
    for (size_t i = 0; i < kept; i++)
        out[i].distance = (out[i].index + count - after_self) % count;
    return kept;
}

static bool has_participant(const struct fc_node *list, uint32_t count,
                            const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < count; i++)
        if (fc_hash_eq(&list[i].participant, participant))
            return true;
    return false;
}

enum fc_err fc_contacts(struct fc_core *core, const struct fc_ledger *ledger,
                        const struct fc_key *self, struct fc_node *out, uint32_t max,
                        uint32_t *count)
{
    struct contact *list = calloc(fc_ledger_node_count(ledger) + 1, sizeof *list);
    *count = 0;
    if (!list)
        return FC_E_NOMEM;

    size_t found = list_dialable(core, ledger, self, list);
    qsort(list, found, sizeof *list, latest_first);

    /* The first pass takes one node per participant, and the second fills up with the rest. */
    for (int allow_repeats = 0; allow_repeats < 2; allow_repeats++) {
        for (size_t i = 0; i < found && *count < max; i++) {
            struct fc_node node;
            if (list[i].index == SIZE_MAX)
                continue;
            fc_ledger_node_at(ledger, list[i].index, &node);
            if (!allow_repeats && has_participant(out, *count, &node.participant))
                continue;
            out[(*count)++] = node;
            list[i].index = SIZE_MAX; /* already selected */
        }
    }
    free(list);
    return FC_OK;
}
