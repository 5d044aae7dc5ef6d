/* Properties outside the protocol's vocabulary, copied from the document unchanged. */
#include <stdio.h>
#include <string.h>

#include "node/formats/dsp/compaction.h"
#include "node/formats/dsp/vocabulary.h"
#include "node/formats/dsp/writing.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"

enum { LEFT_OUT_MAX = 16 }; /* omitted properties that are reported */

/* Matches by local name or full IRI. */
static bool is_any(const struct fc_dsp_property *property, const char *const *names)
{
    for (; *names; names++)
        if (strcmp(*names, strchr(*names, ':') ? property->name : property->local) == 0)
            return true;
    return false;
}

void fc_dsp_leave_out(struct fc_dsp_writing *w, const char *name, const char *why)
{
    const char *text = FC_DSP_SAY(&w->scratch, name, ": ", why);
    if (!w->left_out) {
        w->left_out = fc_json_create();
        w->scratch.failed = w->scratch.failed || !w->left_out;
        fc_json_array(w->left_out, NULL);
    }
    if (text && w->left_out_count++ < LEFT_OUT_MAX)
        fc_json_text(w->left_out, NULL, text);
}

void fc_dsp_end_left_out(struct fc_dsp_writing *w)
{
    char more[40];
    if (w->left_out_count > LEFT_OUT_MAX) {
        (void)snprintf(more, sizeof more, "and %zu more", w->left_out_count - LEFT_OUT_MAX);
        fc_json_text(w->left_out, NULL, more);
    }
    fc_json_end(w->left_out);
}

bool fc_dsp_write_property(struct fc_dsp_writing *w, const char *key,
                           const struct fc_dsp_property *property)
{
    struct fc_dsp_property alone = *property;
    alone.next = NULL;
    const struct fc_dsp_value whole = {.kind = FC_DSP_NODE, .properties = &alone};
    size_t weight = fc_dsp_weight(&whole);
    const char *fault = weight > w->room
                            ? "the entry exceeds the catalogue's limit of 32 KiB per dataset"
                            : fc_dsp_form_fault(&w->scratch, &whole);
    if (fault) {
        fc_dsp_leave_out(w, property->name, fault);
        return false;
    }
    key = key ? key : fc_dsp_form_name(&w->scratch, property->name);
    if (!key)
        return false;
    fc_dsp_form_write(w->json, key, property->values,
                      strcmp(property->name, FC_DCAT "keyword") == 0);
    w->room -= weight;
    return true;
}

void fc_dsp_write_rest(struct fc_dsp_writing *w, const struct fc_dsp_value *node,
                       const char *const *elsewhere)
{
    for (const struct fc_dsp_property *p = node->properties; p; p = p->next)
        if (p->name && p->values && !is_any(p, elsewhere))
            (void)fc_dsp_write_property(w, NULL, p);
}

void fc_dsp_write_types(struct fc_dsp_writing *w, const struct fc_dsp_value *node, const char *but)
{
    bool any = false;
    for (const struct fc_dsp_value *type = node->types; type; type = type->next) {
        if (type->id && strcmp(type->id, but) != 0 && fc_iri_ok(type->id) &&
            fc_dsp_vocabulary_is_iri(type->id)) {
            if (!any) {
                fc_json_array(w->json, FC_RDF_TYPE);
                any = true;
            }
            fc_json_object(w->json, NULL);
            fc_rdf_json_iri(w->json, "@id", type->id);
            fc_json_end(w->json);
        }
    }
    if (any)
        fc_json_end(w->json);
}
