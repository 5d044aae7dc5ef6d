/* Lists the items in the cells of one field, each with the remark that qualifies it from outside.
 *
 * A heading's remark qualifies every item in its column. Within a list:
 * - an item in brackets continues the one before it;
 * - an unknown item on a new line, or a lone sign, qualifies the line before it;
 * - an item that ends with a colon qualifies all after it, and so does the label in "Planned: C5".
 * A semicolon is therefore the only safe separator before an unknown item. */
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/translation.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

enum { CONTINUED_BYTES = 200 }; /* of an item to which brackets are still appended */

struct lister {
    struct fc_sheet_item *first, *last;
    struct fc_sheet_item *line;        /* the first item of the last one's line */
    const struct fc_sheet_item *label; /* it qualifies all further items; may be NULL */
    bool is_label_unused;
};

/* Returns the remark in a price's number format, such as the "T€" of thousands. A symbol that
 * several currencies share is no remark. */
static const char *format_remark(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                                 const struct fc_sheet_cell *cell)
{
    static const char *const symbols[] = {"kr", "kr.", "Fr", "Fr.", "¥", "￥", nullptr};
    const struct fc_span shown = fc_ascii_trim(fc_span_str(fc_sheet_format_unit_of(cell)));
    if (fc_sheet_fields[field].type != FC_VALUE_PRICE || fc_ascii_is_one_of(shown, symbols))
        return "";
    const struct fc_sheet_note note = fc_sheet_note_read(field, shown);
    return fc_sheet_copy_text(&reading->model, fc_span_str(note.remark));
}

const char *fc_sheet_column_remark(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                                   const struct fc_sheet_cell *cell)
{
    /* A default value has no column, or that of another field. */
    if (!cell->column || cell->column->meaning.field != field)
        return "";
    /* A bare number takes the heading's words as its unit: "30" under "Notice period (workdays)".
     */
    double number;
    if (fc_sheet_fields[field].type == FC_VALUE_NOTE && cell->column->meaning.note[0] &&
        fc_local_parse_number(cell->text, &number, nullptr))
        return "";
    const char *remark = cell->column->note.remark;
    return remark[0] ? remark : format_remark(reading, field, cell);
}

static bool has_qualified_items(enum fc_sheet_field_id field)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[field].type;
    return fc_sheet_fields[field].list &&
           (field == FC_COL_CATEGORY || (type >= FC_VALUE_PLAN && type <= FC_VALUE_COMPANY));
}

static bool is_known(const struct fc_sheet_item *item, const char *text)
{
    const char *name = nullptr;
    if (item->field == FC_COL_PLANS)
        return strchr(text, ':') || fc_sheet_price_remainder(fc_span_str(text)).len < strlen(text);
    if (fc_sheet_from_first_sign(fc_span_str(text)).len == strlen(text))
        return false;
    if (item->field == FC_COL_CATEGORY)
        return fc_sheet_listed_iri(&item->reading->model, &fc_sheet_fields[item->field], text,
                                   &name) != nullptr ||
               name != nullptr;
    return fc_sheet_is_known_item(fc_sheet_fields[item->field].type, fc_span_str(text));
}

/* One remark is enough to void an item, so it keeps its first. */
static void qualify_line(const struct lister *lister, const struct fc_sheet_item *end,
                         const char *remark)
{
    for (struct fc_sheet_item *each = lister->line; each != end; each = each->next)
        if (!each->remark)
            each->remark = remark;
}

/* Appends the brackets to the last item, whose parser may understand them: "(until 2030)". */
static void continue_line(const struct lister *lister, const char *brackets)
{
    struct fc_sheet_item *last = lister->last;
    struct fc_buf text = {};
    if (strlen(last->text) > CONTINUED_BYTES) {
        qualify_line(lister, nullptr, brackets);
        return;
    }
    fc_buf_format(&text, "%s %s", last->text, brackets);
    last->text = fc_sheet_adopt_buf(&last->reading->model, &text);
    qualify_line(lister, last, brackets);
}

static bool is_bracketed(const char *text)
{
    return strchr("([", text[0]) && strchr(")]", text[strlen(text) - 1]);
}

static bool is_label(const char *text)
{
    return text[strlen(text) - 1] == ':';
}

static bool is_lone_sign(const char *text)
{
    struct fc_word_reader reader = fc_word_reader(fc_span_str(text));
    struct fc_word word;
    return !fc_word_next(&reader, &word) && fc_sheet_from_first_sign(fc_span_str(text)).len > 0;
}

/* Takes an item as a remark on others if it is one, and returns whether it did. */
static bool take_remark(struct lister *lister, const struct fc_sheet_item *item, bool is_new_line)
{
    const struct fc_sheet_item *last = lister->last;
    if (is_bracketed(item->text) && last && !lister->is_label_unused) {
        continue_line(lister, item->text);
        return true;
    }
    if (is_label(item->text) || (is_bracketed(item->text) && !last)) {
        if (lister->is_label_unused)
            return false;
        lister->label = item;
        lister->is_label_unused = true;
        return true;
    }
    /* An unknown company needs no such rule: it is a party, and voids the promise by itself. */
    if (!last || lister->is_label_unused || !(is_new_line || is_lone_sign(item->text)) ||
        fc_sheet_fields[item->field].type == FC_VALUE_COMPANY || is_known(item, item->text) ||
        !is_known(last, last->text))
        return false;
    qualify_line(lister, nullptr, item->text);
    return true;
}

static void append_item(struct lister *lister, struct fc_sheet_item *item, bool is_same_line)
{
    if (lister->label && lister->label != item)
        item->remark = lister->label->text;
    lister->is_label_unused = false;
    *(lister->last ? &lister->last->next : &lister->first) = item;
    lister->last = item;
    if (!is_same_line || !lister->line)
        lister->line = item;
}

/* Makes "Planned: C5" the label of the further items. */
static void take_inline_label(struct lister *lister, const struct fc_sheet_item *item)
{
    const char *colon = strstr(item->text, ": ");
    if (item->field == FC_COL_PLANS || !colon || is_known(item, item->text) ||
        memchr(item->text, '(', (size_t)(colon - item->text)) || !colon[2] ||
        !is_known(item, colon + 2))
        return;
    struct fc_sheet_model *model = &item->reading->model;
    struct fc_sheet_item *label = fc_sheet_alloc(model, sizeof *label);
    if (label) {
        label->text = fc_sheet_copy_text(model, fc_span(item->text, (size_t)(colon - item->text)));
        lister->label = label;
    }
}

static void list_cell(struct lister *lister, struct fc_sheet_item blank)
{
    struct fc_sheet_model *model = &blank.reading->model;
    struct fc_sheet_items items = fc_sheet_items(blank.field, blank.cell->text);
    const bool is_qualified = has_qualified_items(blank.field);
    for (;;) {
        const char separator =
            (char)(items.at > blank.cell->text && *items.at ? items.at[-1] : ';');
        blank.text = fc_sheet_next_item(model, &items);
        struct fc_sheet_item *item = blank.text ? fc_sheet_alloc(model, sizeof *item) : nullptr;
        if (!item)
            return;
        *item = blank;
        if (is_qualified && take_remark(lister, item, separator == '\n'))
            continue;
        append_item(lister, item, !strchr(";|\n", separator));
        if (is_qualified)
            take_inline_label(lister, item);
    }
}

const struct fc_sheet_item *fc_sheet_list_items(struct fc_sheet_reading *reading,
                                                enum fc_sheet_field_id field,
                                                const struct fc_sheet_cell *cells)
{
    struct lister lister = {};
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next) {
        const char *remark = fc_sheet_column_remark(reading, field, cell);
        list_cell(&lister, (struct fc_sheet_item){.reading = reading,
                                                  .field = field,
                                                  .cell = cell,
                                                  .column_remark = remark[0] ? remark : nullptr});
    }
    /* A label that nothing follows is about the line before it, or else is an item. */
    if (lister.is_label_unused && lister.last)
        qualify_line(&lister, nullptr, lister.label->text);
    return lister.is_label_unused && !lister.last ? lister.label : lister.first;
}
