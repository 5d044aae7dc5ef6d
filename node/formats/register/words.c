/* Looks up headings and statuses in register_words.txt. */
#include "store/util/text/words.h"
#include "node/formats/register/internal.h"

enum { PHRASE_BYTES = 128 };

/* The indexes of `rows`: first the columns, and then the two statuses. */
enum { VALID = FC_REGISTER_COLUMNS, WITHDRAWN, MEANINGS };

/* Each row lists the phrases that have one meaning, in the form "|first|second|". */
static const struct {
    const char *meaning, *words;
} rows[] = {
#include "register_words.inc"
};

static_assert(sizeof rows / sizeof rows[0] == MEANINGS,
              "register_words.txt must list every column, and then both statuses");

/* As fc_fold, but keeps only letters and digits. */
static size_t fold_letters(struct fc_span text, char *out, size_t capacity)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    size_t len = 0;
    while (fc_word_next(&reader, &word) && len + word.len <= capacity) {
        memcpy(out + len, word.text, word.len);
        len += word.len;
    }
    return len;
}

/* Whether the text is one of the phrases of `rows[meaning]`, after `fold` has normalised both. */
static bool is_listed(struct fc_span text, size_t meaning,
                      size_t (*fold)(struct fc_span text, char *out, size_t capacity))
{
    char wanted[PHRASE_BYTES], listed[PHRASE_BYTES];
    if (text.len >= PHRASE_BYTES)
        return false;
    const struct fc_span folded = fc_span(wanted, fold(text, wanted, sizeof wanted));
    for (struct fc_span rest = fc_span_str(rows[meaning].words + 1); rest.len > 0;) {
        const size_t len = fold(fc_span_take(&rest, '|'), listed, sizeof listed);
        if (fc_span_eq(folded, fc_span(listed, len)))
            return true;
    }
    return false;
}

static enum fc_register_column find_column(struct fc_span heading)
{
    enum fc_register_column column = FC_REGISTER_HOLDER;
    while (column < FC_REGISTER_COLUMNS && !is_listed(heading, column, fold_letters))
        column++;
    return column;
}

enum fc_register_column fc_register_words_column(const char *heading)
{
    const enum fc_register_column column = find_column(fc_span_str(heading));
    const size_t bracket = strcspn(heading, "([");
    if (column < FC_REGISTER_COLUMNS || !heading[bracket])
        return column;
    return find_column(fc_span(heading, bracket)); /* "Valid until (dd/mm/yyyy)" */
}

struct fc_span fc_register_words_heading(enum fc_register_column column)
{
    const char *first = rows[column].words + 1;
    return fc_span(first, strcspn(first, "|"));
}

/* Returns whether the text is a known status, and sets `*withdrawn` unless it means "valid".
 * fc_fold keeps punctuation, so that "valid?" is not read as valid. */
bool fc_register_words_status(const char *text, bool *withdrawn)
{
    *withdrawn = !is_listed(fc_span_str(text), VALID, fc_fold);
    return !*withdrawn || is_listed(fc_span_str(text), WITHDRAWN, fc_fold);
}
