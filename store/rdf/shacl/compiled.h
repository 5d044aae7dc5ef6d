/* The private parts of compiled shapes. Term numbers are those of the shapes graph. */
#ifndef FC_STORE_RDF_SHACL_COMPILED_H
#define FC_STORE_RDF_SHACL_COMPILED_H

#include "store/rdf/shacl/form_fields.h"
#include "store/rdf/shacl/graph.h"
#include "store/rdf/shacl/literal/regex.h"
#include "store/rdf/shacl/literal/xsd.h"
#include "store/util/arena.h"

struct fc_shacl_operands {
    fc_rdf_id parameter;
    const fc_rdf_id *members; /* the constraint's `values`, sorted by number */
    unsigned node_kinds;
    size_t regex; /* its index in `regexes` */
    struct fc_xsd_value bound;
    const struct fc_shacl_shape *const *siblings; /* for sh:qualifiedValueShapesDisjoint */
    size_t sibling_count;
};

struct fc_shacl_traits {
    uint32_t cycle; /* shared by shapes that refer to each other; 0: the shape is not recursive */
    bool noticed;   /* some of its constraints are ignored */
    bool partial;   /* the same, or for a shape that it refers to: conformance is not certain */
};

enum fc_shacl_target_kind {
    FC_SHACL_TARGET_NODE,
    FC_SHACL_TARGET_CLASS,
    FC_SHACL_TARGET_SUBJECTS,
    FC_SHACL_TARGET_OBJECTS,
};
struct fc_shacl_target {
    enum fc_shacl_target_kind kind;
    fc_rdf_id term;
    uint32_t shape;
};

struct fc_shacl_shapes {
    const struct fc_rdf *graph;
    struct fc_shacl_graph background; /* its `rdf` is NULL if there is none */
    struct fc_arena arena;
    struct fc_shacl_shape *list;
    struct fc_shacl_traits *traits;
    size_t count, targeted_count;
    struct fc_shacl_target *targets; /* sorted by kind, term and shape */
    size_t target_count;
    size_t unchecked_targets;
    const char **classes;
    size_t class_count;
    struct fc_shacl_notice *notices;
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
