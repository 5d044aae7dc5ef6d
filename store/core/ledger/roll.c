/* Taking a record into a roll: whether it may be held, where it is kept, what follows from it. */
#include <stdlib.h>

#include "store/core/ledger/priv.h"

static struct slots *party_slots(struct party *party, enum fc_record_type type)
{
    switch (type) {
    case FC_RECORD_CERTIFICATE:
        return &party->certificates;
#define PARTY_CASE(ID, number, name, ...)                                                          \
    case FC_RECORD_##ID:                                                                           \
        return &party->name##s;
        FC_GOVERNED_TABLE(PARTY_CASE)
#undef PARTY_CASE
    case FC_RECORD_DESCRIPTOR:
        return &party->descriptors;
    case FC_RECORD_EVIDENCE:
        return &party->evidence;
    case FC_RECORD_CHARTER:
    case FC_RECORD_CARRY:
    case FC_RECORD_HEAD:
    case FC_RECORD_APPLICATION:
    case FC_RECORD_CHECKPOINT:
        break;
    }
    return NULL;
}

enum fc_err fc_roll_check(const struct roll *roll, struct slot *slot, struct slot **displaced,
                          struct fc_ledger_change *change)
{
    switch (slot->fact->held.record.type) {
    case FC_RECORD_CHARTER:
        return fc_ledger_add_charter(roll, slot, change);
    case FC_RECORD_CARRY:
        return fc_ledger_add_carry(roll, slot);
    case FC_RECORD_CERTIFICATE:
        return fc_ledger_add_certificate(roll, slot, displaced);
        FC_GOVERNED_TABLE(FC_GOVERNED_CASE)
        return fc_ledger_add_governed(roll, slot, &slot->fact->held.governed.charter);
    case FC_RECORD_DESCRIPTOR:
        return fc_ledger_add_descriptor(roll, slot, displaced);
    case FC_RECORD_EVIDENCE:
        return fc_ledger_add_evidence(roll, slot, displaced);
    case FC_RECORD_CHECKPOINT:
    case FC_RECORD_HEAD:
    case FC_RECORD_APPLICATION:
        break;
    }
    return FC_E_ARG;
}

static void count_governed(struct roll *roll, const struct party *party)
{
    for (size_t i = 0; i < PARTY_GOVERNED; i++)
        for (size_t j = 0; j < party->governed[i].count; j++)
            fc_governed_count(roll, party->governed[i].list[j]);
}

static enum fc_err decide_all(struct roll *roll)
{
    enum fc_err err = fc_ledger_rechain(roll);
    roll->recent.total = 0;
    for (size_t i = 0; i < roll->party_count && err == FC_OK; i++) {
        count_governed(roll, roll->parties[i]);
        err = fc_party_decide(roll, roll->parties[i]);
    }
    return err;
}

static enum fc_err file_governance(struct roll *roll, struct slot *slot, struct slot *displaced,
                                   struct fc_ledger_change *change)
{
    struct slots *slots = slot->fact->held.record.type == FC_RECORD_CHARTER ? &roll->charters
                          : slot->fact->held.record.type == FC_RECORD_CARRY ? &roll->carries
                                                                            : &roll->disputes;
    if (displaced)
        fc_slots_remove(slots, displaced);
    enum fc_err err = fc_slots_add(slots, slot);
    if (err != FC_OK)
        return err;
    fc_ledger_match(roll, slot);
    change->charter = true;
    return decide_all(roll);
}

/* A second recovery certificate at one (g, r) is evidence together with the first. */
static enum fc_err reveal_recovery(struct roll *roll, struct party *party, struct slot *slot,
                                   struct fc_ledger_change *change)
{
    const struct slot *other = fc_party_double(party, slot);
    /* Evidence needs their base, which a pin may have kept out (gaps.h). */
    if (!other || !fc_party_base(party, &slot->fact->held.certificate))
        return FC_OK;
    return fc_roll_evidence(roll, other->fact->held.record.bytes, slot->fact->held.record.bytes,
                            &change->evidence);
}

static size_t place_for_party(const struct party *party, const struct slots *slots,
                              const struct slot *slot)
{
    if (slots == &party->certificates)
        return fc_party_certificate_place(party, slot);
    if (slots == &party->descriptors)
        return fc_party_descriptor_place(party, slot);
    return slots == &party->takedowns ? fc_party_takedown_place(party, slot) : slots->count;
}

static enum fc_err file_for_party(struct roll *roll, struct slot *slot, struct slot *displaced,
                                  struct fc_ledger_change *change)
{
    struct party *party;
    enum fc_record_type type = slot->fact->held.record.type;
    enum fc_err err = fc_roll_party(roll, &change->participant, &party);
    if (err != FC_OK)
        return err;
    struct slots *slots = party_slots(party, type);
    const bool had_rival = fc_party_has_rival_claim(roll, party);
    if (displaced)
        fc_slots_remove(slots, displaced);
    err = fc_slots_insert(slots, place_for_party(party, slots, slot), slot);
    if (err == FC_OK && type == FC_RECORD_CERTIFICATE && slot->fact->held.certificate.r > 0)
        err = reveal_recovery(roll, party, slot, change);
    if (fc_record_is_governed(type) && type != FC_RECORD_CERTIFICATE)
        fc_governed_count(roll, slot);
    if (err == FC_OK && type != FC_RECORD_TAKEDOWN)
        err = fc_party_decide(roll, party);
    if (had_rival || fc_party_has_rival_claim(roll, party))
        roll->recent.total = 0; /* another participant may have gained or lost a node */
    return err;
}

enum fc_err fc_roll_file(struct roll *roll, struct slot *slot, struct slot *displaced,
                         struct fc_ledger_change *change)
{
    const struct set_sum before = roll->set;
    enum fc_err err = fc_roll_enter(roll, slot);
    if (err != FC_OK) {
        fc_slot_destroy(slot);
        return err;
    }
    fc_fact_name(slot->fact, change);
    fc_roll_note_update(
        roll, &before,
        (struct fc_ledger_update){change->participant, slot->fact->held.record.type});
    if (displaced)
        change->displaced[change->displaced_count++] = displaced->fact->held.record.hash;
    if (fc_hash_is_zero(&change->participant))
        err = file_governance(roll, slot, displaced, change);
    else
        err = file_for_party(roll, slot, displaced, change);
    if (displaced)
        fc_roll_forget(roll, displaced);
    return err;
}

static void set_add_pin(struct roll *roll, const struct fc_hash *charter, bool takes_away)
{
    struct fc_hash hash = fc_hash("fedcat.pin.1", fc_span(charter->b, sizeof charter->b));
    fc_roll_sum(roll, &hash, takes_away);
}

enum fc_err fc_roll_pin(struct roll *roll, const struct fc_hash *charter)
{
    if (!fc_ledger_held_charter(roll, charter))
        return FC_E_MISSING;
    struct fc_hash *pins = realloc(roll->pins, (roll->pin_count + 1) * sizeof *pins);
    if (!pins)
        return FC_E_NOMEM;
    roll->pins = pins;
    size_t kept = 0;
    for (size_t i = 0; i < roll->pin_count; i++)
        if (!fc_hash_eq(&pins[i], charter) && !fc_ledger_rivals(roll, &pins[i], charter))
            pins[kept++] = pins[i];
        else
            set_add_pin(roll, &pins[i], true);
    pins[kept++] = *charter;
    set_add_pin(roll, charter, false);
    roll->pin_count = kept;
    return decide_all(roll);
}
