/* Tarjan's algorithm for strongly connected components. Each shape is a vertex, with an edge to
 * every shape that it refers to. The search is iterative, so that a long chain of shapes cannot
 * overflow the call stack. Tarjan's stack is a linked list through the vertices. */
#include "store/rdf/shacl/compile/cycles.h"

#include <stdlib.h>

#include "store/rdf/shacl/compiled.h"
#include "store/util/list.h"

static constexpr uint32_t NO_VERTEX = UINT32_MAX;

struct vertex {
    size_t first_edge, next_edge, end_edge; /* its range in `edges`, and the next one to follow */
    uint32_t order, lowlink;                /* Tarjan's index and lowlink; 0 until it is visited */
    uint32_t parent, below; /* the previous vertex on the search path, and on the stack */
    bool finished;          /* its component is complete, and it has left the stack */
};

struct search {
    struct fc_shacl_traits *traits;
    struct vertex *vertices; /* by shape index */
    uint32_t *edges;         /* the vertex that each edge leads to */
    size_t edge_count, edge_cap;
    uint32_t visited, top; /* the number of visited vertices, and the top of the stack */
};

static bool add_edges(struct search *search, const struct fc_shacl_shape *const *to, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!fc_list_room(search->edges, search->edge_count, search->edge_cap))
            return false;
        search->edges[search->edge_count++] = to[i]->index;
    }
    return true;
}

static bool add_edges_of_shape(struct search *search, const struct fc_shacl_shape *shape)
{
    struct vertex *vertex = &search->vertices[shape->index];
    vertex->first_edge = vertex->next_edge = search->edge_count;
    bool added = add_edges(search, shape->properties, shape->property_count);
    for (size_t i = 0; added && i < shape->constraint_count; i++) {
        const struct fc_shacl_constraint *constraint = &shape->constraints[i];
        added =
            add_edges(search, constraint->shapes, constraint->shape_count) &&
            add_edges(search, constraint->operands->siblings, constraint->operands->sibling_count);
    }
    vertex->end_edge = search->edge_count;
    return added;
}

static void push_vertex(struct search *search, uint32_t index, uint32_t parent)
{
    struct vertex *vertex = &search->vertices[index];
    vertex->order = vertex->lowlink = ++search->visited;
    vertex->parent = parent;
    vertex->below = search->top;
    search->top = index;
}

/* Pops the component of `root` and sets its shapes' traits. All other components that it refers to
 * are finished, so an edge to an unfinished vertex stays within this one and proves a cycle. */
static void finish_component(struct search *search, uint32_t root)
{
    uint32_t bottom = search->vertices[root].below;
    bool recursive = false, partial = false;
    /* `has_notice` marks a shape with ignored constraints. One such shape makes its whole component
     * partial, and every component that refers to it. */
    for (uint32_t at = search->top; at != bottom; at = search->vertices[at].below) {
        partial |= search->traits[at].has_notice;
        for (size_t i = search->vertices[at].first_edge; i < search->vertices[at].end_edge; i++) {
            recursive |= !search->vertices[search->edges[i]].finished;
            partial |= search->traits[search->edges[i]].partial;
        }
    }
    /* A cycle is numbered after its root, plus 1 because 0 means none. */
    for (; search->top != bottom; search->top = search->vertices[search->top].below) {
        search->vertices[search->top].finished = true;
        search->traits[search->top].cycle = recursive ? root + 1 : 0;
        search->traits[search->top].partial = partial;
    }
}

static void search_from(struct search *search, uint32_t at)
{
    push_vertex(search, at, NO_VERTEX);
    while (at != NO_VERTEX) {
        struct vertex *vertex = &search->vertices[at];
        if (vertex->next_edge == vertex->end_edge) {
            if (vertex->lowlink == vertex->order)
                finish_component(search, at);
            at = vertex->parent;
            continue;
        }
        uint32_t to = search->edges[vertex->next_edge];
        const struct vertex *target = &search->vertices[to];
        if (target->order == 0) {
            push_vertex(search, to, at); /* the edge is looked at again on return */
            at = to;
            continue;
        }
        if (!target->finished && target->lowlink < vertex->lowlink)
            vertex->lowlink = target->lowlink;
        vertex->next_edge++;
    }
}

enum fc_err fc_shacl_find_cycles(struct fc_shacl_shapes *shapes)
{
    struct search search = {.traits = shapes->traits,
                            .vertices = calloc(shapes->count + 1, sizeof *search.vertices),
                            .edges = calloc(1, sizeof *search.edges),
                            .edge_cap = 1,
                            .top = NO_VERTEX};
    bool built = search.vertices && search.edges;
    for (size_t i = 0; built && i < shapes->count; i++)
        built = add_edges_of_shape(&search, &shapes->list[i]);
    for (uint32_t i = 0; built && i < shapes->count; i++)
        if (search.vertices[i].order == 0)
            search_from(&search, i);
    free(search.vertices);
    free(search.edges);
    return built ? FC_OK : FC_E_NOMEM;
}
