#include "store/util/percent.h"

#include "store/util/ascii.h"

enum fc_err fc_percent_decode(struct fc_span text, bool plus, struct fc_buf *out)
{
    size_t start = out->len, len = 0;
    uint8_t *at = text.len ? fc_buf_extend(out, text.len) : NULL;
    if (!at)
        return text.len ? FC_E_NOMEM : FC_OK;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '%') {
            int high = i + 2 < text.len ? fc_ascii_hex(text.data[i + 1]) : -1;
            int low = high >= 0 ? fc_ascii_hex(text.data[i + 2]) : -1;
            c = low >= 0 ? (uint8_t)(high * 16 + low) : 0;
            i += 2;
        } else if (c == '+' && plus) {
            c = ' ';
        }
        if (c == 0) {
            out->len = start;
            return FC_E_FORMAT;
        }
        at[len++] = c;
    }
    out->len = start + len;
    return FC_OK;
}

static bool is_unreserved(uint8_t c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '.' || c == '_' || c == '~';
}

void fc_percent_encode(struct fc_span text, struct fc_buf *out)
{
    static const char digits[] = "0123456789ABCDEF";
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        const char escaped[3] = {'%', digits[c >> 4], digits[c & 15]};
        if (is_unreserved(c))
            fc_buf_append(out, &c, 1);
        else
            fc_buf_append(out, escaped, sizeof escaped);
    }
}
