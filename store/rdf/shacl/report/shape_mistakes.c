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
    bool namespace_reported, checks_references;
    void (*report)(void *ctx, const char *text);
    void *ctx;
};

enum role { AS_PROPERTY = 1, AS_SEVERITY = 2, AS_SHAPE = 4 };

/* Marks the term as seen in this role. Returns true if it is an IRI, and was not seen in that role
 * before. */
static bool visit_iri_once(struct finder *finder, fc_rdf_id id, enum role role)
{
    const bool seen = finder->seen[id] & role;
    finder->seen[id] |= (uint8_t)role;
    return !seen && fc_rdf_kind(finder->graph, id) == FC_RDF_IRI;
}

static const char *iri_of(const struct finder *finder, fc_rdf_id id)
{
    return (const char *)fc_rdf_term(finder->graph, id).text.data;
}

/* Returns what follows the prefix, or NULL if the text does not begin with it. */
static const char *skip_prefix(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : nullptr;
}

/* Whether `word` and `name` differ by at most one added, missing or replaced letter, ignoring case.
 * That is so if a common prefix and a common suffix cover all of the longer word but one letter.
 * For "minCount" and "minCont", these are "minCo" and "nt". */
static bool is_similar(struct fc_span word, const char *name)
{
    const size_t len = strlen(name), longer = len > word.len ? len : word.len;
    size_t prefix_len = 0;
    const char *known = (const char *)word.data;
    while (prefix_len < len && prefix_len < word.len &&
           strncasecmp(name + prefix_len, known + prefix_len, 1) == 0)
        prefix_len++;

    /* Everything after the longer word's first differing letter must also end the other word. */
    const size_t suffix_len = longer > prefix_len ? longer - prefix_len - 1 : 0;
    return prefix_len + suffix_len <= len && prefix_len + suffix_len <= word.len &&
           strncasecmp(name + len - suffix_len, known + word.len - suffix_len, suffix_len) == 0;
}

/* Reports `iri` if it is in SHACL's namespace but its local name is not among `words`. In that
 * list, each word ends in a space. The message ends with `consequence`, and suggests a similar word
 * if there is one. */
static void check_term(const struct finder *finder, const char *iri, const char *words,
                       const char *consequence)
{
    const char *name = skip_prefix(iri, FC_SHACL_NS);
    struct fc_span similar = fc_span("", 0);
    char line[LINE_BYTES];
    if (!name)
        return;

    for (const char *at = words; *at; at += strcspn(at, " ") + 1) {
        const struct fc_span word = fc_span(at, strcspn(at, " "));
        if (fc_span_eq(word, fc_span_str(name)))
            return;
        /* A word that differs only in case is the best suggestion; otherwise take the first similar
         * one. */
        if (fc_ascii_eq(word, name) || (similar.len == 0 && is_similar(word, name)))
            similar = word;
    }
    fc_rdf_snprintf(line, sizeof line, "sh:%.200s is not a term of SHACL, so %s%s%.*s", name,
                    consequence, similar.len > 0 ? ": write sh:" : "", (int)similar.len,
                    (const char *)similar.data);
    finder->report(finder->ctx, line);
}

/* Reports the first IRI that has SHACL's namespace with https, or without the "#". */
static void check_namespace(struct finder *finder, const char *iri)
{
    const char *after_https = skip_prefix(iri, "https://www.w3.org/ns/shacl");
    const char *rest = after_https ? after_https : skip_prefix(iri, "http://www.w3.org/ns/shacl");
    char line[LINE_BYTES];
    if (!rest || finder->namespace_reported)
        return;
    const bool is_correct = !after_https && *rest == '#';
    const bool is_other_vocabulary = *rest == '-'; /* such as "shacl-test#" */
    if (is_correct || is_other_vocabulary)
        return;

    finder->namespace_reported = true;
    fc_rdf_snprintf(
        line, sizeof line,
        "<%.200s> is not in SHACL's namespace, so it is ignored: the prefix must be <%s>", iri,
        FC_SHACL_NS);
    finder->report(finder->ctx, line);
}

/* Reports a shape that is referred to but is the subject of no statement. */
static void check_reference(const struct finder *finder, fc_rdf_id shape)
{
    char line[LINE_BYTES];
    size_t count;
    (void)fc_rdf_of(finder->graph, shape, &count);
    if (count > 0)
        return;
    fc_rdf_snprintf(line, sizeof line,
                    "the shape <%.300s> is used but not defined, so everything conforms to it: "
                    "correct its name, or add the file that defines it",
                    iri_of(finder, shape));
    finder->report(finder->ctx, line);
}

static enum fc_err find_mistakes(struct finder finder)
{
    const struct fc_rdf *graph = finder.graph;
    size_t count = 0, highest_id = 0;
    const struct fc_rdf_triple *all = graph ? fc_rdf_all(graph, &count) : nullptr;
    if (count == 0)
        return FC_OK;

    for (size_t i = 0; i < count; i++) {
        const size_t last = all[i].p > all[i].o ? all[i].p : all[i].o;
        if (last > highest_id)
            highest_id = last;
    }
    finder.seen = calloc(highest_id + 1, 1);
    if (!finder.seen)
        return FC_E_NOMEM;

    const fc_rdf_id severity = fc_rdf_find_iri(graph, FC_SHACL_NS "severity");
    const fc_rdf_id node = fc_rdf_find_iri(graph, FC_SHACL_NS "node");
    const fc_rdf_id negation = fc_rdf_find_iri(graph, FC_SHACL_NS "not");
    const fc_rdf_id qualified = fc_rdf_find_iri(graph, FC_SHACL_NS "qualifiedValueShape");
    for (const struct fc_rdf_triple *triple = all; triple < all + count; triple++) {
        if (visit_iri_once(&finder, triple->p, AS_PROPERTY)) {
            check_namespace(&finder, iri_of(&finder, triple->p));
            check_term(&finder, iri_of(&finder, triple->p), properties, "it is ignored");
        }
        if (triple->p == severity && visit_iri_once(&finder, triple->o, AS_SEVERITY))
            check_term(&finder, iri_of(&finder, triple->o), severities,
                       "it counts as sh:Violation");
        if (finder.checks_references &&
            (triple->p == node || triple->p == negation || triple->p == qualified) &&
            visit_iri_once(&finder, triple->o, AS_SHAPE))
            check_reference(&finder, triple->o);
    }
    free(finder.seen);
    return FC_OK;
}

enum fc_err fc_shape_mistakes_report(const struct fc_rdf *graph,
                                     void (*report)(void *ctx, const char *text), void *ctx)
{
    return find_mistakes(
        (struct finder){.graph = graph, .checks_references = true, .report = report, .ctx = ctx});
}

enum fc_err fc_shape_mistakes_report_misspelt(const struct fc_rdf *graph,
                                              void (*report)(void *ctx, const char *text),
                                              void *ctx)
{
    return find_mistakes((struct finder){.graph = graph, .report = report, .ctx = ctx});
}
