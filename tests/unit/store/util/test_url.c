#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "store/util/url.h"

static void addresses_lie_in_domains(void **state)
{
    static const struct {
        const char *home, *iri;
        bool has;
    } rows[] = {
        {"https://city.example/", "https://city.example/data/1", true},
        {"https://city.example", "http://DATA.City.example:8080", true},
        {"did:web:city.example", "https://data.city.example/1", true},
        {"did:web:city.example%3A8443:unit", "did:web:city.example:other", true},
        {"https://user@city.example:8443/home", "https://city.example?x", true},
        {"https://city.example/", "https://notcity.example/", false},
        {"https://city.example/", "https://example/", false},
        {"https://city.example/", "https://city.example@rival.example/", false},
        {"https://city.example/", "https://rival.example/?https://city.example/", false},
        {"https://city.example/", "https://rival.example#@city.example", false},
        {"https://city.example/", "urn:city.example", false},
        {"https://city.example/", "", false},
        {"", "https://city.example/", false},
        {"City", "City", false},
        {"https://kiel.example/", "https://KIEL.example/", true},
        {"https://kiel.example/", "https://\u212Aiel.example/", false}, /* the Kelvin sign */
        {"https://", "https://", false},
        {"https://[2001:db8::1]/", "https://[2001:db8::1]:8443/1", true},
        {"https://[2001:db8::1]/", "https://[2001:db8::2]/", false},
        {"https://city.example/", "https://anna@home@city.example/", true},
        {"https://city.example/", "https://anna@city.example:x@rival.example/", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (fc_url_domain_contains(fc_span_str(rows[i].home), fc_span_str(rows[i].iri)) !=
            rows[i].has)
            fail_msg("%s, %s", rows[i].home, rows[i].iri);
}

static void expect_parts(struct fc_url url, const char *expected)
{
    const struct fc_span parts[] = {url.scheme, url.user,  url.host,    url.port,
                                    url.path,   url.query, url.fragment};
    char text[200] = "";
    for (size_t i = 0, len = 0; i < sizeof parts / sizeof parts[0]; i++)
        len += (size_t)snprintf(text + len, sizeof text - len, "%.*s|", (int)parts[i].len,
                                parts[i].data ? (const char *)parts[i].data : "");
    assert_string_equal(text, expected);
}

static void urls_are_split(void **state)
{
    static const char *const rows[][2] = {
        {"https://a:b@c@[2001:db8::1]:8443/x/y?p=/1#f?",
         "https:|a:b@c|[2001:db8::1]|8443|/x/y|?p=/1|#f?|"},
        {"https://[2001:db8::1]/", "https:||[2001:db8::1]||/|||"},
        {"http://städte.example?a@b", "http:||städte.example|||?a@b||"},
        {"urn:isbn:1", "urn:||||isbn:1|||"},
        {"//host/a b", "||host||/a b|||"},
        {"x/y:z", "||||x/y:z|||"},
        {"", "|||||||"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        expect_parts(fc_url_split(fc_span_str(rows[i][0])), rows[i][1]);
    expect_parts(fc_url_split_typed("anna:pw@host:80/?to=http://x"),
                 "|anna:pw|host|80|/|?to=http://x||");
    expect_parts(fc_url_split_typed("https://host"), "https:||host|||||");
}

static void queries_are_read_and_changed(void **state)
{
    static const char url[] = "https://a.example/?&page=2&q=a+b%21&bare&bad=%z#page=3";
    char out[FC_URL_BYTES];
    (void)state;
    assert_true(fc_url_query_get(url, "q", out));
    assert_string_equal(out, "a b!");
    assert_true(fc_url_query_get(url, "bare", out));
    assert_string_equal(out, "");
    assert_true(fc_url_query_get(url, "bad", out));
    assert_string_equal(out, "%z");
    assert_false(fc_url_query_get(url, "pag", out));
    fc_url_query_without(url, (const char *const[]){"page", "bad", nullptr}, out);
    assert_true(fc_url_query_add(out, "n", "1&2"));
    assert_string_equal(out, "https://a.example/?q=a+b%21&bare&n=1%262");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(addresses_lie_in_domains),
                                       cmocka_unit_test(urls_are_split),
                                       cmocka_unit_test(queries_are_read_and_changed)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
