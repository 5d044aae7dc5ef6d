/* Hashes are combined by addition, which is why the order of items and rows does not matter. A
 * digest is computed either from an entry's rendered cells or from a sheet's rows, and the two
 * agree as long as nobody has edited the export. row_token.c compares them. */
#include "node/formats/sheet/rows/digest.h"

#include <inttypes.h>

#include "node/formats/sheet/reading.h"
#include "node/formats/sheet/rows/joined_price.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/quick_hash.h"

uint32_t fc_sheet_short_hash(struct fc_span bytes)
{
    const struct fc_hash hash = fc_hash("fedcat.row.1", bytes);
    return (uint32_t)hash.b[0] << 16 | (uint32_t)hash.b[1] << 8 | hash.b[2];
}

uint16_t fc_sheet_column_number(enum fc_sheet_field_id field, const char *language)
{
    uint64_t hash = FC_FNV_BASIS;
    for (const char *at = language; *at; at++)
        hash = fc_fnv_byte(hash, (uint8_t)(*at | 0x20)); /* in lower case */
    /* The field takes 6 of the 16 bits, which leaves the numbers 1 to 1023 for languages. */
    const uint64_t language_number = language[0] ? 1 + hash % 1023 : 0;
    return (uint16_t)(field + FC_SHEET_FIELD_NUMBERS * language_number);
}

size_t fc_sheet_digest_find(const struct fc_sheet_digest *digest, uint16_t column)
{
    size_t i = 0;
    while (i < digest->count && digest->columns[i].column != column)
        i++;
    return i;
}

void fc_sheet_digest_add(struct fc_sheet_digest *digest, uint16_t column, uint32_t hash)
{
    const size_t i = fc_sheet_digest_find(digest, column);
    if (i == FC_SHEET_SLOTS_MAX)
        return;
    if (i == digest->count)
        digest->count++;
    digest->columns[i].column = column;
    digest->columns[i].hash = (digest->columns[i].hash + hash) & FC_SHEET_HASH_MASK;
}

static uint32_t hash_of(const struct fc_sheet_digest *digest, uint16_t column)
{
    const size_t i = fc_sheet_digest_find(digest, column);
    return i < digest->count ? digest->columns[i].hash : 0;
}

bool fc_sheet_digests_differ(const struct fc_sheet_digest *a, const struct fc_sheet_digest *b,
                             uint16_t column)
{
    return hash_of(a, column) != hash_of(b, column);
}

/* Sums the hashes of a cell's normalised items. Without `translate`, dates and numbers are read by
 * the convention of `column`, which may be NULL. With `translate`, each item is first translated
 * back into the form of an English export, and `column` is ignored. */
static uint32_t hash_cell(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                          const struct fc_sheet_column *column, const char *text, bool translate)
{
    struct fc_sheet_items items = fc_sheet_items(field, text);
    char normal[FC_LOCAL_BYTES];
    uint32_t sum = 0;
    for (const char *item = fc_sheet_next_item(model, &items); item;
         item = fc_sheet_next_item(model, &items)) {
        if (translate)
            item = fc_sheet_normalise_item(field, nullptr, fc_sheet_from_local(model, field, item),
                                           normal);
        else
            item = fc_sheet_normalise_item(field, column, item, normal);
        sum += fc_sheet_short_hash(fc_span_str(item));
    }
    return sum;
}

void fc_sheet_digest_entry(struct fc_sheet_model *model, const struct fc_sheet_text *cell,
                           struct fc_sheet_digest *digest)
{
    uint32_t file_hash = 0;
    for (; cell; cell = cell->next) {
        const uint32_t hash = hash_cell(model, cell->field, nullptr, cell->text, false);
        fc_sheet_digest_add(digest, fc_sheet_column_number(cell->field, cell->language), hash);
        if (fc_sheet_is_file_field(cell->field) || cell->field == FC_COL_LICENCE)
            file_hash += hash;
        if (cell->next && cell->next->row == cell->row)
            continue;

        /* The row ends here. If the entry has several, hash this file's sum once more: a plain sum
         * over all files would stay the same if two of them exchanged values. */
        if (cell->row > 0 || cell->next) {
            char text[16];
            (void)snprintf(text, sizeof text, "%" PRIx32, file_hash);
            fc_sheet_digest_add(digest, FC_SHEET_FILES_COLUMN,
                                fc_sheet_short_hash(fc_span_str(text)));
        }
        file_hash = 0;
    }
}

/* Hashes the offer's cells in one slot (a field in one language). The files' fields and the licence
 * count once for each row. All others come from `merged`, in which cells that are repeated in
 * several rows occur once. */
static uint32_t hash_slot(struct fc_sheet_reading *reading, size_t slot, bool translate)
{
    const enum fc_sheet_field_id field = reading->slots[slot].field;
    const bool by_row = fc_sheet_is_file_field(field) || field == FC_COL_LICENCE;
    const struct fc_sheet_row *rows = by_row ? reading->rows : &reading->merged;
    const size_t row_count = by_row ? reading->row_count : 1;
    uint32_t sum = 0;
    for (size_t i = 0; i < row_count; i++)
        for (const struct fc_sheet_cell *cell = rows[i].cells[slot]; cell; cell = cell->next)
            sum += hash_cell(&reading->model, field, cell->column, cell->text, translate);
    return sum & FC_SHEET_HASH_MASK;
}

/* Adds the exported hashes of the price's columns, if the rows only spread that price over the
 * columns in another way. */
static void add_unedited_price(struct fc_sheet_reading *reading,
                               const struct fc_sheet_digest *exported,
                               struct fc_sheet_digest *digest)
{
    const struct fc_sheet_text *cells = fc_joined_price_other_form(reading);
    for (const struct fc_sheet_text *cell = cells; cell; cell = cell->next) {
        const uint32_t hash = hash_cell(&reading->model, cell->field, nullptr, cell->text, false);
        if ((hash & FC_SHEET_HASH_MASK) != hash_of(exported, (uint16_t)cell->field))
            return;
    }
    for (const struct fc_sheet_text *cell = cells; cell; cell = cell->next)
        fc_sheet_digest_add(digest, (uint16_t)cell->field,
                            hash_of(exported, (uint16_t)cell->field));
}

void fc_sheet_digest_rows(struct fc_sheet_reading *reading, const struct fc_sheet_digest *exported,
                          struct fc_sheet_digest *digest)
{
    add_unedited_price(reading, exported, digest);
    const size_t price_columns = digest->count;
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_slot *slot = &reading->slots[i];
        const uint16_t column = fc_sheet_column_number(slot->field, slot->language);
        /* Skip slots for which the offer's worksheets have no column. The ID and the token are
         * never hashed. */
        if (!reading->merged.has_column[i] || slot->field == FC_COL_ID ||
            slot->field == FC_COL_TOKEN || fc_sheet_digest_find(digest, column) < price_columns)
            continue;
        /* The export may have been in another language. If translating the cells back gives the
         * exported hash, they have not been edited. */
        const uint32_t as_written = hash_slot(reading, i, false);
        const uint32_t translated = hash_slot(reading, i, true);
        fc_sheet_digest_add(digest, column,
                            translated == hash_of(exported, column) ? translated : as_written);
    }

    /* A column that was deleted from the sheet counts as unedited. */
    for (size_t i = 0; i < exported->count; i++)
        if (fc_sheet_digest_find(digest, exported->columns[i].column) == digest->count)
            fc_sheet_digest_add(digest, exported->columns[i].column, exported->columns[i].hash);
}

const char *fc_sheet_column_text(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                                 const struct fc_sheet_text *cell, uint16_t column)
{
    struct fc_buf text = {};
    for (; cell && text.len <= FC_SHEET_SHOWN_BYTES; cell = cell->next) {
        const bool is_selected =
            column == FC_SHEET_FILES_COLUMN
                ? fc_sheet_is_file_field(cell->field)
                : fc_sheet_column_number(cell->field, cell->language) == column;
        if (!is_selected)
            continue;
        if (text.len > 0)
            fc_buf_text(&text, "; ");
        fc_buf_text(&text, fc_sheet_to_local(model, locale, cell->field, cell->text));
    }
    return fc_sheet_adopt_buf(model, &text);
}
