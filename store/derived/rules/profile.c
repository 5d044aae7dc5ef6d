#include "store/derived/rules/profile.h"

#include "store/derived/rules/ruleset_file.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* Reads all files that have this role and apply to this kind of entries into one new graph. A
 * file's `kinds` has one bit for each kind. */
static enum fc_err merge_files(const struct fc_ruleset_files *files, enum fc_ruleset_role role,
                               unsigned kind, struct fc_rdf **graph, struct fc_error *error)
{
    enum fc_err err = fc_rdf_create(graph);
    for (uint32_t i = 0; i < files->count && err == FC_OK; i++)
        if (files->items[i].role == role && files->items[i].kinds >> kind & 1)
            err = fc_ruleset_file_read(&files->items[i], *graph, nullptr, error);
    if (err == FC_OK)
        fc_rdf_sort(*graph);
    return err;
}

/* Returns the IRI up to and including its last "/" or "#", or an empty span if it has neither. */
static struct fc_span namespace_of(struct fc_span iri)
{
    while (iri.len > 0 && iri.data[iri.len - 1] != '/' && iri.data[iri.len - 1] != '#')
        iri.len--;
    return iri;
}

static enum fc_err list_namespaces(struct fc_ruleset_profile *profile)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(profile->vocabulary, &count);
    struct fc_span last = fc_span("", 0);
    for (size_t i = 0; i < count; i++) {
        const struct fc_rdf_term subject = fc_rdf_term(profile->vocabulary, triples[i].s);
        const struct fc_span name = namespace_of(subject.text);
        if (subject.kind != FC_RDF_IRI || name.len == 0 || fc_span_eq(name, last))
            continue;
        if (!fc_list_room_of(profile->namespaces, profile->namespace_count))
            return FC_E_NOMEM;
        profile->namespaces[profile->namespace_count++] = name;
        last = name;
    }
    if (profile->namespace_count > 0)
        qsort(profile->namespaces, profile->namespace_count, sizeof last, fc_compare_spans);
    return FC_OK;
}

enum fc_err fc_ruleset_profile_init(struct fc_ruleset_profile *profile,
                                    const struct fc_ruleset_files *files, unsigned kind,
                                    struct fc_error *error)
{
    *profile = (struct fc_ruleset_profile){};
    enum fc_err err = merge_files(files, FC_RULESET_SHAPES, kind, &profile->graph, error);
    for (uint32_t i = 0; i < files->count; i++)
        if (files->items[i].role == FC_RULESET_SHAPES && files->items[i].kinds >> kind & 1)
            fc_short_names_learn(&profile->names, files->items[i].content);
    if (err == FC_OK)
        err = merge_files(files, FC_RULESET_VOCABULARY, kind, &profile->vocabulary, error);
    if (err == FC_OK)
        err = list_namespaces(profile);
    if (err != FC_OK)
        return err;
    return fc_shacl_compile(profile->graph, profile->vocabulary, &profile->shapes);
}

void fc_ruleset_profile_finish(struct fc_ruleset_profile *profile)
{
    fc_shacl_shapes_destroy(profile->shapes);
    fc_rdf_destroy(profile->graph);
    fc_rdf_destroy(profile->vocabulary);
    free(profile->namespaces);
    *profile = (struct fc_ruleset_profile){};
}

/* Returns whether the term is the subject of any statement in the graph. */
static bool describes(const struct fc_rdf *graph, const struct fc_rdf_term *term)
{
    size_t count = 0;
    const fc_rdf_id id = fc_rdf_find(graph, term);
    if (id != FC_RDF_NONE)
        (void)fc_rdf_of(graph, id, &count);
    return count > 0;
}

/* Returns whether the term is an IRI that neither the entry nor a vocabulary describes, so that
 * another document may. IRIs in a vocabulary's namespaces are excluded. A vocabulary is taken to be
 * complete, so an unknown IRI there is a misspelt code. */
static bool is_external_resource(const struct fc_ruleset_profile *profile,
                                 const struct fc_rdf *data, const struct fc_rdf_term *term)
{
    if (term->kind != FC_RDF_IRI || describes(data, term) || describes(profile->vocabulary, term))
        return false;
    const struct fc_span name = namespace_of(term->text);
    return profile->namespace_count == 0 ||
           !bsearch(&name, profile->namespaces, profile->namespace_count, sizeof name,
                    fc_compare_spans);
}

/* Examines the failures nested in a result, its `details`. They are grouped by the member shape
 * that caused them, such as one alternative of sh:or. A group is external if all its failures are.
 *
 * If `any` is set, returns whether some group is external. That suits sh:or, where one member has
 * to pass. Otherwise returns whether all groups are external, which suits sh:and. */
static bool details_are_external(const struct fc_ruleset_profile *profile,
                                 const struct fc_rdf *data, const struct fc_shacl_result *result,
                                 bool any)
{
    for (size_t i = 0; i < result->detail_count;) {
        const uint32_t member = result->details[i].member;
        bool group_is_external = true;
        for (; i < result->detail_count && result->details[i].member == member; i++)
            group_is_external = group_is_external &&
                                fc_ruleset_profile_is_external(profile, data, &result->details[i]);
        if (any && group_is_external)
            return true;
        if (!any && !group_is_external)
            return false;
    }
    return !any && result->detail_count > 0;
}

/* A result is external in these cases:
 *
 * - sh:class, if the value is described elsewhere;
 * - sh:minCount on an inverse path to an IRI, since another document may hold the link;
 * - sh:node and sh:and, if all failures within them are external;
 * - sh:or, and sh:xone with no match, if some alternative has only external failures. */
bool fc_ruleset_profile_is_external(const struct fc_ruleset_profile *profile,
                                    const struct fc_rdf *data, const struct fc_shacl_result *result)
{
    const enum fc_shacl_component component = result->constraint->component;
    if (component == FC_SHACL_CLASS)
        return is_external_resource(profile, data, &result->value);
    if (component == FC_SHACL_MIN_COUNT)
        return result->focus.kind == FC_RDF_IRI && result->path &&
               result->path->kind == FC_SHACL_PATH_INVERSE;
    if (component == FC_SHACL_NODE || component == FC_SHACL_AND)
        return details_are_external(profile, data, result, false);
    return (component == FC_SHACL_OR || (component == FC_SHACL_XONE && result->found == 0)) &&
           details_are_external(profile, data, result, true);
}
