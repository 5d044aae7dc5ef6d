/* What proxies write into the headers of a request. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/http/syntax/forwarded.h"

static void says(const char *header, const char *name, const char *wanted)
{
    struct fc_span value = fc_span(nullptr, 0);
    assert_int_equal(fc_forwarded_value(fc_span_str(header), name, &value), wanted != nullptr);
    if (wanted)
        assert_true(fc_span_eq(value, fc_span_str(wanted)));
}

static void the_last_proxy_counts(void **state)
{
    (void)state;
    assert_true(fc_span_eq(fc_forwarded_last(fc_span_str("a,b ,\tc ")), fc_span_str("c")));
    assert_int_equal(fc_forwarded_last(fc_span_str("a, ")).len, 0);
    assert_int_equal(fc_forwarded_last(fc_span(nullptr, 0)).len, 0);
    says("for=192.0.2.1;proto=https, For=\"[2001:db8::1]:80\" ; Host=b.example", "for",
         "[2001:db8::1]:80");
    says("for=192.0.2.1;proto=https, for=b", "proto", nullptr);
    says("proto=http;host=a.example", "host", "a.example");
    says("proto=", "proto", nullptr);
    says("proto=\"", "proto", "\"");
    says("protocol=https;;=", "proto", nullptr);
    says("", "for", nullptr);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_last_proxy_counts)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
