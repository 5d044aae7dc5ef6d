#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <sys/stat.h>

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"
#include "store/util/os/file.h"
#include "tests/support/tempdir.h"

static enum fc_err save(char *path, unsigned mode)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "n", mode);
    fc_json_end(json);
    return fc_state_file_save(path, json, mode);
}

static void saving_replaces_bytes_and_mode(void **state)
{
    char *path = tempdir_path(*state, "a.json");
    struct fc_buf bytes = {};
    struct fc_json_value *value;
    struct stat status;
    assert_int_equal(save(tempdir_path(*state, "a.json"), 0644), FC_OK);
    assert_int_equal(save(tempdir_path(*state, "a.json"), 0600), FC_OK);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0600);
    assert_int_equal(fc_file_read(path, 100, &bytes), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&bytes), fc_span_str("{\"n\":384}")));
    assert_int_equal(fc_state_file_load(path, 100, &value), FC_OK);
    assert_int_equal(fc_json_uint_of(value, "n"), 0600);
    assert_int_equal(fc_json_uint_of(value, "absent"), 0);
    fc_json_free(value);
    fc_buf_finish(&bytes);
}

/* The privacy state treats a missing file differently from a damaged one. */
static void failures_are_told_apart(void **state)
{
    char *path = tempdir_path(*state, "b.json");
    struct fc_json_value *value;
    assert_int_equal(fc_state_file_load(tempdir_path(*state, "b.json"), 9, &value), FC_E_MISSING);
    assert_int_equal(fc_file_write(path, fc_span_str("{\"n\":"), 0600, false), FC_OK);
    assert_int_equal(fc_state_file_load(tempdir_path(*state, "b.json"), 2, &value), FC_E_BOUND);
    assert_int_equal(fc_state_file_load(path, 9, &value), FC_E_JSON);
    assert_null(value);
    assert_int_equal(fc_state_file_load(nullptr, 9, &value), FC_E_NOMEM);
    assert_int_equal(save(nullptr, 0600), FC_E_NOMEM);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(saving_replaces_bytes_and_mode),
        cmocka_unit_test(failures_are_told_apart),
    };
    return cmocka_run_group_tests(tests, tempdir_setup, tempdir_teardown);
}
