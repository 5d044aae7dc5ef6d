#include "node/formats/vc_jwt/data_model_terms.h"

#include "store/rdf/contexts/built_in.h"
#include "store/rdf/jsonld/jsonld.h"
#include "store/util/append.h"
#include "store/util/json/view_load.h"

/* The default vocabulary that the 2.0 context had until 2024. It is applied first, so that a type
 * which no context defines still expands to a URL. */
static const char former_vocabulary[] =
    "{\"@vocab\":\"https://www.w3.org/ns/credentials/issuer-dependent#\"}";

static enum fc_err load_context(void *ctx, struct fc_span address, struct fc_buf *text)
{
    (void)ctx;
    enum fc_err err = fc_contexts_find_built_in(address, true, text);
    return err == FC_E_MISSING ? FC_E_UNKNOWN : err;
}

static bool has_inline_context(const struct fc_json_view *contexts)
{
    for (const struct fc_json_view *item = fc_json_view_first(contexts); item;
         item = fc_json_view_after(contexts, item))
        if (fc_json_view_is_object(item))
            return true;
    return false;
}

/* Writes a reduced document, {"@context": ..., "@type": [...]}, so that expanding it tests only the
 * contexts and types. Types that are not strings are left out. */
static void write_outline(const struct fc_json_view *contexts, const struct fc_json_view *types,
                          struct fc_buf *out)
{
    const char *separator = "";
    fc_buf_text(out, "{\"@context\":");
    fc_json_view_write(contexts, out);
    fc_buf_text(out, ",\"@type\":[");
    for (const struct fc_json_view *type = fc_json_view_first(types); type;
         type = fc_json_view_after(types, type)) {
        if (!fc_json_view_text(type))
            continue;
        fc_buf_text(out, separator);
        fc_json_view_write(type, out);
        separator = ",";
    }
    fc_buf_text(out, "]}");
}

static bool has_unmapped_type(const struct fc_ld_item *node)
{
    for (const struct fc_ld_name *type = node ? node->types : nullptr; type; type = type->next)
        if (!fc_rdf_iri_ok(type->iri))
            return true;
    return false;
}

enum fc_err fc_data_model_check_terms(const struct fc_json_view *contexts,
                                      const struct fc_json_view *types)
{
    const struct fc_ld_options options = {.context = fc_span_str(former_vocabulary),
                                          .load = load_context};
    const struct fc_ld_items *items = nullptr;
    struct fc_ld *ld = nullptr;
    struct fc_buf outline = {};
    if (!has_inline_context(contexts))
        return FC_OK;
    write_outline(contexts, types, &outline);
    enum fc_err err = fc_buf_check(&outline);
    if (err == FC_OK)
        err = fc_ld_create(&options, &ld);
    if (err == FC_OK)
        err = fc_ld_expand(ld, fc_buf_span(&outline), nullptr, &items);
    if (err == FC_OK && has_unmapped_type(items->first))
        err = FC_E_GAP;
    fc_ld_destroy(ld);
    fc_buf_finish(&outline);
    /* If a context is not built in (FC_E_UNKNOWN) or a limit is reached, we cannot tell: it
     * passes. */
    return err == FC_E_UNKNOWN || err == FC_E_BOUND ? FC_OK : err;
}
