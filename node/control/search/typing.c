#include "node/control/search/typing.h"

#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"
#include "store/util/text.h"
#include "store/util/text/words.h"

static bool is_plain_word(struct fc_span text)
{
    static const char *const operators[] = {"OR", "AND", "NOT", nullptr};
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] < 0x80 && !fc_ascii_alnum(text.data[i]))
            return false;
    return fc_utf8_length(text) >= 2 && !fc_span_is_one_of(text, operators) &&
           fc_word_next(&reader, &word) && word.end == text.len;
}

void fc_search_typing_expand(struct fc_span query, struct fc_buf *out)
{
    size_t start = query.len;
    while (start > 0 && !fc_ascii_space(query.data[start - 1]))
        start--;
    const struct fc_span last = fc_span_from(query, start);
    fc_buf_put(out, query);
    if (fc_utf8_valid(last) && is_plain_word(last))
        fc_buf_format(out, " OR %.*s*", FC_SPAN_ARGS(last));
}
