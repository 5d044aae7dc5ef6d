/* The decision compares the keys that the source lists with those in the feed. A listed key is
 * simple if the feed lacks it (it is claimed), if this source already owns it, or if another source
 * does (it is foreign). The rest are the candidates: entries in the feed that no source owns. Each
 * gets a verdict from its stored document (decide_on_document), and is then adopted or becomes
 * foreign.
 *
 * A new source recognises an earlier import of its catalogue by resemblance between a stored
 * document and its record. An import signs many entries in one delta, so one match also vouches for
 * all other imported candidates with the same feed version. */
#include "node/ingest/harvest/ownership.h"

#include <stdlib.h>

#include "node/control/cli/client_restricted.h"
#include "node/formats/dcat_import/kinds.h"
#include "node/formats/dcat_import/origins.h"
#include "node/formats/dcat_import/record_linkage.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/internal.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/ingest/register/own_rows.h"
#include "store/core/record/part.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"

enum verdict {
    ADOPTED, /* the source becomes its owner */
    BY_HAND, /* published by hand; the operator may have it taken over */
    /* Foreign, and not reported to the operator. The entry is a restricted offer, or was published
     * here independently of the record, which came from another federation. */
    LEFT_SILENTLY,
    /* The entry looks imported, but does not resemble its record. It is adopted if another
     * candidate of the same feed version does. */
    ADOPTED_IF_VERSION_MATCHES,
};

/* An entry of the feed that the source lists, and that no source owns. */
struct candidate {
    char *key;
    struct fc_hash key_hash;
    fc_version version; /* the feed version that last wrote the entry */
    /* Whether the entry is a restricted offer, and whether its group is the source's group. */
    bool is_restricted, is_in_group;
    enum verdict verdict;
};

struct decision {
    const struct fc_ownership_request *request;
    struct fc_ownership *out;
    /* The keys of the source's records, as three sets that each include the one before.
     * `public_keys` are published to everyone. `published` adds those that go to the source's
     * group. `listed` adds the private ones that are not published at all. */
    struct fc_harvest_keys public_keys, published, listed;
    struct fc_harvest_keys present;                  /* those of `listed` in the feed */
    struct fc_harvest_keys was_claimed, was_foreign; /* as saved by the last harvest */
    struct candidate *candidates;
    size_t candidate_count;
    uint16_t incarnation;      /* of the feed */
    fc_version listed_version; /* of the feed, if all the source's entries were listed; or 0 */
    /* the feed versions in which a candidate resembled its record */
    struct fc_hash_map matched_versions;
    struct fc_rdf *document; /* scratch graph for a stored document */
};

void fc_ownership_finish(struct fc_ownership *ownership)
{
    free(ownership->foreign.list);
    free(ownership->claimed.list);
    free(ownership->absent.list);
    fc_manual_deletions_finish(&ownership->manual);
    fc_harvest_names_finish(&ownership->by_hand_public);
    fc_harvest_names_finish(&ownership->by_hand_private);
    fc_harvest_names_finish(&ownership->disclosed);
    fc_harvest_names_finish(&ownership->regrouped);
    *ownership = (struct fc_ownership){};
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

/* Visits the key of each entry that the records would produce. `records` may be NULL. It holds
 * signed documents if `has_documents` is set, and otherwise DCAT statements. */
static enum fc_err visit_record_keys(const struct fc_rdf *records, bool has_documents,
                                     struct key_visitor visitor)
{
    if (!records)
        return FC_OK;
    if (has_documents)
        return fc_newest_each(records, &visitor, visit_document_key);

    struct fc_dcat_names names;
    size_t count, run_length;
    const struct fc_rdf_triple *triples = fc_rdf_all(records, &count);
    enum fc_err err = FC_OK;
    fc_dcat_names_find(records, &names);
    /* Each run of triples has one subject. */
    for (size_t i = 0; i < count && err == FC_OK; i += run_length) {
        for (run_length = 1; i + run_length < count && triples[i + run_length].s == triples[i].s;)
            run_length++;
        if (fc_rdf_kind(records, triples[i].s) == FC_RDF_IRI &&
            (fc_dcat_kind_of(records, &names, &triples[i], run_length) & FC_DCAT_IS_ENTRY))
            err = visitor.visit(visitor.ctx, fc_rdf_term(records, triples[i].s).text);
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

struct name_filter {
    const struct fc_harvest_keys *wanted;
    struct fc_harvest_names *names;
};

static enum fc_err add_name_if_wanted(void *ctx, struct fc_span key)
{
    const struct name_filter *name_filter = ctx;
    const struct fc_hash key_hash = fc_key_hash(key);
    if (!fc_harvest_keys_have(name_filter->wanted, &key_hash))
        return FC_OK;
    return fc_harvest_names_add(name_filter->names, key);
}

enum fc_err fc_ownership_name_records(const struct fc_ownership_request *request,
                                      const struct fc_harvest_keys *keys,
                                      struct fc_harvest_names *names)
{
    struct name_filter name_filter = {keys, names};
    const struct key_visitor visitor = {add_name_if_wanted, &name_filter};
    enum fc_err err =
        visit_record_keys(request->public_records, request->has_signed_documents, visitor);
    if (err == FC_OK)
        err = visit_record_keys(request->group_records, request->has_signed_documents, visitor);
    fc_harvest_names_sort(names);
    return err;
}

static enum fc_err collect_source_keys(struct decision *decision)
{
    const struct fc_ownership_request *request = decision->request;
    enum fc_err err = add_record_keys(request->public_records, request->has_signed_documents,
                                      &decision->public_keys);
    fc_harvest_keys_sort(&decision->public_keys);
    if (err == FC_OK)
        err = add_record_keys(request->group_records, request->has_signed_documents,
                              &decision->published);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&decision->published, &decision->public_keys);
    for (size_t i = 0; i < request->hidden->count && err == FC_OK; i++)
        err = add_key(&decision->listed, fc_span_str(request->hidden->list[i]));
    if (err != FC_OK)
        return err;
    return fc_harvest_keys_merge(&decision->listed, &decision->published);
}

/* -- what the feed has ------------------------------------------------------------------------- */

static bool is_own(const struct fc_ownership_request *request, const struct fc_hash *key_hash)
{
    return fc_harvest_keys_have(request->own_public, key_hash) ||
           fc_harvest_keys_have(request->own_restricted, key_hash);
}

/* Handles an entry that this harvest did not list. A harvest may deliver only some records, so the
 * key stays claimed or foreign if it was before. */
static enum fc_err keep_earlier_verdict(struct decision *decision, const struct fc_hash *key_hash)
{
    enum fc_err err = FC_OK;
    if (fc_harvest_keys_have(&decision->was_claimed, key_hash))
        err = fc_harvest_keys_add(&decision->out->claimed, key_hash);
    if (err == FC_OK && fc_harvest_keys_have(&decision->was_foreign, key_hash))
        err = fc_harvest_keys_add(&decision->out->foreign, key_hash);
    return err;
}

static enum fc_err add_candidate(struct decision *decision, const struct fc_entry *entry,
                                 struct fc_span group)
{
    const char *own_group = fc_source_group(decision->request->source);
    char *key = (char *)fc_span_dup(entry->key);
    if (!key || !fc_list_room_of(decision->candidates, decision->candidate_count)) {
        free(key);
        return FC_E_NOMEM;
    }
    decision->candidates[decision->candidate_count++] =
        (struct candidate){.key = key,
                           .key_hash = entry->key_hash,
                           .version = entry->version,
                           .is_restricted = group.len > 0,
                           .is_in_group = own_group && fc_span_eq(group, fc_span_str(own_group))};
    return FC_OK;
}

/* Decides on a feed entry if its case is simple, and otherwise makes it a candidate. `group` is
 * empty for a public entry. The parts of a large dataset are not classified separately. */
static enum fc_err classify_entry(struct decision *decision, const struct fc_entry *entry,
                                  struct fc_span group)
{
    const struct fc_hash *key_hash = &entry->key_hash;
    if (fc_part_is(entry->key))
        return FC_OK;
    if (!fc_harvest_keys_have(&decision->listed, key_hash))
        return is_own(decision->request, key_hash) ? FC_OK
                                                   : keep_earlier_verdict(decision, key_hash);

    enum fc_err err = fc_harvest_keys_add(&decision->present, key_hash);
    if (err != FC_OK || is_own(decision->request, key_hash))
        return err;
    if (!fc_harvest_keys_have(decision->request->other_sources, key_hash))
        return add_candidate(decision, entry, group);
    /* Another source owns it. Leave it alone, but claim it in case that source is removed. */
    err = fc_harvest_keys_add(&decision->out->claimed, key_hash);
    if (err != FC_OK)
        return err;
    return fc_harvest_keys_add(&decision->out->foreign, key_hash);
}

/* Handles an entry that is a row of a register. The key is always foreign, even if the source owned
 * it first. */
static enum fc_err classify_register_row(struct decision *decision, const struct fc_hash *key_hash)
{
    fc_harvest_keys_remove(decision->request->own_public, key_hash);
    if (!fc_harvest_keys_have(&decision->listed, key_hash))
        return FC_OK;
    const enum fc_err err = fc_harvest_keys_add(&decision->present, key_hash);
    if (err != FC_OK)
        return err;
    return fc_harvest_keys_add(&decision->out->foreign, key_hash);
}

static enum fc_err classify_public(void *ctx, const struct fc_message_entry *entry)
{
    if (fc_entry_is_register_row(entry))
        return classify_register_row(ctx, &entry->entry.key_hash);
    return classify_entry(ctx, &entry->entry, fc_span(nullptr, 0));
}

static enum fc_err classify_restricted(void *ctx, const struct fc_own_offer *offer)
{
    return classify_entry(ctx, &offer->entry.entry, offer->group);
}

/* Classifies the feed's entries. FC_E_MISSING (an empty feed) and FC_E_DENIED (no reading key) are
 * tolerated. Without that key no restricted offer is listed, but none can be overwritten either, as
 * the node then refuses every new key. */
static enum fc_err classify_feed_entries(struct decision *decision)
{
    const struct fc_publisher *publisher = decision->request->publisher;
    struct fc_message_participant participant;
    struct fc_certificate certificate;
    enum fc_err err =
        fc_client_participant(publisher->client, &publisher->participant, &participant);
    if (err == FC_OK)
        err = fc_message_certificate(&participant, &certificate);
    if (err != FC_OK)
        return err;

    decision->incarnation = certificate.incarnation;
    err = fc_client_entries(publisher->client, &publisher->participant, classify_public, decision);
    if (err == FC_OK)
        err = fc_client_own_offers(publisher->client, &publisher->participant, classify_restricted,
                                   decision);
    fc_harvest_keys_sort(&decision->present);
    if (err == FC_OK || (err == FC_E_DENIED && decision->request->own_restricted->count == 0))
        decision->listed_version = participant.feed.version;
    return err == FC_E_MISSING || err == FC_E_DENIED ? FC_OK : err;
}

/* -- verdicts ---------------------------------------------------------------------------------- */

/* Returns the graph that holds the candidate's record, or NULL if the source withholds it. */
static const struct fc_rdf *records_of(const struct decision *decision,
                                       const struct candidate *candidate)
{
    if (fc_harvest_keys_have(&decision->public_keys, &candidate->key_hash))
        return decision->request->public_records;
    if (fc_harvest_keys_have(&decision->published, &candidate->key_hash))
        return decision->request->group_records;
    return nullptr;
}

/* Sets `*resembles` if the stored document and the source's record seem to describe the same thing.
 * They do if they share a trait, which is the hash of an identifying property, or 0 if that
 * property is absent. The publisher does not count as one, because a publisher has many
 * catalogues. */
static enum fc_err resembles_record(struct decision *decision, const struct candidate *candidate,
                                    struct fc_span document, bool *resembles)
{
    const struct fc_rdf *records = records_of(decision, candidate);
    fc_rdf_id entry;
    *resembles = false;
    if (!records)
        return FC_OK;
    enum fc_err err = decision->document ? FC_OK : fc_rdf_create(&decision->document);
    if (err == FC_OK)
        err = fc_imported_read(decision->document, candidate->key, FC_OK, document, &entry);
    if (err != FC_OK)
        return err;

    const struct fc_dcat_traits stored_traits = fc_dcat_traits_of(decision->document, entry);
    const struct fc_dcat_traits record_traits =
        fc_dcat_traits_of(records, fc_rdf_find_iri(records, candidate->key));
    for (enum fc_dcat_trait trait = FC_TRAIT_CONTENT; trait < FC_TRAITS; trait++)
        if (trait != FC_TRAIT_PUBLISHER && stored_traits.hashes[trait] != 0 &&
            stored_traits.hashes[trait] == record_traits.hashes[trait])
            *resembles = true;
    return FC_OK;
}

/* Returns false if the record came through other federations that the stored document does not
 * name. That document was then published independently, and must not be replaced. */
static bool has_same_origins(const struct decision *decision, const struct candidate *candidate,
                             struct fc_span document)
{
    const struct fc_rdf *records = records_of(decision, candidate);
    return !records || decision->request->has_signed_documents || document.len == 0 ||
           fc_dcat_origins_agree(records, fc_span_str(candidate->key), document);
}

/* Whether a harvest of this kind could have published the document. fc_dcat_is_split recognises the
 * documents that the DCAT importer writes: a DCAT source publishes only those, and a source of
 * signed documents never does. An unavailable document is empty, and passes. */
static bool looks_harvested(const struct decision *decision, struct fc_span document)
{
    return document.len == 0 ||
           fc_dcat_is_split(document) != decision->request->has_signed_documents;
}

static struct fc_span version_key(const struct candidate *candidate)
{
    return fc_span(&candidate->version, sizeof candidate->version);
}

static bool is_in_matched_version(const struct decision *decision,
                                  const struct candidate *candidate)
{
    return fc_hash_map_get(&decision->matched_versions, version_key(candidate)) != nullptr;
}

/* Decides for a source that has had no complete harvest yet, and so may adopt entries of its own
 * catalogue. A signed document must be identical to one that the source delivered. A DCAT entry
 * must resemble its record, or share its feed version with one that does. */
static enum fc_err decide_on_first_harvest(struct decision *decision, struct candidate *candidate,
                                           struct fc_span document)
{
    const struct fc_rdf *records = records_of(decision, candidate);
    /* An entry of an earlier incarnation is adopted: the previous machine's record of its owner is
     * lost. */
    bool adopts = fc_version_incarnation(candidate->version) < decision->incarnation;
    enum fc_err err = FC_OK;
    if (decision->request->has_signed_documents) {
        adopts = adopts || (records && fc_newest_has(records, candidate->key, document));
        candidate->verdict = adopts ? ADOPTED : BY_HAND;
        return FC_OK;
    }

    adopts = adopts || is_in_matched_version(decision, candidate);
    if (!adopts && document.len > 0) {
        err = resembles_record(decision, candidate, document, &adopts);
        if (err == FC_OK && adopts)
            err = fc_hash_map_add(&decision->matched_versions, version_key(candidate), nullptr, 0);
    }
    candidate->verdict = adopts ? ADOPTED : ADOPTED_IF_VERSION_MATCHES;
    return err;
}

/* Decides on a restricted offer that the source would make public or move to another group.
 * Normally the offer is left alone.
 *
 * A source that was restored from a backup (`restored->needs_check`) may have published the offer
 * itself, with settings that the backup lacks. The offer is then listed as disclosed or regrouped,
 * so that the operator can be warned. It is adopted only if the operator has accepted that risk,
 * and a harvest could have published it. */
static enum fc_err decide_other_audience(struct decision *decision, struct candidate *candidate,
                                         struct fc_span document)
{
    const struct fc_source_restored *restored = &decision->request->source->restored;
    const bool goes_public = fc_harvest_keys_have(&decision->public_keys, &candidate->key_hash);
    /* The offer had another group even at the time of the backup, so it was not this source's. */
    const bool was_foreign = candidate->version <= restored->version && !candidate->is_in_group;
    candidate->verdict = LEFT_SILENTLY;
    if (!restored->needs_check || was_foreign || !records_of(decision, candidate))
        return FC_OK;
    if (restored->accepted_risks & (goes_public ? FC_RISK_DISCLOSURE : FC_RISK_OTHER_GROUP)) {
        if (!looks_harvested(decision, document))
            return FC_OK;
        candidate->verdict = ADOPTED;
    }
    return fc_harvest_names_add(goes_public ? &decision->out->disclosed : &decision->out->regrouped,
                                fc_span_str(candidate->key));
}

/* Sets the candidate's verdict from its stored document. The first case that applies decides:
 * 1. A restricted offer whose audience would change is left to decide_other_audience.
 * 2. An entry that was published independently of another federation's record is left alone.
 * 3. The entry is adopted if the operator asked for a takeover, and the source has a record to
 * publish for it.
 * 4. It is adopted if the source claimed the key earlier, and could have published the document.
 * 5. In a first harvest, a document that looks harvested is left to decide_on_first_harvest.
 * 6. Any other entry counts as published by hand. */
static enum fc_err decide_on_document(struct decision *decision, struct candidate *candidate,
                                      struct fc_span document)
{
    const struct fc_ownership_request *request = decision->request;
    const bool is_claimed = fc_harvest_keys_have(&decision->was_claimed, &candidate->key_hash);
    const bool keeps_group = candidate->is_in_group &&
                             !fc_harvest_keys_have(&decision->public_keys, &candidate->key_hash);
    candidate->verdict = BY_HAND;
    if (candidate->is_restricted && !keeps_group)
        return decide_other_audience(decision, candidate, document);
    if (!has_same_origins(decision, candidate, document))
        candidate->verdict = LEFT_SILENTLY;
    else if ((request->takes_over && records_of(decision, candidate)) ||
             (is_claimed && looks_harvested(decision, document)))
        candidate->verdict = ADOPTED;
    else if (request->is_first_harvest && looks_harvested(decision, document))
        return decide_on_first_harvest(decision, candidate, document);
    return FC_OK;
}

static enum fc_err decide_on_candidates(struct decision *decision)
{
    struct fc_buf document = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < decision->candidate_count && err == FC_OK; i++) {
        struct candidate *candidate = &decision->candidates[i];
        fc_buf_clear(&document);
        err =
            fc_held_content_anywhere(decision->request->publisher, &candidate->key_hash, &document);
        /* If the stored document is unavailable, decide with an empty one. */
        if (err == FC_OK || err == FC_E_WITHHELD || err == FC_E_MISSING || err == FC_E_DENIED)
            err = decide_on_document(decision, candidate, fc_buf_span(&document));
    }
    fc_buf_finish(&document);
    return err;
}

/* Adds an adopted candidate to the source's keys. Any other becomes foreign, and is reported as
 * published by hand if the source could take it over. */
static enum fc_err apply_verdict(struct decision *decision, const struct candidate *candidate)
{
    const struct fc_ownership_request *request = decision->request;
    struct fc_ownership *out = decision->out;
    const struct fc_hash *key_hash = &candidate->key_hash;
    if (candidate->verdict == ADOPTED || (candidate->verdict == ADOPTED_IF_VERSION_MATCHES &&
                                          is_in_matched_version(decision, candidate))) {
        enum fc_err err = fc_harvest_keys_add(&out->claimed, key_hash);
        struct fc_harvest_keys *own =
            candidate->is_restricted ? request->own_restricted : request->own_public;
        if (err != FC_OK)
            return err;
        return fc_harvest_keys_add(own, key_hash);
    }

    enum fc_err err = fc_harvest_keys_add(&out->foreign, key_hash);
    if (err != FC_OK || candidate->verdict == LEFT_SILENTLY || !records_of(decision, candidate))
        return err;
    const bool is_public = fc_harvest_keys_have(&decision->public_keys, key_hash);
    return fc_harvest_names_add(is_public ? &out->by_hand_public : &out->by_hand_private,
                                fc_span_str(candidate->key));
}

/* A deleted entry stays claimed, so that it is the source's again if it turns out to exist. */
static enum fc_err exclude_deleted(struct decision *decision)
{
    const struct fc_ownership_request *request = decision->request;
    struct fc_ownership *out = decision->out;
    const struct fc_manual_deletion_search search = {.home = request->publisher->home,
                                                     .source = request->source,
                                                     .own_public = request->own_public,
                                                     .own_restricted = request->own_restricted,
                                                     .wanted = &decision->published,
                                                     .present = &decision->present,
                                                     .feed_version = decision->listed_version,
                                                     .restores_deleted = request->restores_deleted};
    const enum fc_err err = fc_manual_deletions_find(&search, &out->manual);
    for (size_t i = 0; i < out->manual.deleted.count; i++)
        if (fc_harvest_keys_have(&decision->public_keys, &out->manual.deleted.list[i]))
            out->excluded_public++;
    return err == FC_OK ? fc_harvest_keys_merge(&out->claimed, &out->manual.deleted) : err;
}

/* Fills in the result. The keys that the source would publish, but that are neither in the feed nor
 * its own, become `absent` and are claimed. Each candidate is adopted or becomes foreign. */
static enum fc_err apply_verdicts(struct decision *decision)
{
    const struct fc_ownership_request *request = decision->request;
    struct fc_ownership *out = decision->out;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < decision->published.count && err == FC_OK; i++) {
        const struct fc_hash *key_hash = &decision->published.list[i];
        if (!fc_harvest_keys_have(&decision->present, key_hash) && !is_own(request, key_hash) &&
            !fc_harvest_keys_have(&out->manual.deleted, key_hash))
            err = fc_harvest_keys_add(&out->absent, key_hash);
    }
    for (size_t i = 0; i < decision->candidate_count && err == FC_OK; i++)
        err = apply_verdict(decision, &decision->candidates[i]);

    fc_harvest_keys_sort(request->own_public);
    fc_harvest_keys_sort(request->own_restricted);
    fc_harvest_keys_sort(&out->foreign);
    fc_harvest_names_sort(&out->by_hand_public);
    fc_harvest_names_sort(&out->by_hand_private);
    fc_harvest_names_sort(&out->disclosed);
    fc_harvest_names_sort(&out->regrouped);
    if (err != FC_OK)
        return err;
    return fc_harvest_keys_merge(&out->claimed, &out->absent);
}

static enum fc_err read_sorted(const struct fc_home *home, const char *source, const char *file,
                               struct fc_harvest_keys *keys)
{
    enum fc_err err = fc_source_keys_load_file(home, source, file, keys);
    fc_harvest_keys_sort(keys);
    return err;
}

static void decision_finish(struct decision *decision)
{
    for (size_t i = 0; i < decision->candidate_count; i++)
        free(decision->candidates[i].key);
    free(decision->candidates);
    free(decision->public_keys.list);
    free(decision->published.list);
    free(decision->listed.list);
    free(decision->present.list);
    free(decision->was_claimed.list);
    free(decision->was_foreign.list);
    fc_hash_map_finish(&decision->matched_versions);
    fc_rdf_destroy(decision->document);
}

enum fc_err fc_ownership_decide(const struct fc_ownership_request *request,
                                struct fc_ownership *out)
{
    struct decision decision = {.request = request, .out = out};
    const struct fc_home *home = request->publisher->home;
    const char *name = request->source->name;
    enum fc_err err = read_sorted(home, name, FC_SOURCE_CLAIMED_KEYS, &decision.was_claimed);
    if (err == FC_OK)
        err = read_sorted(home, name, FC_SOURCE_FOREIGN_KEYS, &decision.was_foreign);
    if (err == FC_OK)
        err = collect_source_keys(&decision);
    if (err == FC_OK)
        err = classify_feed_entries(&decision);
    if (err == FC_OK)
        err = decide_on_candidates(&decision);
    if (err == FC_OK)
        err = exclude_deleted(&decision);
    if (err == FC_OK)
        err = apply_verdicts(&decision);
    decision_finish(&decision);
    return err;
}

/* -- between harvests -------------------------------------------------------------------------- */

enum fc_err fc_ownership_save(const struct fc_home *home, const char *source,
                              const struct fc_ownership *ownership)
{
    enum fc_err err =
        fc_source_keys_save_or_remove(home, source, FC_SOURCE_CLAIMED_KEYS, &ownership->claimed);
    if (err != FC_OK)
        return err;
    return fc_source_keys_save_or_remove(home, source, FC_SOURCE_FOREIGN_KEYS, &ownership->foreign);
}

struct digest_state {
    const struct fc_harvest_keys *own, *other_sources;
    struct fc_harvest_keys foreign;
    struct fc_hasher hasher;
};

/* Hashes an entry that is the source's own or foreign to it. The content hash (`commitment`) is
 * included only for its own entries, as the source never rewrites the others. */
static enum fc_err digest_entry(void *ctx, const struct fc_message_entry *message)
{
    struct digest_state *digest_state = ctx;
    const struct fc_entry *entry = &message->entry;
    const bool is_own_entry = fc_harvest_keys_have(digest_state->own, &entry->key_hash);
    if (!is_own_entry && !fc_harvest_keys_have(&digest_state->foreign, &entry->key_hash))
        return FC_OK;
    const uint8_t facts[] = {(uint8_t)entry->state, message->hidden,
                             fc_harvest_keys_have(digest_state->other_sources, &entry->key_hash)};
    fc_hasher_add(&digest_state->hasher, fc_span(entry->key_hash.b, sizeof entry->key_hash.b));
    fc_hasher_add(&digest_state->hasher, fc_span(facts, sizeof facts));
    if (is_own_entry)
        fc_hasher_add(&digest_state->hasher,
                      fc_span(entry->commitment.b, sizeof entry->commitment.b));
    return FC_OK;
}

enum fc_err fc_ownership_digest(const struct fc_publisher *publisher, const char *source,
                                const struct fc_harvest_keys *own,
                                const struct fc_harvest_keys *other_sources, uint64_t *digest)
{
    struct digest_state digest_state = {.own = own, .other_sources = other_sources};
    fc_hasher_init(&digest_state.hasher, "fedcat.owned.1");
    enum fc_err err =
        read_sorted(publisher->home, source, FC_SOURCE_FOREIGN_KEYS, &digest_state.foreign);
    if (err == FC_OK)
        err = fc_client_entries(publisher->client, &publisher->participant, digest_entry,
                                &digest_state);
    *digest = fc_get_be64(fc_hasher_end(&digest_state.hasher).b) | 1; /* never 0 */
    free(digest_state.foreign.list);
    return err == FC_E_MISSING ? FC_OK : err;
}
