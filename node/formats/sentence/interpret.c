/* Runs the readers, decides whether the text is a sentence about services, and writes the parts. */
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/sentence/internal.h"
#include "store/model/price/currency.h"
#include "store/search/parse/ranges.h"
#include "store/util/append.h"
#include "store/util/pack.h"

#define MACHINE_ROLES                                                                              \
    (FC_ROLE(SERVER) | FC_ROLE(VIRTUAL_MACHINE) | FC_ROLE(CLOUD) | FC_ROLE(STORAGE) |              \
     FC_ROLE(CATEGORY) | FC_ROLE(ENGINE) | FC_ROLE(GPU) | FC_ROLE(GPU_SERIES) | FC_ROLE(UNIT) |    \
     FC_ROLE(LETTER) | FC_ROLE(ATTRIBUTE) | FC_ROLE(MEMORY) | FC_ROLE(SYNTAX))
/* With one of these, a provider's name can be enough. */
#define WISH_ROLES                                                                                 \
    (FC_ROLE(CHEAPEST) | FC_ROLE(CURRENCY) | FC_ROLE(VERSUS) | FC_ROLE(SOVEREIGN) |                \
     FC_ROLE(SCHEME) | FC_ROLE(CODE) | FC_ROLE(NO_COMMITMENT) | FC_ROLE(COMMITMENT) |              \
     FC_ROLE(DEDICATED) | FC_ROLE(LAW))

/* -- typed filters ----------------------------------------------------------------------------- */

static enum fc_weight weight_of_term(const struct fc_query *query, const struct fc_query_term *term)
{
    const enum fc_attribute attribute = fc_field_attribute(term->field);
    const struct fc_code *category = nullptr;
    if (attribute < FC_ATTRIBUTES && fc_attributes[attribute].owner == FC_OF_FLAVOUR)
        return FC_WEIGHT_CERTAIN;
    if (term->field == FC_QUERY_CATEGORY)
        category = fc_code_find(FC_CODES_CATEGORY, fc_span(query->text + term->at, term->len));
    if (category)
        return FC_WEIGHT_MACHINE;
    if (term->field == FC_QUERY_MONTHLY || term->field == FC_QUERY_JURISDICTION_ONLY)
        return FC_WEIGHT_DECISIVE;
    if (term->field == FC_QUERY_HOSTING_ONLY || term->field == FC_QUERY_NEAR)
        return FC_WEIGHT_PLACE;
    if (fc_query_is_machine(term->field) || term->field == FC_QUERY_CERTIFIED)
        return FC_WEIGHT_OTHER;
    return FC_WEIGHT_NONE;
}

/* What the filters say that were typed as such, or that stand beside the text. */
struct given {
    unsigned weights[FC_WEIGHT_CERTAIN + 1]; /* the number of terms with each weight */
    bool has_order, has_currency;
    const char *budget_currency; /* may be NULL */
};

static void read_given(struct fc_reading *reading, struct fc_span text, struct given *given)
{
    struct fc_query query;
    fc_query_init(&query);
    if (fc_query_parse(&query, text, nullptr) != FC_OK)
        return;
    given->has_order |= query.sort != FC_QUERY_BEST || fc_span_contains(text, "sort:best");
    given->has_currency |= query.currency != 0;
    for (uint16_t i = 0; i < query.clause_count; i++) {
        const struct fc_query_term *term = &query.terms[query.clauses[i].first];
        const enum fc_attribute attribute = fc_field_attribute(term->field);
        struct fc_monthly_range range;
        if (query.clauses[i].negated && term->field == FC_QUERY_CATEGORY)
            continue;
        given->weights[weight_of_term(&query, term)]++;
        reading->has_category_filter |= term->field == FC_QUERY_CATEGORY;
        reading->has_size_filter |= !query.clauses[i].negated && attribute <= FC_ATTRIBUTE_GPU &&
                                    attribute != FC_ATTRIBUTE_DISK;
        if (term->field == FC_QUERY_MONTHLY && !given->budget_currency &&
            fc_range_monthly_read(fc_span(query.text + term->at, term->len), 0, &range))
            given->budget_currency = fc_currency_of_rank(range.currency_rank);
    }
}

static bool is_unapplied_wish(const struct fc_reading *reading, size_t index)
{
    return fc_unapplied_wish(fc_phrases_text(reading, index, index)).len > 0;
}

static void read_syntax(struct fc_reading *reading, struct given *given)
{
    read_given(reading, reading->request->filters, given);
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (fc_phrase_is(reading, i, FC_ROLE(SYNTAX)) && !is_unapplied_wish(reading, i))
            read_given(reading, fc_phrases_text(reading, i, i), given);
}

static void keep_syntax(struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count; i++) {
        const struct fc_extent alone = {i, i, false};
        if (is_unapplied_wish(reading, i)) /* it comes from a text that was a sentence */
            fc_decline(reading, alone, FC_WEIGHT_CERTAIN);
        else if (fc_phrase_is(reading, i, FC_ROLE(SYNTAX)))
            fc_decline(reading, alone, FC_WEIGHT_NONE)->kind = FC_PART_VERBATIM;
    }
}

/* -- whether to read the sentence -------------------------------------------------------------- */

/* Whether the text deserves a closer look, which costs lookups. */
static bool may_be_about_services(struct fc_reading *reading)
{
    const uint64_t beside_name = FC_ROLES_PLACE | FC_ROLE(LIKE) | FC_ROLE(NUMBER);
    if (reading->request->filters.len > 0 ||
        fc_phrase_find(reading, MACHINE_ROLES | WISH_ROLES) != FC_NO_PHRASE)
        return true;
    for (size_t i = 0; i < reading->phrase_count && reading->phrase_count > 1; i++)
        if (reading->phrases[i].is_name)
            return fc_phrase_find(reading, beside_name) != FC_NO_PHRASE ||
                   fc_name_is_of_machine(reading, i);
    return false;
}

/* A number, a unit or a currency that no requirement has taken is as unknown as a word. */
static bool is_leftover(const struct fc_reading *reading, size_t index)
{
    const uint64_t measures = FC_ROLE(NUMBER) | FC_ROLE(UNIT) | FC_ROLE(LETTER) |
                              FC_ROLE(CURRENCY) | FC_ROLE(USER) | FC_ROLE(NEAR) | FC_ROLE(PROVIDER);
    return fc_phrase_is_unknown(reading, index) ||
           (fc_phrase_is(reading, index, measures) &&
            !fc_phrase_is(reading, index, FC_ROLES_SMALL | FC_ROLE(NEAR) | FC_ROLE(PERIOD)));
}

static size_t count_leftovers(const struct fc_reading *reading)
{
    size_t count = 0;
    for (size_t i = 0; i < reading->phrase_count; i++)
        count += is_leftover(reading, i);
    return count;
}

/* Counts the unknown words that say what a server is for, as in "a server for my Minecraft". They
 * are no sign of another subject. */
static size_t count_purpose_words(const struct fc_reading *reading)
{
    size_t count = 0;
    bool has_server = false, is_purpose = false;
    for (size_t i = 0; i < reading->phrase_count; i++) {
        if (fc_phrase_is(reading, i, FC_ROLE(FOR)))
            is_purpose = has_server;
        else if (reading->phrases[i].is_used || reading->phrases[i].starts_clause)
            is_purpose = false;
        has_server |=
            (reading->phrases[i].roles & (FC_ROLE(SERVER) | FC_ROLE(VIRTUAL_MACHINE))) != 0;
        count += is_purpose && fc_phrase_is_unknown(reading, i);
    }
    return count;
}

static bool repeats_field(const struct fc_reading *reading, size_t index)
{
    const char *field = reading->requirements[index].field;
    for (size_t i = 0; i < index && field[0]; i++)
        if (strcmp(reading->requirements[i].field, field) == 0)
            return true;
    return false;
}

/* Titles of datasets have machine words too, such as "ice cores" and "gas storage". So the more
 * words are unknown, the more requirements a sentence needs. */
static bool is_about_services(struct fc_reading *reading, const struct given *given,
                              size_t unknown_count)
{
    unsigned weights[FC_WEIGHT_CERTAIN + 1];
    bool admits_place = reading->has_category_filter;
    memcpy(weights, given->weights, sizeof weights);
    for (size_t i = 0; i < reading->requirement_count; i++) {
        const struct fc_requirement *requirement = &reading->requirements[i];
        admits_place |= requirement->admits_place;
        if (!repeats_field(reading, i) || requirement->weight == FC_WEIGHT_CERTAIN)
            weights[requirement->weight]++;
    }
    if (weights[FC_WEIGHT_CERTAIN] > 0 ||
        (unknown_count == 0 && fc_requirement_on(reading, "vcpu")))
        return true;
    if (weights[FC_WEIGHT_MACHINE] == 0 && (weights[FC_WEIGHT_EVERYDAY] == 0 || unknown_count > 0))
        return false;
    /* "Cloud server" is one machine word, but "server" adds something to "GPU". */
    const unsigned count = weights[FC_WEIGHT_MACHINE] + (weights[FC_WEIGHT_EVERYDAY] > 0) +
                           weights[FC_WEIGHT_OTHER] +
                           (admits_place && weights[FC_WEIGHT_PLACE] > 0);
    return weights[FC_WEIGHT_DECISIVE] > 0 || count >= 2 + unknown_count;
}

/* -- words that remain ------------------------------------------------------------------------- */

static void write_query(const struct fc_reading *reading, struct fc_buf *out)
{
    for (size_t i = 0; i < reading->requirement_count;) {
        i += fc_requirements_write(reading, i, out);
        fc_buf_text(out, " ");
    }
    fc_buf_put(out, reading->request->filters);
}

/* Whether a second reading could give the word a meaning, in another language or as a name. */
static bool needs_quotes(const struct fc_reading *reading, size_t index)
{
    struct fc_lexicon_matches matches;
    const struct fc_token *token = &reading->tokens.items[reading->phrases[index].token];
    fc_lexicon_find(token, 1, &matches);
    return matches.count > 0 || token->end != reading->phrases[index].end;
}

/* A word stays only if an entry that passes the filters has it. So "for my Minecraft" does not
 * empty the result. */
static bool keep_word(struct fc_reading *reading, size_t index, struct fc_buf *query)
{
    const struct fc_span word = fc_phrases_text(reading, index, index);
    if (!fc_phrase_is_unknown(reading, index) || memchr(word.data, '"', word.len) ||
        !fc_query_has_word(word) || query->failed ||
        !fc_look_up(reading, 0, "%.*s \"%.*s\"", FC_SPAN_ARGS(*query), FC_SPAN_ARGS(word))
             .has_match)
        return false;
    const char *quote = needs_quotes(reading, index) ? "\"" : "";
    fc_require(reading, (struct fc_extent){index, index, false}, FC_WEIGHT_NONE, "", "%s%.*s%s",
               quote, FC_SPAN_ARGS(word), quote)
        ->kind = FC_PART_WORD;
    fc_buf_format(query, " \"%.*s\"", FC_SPAN_ARGS(word));
    return true;
}

/* Leftovers in a row are listed as one, and a negation takes the leftovers after it. */
static void decline_leftovers(struct fc_reading *reading, size_t first)
{
    struct fc_extent extent = {first, first, false};
    const bool is_negation = fc_phrase_is(reading, first, FC_ROLES_NEGATION);
    for (size_t i = first + 1; i < reading->phrase_count && !reading->phrases[i].starts_clause &&
                               !reading->phrases[i].is_used;
         i++) {
        if (is_leftover(reading, i) ||
            (is_negation && !fc_phrase_is(reading, i, FC_ROLES_SMALL | FC_ROLE(AND))))
            extent.last = i;
        else if (!is_negation || fc_phrase_is(reading, i, FC_ROLE(AND)))
            break;
    }
    fc_decline(reading, extent, FC_WEIGHT_NONE);
}

static void read_leftovers(struct fc_reading *reading)
{
    struct fc_buf query = {};
    write_query(reading, &query);
    for (size_t i = 0; i < reading->phrase_count; i++) {
        /* "backups not needed" */
        if (is_leftover(reading, i) && fc_phrase_is(reading, i + 1, FC_ROLE(NOT_AFTER)))
            fc_decline(reading, (struct fc_extent){i, i + 1, false}, FC_WEIGHT_NONE);
        else if (fc_phrase_is(reading, i, FC_ROLES_NEGATION))
            decline_leftovers(reading, i);
        else if (is_leftover(reading, i))
            (void)keep_word(reading, i, &query);
    }
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (is_leftover(reading, i))
            decline_leftovers(reading, i);
    if (query.failed)
        reading->err = FC_E_NOMEM;
    fc_buf_finish(&query);
}

/* -- the result -------------------------------------------------------------------------------- */

static bool has_part(const struct fc_sentence *sentence, const char *query)
{
    for (size_t i = 0; i < sentence->part_count; i++)
        if (strcmp(sentence->parts[i].query, query) == 0)
            return true;
    return false;
}

static void add_part(struct fc_reading *reading, struct fc_sentence *sentence,
                     struct fc_sentence_part part, const char *query, const char *other)
{
    if (query[0] && has_part(sentence, query))
        return;
    if (sentence->part_count == FC_SENTENCE_PARTS_MAX) {
        reading->is_too_long = true;
        return;
    }
    part.query = strdup(query);
    part.other = strdup(other);
    if (part.query && part.other) {
        sentence->parts[sentence->part_count++] = part;
        return;
    }
    free(part.query);
    free(part.other);
    reading->err = FC_E_NOMEM;
}

/* Adds the part for a requirement and its alternatives, and returns their number. */
static size_t add_requirement(struct fc_reading *reading, size_t index,
                              struct fc_sentence *sentence)
{
    const struct fc_requirement *group = &reading->requirements[index];
    struct fc_buf query = {};
    const size_t count = fc_requirements_write(reading, index, &query);
    struct fc_span typed = fc_phrases_text(reading, group->first, group[count - 1].last);
    if (count == 1 && is_unapplied_wish(reading, group->first))
        typed = fc_unapplied_wish(typed);
    const struct fc_sentence_part part = {.kind = group->kind,
                                          .at =
                                              (uint16_t)(typed.data - reading->request->text.data),
                                          .len = (uint16_t)typed.len};
    fc_buf_append(&query, "", 1);
    if (query.failed)
        reading->err = FC_E_NOMEM;
    else if (group->kind != FC_PART_DEFAULT) /* such as "server" beside a size */
        add_part(reading, sentence, part, (const char *)query.data, count == 1 ? group->other : "");
    fc_buf_finish(&query);
    return count;
}

static void add_defaults(struct fc_reading *reading, const struct given *given,
                         struct fc_sentence *sentence)
{
    const struct fc_sentence_part part = {.kind = FC_PART_DEFAULT};
    const struct fc_requirement *budget = fc_requirement_on(reading, "monthly");
    const char *currency = "EUR";
    char query[sizeof "currency:EUR"];
    if (!given->has_order && !fc_requirement_on(reading, "sort"))
        add_part(reading, sentence, part, "sort:monthly", "");
    if (budget)
        currency = budget->value + strlen(budget->value) - strlen("EUR");
    else if (given->budget_currency)
        currency = given->budget_currency;
    (void)snprintf(query, sizeof query, "currency:%s", currency);
    if (!given->has_currency && !fc_requirement_on(reading, "currency"))
        add_part(reading, sentence, part, query, "");
}

/* The options read best after the filters. */
static int place_in_query(struct fc_span part)
{
    if (fc_span_has_at(part, 0, "sort:"))
        return 1;
    if (fc_span_has_at(part, 0, "currency:"))
        return 2;
    return 0;
}

static void join_parts(struct fc_reading *reading, struct fc_sentence *sentence)
{
    struct fc_buf query = {};
    for (int place = 0; place <= 2; place++) {
        for (size_t i = 0; i < sentence->part_count; i++) {
            const struct fc_span part = fc_span_str(sentence->parts[i].query);
            if (part.len > 0 && place_in_query(part) == place)
                fc_buf_format(&query, "%s%.*s", query.len > 0 ? " " : "", FC_SPAN_ARGS(part));
        }
    }
    reading->is_too_long |= query.len > FC_QUERY_TYPED_BYTES_MAX;
    fc_buf_append(&query, "", 1);
    if (!query.failed)
        sentence->query = strdup((const char *)query.data);
    if (!sentence->query)
        reading->err = FC_E_NOMEM;
    fc_buf_finish(&query);
}

/* An order or a currency that was chosen or typed as such overrides one in words, such as
 * "cheapest". Of two in words, the first counts. */
static void drop_further_options(struct fc_reading *reading, const char *option, bool is_set)
{
    for (size_t i = 0; i < reading->requirement_count; i++) {
        struct fc_requirement *requirement = &reading->requirements[i];
        if (requirement->kind != FC_PART_REQUIREMENT || strcmp(requirement->field, option) != 0)
            continue;
        if (is_set)
            requirement->kind = FC_PART_DEFAULT;
        is_set = true;
    }
}

static bool has_offers_to_compare(struct fc_reading *reading)
{
    return fc_look_up(reading, 0, "vcpu:stated OR ram:stated OR min-term:>=0").has_match;
}

/* An open quotation mark in a typed filter would pair with one that the interpreter adds. */
static bool has_open_quotation(const struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count; i++) {
        const struct fc_span text = fc_phrases_text(reading, i, i);
        bool is_open = false;
        for (size_t at = 0; at < text.len; at++)
            is_open ^= text.data[at] == '"';
        if (is_open && !is_unapplied_wish(reading, i))
            return true;
    }
    return false;
}

static bool read_sentence(struct fc_reading *reading, struct fc_sentence *sentence)
{
    struct given given = {};
    fc_phrases_read(reading);
    if (!may_be_about_services(reading) || has_open_quotation(reading))
        return false;
    read_syntax(reading, &given);
    fc_places_find(reading);
    const bool needs_names = count_leftovers(reading) > 0;
    if (needs_names && !has_offers_to_compare(reading))
        return false;
    fc_names_find(reading);
    fc_mobile_networks_find(reading);
    keep_syntax(reading);
    fc_amounts_read(reading);
    fc_concessions_read(reading);
    fc_wishes_read(reading);
    const size_t unknown_count = count_leftovers(reading);
    fc_places_settle(reading, unknown_count);
    if (!is_about_services(reading, &given, unknown_count - count_purpose_words(reading)) ||
        (!needs_names && !has_offers_to_compare(reading)))
        return false;

    fc_requirements_combine(reading);
    drop_further_options(reading, "sort", given.has_order);
    drop_further_options(reading, "currency", given.has_currency);
    read_leftovers(reading);
    fc_requirements_sort(reading);
    for (size_t i = 0; i < reading->requirement_count;)
        i += add_requirement(reading, i, sentence);
    add_defaults(reading, &given, sentence);
    join_parts(reading, sentence);
    return !reading->is_too_long;
}

enum fc_err fc_interpret(const struct fc_sentence_request *request, struct fc_sentence *out)
{
    *out = (struct fc_sentence){};
    if (request->text.len > FC_SENTENCE_BYTES_MAX || !fc_utf8_valid(request->text) ||
        (request->text.len > 0 && memchr(request->text.data, '\0', request->text.len)))
        return FC_OK;
    enum fc_err err = fc_lexicon_load();
    if (err != FC_OK)
        return err;
    struct fc_reading *reading = calloc(1, sizeof *reading);
    if (!reading)
        return FC_E_NOMEM;
    reading->request = request;
    out->is_read = fc_tokens_read(request->text, &reading->tokens) && read_sentence(reading, out);
    err = reading->err;
    if (!out->is_read || err != FC_OK)
        fc_sentence_finish(out);
    free(reading);
    return err;
}

void fc_sentence_finish(struct fc_sentence *sentence)
{
    for (size_t i = 0; i < sentence->part_count; i++) {
        free(sentence->parts[i].query);
        free(sentence->parts[i].other);
    }
    free(sentence->query);
    *sentence = (struct fc_sentence){};
}

bool fc_sentence_has(const struct fc_sentence *sentence, enum fc_sentence_part_kind kind)
{
    for (size_t i = 0; i < sentence->part_count; i++)
        if (sentence->parts[i].kind == kind)
            return true;
    return false;
}
