/* A store with a journal: power cuts and errors at every write and sync, also while it recovers. */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "store/kv/journal/records.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/kv/lmdb/pages.h"
#include "tests/support/iolog.h"
#include "tests/support/numbered.h"
#include "tests/support/powercut.h"
#include "tests/support/tempdir.h"

#define OK(call) assert_int_equal(call, FC_OK)

enum { TXNS = 30, LARGE = 14, GROWS = 22, PAUSE_EVERY = 6, PAUSE_US = 20 * 1000 };

static enum fc_err open_as(const char *dir, bool create, bool journal, struct fc_kv **kv)
{
    char *path = tempdir_path(dir, "store");
    struct fc_kv_lmdb_config config = {
        .path = path, .create = create, .map_bytes = 4 << 20, .journal = journal};
    enum fc_err err = fc_kv_lmdb_open(&config, kv);
    free(path);
    return err;
}

static enum fc_err open_store(const char *dir, bool create, struct fc_kv **kv)
{
    return open_as(dir, create, true, kv);
}

/* Too much for the journal, and few pages. */
static enum fc_err write_much(struct fc_txn *txn)
{
    static const uint8_t value[1024];
    enum fc_err err = FC_OK;
    for (size_t done = 0; done <= FC_JOURNAL_CHANGES_BYTES_MAX && !err; done += sizeof value)
        err = fc_kv_put(txn, FC_TABLE_LOCAL, fc_span_str("much"), fc_span(value, sizeof value));
    return err;
}

/* Among them one that is synced by itself, one for which the map grows, and pauses in which the
 * pages of those before reach the disk. */
static enum fc_err run_txn(struct fc_kv *kv, uint64_t number, bool pauses)
{
    struct fc_txn *txn = nullptr;
    if (pauses && number % PAUSE_EVERY == 0)
        usleep(PAUSE_US);
    enum fc_err err = number == GROWS ? fc_kv_reserve(kv, 8 << 20) : FC_OK;
    if (!err)
        err = fc_kv_begin(kv, true, &txn);
    if (!err)
        err = numbered_write(txn, number);
    if (!err && number == LARGE)
        err = write_much(txn);
    if (!err)
        return fc_kv_commit(txn);
    fc_kv_abort(txn);
    return err;
}

static struct iolog *record_run(const char *dir, uint64_t txns, bool closes)
{
    struct fc_kv *kv;
    iolog_start(dir);
    OK(open_store(dir, true, &kv));
    for (uint64_t number = 1; number <= txns; number++) {
        OK(run_txn(kv, number, true));
        iolog_mark(number);
    }
    if (closes)
        fc_kv_close(kv);
    struct iolog *log = iolog_stop();
    if (!closes)
        fc_kv_close(kv);
    return log;
}

/* Whether it holds all up to `least`, nothing beyond `most`, and goes on from there. */
static bool is_sound(const char *dir, uint64_t least, uint64_t most)
{
    struct fc_kv *kv;
    uint64_t last = 0;
    if (open_store(dir, least == 0, &kv))
        return false;
    bool sound = fc_kv_check(kv) == FC_OK && numbered_holds(kv, &last) && last >= least &&
                 last <= most && run_txn(kv, last + 1, false) == FC_OK;
    fc_kv_close(kv);
    return sound;
}

static void replay(const struct iolog *log, size_t cut, enum powercut_kept kept, const char *dir)
{
    struct powercut powercut = {cut, kept, cut * 100 + kept, false};
    tempdir_clear(dir);
    powercut_replay(log, &powercut, dir);
}

static bool is_marked(const char *dir)
{
    enum fc_journal_mark mark;
    char *path = tempdir_path(dir, "store/data.mdb");
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    assert_int_equal(fc_lmdb_pages_marked(fd, &mark), FC_OK);
    close(fd);
    free(path);
    return mark != FC_JOURNAL_NONE;
}

static void cut_from(const struct iolog *log, size_t first, uint64_t more)
{
    static const enum powercut_kept ways[] = {POWERCUT_NONE, POWERCUT_ALL, POWERCUT_LAST_HALF,
                                              POWERCUT_SOME, POWERCUT_SOME_SECTORS};
    char *after = tempdir_create();
    for (size_t cut = first; cut <= log->count; cut++) {
        uint64_t acknowledged = powercut_acknowledged(log, cut);
        for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
            replay(log, cut, ways[i], after);
            if (!is_sound(after, acknowledged, acknowledged + more))
                fail_msg("cut %zu of %zu, kept %u", cut, log->count, ways[i]);
        }
    }
    tempdir_destroy(after);
}

static void cut_everywhere(void **state)
{
    (void)state;
    char *dir = tempdir_create();
    struct iolog *log = record_run(dir, TXNS, true);
    cut_from(log, 0, 1);
    iolog_destroy(log);
    tempdir_destroy(dir);
}

static void remove_file(const char *dir, const char *name)
{
    char *path = tempdir_path(dir, name);
    assert_int_equal(unlink(path), 0);
    free(path);
}

/* Else the above says nothing of the journal. */
static void without_it_commits_are_lost(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *after = tempdir_create();
    struct iolog *log = record_run(dir, LARGE - 1, false);
    unsigned lost = 0;
    for (size_t cut = 1; cut <= log->count; cut++) {
        if (log->events[cut - 1].kind != IOLOG_MARK)
            continue;
        replay(log, cut, POWERCUT_NONE, after);
        remove_file(after, "store/journal");
        lost += !is_sound(after, powercut_acknowledged(log, cut), TXNS);
    }
    assert_true(lost > 0);
    iolog_destroy(log);
    tempdir_destroy(dir);
    tempdir_destroy(after);
}

static void closed_store_has_none(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "store/journal");
    iolog_destroy(record_run(dir, 3, true));
    assert_int_equal(access(path, F_OK), -1);
    assert_false(is_marked(dir));
    assert_true(is_sound(dir, 3, 3));
    free(path);
    tempdir_destroy(dir);
}

static void sync_file(const char *dir, const char *name)
{
    char *path = tempdir_path(dir, name);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    assert_int_equal(fsync(fd), 0);
    close(fd);
    free(path);
}

/* For a command, which keeps no journal; and while that makes commits, which use the pages of the
 * journal's base again. */
static void cut_while_it_recovers(void **state)
{
    (void)state;
    enum { BEFORE = 11 };
    struct fc_kv *kv;
    char *dir = tempdir_create(), *after = tempdir_create();
    struct iolog *log = record_run(dir, BEFORE, false);
    iolog_start(after);
    replay(log, log->count, POWERCUT_SOME_PAGES, after);
    sync_file(after, "store/data.mdb");
    sync_file(after, "store/journal");
    iolog_mark(BEFORE);
    OK(open_as(after, false, false, &kv));
    for (uint64_t number = BEFORE + 1; number <= LARGE + 1; number++) {
        OK(run_txn(kv, number, false));
        iolog_mark(number);
    }
    fc_kv_close(kv);
    struct iolog *again = iolog_stop();
    size_t first = 1;
    while (again->events[first - 1].kind != IOLOG_MARK)
        first++;
    cut_from(again, first, 1);
    iolog_destroy(again);
    iolog_destroy(log);
    tempdir_destroy(dir);
    tempdir_destroy(after);
}

/* As when an operator puts an older copy of the file back after a crash. */
static void another_file_is_left_as_it_is(void **state)
{
    (void)state;
    char *dir = tempdir_create(), *older = tempdir_create(), *after = tempdir_create();
    char *from = tempdir_path(after, "store/journal"), *to = tempdir_path(older, "store/journal");
    struct iolog *log = record_run(dir, LARGE + 2, false);
    iolog_destroy(record_run(older, 3, true));
    replay(log, log->count, POWERCUT_ALL, after);
    assert_int_equal(link(from, to), 0);
    assert_true(is_sound(older, 3, 3));
    iolog_destroy(log);
    free(from);
    free(to);
    tempdir_destroy(dir);
    tempdir_destroy(older);
    tempdir_destroy(after);
}

/* What was refused is not there, also not after a power cut, and is taken when it comes again. A
 * fault that meets the pages on their way after a commit may be told to nobody. */
static void run_in_spite_of_a_fault(const char *dir, uint64_t txns)
{
    struct fc_kv *kv;
    uint64_t last;
    unsigned errors = 0;
    enum fc_err err;
    while ((err = open_store(dir, true, &kv)))
        assert_true((err == FC_E_FULL || err == FC_E_IO) && ++errors == 1);
    for (uint64_t number = 1; number <= txns; number++) {
        while ((err = run_txn(kv, number, true))) {
            assert_true((err == FC_E_FULL || err == FC_E_IO) && ++errors == 1);
            assert_true(numbered_holds(kv, &last));
            assert_int_equal(last, number - 1);
            iolog_mark(last);
        }
        iolog_mark(number);
    }
    OK(fc_kv_check(kv));
    fc_kv_close(kv);
}

/* False when the run ended before the fault came. */
static bool survives_fault(unsigned nth, enum iolog_fault fault)
{
    char *dir = tempdir_create(), *after = tempdir_create();
    uint64_t before = 0;
    iolog_start(dir);
    iolog_fail(nth, fault);
    run_in_spite_of_a_fault(dir, LARGE + 1);
    bool failed = iolog_failed();
    struct iolog *log = iolog_stop();
    assert_true(is_sound(dir, LARGE + 1, LARGE + 1));
    for (size_t cut = 1; cut <= log->count; cut++) {
        uint64_t number = powercut_acknowledged(log, cut);
        bool refused = log->events[cut - 1].kind == IOLOG_MARK && number == before;
        before = number;
        if (!refused && cut < log->count)
            continue;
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
    assert_true(nth > 4 * LARGE);
}

/* A store that was just copied has pages that no commit of its own would write again. */
static void a_failed_first_sync_is_told(void **state)
{
    (void)state;
    struct fc_kv *kv;
    char *dir = tempdir_create();
    iolog_start(dir);
    OK(open_store(dir, true, &kv));
    iolog_fail(1, IOLOG_FAULT_IO);
    assert_int_equal(run_txn(kv, 1, false), FC_E_IO);
    OK(run_txn(kv, 1, false));
    fc_kv_close(kv);
    iolog_destroy(iolog_stop());
    assert_true(is_sound(dir, 1, 1));
    tempdir_destroy(dir);
}

static enum fc_err put_page(struct fc_kv *kv, uint32_t number)
{
    static const uint8_t value[3000];
    struct fc_txn *txn;
    OK(fc_kv_begin(kv, true, &txn));
    OK(fc_kv_put(txn, FC_TABLE_LOCAL, fc_span(&number, sizeof number),
                 fc_span(value, sizeof value)));
    return fc_kv_commit(txn);
}

/* A crash then must not leave commits to be done again for which there is no room. */
static void a_full_disk_is_left_without_one(void **state)
{
    (void)state;
    enum { FILE_BYTES = 1 << 20 };
    struct fc_kv *kv;
    struct fc_kv_stat stat;
    struct rlimit before;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "store/journal");
    uint32_t taken = 0;
    OK(open_store(dir, true, &kv));
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR && getrlimit(RLIMIT_FSIZE, &before) == 0);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){FILE_BYTES, before.rlim_max}), 0);
    for (unsigned refused = 0; refused < 3;) {
        enum fc_err err = put_page(kv, taken);
        assert_true(err == FC_OK || (err == FC_E_FULL && access(path, F_OK) != 0));
        taken += err == FC_OK;
        refused = err == FC_OK ? 0 : refused + 1;
    }
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_true(taken > FILE_BYTES / 4096 * 3 / 4); /* what was held is used again */
    OK(put_page(kv, taken++));
    OK(put_page(kv, taken++));
    assert_int_equal(access(path, F_OK), 0);
    OK(fc_kv_stat(kv, &stat));
    assert_int_equal(stat.rows[FC_TABLE_LOCAL], taken);
    fc_kv_close(kv);
    free(path);
    tempdir_destroy(dir);
}

static void a_link_in_its_place_is_not_followed(void **state)
{
    (void)state;
    struct fc_kv *kv;
    struct stat about;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "store/journal");
    iolog_destroy(record_run(dir, 1, true));
    assert_int_equal(symlink("data.mdb", path), 0);
    assert_int_equal(open_store(dir, false, &kv), FC_E_IO);
    assert_true(stat(path, &about) == 0 && about.st_size > 0);
    free(path);
    tempdir_destroy(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cut_everywhere),
        cmocka_unit_test(without_it_commits_are_lost),
        cmocka_unit_test(closed_store_has_none),
        cmocka_unit_test(cut_while_it_recovers),
        cmocka_unit_test(another_file_is_left_as_it_is),
        cmocka_unit_test(error_everywhere),
        cmocka_unit_test(a_failed_first_sync_is_told),
        cmocka_unit_test(a_full_disk_is_left_without_one),
        cmocka_unit_test(a_link_in_its_place_is_not_followed),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
