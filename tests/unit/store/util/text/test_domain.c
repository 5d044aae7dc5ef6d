#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/text/domain.h"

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
        {"https://", "https://", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (fc_domain_has(fc_span_str(rows[i].home), fc_span_str(rows[i].iri)) != rows[i].has)
            fail_msg("%s, %s", rows[i].home, rows[i].iri);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(addresses_lie_in_domains)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
