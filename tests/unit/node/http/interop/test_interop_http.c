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
        {"GET /xfsc/assets", NULL, NULL, 200, "\"totalCount\":1"},
        {"GET /xfsc/assets?limit=0", NULL, NULL, 400, "limit an integer from 1"},
        {"GET /xfsc/assets?limit=x", NULL, NULL, 400, "limit"},
        {"GET /xfsc/assets?offset=-1", NULL, NULL, 400, "offset"},
        {"GET /xfsc/assets?statuses=revoked", NULL, NULL, 200, "\"totalCount\":0"},
        {"GET /xfsc/assets?statuses=GONE", NULL, NULL, 400, ""},
        {"GET /xfsc/assets?ids=https://x.example/1&withContent=true", NULL, NULL, 200,
         "\"content\":"},
        {"GET /xfsc/assets?ids=https://x.example/2", NULL, NULL, 200, "\"totalCount\":0"},
        {"GET /xfsc/assets?hashes=12", NULL, NULL, 400, ""},
        {"GET /xfsc/assets?withContent=maybe", NULL, NULL, 400, "withContent"},
        {"GET /xfsc/assets?uploadTimerange=yesterday", NULL, NULL, 400, "uploadTimerange"},
        {"GET /xfsc/assets/https://x.example/1", NULL, NULL, 200, "\"rawContent\":\"{\\\"id\\\""},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1", NULL, NULL, 200, ""},
        {"GET /xfsc/assets/https://x.example/2", NULL, NULL, 404, ""},
        {"GET /xfsc/assets/" ZEROS, NULL, NULL, 404, ""},
        {"GET /xfsc/participants", NULL, NULL, 200, "Nimbus Cloud"},
        {"GET /xfsc/participants?limit=x", NULL, NULL, 400, ""},
        {"GET /xfsc/participants/https://nimbus.example", NULL, NULL, 200, "Nimbus Cloud"},
        {"GET /xfsc/participants/https://other.example", NULL, NULL, 404, ""},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1/versions", NULL, NULL, 200, "\"total\":1"},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1/versions?size=101", NULL, NULL, 400, "size"},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F2/versions", NULL, NULL, 404, ""},
        {"GET /xfsc/assets/https%3A%2F%2Fx.example%2F1/provenance", NULL, NULL, 200, "CREATION"},
        {"GET /xfsc/assets/https://x.example/1?version=1", NULL, NULL, 200, "\"rawContent\""},
        {"GET /xfsc/assets/https://x.example/1?version=2", NULL, NULL, 404, "current one is 1"},
        {"GET /xfsc/assets/https://x.example/1?version=x", NULL, NULL, 400, "version"},
        {"GET /xfsc/participants/https%3A%2F%2Fnimbus.example/users", NULL, NULL, 200,
         "\"totalCount\":0"},
        {"GET /xfsc/users", NULL, NULL, 200, "\"totalCount\":0"},
        {"GET /xfsc/session", NULL, NULL, 401, ""},
        {"GET /xfsc/session", TOKEN, NULL, 200, "\"userId\""},
        {"GET /xfsc/actuator/health", NULL, NULL, 200, "UP"},
        {"GET /xfsc/query/info", NULL, NULL, 200, ""},
        {"POST /xfsc/query", NULL, "{\"statement\":\"MATCH (n) RETURN n\"}", 415,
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
        {"POST /xfsc/assets", NULL, offer, 401, ""},
        {"POST /xfsc/assets", TOKEN, "no document", 400, ""},
        {"POST /xfsc/assets", TOKEN, "[{\"id\":\"u:1\"},{\"id\":\"u:2\"}]", 400,
         "contains 2 documents"},
        {"POST /xfsc/assets", TOKEN, offer, 201, "https://x.example/new"},
        {"POST /xfsc/assets", TOKEN, offer, 409, ""},
        {"POST /xfsc/assets", TOKEN, unissued, 422, "has no issuer"},
        {"PUT /xfsc/participants/https://nimbus.example", TOKEN, offer, 400,
         "not a participant credential"},
        {"PUT /xfsc/participants/https://other.example", TOKEN, offer, 404, ""},
        {"DELETE /xfsc/participants/https://nimbus.example", TOKEN, NULL, 404,
         "description of itself"},
        {"POST /xfsc/verification", NULL, offer, 400, "neither a verifiable credential"},
        {"POST /xfsc/verification", NULL, unissued, 422, "no signature of its own"},
        {"PUT /xfsc/assets/urn:x:1/versions", TOKEN, offer, 405, "allows only GET"},
        {"GET /xfsc/assets/" ZEROS "/revoke", NULL, NULL, 405, "allows only POST"},
        {"DELETE /xfsc/participants/urn:x:1/users", TOKEN, NULL, 405, "allows only GET"},
        {"POST /xfsc/verification", NULL, "no document", 400, ""},
        {"PUT /xfsc/assets/https://x.example/other", TOKEN, offer, 400, ""},
        {"POST /xfsc/assets/" ZEROS "/revoke", TOKEN, NULL, 404, ""},
        {"DELETE /xfsc/assets/" ZEROS, TOKEN, NULL, 404, ""},
        {"DELETE /xfsc/assets/by-id/https://x.example/2", TOKEN, NULL, 204, ""},
        {"DELETE /xfsc/assets/by-id/https://x.example/new", NULL, NULL, 401, ""},
        {"DELETE /xfsc/assets/by-id/https://x.example/new", TOKEN, NULL, 204, ""},
        {"GET /xfsc/assets/https://x.example/new", NULL, NULL, 404, ""},
    };
    RUNNING_HOLDS(*state, cases);
}

/* Its clients read errors as application/json with a message, or not at all. */
static void refusals_are_of_the_protocols_form(void **state)
{
    static const struct running_case cases[] = {
        {"GET /xfsc/none", NULL, NULL, 404, "Content-Type: application/json\r\n"},
        {"GET /xfsc/none", NULL, NULL, 404, "\"message\":\"No such path"},
        {"DELETE /xfsc/assets", TOKEN, NULL, 405, "\"message\":\"This path allows only GET"},
        {"GET /xfsc/none", "Accept: application/problem+json\r\n", NULL, 404,
         "Content-Type: application/problem+json\r\n"},
        {"GET /v1/none", NULL, NULL, 404, "Content-Type: application/problem+json\r\n"},
        {"GET /xfsc%2Fnone", NULL, NULL, 404, "Content-Type: application/problem+json\r\n"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void events_come_and_are_listed(void **state)
{
    static const struct running_case cases[] = {
        {"GET /credentials-events", NULL, NULL, 200, "\"specversion\":\"1.0\""},
        {"GET /v2/credentials-events", NULL, NULL, 200, "\"specversion\":\"1.0\""},
        {"GET /credentials-events?size=0", NULL, NULL, 400, "size"},
        {"GET /credentials-events?lastReceivedID=none", NULL, NULL, 400,
         "is not the id of an event"},
        {"GET /credentials-events/none", NULL, NULL, 404, ""},
        {"POST /credentials-events", NULL, "{}", 401, ""},
        {"POST /credentials-events", TOKEN, "{", 400, ""},
        {"POST /credentials-events", TOKEN, "{}", 400, "specversion"},
        {"POST /credentials-events", TOKEN,
         "{\"specversion\":\"1.0\",\"type\":\"eu.gaia-x.credential\",\"source\":\"/"
         "x\",\"time\":\"2026-01-01T00:00:00Z\",\"datacontenttype\":\"application/"
         "json\",\"data\":{\"credentialId\":\"https://x.example/event\",\"id\":\"https://x.example/"
         "event\",\"price\":19.99}}",
         201, ""},
        {"GET /v1/entries?key=https://x.example/event", NULL, NULL, 200, "\"price\":19.99"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void the_catalogue_is_given_as_dcat(void **state)
{
    static const struct running_case cases[] = {
        {"GET /dcat/catalog.ttl", NULL, NULL, 200, "Content-Type: text/turtle"},
        {"GET /dcat/catalog.jsonld", NULL, NULL, 200, "\"@context\""},
        {"GET /dcat/catalog", "Accept: application/ld+json\r\n", NULL, 303,
         "/dcat/catalog.jsonld\r\n"},
        {"GET /dcat/catalog", "Accept: text/turtle\r\n", NULL, 303, "/dcat/catalog.ttl\r\n"},
        {"GET /dcat/catalog", "Accept: application/ld+json;q=0.5, text/turtle\r\n", NULL, 303,
         "/dcat/catalog.ttl\r\n"},
        {"GET /dcat/catalog", "Accept: text/turtle;q=0.5, application/ld+json\r\n", NULL, 303,
         "/dcat/catalog.jsonld\r\n"},
        {"GET /dcat/catalog", "Accept: application/json, text/turtle\r\n", NULL, 303,
         "/dcat/catalog.jsonld\r\n"},
        {"GET /dcat/catalog", "Accept: */*\r\n", NULL, 303, "/dcat/catalog.ttl\r\n"},
        {"GET /dcat", NULL, NULL, 303, "Location: "},
        {"GET /dcat/catalog.ttl?page=x", NULL, NULL, 400, "from the URL of the next page"},
        {"GET /dcat/catalog.ttl?limit=x", NULL, NULL, 400, "limit"},
        {"GET /dcat/catalog.ttl?limit=1", NULL, NULL, 200, "hydra:next"},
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
