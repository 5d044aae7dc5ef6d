/* Reads a SHACL shapes graph during compilation: properties, lists, paths and constraints.
 *
 * Shapes are read one at a time. A "problem" is a mistake in the current shape. It is recorded in
 * the reader and makes that shape malformed, but does not stop the compilation. A "component" is a
 * kind of constraint, and its "main parameter" is the property that introduces it, such as
 * sh:minCount. */
#ifndef FC_STORE_RDF_SHACL_COMPILE_READER_H
#define FC_STORE_RDF_SHACL_COMPILE_READER_H

#include "store/rdf/shacl/compiled.h"

enum { FC_SHACL_PATH_DEPTH_MAX = 32, FC_SHACL_PATH_PARTS_MAX = 1024 };

/* The SHACL properties that are not the main parameter of a component. The order matters: the first
 * four match enum fc_shacl_target_kind, the next four are outside SHACL Core, and all up to
 * qualifiedValueShape make their subject a shape. */
#define FC_SHACL_KEYWORD_TABLE(X)                                                                  \
    X(TARGET_NODE, "targetNode")                                                                   \
    X(TARGET_CLASS, "targetClass")                                                                 \
    X(TARGET_SUBJECTS_OF, "targetSubjectsOf")                                                      \
    X(TARGET_OBJECTS_OF, "targetObjectsOf")                                                        \
    X(TARGET, "target")                                                                            \
    X(SPARQL, "sparql")                                                                            \
    X(JS, "js")                                                                                    \
    X(EXPRESSION, "expression")                                                                    \
    X(PROPERTY, "property")                                                                        \
    X(QUALIFIED_VALUE_SHAPE, "qualifiedValueShape")                                                \
    X(QUALIFIED_DISJOINT, "qualifiedValueShapesDisjoint")                                          \
    X(PATH, "path")                                                                                \
    X(ALTERNATIVE_PATH, "alternativePath")                                                         \
    X(INVERSE_PATH, "inversePath")                                                                 \
    X(ZERO_OR_MORE_PATH, "zeroOrMorePath")                                                         \
    X(ONE_OR_MORE_PATH, "oneOrMorePath")                                                           \
    X(ZERO_OR_ONE_PATH, "zeroOrOnePath")                                                           \
    X(FLAGS, "flags")                                                                              \
    X(IGNORED_PROPERTIES, "ignoredProperties")                                                     \
    X(DEACTIVATED, "deactivated")                                                                  \
    X(SEVERITY, "severity")                                                                        \
    X(MESSAGE, "message")                                                                          \
    X(NAME, "name")                                                                                \
    X(DESCRIPTION, "description")                                                                  \
    X(ORDER, "order")                                                                              \
    X(GROUP, "group")                                                                              \
    X(DEFAULT_VALUE, "defaultValue")                                                               \
    X(PARAMETER, "parameter")                                                                      \
    X(OPTIONAL, "optional")

/* A "keyword" is the number of a SHACL property. The values of enum fc_shacl_component come first,
 * each standing for its main parameter. The properties of the table above follow, as FC_SH_*. */
enum {
    FC_SH_LAST_COMPONENT = FC_SHACL_QUALIFIED_MAX_COUNT,
#define FC_SHACL_WORD_ENUM(name, text) FC_SH_##name,
    FC_SHACL_KEYWORD_TABLE(FC_SHACL_WORD_ENUM)
#undef FC_SHACL_WORD_ENUM
        FC_SH_KEYWORD_COUNT
};

/* The members of an RDF list. */
struct fc_shacl_list {
    const fc_rdf_id *ids;
    size_t count;
};

/* What is known about one term of the shapes graph. */
struct fc_shacl_term_info {
    /* `is_visited_cell` marks a list cell that discover.c has walked, so that a cyclic list
     * ends. */
    bool is_shape, is_class, is_visited_cell;
    uint32_t shape;      /* its index, if it is a shape */
    fc_rdf_id parent;    /* a shape that refers to it, or FC_RDF_NONE */
    fc_rdf_id component; /* the custom component whose parameter it is, or FC_RDF_NONE */
    /* If the term is the head of a list under sh:in, the constraint compiled from it, for reuse by
     * other shapes. Otherwise NULL. */
    const struct fc_shacl_constraint *in;
};

struct fc_shacl_reader {
    struct fc_shacl_shapes *shapes;   /* the result being built */
    struct fc_shacl_graph graph;      /* the index of the shapes graph */
    struct fc_shacl_term_info *terms; /* by term id */
    /* The ids that the keywords, rdf:first, rdf:rest and rdf:nil have in the shapes graph. Each is
     * FC_RDF_NONE if the graph does not use it. */
    fc_rdf_id keywords[FC_SH_KEYWORD_COUNT], rdf_first, rdf_rest, rdf_nil;
    /* The remaining work budget. Patterns are costly, and a list or path is read again for each
     * shape that shares it, so the graph's size alone does not bound the work. */
    uint64_t work_left;
    struct fc_buf problem; /* why the current shape is malformed; empty if it is not */
    bool failed;           /* sticky: out of memory */
};

/* Borrows `shapes` and indexes their graph. The reader must be finished even if this fails with
 * FC_E_NOMEM. */
enum fc_err fc_shacl_reader_init(struct fc_shacl_reader *reader, struct fc_shacl_shapes *shapes);
void fc_shacl_reader_finish(struct fc_shacl_reader *reader);

/* Allocates a zeroed array that lives as long as the shapes. On failure, sets `failed` and returns
 * NULL. */
void *fc_shacl_reader_alloc(struct fc_shacl_reader *reader, size_t count, size_t item_bytes);

/* Marks the current shape as malformed, and returns false. Only its first problem is recorded, as
 * "sh:KEYWORD PROBLEM, not VALUE". `value` may be FC_RDF_NONE. */
bool fc_shacl_reader_reject(struct fc_shacl_reader *reader, int keyword, const char *problem,
                            fc_rdf_id value);

/* Charges `items` to the work limit. If that is exceeded, rejects the shape and returns false. */
bool fc_shacl_reader_spend(struct fc_shacl_reader *reader, int keyword, uint64_t items);

/* Returns the statements that give the subject's values for a keyword. */
struct fc_shacl_range fc_shacl_read_all(const struct fc_shacl_reader *reader, fc_rdf_id subject,
                                        int keyword);

/* The only value, or FC_RDF_NONE. Several values are a problem. */
fc_rdf_id fc_shacl_read_one(struct fc_shacl_reader *reader, fc_rdf_id subject, int keyword);

/* Whether `value`, which may be FC_RDF_NONE, is true. Anything but a boolean is a problem. Here and
 * below, `keyword` only names the property in the message. */
bool fc_shacl_read_flag(struct fc_shacl_reader *reader, int keyword, fc_rdf_id value);

/* These return false after a problem, or when out of memory. */
bool fc_shacl_read_list(struct fc_shacl_reader *reader, int keyword, fc_rdf_id head,
                        struct fc_shacl_list *list);
bool fc_shacl_read_path(struct fc_shacl_reader *reader, fc_rdf_id node, struct fc_shacl_path *path);

/* The shape that a value of `keyword` names; NULL after a problem. */
const struct fc_shacl_shape *fc_shacl_read_reference(struct fc_shacl_reader *reader, int keyword,
                                                     fc_rdf_id value);

/* Sets the constraints of a shape whose path has been read. Each value of a parameter is one
 * constraint. Problems are recorded in the reader. */
void fc_shacl_read_constraints(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape);

#endif
