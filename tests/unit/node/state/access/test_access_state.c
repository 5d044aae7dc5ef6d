/* Expiry and limits of sessions, callers' names, and the sign-in settings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/state/access/sessions.h"
#include "node/state/config/config.h"

static const struct fc_session_limits limits = {.idle_ms = 100000, .lifetime_ms = 250000};

static struct fc_hash start(struct fc_sessions *sessions, uint32_t user, bool governor,
                            uint64_t now_ms)
{
    struct fc_web_session session = {.caller.governor = governor};
    struct fc_hash secret;
    fc_put_be32(session.caller.id.b, user);
    assert_int_equal(fc_sessions_start(sessions, &session, now_ms, &secret), FC_OK);
    return secret;
}

static bool is_valid(struct fc_sessions *sessions, const struct fc_hash *secret, uint64_t now_ms)
{
    struct fc_web_session found;
    return fc_sessions_find(sessions, secret, limits, now_ms, &found);
}

static void sessions_expire_when_idle_or_old(void **state)
{
    struct fc_sessions *sessions;
    (void)state;
    assert_int_equal(fc_sessions_create(&sessions), FC_OK);
    const struct fc_hash idle = start(sessions, 1, false, 0), busy = start(sessions, 1, false, 0);
    assert_true(is_valid(sessions, &busy, 99999));
    assert_false(is_valid(sessions, &idle, 100000));
    assert_false(is_valid(sessions, &idle, 1)); /* setting the clock back does not revive it */
    assert_true(is_valid(sessions, &busy, 190000));
    assert_true(is_valid(sessions, &busy, 249999));
    assert_false(is_valid(sessions, &busy, 250000));
    fc_sessions_destroy(sessions);
}

static void many_sign_ins_do_not_displace_a_governor(void **state)
{
    struct fc_sessions *sessions;
    (void)state;
    assert_int_equal(fc_sessions_create(&sessions), FC_OK);
    const struct fc_hash governor = start(sessions, 0, true, 0);
    const struct fc_hash other = start(sessions, 1, false, 1), first = start(sessions, 2, false, 2);
    for (uint32_t i = 0; i < FC_SESSIONS_PER_USER_MAX; i++)
        (void)start(sessions, 2, false, 3);
    assert_false(is_valid(sessions, &first, 4));
    assert_true(is_valid(sessions, &other, 4));
    for (uint32_t i = 0; i < FC_SESSIONS_MAX; i++)
        (void)start(sessions, 3 + i, false, 5);
    assert_false(is_valid(sessions, &other, 6));
    assert_true(is_valid(sessions, &governor, 6));
    fc_sessions_destroy(sessions);
}

static void names_cannot_forge_log_lines(void **state)
{
    static const char text[] = "a\nb\x1b[0m\xc2\x85\xe2\x80\xaeZo\xc3\xab\0!";
    char field[FC_CALLER_TEXT_BYTES], accents[2 * FC_CALLER_TEXT_BYTES];
    (void)state;
    fc_caller_set_text(field, fc_span(text, sizeof text - 1));
    assert_string_equal(field, "a b [0m  Zo\xc3\xab !");
    for (size_t i = 0; i < sizeof accents; i++)
        accents[i] = i % 2 ? '\xab' : '\xc3';
    fc_caller_set_text(field, fc_span(accents, sizeof accents));
    assert_int_equal(strlen(field), FC_CALLER_TEXT_BYTES - 2);
}

static void mistakes_in_the_settings_are_explained(void **state)
{
#define OIDC "oidc: {issuer: 'https://id.example', client_id: c, "
    static const char *const cases[][2] = {
        {"offer: true", "line 2: unknown key http.sign_in.offer; valid keys: offers, "},
        {"review: maybe", "review must be true or false"},
        {"session_idle: soon", "session_idle must be a duration"},
        {"session_idle: 30 min, session_lifetime: 0", "session_lifetime must be a duration"},
        {"oidc: {issuer: 'https://id.example'}", "needs an issuer and a client_id"},
        {"oidc: {issuer: 'http://id.example', client_id: c}", "must be an https URL"},
        {"oidc: {issuer: 'http://127.0.0.1:1@id.example', client_id: c}", "must be an https URL"},
        {OIDC "client_secret: s}", "client_secret_file"},
        {OIDC "roles: [{claim: groups, role: governor}]}", "needs a claim, a value and a role"},
        {OIDC "roles: [{claim: groups, value: v, role: admin}]}", "publisher or reader"},
        {OIDC "roles: [{claim: groups, value: v, role: publisher, participant: Nimbus}]}",
         "64 hexadecimal digits"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[300];
        struct fc_error fault;
        struct fc_config *config;
        (void)snprintf(text, sizeof text, "http:\n  sign_in: {%s}\n", cases[i][0]);
        assert_int_equal(fc_config_parse(fc_span_str(text), &config, &fault), FC_E_FORMAT);
        if (!strstr(fault.text, cases[i][1]))
            fail_msg("%s: %s", cases[i][0], fault.text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sessions_expire_when_idle_or_old),
        cmocka_unit_test(many_sign_ins_do_not_displace_a_governor),
        cmocka_unit_test(names_cannot_forge_log_lines),
        cmocka_unit_test(mistakes_in_the_settings_are_explained),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
