/* An entry's rows: which facts it shows, in the reader's words, with their basis and warnings. This
 * is decided here alone. The page's script, the served HTML and `get --about` only lay them out. */
#ifndef FC_NODE_HTTP_ROWS_ROWS_H
#define FC_NODE_HTTP_ROWS_ROWS_H

#include <stdio.h>

#include "node/http/i18n/messages.h"
#include "store/util/arena.h"

struct fc_row_reader {
    const struct fc_words *words;
    const char *languages; /* all of the reader's, for the texts of entries */
    uint64_t now_ms;
};

struct fc_row_item {              /* plain text; any member may be NULL */
    const char *text;             /* NULL: it says nothing to people */
    const char *href;             /* a web, mailto: or tel: address, or a path of this site */
    const char *note;             /* minor details */
    const char *warning;          /* why it must not be relied on */
    bool is_heading;              /* of the items that follow */
    struct fc_desc_strings codes; /* what the command line prints instead of the text */
};

enum fc_row_section {
    FC_ROW_KEY, /* what a reader decides by */
    FC_ROW_DETAILS,
    FC_ROW_PARTY,  /* about a company */
    FC_ROW_ACCESS, /* how to get it, or to reach its provider */
};
enum fc_row_layout { FC_ROW_LINES, FC_ROW_LIST, FC_ROW_TAGS, FC_ROW_CODES };

struct fc_row {
    const char *name, *label;
    enum fc_row_section section;
    enum fc_row_layout layout;
    bool compared;     /* a comparison of offers has it */
    const char *basis; /* a sentence, if the row is a claim that a reader may take for checked */
    const char *command_label; /* NULL: the summary of `get --about` has its values */
    const struct fc_row_item *items;
    uint32_t count;
    struct fc_desc_strings card; /* what a search result's card says of it */
};

struct fc_fact_rows { /* in the order in which they are shown; none is empty */
    const struct fc_row *list;
    uint32_t count;
    struct fc_arena arena;
};

/* The rows borrow from `about`. With `for_card`, only those that a search result has. FC_E_NOMEM;
 * finish them in any case. */
FC_MUST_USE enum fc_err fc_fact_rows_of_entry(const struct fc_description *about,
                                              const struct fc_row_reader *reader, bool for_card,
                                              struct fc_fact_rows *out);
/* The same for one of its files: its status, formats, licences, conditions and date. */
FC_MUST_USE enum fc_err fc_fact_rows_of_file(const struct fc_desc_distribution *file,
                                             const char *language,
                                             const struct fc_row_reader *reader,
                                             struct fc_fact_rows *out);
void fc_fact_rows_finish(struct fc_fact_rows *rows);

/* False if only the command line has anything to show of it. */
bool fc_row_item_is_visible(const struct fc_row_item *item);
bool fc_row_is_visible(const struct fc_row *row);

/* Writes the member "rows", as the schema "Row" of openapi.json. */
void fc_fact_rows_json(struct fc_json *json, const struct fc_fact_rows *rows);
/* Prints the rows that have a `command_label`, and the warnings of the others. */
void fc_fact_rows_print(const struct fc_fact_rows *rows, FILE *out);
/* Prints what a card says of them as one indented line, if anything. */
void fc_fact_rows_print_card(const struct fc_fact_rows *rows, FILE *out);

#endif
