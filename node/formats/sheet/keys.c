/* Groups rows into offers, and gives each offer the key of its entry. A group is the rows of one
 * offer, and the base is the prefix of all keys that are generated for the participant.
 *
 * An ID that is an IRI or an existing key is the key. Any other ID is appended to the base. But
 * spreadsheet programs reformat IDs, such as 001 to 1. So a numeric ID that no entry has stands for
 * an entry with an equivalent ID, if the title or the download URL agrees.
 *
 * An offer without an ID keeps the key of the existing entry with its title, or else with its
 * download or endpoint URL. A new one gets a hash of its title. In a sheet of machines, rows with
 * one title and different sites are different offers, which are recognised by both.
 *
 * There are three passes: find_originals resolves reformatted IDs, add_row builds the groups, and
 * assign_missing_keys handles those without an ID. A key that is passed as a uint32_t is an offset
 * in `reading->keys`, and 0 means none. */
#include <math.h>
#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/locations.h"
#include "node/formats/sheet/reading.h"
#include "node/formats/table/formula.h"
#include "store/model/document/text.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"
#include "store/util/quick_hash.h"
#include "store/util/sorted.h"
#include "store/util/url.h"

#define TITLE_PART "title:" /* cannot clash with an ID, whose colon is percent-encoded */

enum { DIGEST_BYTES = 16 };
static constexpr uint32_t AMBIGUOUS =
    UINT32_MAX; /* in the map: the text has several different values */

/* A published entry with a numeric ID that no row of the sheet names. A row may still mean this
 * entry, if its ID was reformatted.
 *
 * The candidates form a search index. An entry is listed once for each pair of its titles and
 * download URLs, with "" as a wildcard. For one title T and one URL U, that makes four candidates:
 * (T, U), (T, ""), ("", U) and ("", "").
 * They are sorted by hash and then by number. One binary search thus finds the entries that have a
 * given title or URL, and an ID in a given range. */
struct candidate {
    uint64_t hash; /* of the title and the URL */
    double number; /* the entry's ID */
    uint32_t key;  /* offset in the reading's `keys` */
};

struct grouping {
    struct fc_sheet_reading *reading;
    const char *base;
    /* Several lookup tables in one map. map_get and map_put take a table's name as `kind`.
     * - "key" maps a key to the index of the group that has it.
     * - "title" maps a name (see name_of_row) to the index of a group that has no ID.
     * - "shared title" maps a title to the index of such a group, or to AMBIGUOUS.
     * - "old site" maps a published entry's title and one of its sites, as a name, to its key.
     * - "old key", "old title" and "old url" map these values of a published entry that was
     *   imported without an ID to its key.
     * - "reformatted" maps a row's reformatted ID to the key of the entry that it stands for.
     * - "named" is the set of keys that the rows' IDs give if they are taken literally. */
    struct fc_hash_map map;
    struct fc_buf key;            /* scratch space for compose_key and id_of_key */
    struct candidate *candidates; /* sorted */
    size_t candidate_count, candidate_cap;
    bool has_candidates; /* they are collected on first use */
    /* The numbers that the rows' new IDs may have been rounded from, as pairs of a lowest and a
     * highest. They are sorted, and no highest is below an earlier one. */
    double (*ranges)[2];
    size_t range_count, range_cap;
    enum fc_err err;
};

bool fc_sheet_is_iri(const char *text)
{
    static const char *const schemes[] = {"http://", "https://", "urn:", "did:"};
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++)
        if (strncasecmp(text, schemes[i], strlen(schemes[i])) == 0)
            return fc_iri_ok(text) && fc_rdf_iri_ok(fc_span_str(text));
    return false;
}

static uint32_t *map_get(const struct grouping *grouping, const char *kind, const char *text)
{
    struct fc_hash digest = fc_hash2("fedcat.sheet", fc_span_str(kind), fc_span_str(text));
    return fc_hash_map_get(&grouping->map, fc_span(digest.b, DIGEST_BYTES));
}

/* Maps a text to `value`, or to AMBIGUOUS if it is already mapped to another value. */
static void map_put(struct grouping *grouping, const char *kind, const char *text, uint32_t value)
{
    struct fc_hash digest = fc_hash2("fedcat.sheet", fc_span_str(kind), fc_span_str(text));
    struct fc_span key = fc_span(digest.b, DIGEST_BYTES);
    uint32_t *existing = fc_hash_map_get(&grouping->map, key);
    if (existing && *existing != value)
        *existing = AMBIGUOUS;
    else if (!existing && grouping->err == FC_OK)
        grouping->err = fc_hash_map_add(&grouping->map, key, &value, sizeof value);
}

/* Copies a key into the reading's `keys`. Returns its offset, or 0 on error. */
static uint32_t store_key(struct grouping *grouping, const char *key)
{
    struct fc_spill_text *keys = &grouping->reading->keys;
    size_t at = keys->len;
    if (grouping->err == FC_OK && at > INT32_MAX)
        grouping->err = FC_E_NOMEM;
    if (grouping->err == FC_OK)
        grouping->err = fc_spill_text_add(keys, fc_span(key, strlen(key) + 1));
    return grouping->err == FC_OK ? (uint32_t)at : 0;
}

/* Returns the text of the row's next cell for a field, or NULL. `*at` is the cursor, which starts
 * at 0. */
static const char *next_cell_text(struct fc_sheet_reading *reading, size_t row,
                                  enum fc_sheet_field_id field, size_t *at)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_column *columns = fc_sheet_layout_of(reading, row)->columns;
    while (*at < book->rows[row].count) {
        const struct fc_cell *cell = &book->cells[book->rows[row].first + (*at)++];
        if (columns[cell->column].is_imported && columns[cell->column].meaning.field == field)
            return fc_workbook_text(book, cell->text);
    }
    return nullptr;
}

static const char *first_cell_text(struct fc_sheet_reading *reading, size_t row,
                                   enum fc_sheet_field_id field)
{
    size_t at = 0;
    return next_cell_text(reading, row, field, &at);
}

/* Returns the base, followed by `infix` and the percent-encoded `id`. The next call overwrites the
 * result. */
static const char *compose_key(struct grouping *grouping, const char *infix, const char *id)
{
    fc_buf_clear(&grouping->key);
    fc_buf_append(&grouping->key, grouping->base, strlen(grouping->base));
    fc_buf_append(&grouping->key, infix, strlen(infix));
    fc_percent_encode(fc_span_str(id), &grouping->key);
    fc_buf_append(&grouping->key, "", 1);
    if (grouping->key.failed)
        grouping->err = FC_E_NOMEM;
    return grouping->key.failed ? "" : (const char *)grouping->key.data;
}

static const char *base_of(const struct fc_sheet_reading *reading)
{
    return reading->options->base ? reading->options->base : FC_SHEET_KEY_PREFIX;
}

/* Whether an entry is published under the key. `sink->get_published` looks it up. FC_E_WITHHELD
 * means that the entry exists, but was blocked and its document deleted. */
static bool entry_exists(struct grouping *grouping, const char *key)
{
    const struct fc_sheet_sink *sink = grouping->reading->sink;
    if (!sink->get_published)
        return false;
    enum fc_err err = sink->get_published(sink->ctx, key, nullptr);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        grouping->err = err;
    return err == FC_OK || err == FC_E_WITHHELD;
}

/* Returns the key for an ID, without regard to reformatting. An HTTP(S) URL, a URN or a DID is its
 * own key. Another IRI, such as "doi:10.1/x", is its own key only if that entry exists, because a
 * plain ID such as "DS:7" looks the same. */
static const char *key_of_id(struct grouping *grouping, const char *id)
{
    if (fc_sheet_is_iri(id) || entry_exists(grouping, id))
        return id;
    return compose_key(grouping, "", id);
}

const char *fc_sheet_key_of_id(struct fc_sheet_reading *reading, const char *id)
{
    struct grouping grouping = {.reading = reading, .base = base_of(reading)};
    struct fc_buf key = {};
    fc_buf_text(&key, key_of_id(&grouping, id));
    if (reading->model.err == FC_OK)
        reading->model.err = grouping.err;
    fc_buf_finish(&grouping.key);
    return fc_sheet_adopt_buf(&reading->model, &key);
}

static const char *stored_key(const struct grouping *grouping, uint32_t key)
{
    return (const char *)grouping->reading->keys.bytes + key;
}

/* Returns the ID of a data row, or NULL if it has none or is not a data row. */
static const char *id_of_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row);
    if (!layout->columns || row <= layout->heading_row || reading->book.rows[row].is_total)
        return nullptr;
    return first_cell_text(reading, row, FC_COL_ID);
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

static uint64_t candidate_hash(const char *title, const char *url)
{
    return fc_quick_hash(fc_quick_hash(1, fc_span_str(title)), fc_span_str(url));
}

static int compare_candidates(const void *a, const void *b)
{
    const struct candidate *left = a, *right = b;
    if (left->hash != right->hash)
        return left->hash < right->hash ? -1 : 1;
    if (left->number != right->number)
        return left->number < right->number ? -1 : 1;
    return (left->key > right->key) - (left->key < right->key);
}

static void add_candidate(struct grouping *grouping, struct candidate candidate, const char *title,
                          const char *url)
{
    candidate.hash = candidate_hash(title, url);
    if (fc_spill_room(grouping->candidates, grouping->candidate_count, grouping->candidate_cap))
        grouping->candidates[grouping->candidate_count++] = candidate;
    else
        grouping->err = FC_E_NOMEM;
}

static bool is_candidate(void *arg, const char *key)
{
    struct grouping *grouping = arg;
    double number;
    if (!fc_local_parse_number(id_of_key(grouping, key), &number, nullptr))
        return false;
    const size_t above = fc_lower_bound(i, grouping->range_count, grouping->ranges[i][0] <= number);
    return above > 0 && number <= grouping->ranges[above - 1][1] &&
           !map_get(grouping, "named", key);
}

static enum fc_err add_entry_candidates(void *arg, const char *key, struct fc_span document)
{
    struct grouping *grouping = arg;
    struct fc_sheet_model *model = &grouping->reading->model;
    struct candidate candidate = {.key = store_key(grouping, key)};
    (void)fc_local_parse_number(id_of_key(grouping, key), &candidate.number, nullptr);
    fc_sheet_model_load(model, key, &document);
    const struct fc_sheet_text *texts = fc_sheet_render_entry(model);
    /* Put the wildcard in front of the cells, so that both loops visit it first. */
    const struct fc_sheet_text wildcard = {.next = texts, .text = ""};
    for (const struct fc_sheet_text *title = &wildcard; title; title = title->next) {
        if (title != &wildcard && (title->field != FC_COL_TITLE || !title->text[0]))
            continue;
        for (const struct fc_sheet_text *url = &wildcard; url; url = url->next)
            if (url == &wildcard || (url->field == FC_COL_DOWNLOAD_URL && url->text[0]))
                add_candidate(grouping, candidate, title->text, url->text);
    }
    return model->err == FC_OK ? grouping->err : model->err;
}

static int compare_ranges(const void *a, const void *b)
{
    const double left = *(const double *)a, right = *(const double *)b;
    return (left > right) - (left < right);
}

/* Notes the key that an ID names, and the numbers that it may stand for if there is no such entry.
 */
static void note_id(struct grouping *grouping, const char *id)
{
    double number, range[2];
    map_put(grouping, "named", key_of_id(grouping, id), 0);
    if (!fc_local_parse_number(id, &number, range) ||
        entry_exists(grouping, key_of_id(grouping, id)))
        return;
    if (fc_list_room(grouping->ranges, grouping->range_count, grouping->range_cap))
        memcpy(grouping->ranges[grouping->range_count++], range, sizeof range);
    else
        grouping->err = FC_E_NOMEM;
}

/* Builds the sorted `candidates` from the published entries. Only the first call does anything. */
static void collect_candidates(struct grouping *grouping)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const struct fc_sheet_sink *sink = reading->sink;
    if (grouping->has_candidates || !sink->list_published)
        return;
    grouping->has_candidates = true;
    for (size_t row = 0; row < reading->book.row_count; row++) {
        const char *id = id_of_row(reading, row);
        if (id)
            note_id(grouping, id);
    }
    if (grouping->range_count > 1)
        qsort(grouping->ranges, grouping->range_count, sizeof *grouping->ranges, compare_ranges);
    for (size_t i = 1; i < grouping->range_count; i++)
        grouping->ranges[i][1] = fmax(grouping->ranges[i][1], grouping->ranges[i - 1][1]);

    const struct fc_sheet_listing listing = {grouping->base, grouping, is_candidate,
                                             add_entry_candidates};
    const enum fc_err err = sink->list_published(sink->ctx, &listing);
    if (grouping->err == FC_OK)
        grouping->err = err;
    if (grouping->candidate_count > 1)
        qsort(grouping->candidates, grouping->candidate_count, sizeof *grouping->candidates,
              compare_candidates);
}

/* Returns the key of a candidate with this title and URL, whose ID lies in `range`. "" matches any
 * title or URL. Returns 0 if there is none, or if there are several. */
static uint32_t find_candidate(struct grouping *grouping, const char *title, const char *url,
                               const double range[2])
{
    const struct candidate first = {candidate_hash(title, url), range[0], 0};
    const struct candidate last = {first.hash, range[1], UINT32_MAX};
    uint32_t key = 0;
    collect_candidates(grouping);
    size_t low = fc_lower_bound(i, grouping->candidate_count,
                                compare_candidates(&grouping->candidates[i], &first) < 0);
    for (size_t i = low; i < grouping->candidate_count; i++) {
        const struct candidate *candidate = &grouping->candidates[i];
        if (compare_candidates(candidate, &last) > 0)
            break;
        if (key && key != candidate->key)
            return 0;
        key = candidate->key;
    }
    return key;
}

/* Returns the key of the entry whose ID a spreadsheet program has reformatted as `id`, or 0. That
 * ID must lie in the range of numbers that could have been rounded to `id`, and exactly one entry
 * must match. */
static uint32_t find_original(struct grouping *grouping, size_t row, const char *id)
{
    const char *title = first_cell_text(grouping->reading, row, FC_COL_TITLE);
    const char *url = first_cell_text(grouping->reading, row, FC_COL_DOWNLOAD_URL);
    double id_number, range[2];
    if (!fc_local_parse_number(id, &id_number, range) ||
        entry_exists(grouping, key_of_id(grouping, id)))
        return 0;

    uint32_t key = 0;
    if (title && url)
        key = find_candidate(grouping, title, url, range);
    if (!key && title)
        key = find_candidate(grouping, title, "", range);
    if (!key && url)
        key = find_candidate(grouping, "", url, range);
    return key;
}

/* Fills the "reformatted" table. One row that agrees with an entry decides for all rows with its
 * ID. */
static void find_originals(struct grouping *grouping)
{
    for (size_t row = 0; row < grouping->reading->book.row_count; row++) {
        const char *id = id_of_row(grouping->reading, row);
        const uint32_t key = id ? find_original(grouping, row, id) : 0;
        if (key)
            map_put(grouping, "reformatted", id, key);
    }
}

/* Returns the key that a row's reformatted ID stands for, or 0 if the ID is to be taken as it is.
 * `previous` is the group of the row above, or NULL. */
static uint32_t original_key(struct grouping *grouping, size_t row, const char *id,
                             const uint32_t *previous)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const uint32_t *found =
        grouping->candidate_count > 0 ? map_get(grouping, "reformatted", id) : nullptr;
    if (!found)
        return 0;
    if (*found != AMBIGUOUS)
        return *found;

    /* Rounding gave several offers the same ID, so each row is matched by itself. One that matches
     * nothing and has no title is a further file of the offer above. */
    const uint32_t key = find_original(grouping, row, id);
    if (key || !previous)
        return key;
    const char *id_above = id_of_row(reading, reading->groups[*previous].last);
    if (id_above && strcmp(id_above, id) == 0 && !first_cell_text(reading, row, FC_COL_TITLE))
        return reading->groups[*previous].key;
    return 0;
}

/* Warns of a new offer whose ID is in scientific notation, as in 1.23E+15. */
static void check_rounded_id(struct grouping *grouping, const struct fc_sheet_group *group)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const char *id = first_cell_text(reading, group->first, FC_COL_ID);
    double value;
    if (!id || !strchr(id, '+') || !fc_local_parse_number(id, &value, nullptr) || !group->key ||
        entry_exists(grouping, stored_key(grouping, group->key)))
        return;
    struct fc_sheet_cell place = fc_sheet_place_of_field(reading, group->first, FC_COL_ID);
    place.text = id;
    fc_sheet_report(reading, &place, "reformatted", true,
                    "a spreadsheet program may have rounded the ID \"%.60s\": format the column as "
                    "text and enter it again",
                    id);
}

/* A ROW_CONTINUATION has only cells that can add to the offer above it, such as a further file or
 * certificate. */
enum row_type { ROW_IGNORED, ROW_CONTINUATION, ROW_OFFER };

/* Whether a row that starts with a label such as "Total" is an offer of that name after all. A sum
 * has no URL and no ID. A description counts only where offers have no ID to show instead, and not
 * among machines, where sums would make the largest machine of all. */
static bool is_named_like_total(struct fc_sheet_reading *reading, size_t row, const char *label)
{
    const struct fc_sheet_sink *sink = reading->sink;
    const char *id = first_cell_text(reading, row, FC_COL_ID);
    const char *title = first_cell_text(reading, row, FC_COL_TITLE);
    if ((title && (id || title != label)) || first_cell_text(reading, row, FC_COL_DOWNLOAD_URL) ||
        first_cell_text(reading, row, FC_COL_ACCESS_URL) ||
        first_cell_text(reading, row, FC_COL_ENDPOINT))
        return true;
    if (id && !fc_sheet_place_of_field(reading, row, FC_COL_TITLE).column)
        return sink->get_published &&
               sink->get_published(sink->ctx, fc_sheet_key_of_id(reading, id), nullptr) == FC_OK;
    return first_cell_text(reading, row, FC_COL_DESCRIPTION) &&
           !fc_sheet_place_of_field(reading, row, FC_COL_ID).column &&
           !fc_sheet_layout_of(reading, row)->is_of_machines;
}

static bool is_total_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_workbook *book = &reading->book;
    const char *first = fc_workbook_text(book, book->cells[book->rows[row].first].text);
    return book->rows[row].is_total || (fc_formula_is_total_label(fc_span_str(first)) &&
                                        !is_named_like_total(reading, row, first));
}

/* Whether a row among machines has only a title, as the name of a section or a footnote does. */
static bool is_caption_row(struct fc_sheet_reading *reading, size_t row)
{
    return fc_sheet_layout_of(reading, row)->is_of_machines && reading->book.rows[row].count == 1 &&
           first_cell_text(reading, row, FC_COL_TITLE);
}

/* Rows that repeat the headings, or have only a token and unknown columns, are ignored. */
static enum row_type type_of_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_workbook *book = &reading->book;
    const struct fc_sheet_column *columns = fc_sheet_layout_of(reading, row)->columns;
    enum row_type type = ROW_IGNORED;
    bool repeats_headings = true;
    if (is_total_row(reading, row) || is_caption_row(reading, row))
        return ROW_IGNORED;
    for (size_t i = 0; i < book->rows[row].count; i++) {
        const struct fc_cell *cell = &book->cells[book->rows[row].first + i];
        const struct fc_sheet_column *column = &columns[cell->column];
        if (!column->is_imported || column->meaning.field == FC_COL_TOKEN)
            continue;
        repeats_headings = repeats_headings &&
                           strcasecmp(column->heading, fc_workbook_text(book, cell->text)) == 0;
        /* The buyers' fields are a service's plans, certificates, countries and so on. */
        bool continues_offer = fc_sheet_is_file_field(column->meaning.field) ||
                               column->meaning.field == FC_COL_LICENCE ||
                               fc_sheet_is_buyers_field(column->meaning.field);
        if (!continues_offer)
            type = ROW_OFFER;
        else if (type == ROW_IGNORED)
            type = ROW_CONTINUATION;
    }
    return repeats_headings ? ROW_IGNORED : type;
}

/* Returns a title and a site on two lines, in one spelling of that site. The model owns it. */
static const char *name_with_site(struct fc_sheet_model *model, const char *title, const char *site)
{
    const char *known = fc_sheet_site_of_location(model, site);
    struct fc_buf name = {};
    fc_buf_format(&name, "%s\n%s", title, known ? known : site);
    return fc_sheet_adopt_buf(model, &name);
}

/* Returns what identifies a row without an ID: its title, followed by a machine's sites. Returns
 * NULL if it has no title. */
static const char *name_of_row(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row);
    const char *name = first_cell_text(reading, row, FC_COL_TITLE);
    if (!name || !layout->is_of_machines)
        return name;
    for (size_t i = 0; i < layout->column_count; i++) {
        const struct fc_sheet_column *column = &layout->columns[i];
        const struct fc_cell *cell = fc_workbook_cell(&reading->book, row, i);
        const bool is_site = column->place_role != FC_PLACE_UNRELATED ||
                             (column->is_imported && column->meaning.field == FC_COL_HOSTING);
        if (cell && is_site)
            name =
                name_with_site(&reading->model, name, fc_workbook_text(&reading->book, cell->text));
    }
    return name;
}

/* Whether a row without an ID repeats the offer above it. Below an ID, it may add a site. */
static bool repeats_offer(struct fc_sheet_reading *reading, size_t row, size_t first_row)
{
    const char *title = first_cell_text(reading, row, FC_COL_TITLE);
    const char *title_above = first_cell_text(reading, first_row, FC_COL_TITLE);
    if (!title || !title_above || strcmp(title, title_above) != 0)
        return false;
    return first_cell_text(reading, first_row, FC_COL_ID) ||
           strcmp(name_of_row(reading, row), name_of_row(reading, first_row)) == 0;
}

/* Adds a row to an existing or a new group, and returns that group's index. `previous` is the group
 * of the row above, or NULL. */
static uint32_t add_row(struct grouping *grouping, size_t row, enum row_type type,
                        const uint32_t *previous)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const char *id = first_cell_text(reading, row, FC_COL_ID),
               *title = first_cell_text(reading, row, FC_COL_TITLE);
    const char *name = id ? nullptr : name_of_row(reading, row);
    const uint32_t original = id ? original_key(grouping, row, id, previous) : 0;
    const char *key = nullptr;
    if (original)
        key = stored_key(grouping, original);
    else if (id)
        key = key_of_id(grouping, id);

    /* A row with an ID joins the group with that key. One without continues the group above if it
     * is only a further file or repeats the title. Otherwise it joins an earlier group that has its
     * title and no ID. */
    const uint32_t *existing_group = nullptr;
    if (key)
        existing_group = map_get(grouping, "key", key);
    else if (type == ROW_CONTINUATION ||
             (previous && repeats_offer(reading, row, reading->groups[*previous].first)))
        existing_group = previous;
    else if (title)
        existing_group = map_get(grouping, "title", name);

    if (existing_group) {
        struct fc_sheet_group *group = &reading->groups[*existing_group];
        reading->next_rows[group->last] = (uint32_t)row;
        group->last = (uint32_t)row;
        group->count++;
        return *existing_group;
    }

    if (!fc_spill_room(reading->groups, reading->group_count, reading->group_cap)) {
        grouping->err = FC_E_NOMEM;
        return 0;
    }
    uint32_t group_index = (uint32_t)reading->group_count++;
    struct fc_sheet_group *added = &reading->groups[group_index];
    *added = (struct fc_sheet_group){
        .first = (uint32_t)row, .last = (uint32_t)row, .count = 1, .key = original};
    if (key && !original)
        added->key = store_key(grouping, key);
    if (key) {
        map_put(grouping, "key", key, group_index);
    } else if (title) {
        map_put(grouping, "title", name, group_index);
        map_put(grouping, "shared title", title, group_index);
    }
    return group_index;
}

/* Maps each of the node's values for `field` to `key`, in the table "old title" or "old url". */
static void index_old_values(struct grouping *grouping, const struct fc_sheet_node *node,
                             enum fc_sheet_field_id field, uint32_t key)
{
    const char *predicate = fc_sheet_fields[field].property.iri;
    for (struct fc_sheet_statement *each = fc_sheet_find_statement(node->first, predicate); each;
         each = fc_sheet_find_statement(each->next, predicate))
        map_put(grouping, field == FC_COL_TITLE ? "old title" : "old url",
                fc_sheet_render_value(&grouping->reading->model, field, each), key);
}

/* Adds the loaded entry's sites and places to the table "old site". */
static void index_old_sites(struct grouping *grouping, uint32_t key)
{
    static const enum fc_sheet_field_id fields[] = {FC_COL_HOSTING, FC_COL_PLACE};
    struct fc_sheet_model *model = &grouping->reading->model;
    const struct fc_sheet_statement *title =
        fc_sheet_find_statement(model->subject->first, fc_sheet_fields[FC_COL_TITLE].property.iri);
    for (size_t i = 0; title && i < sizeof fields / sizeof fields[0]; i++) {
        const char *predicate = fc_sheet_fields[fields[i]].property.iri;
        for (struct fc_sheet_statement *each =
                 fc_sheet_find_statement(model->subject->first, predicate);
             each; each = fc_sheet_find_statement(each->next, predicate))
            map_put(grouping, "old site",
                    name_with_site(model, fc_sheet_render_value(model, FC_COL_TITLE, title),
                                   fc_sheet_render_value(model, fields[i], each)),
                    key);
    }
}

/* Adds an existing entry without an ID to the tables whose names start with "old". */
static enum fc_err index_old_entry(void *arg, const char *key, struct fc_span document)
{
    struct grouping *grouping = arg;
    struct fc_sheet_model *model = &grouping->reading->model;
    uint32_t stored = store_key(grouping, key);
    map_put(grouping, "old key", key, stored);
    fc_sheet_model_load(model, key, &document);
    index_old_values(grouping, model->subject, FC_COL_TITLE, stored);
    index_old_values(grouping, model->subject, FC_COL_ENDPOINT, stored);
    index_old_sites(grouping, stored);
    const char *predicate = fc_sheet_distribution.iri;
    for (struct fc_sheet_statement *each = fc_sheet_find_link(model->subject->first, predicate);
         each; each = fc_sheet_find_link(each->next, predicate))
        index_old_values(grouping, each->node, FC_COL_DOWNLOAD_URL, stored);
    return model->err == FC_OK ? grouping->err : model->err;
}

/* Gives a group a published entry's key, unless there is none or another group has it. */
static void take_old_key(struct grouping *grouping, uint32_t group_index, const uint32_t *old)
{
    struct fc_sheet_group *group = &grouping->reading->groups[group_index];
    if (group->key || !old || *old == AMBIGUOUS ||
        map_get(grouping, "key", stored_key(grouping, *old)))
        return;
    group->key = *old;
    map_put(grouping, "key", stored_key(grouping, group->key), group_index);
}

/* For each group without a key, looks for the one existing entry with the same value in `field`.
 * The group takes over that entry's key, unless another group already has it. */
static void reuse_existing_keys(struct grouping *grouping, enum fc_sheet_field_id field)
{
    struct fc_sheet_reading *reading = grouping->reading;
    for (uint32_t i = 0; i < reading->group_count; i++) {
        struct fc_sheet_group *group = &reading->groups[i];
        for (size_t row = group->first; row && !group->key; row = reading->next_rows[row]) {
            size_t at = 0;
            while (!group->key) {
                const char *text = next_cell_text(reading, row, field, &at);
                if (!text)
                    break;
                const uint32_t *old =
                    map_get(grouping, field == FC_COL_TITLE ? "old title" : "old url", text);
                take_old_key(grouping, i, old);
            }
        }
    }
}

/* Returns the key for a hash of a name. The next composed key overwrites it. */
static const char *key_of_hash(struct grouping *grouping, const struct fc_hash *hash)
{
    char hex[21];
    fc_hex(hash->b, 10, hex);
    return compose_key(grouping, TITLE_PART, hex);
}

/* Returns the name of a group without a key if that name has sites, or else NULL. */
static const char *name_with_sites_of(struct fc_sheet_reading *reading, uint32_t group_index)
{
    const struct fc_sheet_group *group = &reading->groups[group_index];
    if (group->key)
        return nullptr;
    const char *name = name_of_row(reading, group->first);
    if (name == first_cell_text(reading, group->first, FC_COL_TITLE))
        return nullptr;
    return name;
}

/* Matches machines with the entries whose keys were made from their names, or else with those that
 * have their title and one of their sites. */
static void reuse_keys_of_sites(struct grouping *grouping)
{
    struct fc_sheet_reading *reading = grouping->reading;
    struct fc_sheet_model *model = &reading->model;
    for (uint32_t i = 0; i < reading->group_count; i++) {
        const char *name = name_with_sites_of(reading, i);
        if (!name)
            continue;
        const struct fc_hash hash = fc_hash("fedcat.sheet", fc_span_str(name));
        take_old_key(grouping, i, map_get(grouping, "old key", key_of_hash(grouping, &hash)));
    }
    for (uint32_t i = 0; i < reading->group_count; i++) {
        const char *name = name_with_sites_of(reading, i);
        if (!name)
            continue;
        const char *title = first_cell_text(reading, reading->groups[i].first, FC_COL_TITLE);
        struct fc_sheet_items sites = fc_sheet_items(FC_COL_HOSTING, name + strlen(title) + 1);
        for (const char *site = fc_sheet_next_item(model, &sites); site;
             site = fc_sheet_next_item(model, &sites))
            take_old_key(grouping, i,
                         map_get(grouping, "old site", name_with_site(model, title, site)));
    }
}

/* Gives a group a key that is a hash of its title. If another group or a published entry has that
 * key, the hash is hashed again until the key is free.
 *
 * There is one exception. If several published entries have this title, reuse_existing_keys could
 * not choose between them by it. The key of a published entry then counts as free, so that
 * importing the sheet again does not add yet another entry. */
static void make_title_key(struct grouping *grouping, uint32_t group_index, const char *title)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const uint32_t *same_title = map_get(grouping, "old title", title);
    const uint32_t *in_sheet = map_get(grouping, "shared title", title);
    const bool ambiguous = same_title && *same_title == AMBIGUOUS;
    /* A machine's sites are part of its key only if its title is not enough. A source cannot
     * look up its earlier keys, so there the first row keeps the title's. */
    const struct fc_hash of_title = fc_hash("fedcat.sheet", fc_span_str(title));
    const bool keeps_title = !reading->sink->list_published &&
                             !map_get(grouping, "key", key_of_hash(grouping, &of_title));
    const char *name = title;
    if (!keeps_title && (ambiguous || (in_sheet && *in_sheet == AMBIGUOUS)))
        name = name_of_row(reading, reading->groups[group_index].first);
    const bool may_take_old = ambiguous && name == title;
    struct fc_hash hash = fc_hash("fedcat.sheet", fc_span_str(name));
    const char *key;
    for (;;) {
        key = key_of_hash(grouping, &hash);
        const bool is_taken =
            map_get(grouping, "key", key) || (!may_take_old && map_get(grouping, "old key", key));
        if (grouping->err != FC_OK || !is_taken)
            break;
        hash = fc_hash("fedcat.sheet", fc_span(hash.b, sizeof hash.b));
    }
    grouping->reading->groups[group_index].key = store_key(grouping, key);
    map_put(grouping, "key", key, group_index);
}

/* Gives a key to each group without an ID: that of a matching published entry, or else a new one.
 * The entries that were imported without an ID are those whose keys start with the base and
 * TITLE_PART. */
static void assign_missing_keys(struct grouping *grouping)
{
    struct fc_sheet_reading *reading = grouping->reading;
    const struct fc_sheet_sink *sink = reading->sink;
    size_t first = 0;
    while (first < reading->group_count && reading->groups[first].key)
        first++;
    if (first < reading->group_count && sink->list_published && grouping->err == FC_OK) {
        const struct fc_sheet_listing listing = {.prefix = compose_key(grouping, TITLE_PART, ""),
                                                 .ctx = grouping,
                                                 .each = index_old_entry};
        const enum fc_err err = sink->list_published(sink->ctx, &listing);
        if (grouping->err == FC_OK)
            grouping->err = err;
        reuse_keys_of_sites(grouping);
        reuse_existing_keys(grouping, FC_COL_TITLE);
        reuse_existing_keys(grouping, FC_COL_DOWNLOAD_URL);
        reuse_existing_keys(grouping, FC_COL_ENDPOINT);
    }

    for (size_t i = first; i < reading->group_count && grouping->err == FC_OK; i++) {
        const char *title = first_cell_text(reading, reading->groups[i].first, FC_COL_TITLE);
        if (!reading->groups[i].key && title)
            make_title_key(grouping, (uint32_t)i, title);
    }
}

static void report_ignored(struct fc_sheet_reading *reading, size_t row)
{
    const struct fc_sheet_cell place = {.row = row};
    if (is_total_row(reading, row))
        fc_sheet_report(reading, &place, "skipped_row", true,
                        "not imported, because it is a row of totals");
    else if (is_caption_row(reading, row))
        fc_sheet_report(reading, &place, "skipped_row", true,
                        "not imported, because it has only a title: if it is an offer, fill "
                        "another cell");
    else
        fc_sheet_report(reading, &place, "skipped_row", true,
                        "not imported, because it only repeats the headings or fills columns that "
                        "are not imported");
}

enum fc_err fc_sheet_group_rows(struct fc_sheet_reading *reading)
{
    struct grouping grouping = {.reading = reading, .base = base_of(reading)};
    reading->next_rows = calloc(reading->book.row_count, sizeof *reading->next_rows);
    grouping.err = reading->next_rows ? FC_OK : FC_E_NOMEM;
    store_key(&grouping, ""); /* reserves offset 0, which means no key */

    find_originals(&grouping);
    for (size_t i = 0; i < reading->book.worksheet_count; i++) {
        const struct fc_sheet_layout *layout = &reading->layouts[i];
        uint32_t group = 0;
        bool has_previous = false;
        for (size_t row = layout->heading_row + 1; row < layout->end_row && grouping.err == FC_OK;
             row++) {
            enum row_type type = type_of_row(reading, row);
            if (type == ROW_IGNORED) {
                report_ignored(reading, row);
                continue;
            }
            group = add_row(&grouping, row, type, has_previous ? &group : nullptr);
            has_previous = true;
        }
    }

    assign_missing_keys(&grouping);
    for (size_t i = 0; i < reading->group_count && grouping.err == FC_OK; i++)
        check_rounded_id(&grouping, &reading->groups[i]);

    fc_spill_free(grouping.candidates, grouping.candidate_cap * sizeof *grouping.candidates);
    free(grouping.ranges);
    fc_hash_map_finish(&grouping.map);
    fc_buf_finish(&grouping.key);
    return grouping.err;
}
