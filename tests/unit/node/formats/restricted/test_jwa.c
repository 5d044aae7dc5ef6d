/* The algorithms of JWE against the test vectors of their RFCs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <sodium.h>

#include "node/formats/restricted/jwa.h"
#include "node/formats/restricted/jwe.h"
#include "node/formats/restricted/jwk.h"
#include "store/util/json/base64.h"

static void from_hex(const char *text, uint8_t *out)
{
    assert_int_equal(fc_unhex(text, out, strlen(text) / 2), FC_OK);
}

static void assert_hex(const uint8_t *bytes, const char *expected)
{
    char text[129];
    fc_hex(bytes, strlen(expected) / 2, text);
    assert_string_equal(text, expected);
}

static size_t from_base64url(const char *text, uint8_t *out)
{
    struct fc_buf bytes = {};
    assert_int_equal(fc_base64url_decode(fc_span_str(text), &bytes), FC_OK);
    size_t len = bytes.len;
    memcpy(out, bytes.data, len);
    fc_buf_finish(&bytes);
    return len;
}

static void rfc_3394_section_4_6(void **state)
{
    (void)state;
    struct fc_jwa_key kek, key, back;
    struct fc_jwa_wrapped wrapped[3] = {};
    from_hex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f", kek.b);
    from_hex("00112233445566778899aabbccddeeff000102030405060708090a0b0c0d0e0f", key.b);
    assert_int_equal(fc_jwa_wrap(kek.b, &key, &wrapped[2]), FC_OK);
    assert_hex(wrapped[2].b,
               "28c9f404c4b810f4cbccb35cfb87f8263f5786e2d80ed326cbc7f0e71a99f43bfb988b9b7a02dd21");
    assert_int_equal(fc_jwa_unwrap(kek.b, wrapped, 2, &back), FC_E_DENIED);
    assert_int_equal(fc_jwa_unwrap(kek.b, wrapped, 3, &back), FC_OK);
    assert_memory_equal(back.b, key.b, sizeof key.b);
}

/* The example agrees on P-256; the derivation is the same for every curve. */
static void rfc_7518_appendix_c(void **state)
{
    (void)state;
    const struct fc_jwa_key shared = {{158, 86,  217, 29,  129, 113, 53,  211, 114, 131, 66,
                                       131, 191, 132, 38,  156, 251, 49,  110, 163, 218, 128,
                                       106, 72,  246, 218, 167, 121, 140, 254, 144, 196}};
    struct fc_jwa_key key;
    uint8_t expected[16];
    from_base64url("VqqN6vgjbSBcIijNcacQGg", expected);
    fc_jwa_derive(&shared, &(struct fc_jwa_kdf){"A128GCM", "Alice", "Bob", 128}, &key);
    assert_memory_equal(key.b, expected, sizeof expected);
}

/* The only example of that RFC with A256GCM. None uses A256KW or X25519. */
static void rfc_7520_section_5_2(void **state)
{
    (void)state;
    uint8_t ciphertext[300], data[300];
    struct fc_jwa_key key;
    struct fc_jwa_gcm gcm = {.aad =
                                 fc_span_str("eyJhbGciOiJSU0EtT0FFUCIsImtpZCI6InNhbXdpc2UuZ2FtZ2VlQ"
                                             "GhvYmJpdG9uLmV4YW1wbGUiLCJlbmMiOiJBMjU2R0NNIn0")};
    from_base64url("mYMfsggkTAm0TbvtlFh2hyoXnbEzJQjMxmgLN3d8xXA", key.b);
    from_base64url("-nBoKLH0YkLZPSI9", gcm.iv);
    from_base64url("UCGiqJxhBI3IFVdPalHHvA", gcm.tag);
    size_t len = from_base64url(
        "o4k2cnGN8rSSw3IDo1YuySkqeS_t2m1GXklSgqBdpACm6UJuJowOHC5ytjqYgRL-I-"
        "soPlwqMUf4UgRWWeaOGNw6vGW-"
        "xyM01lTYxrXfVzIIaRdhYtEMRBvBWbEwP7ua1DRfvaOjgZv6Ifa3brcAM64d8p5lhhNcizPersuhw5f-pGYzseva-"
        "TUaL8iWnctc-"
        "sSwy7SQmRkfhDjwbz0fz6kFovEgj64X1I5s7E6GLp5fnbYGLa1QUiML7Cc2GxgvI7zqWo0YIEc7aCflLG1-"
        "8BboVWFdZKLK9vNoycrYHumwzKluLWEbSVmaPpOslY2n525DxDfWaVFUfKQxMF56vn4B9QMpWAbnypNimbM8zVOw",
        ciphertext);
    memcpy(data, ciphertext, len);
    assert_int_equal(fc_jwa_decrypt(&key, &gcm, data, len), FC_OK);
    assert_memory_equal(data, "You can", 7);

    struct fc_jwa_gcm again = gcm;
    memset(again.tag, 0, sizeof again.tag);
    assert_int_equal(fc_jwa_encrypt(&key, &again, data, len), FC_OK);
    assert_memory_equal(data, ciphertext, len);
    assert_memory_equal(again.tag, gcm.tag, sizeof gcm.tag);

    gcm.aad.len--;
    assert_int_equal(fc_jwa_decrypt(&key, &gcm, data, len), FC_E_SIGNATURE);
    assert_true(sodium_is_zero(data, len));
}

static void assert_agreement(const char *secret_hex, const char *point_hex, const char *expected)
{
    struct fc_box_key secret;
    struct fc_key point;
    struct fc_jwa_key shared;
    from_hex(secret_hex, secret.b);
    from_hex(point_hex, point.b);
    assert_int_equal(fc_jwa_agree(&secret, &point, &shared), FC_OK);
    assert_hex(shared.b, expected);
}

static const char alice_secret[] =
    "77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a";
static const char alice_public[] =
    "8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a";
static const char bob_secret[] = "5dab087e624a8a4b79e17f8b83800ee66f3bb1292618b6fd1c2f8b27ff88e0eb";
static const char bob_public[] = "de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f";
static const char their_secret[] =
    "4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742";

static void rfc_7748_sections_5_2_and_6_1(void **state)
{
    (void)state;
    assert_agreement("a546e36bf0527c9d3b16154b82465edd62144c0ac1fc5a18506a2244ba449ac4",
                     "e6db6867583030db3594c1a424b15f7c726624ec26b3353b10a903a6d0ab1c4c",
                     "c3da55379de9c6908e94ea4df28d084f32eccf03491c71f754b4075577a28552");
    assert_agreement(alice_secret, bob_public, their_secret);
    assert_agreement(bob_secret, alice_public, their_secret);
}

static void rfc_8037_appendix_a_6(void **state)
{
    (void)state;
    const char *bob = "{\"kty\":\"OKP\",\"crv\":\"X25519\",\"kid\":\"Bob\","
                      "\"x\":\"3p7bfXt9wbTTW2HC7OQ1Nz-DQ8hbeGdNrfx-FG-IK08\"}";
    struct fc_arena arena = {};
    struct fc_buf epk = {};
    struct fc_error fault;
    const struct fc_json_view *jwk;
    struct fc_key key;
    struct fc_box_key ephemeral;
    struct fc_jwa_key shared;
    assert_int_equal(fc_json_view_read(&arena, fc_span_str(bob), nullptr, &jwk, &fault), FC_OK);
    assert_true(fc_jwk_x25519_read(jwk, &key));
    from_hex(alice_secret, ephemeral.b);
    assert_int_equal(fc_jwa_agree(&ephemeral, &key, &shared), FC_OK);
    assert_hex(shared.b, their_secret);
    key = fc_box_key_public(&ephemeral);
    fc_jwk_x25519_write(&key, &epk);
    fc_buf_append(&epk, "", 1);
    assert_string_equal(epk.data, "\"kty\":\"OKP\",\"crv\":\"X25519\","
                                  "\"x\":\"hSDwCYkwp1R0i33ctD73Wg2_Og0mOBr066SpjqqbTmo\"");
    fc_buf_finish(&epk);
    fc_arena_finish(&arena);
}

static void points_of_low_order_are_refused_in_every_encoding(void **state)
{
    (void)state;
    static const char *const points[] = {
        "0000000000000000000000000000000000000000000000000000000000000000",
        "0100000000000000000000000000000000000000000000000000000000000000",
        "e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800",
        "5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157",
        "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
        "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
        "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    };
    struct fc_box_key secret;
    struct fc_key point;
    struct fc_jwa_key shared;
    from_hex(alice_secret, secret.b);
    for (size_t i = 0; i < 2 * sizeof points / sizeof *points; i++) {
        from_hex(points[i / 2], point.b);
        point.b[31] |= i % 2 ? 0x80 : 0;
        assert_int_equal(crypto_scalarmult(shared.b, secret.b, point.b), -1); /* it is one */
        assert_false(fc_jwa_point_valid(&point));
        assert_int_equal(fc_jwa_agree(&secret, &point, &shared), FC_E_ARG);
    }
    from_hex("ebffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f", point.b);
    assert_int_equal(fc_jwa_agree(&secret, &point, &shared), FC_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rfc_3394_section_4_6),
        cmocka_unit_test(rfc_7518_appendix_c),
        cmocka_unit_test(rfc_7520_section_5_2),
        cmocka_unit_test(rfc_7748_sections_5_2_and_6_1),
        cmocka_unit_test(rfc_8037_appendix_a_6),
        cmocka_unit_test(points_of_low_order_are_refused_in_every_encoding),
    };
    return fc_crypto_init() != FC_OK || cmocka_run_group_tests(tests, nullptr, nullptr);
}
