/* Offer ids, generated for policies that are unnamed or shared between datasets. */
#include <string.h>

#include "node/formats/dsp/policy.h"
#include "node/formats/dsp/upstream_ids.h"
#include "store/util/json/base64.h"

enum { DIGITS = 32, UUID_BYTES = 36 };

/* EDC's offer ids are "<definition>:<asset>:<random>", each part in padded Base64. A provider's EDC
 * uses the first two; the third differs in every catalogue. Returns the length of the first two
 * with their colons, or 0 if this is not an EDC id. */
static size_t connectors_part(const char *id)
{
    size_t at = 0, last = 0;
    for (int part = 0; part < 3; part++) {
        struct fc_buf text = {0};
        size_t len = strcspn(id + at, ":");
        bool fine = len > 0 && len % 4 == 0 && id[at + len] == (part < 2 ? ':' : 0) &&
                    fc_base64_decode(fc_span(id + at, len), &text) == FC_OK;
        fc_buf_finish(&text);
        if (!fine)
            return 0;
        last = at;
        at += len + 1;
    }
    return last;
}

/* Appends the digits in UUID format. */
static void append_uuid(const char digits[DIGITS + 1], struct fc_buf *out)
{
    static const uint8_t groups[] = {8, 4, 4, 4, 12};
    char text[UUID_BYTES];
    size_t len = 0;
    for (size_t i = 0; i < sizeof groups; i++) {
        if (i > 0)
            text[len++] = '-';
        memcpy(text + len, digits, groups[i]);
        digits += groups[i];
        len += groups[i];
    }
    fc_base64_encode(fc_span(text, len), out);
}

enum fc_err fc_dsp_offer_id(struct fc_span key, struct fc_span says, const char *own,
                            struct fc_buf *out)
{
    static const char prefix[] = "urn:fedcat:offer:";
    char digits[2 * sizeof(struct fc_hash) + 1];
    struct fc_buf text = {0};
    fc_buf_append(&text, key.data, key.len);
    fc_buf_append(&text, "\n", 1);
    fc_buf_append(&text, says.data, says.len);
    enum fc_err err = fc_buf_check(&text);
    struct fc_hash hash = fc_hash("fedcat.offer.1", fc_buf_span(&text));
    fc_buf_finish(&text);
    fc_hex(hash.b, DIGITS / 2, digits);
    size_t kept = own ? connectors_part(own) : 0;
    if (kept > 0) {
        fc_buf_append(out, own, kept);
        append_uuid(digits, out);
    } else {
        fc_buf_append(out, prefix, sizeof prefix - 1);
        fc_buf_append(out, digits, DIGITS);
    }
    if (own && kept == 0) {
        fc_buf_append(out, ":", 1);
        fc_dsp_upstream_part(own, out);
    }
    return err == FC_OK ? fc_buf_check(out) : err;
}
