/* Form fields derived from shapes: what the shapes require of each property of a class. */
#ifndef FC_STORE_RDF_SHACL_FORM_FIELDS_H
#define FC_STORE_RDF_SHACL_FORM_FIELDS_H

#include "store/rdf/shacl/shapes.h"

enum { FC_SHACL_KIND_IRI = 1, FC_SHACL_KIND_BLANK = 2, FC_SHACL_KIND_LITERAL = 4 };

/* A form field for one predicate. It merges the requirements of all active property shapes whose
 * sh:path is that predicate. Most members are named after the SHACL property that they come from.
 * The counts come from shapes of severity sh:Violation only. Pointers are valid as long as the
 * shapes, and NULL if absent. */
struct fc_shacl_field {
    const char *predicate;
    const struct fc_shacl_shape *shape; /* the most severe of the merged shapes */
    uint64_t min_count, max_count;      /* max_count is UINT64_MAX if there is no maximum */
    /* A shape of severity sh:Warning or sh:Info has an sh:minCount above 0. */
    bool recommended;
    bool unique_language;
    unsigned node_kinds;              /* the allowed FC_SHACL_KIND_ bits */
    const char *datatype, *class_iri; /* with sh:or, those of the first member that has one */
    const struct fc_shacl_constraint *in, *pattern, *language_in, *has_value;
    const struct fc_shacl_constraint *alternatives; /* sh:or or sh:xone */
    /* The shape under sh:node. Pass it to fc_shacl_shape_fields to get a nested form. */
    const struct fc_shacl_shape *node;
    struct fc_shacl_texts names, descriptions;
    struct fc_rdf_term group, default_value;
    bool has_order;
    double order;
};

/* Builds the fields of all shapes that target the class or a superclass, following sh:node and
 * sh:and. They are sorted by sh:order, then required ones first, then by predicate. The caller
 * frees the array. Can fail with FC_E_NOMEM. */
enum fc_err fc_shacl_class_fields(const struct fc_shacl_shapes *shapes, const char *class_iri,
                                  struct fc_shacl_field **fields, size_t *count);

/* Like fc_shacl_class_fields, but for one node shape. Shapes may be recursive, so the caller must
 * limit the depth of nested forms. */
enum fc_err fc_shacl_shape_fields(const struct fc_shacl_shapes *shapes,
                                  const struct fc_shacl_shape *shape,
                                  struct fc_shacl_field **fields, size_t *count);

/* The IRIs of the classes that active shapes target, sorted. */
const char *const *fc_shacl_target_classes(const struct fc_shacl_shapes *shapes, size_t *count);

#endif
