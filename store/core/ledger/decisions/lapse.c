/* From priv.h: the roll is the ledger's state. A slot is a stored record, which `counts` if it is
 * in force, and is otherwise idle. A party holds one participant's records, and points to its
 * current `certificate` and `revocation`. The "governed" record types are the decisions.
 *
 * `g` numbers the certificates that governors issue to a participant, and a revocation covers all
 * up to its own `g`. `r` numbers the recoveries, with which the participant itself replaces the
 * feed key. A governors' certificate (the base, r == 0) and its recoveries form a line. */
#include "store/core/ledger/decisions/lapse.h"

#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/decisions/preview.h"
#include "store/core/ledger/priv.h"
#include "store/util/list.h"

static const struct fc_hash *participant_of(const struct fc_held *held)
{
    return held->record.type == FC_RECORD_CERTIFICATE ? &held->certificate.participant
                                                      : &held->governed.participant;
}

static int compare_decisions(const void *a, const void *b)
{
    const struct fc_held *x = *(const struct fc_held *const *)a;
    const struct fc_held *y = *(const struct fc_held *const *)b;
    int order = fc_hash_cmp(participant_of(x), participant_of(y));
    if (order == 0)
        order = (int)x->record.type - (int)y->record.type;
    return order ? order : fc_hash_cmp(&x->record.hash, &y->record.hash);
}

static enum fc_err append(struct fc_decisions *decisions, const struct fc_held *held)
{
    if (!fc_list_room_of(decisions->list, decisions->count))
        return FC_E_NOMEM;
    decisions->list[decisions->count++] = held;
    return FC_OK;
}

static enum fc_err sort_or_clear(struct fc_decisions *decisions, enum fc_err err)
{
    if (err != FC_OK) {
        free(decisions->list);
        *decisions = (struct fc_decisions){};
    } else if (decisions->count > 1) {
        qsort(decisions->list, decisions->count, sizeof *decisions->list, compare_decisions);
    }
    return err;
}

/* Whether a certificate in force is at least as recent as `old`. */
static bool is_certificate_superseded(const struct party *party, const struct fc_certificate *old)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        if (slot->counts && slot->fact->held.certificate.g >= old->g)
            return true;
    }
    return false;
}

/* Whether this is the participant's first certificate, and some nodes may lack it although a later
 * one is in force. A node accepts no certificate of a participant without the first, and never gets
 * that if it was signed under a charter that the node's pin had excluded (gaps.h). */
static bool is_missing_first(const struct roll *roll, const struct party *party,
                             const struct fc_certificate *old)
{
    if (old->r > 0 || !fc_certificate_has_first_keys(old) || !party->certificate)
        return false;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *other = &slot->fact->held.certificate;
        if (other->r > 0)
            continue;
        const struct slot *charter = fc_ledger_held_charter(roll, &other->charter);
        /* Renewals have the first keys too. The one with the lowest g stands for them all. */
        if (fc_certificate_has_first_keys(other) && (charter->chain_at > 0 || other->g < old->g))
            return false;
        /* The first certificate would displace one that does not continue from it. */
        if (slot->counts && other->incarnation <= old->incarnation &&
            !fc_certificate_same_heads(other, old))
            return false;
    }
    return true;
}

/* Whether the participant was readmitted since, or its current revocation is at least as strict as
 * `old`. */
static bool is_revocation_superseded(const struct party *party, const struct fc_revocation *old)
{
    if (party->certificate && party->certificate->fact->held.certificate.g > old->g)
        return true;
    if (!party->revocation)
        return false;
    const struct fc_revocation *current = &party->revocation->fact->held.revocation;
    /* A removal is the strictest revocation. Of two freezes, the one with the lower last valid
     * version is stricter. */
    return current->mode == FC_REVOKE_REMOVE ||
           (old->mode == FC_REVOKE_FREEZE && current->last_valid <= old->last_valid);
}

/* Whether the record is a decision that is out of force, and would have an effect if governors
 * signed it again. */
static bool has_lapsed(const struct fc_ledger *ledger, const struct slot *slot)
{
    const struct fc_held *held = &slot->fact->held;
    /* A decision with an implausibly high number is ignored, because signing it again would use up
     * the participant's numbers. */
    if (slot->counts || !fc_record_is_governed(held->record.type) ||
        fc_ledger_is_far_ahead(ledger, held))
        return false;

    /* Ignore a decision that would change nothing if it were signed now. */
    enum fc_decision_effect effect = fc_ledger_effect(ledger, &held->record);
    if (effect != FC_DECISION_NORMAL && effect != FC_DECISION_READMITS)
        return false;

    /* A certificate or revocation has not lapsed if one in force supersedes it. Nor has a recovery,
     * which governors cannot sign. A takedown needs no further test. */
    const struct party *party = fc_ledger_party(ledger->roll, participant_of(held));
    if (held->record.type == FC_RECORD_CERTIFICATE &&
        is_missing_first(ledger->roll, party, &held->certificate))
        return true;
    if (held->record.type == FC_RECORD_CERTIFICATE)
        return held->certificate.r == 0 && !is_certificate_superseded(party, &held->certificate);
    return held->record.type != FC_RECORD_REVOCATION ||
           !is_revocation_superseded(party, &held->revocation);
}

enum fc_err fc_ledger_lapsed(const struct fc_ledger *ledger, struct fc_decisions *out)
{
    const struct roll *roll = ledger->roll;
    enum fc_err err = FC_OK;
    *out = (struct fc_decisions){};
    /* `waiting` means that the next charter's carry list has not arrived. */
    if (roll->idle_count == 0 || roll->disputed || roll->waiting)
        return FC_OK;
    for (size_t i = 0; i < roll->records.count && err == FC_OK; i++)
        if (has_lapsed(ledger, roll->records.list[i]))
            err = append(out, &roll->records.list[i]->fact->held);
    return sort_or_clear(out, err);
}

enum fc_err fc_ledger_omitted(const struct fc_ledger *ledger, struct fc_span hashes,
                              struct fc_decisions *out)
{
    struct fc_buf needed = {};
    *out = (struct fc_decisions){};
    /* Compute the carry list that this node would write, and report what `hashes` lacks of it. */
    enum fc_err err = fc_ledger_carry_over(ledger, FC_CARRIED_MAX, &needed);
    for (size_t at = 0; at < needed.len && err == FC_OK; at += 32) {
        struct fc_hash hash;
        memcpy(hash.b, needed.data + at, 32);
        const struct fc_held *held = fc_ledger_find(ledger, &hash), *decisive = held;
        /* A recovery stays in force if the certificate that it extends is carried. */
        if (held->record.type == FC_RECORD_CERTIFICATE && held->certificate.r > 0) {
            const struct party *party = fc_ledger_party(ledger->roll, participant_of(held));
            decisive = &fc_party_base(party, &held->certificate)->fact->held;
        }
        if (!fc_carry_contains(hashes, &decisive->record.hash))
            err = append(out, held);
    }
    fc_buf_finish(&needed);
    return sort_or_clear(out, err);
}

const struct fc_held *fc_ledger_charter_of(const struct fc_ledger *ledger,
                                           const struct fc_record *record)
{
    union fc_record_any *body = calloc(1, sizeof *body);
    const struct slot *slot = nullptr;
    if (body && fc_record_is_governed(record->type) && fc_record_read_body(record, body) == FC_OK)
        slot = fc_ledger_held_charter(ledger->roll, record->type == FC_RECORD_CERTIFICATE
                                                        ? &body->certificate.charter
                                                        : &body->governed.charter);
    free(body);
    return slot ? &slot->fact->held : nullptr;
}

/* Gives the certificate the feed key of its latest recovery, or of a newer incarnation in force.
 * Otherwise signing it again would return the feed to a key that was lost. */
static void follow_recoveries(const struct party *party, struct fc_certificate *certificate)
{
    const struct fc_certificate *latest = certificate;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *other = &slot->fact->held.certificate;
        if (!slot->conflicted && other->r > latest->r &&
            fc_certificate_same_line(other, certificate))
            latest = other;
    }

    if (party->certificate &&
        party->certificate->fact->held.certificate.incarnation >= latest->incarnation)
        latest = &party->certificate->fact->held.certificate;

    /* A certificate with g == 1 must name the participant's first keys. If the assignments below
     * change it, it must therefore become number 2. */
    if (certificate->g == 1 && !fc_certificate_same_heads(latest, certificate))
        certificate->g = 2;
    certificate->feed_key = latest->feed_key;
    certificate->incarnation = latest->incarnation;
    certificate->floor = latest->floor;
}

/* Makes a revocation of certificate 1 cover certificate 2 as well, if certificate 1 has a lapsed
 * recovery. follow_recoveries reissues such a certificate as number 2, which would otherwise escape
 * the revocation. */
static void cover_reissued(const struct party *party, struct fc_revocation *revocation)
{
    for (size_t i = 0; i < party->certificates.count && revocation->g == 1; i++) {
        const struct slot *slot = party->certificates.list[i];
        if (!slot->counts && slot->fact->held.certificate.g == 1 &&
            slot->fact->held.certificate.r > 0)
            revocation->g = 2;
    }
}

/* Moves the decision in `body` to `charter`, and appends its encoding. Refuses a recovery, which is
 * not for governors to sign. */
static enum fc_err write_body(const struct roll *roll, enum fc_record_type type,
                              const struct fc_hash *charter, union fc_record_any *body,
                              struct fc_buf *out)
{
    if (type == FC_RECORD_CERTIFICATE) {
        const struct party *party = fc_ledger_party(roll, &body->certificate.participant);
        if (body->certificate.r > 0)
            return FC_E_ARG;
        if (party && is_missing_first(roll, party, &body->certificate))
            body->certificate.g = 1; /* so that the certificate in force stays so */
        else if (party)
            follow_recoveries(party, &body->certificate);
        body->certificate.charter = *charter;
        return fc_certificate_body(&body->certificate, out);
    }
    if (type == FC_RECORD_TAKEDOWN) {
        body->takedown.charter = *charter;
        return fc_takedown_body(&body->takedown, out);
    }
    const struct party *party = fc_ledger_party(roll, &body->revocation.participant);
    if (party)
        cover_reissued(party, &body->revocation);
    body->revocation.charter = *charter;
    return fc_revocation_body(&body->revocation, out);
}

enum fc_err fc_ledger_reissue(const struct fc_ledger *ledger, const struct fc_record *record,
                              struct fc_buf *out)
{
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    if (!charter || !fc_record_is_governed(record->type))
        return FC_E_ARG;

    union fc_record_any *body = calloc(1, sizeof *body);
    struct fc_buf bytes = {};
    enum fc_err err = body ? fc_record_read_body(record, body) : FC_E_NOMEM;
    if (err == FC_OK)
        err = write_body(ledger->roll, record->type, &charter->record.hash, body, &bytes);
    if (err == FC_OK)
        err = fc_record_write(record->type, fc_buf_span(&bytes), nullptr, 0, out);
    fc_buf_finish(&bytes);
    free(body);
    return err;
}

const struct fc_held *fc_ledger_successor(const struct fc_ledger *ledger,
                                          const struct fc_hash *previous)
{
    const struct fc_held *found = nullptr;
    for (size_t i = 0; i < ledger->roll->charters.count; i++) {
        const struct fc_held *held = &ledger->roll->charters.list[i]->fact->held;
        if (held->charter.version > 1 && fc_hash_eq(&held->charter.previous, previous) &&
            (!found || fc_hash_cmp(&held->record.hash, &found->record.hash) < 0))
            found = held;
    }
    return found;
}
