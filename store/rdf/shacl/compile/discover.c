/* A node is a shape if it has the type sh:NodeShape or sh:PropertyShape, if it has a target or a
 * constraint, or if another shape refers to it as one. The mark_* functions record their findings
 * in `reader->terms`, which is indexed by term id. */
#include "store/rdf/shacl/compile/discover.h"

#include <stdlib.h>

#include "store/rdf/shacl/compile/reader.h"
#include "store/rdf/shacl/compiled.h"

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

/* Marks the predicates that are mandatory parameters of the constraint component `id`. The compiler
 * later takes a shape with such a predicate to use that component. Components and predicates in
 * SHACL's own namespace are not custom, and are skipped. */
static void mark_component(struct fc_shacl_reader *reader, fc_rdf_id id)
{
    struct fc_shacl_range parameters = fc_shacl_read_all(reader, id, FC_SH_PARAMETER);
    for (size_t i = 0; i < parameters.count && !in_shacl_namespace(reader, id); i++) {
        struct fc_shacl_range path = fc_shacl_read_all(reader, parameters.triples[i].o, FC_SH_PATH);
        struct fc_shacl_range optional =
            fc_shacl_read_all(reader, parameters.triples[i].o, FC_SH_OPTIONAL);
        bool is_optional =
            optional.count > 0 && fc_shacl_read_flag(reader, FC_SH_OPTIONAL, optional.triples[0].o);
        if (path.count == 1 && !is_optional && !in_shacl_namespace(reader, path.triples[0].o))
            reader->terms[path.triples[0].o].component = id;
    }
}

/* Calls `mark` for each instance of the class or of its subclasses. */
static void mark_instances(struct fc_shacl_reader *reader, const char *class_iri,
                           void (*mark)(struct fc_shacl_reader *reader, fc_rdf_id id))
{
    const struct fc_shacl_graph *graph = &reader->graph;
    fc_rdf_id *classes;
    size_t count;
    if (fc_shacl_graph_classes(graph, fc_rdf_find_iri(graph->rdf, class_iri), true, &classes,
                               &count) != FC_OK)
        reader->failed = true;
    for (size_t i = 0; i < count; i++) {
        struct fc_shacl_range instances = fc_shacl_graph_incoming(graph, classes[i], graph->type);
        for (size_t k = 0; k < instances.count; k++)
            mark(reader, instances.triples[k].s);
    }
    free(classes);
}

/* Marks `child` as a shape. Its first parent is remembered, to name it in messages. */
static void mark_child(struct fc_shacl_reader *reader, fc_rdf_id parent, fc_rdf_id child)
{
    mark_shape(reader, child);
    if (reader->terms[child].parent == FC_RDF_NONE)
        reader->terms[child].parent = parent;
}

/* Marks the members of an RDF list as shapes. Stops at a cell that is malformed or was visited
 * before. */
static void mark_members(struct fc_shacl_reader *reader, fc_rdf_id parent, fc_rdf_id cell)
{
    while (!reader->terms[cell].is_visited_cell) {
        struct fc_shacl_range first =
            fc_shacl_graph_outgoing(&reader->graph, cell, reader->rdf_first);
        struct fc_shacl_range rest =
            fc_shacl_graph_outgoing(&reader->graph, cell, reader->rdf_rest);
        reader->terms[cell].is_visited_cell = true;
        /* A malformed cell or rdf:nil leaves `cell` unchanged, which ends the loop. */
        if (first.count == 1 && rest.count == 1) {
            mark_child(reader, parent, first.triples[0].o);
            cell = rest.triples[0].o;
        }
    }
}

/* A statement that gives a target or a constraint makes its subject a shape. If the constraint
 * refers to other shapes, those are marked too. */
static void mark_statement(struct fc_shacl_reader *reader, const struct fc_rdf_triple *statement)
{
    /* A "keyword" is the number of a SHACL property: FC_SHACL_* for those that introduce a
     * constraint, and FC_SH_* for the others. The keywords that imply a shape come first, and end
     * with sh:qualifiedValueShape. Look for the predicate among these. */
    int keyword = 0;
    while (keyword <= FC_SH_QUALIFIED_VALUE_SHAPE && reader->keywords[keyword] != statement->p)
        keyword++;
    if (keyword <= FC_SH_QUALIFIED_VALUE_SHAPE)
        mark_shape(reader, statement->s);

    if (keyword == FC_SHACL_AND || keyword == FC_SHACL_OR || keyword == FC_SHACL_XONE) {
        mark_members(reader, statement->s, statement->o);
    } else if (keyword == FC_SHACL_NOT || keyword == FC_SHACL_NODE || keyword == FC_SH_PROPERTY ||
               keyword == FC_SH_QUALIFIED_VALUE_SHAPE) {
        mark_child(reader, statement->s, statement->o);
    }
}

void fc_shacl_discover(struct fc_shacl_reader *reader)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    size_t count = 0;
    mark_instances(reader, FC_SHACL_NS "NodeShape", mark_shape);
    mark_instances(reader, FC_SHACL_NS "PropertyShape", mark_shape);
    mark_instances(reader, FC_SHACL_RDFS "Class", mark_class);
    mark_instances(reader, FC_SHACL_NS "ConstraintComponent", mark_component);
    for (size_t i = 0; i < reader->graph.all.count; i++)
        mark_statement(reader, &reader->graph.all.triples[i]);

    for (fc_rdf_id id = 0; id < reader->graph.term_count; id++)
        if (reader->terms[id].is_shape)
            count++;
    shapes->list = fc_shacl_reader_alloc(reader, count, sizeof *shapes->list);
    shapes->traits = fc_shacl_reader_alloc(reader, count, sizeof *shapes->traits);
    if (!shapes->list || !shapes->traits)
        return;

    for (fc_rdf_id id = 0; id < reader->graph.term_count; id++) {
        if (reader->terms[id].is_shape) {
            uint32_t index = (uint32_t)shapes->count++;
            reader->terms[id].shape = index;
            shapes->list[index] = (struct fc_shacl_shape){
                .node = fc_rdf_term(shapes->graph, id), .id = id, .index = index};
        }
    }
}
