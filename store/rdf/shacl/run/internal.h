/* Internal interfaces of the SHACL validator: constraint checks, shape evaluation and paths.
 *
 * The "focus" node is the node being validated. Its "values" are the nodes that a shape's path
 * reaches from it. A "run" (run.h) is one validation of a graph. The run has a stack of nodes, and
 * a struct fc_shacl_set is a range of that stack. A function that pushes a set returns its range,
 * and the caller pops it by resetting the stack's count. */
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

/* Records that `value` violates the current constraint. Pass FC_SHACL_NO_NODE if the values violate
 * it as a whole. `found` is the number of values that were counted, or of shapes that matched, and
 * 0 where neither applies. Returns the new result, which is valid until the next one is added, or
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
    /* For recursive shapes, the solver assumes that a node conforms, and must revisit whatever
     * relied on an assumption that proves wrong. So each memo (the stored answer for a node and a
     * shape) has a linked list of the memos that relied on it. This array stores the links of all
     * those lists.
     *
     * A link is two consecutive items: the index of the dependent memo, and a reference to the next
     * link. The reference n means the link in items n - 2 and n - 1, and 0 ends the list. */
    struct fc_shacl_nodes dependents;
    /* Counts the calls of fc_shacl_evaluate. A memo stores this number when its failure is
     * reported, so that one call does not report it twice. */
    uint64_t call_number;
    unsigned depth; /* the current nesting of shapes */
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

/* Whether the node's rdf:type is a given class or one of its subclasses. `class_term` is the id of
 * that class in the shapes graph. */
bool fc_shacl_is_instance(struct fc_shacl_run *run, fc_shacl_node node, fc_rdf_id class_term);

#endif
