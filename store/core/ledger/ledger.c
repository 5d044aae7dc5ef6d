#include "store/core/ledger/ledger.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/pool.h"
#include "store/core/ledger/priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum fc_err fc_ledger_create(const struct fc_hash *federation, struct fc_verifier verifier,
                             struct fc_ledger **out)
{
    struct fc_ledger *ledger = calloc(1, sizeof *ledger);
    if (ledger)
        ledger->roll = fc_roll_create(federation, verifier);
    if (!ledger || !ledger->roll) {
        free(ledger);
        return FC_E_NOMEM;
    }
    *out = ledger;
    return FC_OK;
}

void fc_ledger_destroy(struct fc_ledger *ledger)
{
    if (!ledger)
        return;
    if (ledger->pool)
        fc_ledger_pool_leave(ledger->pool, ledger->roll);
    else
        fc_roll_release(ledger->roll);
    fc_ledger_drop_spare(ledger);
    fc_ledger_release_checkpoints(ledger);
    fc_buf_finish(&ledger->sorted_hashes);
    free(ledger->by_operator);
    free(ledger);
}

void fc_ledger_verify_with(struct fc_ledger *ledger, struct fc_verifier verifier)
{
    ledger->roll->verifier = verifier;
}

/* -- checkpoints ------------------------------------------------------------------------------- */

static size_t checkpoint_place(const struct fc_ledger *ledger, const struct fc_hash *hash,
                               bool *found)
{
    struct fact *const *list = ledger->checkpoints;
    size_t count = ledger->checkpoint_count;
    size_t at = fc_lower_bound(i, count, fc_hash_cmp(&list[i]->held.record.hash, hash) < 0);
    *found = at < count && fc_hash_eq(&list[at]->held.record.hash, hash);
    return at;
}

/* The first place in `by_operator` that is not below this participant. */
static size_t operator_place(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    struct fact *const *list = ledger->by_operator;
    return fc_lower_bound(i, ledger->checkpoint_count,
                          fc_hash_cmp(&list[i]->held.checkpoint.participant, participant) < 0);
}

/* The place in `by_operator` of the node's checkpoint, or else of one that a former node of this
 * operator left behind, the one with the highest hash. `checkpoint_count`: neither is held. */
static size_t find_displaced(const struct fc_ledger *ledger, const struct fc_hash *participant,
                             const struct fc_key *node_key)
{
    struct fact *const *list = ledger->by_operator;
    size_t count = ledger->checkpoint_count, found = count;
    for (size_t i = operator_place(ledger, participant);
         i < count && fc_hash_eq(&list[i]->held.checkpoint.participant, participant); i++) {
        const struct fc_held *held = &list[i]->held;
        if (fc_key_eq(&held->checkpoint.node_key, node_key))
            return i;
        if (!fc_roll_is_node_of(ledger->roll, participant, &held->checkpoint.node_key) &&
            (found == count || fc_hash_cmp(&held->record.hash, &list[found]->held.record.hash) > 0))
            found = i;
    }
    return found;
}

/* A thief can sign any time, so a newer key comes first. */
static bool is_stale(const struct roll *roll, const struct fact *fact, const struct fact *old)
{
    const struct fc_held *held = &fact->held, *before = &old->held;
    if (!fc_key_eq(&held->checkpoint.node_key, &before->checkpoint.node_key))
        return false;
    const int signers = fc_roll_compare_signers(roll, fact, old);
    if (signers != 0)
        return signers < 0;
    return held->checkpoint.time_ms != before->checkpoint.time_ms
               ? held->checkpoint.time_ms < before->checkpoint.time_ms
               : fc_hash_cmp(&held->record.hash, &before->record.hash) >= 0;
}

static void checkpoint_take_out(struct fc_ledger *ledger, size_t displaced)
{
    bool found;
    struct fact **place = ledger->by_operator + displaced, *fact = *place;
    size_t at = checkpoint_place(ledger, &fact->held.record.hash, &found);
    size_t count = --ledger->checkpoint_count;
    memmove(place, place + 1, (count - displaced) * sizeof *place);
    memmove(ledger->checkpoints + at, ledger->checkpoints + at + 1, (count - at) * sizeof *place);
    fc_fact_release(fact);
}

static void insert(struct fact **list, size_t count, size_t at, struct fact *fact)
{
    memmove(list + at + 1, list + at, (count - at) * sizeof *list);
    list[at] = fact;
}

static void checkpoint_put_in(struct fc_ledger *ledger, struct fact *fact)
{
    bool found;
    insert(ledger->checkpoints, ledger->checkpoint_count,
           checkpoint_place(ledger, &fact->held.record.hash, &found), fact);
    insert(ledger->by_operator, ledger->checkpoint_count,
           operator_place(ledger, &fact->held.checkpoint.participant), fact);
    ledger->checkpoint_count++;
}

static enum fc_err add_checkpoint(struct fc_ledger *ledger, const struct fc_record *record,
                                  struct fc_ledger_change *change)
{
    struct fact *fact = NULL;
    bool held;
    size_t count = ledger->checkpoint_count, displaced = count;
    (void)checkpoint_place(ledger, &record->hash, &held);
    if (held)
        return FC_E_KNOWN;
    enum fc_err err = ledger->pool ? fc_ledger_pool_fact(ledger->pool, record, &fact)
                                   : fc_fact_make(record, &fact);
    if (err == FC_OK)
        err = fc_roll_check_checkpoint(ledger->roll, fact);
    if (err == FC_OK)
        displaced = find_displaced(ledger, &fact->held.checkpoint.participant,
                                   &fact->held.checkpoint.node_key);
    if (displaced < count && is_stale(ledger->roll, fact, ledger->by_operator[displaced]))
        err = FC_E_STALE;
    if (err == FC_OK)
        err = fc_ledger_own_checkpoints(ledger);
    if (err == FC_OK && (!fc_list_room(ledger->checkpoints, count, ledger->checkpoint_cap) ||
                         !fc_list_room(ledger->by_operator, count, ledger->by_operator_cap)))
        err = FC_E_NOMEM;
    if (err != FC_OK) {
        fc_fact_release(fact);
        return err;
    }
    fc_fact_name(fact, change);
    if (displaced < ledger->checkpoint_count) {
        change->displaced[change->displaced_count++] =
            ledger->by_operator[displaced]->held.record.hash;
        checkpoint_take_out(ledger, displaced);
    }
    checkpoint_put_in(ledger, fact);
    return FC_OK;
}

/* -- adding ------------------------------------------------------------------------------------ */

/* Takes the slot over. */
static enum fc_err file_alone(struct fc_ledger *ledger, struct slot *slot, struct slot *displaced,
                              struct fc_ledger_change *change)
{
    const struct fc_hash hash = slot->fact->held.record.hash;
    fc_ledger_note_for_spare(ledger, slot, displaced);
    enum fc_err err = fc_roll_file(ledger->roll, slot, displaced, change);
    if (err == FC_OK)
        fc_ledger_update_digest(ledger, &hash, change);
    if (err != FC_OK || change->charter) /* a new copy costs less than deciding on everyone again */
        fc_ledger_drop_spare(ledger);
    return err;
}

static enum fc_err add_alone(struct fc_ledger *ledger, const struct fc_record *record,
                             struct fc_ledger_change *change)
{
    struct fact *fact;
    struct slot *displaced = NULL;
    enum fc_err err = fc_fact_make(record, &fact);
    struct slot *slot = err == FC_OK ? fc_slot_create(fact) : NULL;
    if (!slot)
        return err != FC_OK ? err : FC_E_NOMEM;
    err = fc_roll_check(ledger->roll, slot, &displaced, change);
    size_t at = displaced ? displaced->at : 0;
    if (err == FC_OK)
        err = fc_ledger_own_roll(ledger);
    if (err == FC_OK)
        return file_alone(ledger, slot, displaced ? ledger->roll->records.list[at] : NULL, change);
    fc_slot_destroy(slot);
    fc_buf_finish(&change->evidence);
    return err;
}

enum fc_err fc_ledger_add(struct fc_ledger *ledger, const struct fc_record *record,
                          struct fc_ledger_change *change)
{
    *change = (struct fc_ledger_change){0};
    bool first = record->type == FC_RECORD_CHARTER && fc_hash_is_zero(&record->federation);
    if (record->type == FC_RECORD_HEAD || record->type == FC_RECORD_APPLICATION)
        return FC_E_ARG;
    if (!fc_hash_eq(first ? &record->hash : &record->federation, &ledger->roll->federation))
        return FC_E_FEDERATION;
    if (record->type == FC_RECORD_CHECKPOINT)
        return add_checkpoint(ledger, record, change);
    if (fc_ledger_slot(ledger->roll, &record->hash))
        return FC_E_KNOWN;
    return ledger->pool ? fc_ledger_pool_add(ledger, record, change)
                        : add_alone(ledger, record, change);
}

enum fc_err fc_ledger_pin(struct fc_ledger *ledger, const struct fc_hash *charter)
{
    if (ledger->pool)
        return fc_ledger_pool_pin(ledger, charter);
    enum fc_err err = fc_ledger_own_roll(ledger);
    fc_ledger_drop_spare(ledger);
    return err == FC_OK ? fc_roll_pin(ledger->roll, charter) : err;
}

/* -- what others ask --------------------------------------------------------------------------- */

const struct fc_held *fc_ledger_find(const struct fc_ledger *ledger, const struct fc_hash *hash)
{
    const struct slot *slot = fc_ledger_slot(ledger->roll, hash);
    if (slot)
        return &slot->fact->held;
    bool found;
    size_t at = checkpoint_place(ledger, hash, &found);
    return found ? &ledger->checkpoints[at]->held : NULL;
}

const struct fc_held *fc_ledger_find_prefix(const struct fc_ledger *ledger, const uint8_t prefix[8])
{
    const struct slot *slot = fc_ledger_slot_by_prefix(ledger->roll, prefix, 8);
    if (slot)
        return &slot->fact->held;
    struct fc_hash from = {{0}};
    bool found;
    memcpy(from.b, prefix, 8);
    size_t at = checkpoint_place(ledger, &from, &found);
    bool begins = at < ledger->checkpoint_count &&
                  memcmp(ledger->checkpoints[at]->held.record.hash.b, prefix, 8) == 0;
    return begins ? &ledger->checkpoints[at]->held : NULL;
}

bool fc_ledger_in_force(const struct fc_ledger *ledger, const struct fc_hash *record)
{
    const struct slot *slot = fc_ledger_slot(ledger->roll, record);
    return slot && slot->counts && fc_record_is_governed(slot->fact->held.record.type);
}

size_t fc_ledger_checkpoint_count(const struct fc_ledger *ledger)
{
    return ledger->checkpoint_count;
}

const struct fc_held *fc_ledger_checkpoint_at(const struct fc_ledger *ledger, size_t index)
{
    return &ledger->checkpoints[index]->held;
}

const struct fc_checkpoint *fc_ledger_checkpoint_of(const struct fc_ledger *ledger,
                                                    const struct fc_hash *participant,
                                                    const struct fc_key *node_key)
{
    size_t at = find_displaced(ledger, participant, node_key);
    const struct fc_checkpoint *found =
        at < ledger->checkpoint_count ? &ledger->by_operator[at]->held.checkpoint : NULL;
    return found && fc_key_eq(&found->node_key, node_key) ? found : NULL;
}

size_t fc_ledger_record_count(const struct fc_ledger *ledger)
{
    return ledger->roll->records.count + ledger->checkpoint_count;
}

const struct fc_held *fc_ledger_record_at(const struct fc_ledger *ledger, size_t index)
{
    const struct slots *records = &ledger->roll->records;
    if (index < records->count)
        return &records->list[index]->fact->held;
    index -= records->count;
    return index < ledger->checkpoint_count ? &ledger->checkpoints[index]->held : NULL;
}
