#include "store/index/analyser/word_terms.h"

#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/index/thesaurus/concepts.h"
#include "store/util/quick_hash.h"

/* Appends a stem, followed by `marker` unless that is 0. Returns the new number of terms. */
static size_t append_term(struct fc_word_terms *out, size_t count, struct fc_span stem, char marker)
{
    const size_t len = marker != 0 ? stem.len + 1 : stem.len;
    if (stem.len == 0 || len > sizeof out->text[0])
        return count;
    memcpy(out->text[count], stem.data, stem.len);
    if (marker != 0)
        out->text[count][stem.len] = marker;
    out->len[count] = (uint8_t)len;
    return count + 1;
}

static size_t derive_terms(struct fc_stemmer *stemmer, int language, struct fc_span word,
                           struct fc_word_terms *out)
{
    struct fc_span parts[FC_COMPOUND_PARTS_MAX];
    /* fc_small_word returns a bit for each language in which the word is a stop word. */
    if (language >= 0 && fc_small_word(word) & 1u << language)
        return 0; /* stop words get no stem: "para" would match "Paris" */
    struct fc_span stem = fc_stem(stemmer, language, word);
    size_t count = 0;
    if (!fc_span_eq(stem, word))
        count = append_term(out, count, stem, 0);

    /* Try to split an unknown word entirely into known parts. Failing that, try the less certain
     * splits, whose parts get another marker. */
    size_t part_count = fc_compound_parts(stemmer, language, word, parts);
    char marker = part_count > 0 ? FC_TERM_PART : FC_TERM_END;
    if (part_count == 0)
        part_count = fc_compound_split_loosely(stemmer, language, word, parts);
    for (size_t i = 0; i < part_count; i++)
        count = append_term(out, count, fc_stem(stemmer, language, parts[i]), marker);
    return count;
}

size_t fc_tagged_term(int language, struct fc_span stem, char out[FC_WORD_BYTES_MAX])
{
    enum { HEAD = 2 };
    const size_t len = stem.len < FC_WORD_BYTES_MAX - HEAD ? stem.len : FC_WORD_BYTES_MAX - HEAD;
    out[0] = FC_TERM_TAGGED;
    out[1] = (char)(1 + language);
    memcpy(out + HEAD, stem.data, len);
    return HEAD + len;
}

static bool is_part(const struct fc_word_terms *terms, size_t i)
{
    const char last = terms->text[i][terms->len[i] - 1];
    return last == FC_TERM_PART || last == FC_TERM_END;
}

size_t fc_word_terms(struct fc_stemmer *stemmer, int language, struct fc_span word,
                     struct fc_word_terms *out)
{
    if (language < FC_LANGUAGE_TAGGED)
        return derive_terms(stemmer, language, word, out);
    struct fc_word_terms plain;
    size_t count = 0;
    language -= FC_LANGUAGE_TAGGED;
    const size_t plain_count = derive_terms(stemmer, language, word, &plain);
    if (plain_count == 0 || is_part(&plain, 0)) /* the word is its own stem */
        out->len[count++] = (uint8_t)fc_tagged_term(language, word, out->text[0]);
    for (size_t i = 0; i < plain_count; i++, count++) {
        const struct fc_span stem = fc_span(plain.text[i], plain.len[i] - is_part(&plain, i));
        out->len[count] = (uint8_t)fc_tagged_term(language, stem, out->text[count]);
    }
    return count;
}

uint32_t fc_word_terms_max(int language, size_t len)
{
    if (language >= FC_LANGUAGE_TAGGED)
        language -= FC_LANGUAGE_TAGGED;
    return len >= FC_COMPOUND_BYTES_MIN && fc_language_forms_compounds(language) ? FC_WORD_TERMS_MAX
                                                                                 : 1;
}

/* Returns false if the word and its terms do not fit. */
static bool fill_slot(struct fc_word_known *slot, struct fc_span word,
                      const struct fc_word_terms *terms)
{
    size_t len = word.len;
    for (size_t i = 0; i < slot->count; i++)
        len += terms->len[i];
    if (len > sizeof slot->text)
        return false;

    memcpy(slot->text, word.data, word.len);
    slot->len[0] = (uint8_t)word.len;
    len = word.len;
    for (size_t i = 0; i < slot->count; i++) {
        memcpy(slot->text + len, terms->text[i], terms->len[i]);
        slot->len[1 + i] = terms->len[i];
        len += terms->len[i];
    }
    return true;
}

/* Looks a word up in the cache. The word's hash picks a single slot. On a miss, the word's terms
 * are computed and replace what that slot held. */
struct fc_word_known *fc_word_know(struct fc_words_known *cache, struct fc_stemmer *stemmer,
                                   int language, struct fc_span word)
{
    struct fc_word_terms terms = {};
    uint32_t hash = (uint32_t)fc_quick_hash((uint8_t)language, word);
    struct fc_word_known *slot = &cache->words[hash % FC_WORDS_KNOWN];
    if (slot->hash == hash && slot->language == language && slot->len[0] == word.len &&
        memcmp(slot->text, word.data, word.len) == 0)
        return slot;

    *slot = (struct fc_word_known){.hash = hash, .language = (int8_t)language};
    slot->count = (uint8_t)fc_word_terms(stemmer, language, word, &terms);
    if (fill_slot(slot, word, &terms))
        return slot;
    *slot = (struct fc_word_known){};
    return nullptr;
}
