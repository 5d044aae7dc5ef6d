#include "store/rdf/shacl/form_fields.h"

#include <stdlib.h>

#include "store/rdf/shacl/compiled.h"

enum { ANY_KIND = FC_SHACL_KIND_IRI | FC_SHACL_KIND_BLANK | FC_SHACL_KIND_LITERAL };

/* The shapes that apply to one node, each listed once. */
struct applying {
    const struct fc_shacl_shapes *shapes;
    const struct fc_shacl_shape **list;
    size_t count;
    bool *listed;
};

static void add_shape(struct applying *a, const struct fc_shacl_shape *shape)
{
    if (!shape->deactivated && !a->listed[shape->index]) {
        a->listed[shape->index] = true;
        a->list[a->count++] = shape;
    }
}

/* Adds the shapes that the listed node shapes include. */
static void add_included(struct applying *a)
{
    for (size_t i = 0; i < a->count; i++) {
        const struct fc_shacl_shape *shape = a->list[i];
        for (size_t k = 0; !shape->path && k < shape->property_count; k++)
            add_shape(a, shape->properties[k]);
        for (size_t k = 0; !shape->path && k < shape->constraint_count; k++) {
            const struct fc_shacl_constraint *c = &shape->constraints[k];
            bool includes = c->component == FC_SHACL_NODE || c->component == FC_SHACL_AND;
            for (size_t m = 0; includes && m < c->shape_count; m++)
                add_shape(a, c->shapes[m]);
        }
    }
}

static const char *text_of(struct fc_rdf_term term)
{
    return (const char *)term.text.data;
}

/* Takes what says which values are allowed; the first shape that says it wins. */
static void merge_value_constraint(struct fc_shacl_field *field,
                                   const struct fc_shacl_constraint *c)
{
    const struct fc_shacl_constraint **const slots[FC_SHACL_QUALIFIED_MAX_COUNT + 1] = {
        [FC_SHACL_IN] = &field->in,
        [FC_SHACL_PATTERN] = &field->pattern,
        [FC_SHACL_LANGUAGE_IN] = &field->language_in,
        [FC_SHACL_HAS_VALUE] = &field->has_value,
        [FC_SHACL_OR] = &field->alternatives,
        [FC_SHACL_XONE] = &field->alternatives,
    };
    if (slots[c->component] && !*slots[c->component])
        *slots[c->component] = c;
    else if (c->component == FC_SHACL_DATATYPE && !field->datatype)
        field->datatype = text_of(c->parameter);
    else if (c->component == FC_SHACL_CLASS && !field->class_iri)
        field->class_iri = text_of(c->parameter);
    else if (c->component == FC_SHACL_NODE_KIND)
        field->node_kinds &= c->operands->node_kinds;
}

static void merge_shape(struct fc_shacl_field *field, const struct fc_shacl_shape *shape)
{
    bool binding = shape->severity == FC_SHACL_VIOLATION;
    for (size_t i = 0; i < shape->constraint_count; i++) {
        const struct fc_shacl_constraint *c = &shape->constraints[i];
        if (c->component == FC_SHACL_MIN_COUNT && !binding)
            field->recommended |= c->number > 0;
        else if (c->component == FC_SHACL_MIN_COUNT && c->number > field->min_count)
            field->min_count = c->number;
        else if (c->component == FC_SHACL_MAX_COUNT && binding && c->number < field->max_count)
            field->max_count = c->number;
        else if (c->component == FC_SHACL_NODE && !field->node)
            field->node = c->shapes[0];
        field->unique_language |= c->component == FC_SHACL_UNIQUE_LANG;
        merge_value_constraint(field, c);
    }
    field->names = field->names.count ? field->names : shape->names;
    field->descriptions = field->descriptions.count ? field->descriptions : shape->descriptions;
    field->group = field->group.kind ? field->group : shape->group;
    field->default_value = field->default_value.kind ? field->default_value : shape->default_value;
    field->order = field->has_order ? field->order : shape->order;
    field->has_order |= shape->has_order;
}

/* DCAT-AP, for one, states a date's datatypes as an sh:or within an sh:node. */
static void merge_nested(struct fc_shacl_field *field)
{
    for (size_t i = 0; field->node && !field->node->path && i < field->node->constraint_count; i++)
        merge_value_constraint(field, &field->node->constraints[i]);
    struct fc_shacl_field first = {0};
    for (size_t i = 0; field->alternatives && i < field->alternatives->shape_count; i++) {
        const struct fc_shacl_shape *member = field->alternatives->shapes[i];
        for (size_t k = 0; !member->path && k < member->constraint_count; k++)
            merge_value_constraint(&first, &member->constraints[k]);
    }
    field->datatype = field->datatype ? field->datatype : first.datatype;
    field->class_iri = field->class_iri ? field->class_iri : first.class_iri;
}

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

static int by_position(const void *a, const void *b)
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

static enum fc_err make_fields(struct applying *a, struct fc_shacl_field **out, size_t *out_count)
{
    size_t kept = 0, count = 0;
    add_included(a);
    for (size_t i = 0; i < a->count; i++)
        if (a->list[i]->path && a->list[i]->path->kind == FC_SHACL_PATH_PREDICATE)
            a->list[kept++] = a->list[i];
    qsort((void *)a->list, kept, sizeof *a->list, by_predicate);
    struct fc_shacl_field *fields = calloc(kept + 1, sizeof *fields);
    if (!fields)
        return FC_E_NOMEM;
    for (size_t i = 0; i < kept; i++) {
        const struct fc_shacl_shape *shape = a->list[i];
        if (i == 0 || shape->path->id != a->list[i - 1]->path->id) {
            fields[count++] = (struct fc_shacl_field){.predicate = text_of(shape->path->predicate),
                                                      .shape = shape,
                                                      .max_count = UINT64_MAX,
                                                      .node_kinds = ANY_KIND};
        }
        merge_shape(&fields[count - 1], shape);
    }
    for (size_t i = 0; i < count; i++)
        merge_nested(&fields[i]);
    qsort(fields, count, sizeof *fields, by_position);
    *out = fields;
    *out_count = count;
    return FC_OK;
}

static void add_targeting(struct applying *a, const struct fc_rdf_term *class_term)
{
    size_t count;
    const struct fc_shacl_target *targets = fc_shacl_targets_of(
        a->shapes, FC_SHACL_TARGET_CLASS, fc_rdf_find(a->shapes->graph, class_term), &count);
    for (size_t i = 0; i < count; i++)
        add_shape(a, &a->shapes->list[targets[i].shape]);
}

static enum fc_err add_class(struct applying *a, const char *class_iri)
{
    const struct fc_shacl_graph *background = &a->shapes->background;
    struct fc_rdf_term term = fc_rdf_iri(class_iri);
    fc_rdf_id *classes;
    size_t count;
    add_targeting(a, &term);
    if (!background->rdf)
        return FC_OK;
    enum fc_err err = fc_shacl_graph_classes(background, fc_rdf_find(background->rdf, &term), false,
                                             &classes, &count);
    for (size_t i = 0; i < count; i++) {
        term = fc_rdf_term(background->rdf, classes[i]);
        add_targeting(a, &term);
    }
    free(classes);
    return err;
}

static enum fc_err find_fields(const struct fc_shacl_shapes *shapes, const char *class_iri,
                               const struct fc_shacl_shape *shape, struct fc_shacl_field **fields,
                               size_t *count)
{
    struct applying a = {.shapes = shapes,
                         .list = calloc(shapes->count + 1, sizeof *a.list),
                         .listed = calloc(shapes->count + 1, sizeof *a.listed)};
    enum fc_err err = a.list && a.listed ? FC_OK : FC_E_NOMEM;
    *fields = NULL;
    *count = 0;
    if (err == FC_OK && shape)
        add_shape(&a, shape);
    else if (err == FC_OK)
        err = add_class(&a, class_iri);
    if (err == FC_OK)
        err = make_fields(&a, fields, count);
    free((void *)a.list);
    free(a.listed);
    return err;
}

enum fc_err fc_shacl_class_fields(const struct fc_shacl_shapes *shapes, const char *class_iri,
                                  struct fc_shacl_field **fields, size_t *count)
{
    return find_fields(shapes, class_iri, NULL, fields, count);
}

enum fc_err fc_shacl_shape_fields(const struct fc_shacl_shapes *shapes,
                                  const struct fc_shacl_shape *shape,
                                  struct fc_shacl_field **fields, size_t *count)
{
    return find_fields(shapes, NULL, shape, fields, count);
}

const char *const *fc_shacl_target_classes(const struct fc_shacl_shapes *shapes, size_t *count)
{
    *count = shapes->class_count;
    return shapes->classes;
}
