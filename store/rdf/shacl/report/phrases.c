/* Most of this file turns a constraint into a noun phrase for the values that it allows, using the
 * table `forms` near the end. For example, an sh:or of two datatypes becomes "a date (xsd:date) or
 * a year (xsd:gYear)". Constraints refer to shapes and shapes have constraints, so put_constraint
 * and put_shape call each other; `level` is the depth of that recursion. */
#include "store/rdf/shacl/report/phrases.h"

#include "store/rdf/graph/names.h"
#include "store/rdf/graph/parse_error.h"
#include "store/util/append.h"
#include "store/util/text.h"

/* Limits on how much is shown. */
enum {
    LITERAL_BYTES_MAX = 80,
    IRI_BYTES_MAX = 200,
    LISTED_MEMBERS_MAX = 12, /* members of a list that are named */
    NAMED_PROPERTIES_MAX = 6,
    LEVELS_MAX = 3,      /* of shapes within shapes that are described */
    PHRASE_BYTES = 1000, /* beyond this, no further shape is described */
};

static const struct datatype {
    const char *iri, *words, *example;
} datatypes[] = {
    {FC_XSD "string", "plain text without a language tag", nullptr},
    {FC_RDF_NS "langString", "text with a language tag", nullptr},
    {FC_XSD "date", "a date", "2026-03-31"},
    {FC_XSD "dateTime", "a date and time", "2026-03-31T10:00:00Z"},
    {FC_XSD "dateTimeStamp", "a date and time with a time zone", "2026-03-31T10:00:00Z"},
    {FC_XSD "time", "a time of day", "10:00:00"},
    {FC_XSD "gYear", "a year", "2026"},
    {FC_XSD "gYearMonth", "a year and month", "2026-03"},
    {FC_XSD "duration", "a duration", "P1D"},
    {FC_XSD "boolean", "true or false", "true"},
    {FC_XSD "integer", "a whole number", "12"},
    {FC_XSD "int", "a whole number", "12"},
    {FC_XSD "long", "a whole number", "12"},
    {FC_XSD "nonNegativeInteger", "a whole number from 0", "12"},
    {FC_XSD "positiveInteger", "a whole number from 1", "12"},
    {FC_XSD "decimal", "a decimal number", "12.5"},
    {FC_XSD "double", "a number", "12.5"},
    {FC_XSD "float", "a number", "12.5"},
    {FC_XSD "hexBinary", "pairs of hexadecimal digits", "9f86d081"},
    {FC_XSD "anyURI", "a URI written as a literal", "https://example.org/"},
};

static const struct {
    const char *iri, *words;
} node_kinds[] = {
    {FC_SHACL_NS "IRI", "an IRI (a link)"},
    {FC_SHACL_NS "Literal", "a literal (text, a number or a date)"},
    {FC_SHACL_NS "BlankNode", "a nested description without an IRI"},
    {FC_SHACL_NS "BlankNodeOrIRI", "an IRI (a link) or a nested description"},
    {FC_SHACL_NS "BlankNodeOrLiteral", "a literal or a nested description without an IRI"},
    {FC_SHACL_NS "IRIOrLiteral", "an IRI (a link) or a literal"},
};

static const struct datatype *find_datatype(struct fc_span iri)
{
    for (size_t i = 0; i < sizeof datatypes / sizeof datatypes[0]; i++)
        if (fc_span_eq(iri, fc_span_str(datatypes[i].iri)))
            return &datatypes[i];
    return nullptr;
}

const char *fc_phrase_datatype_example(struct fc_span datatype)
{
    const struct datatype *known = find_datatype(datatype);
    return known ? known->example : nullptr;
}

void fc_phrase_add(struct fc_violation_phrase *phrase, const char *text)
{
    fc_buf_text(&phrase->text, text);
}

void fc_phrase_number(struct fc_violation_phrase *phrase, uint64_t number)
{
    fc_buf_format(&phrase->text, "%llu", (unsigned long long)number);
}

void fc_phrase_plain(struct fc_violation_phrase *phrase, struct fc_span text, size_t bytes_max)
{
    const size_t len = fc_utf8_fit(text, bytes_max);
    size_t start = 0;
    for (size_t i = 0; i < len; i++) {
        /* U+0080 to U+009F */
        const bool is_c1_control = text.data[i] == 0xc2 && i + 1 < len && text.data[i + 1] < 0xa0;
        if (text.data[i] >= ' ' && text.data[i] != 0x7f && !is_c1_control)
            continue;
        fc_buf_append(&phrase->text, text.data + start, i - start);
        fc_phrase_add(phrase, " ");
        if (is_c1_control)
            i++;
        start = i + 1;
    }
    if (start < len)
        fc_buf_append(&phrase->text, text.data + start, len - start);
    if (len < text.len)
        fc_phrase_add(phrase, "…");
}

static void put_iri(struct fc_violation_phrase *phrase, struct fc_span iri)
{
    if (iri.len <= IRI_BYTES_MAX && fc_short_names_put(&phrase->text, phrase->names, iri))
        return;
    fc_phrase_add(phrase, "<");
    fc_phrase_plain(phrase, iri, IRI_BYTES_MAX);
    fc_phrase_add(phrase, ">");
}

/* Whether a literal can be shown without quotes. The numeric datatypes are those whose example
 * above begins with "12". */
static bool is_number(const struct fc_rdf_term *term)
{
    const char *example = fc_phrase_datatype_example(term->datatype);
    return example && strncmp(example, "12", 2) == 0 && term->text.len > 0 &&
           strspn((const char *)term->text.data, "+-.0123456789") == term->text.len;
}

void fc_phrase_term(struct fc_violation_phrase *phrase, const struct fc_rdf_term *term)
{
    if (term->kind == FC_RDF_IRI) {
        put_iri(phrase, term->text);
    } else if (term->kind == FC_RDF_BLANK) {
        fc_phrase_add(phrase, "a nested description");
    } else {
        const char *quote = is_number(term) ? "" : "\"";
        fc_phrase_add(phrase, quote);
        fc_phrase_plain(phrase, term->text, LITERAL_BYTES_MAX);
        fc_phrase_add(phrase, quote);
        if (term->language.len > 0) {
            fc_phrase_add(phrase, "@");
            fc_phrase_plain(phrase, term->language, LITERAL_BYTES_MAX);
        }
    }
}

static void put_path_part(struct fc_violation_phrase *phrase, const struct fc_shacl_path *part)
{
    const bool brackets = part->kind != FC_SHACL_PATH_PREDICATE;
    fc_phrase_add(phrase, brackets ? "(" : "");
    fc_phrase_path(phrase, part);
    fc_phrase_add(phrase, brackets ? ")" : "");
}

void fc_phrase_path(struct fc_violation_phrase *phrase, const struct fc_shacl_path *path)
{
    static const struct {
        const char *before, *between, *after;
    } syntax[] = {
        [FC_SHACL_PATH_PREDICATE] = {"", "", ""},       [FC_SHACL_PATH_SEQUENCE] = {"", "/", ""},
        [FC_SHACL_PATH_ALTERNATIVE] = {"", " or ", ""}, [FC_SHACL_PATH_INVERSE] = {"^", "", ""},
        [FC_SHACL_PATH_ZERO_OR_MORE] = {"", "", "*"},   [FC_SHACL_PATH_ONE_OR_MORE] = {"", "", "+"},
        [FC_SHACL_PATH_ZERO_OR_ONE] = {"", "", "?"},
    };
    if (path->kind == FC_SHACL_PATH_PREDICATE) {
        put_iri(phrase, path->predicate.text);
        return;
    }
    fc_phrase_add(phrase, syntax[path->kind].before);
    for (size_t i = 0; i < path->part_count; i++) {
        fc_phrase_add(phrase, i > 0 ? syntax[path->kind].between : "");
        if (phrase->text.len > PHRASE_BYTES) {
            fc_phrase_add(phrase, "…");
            break;
        }
        put_path_part(phrase, &path->parts[i]);
    }
    fc_phrase_add(phrase, syntax[path->kind].after);
}

static void put_others(struct fc_violation_phrase *phrase, const char *conjunction, size_t count)
{
    fc_phrase_add(phrase, conjunction);
    fc_phrase_number(phrase, count);
    fc_phrase_add(phrase, count == 1 ? " other" : " others");
}

/* Appends "a, b or c". A long list ends with, for example, "or 12 others". */
static void put_term_list(struct fc_violation_phrase *phrase, const struct fc_rdf_term *terms,
                          size_t count)
{
    for (size_t i = 0; i < count && i < LISTED_MEMBERS_MAX; i++) {
        if (i > 0)
            fc_phrase_add(phrase, i + 1 == count ? " or " : ", ");
        fc_phrase_term(phrase, &terms[i]);
    }
    if (count > LISTED_MEMBERS_MAX)
        put_others(phrase, " or ", count - LISTED_MEMBERS_MAX);
}

static void put_datatype(struct fc_violation_phrase *phrase, struct fc_span iri)
{
    const struct datatype *known = find_datatype(iri);
    fc_phrase_add(phrase, known ? known->words : "a literal of the datatype");
    fc_phrase_add(phrase, known ? " (" : " ");
    put_iri(phrase, iri);
    fc_phrase_add(phrase, known ? ")" : "");
}

void fc_phrase_kind(struct fc_violation_phrase *phrase, const struct fc_rdf_term *term)
{
    if (term->kind != FC_RDF_LITERAL)
        fc_phrase_add(phrase, term->kind == FC_RDF_IRI ? "an IRI" : "a node without an IRI");
    else if (term->datatype.len == 0)
        fc_phrase_add(phrase, term->language.len > 0 ? "text with a language tag" : "plain text");
    else
        put_datatype(phrase, term->datatype);
}

static void put_constraint(struct fc_violation_phrase *phrase,
                           const struct fc_shacl_constraint *constraint, unsigned level);

static bool has_component(const struct fc_shacl_shape *shape, enum fc_shacl_component component)
{
    for (size_t i = 0; i < shape->constraint_count; i++)
        if (shape->constraints[i].component == component)
            return true;
    return false;
}

/* Whether a property shape requires its property to have at least one value. */
static bool is_required(const struct fc_shacl_shape *shape)
{
    for (size_t i = 0; i < shape->constraint_count; i++) {
        const struct fc_shacl_constraint *constraint = &shape->constraints[i];
        if (constraint->component == FC_SHACL_MIN_COUNT && constraint->number > 0)
            return true;
    }
    return has_component(shape, FC_SHACL_HAS_VALUE);
}

/* Whether a constraint of the kind `component` belongs in the description of a single value of
 * `shape`. Three groups are left out:
 * - sh:nodeKind, if the shape has sh:datatype or sh:languageIn, which already imply a literal;
 * - sh:nodeKind and sh:datatype, if the shape has the more specific sh:in, sh:hasValue or sh:class;
 * - constraints that do not describe the value itself, such as the number of values. */
static bool describes_value(const struct fc_shacl_shape *shape, enum fc_shacl_component component)
{
    if (component == FC_SHACL_NODE_KIND &&
        (has_component(shape, FC_SHACL_LANGUAGE_IN) || has_component(shape, FC_SHACL_DATATYPE)))
        return false;
    if (component == FC_SHACL_NODE_KIND || component == FC_SHACL_DATATYPE)
        return !has_component(shape, FC_SHACL_IN) && !has_component(shape, FC_SHACL_HAS_VALUE) &&
               !has_component(shape, FC_SHACL_CLASS);
    return component != FC_SHACL_MIN_COUNT && component != FC_SHACL_MAX_COUNT &&
           component != FC_SHACL_UNIQUE_LANG && component != FC_SHACL_CLOSED &&
           component != FC_SHACL_QUALIFIED_MAX_COUNT;
}

/* As fc_phrase_values, within `level` enclosing shapes. Returns whether it appended anything. */
static bool put_value_requirements(struct fc_violation_phrase *phrase, const char *lead,
                                   const struct fc_shacl_shape *shape, unsigned level)
{
    bool appended = false;
    for (size_t i = 0; i < shape->constraint_count && i < LISTED_MEMBERS_MAX; i++) {
        const struct fc_shacl_constraint *constraint = &shape->constraints[i];
        /* That text with a language tag must not be empty goes without saying. */
        const bool obvious = constraint->component == FC_SHACL_MIN_LENGTH &&
                             constraint->number <= 1 && has_component(shape, FC_SHACL_LANGUAGE_IN);
        if (obvious || !describes_value(shape, constraint->component))
            continue;
        const char *connective = constraint->component == FC_SHACL_OR ? " that is " : ", and ";
        fc_phrase_add(phrase, appended ? connective : lead);
        put_constraint(phrase, &shape->constraints[i], level);
        appended = true;
    }
    return appended;
}

/* Appends the path of a property shape, and then in brackets what its values must be. */
static void put_property(struct fc_violation_phrase *phrase, const struct fc_shacl_shape *shape,
                         unsigned level)
{
    fc_phrase_path(phrase, shape->path);
    if (put_value_requirements(phrase, " (", shape, level + 1))
        fc_phrase_add(phrase, ")");
}

/* Appends "a resource with" and the properties that `shape` requires. If it requires none, lists
 * all the properties that it constrains. */
static void put_properties(struct fc_violation_phrase *phrase, const struct fc_shacl_shape *shape,
                           unsigned level)
{
    size_t required = 0, named = 0;
    for (size_t i = 0; i < shape->property_count; i++)
        if (is_required(shape->properties[i]))
            required++;

    const size_t count = required > 0 ? required : shape->property_count;
    fc_phrase_add(phrase, required > 0 ? "a resource with " : "a resource with valid values of ");
    for (size_t i = 0; i < shape->property_count && named < NAMED_PROPERTIES_MAX; i++) {
        const struct fc_shacl_shape *property = shape->properties[i];
        if (!property->path || (required > 0 && !is_required(property)))
            continue;
        if (named > 0)
            fc_phrase_add(phrase, named + 1 == count ? " and " : ", ");
        /* With one or two properties, there is space to describe their values too. */
        if (count <= 2)
            put_property(phrase, property, level);
        else
            fc_phrase_path(phrase, property->path);
        named++;
    }
    if (named < count)
        put_others(phrase, " and ", count - named);
}

/* Describes the values that conform to a shape. Falls back to "a value that conforms to" and the
 * shape's name if the nesting is too deep, the phrase is too long, or there is nothing to
 * describe. */
static void put_shape(struct fc_violation_phrase *phrase, const struct fc_shacl_shape *shape,
                      unsigned level)
{
    const size_t start_len = phrase->text.len;
    const bool brief = level >= LEVELS_MAX || start_len > PHRASE_BYTES;
    if (!brief && shape->path) {
        fc_phrase_add(phrase,
                      is_required(shape) ? "a resource with " : "a resource with valid values of ");
        put_property(phrase, shape, level);
    } else if (!brief) {
        const bool appended = put_value_requirements(phrase, "", shape, level + 1);
        if (shape->property_count > 0) {
            if (appended)
                fc_phrase_add(phrase, ", and ");
            put_properties(phrase, shape, level);
        }
    }
    if (phrase->text.len > start_len)
        return;

    if (shape->node.kind == FC_RDF_IRI) {
        fc_phrase_add(phrase, "a value that conforms to ");
        put_iri(phrase, shape->node.text);
    } else {
        fc_phrase_add(phrase, "a value that conforms to its shape");
    }
}

static bool is_class_only(const struct fc_shacl_shape *shape)
{
    return !shape->path && shape->property_count == 0 && shape->constraint_count == 1 &&
           shape->constraints[0].component == FC_SHACL_CLASS;
}

/* Lists the member shapes of a constraint, joined by `conjunction`. If every member only requires a
 * class, they share one lead: "a resource of the class A, B or C". If any member has several
 * requirements (`compound`), commas would be ambiguous, so the list takes the form "X; or Y; or
 * Z". */
static void put_shapes(struct fc_violation_phrase *phrase,
                       const struct fc_shacl_constraint *constraint, const char *conjunction,
                       unsigned level)
{
    const size_t count = constraint->shape_count;
    bool only_classes = count > 0, compound = false;
    for (size_t i = 0; i < count; i++) {
        const struct fc_shacl_shape *member = constraint->shapes[i];
        only_classes = only_classes && is_class_only(member);
        compound = compound || member->constraint_count + member->property_count > 1;
    }

    if (only_classes)
        fc_phrase_add(phrase, "a resource of the class ");
    else if (count == 0)
        fc_phrase_add(phrase, "nothing");
    for (size_t i = 0; i < count && i < LISTED_MEMBERS_MAX; i++) {
        if (i > 0 && compound) {
            fc_phrase_add(phrase, ";");
            fc_phrase_add(phrase, conjunction);
        } else if (i > 0) {
            fc_phrase_add(phrase, i + 1 == count ? conjunction : ", ");
        }
        if (only_classes)
            fc_phrase_term(phrase, &constraint->shapes[i]->constraints[0].parameter);
        else
            put_shape(phrase, constraint->shapes[i], level);
    }
    if (count > LISTED_MEMBERS_MAX)
        put_others(phrase, conjunction, count - LISTED_MEMBERS_MAX);
}

static void put_count(struct fc_violation_phrase *phrase, const char *lead, uint64_t count,
                      const char *noun)
{
    fc_phrase_add(phrase, lead);
    if (count == 1)
        fc_phrase_add(phrase, "one");
    else
        fc_phrase_number(phrase, count);
    fc_phrase_add(phrase, noun);
    fc_phrase_add(phrase, count == 1 ? "" : "s");
}

static void put_node_kind(struct fc_violation_phrase *phrase, struct fc_span iri)
{
    for (size_t i = 0; i < sizeof node_kinds / sizeof node_kinds[0]; i++)
        if (fc_span_eq(iri, fc_span_str(node_kinds[i].iri)))
            fc_phrase_add(phrase, node_kinds[i].words);
}

/* A constraint's phrase is a fixed beginning (the lead), followed by one of these tails. */
enum tail {
    PARAMETER,  /* the parameter's value */
    VALUES,     /* a number of values */
    CHARACTERS, /* a number of characters */
    MEMBERS,    /* a list of terms */
    ANY,        /* shapes, joined by "or" */
    ALL,        /* shapes, joined by "and" */
    QUALIFIED,  /* a number of values, and their shape */
    SPECIAL,    /* depends on the component */
};

/* The phrase for each SHACL constraint component, that is, for each kind of constraint. */
static const struct {
    const char *lead;
    enum tail tail;
} forms[] = {
    [FC_SHACL_MIN_COUNT] = {"at least ", VALUES},
    [FC_SHACL_MAX_COUNT] = {"at most ", VALUES},
    [FC_SHACL_NODE_KIND] = {"", SPECIAL},
    [FC_SHACL_DATATYPE] = {"", SPECIAL},
    [FC_SHACL_CLASS] = {"a resource of the class ", PARAMETER},
    [FC_SHACL_MIN_EXCLUSIVE] = {"a value above ", PARAMETER},
    [FC_SHACL_MIN_INCLUSIVE] = {"a value of at least ", PARAMETER},
    [FC_SHACL_MAX_EXCLUSIVE] = {"a value below ", PARAMETER},
    [FC_SHACL_MAX_INCLUSIVE] = {"a value of at most ", PARAMETER},
    [FC_SHACL_MIN_LENGTH] = {"at least ", CHARACTERS},
    [FC_SHACL_MAX_LENGTH] = {"at most ", CHARACTERS},
    [FC_SHACL_PATTERN] = {"a value that matches the pattern ", SPECIAL},
    [FC_SHACL_LANGUAGE_IN] = {"text with the language tag ", MEMBERS},
    [FC_SHACL_UNIQUE_LANG] = {"at most one value in each language", SPECIAL},
    [FC_SHACL_IN] = {"", MEMBERS},
    [FC_SHACL_HAS_VALUE] = {"values that include ", PARAMETER},
    [FC_SHACL_EQUALS] = {"the same values as ", PARAMETER},
    [FC_SHACL_DISJOINT] = {"a value that is not also one of ", PARAMETER},
    [FC_SHACL_LESS_THAN] = {"a value that is less or earlier than ", PARAMETER},
    [FC_SHACL_LESS_THAN_OR_EQUALS] = {"a value that is not greater or later than ", PARAMETER},
    [FC_SHACL_CLOSED] = {"the properties ", MEMBERS},
    [FC_SHACL_NOT] = {"anything but ", ALL},
    [FC_SHACL_AND] = {"", ALL},
    [FC_SHACL_OR] = {"", ANY},
    [FC_SHACL_XONE] = {"exactly one of these: ", ANY},
    [FC_SHACL_NODE] = {"", ALL},
    [FC_SHACL_QUALIFIED_MIN_COUNT] = {"at least ", QUALIFIED},
    [FC_SHACL_QUALIFIED_MAX_COUNT] = {"at most ", QUALIFIED},
};

static void put_constraint(struct fc_violation_phrase *phrase,
                           const struct fc_shacl_constraint *constraint, unsigned level)
{
    const char *lead = forms[constraint->component].lead;
    switch (forms[constraint->component].tail) {
    case PARAMETER:
        fc_phrase_add(phrase, lead);
        fc_phrase_term(phrase, &constraint->parameter);
        break;
    case VALUES:
        if (constraint->number == 0 && constraint->component == FC_SHACL_MAX_COUNT)
            fc_phrase_add(phrase, "no value");
        else
            put_count(phrase, lead, constraint->number, " value");
        break;
    case CHARACTERS:
        put_count(phrase, lead, constraint->number, " character");
        break;
    case MEMBERS:
        fc_phrase_add(phrase, constraint->value_count > 0 ? lead : "nothing");
        put_term_list(phrase, constraint->values, constraint->value_count);
        break;
    case ANY:
    case ALL:
        fc_phrase_add(phrase, lead);
        put_shapes(phrase, constraint, forms[constraint->component].tail == ANY ? " or " : " and ",
                   level);
        break;
    case QUALIFIED:
        put_count(phrase, lead, constraint->number, " value");
        fc_phrase_add(phrase, " of this kind: ");
        put_shapes(phrase, constraint, " and ", level);
        break;
    case SPECIAL:
        fc_phrase_add(phrase, lead);
        if (constraint->component == FC_SHACL_NODE_KIND)
            put_node_kind(phrase, constraint->parameter.text);
        else if (constraint->component == FC_SHACL_DATATYPE)
            put_datatype(phrase, constraint->parameter.text);
        else if (constraint->component == FC_SHACL_PATTERN)
            fc_phrase_plain(phrase, constraint->parameter.text, IRI_BYTES_MAX);
        break;
    }
}

void fc_phrase_constraint(struct fc_violation_phrase *phrase,
                          const struct fc_shacl_constraint *constraint)
{
    put_constraint(phrase, constraint, 0);
}

void fc_phrase_values(struct fc_violation_phrase *phrase, const char *lead,
                      const struct fc_shacl_shape *shape)
{
    (void)put_value_requirements(phrase, lead, shape, 0);
}
