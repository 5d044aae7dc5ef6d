/* A link resolves within the offer's own feed: to the entry whose key is the IRI, or else the IRI
 * without its fragment, or else to the only entry that has the IRI as its subject.
 *
 * Entries are looked up in the run's layers. A layer is one replica with its search index, in which
 * each entry has a document number (`doc`). Usually there is one layer. A private view, which is a
 * replica of decrypted restricted offers, has two: itself, and then the public replica. */
#include "store/derived/offers/assembly.h"

#include "store/index/analyser/identifier_terms.h"
#include "store/model/description/inheritance.h"
#include "store/model/document/graft.h"

/* The entry that an IRI resolves to in one feed. Offers share their company and addresses, so a run
 * caches these. */
struct target {
    struct fc_offer_layer *layer; /* NULL if nothing was found */
    uint32_t doc;
    struct fc_linked_entry entry;
    struct fc_span watched; /* hashes of the names that were looked up to find it */
    struct fc_signed_credentials credentials;
    bool has_credentials; /* `credentials` has been read */
};

/* The state of resolving one IRI. Every key and subject that is tried, even in vain, is watched
 * (names.h), so that the offer is assembled again when such an entry changes. */
struct search {
    struct fc_offer_run *run;
    const struct fc_hash *participant;
    const char *iri;
    bool is_service;             /* of a size, which inherits from it */
    struct fc_offer_job lookups; /* only collects the watched names */
    struct fc_arena scratch;
    /* A service that the IRI names, for when none can be inherited from: it is a size itself, has
     * sections, or shares its subject with another. Its sizes must not call it missing. */
    struct target fallback;
};

enum fc_service_status fc_assembly_status_of(const struct fc_entry *entry)
{
    if (entry->state == FC_CONTENT_REFUSED)
        return FC_SERVICE_TAKEN_DOWN;
    if (entry->status == FC_STATUS_DEPRECATED)
        return FC_SERVICE_DEPRECATED;
    if (entry->status == FC_STATUS_ENDED)
        return FC_SERVICE_ENDED;
    if (entry->status == FC_STATUS_REVOKED)
        return FC_SERVICE_REVOKED;
    return FC_SERVICE_ACTIVE;
}

/* Returns the node that describes the IRI in an entry, or NULL. A DID document or a label may have
 * a company's identifier, but does not describe the company. */
static const struct fc_stmt_node *find_node_for_iri(const struct fc_document *document,
                                                    const char *iri, const char *key)
{
    if (document->statements.is_did_document || strcmp(document->kind, "compliance") == 0)
        return nullptr;
    const struct fc_stmt_node *node = fc_statements_find(&document->statements, iri);
    if (node && node->properties)
        return node;
    /* If the IRI is the entry's key, it stands for the document's main subject. */
    return strcmp(key, iri) == 0 ? document->about.node : nullptr;
}

static struct fc_span copy_to_arena(struct fc_offer_run *run, struct fc_span bytes,
                                    enum fc_err *err)
{
    const char *copy = bytes.len > 0 ? fc_arena_copy(&run->arena, bytes) : "";
    if (!copy)
        *err = FC_E_NOMEM;
    return copy ? fc_span(copy, bytes.len) : (struct fc_span){};
}

/* An entry that may be the target of a link. Two kinds are a last resort: a supporting entry, which
 * only adds a detail to its subject, and a service that is not active, which may have a successor.
 */
struct candidate {
    struct target target;
    bool is_last_resort;
};

/* Packs what a size inherits from `node`, which may be NULL. Returns FC_E_MISSING if the document
 * has no such service. */
static enum fc_err pack_service(const struct search *search, const char *key,
                                const struct fc_document *document, const struct fc_stmt_node *node,
                                struct fc_buf *packed, struct fc_linked_entry *entry)
{
    enum fc_err err = FC_E_MISSING;
    if (node == document->about.node || strcmp(key, search->iri) == 0)
        err = fc_inheritance_pack(document, packed);
    entry->gives_only_status =
        err == FC_E_MISSING && node && strcmp(document->kind, "service") == 0;
    return entry->gives_only_status ? FC_OK : err;
}

/* Parses an entry, and packs its statements about the IRI into `out`. Returns FC_E_MISSING if it
 * cannot be parsed or has no such statements. */
static enum fc_err extract_statements(struct search *search, const struct fc_stored_entry *stored,
                                      struct candidate *out)
{
    struct fc_document document;
    struct fc_buf packed = {};
    enum fc_err err = fc_document_index_cached(search->run->description_cache, stored->content,
                                               nullptr, &document, nullptr, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_E_MISSING;

    const struct fc_stmt_node *node = find_node_for_iri(&document, search->iri, stored->key);
    if (search->is_service)
        err = pack_service(search, stored->key, &document, node, &packed, &out->target.entry);
    else
        err = node ? fc_graft_pack(&document.statements, node, nullptr, &packed) : FC_E_MISSING;
    if (err == FC_OK) {
        struct fc_linked_entry *entry = &out->target.entry;
        entry->statements = copy_to_arena(search->run, fc_buf_span(&packed), &err);
        entry->issuer =
            copy_to_arena(search->run, fc_span_str(document.issuer ? document.issuer : ""), &err);
        if (search->is_service && document.name)
            entry->name = copy_to_arena(search->run, fc_span_str(document.name), &err);
        out->is_last_resort = document.about.is_supporting;
    }
    fc_buf_finish(&packed);
    fc_document_finish(&document);
    return err;
}

/* Of several services, every replica keeps the same: the one with the best status, and then with
 * the lowest key. */
static void keep_as_fallback(struct search *search, const struct target *target)
{
    struct fc_linked_entry *kept = &search->fallback.entry;
    const bool is_better =
        target->entry.status < kept->status ||
        (target->entry.status == kept->status && fc_span_cmp(target->entry.key, kept->key) < 0);
    if (search->fallback.layer && !is_better)
        return;
    search->fallback = *target;
    fc_linked_entry_keep_only_status(kept);
}

/* Reads document `doc` as a possible target of the link, and watches it for changes. Returns
 * FC_E_MISSING if the entry says nothing about the IRI, or is neither active nor a service. An
 * entry that is too large is accepted without its statements, so that the offer's description is
 * reported as cut short. So is a service that is taken down, so that its sizes are marked. */
static enum fc_err read_candidate(struct search *search, struct fc_offer_layer *layer, uint32_t doc,
                                  struct candidate *out)
{
    struct fc_stored_entry stored;
    *out = (struct candidate){.target = {.layer = layer, .doc = doc}};
    fc_arena_clear(&search->scratch);
    enum fc_err err = fc_layer_read(layer, doc, FC_SUPPLEMENT_BYTES_MAX, &search->scratch, &stored);
    if (err != FC_OK)
        return err;

    fc_offer_job_watch(&search->lookups, fc_offer_name_of_key(search->participant, stored.key));
    /* Document numbers are watched only in the first layer, the replica that is being updated. */
    if (layer == search->run->layers)
        fc_offer_job_watch(&search->lookups, fc_offer_name_of_doc(doc));
    const enum fc_service_status status = fc_assembly_status_of(&stored.entry);
    if (!fc_docs_has(layer->visible, doc) || stored.entry.state == FC_CONTENT_MISSING ||
        (status != FC_SERVICE_ACTIVE && !search->is_service))
        return FC_E_MISSING;
    if (status != FC_SERVICE_TAKEN_DOWN && stored.entry.size <= FC_SUPPLEMENT_BYTES_MAX)
        err = extract_statements(search, &stored, out);
    if (err != FC_OK)
        return err;

    struct fc_linked_entry *entry = &out->target.entry;
    entry->iri = copy_to_arena(search->run, fc_span_str(search->iri), &err);
    entry->key = copy_to_arena(search->run, stored.entry.key, &err);
    entry->commitment = stored.entry.commitment;
    entry->status = status;
    out->is_last_resort |= status != FC_SERVICE_ACTIVE;
    entry->is_restricted = layer->replica->derived; /* only a private view is `derived` */
    if (err == FC_OK && search->is_service)
        keep_as_fallback(search, &out->target);
    return err == FC_OK && entry->gives_only_status ? FC_E_MISSING : err;
}

static enum fc_err find_by_key(struct search *search, struct fc_span key, struct target *out)
{
    const struct fc_hash key_hash = fc_key_hash(key);
    enum fc_err err = FC_E_MISSING;
    fc_offer_job_watch(&search->lookups,
                       fc_offer_name_in_feed(search->participant, fc_get_be32(key_hash.b)));
    for (uint32_t i = 0; i < search->run->layer_count && err == FC_E_MISSING; i++) {
        struct fc_offer_layer *layer = &search->run->layers[i];
        struct candidate candidate;
        uint32_t generation, doc = 0;
        err = fc_layer_generation(layer, search->participant, &generation);
        if (err == FC_OK)
            err = fc_layer_find(layer, generation, &key_hash, &doc);
        if (err == FC_OK)
            err = read_candidate(search, layer, doc, &candidate);
        if (err == FC_OK)
            *out = candidate.target;
    }
    return err;
}

/* Counts the entries that have the IRI as their subject. Element 0 of each array is for ordinary
 * entries, and element 1 for last resorts. In Gaia-X Tagus, a company's registration number and its
 * terms often have the company as their subject. Such entries therefore count only if there is no
 * ordinary one. */
struct tally {
    struct target last[2]; /* the entry that was counted last */
    uint32_t count[2];
    bool too_many; /* a lookup reached its limit, so the counts may be incomplete */
};

static enum fc_err count_in_layer(struct search *search, struct fc_offer_layer *layer,
                                  struct tally *tally)
{
    uint32_t generation, docs[FC_SAME_SUBJECT_MAX], count = 0;
    enum fc_err err = fc_layer_generation(layer, search->participant, &generation);
    if (err == FC_OK)
        err = fc_layer_find_by_subject(
            layer, generation, fc_column_of_subject(fc_span_str(search->iri)), docs, &count);
    tally->too_many |= count == FC_SAME_SUBJECT_MAX;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct candidate candidate;
        err = read_candidate(search, layer, docs[i], &candidate);
        if (err == FC_OK) {
            tally->last[candidate.is_last_resort] = candidate.target;
            tally->count[candidate.is_last_resort]++;
        } else if (err == FC_E_MISSING) {
            err = FC_OK;
        }
    }
    return err;
}

/* Sets `*out` if exactly one entry qualifies. If there is none or the subject is ambiguous, leaves
 * `*out` alone and still returns FC_OK. */
static enum fc_err find_by_subject(struct search *search, struct target *out)
{
    struct tally tally = {};
    enum fc_err err = FC_OK;
    fc_offer_job_watch(&search->lookups,
                       fc_offer_name_of_subject(search->participant, search->iri));
    for (uint32_t i = 0; i < search->run->layer_count && err == FC_OK; i++)
        err = count_in_layer(search, &search->run->layers[i], &tally);
    const bool last_resort = tally.count[false] == 0;
    if (err == FC_OK && tally.count[last_resort] == 1 && !tally.too_many)
        *out = tally.last[last_resort];
    return err;
}

static enum fc_err search_feed(struct fc_offer_run *run, const struct fc_hash *participant,
                               const char *iri, bool is_service, struct target *out)
{
    struct search search = {
        .run = run, .participant = participant, .iri = iri, .is_service = is_service};
    const size_t before_fragment = strcspn(iri, "#");
    *out = (struct target){};
    enum fc_err err = find_by_key(&search, fc_span_str(iri), out);
    if (err == FC_E_MISSING && iri[before_fragment])
        err = find_by_key(&search, fc_span(iri, before_fragment), out);
    if (err == FC_E_MISSING)
        err = find_by_subject(&search, out);
    if (!out->layer)
        *out = search.fallback;

    /* A private view learns of changes to public entries only per feed (facts.h). */
    if (run->layer_count > 1)
        fc_offer_job_watch(&search.lookups, fc_offer_name_of_feed(participant));
    if (err == FC_OK)
        err = fc_buf_check(&search.lookups.watched);
    if (err == FC_OK)
        out->watched = copy_to_arena(run, fc_buf_span(&search.lookups.watched), &err);
    fc_offer_job_finish(&search.lookups);
    fc_arena_finish(&search.scratch);
    return err;
}

/* Resolves an IRI through the run's cache. `*out` is valid until the next call. */
static enum fc_err resolve_link(struct fc_offer_run *run, struct fc_offer_job *job,
                                const struct fc_hash *participant, const char *iri, bool is_service,
                                struct target **out)
{
    const struct fc_hash hash =
        fc_hash2(is_service ? "fedcat.service.1" : "fedcat.link.1",
                 fc_span(participant->b, sizeof participant->b), fc_span_str(iri));
    const struct fc_span key = fc_span(hash.b, sizeof hash.b);
    enum fc_err err = FC_OK;
    if (!fc_hash_map_get(&run->links, key)) {
        struct target target;
        err = search_feed(run, participant, iri, is_service, &target);
        if (err == FC_OK)
            err = fc_hash_map_add(&run->links, key, &target, sizeof target);
    }

    *out = fc_hash_map_get(&run->links, key);
    if (!*out)
        return err == FC_OK ? FC_E_NOMEM : err;
    if (job)
        fc_buf_append(&job->watched, (*out)->watched.data, (*out)->watched.len);
    return FC_OK;
}

struct assembler {
    struct fc_offer_run *run;
    struct fc_offer_job *job;
    const struct fc_stored_entry *stored;
    enum fc_err err; /* the first error in find_linked, which cannot return one */
};

/* The describer's callback for a link. Returns false if the IRI resolves to nothing, or to the
 * entry itself. */
static bool find_linked(void *ctx, const char *iri, bool is_service, struct fc_linked_entry *out)
{
    struct assembler *assembler = ctx;
    struct target *target = nullptr;
    if (assembler->err == FC_OK)
        assembler->err = resolve_link(assembler->run, assembler->job,
                                      &assembler->stored->participant, iri, is_service, &target);
    if (!target || !target->layer || fc_span_eq(target->entry.key, assembler->stored->entry.key))
        return false;
    *out = target->entry;
    return true;
}

enum fc_err fc_assembly_describe(struct fc_offer_run *run, struct fc_offer_job *job,
                                 const struct fc_stored_entry *stored, struct fc_document *out)
{
    struct assembler assembler = {run, job, stored, FC_OK};
    const struct fc_document_extras extras = {.is_assembled = true,
                                              .find = find_linked,
                                              .ctx = &assembler,
                                              .supplement_out = &job->supplement};
    const enum fc_err err = fc_document_index_cached(run->description_cache, stored->content,
                                                     &extras, out, nullptr, nullptr);
    if (err != FC_OK) {
        fc_buf_clear(&job->supplement);
        return err == FC_E_NOMEM ? err : FC_E_JSON;
    }
    if (assembler.err != FC_OK)
        fc_document_finish(out);
    return assembler.err;
}

enum fc_err fc_assembly_linked_credentials(struct fc_offer_run *run, struct fc_offer_job *job,
                                           const struct fc_hash *participant, const char *iri,
                                           struct fc_signed_credentials *out)
{
    struct target *target = nullptr;
    struct fc_stored_entry stored;
    *out = (struct fc_signed_credentials){};
    enum fc_err err = resolve_link(run, job, participant, iri, false, &target);
    if (err != FC_OK || !target->layer)
        return err;
    if (!target->has_credentials) {
        err = fc_layer_read(target->layer, target->doc, FC_SUPPLEMENT_BYTES_MAX, &run->arena,
                            &stored);
        if (err == FC_OK)
            err = fc_signed_credentials_read(stored.content, &run->arena, &target->credentials);
        target->has_credentials = err == FC_OK;
    }
    *out = target->credentials;
    return err;
}

enum fc_err fc_assembly_read_service(struct fc_offer_run *run, const struct fc_hash *participant,
                                     const char *iri, struct fc_arena *arena,
                                     struct fc_stored_entry *out)
{
    struct target *target = nullptr;
    const enum fc_err err = resolve_link(run, nullptr, participant, iri, true, &target);
    if (err != FC_OK || !target->layer || target->entry.gives_only_status)
        return err == FC_OK ? FC_E_MISSING : err;
    return fc_layer_read(target->layer, target->doc, SIZE_MAX, arena, out);
}
