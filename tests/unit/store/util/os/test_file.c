/* Whole files: bounds at the byte, what is left when a write fails, and places that are no files.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/file.h"
#include "tests/support/child.h"
#include "tests/support/data.h"
#include "tests/support/tempdir.h"

static void holds(const char *path, const char *expected)
{
    struct fc_buf bytes = {};
    assert_int_equal(fc_file_read(path, 4096, &bytes), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&bytes), fc_span_str(expected)));
    fc_buf_finish(&bytes);
}

static unsigned files_in(const char *dir)
{
    DIR *stream = opendir(dir);
    unsigned count = 0;
    assert_non_null(stream);
    for (const struct dirent *entry; (entry = readdir(stream));)
        count += entry->d_name[0] != '.';
    closedir(stream);
    return count;
}

/* -- reading ----------------------------------------------------------------------------------- */

static void a_file_is_read_up_to_its_bound(void **state)
{
    static const size_t sizes[] = {0, 1, 65535, 65536, 65537, 200000};
    char *path = tempdir_path(*state, "file");
    struct fc_buf bytes = {};
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        uint8_t *data = malloc(sizes[i] + 1);
        assert_non_null(data);
        memset(data, 'a' + (int)i, sizes[i]);
        assert_int_equal(fc_file_write(path, fc_span(data, sizes[i]), 0600, false), FC_OK);
        fc_buf_clear(&bytes);
        fc_buf_append(&bytes, "before", 6);
        assert_int_equal(fc_file_read(path, sizes[i], &bytes), FC_OK);
        assert_int_equal(bytes.len, 6 + sizes[i]);
        assert_memory_equal(bytes.data, "before", 6);
        assert_memory_equal(bytes.data + 6, data, sizes[i]);
        if (sizes[i] > 0)
            assert_int_equal(fc_file_read(path, sizes[i] - 1, &bytes), FC_E_BOUND);
        free(data);
    }
    fc_buf_finish(&bytes);
    free(path);
}

static void what_cannot_be_read(void **state)
{
    struct fc_buf bytes = {};
    char *path = tempdir_path(*state, "none");
    assert_int_equal(fc_file_read(path, 10, &bytes), FC_E_MISSING);
    assert_int_equal(fc_file_read(*state, 10, &bytes), FC_E_IO);
    assert_int_equal(errno, EISDIR); /* which is what a person is told */
    assert_int_equal(bytes.len, 0);
    fc_buf_finish(&bytes);
    free(path);
}

/* -- writing ----------------------------------------------------------------------------------- */

static void a_file_is_replaced_or_refused(void **state)
{
    char *path = tempdir_path(*state, "file"), *deep = tempdir_path(*state, "no/file");
    struct stat status;
    assert_int_equal(fc_file_write(path, fc_span_str("one"), 0640, true), FC_OK);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0640);
    assert_int_equal(fc_file_write(path, fc_span_str("two"), 0600, true), FC_E_KNOWN);
    holds(path, "one");
    assert_int_equal(fc_file_write(path, fc_span_str("three"), 0600, false), FC_OK);
    holds(path, "three");
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0600);
    assert_int_equal(fc_file_write(deep, fc_span_str("x"), 0600, false), FC_E_MISSING);
    assert_int_equal(files_in(*state), 1);
    free(path);
    free(deep);
}

/* --out /dev/null, /dev/stdout and >(another program) name what is there already. */
static void a_pipe_is_written_to_and_stays(void **state)
{
    char *path = tempdir_path(*state, "pipe"), got[8] = "";
    struct stat status;
    assert_int_equal(mkfifo(path, 0600), 0);
    int reader = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    assert_true(reader >= 0);
    assert_int_equal(fc_file_write(path, fc_span_str("text"), 0600, false), FC_OK);
    assert_int_equal(read(reader, got, sizeof got), 4);
    assert_memory_equal(got, "text", 4);
    assert_int_equal(lstat(path, &status), 0);
    assert_true(S_ISFIFO(status.st_mode));
    assert_int_equal(fc_file_write(path, fc_span_str("text"), 0600, true), FC_E_KNOWN);
    close(reader);
    free(path);
}

static void a_link_stays_a_link(void **state)
{
    char *path = tempdir_path(*state, "file"), *link = tempdir_path(*state, "link");
    struct stat status;
    assert_int_equal(fc_file_write(path, fc_span_str("one"), 0600, false), FC_OK);
    assert_int_equal(symlink("file", link), 0);
    assert_int_equal(fc_file_write(link, fc_span_str("two"), 0600, false), FC_OK);
    holds(path, "two");
    assert_int_equal(lstat(link, &status), 0);
    assert_true(S_ISLNK(status.st_mode));
    free(path);
    free(link);
}

static void a_draft_takes_its_place_when_it_is_whole(void **state)
{
    char *path = tempdir_path(*state, "file"), *deep = tempdir_path(*state, "no/file");
    struct fc_file_draft draft;
    assert_int_equal(fc_file_draft_open(deep, &draft), FC_E_MISSING);
    for (int whole = 1; whole >= 0; whole--) {
        assert_int_equal(fc_file_draft_open(path, &draft), FC_OK);
        assert_true(fputs(whole ? "whole" : "ha", draft.stream) >= 0);
        assert_int_equal(fc_file_draft_close(&draft, 0600, whole), FC_OK);
        holds(path, "whole");
        assert_int_equal(files_in(*state), 1);
    }
    free(path);
    free(deep);
}

static int write_on_a_full_disk(void *dir)
{
    static const uint8_t much[64 << 10];
    char *path = tempdir_path(dir, "file");
    if (!child_mount_tmpfs(dir, 32 << 10))
        return CHILD_SKIPPED;
    CHILD_CHECK(fc_file_write(path, fc_span_str("old"), 0600, false) == FC_OK);
    CHILD_CHECK(fc_file_write(path, fc_span(much, sizeof much), 0600, false) == FC_E_FULL);
    struct fc_file_draft draft;
    CHILD_CHECK(fc_file_draft_open(path, &draft) == FC_OK);
    (void)!fwrite(much, 1, sizeof much, draft.stream);
    (void)!fputc('a', draft.stream);
    CHILD_CHECK(fc_file_draft_close(&draft, 0600, true) != FC_OK);
    struct fc_buf bytes = {};
    CHILD_CHECK(fc_file_read(path, 10, &bytes) == FC_OK);
    CHILD_CHECK(fc_span_eq(fc_buf_span(&bytes), fc_span_str("old")));
    fc_buf_finish(&bytes);
    free(path);
    CHILD_CHECK(files_in(dir) == 1);
    return CHILD_OK;
}

static void a_full_disk_leaves_the_old_file(void **state)
{
    int result = child_run(write_on_a_full_disk, *state);
    if (result == CHILD_SKIPPED)
        skip_because("only root can mount a small file system to fill");
    assert_int_equal(result, CHILD_OK);
}

static int copy_standard(void *dir)
{
    char *from = tempdir_path(dir, "from"), *to = tempdir_path(dir, "to");
    struct fc_buf bytes = {};
    CHILD_CHECK(fc_file_write(from, fc_span_str("through\n"), 0600, true) == FC_OK);
    CHILD_CHECK(dup2(open(from, O_RDONLY | O_CLOEXEC), STDIN_FILENO) == STDIN_FILENO);
    CHILD_CHECK(dup2(open(to, O_WRONLY | O_CREAT | O_CLOEXEC, 0600), STDOUT_FILENO) ==
                STDOUT_FILENO);
    CHILD_CHECK(fc_file_read("-", 8, &bytes) == FC_OK);
    CHILD_CHECK(fc_file_write("-", fc_buf_span(&bytes), 0, false) == FC_OK);
    fc_buf_finish(&bytes);
    free(from);
    free(to);
    return CHILD_OK;
}

static void a_dash_is_standard_input_and_output(void **state)
{
    char *to = tempdir_path(*state, "to");
    assert_int_equal(child_run(copy_standard, *state), CHILD_OK);
    holds(to, "through\n");
    free(to);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_file_is_read_up_to_its_bound, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(what_cannot_be_read, tempdir_setup, tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_file_is_replaced_or_refused, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_pipe_is_written_to_and_stays, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_link_stays_a_link, tempdir_setup, tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_draft_takes_its_place_when_it_is_whole, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_full_disk_leaves_the_old_file, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_dash_is_standard_input_and_output, tempdir_setup,
                                        tempdir_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
