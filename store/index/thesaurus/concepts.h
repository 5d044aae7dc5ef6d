/* What catalogues are about, and its words in the official languages of the EU: "Krankenhaus",
 * "hôpital" and "ziekenhuis" are one concept. People write and correct the words in
 * store/index/thesaurus/words/; the build makes one table of them
 * (store/index/thesaurus/compile.c).
 *
 * Languages are numbers of fc_stem_language, sets of them have a bit each. */
#ifndef FC_STORE_INDEX_THESAURUS_CONCEPTS_H
#define FC_STORE_INDEX_THESAURUS_CONCEPTS_H

#include "store/index/thesaurus/phrase.h"

enum {
    FC_CONCEPT_WORDS_MAX = 5, /* in a phrase */
    FC_CONCEPT_NEAR_MAX = 4,
    FC_CONCEPT_NONE = 0xffff,
};

/* Spans are part of the program. */
struct fc_concept {
    struct fc_span name;                /* unique, in English */
    uint16_t field;                     /* computing, health...: a file of words */
    uint16_t near[FC_CONCEPT_NEAR_MAX]; /* who looks for this is glad of these; or NONE */
};
struct fc_concept_word {
    struct fc_span text; /* as people write it */
    uint16_t concept;
    uint8_t language;
    bool loose; /* means other things as well: counts beside a word of its field */
};

uint16_t fc_concept_count(void);
/* Another one with other words, which are why documents are indexed as they are. */
uint32_t fc_concepts_sum(void);
/* Whether the table was built with this stemmer. If not, words whose stems differ are not found. */
bool fc_concepts_fit(struct fc_stemmer *stemmer);
struct fc_concept fc_concept(uint16_t concept);
/* Its words from 0 on; false behind the last. */
bool fc_concept_word(uint16_t concept, uint32_t number, struct fc_concept_word *out);
/* What a text is found by in a language, and words that are found by it there: `*at` is 0 before
 * the first; false behind the last. */
void fc_concept_stems(struct fc_stemmer *stemmer, int language, struct fc_span text,
                      struct fc_phrase_stems *out);
/* What documents are looked up by that have a text: as many words as of the stems. */
void fc_concept_terms(struct fc_stemmer *stemmer, int language, struct fc_span text,
                      struct fc_phrase_stems *out);
bool fc_concept_find(struct fc_stemmer *stemmer, int language, struct fc_span stems, uint32_t *at,
                     struct fc_concept_word *out);
/* A phrase in one language, stem by stem; all zero: of no word yet. */
struct fc_concept_phrase {
    uint64_t whole, kept; /* hashes, with and without words that have no meaning of their own */
    uint8_t small, others;
};
void fc_concept_phrase_add(struct fc_concept_phrase *phrase, struct fc_span stem, bool small);
/* Whether anything may be found by it. Most is not, and to look for it takes longer. */
bool fc_concept_phrase_may_be(const struct fc_concept_phrase *phrase, int language);
/* Whether one leads to the other, or to something that the other leads to. */
bool fc_concepts_are_near(uint16_t a, uint16_t b);

/* In which languages a folded word is one of the table, and in which it has no meaning of its own
 * ("für", "the"). Both 0: it is not known. */
struct fc_known_word {
    uint32_t languages, small;
};
struct fc_known_word fc_known_word(struct fc_span word);
uint32_t fc_small_word(struct fc_span word); /* the latter alone */
/* The same in two steps, for many words: the table is larger than caches, and what all of them need
 * of it is on its way before the first is waited for. */
uint64_t fc_known_word_ask(struct fc_span word);
struct fc_known_word fc_known_word_take(uint64_t asked);
/* The same languages of its beginnings, by their lengths, of `from` to `to` bytes. */
void fc_known_beginnings(struct fc_span word, size_t from, size_t to, uint32_t languages[]);
/* Whether a text may name a country, a theme, a language or a kind, as store/document/country.h,
 * store/text/theme.h and value_name.h know them: most do not, and to ask those takes longer. */
bool fc_may_be_named(struct fc_span text);

#endif
