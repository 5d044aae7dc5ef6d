#include "store/index/analyser/hyphenated.h"

#include <string.h>

#include "store/util/ascii.h"

bool fc_words_join(struct fc_span text, struct fc_word *joined)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    *joined = (struct fc_word){.end = text.len};
    for (size_t i = 0; i < text.len; i++)
        if (fc_ascii_digit(text.data[i]))
            return false;
    while (fc_word_next(&reader, &word)) {
        if (joined->len + word.len > sizeof joined->text)
            return false;
        memcpy(joined->text + joined->len, word.text, word.len);
        joined->len += word.len;
    }
    return joined->len > 0;
}
