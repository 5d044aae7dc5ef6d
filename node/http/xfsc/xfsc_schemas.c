/* XFSC's schema routes, which serve the files of the federation's rule set. A schema's id is its
 * file's name. */
#include "node/http/xfsc/xfsc.h"

#include <stdlib.h>

#include "node/http/server/rules.h"
#include "store/derived/rules/ruleset_file.h"
#include "store/rdf/write/write.h"
#include "store/util/ascii.h"

/* XFSC calls a SKOS code list a vocabulary, and other statements an ontology. The rule set gives
 * both the role FC_RULESET_VOCABULARY. TYPES is the number of types, and also means "none". */
enum schema_type { ONTOLOGY, SHAPE, VOCABULARY, JSON_SCHEMA, XML_SCHEMA, TYPES };

static const struct {
    const char *name, *list_name;
} types[TYPES] = {{"ontology", "ontologies"},
                  {"shape", "shapes"},
                  {"vocabulary", "vocabularies"},
                  {"json", "jsonSchemas"},
                  {"xml", "xmlSchemas"}};

/* Returns the type of a rule set's file, or TYPES for a JSON-LD context, which is not a schema. */
static enum schema_type type_of(const struct fc_ruleset *rules, uint32_t index)
{
    const enum fc_ruleset_role role = fc_ruleset_files(rules)->items[index].role;
    if (role != FC_RULESET_VOCABULARY)
        return role == FC_RULESET_SHAPES ? SHAPE : TYPES;
    return fc_ruleset_counts(rules, index).concepts > 0 ? VOCABULARY : ONTOLOGY;
}

/* GET /xfsc/schemas. Here and below, `rules` is NULL if the federation has no rule set. */
void fc_xfsc_schemas(struct fc_http_call *call)
{
    struct fc_ruleset *rules;
    if (!fc_http_ruleset(call, &rules))
        return;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    for (enum schema_type type = ONTOLOGY; type < TYPES; type++) {
        fc_json_array(json, types[type].list_name);
        for (uint32_t i = 0; rules && i < fc_ruleset_files(rules)->count; i++)
            if (type_of(rules, i) == type)
                fc_json_span(json, nullptr, fc_ruleset_files(rules)->items[i].name);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
    fc_ruleset_release(rules);
}

/* GET /xfsc/schemas/{id} */
void fc_xfsc_schema(struct fc_http_call *call)
{
    struct fc_ruleset *rules;
    struct fc_span version;
    if (!fc_http_ruleset(call, &rules))
        return;
    const struct fc_ruleset_file *file =
        rules ? fc_ruleset_files_find(fc_ruleset_files(rules), fc_http_param(call, "id")) : nullptr;
    if (!file || file->role == FC_RULESET_CONTEXT)
        fc_xfsc_refuse(call, 404, "not_found_error", "The rules in force have no such schema.");
    else if (fc_http_query(call, "version", &version))
        fc_xfsc_refuse(call, 404, "not_found_error",
                       "Only the schema in force is served: omit version.");
    else
        fc_http_reply_ruleset_file(call, rules, file);
    fc_ruleset_release(rules);
}

/* A request for all schemas of one type, merged into one Turtle document. */
struct composite {
    struct fc_ruleset *rules;
    enum schema_type type;
    struct fc_buf turtle;
    enum fc_err err;
};

static void destroy_composite(void *kept)
{
    struct composite *composite = kept;
    fc_ruleset_release(composite->rules);
    fc_buf_finish(&composite->turtle);
    free(composite);
}

static enum fc_err write_turtle(struct fc_rdf *graph, struct fc_buf *out)
{
    struct fc_rdf_turtle *writer = nullptr;
    char *text = nullptr;
    size_t len = 0;
    FILE *stream = open_memstream(&text, &len);
    enum fc_err err = stream ? fc_rdf_turtle_create(stream, &writer) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_rdf_turtle_add(writer, graph);
    if (err == FC_OK)
        err = fc_rdf_turtle_end(writer);
    fc_rdf_turtle_destroy(writer);
    if (stream && fclose(stream) != 0)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        fc_buf_append(out, text, len);
    free(text);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

/* Runs on a job thread. */
static void merge_schemas(void *kept)
{
    struct composite *composite = kept;
    const struct fc_ruleset_files *files = fc_ruleset_files(composite->rules);
    struct fc_error error;
    struct fc_rdf *graph = nullptr;
    enum fc_err err = fc_rdf_create(&graph);
    for (uint32_t i = 0; i < files->count && err == FC_OK; i++)
        if (type_of(composite->rules, i) == composite->type)
            err = fc_ruleset_file_read(&files->items[i], graph, nullptr, &error);
    if (err == FC_OK) {
        fc_rdf_sort(graph);
        err = write_turtle(graph, &composite->turtle);
    }
    fc_rdf_destroy(graph);
    composite->err = err;
}

static void reply_composite(struct fc_http_call *call)
{
    struct composite *composite = fc_http_kept(call);
    if (composite->err == FC_OK)
        fc_http_reply(call, 200, "text/turtle", &composite->turtle);
    else
        fc_xfsc_refuse_err(call, composite->err, "The schemas cannot be merged");
}

/* Returns TYPES if the "type" parameter is absent or unknown. */
static enum schema_type requested_type(struct fc_http_call *call)
{
    struct fc_span name;
    if (!fc_http_query(call, "type", &name))
        return TYPES;
    enum schema_type type = ONTOLOGY;
    while (type < TYPES && !fc_ascii_eq(name, types[type].name))
        type++;
    return type;
}

/* Responds with the merged schemas of one type. Like XFSC, it ignores the "term" parameter. */
void fc_xfsc_schema_latest(struct fc_http_call *call)
{
    struct composite *composite = fc_xfsc_keep_new(call, sizeof *composite, destroy_composite);
    if (!composite)
        return;
    composite->type = requested_type(call);
    if (composite->type == TYPES)
        fc_xfsc_refuse(call, 400, "client_error",
                       "type must be ontology, shape, vocabulary, json or xml.");
    else if (composite->type == JSON_SCHEMA || composite->type == XML_SCHEMA)
        fc_xfsc_refuse(call, 404, "not_found_error", "The rules have only RDF schemas.");
    else if (!fc_http_ruleset(call, &composite->rules))
        return;
    else if (composite->rules)
        fc_http_work(call, merge_schemas, reply_composite);
    else
        reply_composite(call); /* without rules, the document is empty */
}

/* Refuses all requests to add, change or delete a schema. */
void fc_xfsc_schema_change(struct fc_http_call *call)
{
    fc_xfsc_refuse(call, 403, "forbidden_error",
                   "Schemas are rules of the federation, which only a quorum of its governors can "
                   "change: see fedcat rules add.");
}
