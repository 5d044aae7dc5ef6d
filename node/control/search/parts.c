#include "node/control/search/parts.h"

#include "node/control/search/filters.h"
#include "node/control/search/translation.h"
#include "node/formats/sentence/tokens.h"
#include "store/search/parse/machine_ranges.h"
#include "store/util/append.h"

#define KIND_NAME(id, name) name,
static const char *const kind_names[] = {FC_SEARCH_PART_KINDS(KIND_NAME)};

static bool is_option(enum fc_search_part_kind kind)
{
    return kind == FC_SEARCH_ORDER || kind == FC_SEARCH_CURRENCY || kind == FC_SEARCH_UNSTATED;
}

static void finish_part(struct fc_search_part *part)
{
    fc_buf_finish(&part->query);
    fc_buf_finish(&part->parameter);
}

/* Takes over the part's buffers. Of two values for one option, the later replaces the earlier, as
 * in a query, except that the parameter `sort` overrides a typed order. */
static void add(struct fc_search_parts *parts, struct fc_search_part part)
{
    size_t at = parts->count;
    parts->failed |= part.query.failed || part.parameter.failed;
    for (size_t i = 0; i < parts->count; i++)
        if (is_option(part.kind) && parts->items[i].kind == part.kind)
            at = i;
    const bool is_overridden = at < parts->count && part.kind == FC_SEARCH_ORDER &&
                               parts->items[at].is_parameter && !part.is_implied;
    if (at == FC_SEARCH_PARTS_MAX || is_overridden) {
        finish_part(&part);
        return;
    }
    if (at == parts->count)
        parts->count++;
    else
        finish_part(&parts->items[at]);
    parts->items[at] = part;
}

static void set_option(struct fc_search_part *part, enum fc_search_part_kind kind,
                       struct fc_span value)
{
    part->kind = kind;
    fc_buf_format(&part->query, "%s:%.*s", kind_names[kind], FC_SPAN_ARGS(value));
    fc_search_query_string_add(&part->parameter, kind_names[kind], value);
}

/* -- parameters -------------------------------------------------------------------------------- */

static struct fc_span first_name(struct fc_span query_string)
{
    return fc_span_take(&query_string, '=');
}

/* Takes the parameters of one filter: those with the same name, or a town and its radius. */
static struct fc_span take_filter(struct fc_span *rest)
{
    const struct fc_span name = first_name(*rest);
    struct fc_span filter = fc_span_take(rest, '&');
    while (rest->len > 0 &&
           (fc_span_eq(first_name(*rest), name) || fc_span_has_at(*rest, 0, "near_km=")))
        filter.len += strlen("&") + fc_span_take(rest, '&').len;
    return filter;
}

static void add_parameter(struct fc_search_parts *parts, struct fc_span parameter)
{
    struct fc_search_part part = {.is_parameter = true};
    struct fc_span value = parameter;
    const struct fc_span name = fc_span_take(&value, '=');
    if (fc_span_eq(parameter, fc_span_str("currency=auto")))
        return;
    for (enum fc_search_part_kind kind = FC_SEARCH_ORDER; kind <= FC_SEARCH_UNSTATED; kind++) {
        if (fc_span_eq(name, fc_span_str(kind_names[kind]))) {
            set_option(&part, kind, value);
            add(parts, part);
            return;
        }
    }
    part.field = fc_search_parameter_to_query(parameter, &part.query);
    if (part.field == FC_QUERY_ANY) {
        parts->failed |= part.query.failed;
        finish_part(&part);
        return;
    }
    fc_buf_put(&part.parameter, parameter);
    add(parts, part);
}

void fc_search_parts_add_parameters(struct fc_search_parts *parts, struct fc_span query_string)
{
    while (query_string.len > 0)
        add_parameter(parts, take_filter(&query_string));
}

/* -- the text ---------------------------------------------------------------------------------- */

/* A second parameter on a field would be an alternative to the first, or replace it. */
static bool is_field_taken(const struct fc_search_parts *parts, enum fc_query_field field)
{
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].field == field)
            return true;
    return false;
}

static enum fc_search_part_kind kind_of(struct fc_span text, const struct fc_query *query)
{
    if (query->currency != 0)
        return FC_SEARCH_CURRENCY;
    if (query->unstated != FC_QUERY_ANY)
        return FC_SEARCH_UNSTATED;
    if (query->clause_count == 0 && fc_span_has_at(text, 0, "sort:"))
        return FC_SEARCH_ORDER;
    for (uint16_t i = 0; i < query->term_count; i++) {
        /* The parser adds the whole text as a title. */
        const struct fc_query_term *term = &query->terms[i];
        const bool is_title = term->field == FC_QUERY_NAME && term->match == FC_QUERY_EQUAL;
        if (term->field != FC_QUERY_ANY && !is_title)
            return FC_SEARCH_FILTER;
    }
    return FC_SEARCH_WORDS;
}

/* Completes and adds a part of the text, whose query is `text`. */
static void add_query(struct fc_search_parts *parts, struct fc_search_part part,
                      struct fc_span text)
{
    struct fc_query query;
    fc_query_init(&query);
    if (fc_query_parse(&query, text, nullptr) != FC_OK)
        return;
    part.kind = kind_of(text, &query);
    if (is_option(part.kind) && !fc_span_contains(text, " ")) {
        (void)fc_span_take(&text, ':');
        set_option(&part, part.kind, text);
        add(parts, part);
        return;
    }
    if (is_option(part.kind))
        part.kind = FC_SEARCH_WORDS;
    fc_buf_put(&part.query, text);
    const bool is_one_clause =
        query.clause_count == 1 || (query.clause_count == 2 && query.clauses[1].instead);
    if (part.kind == FC_SEARCH_FILTER && is_one_clause &&
        !is_field_taken(parts, query.terms[0].field))
        fc_search_clause_to_parameter(&query, &query.clauses[0], &part.parameter);
    if (part.parameter.len > 0)
        part.field = query.terms[0].field;
    add(parts, part);
}

static void add_sentence(struct fc_search_parts *parts, const struct fc_sentence *sentence)
{
    parts->is_sentence = fc_sentence_has(sentence, FC_PART_REQUIREMENT) ||
                         fc_sentence_has(sentence, FC_PART_NOT_APPLIED);
    for (size_t i = 0; i < sentence->part_count; i++) {
        const struct fc_sentence_part *read = &sentence->parts[i];
        const struct fc_span query = fc_span_str(read->query);
        const struct fc_search_part part = {
            .kind = FC_SEARCH_NOT_APPLIED,
            .typed = fc_span(parts->text.data + read->at, read->len),
            .other = fc_span_str(read->other),
            /* The default currency follows the budget. */
            .is_implied = read->kind == FC_PART_DEFAULT && fc_span_has_at(query, 0, "currency:")};
        if (read->kind == FC_PART_NOT_APPLIED)
            add(parts, part);
        else
            add_query(parts, part, query);
    }
}

static size_t word_length(struct fc_span text)
{
    size_t len = 0;
    while (len < text.len && fc_blank_at(text, len) == 0)
        len++;
    return len;
}

static struct fc_span skip_blanks(struct fc_span text)
{
    while (text.len > 0 && fc_blank_at(text, 0) > 0)
        text = fc_span_from(text, fc_blank_at(text, 0));
    return text;
}

/* Returns the length of the piece of syntax that `text` starts with, or else that of its words up
 * to the next such piece. */
static size_t piece_length(struct fc_span text)
{
    size_t len = fc_syntax_length(text);
    if (len > 0)
        return len;
    struct fc_span rest = text;
    while (rest.len > 0 && fc_syntax_length(rest) == 0) {
        len = text.len - rest.len + word_length(rest);
        rest = skip_blanks(fc_span_from(text, len));
    }
    return len;
}

void fc_search_parts_add_text(struct fc_search_parts *parts, struct fc_span text,
                              const struct fc_sentence *sentence)
{
    parts->text = text;
    if (sentence->is_read) {
        add_sentence(parts, sentence);
        return;
    }
    struct fc_span rest = skip_blanks(text);
    for (size_t count = 1; rest.len > 0; count++) {
        struct fc_span piece = rest; /* the last part takes all that is left */
        if (count < FC_SENTENCE_PARTS_MAX && text.len - rest.len < FC_QUERY_TYPED_BYTES_MAX)
            piece.len = piece_length(rest);
        add_query(parts, (struct fc_search_part){.typed = piece}, piece);
        rest = skip_blanks(fc_span_from(rest, piece.len));
    }
}

/* -- the order --------------------------------------------------------------------------------- */

void fc_search_parts_set_order(struct fc_search_parts *parts, const struct fc_query *query)
{
    struct fc_search_part part = {.is_implied = true};
    const enum fc_query_sort order = fc_query_order(query);
    if (order == query->sort && fc_search_parts_find(parts, FC_SEARCH_ORDER))
        return;
    const char *name = "best";
    if (order == FC_QUERY_MONTHLY_UP)
        name = "monthly";
    else if (order == FC_QUERY_NEWEST) /* the front page's */
        name = "newest";
    set_option(&part, FC_SEARCH_ORDER, fc_span_str(name));
    add(parts, part);
}

/* -- the whole --------------------------------------------------------------------------------- */

const struct fc_search_part *fc_search_parts_find(const struct fc_search_parts *parts,
                                                  enum fc_search_part_kind kind)
{
    for (size_t i = 0; i < parts->count; i++)
        if (parts->items[i].kind == kind)
            return &parts->items[i];
    return nullptr;
}

static void put_after(struct fc_buf *out, const char *separator, struct fc_span text)
{
    if (out->len > 0 && text.len > 0)
        fc_buf_text(out, separator);
    fc_buf_put(out, text);
}

static void put_not_applied(struct fc_buf *out, struct fc_span wish)
{
    put_after(out, " ", fc_span_str(FC_SENTENCE_UNAPPLIED_OPEN));
    fc_buf_put(out, wish);
    fc_buf_text(out, FC_SENTENCE_UNAPPLIED_CLOSE);
}

static bool is_kept(const struct fc_search_part *part, struct fc_search_change change)
{
    return part != change.removed && !part->is_implied && !(change.removed_kinds >> part->kind & 1);
}

void fc_search_parts_join(const struct fc_search_parts *parts, struct fc_search_change change,
                          struct fc_buf *text, struct fc_buf *query_string)
{
    struct fc_buf not_applied = {};
    for (size_t i = 0; i < parts->count; i++) {
        const struct fc_search_part *part = &parts->items[i];
        if (!is_kept(part, change))
            continue;
        if (part->kind == FC_SEARCH_NOT_APPLIED)
            put_not_applied(&not_applied, part->typed);
        else if (part->parameter.len > 0)
            put_after(query_string, "&", fc_buf_span(&part->parameter));
        else
            put_after(text, " ", fc_buf_span(&part->query));
    }
    put_after(text, " ", change.added);
    put_after(text, " ", fc_buf_span(&not_applied));
    text->failed |= not_applied.failed;
    fc_buf_finish(&not_applied);
}

void fc_search_parts_finish(struct fc_search_parts *parts)
{
    for (size_t i = 0; i < parts->count; i++)
        finish_part(&parts->items[i]);
    parts->count = 0;
}
