/* Carry-over: selects the decisions (certificates, revocations and takedowns) that the next charter
 * keeps in force. Normally these are all that are in force now (`counts`). If they exceed the
 * limit, the oldest of those that make no difference any more are left out.
 *
 * The roll is the ledger's state, a slot is a stored record, and a party holds one participant's
 * records. `g` numbers the certificates that governors issue to a participant. One with r > 0 is a
 * recovery, with which the participant replaced the feed key of such a certificate; the two are
 * then of the same "line". */
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/priv.h"

/* Whether a renewal has made the certificate in `slot` redundant. A renewal is a later certificate
 * from the governors with the same feed key, incarnation and floor (the "same heads"), and the same
 * recovery key. Both certificates must be `lined`, which means that they are in the succession that
 * leads to the current certificate. */
static bool is_renewed(const struct party *party, const struct slot *slot)
{
    const struct fc_certificate *old = &slot->fact->held.certificate;
    bool renewed = false;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *other = party->certificates.list[i];
        const struct fc_certificate *next = &other->fact->held.certificate;
        /* A recovery depends on the old certificate, which must therefore be kept. */
        if (next->r > 0 && fc_certificate_same_line(next, old))
            return false;
        renewed = renewed || (next->r == 0 && next->g > old->g && other->lined &&
                              fc_certificate_same_heads(next, old) &&
                              fc_key_eq(&next->recovery_key, &old->recovery_key));
    }
    return renewed && slot->lined;
}

/* Whether the record can be left out without effect. A recovery always can: it is in force whenever
 * the certificate that it extends is. */
static bool is_droppable(const struct roll *roll, const struct slot *slot)
{
    const struct fc_held *held = &slot->fact->held;
    if (held->record.type == FC_RECORD_CERTIFICATE)
        return held->certificate.r > 0 ||
               is_renewed(fc_ledger_party(roll, &held->certificate.participant), slot);
    /* A revocation is obsolete once a later certificate has readmitted the participant. A takedown
     * is always needed. */
    const struct party *party = fc_ledger_party(roll, &held->governed.participant);
    return held->record.type == FC_RECORD_REVOCATION && party->certificate &&
           held->revocation.g < party->certificate->fact->held.certificate.g;
}

/* Returns the version of the charter that a decision in force was signed under, which equals that
 * charter's position in the chain. */
static size_t charter_version_of(const struct roll *roll, const struct fc_held *held)
{
    const struct fc_hash *charter = held->record.type == FC_RECORD_CERTIFICATE
                                        ? &held->certificate.charter
                                        : &held->governed.charter;
    return fc_ledger_held_charter(roll, charter)->chain_at;
}

struct carried {
    struct fc_hash hash;
    /* The version of the charter that it was signed under, or 0 if it must be carried over. */
    size_t droppable_since;
};

static int compare_by_age(const void *a, const void *b)
{
    const struct carried *x = a, *y = b;
    if (x->droppable_since != y->droppable_since)
        return x->droppable_since < y->droppable_since ? -1 : 1;
    return fc_hash_cmp(&x->hash, &y->hash);
}

static int compare_by_hash(const void *a, const void *b)
{
    return fc_hash_cmp(&((const struct carried *)a)->hash, &((const struct carried *)b)->hash);
}

/* Fills `list` with all decisions in force, and returns their number. */
static size_t list_carried(const struct roll *roll, struct carried *list)
{
    size_t count = 0;
    for (size_t i = 0; i < roll->records.count; i++) {
        const struct slot *slot = roll->records.list[i];
        const struct fc_held *held = &slot->fact->held;
        if (slot->counts && fc_record_is_governed(held->record.type))
            list[count++] = (struct carried){
                held->record.hash, is_droppable(roll, slot) ? charter_version_of(roll, held) : 0};
    }
    return count;
}

/* Appends the hashes of the decisions to carry over, in ascending order. Returns FC_E_BOUND if more
 * than `most` of them are indispensable. */
enum fc_err fc_ledger_carry_over(const struct fc_ledger *ledger, size_t most, struct fc_buf *hashes)
{
    const struct roll *roll = ledger->roll;
    struct carried *list = calloc(roll->records.count + 1, sizeof *list);
    if (!list)
        return FC_E_NOMEM;

    size_t count = list_carried(roll, list), required = 0;
    if (count > most) {
        /* Required records sort first. Drop the oldest of those that follow them. */
        qsort(list, count, sizeof *list, compare_by_age);
        while (required < count && list[required].droppable_since == 0)
            required++;
        const size_t droppable = count - required, excess = count - most;
        const size_t dropped = excess < droppable ? excess : droppable;
        memmove(list + required, list + required + dropped, (droppable - dropped) * sizeof *list);
        count -= dropped;
    }

    if (count > most) {
        free(list);
        return FC_E_BOUND;
    }
    qsort(list, count, sizeof *list, compare_by_hash);
    for (size_t i = 0; i < count; i++)
        fc_buf_append(hashes, list[i].hash.b, sizeof list->hash.b);
    free(list);
    return fc_buf_check(hashes);
}
