/* Validates a node against a shape, including the shapes that it refers to. */
#ifndef FC_STORE_RDF_SHACL_RUN_EVALUATE_H
#define FC_STORE_RDF_SHACL_RUN_EVALUATE_H

#include "store/rdf/shacl/run/run.h"

enum { FC_SHACL_NESTING_MAX = 128 }; /* of shapes within shapes; recursion does not count */

struct fc_shacl_solver;
struct fc_shacl_evaluator {
    struct fc_shacl_run *run;
    struct fc_shacl_solver *solver;   /* the innermost one; NULL outside recursive shapes */
    struct fc_shacl_nodes dependents; /* linked lists: a memo, then the previous link's end */
    uint64_t reports;                 /* calls of fc_shacl_evaluate */
    unsigned depth;
};

/* Appends the results of validating `focus` against `shape`. */
void fc_shacl_evaluate(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                       fc_shacl_node focus, struct fc_shacl_results *results);

#endif
