#include "store/core/ledger/sharing.h"

#include <assert.h>
#include <stdlib.h>

#include "store/core/ledger/priv.h"

/* Beyond this many records the spare is dropped: a copy costs little compared with verifying
 * them. */
enum { MISSED_MAX = 1024 };

struct spare_roll {
    struct roll *roll;
    size_t missed_count;
    /* The records added since. Both rolls add them in the same order, so their indexes agree. */
    struct missed_record {
        struct fact *fact;   /* the parsed record, of which this holds a reference */
        size_t displaced_at; /* index of the record that it superseded, or SIZE_MAX */
    } missed[MISSED_MAX];
};

enum fc_err fc_ledger_share(const struct fc_ledger *ledger, struct fc_ledger **out)
{
    assert(!ledger->pool);
    *out = malloc(sizeof **out);
    if (!*out)
        return FC_E_NOMEM;
    **out = (struct fc_ledger){.roll = ledger->roll,
                               .still = true, /* marks a read-only snapshot */
                               .checkpoints = ledger->checkpoints,
                               .checkpoint_count = ledger->checkpoint_count,
                               .checkpoint_sharers = ledger->checkpoint_sharers};
    ledger->roll->refs++;
    if (ledger->checkpoint_sharers)
        ++*ledger->checkpoint_sharers;
    return FC_OK;
}

/* -- the roll ---------------------------------------------------------------------------------- */

void fc_ledger_drop_spare(struct fc_ledger *ledger)
{
    struct spare_roll *spare = ledger->spare;
    if (!spare)
        return;
    for (size_t i = 0; i < spare->missed_count; i++)
        fc_fact_release(spare->missed[i].fact);
    fc_roll_release(spare->roll);
    free(spare);
    ledger->spare = nullptr;
}

/* Makes `roll` the spare, and takes over the caller's reference to it. It must hold the same
 * records as the ledger's current roll. */
static void keep_as_spare(struct fc_ledger *ledger, struct roll *roll)
{
    fc_ledger_drop_spare(ledger);
    ledger->spare = malloc(sizeof *ledger->spare);
    if (!ledger->spare) {
        fc_roll_release(roll);
        return;
    }
    ledger->spare->roll = roll;
    ledger->spare->missed_count = 0;
}

void fc_ledger_prepare_sharing(struct fc_ledger *ledger)
{
    struct roll *copy = fc_roll_clone(ledger->roll);
    if (copy)
        keep_as_spare(ledger, copy);
}

/* Remembers a record that is about to be added to the ledger, and the one that it supersedes (or
 * NULL), so that the spare can repeat the change later. */
void fc_ledger_note_for_spare(struct fc_ledger *ledger, const struct slot *slot,
                              const struct slot *displaced)
{
    struct spare_roll *spare = ledger->spare;
    if (!spare || spare->missed_count == MISSED_MAX) {
        fc_ledger_drop_spare(ledger);
        return;
    }
    slot->fact->refs++;
    spare->missed[spare->missed_count++] =
        (struct missed_record){slot->fact, displaced ? displaced->at : SIZE_MAX};
}

/* Repeats one insertion in the spare roll. The record was checked when the ledger added it. */
static enum fc_err add_missed(struct roll *roll, const struct missed_record *missed)
{
    struct fc_ledger_change change = {};
    struct slot *displaced =
        missed->displaced_at == SIZE_MAX ? nullptr : roll->records.list[missed->displaced_at];
    missed->fact->refs++;
    /* A slot is a roll's own handle on a record, and fc_roll_file inserts it. */
    struct slot *slot = fc_slot_create(missed->fact);
    const enum fc_err err = slot ? fc_roll_file(roll, slot, displaced, &change) : FC_E_NOMEM;
    fc_buf_finish(&change.evidence);
    return err;
}

/* Brings the spare roll up to date and hands it over. NULL if there is none that can be used. */
static struct roll *take_spare(struct fc_ledger *ledger)
{
    struct spare_roll *spare = ledger->spare;
    /* A second reference means that a snapshot still reads the spare. */
    if (!spare || spare->roll->refs > 1)
        return nullptr;
    struct roll *roll = spare->roll;
    enum fc_err err = FC_OK;
    roll->verifier = ledger->roll->verifier;
    for (size_t i = 0; i < spare->missed_count && err == FC_OK; i++)
        err = add_missed(roll, &spare->missed[i]);
    /* Detach the roll, so that dropping the spare does not release it. */
    if (err == FC_OK)
        spare->roll = nullptr;
    fc_ledger_drop_spare(ledger);
    return err == FC_OK ? roll : nullptr;
}

/* Gives the ledger a roll that no snapshot shares, so that it may be changed. */
enum fc_err fc_ledger_own_roll(struct fc_ledger *ledger)
{
    if (ledger->roll->refs == 1)
        return FC_OK;
    struct roll *own = take_spare(ledger);
    if (!own)
        own = fc_roll_clone(ledger->roll);
    if (!own)
        return FC_E_NOMEM;
    keep_as_spare(ledger, ledger->roll);
    ledger->roll = own;
    return FC_OK;
}

/* -- the checkpoints: their list is copied when one of them changes ---------------------------- */

/* Drops the ledger's reference to its list of checkpoints. `checkpoint_sharers` points to the
 * list's reference count, and is NULL if there is no list. */
void fc_ledger_release_checkpoints(struct fc_ledger *ledger)
{
    if (!ledger->checkpoint_sharers || --*ledger->checkpoint_sharers > 0)
        return;
    for (size_t i = 0; i < ledger->checkpoint_count; i++)
        fc_fact_release(ledger->checkpoints[i]);
    free(ledger->checkpoints);
    free(ledger->checkpoint_sharers);
}

/* Copies the list of checkpoints if a snapshot shares it. */
enum fc_err fc_ledger_own_checkpoints(struct fc_ledger *ledger)
{
    if (ledger->checkpoint_sharers && *ledger->checkpoint_sharers == 1)
        return FC_OK;
    const size_t count = ledger->checkpoint_count;
    struct fact **list = calloc(count + 1, sizeof(struct fact *));
    size_t *sharers = malloc(sizeof *sharers);
    if (!list || !sharers) {
        free(list);
        free(sharers);
        return FC_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++) {
        list[i] = ledger->checkpoints[i];
        list[i]->refs++;
    }
    fc_ledger_release_checkpoints(ledger);
    *sharers = 1;
    ledger->checkpoint_sharers = sharers;
    ledger->checkpoints = list;
    ledger->checkpoint_cap = count + 1;
    return FC_OK;
}
