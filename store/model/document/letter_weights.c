/* A collation first compares the letters' primary weights, from left to right. Two different ones
 * decide the order, unless a letter is weighed together with its neighbour: Czech "ch" follows "h",
 * and a combining mark may change the letter before it. */
#include "store/model/document/letter_weights.h"

#include <stdlib.h>

#include "store/util/os/libicu.h"

enum {
    LETTERS = 0x500, /* code points; this number stands for any other, and for invalid UTF-8 */
    UNKNOWN = 0,     /* a weight that has not been looked up */
    COMPLEX = 1,     /* that of a letter which only ICU can compare */
    KEY_LEVEL_END = 1,
};

struct fc_letter_weights {
    const UCollator *collator;
    uint32_t weights[LETTERS + 1]; /* the primary bytes of the sort key, from the highest byte on */
    bool joins[LETTERS + 1];       /* the letter occurs in a sequence that is weighed as one */
};

static void mark_sequences(struct fc_letter_weights *weights, const USet *tailored,
                           UErrorCode *status)
{
    for (int32_t i = 0; i < uset_getItemCount(tailored) && U_SUCCESS(*status); i++) {
        UChar text[64];
        UChar32 first, last; /* of a range, which has no text */
        const int32_t len =
            uset_getItem(tailored, i, &first, &last, text, sizeof text / sizeof text[0], status);
        for (int32_t k = 0; k < len && U_SUCCESS(*status); k++)
            weights->joins[text[k] < LETTERS ? text[k] : LETTERS] = true;
    }
}

struct fc_letter_weights *fc_letter_weights_create(const UCollator *collator)
{
    enum { MIDDLE_DOT = 0xb7, ANO_TELEIA = 0x387 }; /* weighed together with an "l" before them */
    UErrorCode status = U_ZERO_ERROR;
    struct fc_letter_weights *weights = calloc(1, sizeof *weights);
    if (!weights)
        return nullptr;
    weights->collator = collator;
    weights->weights[LETTERS] = weights->weights[MIDDLE_DOT] = weights->weights[ANO_TELEIA] =
        COMPLEX;
    USet *tailored = ucol_getTailoredSet(collator, &status);
    if (U_SUCCESS(status)) {
        mark_sequences(weights, tailored, &status);
        uset_close(tailored);
    }
    if (U_SUCCESS(status))
        return weights;
    free(weights);
    return nullptr;
}

static uint32_t look_up(const UCollator *collator, UChar letter)
{
    uint8_t key[32];
    uint32_t weight = 0;
    const int32_t len = ucol_getSortKey(collator, &letter, 1, key, sizeof key);
    if (len < 1 || len > (int32_t)sizeof key)
        return COMPLEX;
    for (size_t i = 0; key[i] > KEY_LEVEL_END; i++) {
        if (i == sizeof weight)
            return COMPLEX;
        weight |= (uint32_t)key[i] << (8 * (sizeof weight - 1 - i));
    }
    return weight > 0 ? weight : COMPLEX;
}

static inline uint32_t weight_of(struct fc_letter_weights *weights, uint32_t letter)
{
    if (weights->weights[letter] == UNKNOWN)
        weights->weights[letter] = look_up(weights->collator, (UChar)letter);
    return weights->weights[letter];
}

static bool is_continuation(uint8_t byte)
{
    return (byte & 0xc0) == 0x80;
}

/* Reads a letter and advances `*at`. */
static inline uint32_t read_letter(struct fc_span text, size_t *at)
{
    const uint32_t first = text.data[(*at)++];
    if (first < 0x80)
        return first;
    if (first < 0xc2 || first >= 0xc0 + (LETTERS >> 6) || *at == text.len ||
        !is_continuation(text.data[*at]))
        return LETTERS;
    return (first & 0x1f) << 6 | (text.data[(*at)++] & 0x3fU);
}

/* Returns the weight of the letter at `*at`, or COMPLEX, and advances. */
static inline uint32_t next_weight(struct fc_letter_weights *weights, struct fc_span text,
                                   size_t *at)
{
    if (*at == text.len)
        return COMPLEX;
    const uint32_t letter = read_letter(text, at);
    if (*at < text.len) {
        size_t ahead = *at;
        const uint32_t next = read_letter(text, &ahead);
        if (weight_of(weights, next) == COMPLEX || (weights->joins[letter] && weights->joins[next]))
            return COMPLEX;
    }
    return weight_of(weights, letter);
}

/* Returns where the comparison starts: at the last letter that both texts begin with, so that
 * next_weight sees whether it joins the following one. Two letters that join are not parted. */
static size_t skip_common_start(const struct fc_letter_weights *weights, struct fc_span a,
                                struct fc_span b)
{
    const size_t len = a.len < b.len ? a.len : b.len;
    size_t at = 0;
    while (at < len && a.data[at] == b.data[at])
        at++;
    while (at > 0 && at < len && is_continuation(a.data[at]))
        at--;
    while (at > 0) {
        do
            at--;
        while (at > 0 && is_continuation(a.data[at]));
        size_t ahead = at;
        if (!weights->joins[read_letter(a, &ahead)])
            break;
    }
    return at;
}

int fc_letter_weights_compare(struct fc_letter_weights *weights, struct fc_span a, struct fc_span b)
{
    size_t in_a = skip_common_start(weights, a, b), in_b = in_a;
    for (;;) {
        const uint32_t left = next_weight(weights, a, &in_a),
                       right = next_weight(weights, b, &in_b);
        if (left == COMPLEX || right == COMPLEX)
            return 0;
        if (left == right)
            continue;
        /* One weight may be the start of the other, as that of "s" is of "ß". */
        const uint32_t byte = 0xff000000U >> (__builtin_clz(left ^ right) / 8 * 8);
        if (!(left & byte) || !(right & byte))
            return 0;
        return left < right ? -1 : 1;
    }
}
