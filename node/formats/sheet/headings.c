#include "node/formats/sheet/headings.h"

#include <pthread.h>
#include <stdio.h>

#include "node/formats/sheet/service.h"
#include "node/formats/table/workbook.h"
#include "store/model/description/attributes.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/ascii.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

enum { SLOTS = 8192 };

/* One row for each language and field. The names have the form "|Title|Name|", and the first is the
 * one that the template uses. */
static const struct {
    const char *language, *field, *names;
} headings[] = {
#include "headings.inc"
};

static_assert(sizeof headings / sizeof headings[0] == FC_HEADING_LANGUAGES * FC_COLS,
              "headings.txt must list every field in every language");

/* The same for attributes, whose names are in the place of the field's. */
static const struct {
    const char *language, *attribute, *names;
} attribute_headings[] = {
#include "attribute_headings.inc"
};

enum { ATTRIBUTE_HEADINGS = sizeof attribute_headings / sizeof attribute_headings[0] };
static_assert(ATTRIBUTE_HEADINGS == FC_HEADING_LANGUAGES * FC_ATTRIBUTES,
              "attribute_headings.txt must list every attribute in every language");

static const char *first_name(size_t language, size_t field)
{
    return headings[language * FC_COLS + field].names + 1;
}

/* A hash table of all names, filled once. */
static struct slot {
    struct fc_span name;
    uint32_t languages; /* 0 in a free slot */
    uint8_t field;
    bool synonym;
    const char *attribute; /* its name, for FC_COL_ATTRIBUTE */
} slots[SLOTS];

static pthread_once_t once = PTHREAD_ONCE_INIT;

/* Words that occur in phrases such as "of the dataset", without case and accents. */
static const char filler_words[] =
    " of the dataset service offer des der zum datensatz datensatzes dienstes angebots in du de "
    "la jeu donnees offre del conjunto datos servicio do dados dei dati servizio van zbioru "
    "danych usługi uslugi aineiston tietoaineiston palvelun andmestiku datove sady skupa "
    "podataka nabora podatkov setului duomenu rinkinio datu kopas adatkeszlet συνολου δεδομενων "
    "του набора от данни на ";

/* Concatenates the text's words without case and accents. Returns the length, or 0 if they do not
 * fit. */
static size_t fold_name(struct fc_span text, char out[FC_HEADING_BYTES])
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    size_t len = 0;
    while (fc_word_next(&reader, &word)) {
        if (len + word.len > FC_HEADING_BYTES)
            return 0;
        memcpy(out + len, word.text, word.len);
        len += word.len;
    }
    return len;
}

/* Returns the slot that holds the name, or else the free slot where it belongs. */
static struct slot *slot_of(struct fc_span name)
{
    char wanted[FC_HEADING_BYTES], stored[FC_HEADING_BYTES];
    struct fc_span folded = fc_span(wanted, fold_name(name, wanted));
    size_t at = fc_quick_hash(0, folded) % SLOTS;
    while (slots[at].languages &&
           !fc_span_eq(folded, fc_span(stored, fold_name(slots[at].name, stored))))
        at = (at + 1) % SLOTS;
    return &slots[at];
}

/* Adds either a field's first name or its synonyms. A name that another field already has stays
 * with that field. */
static void add_names(size_t language, uint8_t field, bool synonyms)
{
    const char *first = first_name(language, field);
    for (const char *at = first; *at; at += strcspn(at, "|") + 1) {
        const bool is_synonym = at != first;
        if (is_synonym != synonyms)
            continue;
        struct fc_span name = fc_span(at, strcspn(at, "|"));
        struct slot *slot = slot_of(name);
        if (!slot->languages)
            *slot = (struct slot){name, 0, field, synonyms};
        if (slot->field == field)
            slot->languages |= 1u << language;
    }
}

static void add_all_names(bool synonyms)
{
    for (size_t i = 0; i < FC_HEADING_LANGUAGES; i++)
        for (uint8_t field = 0; field < FC_COLS; field++)
            add_names(i, field, synonyms);
}

static void add_attribute_name(struct fc_span name, size_t row, bool is_synonym)
{
    struct slot *slot = slot_of(name);
    if (!slot->languages)
        *slot =
            (struct slot){name, 0, FC_COL_ATTRIBUTE, is_synonym, attribute_headings[row].attribute};
    if (slot->attribute)
        slot->languages |= 1U << row / FC_ATTRIBUTES;
}

static void add_attribute_names(void)
{
    for (size_t i = 0; i < ATTRIBUTE_HEADINGS; i++) {
        bool is_synonym = false;
        for (struct fc_span rest = fc_span_str(attribute_headings[i].names + 1); rest.len > 0;
             is_synonym = true)
            add_attribute_name(fc_span_take(&rest, '|'), i, is_synonym);
        add_attribute_name(fc_span_str(attribute_headings[i].attribute), i, true);
    }
}

/* The templates' names are added first, so that they take precedence over synonyms. */
static void fill_slots(void)
{
    add_all_names(false);
    add_all_names(true);
    add_attribute_names();
}

static bool find_name(struct fc_span name, struct fc_heading *heading)
{
    static const char *const prefixes[] = {"dct:", "dcterms:", "dc:", "dcat:", "dcatap:"};
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (fc_ascii_begins(name, prefixes[i]))
            name = fc_span(name.data + strlen(prefixes[i]), name.len - strlen(prefixes[i]));
    const struct slot *slot = slot_of(name);
    *heading = (struct fc_heading){slot->field, slot->synonym, slot->languages, "", ""};
    if (slot->attribute)
        (void)snprintf(heading->tag, sizeof heading->tag, "%s", slot->attribute);
    return slot->languages != 0 && (slot->field != FC_COL_ATTRIBUTE || slot->attribute);
}

/* Like find_name, but ignores filler words: "Name of the dataset" is a synonym of whatever "Name"
 * means. */
static bool find_name_without_fillers(struct fc_span name, struct fc_heading *heading)
{
    char rest[FC_HEADING_BYTES], spaced[FC_WORD_BYTES_MAX + 3];
    struct fc_word_reader reader = fc_word_reader(name);
    struct fc_word word;
    size_t len = 0;
    if (find_name(name, heading))
        return true;
    while (fc_word_next(&reader, &word)) {
        (void)snprintf(spaced, sizeof spaced, " %.*s ", (int)word.len, word.text);
        if (strstr(filler_words, spaced))
            continue;
        if (len + word.len > sizeof rest)
            return false;
        memcpy(rest + len, word.text, word.len);
        len += word.len;
    }
    bool found = find_name(fc_span(rest, len), heading);
    heading->synonym = true;
    return found;
}

/* Whether a language tag starts with a known two-letter code. Only such a tag is written in
 * brackets, as in "Title (de)", because others could be mistaken for a unit or a note. */
static bool is_plain_tag(const char *tag)
{
    const struct fc_code *code =
        strcspn(tag, "-") == 2 ? fc_code_find(FC_CODES_LANGUAGE, fc_span(tag, 2)) : nullptr;
    return code && fc_rdf_language_ok(fc_span_str(tag));
}

/* Whether the text before any brackets is a unit or a tax word: the end of "Price per month" or of
 * "Prix HT (€/mois)". */
static bool is_price_suffix(const char *text)
{
    char words[FC_PRICE_TEXT_BYTES], unit[FC_LOCAL_BYTES];
    const struct fc_span before = fc_ascii_strip(fc_span(text, strcspn(text, "([")));
    (void)snprintf(words, sizeof words, "%.*s", (int)before.len, before.data);
    const bool has_tax = fc_price_words_take_tax(words) != FC_SHEET_TAX_UNSTATED;
    return words[0] ? fc_sheet_normalise_unit(fc_span_str(words), unit) : has_tax;
}

/* Reads what follows a name: "(de)", "_de", "@de", "(German)", "(MB)" or the 2 of "Keyword 2".
 * `mark` is the character before the suffix. Returns whether the suffix suits the field. */
static bool read_suffix(char mark, struct fc_span suffix, struct fc_heading *heading)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[heading->field];
    char text[FC_HEADING_NOTE_BYTES];
    bool bracket = mark == '(' || mark == '[';
    (void)snprintf(text, sizeof text, "%.*s", (int)suffix.len, suffix.data);
    const struct fc_code *language = fc_code_find(FC_CODES_LANGUAGE, suffix);
    /* The suffix is, in this order: a language tag, a language's name, any other note in brackets,
     * a price's unit or tax word, or a number. Only text has a language, and only a list may be
     * spread over numbered columns. */
    if (field->type == FC_VALUE_TEXT &&
        (is_plain_tag(text) || (mark == '@' && fc_rdf_language_ok(suffix)))) {
        for (size_t i = 0; text[i] && text[i] != '-'; i++)
            text[i] |= 0x20; /* to lower case */
        memcpy(heading->tag, text, strlen(text) + 1);
    } else if (field->type == FC_VALUE_TEXT && language) {
        (void)snprintf(heading->tag, sizeof heading->tag, "%s", language->code);
    } else if (bracket) {
        memcpy(heading->note, text, strlen(text) + 1);
    } else if (field->type == FC_VALUE_PRICE && is_price_suffix(text)) {
        heading->synonym = true;
    } else {
        return field->list && text[0] && !text[strspn(text, "0123456789")];
    }
    return true;
}

/* Tries each way to split the text into a name and a suffix, the longest name first. */
static bool find_with_suffix(const char *text, bool (*find)(struct fc_span, struct fc_heading *),
                             struct fc_heading *heading)
{
    size_t len = strlen(text);
    while (len > 0 && strchr(" *:)]", text[len - 1]))
        len--;
    for (size_t at = len; at-- > 1;) {
        struct fc_span suffix = fc_ascii_trim(fc_span(text + at + 1, len - at - 1));
        if (strchr("([@_-.:/ \n", text[at]) && find(fc_span(text, at), heading) &&
            read_suffix(text[at], suffix, heading)) {
            heading->suffix_at = at + 1;
            return true;
        }
    }
    return false;
}

/* Handles a clash that comes from ignoring punctuation. "Price (unit)" has the same letters as the
 * heading "Price unit", but it means the price, with a note. If the text has brackets and as a
 * whole matches a field that buyers of services filter by, this function tries to read it as a name
 * and a suffix instead, unless that gives the same field, as in "Subcontractor(s)". */
static bool find_with_note(const char *text, struct fc_heading *heading)
{
    struct fc_heading full_match;
    return strpbrk(text, "([") && find_name(fc_span_str(text), &full_match) &&
           fc_sheet_is_buyers_field(full_match.field) &&
           find_with_suffix(text, find_name, heading) &&
           (heading->field != full_match.field || heading->field == FC_COL_ATTRIBUTE);
}

/* Returns the period that a word such as "Monthly", or the "Monats" of "Monatspreis", names. */
static const char *period_of_prefix(struct fc_span word)
{
    static const char *const periods[] = {"hour", "day", "month", "year", nullptr};
    static const char *const joints[] = {"", "s", "es"};
    char unit[FC_LOCAL_BYTES];
    for (size_t i = 0; i < sizeof joints / sizeof joints[0]; i++) {
        if (word.len < 3 + strlen(joints[i]) || !fc_span_ends(word, joints[i]) ||
            !fc_sheet_normalise_unit(fc_span(word.data, word.len - strlen(joints[i])), unit))
            continue;
        const int at = fc_span_index(fc_span_str(unit), periods);
        return at >= 0 ? periods[at] : nullptr;
    }
    return nullptr;
}

static bool find_with_period(const char *text, struct fc_heading *heading)
{
    for (size_t at = 1; text[at - 1] && text[at - 1] != ' ' && text[at]; at++) {
        const char *period = period_of_prefix(fc_span(text, at));
        if (!period ||
            !(find_name(fc_span_str(text + at), heading) ||
              find_with_suffix(text + at, find_name, heading)) ||
            heading->field != FC_COL_PRICE)
            continue;
        heading->period = period;
        heading->synonym = true;
        heading->suffix_at += heading->suffix_at > 0 ? at : 0;
        return true;
    }
    return false;
}

bool fc_heading_find(const char *text, struct fc_heading *heading)
{
    if (strlen(text) > FC_HEADING_BYTES || fc_cell_is_error(fc_span_str(text)))
        return false;
    pthread_once(&once, fill_slots);
    /* Look for a suffix before dropping filler words: the "de" of "Title (de)" is a language, but
     * "de" is also a filler. */
    return find_with_note(text, heading) || find_name(fc_span_str(text), heading) ||
           find_with_suffix(text, find_name, heading) ||
           find_with_suffix(text, find_name_without_fillers, heading) ||
           find_name_without_fillers(fc_span_str(text), heading) || find_with_period(text, heading);
}

bool fc_heading_is_known(const char *text)
{
    struct fc_heading heading;
    return fc_heading_find(text, &heading);
}

bool fc_heading_find_name(struct fc_span name, struct fc_heading *heading)
{
    pthread_once(&once, fill_slots);
    return find_name(name, heading);
}

/* Rates how near a folded heading is to a folded name, or returns 0. A misspelling is nearer than a
 * heading that only contains the name, and then a longer name is nearer. */
static size_t nearness(struct fc_span text, struct fc_span name)
{
    enum { CONTAINED_BYTES_MIN = 4, BYTES_PER_EDIT = 4 };
    const unsigned edits_max = (unsigned)name.len / BYTES_PER_EDIT;
    if (text.len <= FC_WORD_BYTES_MAX && name.len <= FC_WORD_BYTES_MAX) {
        const unsigned edits = fc_word_edits(text, name, edits_max);
        if (edits <= edits_max)
            return FC_HEADING_BYTES - edits;
    }
    if (name.len >= CONTAINED_BYTES_MIN && memmem(text.data, text.len, name.data, name.len))
        return name.len;
    return 0;
}

void fc_heading_write_nearest(const char *text, int language, char out[FC_HEADING_BYTES])
{
    char wanted[FC_HEADING_BYTES], stored[FC_HEADING_BYTES];
    const struct fc_span folded = fc_span(wanted, fold_name(fc_span_str(text), wanted));
    const uint32_t languages = 1U | 1U << language; /* English is the first */
    size_t best = 0;
    pthread_once(&once, fill_slots);
    for (const struct slot *slot = slots; slot < slots + SLOTS; slot++) {
        const bool has_no_column = slot->field == FC_COL_ATTRIBUTE && !slot->attribute;
        if (!(slot->languages & languages) || has_no_column || slot->field == FC_COL_TOKEN)
            continue;
        const size_t rating = nearness(folded, fc_span(stored, fold_name(slot->name, stored)));
        if (rating <= best)
            continue;
        best = rating;
        fc_heading_write(slot->field, language, slot->attribute ? slot->attribute : "", out);
    }
}

const char *fc_heading_language_tag(size_t language)
{
    return headings[language * FC_COLS].language;
}

int fc_heading_language(const char *tag)
{
    for (int i = 0; i < FC_HEADING_LANGUAGES; i++)
        if (fc_ascii_eq(fc_span(tag, strcspn(tag, "-_")), fc_heading_language_tag(i)))
            return i;
    return -1;
}

const char *fc_heading_attribute_names(enum fc_attribute attribute, int language)
{
    return attribute_headings[((size_t)language * FC_ATTRIBUTES) + attribute].names;
}

static char *write_attribute(enum fc_attribute attribute, int language, char out[FC_HEADING_BYTES])
{
    const char *name = fc_heading_attribute_names(attribute, language) + 1;
    const char *unit = fc_attributes[attribute].unit == FC_UNIT_WEEKLY_HOURS
                           ? ""
                           : fc_attribute_unit_symbol(attribute);
    (void)snprintf(out, FC_HEADING_BYTES, "%.*s%s%s%s", (int)strcspn(name, "|"), name,
                   unit[0] ? " (" : "", unit, unit[0] ? ")" : "");
    return out;
}

char *fc_heading_write(enum fc_sheet_field_id field, int language, const char *tag,
                       char out[FC_HEADING_BYTES])
{
    const char *name = first_name(language, field);
    const char *before_tag = "", *after_tag = "";
    if (field == FC_COL_ATTRIBUTE && fc_attribute_named(fc_span_str(tag)) < FC_ATTRIBUTES)
        return write_attribute(fc_attribute_named(fc_span_str(tag)), language, out);
    if (is_plain_tag(tag)) {
        before_tag = " (";
        after_tag = ")";
    } else if (tag[0]) {
        before_tag = "@";
    }
    (void)snprintf(out, FC_HEADING_BYTES, "%.*s%s%s%s", (int)strcspn(name, "|"), name, before_tag,
                   tag, after_tag);
    return out;
}
