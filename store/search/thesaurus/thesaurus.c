#include "store/search/thesaurus/thesaurus.h"

#include "store/index/thesaurus/table.h"
#include "store/search/thesaurus/internal.h"
#include "store/util/ascii.h"
#include "store/util/list.h"
#include "store/util/text.h"

/* A mask of languages is stored as a value of a hash table, which must be below UINT32_MAX. */
static_assert(FC_LABEL_UNTAGGED < 31, "a set of languages is a value of a hash table");

enum { ACRONYM_LETTERS = 3 };

enum fc_err fc_thesaurus_create(struct fc_thesaurus **thesaurus)
{
    *thesaurus = calloc(1, sizeof **thesaurus);
    return *thesaurus ? FC_OK : FC_E_NOMEM;
}

void fc_thesaurus_destroy(struct fc_thesaurus *thesaurus)
{
    if (!thesaurus)
        return;
    fc_buf_finish(&thesaurus->texts);
    free(thesaurus->labels);
    free(thesaurus->concepts);
    fc_hash_table_finish(&thesaurus->keys);
    fc_hash_table_finish(&thesaurus->words);
    free(thesaurus);
}

/* -- reading ----------------------------------------------------------------------------------- */

static struct fc_thesaurus_label label_at(const struct fc_thesaurus *thesaurus, uint32_t number)
{
    const struct fc_label_row *row = &thesaurus->labels[number];
    return (struct fc_thesaurus_label){.text = fc_span(thesaurus->texts.data + row->text, row->len),
                                       .concept = row->concept,
                                       .language = row->language,
                                       .preferred = row->preferred,
                                       .acronym = row->acronym};
}

struct fc_thesaurus_counts fc_thesaurus_counts(const struct fc_thesaurus *thesaurus)
{
    struct fc_thesaurus_counts counts = thesaurus->counts;
    counts.bytes =
        thesaurus->texts.len + counts.labels * sizeof(struct fc_label_row) +
        counts.concepts * sizeof(struct fc_concept_row) +
        ((size_t)thesaurus->keys.cap + thesaurus->words.cap) * sizeof(struct fc_hash_slot);
    return counts;
}

uint32_t fc_thesaurus_scheme(const struct fc_thesaurus *thesaurus, uint32_t concept)
{
    return thesaurus->concepts[concept].scheme;
}

bool fc_thesaurus_label(const struct fc_thesaurus *thesaurus, uint32_t concept, uint32_t number,
                        struct fc_thesaurus_label *label)
{
    uint32_t at = thesaurus->concepts[concept].first + number;
    if (at >= thesaurus->counts.labels || thesaurus->labels[at].concept != concept)
        return false;
    *label = label_at(thesaurus, at);
    return true;
}

static uint32_t languages_of(const struct fc_thesaurus *thesaurus, uint32_t word_hash)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&thesaurus->words, word_hash);
    return fc_hash_probe_next(&probe) ? probe.value : 0;
}

uint32_t fc_thesaurus_word_languages(const struct fc_thesaurus *thesaurus, struct fc_span word)
{
    return languages_of(thesaurus, (uint32_t)fc_concept_hash(word));
}

void fc_label_key_add(struct fc_concept_phrase *key, struct fc_stemmer *stemmer, int language,
                      struct fc_span word, uint32_t stop_word_in)
{
    language = fc_label_stem_language(language);
    fc_concept_phrase_add(key, fc_stem(stemmer, language, word), stop_word_in & 1u << language);
}

/* Hashes a lookup key with its language. Stop words are left out if at least two other words
 * remain, as in store/index/thesaurus/phrase.h. The key carries a hash with them (`hash_all`) and
 * one without (`hash_content`). */
static uint32_t key_hash(const struct fc_concept_phrase *key, int language)
{
    uint64_t hash =
        key->stop_words > 0 && key->content_words < 2 ? key->hash_all : key->hash_content;
    return (uint32_t)fc_concept_hash_end(fc_fnv_byte(hash, (uint8_t)language));
}

struct fc_hash_probe fc_thesaurus_probe(const struct fc_thesaurus *thesaurus,
                                        const struct fc_concept_phrase *key, int language)
{
    return fc_hash_table_probe(&thesaurus->keys, key_hash(key, language));
}

bool fc_thesaurus_probe_next(const struct fc_thesaurus *thesaurus, struct fc_hash_probe *probe,
                             struct fc_thesaurus_label *label)
{
    if (!fc_hash_probe_next(probe))
        return false;
    *label = label_at(thesaurus, probe->value);
    return true;
}

/* -- building ---------------------------------------------------------------------------------- */

/* What is computed from a label's text before the label is stored. */
struct analysis {
    struct fc_concept_phrase key;
    uint32_t hashes[FC_LABEL_WORDS_MAX]; /* of its words */
    size_t words;
};

/* Computes a label's lookup key and the hashes of its words. Returns false if the label is too
 * long, or has only stop words and single letters, like "A&E". fc_small_word returns the languages
 * in which a word is a stop word. */
static bool analyse_label(struct fc_stemmer *stemmer, int language, struct fc_span text,
                          struct analysis *out)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    bool searchable = false;
    while (fc_word_next(&reader, &word)) {
        struct fc_span folded = fc_span(word.text, word.len);
        uint8_t content_words = out->key.content_words;
        if (out->words == FC_LABEL_WORDS_MAX)
            return false;
        out->hashes[out->words++] = (uint32_t)fc_concept_hash(folded);
        fc_label_key_add(&out->key, stemmer, language, folded, fc_small_word(folded));
        /* The count of content words has grown unless this was a stop word. */
        searchable =
            searchable || (out->key.content_words > content_words && fc_utf8_length(folded) > 1);
    }
    return searchable && text.len <= FC_PHRASE_BYTES_MAX;
}

static bool is_acronym(struct fc_span text)
{
    return text.len <= ACRONYM_LETTERS && fc_span_is_made_of(text, FC_ASCII_UPPER);
}

/* Whether the current concept already has this label. */
static bool is_repeated(const struct fc_thesaurus *thesaurus, const struct analysis *analysis,
                        int language, struct fc_span text)
{
    struct fc_hash_probe probe = fc_thesaurus_probe(thesaurus, &analysis->key, language);
    struct fc_thesaurus_label label;
    while (thesaurus->concept_open && fc_thesaurus_probe_next(thesaurus, &probe, &label)) {
        if (label.concept + 1 == thesaurus->counts.concepts && label.language == language &&
            fc_span_eq(label.text, text)) {
            return true;
        }
    }
    return false;
}

static enum fc_err reserve_label(struct fc_thesaurus *thesaurus, struct fc_span text)
{
    if (thesaurus->texts.len + text.len > UINT32_MAX)
        return FC_E_BOUND;
    if (!fc_list_room(thesaurus->labels, thesaurus->counts.labels, thesaurus->label_cap) ||
        !fc_list_room(thesaurus->concepts, thesaurus->counts.concepts, thesaurus->concept_cap)) {
        return FC_E_NOMEM;
    }
    enum fc_err err = fc_hash_table_reserve(&thesaurus->keys, 1);
    if (err != FC_OK)
        return err;
    return fc_hash_table_reserve(&thesaurus->words, FC_LABEL_WORDS_MAX);
}

/* Adds `language` to the mask of each of the label's words. The hash table cannot update a value,
 * so an existing entry is removed and added again. */
static void add_words(struct fc_thesaurus *thesaurus, const struct analysis *analysis, int language)
{
    for (size_t i = 0; i < analysis->words; i++) {
        uint32_t hash = analysis->hashes[i], before = languages_of(thesaurus, hash);
        if (before & 1u << language)
            continue;
        if (before)
            fc_hash_table_remove(&thesaurus->words, hash, before);
        fc_hash_table_add(&thesaurus->words, hash, before | 1u << language);
    }
}

void fc_thesaurus_begin_concept(struct fc_thesaurus *thesaurus, struct fc_span scheme)
{
    thesaurus->next_scheme = (uint32_t)fc_concept_hash(scheme);
    thesaurus->concept_open = false;
}

enum fc_err fc_thesaurus_add_label(struct fc_thesaurus *thesaurus, struct fc_stemmer *stemmer,
                                   struct fc_span text, const char *tag, bool preferred)
{
    struct fc_thesaurus_counts *counts = &thesaurus->counts;
    struct analysis analysis = {};
    int language = tag ? fc_stem_language(tag) : FC_LABEL_UNTAGGED;
    if (language < 0) {
        counts->unsupported++;
        return FC_OK;
    }
    if (!analyse_label(stemmer, language, text, &analysis)) {
        counts->unsearchable++;
        return FC_OK;
    }
    if (is_repeated(thesaurus, &analysis, language, text))
        return FC_OK;

    uint32_t at = (uint32_t)thesaurus->texts.len;
    enum fc_err err = reserve_label(thesaurus, text);
    if (err == FC_OK) {
        fc_buf_append(&thesaurus->texts, text.data, text.len);
        err = fc_buf_check(&thesaurus->texts);
    }
    if (err != FC_OK)
        return err;

    if (!thesaurus->concept_open) {
        thesaurus->concepts[counts->concepts++] =
            (struct fc_concept_row){counts->labels, thesaurus->next_scheme};
    }
    thesaurus->concept_open = true;
    thesaurus->labels[counts->labels] = (struct fc_label_row){.text = at,
                                                              .concept = counts->concepts - 1,
                                                              .len = (uint8_t)text.len,
                                                              .language = (uint8_t)language,
                                                              .preferred = preferred,
                                                              .acronym = is_acronym(text)};
    fc_hash_table_add(&thesaurus->keys, key_hash(&analysis.key, language), counts->labels++);
    add_words(thesaurus, &analysis, language);
    counts->languages |= 1u << language;
    return FC_OK;
}
