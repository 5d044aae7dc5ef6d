/* Derives the additional terms that a word is indexed under: its stem and, if it is a compound, the
 * stems of its parts. A `language` is a number as in fc_stem, or -1 for no stemming. The FC_TERM_
 * constants here are marker bytes that are appended to a term. */
#ifndef FC_STORE_INDEX_ANALYSER_WORD_TERMS_H
#define FC_STORE_INDEX_ANALYSER_WORD_TERMS_H

#include "store/index/thesaurus/compounds.h"
#include "store/util/text/words.h"

/* Appended to the stem of a part ("haus" in "Parkhaus"), so that exact word searches do not match
 * it. */
enum { FC_TERM_PART = 1 };

/* Appended instead of FC_TERM_PART if the compound could not be split entirely into known words, so
 * that the parts are less certain (fc_compound_split_loosely). Such parts match only in titles and
 * keywords. */
enum { FC_TERM_END = 2 };

/* Appended to a word of a URL inside a text, which is found as typed but not as a synonym. */
enum { FC_TERM_IN_URL = 3 };

/* A translation must match only text in its own language. For an entry in one language, the index
 * records just that language. An entry in several also gets a *tagged* term for each stem, which
 * names the language of the text. Add this constant to a language to get a word's tagged terms
 * instead of its usual ones. */
enum { FC_LANGUAGE_TAGGED = 64 };

/* Writes the tagged term for a stem, or for a stop word itself, and returns its length. */
size_t fc_tagged_term(int language, struct fc_span stem, char out[FC_WORD_BYTES_MAX]);

enum { FC_WORD_TERMS_MAX = 1 + FC_COMPOUND_PARTS_MAX };

struct fc_word_terms {
    uint8_t len[FC_WORD_TERMS_MAX];
    char text[FC_WORD_TERMS_MAX][FC_WORD_BYTES_MAX + 1];
};

/* Derives the terms of a folded word, other than the word itself, and returns their number. */
size_t fc_word_terms(struct fc_stemmer *stemmer, int language, struct fc_span word,
                     struct fc_word_terms *out);

/* An upper limit on a word's terms, from its length. */
uint32_t fc_word_terms_max(int language, size_t len);

/* Cache of words and their terms, since texts repeat the same words. */
enum { FC_WORDS_KNOWN = 8 * 1024, FC_KNOWN_WORD_BYTES = 48 };

struct fc_word_known {
    uint32_t hash;
    int8_t language;
    uint8_t count;                      /* of derived terms */
    uint8_t len[1 + FC_WORD_TERMS_MAX]; /* of the word, then of each term */
    /* The caller uses these two to skip repeated words. `stamp` is the serial number of the last
     * document that had the word. `tiers` has a bit for each kind of text (enum fc_document_tier)
     * in which that document had it. */
    uint8_t tiers;
    uint32_t stamp;
    char text[FC_KNOWN_WORD_BYTES]; /* the word and its terms, concatenated */
};

struct fc_words_known { /* a zeroed struct is an empty cache */
    struct fc_word_known words[FC_WORDS_KNOWN];
};

/* Returns the word's cache slot, which is filled on a miss and valid until the next call. Returns
 * NULL if the word and its terms are too long to cache. */
struct fc_word_known *fc_word_know(struct fc_words_known *cache, struct fc_stemmer *stemmer,
                                   int language, struct fc_span word);

#endif
