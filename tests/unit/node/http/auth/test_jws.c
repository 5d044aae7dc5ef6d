/* Sign-in takes only the plain compact form of a JWS, although credentials may have others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/http/auth/claims.h"
#include "node/http/auth/jws.h"

#define HEADER "eyJhbGciOiJSUzI1NiJ9" /* {"alg":"RS256"} */
#define SIGNED HEADER ".e30"

static void only_three_plain_parts_are_a_token(void **state)
{
    static const char *const refused[] = {"",
                                          SIGNED,
                                          SIGNED ".",
                                          HEADER "..AAAA",
                                          ".e30.AAAA",
                                          SIGNED ".AAAA.",
                                          SIGNED ".AAAA.AAAA",
                                          " " SIGNED ".AAAA",
                                          SIGNED ".AAAA\n",
                                          SIGNED ".AAAA~",
                                          SIGNED ".AAAA~AAAA~",
                                          SIGNED ".AA==",
                                          SIGNED ".A"};
    struct fc_jws jws;
    (void)state;
    assert_int_equal(fc_jws_parse(fc_span_str(SIGNED ".AAAA"), &jws), FC_OK);
    assert_true(fc_span_eq(jws.signed_bytes, fc_span_str(SIGNED)));
    assert_int_equal(jws.parts[2].len, 3);
    fc_jws_finish(&jws);
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        assert_int_equal(fc_jws_parse(fc_span_str(refused[i]), &jws), FC_E_FORMAT);
        fc_jws_finish(&jws);
    }
}

static bool is_governor(const char *address)
{
    static char claim[] = "email", wanted[] = "karl@kiel.example";
    struct fc_config_role role = {.claim = claim, .value = wanted, .governor = true};
    const struct fc_config_oidc config = {.roles = &role, .role_count = 1};
    const struct fc_json_view *claims;
    struct fc_caller caller = {};
    struct fc_arena arena = {};
    struct fc_error fault;
    struct fc_buf text = {};
    fc_buf_format(&text, "{\"email_verified\":true,\"email\":\"%s\"}", address);
    assert_int_equal(fc_json_view_read(&arena, fc_buf_span(&text), nullptr, &claims, &fault),
                     FC_OK);
    assert_int_equal(fc_claims_apply(&config, claims, &caller), FC_OK);
    fc_arena_finish(&arena);
    fc_buf_finish(&text);
    return caller.governor;
}

/* Unicode's case folding would give the role to the owners of other addresses. */
static void claims_fold_only_ascii(void **state)
{
    (void)state;
    assert_true(is_governor("KARL@Kiel.example"));
    assert_false(is_governor("\u212Aarl@kiel.example")); /* the Kelvin sign */
    assert_false(is_governor("karl@k\u0131el.example")); /* a dotless i */
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_three_plain_parts_are_a_token),
                                       cmocka_unit_test(claims_fold_only_ascii)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
