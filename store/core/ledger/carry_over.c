/* Carry-over: selects the records that the next charter keeps in force. */
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/priv.h"

/* A later certificate fully supersedes this one, and no recovery extends it. */
static bool is_renewed(const struct party *party, const struct slot *slot)
{
    const struct fc_certificate *old = &slot->fact->held.certificate;
    bool renewed = false;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *other = party->certificates.list[i];
        const struct fc_certificate *next = &other->fact->held.certificate;
        if (next->r > 0 && fc_certificate_same_line(next, old))
            return false;
        renewed = renewed || (next->r == 0 && next->g > old->g && other->lined &&
                              fc_certificate_same_heads(next, old) &&
                              fc_key_eq(&next->recovery_key, &old->recovery_key));
    }
    return renewed && slot->lined;
}

/* Nothing depends on it. A recovery is counted with the certificate that it extends. */
static bool is_spare(const struct roll *roll, const struct slot *slot)
{
    const struct fc_held *held = &slot->fact->held;
    if (held->record.type == FC_RECORD_CERTIFICATE)
        return held->certificate.r > 0 ||
               is_renewed(fc_ledger_party(roll, &held->certificate.participant), slot);
    const struct party *party = fc_ledger_party(roll, &held->governed.participant);
    return held->record.type == FC_RECORD_REVOCATION && party->certificate &&
           held->revocation.g < party->certificate->fact->held.certificate.g;
}

static size_t signed_under(const struct roll *roll, const struct fc_held *held)
{
    const struct fc_hash *charter = held->record.type == FC_RECORD_CERTIFICATE
                                        ? &held->certificate.charter
                                        : &held->governed.charter;
    return fc_ledger_held_charter(roll, charter)->chain_at;
}

struct carried {
    struct fc_hash hash;
    size_t since; /* the charter version it was signed under; 0: it must be carried over */
};

static int by_age(const void *a, const void *b)
{
    const struct carried *x = a, *y = b;
    if (x->since != y->since)
        return x->since < y->since ? -1 : 1;
    return fc_hash_cmp(&x->hash, &y->hash);
}

static int by_hash(const void *a, const void *b)
{
    return fc_hash_cmp(&((const struct carried *)a)->hash, &((const struct carried *)b)->hash);
}

/* All records in force. */
static size_t list_carried(const struct roll *roll, struct carried *list)
{
    size_t count = 0;
    for (size_t i = 0; i < roll->records.count; i++) {
        const struct slot *slot = roll->records.list[i];
        const struct fc_held *held = &slot->fact->held;
        if (slot->counts && fc_record_is_governed(held->record.type))
            list[count++] = (struct carried){held->record.hash,
                                             is_spare(roll, slot) ? signed_under(roll, held) : 0};
    }
    return count;
}

enum fc_err fc_ledger_carry_over(const struct fc_ledger *ledger, size_t most, struct fc_buf *hashes)
{
    const struct roll *roll = ledger->roll;
    struct carried *list = calloc(roll->records.count + 1, sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    size_t count = list_carried(roll, list), first = 0, kept = 0;
    if (count > most) {
        qsort(list, count, sizeof *list, by_age);
        while (first < count && list[first].since == 0)
            first++;
        size_t spare = count - first, behind = count - most < spare ? count - most : spare;
        memmove(list + first, list + first + behind, (spare - behind) * sizeof *list);
        count -= behind;
    }
    qsort(list, count, sizeof *list, by_hash);
    while (kept < count && count <= most)
        fc_buf_append(hashes, list[kept++].hash.b, sizeof list->hash.b);
    free(list);
    return count > most ? FC_E_BOUND : fc_buf_check(hashes);
}
