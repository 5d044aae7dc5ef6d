#include "store/index/thesaurus/compounds.h"

#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/util/text/words.h"

enum {
    SHORTEST_PART = 3,      /* in bytes, for any part but the last */
    SHORTEST_REST = 4,      /* for what follows such a part */
    SHORTEST_LONE_PART = 5, /* for a known prefix or suffix when the rest is unknown */
    LINKERS = 6,
};

/* Linking elements between two parts, longest first, for the languages that form compounds. */
static const struct {
    char code[3];
    const char *linkers[LINKERS];
} compounding[] = {
    {"de", {"en", "es", "er", "s", "n", "e"}},
    {"nl", {"en", "s", "e"}},
    {"da", {"s", "e"}},
    {"sv", {"s"}},
    {"no", {"s", "e"}},
    {"fi", {"n"}},
    {"hu", {"i"}},
    {"et", {nullptr}},
};

enum { COMPOUNDING = sizeof compounding / sizeof compounding[0] };

/* Returns the language's index in `compounding`, or -1. */
static int find_language_row(int language)
{
    const char *code = language >= 0 ? fc_stem_language_code(language) : "";
    for (int i = 0; i < (int)COMPOUNDING; i++)
        if (strcmp(compounding[i].code, code) == 0)
            return i;
    return -1;
}

bool fc_language_forms_compounds(int language)
{
    return find_language_row(language) >= 0;
}

struct splitter {
    struct fc_stemmer *stemmer;
    int language, row;      /* `row` is an index in `compounding` */
    struct fc_span *parts;  /* the result */
    bool split_known_words; /* also split a word that is in the thesaurus */
};

/* Whether a last part or a whole word is in the thesaurus, as it is or inflected. A last part may
 * be a stop word, as in "ziekenhuizenlijst". */
static bool is_known_word(const struct splitter *splitter, struct fc_span word)
{
    struct fc_concept_word found;
    uint32_t at = 0;
    struct fc_known_word known = fc_known_word(word);
    if ((known.languages | known.stop_languages) & 1u << splitter->language)
        return true;
    struct fc_phrase_stems stems;
    fc_concept_stems(splitter->stemmer, splitter->language, word, &stems);
    return fc_concept_find(splitter->stemmer, splitter->language, fc_span(stems.text, stems.len),
                           &at, &found);
}

/* Tests whether `word`, the beginning of a compound, is a known word with an optional linking
 * element, as "arbeits" is "arbeit" and "s". Returns its length without that element, or else 0.
 * `prefix_languages` comes from look_up_prefixes. */
static size_t first_part_len(const struct splitter *splitter, struct fc_span word,
                             const uint32_t *prefix_languages)
{
    if (prefix_languages[word.len] & 1u << splitter->language)
        return word.len;
    for (size_t i = 0; i < LINKERS && compounding[splitter->row].linkers[i]; i++) {
        struct fc_span linker = fc_span_str(compounding[splitter->row].linkers[i]);
        size_t len = word.len > linker.len ? word.len - linker.len : 0;
        if (len >= SHORTEST_PART && prefix_languages[len] & 1u << splitter->language &&
            memcmp(word.data + len, linker.data, linker.len) == 0)
            return len;
    }
    return 0;
}

/* Sets prefix_languages[len] to the languages that know the word's first `len` bytes, for each
 * prefix that could be a first part. Returns whether our language knows any, which is rare. */
static bool look_up_prefixes(const struct splitter *splitter, struct fc_span word,
                             uint32_t *prefix_languages)
{
    uint32_t any = 0;
    if (word.len < SHORTEST_PART + SHORTEST_REST)
        return false;
    fc_known_prefixes(word, SHORTEST_PART, word.len - SHORTEST_REST, prefix_languages);
    for (size_t len = SHORTEST_PART; len + SHORTEST_REST <= word.len; len++)
        any |= prefix_languages[len];
    return any & 1u << splitter->language;
}

/* Splits `word` recursively. `part_index` parts have already been cut from the front of the
 * compound, and `word` is what remains. A remainder that is a known word becomes the last part.
 * Otherwise each known beginning is tried, longest first, until the rest can be split too. Returns
 * the total number of parts, or 0 if there is no such split. */
static size_t split_word(const struct splitter *splitter, struct fc_span word, size_t part_index)
{
    uint32_t prefix_languages[FC_WORD_BYTES_MAX + 1];
    if (part_index > 0 && is_known_word(splitter, word)) {
        splitter->parts[part_index] = word;
        return part_index + 1;
    }
    if (part_index + 1 == FC_COMPOUND_PARTS_MAX ||
        !look_up_prefixes(splitter, word, prefix_languages))
        return 0;
    if (part_index == 0 && !splitter->split_known_words && is_known_word(splitter, word))
        return 0;

    for (size_t cut = word.len - SHORTEST_REST; cut >= SHORTEST_PART; cut--) {
        size_t len = first_part_len(splitter, fc_span(word.data, cut), prefix_languages);
        if (len == 0)
            continue;
        size_t count =
            split_word(splitter, fc_span(word.data + cut, word.len - cut), part_index + 1);
        if (count > 0) {
            splitter->parts[part_index] = fc_span(word.data, len);
            return count;
        }
    }
    return 0;
}

size_t fc_compound_parts(struct fc_stemmer *stemmer, int language, struct fc_span word,
                         struct fc_span parts[FC_COMPOUND_PARTS_MAX])
{
    const struct splitter splitter = {stemmer, language, find_language_row(language), parts, false};
    if (splitter.row < 0 || word.len < FC_COMPOUND_BYTES_MIN || word.len > FC_WORD_BYTES_MAX)
        return 0;
    return split_word(&splitter, word, 0);
}

/* Returns the length of the longest known prefix that leaves a remainder, or 0. */
static size_t known_prefix_len(const struct splitter *splitter, struct fc_span word)
{
    uint32_t prefix_languages[FC_WORD_BYTES_MAX + 1];
    if (!look_up_prefixes(splitter, word, prefix_languages))
        return 0;
    for (size_t len = word.len - SHORTEST_REST; len >= SHORTEST_LONE_PART; len--)
        if (prefix_languages[len] & 1u << splitter->language)
            return len;
    return 0;
}

/* Returns where the longest known suffix starts, with or without its inflection, or 0 if none
 * starts at or after `from`. */
static size_t known_suffix_start(const struct splitter *splitter, struct fc_span word, size_t from)
{
    size_t stem_len = fc_stem(splitter->stemmer, splitter->language, word).len;
    for (size_t at = from; at + SHORTEST_LONE_PART <= word.len; at++) {
        uint32_t languages = fc_known_word(fc_span(word.data + at, word.len - at)).languages;
        if (stem_len < word.len && at + SHORTEST_LONE_PART <= stem_len)
            languages |= fc_known_word(fc_span(word.data + at, stem_len - at)).languages;
        if (languages & 1u << splitter->language)
            return at;
    }
    return 0;
}

size_t fc_compound_split_loosely(struct fc_stemmer *stemmer, int language, struct fc_span word,
                                 struct fc_span parts[FC_COMPOUND_PARTS_MAX])
{
    const struct splitter splitter = {stemmer, language, find_language_row(language), parts, true};
    if (splitter.row < 0 || word.len < FC_COMPOUND_BYTES_MIN || word.len > FC_WORD_BYTES_MAX)
        return 0;
    size_t count = split_word(&splitter, word, 0);
    if (count > 0)
        return count;

    /* The word cannot be split entirely into known parts. Accept a known beginning or a known
     * ending instead, unless the word as a whole is known. */
    size_t prefix_len = known_prefix_len(&splitter, word);
    size_t suffix_start =
        known_suffix_start(&splitter, word, prefix_len > 0 ? prefix_len : (size_t)SHORTEST_REST);
    if ((prefix_len == 0 && suffix_start == 0) || is_known_word(&splitter, word))
        return 0;

    /* If only one end is known, the other part is the rest of the word. */
    size_t rest = suffix_start > 0 ? suffix_start : prefix_len;
    parts[0] = fc_span(word.data, prefix_len > 0 ? prefix_len : suffix_start);
    parts[1] = fc_span(word.data + rest, word.len - rest);
    return 2;
}
