/* Compiles a SHACL shapes graph. It finds the shapes (discover.c), reads each one's path,
 * annotations, targets and constraints (constraints.c), and then finds the recursive ones
 * (cycles.c).
 *
 * A bad shape does not fail the compilation. fc_shacl_reader_reject writes its first mistake to
 * `reader->problem`; the shape is then deactivated, and the text becomes a "notice" for the user.
 * Only running out of memory (`reader->failed`) is an error. A "keyword" (FC_SH_*) stands for one
 * of SHACL's properties. */
#include <stdlib.h>

#include "store/rdf/shacl/compile/cycles.h"
#include "store/rdf/shacl/compile/discover.h"
#include "store/rdf/shacl/compile/reader.h"
#include "store/rdf/shacl/compiled.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { NAMED_ANCESTORS = 4 }; /* how many parents a notice lists in search of one with an IRI */

/* If the property's first value is an IRI, appends `label` and that IRI, and returns true. */
static bool put_iri_value(const struct fc_shacl_reader *reader, fc_rdf_id id, int keyword,
                          const char *label, struct fc_buf *out)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, id, keyword);
    if (values.count == 0 || fc_rdf_kind(reader->graph.rdf, values.triples[0].o) != FC_RDF_IRI)
        return false;
    struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, values.triples[0].o);
    fc_buf_text(out, label);
    fc_shacl_term_put(out, &term);
    return true;
}

/* Appends a shape's name for a notice. A blank node's label would not help the user to find it.
 * Such a shape is described by its path or target class, and by the shapes that contain it: "the
 * property shape for dct:title in the shape ex:Dataset". */
static void put_shape_name(const struct fc_shacl_reader *reader, fc_rdf_id id, struct fc_buf *out)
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

/* Adds a notice, whose text is the shape's name, `lead` and `reader->problem`. Then clears that
 * problem. */
static void add_notice(struct fc_shacl_reader *reader, const struct fc_shacl_shape *shape,
                       enum fc_shacl_notice_kind kind, const char *lead)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    struct fc_buf line = {};
    put_shape_name(reader, shape->id, &line);
    fc_buf_text(&line, lead);
    fc_buf_put(&line, fc_buf_span(&reader->problem));

    char *text = fc_shacl_reader_alloc(reader, line.len + 1, 1);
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

/* Adds a notice for each feature of the shape that is outside SHACL Core. The first loop looks for
 * sh:target, sh:sparql, sh:js and sh:expression. The second looks for custom constraint components.
 *
 * Both loops use `reader->problem` as the buffer for the notice's text. That does not make the
 * shape malformed, because add_notice clears the buffer again. */
static void add_unchecked_notices(struct fc_shacl_reader *reader,
                                  const struct fc_shacl_shape *shape)
{
    static const char lead[] = " is not fully checked: ";
    struct fc_shacl_range about = fc_shacl_graph_about(&reader->graph, shape->id);
    fc_rdf_id last = FC_RDF_NONE;
    /* The four keywords are consecutive in their enum. */
    for (int keyword = FC_SH_TARGET; keyword <= FC_SH_EXPRESSION; keyword++) {
        if (fc_shacl_read_all(reader, shape->id, keyword).count > 0) {
            /* This call only formats the text. */
            fc_shacl_reader_reject(reader, keyword,
                                   "is not part of SHACL Core and is left unchecked", FC_RDF_NONE);
            add_notice(reader, shape, FC_SHACL_NOTICE_UNCHECKED, lead);
            /* An ignored sh:target may select any node, so it is counted for the whole set of
             * shapes. An ignored constraint matters only where this shape applies. */
            if (keyword == FC_SH_TARGET)
                reader->shapes->unchecked_targets++;
            else
                reader->shapes->traits[shape->index].has_notice = true;
        }
    }

    /* A shape uses a custom component if one of its predicates is a parameter of that component,
     * which discover.c has noted in `terms`. Consecutive statements for the same component get a
     * single notice. */
    for (size_t i = 0; i < about.count; i++) {
        fc_rdf_id component = reader->terms[about.triples[i].p].component;
        if (component != FC_RDF_NONE && component != last) {
            struct fc_rdf_term term = fc_rdf_term(reader->graph.rdf, component);
            fc_buf_text(&reader->problem, "the constraint component ");
            fc_shacl_term_put(&reader->problem, &term);
            fc_buf_text(&reader->problem, " is not part of SHACL Core and is left unchecked");
            add_notice(reader, shape, FC_SHACL_NOTICE_UNCHECKED, lead);
            reader->shapes->traits[shape->index].has_notice = true;
            last = component;
        }
    }
}

/* Reads the values of a property that are literals. */
static struct fc_shacl_texts read_texts(struct fc_shacl_reader *reader, fc_rdf_id id, int keyword)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, id, keyword);
    struct fc_rdf_term *items = fc_shacl_reader_alloc(reader, values.count, sizeof *items);
    size_t count = 0;
    for (size_t i = 0; items && i < values.count; i++) {
        items[count] = fc_rdf_term(reader->graph.rdf, values.triples[i].o);
        if (items[count].kind == FC_RDF_LITERAL)
            count++;
    }
    return (struct fc_shacl_texts){items, count};
}

static struct fc_rdf_term read_first(const struct fc_shacl_reader *reader, fc_rdf_id id,
                                     int keyword)
{
    struct fc_shacl_range values = fc_shacl_read_all(reader, id, keyword);
    return values.count > 0 ? fc_rdf_term(reader->graph.rdf, values.triples[0].o)
                            : (struct fc_rdf_term){};
}

/* Reads the texts and the hints for forms. They do not affect validation, so a wrong value never
 * makes a shape malformed. */
static void read_annotations(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    struct fc_rdf_term order = read_first(reader, shape->id, FC_SH_ORDER);
    struct fc_xsd_value value;
    shape->messages = read_texts(reader, shape->id, FC_SH_MESSAGE);
    shape->names = read_texts(reader, shape->id, FC_SH_NAME);
    shape->descriptions = read_texts(reader, shape->id, FC_SH_DESCRIPTION);
    shape->group = read_first(reader, shape->id, FC_SH_GROUP);
    shape->default_value = read_first(reader, shape->id, FC_SH_DEFAULT_VALUE);

    /* The kinds from FC_XSD_INTEGER on are the numeric ones. */
    bool is_numeric =
        order.text.data && fc_xsd_parse(&order, &value) && value.kind >= FC_XSD_INTEGER;
    if (is_numeric) {
        double number = strtod((const char *)order.text.data, nullptr);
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

/* Reads sh:path. It is optional, unless another shape refers to this one with sh:property. */
static void read_shape_path(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    fc_rdf_id node = fc_shacl_read_one(reader, shape->id, FC_SH_PATH);
    if (node != FC_RDF_NONE) {
        struct fc_shacl_path *path = fc_shacl_reader_alloc(reader, 1, sizeof *path);
        if (path && fc_shacl_read_path(reader, node, path))
            shape->path = path;
    } else if (fc_shacl_graph_incoming(&reader->graph, shape->id, reader->keywords[FC_SH_PROPERTY])
                   .count) {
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
    const struct fc_shacl_shape **list = fc_shacl_reader_alloc(reader, values.count, sizeof *list);
    if (!list)
        return;
    for (size_t i = 0; i < values.count; i++) {
        list[i] = fc_shacl_read_reference(reader, FC_SH_PROPERTY, values.triples[i].o);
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

/* Adds the shape's targets to the common list, and returns whether it has any. Only sh:targetNode
 * may have a value that is not an IRI. */
static bool read_targets(struct fc_shacl_reader *reader, const struct fc_shacl_shape *shape)
{
    size_t before = reader->shapes->target_count;
    for (int kind = FC_SHACL_TARGET_NODE; kind <= FC_SHACL_TARGET_OBJECTS; kind++) {
        int keyword = FC_SH_TARGET_NODE + kind; /* both enums list the targets in the same order */
        struct fc_shacl_range values = fc_shacl_read_all(reader, shape->id, keyword);
        for (size_t i = 0; i < values.count; i++) {
            fc_rdf_id term = values.triples[i].o;
            if (kind == FC_SHACL_TARGET_NODE ||
                fc_rdf_kind(reader->graph.rdf, term) == FC_RDF_IRI) {
                add_target(reader, (struct fc_shacl_target){(enum fc_shacl_target_kind)kind, term,
                                                            shape->index});
            } else {
                fc_shacl_reader_reject(reader, keyword, "must be an IRI", term);
            }
        }
    }

    /* A shape that is also a class targets its own instances (SHACL 2.1.3.3). */
    if (reader->terms[shape->id].is_class && shape->node.kind == FC_RDF_IRI) {
        add_target(reader,
                   (struct fc_shacl_target){FC_SHACL_TARGET_CLASS, shape->id, shape->index});
    }
    return reader->shapes->target_count > before;
}

/* Compiles one shape. A malformed shape loses its constraints but keeps its targets, so that a
 * report can say that something was not checked. */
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
        reader->shapes->traits[shape->index].has_notice = true;
        add_notice(reader, shape, FC_SHACL_NOTICE_MALFORMED, " is malformed and is ignored: ");
    } else {
        if (targeted)
            reader->shapes->targeted_count++;
        add_unchecked_notices(reader, shape);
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

/* Sorts the targets, and lists the classes that well-formed shapes target. */
static void index_targets(struct fc_shacl_reader *reader)
{
    struct fc_shacl_shapes *shapes = reader->shapes;
    fc_rdf_id last = FC_RDF_NONE;
    shapes->classes = fc_shacl_reader_alloc(reader, shapes->target_count, sizeof *shapes->classes);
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

static enum fc_err read_shapes(struct fc_shacl_shapes *shapes)
{
    struct fc_shacl_reader reader;
    enum fc_err err = fc_shacl_reader_init(&reader, shapes);
    if (err == FC_OK) {
        fc_shacl_discover(&reader);
        for (size_t i = 0; i < shapes->count && !reader.failed; i++)
            read_shape(&reader, &shapes->list[i]);
        index_targets(&reader);
        err = reader.failed ? FC_E_NOMEM : fc_shacl_find_cycles(shapes);
    }
    fc_shacl_reader_finish(&reader);
    return err;
}

enum fc_err fc_shacl_compile(const struct fc_rdf *graph, const struct fc_rdf *background,
                             struct fc_shacl_shapes **out)
{
    struct fc_shacl_shapes *shapes = calloc(1, sizeof *shapes);
    *out = nullptr;
    if (!shapes)
        return FC_E_NOMEM;
    shapes->graph = graph;
    enum fc_err err = read_shapes(shapes);
    if (err == FC_OK && background)
        err = fc_shacl_graph_index(&shapes->background, background);
    if (err == FC_OK && background)
        err = fc_shacl_graph_index_objects(&shapes->background);
    if (err != FC_OK) {
        fc_shacl_shapes_destroy(shapes);
        return err;
    }
    *out = shapes;
    return FC_OK;
}
