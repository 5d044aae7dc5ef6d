/* No role can do another's work. Every route of the server's tables is requested by every kind of
 * caller, with a bearer token and with a session. Who may use it is stated here, independently of
 * what the route declares; a route that is not listed fails the test. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/http/server/http.h"
#include "node/state/access/grant.h"
#include "node/state/home/token.h"
#include "tests/support/signed_in.h"
#include "tests/support/tempdir.h"

extern const struct fc_http_group *const fc_http_groups[];

enum role {
    ANONYMOUS,
    NO_ROLE,
    PUBLISHER_A,
    PUBLISHER_B,
    PUBLISHER_ANY,
    GOVERNOR,
    READER,
    ADMIN_A,
    ADMIN_B,
    ROLES
};
static const char *const role_names[ROLES] = {"anonymous", "no-role", "a",       "b",      "any",
                                              "governor",  "reader",  "admin-a", "admin-b"};
enum {
    NOBODY = 0,
    ANYONE = (1 << ROLES) - 1,
    SIGNED_IN = ANYONE & ~(1 << ANONYMOUS),
    APPLICANTS = 1 << NO_ROLE | 1 << GOVERNOR | 1 << ADMIN_A | 1 << ADMIN_B,
    GOVERNORS = 1 << GOVERNOR,
    /* Every request names participant A. */
    OF_A = 1 << PUBLISHER_A | 1 << PUBLISHER_ANY,
    PUBLISHERS = OF_A | 1 << PUBLISHER_B,
};

static const struct expectation {
    const char *route;
    unsigned allowed;
} expectations[] = {
    {"POST /xfsc/schemas", NOBODY},
    {"DELETE /xfsc/schemas/{id}", NOBODY},
    {"PUT /xfsc/schemas/{id}", NOBODY},
    {"POST /credentials-events", OF_A},
    {"GET /v1/account/participants/{participant}/entries/{key}", OF_A},
    {"POST /v1/account/participants/{participant}/preview", OF_A},
    {"GET /v1/account/participants/{participant}/groups", OF_A},
    {"GET /v1/account/participants/{participant}/labels", OF_A},
    {"GET /v1/account/participants/{participant}/restricted", OF_A},
    {"GET /v1/account/participants/{participant}/sheet", OF_A},
    {"POST /v1/account/participants/{participant}/sheet", OF_A},
    {"POST /v1/account/participants/{participant}/sheet/preview", OF_A},
    {"GET /v1/account/participants/{participant}/sources", OF_A},
    {"POST /v1/account/participants/{participant}/sources", OF_A},
    {"DELETE /v1/account/participants/{participant}/sources/{name}", OF_A},
    {"GET /v1/account/participants/{participant}/sources/{name}", OF_A},
    {"POST /v1/account/participants/{participant}/sources/{name}/run", OF_A},
    {"GET /v1/account/participants/{participant}/sources/{name}/violations", OF_A},
    {"POST /v1/participants/{participant}/entries", OF_A},
    {"POST /v1/participants/{participant}/groups/{group}/entries", OF_A},
    {"DELETE /v1/participants/{participant}/entries/{key}", OF_A},
    {"PUT /v1/participants/{participant}/entries/{key}", OF_A},
    {"PUT /v1/participants/{participant}/entries/{key}/status", OF_A},
    {"POST /v2/credentials-events", OF_A},
    {"POST /xfsc/assets", OF_A},
    {"DELETE /xfsc/assets/by-id/{id*}", OF_A},
    {"DELETE /xfsc/assets/{hash}", OF_A},
    {"POST /xfsc/assets/{hash}/revoke", OF_A},
    {"PUT /xfsc/assets/{id*}", OF_A},
    {"POST /xfsc/assets/{id}/versions/{version}/revoke", OF_A},
    {"POST /xfsc/participants", OF_A},
    {"DELETE /xfsc/participants/{id*}", OF_A},
    {"PUT /xfsc/participants/{id*}", OF_A},
    {"GET /xfsc/session", OF_A},
    {"GET /v1/account/form", PUBLISHERS},
    {"GET /v1/account/forms", PUBLISHERS},
    {"POST /v1/account/row", PUBLISHERS},
    {"GET /v1/account/template", PUBLISHERS},
    {"GET /v1/account/review", GOVERNORS},
    {"POST /v1/account/review/{hash}/decline", GOVERNORS},
    {"POST /v1/account/review/{hash}/sign", GOVERNORS},
    {"GET /v1/account/review/rules/{hash}", GOVERNORS},
    {"POST /v1/account/review/participants/{participant}/freeze", GOVERNORS},
    {"POST /v1/account/review/participants/{participant}/identity", GOVERNORS},
    {"POST /v1/account/review/participants/{participant}/unfreeze", GOVERNORS},
    {"POST /v1/account/review/participants/{participant}/remove", GOVERNORS},
    {"POST /v1/account/review/participants/{participant}/entries/{key}/takedown", GOVERNORS},
    {"POST /v1/account/review/participants/{participant}/entries/{key}/lift", GOVERNORS},
    {"GET /v1/account/participants/{participant}/colleagues", 1 << ADMIN_A},
    {"POST /v1/account/participants/{participant}/colleagues", 1 << ADMIN_A},
    {"POST /v1/account/participants/{participant}/colleagues/{user}/token", 1 << ADMIN_A},
    {"DELETE /v1/account/participants/{participant}/colleagues/{user}", 1 << ADMIN_A},
    {"GET /v1/account/application", APPLICANTS},
    {"POST /v1/account/application", APPLICANTS},
    {"DELETE /v1/session", SIGNED_IN},
    {"POST /api/3/action/{action}", ANYONE},
    {"POST /api/action/{action}", ANYONE},
    {"POST /dsp/2025-1/catalog/request", ANYONE},
    {"POST /dsp/2025-1/negotiations/{rest*}", ANYONE},
    {"POST /dsp/2025-1/transfers/{rest*}", ANYONE},
    {"POST /mcp", ANYONE},
    {"POST /v1/applications", ANYONE},
    {"POST /v1/applications/progress", ANYONE},
    {"POST /v1/charter/drafts", ANYONE},
    {"POST /v1/deltas", ANYONE},
    {"POST /v1/hosting/applications", ANYONE},
    {"POST /v1/records", ANYONE},
    {"POST /v1/search", ANYONE},
    {"POST /v1/session", ANYONE},
    {"POST /v1/uploads/{participant}/{upload}", ANYONE},
    {"POST /v1/validate", ANYONE},
    {"POST /xfsc/assets/validate", ANYONE},
    {"POST /xfsc/query", ANYONE},
    {"POST /xfsc/query/search", ANYONE},
    {"POST /xfsc/verification", ANYONE},
    {"GET /", ANYONE},
    {"GET /.well-known/dspace-version", ANYONE},
    {"GET /account", ANYONE},
    {"GET /account/{rest*}", ANYONE},
    {"GET /api", ANYONE},
    {"GET /api/3", ANYONE},
    {"GET /api/3/action/{action}", ANYONE},
    {"GET /api/action/{action}", ANYONE},
    {"GET /api/operations/{name}", ANYONE},
    {"GET /api/schemas", ANYONE},
    {"GET /api/schemas/{name}", ANYONE},
    {"GET /api/tags/{name}", ANYONE},
    {"GET /assets/", ANYONE},
    {"GET /changes", ANYONE},
    {"GET /check", ANYONE},
    {"GET /compare", ANYONE},
    {"GET /credentials-events", ANYONE},
    {"GET /credentials-events/{id}", ANYONE},
    {"GET /dcat", ANYONE},
    {"GET /dcat/catalog", ANYONE},
    {"GET /dcat/catalog.jsonld", ANYONE},
    {"GET /dcat/catalog.n3", ANYONE},
    {"GET /dcat/catalog.rdf", ANYONE},
    {"GET /dcat/catalog.ttl", ANYONE},
    {"GET /dcat/catalog.xml", ANYONE},
    {"GET /dsp/2025-1/catalog/datasets/{id*}", ANYONE},
    {"GET /entry/{participant}/{key}", ANYONE},
    {"GET /federation", ANYONE},
    {"GET /healthz", ANYONE},
    {"GET /help", ANYONE},
    {"GET /ldes", ANYONE},
    {"GET /ldes/feed.jsonld", ANYONE},
    {"GET /ldes/feed.trig", ANYONE},
    {"GET /ldes/parts/{name}", ANYONE},
    {"GET /ldes/volumes/{name}", ANYONE},
    {"GET /logo", ANYONE},
    {"GET /metrics", ANYONE},
    {"GET /oai", ANYONE},
    {"POST /oai", ANYONE},
    {"GET /participants", ANYONE},
    {"GET /participants/{participant}", ANYONE},
    {"GET /provider", ANYONE},
    {"GET /readyz", ANYONE},
    {"GET /robots.txt", ANYONE},
    {"GET /search", ANYONE},
    {"GET /search.csv", ANYONE},
    {"GET /search/table.csv", ANYONE},
    {"GET /search/all.csv", ANYONE},
    {"GET /search/all.json", ANYONE},
    {"GET /compare.csv", ANYONE},
    {"GET /sitemap.xml", ANYONE},
    {"GET /sitemaps/pages.xml", ANYONE},
    {"GET /sitemaps/{name}", ANYONE},
    {"GET /sources", ANYONE},
    {"GET /sources/{name}", ANYONE},
    {"GET /take-part", ANYONE},
    {"GET /v1", ANYONE},
    {"GET /v1/changes", ANYONE},
    {"GET /v1/changes/stream", ANYONE},
    {"GET /v1/charter", ANYONE},
    {"GET /v1/entries", ANYONE},
    {"GET /v1/files", ANYONE},
    {"GET /v1/nodes", ANYONE},
    {"GET /v1/openapi.json", ANYONE},
    {"GET /v1/participants", ANYONE},
    {"GET /v1/participants/{participant}", ANYONE},
    {"GET /v1/participants/{participant}/entries", ANYONE},
    {"GET /v1/participants/{participant}/entries/{key}", ANYONE},
    {"GET /v1/participants/{participant}/entries/{key}/meta", ANYONE},
    {"GET /v1/participants/{participant}/entries/{key}/proof", ANYONE},
    {"GET /v1/participants/{participant}/entries/{key}/verdict", ANYONE},
    {"GET /v1/participants/{participant}/history", ANYONE},
    {"GET /v1/participants/{participant}/proof", ANYONE},
    {"GET /v1/participants/{participant}/receipt", ANYONE},
    {"GET /v1/participants/{participant}/violations", ANYONE},
    {"GET /v1/peers", ANYONE},
    {"GET /v1/records/{hash}", ANYONE},
    {"GET /v1/rules", ANYONE},
    {"GET /v1/rules/files/{name}", ANYONE},
    {"GET /v1/overview", ANYONE},
    {"GET /v1/search", ANYONE},
    {"GET /v1/search.atom", ANYONE},
    {"GET /v1/search.json-feed", ANYONE},
    {"GET /v1/session", ANYONE},
    {"GET /v1/session/oidc", ANYONE},
    {"GET /v1/session/oidc/callback", ANYONE},
    {"GET /v1/sources", ANYONE},
    {"GET /v1/sources/{name}", ANYONE},
    {"GET /v1/sources/{name}/violations", ANYONE},
    {"GET /v1/status", ANYONE},
    {"GET /v1/uploads/{participant}/{upload}", ANYONE},
    {"GET /v2/credentials-events", ANYONE},
    {"GET /v2/credentials-events/{id}", ANYONE},
    {"GET /xfsc/actuator/health", ANYONE},
    {"GET /xfsc/assets", ANYONE},
    {"GET /xfsc/assets/{id*}", ANYONE},
    {"GET /xfsc/assets/{id}/provenance", ANYONE},
    {"GET /xfsc/assets/{id}/versions", ANYONE},
    {"GET /xfsc/participants", ANYONE},
    {"GET /xfsc/participants/{id*}", ANYONE},
    {"GET /xfsc/participants/{id}/users", ANYONE},
    {"GET /xfsc/query/info", ANYONE},
    {"GET /xfsc/roles", ANYONE},
    {"GET /xfsc/schemas", ANYONE},
    {"GET /xfsc/schemas/latest", ANYONE},
    {"GET /xfsc/schemas/{id}", ANYONE},
    {"GET /xfsc/users", ANYONE},
};
enum { EXPECTATIONS = sizeof expectations / sizeof expectations[0] };

static struct running node;
static char tokens[ROLES][FC_TOKEN_TEXT_BYTES];
static struct signed_in sessions[ROLES];

static const char *method_of(const struct fc_http_route *route)
{
    if (route->method == FC_HTTP_GET)
        return "GET";
    if (route->method == FC_HTTP_POST)
        return "POST";
    return route->method == FC_HTTP_PUT ? "PUT" : "DELETE";
}

static const struct expectation *expectation_of(const struct fc_http_route *route)
{
    char name[200];
    bool is_asset = strncmp(route->pattern, "/assets/", 8) == 0; /* its path has a version */
    snprintf(name, sizeof name, "%s %s", method_of(route), is_asset ? "/assets/" : route->pattern);
    for (size_t i = 0; i < EXPECTATIONS; i++)
        if (strcmp(expectations[i].route, name) == 0)
            return &expectations[i];
    print_error("add to expectations[] who may use \"%s\"\n", name);
    return nullptr;
}

/* Names participant A, and otherwise things that do not exist, so that nothing is changed. */
static void write_request(const struct fc_http_route *route, char request[400])
{
    static const char zeros[] = "0000000000000000000000000000000000000000000000000000000000000000";
    size_t len = (size_t)sprintf(request, "%s ", method_of(route));
    for (const char *at = route->pattern; *at; at++) {
        if (*at != '{') {
            request[len++] = *at;
            continue;
        }
        len += (size_t)sprintf(request + len, "%s", strncmp(at, "{participant}", 13) ? zeros : "@");
        at = strchr(at, '}');
    }
    bool in_query =
        strstr(route->pattern, "/xfsc/") || strstr(route->pattern, "credentials-events");
    sprintf(request + len, "%s", in_query ? "?participant=@" : "");
}

static bool is_refused(const char *request, const char *headers)
{
    int status = running_ask(&node, request, headers, nullptr);
    return status == 401 || status == 403;
}

static void expect(bool holds, const char *what, enum role role, const char *request)
{
    if (!holds)
        fail_msg("%s: %s, as %s:\n%.800s", what, request, role_names[role], node.answer);
}

static void check_session(const struct fc_http_route *route, const char *request, enum role role,
                          unsigned allowed)
{
    char headers[500];
    const struct signed_in *session = &sessions[role];
    if (allowed != ANYONE && route->method != FC_HTTP_GET) {
        snprintf(headers, sizeof headers, "%s%s", session->cookie, session->origin);
        expect(is_refused(request, headers), "no CSRF token", role, request);
        snprintf(headers, sizeof headers, "%s%sOrigin: http://127.0.0.1:1\r\n", session->cookie,
                 session->csrf);
        expect(is_refused(request, headers), "another origin", role, request);
    }
    expect(is_refused(request, session->headers) == !(allowed & 1U << role), "session", role,
           request);
    if (allowed != ANYONE && allowed != NOBODY) {
        expect(strstr(node.answer, "Cache-Control: private, no-store"), "cached", role, request);
        expect(!strstr(node.answer, "Access-Control-Allow"), "exposed by CORS", role, request);
    }
    if (strcmp(request, "DELETE /v1/session") == 0)
        signed_in_start(&node, tokens[role], &sessions[role]);
}

static void check_route(const struct fc_http_route *route, unsigned allowed)
{
    char request[400], headers[500];
    write_request(route, request);
    for (enum role role = ANONYMOUS; role < ROLES; role++) {
        snprintf(headers, sizeof headers, "%sFedcat-CSRF: none\r\n%s%s%s", sessions[NO_ROLE].origin,
                 role ? "Authorization: Bearer " : "", tokens[role], role ? "\r\n" : "");
        expect(is_refused(request, headers) == !(allowed & 1U << role), "token", role, request);
        if (role != ANONYMOUS)
            check_session(route, request, role, allowed);
    }
}

static void every_route_is_listed(void **state)
{
    size_t routes = 0, listed = 0;
    (void)state;
    for (const struct fc_http_group *const *group = fc_http_groups; *group; group++)
        for (size_t i = 0; i < (*group)->count; i++, routes++)
            listed += expectation_of(&(*group)->routes[i]) != nullptr;
    assert_int_equal(listed, routes);
    assert_int_equal(routes, EXPECTATIONS);
}

static void signed_in_routes_are_off_by_default(void **state)
{
    char request[400];
    size_t off = 0;
    (void)state;
    for (const struct fc_http_group *const *group = fc_http_groups; *group; group++) {
        for (size_t i = 0; i < (*group)->count; i++) {
            const struct fc_http_route *route = &(*group)->routes[i];
            if (!strstr(route->pattern, "/account") && !strstr(route->pattern, "/v1/session") &&
                !(route->flags & FC_HTTP_IF_SIGN_IN))
                continue;
            write_request(route, request);
            running_ask(&node, request, "Authorization: Bearer $\r\n", nullptr);
            expect(strstr(node.answer, "\"code\":\"DISABLED\""), "on", PUBLISHER_ANY, request);
            off++;
        }
    }
    assert_true(off > 0);
}

static void create_tokens(void)
{
    struct fc_token made[ROLES] = {
        [NO_ROLE] = {.role = FC_TOKEN_APPLICANT}, [PUBLISHER_B] = {.participant = {{0xb}}},
        [PUBLISHER_ANY] = {.any = true},          [GOVERNOR] = {.role = FC_TOKEN_GOVERNOR},
        [READER] = {.role = FC_TOKEN_READER},     [ADMIN_A] = {.role = FC_TOKEN_APPLICANT},
        [ADMIN_B] = {.role = FC_TOKEN_APPLICANT}};
    struct fc_home home = {.path = tempdir_path(node.shell.dir, "node")};
    assert_int_equal(fc_unhex(node.participant, made[PUBLISHER_A].participant.b, 32), FC_OK);
    for (enum role role = NO_ROLE; role < ROLES; role++) {
        snprintf(made[role].name, sizeof made[role].name, "%s", role_names[role]);
        assert_int_equal(fc_token_new(&home, &made[role], tokens[role]), FC_OK);
        signed_in_start(&node, tokens[role], &sessions[role]);
    }
    for (enum role role = ADMIN_A; role <= ADMIN_B; role++) {
        struct fc_caller holder;
        fc_caller_of_token(&made[role], &holder);
        const struct fc_token *of = &made[role == ADMIN_A ? PUBLISHER_A : PUBLISHER_B];
        assert_int_equal(fc_grant_add(&home, &holder, &of->participant, FC_GRANT_ADMIN, 1), FC_OK);
    }
    fc_home_finish(&home);
}

static void no_role_can_do_the_work_of_another(void **state)
{
    (void)state;
    signed_in_restart(&node, "http: {listen: '127.0.0.1:0', "
                             "sign_in: {offers: true, apply: true, review: true}}");
    create_tokens();
    for (const struct fc_http_group *const *group = fc_http_groups; *group; group++) {
        for (size_t i = 0; i < (*group)->count; i++) {
            const struct expectation *expectation = expectation_of(&(*group)->routes[i]);
            assert_non_null(expectation);
            check_route(&(*group)->routes[i], expectation->allowed);
        }
    }
}

/* What strangers may use on a private node. */
static bool stays_open(const struct fc_http_route *route)
{
    static const char *const open[] = {"/healthz",
                                       "/readyz",
                                       "/xfsc/actuator/health",
                                       "/.well-known/dspace-version",
                                       "/logo",
                                       "/account",
                                       "/account/{rest*}",
                                       "/v1/session",
                                       "/v1/session/oidc",
                                       "/v1/session/oidc/callback",
                                       "/v1/charter",
                                       "/v1/nodes",
                                       "/v1/applications",
                                       "/v1/applications/progress",
                                       "/v1/charter/drafts",
                                       "/v1/deltas",
                                       "/v1/records",
                                       "/v1/hosting/applications",
                                       "/v1/account/application"};
    for (size_t i = 0; i < sizeof open / sizeof open[0]; i++)
        if (strcmp(route->pattern, open[i]) == 0)
            return true;
    return strncmp(route->pattern, "/assets/", 8) == 0 ||
           (route->method == FC_HTTP_POST && strncmp(route->pattern, "/v1/uploads/", 12) == 0);
}

static int ask_as(enum role role, const char *request, const char *more)
{
    char headers[500];
    snprintf(headers, sizeof headers, "%s%s%s%s", more, role ? "Authorization: Bearer " : "",
             tokens[role], role ? "\r\n" : "");
    return running_ask(&node, request, headers, nullptr);
}

static void expect_no_secret(enum role role, const char *request)
{
    expect(!strstr(node.answer, "x.example") && !strstr(node.answer, node.participant), "leak",
           role, request);
}

static void check_closed_get(const char *request)
{
    char head[410];
    snprintf(head, sizeof head, "HEAD%s", request + strlen("GET"));
    expect(ask_as(ANONYMOUS, head, "") == 401, "open", ANONYMOUS, head);
    expect(ask_as(ANONYMOUS, request, "If-None-Match: *\r\n") == 401, "304", ANONYMOUS, request);
    int status = ask_as(ANONYMOUS, request, "Accept: text/html\r\n");
    expect(status == 401 || strstr(node.answer, "Location: /account?next=%2F"), "page", ANONYMOUS,
           request);
}

static void check_private_route(const struct fc_http_route *route, unsigned allowed)
{
    /* B has a token, but is no member. */
    static const enum role strangers[] = {ANONYMOUS, NO_ROLE, PUBLISHER_B, ADMIN_B};
    char request[400];
    write_request(route, request);
    for (size_t i = 0; i < sizeof strangers / sizeof strangers[0]; i++) {
        int status = ask_as(strangers[i], request, "");
        expect(stays_open(route) || status == (strangers[i] ? 403 : 401), "open", strangers[i],
               request);
        expect_no_secret(strangers[i], request);
    }
    if (stays_open(route))
        return;
    if (route->method == FC_HTTP_GET)
        check_closed_get(request);
    for (enum role role = PUBLISHER_A; role <= READER; role++) {
        if (role == PUBLISHER_B || allowed != ANYONE)
            continue;
        int status = ask_as(role, request, "");
        expect(status != 401 && status != 403, "closed", role, request);
        expect(strstr(node.answer, "Cache-Control: private, no-store"), "cached", role, request);
    }
}

static void a_private_node_shows_strangers_nothing(void **state)
{
    (void)state;
    signed_in_restart(&node, "http: {listen: '127.0.0.1:0', private: true, "
                             "sign_in: {offers: true, apply: true, review: true}}");
    for (const struct fc_http_group *const *group = fc_http_groups; *group; group++)
        for (size_t i = 0; i < (*group)->count; i++)
            check_private_route(&(*group)->routes[i],
                                expectation_of(&(*group)->routes[i])->allowed);
}

static void a_private_node_leads_to_the_sign_in(void **state)
{
    static const struct running_case cases[] = {
        {"GET /search?q=a+b&lang=de", "Accept: text/html\r\n", nullptr, 303,
         "Location: /account?next=%2Fsearch%3Fq%3Da%2Bb%26lang%3Dde\r"},
        {"GET /no/such/page", "Accept: text/html\r\n", nullptr, 303, "Location: /account?next="},
        {"GET /account", "Accept: text/html\r\n", nullptr, 200, "<h1>"},
        {"GET /v1/session", nullptr, nullptr, 200, "\"private\":true,\"may_read\":false"},
        {"GET /v1/search", nullptr, nullptr, 401, "WWW-Authenticate: Bearer"},
        {"POST /dsp/2025-1/catalog/request", nullptr, "{}", 401, "CatalogError"},
        {"GET /xfsc/assets", nullptr, nullptr, 401, "\"code\":\"unauthorized\""},
        {"OPTIONS /v1/participants/@/entries/#", nullptr, nullptr, 204, "Allow: "},
        {"GET /healthz", nullptr, nullptr, 200, "ok"},
    };
    (void)state;
    signed_in_restart(&node, "http: {listen: '127.0.0.1:0', private: true}");
    RUNNING_HOLDS(&node, cases);
    signed_in_start(&node, tokens[READER], &sessions[READER]);
    for (int i = 0; i < 3; i++) /* often enough for the response cache */
        assert_int_equal(running_ask(&node, "GET /v1/search", sessions[READER].cookie, nullptr),
                         200);
    assert_int_equal(running_ask(&node, "GET /v1/search", nullptr, nullptr), 401);
}

static int set_up(void **state)
{
    running_init(&node);
    *state = &node;
    return 0;
}

int main(int argc, char **argv)
{
    /* The node runs in a fork of this program, so the commands that it spawns arrive here. They
     * must fail rather than run the tests again. */
    (void)argv;
    if (argc > 1)
        return 1;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_route_is_listed),
        cmocka_unit_test(signed_in_routes_are_off_by_default),
        cmocka_unit_test(no_role_can_do_the_work_of_another),
        cmocka_unit_test(a_private_node_shows_strangers_nothing),
        cmocka_unit_test(a_private_node_leads_to_the_sign_in),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, set_up, running_teardown) : 1;
}
