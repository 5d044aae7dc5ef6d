/* DNS seeds: their addresses, their records, and their place in the configuration files. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/state/config/config.h"
#include "node/state/config/seed_record.h"

#define ID    "abababababababababababababababababababababababababababababababab"
#define KEY   "1212121212121212121212121212121212121212121212121212121212121212"
#define START "v=fedcat1 federation=" ID " key=" KEY

static void addresses_are_normalised(void **state)
{
    static const char *const good[][2] = {
        {"Seed.Example.", "dns:seed.example"},
        {"dns:_fedcat.a-1.example", "dns:_fedcat.a-1.example"},
        {"dns://127.0.0.1/a.test", "dns://127.0.0.1:53/a.test"},
        {"dns://[::1]:5353/a.test", "dns://[::1]:5353/a.test"},
    };
    static const char *const bad[] = {"",
                                      "dns:",
                                      ".",
                                      "a..test",
                                      "a.test..",
                                      "a b.test",
                                      "127.0.0.1",
                                      "a.test:53",
                                      "dns://a.test",
                                      "dns://ns.test/a.test",
                                      "dns://[::1",
                                      "dns://127.0.0.1:0/a.test",
                                      "dns://127.0.0.1:65589/a.test",
                                      (ID ".test"),
                                      "https://a.test"};
    struct fc_seed_address seed;
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_true(fc_seed_address_parse(good[i][0], &seed));
        assert_string_equal(seed.text, good[i][1]);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_false(fc_seed_address_parse(bad[i], &seed));
}

static void records_are_checked(void **state)
{
    static const struct {
        const char *text;
        enum fc_err err;
    } cases[] = {
        {START " endpoint=tcp://a.test:1", FC_OK},
        {" v=fedcat1\tendpoint=tcp://[::1]:1 later=x key=" KEY "  federation=" ID " ", FC_OK},
        {"", FC_E_UNKNOWN},
        {"v=spf1 -all", FC_E_UNKNOWN},
        {"v=fedcat12 federation=" ID " key=" KEY " endpoint=tcp://a.test:1", FC_E_UNKNOWN},
        {START, FC_E_FORMAT},
        {START "0 endpoint=tcp://a.test:1", FC_E_FORMAT},
        {START " endpoint=tcp://*:1", FC_E_FORMAT},
        {START " endpoint=ipc://socket", FC_E_FORMAT},
        {START " endpoint=tcp://a.test:1 endpoint=tcp://b.test:1", FC_E_FORMAT},
        {START " endpoint=tcp://a.test:1 url=https://a.test/$(x)", FC_E_FORMAT},
    };
    struct fc_seed_record record;
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_int_equal(fc_seed_record_parse(cases[i].text, &record), cases[i].err);
}

static void a_listing_counts_what_it_skips(void **state)
{
    struct fc_dns_answer answer = {.result = FC_DNS_FOUND};
    struct fc_seed_listing listing;
    struct fc_hash other = {{1}};
    char text[256];
    (void)state;
    for (int port = 1; port <= FC_BOOTFILE_NODES_MAX + 2; port++) {
        snprintf(text, sizeof text, START " endpoint=tcp://a.test:%d", port);
        fc_buf_append(&answer.texts, text, strlen(text) + 1);
    }
    fc_seed_listing_read(&answer, nullptr, &listing);
    assert_string_equal(listing.summary, "lists 64 peers; skipped records: 2 over the limit");
    fc_bootfile_finish(&listing.peers);
    fc_seed_listing_read(&answer, &other, &listing);
    assert_int_equal(listing.peers.node_count, 0);
    assert_int_equal(listing.foreign, FC_BOOTFILE_NODES_MAX + 2);
    fc_buf_finish(&answer.texts);
}

static void the_configuration_lists_peers_and_seeds(void **state)
{
    static const char good[] = "bootstrap:\n  peers:\n    - tcp://a.test:1#" KEY "\n"
                               "    - tcp://b.test:1#" KEY "@" ID "\n  seeds: [a.test, A.test.]\n";
    static const char *const bad[][2] = {
        {"bootstrap:\n  peers: ['tcp://a.test:1']", "line 2: bootstrap.peers: "},
        {"bootstrap:\n  peers: ['tcp://0.0.0.0:1#" KEY "']", "line 2: bootstrap.peers: "},
        {"bootstrap:\n  seeds: ['a.test:53']", "dns://SERVER-IP:PORT/NAME"},
        {"bootstrap: [a.test]", "such as seeds: "},
        {"seeds: [a.test]", "belongs under bootstrap"},
    };
    struct fc_config *config = nullptr;
    struct fc_bootfile lists;
    struct fc_error fault;
    (void)state;
    assert_int_equal(fc_config_parse(fc_span_str(good), &config, &fault), FC_OK);
    assert_int_equal(fc_bootfile_from_config(config, &lists), FC_OK);
    assert_int_equal(lists.node_count, 2);
    assert_int_equal(lists.seed_count, 1);
    fc_bootfile_finish(&lists);
    fc_config_free(config);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(fc_config_parse(fc_span_str(bad[i][0]), &config, &fault), FC_E_FORMAT);
        assert_non_null(strstr(fault.text, bad[i][1]));
    }
    assert_int_equal(fc_bootfile_parse(fc_span_str("{\"fedcat\": 1, \"federation\": \"" ID
                                                   "\", \"seeds\": \"a.test\"}"),
                                       &lists, &fault),
                     FC_E_FORMAT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_are_normalised),
        cmocka_unit_test(records_are_checked),
        cmocka_unit_test(a_listing_counts_what_it_skips),
        cmocka_unit_test(the_configuration_lists_peers_and_seeds),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
