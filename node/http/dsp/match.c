/* Query matching: evaluates filter criteria against an offer, in time linear in the offer's size.
 * Each function adds what it did to a cost, in about a nanosecond each. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/dsp/policy_id_scan.h"
#include "node/http/dsp/query.h"
#include "store/util/ascii.h"
#include "store/util/sorted.h"
#include "store/util/text/words.h"

enum { VALUE_NS = 100, NUMBER_BYTE_NS = 3, FOLD_NS = 50, STEP_NS = 2 };

struct matching {
    const struct fc_dsp_criterion *criterion;
    uint64_t *cost_ns;
    uint8_t *seen; /* by node number: the last criterion that its values failed, counted from 1 */
    uint8_t number;
};

/* -- patterns ---------------------------------------------------------------------------------- */

/* An SQL LIKE pattern, in which % matches any run of characters and _ one, for the Shift-And
 * algorithm: bit i of a state says that the text so far matches the pattern's first i positions. */
enum { ANY_ROW = 256, RUN_ROW, ASCII_ROW, ROWS = ASCII_ROW + 0x80 };
enum { FOLDED_BYTES = 64, POSITIONS = 12 * FC_DSP_PATTERN_BYTES_MAX }; /* U+FDFA grows 11-fold */
enum { STATE_WORDS = POSITIONS / 64 + 1 };
struct fc_dsp_like {
    size_t length, words;
    bool fold;
    /* `words` each: the positions that accept a byte; that are _; that follow a %; that accept an
     * ASCII character in any of these ways. */
    uint64_t rows[];
};

/* Consumes a character, and returns the bytes by which it is compared. */
static struct fc_span take_character(struct fc_span *text, bool fold, char room[FOLDED_BYTES])
{
    struct fc_span character = fc_span(text->data, 1);
    while (character.len < text->len && (text->data[character.len] & 0xc0) == 0x80)
        character.len++;
    *text = fc_span_from(*text, character.len);
    if (!fold || character.data[0] <= ' ')
        return character;
    const size_t len = fc_fold(character, room, FOLDED_BYTES);
    return len == 0 && fc_blank_at(character, 0) ? fc_span_str(" ") : fc_span(room, len);
}

static struct fc_dsp_like *like_create(struct fc_span pattern, bool fold)
{
    uint16_t units[POSITIONS]; /* rows */
    char room[FOLDED_BYTES];
    size_t count = 0, length = 0;
    while (pattern.len > 0) {
        const uint8_t first = pattern.data[0];
        const struct fc_span bytes = take_character(&pattern, fold, room);
        for (size_t i = 0; i < bytes.len && count < POSITIONS; i++, length += first != '%')
            units[count++] = first == '%' ? RUN_ROW : first == '_' ? ANY_ROW : bytes.data[i];
    }
    const size_t words = length / 64 + 1;
    struct fc_dsp_like *like = calloc(1, sizeof *like + ROWS * words * sizeof(uint64_t));
    if (!like)
        return NULL;
    *like = (struct fc_dsp_like){length, words, fold};
    for (size_t i = 0, at = 0; i < count; at += units[i++] != RUN_ROW)
        like->rows[units[i] * words + at / 64] |= 1ull << at % 64;
    for (size_t i = 0; i < 0x80 * words; i++) {
        const size_t lower = fold && fc_ascii_upper((uint32_t)(i / words)) ? i + 0x20 * words : i;
        like->rows[ASCII_ROW * words + i] =
            like->rows[lower] | like->rows[ANY_ROW * words + i % words];
    }
    return like;
}

/* Advances the first `words` of a state over what a row accepts. */
static void like_step(const struct fc_dsp_like *like, size_t row, uint64_t *state, size_t words)
{
    const uint64_t *accepts = like->rows + row * like->words;
    const uint64_t *runs = like->rows + RUN_ROW * like->words;
    for (uint64_t i = 0, carry = 0; i < words; i++) {
        const uint64_t moved = state[i] & accepts[i];
        state[i] = moved << 1 | carry | (state[i] & runs[i]);
        carry = moved >> 63;
    }
}

/* Beyond ASCII, a character matches one _, or else byte by byte: "ß" is like "_" and "ss". */
static size_t like_character(const struct fc_dsp_like *like, struct fc_span *text, uint64_t *state,
                             size_t words)
{
    char room[FOLDED_BYTES];
    uint64_t whole[STATE_WORDS];
    const struct fc_span bytes = take_character(text, like->fold, room);
    memcpy(whole, state, words * sizeof *state);
    like_step(like, ANY_ROW, whole, words);
    for (size_t i = 0; i < bytes.len; i++)
        like_step(like, bytes.data[i], state, words);
    for (size_t i = 0; i < words; i++)
        state[i] |= whole[i];
    return FOLD_NS + (bytes.len + 2) * words * STEP_NS;
}

static bool is_like(const struct fc_dsp_like *like, struct fc_span text, uint64_t *cost_ns)
{
    uint64_t state[STATE_WORDS];
    const size_t last = like->words - 1;
    const uint64_t *runs = like->rows + RUN_ROW * like->words, end = 1ull << like->length % 64;
    size_t words = 1; /* of the state that are in use */
    memset(state, 0, like->words * sizeof *state);
    state[0] = 1;
    while (text.len > 0 && (words > 1 || state[0]) && !(state[last] & runs[last] & end)) {
        size_t len = 0;
        words += words <= last && state[words - 1] != 0;
        if (text.data[0] >= 0x80) {
            *cost_ns += like_character(like, &text, state, words);
            continue;
        }
        for (; len < text.len && len < 64 && text.data[len] < 0x80; len++) /* at most one word on */
            like_step(like, ASCII_ROW + text.data[len], state, words);
        *cost_ns += len * words * STEP_NS;
        text = fc_span_from(text, len);
    }
    return state[last] & end;
}

/* -- values ------------------------------------------------------------------------------------ */

static bool is_number(const char *text, double *out)
{
    char *end = NULL;
    *out = strtod(text, &end);
    return *text && *end == 0 && !isnan(*out);
}

static int by_number(const void *a, const void *b)
{
    const double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}

enum fc_err fc_dsp_criterion_prepare(struct fc_dsp_criterion *criterion)
{
    if (criterion->op == FC_DSP_LIKE || criterion->op == FC_DSP_ILIKE) {
        const char *pattern = criterion->rights[0];
        char words[FC_DSP_PATTERN_BYTES_MAX + 2] = "%";
        size_t len = 1;
        for (const char *c = pattern; *c; c++)
            words[len++] = (char)(fc_ascii_alnum((uint8_t)*c) ? *c : '%');
        words[len++] = '%';
        criterion->like = like_create(fc_span_str(pattern), criterion->op == FC_DSP_ILIKE);
        criterion->words = like_create(fc_span(words, len), criterion->op == FC_DSP_ILIKE);
        return criterion->like && criterion->words ? FC_OK : FC_E_NOMEM;
    }
    double *numbers = criterion->numbers = malloc((criterion->right_count + 1) * sizeof *numbers);
    if (!numbers)
        return FC_E_NOMEM;
    for (size_t i = 0; i < criterion->right_count; i++)
        criterion->number_count +=
            is_number(criterion->rights[i], &numbers[criterion->number_count]);
    qsort(numbers, criterion->number_count, sizeof *numbers, by_number);
    qsort(criterion->rights, criterion->right_count, sizeof *criterion->rights, fc_compare_strings);
    return FC_OK;
}

/* Compares with the right operand: numerically if both are numbers, else bytewise. */
static int compare(const struct fc_dsp_criterion *criterion, const char *value)
{
    double number;
    if (criterion->number_count > 0 && is_number(value, &number))
        return by_number(&number, criterion->numbers);
    return strcmp(value, criterion->rights[0]);
}

/* `typed`: the value is a JSON number, so 3 equals 3.0. */
static bool is_in(const struct fc_dsp_criterion *criterion, const char *value, bool typed)
{
    double number;
    if (typed && criterion->number_count > 0 && is_number(value, &number))
        return bsearch(&number, criterion->numbers, criterion->number_count, sizeof number,
                       by_number);
    return bsearch(&value, criterion->rights, criterion->right_count, sizeof value,
                   fc_compare_strings);
}

static bool holds(const struct matching *m, const char *value, bool number)
{
    const struct fc_dsp_criterion *criterion = m->criterion;
    const struct fc_span text = fc_span_str(value);
    *m->cost_ns +=
        VALUE_NS + (criterion->number_count > 0 ? text.len * NUMBER_BYTE_NS : text.len / 8);
    switch (criterion->op) {
    case FC_DSP_EQUAL:
    case FC_DSP_NOT_EQUAL: /* negated by the caller */
    case FC_DSP_CONTAINS:
    case FC_DSP_IN:
    case FC_DSP_NOT_IN:
        return is_in(criterion, value, number);
    case FC_DSP_LIKE:
    case FC_DSP_ILIKE:
        return is_like(criterion->like, text, m->cost_ns);
    case FC_DSP_LESS:
        return compare(criterion, value) < 0;
    case FC_DSP_LESS_OR_EQUAL:
        return compare(criterion, value) <= 0;
    case FC_DSP_GREATER:
        return compare(criterion, value) > 0;
    case FC_DSP_GREATER_OR_EQUAL:
        return compare(criterion, value) >= 0;
    }
    return false;
}

static bool any_holds(const struct matching *m, char *const *values, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (values[i] && holds(m, values[i], false))
            return true;
    return false;
}

/* -- matching the document --------------------------------------------------------------------- */

/* The rest of the path if it begins with this step, else NULL. */
static const char *after_step(const char *way, const char *name)
{
    const size_t len = name ? strlen(name) : 0;
    if (!name || strncmp(way, name, len) != 0 || (way[len] && way[len] != '\n'))
        return NULL;
    return way + len + (way[len] == '\n');
}

static bool value_holds(const struct matching *m, const struct fc_dsp_value *value,
                        const char *way);

static bool any_value_holds(const struct matching *m, const struct fc_dsp_value *values,
                            const char *way)
{
    for (; values; values = values->next)
        if (value_holds(m, values, way))
            return true;
    return false;
}

/* `way`: the remaining steps of the path. "@id" applies to a node, and to a string that names one.
 */
static bool value_holds(const struct matching *m, const struct fc_dsp_value *value, const char *way)
{
    if (value->kind == FC_DSP_LIST)
        return any_value_holds(m, value->items, way);
    if (after_step(way, "@type"))
        return any_value_holds(m, value->types, "");
    if (!*way || way[0] == '@') {
        const char *name = fc_dsp_name(value);
        return name ? holds(m, name, false) : value->raw && holds(m, value->raw, true);
    }
    for (const struct fc_dsp_property *p = value->properties; p; p = p->next) {
        const char *rest = after_step(way, p->name);
        /* A node is in the tree once for each link to it; its values are compared only once. */
        const bool last = rest && (!*rest || *rest == '@') && value->source && !value->unknown;
        *m->cost_ns += VALUE_NS / 10;
        if (last && m->seen[value->source->number] == m->number)
            return false;
        if (rest && any_value_holds(m, p->values, rest))
            return true;
        if (last)
            m->seen[value->source->number] = m->number;
    }
    return false;
}

/* -- matching index fields --------------------------------------------------------------------- */

static bool participant_holds(const struct matching *m, const struct fc_hash *participant)
{
    return holds(m, fc_hex_of(participant), false);
}

static bool id_holds(const struct matching *m, const struct fc_dsp_offer *offer)
{
    char *key = (char *)fc_span_dup(offer->key);
    bool same = any_holds(m, &key, 1) || (offer->id && holds(m, offer->id, false));
    free(key);
    return same;
}

static bool license_holds(const struct matching *m, const struct fc_document *document)
{
    for (uint32_t i = 0; i < document->about.licenses.count; i++) {
        const char *iri = document->about.licenses.items[i].iri;
        if (iri && holds(m, iri, false))
            return true;
    }
    return any_holds(m, &document->license, 1);
}

static bool field_holds(const struct matching *m, const struct fc_dsp_offer *offer)
{
    const struct fc_document *document = &offer->document;
    switch (m->criterion->field) {
    case FC_DSP_NO_FIELD:
        break;
    case FC_DSP_ID:
        return id_holds(m, offer);
    case FC_DSP_NAME:
        return any_holds(m, &document->name, 1);
    case FC_DSP_DESCRIPTION:
        return any_holds(m, &document->description, 1);
    case FC_DSP_KEYWORD:
        return any_holds(m, document->keywords, document->keyword_count);
    case FC_DSP_THEME:
        return any_holds(m, document->themes, document->theme_count);
    case FC_DSP_PROVIDER:
        return any_holds(m, (char *[]){document->provider, document->provider_name}, 2);
    case FC_DSP_PARTICIPANT:
        return participant_holds(m, &offer->participant);
    case FC_DSP_KIND:
    case FC_DSP_TYPE:
        return any_holds(m, &document->kind, 1);
    case FC_DSP_CONTENT_TYPE:
        return any_holds(m, &document->media_type, 1);
    case FC_DSP_COUNTRY:
        return any_holds(m, &document->country, 1);
    case FC_DSP_LICENSE:
        return license_holds(m, document);
    case FC_DSP_LANGUAGE:
        return any_holds(m, &document->language, 1);
    case FC_DSP_ENDPOINT:
        return any_holds(m, &document->endpoint, 1);
    case FC_DSP_ISSUER:
        return any_holds(m, &document->issuer, 1);
    case FC_DSP_VALID_UNTIL:
        return any_holds(m, &document->valid_until, 1);
    }
    return false;
}

/* -- both -------------------------------------------------------------------------------------- */

static bool is_turned(const struct fc_dsp_criterion *criterion)
{
    return criterion->op == FC_DSP_NOT_EQUAL || criterion->op == FC_DSP_NOT_IN;
}

bool fc_dsp_query_matches(const struct fc_dsp_query *query, const struct fc_dsp_offer *offer,
                          uint64_t *cost_ns)
{
    const struct fc_statements *statements = &offer->document.statements;
    struct fc_dsp_scratch scratch = {0};
    struct matching m = {.cost_ns = cost_ns};
    const struct fc_dsp_value *tree = NULL; /* built when the first criterion needs it */
    bool matches = true;
    while (m.number < query->count && matches) {
        m.criterion = &query->criteria[m.number++];
        bool found = field_holds(&m, offer);
        if (!found && m.criterion->way && !tree) {
            m.seen = fc_dsp_scratch_take(&scratch, statements->node_count);
            tree =
                fc_dsp_frame(&scratch, statements, offer->document.about.node, FC_DSP_FRAME_ALWAYS);
        }
        found = found || (m.criterion->way && tree && value_holds(&m, tree, m.criterion->way));
        matches = found != is_turned(m.criterion);
    }
    *cost_ns += scratch.arena.held / 2; /* for building the tree */
    fc_dsp_scratch_finish(&scratch);
    return matches;
}

bool fc_dsp_query_may_match(const struct fc_dsp_query *query, const struct fc_hash *participant)
{
    uint64_t cost_ns = 0;
    for (size_t i = 0; i < query->count; i++) {
        const struct matching m = {.criterion = &query->criteria[i], .cost_ns = &cost_ns};
        if (m.criterion->field == FC_DSP_PARTICIPANT && !m.criterion->way &&
            participant_holds(&m, participant) == is_turned(m.criterion)) {
            return false;
        }
    }
    return true;
}

/* -- prefilter on the raw bytes ---------------------------------------------------------------- */

struct prefilter {
    struct fc_span content;
    uint64_t cost_ns;
};

static bool has(struct fc_span content, const char *text, size_t len)
{
    return memmem(content.data, content.len, text, len) != NULL;
}

/* The prefilter gives up once it has cost as much as parsing the document would. */
static bool is_spent(const struct prefilter *f)
{
    return f->cost_ns > 10000 + 20 * f->content.len;
}

/* Searches for the suffix that every abbreviation of an IRI keeps: prefixed, relative or as a term.
 * Some characters have two spellings in JSON. */
static bool may_have(struct prefilter *f, const char *text, size_t len)
{
    const char *end = text + len, *tail = end;
    for (; tail > text && tail[-1] != '#' && tail[-1] != '/' && tail[-1] != ':'; tail--)
        if (tail[-1] == '"' || tail[-1] == '\\' || (uint8_t)tail[-1] < ' ')
            return true;
    len = (size_t)(end - tail);
    f->cost_ns += VALUE_NS / 4 + f->content.len / (len < 8 ? len / 2 + 1 : 4);
    return is_spent(f) || has(f->content, tail, len);
}

/* Whether one of the values may occur. A number has many spellings. */
static bool may_have_value(struct prefilter *f, const struct fc_dsp_criterion *criterion)
{
    bool may = (criterion->op != FC_DSP_EQUAL && criterion->op != FC_DSP_CONTAINS &&
                criterion->op != FC_DSP_IN) ||
               criterion->number_count > 0 || criterion->right_count > FC_DSP_SOUGHT_VALUES;
    for (size_t i = 0; !may && i < criterion->right_count; i++) {
        const size_t len = strlen(criterion->rights[i]);
        f->cost_ns += len * STEP_NS;
        may = is_spent(f) || may_have(f, criterion->rights[i], len);
    }
    return may;
}

/* Whether all properties of the path may occur. */
static bool may_have_way(struct prefilter *f, const struct fc_dsp_criterion *criterion)
{
    for (const char *step = criterion->way; *step; step += *step == '\n') {
        size_t len = strcspn(step, "\n");
        f->cost_ns += len * STEP_NS;
        if (*step != '@' && !may_have(f, step, len))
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

/* Whether a title or description may match a pattern: its words must occur, in their order. */
static bool may_have_pattern(struct prefilter *f, const struct fc_dsp_criterion *criterion)
{
    return !criterion->words ||
           (criterion->field != FC_DSP_NAME && criterion->field != FC_DSP_DESCRIPTION) ||
           has(f->content, "<", 1) || has(f->content, "&", 1) || /* HTML can split a word */
           is_like(criterion->words, f->content, &f->cost_ns);
}

bool fc_dsp_query_may_match_bytes(const struct fc_dsp_query *query, struct fc_span content,
                                  uint64_t *cost_ns)
{
    struct prefilter f = {.content = content};
    bool may = true;
    for (size_t i = 0; i < query->count && may && !is_spent(&f); i++) {
        const struct fc_dsp_criterion *criterion = &query->criteria[i];
        may = is_only_said(criterion) ? may_have_way(&f, criterion) && may_have_value(&f, criterion)
                                      : may_have_pattern(&f, criterion);
    }
    *cost_ns += f.cost_ns + query->filter.len / 4;
    /* Base64, escapes, UTF-16 and remote contexts can hide names and values. */
    return may || has(content, "eyJ", 3) || has(content, "\\u", 2) || has(content, "", 1) ||
           fc_dsp_has_foreign_context(content);
}
