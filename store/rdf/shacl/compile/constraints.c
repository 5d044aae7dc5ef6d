/* Compiles the constraints of a shape (SHACL section 4), and checks that their parameters are
 * well-formed.
 *
 * A "component" is a kind of constraint. Its "main parameter" is the property that introduces it,
 * such as sh:pattern, as opposed to sh:flags. A "keyword" is the number of a SHACL property
 * (reader.h). fc_shacl_reader_reject marks the shape as malformed, records the reason in
 * `reader->problem`, and returns false. fc_shacl_reader_spend does the same if the work limit for
 * compiling is exceeded. */
#include <stdlib.h>

#include "store/rdf/shacl/compile/reader.h"
#include "store/rdf/shacl/literal/regex_syntax.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* The constraint being read. The functions below return whether it is to be added to the shape.
 * They return false after a problem, but also for a constraint without effect, such as sh:closed
 * false. */
struct draft {
    struct fc_shacl_reader *reader;
    const struct fc_shacl_shape *shape;
    struct fc_shacl_constraint *constraint;
    struct fc_shacl_operands *operands; /* what only the validator needs of it */
    int keyword;                        /* its main parameter */
    fc_rdf_id value;                    /* that parameter's value */
};

/* Rejects the shape with `problem` unless the condition holds. Returns the condition. */
static bool require(const struct draft *draft, bool condition, const char *problem)
{
    if (!condition)
        fc_shacl_reader_reject(draft->reader, draft->keyword, problem, draft->value);
    return condition;
}

static bool require_path(const struct draft *draft)
{
    if (!draft->shape->path)
        return fc_shacl_reader_reject(draft->reader, draft->keyword, "needs an sh:path",
                                      FC_RDF_NONE);
    return true;
}

static bool require_iri(const struct draft *draft)
{
    return require(draft, draft->constraint->parameter.kind == FC_RDF_IRI, "must be an IRI");
}

static bool is_string(struct fc_rdf_term term)
{
    return term.kind == FC_RDF_LITERAL && term.datatype.len == 0 && term.language.len == 0;
}

static bool read_count(const struct draft *draft)
{
    const char *text = (const char *)draft->constraint->parameter.text.data;
    struct fc_xsd_value value;
    bool is_integer =
        fc_xsd_parse(&draft->constraint->parameter, &value) && value.kind == FC_XSD_INTEGER;
    if (!require(draft, is_integer && *text != '-',
                 "must be a non-negative integer without quotes"))
        return false;
    draft->constraint->number = strtoull(text, nullptr, 10); /* saturates */
    return true;
}

static bool read_node_kind(const struct draft *draft)
{
    static const char *const kinds[] = {
        [FC_SHACL_KIND_IRI] = FC_SHACL_NS "IRI",
        [FC_SHACL_KIND_BLANK] = FC_SHACL_NS "BlankNode",
        [FC_SHACL_KIND_LITERAL] = FC_SHACL_NS "Literal",
        [FC_SHACL_KIND_BLANK | FC_SHACL_KIND_IRI] = FC_SHACL_NS "BlankNodeOrIRI",
        [FC_SHACL_KIND_BLANK | FC_SHACL_KIND_LITERAL] = FC_SHACL_NS "BlankNodeOrLiteral",
        [FC_SHACL_KIND_IRI | FC_SHACL_KIND_LITERAL] = FC_SHACL_NS "IRIOrLiteral",
    };
    for (unsigned bits = 1; bits < sizeof kinds / sizeof *kinds; bits++)
        if (fc_rdf_is(draft->reader->graph.rdf, draft->value, kinds[bits]))
            draft->operands->node_kinds = bits;
    return require(draft, draft->operands->node_kinds != 0,
                   "must be sh:IRI, sh:BlankNode, sh:Literal or a pair such as sh:BlankNodeOrIRI");
}

static bool read_bound(const struct draft *draft)
{
    const struct fc_rdf_term *bound = &draft->constraint->parameter;
    bool valid = bound->kind == FC_RDF_LITERAL && fc_xsd_parse(bound, &draft->operands->bound);
    return require(draft, valid, "must be a literal that is valid for its datatype");
}

static bool read_pattern(const struct draft *draft)
{
    struct fc_shacl_reader *reader = draft->reader;
    struct fc_shacl_shapes *shapes = reader->shapes;
    struct fc_rdf_term pattern = draft->constraint->parameter;
    fc_rdf_id flags = fc_shacl_read_one(reader, draft->shape->id, FC_SH_FLAGS);
    const char *problem = nullptr;
    if (!require(draft, pattern.kind == FC_RDF_LITERAL, "must be a string"))
        return false;

    if (flags != FC_RDF_NONE)
        draft->constraint->flags = (const char *)fc_rdf_term(shapes->graph, flags).text.data;
    uint64_t cost =
        fc_regex_compile_cost((const char *)pattern.text.data, draft->constraint->flags);
    if (!fc_shacl_reader_spend(reader, draft->keyword, cost))
        return false;

    enum fc_err err = FC_E_NOMEM;
    if (fc_list_room_of(shapes->regexes, shapes->regex_count)) {
        err = fc_regex_create((const char *)pattern.text.data, draft->constraint->flags,
                              &shapes->regexes[shapes->regex_count], &problem);
    }
    if (err == FC_OK) {
        draft->operands->regex = shapes->regex_count++;
    } else if (err == FC_E_NOMEM) {
        reader->failed = true;
    } else if (reader->problem.len == 0) {
        /* This is the shape's first problem, the only one that is recorded. Start the message with
         * "sh:pattern ", and complete it here. */
        fc_shacl_reader_reject(reader, draft->keyword, "", FC_RDF_NONE);
        fc_shacl_term_put(&reader->problem, &pattern);
        fc_buf_text(&reader->problem, " is not a valid regular expression: ");
        fc_buf_text(&reader->problem, problem);
    }
    return err == FC_OK;
}

/* Stores a list twice: as terms in the given order, and as sorted ids for the validator's binary
 * search. */
static bool set_members(const struct draft *draft, struct fc_shacl_list list)
{
    struct fc_rdf_term *values = fc_shacl_reader_alloc(draft->reader, list.count, sizeof *values);
    fc_rdf_id *sorted = fc_shacl_reader_alloc(draft->reader, list.count, sizeof *sorted);
    if (!values || !sorted)
        return false;
    for (size_t i = 0; i < list.count; i++) {
        values[i] = fc_rdf_term(draft->reader->graph.rdf, list.ids[i]);
        sorted[i] = list.ids[i];
    }
    qsort(sorted, list.count, sizeof *sorted, fc_compare_u32);
    draft->constraint->values = values;
    draft->constraint->value_count = list.count;
    draft->operands->members = sorted;
    return true;
}

/* Reads sh:in. Several shapes may share one list, so the compiled constraint is remembered under
 * the list's first cell, and copied for the others. */
static bool read_in(const struct draft *draft)
{
    struct fc_shacl_term_info *list_head = &draft->reader->terms[draft->value];
    struct fc_shacl_list list;
    if (list_head->in) {
        *draft->constraint = *list_head->in;
        return true;
    }
    if (!fc_shacl_read_list(draft->reader, draft->keyword, draft->value, &list) ||
        !set_members(draft, list))
        return false;
    list_head->in = draft->constraint;
    return true;
}

static bool read_languages(const struct draft *draft)
{
    struct fc_shacl_list list;
    if (!fc_shacl_read_list(draft->reader, draft->keyword, draft->value, &list))
        return false;
    for (size_t i = 0; i < list.count; i++)
        if (!is_string(fc_rdf_term(draft->reader->graph.rdf, list.ids[i])))
            return fc_shacl_reader_reject(draft->reader, draft->keyword, "must list strings",
                                          list.ids[i]);
    return set_members(draft, list);
}

/* Reads sh:closed, and lists the predicates that the shape allows: those of its property shapes,
 * even of deactivated ones, and its sh:ignoredProperties. */
static bool read_closed(const struct draft *draft)
{
    struct fc_shacl_reader *reader = draft->reader;
    struct fc_shacl_range properties = fc_shacl_read_all(reader, draft->shape->id, FC_SH_PROPERTY);
    struct fc_shacl_range lists =
        fc_shacl_read_all(reader, draft->shape->id, FC_SH_IGNORED_PROPERTIES);
    struct fc_buf allowed = {}; /* an array of fc_rdf_id */
    if (!fc_shacl_read_flag(reader, draft->keyword, draft->value))
        return false;

    for (size_t i = 0; i < properties.count; i++) {
        struct fc_shacl_range paths =
            fc_shacl_read_all(reader, properties.triples[i].o, FC_SH_PATH);
        if (!fc_shacl_reader_spend(reader, FC_SH_PROPERTY, paths.count))
            continue;
        for (size_t k = 0; k < paths.count; k++)
            if (fc_rdf_kind(reader->graph.rdf, paths.triples[k].o) == FC_RDF_IRI)
                fc_buf_append(&allowed, &paths.triples[k].o, sizeof(fc_rdf_id));
    }
    for (size_t i = 0; i < lists.count; i++) {
        struct fc_shacl_list ignored;
        if (fc_shacl_read_list(reader, FC_SH_IGNORED_PROPERTIES, lists.triples[i].o, &ignored))
            fc_buf_append(&allowed, ignored.ids, ignored.count * sizeof(fc_rdf_id));
    }
    reader->failed |= allowed.failed;

    fc_rdf_id *ids = (fc_rdf_id *)(void *)allowed.data;
    size_t distinct = fc_sort_unique(ids, allowed.len / sizeof *ids, sizeof *ids, fc_compare_u32);
    bool ok = set_members(draft, (struct fc_shacl_list){ids, distinct});
    fc_buf_finish(&allowed);
    return ok;
}

/* Sets the shapes that the constraint refers to. Rejects the current shape if a member of `list` is
 * not a shape. `keyword` is the property to name in that message. */
static bool set_shapes(const struct draft *draft, int keyword, struct fc_shacl_list list)
{
    const struct fc_shacl_shape **shapes =
        fc_shacl_reader_alloc(draft->reader, list.count, sizeof *shapes);
    for (size_t i = 0; shapes && i < list.count; i++) {
        shapes[i] = fc_shacl_read_reference(draft->reader, keyword, list.ids[i]);
        if (!shapes[i])
            return false;
    }
    draft->constraint->shapes = shapes;
    draft->constraint->shape_count = list.count;
    return shapes != nullptr;
}

static bool read_shape_list(const struct draft *draft)
{
    struct fc_shacl_list list;
    return fc_shacl_read_list(draft->reader, draft->keyword, draft->value, &list) &&
           set_shapes(draft, draft->keyword, list);
}

/* Collects the sibling shapes for sh:qualifiedValueShapesDisjoint (section 4.7.3). The "parents"
 * are the shapes that refer to the current one with sh:property. The siblings are the values of
 * sh:qualifiedValueShape in all of the parents' property shapes, except `own_value_shape`. A value
 * that conforms to a sibling will not be counted. */
static bool read_siblings(const struct draft *draft, fc_rdf_id own_value_shape)
{
    struct fc_shacl_reader *reader = draft->reader;
    struct fc_shacl_range parents =
        fc_shacl_graph_incoming(&reader->graph, draft->shape->id, reader->keywords[FC_SH_PROPERTY]);
    size_t capacity = 0;
    for (size_t i = 0; i < parents.count; i++)
        capacity += fc_shacl_read_all(reader, parents.triples[i].s, FC_SH_PROPERTY).count;
    if (!fc_shacl_reader_spend(reader, FC_SH_QUALIFIED_DISJOINT, capacity))
        return false;

    const struct fc_shacl_shape **siblings =
        fc_shacl_reader_alloc(reader, capacity, sizeof *siblings);
    for (size_t i = 0; siblings && i < parents.count; i++) {
        struct fc_shacl_range others =
            fc_shacl_read_all(reader, parents.triples[i].s, FC_SH_PROPERTY);
        for (size_t k = 0; k < others.count; k++) {
            struct fc_shacl_range qualified =
                fc_shacl_read_all(reader, others.triples[k].o, FC_SH_QUALIFIED_VALUE_SHAPE);
            if (qualified.count != 1 || qualified.triples[0].o == own_value_shape)
                continue;
            const struct fc_shacl_term_info *sibling = &reader->terms[qualified.triples[0].o];
            if (sibling->is_shape)
                siblings[draft->operands->sibling_count++] = &reader->shapes->list[sibling->shape];
        }
    }
    draft->operands->siblings = siblings;
    return siblings != nullptr;
}

/* Reads sh:qualifiedMinCount or sh:qualifiedMaxCount. Without an sh:qualifiedValueShape, the count
 * has no effect. */
static bool read_qualified(const struct draft *draft)
{
    fc_rdf_id shape =
        fc_shacl_read_one(draft->reader, draft->shape->id, FC_SH_QUALIFIED_VALUE_SHAPE);
    if (shape == FC_RDF_NONE || !read_count(draft) ||
        !set_shapes(draft, FC_SH_QUALIFIED_VALUE_SHAPE, (struct fc_shacl_list){&shape, 1})) {
        return false;
    }
    fc_rdf_id disjoint =
        fc_shacl_read_one(draft->reader, draft->shape->id, FC_SH_QUALIFIED_DISJOINT);
    if (fc_shacl_read_flag(draft->reader, FC_SH_QUALIFIED_DISJOINT, disjoint))
        return read_siblings(draft, shape);
    return true;
}

static bool read_constraint(const struct draft *draft)
{
    switch (draft->constraint->component) {
    case FC_SHACL_MIN_COUNT:
    case FC_SHACL_MAX_COUNT:
        return require_path(draft) && read_count(draft);
    case FC_SHACL_MIN_LENGTH:
    case FC_SHACL_MAX_LENGTH:
        return read_count(draft);
    case FC_SHACL_NODE_KIND:
        return read_node_kind(draft);
    case FC_SHACL_DATATYPE:
    case FC_SHACL_CLASS:
    case FC_SHACL_EQUALS:
    case FC_SHACL_DISJOINT:
        return require_iri(draft);
    case FC_SHACL_LESS_THAN:
    case FC_SHACL_LESS_THAN_OR_EQUALS:
        return require_path(draft) && require_iri(draft);
    case FC_SHACL_MIN_EXCLUSIVE:
    case FC_SHACL_MIN_INCLUSIVE:
    case FC_SHACL_MAX_EXCLUSIVE:
    case FC_SHACL_MAX_INCLUSIVE:
        return read_bound(draft);
    case FC_SHACL_PATTERN:
        return read_pattern(draft);
    case FC_SHACL_LANGUAGE_IN:
        return read_languages(draft);
    case FC_SHACL_UNIQUE_LANG:
        return fc_shacl_read_flag(draft->reader, draft->keyword, draft->value) &&
               require_path(draft);
    case FC_SHACL_IN:
        return read_in(draft);
    case FC_SHACL_HAS_VALUE:
        return true;
    case FC_SHACL_CLOSED:
        return read_closed(draft);
    case FC_SHACL_NOT:
    case FC_SHACL_NODE:
        return set_shapes(draft, draft->keyword, (struct fc_shacl_list){&draft->value, 1});
    case FC_SHACL_AND:
    case FC_SHACL_OR:
    case FC_SHACL_XONE:
        return read_shape_list(draft);
    case FC_SHACL_QUALIFIED_MIN_COUNT:
    case FC_SHACL_QUALIFIED_MAX_COUNT:
        return read_qualified(draft);
    }
    return false;
}

void fc_shacl_read_constraints(struct fc_shacl_reader *reader, struct fc_shacl_shape *shape)
{
    size_t capacity = 0;
    /* The first keywords are the components' main parameters, and have the same numbers as the
     * components. */
    for (int keyword = 0; keyword <= FC_SH_LAST_COMPONENT; keyword++)
        capacity += fc_shacl_read_all(reader, shape->id, keyword).count;
    struct fc_shacl_constraint *list = fc_shacl_reader_alloc(reader, capacity, sizeof *list);
    struct fc_shacl_operands *operands = fc_shacl_reader_alloc(reader, capacity, sizeof *operands);
    shape->constraints = list;
    if (!list || !operands)
        return;

    for (int keyword = 0; keyword <= FC_SH_LAST_COMPONENT; keyword++) {
        struct fc_shacl_range values = fc_shacl_read_all(reader, shape->id, keyword);
        for (size_t i = 0; i < values.count && reader->problem.len == 0; i++) {
            size_t at = shape->constraint_count;
            const struct draft draft = {reader,        shape,   &list[at],
                                        &operands[at], keyword, values.triples[i].o};
            operands[at] = (struct fc_shacl_operands){.parameter = draft.value};
            list[at] = (struct fc_shacl_constraint){.component = (enum fc_shacl_component)keyword,
                                                    .parameter =
                                                        fc_rdf_term(reader->graph.rdf, draft.value),
                                                    .flags = "",
                                                    .operands = &operands[at]};
            if (read_constraint(&draft))
                shape->constraint_count++;
        }
    }
}
