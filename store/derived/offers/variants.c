#include "store/derived/offers/variants.h"

#include <stdlib.h>

#include "store/derived/offers/assembly.h"
#include "store/derived/offers/attest.h"
#include "store/util/sorted.h"

/* -- what an offer claims ---------------------------------------------------------------------- */

/* A claim is the hash of a kind and a text. A size may make only those that its service makes. */
enum claim { PROVIDER, PARTY, SITE, LAW, LEFTOVER, CATEGORY, BROADER_CATEGORY };

static struct fc_hash hash_of(enum claim kind, const char *text)
{
    const uint8_t byte = (uint8_t)kind;
    return fc_hash2("fedcat.claim.1", fc_span(&byte, 1), fc_span_str(text ? text : ""));
}

/* NULL stands for something that is unknown. */
static void add_claim(struct fc_buf *claims, enum claim kind, const char *text)
{
    const struct fc_hash hash = hash_of(kind, text);
    fc_buf_append(claims, &hash, sizeof hash);
}

static void add_claims(struct fc_buf *claims, enum claim kind, struct fc_desc_strings texts)
{
    for (uint32_t i = 0; i < texts.count; i++)
        add_claim(claims, kind, texts.items[i]);
}

static void list_claims(const struct fc_description *about, struct fc_buf *claims)
{
    for (uint32_t i = 0; i < about->providers.count; i++) {
        const struct fc_desc_agent *provider = &about->providers.items[i];
        if (provider->iri)
            add_claim(claims, PROVIDER, provider->iri);
        for (uint32_t k = 0; k < provider->names.count; k++)
            add_claim(claims, PROVIDER, provider->names.items[k].text);
    }
    for (uint32_t i = 0; i < about->jurisdictions.count; i++) {
        const struct fc_desc_jurisdiction *each = &about->jurisdictions.items[i];
        add_claim(claims, LAW, each->country);
        if (each->party || each->role == FC_JURISDICTION_PARENT ||
            each->role == FC_JURISDICTION_SUBCONTRACTOR)
            add_claim(claims, PARTY, each->party);
    }
    add_claims(claims, LAW, about->jurisdiction_only);
    add_claims(claims, SITE, about->hosting);
    add_claims(claims, SITE, about->site_codes);
    add_claims(claims, SITE, about->hosting_only);
    if (about->jurisdiction_only.count == 0)
        add_claim(claims, LAW, NULL);
    if (about->hosting_only.count == 0)
        add_claim(claims, SITE, NULL);
    for (uint32_t i = 0; i < about->not_understood.count; i++) {
        const struct fc_desc_unread *unread = &about->not_understood.items[i];
        if (unread->fact == FC_UNREAD_HOSTING || unread->fact == FC_UNREAD_JURISDICTION)
            add_claim(claims, LEFTOVER, unread->text);
    }
}

static const struct fc_code *broader_category(const struct fc_code *category)
{
    return category->family ? fc_code_find(FC_CODES_CATEGORY, fc_span_str(category->family)) : NULL;
}

static void list_categories(const struct fc_description *about, struct fc_buf *claims)
{
    for (uint32_t i = 0; i < about->categories.count; i++) {
        const struct fc_code *category = about->categories.items[i].code;
        add_claim(claims, CATEGORY, category->code);
        while ((category = broader_category(category)))
            add_claim(claims, BROADER_CATEGORY, category->code);
    }
}

/* -- services ---------------------------------------------------------------------------------- */

/* What a run keeps of a service, for all its sizes. */
struct service {
    struct fc_span attestations, watched;
    struct fc_span claims; /* sorted hashes */
};

static int compare_hashes(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_hash));
}

static bool has_claim(const struct service *service, struct fc_hash claim)
{
    return service->claims.len > 0 &&
           bsearch(&claim, service->claims.data, service->claims.len / sizeof claim, sizeof claim,
                   compare_hashes);
}

/* A narrower or a broader category is related. */
static bool is_related(const struct service *service, const struct fc_code *category)
{
    if (has_claim(service, hash_of(BROADER_CATEGORY, category->code)))
        return true;
    while (category && !has_claim(service, hash_of(CATEGORY, category->code)))
        category = broader_category(category);
    return category != NULL;
}

static enum fc_err check_size(const struct service *service, const struct fc_description *size,
                              bool *is_covered)
{
    struct fc_buf claims = {0};
    list_claims(size, &claims);
    /* A full list of leftovers may have been cut. */
    *is_covered = size->not_understood.count < FC_UNREAD_LISTED_MAX && !size->links_cut;
    for (size_t at = 0; *is_covered && at < claims.len; at += sizeof(struct fc_hash)) {
        struct fc_hash claim;
        memcpy(&claim, claims.data + at, sizeof claim);
        *is_covered = has_claim(service, claim);
    }
    for (uint32_t i = 0; *is_covered && i < size->categories.count; i++)
        *is_covered = is_related(service, size->categories.items[i].code);
    const enum fc_err err = fc_buf_check(&claims);
    fc_buf_finish(&claims);
    return err;
}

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
    struct fc_offer_job job = {0};
    struct fc_document document;
    struct fc_buf claims = {0};
    enum fc_err err = fc_assembly_describe(run, &job, stored, &document);
    if (err == FC_OK) {
        err = fc_attest_offer(&(struct fc_attester){
            .run = run, .job = &job, .stored = stored, .document = &document, .arena = arena});
        list_claims(&document.about, &claims);
        list_categories(&document.about, &claims);
        fc_document_finish(&document);
    }
    claims.len =
        sizeof(struct fc_hash) * fc_sort_unique(claims.data, claims.len / sizeof(struct fc_hash),
                                                sizeof(struct fc_hash), compare_hashes);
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
    struct service service = {0};
    struct fc_stored_entry stored;
    struct fc_arena arena = {0};
    enum fc_err err = fc_assembly_read_service(run, participant, iri, &arena, &stored);
    if (err == FC_OK)
        err = examine_service(run, &stored, &arena, &service);
    fc_arena_finish(&arena);
    return err == FC_OK || err == FC_E_MISSING
               ? fc_hash_map_add(&run->services, key, &service, sizeof service)
               : err;
}

enum fc_err fc_variant_service_attestations(struct fc_offer_run *run, struct fc_offer_job *job,
                                            const struct fc_hash *participant,
                                            const struct fc_description *size, struct fc_span *out)
{
    bool is_covered = false;
    *out = (struct fc_span){0};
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
    fc_buf_append(&job->watched, service->watched.data, service->watched.len);
    if (service->attestations.len > 0)
        err = check_size(service, size, &is_covered);
    if (is_covered)
        *out = service->attestations;
    return err;
}
