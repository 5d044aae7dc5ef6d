/* Networks as an operator writes them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <string.h>

#include "node/os/address.h"

static bool has(const char *text, const char *address)
{
    struct fc_ip_network network;
    uint8_t bytes[16] = {};
    bool six = strchr(address, ':') != nullptr;
    assert_true(fc_network_read(text, &network));
    assert_int_equal(inet_pton(six ? AF_INET6 : AF_INET, address, bytes), 1);
    return fc_network_has(&network, bytes, six);
}

static void addresses_are_in_their_networks(void **state)
{
    (void)state;
    assert_true(has("192.0.2.7", "192.0.2.7"));
    assert_false(has("192.0.2.7", "192.0.2.6"));
    assert_true(has("192.0.2.64/26", "192.0.2.127"));
    assert_false(has("192.0.2.64/26", "192.0.2.128"));
    assert_true(has("0.0.0.0/0", "8.8.8.8"));
    assert_false(has("0.0.0.0/0", "::1"));
    assert_true(has("::1", "::1"));
    assert_true(has("2001:db8::/33", "2001:db8:7fff::1"));
    assert_false(has("2001:db8::/33", "2001:db8:8000::1"));
}

static void what_is_none_is_refused(void **state)
{
    (void)state;
    static const char *const bad[] = {"",
                                      "localhost",
                                      "192.0.2",
                                      "192.0.2.0/33",
                                      "192.0.2.0/",
                                      "192.0.2.0/-1",
                                      "::1/129",
                                      "::g",
                                      "192.0.2.0/0008",
                                      "1.2.3.4/2 4",
                                      "1111:2222:3333:4444:5555:6666:7777:8888:9999:aaaa:bbbb"};
    struct fc_ip_network network;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_false(fc_network_read(bad[i], &network));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_are_in_their_networks),
        cmocka_unit_test(what_is_none_is_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
