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

/* How far a certificate can be relied on. */
enum fc_row_standing {
    FC_ROW_NO_STANDING, /* the item is no certificate */
    FC_ROW_ATTESTED,
    FC_ROW_PROVIDER, /* attested for the provider, not for an offer */
    FC_ROW_CLAIMED,
    FC_ROW_FUTURE, /* attested from a later date */
    FC_ROW_ENDED,
    FC_ROW_INVALID,
};
const char *fc_row_standing_name(enum fc_row_standing standing); /* in the API; NULL for none */

struct fc_row_evidence { /* a link to the entry that has a label or a register's row */
    const char *text, *href;
    const char *key; /* what the command line prints instead */
};

struct fc_row_item {              /* plain text; any member may be NULL */
    const char *text;             /* NULL: it says nothing to people */
    const char *href;             /* a web, mailto: or tel: address, or a path of this site */
    const char *note;             /* minor details */
    const char *warning;          /* why it must not be relied on */
    bool is_heading;              /* of the items that follow */
    struct fc_desc_strings codes; /* what the command line prints instead of the text */
    enum fc_row_standing standing;
    const char *standing_text; /* the same in the reader's words */
    struct fc_row_evidence evidence;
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
    /* The certificates on that card. Their texts include their standing. */
    const struct fc_row_item *card_items;
    uint32_t card_item_count;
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
/* All the rows of an entry in the feed of `participant`, with links to the entries that it was
 * assembled from. Without a participant, these are only named. */
FC_MUST_USE enum fc_err fc_fact_rows_in_feed(const struct fc_description *about,
                                             const struct fc_hash *participant,
                                             const struct fc_row_reader *reader,
                                             struct fc_fact_rows *out);
/* What registers attest about a participant itself: one row, or none. */
FC_MUST_USE enum fc_err fc_fact_rows_of_holder(struct fc_attestations attestations,
                                               const struct fc_row_reader *reader,
                                               struct fc_fact_rows *out);
/* The rows of one of an entry's files: its status, formats, licences, conditions and date. */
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
