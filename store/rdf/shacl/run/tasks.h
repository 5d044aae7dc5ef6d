/* Selects the focus nodes of a validation. A task is a focus node with one shape that targets it.
 * Selection starts from the data, so shapes that do not apply cost nothing. */
#ifndef FC_STORE_RDF_SHACL_RUN_TASKS_H
#define FC_STORE_RDF_SHACL_RUN_TASKS_H

#include "store/rdf/shacl/run/run.h"

struct fc_shacl_task {
    fc_shacl_node focus;
    uint32_t shape; /* an index into the list of compiled shapes */
};

struct fc_shacl_tasks { /* all zero is empty */
    struct fc_shacl_task *items;
    size_t count, cap;
    /* A cache of the shapes that target each class found in the data. It holds one list of shape
     * indexes after another. The run's memo table (run.h) maps a class to the range of its list. */
    struct fc_shacl_nodes class_shapes;
};

/* Replaces `tasks` with each pair of a focus node and a shape that targets it, sorted. */
void fc_shacl_find_tasks(struct fc_shacl_run *run, struct fc_shacl_tasks *tasks);

#endif
