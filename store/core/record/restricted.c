#include "store/core/record/restricted.h"

static bool is_base64url(uint8_t c)
{
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '_';
}

static bool is_id_after(struct fc_span key, struct fc_span prefix)
{
    if (key.len != prefix.len + FC_RESTRICTED_ID_CHARS || !fc_span_begins(key, prefix))
        return false;
    for (size_t i = prefix.len; i < key.len; i++)
        if (!is_base64url(key.data[i]))
            return false;
    return true;
}

enum fc_restricted_kind fc_restricted_kind(struct fc_span key)
{
    if (is_id_after(key, fc_span_str(FC_RESTRICTED_OFFER_PREFIX)))
        return FC_RESTRICTED_OFFER;
    if (is_id_after(key, fc_span_str(FC_RESTRICTED_GROUP_PREFIX)))
        return FC_RESTRICTED_GROUP;
    if (fc_span_eq(key, fc_span_str(FC_READING_KEY_ENTRY)))
        return FC_RESTRICTED_READING_KEY;
    return FC_RESTRICTED_NONE;
}

const char *fc_restricted_kind_name(enum fc_restricted_kind kind)
{
    switch (kind) {
    case FC_RESTRICTED_NONE:
        break;
    case FC_RESTRICTED_OFFER:
        return "offer";
    case FC_RESTRICTED_GROUP:
        return "group";
    case FC_RESTRICTED_READING_KEY:
        return "reading-key";
    }
    return nullptr;
}
