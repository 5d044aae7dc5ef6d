/* Scans a text word by word for licence URLs, and for the phrases of lists/license_words.txt. The
 * code of such a phrase is not a licence, but says what the phrase does:
 * - "name": a licence's name begins here, and is then read with the list of licences;
 * - "negation": as in "not under CC BY";
 * - "other-...": a restriction in words, which has the same code in the list of licences;
 * - "neutral": it resembles one of these, but means nothing.
 *
 * The scan errs on the side of "not open": a negation nearby cancels an open licence, but never a
 * closed one. */
#include "store/model/codes/license_mentions.h"

#include "store/model/codes/codes.h"
#include "store/model/codes/phrases.h"
#include "store/model/codes/table.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

enum {
    WINDOW_BYTES = 200, /* the most text that a name or phrase can span */
    NEGATED_WORDS = 7,  /* how many words a negation applies to */
};

static bool starts_with_url(struct fc_span text)
{
    return fc_ascii_begins(text, "http:") || fc_ascii_begins(text, "https:") ||
           fc_ascii_begins(text, "www.");
}

/* The start of a text, up to the end of its sentence or to a URL. */
static struct fc_span window_of(struct fc_span text)
{
    size_t len = 1;
    while (len < text.len && len < WINDOW_BYTES && text.data[len] != ';' &&
           !(text.data[len - 1] == '.' && fc_ascii_space(text.data[len])) &&
           !starts_with_url(fc_span(text.data + len, text.len - len)))
        len++;
    return fc_span(text.data, len);
}

/* Of a family and one of its versions, only the version is kept. */
static void add_mention(struct fc_license_mentions *found, const struct fc_code *code)
{
    enum { CAPACITY = sizeof found->codes / sizeof found->codes[0] };
    for (unsigned i = 0; i < found->count; i++) {
        if (fc_code_is_in_family(code, found->codes[i]))
            found->codes[i] = code;
        if (found->codes[i] == code || fc_code_is_in_family(found->codes[i], code))
            return;
    }
    if (found->count < CAPACITY)
        found->codes[found->count++] = code;
    else if (!code->open)
        found->codes[CAPACITY - 1] = code;
}

/* Moves the reader past a phrase that begins at offset `start` of the text. Only the length of its
 * normalised key, `len`, is known, so words are consumed until their key is that long. */
static void skip_words(struct fc_word_reader *reader, size_t start, size_t len)
{
    struct fc_code_key key;
    struct fc_word word;
    while (fc_code_key_make(fc_span(reader->text.data + start, reader->pos - start), &key) &&
           key.len < len && fc_word_next(reader, &word))
        continue;
}

/* Reads what begins with the word at offset `start`, and moves the reader past it. The result is
 * one of three things:
 *
 * - a licence, if the text has its URL or name there;
 * - a pseudo-code from license_words.txt ("negation", "other-..." or "neutral");
 * - NULL for anything else. */
static const struct fc_code *read_mention(struct fc_word_reader *reader, size_t start)
{
    struct fc_span rest = fc_span(reader->text.data + start, reader->text.len - start);
    struct fc_code_key key;
    size_t len = 0;
    if (starts_with_url(rest)) {
        while (len < rest.len && rest.data[len] > ' ' && !strchr("\"'<>()[],;", rest.data[len]))
            len++;
        if (rest.data[len - 1] == '.')
            len--; /* the sentence's full stop */
        reader->pos = start + len;
        return fc_code_find(FC_CODES_LICENSE, fc_span(rest.data, reader->pos - start));
    }

    (void)fc_code_key_make(window_of(rest), &key);
    const struct fc_code_row *row = fc_code_next_phrase(FC_CODES_LICENSE_WORD, &key, &len);
    const struct fc_code *code = row ? &row->code : nullptr;
    if (code && strcmp(code->code, "name") == 0)
        code = fc_code_read_license_name(&key, &len);
    if (row)
        skip_words(reader, start, len);
    return code;
}

static bool code_starts_with(const struct fc_code *code, const char *prefix)
{
    return code && strncmp(code->code, prefix, strlen(prefix)) == 0;
}

static bool has_punctuation(struct fc_span text, size_t from, size_t to)
{
    while (from < to && !strchr(".,;:()", text.data[from]))
        from++;
    return from < to;
}

/* Whether a negation begins within the next two words, as in "CC BY does not apply". */
static bool is_negated_after(struct fc_word_reader reader)
{
    struct fc_word word;
    for (size_t i = 0, end = reader.pos; i < 2 && fc_word_next(&reader, &word);
         i++, end = word.end) {
        if (has_punctuation(reader.text, end, word.at))
            return false;
        const struct fc_code *code = read_mention(&reader, word.at);
        if (code)
            return code_starts_with(code, "negation");
    }
    return false;
}

void fc_license_mentions_add(struct fc_span text, struct fc_license_mentions *found)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LICENSE, text);
    if (code) {
        add_mention(found, code);
        return;
    }

    struct fc_word_reader reader = fc_word_reader(text);
    unsigned negated_words = 0; /* words that the last negation still applies to */
    struct fc_word word;
    for (size_t end = 0; fc_word_next(&reader, &word); end = reader.pos) {
        /* A negation ends at punctuation, except for a comma after an open licence: "not CC0,
         * ODbL". Here `code` is still the previous mention, and `end` is where it ended. */
        const bool continues_list = code && code->open && text.data[end] == ',';
        if (negated_words > 0) {
            const bool clause_ended = has_punctuation(text, end, word.at) && !continues_list;
            negated_words = clause_ended ? 0 : negated_words - 1;
        }

        /* A licence that is not open always counts. An open one counts only if no negation precedes
         * or follows it. */
        code = read_mention(&reader, word.at);
        if (code_starts_with(code, "negation"))
            negated_words = NEGATED_WORDS + 1; /* it is decremented before the next word is read */
        else if (code_starts_with(code, "other-"))
            found->restriction = fc_code_find_exact(FC_CODES_LICENSE, fc_span_str(code->code));
        else if (code && !code_starts_with(code, "neutral") &&
                 (!code->open || (negated_words == 0 && !is_negated_after(reader))))
            add_mention(found, code);
    }
}
