#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "net/session/effects.h"

static struct fc_buf buffer(const char *text)
{
    struct fc_buf buf = {};
    fc_buf_append(&buf, text, strlen(text));
    return buf;
}

/* Drivers read them after the step, and pushes look at those before while they add more. */
static void bytes_stay_where_they_are(void **state)
{
    (void)state;
    enum { COUNT = 300 };
    struct fc_effects effects = {};
    const uint8_t *places[COUNT];
    char text[16];
    for (fc_link i = 0; i < COUNT; i++) {
        snprintf(text, sizeof text, "message %u", i);
        struct fc_buf message = buffer(text);
        size_t len = message.len;
        fc_effects_send(&effects, i + 1, &message);
        assert_int_equal(message.len, 0); /* it was taken over */
        assert_null(message.data);
        places[i] = effects.list[i].bytes.data;
        assert_int_equal(effects.list[i].bytes.len, len);
    }
    for (fc_link i = 0; i < COUNT; i++) {
        snprintf(text, sizeof text, "message %u", i);
        assert_int_equal(effects.list[i].link, i + 1);
        assert_ptr_equal(effects.list[i].bytes.data, places[i]);
        assert_memory_equal(places[i], text, strlen(text));
    }
    fc_effects_clear(&effects);
    assert_int_equal(effects.count, 0);
    assert_int_equal(effects.bytes, 0);
    fc_effects_finish(&effects);
}

/* A message that could not be encoded for want of memory must not leave as half of one. */
static void half_a_message_is_none(void **state)
{
    (void)state;
    struct fc_effects effects = {};
    struct fc_buf message = buffer("half of");
    message.failed = true;
    fc_effects_send(&effects, 1, &message);
    assert_int_equal(effects.count, 0);
    assert_true(effects.failed);
    fc_effects_clear(&effects);
    assert_false(effects.failed);
    fc_effects_finish(&effects);
}

static void endpoints_are_copied(void **state)
{
    (void)state;
    struct fc_effects effects = {};
    const struct fc_key key = {{7}};
    char endpoint[] = "tcp://192.0.2.1:7400";
    fc_effects_dial(&effects, &key, fc_span_str(endpoint));
    memset(endpoint, 'x', sizeof endpoint - 1);
    assert_int_equal(effects.list[0].kind, FC_EFFECT_DIAL);
    assert_true(fc_key_eq(&effects.list[0].key, &key));
    assert_true(fc_span_eq(effects.list[0].bytes, fc_span_str("tcp://192.0.2.1:7400")));
    fc_effects_finish(&effects);
}

static void log_lines_are_one_line_and_short(void **state)
{
    (void)state;
    struct fc_effects effects = {};
    char longest[400];
    memset(longest, 'a', sizeof longest - 1);
    longest[sizeof longest - 1] = '\0';
    fc_effects_log(&effects, FC_LOG_INFO, "%s", longest);
    fc_effects_log(&effects, FC_LOG_WARNING, "peer says \"%s\"",
                   "a\nb\x1b[2J\x7f\xc2\x85 \xc3\xa9");
    assert_int_equal(effects.list[0].bytes.len, 255);
    assert_true(
        fc_span_eq(effects.list[1].bytes, fc_span_str("peer says \"a?b?[2J??? \xc3\xa9\"")));
    assert_int_equal(effects.list[1].level, FC_LOG_WARNING);
    fc_effects_finish(&effects);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bytes_stay_where_they_are),
        cmocka_unit_test(half_a_message_is_none),
        cmocka_unit_test(endpoints_are_copied),
        cmocka_unit_test(log_lines_are_one_line_and_short),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
