/* The forecast has two passes. The first compares the credentials in each changed entry before and
 * after. The second checks the labels of the offers that depend on those entries. */
#include "store/derived/offers/label_forecast.h"

#include "store/derived/offers/attested_scan.h"
#include "store/derived/offers/label.h"
#include "store/util/sorted.h"

/* The key hashes of an offer, and of an entry that no longer carries a label for it. */
struct dropped_label {
    struct fc_hash offer, carrier;
};

/* What the planned changes do, as collected by the first pass. A deleted entry that had credentials
 * is in `edited` as well as in `deleted`. */
struct effects {
    const struct fc_label_forecast *forecast;
    struct fc_buf edited, deleted; /* arrays of key hashes */
    struct fc_buf dropped;         /* an array of struct dropped_label */
    struct fc_buf keys;            /* the key hashes by which the affected offers are found */
    struct fc_buf stored_content;
    struct fc_arena arena;
};

/* -- what each change does --------------------------------------------------------------------- */

/* What labels depend on in one document. Both buffers are sorted arrays of hashes. */
struct summary {
    struct fc_buf digests;  /* the digests of the credentials that a label must list */
    struct fc_buf labelled; /* the hashed ids of the offers that the document's labels list */
    bool complete;          /* the document states nothing outside its credentials */
};

static void sort_hashes(struct fc_buf *hashes)
{
    const size_t size = sizeof(struct fc_hash);
    hashes->len = size * fc_sort_unique(hashes->data, hashes->len / size, size, fc_compare_hashes);
}

static bool has_hash(const struct fc_buf *sorted, const struct fc_hash *hash)
{
    return sorted->len > 0 &&
           bsearch(hash, sorted->data, sorted->len / sizeof *hash, sizeof *hash, fc_compare_hashes);
}

/* Adds a credential to the summary. Status lists are ignored. A label with items adds the offers
 * that it lists, and any other credential adds its digest. */
static enum fc_err add_credential(struct summary *summary,
                                  const struct fc_signed_credential *credential,
                                  struct fc_arena *arena)
{
    struct fc_list_credential list;
    struct fc_label label;
    if (fc_list_credential_read(credential, &list))
        return FC_OK;
    const enum fc_err err = fc_label_read(credential, arena, &label);
    const uint32_t item_count = err == FC_OK ? label.item_count : 0;
    if (item_count == 0)
        fc_buf_append(&summary->digests, &credential->digest, sizeof credential->digest);
    for (uint32_t i = 0; i < item_count; i++) {
        if (!label.items[i].may_be_offer || !label.items[i].id)
            continue;
        const struct fc_hash hash = fc_key_hash(fc_span_str(label.items[i].id));
        fc_buf_append(&summary->labelled, &hash, sizeof hash);
    }
    return err == FC_E_FORMAT ? FC_OK : err;
}

static enum fc_err summarise(struct fc_span document, struct fc_arena *arena, struct summary *out)
{
    struct fc_signed_credentials all = {};
    enum fc_err err = document.len > 0 ? fc_signed_credentials_read(document, arena, &all) : FC_OK;
    for (uint32_t i = 0; i < all.count && err == FC_OK; i++)
        err = add_credential(out, &all.items[i], arena);
    if (out->digests.failed || out->labelled.failed)
        return FC_E_NOMEM;
    out->complete = all.complete;
    sort_hashes(&out->digests);
    sort_hashes(&out->labelled);
    return err;
}

static void summary_finish(struct summary *summary)
{
    fc_buf_finish(&summary->digests);
    fc_buf_finish(&summary->labelled);
}

static void add_key(struct effects *effects, struct fc_buf *set, const struct fc_hash *key_hash)
{
    fc_buf_append(set, key_hash, sizeof *key_hash);
    fc_buf_append(&effects->keys, key_hash, sizeof *key_hash);
}

/* Compares an entry before and after its change. An entry that had credentials counts as edited if
 * their digests have changed, or if it now states something outside them. If the entry carried a
 * label for an offer and no longer does, that pair is added to `effects->dropped`. */
static void add_differences(struct effects *effects, const struct fc_hash *key_hash,
                            const struct summary *before, const struct summary *after)
{
    const struct fc_hash *offers = (const struct fc_hash *)(const void *)before->labelled.data;
    const bool is_same =
        after->complete && fc_span_eq(fc_buf_span(&before->digests), fc_buf_span(&after->digests));
    if (before->digests.len > 0 && !is_same)
        add_key(effects, &effects->edited, key_hash);
    for (size_t i = 0; i < before->labelled.len / sizeof *offers; i++) {
        if (has_hash(&after->labelled, &offers[i]))
            continue;
        const struct dropped_label dropped = {offers[i], *key_hash};
        fc_buf_append(&effects->dropped, &dropped, sizeof dropped);
        fc_buf_append(&effects->keys, &offers[i], sizeof offers[i]);
    }
}

static enum fc_err add_change(struct effects *effects, struct fc_replica *replica,
                              const struct fc_planned_change *change)
{
    struct summary before = {}, after = {};
    if (change->kind == FC_OP_STATUS)
        return FC_OK;
    if (change->kind == FC_OP_DELETE)
        fc_buf_append(&effects->deleted, &change->key_hash, sizeof change->key_hash);

    fc_buf_clear(&effects->stored_content);
    enum fc_err err = fc_replica_content(replica, &effects->forecast->participant,
                                         &change->key_hash, &effects->stored_content);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT)
        return FC_OK;
    if (err != FC_OK || fc_span_eq(fc_buf_span(&effects->stored_content), change->document))
        return err;

    fc_arena_clear(&effects->arena);
    err = summarise(fc_buf_span(&effects->stored_content), &effects->arena, &before);
    if (err == FC_OK)
        err = summarise(change->document, &effects->arena, &after);
    if (err == FC_OK)
        add_differences(effects, &change->key_hash, &before, &after);
    summary_finish(&before);
    summary_finish(&after);
    return err;
}

/* -- what that does to an offer ---------------------------------------------------------------- */

static int compare_dropped(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct dropped_label));
}

static bool is_valid_or_future_label(const struct fc_attestation *attestation, uint64_t now_ms)
{
    const enum fc_attestation_state state = fc_attestation_state(attestation, now_ms);
    return attestation->kind == FC_ATTESTATION_LABEL &&
           (state == FC_ATTESTATION_CURRENT || state == FC_ATTESTATION_NOT_YET);
}

/* Returns whether the changes remove this label from its carrier. `label->participant` and
 * `label->key` identify the carrier, which can be affected only if it is in the offer's feed. */
static bool is_dropped(const struct effects *effects, const struct fc_attested_offer *offer,
                       const struct fc_attestation *label)
{
    if (effects->dropped.len == 0 || !fc_hash_eq(&label->participant, &offer->participant))
        return false;
    const struct dropped_label pair = {offer->key_hash, fc_key_hash(fc_span_str(label->key))};
    return bsearch(&pair, effects->dropped.data, effects->dropped.len / sizeof pair, sizeof pair,
                   compare_dropped);
}

/* Whether another current label for the scheme remains: deleting a label that has been renewed
 * loses nothing. */
static bool keeps_scheme(const struct effects *effects, const struct fc_attested_offer *offer,
                         const struct fc_code *scheme)
{
    for (uint32_t i = 0; i < offer->attestations.count; i++) {
        const struct fc_attestation *other = &offer->attestations.items[i];
        if (other->scheme == scheme && other->kind == FC_ATTESTATION_LABEL &&
            fc_attestation_state(other, effects->forecast->now_ms) == FC_ATTESTATION_CURRENT &&
            !is_dropped(effects, offer, other))
            return true;
    }
    return false;
}

/* Returns true, and sets the loss's cause and entry, if the offer or an entry that it links is
 * edited. Deleting a linked entry does not count, as that only leaves its facts unknown. */
static bool find_edit(const struct effects *effects, struct fc_forecast_loss *loss)
{
    struct fc_span rest = loss->offer->supplement;
    struct fc_linked_entry linked;
    if (has_hash(&effects->edited, &loss->offer->key_hash)) {
        loss->cause = FC_LOSS_OFFER;
        loss->entry = fc_span_str(loss->offer->key);
        return true;
    }
    while (fc_supplement_next(&rest, &linked)) {
        const struct fc_hash hash = fc_key_hash(linked.key);
        if (linked.statements.len > 0 && !linked.is_secondary &&
            has_hash(&effects->edited, &hash) && !has_hash(&effects->deleted, &hash)) {
            loss->cause = FC_LOSS_LINKED;
            loss->entry = linked.key;
            return true;
        }
    }
    return false;
}

/* Reports the labels that one offer loses. If the offer or an entry that it links is edited, it
 * loses all of them. Otherwise it loses those that are removed from their carriers and have no
 * replacement. */
static enum fc_err check_offer(void *ctx, const struct fc_attested_offer *offer)
{
    const struct effects *effects = ctx;
    const struct fc_label_forecast *forecast = effects->forecast;
    struct fc_forecast_loss loss = {.offer = offer, .cause = FC_LOSS_CARRIER};
    const bool offer_or_link_edited = find_edit(effects, &loss);
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < offer->attestations.count && err == FC_OK; i++) {
        loss.label = &offer->attestations.items[i];
        if (!is_valid_or_future_label(loss.label, forecast->now_ms))
            continue;
        if (!offer_or_link_edited)
            loss.entry = fc_span_str(loss.label->key);
        const bool is_lost =
            offer_or_link_edited || (is_dropped(effects, offer, loss.label) &&
                                     !keeps_scheme(effects, offer, loss.label->scheme));
        if (is_lost)
            err = forecast->each(forecast->ctx, &loss);
    }
    return err;
}

static enum fc_err check_offers(struct effects *effects, struct fc_replica *replica)
{
    if (effects->edited.failed || effects->deleted.failed || effects->dropped.failed ||
        effects->keys.failed)
        return FC_E_NOMEM;
    const size_t size = sizeof(struct dropped_label);
    sort_hashes(&effects->edited);
    sort_hashes(&effects->deleted);
    effects->dropped.len = size * fc_sort_unique(effects->dropped.data, effects->dropped.len / size,
                                                 size, compare_dropped);
    return fc_offers_each_with_dependent_label(
        replica, &effects->forecast->participant,
        (const struct fc_hash *)(const void *)effects->keys.data,
        effects->keys.len / sizeof(struct fc_hash), check_offer, effects);
}

enum fc_err fc_label_forecast_run(const struct fc_label_forecast *forecast,
                                  struct fc_replica *replica)
{
    struct effects effects = {.forecast = forecast};
    bool needed;
    /* There is nothing to lose if the catalogue has no labels or other evidence. */
    enum fc_err err = fc_attested_scan_is_needed(replica, &needed);
    for (size_t i = 0; i < forecast->count && needed && err == FC_OK; i++)
        err = add_change(&effects, replica, &forecast->changes[i]);
    if (err == FC_OK)
        err = check_offers(&effects, replica);
    fc_buf_finish(&effects.edited);
    fc_buf_finish(&effects.deleted);
    fc_buf_finish(&effects.dropped);
    fc_buf_finish(&effects.keys);
    fc_buf_finish(&effects.stored_content);
    fc_arena_finish(&effects.arena);
    return err;
}
