#include "node/ingest/harvest/ownership.h"

#include <stdlib.h>

#include "node/control/cli/client_restricted.h"
#include "node/formats/dcat_import/kinds.h"
#include "node/formats/dcat_import/origins.h"
#include "node/formats/dcat_import/record_linkage.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/internal.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/ingest/register/own_rows.h"
#include "store/core/record/part.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"

enum verdict {
    ADOPTED,
    BY_HAND,
    LEFT_SILENTLY, /* a restricted offer, or this federation's own copy of another one's entry */
    IMPORTED,      /* adopted if it was signed together with an entry of this catalogue */
};

/* An entry of the feed that the source lists, and that no source owns. */
struct candidate {
    char *key;
    struct fc_hash key_hash;
    fc_version version;
    bool is_restricted, is_in_group; /* in the source's group */
    enum verdict verdict;
};

struct deciding {
    const struct fc_ownership_request *request;
    struct fc_ownership *out;
    struct fc_harvest_keys public_keys, published, listed; /* each includes the one before */
    struct fc_harvest_keys present;                        /* those of `listed` in the feed */
    struct fc_harvest_keys was_claimed, was_foreign;
    struct candidate *candidates;
    size_t candidate_count;
    uint16_t incarnation;        /* of the feed */
    struct fc_hash_map versions; /* that have signed an entry of this catalogue */
    struct fc_rdf *document;
};

void fc_ownership_finish(struct fc_ownership *ownership)
{
    free(ownership->foreign.list);
    free(ownership->claimed.list);
    free(ownership->absent.list);
    fc_harvest_names_finish(&ownership->by_hand_public);
    fc_harvest_names_finish(&ownership->by_hand_private);
    fc_harvest_names_finish(&ownership->disclosed);
    fc_harvest_names_finish(&ownership->regrouped);
    *ownership = (struct fc_ownership){0};
}

/* -- what the source lists --------------------------------------------------------------------- */

struct key_visitor {
    enum fc_err (*visit)(void *ctx, struct fc_span key);
    void *ctx;
};

static enum fc_err visit_document_key(void *ctx, const char *key, struct fc_span document)
{
    const struct key_visitor *visitor = ctx;
    (void)document;
    return visitor->visit(visitor->ctx, fc_span_str(key));
}

static enum fc_err visit_record_keys(const struct fc_rdf *records, bool has_documents,
                                     struct key_visitor visitor)
{
    if (!records)
        return FC_OK;
    if (has_documents)
        return fc_newest_each(records, &visitor, visit_document_key);
    struct fc_dcat_names names;
    size_t count, run;
    const struct fc_rdf_triple *all = fc_rdf_all(records, &count);
    enum fc_err err = FC_OK;
    fc_dcat_names_find(records, &names);
    for (size_t i = 0; i < count && err == FC_OK; i += run) {
        for (run = 1; i + run < count && all[i + run].s == all[i].s;)
            run++;
        if (fc_rdf_kind(records, all[i].s) == FC_RDF_IRI &&
            (fc_dcat_kind_of(records, &names, &all[i], run) & FC_DCAT_IS_ENTRY))
            err = visitor.visit(visitor.ctx, fc_rdf_term(records, all[i].s).text);
    }
    return err;
}

static enum fc_err add_key(void *keys, struct fc_span key)
{
    const struct fc_hash key_hash = fc_key_hash(key);
    return fc_harvest_keys_add(keys, &key_hash);
}

static enum fc_err add_record_keys(const struct fc_rdf *records, bool has_documents,
                                   struct fc_harvest_keys *keys)
{
    return visit_record_keys(records, has_documents, (struct key_visitor){add_key, keys});
}

struct naming {
    const struct fc_harvest_keys *wanted;
    struct fc_harvest_names *names;
};

static enum fc_err add_name_if_wanted(void *ctx, struct fc_span key)
{
    const struct naming *naming = ctx;
    const struct fc_hash key_hash = fc_key_hash(key);
    if (!fc_harvest_keys_have(naming->wanted, &key_hash))
        return FC_OK;
    return fc_harvest_names_add(naming->names, key);
}

enum fc_err fc_ownership_name_records(const struct fc_ownership_request *request,
                                      const struct fc_harvest_keys *keys,
                                      struct fc_harvest_names *names)
{
    struct naming naming = {keys, names};
    const struct key_visitor visitor = {add_name_if_wanted, &naming};
    enum fc_err err = visit_record_keys(request->public_records, request->has_documents, visitor);
    if (err == FC_OK)
        err = visit_record_keys(request->group_records, request->has_documents, visitor);
    fc_harvest_names_sort(names);
    return err;
}

static enum fc_err list_source(struct deciding *deciding)
{
    const struct fc_ownership_request *request = deciding->request;
    enum fc_err err =
        add_record_keys(request->public_records, request->has_documents, &deciding->public_keys);
    fc_harvest_keys_sort(&deciding->public_keys);
    if (err == FC_OK)
        err = add_record_keys(request->group_records, request->has_documents, &deciding->published);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&deciding->published, &deciding->public_keys);
    for (size_t i = 0; i < request->hidden->count && err == FC_OK; i++)
        err = add_key(&deciding->listed, fc_span_str(request->hidden->list[i]));
    return err == FC_OK ? fc_harvest_keys_merge(&deciding->listed, &deciding->published) : err;
}

/* -- what the feed has ------------------------------------------------------------------------- */

static bool is_own(const struct fc_ownership_request *request, const struct fc_hash *key_hash)
{
    return fc_harvest_keys_have(request->own_public, key_hash) ||
           fc_harvest_keys_have(request->own_restricted, key_hash);
}

/* A harvest may deliver only some records, so what is known of the others is kept. */
static enum fc_err keep_earlier_verdict(struct deciding *deciding, const struct fc_hash *key_hash)
{
    enum fc_err err = FC_OK;
    if (fc_harvest_keys_have(&deciding->was_claimed, key_hash))
        err = fc_harvest_keys_add(&deciding->out->claimed, key_hash);
    if (err == FC_OK && fc_harvest_keys_have(&deciding->was_foreign, key_hash))
        err = fc_harvest_keys_add(&deciding->out->foreign, key_hash);
    return err;
}

static enum fc_err add_candidate(struct deciding *deciding, const struct fc_entry *entry,
                                 struct fc_span group)
{
    const char *own_group = fc_source_group(deciding->request->source);
    char *key = (char *)fc_span_dup(entry->key);
    if (!key || !fc_list_room_of(deciding->candidates, deciding->candidate_count)) {
        free(key);
        return FC_E_NOMEM;
    }
    deciding->candidates[deciding->candidate_count++] =
        (struct candidate){.key = key,
                           .key_hash = entry->key_hash,
                           .version = entry->version,
                           .is_restricted = group.len > 0,
                           .is_in_group = own_group && fc_span_eq(group, fc_span_str(own_group))};
    return FC_OK;
}

/* `group` is empty for a public entry. */
static enum fc_err note_entry(struct deciding *deciding, const struct fc_entry *entry,
                              struct fc_span group)
{
    const struct fc_hash *key_hash = &entry->key_hash;
    if (fc_part_is(entry->key))
        return FC_OK;
    if (!fc_harvest_keys_have(&deciding->listed, key_hash))
        return is_own(deciding->request, key_hash) ? FC_OK
                                                   : keep_earlier_verdict(deciding, key_hash);
    enum fc_err err = fc_harvest_keys_add(&deciding->present, key_hash);
    if (err != FC_OK || is_own(deciding->request, key_hash))
        return err;
    if (!fc_harvest_keys_have(deciding->request->other_sources, key_hash))
        return add_candidate(deciding, entry, group);
    err = fc_harvest_keys_add(&deciding->out->claimed, key_hash);
    return err == FC_OK ? fc_harvest_keys_add(&deciding->out->foreign, key_hash) : err;
}

/* A source loses the key of a register's row, even if it had that key first. */
static enum fc_err note_register_row(struct deciding *deciding, const struct fc_hash *key_hash)
{
    fc_harvest_keys_remove(deciding->request->own_public, key_hash);
    if (!fc_harvest_keys_have(&deciding->listed, key_hash))
        return FC_OK;
    const enum fc_err err = fc_harvest_keys_add(&deciding->present, key_hash);
    return err == FC_OK ? fc_harvest_keys_add(&deciding->out->foreign, key_hash) : err;
}

static enum fc_err note_public(void *ctx, const struct fc_message_entry *entry)
{
    if (fc_own_row_is(entry))
        return note_register_row(ctx, &entry->entry.key_hash);
    return note_entry(ctx, &entry->entry, fc_span(NULL, 0));
}

static enum fc_err note_restricted(void *ctx, const struct fc_own_offer *offer)
{
    return note_entry(ctx, &offer->entry.entry, offer->group);
}

/* Without the reading key, no restricted offer is listed, and the node refuses every new key. */
static enum fc_err list_feed(struct deciding *deciding)
{
    const struct fc_publisher *publisher = deciding->request->publisher;
    struct fc_message_participant participant;
    struct fc_certificate certificate;
    enum fc_err err =
        fc_client_participant(publisher->client, &publisher->participant, &participant);
    if (err == FC_OK)
        err = fc_message_certificate(&participant, &certificate);
    if (err != FC_OK)
        return err;
    deciding->incarnation = certificate.incarnation;
    err = fc_client_entries(publisher->client, &publisher->participant, note_public, deciding);
    if (err == FC_OK)
        err = fc_client_own_offers(publisher->client, &publisher->participant, note_restricted,
                                   deciding);
    fc_harvest_keys_sort(&deciding->present);
    return err == FC_E_MISSING || err == FC_E_DENIED ? FC_OK : err;
}

/* -- verdicts ---------------------------------------------------------------------------------- */

/* NULL if the source only withholds the record. */
static const struct fc_rdf *records_of(const struct deciding *deciding,
                                       const struct candidate *candidate)
{
    if (fc_harvest_keys_have(&deciding->public_keys, &candidate->key_hash))
        return deciding->request->public_records;
    if (fc_harvest_keys_have(&deciding->published, &candidate->key_hash))
        return deciding->request->group_records;
    return NULL;
}

/* Whether the document and the source's record describe the same thing. One publisher has many
 * catalogues, so that is no evidence. */
static enum fc_err resembles_record(struct deciding *deciding, const struct candidate *candidate,
                                    struct fc_span document, bool *resembles)
{
    const struct fc_rdf *records = records_of(deciding, candidate);
    fc_rdf_id entry;
    *resembles = false;
    if (!records)
        return FC_OK;
    enum fc_err err = deciding->document ? FC_OK : fc_rdf_create(&deciding->document);
    if (err == FC_OK)
        err = fc_imported_read(deciding->document, candidate->key, FC_OK, document, &entry);
    if (err != FC_OK)
        return err;
    const struct fc_dcat_traits held = fc_dcat_traits_of(deciding->document, entry);
    const struct fc_dcat_traits listed =
        fc_dcat_traits_of(records, fc_rdf_find_iri(records, candidate->key));
    for (enum fc_dcat_trait trait = FC_TRAIT_CONTENT; trait < FC_TRAITS; trait++)
        if (trait != FC_TRAIT_PUBLISHER && held.of[trait] != 0 &&
            held.of[trait] == listed.of[trait])
            *resembles = true;
    return FC_OK;
}

static bool has_same_origins(const struct deciding *deciding, const struct candidate *candidate,
                             struct fc_span document)
{
    const struct fc_rdf *records = records_of(deciding, candidate);
    return !records || deciding->request->has_documents || document.len == 0 ||
           fc_dcat_origins_agree(records, fc_span_str(candidate->key), document);
}

/* Whether a harvest of this kind could have published it. A withheld document is empty. */
static bool looks_harvested(const struct deciding *deciding, struct fc_span document)
{
    return document.len == 0 || fc_dcat_is_split(document) != deciding->request->has_documents;
}

static struct fc_span version_key(const struct candidate *candidate)
{
    return fc_span(&candidate->version, sizeof candidate->version);
}

static bool has_signed_own_entry(const struct deciding *deciding, const struct candidate *candidate)
{
    return fc_hash_map_get(&deciding->versions, version_key(candidate)) != NULL;
}

/* Before its first complete harvest, a source looks for the entries of its catalogue. */
static enum fc_err decide_first(struct deciding *deciding, struct candidate *candidate,
                                struct fc_span document)
{
    const struct fc_rdf *records = records_of(deciding, candidate);
    /* What the previous machine knew of it is lost. */
    bool adopts = fc_version_incarnation(candidate->version) < deciding->incarnation;
    enum fc_err err = FC_OK;
    if (deciding->request->has_documents) {
        adopts = adopts || (records && fc_newest_has(records, candidate->key, document));
        candidate->verdict = adopts ? ADOPTED : BY_HAND;
        return FC_OK;
    }
    adopts = adopts || has_signed_own_entry(deciding, candidate);
    if (!adopts && document.len > 0) {
        err = resembles_record(deciding, candidate, document, &adopts);
        if (err == FC_OK && adopts)
            err = fc_hash_map_add(&deciding->versions, version_key(candidate), NULL, 0);
    }
    candidate->verdict = adopts ? ADOPTED : IMPORTED;
    return err;
}

/* A restricted offer gets another audience only if a restored source would give it one, and the
 * operator has accepted that. */
static enum fc_err decide_other_audience(struct deciding *deciding, struct candidate *candidate,
                                         struct fc_span document)
{
    const struct fc_source_restored *restored = &deciding->request->source->restored;
    const bool goes_public = fc_harvest_keys_have(&deciding->public_keys, &candidate->key_hash);
    const bool was_foreign = candidate->version <= restored->version && !candidate->is_in_group;
    candidate->verdict = LEFT_SILENTLY;
    if (!restored->needs_check || was_foreign || !records_of(deciding, candidate))
        return FC_OK;
    if (restored->accepted & (goes_public ? FC_RISK_DISCLOSURE : FC_RISK_OTHER_GROUP)) {
        if (!looks_harvested(deciding, document))
            return FC_OK;
        candidate->verdict = ADOPTED;
    }
    return fc_harvest_names_add(goes_public ? &deciding->out->disclosed : &deciding->out->regrouped,
                                fc_span_str(candidate->key));
}

static enum fc_err decide_on_document(struct deciding *deciding, struct candidate *candidate,
                                      struct fc_span document)
{
    const struct fc_ownership_request *request = deciding->request;
    const bool is_claimed = fc_harvest_keys_have(&deciding->was_claimed, &candidate->key_hash);
    const bool keeps_group = candidate->is_in_group &&
                             !fc_harvest_keys_have(&deciding->public_keys, &candidate->key_hash);
    candidate->verdict = BY_HAND;
    if (candidate->is_restricted && !keeps_group)
        return decide_other_audience(deciding, candidate, document);
    if (!has_same_origins(deciding, candidate, document))
        candidate->verdict = LEFT_SILENTLY;
    else if ((request->takes_over && records_of(deciding, candidate)) ||
             (is_claimed && looks_harvested(deciding, document)))
        candidate->verdict = ADOPTED;
    else if (request->is_first && looks_harvested(deciding, document))
        return decide_first(deciding, candidate, document);
    return FC_OK;
}

static enum fc_err decide_on_candidates(struct deciding *deciding)
{
    struct fc_buf document = {0};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < deciding->candidate_count && err == FC_OK; i++) {
        struct candidate *candidate = &deciding->candidates[i];
        fc_buf_clear(&document);
        err =
            fc_held_content_anywhere(deciding->request->publisher, &candidate->key_hash, &document);
        if (err == FC_OK || err == FC_E_WITHHELD || err == FC_E_MISSING || err == FC_E_DENIED)
            err = decide_on_document(deciding, candidate, fc_buf_span(&document));
    }
    fc_buf_finish(&document);
    return err;
}

static enum fc_err apply_verdict(struct deciding *deciding, const struct candidate *candidate)
{
    const struct fc_ownership_request *request = deciding->request;
    struct fc_ownership *out = deciding->out;
    const struct fc_hash *key_hash = &candidate->key_hash;
    if (candidate->verdict == ADOPTED ||
        (candidate->verdict == IMPORTED && has_signed_own_entry(deciding, candidate))) {
        enum fc_err err = fc_harvest_keys_add(&out->claimed, key_hash);
        struct fc_harvest_keys *own =
            candidate->is_restricted ? request->own_restricted : request->own_public;
        return err == FC_OK ? fc_harvest_keys_add(own, key_hash) : err;
    }
    enum fc_err err = fc_harvest_keys_add(&out->foreign, key_hash);
    if (err != FC_OK || candidate->verdict == LEFT_SILENTLY || !records_of(deciding, candidate))
        return err;
    const bool is_public = fc_harvest_keys_have(&deciding->public_keys, key_hash);
    return fc_harvest_names_add(is_public ? &out->by_hand_public : &out->by_hand_private,
                                fc_span_str(candidate->key));
}

static enum fc_err apply_verdicts(struct deciding *deciding)
{
    const struct fc_ownership_request *request = deciding->request;
    struct fc_ownership *out = deciding->out;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < deciding->published.count && err == FC_OK; i++) {
        const struct fc_hash *key_hash = &deciding->published.list[i];
        if (!fc_harvest_keys_have(&deciding->present, key_hash) && !is_own(request, key_hash))
            err = fc_harvest_keys_add(&out->absent, key_hash);
    }
    for (size_t i = 0; i < deciding->candidate_count && err == FC_OK; i++)
        err = apply_verdict(deciding, &deciding->candidates[i]);
    fc_harvest_keys_sort(request->own_public);
    fc_harvest_keys_sort(request->own_restricted);
    fc_harvest_keys_sort(&out->foreign);
    fc_harvest_names_sort(&out->by_hand_public);
    fc_harvest_names_sort(&out->by_hand_private);
    fc_harvest_names_sort(&out->disclosed);
    fc_harvest_names_sort(&out->regrouped);
    return err == FC_OK ? fc_harvest_keys_merge(&out->claimed, &out->absent) : err;
}

static enum fc_err read_sorted(const struct fc_home *home, const char *source, const char *file,
                               struct fc_harvest_keys *keys)
{
    enum fc_err err = fc_harvested_add(home, source, file, keys);
    fc_harvest_keys_sort(keys);
    return err;
}

static void deciding_finish(struct deciding *deciding)
{
    for (size_t i = 0; i < deciding->candidate_count; i++)
        free(deciding->candidates[i].key);
    free(deciding->candidates);
    free(deciding->public_keys.list);
    free(deciding->published.list);
    free(deciding->listed.list);
    free(deciding->present.list);
    free(deciding->was_claimed.list);
    free(deciding->was_foreign.list);
    fc_hash_map_finish(&deciding->versions);
    fc_rdf_destroy(deciding->document);
}

enum fc_err fc_ownership_decide(const struct fc_ownership_request *request,
                                struct fc_ownership *out)
{
    struct deciding deciding = {.request = request, .out = out};
    const struct fc_home *home = request->publisher->home;
    const char *name = request->source->name;
    enum fc_err err = read_sorted(home, name, FC_SOURCE_CLAIMED_KEYS, &deciding.was_claimed);
    if (err == FC_OK)
        err = read_sorted(home, name, FC_SOURCE_FOREIGN_KEYS, &deciding.was_foreign);
    if (err == FC_OK)
        err = list_source(&deciding);
    if (err == FC_OK)
        err = list_feed(&deciding);
    if (err == FC_OK)
        err = decide_on_candidates(&deciding);
    if (err == FC_OK)
        err = apply_verdicts(&deciding);
    deciding_finish(&deciding);
    return err;
}

/* -- between harvests -------------------------------------------------------------------------- */

static enum fc_err save_keys(const struct fc_home *home, const char *source, const char *file,
                             const struct fc_harvest_keys *keys)
{
    if (keys->count > 0)
        return fc_harvested_write(home, source, file, keys);
    return fc_source_keys_remove(home, source, file);
}

enum fc_err fc_ownership_save(const struct fc_home *home, const char *source,
                              const struct fc_ownership *ownership)
{
    enum fc_err err = save_keys(home, source, FC_SOURCE_CLAIMED_KEYS, &ownership->claimed);
    return err == FC_OK ? save_keys(home, source, FC_SOURCE_FOREIGN_KEYS, &ownership->foreign)
                        : err;
}

struct digesting {
    const struct fc_harvest_keys *own, *other_sources;
    struct fc_harvest_keys foreign;
    struct fc_hasher hasher;
};

static enum fc_err digest_entry(void *ctx, const struct fc_message_entry *message)
{
    struct digesting *digesting = ctx;
    const struct fc_entry *entry = &message->entry;
    const bool is_own_entry = fc_harvest_keys_have(digesting->own, &entry->key_hash);
    if (!is_own_entry && !fc_harvest_keys_have(&digesting->foreign, &entry->key_hash))
        return FC_OK;
    const uint8_t facts[] = {(uint8_t)entry->state, message->hidden,
                             fc_harvest_keys_have(digesting->other_sources, &entry->key_hash)};
    fc_hasher_add(&digesting->hasher, fc_span(entry->key_hash.b, sizeof entry->key_hash.b));
    fc_hasher_add(&digesting->hasher, fc_span(facts, sizeof facts));
    if (is_own_entry)
        fc_hasher_add(&digesting->hasher, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    return FC_OK;
}

enum fc_err fc_ownership_digest(const struct fc_publisher *publisher, const char *source,
                                const struct fc_harvest_keys *own,
                                const struct fc_harvest_keys *other_sources, uint64_t *digest)
{
    struct digesting digesting = {.own = own, .other_sources = other_sources};
    fc_hasher_init(&digesting.hasher, "fedcat.owned.1");
    enum fc_err err =
        read_sorted(publisher->home, source, FC_SOURCE_FOREIGN_KEYS, &digesting.foreign);
    if (err == FC_OK)
        err =
            fc_client_entries(publisher->client, &publisher->participant, digest_entry, &digesting);
    *digest = fc_get_be64(fc_hasher_end(&digesting.hasher).b) | 1;
    free(digesting.foreign.list);
    return err == FC_E_MISSING ? FC_OK : err;
}
