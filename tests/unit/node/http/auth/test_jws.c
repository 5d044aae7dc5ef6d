/* Sign-in takes only the plain compact form of a JWS, although credentials may have others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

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
    assert_int_equal(fc_jws_open(fc_span_str(SIGNED ".AAAA"), &jws), FC_OK);
    assert_true(fc_span_eq(jws.signed_bytes, fc_span_str(SIGNED)));
    assert_int_equal(jws.parts[2].len, 3);
    fc_jws_finish(&jws);
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        assert_int_equal(fc_jws_open(fc_span_str(refused[i]), &jws), FC_E_FORMAT);
        fc_jws_finish(&jws);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_three_plain_parts_are_a_token)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
