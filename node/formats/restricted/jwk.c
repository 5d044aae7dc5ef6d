#include "node/formats/restricted/jwk.h"

#include <assert.h>

#include "node/formats/restricted/jwa.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"

void fc_jwk_bytes_write(const char *name, struct fc_span bytes, struct fc_buf *out)
{
    fc_buf_text(out, "\"");
    fc_buf_text(out, name);
    fc_buf_text(out, "\":\"");
    fc_base64url_encode(bytes, out);
    fc_buf_text(out, "\"");
}

bool fc_jwk_bytes_read(const struct fc_json_view *object, const char *name, uint8_t *out,
                       size_t len)
{
    uint8_t buffer[64];
    /* The decoder never reallocates this stack buffer, because the text's length is checked first:
     * `len` bytes take (4 * len + 2) / 3 characters in unpadded base64url. */
    struct fc_buf bytes = {.data = buffer, .cap = sizeof buffer};
    assert(len <= sizeof buffer);
    const struct fc_json_view *member = fc_json_view_get(object, name);
    if (!member || member->kind != FC_JSON_TEXT || member->text.len != (4 * len + 2) / 3 ||
        fc_base64url_decode(member->text, &bytes) != FC_OK)
        return false;
    memcpy(out, buffer, len);
    return true;
}

void fc_jwk_x25519_write(const struct fc_key *key, struct fc_buf *out)
{
    fc_buf_text(out, "\"kty\":\"OKP\",\"crv\":\"X25519\",");
    fc_jwk_bytes_write("x", fc_span(key->b, sizeof key->b), out);
}

bool fc_jwk_x25519_read(const struct fc_json_view *jwk, struct fc_key *key)
{
    return fc_json_view_is(fc_json_view_get(jwk, "kty"), "OKP") &&
           fc_json_view_is(fc_json_view_get(jwk, "crv"), "X25519") &&
           fc_jwk_bytes_read(jwk, "x", key->b, sizeof key->b) && fc_jwa_point_valid(key);
}
