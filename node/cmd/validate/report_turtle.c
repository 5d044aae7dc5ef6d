/* The validation report of SHACL (section 3.6), written as Turtle one result at a time. */
#include "node/cmd/validate/internal.h"

#include <inttypes.h>

#include "store/rdf/graph/nquads.h"
#include "store/util/append.h"

/* Writes an IRI of the SHACL namespace as sh:Name, and any other in full. */
static void put_iri(struct fc_buf *out, struct fc_span iri)
{
    const struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = iri};
    if (!fc_span_begins(iri, fc_span_str(FC_SHACL_NS)) || !fc_short_names_put(out, nullptr, iri))
        fc_nquads_put(out, &term);
}

static void put_text(struct fc_buf *out, struct fc_span text)
{
    const struct fc_rdf_term term = {.kind = FC_RDF_LITERAL, .text = text};
    fc_nquads_put(out, &term);
}

/* Ends the previous property of a result and starts the next one. */
static void put_key(struct fc_buf *out, const char *property)
{
    fc_buf_text(out, " ;\n        ");
    fc_buf_text(out, property);
    fc_buf_text(out, " ");
}

/* Writes a term. A blank node's label is made of `graph` and its `id` in that graph. `graph` is 0
 * for the shapes, and otherwise the number of the unit of input. */
static void put_term(struct fc_buf *out, const struct fc_rdf_term *term, uint64_t graph,
                     fc_rdf_id id)
{
    if (term->kind == FC_RDF_BLANK)
        fc_buf_format(out, "_:g%" PRIu64 "n%" PRIu32, graph, id);
    else
        fc_nquads_put(out, term);
}

static void put_path(struct fc_buf *out, const struct fc_shacl_path *path)
{
    static const struct {
        const char *before, *after;
    } forms[] = {
        [FC_SHACL_PATH_PREDICATE] = {"", ""},
        [FC_SHACL_PATH_SEQUENCE] = {"(", " )"},
        [FC_SHACL_PATH_ALTERNATIVE] = {"[ sh:alternativePath (", " ) ]"},
        [FC_SHACL_PATH_INVERSE] = {"[ sh:inversePath", " ]"},
        [FC_SHACL_PATH_ZERO_OR_MORE] = {"[ sh:zeroOrMorePath", " ]"},
        [FC_SHACL_PATH_ONE_OR_MORE] = {"[ sh:oneOrMorePath", " ]"},
        [FC_SHACL_PATH_ZERO_OR_ONE] = {"[ sh:zeroOrOnePath", " ]"},
    };
    if (path->kind == FC_SHACL_PATH_PREDICATE) {
        fc_nquads_put(out, &path->predicate);
        return;
    }
    fc_buf_text(out, forms[path->kind].before);
    for (size_t i = 0; i < path->part_count; i++) {
        fc_buf_text(out, " ");
        put_path(out, &path->parts[i]);
    }
    fc_buf_text(out, forms[path->kind].after);
}

const char *fc_validate_turtle_result(const struct fc_shacl_result *result,
                                      struct fc_validate_outcome *outcome)
{
    const struct fc_shacl_shape *shape = result->shape;
    struct fc_buf out = {};
    put_key(&out, "sh:focusNode");
    put_term(&out, &result->focus, outcome->number, result->focus_id);
    if (result->path) {
        put_key(&out, "sh:resultPath");
        put_path(&out, result->path);
    }
    if (result->value.kind) {
        put_key(&out, "sh:value");
        put_term(&out, &result->value, outcome->number, result->value_id);
    }
    put_key(&out, "sh:resultSeverity");
    put_iri(&out, fc_span_str(shape->severity_iri));
    put_key(&out, "sh:sourceConstraintComponent");
    put_iri(&out, fc_span_str(fc_shacl_component_iri(result->constraint->component)));
    put_key(&out, "sh:sourceShape");
    put_term(&out, &shape->node, 0, shape->id);
    for (size_t i = 0; i < shape->messages.count; i++) {
        put_key(&out, "sh:resultMessage");
        fc_nquads_put(&out, &shape->messages.items[i]);
    }
    fc_buf_append(&out, "", 1);
    fc_validate_record_error(outcome, fc_buf_check(&out));
    const char *kept =
        out.failed ? nullptr : fc_validate_copy_text(outcome, (const char *)out.data);
    fc_buf_finish(&out);
    return kept;
}

void fc_validate_turtle_begin(struct fc_buf *out)
{
    fc_buf_text(out, "@prefix dct: <http://purl.org/dc/terms/> .\n"
                     "@prefix rdfs: <http://www.w3.org/2000/01/rdf-schema#> .\n"
                     "@prefix sh: <" FC_SHACL_NS "> .\n\n"
                     "[] a sh:ValidationReport ;\n");
}

/* The component of a code: "min_count" is sh:MinCountConstraintComponent. */
static void put_component(struct fc_buf *out, const char *code)
{
    fc_buf_text(out, "sh:");
    for (const char *at = code; *at; at++) {
        const bool starts_word = at == code || at[-1] == '_';
        const uint8_t letter = (uint8_t)(starts_word ? *at - 'a' + 'A' : *at);
        if (*at != '_')
            fc_buf_append(out, &letter, 1);
    }
    fc_buf_text(out, "ConstraintComponent");
}

static bool is_iri(const char *text)
{
    return text && fc_rdf_iri_ok(fc_span_str(text));
}

/* Writes a result's properties from the strings of a violation. This is for findings that have no
 * RDF terms: those under the federation's rules, and those of the data model for credentials. */
static void put_from_strings(struct fc_buf *out, const struct fc_violation *violation)
{
    static const char *const severities[] = {"sh:Violation", "sh:Warning", "sh:Info"};
    put_key(out, "sh:focusNode");
    if (is_iri(violation->focus))
        put_iri(out, fc_span_str(violation->focus));
    else
        fc_buf_text(out, "[]");
    /* A complex path, such as a sequence, is only available as text, and is omitted. */
    if (is_iri(violation->path) && !strchr(violation->property, ' ')) {
        put_key(out, "sh:resultPath");
        put_iri(out, fc_span_str(violation->path));
    }
    put_key(out, "sh:resultSeverity");
    fc_buf_text(out, severities[violation->severity]);
    put_key(out, "sh:sourceConstraintComponent");
    if (strcmp(violation->code, "credential") == 0)
        fc_buf_text(out, "<https://www.w3.org/TR/vc-data-model/>");
    else
        put_component(out, violation->code);
    if (is_iri(violation->shape)) {
        put_key(out, "sh:sourceShape");
        put_iri(out, fc_span_str(violation->shape));
    }
}

void fc_validate_turtle_finding(struct fc_buf *out, const struct fc_validate_finding *finding,
                                struct fc_span place)
{
    const struct fc_violation *violation = &finding->violation;
    struct fc_buf words = {};
    fc_buf_text(out, "    sh:result [\n        a sh:ValidationResult");
    if (finding->turtle)
        fc_buf_text(out, finding->turtle);
    else
        put_from_strings(out, violation);
    fc_buf_format(&words, "%s. Allowed: %s. %s", violation->problem, violation->expected,
                  violation->fix);
    /* If the shape has messages of its own, SHACL allows no other sh:resultMessage (section 2.1.5),
     * so our explanation becomes a comment. */
    put_key(out, violation->message && finding->turtle ? "rdfs:comment" : "sh:resultMessage");
    put_text(out, fc_buf_span(&words));
    if (is_iri(finding->entry.iri)) {
        put_key(out, "dct:subject");
        put_iri(out, fc_span_str(finding->entry.iri));
    }
    put_key(out, "dct:source");
    put_text(out, place);
    fc_buf_text(out, "\n    ] ;\n");
    out->failed = out->failed || words.failed;
    fc_buf_finish(&words);
}

void fc_validate_turtle_comment(struct fc_buf *out, const char *text)
{
    fc_buf_text(out, "    rdfs:comment ");
    put_text(out, fc_span_str(text));
    fc_buf_text(out, " ;\n");
}

void fc_validate_turtle_end(struct fc_buf *out, bool conforms)
{
    fc_buf_text(out, conforms ? "    sh:conforms true .\n" : "    sh:conforms false .\n");
}
