#include "node/formats/sheet/column_note.h"

#include <stdio.h>

#include "node/formats/sheet/durations.h"
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

static void set_remark(struct fc_sheet_note *note, struct fc_span text)
{
    if (!note->remark[0])
        (void)snprintf(note->remark, sizeof note->remark, "%.*s",
                       (int)fc_utf8_fit(text, sizeof note->remark - 1), text.data);
}

/* Only the EU's languages count, because "(UK)" and "(CH)" are codes of languages too. */
static bool is_language(struct fc_span text)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LANGUAGE, text);
    return code && fc_heading_language(code->code) >= 0 && !fc_span_contains(text, " ") &&
           fc_sheet_from_first_sign(text).len == 0;
}

/* Whether the text only says what kind of value the column has, as a unit does: "country", "URL",
 * or the pattern of a date. */
static bool names_value_type(enum fc_sheet_value_type type, struct fc_span text)
{
    if (type == FC_VALUE_COUNTRY || type == FC_VALUE_COMPANY)
        return fc_price_word_is(text, "country");
    if (type == FC_VALUE_LINK)
        return fc_ascii_eq(text, "URL") || fc_ascii_eq(text, "link");
    return type == FC_VALUE_DATE && text.len == strlen("DD.MM.YYYY") &&
           fc_span_is_made_of(text, "ADGJMRTYadgjmrty./-");
}

/* Moves the first currency in "in EUR per month" to the note, with the preposition before it. */
static void take_currency(char *text, struct fc_sheet_note *note)
{
    static const char *const prepositions[] = {"in ", "en ", "em ", "i ", "w ", "v ", nullptr};
    for (size_t at = 0, len; text[at] && !note->currency[0]; at += len + (text[at + len] != '\0')) {
        len = strcspn(text + at, " /");
        if (len == 0 || !fc_local_parse_currency(fc_span(text + at, len), note->currency))
            continue;
        const size_t start = fc_ascii_is_one_of(fc_span(text, at), prepositions) ? 0 : at;
        const char *rest = text + at + len + strspn(text + at + len, " /");
        memmove(text + start, rest, strlen(rest) + 1);
        return;
    }
}

/* Reads a tax word, a currency and a unit, each of which the note may have once. Returns whether
 * there is nothing else. */
static bool read_price_terms(enum fc_sheet_field_id field, struct fc_span part,
                             struct fc_sheet_note *note)
{
    char text[FC_PRICE_TEXT_BYTES];
    if (part.len >= sizeof text)
        return false;
    (void)snprintf(text, sizeof text, "%.*s", (int)part.len, part.data);
    if (note->tax == FC_SHEET_TAX_UNSTATED)
        note->tax = fc_price_words_take_tax(text);
    take_currency(text, note);
    struct fc_span unit = fc_ascii_trim(fc_span_str(text));
    if (unit.len == 0)
        return true;
    if (fc_ascii_begins(unit, "in ")) /* "in days" */
        unit = fc_span_from(unit, strlen("in "));
    if (note->unit[0] || !fc_sheet_normalise_unit(unit, note->unit))
        return false;
    return field != FC_COL_SETUP_FEE || strcmp(note->unit, FC_SERVICE_ONCE) == 0;
}

/* Reads a minimum term, or a country as in "in Finland". */
static bool read_plan_condition(struct fc_span part, struct fc_sheet_note *note)
{
    if (!note->min_term[0] && fc_sheet_read_term(part, note->min_term))
        return true;
    if (note->country || fc_sheet_from_first_sign(part).len > 0 ||
        !fc_price_word_is(fc_span_take(&part, ' '), "in"))
        return false;
    note->country = fc_sheet_find_country(part);
    return note->country != nullptr;
}

struct fc_sheet_note fc_sheet_note_read(enum fc_sheet_field_id field, struct fc_span text)
{
    struct fc_sheet_note note = {};
    while (text.len > 0) {
        size_t len = 0;
        while (len < text.len && !strchr(",;()[]\n", text.data[len]))
            len++;
        const struct fc_span part = fc_ascii_strip(fc_span(text.data, len));
        text = fc_span_from(text, len < text.len ? len + 1 : len);
        const bool is_column_number =
            fc_sheet_fields[field].list && part.len <= 2 && fc_span_is_made_of(part, "0123456789");
        if (part.len == 0 || is_column_number || fc_price_word_is(part, "optional") ||
            names_value_type(fc_sheet_fields[field].type, part))
            continue;
        struct fc_sheet_note extended = note;
        if (field == FC_COL_PRICE && read_plan_condition(part, &note))
            continue;
        if (read_price_terms(field, part, &extended))
            note = extended;
        else if (!is_language(part))
            set_remark(&note, part);
    }
    return note;
}

/* Returns the country code that a name ends with, or an empty span. Finding the heading has dropped
 * it if it is also a filler word, like the last word of "Subcontractors IN". */
static struct fc_span final_country(struct fc_span name)
{
    if (name.len <= 3 || name.data[name.len - 3] != ' ' ||
        fc_span_is_made_of(name, FC_ASCII_UPPER " -"))
        return fc_span_str("");
    const struct fc_span code = fc_span_from(name, name.len - 2);
    const char *country =
        fc_span_is_made_of(code, FC_ASCII_UPPER) ? fc_sheet_find_country(code) : nullptr;
    return country && strcmp(country, "EU") != 0 && !is_language(code) ? code : fc_span_str("");
}

struct fc_sheet_note fc_sheet_note_of_heading(const char *heading, const struct fc_heading *meaning)
{
    struct fc_span text = fc_span_str(heading);
    if (!fc_sheet_makes_promise(meaning->field))
        return (struct fc_sheet_note){};
    /* A final star marks a required column. */
    while (text.len > 0 && strchr(" *:", text.data[text.len - 1]))
        text.len--;
    const struct fc_span name = meaning->suffix_at ? fc_span_head(text, meaning->suffix_at) : text;
    struct fc_sheet_note note = fc_sheet_note_read(meaning->field, fc_span_from(text, name.len));
    if (meaning->period && note.unit[0] && strcmp(note.unit, meaning->period) != 0)
        set_remark(&note, fc_span_str(note.unit));
    else if (meaning->period)
        (void)snprintf(note.unit, sizeof note.unit, "%s", meaning->period);
    struct fc_span bare = fc_ascii_strip(name);
    while (bare.len > 0 && strchr(" *([-", bare.data[bare.len - 1]))
        bare.len--;
    set_remark(&note, fc_sheet_from_first_sign(bare));
    set_remark(&note, final_country(bare));
    return note;
}
