#include "node/formats/input/graph.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/input/elements.h"
#include "store/model/document/members.h"
#include "store/util/limits.h"
#include "store/util/sorted.h"

enum { STEPS_MAX = 1 << 20 }; /* references followed, over all subjects */

struct node {
    struct fc_span text;
    const struct fc_json_view *tree;
    const char *id;       /* NULL: it has none */
    uint32_t mark;        /* number of the last subject that reached it */
    bool referred, given; /* referenced by another node; already emitted */
};
struct graph {
    struct node *nodes, **by_id;
    size_t count, id_count;
    struct node **found; /* the nodes of the current subject */
    size_t found_count;
    uint32_t subject, steps;
};

/* Whether all member names are keywords or IRIs; any other would need a context. */
static bool is_expanded(const struct fc_json_view *node)
{
    bool expanded = fc_json_view_is_object(node) && !fc_json_view_get(node, "@context");
    for (const struct fc_json_view *m = expanded ? node->first : NULL; m && expanded; m = m->next) {
        const char *name = (const char *)m->name.data;
        expanded = name[0] == '@' || strchr(name, ':');
    }
    return expanded;
}

static int by_id(const void *a, const void *b)
{
    const struct node *left = *(struct node *const *)a, *right = *(struct node *const *)b;
    return strcmp(left->id, right->id);
}

static bool read_nodes(struct graph *graph, struct fc_span array, const struct fc_json_view *root)
{
    struct fc_elements elements = fc_elements_of(array);
    struct node *node = graph->nodes;
    for (const struct fc_json_view *v = fc_json_view_first(root); v;
         v = fc_json_view_after(root, v), node++) {
        node->tree = v;
        node->id = fc_member_id(node->tree);
        if (!is_expanded(node->tree) || !fc_elements_next(&elements, &node->text))
            return false;
        if (node->id)
            graph->by_id[graph->id_count++] = node;
    }
    qsort(graph->by_id, graph->id_count, sizeof(struct node *), by_id);
    return true;
}

/* -- references -------------------------------------------------------------------------------- */

typedef void step(struct graph *graph, const struct node *from, struct node *to);

static void refer(struct graph *graph, const struct node *from, const char *id, step *each)
{
    size_t low = fc_lower_bound(i, graph->id_count, strcmp(graph->by_id[i]->id, id) < 0);
    for (; low < graph->id_count && strcmp(graph->by_id[low]->id, id) == 0; low++)
        each(graph, from, graph->by_id[low]);
}

static void walk(struct graph *graph, const struct node *from, const struct fc_json_view *value,
                 step *each)
{
    const bool nested = fc_json_view_is_object(value) || fc_json_view_is_array(value);
    const char *id = fc_json_view_is_object(value) ? fc_member_id(value) : NULL;
    if (id)
        refer(graph, from, id, each);
    for (const struct fc_json_view *part = nested ? value->first : NULL; part; part = part->next)
        walk(graph, from, part, each);
}

static void note(struct graph *graph, const struct node *from, struct node *to)
{
    (void)graph;
    to->referred = to->referred || to != from;
}

static void gather(struct graph *graph, const struct node *from, struct node *to)
{
    (void)from;
    graph->steps++;
    if (to->mark != graph->subject) {
        to->mark = graph->subject;
        graph->found[graph->found_count++] = to;
    }
}

/* -- documents --------------------------------------------------------------------------------- */

static int by_place(const void *a, const void *b)
{
    const struct node *left = *(struct node *const *)a, *right = *(struct node *const *)b;
    return (left > right) - (left < right);
}

/* Joins a subject's nodes in their order; a single node needs no array. */
static enum fc_err join(struct graph *graph, struct fc_buf *out)
{
    size_t bracket = graph->found_count > 1;
    fc_buf_clear(out);
    qsort(graph->found, graph->found_count, sizeof(struct node *), by_place);
    for (size_t i = 0; i < graph->found_count; i++) {
        fc_buf_append(out, i ? "," : "[", bracket);
        fc_buf_append(out, graph->found[i]->text.data, graph->found[i]->text.len);
        graph->found[i]->given = true;
    }
    fc_buf_append(out, "]", bracket);
    return fc_buf_check(out);
}

static enum fc_err give_subject(struct graph *graph, struct node *subject, struct fc_span array,
                                void *ctx, fc_split_each *each)
{
    struct fc_buf joined = {0};
    graph->subject++;
    graph->found_count = 0;
    gather(graph, subject, subject);
    for (size_t i = 0; i < graph->found_count && graph->steps < STEPS_MAX; i++)
        walk(graph, graph->found[i], graph->found[i]->tree, gather);
    if (graph->steps >= STEPS_MAX)
        return FC_E_BOUND;
    bool whole = graph->found_count == graph->count;
    enum fc_err err = join(graph, &joined);
    if (err == FC_OK)
        err = each(ctx, subject->text.data, whole ? array : fc_buf_span(&joined));
    fc_buf_finish(&joined);
    return err;
}

static enum fc_err give_subjects(struct graph *graph, struct fc_span array, void *ctx,
                                 fc_split_each *each)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < graph->count; i++)
        walk(graph, &graph->nodes[i], graph->nodes[i].tree, note);
    /* In a reference cycle, the first node becomes the subject. */
    for (unsigned circles = 0; circles < 2; circles++) {
        for (size_t i = 0; i < graph->count && err == FC_OK; i++) {
            struct node *node = &graph->nodes[i];
            if (!node->given && (circles || !node->referred))
                err = give_subject(graph, node, array, ctx, each);
        }
    }
    return err;
}

enum fc_err fc_split_graph(struct fc_span array, void *ctx, fc_split_each *each, bool *taken)
{
    struct fc_strict_fault fault;
    struct fc_arena arena = {0};
    const struct fc_json_view *root = NULL;
    *taken = false;
    if (array.len > FC_CONTENT_BYTES_MAX)
        return FC_OK;
    enum fc_err err = fc_json_view_load(&arena, array, true, &root, &fault);
    if (err != FC_OK || fc_json_view_count(root) == 0) { /* the caller splits the array instead */
        fc_arena_finish(&arena);
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    struct graph graph = {.count = fc_json_view_count(root)};
    graph.nodes = calloc(graph.count, sizeof *graph.nodes);
    graph.by_id = calloc(graph.count, sizeof(struct node *));
    graph.found = calloc(graph.count, sizeof(struct node *));
    if (!graph.nodes || !graph.by_id || !graph.found) {
        err = FC_E_NOMEM;
    } else if (read_nodes(&graph, array, root)) {
        *taken = true;
        err = give_subjects(&graph, array, ctx, each);
    }
    free(graph.nodes);
    free(graph.by_id);
    free(graph.found);
    fc_arena_finish(&arena);
    return err;
}
