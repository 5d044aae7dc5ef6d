#include "node/formats/restricted/reading_key.h"

#include "node/formats/restricted/jwe.h"
#include "node/formats/restricted/jwk.h"
#include "node/formats/restricted/plaintext.h"
#include "store/util/append.h"

enum fc_err fc_reading_key_entry_write(const struct fc_key *key, struct fc_buf *out)
{
    fc_buf_text(out, "{\"id\":\"" FC_READING_KEY_ENTRY "\",");
    fc_jwk_x25519_write(key, out);
    fc_buf_text(out, "}");
    return fc_buf_check(out);
}

static bool read_key(const struct fc_json_view *jwk, struct fc_key *key)
{
    /* A JWK with `d` discloses its private key, and with it everything that is encrypted to it. */
    return fc_json_view_is(fc_json_view_get(jwk, "id"), FC_READING_KEY_ENTRY) &&
           !fc_json_view_get(jwk, "d") && fc_jwk_x25519_read(jwk, key);
}

enum fc_err fc_reading_key_entry_parse(struct fc_span document, struct fc_key *key,
                                       struct fc_error *error)
{
    struct fc_arena arena = {};
    const struct fc_json_view *jwk = nullptr;
    enum fc_err err = FC_E_FORMAT;
    if (document.len > 0)
        err = fc_json_view_read(&arena, document, nullptr, &jwk, nullptr);
    bool valid = err == FC_OK && read_key(jwk, key);
    fc_arena_finish(&arena);
    if (!valid)
        *key = (struct fc_key){};
    if (valid || err == FC_E_NOMEM)
        return fc_plaintext_set_error(error, err);
    return fc_error_set(error, FC_E_FORMAT,
                        "the reading key is not a valid X25519 public key in JWK form");
}
