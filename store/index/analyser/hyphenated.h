/* Joins hyphenated words, so that "Wi-Fi" is also indexed as "wifi". */
#ifndef FC_STORE_INDEX_ANALYSER_HYPHENATED_H
#define FC_STORE_INDEX_ANALYSER_HYPHENATED_H

#include "store/util/text/words.h"

/* Whether nothing but a hyphen stands between the positions `end` and `at` of a text. */
static inline bool fc_is_hyphen_between(struct fc_span text, size_t end, size_t at)
{
    if (at == end + 1)
        return text.data[end] == '-';
    /* U+2010 and U+2011 */
    return at == end + 3 && text.data[end] == 0xe2 && text.data[end + 1] == 0x80 &&
           (text.data[end + 2] | 1) == 0x91;
}

/* Joins the words of a text. Returns false if that is too long for a word, or has a digit, as dates
 * and serial numbers do. */
bool fc_words_join(struct fc_span text, struct fc_word *joined);

#endif
