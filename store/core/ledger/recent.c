#include "store/core/ledger/recent.h"

#include <string.h>

#include "store/core/ledger/priv.h"

/* A ledger's id is the sum of the hashes of its records and pins, which its state (the roll) keeps
 * in `set`. */
static struct fc_ledger_id id_of(const struct set_sum *set)
{
    struct fc_ledger_id id;
    for (size_t i = 0; i < sizeof set->words / sizeof *set->words; i++)
        fc_put_be64(id.b + (i * sizeof *set->words), set->words[i]);
    return id;
}

struct fc_ledger_id fc_ledger_id(const struct fc_ledger *ledger)
{
    return id_of(&ledger->roll->set);
}

/* Adds an update to the ring, with the sum that identified the ledger before it. */
void fc_roll_note_update(struct roll *roll, const struct set_sum *before,
                         struct fc_ledger_update update)
{
    const size_t at = roll->recent.total++ % FC_LEDGER_UPDATES_KEPT;
    roll->recent.before[at] = *before;
    roll->recent.updates[at] = update;
}

bool fc_ledger_updates_since(const struct fc_ledger *ledger, struct fc_ledger_id *seen,
                             struct fc_ledger_updates *out)
{
    const struct recent_updates *recent = &ledger->roll->recent;
    const struct fc_ledger_id wanted = *seen;
    struct fc_ledger_id reached = fc_ledger_id(ledger);
    *seen = reached;
    out->count = 0;

    /* Walk back through the ring of updates until the ledger had the wanted id. */
    while (memcmp(&reached, &wanted, sizeof wanted) != 0) {
        if (out->count == recent->total || out->count == FC_LEDGER_UPDATES_KEPT) {
            out->count = 0;
            return false;
        }
        const size_t at = (recent->total - 1 - out->count) % FC_LEDGER_UPDATES_KEPT;
        out->list[out->count++] = recent->updates[at];
        reached = id_of(&recent->before[at]);
    }
    return true;
}
