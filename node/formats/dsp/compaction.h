/* JSON-LD compaction for the context of the Dataspace Protocol 2025-1. Statements are written so
 * that they expand back unchanged: with the context's term where it has the same meaning, else with
 * the full IRI. Nothing is written that would make a connector reject the whole page. */
#ifndef FC_NODE_FORMATS_DSP_COMPACTION_H
#define FC_NODE_FORMATS_DSP_COMPACTION_H

#include "node/formats/dsp/frame.h"
#include "store/util/json/json.h"

/* Returns the protocol's short term for an ODRL IRI, such as "use" for odrl:use. An IRI without
 * such a term is returned unchanged. */
const char *fc_dsp_form_word(const char *iri);

/* The name of a dataset property: prefixed for DCAT and Dublin Core, else the full IRI. */
const char *fc_dsp_form_name(struct fc_dsp_scratch *scratch, const char *iri);

/* Whether a string cannot safely be written where a term is expected, as in "format": a connector
 * would read it as a keyword, as one of the protocol's own terms, or as a prefixed name. */
bool fc_dsp_form_is_taken(const char *text);

/* Whether a string is a valid identifier that expands to itself. */
bool fc_dsp_form_id_ok(const char *id);

/* Returns a message that says why a value cannot be written, or NULL if it can. The message lasts
 * as long as the scratch. */
const char *fc_dsp_form_fault(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *value);

/* Writes a linked list of values, which fc_dsp_form_fault must have accepted, as the member `key`.
 * Plain literals are written as bare JSON values. So `key` must be a full IRI, or a term whose
 * strings the context does not turn into IRIs or typed values (type coercion). With `as_array`,
 * even a single value is written as an array. */
void fc_dsp_form_write(struct fc_json *json, const char *key, const struct fc_dsp_value *values,
                       bool as_array);

/* Writes one value as an object, so that type coercion of `key` does not affect it. */
void fc_dsp_form_object(struct fc_json *json, const char *key, const struct fc_dsp_value *value);

#endif
