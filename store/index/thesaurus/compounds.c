#include "store/index/thesaurus/compounds.h"

#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/util/text/words.h"

enum { SHORTEST = 3, SHORTEST_REST = 4, SHORTEST_END = 5 };

/* Linking elements between two parts, longest first, for the languages that form compounds. */
static const struct {
    char code[3];
    const char *binders[6];
} compounding[] = {
    {"de", {"en", "es", "er", "s", "n", "e"}},
    {"nl", {"en", "s", "e"}},
    {"da", {"s", "e"}},
    {"sv", {"s"}},
    {"no", {"s", "e"}},
    {"fi", {"n"}},
    {"hu", {"i"}},
    {"et", {NULL}},
};
enum { COMPOUNDING = sizeof compounding / sizeof compounding[0] };

static int place_of(int language)
{
    const char *code = language >= 0 ? fc_stem_language_code(language) : "";
    for (int i = 0; i < (int)COMPOUNDING; i++)
        if (strcmp(compounding[i].code, code) == 0)
            return i;
    return -1;
}

bool fc_language_compounds(int language)
{
    return place_of(language) >= 0;
}

struct apart {
    struct fc_stemmer *stemmer;
    int language, place;
    struct fc_span *parts;
    bool known_too; /* also split a word that is in the thesaurus */
};

/* The last part or the whole word, exact or inflected. A last part may be a stop word, as in
 * "ziekenhuizenlijst". */
static bool is_word(const struct apart *apart, struct fc_span word)
{
    struct fc_concept_word found;
    uint32_t at = 0;
    struct fc_known_word known = fc_known_word(word);
    if ((known.languages | known.small) & 1u << apart->language)
        return true;
    struct fc_phrase_stems stems;
    fc_concept_stems(apart->stemmer, apart->language, word, &stems);
    return fc_concept_find(apart->stemmer, apart->language, fc_span(stems.text, stems.len), &at,
                           &found);
}

/* The length of a first part without its linking element; 0: it is not a word. */
static size_t first_part(const struct apart *apart, struct fc_span word, const uint32_t *known_to)
{
    if (known_to[word.len] & 1u << apart->language)
        return word.len;
    for (size_t i = 0; i < 6 && compounding[apart->place].binders[i]; i++) {
        struct fc_span binder = fc_span_str(compounding[apart->place].binders[i]);
        size_t len = word.len > binder.len ? word.len - binder.len : 0;
        if (len >= SHORTEST && known_to[len] & 1u << apart->language &&
            memcmp(word.data + len, binder.data, binder.len) == 0)
            return len;
    }
    return 0;
}

/* Looks up the prefixes that leave a remainder, by length; most words have none. */
static bool find_beginnings(const struct apart *apart, struct fc_span word, uint32_t *known_to)
{
    uint32_t any = 0;
    if (word.len < SHORTEST + SHORTEST_REST)
        return false;
    fc_known_beginnings(word, SHORTEST, word.len - SHORTEST_REST, known_to);
    for (size_t len = SHORTEST; len + SHORTEST_REST <= word.len; len++)
        any |= known_to[len];
    return any & 1u << apart->language;
}

/* The longest first part whose remainder is a word or another compound. */
static size_t take_apart(const struct apart *apart, struct fc_span word, size_t number)
{
    uint32_t known_to[FC_WORD_BYTES_MAX + 1];
    if (number > 0 && is_word(apart, word)) {
        apart->parts[number] = word;
        return number + 1;
    }
    if (number + 1 == FC_COMPOUND_PARTS_MAX || !find_beginnings(apart, word, known_to) ||
        (number == 0 && !apart->known_too && is_word(apart, word)))
        return 0;
    for (size_t cut = word.len - SHORTEST_REST + 1; cut-- > SHORTEST;) {
        size_t len = first_part(apart, fc_span(word.data, cut), known_to);
        if (len == 0)
            continue;
        size_t count = take_apart(apart, fc_span(word.data + cut, word.len - cut), number + 1);
        if (count > 0) {
            apart->parts[number] = fc_span(word.data, len);
            return count;
        }
    }
    return 0;
}

size_t fc_compound_parts(struct fc_stemmer *stemmer, int language, struct fc_span word,
                         struct fc_span parts[FC_COMPOUND_PARTS_MAX])
{
    const struct apart apart = {stemmer, language, place_of(language), parts, false};
    if (apart.place < 0 || word.len < FC_COMPOUND_BYTES_MIN || word.len > FC_WORD_BYTES_MAX)
        return 0;
    return take_apart(&apart, word, 0);
}

/* The length of the longest known beginning that leaves a remainder; 0: there is none. */
static size_t known_beginning(const struct apart *apart, struct fc_span word)
{
    uint32_t known_to[FC_WORD_BYTES_MAX + 1];
    if (!find_beginnings(apart, word, known_to))
        return 0;
    for (size_t len = word.len - SHORTEST_REST; len >= SHORTEST_END; len--)
        if (known_to[len] & 1u << apart->language)
            return len;
    return 0;
}

/* Where the longest known ending starts, with or without its inflection; 0: there is none. */
static size_t known_ending(const struct apart *apart, struct fc_span word, size_t from)
{
    size_t stem = fc_stem(apart->stemmer, apart->language, word).len;
    for (size_t at = from; at + SHORTEST_END <= word.len; at++) {
        uint32_t languages = fc_known_word(fc_span(word.data + at, word.len - at)).languages;
        if (stem < word.len && at + SHORTEST_END <= stem)
            languages |= fc_known_word(fc_span(word.data + at, stem - at)).languages;
        if (languages & 1u << apart->language)
            return at;
    }
    return 0;
}

size_t fc_compound_ends(struct fc_stemmer *stemmer, int language, struct fc_span word,
                        struct fc_span parts[FC_COMPOUND_PARTS_MAX])
{
    const struct apart apart = {stemmer, language, place_of(language), parts, true};
    if (apart.place < 0 || word.len < FC_COMPOUND_BYTES_MIN || word.len > FC_WORD_BYTES_MAX)
        return 0;
    size_t count = take_apart(&apart, word, 0);
    if (count > 0)
        return count;
    size_t first = known_beginning(&apart, word);
    size_t last = known_ending(&apart, word, first > 0 ? first : (size_t)SHORTEST_REST);
    if ((first == 0 && last == 0) || is_word(&apart, word))
        return 0;
    size_t rest = last > 0 ? last : first;
    parts[0] = fc_span(word.data, first > 0 ? first : last);
    parts[1] = fc_span(word.data + rest, word.len - rest);
    return 2;
}
