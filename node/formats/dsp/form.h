/* Statements written so that they expand to themselves under the context of the Dataspace Protocol
 * 2025-1: short where it has a word that means the same, else in full. Nothing is written that a
 * connector would refuse a whole page for. */
#ifndef FC_NODE_FORMATS_DSP_FORM_H
#define FC_NODE_FORMATS_DSP_FORM_H

#include "node/formats/dsp/meaning.h"

/* An IRI of ODRL's as the protocol writes it; any other as it is. */
const char *fc_dsp_form_word(const char *iri);
/* The name of a property of a dataset: with a prefix of the protocol's where it is of DCAT or
 * Dublin Core, else as it is. */
const char *fc_dsp_form_name(struct fc_dsp_scratch *scratch, const char *iri);
/* Whether a text that stands for a term would be read as a word of the protocol's, or as a name
 * with a prefix. */
bool fc_dsp_form_is_taken(const char *text);
/* Whether a text can stand as an identifier and is read as itself. */
bool fc_dsp_form_id_ok(const char *id);

/* Why a value cannot be written; NULL: it can. */
const char *fc_dsp_form_fault(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *value);
/* Writes values that can be. `key`: a name in full, or one that gives its values no type. */
void fc_dsp_form_write(struct fc_json *json, const char *key, const struct fc_dsp_value *values,
                       bool many);
/* One value as an object, whatever the name it stands under makes of plain texts. */
void fc_dsp_form_object(struct fc_json *json, const char *key, const struct fc_dsp_value *value);

#endif
