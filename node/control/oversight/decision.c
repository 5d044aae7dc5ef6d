/* Terms, from protocol.md, section 11:
 *
 * The chain is the sequence of charters from the first to the one in force. Two charters with the
 * same predecessor are rivals, and governance is disputed until the operator pins one of them.
 *
 * A record counts if it was signed under a charter of the chain, and every later charter names it
 * in its carry list; one that a charter leaves out has lapsed. fc_ledger_in_force tests only this.
 * A record that counts may still be superseded by a later one.
 *
 * Certificates are ordered by two counters. `g` numbers the governors' certificates for a
 * participant, and is 1 for its admission. `r` counts the owner's key recoveries since that
 * certificate. A revocation covers the certificates up to its own `g`.
 *
 * The ledger has one struct fc_held for each record, so equal pointers mean the same record. */
#include "node/control/oversight/decision.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/decisions/preview.h"
#include "store/core/proof/proof.h"
#include "store/core/replica/lifted_block.h"
#include "store/derived/offers/issuers/issuers.h"
#include "store/derived/rules/ruleset_encoding.h"
#include "store/util/sorted.h"

/* -- a participant's certificates and revocations ---------------------------------------------- */

/* One participant's slice of the classifier's `memberships`. */
struct history {
    const struct fc_held *const *records;
    size_t count;
};

/* These two take a certificate, revocation or takedown. `governed` gives access to the fields that
 * the latter two have in common. */
static const struct fc_hash *participant_of(const struct fc_held *held)
{
    return held->record.type == FC_RECORD_CERTIFICATE ? &held->certificate.participant
                                                      : &held->governed.participant;
}

static const struct fc_hash *charter_of(const struct fc_held *held)
{
    return held->record.type == FC_RECORD_CERTIFICATE ? &held->certificate.charter
                                                      : &held->governed.charter;
}

static int compare_participants(const void *a, const void *b)
{
    return fc_hash_cmp(participant_of(*(const struct fc_held *const *)a),
                       participant_of(*(const struct fc_held *const *)b));
}

static enum fc_err list_memberships(struct fc_classifier *classifier)
{
    const size_t count = fc_ledger_record_count(classifier->ledger);
    classifier->memberships = calloc(count + 1, sizeof(const struct fc_held *));
    if (!classifier->memberships)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++) {
        const struct fc_held *held = fc_ledger_record_at(classifier->ledger, i);
        if (held->record.type == FC_RECORD_CERTIFICATE || held->record.type == FC_RECORD_REVOCATION)
            classifier->memberships[classifier->membership_count++] = held;
    }
    qsort(classifier->memberships, classifier->membership_count, sizeof(const struct fc_held *),
          compare_participants);
    return FC_OK;
}

void fc_classifier_finish(struct fc_classifier *classifier)
{
    free(classifier->memberships);
    *classifier = (struct fc_classifier){};
}

static enum fc_err find_history(struct fc_classifier *classifier, const struct fc_hash *participant,
                                struct history *out)
{
    if (!classifier->memberships && list_memberships(classifier) != FC_OK)
        return FC_E_NOMEM;
    const struct fc_held *const *all = classifier->memberships;
    const size_t count = classifier->membership_count;
    const size_t first =
        fc_lower_bound(i, count, fc_hash_cmp(participant_of(all[i]), participant) < 0);
    size_t end = first;
    while (end < count && fc_hash_eq(participant_of(all[end]), participant))
        end++;
    *out = (struct history){all + first, end - first};
    return FC_OK;
}

/* Sets the decision's participant and its name. A participant whose certificates have all lapsed is
 * not listed in the ledger, so its name is taken from one of those. */
static enum fc_err set_participant(struct fc_classifier *classifier, const struct fc_hash *id,
                                   struct fc_decision *out)
{
    struct fc_participant member;
    struct history history = {};
    out->participant = *id;
    out->is_listed = fc_ledger_participant(classifier->ledger, id, &member) == FC_OK;
    if (out->is_listed) {
        out->name = member.certificate->certificate.name;
        return FC_OK;
    }
    enum fc_err err = find_history(classifier, id, &history);
    for (size_t i = 0; i < history.count; i++)
        if (history.records[i]->record.type == FC_RECORD_CERTIFICATE)
            out->name = history.records[i]->certificate.name;
    return err;
}

/* -- charters and signers ---------------------------------------------------------------------- */

static const struct fc_held *find_charter(const struct fc_ledger *ledger,
                                          const struct fc_hash *hash)
{
    const struct fc_held *held = fc_ledger_find(ledger, hash);
    return held && held->record.type == FC_RECORD_CHARTER ? held : nullptr;
}

/* Whether `charter` descends from the one in force. Such a charter has not joined the chain yet,
 * because it waits for a pin or for its carry list. */
static bool is_ahead_of_chain(const struct fc_ledger *ledger, const struct fc_held *charter)
{
    const struct fc_held *current = fc_ledger_charter(ledger, nullptr), *ancestor = charter;
    while (ancestor && ancestor->charter.version > current->charter.version)
        ancestor = find_charter(ledger, &ancestor->charter.previous);
    return ancestor == current && charter != current;
}

/* Returns the status of a record that was signed under `charter` and does not count. If that
 * charter may still come into force, the record is only waiting: it is DISPUTED during a dispute,
 * and has NO_EFFECT otherwise. Under any other charter it has LAPSED. */
static enum fc_decision_status uncounted_status(const struct fc_ledger *ledger,
                                                const struct fc_held *charter)
{
    bool disputed = false;
    if (!fc_ledger_charter(ledger, &disputed) || !is_ahead_of_chain(ledger, charter))
        return FC_DECISION_STATUS_LAPSED;
    return disputed ? FC_DECISION_STATUS_DISPUTED : FC_DECISION_STATUS_NO_EFFECT;
}

/* Whether the record has a signature under this key, valid or not. */
static bool claims_signature(const struct fc_record *record, const struct fc_key *key)
{
    for (uint32_t i = 0; i < record->signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(record, i, &signature);
        if (fc_key_eq(&signature.signer, key))
            return true;
    }
    return false;
}

/* Adds the names of the charter's governors who signed the record. Anyone can attach a signature
 * under a governor's key, so each is verified. Governors who are also in `except`, which may be
 * NULL, are left out. */
static void add_signers(const struct fc_record *record, const struct fc_charter *charter,
                        const struct fc_charter *except, struct fc_decision *out)
{
    for (uint32_t i = 0; i < charter->governor_count; i++) {
        const struct fc_governor *governor = &charter->governors[i];
        if ((except && fc_proof_governs(except, &governor->key)) ||
            !claims_signature(record, &governor->key))
            continue;
        out->signatures_checked++;
        if (fc_record_signed_by(record, &governor->key))
            out->signers[out->signer_count++] = governor->name;
    }
}

static void classify_charter(const struct fc_ledger *ledger, const struct fc_held *held,
                             struct fc_decision *out)
{
    const struct fc_charter *charter = &held->charter;
    const struct fc_held *previous = find_charter(ledger, &charter->previous);
    out->name = charter->name;
    out->charter_version = charter->version;
    add_signers(&held->record, charter, nullptr, out);
    if (previous)
        add_signers(&held->record, &previous->charter, charter, out);

    out->kind = charter->version == 1 ? FC_DECISION_KIND_FOUNDING : FC_DECISION_KIND_CHARTER;
    if (fc_ledger_charter(ledger, nullptr) == held)
        out->status = FC_DECISION_STATUS_IN_FORCE;
    else if (fc_ledger_charter_version(ledger, charter->version) == held)
        out->status = FC_DECISION_STATUS_SUPERSEDED;
    else
        out->status = uncounted_status(ledger, held);
    /* A charter that is outside the chain, and is not simply next in line, is a rival. */
    if (out->status == FC_DECISION_STATUS_LAPSED || out->status == FC_DECISION_STATUS_DISPUTED)
        out->kind = FC_DECISION_KIND_RIVAL_CHARTER;
}

/* -- certificates and revocations -------------------------------------------------------------- */

/* Whether to take `earlier` into account when describing `later`. That is so if `earlier` counts
 * now, or if both were signed under the same charter, so that it counted at that time. */
static bool counted_for(const struct fc_ledger *ledger, const struct fc_held *earlier,
                        const struct fc_held *later)
{
    return fc_ledger_in_force(ledger, &earlier->record.hash) ||
           fc_hash_eq(charter_of(earlier), charter_of(later));
}

/* Classifies a governors' certificate after the first. It ends the revocations that covered the one
 * before it (protocol.md, 11.6), so it is a readmission if one of those was a removal, the end of a
 * freeze if all were freezes, and a renewal if there were none. */
static enum fc_decision_kind later_certificate_kind(const struct fc_ledger *ledger,
                                                    const struct fc_held *held,
                                                    struct history history)
{
    enum fc_decision_kind kind = FC_DECISION_KIND_RENEWAL;
    const uint64_t g = held->certificate.g;
    /* Find the number of the previous certificate. */
    uint64_t previous_g = 0;
    for (size_t i = 0; i < history.count; i++) {
        const struct fc_held *other = history.records[i];
        if (other->record.type == FC_RECORD_CERTIFICATE && other->certificate.g < g &&
            other->certificate.g > previous_g && counted_for(ledger, other, held))
            previous_g = other->certificate.g;
    }

    /* Look at the revocations that cover the previous certificate but not this one. */
    for (size_t i = 0; i < history.count; i++) {
        const struct fc_held *other = history.records[i];
        if (other->record.type != FC_RECORD_REVOCATION || other->revocation.g < previous_g ||
            other->revocation.g >= g || !counted_for(ledger, other, held))
            continue;
        if (other->revocation.mode == FC_REVOKE_REMOVE)
            return FC_DECISION_KIND_READMISSION;
        kind = FC_DECISION_KIND_UNFREEZE;
    }
    return kind;
}

/* Records how a certificate differs from the previous one. Without this, governors could rename a
 * member, add a node or restart its feed, and it would show as a mere "renewal". */
static void find_changes(const struct fc_ledger *ledger, const struct fc_held *held,
                         struct history history, struct fc_decision *out)
{
    const struct fc_certificate *later = &held->certificate, *previous = nullptr;
    /* The previous certificate has the highest (g, r) among those with a lower g. */
    for (size_t i = 0; i < history.count; i++) {
        const struct fc_held *other = history.records[i];
        const struct fc_certificate *candidate = &other->certificate;
        if (other->record.type != FC_RECORD_CERTIFICATE || candidate->g >= later->g ||
            !counted_for(ledger, other, held))
            continue;
        if (!previous || candidate->g > previous->g ||
            (candidate->g == previous->g && candidate->r > previous->r))
            previous = candidate;
    }
    if (!previous)
        return;

    out->changes[FC_DECISION_CHANGE_NAME] = !fc_span_eq(later->name, previous->name);
    out->changes[FC_DECISION_CHANGE_URL] = !fc_span_eq(later->url, previous->url);
    out->changes[FC_DECISION_CHANGE_NODE_KEY] = !fc_key_eq(&later->node_key, &previous->node_key);
    out->changes[FC_DECISION_CHANGE_INCARNATION] = later->incarnation > previous->incarnation;
    if (out->changes[FC_DECISION_CHANGE_NAME])
        out->previous_name = previous->name;
}

/* Returns the status of a certificate that counts under the charter. An admission stays in force
 * when its owner replaces the key. */
static enum fc_decision_status certificate_status(const struct fc_ledger *ledger,
                                                  const struct fc_held *held)
{
    const struct fc_certificate *certificate = &held->certificate;
    struct fc_participant member;
    if (fc_ledger_participant(ledger, &certificate->participant, &member) != FC_OK)
        return FC_DECISION_STATUS_NO_EFFECT;

    const struct fc_certificate *current = &member.certificate->certificate;
    /* The ledger has passed over this certificate although it is the later one, for example a
     * renewal by governors who were unaware of a recovery (protocol.md, 11.5). */
    if (certificate->g > current->g ||
        (certificate->g == current->g && certificate->r > current->r))
        return FC_DECISION_STATUS_NO_EFFECT;

    /* Unless the member is removed, up to two certificates are in force: the current one and, if
     * that is a recovery, the governors' certificate that it extends (`was_recovered`). */
    const bool removed =
        member.revocation && member.revocation->revocation.mode == FC_REVOKE_REMOVE;
    const bool was_recovered =
        certificate->r == 0 && current->r > 0 && certificate->g == current->g;
    if (!removed && (member.certificate == held || was_recovered))
        return FC_DECISION_STATUS_IN_FORCE;
    return FC_DECISION_STATUS_SUPERSEDED;
}

static enum fc_err classify_certificate(struct fc_classifier *classifier,
                                        const struct fc_held *held, struct fc_decision *out)
{
    const struct fc_certificate *certificate = &held->certificate;
    struct history history = {};
    enum fc_err err = set_participant(classifier, &certificate->participant, out);
    out->name = certificate->name;
    out->status = certificate_status(classifier->ledger, held);
    if (certificate->r > 0) {
        out->kind = FC_DECISION_KIND_RECOVERY;
    } else if (certificate->g == 1) {
        out->kind = FC_DECISION_KIND_ADMISSION;
    } else if (err == FC_OK) {
        err = find_history(classifier, &certificate->participant, &history);
        out->kind = later_certificate_kind(classifier->ledger, held, history);
        find_changes(classifier->ledger, held, history, out);
    }
    return err;
}

static bool ends_with(struct fc_span text, const char *end)
{
    const size_t len = strlen(end);
    return text.len >= len && memcmp(text.data + text.len - len, end, len) == 0;
}

/* Strips trailing spaces and non-breaking spaces (two bytes each), with which `revoke --remove` may
 * pad a reason. */
static struct fc_span without_padding(struct fc_span text)
{
    while (ends_with(text, " ") || ends_with(text, "\u00a0"))
        text.len -= ends_with(text, " ") ? 1 : 2;
    return text;
}

static enum fc_err classify_revocation(struct fc_classifier *classifier, const struct fc_held *held,
                                       struct fc_decision *out)
{
    const struct fc_revocation *revocation = &held->revocation;
    struct fc_participant member;
    out->kind =
        revocation->mode == FC_REVOKE_REMOVE ? FC_DECISION_KIND_REMOVAL : FC_DECISION_KIND_FREEZE;
    out->reason = without_padding(revocation->reason);
    if (fc_ledger_participant(classifier->ledger, &revocation->participant, &member) != FC_OK)
        out->status = FC_DECISION_STATUS_NO_EFFECT;
    else if (member.revocation == held)
        out->status = FC_DECISION_STATUS_IN_FORCE;
    else
        out->status = FC_DECISION_STATUS_SUPERSEDED;
    return set_participant(classifier, &revocation->participant, out);
}

/* -- takedowns and rules ----------------------------------------------------------------------- */

/* Strips the tag that `fedcat review` appends when it takes down a new version of a blocked key:
 * FC_UNDER_BLOCK_START, a number and "]". */
static struct fc_span without_block_tag(struct fc_span reason)
{
    if (!ends_with(reason, "]"))
        return reason;
    struct fc_span rest = fc_span(reason.data, reason.len - 1);
    while (rest.len > 0 && rest.data[rest.len - 1] >= '0' && rest.data[rest.len - 1] <= '9')
        rest.len--;
    if (!ends_with(rest, FC_UNDER_BLOCK_START))
        return reason;
    rest.len -= strlen(FC_UNDER_BLOCK_START);
    return without_padding(rest);
}

/* Whether the record's key is the hash of this section name. */
static bool is_key_of(const struct fc_takedown *takedown, struct fc_span section)
{
    const struct fc_hash key = fc_key_hash(section);
    return fc_hash_eq(&takedown->key, &key);
}

/* Classifies a rule that sets a "section", which is a named part of the federation's settings, such
 * as the rule set or the trusted issuers. Such a rule is encoded as a takedown (see
 * classify_takedown), with the federation's id in place of a participant, and the hash of the
 * section's name as its key. Nodes go by that hash, whatever name the rule's tag gives. */
static enum fc_decision_kind section_kind(const struct fc_takedown *takedown)
{
    bool on;
    if (!fc_hash_eq(&takedown->participant, &takedown->federation))
        return FC_DECISION_KIND_UNKNOWN_RULE;
    if (fc_privacy_rule_is(takedown, &on))
        return on ? FC_DECISION_KIND_PRIVATE : FC_DECISION_KIND_PUBLIC;
    if (is_key_of(takedown, fc_span_str(FC_RULESET_SECTION)))
        return FC_DECISION_KIND_RULE_SET;
    if (is_key_of(takedown, fc_span_str(FC_ISSUERS_SECTION)))
        return FC_DECISION_KIND_ISSUERS;
    return FC_DECISION_KIND_SECTION;
}

/* Returns the status of a rule that counts under the charter. */
static enum fc_decision_status rule_status(const struct fc_ledger *ledger,
                                           const struct fc_held *held)
{
    if (fc_ledger_is_suspended(ledger, &held->record.hash))
        return FC_DECISION_STATUS_DISPUTED;
    /* The ruling is the rule that wins among all those for the same participant and key. */
    const struct fc_ruling ruling =
        fc_ledger_ruling(ledger, &held->takedown.participant, &held->takedown.key);
    return ruling.held == held ? FC_DECISION_STATUS_IN_FORCE : FC_DECISION_STATUS_SUPERSEDED;
}

/* Takedown records also carry the governors' rules: a rule is a takedown whose reason ends in a tag
 * such as "[rule 3: block this key]" (protocol.md, 11.10). fc_rule_shown parses the tag. */
static enum fc_err classify_takedown(struct fc_classifier *classifier, const struct fc_held *held,
                                     struct fc_decision *out)
{
    const struct fc_ledger *ledger = classifier->ledger;
    const struct fc_takedown *takedown = &held->takedown;
    struct fc_rule rule;
    const bool is_rule = fc_rule_shown(takedown, &rule);
    out->reason = without_block_tag(rule.reason);
    if (!is_rule) {
        /* Only a dispute can keep a takedown that counts from covering its content. */
        const bool covers = fc_ledger_takedown(ledger, &takedown->participant, &takedown->key,
                                               &takedown->commitment) != nullptr;
        out->kind = FC_DECISION_KIND_TAKEDOWN;
        out->status = covers ? FC_DECISION_STATUS_IN_FORCE : FC_DECISION_STATUS_DISPUTED;
    } else if (rule.kind == FC_RULE_BLOCK || rule.kind == FC_RULE_LIFT) {
        out->kind = rule.kind == FC_RULE_BLOCK ? FC_DECISION_KIND_BLOCK : FC_DECISION_KIND_LIFT;
        out->status = rule_status(ledger, held);
    } else {
        out->kind =
            rule.kind == FC_RULE_SECTION ? section_kind(takedown) : FC_DECISION_KIND_UNKNOWN_RULE;
        out->status = out->kind == FC_DECISION_KIND_UNKNOWN_RULE ? FC_DECISION_STATUS_NO_EFFECT
                                                                 : rule_status(ledger, held);
        if (out->kind == FC_DECISION_KIND_SECTION && is_key_of(takedown, rule.section))
            out->name = rule.section;
    }

    /* A rule for the whole federation concerns no participant or entry. */
    if (fc_hash_eq(&takedown->participant, &takedown->federation))
        return FC_OK;
    out->key_hash = takedown->key;
    return set_participant(classifier, &takedown->participant, out);
}

/* Corrects the status of a privacy rule: "private on" may keep a federation private even if the
 * record does not count (protocol.md, 11.12). */
static void apply_privacy(const struct fc_classifier *classifier, const struct fc_held *held,
                          struct fc_decision *out)
{
    const struct fc_privacy_rule privacy =
        fc_privacy_rule(classifier->ledger, &held->takedown.federation, &classifier->privacy);
    if (!privacy.on)
        return;
    /* The federation is private. The latest "private on" rule is therefore the one in force, and no
     * "private off" rule is. */
    if (fc_hash_eq(&privacy.last.record, &held->record.hash))
        out->status = FC_DECISION_STATUS_IN_FORCE;
    else if (out->kind == FC_DECISION_KIND_PUBLIC && out->status == FC_DECISION_STATUS_IN_FORCE)
        out->status = FC_DECISION_STATUS_SUPERSEDED;
}

/* -- all kinds --------------------------------------------------------------------------------- */

/* Classifies a certificate, revocation or takedown. Its status is first determined as if the record
 * counted, and then overridden if it does not. */
static enum fc_err classify_governed(struct fc_classifier *classifier, const struct fc_held *held,
                                     struct fc_decision *out)
{
    const struct fc_ledger *ledger = classifier->ledger;
    const struct fc_held *charter = find_charter(ledger, charter_of(held));
    enum fc_err err;
    if (held->record.type == FC_RECORD_CERTIFICATE)
        err = classify_certificate(classifier, held, out);
    else if (held->record.type == FC_RECORD_REVOCATION)
        err = classify_revocation(classifier, held, out);
    else
        err = classify_takedown(classifier, held, out);

    if (!fc_ledger_in_force(ledger, &held->record.hash))
        out->status = uncounted_status(ledger, charter);
    if (out->kind == FC_DECISION_KIND_PRIVATE || out->kind == FC_DECISION_KIND_PUBLIC)
        apply_privacy(classifier, held, out);
    /* Governors' signatures on a recovery have no effect. */
    if (charter && out->kind != FC_DECISION_KIND_RECOVERY)
        add_signers(&held->record, &charter->charter, nullptr, out);
    return err;
}

/* Evidence holds two contradictory records of the same type, so the first tells the kind and the
 * participant. */
static enum fc_err classify_evidence(struct fc_classifier *classifier,
                                     const struct fc_evidence *evidence, struct fc_decision *out)
{
    struct fc_record first;
    struct fc_head head;
    struct fc_certificate recovery;
    enum fc_err err = fc_record_parse(evidence->first, &first);
    if (err != FC_OK)
        return err;
    if (first.type == FC_RECORD_HEAD) {
        out->kind = FC_DECISION_KIND_CONFLICTING_VERSIONS;
        err = fc_head_parse(&first, &head);
        if (err != FC_OK)
            return err;
        return set_participant(classifier, &head.participant, out);
    }
    if (first.type == FC_RECORD_CERTIFICATE) {
        out->kind = FC_DECISION_KIND_CONFLICTING_RECOVERIES;
        err = fc_certificate_parse(&first, &recovery);
        if (err != FC_OK)
            return err;
        return set_participant(classifier, &recovery.participant, out);
    }
    out->kind = FC_DECISION_KIND_CONFLICTING_CHARTERS;
    return FC_OK;
}

enum fc_err fc_decision_classify(struct fc_classifier *classifier, const struct fc_held *held,
                                 struct fc_decision *out)
{
    *out = (struct fc_decision){.status = FC_DECISION_STATUS_NONE};
    if (held->record.type == FC_RECORD_CHARTER) {
        classify_charter(classifier->ledger, held, out);
        return FC_OK;
    }
    if (held->record.type == FC_RECORD_EVIDENCE)
        return classify_evidence(classifier, &held->evidence, out);
    if (!fc_record_is_governed(held->record.type))
        return FC_E_ARG;
    return classify_governed(classifier, held, out);
}

void fc_decision_apply_lift(const struct fc_ledger *ledger, const struct fc_held *held,
                            struct fc_span key, struct fc_decision *decision)
{
    if (decision->kind == FC_DECISION_KIND_TAKEDOWN &&
        decision->status == FC_DECISION_STATUS_IN_FORCE &&
        fc_lifted_block_includes(ledger, &held->takedown, key))
        decision->status = FC_DECISION_STATUS_SUPERSEDED;
}
