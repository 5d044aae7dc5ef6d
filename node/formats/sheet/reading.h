/* The state of fc_sheet_read, shared by its steps: finding the columns (layout.c), grouping rows
 * into offers (keys.c), checking their tokens (row_token.c), and applying their cells to entries
 * (offer.c, distributions.c, patch.c, values.c, and the files of service.h).
 */
#ifndef FC_NODE_FORMATS_SHEET_READING_H
#define FC_NODE_FORMATS_SHEET_READING_H

#include "node/formats/sheet/cell_text.h"
#include "node/formats/sheet/headings.h"
#include "node/formats/sheet/local.h"
#include "node/formats/sheet/sheet.h"
#include "node/formats/table/workbook.h"
#include "store/util/text/audience_words.h"

enum {
    FC_SHEET_SLOTS_MAX = 512,       /* different fields and languages in a workbook */
    FC_SHEET_OFFER_ROWS_MAX = 5000, /* of one offer */
    FC_SHEET_ITEMS_MAX = 2000,      /* new values in one list */
};

/* A field in one language. Several columns may fill it. */
struct fc_sheet_slot {
    enum fc_sheet_field_id field;
    char language[FC_HEADING_NOTE_BYTES];
    const char *heading; /* of its first column */
};
/* The two ways to read a date or number, as enum fc_sheet_dates and enum fc_sheet_decimal count. */
enum { FC_FIRST_READING = 1, FC_SECOND_READING = 2 };
struct fc_sheet_column {
    const char *heading; /* NULL: it has none */
    bool used, reported;
    enum fc_audience_label label; /* of an unknown heading */
    uint16_t slot;
    struct fc_heading about;
    uint8_t evidence; /* a bit for each reading that is the only one for some cell */
    uint8_t reading;  /* 0: not settled */
};
struct fc_sheet_layout {             /* of a worksheet */
    struct fc_sheet_column *columns; /* NULL: it is not read */
    size_t column_count;
    size_t heading_row, end_row;
    const char *language; /* of the headings */
    bool present[FC_SHEET_SLOTS_MAX];
};

struct fc_sheet_cell {                    /* not empty */
    struct fc_sheet_cell *next;           /* of the same slot */
    const struct fc_sheet_column *column; /* NULL: the text is a default */
    size_t row;                           /* in the workbook's rows */
    const char *text, *link;
    enum fc_cell_kind kind;
    uint8_t unit;                 /* as in struct fc_cell */
    const char *published;        /* in a report: the entry's value, to compare with; or NULL */
    enum fc_sheet_field_id field; /* in a report: what it is about if the column is missing */
};
struct fc_sheet_row {
    size_t index;
    const bool *present;          /* by slot */
    struct fc_sheet_cell **cells; /* by slot */
};

struct fc_sheet_group { /* the rows of one offer */
    uint32_t first, last, count;
    uint32_t key; /* in `keys`; 0: none */
};

struct fc_sheet_reading {
    const struct fc_sheet_options *options;
    const struct fc_sheet_sink *sink;
    struct fc_workbook book;
    struct fc_sheet_layout layouts[FC_WORKSHEETS_MAX];
    struct fc_sheet_slot slots[FC_SHEET_SLOTS_MAX];
    size_t slot_count;
    struct fc_sheet_group *groups;
    size_t group_count, group_cap;
    uint32_t *next_rows; /* by row: the next one of its offer, or 0 */
    struct fc_spill_text keys;
    struct fc_buf current, document;
    struct fc_buf warnings; /* about rows, until fc_sheet_report_warnings */
    /* The offer being read. */
    struct fc_sheet_model model;
    struct fc_sheet_row *rows, merged;
    size_t row_count;
    bool is_new, withheld, failed, skipped;
    bool silent;       /* the rows are only being tried out: report nothing */
    uint64_t exported; /* as in struct fc_sheet_offer */
    const char *changes[FC_SHEET_SLOTS_MAX + 1];
    size_t change_count;
};

/* Reports a problem with a cell; an error fails the offer. A cell without a column stands for its
 * row, and NULL for the file. */
void fc_sheet_report(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                     const char *code, bool warning, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
/* Passes on the warnings about rows, which are held back so that each is given only once. */
void fc_sheet_report_warnings(struct fc_sheet_reading *reading);
static inline struct fc_sheet_layout *fc_sheet_layout_of(struct fc_sheet_reading *reading,
                                                         size_t row)
{
    return &reading->layouts[reading->book.rows[row].worksheet];
}

/* A place for a report: the row's first column for a field, if it has one. */
static inline struct fc_sheet_cell fc_sheet_cell_at(struct fc_sheet_reading *reading, size_t row,
                                                    enum fc_sheet_field_id field)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row);
    struct fc_sheet_cell place = {.row = row, .field = field};
    for (size_t i = 0; i < layout->column_count && !place.column; i++)
        if (layout->columns[i].used && layout->columns[i].about.field == field)
            place.column = &layout->columns[i];
    return place;
}

static inline const char *fc_sheet_unit_of(const struct fc_sheet_reading *reading,
                                           const struct fc_sheet_cell *cell)
{
    return fc_workbook_text(&reading->book, reading->book.units[cell->unit]);
}

/* Finds a worksheet's row of headings and their language; returns how many fields it names. */
size_t fc_sheet_find_headings(const struct fc_workbook *book, size_t worksheet, size_t *row,
                              const char **language);
/* FC_E_FORMAT and FC_E_BOUND after a report; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sheet_lay_out(struct fc_sheet_reading *reading);
/* Fills `groups` and gives each its key. Errors of the sink; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sheet_group_rows(struct fc_sheet_reading *reading);
/* Whether an identifier is a key as it stands. */
bool fc_sheet_is_iri(const char *text);
/* Applies an offer's rows to its entry and calls the sink. Errors of the sink; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sheet_read_offer(struct fc_sheet_reading *reading,
                                            const struct fc_sheet_group *group);
/* Applies the offer's rows without reporting their problems. Returns whether there was no error. */
typedef bool fc_sheet_trial(struct fc_sheet_reading *reading);
/* Fails or skips an offer whose rows would undo a change made after their export. Returns whether
 * it has tried the rows out, after which they and the model must be loaded again. */
bool fc_sheet_check_token(struct fc_sheet_reading *reading, fc_sheet_trial *try_rows);
/* Appends a token in two steps, because the version is known only at the end of an export. */
void fc_sheet_token_begin(struct fc_sheet_model *model, const struct fc_sheet_text *texts,
                          const struct fc_hash *participant, struct fc_buf *token);
void fc_sheet_token_end(uint64_t version, struct fc_buf *token);
/* Applies the columns for files and the licence. */
void fc_sheet_patch_files(struct fc_sheet_reading *reading);

/* The slot of a field that has no languages; -1: no column has it. */
int fc_sheet_slot_of(const struct fc_sheet_reading *reading, enum fc_sheet_field_id field);
/* A row's cells for a field, in the first language that has any; NULL. */
struct fc_sheet_cell *fc_sheet_cells_of(const struct fc_sheet_reading *reading,
                                        const struct fc_sheet_row *row,
                                        enum fc_sheet_field_id field);
/* The language of the node's values that a slot stands for. */
const char *fc_sheet_slot_language(const struct fc_sheet_reading *reading,
                                   const struct fc_sheet_node *node,
                                   const struct fc_sheet_slot *slot, bool filled);
/* Makes a node's property agree with the cells, keeping the values that they still show. Returns
 * whether that changed it. */
bool fc_sheet_patch(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                    const struct fc_sheet_slot *slot, const struct fc_sheet_cell *cells);
void fc_sheet_note_change(struct fc_sheet_reading *reading, const char *heading);

/* Converts an item of a cell. False after an error was reported. */
bool fc_sheet_parse(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                    const struct fc_sheet_cell *cell, const char *item,
                    struct fc_sheet_statement *value);
/* Reads a part of a cell as the date or number that `field` has. NULL after an error was reported.
 */
const char *fc_sheet_read_part(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                               enum fc_sheet_field_id field, const char *text);
/* NULL if the text is not a URL. */
const char *fc_sheet_url(struct fc_sheet_model *model, const char *text);
/* Translates the text of a cell that shows an entry, unless it would then be read differently. */
const char *fc_sheet_to_local(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                              enum fc_sheet_field_id field, const char *text);
/* The reverse, for one item in any language. */
const char *fc_sheet_from_local(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                const char *item);
/* Parses a date or number in both ways; returns a bit for each that is valid. */
unsigned fc_sheet_readings(const struct fc_heading *column, const char *language, const char *text,
                           char out[2][FC_LOCAL_BYTES]);
/* Returns a form of an item that stays the same when a spreadsheet program reformats it: `out`, or
 * `item` itself. `column` is NULL for a value of an entry. */
const char *fc_sheet_normal(enum fc_sheet_field_id field, const struct fc_sheet_column *column,
                            const char *item, char out[FC_LOCAL_BYTES]);

#endif
