/* What a node keeps of others' catalogues: written, found, named, planned, reported. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/sources/source.h"
#include "tests/support/tempdir.h"

enum { MINUTE_MS = 60 * 1000, HOUR_MS = 60 * MINUTE_MS };

static int setup(void **state)
{
    static struct fc_home home;
    home.path = tempdir_create();
    *state = &home;
    return 0;
}

static int teardown(void **state)
{
    struct fc_home *home = *state;
    tempdir_destroy(home->path);
    return 0;
}

static struct fc_source make(const char *name, const char *url)
{
    struct fc_source source = {.every_ms = HOUR_MS};
    strcpy(source.name, name);
    strcpy(source.url, url);
    strcpy(source.catalogue, url);
    return source;
}

static void one_is_found_as_it_was_written(void **state)
{
    const struct fc_home *home = *state;
    struct fc_source source = make("stadt", "https://stadt.example/catalog.ttl"), found;
    strcpy(source.as, "stadt-feed");
    source.paused = true;
    source.counts.fresh = 7;
    source.outcome = FC_SOURCE_PARTLY;
    strcpy(source.text, "a line \"with\" quotes");
    assert_int_equal(fc_source_write(home, &source, true), FC_OK);
    assert_int_equal(fc_source_write(home, &source, true), FC_E_KNOWN);
    assert_int_equal(fc_source_write_state(home, &source), FC_OK);
    assert_int_equal(fc_source_find(home, "https://stadt.example/catalog.ttl", &found), FC_OK);
    assert_string_equal(found.name, "stadt");
    assert_string_equal(found.as, "stadt-feed");
    assert_string_equal(found.text, source.text);
    assert_true(found.paused && found.counts.fresh == 7 && found.outcome == FC_SOURCE_PARTLY);
    assert_int_equal(fc_source_find(home, "land", &found), FC_E_MISSING);
    assert_int_equal(fc_source_find(home, "../keys", &found), FC_E_MISSING);
    assert_int_equal(fc_source_remove(home, "stadt"), FC_OK);
    assert_int_equal(fc_source_find(home, "stadt", &found), FC_E_MISSING);
    assert_int_equal(fc_source_remove(home, "stadt"), FC_E_MISSING);
}

static void names_follow_addresses(void **state)
{
    const struct fc_home *home = *state;
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_source source;
    for (int i = 0; i < 3; i++) {
        static const char *const names[] = {"data.example", "data.example-2", "data.example-3"};
        assert_int_equal(fc_source_choose_name(home, "https://me@data.example:443/a?b", name),
                         FC_OK);
        assert_string_equal(name, names[i]);
        source = make(name, "https://data.example/a");
        assert_int_equal(fc_source_write(home, &source, true), FC_OK);
    }
    assert_int_equal(fc_source_choose_name(home, "https://[2001:db8::1]/", name), FC_OK);
    assert_true(fc_home_name_fits(name));
}

static void failures_are_tried_again_ever_more_rarely(void **state)
{
    struct fc_source source = make("stadt", "https://stadt.example/");
    (void)state;
    assert_int_equal(fc_source_next_ms(&source, 1000, 0), 1000 + HOUR_MS);
    assert_int_equal(fc_source_next_ms(&source, 0, 3 * HOUR_MS), 3 * HOUR_MS);
    source.failures = 1;
    assert_int_equal(fc_source_next_ms(&source, 0, 0), 5 * MINUTE_MS);
    source.failures = 3;
    assert_int_equal(fc_source_next_ms(&source, 0, 0), 20 * MINUTE_MS);
    for (source.failures = 10; source.failures < 100; source.failures += 7)
        assert_int_equal(fc_source_next_ms(&source, 0, 0), 24 * HOUR_MS);
    source.failures = 1;
    source.every_ms = MINUTE_MS; /* not more rarely than it is asked anyway */
    assert_int_equal(fc_source_next_ms(&source, 0, 0), MINUTE_MS);
}

/* The newest harvest has its lists, those before it their counts. */
static void the_report_keeps_the_last_harvests(void **state)
{
    const struct fc_home *home = *state;
    struct fc_source source = make("stadt", "https://stadt.example/");
    struct fc_buf text = {};
    struct fc_json_value *value;
    char harvest[100];
    uint64_t number;
    assert_int_equal(fc_source_write(home, &source, true), FC_OK);
    assert_int_equal(fc_source_read_report(home, "stadt", &text), FC_E_MISSING);
    for (int i = 0; i < FC_SOURCE_REPORTS + 5; i++) {
        snprintf(harvest, sizeof harvest, "{\"new\":%d,\"failed\":[{\"entry\":\"x\"}]}", i);
        assert_int_equal(fc_source_add_report(home, "stadt", fc_span_str(harvest)), FC_OK);
    }
    assert_int_equal(fc_source_read_report(home, "stadt", &text), FC_OK);
    assert_int_equal(fc_json_parse(fc_buf_span(&text), &value, nullptr), FC_OK);
    const struct fc_json_value *harvests = fc_json_get(value, "harvests");
    assert_int_equal(fc_json_count(harvests), FC_SOURCE_REPORTS);
    for (size_t i = 0; i < FC_SOURCE_REPORTS; i++) {
        const struct fc_json_value *one = fc_json_at(harvests, i);
        assert_int_equal(fc_json_get_uint(one, "new", &number), FC_OK);
        assert_int_equal(number, FC_SOURCE_REPORTS + 4 - i);
        assert_int_equal(fc_json_count(fc_json_get(one, "failed")), i == 0);
    }
    fc_json_free(value);
    fc_buf_finish(&text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(one_is_found_as_it_was_written, setup, teardown),
        cmocka_unit_test_setup_teardown(names_follow_addresses, setup, teardown),
        cmocka_unit_test(failures_are_tried_again_ever_more_rarely),
        cmocka_unit_test_setup_teardown(the_report_keeps_the_last_harvests, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
