/* The containers of a roll, which is the ledger's state: lists of slots (stored records), records
 * by hash, and parties (participants) by id. priv.h declares the functions. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum fc_err fc_slots_add(struct slots *slots, struct slot *slot)
{
    if (!fc_list_room(slots->list, slots->count, slots->cap))
        return FC_E_NOMEM;
    slots->list[slots->count++] = slot;
    return FC_OK;
}

enum fc_err fc_slots_insert(struct slots *slots, size_t at, struct slot *slot)
{
    enum fc_err err = fc_slots_add(slots, slot);
    if (err != FC_OK)
        return err;
    memmove(slots->list + at + 1, slots->list + at,
            (slots->count - 1 - at) * sizeof slots->list[0]);
    slots->list[at] = slot;
    return FC_OK;
}

void fc_slots_remove(struct slots *slots, const struct slot *slot)
{
    for (size_t i = 0; i < slots->count; i++) {
        if (slots->list[i] == slot) {
            slots->count--;
            memmove(slots->list + i, slots->list + i + 1,
                    (slots->count - i) * sizeof slots->list[0]);
            return;
        }
    }
}

void fc_claims_finish(struct claims *claims)
{
    for (size_t i = 0; i < claims->count; i++)
        free(claims->list[i]);
    free(claims->list);
    *claims = (struct claims){};
}

struct roll *fc_roll_create(const struct fc_hash *federation, struct fc_verifier verifier)
{
    struct roll *roll = calloc(1, sizeof *roll);
    if (!roll)
        return nullptr;
    roll->refs = 1;
    roll->federation = *federation;
    roll->verifier = verifier;
    return roll;
}

static void party_destroy(struct party *party)
{
    if (!party)
        return;
    free(party->certificates.list);
    for (size_t i = 0; i < PARTY_GOVERNED; i++)
        free(party->governed[i].list);
    free(party->descriptors.list);
    free(party->evidence.list);
    fc_claims_finish(&party->claims);
    free(party);
}

void fc_roll_release(struct roll *roll)
{
    if (!roll || --roll->refs)
        return;
    assert(!roll->pooled);
    for (size_t i = 0; i < roll->records.count; i++)
        fc_slot_destroy(roll->records.list[i]);
    for (size_t i = 0; i < roll->party_count; i++)
        party_destroy(roll->parties[i]);
    free(roll->records.list);
    fc_hash_table_finish(&roll->table);
    free(roll->charters.list);
    free(roll->carries.list);
    free(roll->disputes.list);
    free(roll->chain.list);
    free(roll->pins);
    free(roll->parties);
    free(roll->certified);
    free(roll->nodes.list);
    free(roll->reachable.places);
    free(roll->traits);
    fc_hash_table_finish(&roll->key_holders);
    free(roll->rivals.list);
    free(roll);
}

/* -- records by hash --------------------------------------------------------------------------- */

static uint32_t table_hash(const struct slot *slot)
{
    return fc_get_be32(slot->fact->held.record.hash.b);
}

/* Finds a record by the first `len` bytes of its hash, or returns NULL. The table is keyed by the
 * first four bytes, so `prefix` must have at least that many. */
struct slot *fc_ledger_slot_by_prefix(const struct roll *roll, const uint8_t *prefix, size_t len)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&roll->table, fc_get_be32(prefix));
    while (fc_hash_probe_next(&probe)) {
        struct slot *slot = roll->records.list[probe.value];
        if (memcmp(slot->fact->held.record.hash.b, prefix, len) == 0)
            return slot;
    }
    return nullptr;
}

struct slot *fc_ledger_slot(const struct roll *roll, const struct fc_hash *hash)
{
    return fc_ledger_slot_by_prefix(roll, hash->b, sizeof hash->b);
}

struct slot *fc_ledger_held_charter(const struct roll *roll, const struct fc_hash *hash)
{
    struct slot *slot = fc_ledger_slot(roll, hash);
    return slot && slot->fact->held.record.type == FC_RECORD_CHARTER ? slot : nullptr;
}

/* Adds a hash to the order-independent sum that identifies the roll's records, or subtracts it. */
void fc_roll_sum(struct roll *roll, const struct fc_hash *hash, bool takes_away)
{
    roll->digest_known = false;
    for (int i = 0; i < 4; i++) {
        uint64_t word = fc_get_be64(hash->b + 8 * i);
        roll->set.words[i] += takes_away ? -word : word;
    }
}

/* Whether the record's type is subject to the limit on "idle" records, which are stored but not in
 * force. The limit exists because retired governors can produce such records without end, either
 * with their own keys or with keys that they certify. It covers descriptors, the "governed" types
 * (certificates, revocations and takedowns), and evidence unless that is about charters. */
static bool may_be_idle(const struct slot *slot)
{
    const enum fc_record_type type = slot->fact->held.record.type;
    if (type == FC_RECORD_EVIDENCE)
        return slot->fact->about->type != FC_RECORD_CHARTER;
    return type == FC_RECORD_DESCRIPTOR || fc_record_is_governed(type);
}

/* Returns FC_E_AGAIN if a new record would be idle and the limit is reached. `counts` says whether
 * the record would be in force. */
enum fc_err fc_roll_check_idle(const struct roll *roll, bool counts)
{
    return !counts && roll->idle_count >= LEDGER_IDLE_MAX ? FC_E_AGAIN : FC_OK;
}

/* Adds a record, which is idle until fc_ledger_count says otherwise. */
enum fc_err fc_roll_enter(struct roll *roll, struct slot *slot)
{
    enum fc_err err = fc_hash_table_reserve(&roll->table, 1);
    slot->at = roll->records.count;
    if (err == FC_OK)
        err = fc_slots_add(&roll->records, slot);
    if (err != FC_OK)
        return err;

    fc_hash_table_add(&roll->table, table_hash(slot), (uint32_t)slot->at);
    if (may_be_idle(slot))
        roll->idle_count++;
    fc_roll_sum(roll, &slot->fact->id, false);
    return FC_OK;
}

/* Sets whether a record is in force. */
void fc_ledger_count(struct roll *roll, struct slot *slot, bool counts)
{
    if (slot->counts == counts)
        return;
    slot->counts = counts;
    if (counts)
        roll->idle_count--;
    else
        roll->idle_count++;
}

/* Removes and destroys a record. The last one in the list takes its position. */
void fc_roll_forget(struct roll *roll, struct slot *slot)
{
    if (may_be_idle(slot) && !slot->counts)
        roll->idle_count--;
    assert(roll->records.list[slot->at] == slot);
    fc_hash_table_remove(&roll->table, table_hash(slot), (uint32_t)slot->at);
    fc_roll_sum(roll, &slot->fact->id, true);

    struct slot *last = roll->records.list[--roll->records.count];
    if (last != slot) {
        fc_hash_table_remove(&roll->table, table_hash(last), (uint32_t)last->at);
        fc_hash_table_add(&roll->table, table_hash(last), (uint32_t)slot->at);
    }
    roll->records.list[slot->at] = last;
    last->at = slot->at;
    fc_slot_destroy(slot);
}

/* -- parties by id ----------------------------------------------------------------------------- */

static size_t party_position(const struct roll *roll, const struct fc_hash *id)
{
    return fc_lower_bound(i, roll->party_count, fc_hash_cmp(&roll->parties[i]->id, id) < 0);
}

struct party *fc_ledger_party(const struct roll *roll, const struct fc_hash *id)
{
    size_t at = party_position(roll, id);
    bool found = at < roll->party_count && fc_hash_eq(&roll->parties[at]->id, id);
    return found ? roll->parties[at] : nullptr;
}

/* Finds or creates a party. */
enum fc_err fc_roll_party(struct roll *roll, const struct fc_hash *id, struct party **out)
{
    *out = fc_ledger_party(roll, id);
    if (*out)
        return FC_OK;

    /* `certified` lists the parties that have a certificate. Reserve space there too, so that
     * adding the party to it later cannot fail. */
    if (!fc_list_room(roll->parties, roll->party_count, roll->party_cap) ||
        !fc_list_room(roll->certified, roll->party_count, roll->certified_cap))
        return FC_E_NOMEM;
    struct party *party = calloc(1, sizeof *party);
    if (!party)
        return FC_E_NOMEM;
    party->id = *id;

    size_t at = party_position(roll, id);
    memmove(roll->parties + at + 1, roll->parties + at,
            (roll->party_count - at) * sizeof roll->parties[0]);
    roll->parties[at] = party;
    roll->party_count++;
    *out = party;
    return FC_OK;
}

static enum fc_err add_key(struct roll *roll, const struct party *party, const struct fc_key *key)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&roll->key_holders, fc_get_be32(key->b));
    while (fc_hash_probe_next(&probe))
        if (probe.value == fc_party_short_id(party))
            return FC_OK;
    const enum fc_err err = fc_hash_table_reserve(&roll->key_holders, 1);
    if (err == FC_OK)
        fc_hash_table_add(&roll->key_holders, probe.hash, fc_party_short_id(party));
    return err;
}

enum fc_err fc_party_list_keys(struct roll *roll, const struct party *party)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < party->certificates.count && err == FC_OK; i++) {
        const struct fc_certificate *certificate =
            &party->certificates.list[i]->fact->held.certificate;
        err = add_key(roll, party, &certificate->feed_key);
        if (err == FC_OK)
            err = add_key(roll, party, &certificate->recovery_key);
    }
    return err;
}
