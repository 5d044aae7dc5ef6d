/* Fields are built in three steps: collect the shapes that apply to the node, group the property
 * shapes among them by predicate, and merge each group into one field. A shape with a `path` is a
 * property shape, and one without is a node shape. A constraint's "component" is its kind, such as
 * sh:minCount. */
#include "store/rdf/shacl/form_fields.h"

#include <stdlib.h>

#include "store/rdf/shacl/compiled.h"

enum { ANY_KIND = FC_SHACL_KIND_IRI | FC_SHACL_KIND_BLANK | FC_SHACL_KIND_LITERAL };

/* The shapes that apply to one node, each listed once. */
struct shape_set {
    const struct fc_shacl_shapes *shapes;
    const struct fc_shacl_shape **list;
    size_t count;
    bool *listed; /* by shape index */
};

static void add_shape(struct shape_set *set, const struct fc_shacl_shape *shape)
{
    if (!shape->deactivated && !set->listed[shape->index]) {
        set->listed[shape->index] = true;
        set->list[set->count++] = shape;
    }
}

/* Adds the shapes that the node shapes in the set include through sh:property, sh:node and sh:and.
 * The list grows during the loop, so this is transitive. */
static void add_included(struct shape_set *set)
{
    for (size_t i = 0; i < set->count; i++) {
        const struct fc_shacl_shape *shape = set->list[i];
        if (shape->path)
            continue;
        for (size_t k = 0; k < shape->property_count; k++)
            add_shape(set, shape->properties[k]);
        for (size_t k = 0; k < shape->constraint_count; k++) {
            const struct fc_shacl_constraint *constraint = &shape->constraints[k];
            if (constraint->component != FC_SHACL_NODE && constraint->component != FC_SHACL_AND)
                continue;
            for (size_t m = 0; m < constraint->shape_count; m++)
                add_shape(set, constraint->shapes[m]);
        }
    }
}

static const char *text_of(struct fc_rdf_term term)
{
    return (const char *)term.text.data;
}

/* Merges a constraint on the allowed values into the field. The first constraint of each kind wins,
 * except that node kinds are intersected. */
static void merge_value_constraint(struct fc_shacl_field *field,
                                   const struct fc_shacl_constraint *constraint)
{
    /* The field keeps a pointer to constraints of these kinds. The table gives the member for each,
     * and NULL for all other kinds. FC_SHACL_QUALIFIED_MAX_COUNT is the last component. */
    const struct fc_shacl_constraint **const slots[FC_SHACL_QUALIFIED_MAX_COUNT + 1] = {
        [FC_SHACL_IN] = &field->in,
        [FC_SHACL_PATTERN] = &field->pattern,
        [FC_SHACL_LANGUAGE_IN] = &field->language_in,
        [FC_SHACL_HAS_VALUE] = &field->has_value,
        [FC_SHACL_OR] = &field->alternatives,
        [FC_SHACL_XONE] = &field->alternatives,
    };
    if (slots[constraint->component] && !*slots[constraint->component])
        *slots[constraint->component] = constraint;
    else if (constraint->component == FC_SHACL_DATATYPE && !field->datatype)
        field->datatype = text_of(constraint->parameter);
    else if (constraint->component == FC_SHACL_CLASS && !field->class_iri)
        field->class_iri = text_of(constraint->parameter);
    else if (constraint->component == FC_SHACL_NODE_KIND)
        field->node_kinds &= constraint->operands->node_kinds;
}

/* Merges a property shape into its field. The tightest counts win, but a minimum that is only a
 * warning or an info just makes the field recommended. */
static void merge_shape(struct fc_shacl_field *field, const struct fc_shacl_shape *shape)
{
    bool mandatory = shape->severity == FC_SHACL_VIOLATION;
    for (size_t i = 0; i < shape->constraint_count; i++) {
        const struct fc_shacl_constraint *constraint = &shape->constraints[i];
        if (constraint->component == FC_SHACL_MIN_COUNT && !mandatory)
            field->recommended |= constraint->number > 0;
        else if (constraint->component == FC_SHACL_MIN_COUNT &&
                 constraint->number > field->min_count)
            field->min_count = constraint->number;
        else if (constraint->component == FC_SHACL_MAX_COUNT && mandatory &&
                 constraint->number < field->max_count)
            field->max_count = constraint->number;
        else if (constraint->component == FC_SHACL_NODE && !field->node)
            field->node = constraint->shapes[0];
        else if (constraint->component == FC_SHACL_UNIQUE_LANG)
            field->unique_language = true;
        merge_value_constraint(field, constraint);
    }

    /* The first shape that has an annotation supplies it. A term of kind 0 is absent. */
    if (field->names.count == 0)
        field->names = shape->names;
    if (field->descriptions.count == 0)
        field->descriptions = shape->descriptions;
    if (!field->group.kind)
        field->group = shape->group;
    if (!field->default_value.kind)
        field->default_value = shape->default_value;
    if (!field->has_order) {
        field->order = shape->order;
        field->has_order = shape->has_order;
    }
}

/* Merges the value constraints of a node shape. Does nothing for a property shape. */
static void merge_node_shape(struct fc_shacl_field *field, const struct fc_shacl_shape *shape)
{
    if (shape->path)
        return;
    for (size_t i = 0; i < shape->constraint_count; i++)
        merge_value_constraint(field, &shape->constraints[i]);
}

/* Merges the constraints within the field's sh:node and its alternatives. DCAT-AP, for example,
 * states a date's datatypes as an sh:or within an sh:node. */
static void merge_nested(struct fc_shacl_field *field)
{
    if (field->node)
        merge_node_shape(field, field->node);
    if (!field->alternatives)
        return;

    /* Alternatives supply only a datatype and a class, so they are merged into a scratch field. */
    struct fc_shacl_field scratch = {};
    for (size_t i = 0; i < field->alternatives->shape_count; i++)
        merge_node_shape(&scratch, field->alternatives->shapes[i]);
    if (!field->datatype)
        field->datatype = scratch.datatype;
    if (!field->class_iri)
        field->class_iri = scratch.class_iri;
}

/* Groups property shapes by predicate, with the most severe first, so that those take precedence in
 * merging. */
static int by_predicate(const void *a, const void *b)
{
    const struct fc_shacl_shape *x = *(const struct fc_shacl_shape *const *)a;
    const struct fc_shacl_shape *y = *(const struct fc_shacl_shape *const *)b;
    if (x->path->id != y->path->id)
        return x->path->id < y->path->id ? -1 : 1;
    if (x->severity != y->severity)
        return x->severity < y->severity ? -1 : 1;
    return (x->index > y->index) - (x->index < y->index);
}

static int by_form_order(const void *a, const void *b)
{
    const struct fc_shacl_field *x = a, *y = b;
    if (x->has_order != y->has_order)
        return x->has_order ? -1 : 1;
    if (x->order < y->order || x->order > y->order)
        return x->order < y->order ? -1 : 1;
    if ((x->min_count > 0) != (y->min_count > 0))
        return x->min_count > 0 ? -1 : 1;
    return strcmp(x->predicate, y->predicate);
}

/* Makes one field for each predicate that is the path of a shape in the set. */
static enum fc_err make_fields(struct shape_set *set, struct fc_shacl_field **out,
                               size_t *out_count)
{
    size_t kept = 0, count = 0;
    add_included(set);
    for (size_t i = 0; i < set->count; i++)
        if (set->list[i]->path && set->list[i]->path->kind == FC_SHACL_PATH_PREDICATE)
            set->list[kept++] = set->list[i];
    qsort((void *)set->list, kept, sizeof *set->list, by_predicate);

    struct fc_shacl_field *fields = calloc(kept + 1, sizeof *fields);
    if (!fields)
        return FC_E_NOMEM;
    for (size_t i = 0; i < kept; i++) {
        const struct fc_shacl_shape *shape = set->list[i];
        if (i == 0 || shape->path->id != set->list[i - 1]->path->id) {
            fields[count++] = (struct fc_shacl_field){.predicate = text_of(shape->path->predicate),
                                                      .shape = shape,
                                                      .max_count = UINT64_MAX,
                                                      .node_kinds = ANY_KIND};
        }
        merge_shape(&fields[count - 1], shape);
    }

    for (size_t i = 0; i < count; i++)
        merge_nested(&fields[i]);
    qsort(fields, count, sizeof *fields, by_form_order);
    *out = fields;
    *out_count = count;
    return FC_OK;
}

static void add_shapes_targeting(struct shape_set *set, const struct fc_rdf_term *class_term)
{
    size_t count;
    const struct fc_shacl_target *targets = fc_shacl_targets_of(
        set->shapes, FC_SHACL_TARGET_CLASS, fc_rdf_find(set->shapes->graph, class_term), &count);
    for (size_t i = 0; i < count; i++)
        add_shape(set, &set->shapes->list[targets[i].shape]);
}

/* Adds the shapes that target the class or one of its superclasses. The class hierarchy comes from
 * the "background" graph, the vocabularies that were given to fc_shacl_compile. */
static enum fc_err add_shapes_of_class(struct shape_set *set, const char *class_iri)
{
    const struct fc_shacl_graph *background = &set->shapes->background;
    struct fc_rdf_term term = fc_rdf_iri(class_iri);
    fc_rdf_id *classes;
    size_t count;
    add_shapes_targeting(set, &term);
    if (!background->rdf)
        return FC_OK;
    enum fc_err err = fc_shacl_graph_classes(background, fc_rdf_find(background->rdf, &term), false,
                                             &classes, &count);
    for (size_t i = 0; i < count; i++) {
        term = fc_rdf_term(background->rdf, classes[i]);
        add_shapes_targeting(set, &term);
    }
    free(classes);
    return err;
}

/* Starts from `shape`, or from the class if `shape` is NULL. */
static enum fc_err build_fields(const struct fc_shacl_shapes *shapes, const char *class_iri,
                                const struct fc_shacl_shape *shape, struct fc_shacl_field **fields,
                                size_t *count)
{
    struct shape_set set = {.shapes = shapes,
                            .list = calloc(shapes->count + 1, sizeof *set.list),
                            .listed = calloc(shapes->count + 1, sizeof *set.listed)};
    enum fc_err err = set.list && set.listed ? FC_OK : FC_E_NOMEM;
    *fields = nullptr;
    *count = 0;
    if (err == FC_OK && shape)
        add_shape(&set, shape);
    else if (err == FC_OK)
        err = add_shapes_of_class(&set, class_iri);
    if (err == FC_OK)
        err = make_fields(&set, fields, count);
    free((void *)set.list);
    free(set.listed);
    return err;
}

enum fc_err fc_shacl_class_fields(const struct fc_shacl_shapes *shapes, const char *class_iri,
                                  struct fc_shacl_field **fields, size_t *count)
{
    return build_fields(shapes, class_iri, nullptr, fields, count);
}

enum fc_err fc_shacl_shape_fields(const struct fc_shacl_shapes *shapes,
                                  const struct fc_shacl_shape *shape,
                                  struct fc_shacl_field **fields, size_t *count)
{
    return build_fields(shapes, nullptr, shape, fields, count);
}

const char *const *fc_shacl_target_classes(const struct fc_shacl_shapes *shapes, size_t *count)
{
    *count = shapes->class_count;
    return shapes->classes;
}
