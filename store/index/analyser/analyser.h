/* The analyser computes an entry's index terms, which are the words and values that a search can
 * find it by. terms.h describes their encoding. The inputs are the entry's key, its content and its
 * supplement. The supplement holds statements that an offer takes from the entries it links, such
 * as its prices, and is usually empty.
 *
 * Words are indexed by tier, which is the role of the text that they occur in: name, keyword,
 * provider, body text or detail. A facet is an attribute that hits are counted and filtered by,
 * such as the licence. To fold a text is to put it in lower case and remove its accents. */
#ifndef FC_STORE_INDEX_ANALYSER_ANALYSER_H
#define FC_STORE_INDEX_ANALYSER_ANALYSER_H

#include "store/index/analyser/terms.h"
#include "store/index/analyser/word_terms.h"
#include "store/index/thesaurus/pairs.h"
#include "store/model/description/cache.h"
#include "store/model/description/document.h"
#include "store/model/document/stem.h"
#include "store/util/content.h"
#include "store/util/hash_table.h"
#include "store/util/text/words.h"

/* Cache of normalised facet values, which repeat often in catalogues. */
enum { FC_FACET_VALUE_SLOTS = 128, FC_FACET_INPUT_BYTES = 48 };

/* One slot: for this `facet`, the text `input` is normalised to the `len` bytes of `value`. */
struct fc_facet_value {
    uint8_t facet, input_len, len; /* a free slot has an empty input */
    char input[FC_FACET_INPUT_BYTES], value[FC_INDEX_VALUE_BYTES];
};

struct fc_facet_values { /* a zeroed struct is an empty cache */
    struct fc_facet_value slots[FC_FACET_VALUE_SLOTS];
};

/* An "equal term" lets a search match a complete value exactly. It is the byte FC_TERM_EQUAL and 16
 * bytes of a cryptographic hash. The same providers occur in many entries, so their equal terms are
 * cached. */
enum { FC_INDEX_EQUAL_BYTES = 17, FC_EQUAL_TERM_SLOTS = 1024, FC_EQUAL_INPUT_BYTES = 174 };

struct fc_equal_terms { /* a zeroed struct is an empty cache */
    struct fc_equal_term {
        uint8_t input_len, input[FC_EQUAL_INPUT_BYTES], term[FC_INDEX_EQUAL_BYTES];
    } slots[FC_EQUAL_TERM_SLOTS];
};

/* Each thread has its own analyser. The results in `terms` and `words` are valid until it analyses
 * the next entry. */
struct fc_analyser {
    struct fc_stemmer *stemmer;
    struct fc_codec *codec;
    struct fc_buf terms; /* the entry's terms, encoded as terms.h describes */
    struct fc_buf words; /* its unstemmed words; only fc_analyse_apart fills this */
    struct fc_buf plain; /* its decompressed content */
    /* Collects the entry's texts. Those without a language tag are analysed once their language has
     * been guessed. If the others have several languages, all are read again for tagged terms. */
    struct fc_buf unsaid;
    /* Detects duplicate terms. It maps a term's hash to the term's offset in `terms`. */
    struct fc_hash_table table;
    /* A serial number of the current entry. A word in `words_known` that bears this number has
     * already occurred in the entry. */
    uint32_t stamp;
    uint32_t term_count, word_count; /* both count towards FC_INDEX_TERMS_MAX */
    uint32_t languages;              /* of the entry's texts: a bit for each fc_stem language */
    uint32_t declared;               /* the same, only for language tags but in any tier */
    /* Set during fc_analyse_apart: words then go unstemmed into `words` instead of `terms`. */
    bool apart;

    /* Caches that last from entry to entry: of the meanings of property names, of normalised facet
     * values, of providers' equal terms, and of words' stems. */
    struct fc_desc_cache names;
    struct fc_facet_values values;
    struct fc_equal_terms providers;
    struct fc_words_known words_known;
};

enum fc_err fc_analyser_create(struct fc_analyser **analyser);
void fc_analyser_destroy(struct fc_analyser *analyser); /* NULL is fine */

/* Writes an entry's terms into analyser->terms. `plain` is its decompressed content, with NULL data
 * if it has none. */
enum fc_err fc_analyse(struct fc_analyser *analyser, uint32_t generation,
                       const struct fc_entry *entry, struct fc_span plain,
                       struct fc_span supplement);

/* Like fc_analyse, for content that is compressed as in the store. A damaged frame counts as no
 * content. */
enum fc_err fc_analyse_frame(struct fc_analyser *analyser, uint32_t generation,
                             const struct fc_entry *entry, struct fc_span frame,
                             struct fc_span supplement);

/* Like fc_analyse_frame, but the terms of the text tiers go unstemmed into analyser->words, so that
 * a bulk load can stem each distinct word only once. */
enum fc_err fc_analyse_apart(struct fc_analyser *analyser, uint32_t generation,
                             const struct fc_entry *entry, struct fc_span frame,
                             struct fc_span supplement);

struct fc_analysed_word {
    enum fc_document_tier tier;
    int language; /* as in fc_stem, or -1 if the word is not to be stemmed */
    struct fc_span text;
};

/* Reads the next word of analyser->words and advances `words`, or returns false at the end. A word
 * is stored as one byte each for its tier, language and length, followed by its text. */
static inline bool fc_analysed_word_next(struct fc_span *words, struct fc_analysed_word *word)
{
    if (words->len < 3)
        return false;
    const uint8_t *head = words->data;
    *word = (struct fc_analysed_word){(enum fc_document_tier)head[0], (int8_t)head[1],
                                      fc_span(head + 3, head[2])};
    *words = fc_span(head + 3 + head[2], words->len - 3 - head[2]);
    return true;
}

/* The first byte of a term in a text tier that is not a word. No word starts with one of these. */
enum fc_term {
    FC_TERM_EQUAL = 1,    /* the hash of a complete value, for exact matches */
    FC_TERM_PLACE = 2,    /* in a participant's own document: its identity and country */
    FC_TERM_NOBODY = 3,   /* an offer that names no provider */
    FC_TERM_LANGUAGE = 4, /* has texts in the language whose fc_stem number follows */
    FC_TERM_PAIR = 5,     /* two neighbouring words (store/index/thesaurus/pairs.h) */
    FC_TERM_QUANTITY = 6, /* a number and the word after it (quantity_terms.h) */
    FC_TERM_TAGGED = 7,   /* a stem with its language (word_terms.h) */
};

/* FC_TERM_LANGUAGE followed by one of these bytes marks an entry that has FC_TERM_TAGGED terms, or
 * one of which only some words are indexed. */
enum { FC_TERM_MULTILINGUAL = 0xfe, FC_TERM_TRUNCATED = 0xff };

enum {
    /* The greatest length of an FC_TERM_PLACE term, which is a hash and optionally a country
     * code. */
    FC_INDEX_PLACE_BYTES = FC_INDEX_EQUAL_BYTES + 3,
    /* Only this many bytes of a folded value go into the hash of its equal term. */
    FC_INDEX_EQUAL_TEXT_MAX = 2048,
};

static inline bool fc_term_is_word(struct fc_span term)
{
    return term.data[0] > FC_TERM_TAGGED;
}

/* Makes the FC_TERM_PAIR term from the 56-bit hash of two neighbouring words. */
static inline void fc_index_pair_term(uint64_t pair, uint8_t out[FC_PAIR_TERM_BYTES])
{
    fc_put_be64(out, (uint64_t)FC_TERM_PAIR << 56 | pair);
}

/* Makes the FC_TERM_EQUAL term for a value, from the hash of its folded text. */
void fc_index_equal_term(struct fc_span value, uint8_t out[FC_INDEX_EQUAL_BYTES]);

/* Like fc_index_equal_term, using the cache. */
void fc_equal_terms_get(struct fc_equal_terms *terms, struct fc_span value,
                        uint8_t out[FC_INDEX_EQUAL_BYTES]);

/* Normalises a facet value for storage and comparison; returns its length. */
size_t fc_index_facet_value(enum fc_facet facet, struct fc_span text,
                            char out[FC_INDEX_VALUE_BYTES]);

/* Like fc_index_facet_value, using the cache. */
size_t fc_facet_normalise_cached(struct fc_facet_values *values, enum fc_facet facet,
                                 struct fc_span text, char out[FC_INDEX_VALUE_BYTES]);

/* Converts an RFC 3339 date or time to days since 1970-01-01. Returns false if it is invalid. */
bool fc_index_day(struct fc_span text, int32_t *day);

/* Appends an item to analyser->terms, which records a failed allocation. Returns false if the entry
 * already has the item. It does not count towards the limit on a document's words. */
bool fc_analyser_add_once(struct fc_analyser *analyser, uint8_t tag, struct fc_span bytes);

/* Appends all of the document's facet values and filter terms to analyser->terms. */
void fc_filter_terms_add(struct fc_analyser *analyser, const struct fc_document *document);

#endif
