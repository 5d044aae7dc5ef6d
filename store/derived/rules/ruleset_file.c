#include "store/derived/rules/ruleset_file.h"

#include <stdarg.h>

#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/shacl/shapes.h"
#include "store/util/arena.h"
#include "store/util/json/view.h"

static const char *const media_types[] = {
    [FC_RDF_TURTLE] = "text/turtle",         [FC_RDF_NTRIPLES] = "application/n-triples",
    [FC_RDF_XML] = "application/rdf+xml",    [FC_RDF_JSON_LD] = "application/ld+json",
    [FC_RDF_NQUADS] = "application/n-quads", [FC_RDF_TRIG] = "application/trig",
};

const char *fc_ruleset_media_type(enum fc_rdf_syntax syntax)
{
    return media_types[syntax];
}

/* Returns 0 for an unknown media type. */
static enum fc_rdf_syntax syntax_of(struct fc_span media_type)
{
    for (enum fc_rdf_syntax syntax = FC_RDF_TURTLE; syntax <= FC_RDF_TRIG; syntax++)
        if (fc_span_eq(media_type, fc_span_str(media_types[syntax])))
            return syntax;
    return 0;
}

enum fc_err fc_ruleset_file_fail(const struct fc_ruleset_file *file, struct fc_error *error,
                                 const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)fc_error_vset(error, FC_E_FORMAT, format, arguments);
    va_end(arguments);
    return fc_error_set(error, FC_E_FORMAT, "%.*s: %s", (int)file->name.len,
                        (const char *)file->name.data, error->text);
}

static enum fc_err parse_rdf(const struct fc_ruleset_file *file, struct fc_rdf *graph,
                             struct fc_rdf_diagnostics *diagnostics, struct fc_error *error)
{
    char base[FC_RULESET_URL_BYTES_MAX + 1];
    struct fc_error problem;
    const struct fc_span location = file->url.len ? file->url : file->name;
    const enum fc_rdf_syntax syntax = syntax_of(file->media_type);
    if (!syntax)
        return fc_ruleset_file_fail(file, error, "its media type is not an RDF syntax");
    if (file->url.len > 0 && !fc_rdf_iri_ok(file->url))
        return fc_ruleset_file_fail(file, error, "its URL is not an absolute IRI");

    /* The base IRI is the file's URL or, if it has none, "file:///NAME". */
    fc_rdf_snprintf(base, sizeof base, "%s%.*s", file->url.len ? "" : "file:///", (int)location.len,
                    (const char *)location.data);
    enum fc_err err = fc_rdf_read(graph, syntax, file->content, base, diagnostics, &problem);
    if (err == FC_E_FORMAT || err == FC_E_BOUND) {
        const char *text = problem.text[0] ? problem.text : fc_err_text(err);
        if (problem.line)
            (void)fc_ruleset_file_fail(file, error, "line %u: %s", problem.line, text);
        else
            (void)fc_ruleset_file_fail(file, error, "%s", text);
    }
    return err;
}

enum fc_err fc_ruleset_file_read(const struct fc_ruleset_file *file, struct fc_rdf *graph,
                                 struct fc_rdf_diagnostics *diagnostics, struct fc_error *error)
{
    struct fc_rdf_diagnostics ignored = {};
    if (!diagnostics)
        diagnostics = &ignored;
    enum fc_err err = parse_rdf(file, graph, diagnostics, error);
    /* The parser only warns of a context that it cannot load. Here the first such warning is an
     * error. */
    const struct fc_rdf_diagnostic *unknown = &diagnostics->kept[FC_RDF_DIAGNOSTIC_CONTEXT][0];
    if (err == FC_OK && unknown->count > 0)
        err = fc_ruleset_file_fail(file, error,
                                   "it refers to the context %s, which is not built in: embed "
                                   "the context, or convert the file to Turtle",
                                   unknown->text);
    fc_rdf_diagnostics_finish(&ignored);
    if (err != FC_OK)
        return err;
    return fc_rdf_join_graphs(graph);
}

/* Checks that the file is a JSON object with "@context". Sets `*only_context` if it has no other
 * member. */
static enum fc_err read_context(const struct fc_ruleset_file *file, bool *only_context,
                                struct fc_error *error)
{
    struct fc_arena arena = {};
    struct fc_error problem = {};
    const struct fc_json_view *top = nullptr;
    enum fc_err err = fc_json_view_read(&arena, file->content, nullptr, &top, &problem);
    if (err != FC_OK && err != FC_E_NOMEM)
        err = fc_ruleset_file_fail(file, error, "line %u: %s", problem.line, problem.text);
    else if (err == FC_OK && !fc_json_view_get(top, "@context"))
        err = fc_ruleset_file_fail(file, error, "a context is a JSON object with \"@context\"");
    *only_context = err == FC_OK && !top->first->next;
    fc_arena_finish(&arena);
    return err;
}

enum fc_err fc_ruleset_file_check_context(const struct fc_ruleset_file *file,
                                          struct fc_error *error)
{
    bool only_context;
    if (!fc_rdf_iri_ok(file->url))
        return fc_ruleset_file_fail(file, error,
                                    "a context needs the URL by which documents refer to it");
    if (syntax_of(file->media_type) != FC_RDF_JSON_LD)
        return fc_ruleset_file_fail(file, error, "a context must be JSON-LD");
    if (file->content.len > FC_CONTEXT_BYTES_MAX)
        return fc_ruleset_file_fail(file, error, "a context has at most %d MiB",
                                    FC_CONTEXT_BYTES_MAX >> 20);
    return read_context(file, &only_context, error);
}

static bool is_node_shape(const struct fc_rdf *graph, const struct fc_rdf_triple *triple)
{
    return fc_span_begins(fc_rdf_term(graph, triple->p).text, fc_span_str(FC_SHACL_NS "target")) ||
           (fc_rdf_is(graph, triple->o, FC_SHACL_NS "NodeShape") &&
            fc_rdf_is(graph, triple->p, FC_RDF_TYPE));
}

struct fc_ruleset_counts fc_ruleset_file_count(const struct fc_rdf *graph)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(graph, &count);
    const fc_rdf_id path = fc_rdf_find_iri(graph, FC_SHACL_NS "path");
    const fc_rdf_id concept = fc_rdf_find_iri(graph, "http://www.w3.org/2004/02/skos/core#Concept");
    struct fc_ruleset_counts counts = {.statements = count};
    /* Each pass reads one subject. It is a property shape if it has sh:path, even if it also has a
     * target. */
    for (size_t i = 0; i < count;) {
        bool node = false, property = false;
        for (const fc_rdf_id subject = triples[i].s; i < count && triples[i].s == subject; i++) {
            property = property || triples[i].p == path;
            if (triples[i].o == concept && fc_rdf_is(graph, triples[i].p, FC_RDF_TYPE))
                counts.concepts++;
            node = node || is_node_shape(graph, &triples[i]);
        }
        if (property)
            counts.property_shapes++;
        else if (node)
            counts.node_shapes++;
    }
    return counts;
}

/* Whether any statement has an IRI as its subject. This tells a vocabulary from a context file with
 * extra members. Tools that generate contexts often add notes beside "@context", but as RDF such
 * notes are only about blank nodes. */
static bool has_named_subject(const struct fc_rdf *graph)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(graph, &count);
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_kind(graph, triples[i].s) == FC_RDF_IRI)
            return true;
    return false;
}

/* A JSON-LD file with nothing but "@context" is a context. Any other file is read as RDF, and has
 * the role of shapes if it contains any. Otherwise it is a vocabulary, unless it has "@context" and
 * says nothing about any IRI, in which case it remains a context. */
enum fc_err fc_ruleset_file_detect_role(struct fc_ruleset_file *file, struct fc_error *error)
{
    struct fc_rdf *graph = nullptr;
    bool only_context = false;
    enum fc_err err = FC_OK;
    if (syntax_of(file->media_type) == FC_RDF_JSON_LD)
        err = read_context(file, &only_context, error);
    file->role = FC_RULESET_CONTEXT;
    if (only_context || err == FC_E_NOMEM)
        return err;

    const bool has_context = err == FC_OK && syntax_of(file->media_type) == FC_RDF_JSON_LD;
    err = fc_rdf_create(&graph);
    if (err == FC_OK)
        err = fc_ruleset_file_read(file, graph, nullptr, error);
    if (err == FC_OK) {
        fc_rdf_sort(graph);
        const struct fc_ruleset_counts counts = fc_ruleset_file_count(graph);
        if (counts.node_shapes + counts.property_shapes > 0)
            file->role = FC_RULESET_SHAPES;
        else if (!has_context || has_named_subject(graph))
            file->role = FC_RULESET_VOCABULARY;
    }
    fc_rdf_destroy(graph);
    return err;
}

static struct fc_span normalise_url(struct fc_span url)
{
    static const char *const schemes[] = {"http://", "https://"};
    const uint8_t *fragment = url.len ? memchr(url.data, '#', url.len) : nullptr;
    if (fragment)
        url.len = (size_t)(fragment - url.data);
    while (url.len > 0 && url.data[url.len - 1] == '/')
        url.len--;
    for (size_t i = 0; i < 2; i++)
        if (fc_span_begins(url, fc_span_str(schemes[i])))
            return fc_span(url.data + strlen(schemes[i]), url.len - strlen(schemes[i]));
    return url;
}

bool fc_ruleset_same_url(struct fc_span a, struct fc_span b)
{
    return fc_span_eq(normalise_url(a), normalise_url(b));
}
