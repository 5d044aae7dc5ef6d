#include "store/core/local/imposed_keys.h"

#include "store/core/ledger/traits.h"
#include "store/core/replica/local_rows.h"
#include "store/core/replica/state.h"

/* A row of table LOCAL: 'I' and the certificate's hash. The value has the time (8 bytes), how many
 * of the owner's recoveries named the key then (4), and what was imposed (1). */
enum { ROW_KIND = 'I', CHOICES_AT = 8, WHAT_AT = 12, ROW_BYTES = 13 };

static struct fc_local_key row_key(const struct fc_held *certificate)
{
    struct fc_local_key key = {.b = {ROW_KIND}, .len = 1 + sizeof(struct fc_hash)};
    memcpy(key.b + 1, certificate->record.hash.b, sizeof(struct fc_hash));
    return key;
}

/* Merges the certificate's stored row into `mark`, which on entry says what the certificate imposes
 * now. The row supplies the mark's date, and keeps the mark alive if the certificate no longer
 * imposes anything. A malformed row is ignored. */
static void apply_row(const struct fc_ledger *ledger, const struct fc_held *held,
                      struct fc_span row, struct fc_imposition *mark)
{
    if (row.len != ROW_BYTES || row.data[WHAT_AT] > FC_IMPOSED_REPLACED_KEY)
        return;
    /* The row is also ignored if the owner has consented to the key since. That takes three things:
     * the certificate imposes nothing now; another of the owner's recoveries has named the key
     * since the row was written; and the keys would not be imposed even if the certificate were in
     * force. */
    if (mark->what == FC_IMPOSED_NOTHING &&
        fc_ledger_owner_choices(ledger, &held->certificate) > fc_get_be32(row.data + CHOICES_AT) &&
        fc_ledger_imposes(ledger, &held->certificate) == FC_IMPOSED_NOTHING)
        return;
    mark->since_ms = fc_get_be64(row.data);
    if (mark->what == FC_IMPOSED_NOTHING)
        mark->what = (enum fc_imposed)row.data[WHAT_AT];
}

enum fc_err fc_imposition_of(struct fc_replica *replica, const struct fc_held *certificate,
                             struct fc_imposition *out)
{
    const struct fc_local_key key = row_key(certificate);
    struct fc_replica_read read;
    struct fc_span row;
    *out = (struct fc_imposition){.what = fc_ledger_imposes_now(replica->ledger, certificate)};
    /* This quick test saves the read for almost every participant. */
    if (!fc_ledger_has_foreign_keys(replica->ledger, &certificate->certificate.participant))
        return FC_OK;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_kv_get(read.txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), &row);
    if (err == FC_OK)
        apply_row(replica->ledger, certificate, row, out);
    fc_replica_read_end(&read);
    if (out->what != FC_IMPOSED_NOTHING)
        out->certificate = certificate;
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_impositions_each(struct fc_replica *replica, const struct fc_hash *participant,
                                fc_imposition_visitor *each, void *ctx)
{
    enum fc_err err = FC_OK;
    if (!fc_ledger_has_foreign_keys(replica->ledger, participant))
        return FC_OK;
    for (size_t i = 0; err == FC_OK; i++) {
        const struct fc_held *held = fc_ledger_certificate_at(replica->ledger, participant, i);
        struct fc_imposition mark;
        if (!held)
            break;
        err = fc_imposition_of(replica, held, &mark);
        if (err == FC_OK && mark.certificate)
            err = each(ctx, &mark);
    }
    return err;
}

struct fc_hash fc_imposition_id(const struct fc_certificate *certificate)
{
    struct fc_hasher hasher;
    uint8_t incarnation[4];
    fc_put_be32(incarnation, certificate->incarnation);
    fc_hasher_init(&hasher, "fedcat.imposed.1");
    fc_hasher_add(&hasher, fc_span(certificate->participant.b, sizeof(struct fc_hash)));
    fc_hasher_add(&hasher, fc_span(certificate->feed_key.b, sizeof(struct fc_key)));
    fc_hasher_add(&hasher, fc_span(certificate->recovery_key.b, sizeof(struct fc_key)));
    fc_hasher_add(&hasher, fc_span(incarnation, sizeof incarnation));
    return fc_hasher_end(&hasher);
}

static bool sets_the_same_keys(const struct fc_held *a, const struct fc_held *b)
{
    const struct fc_hash one = fc_imposition_id(&a->certificate);
    const struct fc_hash other = fc_imposition_id(&b->certificate);
    return fc_hash_eq(&one, &other);
}

/* A visitor that keeps in `ctx` the mark that this node stored last. A mark that is not stored yet
 * (`since_ms` is 0) is the newest. A renewal of the same keys does not replace the mark that is
 * kept. The order of the certificates cannot be trusted, because the governors choose it. */
static enum fc_err keep_latest(void *ctx, const struct fc_imposition *mark)
{
    struct fc_imposition *latest = ctx;
    if (!latest->certificate)
        *latest = *mark;
    if (sets_the_same_keys(latest->certificate, mark->certificate))
        return FC_OK;
    if (mark->since_ms == 0 || (latest->since_ms != 0 && mark->since_ms >= latest->since_ms))
        *latest = *mark;
    return FC_OK;
}

enum fc_err fc_imposition_latest(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_imposition *out)
{
    *out = (struct fc_imposition){};
    return fc_impositions_each(replica, participant, keep_latest, out);
}

enum fc_err fc_impositions_all(struct fc_replica *replica, fc_imposition_visitor *each, void *ctx)
{
    enum fc_err err = FC_OK;
    struct fc_participant member;
    size_t cursor = 0;
    while (err == FC_OK &&
           fc_ledger_next_with_trait(replica->ledger, FC_TRAIT_FOREIGN_KEYS, &cursor, &member))
        err = fc_impositions_each(replica, &member.id, each, ctx);
    return err;
}

/* Ends the iteration with FC_E_AGAIN at the first mark that is not stored yet. */
static enum fc_err stop_at_new(void *ctx, const struct fc_imposition *mark)
{
    (void)ctx;
    return mark->since_ms == 0 ? FC_E_AGAIN : FC_OK;
}

bool fc_impositions_are_new(struct fc_replica *replica)
{
    return fc_impositions_all(replica, stop_at_new, nullptr) == FC_E_AGAIN;
}

struct store_context {
    struct fc_replica *replica;
    uint64_t now_ms;
};

static enum fc_err store_if_new(void *ctx, const struct fc_imposition *mark)
{
    const struct store_context *store_context = ctx;
    struct fc_replica *replica = store_context->replica;
    const struct fc_local_key key = row_key(mark->certificate);
    uint8_t row[ROW_BYTES];
    if (mark->since_ms != 0)
        return FC_OK;
    fc_put_be64(row, store_context->now_ms);
    fc_put_be32(row + CHOICES_AT,
                fc_ledger_owner_choices(replica->ledger, &mark->certificate->certificate));
    row[WHAT_AT] = (uint8_t)mark->what;
    replica->local_changed = true;
    return fc_kv_put(replica->txn, FC_TABLE_LOCAL, fc_span(key.b, key.len),
                     fc_span(row, sizeof row));
}

enum fc_err fc_impositions_remember(struct fc_replica *replica, uint64_t now_ms)
{
    return fc_impositions_all(replica, store_if_new, &(struct store_context){replica, now_ms});
}
