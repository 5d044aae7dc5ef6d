/* The offer editor's forms. GET /v1/account/forms lists the classes that a new offer can have, and
 * GET /v1/account/form describes the fields of one form. Large rule sets make both slow, so the
 * responses are built on a job thread. */
#include <stdlib.h>

#include "node/http/offers/internal.h"
#include "node/http/offers/offers.h"
#include "node/http/server/rules.h"
#include "node/http/v1/v1.h"

struct job {
    struct fc_ruleset *rules;                     /* NULL: none are in force */
    char kind[24], language[16], class_iri[1024]; /* query parameters; empty if absent */
    uint64_t shape; /* the index of a shape of the rules, or UINT64_MAX */
    struct fc_json *json;
    enum fc_err err;
};

static void destroy_job(void *arg)
{
    struct job *job = arg;
    fc_ruleset_release(job->rules);
    fc_json_destroy(job->json);
    free(job);
}

/* Returns the shapes and the vocabulary that the rule set has for this kind of entry, if any. The
 * built-in shapes are left for the caller to set. */
static struct fc_form_source source_of(const struct job *job, const char *kind)
{
    struct fc_form_source source = {.rules.language = job->language[0] ? job->language : "en"};
    const int index = fc_ruleset_kind_index(fc_span_str(kind));
    if (job->rules && index >= 0) {
        source.rules.shapes = fc_ruleset_shapes(job->rules, (unsigned)index);
        source.rules.vocabulary = fc_ruleset_vocabulary_graph(job->rules, (unsigned)index);
    }
    return source;
}

static void list_forms(void *arg)
{
    static const char *const kinds[] = {"dataset", "data service", "service", "resource"};
    struct job *job = arg;
    fc_json_object(job->json, nullptr);
    fc_json_array(job->json, "forms");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0] && job->err == FC_OK; i++) {
        const struct fc_form_source source = source_of(job, kinds[i]);
        job->err = fc_form_classes_json(job->json, &source, kinds[i]);
    }
    fc_json_end(job->json);
    fc_json_end(job->json);
}

static void describe_form(void *arg)
{
    struct job *job = arg;
    struct fc_built_in_shapes built_in;
    struct fc_form_source source = source_of(job, job->kind);
    const struct fc_shacl_shapes *shapes = source.rules.shapes;
    const struct fc_shacl_shape *shape = nullptr;
    if (job->shape != UINT64_MAX) {
        if (!shapes || job->shape >= fc_shacl_shape_count(shapes)) {
            job->err = FC_E_MISSING;
            return;
        }
        shape = fc_shacl_shape_at(shapes, job->shape);
    }
    job->err = fc_built_in_shapes_init(&built_in, job->kind);
    source.built_in = built_in.shapes;
    if (job->err == FC_OK) {
        job->err =
            fc_form_json(job->json, &source, job->class_iri[0] ? job->class_iri : nullptr, shape);
    }
    fc_built_in_shapes_finish(&built_in);
}

static void reply_with_result(struct fc_http_call *call)
{
    struct job *job = fc_http_kept(call);
    fc_api_reply_json(call, job->json, job->err, "the form cannot be described");
    job->json = nullptr;
}

static void start_job(struct fc_http_call *call, void (*work)(void *arg))
{
    struct job *job = fc_http_keep_new(call, sizeof *job, destroy_job);
    if (!job)
        return;
    job->shape = UINT64_MAX;
    job->json = fc_json_create();
    if (fc_offers_query(call, "kind", job->kind, sizeof job->kind) &&
        fc_offers_query(call, "language", job->language, sizeof job->language) &&
        fc_offers_query(call, "class", job->class_iri, sizeof job->class_iri) &&
        fc_http_query_uint(call, "shape", UINT32_MAX, &job->shape) &&
        fc_http_ruleset(call, &job->rules)) {
        fc_http_work(call, work, reply_with_result);
    }
}

void fc_offers_get_forms(struct fc_http_call *call)
{
    start_job(call, list_forms);
}

void fc_offers_get_form(struct fc_http_call *call)
{
    start_job(call, describe_form);
}
