/* Turns the text of a search box into the words to search for. A compound is split into its parts,
 * and a word that occurs nowhere gets spelling correction. */
#ifndef FC_STORE_SEARCH_RUN_TYPED_WORDS_H
#define FC_STORE_SEARCH_RUN_TYPED_WORDS_H

#include "store/search/run/priv.h"

/* Where a word that is searched for came from. */
struct fc_typed_word {
    struct fc_span text;     /* as it was typed */
    struct fc_word original; /* folded, before any splitting or correction */
    uint16_t prefix_term;    /* the query's prefix term if the word is unfinished, else 0 */
    bool is_part;            /* of a compound */
    bool respelled;          /* corrected, or one of two words that were run together */
    bool may_be_field;       /* it may be a mistyped field name, which a warning reports */
};

/* The words to search for. `senses`, `words` and `labels.matches` have `count` elements each. */
struct fc_typed_query {
    struct fc_search_run *run;
    struct fc_stemmer *stemmer;
    struct fc_expansion_word senses[FC_EXPANSION_WORDS_MAX];
    struct fc_typed_word words[FC_EXPANSION_WORDS_MAX];
    struct fc_run_labels labels;
    size_t count;
    uint32_t languages;   /* a bit for each language that the query may be in */
    bool is_lone_unknown; /* the query is a single unknown word, which may be a name */
};

static inline struct fc_span fc_typed_folded_text(const struct fc_word *word)
{
    return fc_span(word->text, word->len);
}

/* The language to prefer if the words are inconclusive, or -1 if the reader's is unknown. */
int fc_typed_reader_language(const struct fc_query *query);

/* Reads the words of the query's typed clauses. `typed` must be zeroed except for `run` and
 * `stemmer`. Of each sense, only the word is set. */
FC_MUST_USE enum fc_err fc_typed_read_words(struct fc_typed_query *typed);

#endif
