/* Form descriptions, as JSON, from the rules' shapes and the built-in ones. Where both describe a
 * property, the rules win and the built-in shapes fill in what they leave open. */
#ifndef FC_NODE_HTTP_OFFERS_FORM_H
#define FC_NODE_HTTP_OFFERS_FORM_H

#include "node/http/offers/choices.h"

struct fc_form_source {
    const struct fc_shacl_shapes *built_in;
    struct fc_choice_source rules;
};
/* Appends to an open array the classes that a new offer of this kind can have. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_form_classes_json(struct fc_json *json,
                                             const struct fc_form_source *source, const char *kind);
/* Writes the object that describes the form for a class, for a node shape of the rules, or for
 * both; either may be NULL. Nested forms are named, not included. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_form_json(struct fc_json *json, const struct fc_form_source *source,
                                     const char *class_iri, const struct fc_shacl_shape *shape);

#endif
