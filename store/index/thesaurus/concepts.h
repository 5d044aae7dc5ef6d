/* Multilingual thesaurus: catalogue subjects and their words in the official EU languages.
 * "Krankenhaus", "hôpital" and "ziekenhuis" are one concept. The words are maintained in
 * store/index/thesaurus/words/, and the build compiles them into one table
 * (store/index/thesaurus/compile.c).
 *
 * Languages are fc_stem_language numbers; sets of them are bit masks. */
#ifndef FC_STORE_INDEX_THESAURUS_CONCEPTS_H
#define FC_STORE_INDEX_THESAURUS_CONCEPTS_H

#include "store/index/thesaurus/phrase.h"
#include "store/model/document/stem.h"

enum {
    FC_CONCEPT_WORDS_MAX = 5, /* in a phrase */
    FC_CONCEPT_NEAR_MAX = 8,  /* related concepts of one concept */
    FC_CONCEPT_NONE = 0xffff,
};

/* Spans point to static data. */
struct fc_concept {
    struct fc_span name; /* unique, in English */
    uint16_t field;      /* subject field (computing, health...), one per word file */
    /* The concept is defined in words/specific/. It is preferred to a broader concept that has the
     * same word. */
    bool specific;
    bool general;                       /* usually qualifies a query's subject: "monthly", "map" */
    uint16_t near[FC_CONCEPT_NEAR_MAX]; /* related concepts, padded with FC_CONCEPT_NONE */
};

struct fc_concept_word {
    struct fc_span text; /* as written */
    uint16_t concept;
    uint8_t language;
    /* The word is ambiguous. It counts only beside another word from the same subject field. */
    bool loose;
    bool related; /* not a synonym, so it gives only partial hits; `loose` is set too */
    /* An earlier word of the concept finds the same documents. This one serves only to recognise
     * another spelling in queries. */
    bool variant;
};

uint16_t fc_concept_count(void);

/* A checksum of the table. It changes whenever the words that affect indexing do. */
uint32_t fc_concepts_sum(void);

/* Whether the table was built with this stemmer. If not, words whose stems differ are not found. */
bool fc_concepts_fit(struct fc_stemmer *stemmer);
struct fc_concept fc_concept(uint16_t concept);

/* Gets one of a concept's words, numbered from 0. Returns false after the last. */
bool fc_concept_word(uint16_t concept, uint32_t number, struct fc_concept_word *out);

/* Computes a text's lookup key in a language, for fc_concept_find. */
void fc_concept_stems(struct fc_stemmer *stemmer, int language, struct fc_span text,
                      struct fc_phrase_stems *out);

/* Computes the terms under which a text is searched in the index. They are its stems, except that a
 * word with a very short stem stays unstemmed. */
void fc_concept_terms(struct fc_stemmer *stemmer, int language, struct fc_span text,
                      struct fc_phrase_stems *out);

/* Iterates over the words whose lookup key is `stems`. `*at` must start at 0. Returns false after
 * the last. */
bool fc_concept_find(struct fc_stemmer *stemmer, int language, struct fc_span stems, uint32_t *at,
                     struct fc_concept_word *out);

/* The hash of a phrase's lookup key, which fc_concept_phrase_add builds stem by stem. A zeroed
 * struct is an empty phrase. Whether the key includes stop words is known only at the end
 * (phrase.h), so both hashes are kept. */
struct fc_concept_phrase {
    uint64_t hash_all, hash_content;   /* hashes, with and without stop words */
    uint8_t stop_words, content_words; /* the numbers of stop words and of other words */
};

void fc_concept_phrase_add(struct fc_concept_phrase *phrase, struct fc_span stem,
                           bool is_stop_word);

/* Fast filter: whether the key may be in the table. Most are not, and a full lookup is slower. */
bool fc_concept_phrase_may_exist(const struct fc_concept_phrase *phrase, int language);

/* Iterates over the concepts that are a kind of `concept`, as their "broader:" line in the word
 * files says. Advances `*at` to the first such concept from `*at` on, or returns false if there is
 * none. */
bool fc_concept_next_subtype(uint16_t concept, uint16_t *at);

/* Like fc_concept_next_subtype, but follows another link: it iterates over the concepts in
 * words/specific/ whose "see:" line names `concept` first. */
bool fc_concept_next_narrower(uint16_t concept, uint16_t *at);

/* Whether one is related to the other, or both to a third. */
bool fc_concepts_are_near(uint16_t a, uint16_t b);

/* The languages in which a folded word is in the table, and those in which it is a stop word
 * ("für", "the"). Both sets are empty for an unknown word. */
struct fc_known_word {
    uint32_t languages, stop_languages;
};

struct fc_known_word fc_known_word(struct fc_span word);

/* Returns the languages in which a folded word is a stop word. */
uint32_t fc_small_word(struct fc_span word);

/* For each length from `from` to `to`, sets languages[length] to the languages in which that prefix
 * of the word is in the table. */
void fc_known_prefixes(struct fc_span word, size_t from, size_t to, uint32_t languages[]);

/* Fast filter: whether a text may name a country, theme, language or kind
 * (store/model/document/country.h, store/util/text/theme.h, value_name.h). Most do not, and those
 * lookups are slower. */
bool fc_concepts_may_name_value(struct fc_span text);

/* Language detection for untagged text, from its stop words ("für", "avec") and thesaurus words. */
struct fc_language_guess { /* starts as all zero */
    uint32_t scores[FC_STEM_LANGUAGES];
    uint32_t words; /* read so far; only the first hundred count */
};

void fc_language_guess_add(struct fc_language_guess *guess, struct fc_span text);

/* Counts one word that exists in this set of languages. */
void fc_language_guess_count(struct fc_language_guess *guess, uint32_t languages);

/* Returns the most likely language, or the default language if there is no evidence for another. */
int fc_language_guess_end(const struct fc_language_guess *guess);

#endif
