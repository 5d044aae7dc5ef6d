#include <string.h>

#include "store/model/price/currency.h"
#include "store/search/parse/fields.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"
#include "store/util/text.h"
#include "store/util/text/words.h"

#define FIELD_NAME(id, name, ...)         [FC_QUERY_##id] = name,
#define FIELD_OTHER(id, name, other, ...) {other, FC_QUERY_##id},
static const char *const names[FC_QUERY_FIELDS] = {
    [FC_QUERY_ANY] = "",
    FC_FIELD_TABLE(FIELD_NAME) FC_FACET_TABLE(FIELD_NAME) FC_FILTER_TABLE(FIELD_NAME)};
static const struct {
    const char *name; /* empty: there is none */
    enum fc_query_field field;
} aliases[] = {FC_FIELD_TABLE(FIELD_OTHER) FC_FACET_TABLE(FIELD_OTHER) FC_FILTER_TABLE(FIELD_OTHER)};

const char *fc_query_field_name(enum fc_query_field field)
{
    return names[field];
}

const char *fc_facet_name(enum fc_facet facet)
{
    return names[fc_facet_field(facet)];
}

const char *fc_query_note_name(enum fc_query_note note)
{
#define NOTE_NAME(id, name) name,
    static const char *const notes[] = {FC_QUERY_NOTE_TABLE(NOTE_NAME)};
#undef NOTE_NAME
    return notes[note];
}

enum fc_query_field fc_facet_field(enum fc_facet facet)
{
    return (enum fc_query_field)(FC_QUERY_FIRST_FACET + (unsigned)facet);
}

enum fc_facet fc_field_facet(enum fc_query_field field)
{
    const bool is_facet = (unsigned)field >= FC_QUERY_FIRST_FACET;
    return (enum fc_facet)(is_facet ? (unsigned)field - FC_QUERY_FIRST_FACET : FC_FACETS);
}

static uint8_t plain(uint8_t c)
{
    if (c == '_' || c == ' ')
        return '-';
    return c >= 'A' && c <= 'Z' ? (uint8_t)(c | 0x20) : c;
}

bool fc_query_is_same_name(struct fc_span text, struct fc_span name)
{
    if (text.len != name.len)
        return false;
    for (size_t i = 0; i < text.len; i++)
        if (plain(text.data[i]) != plain(name.data[i]))
            return false;
    return true;
}

static bool same(struct fc_span text, const char *name)
{
    return fc_query_is_same_name(text, fc_span_str(name));
}

bool fc_query_is_set(enum fc_query_field field)
{
    const enum fc_facet facet = fc_field_facet(field);
    return (unsigned)facet < FC_FACETS && fc_facets[facet].form == FC_FACET_AS_SET;
}

bool fc_query_sort_find(struct fc_span name, enum fc_query_sort *sort)
{
    static const char *const sorts[] = {"best",  "newest",   "oldest",    "name",
                                        "-name", "modified", "-modified", "price",
                                        "-price", "monthly", "-monthly", "per-vcpu", "-per-vcpu",
                                        "per-gb", "-per-gb", NULL};
    const bool descends = fc_span_has_at(name, 0, "-");
    const enum fc_attribute attribute = fc_attribute_named(fc_span_from(name, descends));
    int found = fc_span_index(name, sorts);
    if (attribute < FC_ATTRIBUTES && fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY)
        found = FC_QUERY_BY_ATTRIBUTE + 2 * (int)attribute + descends;
    if (found >= 0)
        *sort = (enum fc_query_sort)found;
    return found >= 0;
}

bool fc_query_set_currency(struct fc_query *query, struct fc_span code)
{
    char text[4] = "";
    if (code.len == sizeof text - 1)
        memcpy(text, code.data, code.len);
    if (fc_currency_rank(text) == 0)
        return false;
    query->currency = fc_currency_rank(text);
    return true;
}

bool fc_collapse_find(struct fc_span name, enum fc_collapse *collapse)
{
    static const char *const collapses[] = {"none", "service", "provider", "auto", NULL};
    const int found = fc_span_index(name, collapses);
    if (found >= 0)
        *collapse = (enum fc_collapse)found;
    return found >= 0;
}

uint32_t fc_query_character(struct fc_span text, uint16_t at)
{
    return (uint32_t)fc_utf8_length(fc_span(text.data, at < text.len ? at : text.len));
}

enum fc_err fc_query_field_find(struct fc_span name, enum fc_query_field *field)
{
    for (unsigned i = FC_QUERY_NAME; i < FC_QUERY_FIELDS; i++)
        if (same(name, names[i])) {
            *field = (enum fc_query_field)i;
            return FC_OK;
        }
    for (size_t i = 0; i < sizeof aliases / sizeof aliases[0]; i++)
        if (aliases[i].name[0] && same(name, aliases[i].name)) {
            *field = aliases[i].field;
            return FC_OK;
        }
    return FC_E_MISSING;
}

const char *fc_query_field_near(struct fc_span name)
{
    enum { SHORTEST = 4, LONG = 8, LONGEST = 20 };
    unsigned max = name.len >= LONG ? 2 : 1;
    uint8_t folded[LONGEST];
    const char *near = NULL;
    if (name.len < SHORTEST || name.len > LONGEST)
        return NULL;
    for (size_t i = 0; i < name.len; i++)
        folded[i] = plain(name.data[i]);
    for (unsigned i = FC_QUERY_NAME; i < FC_QUERY_FIELDS && !near; i++)
        if (fc_word_edits(fc_span(folded, name.len), fc_span_str(names[i]), max) <= max)
            near = names[i];
    return near;
}

bool fc_query_looks_like_filter(struct fc_span word)
{
    enum { SHORTEST = 3, LONGEST = 30 };
    static const char *const prefixes[] = {
        "adms", "ark",  "arxiv", "cpe",   "crs",  "data",  "dcat",   "dcatap", "dcterms", "dct",
        "did",  "doi",  "edc",   "epsg",  "file", "foaf",  "geo",    "gmd",    "hdl",     "ids",
        "info", "isbn", "iso",   "issn",  "locn", "mailto", "oai",   "odrl",   "orcid",   "owl",
        "prov", "rdf",  "rdfs",  "ror",   "schema", "sha", "simpl",  "skos",   "spdx",    "tag",
        "tel",  "urn",  "uuid",  "vcard", "xsd",  NULL};
    struct fc_span value = word;
    const struct fc_span name = fc_span_take(&value, ':');
    if (name.len < SHORTEST || name.len > LONGEST || value.len == 0 || value.data[0] == '/' ||
        memchr(value.data, ':', value.len) || !fc_ascii_letter(name.data[0]) ||
        fc_ascii_begins(name, "gx-") || fc_ascii_begins(name, "gax-") ||
        !fc_span_is_made_of(fc_span(name.data + 1, name.len - 1), "abcdefghijklmnopqrstuvwxyz-_"))
        return false;
    for (size_t i = 0; prefixes[i]; i++)
        if (same(name, prefixes[i]))
            return false;
    return true;
}

bool fc_query_is_text(enum fc_query_field field)
{
    return field <= FC_QUERY_DESCRIPTION || field == FC_QUERY_PROVIDER;
}

bool fc_query_is_day(enum fc_query_field field)
{
    return field == FC_QUERY_VALID_FROM || field == FC_QUERY_VALID_UNTIL;
}

bool fc_query_is_date(enum fc_query_field field)
{
#define IS_FIELD(id, ...) field == FC_QUERY_##id ||
    return FC_FILTER_DATE_TABLE(IS_FIELD) false;
#undef IS_FIELD
}

bool fc_query_takes(enum fc_query_field field, enum fc_query_match match)
{
    if (fc_query_is_date(field))
        return match == FC_QUERY_RANGE || match == FC_QUERY_EQUAL;
    if (fc_query_is_day(field))
        return match == FC_QUERY_RANGE;
    if (fc_query_is_text(field))
        return match != FC_QUERY_RANGE &&
               (match != FC_QUERY_EQUAL || field == FC_QUERY_PROVIDER || field == FC_QUERY_NAME);
    if (field == FC_QUERY_PARTICIPANT || field == FC_QUERY_PLACE)
        return match == FC_QUERY_EQUAL || match == FC_QUERY_WORD;
    return match == FC_QUERY_EQUAL;
}

/* -- building ---------------------------------------------------------------------------------- */

void fc_query_init(struct fc_query *query)
{
    memset(query, 0, sizeof *query);
    query->limit = 20;
    query->snippets = true;
}

enum fc_err fc_query_clause(struct fc_query *query, bool negated)
{
    if (query->clause_count == FC_QUERY_CLAUSES_MAX)
        return FC_E_BOUND;
    query->clauses[query->clause_count++] =
        (struct fc_query_clause){.first = query->term_count, .negated = negated};
    return FC_OK;
}

enum fc_err fc_query_choice(struct fc_query *query)
{
    enum fc_err err = fc_query_clause(query, false);
    if (err == FC_OK)
        query->clauses[query->clause_count - 1].chosen = true;
    return err;
}

static enum fc_err add(struct fc_query *query, const struct fc_query_term *term)
{
    if (query->clause_count == 0)
        return FC_E_ARG;
    if (query->term_count == FC_QUERY_TERMS_MAX)
        return FC_E_BOUND;
    query->terms[query->term_count++] = *term;
    query->clauses[query->clause_count - 1].count++;
    return FC_OK;
}

bool fc_query_has_field(const struct fc_query *query, enum fc_query_field field)
{
    for (uint16_t i = 0; i < query->term_count; i++)
        if (query->terms[i].field == field)
            return true;
    return false;
}

bool fc_query_is_about_law(const struct fc_query *query)
{
    return fc_query_has_field(query, FC_QUERY_JURISDICTION) ||
           fc_query_has_field(query, FC_QUERY_JURISDICTION_ONLY);
}

bool fc_query_has_word(struct fc_span value)
{
    struct fc_word_reader reader = fc_word_reader(value);
    struct fc_word word;
    return fc_word_next(&reader, &word);
}

bool fc_query_is_id(struct fc_span text)
{
    return text.len >= 8 && text.len <= 64 && fc_span_is_made_of(text, "0123456789abcdefABCDEF");
}

enum fc_query_match fc_query_match_of(enum fc_query_field field, struct fc_span value)
{
    return field == FC_QUERY_PARTICIPANT && !fc_query_is_id(value) ? FC_QUERY_WORD : FC_QUERY_EQUAL;
}

enum fc_query_match fc_query_typed_match(enum fc_query_field field, struct fc_span value)
{
    return field == FC_QUERY_PLACE && fc_query_has_word(value) ? FC_QUERY_WORD
                                                               : fc_query_match_of(field, value);
}

enum fc_err fc_query_term(struct fc_query *query, enum fc_query_field field,
                          enum fc_query_match match, struct fc_span value)
{
    if (!fc_query_takes(field, match) || match == FC_QUERY_RANGE || value.len == 0 ||
        !fc_utf8_valid(value))
        return FC_E_ARG;
    if (value.len > (size_t)FC_QUERY_TEXT_BYTES_MAX - query->text_len)
        return FC_E_BOUND;
    const struct fc_query_term term = {
        .field = field, .match = match, .at = query->text_len, .len = (uint16_t)value.len};
    enum fc_err err = add(query, &term);
    if (err != FC_OK)
        return err;
    memcpy(query->text + query->text_len, value.data, value.len);
    query->text_len = (uint16_t)(query->text_len + value.len);
    return FC_OK;
}

enum fc_err fc_query_decline(struct fc_query *query, struct fc_span word)
{
    if (word.len == 0 || !fc_utf8_valid(word))
        return FC_E_ARG;
    if (query->declined_count == FC_QUERY_DECLINED_MAX ||
        word.len > (size_t)FC_QUERY_TEXT_BYTES_MAX - query->text_len)
        return FC_E_BOUND;
    query->declined[query->declined_count].at = query->text_len;
    query->declined[query->declined_count++].len = (uint16_t)word.len;
    memcpy(query->text + query->text_len, word.data, word.len);
    query->text_len = (uint16_t)(query->text_len + word.len);
    return FC_OK;
}

void fc_query_demand(struct fc_query *query)
{
    for (uint16_t i = 0; i < query->clause_count; i++)
        query->clauses[i].typed = false;
}

enum fc_err fc_query_range(struct fc_query *query, enum fc_query_field field, int32_t low_day,
                           int32_t high_day)
{
    if (!fc_query_takes(field, FC_QUERY_RANGE))
        return FC_E_ARG;
    const struct fc_query_term term = {
        .field = field, .match = FC_QUERY_RANGE, .low = low_day, .high = high_day};
    return add(query, &term);
}
