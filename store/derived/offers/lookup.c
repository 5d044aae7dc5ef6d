/* The simple queries read rows of the search index directly. The others open a run (run.h), which
 * is a snapshot of the replica, and whose first layer finds entries by key or by document number. A
 * survey (survey.h) compares that snapshot with what the last batch saw. */
#include "store/derived/offers/lookup.h"

#include "store/derived/offers/assembly.h"
#include "store/derived/offers/attest.h"
#include "store/derived/offers/batch.h"
#include "store/derived/offers/linked_digest.h"
#include "store/derived/offers/standing.h"
#include "store/derived/offers/survey.h"
#include "store/index/postings/supplements.h"
#include "store/util/sorted.h"

static bool is_ready(const struct fc_replica *replica)
{
    struct fc_offer_mark mark;
    return fc_offer_mark(replica, &mark);
}

/* -- one entry --------------------------------------------------------------------------------- */

/* Returns FC_E_MISSING if the entry is gone or hidden. The spans in `entry` must not be used. */
static enum fc_err find_listed(struct fc_replica *replica, const struct fc_hash *participant,
                               struct fc_span key, struct fc_entry *entry)
{
    const struct fc_hash key_hash = fc_key_hash(key);
    struct fc_buf entry_buf = {};
    enum fc_err err = fc_replica_entry(replica, participant, &key_hash, &entry_buf, entry);
    fc_buf_finish(&entry_buf);
    if (err == FC_OK && fc_replica_hidden(replica, participant, entry->version))
        err = FC_E_MISSING;
    return err == FC_E_CORRUPT ? FC_E_MISSING : err;
}

/* Like find_listed, but also returns FC_E_MISSING if the entry's content is withheld. */
static enum fc_err find_shown(struct fc_replica *replica, const struct fc_hash *participant,
                              struct fc_span key, struct fc_entry *entry)
{
    const enum fc_err err = find_listed(replica, participant, key, entry);
    if (err == FC_OK && entry->state != FC_CONTENT_PRESENT)
        return FC_E_MISSING;
    return err;
}

/* Returns whether what was stored of a linked entry may still be shown. A service gets its status
 * of now, so that its sizes are marked before their jobs have run. */
static bool refresh_link(const struct fc_entry *entry, struct fc_linked_entry *linked)
{
    linked->status = fc_assembly_status_of(entry);
    if (linked->status != FC_SERVICE_ACTIVE && !linked->is_service)
        return false;
    return entry->state == FC_CONTENT_PRESENT &&
           fc_hash_eq(&entry->commitment, &linked->commitment);
}

/* Copies the linked entries of a supplement that may still be shown. Sets `*complete` if no
 * statements were left out. A service that was edited or taken down stays with only its status, so
 * that an edit does not make it look missing. */
static enum fc_err copy_current_links(struct fc_replica *replica, const struct fc_hash *participant,
                                      struct fc_span rest, struct fc_buf *out, bool *complete)
{
    /* A `derived` replica is a private view, whose offers may also link public entries in its
     * `source`. */
    struct fc_replica *public = replica->derived ? replica->source : replica;
    struct fc_linked_entry linked;
    enum fc_err err = FC_OK;
    *complete = true;
    while (err == FC_OK && fc_supplement_next(&rest, &linked)) {
        struct fc_entry entry;
        err = find_listed(linked.is_restricted ? replica : public, participant, linked.key, &entry);
        const bool is_shown = err == FC_OK && refresh_link(&entry, &linked);
        if (!is_shown && !linked.gives_only_status)
            *complete = false;
        if (!is_shown)
            fc_linked_entry_keep_only_status(&linked);
        if (is_shown || (err == FC_OK && linked.is_service))
            fc_supplement_append(out, &linked);
        if (err == FC_E_MISSING)
            err = FC_OK;
    }
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

static enum fc_err get_supplement(struct fc_replica *replica, struct fc_txn *txn,
                                  uint32_t generation, const struct fc_hash *key_hash,
                                  struct fc_buf *out, bool *complete)
{
    struct fc_index_generation feed;
    struct fc_span stored;
    fc_buf_clear(out);
    *complete = true;
    enum fc_err err = fc_supplement_get(txn, generation, key_hash, &stored);
    if (err != FC_OK || stored.len == 0)
        return err;
    err = fc_index_generation_get(txn, generation, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    return copy_current_links(replica, &feed.participant, stored, out, complete);
}

/* Returns FC_E_MISSING unless the carrier, the entry with the label or register row, is shown. A
 * private view (`derived`) also looks in the public replica (`source`). */
static enum fc_err find_carrier(struct fc_replica *replica,
                                const struct fc_attestation *attestation)
{
    struct fc_entry entry;
    const enum fc_err err =
        find_shown(replica, &attestation->participant, fc_span_str(attestation->key), &entry);
    if (err != FC_E_MISSING || !replica->derived)
        return err;
    return find_shown(replica->source, &attestation->participant, fc_span_str(attestation->key),
                      &entry);
}

/* Copies the attestations whose carrier is still visible. `with_labels` is false if an entry that a
 * label covers has changed, which hides the label until it is checked again. */
static enum fc_err copy_attestations(struct fc_replica *replica, struct fc_span stored,
                                     bool with_labels, struct fc_buf *out)
{
    struct fc_arena arena = {};
    struct fc_attestations all;
    enum fc_err err = fc_attestations_unpack(stored, &arena, &all);
    for (uint32_t i = 0; i < all.count && err == FC_OK; i++) {
        struct fc_attestation attestation = all.items[i];
        err = find_carrier(replica, &attestation);
        if (err == FC_OK)
            err = fc_standing_apply(replica->derived ? replica->source : replica, &arena,
                                    &attestation);
        if (err == FC_OK && (with_labels || attestation.kind != FC_ATTESTATION_LABEL))
            fc_attestation_pack(&attestation, out);
        if (err == FC_E_MISSING)
            err = FC_OK;
    }
    fc_arena_finish(&arena);
    if (err == FC_E_FORMAT)
        return FC_E_CORRUPT;
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

/* Every job stores a watch list, even if it finds nothing. */
static enum fc_err has_had_job(struct fc_txn *txn, uint32_t doc, bool *out)
{
    const struct fc_page_table table = fc_offer_watched_table();
    struct fc_span watched;
    const enum fc_err err = fc_page_get(txn, &table, doc, &watched);
    *out = watched.len > 0;
    return err;
}

enum fc_err fc_offer_extras_of_doc(struct fc_replica *replica, struct fc_txn *txn, uint32_t doc,
                                   uint32_t generation, const struct fc_hash *key_hash,
                                   struct fc_offer_extras *out)
{
    struct fc_span stored = {};
    bool complete;
    fc_buf_clear(&out->attestations);
    enum fc_err err =
        get_supplement(replica, txn, generation, key_hash, &out->supplement, &complete);
    out->is_assembled = out->supplement.len > 0;
    if (err == FC_OK && !out->is_assembled)
        err = has_had_job(txn, doc, &out->is_assembled);
    if (err == FC_OK)
        err = fc_offer_row_get(txn, fc_offer_key_numbered(FC_OFFER_ROW_ATTESTATIONS, doc), &stored);
    if (err != FC_OK || stored.len == 0)
        return err;
    return copy_attestations(replica, stored, complete, &out->attestations);
}

enum fc_err fc_offer_extras_get(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_hash *key_hash, struct fc_offer_extras *out)
{
    struct fc_replica_row row;
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
    fc_buf_clear(&out->supplement);
    fc_buf_clear(&out->attestations);
    out->is_assembled = false;

    enum fc_err err = FC_E_MISSING;
    if (is_ready(replica))
        err = fc_replica_row_seen(replica, participant, &row);
    if (err == FC_OK)
        err = fc_replica_read_begin(replica, &read);
    if (err == FC_OK) {
        struct fc_txn *txn = fc_index_view(replica->index, read.txn, &side);
        uint32_t doc;
        err = fc_index_doc_find(txn, row.feed.generation, key_hash, &doc);
        if (err == FC_OK)
            err = fc_offer_extras_of_doc(replica, txn, doc, row.feed.generation, key_hash, out);
        fc_replica_read_end(&read);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

void fc_offer_extras_finish(struct fc_offer_extras *extras)
{
    fc_buf_finish(&extras->supplement);
    fc_buf_finish(&extras->attestations);
    fc_buf_finish(&extras->provenance);
}

enum fc_err fc_offer_holder_attestations(struct fc_replica *replica,
                                         const struct fc_hash *participant, struct fc_buf *out)
{
    struct fc_offer_run run;
    if (!is_ready(replica))
        return FC_OK;
    enum fc_err err = fc_offer_run_open(&run, replica, nullptr);
    if (err == FC_OK)
        err = fc_attest_holder(&run, participant, out);
    fc_offer_run_close(&run);
    return err;
}

enum fc_err fc_offers_linked_digest(struct fc_replica *replica, const struct fc_hash *participant,
                                    const struct fc_hash *key_hash, struct fc_hash *out)
{
    struct fc_offer_run run;
    *out = (struct fc_hash){{0}};
    if (!is_ready(replica))
        return FC_OK;
    enum fc_err err = fc_offer_run_open(&run, replica, nullptr);
    if (err == FC_OK)
        err = fc_linked_digest_of_entry(&run, participant, key_hash, out);
    fc_offer_run_close(&run);
    return err;
}

/* -- what is pending --------------------------------------------------------------------------- */

/* Anything may be attested as long as the issuers or the mirrors can be used. */
static enum fc_issuers_state trust_state(const struct fc_offer_run *run)
{
    return run->mirrors.count > 0 || run->issuers.state == FC_ISSUERS_NONE ? run->mirrors.state
                                                                           : run->issuers.state;
}

enum fc_err fc_offers_state(struct fc_replica *replica, struct fc_offers_state *out)
{
    struct fc_offer_run run;
    struct fc_offer_survey survey = {};
    *out = (struct fc_offers_state){};
    if (!is_ready(replica))
        return FC_OK;
    enum fc_err err = fc_offer_run_open(&run, replica, nullptr);
    if (err == FC_OK)
        err = fc_offer_survey_compare(&run, &survey);
    if (err == FC_OK)
        *out = (struct fc_offers_state){fc_offer_survey_pending(&run, &survey), trust_state(&run)};
    fc_offer_survey_finish(&survey);
    fc_offer_run_close(&run);
    return err;
}

enum fc_err fc_offer_is_pending(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_hash *key_hash, bool *pending)
{
    struct fc_offer_run run;
    struct fc_offer_survey survey = {};
    uint32_t generation = 0, doc = 0;
    *pending = false;
    if (!is_ready(replica))
        return FC_OK;

    enum fc_err err = fc_offer_run_open(&run, replica, nullptr);
    if (err == FC_OK)
        err = fc_layer_generation(run.layers, participant, &generation);
    if (err == FC_OK)
        err = fc_layer_find(run.layers, generation, key_hash, &doc);
    if (err == FC_OK)
        err = fc_offer_survey_compare(&run, &survey);
    /* Nothing is pending in a catalogue without links or evidence. Otherwise an entry is pending if
     * it appeared after the last batch, or a batch found it new (FRESH) but has not processed it
     * yet. */
    *pending =
        err == FC_OK && survey.has_dependencies &&
        (fc_docs_has(survey.appeared, doc) || fc_docs_has(survey.stored.of[FC_OFFERS_FRESH], doc));
    fc_offer_survey_finish(&survey);
    fc_offer_run_close(&run);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- a provider's offers ----------------------------------------------------------------------- */

struct listing {
    struct fc_offer_run run;
    struct fc_arena arena;
    const struct fc_hash *keys; /* sorted */
    size_t key_count;
    fc_attested_offer_each *each;
    void *ctx;
};

static bool is_among_keys(const struct listing *listing, struct fc_span key)
{
    const struct fc_hash hash = fc_key_hash(key);
    return bsearch(&hash, listing->keys, listing->key_count, sizeof hash, fc_compare_hashes);
}

/* Whether the offer has a label that passed its checks and that depends on one of the listing's
 * keys. A label depends on (is `bound` to) the offer's own entry, and each linked entry that adds
 * statements to the offer. */
static bool label_depends_on_keys(const struct listing *listing,
                                  const struct fc_attested_offer *offer)
{
    struct fc_span rest = offer->supplement;
    struct fc_linked_entry linked;
    bool has_label = false, bound = is_among_keys(listing, fc_span_str(offer->key));
    for (uint32_t i = 0; i < offer->attestations.count; i++)
        has_label |= offer->attestations.items[i].kind == FC_ATTESTATION_LABEL &&
                     offer->attestations.items[i].problem == FC_PROBLEM_NONE;
    while (has_label && !bound && fc_supplement_next(&rest, &linked))
        bound = linked.statements.len > 0 && is_among_keys(listing, linked.key);
    return has_label && bound;
}

static enum fc_err list_offer(struct listing *listing, uint32_t doc)
{
    struct fc_offer_layer *layer = listing->run.layers;
    struct fc_stored_entry stored;
    struct fc_span packed;
    enum fc_err err = fc_offer_row_get(
        layer->txn, fc_offer_key_numbered(FC_OFFER_ROW_ATTESTATIONS, doc), &packed);
    if (err != FC_OK || packed.len == 0)
        return err;

    fc_arena_clear(&listing->arena);
    err = fc_layer_read(layer, doc, 0, &listing->arena, &stored); /* 0: no content */
    if (err != FC_OK)
        return err;

    struct fc_attested_offer offer = {
        .participant = stored.participant, .key_hash = stored.entry.key_hash, .key = stored.key};
    err = fc_attestations_unpack(packed, &listing->arena, &offer.attestations);
    if (err == FC_OK)
        err = fc_supplement_get(layer->txn, stored.generation, &offer.key_hash, &offer.supplement);
    if (err != FC_OK)
        return err == FC_E_FORMAT ? FC_E_CORRUPT : err;
    if (!label_depends_on_keys(listing, &offer))
        return FC_OK;
    return listing->each(listing->ctx, &offer);
}

/* Narrows `docs` to the offers that may depend on the listing's keys. Every offer watches its own
 * key and those that it links (names.h). So this pretends that the keys have changed, and lets the
 * survey mark their watchers as due in a temporary, empty set. */
static enum fc_err narrow_to_watchers(struct listing *listing, const struct fc_hash *participant,
                                      struct fc_docs *docs)
{
    struct fc_offer_sets sets;
    enum fc_err err = fc_offer_sets_copy(&(struct fc_offer_sets){}, &sets);
    for (size_t i = 0; i < listing->key_count; i++)
        fc_docs_add(listing->run.triggers.names,
                    fc_offer_name_hash(
                        fc_offer_name_in_feed(participant, fc_get_be32(listing->keys[i].b))));
    if (err == FC_OK)
        err = fc_offer_survey_mark_due(&listing->run, nullptr, 0, &sets);
    fc_docs_and(docs, sets.of[FC_OFFERS_DUE]);
    fc_offer_sets_finish(&sets);
    return err;
}

static enum fc_err has_attestations(struct fc_replica *replica, bool *any)
{
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
    *any = false;
    enum fc_err err = is_ready(replica) ? fc_replica_read_begin(replica, &read) : FC_E_MISSING;
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    err = fc_offer_rows_exist(fc_index_view(replica->index, read.txn, &side),
                              fc_offer_key(FC_OFFER_ROW_ATTESTATIONS), any);
    fc_replica_read_end(&read);
    return err;
}

static enum fc_err list_offers(struct listing *listing, struct fc_replica *replica,
                               const struct fc_hash *participant)
{
    struct fc_docs *docs = nullptr;
    uint32_t generation = 0;
    bool any;
    enum fc_err err = has_attestations(replica, &any);
    if (err != FC_OK || !any)
        return err;

    err = fc_offer_run_open(&listing->run, replica, nullptr);
    if (err == FC_OK)
        err = fc_layer_generation(listing->run.layers, participant, &generation);
    if (err == FC_OK)
        err = fc_layer_feed_docs(listing->run.layers, generation, &docs);
    if (err == FC_OK)
        err = narrow_to_watchers(listing, participant, docs);
    for (struct fc_doc_walk walk = {.docs = docs}; err == FC_OK && fc_doc_walk_next(&walk);)
        err = list_offer(listing, walk.doc);
    fc_docs_destroy(docs);
    fc_arena_finish(&listing->arena);
    fc_offer_run_close(&listing->run);
    return err;
}

enum fc_err fc_offers_each_with_dependent_label(struct fc_replica *replica,
                                                const struct fc_hash *participant,
                                                const struct fc_hash *key_hashes, size_t count,
                                                fc_attested_offer_each *each, void *ctx)
{
    if (count == 0)
        return FC_OK;
    struct fc_hash *sorted = malloc(count * sizeof *sorted);
    if (!sorted)
        return FC_E_NOMEM;
    memcpy(sorted, key_hashes, count * sizeof *sorted);
    struct listing listing = {.keys = sorted,
                              .key_count =
                                  fc_sort_unique(sorted, count, sizeof *sorted, fc_compare_hashes),
                              .each = each,
                              .ctx = ctx};
    const enum fc_err err = list_offers(&listing, replica, participant);
    free(sorted);
    return err;
}

/* -- changes ----------------------------------------------------------------------------------- */

/* Appends the participant and key hash of a changed offer. `number` points to its document number,
 * which may be unaligned. */
static enum fc_err append_change(struct fc_offer_layer *layer, const uint8_t *number,
                                 struct fc_buf *out)
{
    struct fc_stored_entry stored;
    uint32_t doc;
    memcpy(&doc, number, sizeof doc);
    if (!fc_docs_has(layer->visible, doc)) /* a later change or arrival reports it */
        return FC_OK;
    const enum fc_err err = fc_layer_locate(layer, doc, &stored);
    if (err != FC_OK)
        return err;
    fc_buf_append(out, &stored.participant, sizeof stored.participant);
    fc_buf_append(out, &stored.entry.key_hash, sizeof stored.entry.key_hash);
    return fc_buf_check(out);
}

/* The log has one row for each batch that changed offers. `serial` numbers the rows from 1, and
 * `index` is a place in a row's array of document numbers. */
static enum fc_err read_changes(struct fc_offer_layer *layer,
                                struct fc_offer_changes_position *position, size_t max,
                                struct fc_buf *out, bool *more)
{
    struct fc_offer_counters counters;
    const uint64_t epoch = layer->replica->index->epoch;
    enum fc_err err = fc_offer_counters_get(layer->txn, &counters);
    if (position->epoch != epoch || position->serial == 0 || position->serial > counters.changes)
        *position = (struct fc_offer_changes_position){epoch, counters.changes + 1, 0};
    for (size_t read = 0; err == FC_OK && position->serial <= counters.changes && read < max;
         read++) {
        struct fc_span row;
        err = fc_offer_row_get(layer->txn,
                               fc_offer_key_numbered(FC_OFFER_ROW_CHANGES, position->serial), &row);
        const size_t doc_count = row.len / sizeof(uint32_t);
        if (err == FC_OK && position->index < doc_count) {
            err = append_change(layer, row.data + (sizeof(uint32_t) * position->index), out);
            position->index++;
        }
        if (position->index >= doc_count)
            *position = (struct fc_offer_changes_position){epoch, position->serial + 1, 0};
    }
    *more = position->serial <= counters.changes;
    return err;
}

enum fc_err fc_offer_read_changes(struct fc_replica *replica,
                                  struct fc_offer_changes_position *position, size_t max,
                                  struct fc_buf *out, bool *more)
{
    struct fc_offer_layer layer;
    *more = false;
    if (!is_ready(replica))
        return FC_OK;
    enum fc_err err = fc_layer_open(&layer, replica);
    if (err == FC_OK)
        err = read_changes(&layer, position, max, out, more);
    fc_layer_close(&layer);
    return err;
}
