/* Copies the properties outside the Dataspace Protocol's vocabulary from the document, unchanged.
 * They share a budget of bytes for each dataset, of which `writer->room` is left. A property that
 * exceeds it, or that connectors could not read, is omitted, and the reason is added to the JSON
 * array `writer->left_out`. */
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
static bool is_listed(const struct fc_dsp_property *property, const char *const *names)
{
    for (; *names; names++)
        if (strcmp(*names, strchr(*names, ':') ? property->name : property->local) == 0)
            return true;
    return false;
}

void fc_dsp_leave_out(struct fc_dsp_writing *writer, const char *name, const char *why)
{
    const char *text = FC_DSP_SAY(&writer->scratch, name, ": ", why);
    if (!writer->left_out) {
        writer->left_out = fc_json_create();
        if (!writer->left_out)
            writer->scratch.failed = true;
        fc_json_array(writer->left_out, nullptr);
    }
    if (text && writer->left_out_count++ < LEFT_OUT_MAX)
        fc_json_text(writer->left_out, nullptr, text);
}

void fc_dsp_end_left_out(struct fc_dsp_writing *writer)
{
    char more[40];
    if (writer->left_out_count > LEFT_OUT_MAX) {
        (void)snprintf(more, sizeof more, "and %zu more", writer->left_out_count - LEFT_OUT_MAX);
        fc_json_text(writer->left_out, nullptr, more);
    }
    fc_json_end(writer->left_out);
}

bool fc_dsp_write_property(struct fc_dsp_writing *writer, const char *key,
                           const struct fc_dsp_property *property)
{
    /* Wrap the property in a node of its own, to measure and check it without its siblings. */
    struct fc_dsp_property alone = *property;
    alone.next = nullptr;
    const struct fc_dsp_value wrapper = {.kind = FC_DSP_NODE, .properties = &alone};
    size_t bytes = fc_dsp_weight(&wrapper);
    const char *problem;
    if (bytes > writer->room)
        problem = "the entry exceeds the catalogue's limit of 32 KiB per dataset";
    else
        problem = fc_dsp_form_fault(&writer->scratch, &wrapper);
    if (problem) {
        fc_dsp_leave_out(writer, property->name, problem);
        return false;
    }

    if (!key)
        key = fc_dsp_form_name(&writer->scratch, property->name);
    if (!key)
        return false;
    /* Keywords are always an array, even if there is only one. */
    fc_dsp_form_write(writer->json, key, property->values,
                      strcmp(property->name, FC_DCAT "keyword") == 0);
    writer->room -= bytes;
    return true;
}

void fc_dsp_write_rest(struct fc_dsp_writing *writer, const struct fc_dsp_value *node,
                       const char *const *written)
{
    for (const struct fc_dsp_property *property = node->properties; property;
         property = property->next)
        if (property->name && property->values && !is_listed(property, written))
            (void)fc_dsp_write_property(writer, nullptr, property);
}

void fc_dsp_write_types(struct fc_dsp_writing *writer, const struct fc_dsp_value *node,
                        const char *main_type)
{
    bool is_array_open = false;
    for (const struct fc_dsp_value *type = node->types; type; type = type->next) {
        if (type->id && strcmp(type->id, main_type) != 0 && fc_iri_ok(type->id) &&
            fc_dsp_vocabulary_is_iri(type->id)) {
            if (!is_array_open) {
                fc_json_array(writer->json, FC_RDF_TYPE);
                is_array_open = true;
            }
            fc_json_object(writer->json, nullptr);
            fc_rdf_json_iri(writer->json, "@id", type->id);
            fc_json_end(writer->json);
        }
    }
    if (is_array_open)
        fc_json_end(writer->json);
}
