/* Working out what an entry says (store/index/analyser/terms.h), from its key and its content
 * alone. */
#ifndef FC_STORE_INDEX_ANALYSER_ANALYSER_H
#define FC_STORE_INDEX_ANALYSER_ANALYSER_H

#include "store/base/content.h"
#include "store/base/hash_table.h"
#include "store/document/document.h"
#include "store/document/stem.h"
#include "store/index/analyser/terms.h"
#include "store/index/analyser/word_terms.h"
#include "store/text/words.h"

/* Values of facets as they were worked out: catalogues say the same ones over and over. */
enum { FC_FACET_VALUES = 128, FC_FACET_SAID_BYTES = 48 };
struct fc_facet_value {
    uint8_t facet, said_len, len; /* nothing was said: free */
    char said[FC_FACET_SAID_BYTES], value[FC_INDEX_VALUE_BYTES];
};
struct fc_facet_values { /* all zero: none are known */
    struct fc_facet_value known[FC_FACET_VALUES];
};

/* Works out what entries say. Each thread has its own. */
struct fc_analyser {
    struct fc_stemmer *stemmer;
    struct fc_codec *codec;
    struct fc_buf terms;        /* of an entry: a row PENDING */
    struct fc_buf words;        /* with _apart, what it says in words */
    struct fc_buf plain;        /* its content */
    struct fc_buf unsaid;       /* texts whose language is not said */
    struct fc_hash_table table; /* hash of a term of the current document -> offset in `terms` */
    uint32_t stamp, term_count, facets[FC_FACETS];
    uint32_t word_count;
    uint32_t languages; /* of its texts: a bit each, as of fc_stem */
    bool apart;
    struct fc_facet_values values;
    struct fc_words_known words_known;
};
FC_MUST_USE enum fc_err fc_analyser_create(struct fc_analyser **analyser);
void fc_analyser_destroy(struct fc_analyser *analyser); /* NULL is fine */

/* Writes what an entry says into analyser->terms. `plain` with NULL data: no content. */
FC_MUST_USE enum fc_err fc_analyse(struct fc_analyser *analyser, uint32_t generation,
                                   const struct fc_entry *entry, struct fc_span plain);
/* The same of the content that is kept; a content that is damaged counts as none. */
FC_MUST_USE enum fc_err fc_analyse_frame(struct fc_analyser *analyser, uint32_t generation,
                                         const struct fc_entry *entry, struct fc_span frame);
/* Its terms of tiers go into analyser->words, as they stand in texts: a load stems each word once.
 */
FC_MUST_USE enum fc_err fc_analyse_apart(struct fc_analyser *analyser, uint32_t generation,
                                         const struct fc_entry *entry, struct fc_span frame);
struct fc_analysed_word {
    enum fc_document_tier tier;
    int language; /* as of fc_stem; -1: it has no stem */
    struct fc_span text;
};
/* False at the end. */
bool fc_analysed_word_next(struct fc_span *words, struct fc_analysed_word *word);
/* What a whole value is found by, as a term of its tier. */
enum fc_term { /* with which no word begins */
               FC_TERM_EQUAL = 1,
               FC_TERM_PLACE = 2,  /* of a participant's own document: who it is, and its country */
               FC_TERM_NOBODY = 3, /* it could name a provider, and names none */
               FC_TERM_LANGUAGE = 4, /* has texts in one, whose number as of fc_stem follows */
};
enum {
    FC_INDEX_EQUAL_BYTES = 17,
    FC_INDEX_PLACE_BYTES = FC_INDEX_EQUAL_BYTES + 3, /* a country's code at the end, or nothing */
    FC_INDEX_EQUAL_TEXT_MAX = 2048,
};
static inline bool fc_term_is_word(struct fc_span term)
{
    return term.data[0] > FC_TERM_LANGUAGE;
}
void fc_index_equal_term(struct fc_span value, uint8_t out[FC_INDEX_EQUAL_BYTES]);
/* A facet's value as it is kept and compared; returns its length. */
size_t fc_index_facet_value(enum fc_facet facet, struct fc_span text,
                            char out[FC_INDEX_VALUE_BYTES]);
/* The same, of what is known. */
size_t fc_facet_values_get(struct fc_facet_values *values, enum fc_facet facet, struct fc_span text,
                           char out[FC_INDEX_VALUE_BYTES]);
/* Days since 1970-01-01 of an RFC 3339 date or time; false: it is none. */
bool fc_index_day(struct fc_span text, int32_t *day);

#endif
