/* Compiles each shape of a shapes graph: its path, annotations, targets and notices. */
#include <stdlib.h>

#include "store/rdf/shacl/compile/reader.h"
#include "store/rdf/shacl/compiled.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { NAMED_ANCESTORS = 4 }; /* searched for one with an IRI */

/* Appends the first value of a property that is an IRI, after `label`. */
static bool put_iri_value(const struct fc_shacl_reader *reader, fc_rdf_id id, int word,
                          const char *label, struct fc_buf *out)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, id, word);
    if (values.count == 0 || fc_rdf_kind(reader->graph.rdf, values.at[0].o) != FC_RDF_IRI)
        return false;
    struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, values.at[0].o);
    fc_buf_text(out, label);
    fc_shacl_term_put(out, &term);
    return true;
}

/* A blank node's label does not help to find it, so it is named by its path and its parents. */
static void put_name(const struct fc_shacl_reader *reader, fc_rdf_id id, struct fc_buf *out)
{
    for (unsigned level = 0; id != FC_RDF_NONE && level <= NAMED_ANCESTORS; level++) {
        struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, id);
        fc_buf_text(out, level > 0 ? " in " : "");
        if (term.kind == FC_RDF_IRI) {
            fc_buf_text(out, "the shape ");
            fc_shacl_term_put(out, &term);
            return;
        }
        if (!put_iri_value(reader, id, FC_SH_PATH, "the property shape for ", out) &&
            !put_iri_value(reader, id, FC_SH_TARGET_CLASS, "the shape for the class ", out)) {
            fc_buf_text(out, "an unnamed shape");
        }
        id = reader->terms[id].parent;
    }
}

/* The notice's text is the shape's name, `lead` and the reader's `problem`. */
static void add_notice(struct fc_shacl_reader *reader, const struct fc_shacl_shape *shape,
                       enum fc_shacl_notice_kind kind, const char *lead)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    struct fc_buf line = {0};
    put_name(reader, shape->id, &line);
    fc_buf_text(&line, lead);
    fc_buf_put(&line, fc_buf_span(&reader->problem));
    char *text = fc_shacl_reader_take(reader, line.len + 1, 1);
    if (text && !line.failed && !reader->problem.failed &&
        fc_list_room_of(shapes->notices, shapes->notice_count)) {
        memcpy(text, line.data, line.len);
        shapes->notices[shapes->notice_count++] = (struct fc_shacl_notice){kind, shape, text};
    } else {
        reader->failed = true;
    }
    fc_buf_finish(&line);
    fc_buf_clear(&reader->problem);
}

static void note_unchecked(struct fc_shacl_reader *reader, const struct fc_shacl_shape *shape)
{
    static const char lead[] = " is not fully checked: ";
    struct fc_shacl_range about = fc_shacl_graph_about(&reader->graph, shape->id);
    fc_rdf_id last = FC_RDF_NONE;
    for (int word = FC_SH_TARGET; word <= FC_SH_EXPRESSION; word++) {
        if (fc_shacl_read_all(reader, shape->id, word).count > 0) {
            fc_shacl_reader_reject(reader, word, "is not part of SHACL Core and is left unchecked",
                                   FC_RDF_NONE);
            add_notice(reader, shape, FC_SHACL_NOTICE_UNCHECKED, lead);
            reader->shapes->unchecked_targets += word == FC_SH_TARGET;
            reader->shapes->traits[shape->index].noticed |= word != FC_SH_TARGET;
        }
    }
    for (size_t i = 0; i < about.count; i++) {
        fc_rdf_id component = reader->terms[about.at[i].p].component;
        if (component != FC_RDF_NONE && component != last) {
            struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, component);
            fc_buf_text(&reader->problem, "the constraint component ");
            fc_shacl_term_put(&reader->problem, &term);
            fc_buf_text(&reader->problem, " is not part of SHACL Core and is left unchecked");
            add_notice(reader, shape, FC_SHACL_NOTICE_UNCHECKED, lead);
            reader->shapes->traits[shape->index].noticed = true;
            last = component;
        }
    }
}

static struct fc_shacl_texts read_texts(struct fc_shacl_reader *reader, fc_rdf_id id, int word)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, id, word);
    struct fc_rdf_term *items = fc_shacl_reader_take(reader, values.count, sizeof *items);
    size_t count = 0;
    for (size_t i = 0; items && i < values.count; i++) {
        items[count] = fc_rdf_term(reader->graph.rdf, values.at[i].o);
        count += items[count].kind == FC_RDF_LITERAL;
    }
    return (struct fc_shacl_texts){items, count};
}

static struct fc_rdf_term read_first(const struct fc_shacl_reader *reader, fc_rdf_id id, int word)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, id, word);
    return values.count > 0 ? fc_rdf_term(reader->graph.rdf, values.at[0].o)
                            : (struct fc_rdf_term){0};
}

/* These do not affect validation, so a wrong value never makes a shape malformed. */
static void read_annotations(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    struct fc_rdf_term order = read_first(reader, shape->id, FC_SH_ORDER);
    struct fc_xsd_value value;
    shape->messages = read_texts(reader, shape->id, FC_SH_MESSAGE);
    shape->names = read_texts(reader, shape->id, FC_SH_NAME);
    shape->descriptions = read_texts(reader, shape->id, FC_SH_DESCRIPTION);
    shape->group = read_first(reader, shape->id, FC_SH_GROUP);
    shape->default_value = read_first(reader, shape->id, FC_SH_DEFAULT_VALUE);
    if (order.text.data && fc_xsd_parse(&order, &value) && value.kind >= FC_XSD_INTEGER) {
        double number = strtod((const char *)order.text.data, NULL);
        shape->has_order = __builtin_isfinite(number);
        shape->order = shape->has_order ? number : 0;
    }
}

static void read_severity(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    const struct fc_rdf *rdf = reader->graph.rdf;
    fc_rdf_id id = fc_shacl_read_one(reader, shape->id, FC_SH_SEVERITY);
    shape->severity_iri = FC_SHACL_NS "Violation";
    if (id == FC_RDF_NONE)
        return;
    if (fc_rdf_kind(rdf, id) != FC_RDF_IRI) {
        fc_shacl_reader_reject(reader, FC_SH_SEVERITY, "must be an IRI such as sh:Warning", id);
        return;
    }
    shape->severity_iri = (const char *)fc_rdf_term(rdf, id).text.data;
    if (fc_rdf_is(rdf, id, FC_SHACL_NS "Warning"))
        shape->severity = FC_SHACL_WARNING;
    else if (fc_rdf_is(rdf, id, FC_SHACL_NS "Info"))
        shape->severity = FC_SHACL_INFO;
}

static void read_shape_path(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    fc_rdf_id node = fc_shacl_read_one(reader, shape->id, FC_SH_PATH);
    if (node != FC_RDF_NONE) {
        struct fc_shacl_path *path = fc_shacl_reader_take(reader, 1, sizeof *path);
        shape->path = path && fc_shacl_read_path(reader, node, path) ? path : NULL;
    } else if (fc_shacl_graph_to(&reader->graph, shape->id, reader->words[FC_SH_PROPERTY]).count) {
        fc_shacl_reader_reject(reader, FC_SH_PATH, "is missing, which a value of sh:property needs",
                               FC_RDF_NONE);
    }
}

static int by_index(const void *a, const void *b)
{
    const struct fc_shacl_shape *x = *(const struct fc_shacl_shape *const *)a;
    const struct fc_shacl_shape *y = *(const struct fc_shacl_shape *const *)b;
    return (x->index > y->index) - (x->index < y->index);
}

static void read_properties(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, shape->id, FC_SH_PROPERTY);
    const struct fc_shacl_shape **list = fc_shacl_reader_take(reader, values.count, sizeof *list);
    if (!list)
        return;
    for (size_t i = 0; i < values.count; i++) {
        list[i] = fc_shacl_read_reference(reader, FC_SH_PROPERTY, values.at[i].o);
        if (!list[i])
            return;
    }
    qsort((void *)list, values.count, sizeof *list, by_index);
    shape->properties = list;
    shape->property_count = values.count;
}

static void add_target(struct fc_shacl_reader *reader, struct fc_shacl_target target)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    if (fc_list_room_of(shapes->targets, shapes->target_count))
        shapes->targets[shapes->target_count++] = target;
    else
        reader->failed = true;
}

/* Returns whether the shape has a target. */
static bool read_targets(struct fc_shacl_reader *reader, const struct fc_shacl_shape *shape)
{
    size_t before = reader->shapes->target_count;
    for (int kind = FC_SHACL_TARGET_NODE; kind <= FC_SHACL_TARGET_OBJECTS; kind++) {
        int word = FC_SH_TARGET_NODE + kind;
        struct fc_shacl_range values = fc_shacl_read_all(reader, shape->id, word);
        for (size_t i = 0; i < values.count; i++) {
            fc_rdf_id term = values.at[i].o;
            if (kind == FC_SHACL_TARGET_NODE ||
                fc_rdf_kind(reader->graph.rdf, term) == FC_RDF_IRI) {
                add_target(reader, (struct fc_shacl_target){(enum fc_shacl_target_kind)kind, term,
                                                            shape->index});
            } else {
                fc_shacl_reader_reject(reader, word, "must be an IRI", term);
            }
        }
    }
    if (reader->terms[shape->id].is_class && shape->node.kind == FC_RDF_IRI) {
        add_target(reader,
                   (struct fc_shacl_target){FC_SHACL_TARGET_CLASS, shape->id, shape->index});
    }
    return reader->shapes->target_count > before;
}

/* A malformed shape keeps its targets, so that a report can say that something was not checked. */
static void read_shape(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    fc_buf_clear(&reader->problem);
    shape->deactivated = fc_shacl_read_flag(
        reader, FC_SH_DEACTIVATED, fc_shacl_read_one(reader, shape->id, FC_SH_DEACTIVATED));
    read_annotations(reader, shape);
    read_severity(reader, shape);
    read_shape_path(reader, shape);
    if (shape->deactivated)
        return;
    bool targeted = read_targets(reader, shape);
    read_properties(reader, shape);
    fc_shacl_read_constraints(reader, shape);
    if (reader->problem.len > 0) {
        shape->malformed = shape->deactivated = true;
        shape->constraint_count = shape->property_count = 0;
        reader->shapes->traits[shape->index].noticed = true;
        add_notice(reader, shape, FC_SHACL_NOTICE_MALFORMED, " is malformed and is ignored: ");
    } else {
        reader->shapes->targeted_count += targeted;
        note_unchecked(reader, shape);
    }
}

static int by_target(const void *a, const void *b)
{
    const struct fc_shacl_target *x = a, *y = b;
    if (x->kind != y->kind)
        return x->kind < y->kind ? -1 : 1;
    if (x->term != y->term)
        return x->term < y->term ? -1 : 1;
    return (x->shape > y->shape) - (x->shape < y->shape);
}

static void index_targets(struct fc_shacl_reader *reader)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    fc_rdf_id last = FC_RDF_NONE;
    shapes->classes = fc_shacl_reader_take(reader, shapes->target_count, sizeof *shapes->classes);
    if (!shapes->classes || shapes->target_count == 0)
        return;
    qsort(shapes->targets, shapes->target_count, sizeof *shapes->targets, by_target);
    for (size_t i = 0; i < shapes->target_count; i++) {
        const struct fc_shacl_target *target = &shapes->targets[i];
        if (target->kind == FC_SHACL_TARGET_CLASS && target->term != last &&
            !shapes->list[target->shape].malformed) {
            last = target->term;
            shapes->classes[shapes->class_count++] =
                (const char *)fc_rdf_term(shapes->graph, last).text.data;
        }
    }
    qsort((void *)shapes->classes, shapes->class_count, sizeof *shapes->classes,
          fc_compare_strings);
}

/* Finds recursive shapes: the strongly connected components of the references between shapes. */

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

/* Sets `cycle` and `partial` in the traits of all shapes. FC_E_NOMEM. */
static enum fc_err shacl_find_cycles(struct fc_shacl_shapes *shapes)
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

/* Finds the shapes, classes and custom constraint components of a shapes graph (SHACL 2.1). */

static void mark_shape(struct fc_shacl_reader *reader, fc_rdf_id id)
{
    reader->terms[id].is_shape = fc_rdf_kind(reader->graph.rdf, id) != FC_RDF_LITERAL;
}

static void mark_class(struct fc_shacl_reader *reader, fc_rdf_id id)
{
    reader->terms[id].is_class = true;
}

static bool in_shacl_namespace(const struct fc_shacl_reader *reader, fc_rdf_id id)
{
    return fc_span_begins(fc_rdf_term(reader->graph.rdf, id).text, fc_span_str(FC_SHACL_NS));
}

/* A shape uses a custom component if it has one of the component's own mandatory parameters. */
static void mark_component(struct fc_shacl_reader *reader, fc_rdf_id id)
{
    struct fc_shacl_range parameters = fc_shacl_read_all(reader, id, FC_SH_PARAMETER);
    for (size_t i = 0; i < parameters.count && !in_shacl_namespace(reader, id); i++) {
        struct fc_shacl_range path = fc_shacl_read_all(reader, parameters.at[i].o, FC_SH_PATH);
        struct fc_shacl_range optional =
            fc_shacl_read_all(reader, parameters.at[i].o, FC_SH_OPTIONAL);
        bool is_optional =
            optional.count > 0 && fc_shacl_read_flag(reader, FC_SH_OPTIONAL, optional.at[0].o);
        if (path.count == 1 && !is_optional && !in_shacl_namespace(reader, path.at[0].o))
            reader->terms[path.at[0].o].component = id;
    }
}

static void mark_instances(struct fc_shacl_reader *reader, const char *class_iri,
                           void (*mark)(struct fc_shacl_reader *reader, fc_rdf_id id))
{
    const struct fc_shacl_graph *graph = &reader->graph;
    fc_rdf_id *classes;
    size_t count;
    reader->failed |= fc_shacl_graph_classes(graph, fc_rdf_find_iri(graph->rdf, class_iri), true,
                                             &classes, &count) != FC_OK;
    for (size_t i = 0; i < count; i++) {
        struct fc_shacl_range instances = fc_shacl_graph_to(graph, classes[i], graph->type);
        for (size_t k = 0; k < instances.count; k++)
            mark(reader, instances.at[k].s);
    }
    free(classes);
}

static void mark_child(struct fc_shacl_reader *reader, fc_rdf_id parent, fc_rdf_id child)
{
    mark_shape(reader, child);
    if (reader->terms[child].parent == FC_RDF_NONE)
        reader->terms[child].parent = parent;
}

static void mark_members(struct fc_shacl_reader *reader, fc_rdf_id parent, fc_rdf_id cell)
{
    while (!reader->terms[cell].is_listed) {
        struct fc_shacl_range first = fc_shacl_graph_from(&reader->graph, cell, reader->first);
        struct fc_shacl_range rest = fc_shacl_graph_from(&reader->graph, cell, reader->rest);
        reader->terms[cell].is_listed = true;
        if (first.count == 1 && rest.count == 1) {
            mark_child(reader, parent, first.at[0].o);
            cell = rest.at[0].o;
        }
    }
}

/* Targets and parameters make their subject a shape, and some make their object one. */
static void mark_statement(struct fc_shacl_reader *reader, const struct fc_rdf_triple *statement)
{
    int word = 0;
    while (word <= FC_SH_QUALIFIED_VALUE_SHAPE && reader->words[word] != statement->p)
        word++;
    if (word <= FC_SH_QUALIFIED_VALUE_SHAPE)
        mark_shape(reader, statement->s);
    if (word == FC_SHACL_AND || word == FC_SHACL_OR || word == FC_SHACL_XONE) {
        mark_members(reader, statement->s, statement->o);
    } else if (word == FC_SHACL_NOT || word == FC_SHACL_NODE || word == FC_SH_PROPERTY ||
               word == FC_SH_QUALIFIED_VALUE_SHAPE) {
        mark_child(reader, statement->s, statement->o);
    }
}

/* Fills the reader's `terms`, and allocates the shapes in the order of their terms. */
static void shacl_discover(struct fc_shacl_reader *reader)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    size_t count = 0;
    mark_instances(reader, FC_SHACL_NS "NodeShape", mark_shape);
    mark_instances(reader, FC_SHACL_NS "PropertyShape", mark_shape);
    mark_instances(reader, FC_SHACL_RDFS "Class", mark_class);
    mark_instances(reader, FC_SHACL_NS "ConstraintComponent", mark_component);
    for (size_t i = 0; i < reader->graph.all.count; i++)
        mark_statement(reader, &reader->graph.all.at[i]);
    for (fc_rdf_id id = 0; id < reader->graph.terms; id++)
        count += reader->terms[id].is_shape;
    shapes->list = fc_shacl_reader_take(reader, count, sizeof *shapes->list);
    shapes->traits = fc_shacl_reader_take(reader, count, sizeof *shapes->traits);
    for (fc_rdf_id id = 0; shapes->list && shapes->traits && id < reader->graph.terms; id++) {
        if (reader->terms[id].is_shape) {
            uint32_t index = (uint32_t)shapes->count++;
            reader->terms[id].shape = index;
            shapes->list[index] = (struct fc_shacl_shape){
                .node = fc_rdf_term(shapes->graph, id), .id = id, .index = index};
        }
    }
}

static enum fc_err read_shapes(struct fc_shacl_shapes *shapes)
{
    struct fc_shacl_reader reader;
    enum fc_err err = fc_shacl_reader_init(&reader, shapes);
    if (err == FC_OK) {
        shacl_discover(&reader);
        for (size_t i = 0; i < shapes->count && !reader.failed; i++)
            read_shape(&reader, &shapes->list[i]);
        index_targets(&reader);
        err = reader.failed ? FC_E_NOMEM : shacl_find_cycles(shapes);
    }
    fc_shacl_reader_finish(&reader);
    return err;
}

enum fc_err fc_shacl_compile(const struct fc_rdf *graph, const struct fc_rdf *background,
                             struct fc_shacl_shapes **out)
{
    struct fc_shacl_shapes *shapes = calloc(1, sizeof *shapes);
    *out = NULL;
    if (!shapes)
        return FC_E_NOMEM;
    shapes->graph = graph;
    enum fc_err err = read_shapes(shapes);
    if (err == FC_OK && background)
        err = fc_shacl_graph_index(&shapes->background, background);
    if (err == FC_OK && background)
        err = fc_shacl_graph_invert(&shapes->background);
    if (err != FC_OK) {
        fc_shacl_shapes_destroy(shapes);
        return err;
    }
    *out = shapes;
    return FC_OK;
}
