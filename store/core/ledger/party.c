/* Participants: which certificate stands, and what revokes it. */
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/core/ledger/traits.h"
#include "store/util/sorted.h"

/* -- certificates ------------------------------------------------------------------------------ */

bool fc_certificate_has_first_keys(const struct fc_certificate *certificate)
{
    struct fc_hash id = fc_participant_id(&certificate->feed_key, &certificate->recovery_key);
    return fc_hash_eq(&id, &certificate->participant);
}

/* Governors' certificates are never displaced, so the one that is found stays. */
static void find_first(struct party *party)
{
    for (size_t i = 0; !party->first && i < party->certificates.count; i++) {
        const struct fc_held *held = &party->certificates.list[i]->fact->held;
        if (held->certificate.r == 0 && fc_certificate_has_first_keys(&held->certificate))
            party->first = &held->certificate;
    }
}

static bool endpoints_eq(const struct fc_certificate *a, const struct fc_certificate *b)
{
    if (a->endpoint_count != b->endpoint_count)
        return false;
    for (uint32_t i = 0; i < a->endpoint_count; i++)
        if (!fc_span_eq(a->endpoints[i], b->endpoints[i]))
            return false;
    return true;
}

/* A recovery certificate may change r, the feed key, the incarnation (by one for each r) and the
 * floor. */
bool fc_certificate_same_line(const struct fc_certificate *a, const struct fc_certificate *b)
{
    return fc_hash_eq(&a->participant, &b->participant) && a->g == b->g &&
           fc_hash_eq(&a->charter, &b->charter) && fc_span_eq(a->name, b->name) &&
           fc_span_eq(a->country, b->country) && fc_span_eq(a->url, b->url) &&
           fc_key_eq(&a->recovery_key, &b->recovery_key) && a->quota_entries == b->quota_entries &&
           a->quota_bytes == b->quota_bytes && a->quota_ops == b->quota_ops &&
           a->quota_nodes == b->quota_nodes && a->heartbeat_ms == b->heartbeat_ms &&
           fc_key_eq(&a->node_key, &b->node_key) && endpoints_eq(a, b) &&
           a->not_before_ms == b->not_before_ms && a->not_after_ms == b->not_after_ms &&
           a->incarnation + b->r == b->incarnation + a->r;
}

bool fc_certificate_same_heads(const struct fc_certificate *a, const struct fc_certificate *b)
{
    return a->incarnation == b->incarnation && a->floor == b->floor &&
           fc_key_eq(&a->feed_key, &b->feed_key);
}

static int compare_certificates(const struct slot *a, const struct slot *b)
{
    const struct fc_certificate *x = &a->fact->held.certificate, *y = &b->fact->held.certificate;
    if (x->g != y->g)
        return x->g < y->g ? -1 : 1;
    if (x->r != y->r)
        return x->r < y->r ? -1 : 1;
    return fc_hash_cmp(&a->fact->held.record.hash, &b->fact->held.record.hash);
}

size_t fc_party_certificate_place(const struct party *party, const struct slot *slot)
{
    size_t at = party->certificates.count;
    while (at > 0 && compare_certificates(party->certificates.list[at - 1], slot) > 0)
        at--;
    return at;
}

static bool extends(const struct fc_certificate *recovery, const struct slot *base)
{
    return base->fact->held.certificate.r == 0 &&
           fc_certificate_same_line(recovery, &base->fact->held.certificate);
}

struct slot *fc_party_base(const struct party *party, const struct fc_certificate *recovery)
{
    for (size_t i = 0; party && i < party->certificates.count; i++)
        if (extends(recovery, party->certificates.list[i]))
            return party->certificates.list[i];
    return NULL;
}

bool fc_party_base_counts(const struct party *party, const struct fc_certificate *recovery)
{
    for (size_t i = 0; i < party->certificates.count; i++)
        if (party->certificates.list[i]->counts && extends(recovery, party->certificates.list[i]))
            return true;
    return false;
}

/* Deciding on a participant takes time that grows with the square of its certificates. */
static enum fc_err check_idle_certificate(const struct roll *roll, const struct party *party)
{
    size_t idle = 0;
    for (size_t i = 0; i < party->certificates.count; i++)
        idle += !party->certificates.list[i]->counts;
    return idle < LEDGER_IDLE_CERTIFICATES_MAX ? fc_roll_check_idle(roll, false) : FC_E_AGAIN;
}

static bool alike(const struct fc_certificate *a, const struct fc_certificate *b)
{
    return a->r == b->r && fc_certificate_same_line(a, b);
}

bool fc_party_is_owners_recovery(const struct party *party,
                                 const struct fc_certificate *certificate)
{
    return party && party->first && certificate->r > 0 &&
           fc_key_eq(&certificate->recovery_key, &party->first->recovery_key);
}

/* Whether governors have certified the feed key that this recovery of the owner chose, in a
 * federation where a pin may have kept the recovery's base out (gaps.h). It is then held without
 * that base: it never counts, but shows that the key is not imposed. */
static bool governors_followed(const struct roll *roll, const struct party *party,
                               const struct fc_certificate *recovery)
{
    if (roll->disputes.count == 0 || !fc_party_is_owners_recovery(party, recovery))
        return false;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct fc_certificate *other = &party->certificates.list[i]->fact->held.certificate;
        if (other->r == 0 && fc_certificate_same_heads(other, recovery))
            return true;
    }
    return false;
}

static enum fc_err check_recovery(const struct roll *roll, const struct party *party,
                                  const struct slot *slot, struct slot **displaced)
{
    const struct fc_certificate *certificate = &slot->fact->held.certificate;
    struct slot *highest = NULL;
    size_t same = 0;
    if (certificate->r > LEDGER_RECOVERIES_MAX)
        return FC_E_BOUND;
    if (!fc_ledger_verify(roll, &slot->fact->held.record, &certificate->recovery_key))
        return FC_E_SIGNATURE;
    if (!fc_party_base(party, certificate) && !governors_followed(roll, party, certificate))
        return FC_E_UNKNOWN;
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *other = party->certificates.list[i];
        if (!alike(certificate, &other->fact->held.certificate))
            continue;
        same++;
        if (!highest ||
            fc_hash_cmp(&highest->fact->held.record.hash, &other->fact->held.record.hash) < 0)
            highest = other;
    }
    /* Two are enough to freeze the feed: the lowest, so that all keep the same ones. */
    if (same < 2)
        return fc_party_base_counts(party, certificate) ? FC_OK
                                                        : check_idle_certificate(roll, party);
    *displaced = highest;
    return fc_hash_cmp(&slot->fact->held.record.hash, &highest->fact->held.record.hash) < 0
               ? FC_OK
               : FC_E_STALE;
}

struct slot *fc_party_double(struct party *party, struct slot *recovery)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *other = party->certificates.list[i];
        if (other != recovery &&
            alike(&recovery->fact->held.certificate, &other->fact->held.certificate)) {
            recovery->doubled = other->doubled = true;
            return other;
        }
    }
    return NULL;
}

enum fc_err fc_ledger_add_governed(const struct roll *roll, const struct slot *slot,
                                   const struct fc_hash *charter)
{
    const struct slot *under = fc_ledger_held_charter(roll, charter);
    if (!under)
        return FC_E_UNKNOWN;
    if (fc_ledger_signatures(roll, &slot->fact->held.record, &under->fact->held.charter) <
        under->fact->held.charter.admit)
        return FC_E_QUORUM;
    return fc_roll_check_idle(roll,
                              fc_ledger_counts(roll, charter, &slot->fact->held.record.hash));
}

enum fc_err fc_ledger_add_certificate(const struct roll *roll, const struct slot *slot,
                                      struct slot **displaced)
{
    const struct fc_certificate *certificate = &slot->fact->held.certificate;
    const struct party *party = fc_ledger_party(roll, &certificate->participant);
    if (certificate->r > 0)
        return check_recovery(roll, party, slot, displaced);
    enum fc_err err = fc_ledger_add_governed(roll, slot, &certificate->charter);
    if (err != FC_OK)
        return err;
    if (!party || !party->first)
        return fc_certificate_has_first_keys(certificate) ? FC_OK : FC_E_UNKNOWN;
    return fc_ledger_counts(roll, &certificate->charter, &slot->fact->held.record.hash)
               ? FC_OK
               : check_idle_certificate(roll, party);
}

/* -- what counts ------------------------------------------------------------------------------- */

/* Recoveries come after what they extend. */
static void count_certificates(struct roll *roll, struct party *party)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        fc_ledger_count(roll, slot,
                        certificate->r == 0 ? fc_ledger_counts(roll, &certificate->charter,
                                                               &slot->fact->held.record.hash)
                                            : fc_party_base_counts(party, certificate));
    }
}

void fc_governed_count(struct roll *roll, struct slot *slot)
{
    const struct fc_hash *charter = &slot->fact->held.governed.charter;
    fc_ledger_count(roll, slot, fc_ledger_counts(roll, charter, &slot->fact->held.record.hash));
}

/* The lowest r at which two recoveries of one line contradict each other. */
static uint64_t line_conflict(const struct party *party, const struct fc_certificate *line)
{
    uint64_t lowest = UINT64_MAX;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        if (slot->doubled && certificate->r < lowest && fc_certificate_same_line(certificate, line))
            lowest = certificate->r;
    }
    for (size_t i = 0; i < party->evidence.count; i++) {
        const struct about *about = party->evidence.list[i]->fact->about;
        if (about->type == FC_RECORD_CERTIFICATE && about->certificate.r < lowest &&
            fc_certificate_same_line(&about->certificate, line))
            lowest = about->certificate.r;
    }
    return lowest;
}

static void mark_conflicts(struct party *party)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        slot->conflicted =
            certificate->r > 0 && certificate->r >= line_conflict(party, certificate);
    }
}

/* Whether the key signs for that incarnation: keys that a retired quorum or a recovery in conflict
 * brought in do not. */
static bool speaks(const struct party *party, uint16_t incarnation, const struct fc_key *key)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        if (slot->fact->held.certificate.incarnation == incarnation && !slot->conflicted &&
            (slot->counts || party->unsettled) &&
            fc_key_eq(&slot->fact->held.certificate.feed_key, key))
            return true;
    }
    return false;
}

/* Evidence against heads counts while who signed them does, by the certificates the heads name or
 * by later ones that go on with the same key. */
bool fc_party_evidence_counts(const struct roll *roll, const struct party *party,
                              const struct about *about)
{
    if (about->type == FC_RECORD_CERTIFICATE)
        return fc_party_base_counts(party, &about->certificate);
    for (int k = 0; k < 2; k++) {
        const struct slot *named = fc_ledger_slot(roll, &about->certificates[k]);
        if (!named || !speaks(party, about->incarnation, &named->fact->held.certificate.feed_key))
            return false;
    }
    return true;
}

static void count_evidence(struct roll *roll, struct party *party)
{
    for (size_t i = 0; i < party->evidence.count; i++) {
        struct slot *slot = party->evidence.list[i];
        fc_ledger_count(roll, slot, fc_party_evidence_counts(roll, party, slot->fact->about));
    }
}

bool fc_party_lined(const struct party *party, const struct fc_certificate *certificate)
{
    for (size_t i = 0; i < party->certificates.count; i++)
        if (party->certificates.list[i]->lined &&
            fc_certificate_same_heads(&party->certificates.list[i]->fact->held.certificate,
                                      certificate))
            return true;
    return false;
}

bool fc_party_contested(const struct party *party, uint16_t incarnation)
{
    for (size_t i = 0; i < party->evidence.count; i++) {
        const struct slot *slot = party->evidence.list[i];
        if (slot->counts && slot->fact->about->type == FC_RECORD_HEAD &&
            slot->fact->about->incarnation == incarnation)
            return true;
    }
    return false;
}

/* -- what stands ------------------------------------------------------------------------------- */

static bool in_chain(const struct roll *roll, const struct fc_hash *charter)
{
    const struct slot *slot = fc_ledger_held_charter(roll, charter);
    return slot && slot->chain_at > 0;
}

/* The last recovery on top of it, below two that contradict each other. */
static struct slot *recovered(const struct party *party, struct slot *base)
{
    struct slot *standing = base;
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *slot = party->certificates.list[i];
        if (!slot->conflicted &&
            slot->fact->held.certificate.r > standing->fact->held.certificate.r &&
            extends(&slot->fact->held.certificate, base))
            standing = slot;
    }
    return standing;
}

/* An incarnation never falls, and within one neither key nor floor changes. */
static bool continues(const struct slot *next, const struct slot *last)
{
    const struct fc_certificate *a = &next->fact->held.certificate;
    const struct fc_certificate *b = &last->fact->held.certificate;
    return a->incarnation > b->incarnation || fc_certificate_same_heads(a, b);
}

/* Of governors' certificates that count, by ascending g, those that continue the one before, each
 * with its recoveries: a renewal by governors who had not heard of a recovery does not give the
 * feed back to the key that was lost. Of one g the lower hash. The last of them stands. */
static struct slot *standing_base(const struct party *party)
{
    struct slot *best = NULL, *best_last = NULL;
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *slot = party->certificates.list[i];
        slot->lined = false;
        if (!slot->counts || slot->fact->held.certificate.r != 0 ||
            (best && slot->fact->held.certificate.g == best->fact->held.certificate.g))
            continue;
        struct slot *last = recovered(party, slot);
        if (best && !continues(last, best_last))
            continue;
        slot->lined = true;
        best = slot;
        best_last = last;
    }
    return best;
}

static void line_recoveries(const struct party *party)
{
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *slot = party->certificates.list[i];
        for (size_t j = 0; j < i && slot->fact->held.certificate.r > 0 && !slot->conflicted; j++) {
            const struct slot *base = party->certificates.list[j];
            if (base->lined && extends(&slot->fact->held.certificate, base))
                slot->lined = true;
        }
    }
}

/* Of those under rival charters: the highest g, of equals the lower hash. */
static struct slot *disputed_base(const struct roll *roll, const struct party *party)
{
    struct slot *best = NULL;
    for (size_t i = 0; i < party->certificates.count; i++) {
        struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        if (certificate->r == 0 && !in_chain(roll, &certificate->charter) &&
            (!best || certificate->g > best->fact->held.certificate.g))
            best = slot;
    }
    return best;
}

/* A removal before a freeze; of equals the one with the lower last valid version, then the one with
 * the lower hash. */
static bool revokes_more(const struct slot *a, const struct slot *b)
{
    const struct fc_revocation *x = &a->fact->held.revocation, *y = &b->fact->held.revocation;
    if (x->mode != y->mode)
        return x->mode == FC_REVOKE_REMOVE;
    if (x->last_valid != y->last_valid)
        return x->last_valid < y->last_valid;
    return fc_hash_cmp(&a->fact->held.record.hash, &b->fact->held.record.hash) < 0;
}

static struct slot *standing_revocation(const struct party *party, uint64_t g)
{
    struct slot *best = NULL;
    for (size_t i = 0; i < party->revocations.count; i++) {
        struct slot *slot = party->revocations.list[i];
        if (slot->counts && slot->fact->held.revocation.g >= g &&
            (!best || revokes_more(slot, best)))
            best = slot;
    }
    return best;
}

static size_t certified_place(const struct roll *roll, const struct fc_hash *id)
{
    return fc_lower_bound(i, roll->certified_count, fc_hash_cmp(&roll->certified[i]->id, id) < 0);
}

static void list_certified(struct roll *roll, struct party *party)
{
    size_t at = certified_place(roll, &party->id);
    bool listed = at < roll->certified_count && roll->certified[at] == party;
    struct party **place = roll->certified + at;
    if (party->certificate && !listed) {
        memmove(place + 1, place, (roll->certified_count - at) * sizeof *place);
        *place = party;
        roll->certified_count++;
    } else if (!party->certificate && listed) {
        roll->certified_count--;
        memmove(place, place + 1, (roll->certified_count - at) * sizeof *place);
    }
}

enum fc_err fc_party_decide(struct roll *roll, struct party *party)
{
    find_first(party);
    count_certificates(roll, party);
    for (size_t i = 0; i < party->revocations.count; i++)
        fc_governed_count(roll, party->revocations.list[i]);
    mark_conflicts(party);
    struct slot *base = standing_base(party);
    line_recoveries(party);
    /* What was signed under one of two rivals goes on being shown, and says that it is unsettled.
     * What a rotation did not carry over is gone. */
    party->unsettled = !base && roll->disputed;
    if (party->unsettled)
        base = disputed_base(roll, party);
    party->unsettled = party->unsettled && base;
    count_evidence(roll, party);
    party->recovery_frozen =
        base && line_conflict(party, &base->fact->held.certificate) != UINT64_MAX;
    party->certificate = base ? recovered(party, base) : NULL;
    party->revocation = base ? standing_revocation(party, base->fact->held.certificate.g) : NULL;
    party->has_foreign_keys = fc_party_has_foreign_keys(party);
    list_certified(roll, party);
    enum fc_err err = fc_party_update_traits(roll, party);
    err = err == FC_OK ? fc_party_list_keys(roll, party) : err;
    return err == FC_OK ? fc_party_claim(roll, party) : err;
}

/* -- what others ask --------------------------------------------------------------------------- */

static void describe(const struct party *party, struct fc_participant *out)
{
    *out = (struct fc_participant){
        .id = party->id,
        .certificate = &party->certificate->fact->held,
        .revocation = party->revocation ? &party->revocation->fact->held : NULL,
        .recovery_frozen = party->recovery_frozen,
        .contested =
            fc_party_contested(party, party->certificate->fact->held.certificate.incarnation),
        .unsettled = party->unsettled};
}

enum fc_err fc_ledger_participant(const struct fc_ledger *ledger, const struct fc_hash *id,
                                  struct fc_participant *out)
{
    const struct roll *roll = ledger->roll;
    const struct party *party = fc_ledger_party(roll, id);
    if (!party || !party->certificate)
        return FC_E_MISSING;
    describe(party, out);
    return FC_OK;
}

size_t fc_ledger_participant_count(const struct fc_ledger *ledger)
{
    const struct roll *roll = ledger->roll;
    return roll->certified_count;
}

void fc_ledger_participant_at(const struct fc_ledger *ledger, size_t index,
                              struct fc_participant *out)
{
    const struct roll *roll = ledger->roll;
    describe(roll->certified[index], out);
}

bool fc_ledger_next_with_trait(const struct fc_ledger *ledger, enum fc_trait trait, size_t *cursor,
                               struct fc_participant *out)
{
    const struct roll *roll = ledger->roll;
    while (*cursor < roll->trait_count) {
        const struct party_traits *listed = &roll->traits[(*cursor)++];
        if ((listed->traits & trait) && fc_ledger_participant(ledger, &listed->id, out) == FC_OK)
            return true;
    }
    return false;
}
