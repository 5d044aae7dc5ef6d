/* The owner is whoever has the participant's first recovery key. It chooses a new feed key by
 * signing a recovery, which is a certificate with r > 0; governors sign those with r == 0.
 *
 * From priv.h: a party holds one participant's records, and `party->certificate` is its current
 * certificate. A slot is a stored record, which `counts` if it is in force. A recovery is
 * `conflicted` if it is one of two that contradict each other, or follows them. */
#include "store/core/ledger/imposed.h"

#include "store/core/ledger/priv.h"

const char *fc_imposed_name(enum fc_imposed imposed)
{
    static const char *const names[] = {nullptr, "feed_key", "recovery_key", "replaced_key"};
    return names[imposed];
}

/* When and how often the owner chose one feed key. */
struct key_history {
    /* The certificate with the participant's first keys, or NULL if it is unknown. */
    const struct fc_certificate *first;
    uint16_t chosen_in; /* the last incarnation for which it chose the key; 0: never */
    uint32_t choices;   /* recoveries that name the key */
};

/* Whether the certificate is a recovery (r > 0) signed with the first recovery key. */
static bool is_owners_recovery(const struct fc_certificate *first, const struct slot *slot)
{
    const struct fc_certificate *certificate = &slot->fact->held.certificate;
    return certificate->r > 0 && fc_key_eq(&certificate->recovery_key, &first->recovery_key);
}

static struct key_history history_of(const struct party *party, const struct fc_key *key)
{
    struct key_history history = {.first = party ? party->first : nullptr};
    if (!history.first)
        return history;
    /* The first feed key was chosen for incarnation 1. */
    if (fc_key_eq(key, &history.first->feed_key))
        history.chosen_in = 1;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *recovery = &slot->fact->held.certificate;
        if (!is_owners_recovery(history.first, slot) || !fc_key_eq(&recovery->feed_key, key))
            continue;
        history.choices++;
        if (recovery->incarnation > history.chosen_in)
            history.chosen_in = recovery->incarnation;
    }
    return history;
}

/* Whether the certificate is a recovery that the owner signed after last choosing the key. */
static bool replaces_key(const struct key_history *history, const struct slot *slot)
{
    return is_owners_recovery(history->first, slot) &&
           slot->fact->held.certificate.incarnation > history->chosen_in;
}

/* Returns which of the certificate's keys, if any, the owner did not choose. Without the
 * participant's first certificate the owner is unknown, and nothing is reported. */
static enum fc_imposed classify_keys(const struct party *party,
                                     const struct fc_certificate *certificate)
{
    const struct key_history history = history_of(party, &certificate->feed_key);
    if (!history.first)
        return FC_IMPOSED_NOTHING;
    if (!fc_key_eq(&certificate->recovery_key, &history.first->recovery_key))
        return FC_IMPOSED_RECOVERY_KEY;
    /* The owner signed this recovery, and so chose its feed key. */
    if (certificate->r > 0)
        return FC_IMPOSED_NOTHING;
    if (history.chosen_in == 0)
        return FC_IMPOSED_FEED_KEY;
    /* The owner chose this key once. It is imposed if the certificate brings it back in an
     * incarnation after the recovery that replaced it. A renewal signed concurrently with that
     * recovery names the old key too, but in its old incarnation, and is harmless. */
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        if (replaces_key(&history, slot) &&
            certificate->incarnation > slot->fact->held.certificate.incarnation)
            return FC_IMPOSED_REPLACED_KEY;
    }
    return FC_IMPOSED_NOTHING;
}

enum fc_imposed fc_ledger_imposes(const struct fc_ledger *ledger,
                                  const struct fc_certificate *certificate)
{
    return classify_keys(fc_ledger_party(ledger->roll, &certificate->participant), certificate);
}

/* Computes the answer of fc_ledger_has_foreign_keys, which the party caches. A party with a single
 * certificate has no other keys to compare with. */
bool fc_party_has_foreign_keys(const struct party *party)
{
    for (size_t i = 0; party->certificates.count > 1 && i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        if ((certificate->r > 0 && !slot->counts) ||
            classify_keys(party, certificate) != FC_IMPOSED_NOTHING)
            return true;
    }
    return false;
}

bool fc_ledger_has_foreign_keys(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    return party && party->has_foreign_keys;
}

/* Whether the owner replaced the key with a recovery that is no longer in force. */
static bool replacement_was_dropped(const struct party *party, const struct fc_key *key)
{
    const struct key_history history = history_of(party, key);
    for (size_t i = 0; history.first && i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        if (!slot->counts && !slot->conflicted && replaces_key(&history, slot))
            return true;
    }
    return false;
}

enum fc_imposed fc_ledger_imposes_now(const struct fc_ledger *ledger, const struct fc_held *held)
{
    const struct roll *roll = ledger->roll;
    const struct party *party = fc_ledger_party(roll, &held->certificate.participant);
    const struct slot *slot = fc_ledger_slot(roll, &held->record.hash);
    if (!slot->counts || !party->has_foreign_keys)
        return FC_IMPOSED_NOTHING;
    const enum fc_imposed imposed = classify_keys(party, &held->certificate);
    /* Governors can also bring back an old key by dropping the recovery that replaced it. That is
     * not reported while the next charter is undecided: `disputed` between rivals, or `waiting` for
     * its carry list. */
    if (imposed == FC_IMPOSED_NOTHING && slot == party->certificate && !roll->disputed &&
        !roll->waiting && replacement_was_dropped(party, &held->certificate.feed_key))
        return FC_IMPOSED_REPLACED_KEY;
    return imposed;
}

uint32_t fc_ledger_owner_choices(const struct fc_ledger *ledger,
                                 const struct fc_certificate *certificate)
{
    const struct party *party = fc_ledger_party(ledger->roll, &certificate->participant);
    return history_of(party, &certificate->feed_key).choices;
}

const struct fc_held *fc_ledger_certificate_at(const struct fc_ledger *ledger,
                                               const struct fc_hash *participant, size_t index)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    if (party && index < party->certificates.count)
        return &party->certificates.list[index]->fact->held;
    return nullptr;
}
