/* Internal interfaces of the SHACL validator: constraint checks, shape evaluation and paths. */
#ifndef FC_STORE_RDF_SHACL_RUN_INTERNAL_H
#define FC_STORE_RDF_SHACL_RUN_INTERNAL_H

#include "store/rdf/shacl/run/run.h"

/* -- checks.c ---------------------------------------------------------------------------------- */

/* The validation of one focus node against one shape. */
struct fc_shacl_check {
    struct fc_shacl_run *run;
    const struct fc_shacl_shape *shape;
    const struct fc_shacl_constraint *constraint; /* the current one */
    fc_shacl_node focus;
    struct fc_shacl_set values;
    struct fc_shacl_results *results; /* NULL if only `failed` is wanted */
    bool failed;
};

static inline fc_shacl_node fc_shacl_check_value(const struct fc_shacl_check *check, size_t index)
{
    return check->run->stack.items[check->values.first + index];
}

/* Records a violation of the current constraint; `value` may be FC_SHACL_NO_NODE, and `found` is as
 * in struct fc_shacl_result. Returns the result, which is valid until the next one is added, or
 * NULL if it is not kept. */
struct fc_shacl_result *fc_shacl_check_fail(struct fc_shacl_check *check, fc_shacl_node value,
                                            uint64_t found);

/* Checks the current constraint, which must be one that refers to no other shape. Those come before
 * FC_SHACL_NOT in the component table. */
void fc_shacl_check_simple(struct fc_shacl_check *check);

/* -- evaluate.c -------------------------------------------------------------------------------- */

enum { FC_SHACL_NESTING_MAX = 128 }; /* of shapes within shapes; recursion does not count */

struct fc_shacl_solver;

struct fc_shacl_evaluator {
    struct fc_shacl_run *run;
    struct fc_shacl_solver *solver; /* the innermost one; NULL outside recursive shapes */
    /* Linked lists for the solver of recursive shapes (evaluate.c). Each memo, a stored answer for
     * a node and a shape, has a list of the memos that relied on it. A link takes two items: the
     * dependent memo's index, and a reference to the next link. A reference is the position just
     * after a link, so that 0 can end the list. */
    struct fc_shacl_nodes dependents;
    uint64_t reports; /* counts the calls of fc_shacl_evaluate, and so identifies the current one */
    unsigned depth;   /* the current nesting of shapes */
};

/* Appends the results of validating `focus` against `shape`, including the shapes that it refers
 * to. */
void fc_shacl_evaluate(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                       fc_shacl_node focus, struct fc_shacl_results *results);

/* -- paths.c ----------------------------------------------------------------------------------- */

/* Pushes the value nodes of `focus` on the run's stack; if `path` is NULL, that node itself. */
struct fc_shacl_set fc_shacl_path_values(struct fc_shacl_run *run, const struct fc_shacl_path *path,
                                         fc_shacl_node focus);

/* Sorts the top of the stack, from position `first`, and removes duplicates. */
struct fc_shacl_set fc_shacl_sort_top(struct fc_shacl_run *run, size_t first);

/* Pushes a class and all its superclasses on the run's stack. */
struct fc_shacl_set fc_shacl_superclasses(struct fc_shacl_run *run, fc_shacl_node start);

/* Whether a node is a SHACL instance of a term of the shapes graph. */
bool fc_shacl_is_instance(struct fc_shacl_run *run, fc_shacl_node node, fc_rdf_id class_term);

#endif
