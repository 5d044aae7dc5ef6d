#include "store/core/ledger/preview.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/core/ledger/rules.h"
#include "store/util/sorted.h"

static enum fc_decision_effect of_certificate(const struct party *party,
                                              const struct fc_certificate *next)
{
    if (!party || !party->revocation || next->r > 0)
        return FC_DECISION_NORMAL;
    const struct fc_revocation *standing = &party->revocation->fact->held.revocation;
    if (next->g > standing->g)
        return FC_DECISION_READMITS;
    return standing->mode == FC_REVOKE_REMOVE ? FC_DECISION_SETTLED : FC_DECISION_NORMAL;
}

static enum fc_decision_effect of_revocation(const struct party *party, const struct fc_hash *hash,
                                             const struct fc_revocation *next)
{
    if (!party || !party->certificate)
        return FC_DECISION_NORMAL;
    bool overtaken = party->certificate->fact->held.certificate.g > next->g;
    for (size_t i = 0; i < party->revocations.count; i++) {
        const struct slot *slot = party->revocations.list[i];
        const struct fc_revocation *other = &slot->fact->held.revocation;
        if (other->g < next->g || fc_hash_eq(&slot->fact->held.record.hash, hash))
            continue;
        if (overtaken)
            return FC_DECISION_SETTLED;
        if (slot->counts &&
            (other->mode == FC_REVOKE_REMOVE ||
             (next->mode == FC_REVOKE_FREEZE && other->last_valid <= next->last_valid)))
            return FC_DECISION_REPEATS;
    }
    return overtaken ? FC_DECISION_OUTRANKED : FC_DECISION_NORMAL;
}

static bool serves(const struct fc_takedown *takedown, const struct fc_rule *block)
{
    char tag[48];
    size_t len = (size_t)snprintf(tag, sizeof tag, FC_UNDER_BLOCK, block->serial);
    struct fc_span reason = takedown->reason;
    return block->kind == FC_RULE_BLOCK && reason.len >= len &&
           memcmp(reason.data + reason.len - len, tag, len) == 0;
}

/* The takedown of a part does not name the blocked key, so any block that it may serve counts. */
static bool serves_lifted_block(const struct fc_ledger *ledger, const struct party *party,
                                const struct fc_takedown *next, bool has_rules)
{
    bool lifted = false;
    for (size_t i = 0; i < party->takedowns.count; i++) {
        const struct fc_takedown *other = &party->takedowns.list[i]->fact->held.takedown;
        struct fc_rule rule;
        if ((has_rules && !fc_hash_eq(&other->key, &next->key)) ||
            !fc_rule_read(other->reason, &rule) || !serves(next, &rule))
            continue;
        if (fc_ledger_ruling(ledger, &party->id, &other->key).last_lift <= rule.serial)
            return false;
        lifted = true;
    }
    return lifted;
}

static enum fc_decision_effect of_takedown(const struct fc_ledger *ledger,
                                           const struct party *party, const struct fc_hash *hash,
                                           const struct fc_takedown *next)
{
    struct fc_rule rule;
    if (!party)
        return FC_DECISION_NORMAL;
    struct fc_ruling ruling = fc_ledger_ruling(ledger, &party->id, &next->key);
    if (fc_rule_read(next->reason, &rule)) {
        if (rule.kind != FC_RULE_UNKNOWN && ruling.held && ruling.rule.serial > rule.serial)
            return rule.kind == ruling.rule.kind && rule.kind != FC_RULE_SECTION
                       ? FC_DECISION_REPEATS
                       : FC_DECISION_SETTLED;
    } else if (next->reason.len > 0 && next->reason.data[next->reason.len - 1] == ']' &&
               serves_lifted_block(ledger, party, next, ruling.held != NULL)) {
        return FC_DECISION_SETTLED;
    }
    size_t at = fc_lower_bound(
        i, party->takedowns.count,
        fc_hash_cmp(&party->takedowns.list[i]->fact->held.takedown.key, &next->key) < 0);
    for (; at < party->takedowns.count; at++) {
        const struct slot *slot = party->takedowns.list[at];
        const struct fc_held *held = &slot->fact->held;
        if (!fc_hash_eq(&held->takedown.key, &next->key))
            break;
        if (slot->counts && !fc_hash_eq(&held->record.hash, hash) &&
            fc_hash_eq(&held->takedown.commitment, &next->commitment) &&
            fc_span_eq(held->takedown.reason, next->reason))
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
        return of_certificate(fc_ledger_party(roll, &certificate.participant), &certificate);
    if (record->type == FC_RECORD_REVOCATION && fc_revocation_parse(record, &revocation) == FC_OK)
        return of_revocation(fc_ledger_party(roll, &revocation.participant), &record->hash,
                             &revocation);
    if (record->type == FC_RECORD_TAKEDOWN && fc_takedown_parse(record, &takedown) == FC_OK)
        return of_takedown(ledger, fc_ledger_party(roll, &takedown.participant), &record->hash,
                           &takedown);
    return FC_DECISION_NORMAL;
}
