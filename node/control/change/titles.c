#include "node/control/change/titles.h"

#include <strings.h>

#include "store/util/text/words.h"

enum { TITLE_BYTES = 256, TITLE_WORDS = 32, TYPO_WORD_BYTES = 5 };

/* The first words of a title, without case and accents. */
struct title {
    char text[TITLE_BYTES];
    struct fc_span words[TITLE_WORDS];
    size_t count;
};

static void split_title(const char *text, struct title *title)
{
    static const char separators[] = " \n,.:;-_/()";
    *title = (struct title){};
    (void)fc_fold(fc_span_str(text), title->text, sizeof title->text - 1);
    const char *at = title->text + strspn(title->text, separators);
    while (*at && title->count < TITLE_WORDS) {
        const size_t len = strcspn(at, separators);
        title->words[title->count++] = fc_span(at, len);
        at += len + strspn(at + len, separators);
    }
}

/* Whether the title has the word. A long word may differ by one typo. */
static bool has_word(const struct title *title, struct fc_span word)
{
    const bool allows_typo = word.len >= TYPO_WORD_BYTES && word.len < FC_WORD_BYTES_MAX;
    for (size_t i = 0; i < title->count; i++) {
        const struct fc_span other = title->words[i];
        if (fc_span_eq(other, word))
            return true;
        if (allows_typo && other.len < FC_WORD_BYTES_MAX && fc_word_edits(other, word, 1) <= 1)
            return true;
    }
    return false;
}

bool fc_titles_are_related(const char *a, const char *b)
{
    struct title titles[2];
    size_t shared = 0;
    if (strcmp(a, b) == 0)
        return true;
    split_title(a, &titles[0]);
    split_title(b, &titles[1]);
    const struct title *shorter = &titles[0], *longer = &titles[1];
    if (longer->count < shorter->count) {
        shorter = &titles[1];
        longer = &titles[0];
    }
    for (size_t i = 0; i < shorter->count; i++)
        if (has_word(longer, shorter->words[i]))
            shared++;
    return 2 * shared > shorter->count;
}
