#include "store/rdf/shacl/report/shape_mistakes.h"

#include <stdlib.h>

#include "store/rdf/graph/parse_error.h"
#include "store/rdf/shacl/shapes.h"
#include "store/util/ascii.h"

enum { LINE_BYTES = 512 };

/* The properties of SHACL, its Advanced Features and its JavaScript Extensions. */
static const char properties[] =
    "alternativePath and annotationProperty annotationValue annotationVarName ask class closed "
    "condition conforms construct datatype deactivated declare defaultValue description detail "
    "disjoint entailment equals expression filterShape flags focusNode group hasValue "
    "ignoredProperties in intersection inversePath js jsFunctionName jsLibrary jsLibraryURL "
    "labelTemplate languageIn lessThan lessThanOrEquals maxCount maxExclusive maxInclusive "
    "maxLength message minCount minExclusive minInclusive minLength name namespace node nodeKind "
    "nodeValidator nodes not object oneOrMorePath optional or order parameter path pattern "
    "predicate prefix prefixes property propertyValidator qualifiedMaxCount qualifiedMinCount "
    "qualifiedValueShape qualifiedValueShapesDisjoint result resultAnnotation resultMessage "
    "resultPath resultSeverity returnType rule select severity shapesGraph shapesGraphWellFormed "
    "sourceConstraint sourceConstraintComponent sourceShape sparql subject suggestedShapesGraph "
    "target targetClass targetNode targetObjectsOf targetSubjectsOf union uniqueLang update "
    "validator value xone zeroOrMorePath zeroOrOnePath "
    /* Not in SHACL, but in DCAT-AP and its profiles, whose users cannot correct them. */
    "deactivatedProperty extends shape ";
static const char severities[] = "Info Violation Warning ";

struct finder {
    const struct fc_rdf *graph;
    uint8_t *seen; /* per term, the roles in which it was checked */
    bool namespace_reported;
    void (*each)(void *ctx, const char *text);
    void *ctx;
};
enum role { AS_PROPERTY = 1, AS_SEVERITY = 2, AS_SHAPE = 4 };

static bool is_new_iri(struct finder *f, fc_rdf_id id, enum role role)
{
    const bool seen = f->seen[id] & role;
    f->seen[id] |= (uint8_t)role;
    return !seen && fc_rdf_kind(f->graph, id) == FC_RDF_IRI;
}

static const char *iri_of(const struct finder *f, fc_rdf_id id)
{
    return (const char *)fc_rdf_term(f->graph, id).text.data;
}

/* What follows the prefix; NULL if the text has another. */
static const char *after(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* Whether they differ only in case and in one added, missing or replaced letter. */
static bool is_similar(struct fc_span word, const char *name)
{
    const size_t len = strlen(name), longer = len > word.len ? len : word.len;
    size_t same = 0;
    const char *known = (const char *)word.data;
    while (same < len && same < word.len && strncasecmp(name + same, known + same, 1) == 0)
        same++;
    const size_t rest = longer > same ? longer - same - 1 : 0;
    return same + rest <= len && same + rest <= word.len &&
           strncasecmp(name + len - rest, known + word.len - rest, rest) == 0;
}

/* Reports an IRI in SHACL's namespace that is not among `words`, each of which ends in a blank. */
static void check_term(const struct finder *f, const char *iri, const char *words,
                       const char *consequence)
{
    const char *name = after(iri, FC_SHACL_NS);
    struct fc_span similar = fc_span("", 0);
    char line[LINE_BYTES];
    if (!name)
        return;
    for (const char *at = words; *at; at += strcspn(at, " ") + 1) {
        const struct fc_span word = fc_span(at, strcspn(at, " "));
        if (fc_span_eq(word, fc_span_str(name)))
            return;
        if (fc_ascii_eq(word, name) || (similar.len == 0 && is_similar(word, name)))
            similar = word;
    }
    fc_rdf_format(line, sizeof line, "sh:%.200s is not a term of SHACL, so %s%s%.*s", name,
                  consequence, similar.len > 0 ? ": write sh:" : "", (int)similar.len,
                  (const char *)similar.data);
    f->each(f->ctx, line);
}

static void check_namespace(struct finder *f, const char *iri)
{
    const char *secure = after(iri, "https://www.w3.org/ns/shacl");
    const char *rest = secure ? secure : after(iri, "http://www.w3.org/ns/shacl");
    char line[LINE_BYTES];
    /* "shacl-test#" and the like are other vocabularies. */
    if (!rest || *rest == '-' || (!secure && *rest == '#') || f->namespace_reported)
        return;
    f->namespace_reported = true;
    fc_rdf_format(line, sizeof line,
                  "<%.200s> is not in SHACL's namespace, so it is ignored: the prefix must be <%s>",
                  iri, FC_SHACL_NS);
    f->each(f->ctx, line);
}

static void check_reference(const struct finder *f, fc_rdf_id shape)
{
    char line[LINE_BYTES];
    size_t count;
    (void)fc_rdf_of(f->graph, shape, &count);
    if (count > 0)
        return;
    fc_rdf_format(line, sizeof line,
                  "the shape <%.300s> is used but not defined, so everything conforms to it: "
                  "correct its name, or add the file that defines it",
                  iri_of(f, shape));
    f->each(f->ctx, line);
}

enum fc_err fc_shape_mistakes(const struct fc_rdf *graph, void (*each)(void *ctx, const char *text),
                              void *ctx)
{
    size_t count = 0, terms = 0;
    const struct fc_rdf_triple *all = graph ? fc_rdf_all(graph, &count) : NULL;
    if (count == 0)
        return FC_OK;
    for (size_t i = 0; i < count; i++) {
        const size_t last = all[i].p > all[i].o ? all[i].p : all[i].o;
        terms = last > terms ? last : terms;
    }
    struct finder f = {.graph = graph, .seen = calloc(terms + 1, 1), .each = each, .ctx = ctx};
    if (!f.seen)
        return FC_E_NOMEM;
    const fc_rdf_id severity = fc_rdf_find_iri(graph, FC_SHACL_NS "severity");
    const fc_rdf_id node = fc_rdf_find_iri(graph, FC_SHACL_NS "node");
    const fc_rdf_id negation = fc_rdf_find_iri(graph, FC_SHACL_NS "not");
    const fc_rdf_id qualified = fc_rdf_find_iri(graph, FC_SHACL_NS "qualifiedValueShape");
    for (const struct fc_rdf_triple *t = all; t < all + count; t++) {
        if (is_new_iri(&f, t->p, AS_PROPERTY)) {
            check_namespace(&f, iri_of(&f, t->p));
            check_term(&f, iri_of(&f, t->p), properties, "it is ignored");
        }
        if (t->p == severity && is_new_iri(&f, t->o, AS_SEVERITY))
            check_term(&f, iri_of(&f, t->o), severities, "it counts as sh:Violation");
        if ((t->p == node || t->p == negation || t->p == qualified) &&
            is_new_iri(&f, t->o, AS_SHAPE))
            check_reference(&f, t->o);
    }
    free(f.seen);
    return FC_OK;
}
