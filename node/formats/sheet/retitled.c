/* Notices a row that replaces another offer, as when two sheets both count their IDs from 1. */
#include <strings.h>

#include "node/formats/sheet/reading.h"
#include "store/util/text/words.h"

enum { TITLE_BYTES = 256, TITLE_WORDS = 32, TYPO_WORD_BYTES = 5 };

struct title { /* its first words, folded */
    char text[TITLE_BYTES];
    struct fc_span words[TITLE_WORDS];
    size_t count;
};

static void split(const char *text, struct title *title)
{
    static const char separators[] = " \n,.:;-_/()";
    *title = (struct title){0};
    (void)fc_fold(fc_span_str(text), title->text, sizeof title->text - 1);
    for (const char *at = title->text;
         *(at += strspn(at, separators)) && title->count < TITLE_WORDS;) {
        const size_t len = strcspn(at, separators);
        title->words[title->count++] = fc_span(at, len);
        at += len;
    }
}

static bool has_word(const struct title *title, struct fc_span word)
{
    for (size_t i = 0; i < title->count; i++)
        if (fc_span_eq(title->words[i], word) ||
            (word.len >= TYPO_WORD_BYTES && word.len < FC_WORD_BYTES_MAX &&
             title->words[i].len < FC_WORD_BYTES_MAX &&
             fc_word_edits(title->words[i], word, 1) <= 1))
            return true;
    return false;
}

/* Whether most words of the shorter title are in the other. */
static bool are_related(const char *a, const char *b)
{
    struct title titles[2];
    size_t shared = 0;
    if (strcmp(a, b) == 0)
        return true;
    split(a, &titles[0]);
    split(b, &titles[1]);
    const size_t shorter = titles[1].count < titles[0].count;
    for (size_t i = 0; i < titles[shorter].count; i++)
        shared += has_word(&titles[1 - shorter], titles[shorter].words[i]);
    return 2 * shared > titles[shorter].count;
}

void fc_sheet_check_retitled(struct fc_sheet_reading *reading, const struct fc_sheet_statement *old)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TITLE);
    const char *before = fc_sheet_shown_value(model, FC_COL_TITLE, old), *after = NULL;
    for (struct fc_sheet_statement *each = model->subject->first;
         (each = fc_sheet_find(each, old->predicate)); each = each->next) {
        if (strcasecmp(each->language, old->language) != 0)
            continue;
        after = fc_sheet_shown_value(model, FC_COL_TITLE, each);
        if (are_related(before, after))
            return;
    }
    if (!cell || !after)
        return;
    struct fc_sheet_cell place = *cell;
    place.text = before;
    fc_sheet_report(reading, &place, "title_replaced", true,
                    "\"%.100s\" replaces the existing offer \"%.100s\". If they are different "
                    "offers, give them different IDs",
                    after, before);
}
