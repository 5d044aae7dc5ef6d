/* Documents in files and folders: which are found, in what order, and up to what size. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/formats/input/documents.h"
#include "store/util/limits.h"
#include "store/util/os/file.h"
#include "tests/support/tempdir.h"

struct seen {
    char places[64][512];
    size_t count, faults;
};

static enum fc_err take(void *ctx, const char *place, struct fc_span bytes)
{
    struct seen *seen = ctx;
    assert_true(seen->count < 64);
    snprintf(seen->places[seen->count++], 512, "%s=%zu", place, bytes.len);
    return FC_OK;
}

static void fault(void *ctx, const char *place, const char *text)
{
    struct seen *seen = ctx;
    seen->faults++;
    assert_true(strlen(place) > 0 && strlen(text) > 0);
}

static void write_file(const char *dir, const char *name, const char *text)
{
    char *path = tempdir_path(dir, name);
    assert_int_equal(fc_file_write(path, fc_span_str(text), 0644, false), FC_OK);
    free(path);
}

static bool ends(const char *text, const char *end)
{
    size_t len = strlen(text), tail = strlen(end);
    return len >= tail && strcmp(text + len - tail, end) == 0;
}

static void documents_are_found_in_order(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *deep = tempdir_path(dir, "b");
    struct seen seen = {};
    struct fc_documents documents = {.ctx = &seen, .each = take, .fault = fault};
    uint64_t skipped = 0;
    mkdir(deep, 0700);
    write_file(dir, "c.json", "{}");
    write_file(dir, "a.jwt", "eyJ");
    write_file(dir, ".hidden.json", "{}");
    write_file(dir, "notes.txt", "x");
    write_file(deep, "lines.ndjson", "{\"a\":1}\r\n\n  \n{\"b\":22}");
    assert_int_equal(fc_documents_read(&documents, dir, &skipped), FC_OK);
    assert_int_equal(seen.count, 4);
    assert_true(ends(seen.places[0], "/a.jwt=3"));
    assert_true(ends(seen.places[1], "/b/lines.ndjson:1=7"));
    assert_true(ends(seen.places[2], "/b/lines.ndjson:4=8"));
    assert_true(ends(seen.places[3], "/c.json=2"));
    assert_int_equal(skipped, 1);
    assert_int_equal(fc_documents_read(&documents, "/nonexistent", &skipped), FC_OK);
    assert_int_equal(seen.faults, 1);

    /* a document at the limit goes through, one byte more does not: whole, and as a line */
    char *large = malloc(FC_CONTENT_BYTES_MAX + 3);
    for (size_t extra = 0; extra < 2; extra++) {
        memset(large, 'x', FC_CONTENT_BYTES_MAX + extra);
        large[FC_CONTENT_BYTES_MAX + extra] = '\0';
        tempdir_clear(dir);
        write_file(dir, "large.json", large);
        large[FC_CONTENT_BYTES_MAX + extra] = '\n';
        large[FC_CONTENT_BYTES_MAX + extra + 1] = '\0';
        write_file(dir, "large.ndjson", large);
        seen = (struct seen){};
        assert_int_equal(fc_documents_read(&documents, dir, &skipped), FC_OK);
        assert_int_equal(seen.count, extra ? 0 : 2);
        assert_int_equal(seen.faults, extra ? 2 : 0);
    }
    free(large);
    free(deep);
    tempdir_destroy(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(documents_are_found_in_order),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
