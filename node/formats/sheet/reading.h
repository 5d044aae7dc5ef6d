/* The state of fc_sheet_read, which imports a spreadsheet of offers. Its steps are: finding the
 * columns (layout.c), grouping rows into offers (keys.c), checking their export tokens
 * (row_token.c), and applying their cells to entries (offer.c and the files that it calls).
 *
 * A field is what a column means, such as the title. An item is one element of a list in a cell. A
 * file is a distribution of an offer, and each has its own row. An export token is a cell that
 * records the state of an entry when it was exported.
 *
 * Rows are given as indexes into the workbook's `rows`. The model, which is the current entry as an
 * editable graph, owns that offer's cells and the strings that these functions allocate. */
#ifndef FC_NODE_FORMATS_SHEET_READING_H
#define FC_NODE_FORMATS_SHEET_READING_H

#include "node/formats/sheet/cell_text.h"
#include "node/formats/sheet/column_note.h"
#include "node/formats/sheet/headings.h"
#include "node/formats/sheet/machine_headings.h"
#include "node/formats/sheet/price_headings.h"
#include "node/formats/sheet/sheet.h"
#include "node/formats/sheet/words/local.h"
#include "node/formats/table/workbook.h"
#include "store/util/crypto.h"
#include "store/util/text/audience_words.h"

enum {
    FC_SHEET_SLOTS_MAX = 512,       /* different fields and languages in a workbook */
    FC_SHEET_OFFER_ROWS_MAX = 5000, /* of one offer */
    FC_SHEET_ITEMS_MAX = 2000,      /* new values in one list */
};

/* A slot is a field in one language, such as the German title. Several columns may fill the same
 * slot. */
struct fc_sheet_slot {
    enum fc_sheet_field_id field;
    char language[FC_HEADING_NOTE_BYTES];
    const char *heading; /* of its first column */
};

/* The two conventions for a date or a number. The first is day first or a decimal point, and the
 * second is month first or a decimal comma. The values equal those of enum fc_sheet_dates and enum
 * fc_sheet_decimal, and also serve as bits. */
enum { FC_FIRST_CONVENTION = 1, FC_SECOND_CONVENTION = 2 };

struct fc_sheet_column {
    const char *heading;                   /* NULL if it has none */
    bool is_imported;                      /* the column is imported */
    bool reported;                         /* its missing heading, or its use, has been reported */
    enum fc_audience_label audience_label; /* whether the heading is about who may see an offer */
    uint16_t slot;                         /* an index into the reading's `slots` */
    struct fc_heading meaning;             /* the parsed heading */
    struct fc_sheet_note note;             /* what else the heading says */
    enum fc_sheet_place_role place_role;   /* only in a sheet of machines */
    /* A convention's bit is set if some cell is valid only under that convention, as 31/01/2026
     * is. */
    uint8_t evidence;
    uint8_t convention; /* the chosen convention, or 0 if undecided */
    /* "Monthly cap" is collected as a further column "Other plans". "Tax" fills no slot. */
    enum fc_price_part price_part;
};

/* The columns of a worksheet. */
struct fc_sheet_layout {
    struct fc_sheet_column *columns; /* NULL if the worksheet is not imported */
    size_t column_count;
    size_t heading_row, end_row;         /* the data rows lie strictly between these */
    const char *language;                /* of the headings */
    bool has_column[FC_SHEET_SLOTS_MAX]; /* whether a column fills the slot */
    bool is_of_machines;                 /* some row has a cell for vCPUs or RAM */
    const char *secrecy_mark;            /* a title such as "Confidential", or NULL */
    size_t secret_from;                  /* the first row that it applies to */
};

/* A non-empty cell. The struct also tells fc_sheet_report where a problem is. For that use only
 * `row` is required, and the strings may be NULL. */
struct fc_sheet_cell {
    struct fc_sheet_cell *next;           /* of the same slot */
    const struct fc_sheet_column *column; /* NULL if the text is a default */
    size_t row;                           /* in the workbook's rows */
    const char *text, *link;              /* `link` is the cell's hyperlink, or "" */
    enum fc_cell_kind kind;
    /* What its number format shows beside `text`, such as "€". It is NULL unless the field reads
     * the two apart. See fc_sheet_format_unit_of. */
    const char *unit;
    const char *published; /* in a report: the entry's value, to compare with; or NULL */
    /* Only in reports: the field that the problem is about, if `column` is NULL. */
    enum fc_sheet_field_id field;
};

/* The cells of one row, sorted into slots. */
struct fc_sheet_row {
    size_t index;
    const bool *has_column;       /* by slot: whether the row's worksheet has a column for it */
    struct fc_sheet_cell **cells; /* by slot: a list of cells, or NULL */
};

/* The rows of one offer, linked through `next_rows`. */
struct fc_sheet_group {
    uint32_t first, last, count;
    uint32_t key; /* offset in `keys`, or 0 if it has no key */
};

/* What joined_price.c has found out about an offer's price columns. */
struct fc_sheet_joined_price {
    enum fc_sheet_tax tax; /* from the column "Tax" */
    /* "Monthly cap" is read as a price of its own, and not as a part of "Other plans". `cap` is its
     * cell, or NULL if that is empty. */
    bool has_separate_cap;
    const struct fc_sheet_cell *cap;
    char cap_currency[4]; /* "" if the row does not say */
    /* The row is an export of an hourly price with a monthly cap, and has the former under "Price".
     * The user may have deleted the cap's column. */
    bool is_hourly, lacks_cap;
    const struct fc_sheet_text *swapped; /* see fc_joined_price_other_form */
};

/* The state of one import. The first part is about the whole workbook. The offers are then read one
 * at a time, and the second part is reset for each. */
struct fc_sheet_reading {
    const struct fc_sheet_options *options;
    const struct fc_sheet_sink *sink; /* the caller's callbacks */
    struct fc_workbook book;
    struct fc_sheet_layout layouts[FC_WORKSHEETS_MAX]; /* by worksheet */
    struct fc_sheet_slot slots[FC_SHEET_SLOTS_MAX];
    size_t slot_count;
    struct fc_sheet_group *groups; /* one for each offer */
    size_t group_count, group_cap;
    /* How many offers in a row needed their entry, and the first group that was not read ahead. */
    size_t consecutive_loads, read_ahead_end;
    uint32_t *next_rows;             /* by row: the next one of its offer, or 0 */
    struct fc_spill_text keys;       /* the groups' keys, each NUL-terminated */
    struct fc_buf current, document; /* the offer's published document, and its new one */
    struct fc_buf warnings;          /* held back until fc_sheet_flush_warnings */
    struct fc_buf hazards;           /* of the current offer, until fc_sheet_flush_hazards */
    uint64_t problem_count;          /* reported so far */
    struct fc_hash settings;         /* from fc_sheet_fingerprint_settings */
    struct fc_hash last_service;     /* identifies `service_countries` */
    struct fc_buf service_countries; /* the last result of fc_sheet_service_countries */

    /* The offer being read. */
    struct fc_sheet_model model;
    struct fc_sheet_row *rows;  /* its `row_count` rows */
    struct fc_sheet_row merged; /* the distinct cells of all its rows, except those for files */
    size_t row_count;
    bool is_new;             /* no document is published under its key */
    bool withheld;           /* it counts as new because it was blocked and its document deleted */
    bool failed;             /* an error was reported */
    bool skipped;            /* its rows are an unedited export, and the entry has changed since */
    bool silent;             /* the rows are only being tried out: report nothing */
    bool depends_on_service; /* so the same rows may give another result next time */
    uint64_t export_version; /* the feed's version when its rows were exported, or 0 if unknown */
    const char *changes[FC_SHEET_SLOTS_MAX + 1]; /* the headings of the columns that changed it */
    size_t change_count;
    /* Its rows were exported by release 0.4 or earlier. Such an export shows the first price plan
     * under "Price", whereas later ones prefer a plan without a name. */
    bool is_legacy_export;
    bool exported_main_plan; /* its token says that "Price" showed what is still the main plan */
    const struct fc_sheet_cell *tax_cell; /* its first cell under "Tax", or NULL */
    struct fc_sheet_joined_price joined;
};

/* Reports a problem. Unless `warning` is set, it is an error and sets `reading->failed`. If `cell`
 * has no column, the problem is about its row. If `cell` is NULL, it is about the whole sheet. */
void fc_sheet_report(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                     const char *code, bool warning, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Reports a hazard of the current offer. A warning that a price or an attribute is unclear is the
 * hazard "unread" even if it is reported with the function above. */
void fc_sheet_report_hazard(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                            enum fc_hazard hazard, const char *code, const char *format, ...)
    __attribute__((format(printf, 5, 6)));
/* Passes on the hazards that concern what the offer's rows have changed. Call it after the new
 * document was written. Fails only with FC_E_NOMEM. */
enum fc_err fc_sheet_flush_hazards(struct fc_sheet_reading *reading, const char *key);
/* Passes on the warnings about rows, which are held back so that each is given only once. */
void fc_sheet_flush_warnings(struct fc_sheet_reading *reading);

static inline struct fc_sheet_layout *fc_sheet_layout_of(struct fc_sheet_reading *reading,
                                                         size_t row)
{
    return &reading->layouts[reading->book.rows[row].worksheet];
}

/* Whether the offer being read starts in a sheet of machines. */
static inline bool fc_sheet_is_of_machines(struct fc_sheet_reading *reading)
{
    return fc_sheet_layout_of(reading, reading->merged.index)->is_of_machines;
}

/* Returns the place for a report about a field: the row, and its first column for that field if
 * there is one. */
static inline struct fc_sheet_cell fc_sheet_place_of_field(struct fc_sheet_reading *reading,
                                                           size_t row, enum fc_sheet_field_id field)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, row);
    struct fc_sheet_cell place = {.row = row, .field = field};
    for (size_t i = 0; i < layout->column_count && !place.column; i++)
        if (layout->columns[i].is_imported && layout->columns[i].meaning.field == field)
            place.column = &layout->columns[i];
    return place;
}

/* Returns the text that the cell's number format shows beside the number, such as "€", or "". */
static inline const char *fc_sheet_format_unit_of(const struct fc_sheet_cell *cell)
{
    return cell->unit ? cell->unit : "";
}

/* Finds a worksheet's row of headings and their language; returns how many fields it names. */
size_t fc_sheet_find_headings(const struct fc_workbook *book, size_t worksheet, size_t *row,
                              const char **language);

/* Whether a row near the top of the first worksheet has the headings of at least two fields. */
bool fc_sheet_has_heading_row(const struct fc_workbook *book);

/* Fills `layouts` and `slots`. Returns FC_E_FORMAT or FC_E_BOUND after reporting the problem, or
 * FC_E_NOMEM. */
enum fc_err fc_sheet_find_layouts(struct fc_sheet_reading *reading);

/* Fills `groups` and gives each its key. Returns the sink's errors, or FC_E_NOMEM. */
enum fc_err fc_sheet_group_rows(struct fc_sheet_reading *reading);

/* Returns the key of the offer with this ID. The model owns it. */
const char *fc_sheet_key_of_id(struct fc_sheet_reading *reading, const char *id);

/* Whether an ID is an HTTP(S) URL, a URN or a DID, and so serves as a key unchanged. */
bool fc_sheet_is_iri(const char *text);

/* Hashes the options and the headings. */
struct fc_hash fc_sheet_fingerprint_settings(const struct fc_sheet_reading *reading);

/* Hashes `settings` and an offer's cells. Returns false if a row has an export token, because what
 * such a row does depends on the entry's history. */
bool fc_sheet_fingerprint_rows(struct fc_sheet_reading *reading, const struct fc_sheet_group *group,
                               struct fc_hash *out);

/* Applies an offer's rows to its entry and calls the sink. Returns the sink's errors, or
 * FC_E_NOMEM. */
enum fc_err fc_sheet_read_offer(struct fc_sheet_reading *reading,
                                const struct fc_sheet_group *group);

/* Applies the offer's rows without reporting their problems. Returns whether there was no error. */
typedef bool fc_sheet_trial(struct fc_sheet_reading *reading);

/* Fails or skips an offer whose rows would undo a change made after their export. Returns true if
 * it called `try_rows`, after which the cells and the model must be loaded again. */
bool fc_sheet_check_token(struct fc_sheet_reading *reading, fc_sheet_trial *try_rows);

/* These two append an export token. The first writes the part that depends on the entry's rendered
 * cells, `texts`. The second adds the feed's version, which is known only at the end of an
 * export. */
void fc_sheet_token_begin(struct fc_sheet_model *model, const struct fc_sheet_text *texts,
                          const struct fc_hash *participant, struct fc_buf *token);
void fc_sheet_token_end(uint64_t version, struct fc_buf *token);

/* Applies the columns for files and the licence. */
void fc_sheet_patch_files(struct fc_sheet_reading *reading);

/* Returns the index of a field's first slot, or -1 if no column has the field. */
static inline int fc_sheet_slot_of(const struct fc_sheet_reading *reading,
                                   enum fc_sheet_field_id field)
{
    for (size_t i = 0; i < reading->slot_count; i++)
        if (reading->slots[i].field == field)
            return (int)i;
    return -1;
}

/* Whether any row of the current offer has a column for the field. */
static inline bool fc_sheet_has_column(const struct fc_sheet_reading *reading,
                                       enum fc_sheet_field_id field)
{
    const int slot = fc_sheet_slot_of(reading, field);
    return slot >= 0 && reading->merged.has_column[slot];
}

/* Returns a row's cells for a field, in the first language that has any, or NULL. */
struct fc_sheet_cell *fc_sheet_cells_of(const struct fc_sheet_reading *reading,
                                        const struct fc_sheet_row *row,
                                        enum fc_sheet_field_id field);

/* Returns the language tag of the node's values that a slot stands for, or "" for untagged ones.
 * `filled` says whether the slot has a cell. */
const char *fc_sheet_slot_language(const struct fc_sheet_reading *reading,
                                   const struct fc_sheet_node *node,
                                   const struct fc_sheet_slot *slot, bool filled);

/* Makes a node's property agree with the cells, keeping the values that they still show. Returns
 * whether that changed it. */
bool fc_sheet_apply_cells(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                          const struct fc_sheet_slot *slot, const struct fc_sheet_cell *cells);

/* Reports an error and returns false if the cell holds text that an export shortened. */
bool fc_sheet_check_readable(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell);

/* Adds a heading to `changes`, unless it is there already. */
void fc_sheet_record_change(struct fc_sheet_reading *reading, const char *heading);

/* Converts one item of a cell to an RDF value. Returns false after reporting an error. */
bool fc_sheet_parse_item(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                         const struct fc_sheet_cell *cell, const char *item,
                         struct fc_sheet_statement *value);

/* Parses `text`, which is all or part of the cell, as the date, size or price that `field` holds.
 * Returns its standard form, or NULL after reporting an error. */
const char *fc_sheet_parse_date_or_number(struct fc_sheet_reading *reading,
                                          const struct fc_sheet_cell *cell,
                                          enum fc_sheet_field_id field, const char *text);

/* Returns the text as a valid URL, or NULL if it is not one. */
const char *fc_sheet_parse_url(struct fc_sheet_model *model, const char *text);

/* Translates an exported cell into the locale's language, unless it would then be read back
 * differently. */
const char *fc_sheet_to_local(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                              enum fc_sheet_field_id field, const char *text);

/* Translates one item from any language back into the form that an English export has. */
const char *fc_sheet_from_local(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                const char *item);

/* Parses a date or number under both conventions, into out[0] and out[1]. Returns a bit for each
 * convention under which it is valid. */
unsigned fc_sheet_parse_both_ways(const struct fc_heading *column, const char *language,
                                  const char *text, char out[2][FC_LOCAL_BYTES]);

/* Returns a form of an item that stays the same when a spreadsheet program reformats it: `out`, or
 * `item` itself. `column` is NULL for a value of an entry. */
const char *fc_sheet_normalise_item(enum fc_sheet_field_id field,
                                    const struct fc_sheet_column *column, const char *item,
                                    char out[FC_LOCAL_BYTES]);

#endif
