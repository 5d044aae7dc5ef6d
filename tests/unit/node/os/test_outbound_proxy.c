/* Which requests go through a proxy. Nothing is resolved or contacted. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/os/outbound_proxy.h"

static void no_proxy_matches_domains_and_networks(void **state)
{
    static const struct {
        const char *list, *host;
        bool listed;
    } rows[] = {
        {"*", "a.test", true},
        {"b.test, .A.test", "www.a.test.", true},
        {"*.a.test", "a.test", true},
        {"a.test", "data.test", false},
        {"a.test:80", "a.test", true},
        {"a.test:8080", "a.test", false},
        {"127.0.0.0/9", "127.127.0.1", true},
        {"127.0.0.0/9", "127.128.0.1", false},
        {"127.0.0.0/33,127.0.0.0/,0.1", "127.0.0.1", false},
        {"::1", "[::1]", true},
        {"[::1]:80", "[::1]", true},
        {" , .", "a.test", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (fc_outbound_proxy_excepts(rows[i].list, rows[i].host, "80") != rows[i].listed)
            fail_msg("%s in %s", rows[i].host, rows[i].list);
}

static void the_configuration_overrides_the_environment(void **state)
{
    (void)state;
    fc_outbound_proxy_set("http://proxy.test", "b.test");
    char proxy[FC_OUTBOUND_SETTING_BYTES + 1];
    assert_true(fc_outbound_proxy_for("https", "a.test", "443", proxy));
    assert_string_equal(proxy, "http://proxy.test");
    assert_false(fc_outbound_proxy_for("http", "b.test", "80", proxy));
    assert_string_equal(proxy, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_proxy_matches_domains_and_networks),
        cmocka_unit_test(the_configuration_overrides_the_environment),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
