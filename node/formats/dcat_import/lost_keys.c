#include "node/formats/dcat_import/lost_keys.h"

#include <string.h>

#include "store/rdf/graph/parse_error.h"
#include "store/rdf/graph/rdf.h"

static void copy_counts(const struct fc_rdf_diagnostics *diagnostics,
                        enum fc_rdf_diagnostic_kind kind, uint64_t *counts)
{
    for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++)
        counts[i] = diagnostics->kept[kind][i].count;
    counts[FC_RDF_DIAGNOSTIC_KEPT] = diagnostics->omitted[kind];
}

struct fc_lost_keys_mark fc_lost_keys_mark(const struct fc_catalogue *catalogue)
{
    struct fc_lost_keys_mark mark;
    copy_counts(&catalogue->odds, FC_RDF_DIAGNOSTIC_CONTEXT, mark.contexts);
    copy_counts(&catalogue->odds, FC_RDF_DIAGNOSTIC_KEY, mark.keys);
    (void)fc_rdf_all(catalogue->rdf, &mark.statements);
    (void)fc_rdf_named(catalogue->rdf, &mark.named_statements);
    return mark;
}

/* Returns a diagnostic whose count has grown, or NULL. Keys such as "@comment" are passed over,
 * because no context can define them. */
static const struct fc_rdf_diagnostic *find_new(const struct fc_rdf_diagnostics *diagnostics,
                                                enum fc_rdf_diagnostic_kind kind,
                                                const uint64_t *counts)
{
    static char ellipsis[] = "…";
    static const struct fc_rdf_diagnostic unnamed = {.text = ellipsis};
    for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++) {
        const struct fc_rdf_diagnostic *diagnostic = &diagnostics->kept[kind][i];
        if (diagnostic->count > counts[i] && diagnostic->text[0] != '@')
            return diagnostic;
    }
    return diagnostics->omitted[kind] > counts[FC_RDF_DIAGNOSTIC_KEPT] ? &unnamed : nullptr;
}

/* Without its prefix's definition, a key such as "terms:rights" is read as an IRI with the scheme
 * "terms", which no reader understands. Returns the property if it is such a name, else NULL. */
static const char *unexpanded_name(const struct fc_rdf *rdf, fc_rdf_id property)
{
    const char *iri = (const char *)fc_rdf_term(rdf, property).text.data;
    return strstr(iri, "://") || strncmp(iri, "urn:", 4) == 0 ? nullptr : iri;
}

static const char *find_lost_key(const struct fc_catalogue *catalogue,
                                 const struct fc_lost_keys_mark *before)
{
    const struct fc_rdf *rdf = catalogue->rdf;
    const struct fc_rdf_diagnostic *dropped =
        find_new(&catalogue->odds, FC_RDF_DIAGNOSTIC_KEY, before->keys);
    const char *key = dropped ? dropped->text : nullptr;
    size_t count, named_count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    const struct fc_rdf_quad *named = fc_rdf_named(rdf, &named_count);
    for (size_t i = before->statements; i < count && !key; i++)
        key = unexpanded_name(rdf, all[i].p);
    for (size_t i = before->named_statements; i < named_count && !key; i++)
        key = unexpanded_name(rdf, named[i].triple.p);
    return key;
}

enum fc_err fc_lost_keys_check(struct fc_catalogue *catalogue,
                               const struct fc_lost_keys_mark *before, struct fc_error *error)
{
    const struct fc_rdf_diagnostic *context =
        find_new(&catalogue->odds, FC_RDF_DIAGNOSTIC_CONTEXT, before->contexts);
    const char *key = context ? find_lost_key(catalogue, before) : nullptr;
    if (!key)
        return FC_OK;
    if (catalogue->allows_lost_keys) {
        catalogue->has_lost_keys = true;
        return FC_OK;
    }
    fc_rdf_say(error, context->line, 0,
               "the context %.120s is unknown, so \"%.40s\" would be lost: save the context in the "
               "node's contexts folder",
               context->text, key);
    return FC_E_FORMAT;
}
