/* Query matching: evaluates filter criteria against an offer. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/http/dsp/policy_id_scan.h"
#include "node/http/dsp/query.h"
#include "store/model/document/text.h"

/* -- strings ----------------------------------------------------------------------------------- */

/* SQL LIKE patterns: % matches any run of bytes, _ one character. Backtracks to the last % only. */
static bool is_like(const char *text, const char *pattern, bool fold)
{
    const char *star = NULL, *resume = NULL;
    while (*text) {
        bool same = fold ? tolower((unsigned char)*pattern) == tolower((unsigned char)*text)
                         : *pattern == *text;
        if (*pattern == '%') {
            star = ++pattern;
            resume = text;
        } else if (*pattern && (same || *pattern == '_')) {
            bool any = *pattern++ == '_' && *text != '_';
            text++;
            while (any && ((unsigned char)*text & 0xc0) == 0x80)
                text++;
        } else if (star) {
            pattern = star;
            text = ++resume;
        } else {
            return false;
        }
    }
    while (*pattern == '%')
        pattern++;
    return *pattern == 0;
}

static bool is_number(const char *text, double *out)
{
    char *end = NULL;
    *out = strtod(text, &end);
    return *text && *end == 0;
}

/* Compares numerically if both are numbers, else bytewise. */
static int compare(const char *a, const char *b)
{
    double x, y;
    if (is_number(a, &x) && is_number(b, &y))
        return x < y ? -1 : x > y;
    return strcmp(a, b);
}

/* `number`: the value is a JSON number, so 3 equals 3.0. */
static bool is_in(const struct fc_dsp_criterion *criterion, const char *value, bool number)
{
    for (size_t i = 0; i < criterion->right_count; i++) {
        const char *right = criterion->rights[i];
        if ((number ? compare(right, value) : strcmp(right, value)) == 0)
            return true;
    }
    return false;
}

static bool holds(const struct fc_dsp_criterion *criterion, const char *value, bool number)
{
    const char *right = criterion->right_count > 0 ? criterion->rights[0] : "";
    switch (criterion->op) {
    case FC_DSP_EQUAL:
    case FC_DSP_NOT_EQUAL: /* negated by the caller */
    case FC_DSP_CONTAINS:
    case FC_DSP_IN:
    case FC_DSP_NOT_IN:
        return is_in(criterion, value, number);
    case FC_DSP_LIKE:
        return is_like(value, right, false);
    case FC_DSP_ILIKE:
        return is_like(value, right, true);
    case FC_DSP_LESS:
        return compare(value, right) < 0;
    case FC_DSP_LESS_OR_EQUAL:
        return compare(value, right) <= 0;
    case FC_DSP_GREATER:
        return compare(value, right) > 0;
    case FC_DSP_GREATER_OR_EQUAL:
        return compare(value, right) >= 0;
    }
    return false;
}

static bool any_holds(const struct fc_dsp_criterion *criterion, char *const *values, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (values[i] && holds(criterion, values[i], false))
            return true;
    return false;
}

/* -- matching the document --------------------------------------------------------------------- */

static bool is_step(const char *way, const char *name)
{
    size_t len = strcspn(way, "\n");
    return name && strlen(name) == len && memcmp(way, name, len) == 0;
}

static bool value_holds(const struct fc_dsp_criterion *criterion, const struct fc_dsp_value *value,
                        const char *way);

static bool any_value_holds(const struct fc_dsp_criterion *criterion,
                            const struct fc_dsp_value *values, const char *way)
{
    for (; values; values = values->next)
        if (value_holds(criterion, values, way))
            return true;
    return false;
}

/* `way`: the remaining steps of the path. "@id" applies to a node, and to a string that names one.
 */
static bool value_holds(const struct fc_dsp_criterion *criterion, const struct fc_dsp_value *value,
                        const char *way)
{
    if (value->kind == FC_DSP_LIST)
        return any_value_holds(criterion, value->items, way);
    if (is_step(way, "@type"))
        return any_value_holds(criterion, value->types, "");
    if (!*way || way[0] == '@') {
        const char *name = fc_dsp_name(value);
        return name ? holds(criterion, name, false)
                    : value->raw && holds(criterion, value->raw, true);
    }
    const char *rest = way + strcspn(way, "\n");
    for (const struct fc_dsp_property *p = value->properties; p; p = p->next)
        if (is_step(way, p->name) && any_value_holds(criterion, p->values, rest + (*rest == '\n')))
            return true;
    return false;
}

/* -- matching index fields --------------------------------------------------------------------- */

static bool participant_holds(const struct fc_dsp_criterion *criterion,
                              const struct fc_hash *participant)
{
    char digits[65], *value = digits;
    fc_hex(participant->b, 32, digits);
    return any_holds(criterion, &value, 1);
}

static bool id_holds(const struct fc_dsp_criterion *criterion, const struct fc_dsp_offer *offer)
{
    char *key = (char *)fc_span_dup(offer->key);
    bool same = any_holds(criterion, &key, 1) || (offer->id && holds(criterion, offer->id, false));
    free(key);
    return same;
}

static bool license_holds(const struct fc_dsp_criterion *criterion,
                          const struct fc_document *document)
{
    for (uint32_t i = 0; i < document->about.licenses.count; i++) {
        const char *iri = document->about.licenses.items[i].iri;
        if (iri && holds(criterion, iri, false))
            return true;
    }
    return any_holds(criterion, &document->license, 1);
}

static bool field_holds(const struct fc_dsp_criterion *criterion, const struct fc_dsp_offer *offer)
{
    const struct fc_document *document = &offer->document;
    char *value = NULL;
    switch (criterion->field) {
    case FC_DSP_NO_FIELD:
        break;
    case FC_DSP_ID:
        return id_holds(criterion, offer);
    case FC_DSP_NAME:
        value = document->name;
        break;
    case FC_DSP_DESCRIPTION:
        value = document->description;
        break;
    case FC_DSP_KEYWORD:
        return any_holds(criterion, document->keywords, document->keyword_count);
    case FC_DSP_THEME:
        return any_holds(criterion, document->themes, document->theme_count);
    case FC_DSP_PROVIDER:
        return any_holds(criterion, (char *[]){document->provider, document->provider_name}, 2);
    case FC_DSP_PARTICIPANT:
        return participant_holds(criterion, &offer->participant);
    case FC_DSP_KIND:
    case FC_DSP_TYPE:
        value = document->kind;
        break;
    case FC_DSP_CONTENT_TYPE:
        value = document->media_type;
        break;
    case FC_DSP_COUNTRY:
        value = document->country;
        break;
    case FC_DSP_LICENSE:
        return license_holds(criterion, document);
    case FC_DSP_LANGUAGE:
        value = document->language;
        break;
    case FC_DSP_ENDPOINT:
        value = document->endpoint;
        break;
    case FC_DSP_ISSUER:
        value = document->issuer;
        break;
    case FC_DSP_VALID_UNTIL:
        value = document->valid_until;
        break;
    }
    return any_holds(criterion, &value, 1);
}

/* -- both -------------------------------------------------------------------------------------- */

static bool is_turned(const struct fc_dsp_criterion *criterion)
{
    return criterion->op == FC_DSP_NOT_EQUAL || criterion->op == FC_DSP_NOT_IN;
}

bool fc_dsp_query_matches(const struct fc_dsp_query *query, const struct fc_dsp_offer *offer)
{
    const struct fc_document *document = &offer->document;
    struct fc_dsp_scratch scratch = {0};
    const struct fc_dsp_value *tree = NULL; /* built when the first criterion needs it */
    bool matches = true;
    for (size_t i = 0; i < query->count && matches; i++) {
        const struct fc_dsp_criterion *criterion = &query->criteria[i];
        bool found = field_holds(criterion, offer);
        if (!found && criterion->way) {
            tree = tree ? tree
                        : fc_dsp_frame(&scratch, &document->statements, document->about.node,
                                       FC_DSP_FRAME_ALWAYS);
            found = tree && value_holds(criterion, tree, criterion->way);
        }
        matches = found != is_turned(criterion);
    }
    fc_dsp_scratch_finish(&scratch);
    return matches;
}

bool fc_dsp_query_may_match(const struct fc_dsp_query *query, const struct fc_hash *participant)
{
    for (size_t i = 0; i < query->count; i++) {
        const struct fc_dsp_criterion *criterion = &query->criteria[i];
        if (criterion->field == FC_DSP_PARTICIPANT && !criterion->way &&
            participant_holds(criterion, participant) == is_turned(criterion)) {
            return false;
        }
    }
    return true;
}

/* -- prefilter on the raw bytes ---------------------------------------------------------------- */

static bool has(struct fc_span content, const char *text, size_t len)
{
    return memmem(content.data, content.len, text, len) != NULL;
}

/* The suffix that every abbreviation of an IRI keeps: prefixed, relative or as a term. */
static const char *tail_of(const char *text, size_t len)
{
    const char *end = text + len;
    while (end > text && !strchr("#/:", end[-1]))
        end--;
    return end;
}

/* Whether one of the values may occur. A number has many spellings, and some characters have two.
 */
static bool may_have_value(const struct fc_dsp_criterion *criterion, struct fc_span content)
{
    double number;
    bool equal = criterion->op == FC_DSP_EQUAL || criterion->op == FC_DSP_CONTAINS ||
                 criterion->op == FC_DSP_IN;
    if (criterion->right_count > FC_DSP_SOUGHT_VALUES)
        return true;
    for (size_t i = 0; equal && i < criterion->right_count; i++) {
        const char *value = criterion->rights[i], *tail = tail_of(value, strlen(value));
        equal = *tail && !is_number(value, &number) && !strpbrk(tail, "\"\\\n\r\t\b\f") &&
                !has(content, tail, strlen(tail));
    }
    return !equal;
}

/* Whether all properties of the path may occur. */
static bool may_have_way(const struct fc_dsp_criterion *criterion, struct fc_span content)
{
    for (const char *step = criterion->way; *step; step += *step == '\n') {
        size_t len = strcspn(step, "\n");
        const char *tail = tail_of(step, len);
        if (*step != '@' && !has(content, tail, len - (size_t)(tail - step)))
            return false;
        step += len;
    }
    return true;
}

/* An entry's kind is derived, so it does not occur in the document. */
static bool is_only_said(const struct fc_dsp_criterion *criterion)
{
    bool said = criterion->way && !is_turned(criterion) &&
                (criterion->field == FC_DSP_NO_FIELD || criterion->field == FC_DSP_TYPE);
    for (size_t i = 0; said && criterion->field == FC_DSP_TYPE && i < criterion->right_count; i++)
        said = strchr(criterion->rights[i], ':');
    return said;
}

static bool has_folded(struct fc_span content, const char *word, size_t len)
{
    int first = tolower((unsigned char)word[0]);
    for (size_t i = 0; i + len <= content.len; i++) {
        if ((content.data[i] | 0x20) == (first | 0x20) &&
            strncasecmp((const char *)content.data + i, word, len) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether a title or description may match a pattern: every word of it must occur. */
static bool may_have_pattern(const struct fc_dsp_criterion *criterion, struct fc_span content)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    bool fold = criterion->op == FC_DSP_ILIKE;
    if ((criterion->op != FC_DSP_LIKE && !fold) || criterion->right_count == 0 ||
        (criterion->field != FC_DSP_NAME && criterion->field != FC_DSP_DESCRIPTION)) {
        return true;
    }
    for (const char *at = criterion->rights[0]; *(at += strcspn(at, letters));) {
        size_t len = strspn(at, letters);
        if (!(fold ? has_folded(content, at, len) : has(content, at, len)))
            return has(content, "<", 1) || has(content, "&", 1); /* HTML can split a word */
        at += len;
    }
    return true;
}

bool fc_dsp_query_may_match_bytes(const struct fc_dsp_query *query, struct fc_span content)
{
    for (size_t i = 0; i < query->count; i++) {
        const struct fc_dsp_criterion *criterion = &query->criteria[i];
        if (is_only_said(criterion)
                ? !(may_have_way(criterion, content) && may_have_value(criterion, content))
                : !may_have_pattern(criterion, content)) {
            /* Base64, escapes, UTF-16 and remote contexts can hide names and values. */
            return has(content, "eyJ", 3) || has(content, "\\u", 2) || has(content, "", 1) ||
                   fc_dsp_has_foreign_context(content);
        }
    }
    return true;
}
