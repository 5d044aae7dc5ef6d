#include "store/index/thesaurus/phrase.h"

#include <string.h>

#include "store/util/text.h"
#include "store/util/text/words.h"

/* Returns false if the stem does not fit. */
static bool add_stem(struct fc_phrase_stems *out, struct fc_span stem)
{
    size_t gap = out->words > 0 ? 1 : 0;
    if (out->len + gap + stem.len > FC_PHRASE_BYTES_MAX)
        return false;
    if (gap)
        out->text[out->len] = ' ';
    memcpy(out->text + out->len + gap, stem.data, stem.len);
    out->len = (uint8_t)(out->len + gap + stem.len);
    out->words++;
    return true;
}

/* A stem is too ambiguous if it has fewer than three letters, or has three and has lost at least
 * two. */
static bool is_ambiguous_stem(struct fc_span stem, struct fc_span word)
{
    enum { SHORT_STEM = 3, LETTERS_LOST = 2 };
    size_t letters = fc_utf8_length(stem);
    return letters < SHORT_STEM ||
           (letters == SHORT_STEM && fc_utf8_length(word) >= letters + LETTERS_LOST);
}

void fc_phrase_stems(struct fc_stemmer *stemmer, int language, struct fc_span text,
                     enum fc_phrase_form form,
                     bool (*is_stop_word)(void *ctx, struct fc_span word, int language), void *ctx,
                     struct fc_phrase_stems *out)
{
    /* The first pass drops stop words. If fewer than two words remain, a second one keeps them. */
    for (int pass = 0; pass < 2; pass++) {
        struct fc_word_reader reader = fc_word_reader(text);
        struct fc_word word;
        size_t dropped = 0;
        bool fits = true;
        out->words = out->len = 0;
        while (fits && fc_word_next(&reader, &word)) {
            struct fc_span folded = fc_span(word.text, word.len);
            if (pass == 0 && is_stop_word(ctx, folded, language)) {
                dropped++;
                continue;
            }
            struct fc_span stem = fc_stem(stemmer, language, folded);
            bool keep_unstemmed = form == FC_PHRASE_TERMS && is_ambiguous_stem(stem, folded);
            if (out->words < FC_PHRASE_HALVES)
                out->halves[out->words] = fc_pair_half(&word);
            fits = add_stem(out, keep_unstemmed ? folded : stem);
        }

        if (!fits)
            out->words = 0;
        if (!fits || dropped == 0 || out->words > 1)
            return;
    }
}
