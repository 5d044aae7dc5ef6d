/* Offer ids, generated for policies that are unnamed or shared between datasets. */
#include <string.h>

#include "node/formats/dsp/policy.h"
#include "node/formats/dsp/upstream_ids.h"
#include "store/util/json/base64.h"

enum { DIGITS = 32, UUID_BYTES = 36 };

/* The Eclipse Dataspace Connector (EDC) has offer ids of the form "<definition>:<asset>:<random>",
 * each part in padded Base64. A provider's EDC uses the first two, and the third differs in every
 * catalogue. Returns the length of the first two with their colons, or 0 if this is not an EDC
 * id. */
static size_t edc_prefix_length(const char *id)
{
    size_t at = 0, last_start = 0;
    for (int part = 0; part < 3; part++) {
        struct fc_buf text = {};
        size_t len = strcspn(id + at, ":");
        bool is_valid = len > 0 && len % 4 == 0 && id[at + len] == (part < 2 ? ':' : 0) &&
                        fc_base64_decode(fc_span(id + at, len), &text) == FC_OK;
        fc_buf_finish(&text);
        if (!is_valid)
            return 0;
        last_start = at;
        at += len + 1;
    }
    return last_start;
}

/* Formats the hexadecimal digits as a UUID, and appends that in Base64. */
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

/* Appends an offer id that is derived from the dataset's `key` and the policy's content, `says`.
 * `own` is the policy's own identifier, or NULL. The result is one of:
 * - "urn:fedcat:offer:HASH", if there is no `own`;
 * - `own` with the hash as its third part, if it is an EDC id, so that it still works there;
 * - "urn:fedcat:offer:HASH:OWN" otherwise. */
enum fc_err fc_dsp_offer_id(struct fc_span key, struct fc_span says, const char *own,
                            struct fc_buf *out)
{
    static const char prefix[] = "urn:fedcat:offer:";
    char digits[2 * sizeof(struct fc_hash) + 1];
    struct fc_buf text = {};
    fc_buf_append(&text, key.data, key.len);
    fc_buf_append(&text, "\n", 1);
    fc_buf_append(&text, says.data, says.len);
    enum fc_err err = fc_buf_check(&text);
    struct fc_hash hash = fc_hash("fedcat.offer.1", fc_buf_span(&text));
    fc_buf_finish(&text);
    fc_hex(hash.b, DIGITS / 2, digits);

    size_t prefix_len = own ? edc_prefix_length(own) : 0;
    if (prefix_len > 0) {
        fc_buf_append(out, own, prefix_len);
        append_uuid(digits, out);
    } else {
        fc_buf_append(out, prefix, sizeof prefix - 1);
        fc_buf_append(out, digits, DIGITS);
    }
    if (own && prefix_len == 0) {
        fc_buf_append(out, ":", 1);
        fc_dsp_upstream_part(own, out);
    }
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
