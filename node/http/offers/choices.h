/* The values that a form offers for a field. */
#ifndef FC_NODE_HTTP_OFFERS_CHOICES_H
#define FC_NODE_HTTP_OFFERS_CHOICES_H

#include "store/rdf/shacl/fields.h"
#include "store/util/json/json.h"

struct fc_choice_source {
    const struct fc_shacl_shapes *shapes; /* of the rules; may be NULL */
    const struct fc_rdf *vocabulary;      /* of the rules; may be NULL */
    const char *language;                 /* of the labels */
};
/* Writes "choices", "closed" and "list" into an open object. The choices come from the first of:
 * sh:in or sh:hasValue; the concept scheme that the field's sh:node requires; the property's code
 * list; the vocabulary's instances of its class. Returns false, having written nothing, if there
 * are none. */
bool fc_choices_json(struct fc_json *json, const struct fc_choice_source *source,
                     const struct fc_shacl_field *field);

#endif
