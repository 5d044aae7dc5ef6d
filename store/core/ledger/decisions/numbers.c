/* From priv.h: the roll is the ledger's state, a party holds one participant's records, and a slot
 * is a stored record, which `counts` if it is in force.
 *
 * A new number takes two searches. The first, with a `lapsed_max` of 0, finds the highest number in
 * force. The second includes lapsed records within a margin above that. For example, with g = 3 in
 * force and lapsed certificates with 4 and 9000, the next g is 5. */
#include "store/core/ledger/decisions/numbers.h"

#include "store/core/ledger/priv.h"
#include "store/core/record/rule.h"

/* A search for the highest number among the records in force. Unless `lapsed_max` is 0, it includes
 * lapsed records with numbers up to that, and all records that may yet come into force. */
struct search {
    const struct roll *roll;
    uint64_t lapsed_max, highest;
};

/* Whether the decision's charter is outside the chain of accepted charters, but could still join
 * it: the chain is held up by rivals or a missing carry list, and no pin has ruled that charter
 * out. */
static bool may_yet_count(const struct roll *roll, const struct fc_held *held)
{
    const struct slot *charter = fc_ledger_held_charter(
        roll, held->record.type == FC_RECORD_CERTIFICATE ? &held->certificate.charter
                                                         : &held->governed.charter);
    return (roll->disputed || roll->waiting) && charter->chain_at == 0 &&
           !fc_roll_excludes(roll, charter);
}

bool fc_ledger_may_yet_count(const struct fc_ledger *ledger, const struct fc_held *decision)
{
    return may_yet_count(ledger->roll, decision);
}

/* Raises `search->highest` to the record's number, if the search includes that record. */
static void update_highest(struct search *search, const struct slot *slot, uint64_t number)
{
    if (number > search->highest &&
        (slot->counts || number <= search->lapsed_max ||
         (search->lapsed_max > 0 && may_yet_count(search->roll, &slot->fact->held))))
        search->highest = number;
}

static uint64_t highest_g(const struct roll *roll, const struct party *party, uint64_t lapsed_max)
{
    struct search search = {.roll = roll, .lapsed_max = lapsed_max};
    for (size_t i = 0; party && i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        update_highest(&search, slot, slot->fact->held.certificate.g);
    }
    for (size_t i = 0; party && i < party->revocations.count; i++) {
        const struct slot *slot = party->revocations.list[i];
        update_highest(&search, slot, slot->fact->held.revocation.g);
    }
    return search.highest;
}

uint64_t fc_ledger_last_g_in_force(const struct fc_ledger *ledger,
                                   const struct fc_hash *participant)
{
    return highest_g(ledger->roll, fc_ledger_party(ledger->roll, participant), 0);
}

uint64_t fc_ledger_last_g(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    return highest_g(ledger->roll, party,
                     highest_g(ledger->roll, party, 0) + FC_SKIPPED_NUMBERS_MAX);
}

static uint16_t highest_incarnation(const struct roll *roll, const struct party *party,
                                    uint64_t lapsed_max)
{
    struct search search = {.roll = roll, .lapsed_max = lapsed_max};
    for (size_t i = 0; party && i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        update_highest(&search, slot, slot->fact->held.certificate.incarnation);
    }
    return (uint16_t)search.highest;
}

uint16_t fc_ledger_last_incarnation_in_force(const struct fc_ledger *ledger,
                                             const struct fc_hash *participant)
{
    return highest_incarnation(ledger->roll, fc_ledger_party(ledger->roll, participant), 0);
}

uint16_t fc_ledger_last_incarnation(const struct fc_ledger *ledger,
                                    const struct fc_hash *participant, uint32_t skip)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    return highest_incarnation(ledger->roll, party,
                               highest_incarnation(ledger->roll, party, 0) + skip);
}

static uint64_t highest_serial(const struct roll *roll, const struct party *party,
                               const struct fc_hash *key_hash, uint64_t lapsed_max)
{
    struct search search = {.roll = roll, .lapsed_max = lapsed_max};
    size_t count;
    struct slot *const *slots = fc_party_takedowns_of(party, key_hash, &count);
    for (size_t i = 0; i < count; i++) {
        /* A rule is stored as a takedown, with its serial in the reason text. */
        struct fc_rule rule;
        if (fc_rule_read(slots[i]->fact->held.takedown.reason, &rule))
            update_highest(&search, slots[i], rule.serial);
    }
    return search.highest;
}

uint64_t fc_ledger_next_serial(const struct fc_ledger *ledger, const struct fc_hash *participant,
                               const struct fc_hash *key_hash)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    const uint64_t in_force = highest_serial(ledger->roll, party, key_hash, 0);
    return 1 + highest_serial(ledger->roll, party, key_hash, in_force + FC_SKIPPED_NUMBERS_MAX);
}

bool fc_ledger_is_far_ahead(const struct fc_ledger *ledger, const struct fc_held *decision)
{
    const uint64_t margin = FC_SKIPPED_NUMBERS_MAX;
    const struct roll *roll = ledger->roll;
    struct fc_rule rule;
    if (decision->record.type == FC_RECORD_CERTIFICATE) {
        const struct fc_certificate *certificate = &decision->certificate;
        const struct party *party = fc_ledger_party(roll, &certificate->participant);
        /* The feed continues after the sequence number `floor`, so a huge floor would use up those
         * numbers. */
        return certificate->g > highest_g(roll, party, 0) + margin ||
               certificate->incarnation > highest_incarnation(roll, party, 0) + margin ||
               certificate->floor > FC_SEQ_MAX / 2;
    }
    const struct party *party = fc_ledger_party(roll, &decision->governed.participant);
    if (decision->record.type == FC_RECORD_REVOCATION)
        return decision->revocation.g > highest_g(roll, party, 0) + margin;
    return fc_rule_read(decision->takedown.reason, &rule) &&
           rule.serial > highest_serial(roll, party, &decision->takedown.key, 0) + margin;
}

bool fc_ledger_record_is_far_ahead(const struct fc_ledger *ledger, const struct fc_record *record)
{
    struct fc_held decision = {.record = *record};
    return fc_record_is_governed(record->type) &&
           fc_record_read_body(record, &decision.governed) == FC_OK &&
           fc_ledger_is_far_ahead(ledger, &decision);
}
