/* Groups rows into offers and gives each a key. An ID is the key, or the end of it. An offer
 * without an ID keeps the key of the earlier entry that has its title, or else its download or
 * endpoint URL; a new one gets a hash of its title. An ID that no entry has, such as 1, stands for
 * an entry's 001 if the title or download URL agrees. */
#include <math.h>
#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/reading.h"
#include "store/model/document/text.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/quick_hash.h"
#include "store/util/sorted.h"
#include "store/util/url.h"

#define DEFAULT_BASE "urn:fedcat:sheet:"
#define TITLE_PART   "title:" /* no ID gives this, because its colon would be encoded */

enum { DIGEST_BYTES = 16 };
#define SHARED UINT32_MAX /* by several entries */

/* An entry that no row names, for each combination of a title and a download URL, or neither. */
struct clue {
    uint64_t hash;
    double number; /* its ID; -1: not a number */
    uint32_t key;
};

struct grouping {
    struct fc_sheet_reading *reading;
    const char *base;
    /* By a digest of a kind and a text: "key" and "title" give a group; "old key", "old title" and
     * "old url" give the key of an earlier entry, and "reformatted" gives it by a row's ID.
     * "named" has the keys that the rows' IDs spell. */
    struct fc_hash_map map;
    struct fc_buf key;
    struct clue *clues; /* sorted */
    size_t clue_count, clue_cap;
    bool has_clues;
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

static bool exists(struct grouping *grouping, const char *key)
{
    const struct fc_sheet_sink *sink = grouping->reading->sink;
    enum fc_err err = sink->current ? sink->current(sink->ctx, key, NULL) : FC_E_MISSING;
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        grouping->err = err;
    return err == FC_OK || err == FC_E_WITHHELD;
}

/* "doi:10.1/x" is a key only if an entry has it, for "DS:7" looks the same. */
static const char *key_of_id(struct grouping *grouping, const char *id)
{
    return fc_sheet_is_iri(id) || exists(grouping, id) ? id : compose(grouping, "", id);
}

static const char *stored_key(const struct grouping *grouping, uint32_t key)
{
    return (const char *)grouping->reading->keys.bytes + key;
}

/* NULL unless the row is below the headings and has an ID. */
static const char *id_of_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row);
    if (!layout->columns || row <= layout->heading_row || reading->book.rows[row].is_total)
        return NULL;
    return text_of(reading, row, FC_COL_ID);
}

/* The ID that a key under the base was made from; valid until the next key is composed. */
static const char *id_of_key(struct grouping *grouping, const char *key)
{
    const char *end = key + strlen(grouping->base);
    fc_buf_clear(&grouping->key);
    enum fc_err err = fc_percent_decode(fc_span_str(end), false, &grouping->key);
    fc_buf_append(&grouping->key, "", 1);
    return err == FC_OK && !grouping->key.failed ? (const char *)grouping->key.data : end;
}

static uint64_t clue_hash(const char *title, const char *url)
{
    return fc_quick_hash(fc_quick_hash(1, fc_span_str(title)), fc_span_str(url));
}

static int by_clue(const void *a, const void *b)
{
    const struct clue *left = a, *right = b;
    if (left->hash != right->hash)
        return left->hash < right->hash ? -1 : 1;
    if (left->number != right->number)
        return left->number < right->number ? -1 : 1;
    return (left->key > right->key) - (left->key < right->key);
}

static void add_clue(struct grouping *grouping, struct clue clue, const char *title,
                     const char *url)
{
    clue.hash = clue_hash(title, url);
    if (fc_spill_room(grouping->clues, grouping->clue_count, grouping->clue_cap))
        grouping->clues[grouping->clue_count++] = clue;
    else
        grouping->err = FC_E_NOMEM;
}

static enum fc_err note_clues(void *arg, const char *key, struct fc_span document)
{
    struct grouping *grouping = arg;
    struct fc_sheet_model *model = &grouping->reading->model;
    if (find(grouping, "named", key))
        return FC_OK;
    struct clue clue = {.key = store_key(grouping, key)};
    if (!fc_local_number(id_of_key(grouping, key), &clue.number, NULL))
        clue.number = -1;
    fc_sheet_model_load(model, key, &document);
    const struct fc_sheet_text *texts = fc_sheet_show_entry(model);
    const struct fc_sheet_text none = {.next = texts, .text = ""};
    for (const struct fc_sheet_text *title = &none; title; title = title->next) {
        if (title != &none && (title->field != FC_COL_TITLE || !title->text[0]))
            continue;
        for (const struct fc_sheet_text *url = &none; url; url = url->next)
            if (url == &none || (url->field == FC_COL_DOWNLOAD_URL && url->text[0]))
                add_clue(grouping, clue, title->text, url->text);
    }
    return model->err == FC_OK ? grouping->err : model->err;
}

static void collect_clues(struct grouping *grouping)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const struct fc_sheet_sink *sink = reading->sink;
    if (grouping->has_clues || !sink->entries)
        return;
    grouping->has_clues = true;
    for (size_t row = 0; row < reading->book.row_count; row++) {
        const char *id = id_of_row(reading, row);
        if (id)
            put(grouping, "named", key_of_id(grouping, id), 0);
    }
    enum fc_err err = sink->entries(sink->ctx, grouping->base, note_clues, grouping);
    if (grouping->err == FC_OK && err != FC_E_BOUND)
        grouping->err = err;
    if (grouping->clue_count > 1)
        qsort(grouping->clues, grouping->clue_count, sizeof *grouping->clues, by_clue);
}

/* The key of an entry with this title and URL ("": any) whose ID is in the range; 0: none. With
 * `only`, 0 also if there are several. */
static uint32_t find_clue(struct grouping *grouping, const char *title, const char *url,
                          const double range[2], bool only)
{
    const struct clue first = {clue_hash(title, url), range[0], 0};
    const struct clue last = {first.hash, range[1], UINT32_MAX};
    uint32_t key = 0;
    collect_clues(grouping);
    size_t low = fc_lower_bound(i, grouping->clue_count, by_clue(&grouping->clues[i], &first) < 0);
    for (; low < grouping->clue_count && by_clue(&grouping->clues[low], &last) <= 0; low++) {
        if (key && key != grouping->clues[low].key)
            return only ? 0 : key;
        key = grouping->clues[low].key;
    }
    return key;
}

/* The key of the entry whose ID a spreadsheet program has turned into the row's; 0: none. */
static uint32_t find_original(struct grouping *grouping, size_t row, const char *id)
{
    const char *title = text_of(grouping->reading, row, FC_COL_TITLE);
    const char *url = text_of(grouping->reading, row, FC_COL_DOWNLOAD_URL);
    double value, range[2];
    if (!fc_local_number(id, &value, range) || exists(grouping, key_of_id(grouping, id)))
        return 0;
    uint32_t key = title && url ? find_clue(grouping, title, url, range, true) : 0;
    key = !key && title ? find_clue(grouping, title, "", range, true) : key;
    return !key && url ? find_clue(grouping, "", url, range, true) : key;
}

/* One row that agrees with an entry is enough for all rows with its ID. */
static void find_originals(struct grouping *grouping)
{
    for (size_t row = 0; row < grouping->reading->book.row_count; row++) {
        const char *id = id_of_row(grouping->reading, row);
        const uint32_t key = id ? find_original(grouping, row, id) : 0;
        if (key)
            put(grouping, "reformatted", id, key);
    }
}

/* Rounding gives several offers the same ID. Their rows are then matched one by one, and a further
 * file stays with the offer above it. Returns 0 if the ID is to be taken as it is. */
static uint32_t original_key(struct grouping *grouping, size_t row, const char *id,
                             const uint32_t *previous)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const uint32_t *found = grouping->clue_count > 0 ? find(grouping, "reformatted", id) : NULL;
    if (!found || *found != SHARED)
        return found ? *found : 0;
    const uint32_t key = find_original(grouping, row, id);
    const char *above = previous ? id_of_row(reading, reading->groups[*previous].last) : NULL;
    return !key && above && strcmp(above, id) == 0 && !text_of(reading, row, FC_COL_TITLE)
               ? reading->groups[*previous].key
               : key;
}

/* Warns if a new offer may be an existing one under another ID. */
static void check_new_offer(struct grouping *grouping, const struct fc_sheet_group *group)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const char *title = text_of(reading, group->first, FC_COL_TITLE);
    const char *url = text_of(reading, group->first, FC_COL_DOWNLOAD_URL);
    struct fc_sheet_cell place = fc_sheet_cell_at(reading, group->first, FC_COL_ID);
    double value, range[2];
    place.text = text_of(reading, group->first, FC_COL_ID);
    const bool numeric = place.text && fc_local_number(place.text, &value, range);
    if (!group->key || exists(grouping, stored_key(grouping, group->key)))
        return;
    uint32_t key =
        title && url ? find_clue(grouping, title, url, (double[]){-1, INFINITY}, false) : 0;
    const char *reason = key ? "the same title and download URL" : "the same number as its ID";
    key = !key && numeric ? find_clue(grouping, "", "", range, false) : key;
    if (key && !find(grouping, "key", stored_key(grouping, key))) {
        place.published = id_of_key(grouping, stored_key(grouping, key));
        fc_sheet_report(
            reading, &place, "similar_offer", true,
            "\"%.60s\" is a new offer, but the existing offer \"%.60s\" has %s. If they "
            "are the same, use that ID and format the column as text",
            place.text ? place.text : title, place.published, reason);
    } else if (numeric && strchr(place.text, '+')) {
        fc_sheet_report(reading, &place, "reformatted", true,
                        "a spreadsheet program may have rounded the ID \"%.60s\": format the "
                        "column as text and enter it again",
                        place.text);
    }
}

enum row_type { ROW_IGNORED, ROW_FILE, ROW_OFFER };

/* Rows that repeat the headings, or have only a token and unknown columns, are ignored. */
static enum row_type type_of_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_column *columns = fc_sheet_layout_of(reading, row)->columns;
    enum row_type type = ROW_IGNORED;
    bool repeats = true;
    if (book->rows[row].is_total)
        return ROW_IGNORED;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        const struct fc_cell *cell = &book->cells[book->rows[row].first + i];
        const struct fc_sheet_column *column = &columns[cell->column];
        if (!column->used || column->about.field == FC_COL_TOKEN)
            continue;
        repeats = repeats && strcasecmp(column->heading, fc_workbook_text(book, cell->text)) == 0;
        bool of_file = fc_sheet_is_file_field(column->about.field) ||
                       column->about.field == FC_COL_LICENCE ||
                       fc_sheet_is_buyers_field(column->about.field); /* as a further certificate */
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
    const uint32_t original = id ? original_key(grouping, row, id, previous) : 0;
    const char *key = original ? stored_key(grouping, original)
                      : id     ? key_of_id(grouping, id)
                               : NULL;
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
    reading->groups[number] = (struct fc_sheet_group){
        (uint32_t)row, (uint32_t)row, 1, key && !original ? store_key(grouping, key) : original};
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
                if (!old || *old == SHARED || find(grouping, "key", stored_key(grouping, *old)))
                    continue;
                group->key = *old;
                put(grouping, "key", stored_key(grouping, group->key), i);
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

static void report_ignored(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_sheet_cell place = {.row = row};
    if (reading->book.rows[row].is_total)
        fc_sheet_report(reading, &place, "skipped_row", true,
                        "not imported, because it is a row of totals");
    else
        fc_sheet_report(reading, &place, "skipped_row", true,
                        "not imported, because it only repeats the headings or fills columns that "
                        "are not imported");
}

enum fc_err fc_sheet_group_rows(struct fc_sheet_reading *reading)
{
    struct grouping grouping = {
        .reading = reading, .base = reading->options->base ? reading->options->base : DEFAULT_BASE};
    reading->next_rows = calloc(reading->book.row_count, sizeof *reading->next_rows);
    grouping.err = reading->next_rows ? FC_OK : FC_E_NOMEM;
    store_key(&grouping, ""); /* 0 means no key */
    find_originals(&grouping);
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
                report_ignored(reading, row);
            any = any || type != ROW_IGNORED;
        }
    }
    name_the_rest(&grouping);
    for (size_t i = 0; i < reading->group_count && grouping.err == FC_OK; i++)
        check_new_offer(&grouping, &reading->groups[i]);
    fc_spill_free(grouping.clues, grouping.clue_cap * sizeof *grouping.clues);
    fc_hash_map_finish(&grouping.map);
    fc_buf_finish(&grouping.key);
    return grouping.err;
}
