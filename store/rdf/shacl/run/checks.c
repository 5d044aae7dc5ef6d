/* Checks the SHACL constraints that do not refer to other shapes.
 *
 * A check has a "focus" node, which is being validated, and its "values": the nodes that the
 * shape's path reaches from it. Sets of nodes are ranges of `run->stack`, and are popped by
 * resetting its count. Work is charged in steps with fc_shacl_run_spend, which returns false once
 * the run has stopped. No result is recorded after that, so a test may then return anything. */
#include "store/rdf/shacl/run/internal.h"

#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/list.h"
#include "store/util/sorted.h"
#include "store/util/text.h"

/* The cost of a result, so that the work limit also bounds memory. */
enum { RESULT_STEPS = 16 };

struct fc_shacl_result *fc_shacl_check_fail(struct fc_shacl_check *check, fc_shacl_node value,
                                            uint64_t found)
{
    struct fc_shacl_run *run = check->run;
    struct fc_shacl_results *results = check->results;
    check->failed = true;
    if (!results || !fc_shacl_run_spend(run, RESULT_STEPS))
        return nullptr;
    results->counts[check->shape->severity]++;
    if (results->count >= results->count_max)
        return nullptr;

    fc_shacl_nodes_push(run, &results->values, value);
    if (run->out_of_memory || !fc_list_room(results->items, results->count, results->cap)) {
        fc_shacl_run_check_alloc(run, false);
        return nullptr;
    }
    struct fc_shacl_result *result = &results->items[results->count++];
    *result = (struct fc_shacl_result){.shape = check->shape,
                                       .constraint = check->constraint,
                                       .path = check->shape->path,
                                       .focus = fc_shacl_node_term(run, check->focus),
                                       .focus_id = fc_shacl_node_in_data(check->focus),
                                       .value_id = fc_shacl_node_in_data(value),
                                       .found = found};
    if (value != FC_SHACL_NO_NODE)
        result->value = fc_shacl_node_term(run, value);
    return result;
}

/* Whether the node is in the constraint's list: that of sh:in, or a closed shape's properties. */
static bool is_member(const struct fc_shacl_check *check, fc_shacl_node node)
{
    fc_rdf_id id = fc_shacl_node_in_shapes(check->run, node);
    return bsearch(&id, check->constraint->operands->members, check->constraint->value_count,
                   sizeof id, fc_compare_u32) != nullptr;
}

static bool has_node_kind(const struct fc_shacl_check *check, const struct fc_rdf_term *term)
{
    static const unsigned bits[] = {[FC_RDF_IRI] = FC_SHACL_KIND_IRI,
                                    [FC_RDF_BLANK] = FC_SHACL_KIND_BLANK,
                                    [FC_RDF_LITERAL] = FC_SHACL_KIND_LITERAL};
    return check->constraint->operands->node_kinds & bits[term->kind];
}

static bool has_datatype(const struct fc_shacl_check *check, const struct fc_rdf_term *term)
{
    struct fc_span datatype = term->datatype;
    struct fc_xsd_value value;
    if (datatype.len == 0)
        datatype = fc_span_str(term->language.len > 0 ? FC_RDF_NS "langString" : FC_XSD "string");
    if (term->kind != FC_RDF_LITERAL || !fc_span_eq(datatype, check->constraint->parameter.text))
        return false;
    /* The text must also be valid for the datatype. Plain and language-tagged strings need no
     * parsing. */
    size_t parsed_bytes = term->datatype.len > 0 ? term->text.len : 0;
    return fc_shacl_run_spend_bytes(check->run, parsed_bytes) && fc_xsd_parse(term, &value);
}

/* Whether comparing `term` with `other` gives `order`, or equality if `or_equal` is set. */
static bool is_ordered(struct fc_shacl_run *run, const struct fc_rdf_term *term,
                       const struct fc_xsd_value *other, enum fc_xsd_order order, bool or_equal)
{
    struct fc_xsd_value value;
    /* Charge a fixed cost for the comparison, and a step for each eight bytes that it reads. */
    uint64_t steps = 4 + ((term->text.len + other->text.len) / 8);
    if (!fc_shacl_run_spend(run, steps) || !fc_xsd_parse(term, &value))
        return false;
    enum fc_xsd_order found = fc_xsd_compare(&value, other);
    return found == order || (or_equal && found == FC_XSD_EQUAL);
}

static bool is_in_range(const struct fc_shacl_check *check, const struct fc_rdf_term *term)
{
    enum fc_shacl_component component = check->constraint->component;
    bool is_minimum = component == FC_SHACL_MIN_EXCLUSIVE || component == FC_SHACL_MIN_INCLUSIVE;
    return is_ordered(check->run, term, &check->constraint->operands->bound,
                      is_minimum ? FC_XSD_GREATER : FC_XSD_LESS,
                      component == FC_SHACL_MIN_INCLUSIVE || component == FC_SHACL_MAX_INCLUSIVE);
}

static bool has_length(const struct fc_shacl_check *check, const struct fc_rdf_term *term)
{
    if (term->kind == FC_RDF_BLANK || !fc_shacl_run_spend_bytes(check->run, term->text.len))
        return false;
    size_t length = fc_utf8_length(term->text);
    return check->constraint->component == FC_SHACL_MIN_LENGTH
               ? length >= check->constraint->number
               : length <= check->constraint->number;
}

static bool matches_pattern(const struct fc_shacl_check *check, const struct fc_rdf_term *term)
{
    struct fc_shacl_run *run = check->run;
    size_t index = check->constraint->operands->regex;
    struct fc_regex **regex = &run->regexes[index];
    bool found = false;
    if (term->kind == FC_RDF_BLANK)
        return false;

    enum fc_err err = FC_OK;
    if (!*regex)
        err = fc_regex_copy(run->shapes->regexes[index], regex);
    if (err == FC_OK)
        err = fc_regex_find(*regex, term->text, &run->steps_left, &found);
    if (err == FC_E_BOUND)
        fc_shacl_run_stop(run, "the work limit was reached while matching sh:pattern");
    fc_shacl_run_check_alloc(run, err != FC_E_NOMEM);
    return found;
}

/* Basic filtering of RFC 4647, as in SPARQL's langMatches. */
static bool language_matches(struct fc_span tag, struct fc_span range)
{
    if (fc_ascii_eq(range, "*"))
        return true;
    if (range.len > tag.len || !fc_ascii_begins(tag, (const char *)range.data))
        return false;
    return range.len == tag.len || tag.data[range.len] == '-';
}

static bool has_language(const struct fc_shacl_check *check, const struct fc_rdf_term *term)
{
    const struct fc_shacl_constraint *constraint = check->constraint;
    struct fc_span tag = term->language;
    for (size_t i = 0; tag.len > 0 && i < constraint->value_count; i++)
        if (!fc_shacl_run_spend(check->run, 1) || language_matches(tag, constraint->values[i].text))
            return true;
    return false;
}

static bool is_instance(const struct fc_shacl_check *check, fc_shacl_node node)
{
    return fc_shacl_is_instance(check->run, node, check->constraint->operands->parameter);
}

/* Records a violation for each value whose RDF term `accepts` refuses. */
static void check_terms(struct fc_shacl_check *check,
                        bool (*accepts)(const struct fc_shacl_check *, const struct fc_rdf_term *))
{
    for (size_t i = 0; i < check->values.count && fc_shacl_run_spend(check->run, 1); i++) {
        struct fc_rdf_term term = fc_shacl_node_term(check->run, fc_shacl_check_value(check, i));
        if (!accepts(check, &term))
            fc_shacl_check_fail(check, fc_shacl_check_value(check, i), 0);
    }
}

/* Like check_terms, for tests that need the node's identity instead of its text. */
static void check_nodes(struct fc_shacl_check *check,
                        bool (*accepts)(const struct fc_shacl_check *, fc_shacl_node))
{
    for (size_t i = 0; i < check->values.count && fc_shacl_run_spend(check->run, 1); i++)
        if (!accepts(check, fc_shacl_check_value(check, i)))
            fc_shacl_check_fail(check, fc_shacl_check_value(check, i), 0);
}

/* Records a violation that concerns the values as a whole. */
static void fail_unless(struct fc_shacl_check *check, bool valid)
{
    if (!valid)
        fc_shacl_check_fail(check, FC_SHACL_NO_NODE, check->values.count);
}

static void check_has_value(struct fc_shacl_check *check)
{
    fc_shacl_node wanted =
        fc_shacl_node_of_shapes(check->run, check->constraint->operands->parameter);
    bool found = false;
    for (size_t i = 0; i < check->values.count && !found && fc_shacl_run_spend(check->run, 1); i++)
        found = fc_shacl_check_value(check, i) == wanted;
    fail_unless(check, found);
}

static int by_language(const void *a, const void *b, void *run)
{
    struct fc_span x = fc_shacl_node_term(run, *(const fc_shacl_node *)a).language;
    struct fc_span y = fc_shacl_node_term(run, *(const fc_shacl_node *)b).language;
    return strcasecmp((const char *)x.data, (const char *)y.data);
}

/* Ties are broken so that the spelling of a reported tag does not depend on the sort algorithm. */
static int by_language_and_node(const void *a, const void *b, void *run)
{
    fc_shacl_node x = *(const fc_shacl_node *)a, y = *(const fc_shacl_node *)b;
    int order = by_language(a, b, run);
    return order ? order : (x > y) - (x < y);
}

/* Records one violation for each language that several nodes have. `tagged` is sorted by language.
 */
static void fail_repeated_languages(struct fc_shacl_check *check, const fc_shacl_node *tagged,
                                    size_t count)
{
    size_t start = 0;
    while (start < count) {
        size_t end = start + 1;
        while (end < count && by_language(&tagged[start], &tagged[end], check->run) == 0)
            end++;
        if (end - start > 1) {
            struct fc_shacl_result *result =
                fc_shacl_check_fail(check, FC_SHACL_NO_NODE, end - start);
            if (result)
                result->language = fc_shacl_node_term(check->run, tagged[start]).language;
        }
        start = end;
    }
}

static void check_unique_languages(struct fc_shacl_check *check)
{
    struct fc_shacl_run *run = check->run;
    size_t first = run->stack.count;
    for (size_t i = 0; i < check->values.count && fc_shacl_run_spend(run, 8); i++)
        if (fc_shacl_node_term(run, fc_shacl_check_value(check, i)).language.len > 0)
            fc_shacl_nodes_push(run, &run->stack, fc_shacl_check_value(check, i));

    size_t count = run->stack.count - first;
    if (count > 1) {
        fc_shacl_node *tagged = run->stack.items + first;
        qsort_r(tagged, count, sizeof *tagged, by_language_and_node, run);
        fail_repeated_languages(check, tagged, count);
    }
    run->stack.count = first;
}

/* Pushes the focus node's values of the property that the constraint names. */
static struct fc_shacl_set push_other_values(const struct fc_shacl_check *check)
{
    const struct fc_shacl_path path = {.kind = FC_SHACL_PATH_PREDICATE,
                                       .id = check->constraint->operands->parameter};
    return fc_shacl_path_values(check->run, &path, check->focus);
}

/* Looks up each of `nodes` in the set `sorted`. If `fail_members` is true, each node that is found
 * is a violation. If it is false, each node that is not found is a violation. */
static void fail_by_membership(struct fc_shacl_check *check, struct fc_shacl_set nodes,
                               struct fc_shacl_set sorted, bool fail_members)
{
    const fc_shacl_node *stack = check->run->stack.items;
    for (size_t i = 0; i < nodes.count && fc_shacl_run_spend(check->run, 2); i++) {
        fc_shacl_node node = stack[nodes.first + i];
        /* This macro is a binary search for the first index k at which the condition is false. */
        size_t at = fc_lower_bound(k, sorted.count, stack[sorted.first + k] < node);
        bool found = at < sorted.count && stack[sorted.first + at] == node;
        if (found == fail_members)
            fc_shacl_check_fail(check, node, 0);
    }
}

/* Compares the values with those of the other property that the constraint names. If `equal` is
 * false, it checks sh:disjoint, and reports the values that both properties have. If `equal` is
 * true, it checks sh:equals, and reports the values that only one of them has. */
static void check_equals_or_disjoint(struct fc_shacl_check *check, bool equal)
{
    struct fc_shacl_run *run = check->run;
    struct fc_shacl_set others = fc_shacl_sort_top(run, push_other_values(check).first);
    fail_by_membership(check, check->values, others, !equal);
    if (equal) {
        size_t first = run->stack.count;
        for (size_t i = 0; i < check->values.count; i++)
            fc_shacl_nodes_push(run, &run->stack, fc_shacl_check_value(check, i));
        fail_by_membership(check, others, fc_shacl_sort_top(run, first), false);
    }
    run->stack.count = others.first;
}

static void check_less_than(struct fc_shacl_check *check, bool or_equal)
{
    struct fc_shacl_run *run = check->run;
    struct fc_shacl_set others = push_other_values(check);
    for (size_t k = 0; k < others.count && check->values.count > 0 && !run->stopped; k++) {
        struct fc_rdf_term other = fc_shacl_node_term(run, run->stack.items[others.first + k]);
        struct fc_xsd_value bound;
        fc_xsd_parse(&other, &bound); /* an ill-formed value is not ordered */
        for (size_t i = 0; i < check->values.count && !run->stopped; i++) {
            struct fc_rdf_term term = fc_shacl_node_term(run, fc_shacl_check_value(check, i));
            if (!is_ordered(run, &term, &bound, FC_XSD_LESS, or_equal))
                fc_shacl_check_fail(check, fc_shacl_check_value(check, i), 0);
        }
    }
    run->stack.count = others.first;
}

/* Records a statement that a closed shape does not allow. Its predicate becomes the result's
 * path. */
static void fail_closed(struct fc_shacl_check *check, const struct fc_rdf_triple *statement)
{
    struct fc_shacl_run *run = check->run;
    struct fc_shacl_result *result = fc_shacl_check_fail(check, statement->o, 0);
    if (!result)
        return;
    struct fc_shacl_path *path = fc_arena_alloc(&run->arena, sizeof *path);
    if (!path) {
        fc_shacl_run_check_alloc(run, false);
        return;
    }
    *path = (struct fc_shacl_path){.kind = FC_SHACL_PATH_PREDICATE,
                                   .predicate = fc_rdf_term(run->data.rdf, statement->p),
                                   .id = FC_RDF_NONE};
    result->path = path;
}

/* Checks sh:closed: a value may have only the properties that the shape lists. Statements in the
 * background graph (the vocabularies) are ignored, because the data is not responsible for them. */
static void check_closed(struct fc_shacl_check *check)
{
    struct fc_shacl_run *run = check->run;
    for (size_t i = 0; i < check->values.count && fc_shacl_run_spend(run, 1); i++) {
        struct fc_shacl_range about =
            fc_shacl_graph_about(&run->data, fc_shacl_node_in_data(fc_shacl_check_value(check, i)));
        bool allowed = false;
        for (size_t k = 0; k < about.count && fc_shacl_run_spend(run, 1); k++) {
            if (k == 0 || about.triples[k].p != about.triples[k - 1].p)
                allowed = is_member(check, about.triples[k].p);
            if (!allowed)
                fail_closed(check, &about.triples[k]);
        }
    }
}

void fc_shacl_check_simple(struct fc_shacl_check *check)
{
    /* The constraints that test each value's term by itself. FC_SHACL_NOT is the first component
     * that refers to another shape, so it is also the number of simple components. */
    static bool (*const term_tests[FC_SHACL_NOT])(const struct fc_shacl_check *,
                                                  const struct fc_rdf_term *) = {
        [FC_SHACL_NODE_KIND] = has_node_kind,   [FC_SHACL_DATATYPE] = has_datatype,
        [FC_SHACL_MIN_EXCLUSIVE] = is_in_range, [FC_SHACL_MIN_INCLUSIVE] = is_in_range,
        [FC_SHACL_MAX_EXCLUSIVE] = is_in_range, [FC_SHACL_MAX_INCLUSIVE] = is_in_range,
        [FC_SHACL_MIN_LENGTH] = has_length,     [FC_SHACL_MAX_LENGTH] = has_length,
        [FC_SHACL_PATTERN] = matches_pattern,   [FC_SHACL_LANGUAGE_IN] = has_language,
    };
    enum fc_shacl_component component = check->constraint->component;
    if (term_tests[component])
        check_terms(check, term_tests[component]);
    else if (component == FC_SHACL_MIN_COUNT)
        fail_unless(check, check->values.count >= check->constraint->number);
    else if (component == FC_SHACL_MAX_COUNT)
        fail_unless(check, check->values.count <= check->constraint->number);
    else if (component == FC_SHACL_CLASS || component == FC_SHACL_IN)
        check_nodes(check, component == FC_SHACL_IN ? is_member : is_instance);
    else if (component == FC_SHACL_HAS_VALUE)
        check_has_value(check);
    else if (component == FC_SHACL_UNIQUE_LANG)
        check_unique_languages(check);
    else if (component == FC_SHACL_EQUALS || component == FC_SHACL_DISJOINT)
        check_equals_or_disjoint(check, component == FC_SHACL_EQUALS);
    else if (component == FC_SHACL_CLOSED)
        check_closed(check);
    else
        check_less_than(check, component == FC_SHACL_LESS_THAN_OR_EQUALS);
}
