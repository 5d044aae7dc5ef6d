#include "node/formats/sheet/rows/retitled.h"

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

/* Whether most words of the shorter title are in the other. */
static bool are_related(const char *a, const char *b)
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

void fc_sheet_check_retitled(struct fc_sheet_reading *reading, const struct fc_sheet_statement *old)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, FC_COL_TITLE);
    const char *before = fc_sheet_render_value(model, FC_COL_TITLE, old), *after = nullptr;
    /* The rows have already been applied. Look for a related title in the old title's language. */
    for (struct fc_sheet_statement *each =
             fc_sheet_find_statement(model->subject->first, old->predicate);
         each; each = fc_sheet_find_statement(each->next, old->predicate)) {
        if (strcasecmp(each->language, old->language) != 0)
            continue;
        after = fc_sheet_render_value(model, FC_COL_TITLE, each);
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
