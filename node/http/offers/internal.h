/* Private to node/http/offers: generates the offer editor's forms, as JSON, from SHACL shapes. The
 * shapes are the built-in ones and those of the federation's rules. */
#ifndef FC_NODE_HTTP_OFFERS_INTERNAL_H
#define FC_NODE_HTTP_OFFERS_INTERNAL_H

#include "store/rdf/shacl/form_fields.h"
#include "store/rdf/shacl/shapes.h"
#include "store/util/json/json.h"

/* -- built_in_shapes.c ------------------------------------------------------------------------- */

struct fc_built_in_shapes {
    struct fc_rdf *graph;
    struct fc_shacl_shapes *shapes;
};

/* Compiles the built-in shapes for entries of a kind. Returns FC_E_NOMEM or FC_E_IO on failure.
 * Call fc_built_in_shapes_finish even after an error. */
enum fc_err fc_built_in_shapes_init(struct fc_built_in_shapes *built_in, const char *kind);
void fc_built_in_shapes_finish(struct fc_built_in_shapes *built_in);

/* Returns the class IRI of the built-in form for a kind of entry, or NULL if there is none. */
const char *fc_built_in_class(const char *kind);

/* Returns true if the built-in form of this class is dropped when the federation's rules describe
 * the class. Otherwise the two are merged. Merging does not work for Gaia-X's shapes, because they
 * are closed: an offer with any additional field would violate them. */
bool fc_built_in_is_replaceable(const char *class_iri);

/* -- service_inputs.c -------------------------------------------------------------------------- */

/* Some fields of the built-in form for services need special treatment. For such a field, this adds
 * members to the field's open JSON object. The member "instead" is a word that the user may give in
 * place of a value, such as "none". Returns true if it has also written the member "input", which
 * names the kind of control, and that control's settings. */
bool fc_service_input_json(struct fc_json *json, const char *class_iri, const char *predicate);

/* -- form_choices.c ---------------------------------------------------------------------------- */

/* The parts of the federation's rules in which a field's possible values are looked up. */
struct fc_choice_source {
    const struct fc_shacl_shapes *shapes; /* of the rules; may be NULL */
    const struct fc_rdf *vocabulary;      /* of the rules; may be NULL */
    const char *language;                 /* of the labels */
};

/* Writes "choices", "closed" and "list" into an open object. The choices come from the first of:
 * sh:in or sh:hasValue; the concept scheme that the field's sh:node requires; the property's code
 * list; the vocabulary's instances of its class. Returns false if there are none. A field for
 * places also gets "countries". */
bool fc_form_choices_json(struct fc_json *json, const struct fc_choice_source *source,
                          const struct fc_shacl_field *field);

/* -- form.c ------------------------------------------------------------------------------------ */

/* The two sets of shapes from which a form is generated. */
struct fc_form_source {
    const struct fc_shacl_shapes *built_in;
    struct fc_choice_source rules;
};

/* Appends to an open array the classes that a new offer of this kind can have. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_form_classes_json(struct fc_json *json, const struct fc_form_source *source,
                                 const char *kind);

/* Writes the object that describes the form for a class, for a node shape of the rules, or for
 * both; either may be NULL. Nested forms are named, not included. Fails only with FC_E_NOMEM. */
enum fc_err fc_form_json(struct fc_json *json, const struct fc_form_source *source,
                         const char *class_iri, const struct fc_shacl_shape *shape);

#endif
