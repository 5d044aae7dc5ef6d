/* The routes of others' protocols, asked as their clients do and as people try them out. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/support/running.h"

#define ZEROS "0000000000000000000000000000000000000000000000000000000000000000"
#define TOKEN "Authorization: Bearer $\r\n"

static void assets_are_read(void **state)
{
    static const struct running_case cases[] = {
        {"GET /xfsc/assets", nullptr, nullptr, 200, "\"totalCount\":1"},
        {"GET /xfsc/assets?limit=0", nullptr, nullptr, 400, "limit an integer from 1"},
        {"GET /xfsc/assets?limit=x", nullptr, nullptr, 400, "limit"},
        {"GET /xfsc/assets?offset=-1", nullptr, nullptr, 400, "offset"},
        {"GET /xfsc/assets?statuses=revoked", nullptr, nullptr, 200, "\"totalCount\":0"},
        {"GET /xfsc/assets?statuses=GONE", nullptr, nullptr, 400, ""},
        {"GET /xfsc/assets?ids=https://x.example/1&withContent=true", nullptr, nullptr, 200,
         "\"content\":"},
        {"GET /xfsc/assets?ids=https://x.example/2", nullptr, nullptr, 200, "\"totalCount\":0"},
        {"GET /xfsc/assets?hashes=12", nullptr, nullptr, 400, ""},
        {"GET /xfsc/assets?withContent=maybe", nullptr, nullptr, 400, "withContent"},
        {"GET /xfsc/assets?uploadTimerange=yesterday", nullptr, nullptr, 400, "uploadTimerange"},
        {"GET /xfsc/assets/https://x.example/1", nullptr, nullptr, 200,
         "\"rawContent\":\"{\\\"id\\\""},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1", nullptr, nullptr, 200, ""},
        {"GET /xfsc/assets/https://x.example/2", nullptr, nullptr, 404, ""},
        {"GET /xfsc/assets/" ZEROS, nullptr, nullptr, 404, ""},
        {"GET /xfsc/participants", nullptr, nullptr, 200, "Nimbus Cloud"},
        {"GET /xfsc/participants?limit=x", nullptr, nullptr, 400, ""},
        {"GET /xfsc/participants/https://nimbus.example", nullptr, nullptr, 200, "Nimbus Cloud"},
        {"GET /xfsc/participants/https://other.example", nullptr, nullptr, 404, ""},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1/versions", nullptr, nullptr, 200,
         "\"total\":1"},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1/versions?size=101", nullptr, nullptr, 400,
         "size"},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F2/versions", nullptr, nullptr, 404, ""},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1/provenance", nullptr, nullptr, 200,
         "CREATION"},
        {"GET /xfsc/assets/https://x.example/1?version=1", nullptr, nullptr, 200, "\"rawContent\""},
        {"GET /xfsc/assets/https://x.example/1?version=2", nullptr, nullptr, 404,
         "current one is 1"},
        {"GET /xfsc/assets/https://x.example/1?version=x", nullptr, nullptr, 400, "version"},
        {"GET /xfsc/participants/https%3A%2F%2Fnimbus.example/users", nullptr, nullptr, 200,
         "\"totalCount\":0"},
        {"GET /xfsc/users", nullptr, nullptr, 200, "\"totalCount\":0"},
        {"GET /xfsc/session", nullptr, nullptr, 401, ""},
        {"GET /xfsc/session", TOKEN, nullptr, 200, "\"userId\""},
        {"GET /xfsc/actuator/health", nullptr, nullptr, 200, "UP"},
        {"GET /xfsc/query/info", nullptr, nullptr, 200, ""},
        {"POST /xfsc/query", nullptr, "{\"statement\":\"MATCH (n) RETURN n\"}", 415,
         "see /query/info"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void assets_are_written(void **state)
{
    static const char offer[] = "{\"id\":\"https://x.example/new\",\"type\":\"x\"}";
    static const char unissued[] =
        "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\"],\"id\":\"urn:x:1\","
        "\"type\":[\"VerifiableCredential\"],\"credentialSubject\":{\"id\":\"urn:x:2\"}}";
    static const struct running_case cases[] = {
        {"POST /xfsc/assets", nullptr, offer, 401, ""},
        {"POST /xfsc/assets", TOKEN, "no document", 400, ""},
        {"POST /xfsc/assets", TOKEN, "[{\"id\":\"u:1\"},{\"id\":\"u:2\"}]", 400,
         "contains 2 documents"},
        {"POST /xfsc/assets", TOKEN, offer, 201, "https://x.example/new"},
        {"POST /xfsc/assets", TOKEN, offer, 409, ""},
        {"POST /xfsc/assets", TOKEN, unissued, 422, "has no issuer"},
        {"PUT /xfsc/participants/https://nimbus.example", TOKEN, offer, 400,
         "not a participant credential"},
        {"PUT /xfsc/participants/https://other.example", TOKEN, offer, 404, ""},
        {"DELETE /xfsc/participants/https://nimbus.example", TOKEN, nullptr, 404,
         "description of itself"},
        {"POST /xfsc/verification", nullptr, offer, 400, "neither a verifiable credential"},
        {"POST /xfsc/verification", nullptr, unissued, 422, "no signature of its own"},
        {"PUT /xfsc/assets/urn:x:1/versions", TOKEN, offer, 405, "allows only GET"},
        {"GET /xfsc/assets/" ZEROS "/revoke", nullptr, nullptr, 405, "allows only POST"},
        {"DELETE /xfsc/participants/urn:x:1/users", TOKEN, nullptr, 405, "allows only GET"},
        {"POST /xfsc/verification", nullptr, "no document", 400, ""},
        {"PUT /xfsc/assets/https://x.example/other", TOKEN, offer, 400, ""},
        {"POST /xfsc/assets/" ZEROS "/revoke", TOKEN, nullptr, 404, ""},
        {"DELETE /xfsc/assets/" ZEROS, TOKEN, nullptr, 404, ""},
        {"DELETE /xfsc/assets/by-id/https://x.example/2", TOKEN, nullptr, 204, ""},
        {"DELETE /xfsc/assets/by-id/https://x.example/new", nullptr, nullptr, 401, ""},
        {"DELETE /xfsc/assets/by-id/https://x.example/new", TOKEN, nullptr, 204, ""},
        {"GET /xfsc/assets/https://x.example/new", nullptr, nullptr, 404, ""},
    };
    RUNNING_HOLDS(*state, cases);
}

/* Its clients read errors as application/json with a message, or not at all. */
static void refusals_are_of_the_protocols_form(void **state)
{
    static const struct running_case cases[] = {
        {"GET /xfsc/none", nullptr, nullptr, 404, "Content-Type: application/json\r\n"},
        {"GET /xfsc/none", nullptr, nullptr, 404, "\"message\":\"No such path"},
        {"DELETE /xfsc/assets", TOKEN, nullptr, 405, "\"message\":\"This path allows only GET"},
        {"GET /xfsc/none", "Accept: application/problem+json\r\n", nullptr, 404,
         "Content-Type: application/problem+json\r\n"},
        {"GET /v1/none", nullptr, nullptr, 404, "Content-Type: application/problem+json\r\n"},
        {"GET /xfsc%2Fnone", nullptr, nullptr, 404, "Content-Type: application/problem+json\r\n"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void events_come_and_are_listed(void **state)
{
    static const struct running_case cases[] = {
        {"GET /credentials-events", nullptr, nullptr, 200, "\"specversion\":\"1.0\""},
        {"GET /v2/credentials-events", nullptr, nullptr, 200, "\"specversion\":\"1.0\""},
        {"GET /credentials-events?size=0", nullptr, nullptr, 400, "size"},
        {"GET /credentials-events?lastReceivedID=none", nullptr, nullptr, 400,
         "is not the id of an event"},
        {"GET /credentials-events/none", nullptr, nullptr, 404, ""},
        {"POST /credentials-events", nullptr, "{}", 401, ""},
        {"POST /credentials-events", TOKEN, "{", 400, ""},
        {"POST /credentials-events", TOKEN, "{}", 400, "specversion"},
        {"POST /credentials-events", TOKEN,
         "{\"specversion\":\"1.0\",\"type\":\"eu.gaia-x.credential\",\"source\":\"/"
         "x\",\"time\":\"2026-01-01T00:00:00Z\",\"datacontenttype\":\"application/"
         "json\",\"data\":{\"credentialId\":\"https://x.example/event\",\"id\":\"https://x.example/"
         "event\",\"price\":19.99}}",
         201, ""},
        {"GET /v1/entries?key=https://x.example/event", nullptr, nullptr, 200, "\"price\":19.99"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void the_catalogue_is_given_as_dcat(void **state)
{
    static const struct running_case cases[] = {
        {"GET /dcat/catalog.ttl", nullptr, nullptr, 200, "Content-Type: text/turtle"},
        {"GET /dcat/catalog.jsonld", nullptr, nullptr, 200, "\"@context\""},
        {"GET /dcat/catalog", "Accept: application/ld+json\r\n", nullptr, 303,
         "/dcat/catalog.jsonld\r\n"},
        {"GET /dcat/catalog", "Accept: text/turtle\r\n", nullptr, 303, "/dcat/catalog.ttl\r\n"},
        {"GET /dcat/catalog", "Accept: application/ld+json;q=0.5, text/turtle\r\n", nullptr, 303,
         "/dcat/catalog.ttl\r\n"},
        {"GET /dcat/catalog", "Accept: text/turtle;q=0.5, application/ld+json\r\n", nullptr, 303,
         "/dcat/catalog.jsonld\r\n"},
        {"GET /dcat/catalog", "Accept: application/json, text/turtle\r\n", nullptr, 303,
         "/dcat/catalog.jsonld\r\n"},
        {"GET /dcat/catalog", "Accept: */*\r\n", nullptr, 303, "/dcat/catalog.ttl\r\n"},
        {"GET /dcat", nullptr, nullptr, 303, "Location: "},
        {"GET /dcat/catalog.ttl?page=x", nullptr, nullptr, 400, "from the URL of the next page"},
        {"GET /dcat/catalog.ttl?limit=x", nullptr, nullptr, 400, "limit"},
        {"GET /dcat/catalog.ttl?limit=1", nullptr, nullptr, 200, "hydra:next"},
    };
    RUNNING_HOLDS(*state, cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(assets_are_read),
        cmocka_unit_test(assets_are_written),
        cmocka_unit_test(refusals_are_of_the_protocols_form),
        cmocka_unit_test(events_come_and_are_listed),
        cmocka_unit_test(the_catalogue_is_given_as_dcat),

    };
    return cmocka_run_group_tests(tests, running_setup, running_teardown);
}
