/* The parts of compiled SHACL shapes that only the compiler and the validator use. Every fc_rdf_id
 * here is an id in the shapes graph. */
#ifndef FC_STORE_RDF_SHACL_COMPILED_H
#define FC_STORE_RDF_SHACL_COMPILED_H

#include "store/rdf/shacl/form_fields.h"
#include "store/rdf/shacl/graph.h"
#include "store/rdf/shacl/literal/regex.h"
#include "store/rdf/shacl/literal/xsd.h"
#include "store/util/arena.h"

/* A constraint's parameters, in the form that the validator needs. */
struct fc_shacl_operands {
    fc_rdf_id parameter;       /* the value of the main parameter, such as the class of sh:class */
    const fc_rdf_id *members;  /* the ids of the constraint's `values`, sorted for binary search */
    unsigned node_kinds;       /* for sh:nodeKind: the allowed FC_SHACL_KIND_ bits */
    size_t regex;              /* for sh:pattern: an index into the shapes' `regexes` */
    struct fc_xsd_value bound; /* for sh:minInclusive and the other range constraints */
    /* For sh:qualifiedValueShapesDisjoint: a value that conforms to one of these shapes is not
     * counted. */
    const struct fc_shacl_shape *const *siblings;
    size_t sibling_count;
};

/* What the compiler has found out about one shape. */
struct fc_shacl_traits {
    /* A number shared by shapes that refer to each other, or 0 if the shape is not recursive. */
    uint32_t cycle;
    /* The shape itself is malformed or has constraints outside SHACL Core, so some or all of its
     * constraints are ignored. */
    bool has_notice;
    /* Constraints are ignored in this shape or in one that it refers to, so conformance is not
     * certain. */
    bool partial;
};

/* sh:targetNode, sh:targetClass, sh:targetSubjectsOf and sh:targetObjectsOf. */
enum fc_shacl_target_kind {
    FC_SHACL_TARGET_NODE,
    FC_SHACL_TARGET_CLASS,
    FC_SHACL_TARGET_SUBJECTS,
    FC_SHACL_TARGET_OBJECTS,
};

/* A target selects the nodes of the data that a shape is applied to. */
struct fc_shacl_target {
    enum fc_shacl_target_kind kind;
    fc_rdf_id term; /* the node, class or predicate that is targeted */
    uint32_t shape; /* the shape's index in `list` */
};

struct fc_shacl_shapes {
    const struct fc_rdf *graph; /* the shapes graph; borrowed */
    /* Vocabularies that count as part of every data graph. Its `rdf` is NULL if there are none. */
    struct fc_shacl_graph background;
    struct fc_arena arena;
    struct fc_shacl_shape *list;
    struct fc_shacl_traits *traits; /* one for each shape in `list` */
    /* The length of `list`, and how many active shapes in it have a target. */
    size_t count, targeted_count;
    struct fc_shacl_target *targets; /* sorted by kind, term and shape */
    size_t target_count;
    size_t unchecked_targets; /* the number of ignored SHACL-SPARQL targets */
    const char **classes;     /* the sorted IRIs of the targeted classes */
    size_t class_count;
    struct fc_shacl_notice *notices; /* messages about what is ignored */
    size_t notice_count;
    struct fc_regex **regexes;
    size_t regex_count;
};

/* The targets of one kind with this term. */
const struct fc_shacl_target *fc_shacl_targets_of(const struct fc_shacl_shapes *shapes,
                                                  enum fc_shacl_target_kind kind, fc_rdf_id term,
                                                  size_t *count);

/* Appends a term for a message: an IRI with its usual prefix, a long literal shortened. */
void fc_shacl_term_put(struct fc_buf *out, const struct fc_rdf_term *term);

#endif
