#include "store/rdf/shacl/run/tasks.h"

#include "store/rdf/shacl/run/internal.h"
#include "store/rdf/shacl/run/run.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { TASK_STEPS = 4 }; /* what one task costs of the run's work budget */

static void add_task(struct fc_shacl_run *run, struct fc_shacl_tasks *tasks, fc_shacl_node focus,
                     uint32_t shape)
{
    if (!fc_shacl_run_spend(run, TASK_STEPS))
        return;
    if (fc_list_room(tasks->items, tasks->count, tasks->cap))
        tasks->items[tasks->count++] = (struct fc_shacl_task){focus, shape};
    else
        fc_shacl_run_check_alloc(run, false);
}

/* Appends the shapes that target a class or its superclasses to `list`, and records their range in
 * a memo, so that this is done once for each class. Returns the memo's index, or FC_SHACL_NO_MEMO
 * if the run has stopped. */
static uint32_t list_class_shapes(struct fc_shacl_run *run, struct fc_shacl_nodes *list,
                                  fc_shacl_node type)
{
    struct fc_shacl_set classes = fc_shacl_superclasses(run, type);
    size_t first = list->count;
    for (size_t i = 0; i < classes.count && !run->stopped; i++) {
        size_t count;
        fc_rdf_id term = fc_shacl_node_in_shapes(run, run->stack.items[classes.first + i]);
        const struct fc_shacl_target *targets =
            fc_shacl_targets_of(run->shapes, FC_SHACL_TARGET_CLASS, term, &count);
        for (size_t k = 0; k < count; k++)
            fc_shacl_nodes_push(run, list, targets[k].shape);
    }
    run->stack.count = classes.first;

    uint32_t memo = fc_shacl_memo_add(run, FC_SHACL_MEMO_TARGETS, type, 0, true);
    if (memo != FC_SHACL_NO_MEMO) {
        run->memos[memo].first = first;
        run->memos[memo].count = list->count - first;
    }
    return memo;
}

/* Adds the tasks that an rdf:type statement causes. */
static void add_class_tasks(struct fc_shacl_run *run, struct fc_shacl_tasks *tasks,
                            const struct fc_rdf_triple *statement)
{
    uint32_t memo = fc_shacl_memo_find(run, FC_SHACL_MEMO_TARGETS, statement->o, 0);
    if (memo == FC_SHACL_NO_MEMO)
        memo = list_class_shapes(run, &tasks->class_shapes, statement->o);
    for (size_t i = 0; memo != FC_SHACL_NO_MEMO && i < run->memos[memo].count; i++) {
        add_task(run, tasks, statement->s,
                 (uint32_t)tasks->class_shapes.items[run->memos[memo].first + i]);
    }
}

/* Adds the tasks for sh:targetSubjectsOf and sh:targetObjectsOf. `statements` share their subject
 * and predicate. */
static void add_predicate_tasks(struct fc_shacl_run *run, struct fc_shacl_tasks *tasks,
                                struct fc_shacl_range statements)
{
    size_t count;
    fc_rdf_id term = fc_shacl_node_in_shapes(run, statements.triples[0].p);
    const struct fc_shacl_target *targets =
        fc_shacl_targets_of(run->shapes, FC_SHACL_TARGET_SUBJECTS, term, &count);
    for (size_t i = 0; i < count; i++)
        add_task(run, tasks, statements.triples[0].s, targets[i].shape);
    targets = fc_shacl_targets_of(run->shapes, FC_SHACL_TARGET_OBJECTS, term, &count);
    for (size_t i = 0; i < count && !run->stopped; i++)
        for (size_t k = 0; k < statements.count; k++)
            add_task(run, tasks, statements.triples[k].o, targets[i].shape);
}

static int by_task(const void *a, const void *b)
{
    const struct fc_shacl_task *x = a, *y = b;
    if (x->focus != y->focus)
        return x->focus < y->focus ? -1 : 1;
    return (x->shape > y->shape) - (x->shape < y->shape);
}

void fc_shacl_find_tasks(struct fc_shacl_run *run, struct fc_shacl_tasks *tasks)
{
    const struct fc_shacl_target *targets = run->shapes->targets;
    size_t count = run->shapes->target_count;
    struct fc_shacl_range all = run->data.all;
    /* Targets are sorted by kind: nodes first, then classes, and those for a predicate's subjects
     * and objects last. */
    bool has_predicate_targets = count > 0 && targets[count - 1].kind >= FC_SHACL_TARGET_SUBJECTS;

    tasks->count = tasks->class_shapes.count = 0;
    for (size_t i = 0; i < count && targets[i].kind == FC_SHACL_TARGET_NODE; i++)
        add_task(run, tasks, fc_shacl_node_of_shapes(run, targets[i].term), targets[i].shape);

    /* The statements are sorted, so those with the same subject and predicate form a group. `first`
     * is the start of the current group. */
    for (size_t i = 0, first = 0; i < all.count && !run->stopped; i++) {
        const struct fc_rdf_triple *statement = &all.triples[i];
        if (statement->p == run->data.type)
            add_class_tasks(run, tasks, statement);
        if (!has_predicate_targets)
            continue;
        const struct fc_rdf_triple *next = statement + 1;
        bool ends_group = i + 1 == all.count || next->s != statement->s || next->p != statement->p;
        if (ends_group) {
            add_predicate_tasks(run, tasks,
                                (struct fc_shacl_range){all.triples + first, i + 1 - first});
            first = i + 1;
        }
    }
    tasks->count = fc_sort_unique(tasks->items, tasks->count, sizeof *tasks->items, by_task);
}
