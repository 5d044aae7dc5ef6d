#include "store/util/text/name_list.h"

#include <string.h>

#include "store/util/text/words.h"

bool fc_listed_name(struct fc_span text, char out[FC_LISTED_NAME_BYTES])
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    size_t len = 0;
    while (fc_word_next(&reader, &word)) {
        /* with a separator, the last bar and the NUL */
        if (len + word.len + 3 > FC_LISTED_NAME_BYTES)
            return false;
        out[len] = len > 0 ? ' ' : '|';
        memcpy(out + len + 1, word.text, word.len);
        len += 1 + word.len;
    }
    out[len] = '|';
    out[len + 1] = '\0';
    return len > 0;
}
