/* Turns the text of a search box into the words to search for. A compound is split into its parts,
 * and a word that occurs nowhere gets spelling correction. */
#ifndef FC_STORE_SEARCH_RUN_TYPED_WORDS_H
#define FC_STORE_SEARCH_RUN_TYPED_WORDS_H

#include "store/search/run/priv.h"

/* The origin of a word that is searched for. One typed word can give several of them. */
struct fc_typed_word {
    struct fc_span text;     /* as it was typed */
    struct fc_word original; /* in lower case and without accents; not split or corrected */
    /* If the user may still be typing the word, the index in the query's `terms` of the term that
     * matches it as a prefix. Otherwise 0. */
    uint16_t prefix_term;
    bool is_part;      /* of a compound */
    bool respelled;    /* corrected, or one of two words that were run together */
    bool may_be_field; /* it may be a mistyped field name, which a warning reports */
};

/* The words to search for. `senses`, `words` and `labels.matches` have `count` elements each. */
struct fc_typed_query {
    struct fc_search_run *run;
    struct fc_stemmer *stemmer;
    /* Each word as it is searched for, and its meaning in the built-in thesaurus. */
    struct fc_expansion_word senses[FC_EXPANSION_WORDS_MAX];
    struct fc_typed_word words[FC_EXPANSION_WORDS_MAX];
    /* The words' matches in the thesauri that the operator has loaded. */
    struct fc_run_labels labels;
    size_t count;
    struct fc_buf surplus; /* a struct fc_word for each further word; the caller finishes it */
    uint32_t languages;    /* a bit for each language that the query may be in */
    bool is_lone_unknown;  /* the query is a single unknown word, which may be a name */
};

static inline struct fc_span fc_typed_folded_text(const struct fc_word *word)
{
    return fc_span(word->text, word->len);
}

/* Returns the stemmer's number for the user's language, or -1 if that is unknown. This language is
 * preferred if the words do not reveal their own. */
int fc_typed_reader_language(const struct fc_query *query);

/* Fills in `typed` from the query's search box clauses. It must be zeroed except for `run` and
 * `stemmer`. Only the member `word` of each sense is set; the caller looks up the meanings. */
enum fc_err fc_typed_read_words(struct fc_typed_query *typed);

#endif
