/* Evaluates property paths and class membership over the data and background graphs. Sets are
 * pushed on the run's stack, without duplicates; the caller pops them. */
#ifndef FC_STORE_RDF_SHACL_RUN_PATHS_H
#define FC_STORE_RDF_SHACL_RUN_PATHS_H

#include "store/rdf/shacl/run/run.h"

/* The value nodes of `focus`; without a path, that node itself. */
struct fc_shacl_set fc_shacl_path_values(struct fc_shacl_run *run, const struct fc_shacl_path *path,
                                         fc_shacl_node focus);
/* Sorts the set that is on top of the stack by node, and removes duplicates. */
struct fc_shacl_set fc_shacl_sort_top(struct fc_shacl_run *run, size_t first);
/* A class and all its superclasses. */
struct fc_shacl_set fc_shacl_superclasses(struct fc_shacl_run *run, fc_shacl_node start);
/* Whether a node is a SHACL instance of a term of the shapes graph. */
bool fc_shacl_is_instance(struct fc_shacl_run *run, fc_shacl_node node, fc_rdf_id class_term);

#endif
