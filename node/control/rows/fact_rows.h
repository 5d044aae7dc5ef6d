/* Fact rows: the facts shown for an entry, in the reader's language. A row is a label with a list
 * of items, such as "Formats: CSV, JSON". Rows are built from the entry's description (struct
 * fc_description), which holds the facts extracted from its document.
 *
 * Only this module decides what is shown. The pages and `get --about` just
 * lay the rows out. A "card" is the summary of an entry in a list of search results. */
#ifndef FC_NODE_CONTROL_ROWS_FACT_ROWS_H
#define FC_NODE_CONTROL_ROWS_FACT_ROWS_H

#include <stdio.h>

#include "node/control/i18n/messages.h"
#include "node/control/i18n/search_layout.h"
#include "store/model/description/attributes.h"
#include "store/util/arena.h"

struct fc_conversion;
struct fc_exchange;

/* The person for whom the rows are made. */
struct fc_row_reader {
    const struct fc_words *words; /* the messages in the reader's language */
    /* preferred languages (fc_languages_read), for choosing among an entry's texts */
    const char *languages;
    uint64_t now_ms;
    bool asks_about_law; /* in a search; only then do cards say which parties are not stated */
    /* How monthly costs are converted, and by whose rates. Both are NULL if they are not. */
    const struct fc_conversion *conversion;
    const struct fc_exchange *exchange;
    /* These two apply to the table of machines. Without its column, the law is a remark. */
    bool has_law_column, shows_hourly_costs;
};

/* How far a certification, such as ISO 27001, can be relied on. */
enum fc_row_standing {
    FC_ROW_NO_STANDING, /* the item is not a certificate */
    FC_ROW_ATTESTED,    /* a trusted issuer attests it for the offer */
    FC_ROW_PROVIDER,    /* attested for the provider, not for an offer */
    FC_ROW_CLAIMED,     /* only the offer's own document states it */
    FC_ROW_FUTURE,      /* attested from a later date */
    FC_ROW_ENDED,       /* has expired, or is no longer active */
    FC_ROW_INVALID,     /* its attestation failed a check */
};

/* Returns the name used in the API, or NULL for FC_ROW_NO_STANDING. */
const char *fc_row_standing_name(enum fc_row_standing standing);

/* A link to the entry that contains the label or the register row behind an attestation. */
struct fc_row_evidence {
    const char *text, *href;
    const char *key; /* the entry's key, which the command line prints instead */
};

/* One value of a row. The strings are plain text, and any of them may be NULL. */
struct fc_row_item {
    const char *text;
    const char *brief;            /* what stands for `text` and `note` in a table's one line */
    const char *href;             /* a web, mailto: or tel: address, or a path of this site */
    const char *note;             /* minor details */
    const char *warning;          /* why it must not be relied on */
    const char *footnote;         /* the exchange rate of a cell's cost */
    const char *currency;         /* of a cell's cost; NULL if the cell is no cost */
    double amount;                /* that cost, rounded as in its text */
    const char *copied_by;        /* the part of `note` that names a register's mirror */
    bool is_heading;              /* the item is a heading for those that follow */
    struct fc_desc_strings codes; /* what the command line prints instead of the text */
    enum fc_row_standing standing;
    const char *standing_text; /* `standing` in the reader's language */
    struct fc_row_evidence evidence;
};

enum fc_row_section {
    FC_ROW_KEY, /* the key facts, shown first */
    FC_ROW_DETAILS,
    FC_ROW_PARTY,  /* about a company */
    FC_ROW_ACCESS, /* how to get it, or to reach its provider */
};

/* How a row's items are laid out: one per line, separated by commas, as tags, or as code. */
enum fc_row_layout { FC_ROW_LINES, FC_ROW_LIST, FC_ROW_TAGS, FC_ROW_CODES };

struct fc_fact_row {
    const char *name, *label; /* an identifier, and its translation */
    enum fc_row_section section;
    enum fc_row_layout layout;
    bool compared; /* the row appears when offers are compared */
    /* A sentence that says what evidence there is for the items. It is set if a reader could
     * mistake a claim for a checked fact, and is NULL otherwise. */
    const char *basis;
    /* What a copy cites for the items: the links and the date of the entry that states them. */
    const struct fc_row_item *sources;
    uint32_t source_count;
    /* The row's label in the output of `get --about`. NULL if that command does not print the row,
     * because its summary already has the values. */
    const char *command_label;
    const struct fc_row_item *items;
    uint32_t count;
    struct fc_desc_strings card; /* the texts for the card */
    /* The certificates on that card. Their texts include their standing. */
    const struct fc_row_item *card_items;
    uint32_t card_item_count;
};

/* The cell of an attribute follows those of the columns, at FC_MACHINE_COLUMNS + attribute. */
enum { FC_MACHINE_CELLS = FC_MACHINE_COLUMNS + FC_ATTRIBUTES };

struct fc_fact_rows { /* in the order in which they are shown; none is empty */
    const struct fc_fact_row *list;
    uint32_t count;
    /* Except with FC_ROWS_ALL: a service's line in the table of machines. Its marks always stay in
     * the line, and its remarks become footnotes. */
    struct fc_row_item cells[FC_MACHINE_CELLS];
    const struct fc_row_item *marks;
    uint32_t mark_count;
    uint32_t cost_marks_at, cost_mark_count; /* those among them that are about its cost */
    struct fc_desc_strings remarks;
    struct fc_arena arena;
};

/* Which rows are built, from the widest choice to the narrowest. */
enum fc_row_scope {
    FC_ROWS_ALL,
    FC_ROWS_CARD, /* those that a search result shows */
    FC_ROWS_LINE, /* those that give a line in the table of machines its marks and remarks */
};

/* Builds an entry's rows, which borrow from `description`. This and the next three functions fail
 * only with FC_E_NOMEM; call fc_fact_rows_finish even then. */
enum fc_err fc_fact_rows_of_entry(const struct fc_description *description,
                                  const struct fc_row_reader *reader, enum fc_row_scope scope,
                                  struct fc_fact_rows *out);

/* Builds all rows of an entry in the feed of `participant`, with links to the entries that it was
 * assembled from. If `participant` is NULL, those are named but not linked. */
enum fc_err fc_fact_rows_in_feed(const struct fc_description *description,
                                 const struct fc_hash *participant,
                                 const struct fc_row_reader *reader, struct fc_fact_rows *out);

/* Builds the row that lists what registers attest about a participant itself, as opposed to its
 * offers. The result is empty if there is nothing to list. */
enum fc_err fc_fact_rows_of_participant(struct fc_attestations attestations,
                                        const struct fc_row_reader *reader,
                                        struct fc_fact_rows *out);

/* The rows of one of an entry's files: its status, formats, licences, conditions and date. */
enum fc_err fc_fact_rows_of_file(const struct fc_desc_distribution *file, const char *language,
                                 const struct fc_row_reader *reader, struct fc_fact_rows *out);

/* Adds to the site in the table of machines how far it is from the place that was searched near. */
void fc_machine_line_add_distance(struct fc_fact_rows *rows, uint32_t distance_km);

/* Appends an attribute's value as a row words it. */
void fc_row_append_attribute(const struct fc_row_reader *reader, enum fc_attribute attribute,
                             const struct fc_attribute_value *value, struct fc_buf *out);

void fc_fact_rows_finish(struct fc_fact_rows *rows);

/* Whether the web page shows the item or the row. It does not if there are only `codes`, which are
 * for the command line. */
bool fc_row_item_is_visible(const struct fc_row_item *item);
bool fc_row_is_visible(const struct fc_fact_row *row);

/* Writes the member "rows", as the schema "Row" of openapi.json, and "cells", "marks" and
 * "remarks" if there are any. */
void fc_fact_rows_json(struct fc_json *json, const struct fc_fact_rows *rows);

/* Returns NULL if no visible row has this name. */
const struct fc_fact_row *fc_fact_row_named(const struct fc_fact_rows *rows, const char *name);

/* These append plain text for a spreadsheet's cell: a row's items, and then whose statement they
 * are. Links to entries begin with `catalogue_url`. */
void fc_fact_row_append_items(const struct fc_fact_row *row, const char *catalogue_url,
                              struct fc_buf *out);
void fc_fact_row_append_basis(const struct fc_fact_row *row, const struct fc_words *words,
                              struct fc_buf *out);

/* Prints the rows that have a `command_label`, and the warnings of the others. */
void fc_fact_rows_print(const struct fc_fact_rows *rows, FILE *out);

#endif
