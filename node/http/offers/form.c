/* Describes the offer editor's forms, as JSON. A form belongs to a class, and has a field for each
 * of its properties. Fields come from three sets of SHACL shapes:
 * - `built_in`: fedcat's own shapes for the class;
 * - `of_class`: the shapes in the federation's rules that target the class;
 * - `of_shape`: for a nested form, the shape that the parent field names with sh:node.
 *
 * If several describe a property, `of_shape` wins over `of_class`, and the built-in shapes only
 * fill in what the rules leave open. In a field, `node` is its sh:node, `node_kinds` is a mask of
 * the allowed kinds of value (IRI, blank node or literal), and a `max_count` of 0 forbids the
 * property. */
#include <stdlib.h>

#include "node/http/offers/internal.h"
#include "store/model/description/document.h"

#define LANG_STRING "http://www.w3.org/1999/02/22-rdf-syntax-ns#langString"

struct fields {
    struct fc_shacl_field *items;
    size_t count;
};

static const struct fc_shacl_field *find_field(const struct fields *fields, const char *predicate)
{
    for (size_t i = 0; i < fields->count; i++)
        if (strcmp(fields->items[i].predicate, predicate) == 0)
            return &fields->items[i];
    return nullptr;
}

/* Gets the fields that `shapes` define for a class; there are none if either is NULL. The caller
 * frees `out->items`. */
static enum fc_err class_fields(const struct fc_shacl_shapes *shapes, const char *class_iri,
                                struct fields *out)
{
    *out = (struct fields){nullptr, 0};
    if (!shapes || !class_iri)
        return FC_OK;
    return fc_shacl_class_fields(shapes, class_iri, &out->items, &out->count);
}

static bool has_fields(const struct fc_shacl_shapes *shapes, const char *class_iri)
{
    struct fields fields;
    const bool found = class_fields(shapes, class_iri, &fields) == FC_OK && fields.count > 0;
    free(fields.items);
    return found;
}

/* Returns the first datatype that a node shape allows, or NULL. For sh:or, as in DCAT-AP's "date or
 * date and time", it follows the first alternative. */
static const char *datatype_of(const struct fc_shacl_shape *shape)
{
    enum { OR_LEVELS_FOLLOWED = 3 };
    for (int depth = 0; shape && depth < OR_LEVELS_FOLLOWED; depth++) {
        const struct fc_shacl_shape *next = nullptr;
        for (size_t i = 0; i < shape->constraint_count; i++) {
            const struct fc_shacl_constraint *constraint = &shape->constraints[i];
            if (constraint->component == FC_SHACL_DATATYPE)
                return (const char *)constraint->parameter.text.data;
            if (constraint->component == FC_SHACL_OR && constraint->shape_count > 0)
                next = constraint->shapes[0];
        }
        shape = next;
    }
    return nullptr;
}

/* Returns `field`, which comes from the federation's rules, with its gaps filled in. A missing
 * datatype is first taken from the field's sh:node. Then `built_in`, the built-in field for the
 * same property, supplies whatever does not contradict the rules. `built_in` may be NULL. */
static struct fc_shacl_field merge_fields(struct fc_shacl_field field,
                                          const struct fc_shacl_field *built_in)
{
    if (!field.datatype)
        field.datatype = datatype_of(field.node);
    if (!built_in)
        return field;

    field.recommended |= built_in->recommended;
    field.unique_language |= built_in->unique_language;
    if (field.min_count < built_in->min_count && field.max_count > 0)
        field.min_count = built_in->min_count;

    /* A datatype or class that the rules name is final. Otherwise the built-in field decides. If it
     * is a literal, its datatype is taken, provided that the rules allow literals and name no
     * nested shape. If it is a resource, its class is taken and literals are excluded, unless the
     * rules allow nothing else. */
    if (field.datatype || field.class_iri)
        return field;
    if (built_in->datatype && (field.node_kinds & FC_SHACL_KIND_LITERAL) && !field.node) {
        field.datatype = built_in->datatype;
    } else if (!built_in->datatype && field.node_kinds != FC_SHACL_KIND_LITERAL) {
        field.class_iri = built_in->class_iri;
        field.node_kinds &= ~(unsigned)FC_SHACL_KIND_LITERAL;
    }
    return field;
}

/* Writes "label_property": the first literal property that the rules require of the class, such as
 * a concept's skos:prefLabel. A chosen value is validated as an instance of that class, so the
 * editor must give it this property. */
static void label_property_json(struct fc_json *json, const struct fc_form_source *source,
                                const char *class_iri)
{
    struct fields fields;
    if (class_fields(source->rules.shapes, class_iri, &fields) != FC_OK)
        return;
    for (size_t i = 0; i < fields.count; i++) {
        if (fields.items[i].min_count > 0 && fields.items[i].node_kinds == FC_SHACL_KIND_LITERAL) {
            fc_json_text(json, "label_property", fields.items[i].predicate);
            break;
        }
    }
    free(fields.items);
}

/* Writes "input", the kind of control that the field gets, and that control's settings. The first
 * that fits is used:
 * - "choice" if there are values to choose from;
 * - "literal" for any datatype but rdf:langString;
 * - "node", a nested form, if the value has fields of its own;
 * - "text" for other literals, with "tagged" set if they take a language tag;
 * - "iri" otherwise. */
static void input_json(struct fc_json *json, const struct fc_form_source *source,
                       const struct fc_shacl_field *field)
{
    const bool nested_shape = field->node && field->node->property_count > 0;
    if (fc_form_choices_json(json, &source->rules, field)) {
        fc_json_text(json, "input", "choice");
        label_property_json(json, source, field->class_iri);
    } else if (field->datatype && strcmp(field->datatype, LANG_STRING) != 0) {
        fc_json_text(json, "input", "literal");
        fc_json_text(json, "datatype", field->datatype);
    } else if (nested_shape || has_fields(source->rules.shapes, field->class_iri) ||
               has_fields(source->built_in, field->class_iri)) {
        fc_json_text(json, "input", "node");
        fc_json_bool(json, "needs_id", !(field->node_kinds & FC_SHACL_KIND_BLANK));
        if (nested_shape)
            fc_json_uint(json, "shape", field->node->index);
    } else if (field->datatype ||
               (!field->class_iri && (field->node_kinds & FC_SHACL_KIND_LITERAL))) {
        fc_json_text(json, "input", "text");
        fc_json_bool(json, "tagged",
                     field->datatype || field->unique_language || field->language_in);
    } else {
        fc_json_text(json, "input", "iri");
    }
}

static const char *requirement_level(const struct fc_shacl_field *field)
{
    if (field->min_count > 0)
        return "required";
    return field->recommended ? "recommended" : "optional";
}

/* Writes one field, unless it is forbidden. `built_in_class` is the form's class if only the
 * built-in shapes have the field, which may then get one of the service form's special controls.
 * Otherwise it is NULL. */
static void field_json(struct fc_json *json, const struct fc_form_source *source,
                       const struct fc_shacl_field *field, const char *built_in_class)
{
    if (field->max_count == 0)
        return;
    fc_json_object(json, nullptr);
    fc_json_text(json, "property", field->predicate);
    fc_json_text(json, "name", fc_shacl_text(field->names, source->rules.language));
    fc_json_text(json, "description", fc_shacl_text(field->descriptions, source->rules.language));
    fc_json_text(json, "level", requirement_level(field));
    if (field->max_count != UINT64_MAX)
        fc_json_uint(json, "max", field->max_count);
    if (field->class_iri)
        fc_json_text(json, "class", field->class_iri);
    if (!built_in_class || !fc_service_input_json(json, built_in_class, field->predicate))
        input_json(json, source, field);
    fc_json_end(json);
}

/* Built-in fields come first, in their order, then those that only the rules have. */
static void fields_json(struct fc_json *json, const struct fc_form_source *source,
                        const char *class_iri, const struct fields *built_in,
                        const struct fields *of_class, const struct fields *of_shape)
{
    fc_json_array(json, "fields");
    for (size_t i = 0; i < built_in->count; i++) {
        const struct fc_shacl_field *field = &built_in->items[i];
        const struct fc_shacl_field *from_rules = find_field(of_shape, field->predicate);
        if (!from_rules)
            from_rules = find_field(of_class, field->predicate);
        const struct fc_shacl_field merged = from_rules ? merge_fields(*from_rules, field) : *field;
        field_json(json, source, &merged, from_rules ? nullptr : class_iri);
    }
    for (size_t i = 0; i < of_shape->count; i++) {
        const struct fc_shacl_field *field = &of_shape->items[i];
        if (!find_field(built_in, field->predicate)) {
            const struct fc_shacl_field merged = merge_fields(*field, nullptr);
            field_json(json, source, &merged, nullptr);
        }
    }
    for (size_t i = 0; i < of_class->count; i++) {
        const struct fc_shacl_field *field = &of_class->items[i];
        if (!find_field(built_in, field->predicate) && !find_field(of_shape, field->predicate)) {
            const struct fc_shacl_field merged = merge_fields(*field, nullptr);
            field_json(json, source, &merged, nullptr);
        }
    }
    fc_json_end(json);
}

enum fc_err fc_form_json(struct fc_json *json, const struct fc_form_source *source,
                         const char *class_iri, const struct fc_shacl_shape *shape)
{
    struct fields built_in, of_class = {nullptr, 0}, of_shape = {nullptr, 0};
    enum fc_err err = class_fields(source->built_in, class_iri, &built_in);
    if (err == FC_OK)
        err = class_fields(source->rules.shapes, class_iri, &of_class);
    if (err == FC_OK && shape)
        err = fc_shacl_shape_fields(source->rules.shapes, shape, &of_shape.items, &of_shape.count);
    /* For some classes, any field in the rules replaces the whole built-in form. */
    if (err == FC_OK && built_in.count > 0 && of_class.count + of_shape.count > 0 &&
        fc_built_in_is_replaceable(class_iri))
        built_in.count = 0;

    if (err == FC_OK) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "class", class_iri);
        fc_json_bool(json, "built_in", built_in.count > 0);
        fields_json(json, source, class_iri, &built_in, &of_class, &of_shape);
        fc_json_end(json);
    }
    free(built_in.items);
    free(of_class.items);
    free(of_shape.items);
    return err;
}

/* Sets `*matches` to whether an offer of this class would be an entry of this kind, such as
 * "dataset". fc_document_read derives the kind from a document, so it is called on a minimal one
 * that has just this class. */
static enum fc_err check_kind(const char *class_iri, const char *kind, bool *matches)
{
    struct fc_buf text = {};
    struct fc_document document;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "@id", "urn:example:offer");
    fc_json_text(json, "@type", class_iri);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, &text);
    fc_json_destroy(json);
    *matches = false;
    if (err == FC_OK && fc_document_read(fc_buf_span(&text), &document, nullptr) == FC_OK) {
        *matches = document.kind && strcmp(document.kind, kind) == 0;
        fc_document_finish(&document);
    }
    fc_buf_finish(&text);
    return err;
}

static void class_json(struct fc_json *json, const char *class_iri, const char *kind, bool built_in)
{
    fc_json_object(json, nullptr);
    fc_json_text(json, "kind", kind);
    fc_json_text(json, "class", class_iri);
    fc_json_bool(json, "built_in", built_in);
    fc_json_end(json);
}

/* Whether a class keeps its built-in form although the federation's rules describe it. That is so
 * for the default class of each kind, except for services. Their default class is Gaia-X's, whose
 * built-in form the rules replace, so only schema:Service keeps its form. */
static bool has_built_in_form(const char *class_iri, const char *kind)
{
    const char *built_in_class =
        strcmp(kind, "service") == 0 ? "https://schema.org/Service" : fc_built_in_class(kind);
    return built_in_class && strcmp(built_in_class, class_iri) == 0;
}

enum fc_err fc_form_classes_json(struct fc_json *json, const struct fc_form_source *source,
                                 const char *kind)
{
    size_t count = 0, found = 0;
    const char *const *classes =
        source->rules.shapes ? fc_shacl_target_classes(source->rules.shapes, &count) : nullptr;
    for (size_t i = 0; i < count; i++) {
        bool matches = false;
        enum fc_err err = check_kind(classes[i], kind, &matches);
        if (err != FC_OK)
            return err;
        /* The editor offers no form for a whole catalogue. */
        if (matches && strcmp(classes[i], "http://www.w3.org/ns/dcat#Catalog") != 0) {
            class_json(json, classes[i], kind, has_built_in_form(classes[i], kind));
            found++;
        }
    }
    if (found == 0 && fc_built_in_class(kind))
        class_json(json, fc_built_in_class(kind), kind, true);
    return FC_OK;
}
