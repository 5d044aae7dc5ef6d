#include "store/index/thesaurus/language.h"

#include "store/index/thesaurus/concepts.h"
#include "store/util/text/words.h"

enum { WORDS_READ_MAX = 100, KNOWN = 12, RARE = 12 };

/* A word is evidence for each language that has it, the stronger the fewer languages do. */
void fc_language_guess_count(struct fc_language_guess *guess, uint32_t languages)
{
    uint32_t share = languages ? RARE / (uint32_t)__builtin_popcount(languages) : 0;
    for (; languages; languages &= languages - 1)
        guess->scores[__builtin_ctz(languages)] += KNOWN + share;
}

void fc_language_guess_add(struct fc_language_guess *guess, struct fc_span text)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    uint64_t asked[WORDS_READ_MAX];
    size_t words = 0;
    for (; guess->words < WORDS_READ_MAX && fc_word_next(&reader, &word); guess->words++)
        asked[words++] = fc_known_word_ask(fc_span(word.text, word.len));
    for (size_t i = 0; i < words; i++) {
        struct fc_known_word known = fc_known_word_take(asked[i]);
        fc_language_guess_count(guess, known.small | known.languages);
    }
}

int fc_language_guess_end(const struct fc_language_guess *guess)
{
    int best = fc_stem_language(NULL);
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        if (guess->scores[i] > guess->scores[best])
            best = i;
    return best;
}
