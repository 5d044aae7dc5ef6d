/* Memory beyond the machine's: what is in it stays as it grows and rests, and the process holds
 * none of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "store/util/os/resident_budget.h"
#include "store/util/os/spill.h"
#include "tests/support/memory.h"
#include "tests/support/sanitized.h"
#include "tests/support/tempdir.h"

enum {
    MIB = 1024 * 1024,
    HEAP_BYTES = 2 * FC_SPILL_BYTES + 8 * MIB, /* which libc may keep for the next time */
};

static void grows_and_rests(void **state)
{
    uint32_t *list = nullptr;
    size_t count = 0, cap = 0;
    double before = own_memory("RssAnon:");
    (void)state;
    for (; count < 30 * MIB; count++) { /* 120 MiB */
        if (!fc_spill_room(list, count, cap))
            fail_msg("no room for %zu", count);
        list[count] = (uint32_t)count * 7;
    }
    assert_true(SANITIZED || own_memory("RssAnon:") - before < HEAP_BYTES);
    fc_spill_rest(list, cap * sizeof *list);
    assert_true(own_memory("RssFile:") < 32 * MIB);
    for (size_t i = 0; i < count; i++)
        if (list[i] != (uint32_t)i * 7)
            fail_msg("%zu is %u", i, list[i]);
    fc_spill_free(list, cap * sizeof *list);
}

/* Whoever expects a little at a time does not have it moved each time. */
static void room_is_made_at_once(void **state)
{
    uint32_t *list = nullptr;
    size_t cap = 0;
    (void)state;
    fc_spill_expect(list, 1000, cap);
    assert_int_equal(cap, 1000);
    list[999] = 7;
    fc_spill_expect(list, 1000, cap);
    assert_int_equal(cap, 1000);
    fc_spill_expect(list, 1001, cap);
    assert_true(cap == 2000 && list[999] == 7);
    fc_spill_free(list, cap * sizeof *list);
}

/* Without a place for files it is memory like any other. */
static void needs_no_disk(void **state)
{
    enum { BYTES = FC_SPILL_BYTES + 1 };
    (void)state;
    assert_int_equal(setenv("TMPDIR", "/nowhere", 1), 0);
    uint8_t *memory = fc_spill_alloc(BYTES);
    assert_int_equal(unsetenv("TMPDIR"), 0);
    assert_non_null(memory);
    assert_int_equal(memory[0] + memory[BYTES - 1], 0);
    memory[BYTES - 1] = 5;
    fc_spill_rest(memory, BYTES);
    assert_int_equal(memory[BYTES - 1], 5);
    fc_spill_free(memory, BYTES);
}

/* No file stays behind. */
static void leaves_nothing(void **state)
{
    char *folder = tempdir_create();
    (void)state;
    assert_int_equal(setenv("TMPDIR", folder, 1), 0);
    void *memory = fc_spill_alloc(FC_SPILL_BYTES + 1);
    assert_int_equal(unsetenv("TMPDIR"), 0);
    assert_non_null(memory);
    assert_int_equal(rmdir(folder), 0); /* not even while it is there */
    fc_spill_free(memory, FC_SPILL_BYTES + 1);
    free(folder);
}

static void texts_have_no_end(void **state)
{
    enum { BLOCKS = 100 };
    static char block[MIB];
    char *folder = tempdir_create(), *path = tempdir_path(folder, "text");
    struct fc_spill_text text = {};
    FILE *file = fopen(path, "we");
    (void)state;
    assert_non_null(file);
    for (int i = 0; i < BLOCKS; i++) {
        memset(block, 'a' + i % 26, sizeof block);
        assert_int_equal(fwrite(block, 1, sizeof block, file), sizeof block);
    }
    assert_int_equal(fclose(file), 0);
    double before = own_memory("RssAnon:");
    assert_int_equal(fc_spill_text_add(&text, fc_span_str("begun")), FC_OK);
    assert_int_equal(fc_spill_text_load(&text, path), FC_OK);
    assert_true(own_memory("RssAnon:") - before < HEAP_BYTES);
    assert_int_equal(text.len, BLOCKS * MIB + 5);
    assert_memory_equal(text.bytes, "begunaaa", 8);
    for (int i = 0; i < BLOCKS; i++)
        assert_int_equal(text.bytes[5 + (size_t)(i + 1) * MIB - 1], 'a' + i % 26);
    fc_spill_text_finish(&text);
    assert_int_equal(fc_spill_text_map(&text, path), FC_OK);
    assert_true(own_memory("RssAnon:") - before < HEAP_BYTES);
    assert_int_equal(text.len, BLOCKS * MIB);
    assert_int_equal(text.bytes[text.len - 1], 'a' + (BLOCKS - 1) % 26);
    assert_int_equal(fc_spill_text_add(&text, fc_span_str("ended")), FC_OK); /* now it is copied */
    assert_memory_equal(text.bytes + text.len - 6, "vended", 6);
    fc_spill_text_finish(&text);
    assert_int_equal(fc_spill_text_map(&text, "/nowhere/at/all"), FC_E_MISSING);
    assert_int_equal(fc_spill_text_load(&text, folder), FC_E_IO);
    assert_int_equal(errno, EISDIR);
    fc_spill_text_finish(&text);
    assert_int_equal(fc_spill_text_load(&text, "/nowhere/at/all"), FC_E_MISSING);
    free(path);
    tempdir_destroy(folder);
}

/* Pages of files leave the process and keep their content; other memory is left alone. */
static void keeps_to_a_budget(void **state)
{
    enum { BYTES = 160 * MIB, SMALL_BYTES = 4 * MIB, STRIDE = 4096 };
    uint8_t *private = fc_spill_alloc(SMALL_BYTES);
    (void)state;
    assert_non_null(private);
    memset(private, 9, SMALL_BYTES);
    fc_resident_budget_start(MIB);
    assert_false(fc_resident_is_tight());
    uint8_t *large = fc_spill_alloc(BYTES), *small = fc_spill_alloc(SMALL_BYTES);
    assert_true(large && small && fc_resident_is_tight());
    memset(small, 7, SMALL_BYTES);
    for (size_t at = 0; at < BYTES; at += STRIDE) {
        large[at] = (uint8_t)(at / STRIDE % 251);
        fc_resident_step();
    }
    assert_true(own_memory("RssFile:") + own_memory("RssShmem:") < BYTES / 2.0);
    for (size_t at = 0; at < BYTES; at += STRIDE)
        assert_int_equal(large[at], at / STRIDE % 251);
    assert_true(private[SMALL_BYTES - 1] == 9 && small[SMALL_BYTES - 1] == 7);
    fc_spill_free(large, BYTES);
    fc_spill_free(small, SMALL_BYTES);
    assert_false(fc_resident_is_tight());
    fc_resident_budget_stop();
    fc_spill_free(private, SMALL_BYTES);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(room_is_made_at_once), cmocka_unit_test(grows_and_rests),
        cmocka_unit_test(needs_no_disk),        cmocka_unit_test(leaves_nothing),
        cmocka_unit_test(texts_have_no_end),    cmocka_unit_test(keeps_to_a_budget),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
