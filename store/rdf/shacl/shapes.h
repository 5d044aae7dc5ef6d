/* Compiled SHACL shapes (https://www.w3.org/TR/shacl/). They are immutable and may be shared by
 * threads. Every pointer and term here is valid as long as the shapes are. An absent term has kind
 * 0. To validate data, see validator.h; to generate forms, see form_fields.h. */
#ifndef FC_STORE_RDF_SHACL_SHAPES_H
#define FC_STORE_RDF_SHACL_SHAPES_H

#include "store/rdf/graph/rdf.h"

#define FC_SHACL_NS "http://www.w3.org/ns/shacl#"

/* The constraint components of SHACL Core, that is, the kinds of constraint. The columns are the
 * enumerator, the component's name without "ConstraintComponent", and its "main parameter": the
 * property that introduces such a constraint in a shape. */
#define FC_SHACL_COMPONENT_TABLE(X)                                                                \
    X(MIN_COUNT, "MinCount", "minCount")                                                           \
    X(MAX_COUNT, "MaxCount", "maxCount")                                                           \
    X(NODE_KIND, "NodeKind", "nodeKind")                                                           \
    X(DATATYPE, "Datatype", "datatype")                                                            \
    X(CLASS, "Class", "class")                                                                     \
    X(MIN_EXCLUSIVE, "MinExclusive", "minExclusive")                                               \
    X(MIN_INCLUSIVE, "MinInclusive", "minInclusive")                                               \
    X(MAX_EXCLUSIVE, "MaxExclusive", "maxExclusive")                                               \
    X(MAX_INCLUSIVE, "MaxInclusive", "maxInclusive")                                               \
    X(MIN_LENGTH, "MinLength", "minLength")                                                        \
    X(MAX_LENGTH, "MaxLength", "maxLength")                                                        \
    X(PATTERN, "Pattern", "pattern")                                                               \
    X(LANGUAGE_IN, "LanguageIn", "languageIn")                                                     \
    X(UNIQUE_LANG, "UniqueLang", "uniqueLang")                                                     \
    X(IN, "In", "in")                                                                              \
    X(HAS_VALUE, "HasValue", "hasValue")                                                           \
    X(EQUALS, "Equals", "equals")                                                                  \
    X(DISJOINT, "Disjoint", "disjoint")                                                            \
    X(LESS_THAN, "LessThan", "lessThan")                                                           \
    X(LESS_THAN_OR_EQUALS, "LessThanOrEquals", "lessThanOrEquals")                                 \
    X(CLOSED, "Closed", "closed")                                                                  \
    X(NOT, "Not", "not")                                                                           \
    X(AND, "And", "and")                                                                           \
    X(OR, "Or", "or")                                                                              \
    X(XONE, "Xone", "xone")                                                                        \
    X(NODE, "Node", "node")                                                                        \
    X(QUALIFIED_MIN_COUNT, "QualifiedMinCount", "qualifiedMinCount")                               \
    X(QUALIFIED_MAX_COUNT, "QualifiedMaxCount", "qualifiedMaxCount")

enum fc_shacl_component {
#define FC_SHACL_COMPONENT_ENUM(name, ...) FC_SHACL_##name,
    FC_SHACL_COMPONENT_TABLE(FC_SHACL_COMPONENT_ENUM)
#undef FC_SHACL_COMPONENT_ENUM
};

/* Returns an IRI such as "http://www.w3.org/ns/shacl#MinCountConstraintComponent". */
const char *fc_shacl_component_iri(enum fc_shacl_component component);

/* A custom severity counts as a violation. Its IRI is kept in the shape's `severity_iri`. */
enum fc_shacl_severity { FC_SHACL_VIOLATION, FC_SHACL_WARNING, FC_SHACL_INFO };

enum fc_shacl_path_kind {
    FC_SHACL_PATH_PREDICATE,
    FC_SHACL_PATH_SEQUENCE,
    FC_SHACL_PATH_ALTERNATIVE,
    FC_SHACL_PATH_INVERSE,
    FC_SHACL_PATH_ZERO_OR_MORE,
    FC_SHACL_PATH_ONE_OR_MORE,
    FC_SHACL_PATH_ZERO_OR_ONE,
};

struct fc_shacl_path {
    enum fc_shacl_path_kind kind;
    struct fc_rdf_term predicate; /* of a predicate path */
    /* The members of a sequence or alternative, or the single operand of an inverse or repeated
     * path. */
    const struct fc_shacl_path *parts;
    size_t part_count;
    fc_rdf_id id; /* private: its node in the shapes graph */
};

struct fc_shacl_shape;

struct fc_shacl_constraint {
    enum fc_shacl_component component;
    struct fc_rdf_term parameter; /* the main parameter's value: a class, a bound, a pattern */
    uint64_t number;              /* the same as a number, for counts and lengths */
    const char *flags;            /* of a pattern; "" if it has none */
    /* The members of sh:in or sh:languageIn, or the properties that a closed shape allows. */
    const struct fc_rdf_term *values;
    size_t value_count;
    /* The members of sh:and, sh:or or sh:xone; one for sh:not, sh:node and qualified counts. */
    const struct fc_shacl_shape *const *shapes;
    size_t shape_count;
    const struct fc_shacl_operands *operands; /* private */
};

/* Literals, usually one per language, sorted by text. */
struct fc_shacl_texts {
    const struct fc_rdf_term *items;
    size_t count;
};

/* Returns the text in `language` (such as "pl"; may be NULL), else in English, else without a
 * language, else the first. Returns NULL if there are no texts. */
const char *fc_shacl_text(struct fc_shacl_texts texts, const char *language);

struct fc_shacl_shape {
    struct fc_rdf_term node; /* its IRI or blank node */
    fc_rdf_id id;            /* of that node in the shapes graph, to read other annotations */
    uint32_t index;          /* for fc_shacl_shape_at */
    const struct fc_shacl_path *path; /* NULL for a node shape */
    enum fc_shacl_severity severity;
    const char *severity_iri;
    bool deactivated; /* by sh:deactivated, or because it is malformed; it has no constraints */
    bool malformed;
    struct fc_shacl_texts messages, names, descriptions;
    bool has_order;
    double order;
    struct fc_rdf_term group, default_value;
    const struct fc_shacl_constraint *constraints; /* in the order of the component table */
    size_t constraint_count;
    const struct fc_shacl_shape *const *properties; /* sh:property */
    size_t property_count;
};

enum fc_shacl_notice_kind {
    FC_SHACL_NOTICE_MALFORMED, /* the shape is ignored */
    FC_SHACL_NOTICE_UNCHECKED, /* a SHACL-SPARQL constraint, target or component is ignored */
};

/* A message from the compiler about a shape that will not be checked, or not fully. */
struct fc_shacl_notice {
    enum fc_shacl_notice_kind kind;
    const struct fc_shacl_shape *shape;
    const char *text; /* one line that names the shape, the problem and its consequence */
};

struct fc_shacl_shapes;

/* Compiles all shapes in the default graph of `graph`. Problems in shapes become notices; the only
 * error is FC_E_NOMEM. The caller resolves owl:imports.
 *
 * `background` holds vocabularies, such as a class hierarchy. It may be NULL, or `graph` itself.
 * Its statements count as part of every data graph for sh:class, class hierarchies and paths, but
 * targets never select its nodes for validation. Both graphs must be sorted (fc_rdf_sort). They are
 * borrowed, and must not change while the shapes exist. */
enum fc_err fc_shacl_compile(const struct fc_rdf *graph, const struct fc_rdf *background,
                             struct fc_shacl_shapes **shapes);
void fc_shacl_shapes_destroy(struct fc_shacl_shapes *shapes); /* NULL is fine */

const struct fc_shacl_notice *fc_shacl_notices(const struct fc_shacl_shapes *shapes, size_t *count);
size_t fc_shacl_shape_count(const struct fc_shacl_shapes *shapes);
const struct fc_shacl_shape *fc_shacl_shape_at(const struct fc_shacl_shapes *shapes, size_t index);

/* The number of active shapes that have a target. With none, all data conforms. */
size_t fc_shacl_targeted_count(const struct fc_shacl_shapes *shapes);

/* Appends a path in SPARQL syntax, with the usual prefixes: dct:publisher/foaf:name. */
void fc_shacl_path_put(struct fc_buf *out, const struct fc_shacl_path *path);

#endif
