/* From priv.h: the roll is the ledger's state, and a party holds one participant's records.
 * `party->first` has the keys that its id is the hash of, and `party->certificate` is in force. */
#include "store/core/ledger/gaps.h"

#include "store/core/ledger/priv.h"

static bool find_in_certificate(const struct roll *roll, const struct fc_record *record,
                                struct fc_ledger_gap *out)
{
    struct fc_certificate certificate;
    if (fc_certificate_parse(record, &certificate) != FC_OK)
        return false;
    out->participant = certificate.participant;
    if (certificate.r > 0) {
        out->kind = FC_LEDGER_GAP_REPLACED_KEY;
        out->number = certificate.incarnation;
        return fc_party_is_owners_recovery(fc_ledger_party(roll, &certificate.participant),
                                           &certificate) &&
               fc_ledger_verify(roll, record, &certificate.recovery_key);
    }

    const struct slot *charter = fc_ledger_held_charter(roll, &certificate.charter);
    out->kind = FC_LEDGER_GAP_FIRST_CERTIFICATE;
    out->charter = certificate.charter;
    out->number = certificate.g;
    return charter && fc_ledger_signatures(roll, record, &charter->fact->held.charter) >=
                          charter->fact->held.charter.admit;
}

/* Evidence waits only after the ledger has found that its two records contradict each other. */
static bool find_in_evidence(const struct roll *roll, const struct fc_record *record,
                             struct fc_ledger_gap *out)
{
    struct fc_evidence evidence;
    struct fc_record first;
    struct fc_record second;
    struct fc_head head;
    if (fc_evidence_parse(record, &evidence) != FC_OK ||
        fc_record_parse(evidence.first, &first) != FC_OK ||
        fc_record_parse(evidence.second, &second) != FC_OK || first.type != FC_RECORD_HEAD ||
        fc_head_parse(&first, &head) != FC_OK)
        return false;
    const struct party *party = fc_ledger_party(roll, &head.participant);
    if (!party || !party->certificate)
        return false;

    const struct fc_key *key = &party->certificate->fact->held.certificate.feed_key;
    out->kind = FC_LEDGER_GAP_EVIDENCE;
    out->participant = head.participant;
    out->number = fc_version_incarnation(head.version);
    return fc_ledger_verify(roll, &first, key) && fc_ledger_verify(roll, &second, key);
}

bool fc_ledger_gap_find(const struct fc_ledger *ledger, const struct fc_record *record,
                        struct fc_ledger_gap *out)
{
    const struct roll *roll = ledger->roll;
    *out = (struct fc_ledger_gap){.record = record->hash};
    /* A ledger that has never seen a rival has excluded nothing, so whatever waits will arrive. */
    if (roll->disputes.count == 0)
        return false;
    bool found = false;
    if (record->type == FC_RECORD_CERTIFICATE)
        found = find_in_certificate(roll, record, out);
    else if (record->type == FC_RECORD_EVIDENCE)
        found = find_in_evidence(roll, record, out);
    return found && fc_ledger_gap_is_open(ledger, out);
}

static bool is_removed(const struct party *party, uint64_t g)
{
    for (size_t i = 0; party && i < party->revocations.count; i++) {
        const struct slot *slot = party->revocations.list[i];
        const struct fc_revocation *revocation = &slot->fact->held.revocation;
        if (slot->counts && revocation->mode == FC_REVOKE_REMOVE && revocation->g >= g)
            return true;
    }
    return false;
}

bool fc_ledger_gap_is_open(const struct fc_ledger *ledger, const struct fc_ledger_gap *gap)
{
    const struct roll *roll = ledger->roll;
    const struct party *party = fc_ledger_party(roll, &gap->participant);
    if (fc_ledger_slot(roll, &gap->record))
        return false;
    /* A removed member has neither a feed nor nodes, so not knowing it comes to the same. */
    if (gap->kind == FC_LEDGER_GAP_FIRST_CERTIFICATE)
        return !(party && party->first) && !is_removed(party, gap->number) &&
               fc_ledger_counts(roll, &gap->charter, &gap->record);

    if (!party || !party->certificate)
        return false;
    const uint16_t incarnation = party->certificate->fact->held.certificate.incarnation;
    if (gap->kind == FC_LEDGER_GAP_REPLACED_KEY)
        return incarnation < gap->number;
    return incarnation == gap->number && !fc_party_contested(party, incarnation);
}
