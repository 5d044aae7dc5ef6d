/* Tarjan's algorithm, without recursion because a chain of shapes can be of any length. */
#include "store/rdf/shacl/compile/cycles.h"

#include "store/util/list.h"

struct vertex {
    size_t first, next, end; /* its edges, and the next one to follow */
    uint32_t order, low;     /* 0: not visited */
    uint32_t caller, below;  /* the previous vertex on the search path, and on the stack */
    bool finished;
};
struct search {
    struct fc_shacl_traits *traits;
    struct vertex *vertices;
    uint32_t *edges;
    size_t edge_count, edge_cap;
    uint32_t visited, top;
};

static bool add_edges(struct search *s, const struct fc_shacl_shape *const *to, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!fc_list_room(s->edges, s->edge_count, s->edge_cap))
            return false;
        s->edges[s->edge_count++] = to[i]->index;
    }
    return true;
}

static bool add_shape(struct search *s, const struct fc_shacl_shape *shape)
{
    struct vertex *vertex = &s->vertices[shape->index];
    vertex->first = vertex->next = s->edge_count;
    bool added = add_edges(s, shape->properties, shape->property_count);
    for (size_t i = 0; added && i < shape->constraint_count; i++) {
        const struct fc_shacl_constraint *c = &shape->constraints[i];
        added = add_edges(s, c->shapes, c->shape_count) &&
                add_edges(s, c->operands->siblings, c->operands->sibling_count);
    }
    vertex->end = s->edge_count;
    return added;
}

static void enter(struct search *s, uint32_t index, uint32_t caller)
{
    struct vertex *vertex = &s->vertices[index];
    vertex->order = vertex->low = ++s->visited;
    vertex->caller = caller;
    vertex->below = s->top;
    s->top = index;
}

/* Pops the component of `root`. All components that it refers to are finished. */
static void finish_component(struct search *s, uint32_t root)
{
    uint32_t bottom = s->vertices[root].below;
    bool recursive = false, partial = false;
    for (uint32_t at = s->top; at != bottom; at = s->vertices[at].below) {
        partial |= s->traits[at].noticed;
        for (size_t i = s->vertices[at].first; i < s->vertices[at].end; i++) {
            recursive |= !s->vertices[s->edges[i]].finished;
            partial |= s->traits[s->edges[i]].partial;
        }
    }
    for (; s->top != bottom; s->top = s->vertices[s->top].below) {
        s->vertices[s->top].finished = true;
        s->traits[s->top].cycle = recursive ? root + 1 : 0;
        s->traits[s->top].partial = partial;
    }
}

static void search_from(struct search *s, uint32_t at)
{
    enter(s, at, UINT32_MAX);
    while (at != UINT32_MAX) {
        struct vertex *vertex = &s->vertices[at];
        if (vertex->next == vertex->end) {
            if (vertex->low == vertex->order)
                finish_component(s, at);
            at = vertex->caller;
            continue;
        }
        uint32_t to = s->edges[vertex->next];
        const struct vertex *target = &s->vertices[to];
        if (target->order == 0) {
            enter(s, to, at); /* the edge is looked at again on return */
            at = to;
            continue;
        }
        if (!target->finished && target->low < vertex->low)
            vertex->low = target->low;
        vertex->next++;
    }
}

enum fc_err fc_shacl_find_cycles(struct fc_shacl_shapes *shapes)
{
    struct search s = {.traits = shapes->traits,
                       .vertices = calloc(shapes->count + 1, sizeof *s.vertices),
                       .edges = calloc(1, sizeof *s.edges),
                       .edge_cap = 1,
                       .top = UINT32_MAX};
    bool built = s.vertices && s.edges;
    for (size_t i = 0; built && i < shapes->count; i++)
        built = add_shape(&s, &shapes->list[i]);
    for (uint32_t i = 0; built && i < shapes->count; i++)
        if (s.vertices[i].order == 0)
            search_from(&s, i);
    free(s.vertices);
    free(s.edges);
    return built ? FC_OK : FC_E_NOMEM;
}
