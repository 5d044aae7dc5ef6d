/* Evaluates SHACL property paths and class membership. Statements come from the data graph and from
 * the "background" graph of vocabularies, so a predicate has an id in each (struct fc_shacl_ids).
 *
 * A set of nodes is a range of `run->stack`, without duplicates. Each function pushes its result on
 * top, and the caller pops it by resetting the stack's count. fc_shacl_run_spend charges steps to
 * the work limit, and returns false once the run has stopped. */
#include "store/rdf/shacl/run/internal.h"

#include "store/util/quick_hash.h"
#include "store/util/sorted.h"

/* What transitive_closure repeats: `path`, or `predicate` if `path` is NULL. */
struct step {
    const struct fc_shacl_path *path;
    struct fc_shacl_ids predicate;
    bool inverse;
};

/* Returns the set of all nodes from stack position `first` to the top. */
static struct fc_shacl_set set_from_position(const struct fc_shacl_run *run, size_t first)
{
    return (struct fc_shacl_set){first, run->stack.count - first};
}

static int by_node(const void *a, const void *b)
{
    fc_shacl_node x = *(const fc_shacl_node *)a, y = *(const fc_shacl_node *)b;
    return (x > y) - (x < y);
}

struct fc_shacl_set fc_shacl_sort_top(struct fc_shacl_run *run, size_t first)
{
    size_t count = run->stack.count - first;
    if (count > 1 && fc_shacl_run_spend(run, 4 * count)) {
        fc_shacl_node *nodes = run->stack.items + first;
        run->stack.count = first + fc_sort_unique(nodes, count, sizeof *nodes, by_node);
    }
    return set_from_position(run, first);
}

static void push_set(struct fc_shacl_run *run, struct fc_shacl_set set)
{
    for (size_t i = 0; i < set.count && fc_shacl_run_spend(run, 1); i++)
        fc_shacl_nodes_push(run, &run->stack, run->stack.items[set.first + i]);
}

/* Moves the set on top of the stack down to `first`. */
static struct fc_shacl_set move_down(struct fc_shacl_run *run, struct fc_shacl_set top,
                                     size_t first)
{
    if (top.count > 0) {
        memmove(run->stack.items + first, run->stack.items + top.first,
                top.count * sizeof(fc_shacl_node));
    }
    run->stack.count = first + top.count;
    return set_from_position(run, first);
}

/* Pushes the nodes that `predicate` links `id` to in one graph. Returns whether there were any. */
static bool push_linked(struct fc_shacl_run *run, const struct fc_shacl_graph *graph, fc_rdf_id id,
                        fc_rdf_id predicate, bool inverse)
{
    struct fc_shacl_range links = inverse ? fc_shacl_graph_incoming(graph, id, predicate)
                                          : fc_shacl_graph_outgoing(graph, id, predicate);
    if (!fc_shacl_run_spend(run, 1 + links.count))
        return false;
    for (size_t i = 0; i < links.count; i++) {
        fc_rdf_id next = inverse ? links.triples[i].s : links.triples[i].o;
        fc_shacl_nodes_push(run, &run->stack,
                            graph == &run->data ? next : fc_shacl_node_of_background(run, next));
    }
    return links.count > 0;
}

/* Pushes the objects that the nodes in `from` have for `predicate`, in both graphs. If `inverse` is
 * set, follows the statements from object to subject instead. */
static struct fc_shacl_set follow_predicate(struct fc_shacl_run *run, struct fc_shacl_ids predicate,
                                            bool inverse, struct fc_shacl_set from)
{
    size_t first = run->stack.count, nonempty_lookups = 0;
    /* Going backwards needs the index by object, which is built on first use. */
    if (inverse && predicate.data != FC_RDF_NONE)
        fc_shacl_run_check_alloc(run, fc_shacl_graph_index_objects(&run->data) == FC_OK);
    for (size_t i = 0; i < from.count && !run->stopped; i++) {
        fc_shacl_node node = run->stack.items[from.first + i];
        if (push_linked(run, &run->data, fc_shacl_node_in_data(node), predicate.data, inverse))
            nonempty_lookups++;
        if (predicate.background != FC_RDF_NONE) {
            fc_rdf_id id = fc_shacl_node_in_background(run, node);
            if (push_linked(run, run->background, id, predicate.background, inverse))
                nonempty_lookups++;
        }
    }
    /* Duplicates are possible only if several lookups had results. */
    if (nonempty_lookups > 1)
        return fc_shacl_sort_top(run, first);
    return set_from_position(run, first);
}

static struct fc_shacl_set follow_path(struct fc_shacl_run *run, const struct fc_shacl_path *path,
                                       bool inverse, struct fc_shacl_set from);

/* Adds the node at stack position `position` to `seen`, which holds positions relative to `first`.
 * Returns false if it was there already. */
static bool add_if_new(struct fc_shacl_run *run, struct fc_hash_table *seen, size_t first,
                       size_t position)
{
    fc_shacl_node node = run->stack.items[position];
    uint32_t hash = (uint32_t)fc_quick_hash(0, fc_span(&node, sizeof node));
    struct fc_hash_probe probe = fc_hash_table_probe(seen, hash);
    while (fc_hash_probe_next(&probe))
        if (run->stack.items[first + probe.value] == node)
            return false;
    if (!fc_shacl_run_check_alloc(run, fc_hash_table_reserve(seen, 1) == FC_OK))
        return false;
    fc_hash_table_add(seen, hash, (uint32_t)(position - first));
    return true;
}

/* Extends `top`, the set on top of the stack, with every node that repeating the step reaches.
 *
 * The search is breadth first and works in place. The result so far lies between `top.first` and
 * `end`, and the nodes that the last round found lie above it. Each round moves the new ones among
 * these down into the result, and drops the rest. It then takes the step from the new nodes
 * only. */
static struct fc_shacl_set transitive_closure(struct fc_shacl_run *run, const struct step *step,
                                              struct fc_shacl_set top)
{
    struct fc_hash_table seen = {};
    size_t end = top.first;
    struct fc_shacl_set found = top;
    while (found.count > 0 && fc_shacl_run_spend(run, 4 * found.count)) {
        size_t level_start = end;
        for (size_t i = 0; i < found.count; i++) {
            run->stack.items[end] = run->stack.items[found.first + i];
            if (add_if_new(run, &seen, top.first, end))
                end++;
        }
        run->stack.count = end;
        struct fc_shacl_set frontier = set_from_position(run, level_start);
        if (step->path)
            found = follow_path(run, step->path, step->inverse, frontier);
        else
            found = follow_predicate(run, step->predicate, step->inverse, frontier);
    }

    run->stack.count = end;
    fc_hash_table_finish(&seen);
    return set_from_position(run, top.first);
}

/* Pushes the nodes that the path reaches from the set `from`; backwards if `inverse` is set. */
static struct fc_shacl_set follow_path(struct fc_shacl_run *run, const struct fc_shacl_path *path,
                                       bool inverse, struct fc_shacl_set from)
{
    /* Inverse, optional and repeated paths have a single operand, to which `path->parts` points. */
    const struct step repeated = {.path = path->parts, .inverse = inverse};
    size_t first = run->stack.count;
    if (from.count == 0 || !fc_shacl_run_spend(run, 1))
        return set_from_position(run, first);
    switch (path->kind) {
    case FC_SHACL_PATH_PREDICATE:
        return follow_predicate(run, fc_shacl_run_resolve_term(run, path->id), inverse, from);
    case FC_SHACL_PATH_INVERSE:
        return follow_path(run, path->parts, !inverse, from);
    case FC_SHACL_PATH_SEQUENCE:
        for (size_t i = 0; i < path->part_count && from.count > 0; i++) {
            const struct fc_shacl_path *part = &path->parts[inverse ? path->part_count - 1 - i : i];
            from = move_down(run, follow_path(run, part, inverse, from), first);
        }
        break;
    case FC_SHACL_PATH_ALTERNATIVE:
        for (size_t i = 0; i < path->part_count; i++)
            if (follow_path(run, &path->parts[i], inverse, from).count > 0)
                fc_shacl_sort_top(run, first);
        break;
    case FC_SHACL_PATH_ZERO_OR_ONE:
        push_set(run, from);
        follow_path(run, path->parts, inverse, from);
        return fc_shacl_sort_top(run, first);
    case FC_SHACL_PATH_ZERO_OR_MORE:
        push_set(run, from);
        return transitive_closure(run, &repeated, set_from_position(run, first));
    case FC_SHACL_PATH_ONE_OR_MORE:
        return transitive_closure(run, &repeated, follow_path(run, path->parts, inverse, from));
    }
    return set_from_position(run, first);
}

struct fc_shacl_set fc_shacl_path_values(struct fc_shacl_run *run, const struct fc_shacl_path *path,
                                         fc_shacl_node focus)
{
    size_t first = run->stack.count;
    fc_shacl_nodes_push(run, &run->stack, focus);
    struct fc_shacl_set self = set_from_position(run, first);
    if (!path)
        return self;
    return move_down(run, follow_path(run, path, false, self), first);
}

static struct fc_shacl_ids subclass_predicate(const struct fc_shacl_run *run)
{
    return (struct fc_shacl_ids){run->data.subclass_of,
                                 run->background ? run->background->subclass_of : FC_RDF_NONE};
}

/* Whether either graph mentions rdfs:subClassOf. */
static bool has_hierarchy(const struct fc_shacl_run *run)
{
    struct fc_shacl_ids ids = subclass_predicate(run);
    return ids.data != FC_RDF_NONE || ids.background != FC_RDF_NONE;
}

struct fc_shacl_set fc_shacl_superclasses(struct fc_shacl_run *run, fc_shacl_node start)
{
    const struct step up = {.predicate = subclass_predicate(run)};
    struct fc_shacl_set self = fc_shacl_path_values(run, nullptr, start);
    if (!has_hierarchy(run))
        return self;
    return transitive_closure(run, &up, self);
}

/* Whether `type` is a subclass of `wanted`, directly or not. The answer is memoised under
 * `wanted_term`, the id of that class in the shapes graph. */
static bool is_subclass(struct fc_shacl_run *run, fc_shacl_node type, fc_shacl_node wanted,
                        fc_rdf_id wanted_term)
{
    uint32_t memo = fc_shacl_memo_find(run, FC_SHACL_MEMO_SUBCLASS, type, wanted_term);
    if (memo != FC_SHACL_NO_MEMO)
        return run->memos[memo].holds;

    struct fc_shacl_set classes = fc_shacl_superclasses(run, type);
    bool found = false;
    for (size_t i = 0; i < classes.count; i++)
        found |= run->stack.items[classes.first + i] == wanted;
    run->stack.count = classes.first;
    fc_shacl_memo_add(run, FC_SHACL_MEMO_SUBCLASS, type, wanted_term, found);
    return found;
}

bool fc_shacl_is_instance(struct fc_shacl_run *run, fc_shacl_node node, fc_rdf_id class_term)
{
    const struct fc_shacl_ids type = {run->data.type,
                                      run->background ? run->background->type : FC_RDF_NONE};
    fc_shacl_node wanted = fc_shacl_node_of_shapes(run, class_term);
    struct fc_shacl_set self = fc_shacl_path_values(run, nullptr, node);
    struct fc_shacl_set types = follow_predicate(run, type, false, self);
    bool found = false;
    for (size_t i = 0; i < types.count && !found && !run->stopped; i++) {
        fc_shacl_node direct = run->stack.items[types.first + i];
        found = direct == wanted ||
                (has_hierarchy(run) && is_subclass(run, direct, wanted, class_term));
    }
    run->stack.count = self.first;
    return found;
}
