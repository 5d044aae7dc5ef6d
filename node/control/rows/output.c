/* Output of fact rows (fact_rows.h): as JSON, and as text for spreadsheets and the command line. */
#include "node/control/render/dataset_files.h"
#include "node/control/rows/fact_rows.h"

#include "node/control/rows/machine_columns.h"
#include "node/os/terminal.h"
#include "store/util/append.h"

const char *fc_row_standing_name(enum fc_row_standing standing)
{
    static const char *const names[] = {nullptr,  "attested", "provider", "claimed",
                                        "future", "ended",    "invalid"};
    return names[standing];
}

bool fc_row_item_is_visible(const struct fc_row_item *item)
{
    return item->text || item->note || item->warning;
}

bool fc_row_is_visible(const struct fc_fact_row *row)
{
    for (uint32_t i = 0; i < row->count; i++)
        if (fc_row_item_is_visible(&row->items[i]))
            return true;
    return false;
}

const struct fc_fact_row *fc_fact_row_named(const struct fc_fact_rows *rows, const char *name)
{
    for (uint32_t i = 0; i < rows->count; i++)
        if (strcmp(rows->list[i].name, name) == 0 && fc_row_is_visible(&rows->list[i]))
            return &rows->list[i];
    return nullptr;
}

/* -- cells ------------------------------------------------------------------------------------- */

/* Appends "standing: text (warning; note; URLs)". */
static void append_item(const struct fc_row_item *item, const char *catalogue_url,
                        struct fc_buf *out)
{
    const bool has_own_link =
        fc_files_is_link(item->href) && (!item->text || strcmp(item->href, item->text) != 0);
    const char *const remarks[] = {item->warning, item->note, has_own_link ? item->href : nullptr,
                                   item->evidence.href};
    const size_t start = out->len;
    unsigned count = 0;
    if (item->standing_text)
        fc_buf_format(out, "%s: ", item->standing_text);
    fc_buf_text(out, item->text ? item->text : "");
    for (size_t i = 0; i < sizeof remarks / sizeof remarks[0]; i++) {
        if (!remarks[i])
            continue;
        if (count++ > 0)
            fc_buf_text(out, "; ");
        else if (item->text)
            fc_buf_text(out, " (");
        fc_buf_format(out, "%s%s", remarks[i] == item->evidence.href ? catalogue_url : "",
                      remarks[i]);
    }
    if (item->text && count > 0)
        fc_buf_text(out, ")");
    /* A line break in a claim must not start a line that reads as attested. */
    for (size_t i = start; item->standing_text && i < out->len; i++)
        if (out->data[i] < ' ')
            out->data[i] = ' ';
}

void fc_fact_row_append_items(const struct fc_fact_row *row, const char *catalogue_url,
                              struct fc_buf *out)
{
    const char *separator = "";
    for (uint32_t i = 0; i < row->count; i++) {
        if (!fc_row_item_is_visible(&row->items[i]))
            continue;
        fc_buf_text(out, separator);
        append_item(&row->items[i], catalogue_url, out);
        separator = row->layout == FC_ROW_LINES ? "\n" : ", ";
    }
}

void fc_fact_row_append_basis(const struct fc_fact_row *row, const struct fc_words *words,
                              struct fc_buf *out)
{
    if (row->basis)
        fc_buf_format(out, "\n%s", row->basis);
    for (uint32_t i = 0; i < row->source_count; i++) {
        if (i == 0)
            fc_buf_format(out, "\n%s: ", fc_word(words, "field.origin"));
        else
            fc_buf_text(out, " · ");
        append_item(&row->sources[i], "", out);
    }
}

/* -- JSON -------------------------------------------------------------------------------------- */

static void put_optional_text(struct fc_json *json, const char *key, const char *text)
{
    if (text)
        fc_json_text(json, key, text);
}

static void put_item(struct fc_json *json, const char *key, const struct fc_row_item *item)
{
    fc_json_object(json, key);
    put_optional_text(json, "text", item->text);
    put_optional_text(json, "brief", item->brief);
    put_optional_text(json, "href", item->href);
    put_optional_text(json, "note", item->note);
    put_optional_text(json, "warning", item->warning);
    put_optional_text(json, "footnote", item->footnote);
    put_optional_text(json, "copied_by", item->copied_by);
    if (item->is_heading)
        fc_json_bool(json, "heading", true);
    put_optional_text(json, "standing", fc_row_standing_name(item->standing));
    put_optional_text(json, "standing_text", item->standing_text);
    if (item->evidence.href) {
        fc_json_object(json, "evidence");
        fc_json_text(json, "text", item->evidence.text);
        fc_json_text(json, "href", item->evidence.href);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_items(struct fc_json *json, const char *key, const struct fc_row_item *items,
                      uint32_t count)
{
    if (count == 0)
        return;
    fc_json_array(json, key);
    for (uint32_t i = 0; i < count; i++)
        put_item(json, nullptr, &items[i]);
    fc_json_end(json);
}

static void put_texts(struct fc_json *json, const char *key, struct fc_desc_strings texts)
{
    if (texts.count == 0)
        return;
    fc_json_array(json, key);
    for (uint32_t i = 0; i < texts.count; i++)
        fc_json_text(json, nullptr, texts.items[i]);
    fc_json_end(json);
}

static void put_row(struct fc_json *json, const struct fc_fact_row *row)
{
    static const char *const sections[] = {"key", "details", "party", "access"};
    static const char *const layouts[] = {"lines", "list", "tags", "codes"};
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", row->name);
    fc_json_text(json, "label", row->label);
    fc_json_text(json, "section", sections[row->section]);
    fc_json_text(json, "layout", layouts[row->layout]);
    fc_json_bool(json, "compared", row->compared);
    put_optional_text(json, "basis", row->basis);
    fc_json_array(json, "items");
    for (uint32_t i = 0; i < row->count; i++)
        if (fc_row_item_is_visible(&row->items[i]))
            put_item(json, nullptr, &row->items[i]);
    fc_json_end(json);
    put_items(json, "sources", row->sources, row->source_count);
    put_items(json, "card_items", row->card_items, row->card_item_count);
    put_texts(json, "card", row->card);
    fc_json_end(json);
}

static void put_cells(struct fc_json *json, const struct fc_row_item cells[FC_MACHINE_CELLS])
{
    unsigned count = 0;
    for (unsigned i = 0; i < FC_MACHINE_CELLS; i++) {
        if (!fc_row_item_is_visible(&cells[i]))
            continue;
        if (count++ == 0)
            fc_json_object(json, "cells");
        put_item(json, fc_machine_column_name(i), &cells[i]);
    }
    if (count > 0)
        fc_json_end(json);
}

void fc_fact_rows_json(struct fc_json *json, const struct fc_fact_rows *rows)
{
    fc_json_array(json, "rows");
    for (uint32_t i = 0; i < rows->count; i++)
        if (fc_row_is_visible(&rows->list[i]))
            put_row(json, &rows->list[i]);
    fc_json_end(json);
    put_cells(json, rows->cells);
    put_items(json, "marks", rows->marks, rows->mark_count);
    put_texts(json, "remarks", rows->remarks);
}

/* -- lines ------------------------------------------------------------------------------------- */

/* Prints one line: `*label`, then the texts that are not NULL. Sets `*label` to "", so that only a
 * row's first line shows the label. */
static void print_line(FILE *out, const char **label, const char *const *texts, size_t count)
{
    const char *separator = "";
    (void)fprintf(out, "%-14s", *label);
    *label = "";
    for (size_t i = 0; i < count; i++) {
        if (texts[i]) {
            (void)fputs(separator, out);
            fc_terminal_put_unwrapped(out, fc_span_str(texts[i]));
            separator = " | ";
        }
    }
    (void)fputc('\n', out);
}

static void print_row(const struct fc_fact_row *row, FILE *out)
{
    const char *label = row->command_label;
    for (uint32_t i = 0; i < row->count; i++) {
        const struct fc_row_item *item = &row->items[i];
        /* If the text is itself the URL, both members point to the same string. Print it once. */
        const char *href = item->href != item->text ? item->href : nullptr;
        const char *const texts[] = {item->standing_text, item->text, item->warning,
                                     item->note,          href,       item->evidence.key};
        /* An item with codes is printed as those codes, one per line, instead of its texts. */
        for (uint32_t k = 0; k < item->codes.count; k++)
            print_line(out, &label, &item->codes.items[k], 1);
        if (item->codes.count == 0)
            print_line(out, &label, texts, sizeof texts / sizeof texts[0]);
    }
    if (row->basis)
        print_line(out, &label, &row->basis, 1);
    label = "according to";
    for (uint32_t i = 0; i < row->source_count; i++)
        print_line(out, &label, &row->sources[i].text, 1);
}

static void print_warnings(const struct fc_fact_row *row, FILE *out)
{
    for (uint32_t i = 0; i < row->count; i++) {
        const char *const texts[] = {row->label, row->items[i].warning, row->items[i].note};
        const char *label = "caution";
        if (row->items[i].warning)
            print_line(out, &label, texts, sizeof texts / sizeof texts[0]);
    }
}

void fc_fact_rows_print(const struct fc_fact_rows *rows, FILE *out)
{
    for (uint32_t i = 0; i < rows->count; i++)
        if (rows->list[i].command_label)
            print_row(&rows->list[i], out);
        else
            print_warnings(&rows->list[i], out);
}
