#include "node/formats/sheet/words/partial_match.h"

#include "store/util/ascii.h"
#include "store/util/text/words.h"
#include "store/util/url.h"

enum { BEGINNING_BYTES = 128 }; /* the longest beginning that is looked up */

/* Returns the length of the space, punctuation or currency symbol at `at`, or 0 for a sign. */
static size_t punctuation_length(struct fc_span text, size_t at)
{
    static const char *const marks[] = {"–", "‑", "‐", "’", "‘", "„", "“", "”", "«",
                                        "»", "®", "™", "©", "•", "·", "€", "£"};
    const struct fc_span rest = fc_span_from(text, at);
    const size_t blank_len = fc_blank_at(text, at) + fc_unseen_at(text, at);
    if (blank_len > 0)
        return blank_len;
    /* A final dash may mean "no", and a star a footnote, unless it joins words: "GB*month". */
    if (fc_ascii_eq(rest, "-") || fc_ascii_eq(rest, "–"))
        return 0;
    if (rest.data[0] == '*')
        return at > 0 && rest.len > 1 && fc_ascii_letter(rest.data[1]) ? 1 : 0;
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        if (fc_span_has_at(text, at, marks[i]))
            return strlen(marks[i]);
    return strchr(".,:;/-_()[]&+'\"$", rest.data[0]) ? 1 : 0;
}

struct fc_span fc_sheet_from_first_sign(struct fc_span text)
{
    if (fc_url_is_web(text) && !fc_span_contains(text, " "))
        return fc_span_str("");
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    for (size_t at = 0; at < text.len; at = word.end) {
        if (!fc_word_next(&reader, &word))
            word.at = word.end = text.len;
        for (size_t len; at < word.at; at += len) {
            len = punctuation_length(text, at);
            if (len == 0)
                return fc_span_from(text, at);
        }
    }
    return fc_span_str("");
}

/* Whether a beginning may end before `at`. The comma in "9,99" does not end one. */
static bool is_boundary(struct fc_span text, size_t at)
{
    return fc_ascii_space(text.data[at]) || strchr("([", text.data[at]) ||
           fc_span_has_at(text, at, ", ") || fc_span_has_at(text, at, "; ");
}

struct fc_span fc_sheet_remainder(struct fc_span text, bool (*is_known)(struct fc_span))
{
    const size_t end = text.len - fc_sheet_from_first_sign(text).len;
    if (end > 0 && is_known(fc_ascii_strip(fc_span(text.data, end))))
        return fc_span_from(text, end);
    for (size_t at = end < BEGINNING_BYTES ? end : BEGINNING_BYTES; at-- > 1;) {
        if (!is_boundary(text, at) || fc_ascii_space(text.data[at - 1]) ||
            !is_known(fc_span(text.data, at)))
            continue;
        return fc_ascii_strip(fc_span_from(text, strchr(",;", text.data[at]) ? at + 1 : at));
    }
    return text;
}
