#include "store/search/read/card.h"

#include <string.h>

/* A card is a sequence of values. Each is one byte for its field, followed by a NUL-terminated
 * string. This writes one value at offset `at`, and returns the offset after it. If `out` is NULL,
 * it only computes that offset. */
static size_t pack_value(uint8_t *out, size_t at, enum fc_card_field field, const char *text)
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

size_t fc_card_pack(const struct fc_document *document, uint8_t *out)
{
    const struct fc_description *about = &document->about;
    const bool is_signed = document->proof && strcmp(document->proof, "none") != 0;
    size_t at = pack_value(out, 0, FC_CARD_MODIFIED, about->modified);
    at = pack_value(out, at, FC_CARD_VALID_FROM, about->valid_from);
    at = pack_value(out, at, FC_CARD_VALID_UNTIL, about->valid_until);
    at =
        pack_value(out, at, FC_CARD_LIFECYCLE, about->lifecycle ? about->lifecycle->code : nullptr);
    at = pack_value(out, at, FC_CARD_SERVICE_WARNING,
                    fc_service_status_warning(about->service_status));
    at = pack_value(out, at, FC_CARD_PROOF, is_signed ? document->proof : nullptr);
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        if (about->jurisdictions.unstated >> role & 1)
            at = pack_value(out, at, FC_CARD_UNSTATED,
                            fc_jurisdiction_role_name((enum fc_jurisdiction_role)role));
    for (uint32_t i = 0; i < about->licenses.count; i++)
        at = pack_value(out, at, FC_CARD_LICENSE,
                        fc_desc_value_name(&about->licenses.items[i], nullptr, about->language));
    for (uint32_t i = 0; i < about->formats.count; i++)
        at = pack_value(out, at, FC_CARD_FORMAT,
                        fc_desc_value_name(&about->formats.items[i], nullptr, about->language));
    return at;
}

/* The size of a card's first value, including its field byte, or 0 if it has no complete value. */
static size_t first_value_bytes(struct fc_span card)
{
    const uint8_t *end = card.len > 1 ? memchr(card.data + 1, '\0', card.len - 1) : nullptr;
    return end ? (size_t)(end - card.data) + 1 : 0;
}

const char *fc_card_first(struct fc_span card, enum fc_card_field field)
{
    return fc_card_next(&card, field);
}

const char *fc_card_next(struct fc_span *rest, enum fc_card_field field)
{
    for (size_t bytes = first_value_bytes(*rest); bytes > 0; bytes = first_value_bytes(*rest)) {
        const char *text = (const char *)rest->data + 1;
        bool wanted = rest->data[0] == field;
        *rest = fc_span(rest->data + bytes, rest->len - bytes);
        if (wanted)
            return text;
    }
    return nullptr;
}
