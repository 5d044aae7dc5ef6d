/* Loaded thesaurus: the concepts of the SKOS files that the operator configured, and their labels.
 * A label is one name of a concept in one language. The thesaurus is used only to expand queries
 * with synonyms.
 *
 * A label is looked up by a key that is computed from the stems of its words, in the same way as in
 * the built-in thesaurus (store/index/thesaurus/concepts.h). A "folded" word is in lower case and
 * has no accents. Sets of languages are bit masks. Once the thesaurus is built, any number of
 * threads may read it. */
#ifndef FC_STORE_SEARCH_THESAURUS_THESAURUS_H
#define FC_STORE_SEARCH_THESAURUS_THESAURUS_H

#include "store/index/thesaurus/concepts.h"
#include "store/util/hash_table.h"

enum {
    FC_LABEL_WORDS_MAX = 12,
    /* The language number of a label without a language tag, which counts in every language. */
    FC_LABEL_UNTAGGED = FC_STEM_LANGUAGES,
};

struct fc_thesaurus_label {
    struct fc_span text; /* borrowed from the thesaurus */
    uint32_t concept;
    uint8_t language; /* as in fc_stem_language, or FC_LABEL_UNTAGGED */
    bool preferred;   /* a skos:prefLabel, not an alternative or hidden one */
    bool acronym;     /* up to three capitals, which the index cannot tell from a word: "CAP" */
};

struct fc_thesaurus_counts {
    uint32_t concepts, labels;
    uint32_t languages;    /* a bit for each, including FC_LABEL_UNTAGGED */
    uint32_t unsupported;  /* labels skipped because their language has no stemmer */
    uint32_t unsearchable; /* labels skipped as too long, or without a searchable word */
    size_t bytes;          /* of memory */
};

struct fc_thesaurus;

/* Creates an empty thesaurus. Fails with FC_E_NOMEM. */
enum fc_err fc_thesaurus_create(struct fc_thesaurus **thesaurus);
void fc_thesaurus_destroy(struct fc_thesaurus *thesaurus); /* accepts NULL */

/* The labels added from now on belong to a new concept. `scheme` identifies its vocabulary. */
void fc_thesaurus_begin_concept(struct fc_thesaurus *thesaurus, struct fc_span scheme);

/* Copies a label, unless the concept has it already. `tag` is its language, or NULL. Fails with
 * FC_E_NOMEM, or with FC_E_BOUND if the labels exceed 4 GiB. */
enum fc_err fc_thesaurus_add_label(struct fc_thesaurus *thesaurus, struct fc_stemmer *stemmer,
                                   struct fc_span text, const char *tag, bool preferred);

struct fc_thesaurus_counts fc_thesaurus_counts(const struct fc_thesaurus *thesaurus);

/* Returns a number that is equal for the concepts of one vocabulary. */
uint32_t fc_thesaurus_scheme(const struct fc_thesaurus *thesaurus, uint32_t concept);

/* Gets one of a concept's labels, which are numbered from 0. Returns false after the last. */
bool fc_thesaurus_label(const struct fc_thesaurus *thesaurus, uint32_t concept, uint32_t number,
                        struct fc_thesaurus_label *label);

/* The set of languages in which a folded word is part of any label. */
uint32_t fc_thesaurus_word_languages(const struct fc_thesaurus *thesaurus, struct fc_span word);

/* The stemmer's language for labels in `language`. */
static inline int fc_label_stem_language(int language)
{
    return language == FC_LABEL_UNTAGGED ? fc_stem_language(nullptr) : language;
}

/* Extends a lookup key by a folded word, which is a stop word in the languages `stop_word_in`. */
void fc_label_key_add(struct fc_concept_phrase *key, struct fc_stemmer *stemmer, int language,
                      struct fc_span word, uint32_t stop_word_in);

/* These two functions iterate over the labels that may have this key. Only hashes are compared, so
 * the caller must check each label's words. The second returns false after the last label. */
struct fc_hash_probe fc_thesaurus_probe(const struct fc_thesaurus *thesaurus,
                                        const struct fc_concept_phrase *key, int language);
bool fc_thesaurus_probe_next(const struct fc_thesaurus *thesaurus, struct fc_hash_probe *probe,
                             struct fc_thesaurus_label *label);

#endif
