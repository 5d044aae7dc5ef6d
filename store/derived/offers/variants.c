#include "store/derived/offers/variants.h"

#include "store/derived/offers/assembly.h"
#include "store/model/description/size_claims.h"

/* What a run keeps of a service, for all its sizes. */
struct service {
    struct fc_span attestations, watched, claims;
};

static enum fc_err keep(struct fc_offer_run *run, const struct fc_buf *bytes, struct fc_span *out)
{
    const char *copy =
        fc_arena_copy(&run->arena, bytes->len > 0 ? fc_buf_span(bytes) : fc_span("", 0));
    *out = fc_span(copy, copy ? bytes->len : 0);
    return copy ? fc_buf_check(bytes) : FC_E_NOMEM;
}

/* Does the work of the service's own job again, because that may not have run yet. */
static enum fc_err examine_service(struct fc_offer_run *run, const struct fc_stored_entry *stored,
                                   struct fc_arena *arena, struct service *out)
{
    struct fc_offer_job job = {};
    struct fc_document document;
    struct fc_buf claims = {};
    enum fc_err err = fc_assembly_describe(run, &job, stored, &document);
    if (err == FC_OK) {
        err = fc_attest_offer(&(struct fc_attester){
            .run = run, .job = &job, .stored = stored, .document = &document, .arena = arena});
        fc_service_claims(&document.about, &claims);
        fc_document_finish(&document);
    }
    err = err == FC_OK ? keep(run, &claims, &out->claims) : err;
    err = err == FC_OK ? keep(run, &job.attestations, &out->attestations) : err;
    err = err == FC_OK ? keep(run, &job.watched, &out->watched) : err;
    fc_buf_finish(&claims);
    fc_offer_job_finish(&job);
    return err == FC_E_JSON ? FC_OK : err;
}

static enum fc_err add_service(struct fc_offer_run *run, const struct fc_hash *participant,
                               const char *iri, struct fc_span key)
{
    struct service service = {};
    struct fc_stored_entry stored;
    struct fc_arena arena = {};
    enum fc_err err = fc_assembly_read_service(run, participant, iri, &arena, &stored);
    if (err == FC_OK)
        err = examine_service(run, &stored, &arena, &service);
    fc_arena_finish(&arena);
    return err == FC_OK || err == FC_E_MISSING
               ? fc_hash_map_add(&run->services, key, &service, sizeof service)
               : err;
}

enum fc_err fc_variant_inherit(struct fc_attester *attester)
{
    struct fc_offer_run *run = attester->run;
    const struct fc_hash *participant = &attester->stored->participant;
    const struct fc_description *size = &attester->document->about;
    const char *addition = nullptr;
    if (!size->has_inherited)
        return FC_OK;
    const struct fc_hash hash =
        fc_hash2("fedcat.service.1", fc_span(participant->b, sizeof participant->b),
                 fc_span_str(size->variant_of));
    const struct fc_span key = fc_span(hash.b, sizeof hash.b);
    enum fc_err err = fc_hash_map_get(&run->services, key)
                          ? FC_OK
                          : add_service(run, participant, size->variant_of, key);
    const struct service *service = fc_hash_map_get(&run->services, key);
    if (!service)
        return err == FC_OK ? FC_E_NOMEM : err;
    fc_buf_append(&attester->job->watched, service->watched.data, service->watched.len);
    if (service->attestations.len > 0)
        err = fc_size_addition(service->claims, size, &addition);
    attester->inherited = service->attestations;
    attester->differs_from_service = addition != nullptr;
    return err;
}
