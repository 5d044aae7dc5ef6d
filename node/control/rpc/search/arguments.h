/* The arguments of SEARCH. */
#ifndef FC_NODE_CONTROL_RPC_SEARCH_ARGUMENTS_H
#define FC_NODE_CONTROL_RPC_SEARCH_ARGUMENTS_H

#include "store/search/parse/query_types.h"
#include "store/util/pack.h"

enum { FC_SEARCH_LANGUAGE_LETTERS = 3 };

/* What becomes of a text that is a sentence. */
enum fc_sentence_use {
    FC_SENTENCE_AS_WORDS,
    FC_SENTENCE_NOTED, /* it is searched as words, and the answer's note says so */
    FC_SENTENCE_READ,  /* the answer has "interpreted" */
};

enum fc_search_form {
    FC_SEARCH_HITS,
    FC_SEARCH_CARDS,   /* the hits have rows, in English */
    FC_SEARCH_TABLE,   /* the same, with costs in the query's currency */
    FC_SEARCH_READING, /* nothing is searched: the answer has only the note and "interpreted" */
    FC_SEARCH_CSV,     /* the same, with "csv" and "cut" */
};

/* Unless they have a comment, the members are those of struct fc_query. All are borrowed. */
struct fc_search_arguments {
    struct fc_span text; /* the query, as typed */
    enum fc_sentence_use sentence;
    enum fc_search_form form;
    struct fc_span catalogue_url; /* for the links in CSV; if empty, the node's own address */
    uint32_t limit, facets, attributes;
    struct fc_span cursor, language;
    bool demands_all_words; /* see fc_query_demand */
    bool together, hide_supporting;
    enum fc_collapse collapse;
    struct fc_span declined[FC_QUERY_DECLINED_MAX]; /* see fc_query_decline */
    uint32_t declined_count;
};

void fc_search_arguments_pack(const struct fc_search_arguments *arguments, struct fc_buf *out);

/* Reads what follows the outer array's header. Errors are recorded in `in`. */
void fc_search_arguments_unpack(struct fc_unpack *in, struct fc_search_arguments *out);

#endif
