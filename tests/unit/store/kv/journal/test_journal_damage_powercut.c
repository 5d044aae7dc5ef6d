/* A store that crashed and whose journal was then damaged: flipped bits, truncation, deletion. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/kv/lmdb/pages.h"
#include "tests/support/iolog.h"
#include "tests/support/numbered.h"
#include "tests/support/powercut.h"
#include "tests/support/tempdir.h"

#define OK(call) assert_int_equal(call, FC_OK)

/* Commit 1 creates the store, so transaction n is commit n + 1. */
enum { SYNCED = 3, TXNS = 7 };

/* A store after TXNS transactions whose journal needs the records of those after SYNCED. */
struct crash {
    char *dir, *store, *journal, *data;
    struct fc_buf records, base, newest; /* the journal; the data file after SYNCED, after TXNS */
    size_t starts[TXNS - SYNCED];
};

static void read_file(const char *path, struct fc_buf *bytes)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    size_t len = (size_t)lseek(fd, 0, SEEK_END);
    fc_buf_clear(bytes);
    assert_int_equal(pread(fd, fc_buf_extend(bytes, len), len, 0), len);
    close(fd);
}

static void write_file(const char *path, struct fc_span bytes)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    assert_int_equal(write(fd, bytes.data, bytes.len), bytes.len);
    close(fd);
}

static enum fc_err open_store(const char *path, struct fc_lmdb_damage *damage, struct fc_kv **kv)
{
    struct fc_kv_lmdb_config config = {.path = path, .damage = damage};
    return fc_kv_lmdb_open(&config, kv);
}

/* Which base a real record names depends on when the syncer ran. So the latest record's changes are
 * written again with the one base that this test wants. */
static void copy_record(struct crash *crash, uint64_t number, const struct fc_journal_state *base)
{
    struct fc_journal_left left;
    assert_int_equal(fc_journal_read(crash->store, &left), 0);
    crash->starts[number - SYNCED - 1] = crash->records.len;
    fc_journal_part_write(left.last, 0, base, fc_buf_span(&left.changes[left.count - 1]),
                          &crash->records);
    fc_journal_left_finish(&left);
}

static void commit(struct fc_kv *kv, uint64_t number)
{
    struct fc_txn *txn;
    OK(fc_kv_begin(kv, true, &txn));
    OK(numbered_write(txn, number));
    OK(fc_kv_commit(txn));
}

static int set_up(void **state)
{
    struct crash *crash = *state = calloc(1, sizeof *crash);
    struct fc_journal_state base;
    struct fc_kv *kv;
    struct fc_txn *holds_base;
    crash->dir = tempdir_create();
    crash->store = tempdir_path(crash->dir, "store");
    crash->journal = tempdir_path(crash->store, "journal");
    crash->data = tempdir_path(crash->store, "data.mdb");
    struct fc_kv_lmdb_config config = {.path = crash->store, .create = true, .journal = true};
    OK(fc_kv_lmdb_open(&config, &kv));
    for (uint64_t number = 1; number <= SYNCED; number++)
        commit(kv, number);
    read_file(crash->data, &crash->base);
    int fd = open(crash->data, O_RDONLY | O_CLOEXEC);
    OK(fc_lmdb_pages_head(fd, &base.number, base.head));
    close(fd);
    OK(fc_kv_begin(kv, false, &holds_base));
    for (uint64_t number = SYNCED + 1; number <= TXNS; number++) {
        commit(kv, number);
        copy_record(crash, number, &base);
    }
    read_file(crash->data, &crash->newest);
    fc_kv_abort(holds_base);
    fc_kv_close(kv);
    return 0;
}

static int tear_down(void **state)
{
    struct crash *crash = *state;
    fc_buf_finish(&crash->records);
    fc_buf_finish(&crash->base);
    fc_buf_finish(&crash->newest);
    free(crash->store);
    free(crash->journal);
    free(crash->data);
    tempdir_destroy(crash->dir);
    free(crash);
    return 0;
}

static void flip(struct crash *crash, size_t at)
{
    crash->records.data[at] ^= 4;
    write_file(crash->journal, fc_buf_span(&crash->records));
    crash->records.data[at] ^= 4;
}

/* After a power cut that kept the two first pages of the newest commit, and none of its others. */
static void write_newest_head_alone(const struct crash *crash)
{
    write_file(crash->data, fc_buf_span(&crash->base));
    size_t len = 2 * (size_t)sysconf(_SC_PAGESIZE);
    int fd = open(crash->data, O_WRONLY | O_CLOEXEC);
    assert_int_equal(write(fd, crash->newest.data, len), len);
    close(fd);
}

static void expect_refusal(const char *store)
{
    struct fc_lmdb_damage damage = {.repair = false};
    struct fc_kv *kv;
    assert_int_equal(open_store(store, &damage, &kv), FC_E_CORRUPT);
    assert_true(damage.found);
}

static void expect_contents(const char *store, uint64_t transactions)
{
    struct fc_kv *kv;
    uint64_t last = 0;
    OK(open_store(store, nullptr, &kv));
    OK(fc_kv_check(kv));
    assert_true(numbered_holds(kv, &last));
    assert_int_equal(last, transactions);
    commit(kv, last + 1);
    fc_kv_close(kv);
}

static void count_change(void *ctx, enum fc_table table, struct fc_span key)
{
    (void)key;
    *(unsigned *)ctx += table == FC_TABLE_META;
}

/* Returns how many of the lost transactions were reported change by change. */
static unsigned expect_repair(const char *store, uint64_t kept, uint64_t lost)
{
    unsigned reported = 0;
    struct fc_lmdb_damage damage = {.repair = true, .lost_change = count_change, .ctx = &reported};
    struct fc_kv *kv;
    expect_refusal(store);
    OK(open_store(store, &damage, &kv));
    fc_kv_close(kv);
    assert_true(damage.found);
    assert_int_equal(damage.kept, kept + 1);
    assert_int_equal(damage.lost, lost);
    expect_refusal(store); /* until the caller has done its part */
    OK(fc_lmdb_repair_end(store));
    expect_contents(store, kept);
    return reported;
}

/* The number, place and length of a block; the hash, number, base, head and changes of a record. */
static const size_t fields[] = {7, 11, 15, 16, 55, 63, 100, 200};

static void a_gap_loses_what_follows_it(void **state)
{
    struct crash *crash = *state;
    for (uint64_t record = 0; record < TXNS - SYNCED - 1; record++) {
        for (size_t i = record; i < sizeof fields / sizeof fields[0]; i += record + 1) {
            if (i % 2)
                write_newest_head_alone(crash);
            else
                write_file(crash->data, fc_buf_span(&crash->newest));
            flip(crash, crash->starts[record] + fields[i]);
            uint64_t lost = TXNS - SYNCED - record;
            assert_int_equal(expect_repair(crash->store, SYNCED + record, lost), lost - 1);
        }
    }
}

static void a_complete_data_file_does_without_the_end(void **state)
{
    struct crash *crash = *state;
    const size_t last = crash->starts[TXNS - SYNCED - 1];
    const size_t lengths[] = {0, 100, crash->starts[1], last + 100};
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        write_file(crash->data, fc_buf_span(&crash->newest));
        write_file(crash->journal, fc_span(crash->records.data, lengths[i]));
        expect_repair(crash->store, TXNS, 0);
    }
    write_file(crash->data, fc_buf_span(&crash->newest));
    flip(crash, last + 200);
    expect_repair(crash->store, TXNS, 0);
    write_file(crash->data, fc_buf_span(&crash->newest)); /* and there is no journal at all */
    expect_repair(crash->store, TXNS, 0);
}

static void an_incomplete_one_goes_back(void **state)
{
    struct crash *crash = *state;
    write_newest_head_alone(crash);
    flip(crash, crash->starts[TXNS - SYNCED - 1] + 200);
    expect_repair(crash->store, TXNS - 1, 1);
    write_newest_head_alone(crash);
    write_file(crash->journal, fc_span(crash->records.data, crash->starts[1]));
    expect_repair(crash->store, SYNCED + 1, TXNS - SYNCED - 1);
}

static void without_a_good_commit_nothing_is_changed(void **state)
{
    struct crash *crash = *state;
    struct fc_lmdb_damage damage = {.repair = true};
    struct fc_buf before = {}, after = {};
    struct fc_kv *kv;
    write_newest_head_alone(crash);
    write_file(crash->journal, fc_span("", 0));
    read_file(crash->data, &before);
    assert_int_equal(open_store(crash->store, &damage, &kv), FC_E_CORRUPT);
    read_file(crash->data, &after);
    assert_true(damage.found && fc_span_eq(fc_buf_span(&before), fc_buf_span(&after)));
    fc_buf_finish(&before);
    fc_buf_finish(&after);
}

static void a_store_without_a_mark_is_recovered_or_repaired(void **state)
{
    struct crash *crash = *state;
    for (int damaged = 0; damaged < 2; damaged++) {
        write_newest_head_alone(crash);
        int fd = open(crash->data, O_WRONLY | O_CLOEXEC);
        assert_int_equal(fc_lmdb_pages_mark(fd, FC_JOURNAL_NONE), 0);
        close(fd);
        if (damaged) {
            flip(crash, crash->starts[1] + 200);
            expect_repair(crash->store, SYNCED + 1, TXNS - SYNCED - 1);
        } else {
            write_file(crash->journal, fc_buf_span(&crash->records));
            expect_contents(crash->store, TXNS);
        }
    }
}

static void a_repair_can_be_interrupted(void **state)
{
    struct crash *crash = *state;
    struct fc_lmdb_damage damage = {.repair = true};
    struct fc_kv *kv;
    char *after = tempdir_create(), *store = tempdir_path(after, "store");
    tempdir_clear(crash->dir);
    iolog_start(crash->dir);
    OK(fc_lmdb_make_dir(crash->store));
    write_file(crash->data, fc_buf_span(&crash->newest));
    flip(crash, crash->starts[2] + 200);
    const char *const paths[] = {crash->data, crash->journal, crash->store};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        int fd = open(paths[i], O_RDONLY | O_CLOEXEC);
        assert_int_equal(fsync(fd), 0);
        close(fd);
    }
    iolog_mark(1);
    OK(open_store(crash->store, &damage, &kv));
    fc_kv_close(kv);
    struct iolog *log = iolog_stop();
    for (size_t cut = 1; cut <= log->count; cut++) {
        if (powercut_acknowledged(log, cut) == 0)
            continue;
        tempdir_clear(after);
        powercut_replay(log, &(struct powercut){cut, cut % POWERCUT_KEPT_COUNT, cut, false}, after);
        expect_refusal(store);
        OK(open_store(store, &damage, &kv));
        fc_kv_close(kv);
        OK(fc_lmdb_repair_end(store));
        expect_contents(store, SYNCED + 2);
    }
    iolog_destroy(log);
    free(store);
    tempdir_destroy(after);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_gap_loses_what_follows_it),
        cmocka_unit_test(a_complete_data_file_does_without_the_end),
        cmocka_unit_test(an_incomplete_one_goes_back),
        cmocka_unit_test(without_a_good_commit_nothing_is_changed),
        cmocka_unit_test(a_store_without_a_mark_is_recovered_or_repaired),
        cmocka_unit_test(a_repair_can_be_interrupted),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
