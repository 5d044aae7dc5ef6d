/* Listing directories: order, patterns, paths and errors. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "tests/support/tempdir.h"

static void create(const char *name)
{
    assert_int_equal(fc_file_write(name, fc_span_str(""), 0600, true), FC_OK);
}

static void lists(const char *path, const char *pattern, const char *expected)
{
    struct fc_directory files;
    struct fc_buf paths = {};
    assert_int_equal(fc_directory_list(path, pattern, &files), FC_OK);
    for (size_t i = 0; i < files.count; i++) {
        assert_string_equal(files.entries[i].name, strrchr(files.entries[i].path, '/') + 1);
        fc_buf_format(&paths, "%s ", files.entries[i].path);
    }
    fc_buf_append(&paths, "", 1);
    assert_string_equal((const char *)paths.data, expected);
    fc_buf_finish(&paths);
    fc_directory_finish(&files);
}

static void names_are_filtered_and_sorted(void **state)
{
    assert_int_equal(chdir(*state), 0);
    lists(".", "*", "");
    create("b.key");
    create(".hidden.key");
    create("\xff");
    create("Z");
    assert_int_equal(symlink("nowhere", "a"), 0);
    lists(".", "*", "./.hidden.key ./Z ./a ./b.key ./\xff ");
    lists("./", FC_DIRECTORY_VISIBLE, "./Z ./a ./b.key ./\xff ");
    lists(".", "*.key", "./.hidden.key ./b.key ");
}

static void what_is_no_directory_fails_or_is_empty(void **state)
{
    struct fc_directory files;
    assert_int_equal(chdir(*state), 0);
    create("file");
    assert_int_equal(symlink("loop", "loop"), 0);
    assert_int_equal(fc_directory_list("none", "*", &files), FC_E_MISSING);
    assert_int_equal(fc_directory_list("file", "*", &files), FC_E_IO);
    assert_int_equal(errno, ENOTDIR);
    assert_int_equal(fc_directory_list_if_any("none", "*", &files), FC_OK);
    assert_int_equal(fc_directory_list_if_any("file", "*", &files), FC_OK);
    assert_int_equal(files.count, 0);
    assert_int_equal(fc_directory_list_if_any("loop", "*", &files), FC_E_IO);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(names_are_filtered_and_sorted, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(what_is_no_directory_fails_or_is_empty, tempdir_setup,
                                        tempdir_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
