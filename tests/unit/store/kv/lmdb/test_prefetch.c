/* Rows that are said to be wanted come into memory together, and no others do. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/kv/core/prefix_view.h"
#include "store/kv/lmdb/format.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/kv/lmdb/prefetch.h"
#include "tests/support/data.h"
#include "tests/support/rng.h"
#include "tests/support/tempdir.h"

#define OK(call) assert_int_equal(call, FC_OK)

/* More are wanted than are gone to side by side. */
enum { ROWS = 24000, EVERY = 40, WANTED = ROWS / EVERY, SIDE = 7, SMALL = 300, LARGE = 6000 };

static struct fc_span key_of(uint64_t number, uint8_t room[8])
{
    fc_put_be64(room, number);
    return fc_span(room, 8);
}

static struct fc_span wanted(const void *first, size_t index, uint8_t room[FC_KV_KEY_BYTES_MAX])
{
    return key_of(*(const uint64_t *)first + index * EVERY, room);
}

static struct fc_kv *open_store(const char *dir, uint64_t large_bytes)
{
    const struct fc_kv_lmdb_config config = {
        .path = dir, .create = true, .large_bytes = large_bytes};
    struct fc_kv *kv;
    OK(fc_kv_lmdb_open(&config, &kv));
    return kv;
}

/* On the other side of a table. Every second of those that are wanted has pages of its own. */
static int set_up(void **state)
{
    static const uint8_t value[LARGE];
    struct fc_txn *txn;
    struct fc_kv_prefix_view side;
    uint8_t room[8];
    *state = tempdir_create();
    struct fc_kv *kv = open_store(*state, 0);
    OK(fc_kv_begin(kv, true, &txn));
    struct fc_txn *view = fc_kv_prefix_view(&side, txn, FC_TABLE_INDEX, SIDE);
    for (uint64_t i = 0; i < ROWS; i++)
        OK(fc_kv_append(view, FC_TABLE_INDEX, key_of(i, room),
                        fc_span(value, i % EVERY == 0 && i / EVERY % 2 == 0 ? LARGE : SMALL)));
    OK(fc_kv_commit(txn));
    fc_kv_close(kv);
    return 0;
}

static void push_out(const char *dir)
{
    char *path = tempdir_path(dir, "data.mdb");
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    assert_int_equal(posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED), 0);
    close(fd);
    free(path);
}

/* How often this thread had to ask the disk for a page, when it touched one. */
static long faults(void)
{
    struct rusage usage;
    assert_int_equal(getrusage(RUSAGE_THREAD, &usage), 0);
    return usage.ru_majflt;
}

static void read_rows(struct fc_txn *txn, uint64_t first)
{
    uint8_t room[FC_KV_KEY_BYTES_MAX];
    struct fc_span value;
    for (size_t i = 0; i < WANTED; i++) {
        OK(fc_kv_get(txn, FC_TABLE_INDEX, wanted(&first, i, room), &value));
        assert_int_equal(value.data[0] | value.data[value.len - 1], 0);
    }
}

static void rows_come_together(void **state)
{
    const uint64_t first = 0;
    struct fc_txn *txn;
    struct fc_kv_prefix_view side;
    struct fc_kv *kv = open_store(*state, 1 << 20);
    push_out(*state);
    OK(fc_kv_begin(kv, false, &txn));
    struct fc_txn *view = fc_kv_prefix_view(&side, txn, FC_TABLE_INDEX, SIDE);
    long before = faults();
    fc_kv_prefetch(view, FC_TABLE_INDEX, &(struct fc_kv_keys){WANTED, &first, wanted});
    read_rows(view, first);
    long told = faults() - before;
    read_rows(view, EVERY / 2);
    long untold = faults() - before - told;
    fc_kv_abort(txn);
    fc_kv_close(kv);
    if (told == 0 && untold == 0)
        skip_because("the temporary folder is in memory, so no page is read from a disk");
    assert_in_range(told, 1, WANTED / 20);
    assert_in_range(untold, WANTED / 2, 2 * (long)WANTED);
}

static struct fc_span never(const void *ctx, size_t index, uint8_t room[FC_KV_KEY_BYTES_MAX])
{
    (void)ctx;
    fail_msg("key %zu was made", index);
    return key_of(0, room);
}

static void a_small_store_makes_no_key(void **state)
{
    struct fc_txn *txn;
    struct fc_kv *kv = open_store(*state, 0);
    OK(fc_kv_begin(kv, true, &txn));
    fc_kv_prefetch(txn, FC_TABLE_INDEX, &(struct fc_kv_keys){WANTED, nullptr, never});
    fc_kv_abort(txn);
    fc_kv_close(kv);
}

/* Pages of noise that say they are of a tree, before one that must not be touched. */
static void damage_leads_nowhere_outside(void **state)
{
    (void)state;
    enum { PAGES = 8, ROUNDS = 3000 };
    const uint64_t first = 0;
    uint64_t rng = 1;
    size_t page_bytes = (size_t)sysconf(_SC_PAGESIZE), bytes = (PAGES + 1) * page_bytes;
    uint8_t *data =
        mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    assert_int_equal(mprotect(data + PAGES * page_bytes, page_bytes, PROT_NONE), 0);
    const struct fc_lmdb_map map = {data, (uint32_t)page_bytes, PAGES};
    for (unsigned round = 0; round < ROUNDS; round++) {
        for (size_t at = 0; at < PAGES * page_bytes; at += 2) {
            uint32_t most = (const uint32_t[]){1, 1, 2 * PAGES, 8192}[test_rng_below(&rng, 4)];
            memcpy(data + at, &(uint16_t){(uint16_t)test_rng_below(&rng, most)}, 2);
        }
        for (size_t i = 0; i < PAGES; i++) {
            struct page_header header = {.flags = (uint16_t)(1 + test_rng_below(&rng, 2))};
            header.u.room.lower = (uint16_t)test_rng_below(&rng, round % 2 ? 24 : 8192);
            memcpy(data + i * page_bytes, &header, sizeof header);
        }
        const struct table table = {.depth = 4, .root = test_rng_below(&rng, PAGES + 1)};
        fc_lmdb_prefetch(&map, fc_span(&table, sizeof table),
                         &(struct fc_kv_keys){WANTED, &first, wanted});
    }
    assert_int_equal(munmap(data, bytes), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_come_together),
        cmocka_unit_test(a_small_store_makes_no_key),
        cmocka_unit_test(damage_leads_nowhere_outside),
    };
    setenv("TMPDIR", "/var/tmp", 0); /* /tmp may be in memory */
    return cmocka_run_group_tests(tests, set_up, tempdir_teardown);
}
