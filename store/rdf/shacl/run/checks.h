/* The constraint components that do not refer to other shapes. */
#ifndef FC_STORE_RDF_SHACL_RUN_CHECKS_H
#define FC_STORE_RDF_SHACL_RUN_CHECKS_H

#include "store/rdf/shacl/run/run.h"

/* The validation of one focus node against one shape. */
struct fc_shacl_check {
    struct fc_shacl_run *run;
    const struct fc_shacl_shape *shape;
    const struct fc_shacl_constraint *constraint; /* the current one */
    fc_shacl_node focus;
    struct fc_shacl_set values;
    struct fc_shacl_results *results; /* NULL: only `failed` is wanted */
    bool failed;
};

static inline fc_shacl_node fc_shacl_check_value(const struct fc_shacl_check *check, size_t index)
{
    return check->run->stack.at[check->values.first + index];
}
/* Records a violation of the current constraint; `value` may be FC_SHACL_NO_NODE. Returns the
 * result if it is kept, valid until the next one. */
struct fc_shacl_result *fc_shacl_check_fail(struct fc_shacl_check *check, fc_shacl_node value,
                                            uint64_t found);
/* Checks the current constraint, which comes before FC_SHACL_NOT in the component table. */
void fc_shacl_check_simple(struct fc_shacl_check *check);

#endif
