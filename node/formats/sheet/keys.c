/* Groups rows into offers and gives each a key. An ID is the key, or the end of it. An offer
 * without an ID keeps the key of the earlier entry that has its title, or else its download or
 * endpoint URL; a new one gets a hash of its title. */
#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/reading.h"
#include "store/base/crypto.h"
#include "store/base/hash_map.h"
#include "store/base/percent.h"
#include "store/document/text.h"

#define DEFAULT_BASE "urn:fedcat:sheet:"
#define TITLE_PART   "title:" /* no ID gives this, because its colon would be encoded */

enum { DIGEST_BYTES = 16 };
#define SHARED UINT32_MAX /* by several entries */

struct grouping {
    struct fc_sheet_reading *reading;
    const char *base;
    /* By a digest of a kind and a text: "key" and "title" give a group; "old key", "old title" and
     * "old url" give the key of an earlier entry. */
    struct fc_hash_map map;
    struct fc_buf key;
    enum fc_err err;
};

char *fc_sheet_base(const struct fc_hash *participant, char out[FC_SHEET_BASE_BYTES])
{
    char hex[17];
    fc_hex(participant->b, 8, hex);
    (void)snprintf(out, FC_SHEET_BASE_BYTES, DEFAULT_BASE "%s:", hex);
    return out;
}

bool fc_sheet_is_iri(const char *text)
{
    static const char *const starts[] = {"http://", "https://", "urn:", "did:"};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++)
        if (strncasecmp(text, starts[i], strlen(starts[i])) == 0)
            return fc_iri_ok(text) && fc_rdf_iri_ok(fc_span_str(text));
    return false;
}

static uint32_t *find(const struct grouping *grouping, const char *kind, const char *text)
{
    struct fc_hash digest = fc_hash2("fedcat.sheet", fc_span_str(kind), fc_span_str(text));
    return fc_hash_map_get(&grouping->map, fc_span(digest.b, DIGEST_BYTES));
}

static void put(struct grouping *grouping, const char *kind, const char *text, uint32_t value)
{
    struct fc_hash digest = fc_hash2("fedcat.sheet", fc_span_str(kind), fc_span_str(text));
    struct fc_span key = fc_span(digest.b, DIGEST_BYTES);
    uint32_t *held = fc_hash_map_get(&grouping->map, key);
    if (held && *held != value)
        *held = SHARED;
    else if (!held && grouping->err == FC_OK)
        grouping->err = fc_hash_map_add(&grouping->map, key, &value, sizeof value);
}

static uint32_t store_key(struct grouping *grouping, const char *key)
{
    struct fc_spill_text *keys = &grouping->reading->keys;
    size_t at = keys->len;
    if (grouping->err == FC_OK)
        grouping->err =
            at > INT32_MAX ? FC_E_NOMEM : fc_spill_text_add(keys, fc_span(key, strlen(key) + 1));
    return grouping->err == FC_OK ? (uint32_t)at : 0;
}

/* The text of a row's next cell for a field, from its cell `*at` on; NULL. */
static const char *next_text(struct fc_sheet_reading *reading, size_t row,
                             enum fc_sheet_field_id field, size_t *at)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_column *columns = fc_sheet_layout_of(reading, row)->columns;
    while (*at < book->rows[row].count) {
        const struct fc_cell *cell = &book->cells[book->rows[row].first + (*at)++];
        if (columns[cell->column].used && columns[cell->column].about.field == field)
            return fc_workbook_text(book, cell->text);
    }
    return NULL;
}

static const char *text_of(struct fc_sheet_reading *reading, size_t row,
                           enum fc_sheet_field_id field)
{
    size_t at = 0;
    return next_text(reading, row, field, &at);
}

static const char *compose(struct grouping *grouping, const char *part, const char *id)
{
    fc_buf_clear(&grouping->key);
    fc_buf_append(&grouping->key, grouping->base, strlen(grouping->base));
    fc_buf_append(&grouping->key, part, strlen(part));
    fc_percent_encode(fc_span_str(id), &grouping->key);
    fc_buf_append(&grouping->key, "", 1);
    if (grouping->key.failed)
        grouping->err = FC_E_NOMEM;
    return grouping->key.failed ? "" : (const char *)grouping->key.data;
}

/* "doi:10.1/x" is a key only if an entry has it, for "DS:7" looks the same. */
static const char *key_of_id(struct grouping *grouping, const char *id)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const struct fc_sheet_sink *sink = reading->sink;
    if (fc_sheet_is_iri(id))
        return id;
    fc_buf_clear(&reading->current);
    enum fc_err err =
        sink->current ? sink->current(sink->ctx, id, &reading->current) : FC_E_MISSING;
    if (err != FC_OK && err != FC_E_MISSING)
        grouping->err = err;
    return err == FC_OK ? id : compose(grouping, "", id);
}

enum row_type { ROW_IGNORED, ROW_FILE, ROW_OFFER };

/* Rows that repeat the headings, or have only unknown columns, are ignored. */
static enum row_type type_of_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_column *columns = fc_sheet_layout_of(reading, row)->columns;
    enum row_type type = ROW_IGNORED;
    bool repeats = true;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        const struct fc_cell *cell = &book->cells[book->rows[row].first + i];
        const struct fc_sheet_column *column = &columns[cell->column];
        if (!column->used)
            continue;
        repeats = repeats && strcasecmp(column->heading, fc_workbook_text(book, cell->text)) == 0;
        bool of_file =
            fc_sheet_is_file_field(column->about.field) || column->about.field == FC_COL_LICENCE;
        type = of_file && type != ROW_OFFER ? ROW_FILE : ROW_OFFER;
    }
    return repeats ? ROW_IGNORED : type;
}

/* Returns the row's group. `previous` is that of the row above, or NULL. */
static uint32_t add_row(struct grouping *grouping, size_t row, enum row_type type,
                        const uint32_t *previous)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const char *id = text_of(reading, row, FC_COL_ID), *title = text_of(reading, row, FC_COL_TITLE);
    const char *above =
        previous ? text_of(reading, reading->groups[*previous].first, FC_COL_TITLE) : NULL;
    const char *key = id ? key_of_id(grouping, id) : NULL;
    const uint32_t *known = key ? find(grouping, "key", key) : NULL;
    if (!key && (type == ROW_FILE || (title && above && strcmp(title, above) == 0)))
        known = previous;
    else if (!key && title)
        known = find(grouping, "title", title);
    if (known) {
        struct fc_sheet_group *group = &reading->groups[*known];
        reading->next_rows[group->last] = (uint32_t)row;
        group->last = (uint32_t)row;
        group->count++;
        return *known;
    }
    if (!fc_spill_room(reading->groups, reading->group_count, reading->group_cap)) {
        grouping->err = FC_E_NOMEM;
        return 0;
    }
    uint32_t number = (uint32_t)reading->group_count++;
    reading->groups[number] = (struct fc_sheet_group){(uint32_t)row, (uint32_t)row, 1,
                                                      key ? store_key(grouping, key) : 0};
    if (key || title)
        put(grouping, key ? "key" : "title", key ? key : title, number);
    return number;
}

static void put_values(struct grouping *grouping, const struct fc_sheet_node *node,
                       enum fc_sheet_field_id field, uint32_t key)
{
    for (struct fc_sheet_statement *each = node->first;
         (each = fc_sheet_find(each, fc_sheet_fields[field].property.iri)); each = each->next)
        put(grouping, field == FC_COL_TITLE ? "old title" : "old url",
            fc_sheet_shown_value(&grouping->reading->model, field, each), key);
}

static enum fc_err note_entry(void *arg, const char *key, struct fc_span document)
{
    struct grouping *grouping = arg;
    struct fc_sheet_model *model = &grouping->reading->model;
    uint32_t stored = store_key(grouping, key);
    put(grouping, "old key", key, stored);
    fc_sheet_model_load(model, key, &document);
    put_values(grouping, model->subject, FC_COL_TITLE, stored);
    put_values(grouping, model->subject, FC_COL_ENDPOINT, stored);
    for (struct fc_sheet_statement *each = model->subject->first;
         (each = fc_sheet_find_link(each, fc_sheet_distribution.iri)); each = each->next)
        put_values(grouping, each->node, FC_COL_DOWNLOAD_URL, stored);
    return model->err == FC_OK ? grouping->err : model->err;
}

static void adopt_keys(struct grouping *grouping, enum fc_sheet_field_id field)
{
    struct fc_sheet_reading *reading = grouping->reading;
    for (uint32_t i = 0; i < reading->group_count; i++) {
        struct fc_sheet_group *group = &reading->groups[i];
        for (size_t row = group->first; row && !group->key; row = reading->next_rows[row]) {
            const char *text;
            for (size_t at = 0; !group->key && (text = next_text(reading, row, field, &at));) {
                const uint32_t *old =
                    find(grouping, field == FC_COL_TITLE ? "old title" : "old url", text);
                if (!old || *old == SHARED ||
                    find(grouping, "key", (const char *)reading->keys.bytes + *old))
                    continue;
                group->key = *old;
                put(grouping, "key", (const char *)reading->keys.bytes + group->key, i);
            }
        }
    }
}

static void make_key(struct grouping *grouping, uint32_t number, const char *title)
{
    struct fc_hash hash = fc_hash("fedcat.sheet", fc_span_str(title));
    const uint32_t *same_title = find(grouping, "old title", title);
    const bool ambiguous = same_title && *same_title == SHARED;
    const char *key;
    for (;; hash = fc_hash("fedcat.sheet", fc_span(hash.b, sizeof hash.b))) {
        char hex[21];
        fc_hex(hash.b, 10, hex);
        key = compose(grouping, TITLE_PART, hex);
        if (grouping->err != FC_OK ||
            (!find(grouping, "key", key) && (ambiguous || !find(grouping, "old key", key))))
            break;
    }
    grouping->reading->groups[number].key = store_key(grouping, key);
    put(grouping, "key", key, number);
}

static void name_the_rest(struct grouping *grouping)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const struct fc_sheet_sink *sink = reading->sink;
    size_t first = 0;
    while (first < reading->group_count && reading->groups[first].key)
        first++;
    if (first < reading->group_count && sink->entries && grouping->err == FC_OK) {
        const char *prefix = compose(grouping, TITLE_PART, "");
        enum fc_err err = sink->entries(sink->ctx, prefix, note_entry, grouping);
        grouping->err = grouping->err == FC_OK ? err : grouping->err;
        adopt_keys(grouping, FC_COL_TITLE);
        adopt_keys(grouping, FC_COL_DOWNLOAD_URL);
        adopt_keys(grouping, FC_COL_ENDPOINT);
    }
    for (size_t i = first; i < reading->group_count && grouping->err == FC_OK; i++) {
        const char *title = text_of(reading, reading->groups[i].first, FC_COL_TITLE);
        if (!reading->groups[i].key && title)
            make_key(grouping, (uint32_t)i, title);
    }
}

enum fc_err fc_sheet_group_rows(struct fc_sheet_reading *reading)
{
    struct grouping grouping = {
        .reading = reading, .base = reading->options->base ? reading->options->base : DEFAULT_BASE};
    reading->next_rows = calloc(reading->book.row_count, sizeof *reading->next_rows);
    grouping.err = reading->next_rows ? FC_OK : FC_E_NOMEM;
    store_key(&grouping, ""); /* 0 means no key */
    for (size_t i = 0; i < reading->book.worksheet_count; i++) {
        const struct fc_sheet_layout *layout = &reading->layouts[i];
        uint32_t group = 0;
        bool any = false;
        for (size_t row = layout->heading_row + 1; row < layout->end_row && grouping.err == FC_OK;
             row++) {
            enum row_type type = type_of_row(reading, row);
            if (type != ROW_IGNORED)
                group = add_row(&grouping, row, type, any ? &group : NULL);
            else
                fc_sheet_report(reading, &(struct fc_sheet_cell){.row = row}, "skipped_row", true,
                                "not imported, because it only repeats the headings or fills "
                                "columns that are not imported");
            any = any || type != ROW_IGNORED;
        }
    }
    name_the_rest(&grouping);
    fc_hash_map_finish(&grouping.map);
    fc_buf_finish(&grouping.key);
    return grouping.err;
}
