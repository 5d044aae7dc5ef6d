#include "node/formats/vc_jwt/multibase.h"

#include <string.h>

static int digit(uint8_t c)
{
    static const char alphabet[] = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    const char *at = c ? strchr(alphabet, c) : NULL;
    return at ? (int)(at - alphabet) : -1;
}

/* number = number * 58 + carry, in the last *used bytes of `out`. */
static bool shift_in(int carry, uint8_t *out, size_t room, size_t *used)
{
    for (size_t k = 0; k < *used || carry > 0; k++) {
        if (k == room)
            return false;
        uint8_t *byte = &out[room - 1 - k];
        carry += 58 * *byte;
        *byte = (uint8_t)carry;
        carry >>= 8;
        if (k >= *used)
            *used = k + 1;
    }
    return true;
}

bool fc_multibase_decode(struct fc_span text, uint8_t *out, size_t room, size_t *len)
{
    size_t zeros = 0, used = 0; /* each leading '1' is a zero byte */
    if (text.len < 2 || text.len > 2 * room || text.data[0] != 'z')
        return false;
    text = fc_span(text.data + 1, text.len - 1);
    memset(out, 0, room);
    while (zeros < text.len && text.data[zeros] == '1')
        zeros++;
    for (size_t i = zeros; i < text.len; i++) {
        int value = digit(text.data[i]);
        if (value < 0 || !shift_in(value, out, room, &used))
            return false;
    }
    *len = zeros + used;
    if (*len > room)
        return false;
    memmove(out, out + room - *len, *len);
    return true;
}
