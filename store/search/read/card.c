#include "store/search/read/card.h"

#include <string.h>

/* A value is its field's byte and a NUL-terminated string. Returns the position after it. */
static size_t pack(uint8_t *out, size_t at, enum fc_card_field field, const char *text)
{
    if (!text)
        return at;
    size_t bytes = strlen(text) + 1;
    if (out) {
        out[at] = (uint8_t)field;
        memcpy(out + at + 1, text, bytes);
    }
    return at + 1 + bytes;
}

size_t fc_card_pack(const struct fc_description *about, uint8_t *out)
{
    size_t at = pack(out, 0, FC_CARD_MODIFIED, about->modified);
    for (uint32_t i = 0; i < about->licenses.count; i++)
        at = pack(out, at, FC_CARD_LICENSE,
                  fc_desc_value_name(&about->licenses.items[i], NULL, about->language));
    for (uint32_t i = 0; i < about->formats.count; i++)
        at = pack(out, at, FC_CARD_FORMAT,
                  fc_desc_value_name(&about->formats.items[i], NULL, about->language));
    return at;
}

const char *fc_card_next(struct fc_span *rest, enum fc_card_field field)
{
    while (rest->len > 0) {
        const char *text = (const char *)rest->data + 1;
        bool wanted = rest->data[0] == field;
        size_t bytes = strlen(text) + 2;
        *rest = fc_span(rest->data + bytes, rest->len - bytes);
        if (wanted)
            return text;
    }
    return NULL;
}
