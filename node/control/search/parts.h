/* A search as a list of parts: what its sentence, its typed filters and its parameters ask for, and
 * its order. The page's chips and controls show the parts. */
#ifndef FC_NODE_CONTROL_SEARCH_PARTS_H
#define FC_NODE_CONTROL_SEARCH_PARTS_H

#include "node/formats/sentence/sentence.h"

enum { FC_SEARCH_PARTS_MAX = 160 };

#define FC_SEARCH_PART_KINDS(X)                                                                    \
    X(FILTER, "filter")                                                                            \
    X(WORDS, "words")                                                                              \
    X(ORDER, "sort")                                                                               \
    X(CURRENCY, "currency")                                                                        \
    X(UNSTATED, "unstated")                                                                        \
    X(NOT_APPLIED, "")

enum fc_search_part_kind {
#define FC_SEARCH_PART_ENUM(id, name) FC_SEARCH_##id,
    FC_SEARCH_PART_KINDS(FC_SEARCH_PART_ENUM)
#undef FC_SEARCH_PART_ENUM
};

struct fc_search_part {
    enum fc_search_part_kind kind;
    struct fc_span typed;      /* within the text; empty for a parameter or a default */
    struct fc_buf query;       /* empty if it is not applied */
    struct fc_buf parameter;   /* the same as a query string, if there is one */
    struct fc_span other;      /* as in struct fc_sentence_part */
    enum fc_query_field field; /* that `parameter` filters by, or FC_QUERY_ANY */
    bool is_parameter;         /* it came as one */
    bool is_implied;           /* it follows from the other parts, so links leave it out */
};

/* It borrows the text and the sentence. Zero it before use. */
struct fc_search_parts {
    struct fc_span text;
    bool is_sentence; /* some words of the text have become filters, or are not applied */
    struct fc_search_part items[FC_SEARCH_PARTS_MAX];
    size_t count;
    bool failed; /* memory has run out */
};

/* Adds a part for each filter and option in a query string that fc_search_filters_read has
 * normalised. It may also have `sort`. Call this first. */
void fc_search_parts_add_parameters(struct fc_search_parts *parts, struct fc_span query_string);

/* Adds the parts of the sentence or, if it has not been read as one, those of the text. */
void fc_search_parts_add_text(struct fc_search_parts *parts, struct fc_span text,
                              const struct fc_sentence *sentence);

/* Makes the order's part name the order in which the hits of `query` come. */
void fc_search_parts_set_order(struct fc_search_parts *parts, const struct fc_query *query);

/* Returns the first part of this kind, or NULL. */
const struct fc_search_part *fc_search_parts_find(const struct fc_search_parts *parts,
                                                  enum fc_search_part_kind kind);

/* How a search differs from its parts. Zero means not at all. */
struct fc_search_change {
    const struct fc_search_part *removed; /* may be NULL */
    struct fc_span added;                 /* a query */
    unsigned removed_kinds;               /* 1 << enum fc_search_part_kind */
};

/* Writes the changed search as the page has it once a control is touched. Parts with a parameter go
 * to `query_string`, and the others, with what is not applied, to `text`. */
void fc_search_parts_join(const struct fc_search_parts *parts, struct fc_search_change change,
                          struct fc_buf *text, struct fc_buf *query_string);

void fc_search_parts_finish(struct fc_search_parts *parts);

#endif
