/* Applies the cells of one column to one property, changing as few statements as possible. Each
 * item in the cells either marks an old value as kept, or is parsed and added. Old values that no
 * item has marked are then removed.
 *
 * Values are compared by the text that a cell would show for them. So if "Health; Energy" is edited
 * to "Health; Transport", the statement for Health is untouched, with all the details that no cell
 * shows. A value that cannot be shown at all is left alone. A slot is a field in one language. */
#include <strings.h>

#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/site_text.h"

/* One value of the property. */
struct value {
    struct value *next;
    struct fc_sheet_statement *statement;
    const char *shown; /* as a cell would show it */
    /* `is_new`: it comes from the cells and is not yet in the entry. `is_kept`: an item in the
     * cells stands for it. */
    bool is_new, is_kept;
    bool is_misread; /* an earlier release read its text differently, so no item stands for it */
};

struct patch {
    struct fc_sheet_reading *reading;
    struct fc_sheet_node *node;
    enum fc_sheet_field_id field;
    const char *predicate, *language;
    struct value *values, **tail; /* a list, in which the old values come before the new */
    size_t new_count;
    bool filled; /* the cells have a value */
};

struct fc_sheet_cell *fc_sheet_cells_of(const struct fc_sheet_reading *reading,
                                        const struct fc_sheet_row *row,
                                        enum fc_sheet_field_id field)
{
    for (size_t i = 0; i < reading->slot_count; i++)
        if (reading->slots[i].field == field && row->cells[i])
            return row->cells[i];
    return nullptr;
}

void fc_sheet_record_change(struct fc_sheet_reading *reading, const char *heading)
{
    for (size_t i = 0; i < reading->change_count; i++)
        if (strcmp(reading->changes[i], heading) == 0)
            return;
    if (reading->change_count <= FC_SHEET_SLOTS_MAX)
        reading->changes[reading->change_count++] = heading;
}

static bool has_column(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                       const char *language)
{
    for (size_t i = 0; i < reading->slot_count; i++)
        if (reading->slots[i].field == field && reading->merged.has_column[i] &&
            strcasecmp(reading->slots[i].language, language) == 0)
            return true;
    return false;
}

/* Returns the language of the node's values that a slot stands for. A heading such as "Title (de)"
 * states it. For a plain "Title", the first of these rules that applies decides:
 * 1. If the node has untagged text, the column stands for that, and the result is "".
 * 2. If the options name a language that has no column of its own, it is that language.
 * 3. If the cell is `filled`, and exactly one of the node's languages has no column, it is that
 * one.
 * 4. Otherwise the result is "". */
const char *fc_sheet_slot_language(const struct fc_sheet_reading *reading,
                                   const struct fc_sheet_node *node,
                                   const struct fc_sheet_slot *slot, bool filled)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[slot->field];
    const char *option = reading->options->language, *only_language = nullptr;
    bool several = false;
    if (field->type != FC_VALUE_TEXT)
        return ""; /* not slot->language, because the slot may be temporary */
    if (slot->language[0])
        return slot->language;

    const char *predicate = fc_sheet_predicate(node, &field->property);
    for (struct fc_sheet_statement *each = fc_sheet_find_statement(node->first, predicate); each;
         each = fc_sheet_find_statement(each->next, predicate)) {
        if (!each->language[0])
            return "";
        if (has_column(reading, slot->field, each->language))
            continue;
        several = several || (only_language && strcasecmp(only_language, each->language) != 0);
        only_language = each->language;
    }

    if (option && !has_column(reading, slot->field, option))
        return option;
    return only_language && !several && filled ? only_language : "";
}

static struct value *append_value(struct patch *patch, struct fc_sheet_statement *statement,
                                  const char *shown)
{
    struct value *value = fc_sheet_alloc(&patch->reading->model, sizeof *value);
    if (value) {
        *value = (struct value){.statement = statement, .shown = shown};
        *patch->tail = value;
        patch->tail = &value->next;
    }
    return value;
}

/* Marks the values whose text or IRI is `text` as kept. Returns the first, or NULL. */
static struct value *keep_matching(const struct patch *patch, const char *text)
{
    struct value *first = nullptr;
    for (struct value *value = patch->values; value; value = value->next) {
        const struct fc_sheet_node *node = value->statement->node;
        if (value->is_misread)
            continue;
        if (strcmp(value->shown, text) == 0 ||
            (node && node->iri && strcmp(node->iri, text) == 0)) {
            value->is_kept = true;
            if (!first)
                first = value;
        }
    }
    return first;
}

/* Looks for an old value that a spreadsheet program may have reformatted as `item`, such as 1.10 as
 * 1.1. Marks it as kept and returns it, or returns NULL. `parsed` is the item in standard form. A
 * date, size or price with an equal value is kept silently, and any other match causes a
 * warning. */
static struct value *keep_reformatted(const struct patch *patch, const struct fc_sheet_cell *cell,
                                      const char *item, const char *parsed)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[patch->field].type;
    char normal[2][FC_LOCAL_BYTES];
    for (const struct value *old = patch->values; old && !old->is_new; old = old->next) {
        if (type >= FC_VALUE_DATE && type <= FC_VALUE_PRICE &&
            strcmp(fc_sheet_normalise_item(patch->field, nullptr, old->shown, normal[0]),
                   fc_sheet_normalise_item(patch->field, nullptr, parsed, normal[1])) == 0)
            return keep_matching(patch, old->shown);
        if (type == FC_VALUE_DATE || !fc_local_is_reformatted(old->shown, item))
            continue;
        struct fc_sheet_cell place = *cell;
        place.published = old->shown;
        fc_sheet_report(patch->reading, &place, "reformatted", true,
                        "\"%.60s\" was kept, because a spreadsheet program may have turned it into "
                        "\"%.60s\". If you meant to change it, import the cell empty and then edit "
                        "a new export",
                        old->shown, item);
        return keep_matching(patch, old->shown);
    }
    return nullptr;
}

/* An export in German, say, writes the price 1.125 as 1,125. The parser would reject that as
 * ambiguous, so translate it back and compare it with the old values. The same goes for the amount
 * in "from 1.125", since the old price is shown without its conditions here. */
static struct value *keep_exported_amount(const struct patch *patch,
                                          const struct fc_sheet_cell *cell, const char *item)
{
    struct fc_sheet_price price;
    if (fc_local_has_decimal_comma(fc_sheet_layout_of(patch->reading, cell->row)->language))
        item = fc_sheet_from_local(&patch->reading->model, patch->field, item);
    if (patch->field == FC_COL_PRICE && fc_sheet_split_price(fc_span_str(item), &price) &&
        fc_sheet_has_conditions(price.conditions))
        item = price.amount;
    return keep_matching(patch, item);
}

/* Looks for a company that differs only in the order of its countries. */
static struct value *keep_same_company(const struct patch *patch, const char *shown)
{
    for (const struct value *each = patch->values; each; each = each->next)
        if (!each->is_misread && each->statement->node &&
            fc_sheet_is_same_company(each->shown, shown))
            return keep_matching(patch, each->shown);
    return nullptr;
}

/* Returns the value that an item stands for, adding it if it is new. Returns NULL on error. */
static struct value *read_item(struct patch *patch, const struct fc_sheet_item *item)
{
    struct fc_sheet_model *model = &patch->reading->model;
    const struct fc_sheet_cell *cell = item->cell;
    const bool has_remark = item->remark || item->column_remark;
    struct value *value = has_remark ? nullptr : keep_matching(patch, item->text);
    if (!value && !has_remark && fc_sheet_fields[patch->field].type == FC_VALUE_PRICE)
        value = keep_exported_amount(patch, cell, item->text);
    if (value)
        return value;

    /* The item may be another spelling of a value that is already listed. Parse it, and compare
     * again: by IRI, by its rendered text, and as a reformatted number or date. */
    struct fc_sheet_statement *parsed = fc_sheet_alloc(model, sizeof *parsed);
    if (!parsed || !fc_sheet_read_value(item, parsed))
        return nullptr;
    parsed->language = patch->language;
    const char *shown = fc_sheet_render_value(model, patch->field, parsed);
    value = keep_matching(patch, parsed->node && parsed->node->iri ? parsed->node->iri : shown);
    if (!value)
        value = keep_matching(patch, shown);
    if (!value && fc_sheet_fields[patch->field].type == FC_VALUE_COMPANY)
        value = keep_same_company(patch, shown);
    if (!value && !has_remark)
        value = keep_reformatted(patch, cell, item->text, shown);
    if (value)
        return value;

    if (++patch->new_count > FC_SHEET_ITEMS_MAX) {
        fc_sheet_report(patch->reading, cell, "too_large", false,
                        "the list has more than the limit of %d values: shorten it",
                        FC_SHEET_ITEMS_MAX);
        return nullptr;
    }
    value = append_value(patch, parsed, shown);
    if (value)
        value->is_new = value->is_kept = true;
    return value;
}

/* Text that an export shortened is very long, and ends with FC_SHEET_CUT_MARK. */
bool fc_sheet_check_readable(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    size_t len = strlen(cell->text), mark_len = strlen(FC_SHEET_CUT_MARK);
    if (len <= FC_SHEET_SHOWN_BYTES / 2 ||
        strcmp(cell->text + len - mark_len, FC_SHEET_CUT_MARK) != 0)
        return true;
    fc_sheet_report(reading, cell, "not_editable", false,
                    "the export shortened this cell: undo the edit, or replace all its text");
    return false;
}

/* Returns true if the item is a placeholder such as "n/a", which the caller skips. But if an old
 * value has exactly this text, that value is marked as kept and the result is false. */
static bool handle_placeholder(const struct patch *patch, const char *item)
{
    enum fc_sheet_value_type type = fc_sheet_fields[patch->field].type;
    if (fc_sheet_is_service_value(patch->field))
        return fc_sheet_service_value_is_empty(patch->field, item) && !keep_matching(patch, item);
    /* Free text is taken as it is, and a file needs a real URL. */
    const bool is_file_url = type == FC_VALUE_URL && fc_sheet_is_file_field(patch->field);
    if (type == FC_VALUE_PLAIN || type == FC_VALUE_TEXT || is_file_url)
        return false;
    return fc_local_is_placeholder(item) && !keep_matching(patch, item);
}

/* Reports a list that has "none" beside another value, and returns whether it did. */
static bool report_contradiction(const struct patch *patch, const struct fc_sheet_cell *cell,
                                 const struct value *a, const struct value *b)
{
    const bool a_is_none = strcmp(a->shown, FC_SERVICE_NONE) == 0;
    const bool b_is_none = strcmp(b->shown, FC_SERVICE_NONE) == 0;
    if (!fc_sheet_takes_none(patch->field) || a_is_none == b_is_none)
        return false;
    fc_sheet_report(patch->reading, cell, "conflict", false,
                    "the list says \"none\", but also has \"%.80s\": remove one of them",
                    a_is_none ? b->shown : a->shown);
    return true;
}

/* Reads all items into the list of values. Returns false on error. */
static bool read_cells(struct patch *patch, const struct fc_sheet_cell *cells)
{
    struct fc_sheet_reading *reading = patch->reading;
    const struct value *previous = nullptr;
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next)
        if (!fc_sheet_check_readable(reading, cell))
            return false;
    for (const struct fc_sheet_item *item = fc_sheet_list_items(reading, patch->field, cells); item;
         item = item->next) {
        if (fc_sheet_is_unread_marker(patch->field, item->text))
            continue;
        /* "Active" is as good as no status, but not under "Service status (planned)". */
        const bool is_qualified_status = patch->field == FC_COL_STATUS && item->column_remark &&
                                         !fc_local_is_placeholder(item->text);
        if (!is_qualified_status && !item->remark && handle_placeholder(patch, item->text))
            continue;
        const struct value *value = read_item(patch, item);
        if (!value || (previous && report_contradiction(patch, item->cell, previous, value)))
            return false;
        if (previous && value != previous && !fc_sheet_fields[patch->field].list) {
            fc_sheet_report(reading, item->cell, "conflict", false,
                            "row %u has another value for the same offer: make them equal, or "
                            "give different offers different IDs",
                            reading->book.rows[cells->row].number);
            return false;
        }
        previous = value;
        patch->filled = true;
    }
    return true;
}

/* If the patch replaces one agent with another, and the old one is a blank node that nothing else
 * refers to, this only changes its name, so that its other details survive. Returns whether it
 * did. */
static bool rename_agent(const struct patch *patch)
{
    const struct value *old = patch->values, *added = old ? old->next : nullptr;
    const bool has_two_values = added && !added->next;
    const bool is_replacement = has_two_values && !old->is_new && !old->is_kept && added->is_new;
    if (fc_sheet_fields[patch->field].type != FC_VALUE_AGENT || !is_replacement)
        return false;
    const struct fc_sheet_node *agent = old->statement->node;
    struct fc_sheet_statement *label = agent ? fc_sheet_label(agent) : nullptr;
    if (!label || agent->iri || agent->references > 1 || added->statement->node->iri)
        return false;
    label->text = added->shown;
    return true;
}

/* If `added` is an edited form of a certificate, company or plan that is about to be removed,
 * copies to it those statements of the old node that no cell shows. */
static void keep_details(const struct patch *patch, const struct value *added)
{
    for (const struct value *old = patch->values; old && !old->is_new; old = old->next)
        if (!old->is_kept)
            fc_sheet_copy_hidden_details(&patch->reading->model, patch->field, old->statement->node,
                                         added->statement->node);
}

/* Adds the new values, removes the old ones that were not kept, and returns whether anything
 * changed. A field that is not a list shows only its first value, so only that is replaced, unless
 * the cell is empty. */
static bool apply_patch(const struct patch *patch)
{
    const bool replaces_all = fc_sheet_fields[patch->field].list || !patch->filled;
    bool changed = false;
    if (rename_agent(patch))
        return true;
    for (const struct value *value = patch->values; value; value = value->next) {
        const bool is_replaced_first = value == patch->values && patch->new_count > 0;
        if (value->is_new) {
            if (fc_sheet_is_service_value(patch->field))
                keep_details(patch, value);
            fc_sheet_add_statement(&patch->reading->model, patch->node, patch->predicate,
                                   *value->statement);
            changed = true;
        } else if (!value->is_kept && (replaces_all || is_replaced_first)) {
            fc_sheet_remove_statement(patch->node, value->statement);
            changed = true;
        }
    }
    return changed;
}

static bool is_exported(const struct fc_sheet_reading *reading)
{
    return fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN) != nullptr;
}

/* Whether the cells may be those from which an earlier release made the service. Importing them
 * again corrects what that release misread, whereas an unedited export changes nothing. */
static bool is_own_sheet(const struct patch *patch)
{
    return fc_sheet_is_service_field(patch->field) &&
           patch->reading->model.origin == FC_ORIGIN_SHEET && !is_exported(patch->reading);
}

static bool is_misread(const struct patch *patch, const struct value *old)
{
    if (!is_own_sheet(patch))
        return false;
    if (!old->statement->node)
        return fc_sheet_takes_town(patch->field) &&
               fc_sheet_read_site(fc_span_str(old->shown)).country;
    return fc_sheet_fields[patch->field].type == FC_VALUE_COMPANY &&
           fc_sheet_company_is_misread(old->statement, old->shown);
}

/* Whether an exported cell lists the old values in order, in English or translated. This compares
 * text, because the release that wrote the cell may have split lists differently. */
static bool lists_old_values(const struct patch *patch, const char *text)
{
    for (const struct value *old = patch->values; old; old = old->next) {
        struct fc_sheet_items items = fc_sheet_items(patch->field, text);
        const size_t len = strlen(old->shown);
        if (strncmp(text, old->shown, len) == 0 && (!text[len] || text[len] == ';')) {
            text += text[len] ? len + 1 : len;
        } else {
            const char *item = fc_sheet_next_item(&patch->reading->model, &items);
            if (!item || strcmp(fc_sheet_from_local(&patch->reading->model, patch->field, item),
                                old->shown) != 0)
                return false;
            text = items.at;
        }
        text += strspn(text, " ");
    }
    return !text[0];
}

/* Whether the only cell is what an export would write, or has written. */
static bool is_unedited(const struct patch *patch, const struct fc_sheet_cell *cells)
{
    struct fc_sheet_reading *reading = patch->reading;
    if (!patch->values || !cells || cells->next ||
        fc_sheet_column_remark(reading, patch->field, cells)[0])
        return false;
    const bool is_cut = strlen(cells->text) > FC_SHEET_SHOWN_BYTES / 2;
    if (is_own_sheet(patch) && !is_cut)
        return false;
    if (strcmp(cells->text, fc_sheet_render_cell(&reading->model, patch->node, patch->field,
                                                 patch->language)) == 0)
        return true;
    return fc_sheet_is_service_field(patch->field) && is_exported(reading) &&
           !strchr(cells->text, '\n') && lists_old_values(patch, cells->text);
}

bool fc_sheet_apply_cells(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                          const struct fc_sheet_slot *slot, const struct fc_sheet_cell *cells)
{
    struct fc_sheet_model *model = &reading->model;
    struct patch patch = {.reading = reading, .node = node, .field = slot->field};
    if (!cells && reading->is_new)
        return false;
    patch.tail = &patch.values;
    patch.predicate = fc_sheet_predicate(node, &fc_sheet_fields[slot->field].property);
    patch.language = fc_sheet_slot_language(reading, node, slot, cells != nullptr);
    for (struct fc_sheet_statement *each = fc_sheet_find_statement(node->first, patch.predicate);
         each; each = fc_sheet_find_statement(each->next, patch.predicate)) {
        if (!fc_sheet_is_in_language(slot->field, each, patch.language) ||
            fc_sheet_is_unread_marker(slot->field, each->text))
            continue;
        const char *shown = fc_sheet_render_value(model, slot->field, each);
        struct value *old = shown[0] ? append_value(&patch, each, shown) : nullptr;
        if (old)
            old->is_misread = is_misread(&patch, old);
    }

    if (is_unedited(&patch, cells) || !read_cells(&patch, cells) || !apply_patch(&patch))
        return false;
    fc_sheet_record_change(reading, slot->heading);
    return true;
}
