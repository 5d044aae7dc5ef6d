/* From priv.h: a party holds one participant's records, and points to its current `certificate` and
 * `revocation`. A slot is a stored record, which `counts` if it is in force. Rules, such as the
 * block of a key and its lift, are takedowns with a tag in their reason
 * (store/core/record/rule.h). */
#include "store/core/ledger/decisions/preview.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/core/ledger/rules.h"
#include "store/util/sorted.h"

/* `g` is the serial number of a participant's certificate, and a revocation covers all certificates
 * up to its own `g`. A higher `g` therefore readmits a revoked participant. A certificate with r >
 * 0 is the participant's own replacement of its feed key, and readmits nobody. */
static enum fc_decision_effect certificate_effect(const struct party *party,
                                                  const struct fc_certificate *proposed)
{
    if (!party || !party->revocation || proposed->r > 0)
        return FC_DECISION_NORMAL;
    const struct fc_revocation *current = &party->revocation->fact->held.revocation;
    if (proposed->g > current->g)
        return FC_DECISION_READMITS;
    return current->mode == FC_REVOKE_REMOVE ? FC_DECISION_SETTLED : FC_DECISION_NORMAL;
}

/* A proposed revocation is "overtaken" if the current certificate is later than all those that it
 * covers. The results are:
 * - SETTLED if it is overtaken, and another revocation covers the same certificates. The later
 * certificate was then a deliberate readmission.
 * - OUTRANKED if it is overtaken without such a revocation, and so by a mere renewal.
 * - REPEATS if it is not overtaken, and a revocation in force is at least as strict.
 *
 * The proposed record may be stored already, so `hash` keeps it from being compared with itself. */
static enum fc_decision_effect revocation_effect(const struct party *party,
                                                 const struct fc_hash *hash,
                                                 const struct fc_revocation *proposed)
{
    if (!party || !party->certificate)
        return FC_DECISION_NORMAL;
    bool overtaken = party->certificate->fact->held.certificate.g > proposed->g;
    for (size_t i = 0; i < party->revocations.count; i++) {
        const struct slot *slot = party->revocations.list[i];
        const struct fc_revocation *other = &slot->fact->held.revocation;
        if (other->g < proposed->g || fc_hash_eq(&slot->fact->held.record.hash, hash))
            continue;
        if (overtaken)
            return FC_DECISION_SETTLED;
        /* A removal is the strictest revocation. Of two freezes, the one with the lower last valid
         * version is stricter. */
        if (slot->counts &&
            (other->mode == FC_REVOKE_REMOVE ||
             (proposed->mode == FC_REVOKE_FREEZE && other->last_valid <= proposed->last_valid)))
            return FC_DECISION_REPEATS;
    }
    return overtaken ? FC_DECISION_OUTRANKED : FC_DECISION_NORMAL;
}

/* Whether the takedown's reason ends in a reference to this block. */
static bool enforces_block(const struct fc_takedown *takedown, const struct fc_rule *block)
{
    char tag[48];
    size_t len = (size_t)snprintf(tag, sizeof tag, FC_UNDER_BLOCK, block->serial);
    struct fc_span reason = takedown->reason;
    return block->kind == FC_RULE_BLOCK && reason.len >= len &&
           memcmp(reason.data + reason.len - len, tag, len) == 0;
}

/* Whether the takedown enforces a block that has since been lifted.
 *
 * The takedown names the block only by its serial, and serials are counted per key. If a rule is in
 * force for the takedown's own key (`has_rules`), only that key's blocks are considered. Otherwise
 * the takedown may be for a part of a large dataset, whose block is under the main entry's key. The
 * blocks of all keys are then considered, and every one with that serial must have been lifted. */
static bool enforces_lifted_block(const struct fc_ledger *ledger, const struct party *party,
                                  const struct fc_takedown *proposed, bool has_rules)
{
    bool lifted = false;
    for (size_t i = 0; i < party->takedowns.count; i++) {
        const struct fc_takedown *other = &party->takedowns.list[i]->fact->held.takedown;
        struct fc_rule rule;
        if ((has_rules && !fc_hash_eq(&other->key, &proposed->key)) ||
            !fc_rule_read(other->reason, &rule) || !enforces_block(proposed, &rule))
            continue;
        if (fc_ledger_ruling(ledger, &party->id, &other->key).last_lift <= rule.serial)
            return false;
        lifted = true;
    }
    return lifted;
}

/* Returns the effect of a proposed takedown, whose record has the hash `hash`. It has none in three
 * cases:
 * 1. It is a rule, and the rule in force for its key has a higher serial. The result is REPEATS if
 * both are blocks or both are lifts, and otherwise SETTLED. A rule for a section is OVERTAKEN, also
 * by one with the same serial.
 * 2. Its reason ends in "[under block N]", and that block has been lifted: SETTLED.
 * 3. Another takedown in force has the same key, document and reason: REPEATS. */
static enum fc_decision_effect takedown_effect(const struct fc_ledger *ledger,
                                               const struct party *party,
                                               const struct fc_hash *hash,
                                               const struct fc_takedown *proposed)
{
    struct fc_rule rule;
    if (!party)
        return FC_DECISION_NORMAL;

    /* `ruling.held` is the rule in force for this key, or NULL. The test for a final ']' only
     * avoids a needless search for blocks. */
    struct fc_ruling ruling = fc_ledger_ruling(ledger, &party->id, &proposed->key);
    if (fc_rule_read(proposed->reason, &rule)) {
        if (rule.kind == FC_RULE_SECTION && ruling.rule.kind == FC_RULE_SECTION &&
            ruling.rule.serial >= rule.serial && !fc_hash_eq(&ruling.held->record.hash, hash))
            return FC_DECISION_OVERTAKEN;
        const bool superseded =
            rule.kind != FC_RULE_UNKNOWN && ruling.held && ruling.rule.serial > rule.serial;
        if (superseded && rule.kind == ruling.rule.kind)
            return FC_DECISION_REPEATS;
        if (superseded)
            return FC_DECISION_SETTLED;
    } else if (proposed->reason.len > 0 && proposed->reason.data[proposed->reason.len - 1] == ']' &&
               enforces_lifted_block(ledger, party, proposed, ruling.held != nullptr)) {
        return FC_DECISION_SETTLED;
    }

    /* Look for an identical takedown in force. */
    size_t at = fc_lower_bound(
        i, party->takedowns.count,
        fc_hash_cmp(&party->takedowns.list[i]->fact->held.takedown.key, &proposed->key) < 0);
    for (; at < party->takedowns.count; at++) {
        const struct slot *slot = party->takedowns.list[at];
        const struct fc_held *held = &slot->fact->held;
        if (!fc_hash_eq(&held->takedown.key, &proposed->key))
            break;
        if (slot->counts && !fc_hash_eq(&held->record.hash, hash) &&
            fc_hash_eq(&held->takedown.commitment, &proposed->commitment) &&
            fc_span_eq(held->takedown.reason, proposed->reason))
            return FC_DECISION_REPEATS;
    }
    return FC_DECISION_NORMAL;
}

enum fc_decision_effect fc_ledger_effect(const struct fc_ledger *ledger,
                                         const struct fc_record *record)
{
    const struct roll *roll = ledger->roll;
    struct fc_certificate certificate;
    struct fc_revocation revocation;
    struct fc_takedown takedown;
    if (record->type == FC_RECORD_CERTIFICATE &&
        fc_certificate_parse(record, &certificate) == FC_OK)
        return certificate_effect(fc_ledger_party(roll, &certificate.participant), &certificate);
    if (record->type == FC_RECORD_REVOCATION && fc_revocation_parse(record, &revocation) == FC_OK)
        return revocation_effect(fc_ledger_party(roll, &revocation.participant), &record->hash,
                                 &revocation);
    if (record->type == FC_RECORD_TAKEDOWN && fc_takedown_parse(record, &takedown) == FC_OK)
        return takedown_effect(ledger, fc_ledger_party(roll, &takedown.participant), &record->hash,
                               &takedown);
    return FC_DECISION_NORMAL;
}
