/* A store that defers its commits: power cuts and errors at every write and sync, a damaged batch,
 * and readers on another thread. */
#include <fcntl.h>
#include <malloc.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/kv/journal/records.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/crypto.h"
#include "tests/support/iolog.h"
#include "tests/support/numbered.h"
#include "tests/support/powercut.h"
#include "tests/support/tempdir.h"

#define OK(call) assert_int_equal(call, FC_OK)

enum { TXNS = 12, FLUSH_EVERY = 4, MEDIUM = 6, LARGE = 9, GROWS = 11, MAP_BYTES = 64 << 20 };

static enum fc_err open_store(const char *dir, uint32_t direct_commits, struct fc_kv **kv)
{
    char *path = tempdir_path(dir, "store");
    struct fc_kv_lmdb_config config = {.path = path,
                                       .create = true,
                                       .map_bytes = MAP_BYTES,
                                       .journal = true,
                                       .defers = true,
                                       .direct_commits = direct_commits};
    enum fc_err err = fc_kv_lmdb_open(&config, kv);
    free(path);
    return err;
}

static enum fc_err commit(struct fc_kv *kv, uint64_t number, size_t extra_bytes)
{
    static const uint8_t value[1024];
    struct fc_txn *txn = nullptr;
    enum fc_err err = fc_kv_begin(kv, true, &txn);
    if (!err)
        err = numbered_write(txn, number);
    for (size_t done = 0; done < extra_bytes && !err; done += sizeof value)
        err = fc_kv_put(txn, FC_TABLE_LOCAL, fc_span_str("much"), fc_span(value, sizeof value));
    if (!err)
        return fc_kv_commit(txn);
    fc_kv_abort(txn);
    return err;
}

/* Batches end with a flush, a journalled commit, a synced one, and the growth of the map. */
static enum fc_err run_txn(struct fc_kv *kv, uint64_t number)
{
    enum fc_err err = number % FLUSH_EVERY == 0 ? fc_kv_lmdb_flush(kv) : FC_OK;
    if (!err && number == GROWS)
        err = fc_kv_reserve(kv, MAP_BYTES);
    size_t extra_bytes = number == MEDIUM ? FC_JOURNAL_CHANGES_BYTES_MAX / 3 : 0;
    return err ? err
               : commit(kv, number, number == LARGE ? FC_JOURNAL_CHANGES_BYTES_MAX : extra_bytes);
}

static struct iolog *record_run(const char *dir, uint64_t txns, bool closes)
{
    struct fc_kv *kv;
    iolog_start(dir);
    OK(open_store(dir, 1, &kv));
    for (uint64_t number = 1; number <= txns; number++) {
        OK(run_txn(kv, number));
        iolog_mark(number);
    }
    if (closes)
        fc_kv_close(kv);
    struct iolog *log = iolog_stop();
    if (!closes)
        fc_kv_close(kv);
    return log;
}

static bool is_sound(const char *dir, uint64_t least, uint64_t most)
{
    struct fc_kv *kv;
    uint64_t last = 0;
    if (open_store(dir, 0, &kv))
        return false;
    bool sound =
        fc_kv_check(kv) == FC_OK && numbered_holds(kv, &last) && last >= least && last <= most;
    fc_kv_close(kv);
    return sound;
}

static void replay(const struct iolog *log, size_t cut, enum powercut_kept kept, const char *dir)
{
    tempdir_clear(dir);
    powercut_replay(log, &(struct powercut){cut, kept, cut * 100 + kept, false}, dir);
}

static int open_file(const char *dir, const char *name)
{
    char *path = tempdir_path(dir, name);
    int fd = open(path, O_RDWR | O_CLOEXEC);
    free(path);
    return fd;
}

static bool has_batch(const char *dir)
{
    struct fc_journal_left left;
    char *path = tempdir_path(dir, "store");
    assert_int_equal(fc_journal_read(path, &left), 0);
    fc_journal_left_finish(&left);
    free(path);
    return left.batched;
}

/* Returns how many of the cuts left a batch. */
static unsigned cut_from(const struct iolog *log, size_t first, uint64_t more)
{
    static const enum powercut_kept ways[] = {POWERCUT_NONE, POWERCUT_ALL, POWERCUT_SOME_SECTORS};
    char *after = tempdir_create();
    unsigned batches = 0;
    for (size_t cut = first; cut <= log->count; cut++) {
        uint64_t acknowledged = powercut_acknowledged(log, cut);
        for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
            replay(log, cut, ways[i], after);
            batches += has_batch(after);
            if (!is_sound(after, acknowledged, acknowledged + more))
                fail_msg("cut %zu of %zu, kept %u", cut, log->count, ways[i]);
        }
    }
    tempdir_destroy(after);
    return batches;
}

static void cut_everywhere(void **state)
{
    (void)state;
    char *dir = tempdir_create();
    struct iolog *log = record_run(dir, TXNS, true);
    assert_true(cut_from(log, 0, 1) > TXNS);
    iolog_destroy(log);
    tempdir_destroy(dir);
}

static void sync_file(const char *dir, const char *name)
{
    int fd = open_file(dir, name);
    assert_int_equal(fsync(fd), 0);
    close(fd);
}

static void cut_while_it_recovers(void **state)
{
    (void)state;
    enum { BEFORE = FLUSH_EVERY + 1 };
    struct fc_kv *kv;
    char *dir = tempdir_create(), *after = tempdir_create();
    struct iolog *log = record_run(dir, BEFORE, false);
    iolog_start(after);
    replay(log, log->count, POWERCUT_SOME_PAGES, after);
    sync_file(after, "store/data.mdb");
    sync_file(after, "store/journal");
    iolog_mark(BEFORE);
    OK(open_store(after, 0, &kv));
    fc_kv_close(kv);
    struct iolog *again = iolog_stop();
    size_t first = 1;
    while (again->events[first - 1].kind != IOLOG_MARK)
        first++;
    assert_true(cut_from(again, first, 0) > 0);
    iolog_destroy(again);
    iolog_destroy(log);
    tempdir_destroy(dir);
    tempdir_destroy(after);
}

static uint64_t commit_number(struct fc_kv *kv)
{
    struct fc_txn *txn;
    OK(fc_kv_begin(kv, false, &txn));
    uint64_t number = fc_kv_txn_number(txn);
    fc_kv_abort(txn);
    return number;
}

/* Commit 1 creates the store, so transaction n is commit n + 1. */
static void run_in_spite_of_a_fault(const char *dir)
{
    struct fc_kv *kv;
    uint64_t last;
    unsigned errors = 0;
    enum fc_err err;
    while ((err = open_store(dir, 1, &kv)))
        assert_true((err == FC_E_FULL || err == FC_E_IO) && ++errors == 1);
    for (uint64_t number = 1; number <= TXNS; number++) {
        while ((err = run_txn(kv, number))) {
            assert_true((err == FC_E_FULL || err == FC_E_IO) && ++errors == 1);
            assert_true(numbered_holds(kv, &last));
            assert_int_equal(last, number - 1);
            iolog_mark(last);
        }
        iolog_mark(number);
        assert_int_equal(commit_number(kv), number + 1);
    }
    fc_kv_close(kv);
}

/* What was refused is absent after a power cut too. False: the run ended before the fault came. */
static bool survives_fault(unsigned nth, enum iolog_fault fault)
{
    char *dir = tempdir_create(), *after = tempdir_create();
    uint64_t before = 0;
    bool retried = false;
    iolog_start(dir);
    iolog_fail(nth, fault);
    run_in_spite_of_a_fault(dir);
    bool failed = iolog_failed();
    struct iolog *log = iolog_stop();
    assert_true(is_sound(dir, TXNS, TXNS));
    for (size_t cut = 1; cut <= log->count; cut++) {
        uint64_t number = powercut_acknowledged(log, cut);
        bool marked = log->events[cut - 1].kind == IOLOG_MARK, refused = marked && number == before;
        before = number;
        if (!refused && !(marked && retried) && cut < log->count)
            continue;
        retried = refused;
        replay(log, cut, POWERCUT_NONE, after);
        if (!is_sound(after, number, number))
            fail_msg("fault %u at %u, cut %zu of %zu", fault, nth, cut, log->count);
    }
    iolog_destroy(log);
    tempdir_destroy(dir);
    tempdir_destroy(after);
    return failed;
}

static void error_everywhere(void **state)
{
    (void)state;
    unsigned nth = 1;
    while (survives_fault(nth, IOLOG_FAULT_FULL + nth % 3))
        nth++;
    assert_true(nth > 3 * TXNS);
}

/* Each case lists parts as commit and part number; the base is commit 1. */
static void a_missing_part_is_damage(void **state)
{
    (void)state;
    enum { CLOSES = FC_JOURNAL_PART_CLOSES };
    static const struct {
        uint16_t parts[4][2];
        uint32_t intact, count;
    } cases[] = {
        {{{2, 1}, {2, 2}}, 1, 1},
        {{{3, 1}, {2, 1}, {2, 2}, {2, CLOSES + 3}}, 2, 2},
        {{{2, 2}}, 0, 0},
        {{{2, 1}, {2, CLOSES + 3}}, 0, 0},
        {{{2, 1}, {2, 2}, {3, 0}}, 0, 0},
        {{{2, 0}, {3, 1}, {3, 3}}, 1, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf file = {};
        struct fc_journal_left left;
        for (size_t j = 0; j < 4 && cases[i].parts[j][0] > 0; j++)
            fc_journal_part_write(cases[i].parts[j][0], cases[i].parts[j][1],
                                  &(struct fc_journal_state){.number = 1}, fc_span_str("x"), &file);
        OK(fc_journal_records_read(fc_buf_span(&file), &left));
        assert_int_equal(left.intact, cases[i].intact);
        assert_int_equal(left.count, cases[i].count);
        fc_journal_left_finish(&left);
        fc_buf_finish(&file);
    }
}

/* Version 0.2 deletes a journal without records before it refuses the store. It checks a record's
 * place in the first block, and the hash of what follows that hash. */
static void a_part_is_a_record_for_older_programs(void **state)
{
    (void)state;
    enum { PLACE_AT = 8, HASH_AT = 16, HASHED_AT = 48, HASHED_BYTES = 16 + FC_JOURNAL_HEAD_BYTES };
    struct fc_buf file = {};
    fc_journal_part_write(2, 1, &(struct fc_journal_state){.number = 1}, fc_span_str("x"), &file);
    struct fc_hash sum = fc_hash2("fedcat.journal.1", fc_span(file.data + HASHED_AT, HASHED_BYTES),
                                  fc_span_str("x"));
    assert_int_equal(fc_get_be32(file.data + PLACE_AT), 0);
    assert_memory_equal(file.data + HASH_AT, sum.b, sizeof sum.b);
    fc_buf_finish(&file);
}

/* Later commits delete rows of earlier ones, which are in the file or only in memory. */
static void a_backup_has_what_could_not_be_flushed(void **state)
{
    (void)state;
    enum { DIRECT = 10, ALL = 40 };
    struct fc_kv *kv;
    char *dir = tempdir_create(), *other = tempdir_create(), *path = tempdir_path(other, "store");
    iolog_start(dir);
    OK(open_store(dir, DIRECT, &kv));
    for (uint64_t number = 1; number <= ALL; number++)
        OK(commit(kv, number, 0));
    OK(fc_kv_lmdb_flush(kv)); /* ends the background syncs of the direct commits */
    OK(fc_kv_reserve(kv, MAP_BYTES));
    for (uint64_t number = ALL + 1; number <= (uint64_t)2 * ALL; number++)
        OK(commit(kv, number, 0));
    iolog_fail(1, IOLOG_FAULT_FULL);
    assert_int_equal(fc_kv_lmdb_flush(kv), FC_E_FULL);
    OK(fc_kv_backup(kv, path));
    fc_kv_close(kv);
    iolog_destroy(iolog_stop());
    assert_true(is_sound(other, (uint64_t)2 * ALL, (uint64_t)2 * ALL));
    free(path);
    tempdir_destroy(dir);
    tempdir_destroy(other);
}

/* The deletion finds nothing, but comes when the transaction has grown too large to defer. */
static void a_value_outlives_a_flush_in_its_transaction(void **state)
{
    (void)state;
    static const uint8_t filler[64 * 1024 - 1];
    const struct fc_span key = fc_span_str("key"), text = fc_span_str("a deferred value");
    struct fc_span value;
    struct fc_kv *kv;
    struct fc_txn *txn;
    char *dir = tempdir_create();
    OK(open_store(dir, 0, &kv));
    OK(fc_kv_begin(kv, true, &txn));
    OK(fc_kv_put(txn, FC_TABLE_ENTRY, key, text));
    OK(fc_kv_commit(txn));
    OK(fc_kv_begin(kv, true, &txn));
    OK(fc_kv_put(txn, FC_TABLE_LOCAL, key, fc_span(filler, sizeof filler)));
    OK(fc_kv_get(txn, FC_TABLE_ENTRY, key, &value));
    mallopt(M_PERTURB, 0xa5); /* overwrites what is freed */
    enum fc_err err = fc_kv_del(txn, FC_TABLE_ENTRY, fc_span_str("absent"));
    mallopt(M_PERTURB, 0);
    assert_int_equal(err, FC_E_MISSING);
    assert_true(fc_span_eq(value, text));
    OK(fc_kv_commit(txn));
    fc_kv_close(kv);
    tempdir_destroy(dir);
}

struct watch {
    struct fc_kv_reader *reader;
    _Atomic uint64_t acknowledged;
    atomic_bool ends, wrong;
};

static void *read_on(void *arg)
{
    struct watch *watch = arg;
    struct kv_model model = {};
    for (uint64_t seen = 0, last = 0; !watch->ends && !watch->wrong;) {
        struct fc_txn *txn;
        uint64_t least = watch->acknowledged;
        watch->wrong = fc_kv_reader_begin(watch->reader, &txn) != FC_OK;
        if (watch->wrong)
            break;
        bool right = numbered_last(txn, &last) == FC_OK && last >= least &&
                     fc_kv_txn_number(txn) == last + 1;
        while (seen < last)
            numbered_apply(&model, ++seen);
        watch->wrong = !right || !kv_model_matches(&model, txn, FC_TABLE_ENTRY);
        fc_kv_reader_end(watch->reader);
    }
    kv_model_finish(&model);
    return nullptr;
}

/* The later commits fill several batches without being flushed. */
static void readers_see_each_commit_at_once(void **state)
{
    (void)state;
    enum { FLUSHED = 150, ALL = 300, EXTRA_BYTES = 40 * 1024 };
    struct watch watch = {.acknowledged = 0};
    struct fc_kv *kv;
    pthread_t thread;
    char *dir = tempdir_create();
    OK(open_store(dir, 0, &kv));
    OK(fc_kv_reader_open(kv, &watch.reader));
    assert_int_equal(pthread_create(&thread, nullptr, read_on, &watch), 0);
    for (uint64_t number = 1; number <= ALL; number++) {
        OK(number < FLUSHED ? run_txn(kv, number) : commit(kv, number, EXTRA_BYTES));
        watch.acknowledged = number;
    }
    watch.ends = true;
    pthread_join(thread, nullptr);
    assert_false(watch.wrong);
    fc_kv_reader_close(watch.reader);
    fc_kv_close(kv);
    assert_true(is_sound(dir, ALL, ALL));
    tempdir_destroy(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cut_everywhere),
        cmocka_unit_test(cut_while_it_recovers),
        cmocka_unit_test(error_everywhere),
        cmocka_unit_test(a_missing_part_is_damage),
        cmocka_unit_test(a_part_is_a_record_for_older_programs),
        cmocka_unit_test(a_backup_has_what_could_not_be_flushed),
        cmocka_unit_test(a_value_outlives_a_flush_in_its_transaction),
        cmocka_unit_test(readers_see_each_commit_at_once),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
