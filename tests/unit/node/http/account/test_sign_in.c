/* Sessions, grants and the audit log of a running node. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "tests/support/signed_in.h"

#define POST_ENTRY "POST /v1/participants/@/entries"
#define DOCUMENT   "{\"id\":\"https://x.example/marker\",\"type\":\"x\"}"
#define FROM_PAGE  "Origin: x\r\nSec-Fetch-Site: same-origin\r\nFedcat-CSRF: none\r\n"
#define REMOTE     "X-Forwarded-For: 192.0.2.7\r\n"

static void run(struct running *node, const char *line)
{
    assert_int_equal(command_run(&node->shell, nullptr, line), 0);
}

static void create_token(struct running *node, const char *line, char token[80])
{
    run(node, line);
    (void)snprintf(token, 80, "%.*s", (int)strcspn(node->shell.out, "\n"), node->shell.out);
}

static void signing_in_needs_the_page_and_a_safe_connection(void **state)
{
    struct running *node = *state;
    char body[120];
    (void)snprintf(body, sizeof body, "{\"token\":\"%s\"}", node->token);
    const struct running_case cases[] = {
        {"GET /v1/session", nullptr, nullptr, 200, "\"signed_in\":false"},
        {"GET /v1/session/oidc", nullptr, nullptr, 404, "no identity provider"},
        {"POST /v1/session", "Fedcat-CSRF: none\r\n", body, 403, "\"CSRF\""},
        {"POST /v1/session", "Origin: null\r\nFedcat-CSRF: none\r\n", body, 403, "\"CSRF\""},
        {"POST /v1/session", "Origin: x\r\nSec-Fetch-Site: same-origin\r\n", body, 403, "\"CSRF\""},
        {"POST /v1/session", "Origin: x\r\nSec-Fetch-Site: same-site\r\nFedcat-CSRF: none\r\n",
         body, 403, "\"CSRF\""},
        {"POST /v1/session", FROM_PAGE, "{\"token\":\"fedcat_0\"}", 401, "\"TOKEN\""},
        {"POST /v1/session", FROM_PAGE, "[]", 400, "\"BODY\""},
        {"POST /v1/session", FROM_PAGE, body, 200, "; Path=/; HttpOnly; SameSite=Strict\r\n"},
        {"POST /v1/session", FROM_PAGE, body, 200, "\"name\":\"Nimbus Cloud\""},
        {"POST /v1/session", FROM_PAGE REMOTE, body, 403, "\"INSECURE\""},
        {"POST /v1/session", FROM_PAGE REMOTE "X-Forwarded-Proto: https\r\n", body, 200,
         "Set-Cookie: __Host-fedcat-session-"},
        {"POST /v1/session",
         FROM_PAGE REMOTE "X-Forwarded-Proto: https\r\nX-Forwarded-Prefix: /cat\r\n", body, 200,
         "; Path=/cat/; HttpOnly; SameSite=Strict; Secure\r\n"},
        /* Publishers' tokens work as they did before there were sessions. */
        {POST_ENTRY, REMOTE "Authorization: Bearer $\r\nOrigin: http://127.0.0.1:1\r\n", DOCUMENT,
         200, "Access-Control-Allow-Origin: *"},
    };
    RUNNING_HOLDS(node, cases);
}

static void a_session_ends_with_its_token_or_a_sign_out(void **state)
{
    struct running *node = *state;
    struct signed_in first, second;
    char token[80];
    create_token(node, "token new shop --participant 'Nimbus Cloud'", token);
    signed_in_start(node, token, &first);
    signed_in_start(node, token, &second);
    assert_int_equal(running_ask(node, "DELETE /v1/session", first.headers, nullptr), 204);
    assert_int_equal(running_ask(node, POST_ENTRY, first.headers, DOCUMENT), 401);
    assert_int_equal(running_ask(node, POST_ENTRY, second.headers, DOCUMENT), 200);
    run(node, "token revoke shop");
    create_token(node, "token new shop --participant 'Nimbus Cloud'", token);
    assert_int_equal(running_ask(node, POST_ENTRY, second.headers, DOCUMENT), 401);
}

static void a_grant_applies_at_once_and_is_audited(void **state)
{
    struct running *node = *state;
    struct signed_in session;
    char token[80], line[200], user[65];
    create_token(node, "token new town --role applicant", token);
    signed_in_start(node, token, &session);
    (void)snprintf(user, sizeof user, "%.64s", strstr(node->answer, "\"user\":\"") + 8);
    assert_int_equal(running_ask(node, POST_ENTRY, session.headers, DOCUMENT), 403);
    (void)snprintf(line, sizeof line, "grant add %s --participant 'Nimbus Cloud'", user);
    run(node, line);
    assert_int_equal(running_ask(node, POST_ENTRY, session.headers, DOCUMENT), 200);
    assert_int_equal(running_ask(node, "DELETE /xfsc/assets/by-id/https://x.example/marker",
                                 session.headers, nullptr),
                     204);
    run(node, "grant list --json");
    assert_non_null(strstr(node->shell.out, node->participant));
    (void)snprintf(line, sizeof line, "grant revoke %.12s", user);
    run(node, line);
    assert_int_equal(command_run(&node->shell, nullptr, line), 4);
    assert_int_equal(running_ask(node, POST_ENTRY, session.headers, DOCUMENT), 403);

    run(node, "audit --user town");
    const char *const in_order[] = {"200  POST /v1/session",
                                    "403  POST /v1/participants/",
                                    "200  POST /v1/participants/",
                                    "/entries  key ",
                                    "204  DELETE /xfsc/assets/by-id/{id*}  participant ",
                                    "403  POST /v1/participants/"};
    const char *at = node->shell.out;
    for (size_t i = 0; i < sizeof in_order / sizeof in_order[0]; i++)
        assert_non_null(at = strstr(at, in_order[i]));
    assert_null(strstr(node->shell.out, "shop"));
    run(node, "audit --json");
    assert_null(strstr(node->shell.out, "marker"));
    assert_null(strstr(node->shell.out, token + strlen("fedcat_")));
}

static void anonymous_changes_are_audited(void **state)
{
    struct running *node = *state;
    assert_int_equal(running_post(node, "/v1/records", "cert.fcr"), 200);
    assert_int_equal(running_ask(node, "POST /v1/search", nullptr, "{}"), 200);
    run(node, "audit");
    assert_non_null(strstr(node->shell.out, "200  POST /v1/records  key "));
    assert_non_null(strstr(node->shell.out, "by anonymous\n"));
    assert_null(strstr(node->shell.out, "/v1/search"));
}

static int set_up(void **state)
{
    running_setup(state);
    signed_in_restart(*state, "http: {listen: '127.0.0.1:0', sign_in: {offers: true}}");
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(signing_in_needs_the_page_and_a_safe_connection),
        cmocka_unit_test(a_session_ends_with_its_token_or_a_sign_out),
        cmocka_unit_test(a_grant_applies_at_once_and_is_audited),
        cmocka_unit_test(anonymous_changes_are_audited),
    };
    return cmocka_run_group_tests(tests, set_up, running_teardown);
}
