/* A violation has three English texts: the problem ("dct:title is missing", put_problem), what is
 * expected ("at least one value", phrases.c), and the fix ("Add dct:title.", put_fix). The table
 * `wordings` has the fixed words for each kind of constraint, or "component". Words that end in a
 * space are completed with the constraint's parameter or the kind of value. */
#include "store/rdf/shacl/report/violation.h"

#include "store/rdf/graph/names.h"
#include "store/rdf/shacl/report/phrases.h"
#include "store/util/append.h"
#include "store/util/text.h"

enum {
    VALUE_BYTES = 1000,  /* longer values and messages are truncated */
    ALLOWED_LISTED = 50, /* the most items in a violation's `allowed` */
    DETAILS_NAMED = 3,   /* the most nested reasons that are given for one problem */
    DETAIL_LEVELS = 3,   /* how deeply those reasons may nest */
};

/* `value_problem` completes a sentence such as 'dct:title has the value "x", which ...'. It is NULL
 * for problems that put_property_problem describes. In `fix`, % stands for the property. */
static const struct {
    const char *code, *value_problem, *fix;
} wordings[] = {
    [FC_SHACL_MIN_COUNT] = {"min_count", nullptr, "Add %"},
    [FC_SHACL_MAX_COUNT] = {"max_count", nullptr, "Remove the extra values of %"},
    [FC_SHACL_NODE_KIND] = {"node_kind", "is ", "Write % as "},
    [FC_SHACL_DATATYPE] = {"datatype", "is ", "Write % as "},
    [FC_SHACL_CLASS] = {"class", "is not described as ",
                        "Make % refer to a resource that is described with the type "},
    [FC_SHACL_MIN_EXCLUSIVE] = {"min_exclusive", "is not above ", "Correct the value of %"},
    [FC_SHACL_MIN_INCLUSIVE] = {"min_inclusive", "is not at least ", "Correct the value of %"},
    [FC_SHACL_MAX_EXCLUSIVE] = {"max_exclusive", "is not below ", "Correct the value of %"},
    [FC_SHACL_MAX_INCLUSIVE] = {"max_inclusive", "is not at most ", "Correct the value of %"},
    [FC_SHACL_MIN_LENGTH] = {"min_length", "is too short", "Make % longer"},
    [FC_SHACL_MAX_LENGTH] = {"max_length", "is too long", "Shorten %"},
    [FC_SHACL_PATTERN] = {"pattern", "does not have the required form",
                          "Write % so that it matches the pattern"},
    [FC_SHACL_LANGUAGE_IN] = {"language_in", "is not tagged with an allowed language",
                              "Give % one of the allowed language tags"},
    [FC_SHACL_UNIQUE_LANG] = {"unique_lang", nullptr, "Keep one value of % for each language"},
    [FC_SHACL_IN] = {"in", "is not among the allowed values",
                     "Choose one of the allowed values for %"},
    [FC_SHACL_HAS_VALUE] = {"has_value", nullptr, "Give % the value "},
    [FC_SHACL_EQUALS] = {"equals", nullptr, "Give % the same values as "},
    [FC_SHACL_DISJOINT] = {"disjoint", "is also a value of ", "Remove the value from % or from "},
    [FC_SHACL_LESS_THAN] = {"less_than", "is not less or earlier than ", "Correct % or "},
    [FC_SHACL_LESS_THAN_OR_EQUALS] = {"less_than_or_equals", "is greater or later than ",
                                      "Correct % or "},
    [FC_SHACL_CLOSED] = {"closed", nullptr,
                         "Check the property's spelling and prefix, or remove it"},
    [FC_SHACL_NOT] = {"not", "is ruled out", "Change or remove what is ruled out in %"},
    [FC_SHACL_AND] = {"and", "does not meet all requirements", "Make % meet all requirements"},
    [FC_SHACL_OR] = {"or", "fits none of the alternatives",
                     "Make % fit one of the allowed alternatives"},
    [FC_SHACL_XONE] = {"xone", "fits none of the alternatives",
                       "Make % fit exactly one of the alternatives"},
    [FC_SHACL_NODE] = {"node", "is not valid here",
                       "Correct or complete the description of what % refers to"},
    [FC_SHACL_QUALIFIED_MIN_COUNT] = {"qualified_min_count", nullptr,
                                      "Add a value of this kind to %"},
    [FC_SHACL_QUALIFIED_MAX_COUNT] = {"qualified_max_count", nullptr,
                                      "Remove the extra values of this kind from %"},
};

/* `set` is a bit mask of components, made with the macros below. */
static bool is_one_of(enum fc_shacl_component component, uint32_t set)
{
    return (set >> component) & 1;
}

/* Sets of components. PROPERTY_PAIRS compare a property with another one. Those in TERM_PARAMETER
 * have a parameter that names the one allowed class, datatype, kind or value. */
#define BIT(name) (UINT32_C(1) << FC_SHACL_##name)
#define BOUNDS (BIT(MIN_EXCLUSIVE) | BIT(MIN_INCLUSIVE) | BIT(MAX_EXCLUSIVE) | BIT(MAX_INCLUSIVE))
#define PROPERTY_PAIRS (BIT(EQUALS) | BIT(DISJOINT) | BIT(LESS_THAN) | BIT(LESS_THAN_OR_EQUALS))
#define QUALIFIED      (BIT(QUALIFIED_MIN_COUNT) | BIT(QUALIFIED_MAX_COUNT))
#define COUNTS         (BIT(MIN_COUNT) | BIT(MAX_COUNT) | QUALIFIED)
#define TERM_PARAMETER (BIT(CLASS) | BIT(DATATYPE) | BIT(NODE_KIND) | BIT(HAS_VALUE))

static bool is_single_constraint(const struct fc_shacl_shape *shape)
{
    return !shape->path && shape->property_count == 0 && shape->constraint_count == 1;
}

/* Returns the constraint that the texts should describe, which is usually `constraint` itself. The
 * exception is an sh:node whose shape has just one constraint, which tests the value itself. That
 * inner constraint is returned, because "is too long" says more than "is not valid here". */
static const struct fc_shacl_constraint *unwrap_node_constraint(
    const struct fc_shacl_constraint *constraint)
{
    if (constraint->component != FC_SHACL_NODE || constraint->shape_count != 1)
        return constraint;
    const struct fc_shacl_shape *shape = constraint->shapes[0];
    if (!is_single_constraint(shape))
        return constraint;
    const enum fc_shacl_component inner = shape->constraints[0].component;
    if (!wordings[inner].value_problem || is_one_of(inner, PROPERTY_PAIRS))
        return constraint;
    return &shape->constraints[0];
}

/* Whether the constraint is an sh:or or sh:xone in which each alternative is a single constraint of
 * a component in `set`. */
static bool is_choice_of(const struct fc_shacl_constraint *constraint, uint32_t set)
{
    if (!is_one_of(constraint->component, BIT(OR) | BIT(XONE)))
        return false;
    for (size_t i = 0; i < constraint->shape_count; i++) {
        const struct fc_shacl_shape *shape = constraint->shapes[i];
        if (!is_single_constraint(shape) || !is_one_of(shape->constraints[0].component, set))
            return false;
    }
    return constraint->shape_count > 0;
}

/* Whether `constraint`, an sh:datatype or a choice of them, allows this datatype. */
static bool wants_datatype(const struct fc_shacl_constraint *constraint, struct fc_span datatype)
{
    if (constraint->component == FC_SHACL_DATATYPE)
        return fc_span_eq(constraint->parameter.text, datatype);
    for (size_t i = 0; i < constraint->shape_count; i++)
        if (fc_span_eq(constraint->shapes[i]->constraints[0].parameter.text, datatype))
            return true;
    return false;
}

static void put_property(struct fc_violation_phrase *phrase, const struct fc_shacl_path *path)
{
    if (path)
        fc_phrase_path(phrase, path);
    else
        fc_phrase_add(phrase, "the resource");
}

static void put_value_count(struct fc_violation_phrase *phrase, uint64_t found)
{
    fc_phrase_add(phrase, " has ");
    if (found == 0)
        fc_phrase_add(phrase, "no");
    else
        fc_phrase_number(phrase, found);
    fc_phrase_add(phrase, found > 1 ? " values" : " value");
}

/* A problem that concerns the property's values as a whole. */
static void put_property_problem(struct fc_violation_phrase *phrase,
                                 const struct fc_shacl_result *result)
{
    const enum fc_shacl_component component = result->constraint->component;
    put_property(phrase, result->path);
    if (component == FC_SHACL_MIN_COUNT && result->found == 0) {
        fc_phrase_add(phrase, " is missing");
    } else if (is_one_of(component, COUNTS)) {
        put_value_count(phrase, result->found);
        fc_phrase_add(phrase, is_one_of(component, QUALIFIED) ? " of the kind in question" : "");
    } else if (component == FC_SHACL_UNIQUE_LANG) {
        fc_phrase_add(phrase, " has several values in the language \"");
        fc_phrase_plain(phrase, result->language, VALUE_BYTES);
        fc_phrase_add(phrase, "\"");
    } else if (component == FC_SHACL_HAS_VALUE) {
        fc_phrase_add(phrase, result->path ? " lacks the value " : " is not ");
        fc_phrase_term(phrase, &result->constraint->parameter);
    } else if (component == FC_SHACL_EQUALS) {
        fc_phrase_add(phrase, " and ");
        fc_phrase_term(phrase, &result->constraint->parameter);
        fc_phrase_add(phrase, " differ: only one of them has ");
        fc_phrase_term(phrase, &result->value);
    } else {
        fc_phrase_add(phrase, " is not a property that is allowed here");
    }
}

static void put_problem(struct fc_violation_phrase *phrase, const struct fc_shacl_result *result,
                        unsigned level);

/* Appends, in brackets, the result's details: the reasons why its value fails a nested shape. */
static void put_details(struct fc_violation_phrase *phrase, const struct fc_shacl_result *result,
                        unsigned level)
{
    for (size_t i = 0; i < result->detail_count && i < DETAILS_NAMED; i++) {
        fc_phrase_add(phrase, i == 0 ? " (" : "; ");
        put_problem(phrase, &result->details[i], level + 1);
    }
    if (result->detail_count > DETAILS_NAMED) {
        fc_phrase_add(phrase, "; and ");
        fc_phrase_number(phrase, result->detail_count - DETAILS_NAMED);
        fc_phrase_add(phrase, " more");
    }
    fc_phrase_add(phrase, result->detail_count > 0 ? ")" : "");
}

/* Appends what is wrong with one value: the words after "which". The most specific case that
 * applies is used:
 * - for sh:xone, an unknown number of alternatives fit, or several;
 * - the datatype is right but the text is not: "is not valid as a date (xsd:date)";
 * - the datatype is wrong: "has the datatype xsd:integer";
 * - it is the wrong kind of value altogether: "is plain text";
 * - it has none of several allowed classes;
 * - otherwise the words from the table, with the parameter or the nested reasons. */
static void put_value_problem(struct fc_violation_phrase *phrase,
                              const struct fc_shacl_result *result, unsigned level)
{
    const struct fc_shacl_constraint *constraint = unwrap_node_constraint(result->constraint);
    const enum fc_shacl_component component = constraint->component;
    const struct fc_rdf_term *value = &result->value;
    const bool needs_datatype =
        component == FC_SHACL_DATATYPE || is_choice_of(constraint, BIT(DATATYPE));
    const bool needs_class = component == FC_SHACL_CLASS || is_choice_of(constraint, BIT(CLASS));

    /* For sh:xone, the wording depends on how many alternatives matched, which a result has in
     * `found`. If the sh:xone was unwrapped from an sh:node, its result is the first detail of
     * `result`. `inner` is then NULL if the validator kept no details. */
    const struct fc_shacl_result *inner =
        constraint == result->constraint ? result : result->details;

    if (component == FC_SHACL_XONE && !inner) {
        fc_phrase_add(phrase, "does not fit exactly one of the alternatives");
    } else if (component == FC_SHACL_XONE && inner->found > 1) {
        fc_phrase_add(phrase, "fits more than one of the alternatives");
    } else if (needs_datatype && value->datatype.len > 0 &&
               wants_datatype(constraint, value->datatype)) {
        fc_phrase_add(phrase, "is not valid as ");
        fc_phrase_kind(phrase, value);
    } else if (needs_datatype && value->datatype.len > 0) {
        const struct fc_rdf_term datatype = {.kind = FC_RDF_IRI, .text = value->datatype};
        fc_phrase_add(phrase, "has the datatype ");
        fc_phrase_term(phrase, &datatype);
    } else if (needs_datatype || component == FC_SHACL_NODE_KIND ||
               (needs_class && value->kind == FC_RDF_LITERAL)) {
        if (value->kind == FC_RDF_BLANK) {
            fc_phrase_add(phrase, "is a node without an IRI");
        } else {
            fc_phrase_add(phrase, "is ");
            fc_phrase_kind(phrase, value);
        }
    } else if (needs_class && component != FC_SHACL_CLASS) {
        fc_phrase_add(phrase, "is not described with one of the allowed classes");
    } else {
        fc_phrase_add(phrase, wordings[component].value_problem);
        if (is_one_of(component, BIT(CLASS) | BOUNDS | PROPERTY_PAIRS))
            fc_phrase_term(phrase, &constraint->parameter);
        if (is_one_of(component, BIT(NODE) | BIT(AND)) && level + 1 < DETAIL_LEVELS)
            put_details(phrase, result, level);
    }
}

/* Appends the sentence that states the problem. `level` is 0 for a result, 1 for its details, and
 * so on. */
static void put_problem(struct fc_violation_phrase *phrase, const struct fc_shacl_result *result,
                        unsigned level)
{
    if (!wordings[result->constraint->component].value_problem) {
        put_property_problem(phrase, result);
        return;
    }
    if (result->path) {
        fc_phrase_path(phrase, result->path);
        fc_phrase_add(phrase, result->value.kind == FC_RDF_BLANK ? " has " : " has the value ");
        fc_phrase_term(phrase, &result->value);
        fc_phrase_add(phrase, ", which ");
    } else if (result->value.kind == FC_RDF_LITERAL) {
        fc_phrase_term(phrase, &result->value);
        fc_phrase_add(phrase, " ");
    } else {
        fc_phrase_add(phrase, "the resource ");
    }
    put_value_problem(phrase, result, level);
}

static void put_template(struct fc_violation_phrase *phrase, const char *text,
                         const struct fc_shacl_path *path)
{
    const char *placeholder = strchr(text, '%');
    if (placeholder) {
        fc_buf_append(&phrase->text, text, (size_t)(placeholder - text));
        put_property(phrase, path);
    }
    fc_phrase_add(phrase, placeholder ? placeholder + 1 : text);
}

static void put_typed_example(struct fc_violation_phrase *phrase,
                              const struct fc_rdf_term *datatype)
{
    const char *example = fc_phrase_datatype_example(datatype->text);
    if (!example)
        return;
    fc_phrase_add(phrase, ", such as \"");
    fc_phrase_add(phrase, example);
    fc_phrase_add(phrase, "\"^^");
    fc_phrase_term(phrase, datatype);
}

/* Appends the sentence that says how to correct the data. It starts with the `fix` from `wordings`.
 * For some components, that is completed with what the constraint requires, as in "Write dct:issued
 * as a date (xsd:date)". */
static void put_fix(struct fc_violation_phrase *phrase, const struct fc_shacl_result *result)
{
    const struct fc_shacl_constraint *constraint = unwrap_node_constraint(result->constraint);
    /* Of several allowed datatypes, suggest the first. */
    if (is_choice_of(constraint, BIT(DATATYPE)))
        constraint = &constraint->shapes[0]->constraints[0];
    const enum fc_shacl_component component = constraint->component;
    /* A result without a path is about the resource itself, and the table's wording for these
     * components only suits a property. */
    if (!result->path && is_one_of(component, BIT(CLASS) | BIT(NODE) | BIT(HAS_VALUE))) {
        fc_phrase_add(phrase, "Correct or complete the description of the resource.");
        return;
    }

    put_template(phrase, wordings[component].fix, result->path);
    if (component == FC_SHACL_MIN_COUNT)
        fc_phrase_values(phrase, ": ", result->shape);
    else if (is_one_of(component, BIT(NODE_KIND) | BIT(DATATYPE)))
        fc_phrase_constraint(phrase, constraint);
    else if (is_one_of(component, BIT(CLASS) | BIT(HAS_VALUE) | PROPERTY_PAIRS))
        fc_phrase_term(phrase, &constraint->parameter);
    if (component == FC_SHACL_DATATYPE)
        put_typed_example(phrase, &constraint->parameter);
    fc_phrase_add(phrase, ".");
}

/* Builds each string of a violation in `phrase`, and then saves it in the arena. */
struct writer {
    struct fc_violation_phrase phrase;
    struct fc_arena *arena;
    enum fc_err err; /* the first failure */
};

/* Copies the phrase into the arena and clears it. On failure, records the error and returns
 * NULL. */
static const char *save_phrase(struct writer *writer)
{
    struct fc_buf *text = &writer->phrase.text;
    char *copy = text->failed ? nullptr : fc_arena_copy(writer->arena, fc_buf_span(text));
    if (!copy && writer->err == FC_OK)
        writer->err = text->failed ? FC_E_NOMEM : fc_arena_error(writer->arena);
    fc_buf_clear(text);
    return copy;
}

static const char *save_line(struct writer *writer, const char *text)
{
    if (!text)
        return nullptr;
    fc_phrase_plain(&writer->phrase, fc_span_str(text), VALUE_BYTES);
    return save_phrase(writer);
}

/* Returns NULL for a blank or absent term. An IRI is never truncated, because it identifies a
 * node. */
static const char *save_term_text(struct writer *writer, const struct fc_rdf_term *term)
{
    if (term->kind != FC_RDF_IRI && term->kind != FC_RDF_LITERAL)
        return nullptr;
    const size_t len =
        term->kind == FC_RDF_IRI ? term->text.len : fc_utf8_fit(term->text, VALUE_BYTES);
    fc_buf_append(&writer->phrase.text, term->text.data, len);
    fc_phrase_add(&writer->phrase, len < term->text.len ? "…" : "");
    return save_phrase(writer);
}

static const char *save_short_name(struct writer *writer, const struct fc_rdf_term *term)
{
    if (term->kind == FC_RDF_IRI &&
        fc_short_names_put(&writer->phrase.text, writer->phrase.names, term->text))
        return save_phrase(writer);
    return term->kind == FC_RDF_BLANK ? "[]" : save_term_text(writer, term);
}

/* Fills `out->allowed` with the parameter of each alternative, with the constraint's single
 * parameter, or with the members of its list. */
static void list_allowed(struct writer *writer, const struct fc_shacl_constraint *constraint,
                         struct fc_violation *out)
{
    const bool choice = is_choice_of(constraint, TERM_PARAMETER);
    const bool single = is_one_of(constraint->component, TERM_PARAMETER | PROPERTY_PAIRS);
    size_t count = constraint->value_count;
    if (choice)
        count = constraint->shape_count;
    else if (single)
        count = 1;
    if (count == 0)
        return;

    const size_t listed = count < ALLOWED_LISTED ? count : ALLOWED_LISTED;
    const char **names = fc_arena_alloc(writer->arena, listed * sizeof *names);
    if (!names) {
        writer->err = fc_arena_error(writer->arena);
        return;
    }
    for (size_t i = 0; i < listed; i++) {
        const struct fc_rdf_term *term;
        if (choice)
            term = &constraint->shapes[i]->constraints[0].parameter;
        else if (single)
            term = &constraint->parameter;
        else
            term = &constraint->values[i];
        names[i] = save_short_name(writer, term);
    }
    out->allowed = names;
    out->allowed_count = listed;
    out->allowed_more = count - listed;
}

/* Fills in the members that depend on the shapes. */
static void describe_rule(struct writer *writer, const struct fc_shacl_result *result,
                          struct fc_violation *out)
{
    const struct fc_shacl_constraint *constraint = result->constraint;
    out->code = wordings[constraint->component].code;
    out->severity = result->shape->severity;
    out->shape = save_term_text(writer, &result->shape->node);
    out->label = save_line(writer, fc_shacl_text(result->shape->names, nullptr));
    out->message = save_line(writer, fc_shacl_text(result->shape->messages, nullptr));

    if (result->path) {
        if (result->path->kind == FC_SHACL_PATH_PREDICATE)
            fc_buf_put(&writer->phrase.text, result->path->predicate.text);
        else
            fc_shacl_path_put(&writer->phrase.text, result->path);
        out->path = save_phrase(writer);
        fc_phrase_path(&writer->phrase, result->path);
        out->property = save_phrase(writer);
    }

    if (is_one_of(constraint->component, COUNTS | BIT(MIN_LENGTH) | BIT(MAX_LENGTH))) {
        fc_phrase_number(&writer->phrase, constraint->number);
        out->limit = save_phrase(writer);
    } else if (is_one_of(constraint->component, BOUNDS | BIT(PATTERN))) {
        out->limit = save_term_text(writer, &constraint->parameter);
    }

    list_allowed(writer, unwrap_node_constraint(constraint), out);
    fc_phrase_constraint(&writer->phrase, constraint);
    out->expected = save_phrase(writer);
    put_fix(&writer->phrase, result);
    out->fix = save_phrase(writer);
}

enum fc_err fc_violation_describe(const struct fc_shacl_result *result, const struct fc_rdf *data,
                                  const struct fc_short_names *names, struct fc_arena *arena,
                                  struct fc_violation *out)
{
    struct writer writer = {.phrase.names = names, .arena = arena};
    const struct fc_rdf_term language = {.kind = FC_RDF_LITERAL, .text = result->language};
    const fc_rdf_id type = result->focus_id == FC_RDF_NONE
                               ? FC_RDF_NONE
                               : fc_rdf_object(data, result->focus_id, FC_RDF_TYPE);
    *out = (struct fc_violation){.found = result->found};
    describe_rule(&writer, result, out);

    out->focus = save_term_text(&writer, &result->focus);
    if (type != FC_RDF_NONE && fc_rdf_kind(data, type) == FC_RDF_IRI) {
        const struct fc_rdf_term term = fc_rdf_term(data, type);
        out->focus_class = save_short_name(&writer, &term);
    }
    out->value = save_term_text(&writer, result->language.len > 0 ? &language : &result->value);
    put_problem(&writer.phrase, result, 0);
    out->problem = save_phrase(&writer);
    fc_buf_finish(&writer.phrase.text);
    return writer.err;
}

const char *fc_violation_severity_name(enum fc_shacl_severity severity)
{
    if (severity == FC_SHACL_VIOLATION)
        return "violation";
    return severity == FC_SHACL_WARNING ? "warning" : "info";
}

void fc_violation_write_members(struct fc_json *json, const struct fc_violation *violation)
{
    fc_json_text(json, "severity", fc_violation_severity_name(violation->severity));
    fc_json_text(json, "code", violation->code);
    fc_json_text(json, "focus", violation->focus);
    fc_json_text(json, "focus_class", violation->focus_class);
    fc_json_text(json, "path", violation->path);
    fc_json_text(json, "property", violation->property);
    fc_json_text(json, "label", violation->label);
    fc_json_text(json, "value", violation->value);
    fc_json_text(json, "limit", violation->limit);
    fc_json_uint(json, "found", violation->found);
    fc_json_array(json, "allowed");
    for (size_t i = 0; i < violation->allowed_count; i++)
        fc_json_text(json, nullptr, violation->allowed[i]);
    fc_json_end(json);
    fc_json_uint(json, "allowed_more", violation->allowed_more);
    fc_json_text(json, "shape", violation->shape);
    fc_json_text(json, "message", violation->message);
    fc_json_text(json, "problem", violation->problem);
    fc_json_text(json, "expected", violation->expected);
    fc_json_text(json, "fix", violation->fix);
}

void fc_violation_json(struct fc_json *json, const char *key, const struct fc_violation *violation)
{
    fc_json_object(json, key);
    fc_violation_write_members(json, violation);
    fc_json_end(json);
}
