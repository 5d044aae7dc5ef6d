/* Spreadsheets of offers (CSV, XLSX, ODS): reading rows into documents, writing entries as rows,
 * and the template. No global state: any thread may call these. */
#ifndef FC_NODE_FORMATS_SHEET_SHEET_H
#define FC_NODE_FORMATS_SHEET_SHEET_H

#include "node/formats/hazards/findings.h"
#include "node/formats/table/sheet_problem.h"
#include "node/formats/table/workbook.h"
#include "store/model/description/sheet_keys.h"

struct fc_hash;
enum fc_sheet_dates { FC_SHEET_DATES_DETECT, FC_SHEET_DAY_FIRST, FC_SHEET_MONTH_FIRST };
enum fc_sheet_decimal { FC_SHEET_DECIMAL_DETECT, FC_SHEET_DECIMAL_POINT, FC_SHEET_DECIMAL_COMMA };

/* The language in which values are shown. Exports and options may leave it zero, for English. */
struct fc_sheet_locale {
    const char *language; /* one of the EU's, such as "de" */
    /* Returns the translated name of a code, or NULL. `group` is "kind", "theme", "countries" or
     * "languages". */
    const char *(*name)(const char *language, const char *group, const char *code);
};

/* Options for fc_sheet_read. If they are all zero, everything is detected. */
struct fc_sheet_options {
    const char *base;      /* prefix of the keys that are made from identifiers and titles */
    const char *publisher; /* name of the publisher of new offers whose row names none */
    const char *language;  /* of new text in columns without a language tag, such as "pl" */
    const char *encoding;  /* of a CSV file, such as "windows-1250" */
    const char *worksheet; /* the one to read, or NULL for all visible ones with a title column */
    char **columns;        /* headings to rename, each as "OLD=NEW" */
    size_t column_count;
    enum fc_sheet_dates dates;
    enum fc_sheet_decimal decimal;
    /* The importing participant. Each exported row has a token, which shows whether its entry has
     * changed since the export. Only this participant's tokens are checked, and none if this is
     * NULL. */
    const struct fc_hash *participant;
    bool is_listed;           /* the rows were made from a price list */
    const char *derived_from; /* the key of a list entry that new offers are to name, or NULL */
    /* Further names of one new offer's publisher, each on a line, and that offer's key. Both may be
     * NULL. */
    const char *aliases, *aliased_key;
    bool force; /* import an export's rows even if their entries have changed since */
    /* The user has said who may read the offers, so marks of secrecy are no hazard. */
    bool audience_stated;
    /* Receives the hazards that only the cells show. If it is NULL, they are problems instead. */
    struct fc_hazard_findings *findings;
    struct fc_sheet_locale locale; /* the language in which conflict messages show values */
};

enum fc_sheet_change {
    FC_SHEET_ADDED,
    FC_SHEET_CHANGED,
    FC_SHEET_UNCHANGED,
    FC_SHEET_FAILED,  /* its errors have been reported; an existing entry should be kept */
    FC_SHEET_SKIPPED, /* unedited rows of an export, whose entry has since changed or gone */
    FC_SHEET_CHANGES
};

/* The result for one offer. Its pointers are valid only during the call that it is passed to. */
struct fc_sheet_offer {
    enum fc_sheet_change change;
    const char *key, *title;
    const char *worksheet;     /* "" in a CSV file */
    uint32_t row;              /* the number of its first row */
    struct fc_span document;   /* if added or changed: what to publish under the key */
    struct fc_span published;  /* if changed: the document that it replaces */
    const char *const *fields; /* if changed: the headings of the columns that differ */
    size_t field_count;
    uint64_t exported; /* the feed's version when the row was exported, or 0 if unknown */
    /* For the sink's `is_current`: a hash of the rows, if they were applied without a problem.
     * Otherwise NULL. */
    const struct fc_hash *fingerprint;
    bool is_update; /* its worksheet has no titles, so it can only edit offers */
};

/* Asks for the published entries whose keys start with `prefix`, and pass `is_wanted` unless that
 * is NULL. */
struct fc_sheet_listing {
    const char *prefix;
    void *ctx;
    bool (*is_wanted)(void *ctx, const char *key);
    enum fc_err (*each)(void *ctx, const char *key, struct fc_span document);
};

enum { FC_SHEET_READ_AHEAD_KEYS = 256 }; /* in one call of `read_ahead` */

/* The callbacks through which fc_sheet_read sees the published entries and delivers its results. */
struct fc_sheet_sink {
    void *ctx;
    /* Looks up the document that is published under the key, and appends it to `document` unless
     * that is NULL. Returns FC_E_MISSING if there is none. Returns FC_E_WITHHELD if the entry was
     * blocked and its document deleted; the offer then counts as new. If this callback is NULL, all
     * offers are new. */
    enum fc_err (*get_published)(void *ctx, const char *key, struct fc_buf *document);
    /* Called once per offer, in the order of their first rows. */
    enum fc_err (*offer)(void *ctx, const struct fc_sheet_offer *offer);
    void (*problem)(void *ctx, const struct fc_sheet_problem *problem);
    /* Visits published entries. This lets an offer keep its key when its ID was reformatted, or
     * when it has none and its title is edited. May be NULL. */
    enum fc_err (*list_published)(void *ctx, const struct fc_sheet_listing *listing);
    /* Whether publishing under the key would make a restricted offer public. May be NULL. */
    bool (*would_expose)(void *ctx, const char *key);
    /* Whether the entry is still as rows with this fingerprint left it. The offer then counts as
     * unchanged without being read, and has no title. May be NULL. */
    bool (*is_current)(void *ctx, const char *key, const struct fc_hash *fingerprint);
    /* Announces keys whose documents will probably be wanted next, so that they can be fetched
     * together. May be NULL. */
    enum fc_err (*read_ahead)(void *ctx, const char *const *keys, size_t count);
};

enum { FC_SHEET_PLACE_BYTES = 320 };

/* Writes a problem's place, such as "row 4, column B (Title)", with its worksheet. Writes "" if it
 * concerns the whole file. Returns `out`. */
char *fc_sheet_format_location(const struct fc_sheet_problem *problem,
                               char out[FC_SHEET_PLACE_BYTES]);

/* Makes text safe for one line of a terminal, in place. Returns `text`. */
const char *fc_sheet_printable(char *text);

/* Whether the bytes are a workbook, or text with a row of headings that names a title column. */
bool fc_sheet_is(struct fc_span bytes);

/* Reads all offers and passes them to the sink. A bad cell fails only its own offer. FC_E_FORMAT or
 * FC_E_BOUND means that the whole file was refused before any offer, and a problem says why. Also
 * returns FC_E_NOMEM and the sink's errors. */
enum fc_err fc_sheet_read(struct fc_span bytes, const struct fc_sheet_options *options,
                          const struct fc_sheet_sink *sink);

/* Whether a document was created from a row. */
bool fc_sheet_created_document(struct fc_span document);

/* Whether that row was made from a price list. Only that list may delete it, and no sheet. */
bool fc_sheet_listed_document(struct fc_span document);

/* Writes the member "differences": the columns in which two versions of an entry differ. Fails only
 * with FC_E_NOMEM. */
enum fc_err fc_sheet_differences_json(struct fc_json *json, const char *key,
                                      const struct fc_span versions[2],
                                      const struct fc_sheet_locale *locale);

/* Writes "columns": the template's headings, and the properties that they stand for. */
void fc_sheet_columns_json(struct fc_json *json, const struct fc_sheet_locale *locale);

enum fc_sheet_format { FC_SHEET_CSV, FC_SHEET_XLSX };

/* Appends an empty sheet with headings in one of the EU's 24 languages, such as "pl", or in English
 * if `language` is NULL. Returns FC_E_ARG for any other language, or FC_E_NOMEM. */
enum fc_err fc_sheet_template(enum fc_sheet_format format, const char *language,
                              struct fc_buf *out);

/* Collects entries and writes them as a sheet. Importing that sheet unedited changes nothing. In
 * XLSX, simple prices are numbers and empty columns are hidden. */
struct fc_sheet_export;
enum fc_err fc_sheet_export_create(enum fc_sheet_format format, struct fc_sheet_export **export);
void fc_sheet_export_destroy(struct fc_sheet_export *export); /* NULL is fine */

/* Entries that are added after this call get local names and numbers. */
void fc_sheet_export_set_locale(struct fc_sheet_export *export, struct fc_sheet_locale locale);

/* Adds an entry with its version, and copies what it needs. A very large dataset keeps
 * distributions in further entries, called parts. Such a dataset gets one row without
 * distributions, and its parts get no rows. Fails only with FC_E_NOMEM. */
enum fc_err fc_sheet_export_add(struct fc_sheet_export *export, const struct fc_hash *participant,
                                const char *key, uint64_t version, struct fc_span document);

/* What the audience splits: sizes of the sheet's services, and services of its sizes. */
struct fc_sheet_omissions {
    uint64_t sizes, services;
};

/* Whether any added entry is a service or a size. If not, nothing can count as omitted. */
bool fc_sheet_export_has_services(const struct fc_sheet_export *export);

/* Counts an offer that gets no row, if it belongs with one that does. Call it after all entries
 * have been added. Fails only with FC_E_NOMEM. */
enum fc_err fc_sheet_export_omit(struct fc_sheet_export *export, struct fc_span key,
                                 struct fc_span document, struct fc_sheet_omissions *omissions);

/* Appends the sheet to `out`, ordered by key, but with each service's sizes after it. Fails like
 * fc_sheet_template, or with FC_E_BOUND if there are more rows than a worksheet holds. */
enum fc_err fc_sheet_export_write(struct fc_sheet_export *export, const char *language,
                                  struct fc_buf *out);

#endif
