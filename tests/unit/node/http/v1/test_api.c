/* Each route of /v1 asked rightly, and as people and programs ask it wrongly. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "tests/support/running.h"

#define ZEROS "0000000000000000000000000000000000000000000000000000000000000000"
#define TOKEN "Authorization: Bearer $\r\n"

static void the_node_says_how_it_is(void **state)
{
    static const struct running_case cases[] = {
        {"GET /healthz", nullptr, nullptr, 200, ""},
        {"GET /readyz", nullptr, nullptr, 200, ""},
        {"GET /metrics", nullptr, nullptr, 200, "\nfedcat_participants 1\n"},
        {"GET /v1", nullptr, nullptr, 200, "\"search\":\"/v1/search\""},
        {"GET /v1/status", nullptr, nullptr, 200, "\"sync\":\"no peers\""},
        {"GET /v1/peers", nullptr, nullptr, 200, "{\"peers\":[]}"},
        {"GET /v1/nodes", nullptr, nullptr, 200, "\"nodes\":["},
        {"GET /v1/sources", nullptr, nullptr, 200, "{\"sources\":[]}"},
        {"GET /v1/sources/none", nullptr, nullptr, 404, "see /v1/sources"},
        {"GET /sources", "Accept-Language: de\r\n", nullptr, 200, "<h1>Quellen</h1>"},
        {"GET /sources/none", nullptr, nullptr, 404, "<!doctype html>"},
        {"GET /v1/openapi.json", nullptr, nullptr, 200, "\"openapi\": \"3.1.0\""},
        {"GET /v1/charter", nullptr, nullptr, 200, "Test"},
        {"GET /v1/none", nullptr, nullptr, 404, "/v1/openapi.json"},
        {"GET /v1/none", "Accept: text/html\r\n", nullptr, 404, "<!doctype html>"},
        {"POST /v1/status", nullptr, "{}", 405, "Allow: GET"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void entries_are_read(void **state)
{
    static const struct running_case cases[] = {
        {"GET /v1/entries?key=https://x.example/1", nullptr, nullptr, 200,
         "\r\n\r\n{\"id\":\"https://x.example/1\",\"type\":\"x\"}"},
        {"GET /v1/entries?key=https%3A%2F%2Fx.example%2F1", nullptr, nullptr, 200,
         "\"type\":\"x\""},
        {"GET /v1/entries?key=https://x.example/2", nullptr, nullptr, 404, ""},
        {"GET /v1/entries", nullptr, nullptr, 400, "\\\"key\\\" must be an entry's IRI"},
        {"GET /v1/participants/@/entries", nullptr, nullptr, 200, "https://x.example/1"},
        {"GET /v1/participants/@/entries?limit=0", nullptr, nullptr, 400, "limit"},
        {"GET /v1/participants/@/entries?after=x", nullptr, nullptr, 400, "after"},
        {"GET /v1/participants/@/entries/#", nullptr, nullptr, 200, "\"type\":\"x\""},
        {"HEAD /v1/participants/@/entries/#", nullptr, nullptr, 200, "Content-Length: 39\r\n"},
        {"GET /v1/participants/@/entries/#/meta", nullptr, nullptr, 200, "\"status\":\"active\""},
        {"GET /v1/participants/@/entries/#/proof", nullptr, nullptr, 200, ""},
        {"GET /v1/participants/@/entries/" ZEROS, nullptr, nullptr, 404, ""},
        {"GET /v1/participants/@/entries/" ZEROS "/meta", nullptr, nullptr, 404, ""},
        {"GET /v1/participants/@/entries/12", nullptr, nullptr, 400, "64"},
        {"GET /v1/participants/" ZEROS "/entries/#", nullptr, nullptr, 404, ""},
        {"GET /v1/participants/" ZEROS "/entries", nullptr, nullptr, 404, ""},
        {"GET /v1/participants/@/proof?key=https://x.example/2", nullptr, nullptr, 200, ""},
        {"GET /v1/participants/@/proof", nullptr, nullptr, 400, "key"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void participants_and_records_are_read(void **state)
{
    static const struct running_case cases[] = {
        {"GET /v1/participants", nullptr, nullptr, 200, "\"name\":\"Nimbus Cloud\""},
        {"GET /v1/participants/@", nullptr, nullptr, 200, "\"name\":\"Nimbus Cloud\""},
        {"GET /v1/participants/" ZEROS, nullptr, nullptr, 404, ""},
        {"GET /v1/participants/Nimbus", nullptr, nullptr, 400, "listed by /v1/participants"},
        {"GET /v1/participants/@/history", nullptr, nullptr, 200, "\"version\":\"1.1\""},
        {"GET /v1/participants/@/history?below=1.1", nullptr, nullptr, 200, "[]"},
        {"GET /v1/participants/@/history?below=x", nullptr, nullptr, 400, "below"},
        {"GET /v1/participants/" ZEROS "/history", nullptr, nullptr, 404, ""},
        {"GET /v1/records/" ZEROS, nullptr, nullptr, 404, ""},
        {"GET /v1/changes", nullptr, nullptr, 200, "\"type\":\"certificate\""},
        {"GET /v1/changes?after=x", nullptr, nullptr, 400, "after"},
        {"GET /v1/changes?limit=1", nullptr, nullptr, 200, "\"type\":\"charter\""},
        {"GET /v1/changes?signed=1", nullptr, nullptr, 200, "\"as_signed\":{\"record\":\""},
        {"GET /v1/changes?signed=2", nullptr, nullptr, 400, "signed"},
        {"GET /v1/search?open=1&restricted=0&conforms=1", nullptr, nullptr, 200, ""},
    };
    RUNNING_HOLDS(*state, cases);
}

static void searches_are_answered(void **state)
{
    static const struct running_case cases[] = {
        {"GET /v1/search", nullptr, nullptr, 200, "\"total\":1"},
        {"GET /v1/search?q=example", nullptr, nullptr, 200, "\"total\":1"},
        {"GET /v1/search?q=nothing", nullptr, nullptr, 200, "\"total\":0"},
        {"GET /v1/search?facets=state", nullptr, nullptr, 200, "\"value\":\"active\""},
        {"GET /v1/search?facets=colour", nullptr, nullptr, 400, "facets"},
        {"GET /v1/search?limit=many", nullptr, nullptr, 400,
         "\\\"limit\\\" must be an integer from 0 to 200"},
        {"GET /v1/search?limit=201", nullptr, nullptr, 400, "limit"},
        {"GET /v1/search?sort=size", nullptr, nullptr, 400, "sort"},
        {"GET /v1/search?next=x", nullptr, nullptr, 400, ""},
        {"GET /v1/search?country=Frankreich", nullptr, nullptr, 200, "\"total\":"},
        {"GET /v1/search?country=Frankrich", nullptr, nullptr, 400, "not \\\"Frankrich\\\""},
        {"GET /v1/search.atom?country=Frankrich", nullptr, nullptr, 400, "not \\\"Frankrich\\\""},
        {"GET /v1/search?participant=nimbus", nullptr, nullptr, 200, "\"page\":\"/entry/"},
        {"GET /v1/search?participant=alpha", nullptr, nullptr, 200, "\"total\":0"},
        {"GET /v1/search?type=x", nullptr, nullptr, 400,
         "\"type\\\". Supported parameters: kind, "},
        /* told as far as there is room, and no half of a character */
        {"GET /v1/search?x\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9"
         "\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9\u00e9=1",
         nullptr, nullptr, 400, "\u00e9\u00e9\\\". Supported"},
        {"POST /v1/search", "Content-Type: application/json\r\n", "{\"q\":\"example\"}", 200,
         "\"total\":1"},
        {"POST /v1/search", "Content-Type: application/json\r\n", "{\"q\":", 400, ""},
        {"POST /v1/search", "Content-Type: application/json\r\n", "{\"query\":\"x\"}", 400,
         "\"query\\\". Supported members: q, clauses, "},
    };
    RUNNING_HOLDS(*state, cases);
}

/* A presentation need not be called anything: it goes by the credential in it. */
static void presentations_and_envelopes_are_taken(void **state)
{
#define V2 "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\"],"
#define ENVELOPED                                                                                  \
    V2 "\"type\":\"EnvelopedVerifiableCredential\",\"id\":\"data:application/"                     \
       "vc+jwt,eyJhbGciOiJFUzI1NiIsInR5cCI6InZjK2p3dCJ9."                                          \
       "eyJAY29udGV4dCI6WyJodHRwczovL3d3dy53My5vcmcvbnMvY3JlZGVudGlhbHMvdjIiXSwiaWQiOiJodHRwczovL" \
       "3guZXhhbXBsZS9lIiwidHlwZSI6IlZlcmlmaWFibGVDcmVkZW50aWFsIiwiY3JlZGVudGlhbFN1YmplY3QiOnsiaW" \
       "QiOiJodHRwczovL3guZXhhbXBsZS9zIn19.AAAA\"}"
    static const char alone[] = ENVELOPED;
    static const char presentation[] =
        V2 "\"type\":\"VerifiablePresentation\",\"verifiableCredential\":[" V2
           "\"type\":\"VerifiableCredential\",\"id\":\"https://x.example/p\",\"credentialSubject\":"
           "{\"id\":\"https://x.example/s\"}}]}";
    static const char both[] =
        V2 "\"type\":\"VerifiablePresentation\",\"verifiableCredential\":[" ENVELOPED "]}";
    static const struct running_case cases[] = {
        {"POST /v1/participants/@/entries", TOKEN "Content-Type: application/vp\r\n", presentation,
         200, "\"changed\":true"},
        {"GET /v1/entries?key=https://x.example/p", nullptr, nullptr, 200,
         "Content-Type: application/vp\r\n"},
        {"POST /v1/participants/@/entries", TOKEN "Content-Type: application/vc\r\n", alone, 200,
         "\"changed\":true"},
        {"GET /v1/entries?key=https://x.example/e", nullptr, nullptr, 200,
         "Content-Type: application/vc\r\n"},
        {"POST /v1/participants/@/entries", TOKEN "Content-Type: application/vp\r\n", both, 200,
         "\"changed\":true"},
        {"GET /v1/entries?key=https://x.example/e", nullptr, nullptr, 200,
         "Content-Type: application/vp\r\n"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void writing_takes_a_token_and_a_document(void **state)
{
    static const char offer[] = "{\"id\":\"https://x.example/new\",\"type\":\"x\"}";
    static const struct running_case cases[] = {
        {"POST /v1/participants/@/entries", nullptr, offer, 401, "WWW-Authenticate: Bearer"},
        {"POST /v1/participants/@/entries", "Authorization: Bearer fedcat_0\r\n", offer, 401, ""},
        {"POST /v1/participants/@/entries", "Authorization: Basic $\r\n", offer, 401, ""},
        {"POST /v1/participants/" ZEROS "/entries", TOKEN, offer, 404, ""},
        {"POST /v1/participants/@/entries", TOKEN, "{\"id\":", 400, "line 1, column"},
        {"POST /v1/participants/@/entries", TOKEN, "{\"type\":\"x\"}", 400, "SUBJECT"},
        {"POST /v1/participants/@/entries", TOKEN "Content-Type: text/html\r\n", offer, 415,
         "The body is JSON"},
        {"POST /v1/participants/@/entries",
         TOKEN "Content-Type: multipart/form-data; boundary=x\r\n", "--x", 415,
         "--data-binary @FILE"},
        {"POST /v1/participants/@/entries", TOKEN "If-Match: \"x\"\r\n", offer, 412, "CONDITION"},
        {"POST /v1/participants/@/entries", TOKEN "If-None-Match: *\r\n", offer, 200,
         "\"changed\":true"},
        {"POST /v1/participants/@/entries", TOKEN "If-None-Match: *\r\n", offer, 200,
         "\"changed\":false"},
        {"POST /v1/participants/@/entries", TOKEN, offer, 200, "\"changed\":false"},
        {"POST /v1/participants/@/entries", TOKEN "Content-Type: text/plain;charset=UTF-8\r\n",
         offer, 200, "\"changed\":false"},
        {"PUT /v1/participants/@/entries/#/status", TOKEN, "{\"status\":\"gone\"}", 400,
         "\\\"deprecated\\\""},
        {"PUT /v1/participants/@/entries/#/status", TOKEN, "deprecated", 400, "\\\"deprecated\\\""},
        {"PUT /v1/participants/@/entries/" ZEROS "/status", TOKEN, "{\"status\":\"ended\"}", 404,
         "no such entry"},
        {"PUT /v1/participants/@/entries/#/status", TOKEN, "{\"status\":\"ended\"}", 200,
         "\"changed\":true"},
        {"GET /v1/participants/@/entries/#/meta", nullptr, nullptr, 200, "\"status\":\"ended\""},
        {"DELETE /v1/participants/@/entries/" ZEROS, TOKEN, nullptr, 404, "no such entry"},
        {"DELETE /v1/participants/@/entries/#", nullptr, nullptr, 401, ""},
        {"DELETE /v1/participants/@/entries/#", TOKEN, nullptr, 200, "\"changed\":true"},
        {"GET /v1/participants/@/entries/#", nullptr, nullptr, 404, ""},
    };
    RUNNING_HOLDS(*state, cases);
}

static void what_was_signed_elsewhere_is_looked_at(void **state)
{
    static const struct running_case cases[] = {
        {"POST /v1/deltas", nullptr, "no delta", 400, "not a signed delta"},
        {"POST /v1/records", nullptr, "no record", 400, "not a record"},
        {"POST /v1/applications", nullptr, "no record", 400, ""},
        {"POST /v1/records", nullptr, nullptr, 400, ""},
    };
    RUNNING_HOLDS(*state, cases);
}

static void what_was_signed_elsewhere_is_taken_in(void **state)
{
    struct running *node = *state;
    static const struct command_case cases[] = {
        {"prepare --participant 'Nimbus Cloud' --out prepared more.json", 0, "", ""},
        {"sign prepared --out signed", 0, "", ""},
    };
    static const struct {
        const char *path, *file;
        int status;
        const char *says;
    } rows[] = {
        {"/v1/deltas", "prepared", 400, "prepared but not signed"},
        {"/v1/deltas", "signed", 200, "\"version\":\"1."},
        {"/v1/records", "cert.fcr", 200, "\"type\":\"certificate\""},
        {"/v1/records", "app.fcr", 400, ""},
        {"/v1/applications", "cert.fcr", 400, ""},
        {"/v1/applications", "app.fcr", 202, "is waiting for the governors"},
    };
    static const struct running_case after[] = {
        {"GET /v1/entries?key=https://x.example/more", nullptr, nullptr, 200, "\"type\":\"x\""},
    };
    command_file(&node->shell, "more.json", "{\"id\":\"https://x.example/more\",\"type\":\"x\"}");
    COMMANDS_HOLD(&node->shell, cases);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        int status = running_post(node, rows[i].path, rows[i].file);
        if (status != rows[i].status || !strstr(node->answer, rows[i].says))
            fail_msg("%s %s: %s", rows[i].path, rows[i].file, node->answer);
    }
    RUNNING_HOLDS(node, after);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_node_says_how_it_is),
        cmocka_unit_test(entries_are_read),
        cmocka_unit_test(participants_and_records_are_read),
        cmocka_unit_test(searches_are_answered),
        cmocka_unit_test(writing_takes_a_token_and_a_document),
        cmocka_unit_test(what_was_signed_elsewhere_is_looked_at),
        cmocka_unit_test(what_was_signed_elsewhere_is_taken_in),
        cmocka_unit_test(presentations_and_envelopes_are_taken),
    };
    return cmocka_run_group_tests(tests, running_setup, running_teardown);
}
