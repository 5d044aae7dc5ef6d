/* Evaluates the criteria of a filter (query.h) against an offer, in time linear in the offer's
 * size. The functions add an estimate of their work, in nanoseconds, to a running cost. The factors
 * in those sums are rough; they serve to limit the work that a request may cause.
 *
 * A criterion has a left operand, an operator and a right operand, as in: name like "%water%". In
 * struct fc_dsp_criterion, `rights` are the values of the right operand, and `numbers` those of
 * them that are numeric. The left operand says where to look in the offer, with one or both of
 * these members:
 * - `field` is a property that is extracted from every document, whatever its vocabulary.
 * - `way` is a path through the document, or NULL. It has one property IRI per line, and may end
 *   with "@id", "@type" or "@value".
 *
 * A criterion holds if any value found there satisfies it; for != and "not in", if none is among
 * `rights`. An offer matches if all criteria hold. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/dsp/like.h"
#include "node/http/dsp/policy_id_scan.h"
#include "node/http/dsp/query.h"
#include "store/util/ascii.h"
#include "store/util/sorted.h"

/* Estimated costs of testing a value, and of parsing or scanning one byte. */
enum { VALUE_NS = 100, NUMBER_BYTE_NS = 3, SCAN_BYTE_NS = 2 };

/* The estimated cost of parsing a document: a fixed part, and one for each byte. */
enum { PARSE_NS = 10000, PARSE_BYTE_NS = 20 };

/* The state of testing one offer, criterion by criterion. */
struct matcher {
    const struct fc_dsp_criterion *criterion;
    uint64_t *cost_ns;
    /* A cache of failures, indexed by the number of a node in the document's graph. Each item is
     * the number of the last criterion that the node failed, or 0. */
    uint8_t *failed_criterion;
    uint8_t number; /* the position of `criterion` in the query, counted from 1 */
};

/* -- values ------------------------------------------------------------------------------------ */

static bool parse_number(const char *text, double *out)
{
    char *end = nullptr;
    *out = strtod(text, &end);
    return *text && *end == 0 && !isnan(*out);
}

static int compare_numbers(const void *a, const void *b)
{
    const double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}

/* Precomputes what matching needs: the compiled patterns for "like" and "ilike", and otherwise the
 * right operand's values in sorted order, for binary search. */
enum fc_err fc_dsp_criterion_prepare(struct fc_dsp_criterion *criterion)
{
    if (criterion->op == FC_DSP_LIKE || criterion->op == FC_DSP_ILIKE) {
        const char *pattern = criterion->rights[0];
        /* `words` is a looser pattern, which may_contain_pattern tries on a document's raw bytes.
         * It keeps only ASCII letters and digits: "a-b" becomes "%a%b%". */
        char words[FC_DSP_PATTERN_BYTES_MAX + 2] = "%";
        size_t len = 1;
        for (const char *c = pattern; *c; c++)
            words[len++] = (char)(fc_ascii_alnum((uint8_t)*c) ? *c : '%');
        words[len++] = '%';
        criterion->like = fc_dsp_like_create(fc_span_str(pattern), criterion->op == FC_DSP_ILIKE);
        criterion->words = fc_dsp_like_create(fc_span(words, len), criterion->op == FC_DSP_ILIKE);
        return criterion->like && criterion->words ? FC_OK : FC_E_NOMEM;
    }

    double *numbers = malloc((criterion->right_count + 1) * sizeof *numbers);
    criterion->numbers = numbers;
    if (!numbers)
        return FC_E_NOMEM;
    for (size_t i = 0; i < criterion->right_count; i++)
        if (parse_number(criterion->rights[i], &numbers[criterion->number_count]))
            criterion->number_count++;
    qsort(numbers, criterion->number_count, sizeof *numbers, compare_numbers);
    qsort(criterion->rights, criterion->right_count, sizeof *criterion->rights, fc_compare_strings);
    return FC_OK;
}

/* Compares with the right operand: numerically if both are numbers, else bytewise. */
static int compare_with_operand(const struct fc_dsp_criterion *criterion, const char *value)
{
    double number;
    if (criterion->number_count > 0 && parse_number(value, &number))
        return compare_numbers(&number, criterion->numbers);
    return strcmp(value, criterion->rights[0]);
}

/* Whether the value is among those of the right operand. For a JSON number, 3 equals 3.0. */
static bool is_in(const struct fc_dsp_criterion *criterion, const char *value, bool is_json_number)
{
    double number;
    if (is_json_number && criterion->number_count > 0 && parse_number(value, &number))
        return bsearch(&number, criterion->numbers, criterion->number_count, sizeof number,
                       compare_numbers);
    return bsearch(&value, criterion->rights, criterion->right_count, sizeof value,
                   fc_compare_strings);
}

static bool text_matches(const struct matcher *matcher, const char *value, bool is_json_number)
{
    const struct fc_dsp_criterion *criterion = matcher->criterion;
    const struct fc_span text = fc_span_str(value);
    *matcher->cost_ns +=
        VALUE_NS + (criterion->number_count > 0 ? text.len * NUMBER_BYTE_NS : text.len / 8);
    switch (criterion->op) {
    case FC_DSP_EQUAL:
    case FC_DSP_NOT_EQUAL: /* negated by the caller */
    case FC_DSP_CONTAINS:  /* asks whether a list has an item, not for a substring */
    case FC_DSP_IN:
    case FC_DSP_NOT_IN:
        return is_in(criterion, value, is_json_number);
    case FC_DSP_LIKE:
    case FC_DSP_ILIKE:
        return fc_dsp_like_matches(criterion->like, text, matcher->cost_ns);
    case FC_DSP_LESS:
        return compare_with_operand(criterion, value) < 0;
    case FC_DSP_LESS_OR_EQUAL:
        return compare_with_operand(criterion, value) <= 0;
    case FC_DSP_GREATER:
        return compare_with_operand(criterion, value) > 0;
    case FC_DSP_GREATER_OR_EQUAL:
        return compare_with_operand(criterion, value) >= 0;
    }
    return false;
}

static bool any_text_matches(const struct matcher *matcher, char *const *values, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (values[i] && text_matches(matcher, values[i], false))
            return true;
    return false;
}

/* -- matching the document --------------------------------------------------------------------- */

/* The rest of the path if it begins with this step, else NULL. */
static const char *skip_path_step(const char *path, const char *name)
{
    if (!name)
        return nullptr;
    const size_t len = strlen(name);
    if (strncmp(path, name, len) != 0)
        return nullptr;
    if (path[len] == '\n')
        return path + len + 1;
    return path[len] == '\0' ? path + len : nullptr;
}

static bool value_matches(const struct matcher *matcher, const struct fc_dsp_value *value,
                          const char *path);

static bool any_value_matches(const struct matcher *matcher, const struct fc_dsp_value *values,
                              const char *path)
{
    for (; values; values = values->next)
        if (value_matches(matcher, values, path))
            return true;
    return false;
}

/* Follows the remaining steps of a path from `value`, and tests what is at its end. "@id" applies
 * to a node, and to a string that names one. */
static bool value_matches(const struct matcher *matcher, const struct fc_dsp_value *value,
                          const char *path)
{
    if (value->kind == FC_DSP_LIST)
        return any_value_matches(matcher, value->items, path);
    if (skip_path_step(path, "@type"))
        return any_value_matches(matcher, value->types, "");
    /* At the end of the path, test a node's id or a string, or else the raw JSON of a number or
     * boolean. */
    if (!*path || path[0] == '@') {
        const char *name = fc_dsp_name(value);
        if (name)
            return text_matches(matcher, name, false);
        return value->raw && text_matches(matcher, value->raw, true);
    }

    for (const struct fc_dsp_property *property = value->properties; property;
         property = property->next) {
        const char *rest = skip_path_step(path, property->name);
        *matcher->cost_ns += VALUE_NS / 10;
        if (!rest)
            continue;

        /* The tree has a copy of a graph node for each link to that node, and `source` points to
         * the original. To compare a node's values only once, a failure at the path's last property
         * is cached under the original's number. Nothing is cached for a mere reference, which has
         * no `source`, or for a copy marked `unknown`, which has parts that were not understood. */
        const bool is_last_property = *rest == '\0' || *rest == '@';
        const bool caches_failure = is_last_property && value->source && !value->unknown;
        if (caches_failure && matcher->failed_criterion[value->source->number] == matcher->number)
            return false;
        if (any_value_matches(matcher, property->values, rest))
            return true;
        if (caches_failure)
            matcher->failed_criterion[value->source->number] = matcher->number;
    }
    return false;
}

/* -- matching index fields --------------------------------------------------------------------- */

static bool participant_matches(const struct matcher *matcher, const struct fc_hash *participant)
{
    return text_matches(matcher, fc_hex_of(participant), false);
}

static bool id_matches(const struct matcher *matcher, const struct fc_dsp_offer *offer)
{
    char *key = (char *)fc_span_dup(offer->key);
    bool matches = any_text_matches(matcher, &key, 1) ||
                   (offer->id && text_matches(matcher, offer->id, false));
    free(key);
    return matches;
}

static bool license_matches(const struct matcher *matcher, const struct fc_document *document)
{
    for (uint32_t i = 0; i < document->about.licenses.count; i++) {
        const char *iri = document->about.licenses.items[i].iri;
        if (iri && text_matches(matcher, iri, false))
            return true;
    }
    return any_text_matches(matcher, &document->license, 1);
}

static bool field_matches(const struct matcher *matcher, const struct fc_dsp_offer *offer)
{
    const struct fc_document *document = &offer->document;
    switch (matcher->criterion->field) {
    case FC_DSP_NO_FIELD:
        break;
    case FC_DSP_ID:
        return id_matches(matcher, offer);
    case FC_DSP_NAME:
        return any_text_matches(matcher, &document->name, 1);
    case FC_DSP_DESCRIPTION:
        return any_text_matches(matcher, &document->description, 1);
    case FC_DSP_KEYWORD:
        return any_text_matches(matcher, document->keywords, document->keyword_count);
    case FC_DSP_THEME:
        return any_text_matches(matcher, document->themes, document->theme_count);
    case FC_DSP_PROVIDER:
        return any_text_matches(matcher, (char *[]){document->provider, document->provider_name},
                                2);
    case FC_DSP_PARTICIPANT:
        return participant_matches(matcher, &offer->participant);
    case FC_DSP_KIND:
    case FC_DSP_TYPE:
        return any_text_matches(matcher, &document->kind, 1);
    case FC_DSP_CONTENT_TYPE:
        return any_text_matches(matcher, &document->media_type, 1);
    case FC_DSP_COUNTRY:
        return any_text_matches(matcher, &document->country, 1);
    case FC_DSP_LICENSE:
        return license_matches(matcher, document);
    case FC_DSP_LANGUAGE:
        return any_text_matches(matcher, &document->language, 1);
    case FC_DSP_ENDPOINT:
        return any_text_matches(matcher, &document->endpoint, 1);
    case FC_DSP_ISSUER:
        return any_text_matches(matcher, &document->issuer, 1);
    case FC_DSP_VALID_UNTIL:
        return any_text_matches(matcher, &document->valid_until, 1);
    }
    return false;
}

/* -- matching a whole query -------------------------------------------------------------------- */

static bool is_negated(const struct fc_dsp_criterion *criterion)
{
    return criterion->op == FC_DSP_NOT_EQUAL || criterion->op == FC_DSP_NOT_IN;
}

bool fc_dsp_query_matches(const struct fc_dsp_query *query, const struct fc_dsp_offer *offer,
                          uint64_t *cost_ns)
{
    const struct fc_statements *statements = &offer->document.statements;
    struct fc_dsp_scratch scratch = {};
    struct matcher matcher = {.cost_ns = cost_ns};
    const struct fc_dsp_value *tree = nullptr; /* built when the first criterion needs it */
    bool matches = true;

    while (matcher.number < query->count && matches) {
        matcher.criterion = &query->criteria[matcher.number++];
        bool found = field_matches(&matcher, offer);
        /* To follow a path, fc_dsp_frame unfolds the document's graph into a tree with the offer at
         * its root. The tree and the zeroed cache of failures are allocated in `scratch`. */
        if (!found && matcher.criterion->way && !tree) {
            matcher.failed_criterion = fc_dsp_scratch_take(&scratch, statements->node_count);
            tree =
                fc_dsp_frame(&scratch, statements, offer->document.about.node, FC_DSP_FRAME_ALWAYS);
        }
        if (!found && matcher.criterion->way && tree)
            found = value_matches(&matcher, tree, matcher.criterion->way);
        matches = found != is_negated(matcher.criterion);
    }

    *cost_ns += scratch.arena.total_bytes / 2; /* for building the tree */
    fc_dsp_scratch_finish(&scratch);
    return matches;
}

/* Whether any offer of this participant can match the query. */
bool fc_dsp_query_may_match(const struct fc_dsp_query *query, const struct fc_hash *participant)
{
    uint64_t cost_ns = 0;
    for (size_t i = 0; i < query->count; i++) {
        const struct matcher matcher = {.criterion = &query->criteria[i], .cost_ns = &cost_ns};
        /* A criterion that tests only the participant rules out the whole feed if it fails. A
         * positive criterion fails if the participant does not match, and a negated one if it
         * does. */
        if (matcher.criterion->field == FC_DSP_PARTICIPANT && !matcher.criterion->way &&
            participant_matches(&matcher, participant) == is_negated(matcher.criterion)) {
            return false;
        }
    }
    return true;
}

/* -- prefilter on the raw bytes ---------------------------------------------------------------- */

/* Rules out documents without parsing them, by searching their bytes for what a match must contain.
 * When in doubt, it lets a document pass. */
struct prefilter {
    struct fc_span content;
    uint64_t cost_ns;
};

static bool contains(struct fc_span content, const char *text, size_t len)
{
    return memmem(content.data, content.len, text, len) != nullptr;
}

/* The prefilter gives up once it has cost as much as parsing the document would. */
static bool is_over_budget(const struct prefilter *prefilter)
{
    return prefilter->cost_ns > PARSE_NS + PARSE_BYTE_NS * prefilter->content.len;
}

/* Whether a property name or value may occur in the document. JSON-LD can abbreviate an IRI:
 * "http://purl.org/dc/terms/title" may be written "dct:title" or "title". So only the part after
 * the last '#', '/' or ':' is searched for. If that part has a character that JSON escapes, its
 * spelling is unknown and the answer is true. */
static bool may_contain(struct prefilter *prefilter, const char *text, size_t len)
{
    const char *end = text + len, *tail = end;
    for (; tail > text && tail[-1] != '#' && tail[-1] != '/' && tail[-1] != ':'; tail--)
        if (tail[-1] == '"' || tail[-1] == '\\' || (uint8_t)tail[-1] < ' ')
            return true;
    len = (size_t)(end - tail);
    const size_t bytes_per_ns = len < 8 ? len / 2 + 1 : 4; /* longer strings are found faster */
    prefilter->cost_ns += VALUE_NS / 4 + prefilter->content.len / bytes_per_ns;
    return is_over_budget(prefilter) || contains(prefilter->content, tail, len);
}

/* Whether one of the right operand's values may occur. It searches only in a test for equality with
 * a limited number of values, none of them a number: a number has many spellings. */
static bool may_contain_value(struct prefilter *prefilter, const struct fc_dsp_criterion *criterion)
{
    const bool tests_equality = criterion->op == FC_DSP_EQUAL || criterion->op == FC_DSP_CONTAINS ||
                                criterion->op == FC_DSP_IN;
    if (!tests_equality || criterion->number_count > 0 ||
        criterion->right_count > FC_DSP_SOUGHT_VALUES)
        return true;
    for (size_t i = 0; i < criterion->right_count; i++) {
        const size_t len = strlen(criterion->rights[i]);
        prefilter->cost_ns += len * SCAN_BYTE_NS;
        if (is_over_budget(prefilter) || may_contain(prefilter, criterion->rights[i], len))
            return true;
    }
    return false;
}

/* Whether all properties of the path may occur. */
static bool may_contain_path(struct prefilter *prefilter, const struct fc_dsp_criterion *criterion)
{
    const char *step = criterion->way;
    while (*step) {
        size_t len = strcspn(step, "\n");
        prefilter->cost_ns += len * SCAN_BYTE_NS;
        if (*step != '@' && !may_contain(prefilter, step, len))
            return false;
        step += len;
        if (*step == '\n')
            step++;
    }
    return true;
}

/* Whether the criterion can match only if its path and value are written in the document. That is
 * so for a criterion that is not negated and has a path (`way`) but no field.
 *
 * One field can qualify too. A criterion on FC_DSP_TYPE matches either a class in the document or
 * the entry's kind, such as "dataset". The kind is derived, and need not be written anywhere. No
 * kind has a colon, so the criterion qualifies if each of its values has one. */
static bool must_occur_in_text(const struct fc_dsp_criterion *criterion)
{
    if (!criterion->way || is_negated(criterion))
        return false;
    if (criterion->field != FC_DSP_TYPE)
        return criterion->field == FC_DSP_NO_FIELD;
    for (size_t i = 0; i < criterion->right_count; i++)
        if (!strchr(criterion->rights[i], ':'))
            return false;
    return true;
}

/* Whether a title or description may match a pattern: its words must occur, in their order. */
static bool may_contain_pattern(struct prefilter *prefilter,
                                const struct fc_dsp_criterion *criterion)
{
    if (!criterion->words)
        return true;
    if (criterion->field != FC_DSP_NAME && criterion->field != FC_DSP_DESCRIPTION)
        return true;
    if (contains(prefilter->content, "<", 1) || contains(prefilter->content, "&", 1))
        return true; /* HTML can split a word */
    return fc_dsp_like_matches(criterion->words, prefilter->content, &prefilter->cost_ns);
}

/* The prefilter. Returns false only if the unparsed document certainly does not match the query. */
bool fc_dsp_query_may_match_bytes(const struct fc_dsp_query *query, struct fc_span content,
                                  uint64_t *cost_ns)
{
    struct prefilter prefilter = {.content = content};
    bool may_match = true;
    for (size_t i = 0; i < query->count && may_match && !is_over_budget(&prefilter); i++) {
        const struct fc_dsp_criterion *criterion = &query->criteria[i];
        if (must_occur_in_text(criterion))
            may_match =
                may_contain_path(&prefilter, criterion) && may_contain_value(&prefilter, criterion);
        else
            may_match = may_contain_pattern(&prefilter, criterion);
    }

    *cost_ns += prefilter.cost_ns + query->filter.len / 4;
    /* A failed search proves nothing if names and values may be spelt differently. That can be due
     * to Base64 (encoded JSON starts with "eyJ"), to Unicode escapes, to UTF-16 (the search for ""
     * looks for a NUL byte), or to an unfamiliar remote JSON-LD context. */
    return may_match || contains(content, "eyJ", 3) || contains(content, "\\u", 2) ||
           contains(content, "", 1) || fc_dsp_has_unknown_context(content);
}
