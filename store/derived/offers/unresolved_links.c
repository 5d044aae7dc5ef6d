#include "store/derived/offers/unresolved_links.h"

#include "store/derived/offers/evidence.h"
#include "store/index/analyser/identifier_terms.h"
#include "store/index/postings/column_pages.h"

/* The state of one attempt. `needs_parsing` is set as soon as a lookup finds anything. */
struct attempt {
    struct fc_offer_run *run;
    struct fc_offer_job *job;
    const struct fc_stored_entry *offer;
    uint32_t service_link; /* the hash as a subject of the link to the offer's service; or 0 */
    bool needs_parsing;
};

/* The value is 0 if the document has none, or is not merged into the columns yet. */
static enum fc_err read_link_column(const struct attempt *attempt, unsigned index, uint32_t *value)
{
    const uint32_t doc = attempt->offer->doc;
    const struct fc_index_key key =
        fc_index_key_column(FC_COLUMN_LINKS + index, doc / FC_COLUMN_PAGE);
    struct fc_span row;
    const enum fc_err err = fc_offer_row_get(attempt->run->layers[0].txn, key, &row);
    *value = 0;
    if (err != FC_OK || row.len == 0)
        return err;
    return fc_column_page_value(row, doc, value);
}

/* Only the first four bytes of the key's hash are known. A collision merely costs the shortcut. */
static enum fc_err look_for_key(struct attempt *attempt, uint32_t hash)
{
    struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_ENTRY, attempt->offer->generation);
    uint8_t bytes[sizeof hash];
    bool exists = false;
    fc_put_be32(bytes, hash);
    fc_offer_key_append(&prefix, bytes, sizeof bytes);
    const enum fc_err err = fc_offer_rows_exist(attempt->run->layers[0].txn, prefix, &exists);
    attempt->needs_parsing |= exists;
    return err;
}

static enum fc_err look_for_subject(struct attempt *attempt, uint32_t hash)
{
    uint32_t docs[FC_SAME_SUBJECT_MAX], count = 0;
    const enum fc_err err = fc_layer_find_by_subject(
        attempt->run->layers, attempt->offer->generation, hash, docs, &count);
    attempt->needs_parsing |= count > 0;
    return err;
}

/* Makes the same lookups as assembly.c, and watches the same names. */
static enum fc_err watch_links(struct attempt *attempt)
{
    for (unsigned index = 0; index < FC_LINK_COLUMNS && !attempt->needs_parsing; index++) {
        const enum fc_link_hash kind = index % FC_LINK_HASHES;
        uint32_t hash;
        enum fc_err err = read_link_column(attempt, index, &hash);
        if (err != FC_OK)
            return err;
        if (hash == 0 && kind == FC_LINK_AS_SUBJECT) {
            /* This hash is never 0, so the list has ended. An empty list means that the
             * analyser has left this document to a full job. */
            attempt->needs_parsing = index == 0;
            return FC_OK;
        }
        if (kind == FC_LINK_AS_SUBJECT && hash == attempt->service_link) {
            /* The service has been found by its key. Another link with that hash is looked up. */
            attempt->service_link = 0;
            index += FC_LINK_HASHES - 1;
            continue;
        }

        fc_offer_job_watch(attempt->job, fc_offer_name_in_feed(&attempt->offer->participant, hash));
        if (kind == FC_LINK_AS_SUBJECT)
            err = look_for_subject(attempt, hash);
        else
            err = look_for_key(attempt, hash);
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

/* Makes the same lookups as attest.c. The credential's id is the key, if there is one. */
static enum fc_err watch_evidence(struct attempt *attempt)
{
    const struct fc_stored_entry *offer = attempt->offer;
    uint32_t subject = 0;
    bool has_any_evidence = false;
    enum fc_err err = fc_layer_subject(attempt->run->layers, offer->doc, &subject);
    if (err == FC_OK)
        err = fc_evidence_exists(attempt->run, nullptr, &has_any_evidence);

    const struct fc_offer_name names[] = {
        fc_offer_name_of_labelled(&offer->entry.key_hash),
        fc_offer_name_in_feed(&offer->participant, fc_get_be32(offer->entry.key_hash.b)),
        fc_offer_name_of_holder(&offer->participant),
        fc_offer_name_in_feed(&offer->participant, subject)};
    const size_t count = subject ? 4 : 3; /* 0 means that the offer has no separate subject */
    for (size_t i = 0; i < count && err == FC_OK && !attempt->needs_parsing; i++) {
        fc_offer_job_watch(attempt->job, names[i]);
        if (has_any_evidence)
            err = fc_evidence_exists(attempt->run, &names[i], &attempt->needs_parsing);
    }
    return err;
}

/* What a run keeps of a service, for all its sizes. */
struct plain_service {
    bool needs_parsing; /* it is not shown or not active, links an entry, or has evidence */
    struct fc_hash commitment;
    uint32_t as_subject;
    struct fc_span watched;
};

/* A size depends on all that its service's own job does, because it inherits attestations. */
static enum fc_err examine_service(struct fc_offer_run *run, uint32_t generation,
                                   struct fc_span key, struct plain_service *out)
{
    struct fc_offer_layer *layer = run->layers;
    const struct fc_hash key_hash = fc_key_hash(key);
    struct fc_offer_job job = {};
    struct fc_stored_entry service;
    struct attempt attempt = {.run = run, .job = &job, .offer = &service};
    uint32_t doc;
    *out = (struct plain_service){.needs_parsing = true, .as_subject = fc_column_of_subject(key)};
    enum fc_err err = fc_layer_find(layer, generation, &key_hash, &doc);
    if (err == FC_OK)
        err = fc_layer_read(layer, doc, 0, &run->arena, &service); /* 0: no content */
    if (err != FC_OK || service.entry.state != FC_CONTENT_PRESENT ||
        service.entry.status != FC_STATUS_ACTIVE)
        return err == FC_E_MISSING ? FC_OK : err;

    fc_offer_job_watch(&job, fc_offer_name_of_doc(doc));
    if (fc_docs_has(layer->follow_up, doc))
        err = watch_links(&attempt);
    if (err == FC_OK && !attempt.needs_parsing)
        err = watch_evidence(&attempt); /* this also watches its key */
    out->needs_parsing = attempt.needs_parsing;
    out->commitment = service.entry.commitment;
    out->watched = fc_span(fc_arena_copy(&run->arena, fc_buf_span(&job.watched)), job.watched.len);
    if (err == FC_OK && (job.watched.failed || !out->watched.data))
        err = FC_E_NOMEM;
    fc_offer_job_finish(&job);
    return err;
}

/* Checks that the supplement holds just the service that the size's link finds today. */
static enum fc_err watch_service(struct attempt *attempt, struct fc_span supplement)
{
    struct fc_offer_run *run = attempt->run;
    struct fc_linked_entry link;
    attempt->needs_parsing = !fc_supplement_next(&supplement, &link) || supplement.len > 0 ||
                             !link.is_service || link.status != FC_SERVICE_ACTIVE ||
                             !fc_span_eq(link.iri, link.key);
    if (attempt->needs_parsing)
        return FC_OK;
    const struct fc_hash hash = fc_hash2(
        "fedcat.service.1",
        fc_span(attempt->offer->participant.b, sizeof attempt->offer->participant.b), link.key);
    const struct fc_span key = fc_span(hash.b, sizeof hash.b);
    if (!fc_hash_map_get(&run->plain_services, key)) {
        struct plain_service examined;
        enum fc_err err = examine_service(run, attempt->offer->generation, link.key, &examined);
        if (err == FC_OK)
            err = fc_hash_map_add(&run->plain_services, key, &examined, sizeof examined);
        if (err != FC_OK)
            return err;
    }
    const struct plain_service *service = fc_hash_map_get(&run->plain_services, key);
    attempt->needs_parsing =
        service->needs_parsing || !fc_hash_eq(&service->commitment, &link.commitment);
    attempt->service_link = service->as_subject;
    fc_buf_append(&attempt->job->watched, service->watched.data, service->watched.len);
    return FC_OK;
}

enum fc_err fc_unresolved_links_watch(struct fc_offer_run *run, struct fc_offer_job *job,
                                      const struct fc_stored_entry *located,
                                      struct fc_span supplement, bool *is_done)
{
    struct attempt attempt = {.run = run, .job = job, .offer = located};
    const size_t watched_len = job->watched.len;
    *is_done = false;
    /* A restricted offer may also link public entries, which are in another layer. */
    if (run->layer_count > 1)
        return FC_OK;

    enum fc_err err = supplement.len > 0 ? watch_service(&attempt, supplement) : FC_OK;
    if (err == FC_OK)
        err = watch_links(&attempt);
    if (err == FC_OK && !attempt.needs_parsing)
        err = watch_evidence(&attempt);
    *is_done = err == FC_OK && !attempt.needs_parsing;
    if (!*is_done)
        job->watched.len = watched_len;
    return err;
}
