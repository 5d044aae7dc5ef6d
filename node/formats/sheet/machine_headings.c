#include "node/formats/sheet/machine_headings.h"

#include <stdio.h>

#include "store/util/ascii.h"
#include "store/util/text/words.h"

enum { TEXT_BYTES = FC_HEADING_NOTE_BYTES + 16 }; /* a longer text is no such heading */

/* The names are folded, and stand between bars. */
static const struct {
    const char *meaning, *names;
} rows[] = {
#include "machine_headings.inc"
};

static bool is_ignored(uint8_t byte)
{
    return byte < 0x80 && !fc_ascii_letter(byte) && !fc_ascii_digit(byte);
}

/* Compares two folded names without their spaces and punctuation. */
static bool is_same_name(struct fc_span a, struct fc_span b)
{
    for (size_t i = 0, j = 0;; i++, j++) {
        while (i < a.len && is_ignored(a.data[i]))
            i++;
        while (j < b.len && is_ignored(b.data[j]))
            j++;
        if (i == a.len || j == b.len)
            return i == a.len && j == b.len;
        if (a.data[i] != b.data[j])
            return false;
    }
}

/* Returns the meaning of a name in the table, or "". */
static const char *meaning_of(struct fc_span name)
{
    char text[2 * TEXT_BYTES];
    const struct fc_span folded = fc_span(text, fc_fold(name, text, sizeof text));
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        for (struct fc_span rest = fc_span_str(rows[i].names + 1); rest.len > 0;)
            if (is_same_name(fc_span_take(&rest, '|'), folded))
                return rows[i].meaning;
    return "";
}

/* Looks up a name without a suffix, among all headings. */
static bool find_name(struct fc_span name, struct fc_heading *heading)
{
    static const char *const periods[] = {"hour", "month", "year", nullptr};
    if (fc_heading_find_name(name, heading))
        return true;
    const char *meaning = meaning_of(name);
    *heading = (struct fc_heading){.synonym = true};
    if (fc_attribute_named(fc_span_str(meaning)) < FC_ATTRIBUTES) {
        heading->field = FC_COL_ATTRIBUTE;
        (void)snprintf(heading->tag, sizeof heading->tag, "%s", meaning);
    } else if (fc_ascii_is_one_of(fc_span_str(meaning), periods)) {
        heading->field = FC_COL_PRICE;
        heading->period = meaning;
    } else if (strcmp(meaning, "title") == 0) {
        heading->field = FC_COL_TITLE;
    } else if (strcmp(meaning, "term") == 0) {
        heading->field = FC_COL_MIN_TERM;
    } else if (strcmp(meaning, "site") == 0) {
        heading->field = FC_COL_PLACE;
    } else {
        return false;
    }
    return true;
}

/* Reads what follows an attribute's name: anything in brackets, or a unit as in "MEMORY GB". */
static bool read_unit(struct fc_span suffix, bool has_brackets, struct fc_heading *heading)
{
    const enum fc_attribute attribute = fc_attribute_named(fc_span_str(heading->tag));
    double unused;
    if (has_brackets)
        suffix = fc_ascii_strip(fc_span(suffix.data + 1, suffix.len - 2));
    if (fc_ascii_begins(suffix, "in "))
        suffix = fc_span_from(suffix, strlen("in "));
    const bool is_unit = fc_attributes[attribute].unit == FC_UNIT_GIGABYTES && suffix.len > 1 &&
                         fc_attribute_read_amount(attribute, fc_span_str("1"), suffix, &unused);
    if (suffix.len >= sizeof heading->note || !(has_brackets || is_unit))
        return false;
    (void)snprintf(heading->note, sizeof heading->note, "%.*s", (int)suffix.len, suffix.data);
    return true;
}

/* Reads the text as a name of `len` bytes, and a suffix that suits it. */
static bool find_with_suffix(const char *text, size_t len, struct fc_heading *heading,
                             struct fc_sheet_note *note)
{
    const struct fc_span suffix = fc_ascii_strip(fc_span_str(text + len));
    const bool has_brackets =
        suffix.len > 1 && strchr("([", suffix.data[0]) && strchr(")]", suffix.data[suffix.len - 1]);
    if (!find_name(fc_span(text, len), heading))
        return false;
    if (suffix.len > 0)
        heading->suffix_at = len;
    heading->synonym = true;
    *note = fc_sheet_note_of_heading(text, heading);
    if (suffix.len == 0)
        return true;
    if (heading->field == FC_COL_ATTRIBUTE)
        return read_unit(suffix, has_brackets, heading);
    if (heading->field == FC_COL_PRICE || heading->field == FC_COL_MIN_TERM)
        return has_brackets || !note->remark[0];
    return false;
}

/* Whether a name can end before this byte: at the end of a word, or within "MemoryGiB". */
static bool may_end_name(const char *text, size_t at)
{
    const uint8_t before = (uint8_t)text[at - 1], after = (uint8_t)text[at];
    if (is_ignored(before))
        return false;
    return is_ignored(after) || (before >= 'a' && before <= 'z' && fc_ascii_upper(after));
}

bool fc_machine_heading_find(const char *text, struct fc_heading *heading,
                             struct fc_sheet_note *note)
{
    char spaced[TEXT_BYTES];
    size_t len = strlen(text);
    if (len >= sizeof spaced || fc_ascii_digit((uint8_t)text[0]))
        return false;
    memcpy(spaced, text, len + 1);
    for (char *at = strchr(spaced, '_'); at; at = strchr(at, '_'))
        *at = ' ';
    while (len > 0 && strchr(" *:.", spaced[len - 1]))
        spaced[--len] = '\0';

    /* "EUR/month" is a price without a name. */
    *heading = (struct fc_heading){.field = FC_COL_PRICE, .synonym = true};
    *note = fc_sheet_note_read(FC_COL_PRICE, fc_span_str(spaced));
    if (note->currency[0] && note->unit[0] && !note->remark[0])
        return true;
    /* The shortest name comes first, because a longer one would swallow the sign of "Monthly €". */
    for (size_t at = 1; at <= len; at++)
        if (may_end_name(spaced, at) && find_with_suffix(spaced, at, heading, note))
            return true;
    return false;
}

static bool find_any(const char *text, struct fc_heading *heading)
{
    struct fc_sheet_note unused;
    return fc_heading_find(text, heading) || fc_machine_heading_find(text, heading, &unused);
}

bool fc_machine_heading_is_known(const char *text)
{
    struct fc_heading unused;
    return find_any(text, &unused);
}

bool fc_machine_heading_is_size(const struct fc_heading *heading)
{
    const enum fc_attribute attribute = fc_attribute_named(fc_span_str(heading->tag));
    return heading->field == FC_COL_ATTRIBUTE &&
           (attribute == FC_ATTRIBUTE_VCPU || attribute == FC_ATTRIBUTE_RAM);
}

bool fc_machine_headings_in_row(const struct fc_workbook *book, size_t row)
{
    const struct fc_cell *cells = book->cells + book->rows[row].first;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        struct fc_heading heading;
        if (find_any(fc_workbook_text(book, cells[i].text), &heading) &&
            fc_machine_heading_is_size(&heading))
            return true;
    }
    return false;
}

enum fc_sheet_place_role fc_machine_heading_place_role(const char *text)
{
    const char *meaning = meaning_of(fc_span(text, strcspn(text, "([")));
    if (strcmp(meaning, "site") == 0)
        return FC_PLACE_SITE;
    if (strcmp(meaning, "served") == 0)
        return FC_PLACE_UNRELATED;
    return FC_PLACE_DOUBTFUL;
}
