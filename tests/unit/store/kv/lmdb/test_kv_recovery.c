/* Opening a store whose journal must be replayed, on a full disk or beside another reader. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <cmocka.h>
#include <lmdb.h>

#include "store/kv/lmdb/lmdb.h"
#include "tests/support/child.h"
#include "tests/support/numbered.h"
#include "tests/support/tempdir.h"

#define OK(call) assert_int_equal(call, FC_OK)

enum { DIRECT = 5, COMMITS = 30, ROW_BYTES = 16 * 1024 };

struct store {
    char *dir, *path, *data;
    struct fc_lmdb_damage damage;
    struct fc_kv *kv;
};

static int setup(void **state)
{
    struct store *store = *state = calloc(1, sizeof *store);
    store->dir = tempdir_create();
    store->path = tempdir_path(store->dir, "store");
    store->data = tempdir_path(store->path, "data.mdb");
    return 0;
}

static int teardown(void **state)
{
    struct store *store = *state;
    fc_kv_close(store->kv);
    free(store->data);
    free(store->path);
    tempdir_destroy(store->dir);
    free(store);
    return 0;
}

static enum fc_err reopen(struct store *store, bool journal)
{
    const struct fc_kv_lmdb_config config = {.path = store->path,
                                             .create = true,
                                             .journal = journal,
                                             .defers = true,
                                             .direct_commits = DIRECT,
                                             .damage = &store->damage};
    fc_kv_close(store->kv);
    return fc_kv_lmdb_open(&config, &store->kv);
}

/* Also writes a large row under `key`. */
static enum fc_err commit(struct fc_kv *kv, uint64_t number, uint8_t key)
{
    static const uint8_t value[ROW_BYTES];
    struct fc_txn *txn = nullptr;
    enum fc_err err = fc_kv_begin(kv, true, &txn);
    if (!err)
        err = numbered_write(txn, number);
    if (!err)
        err = fc_kv_put(txn, FC_TABLE_LOCAL, fc_span(&key, 1), fc_span(value, sizeof value));
    if (!err)
        return fc_kv_commit(txn);
    fc_kv_abort(txn);
    return err;
}

static bool holds(struct fc_kv *kv, uint64_t commits)
{
    struct fc_kv_stat stat;
    uint64_t last = 0;
    return fc_kv_check(kv) == FC_OK && numbered_holds(kv, &last) && last == commits &&
           fc_kv_stat(kv, &stat) == FC_OK && stat.rows[FC_TABLE_LOCAL] == commits;
}

static uint64_t commit_number(struct fc_kv *kv)
{
    struct fc_txn *txn;
    CHILD_CHECK(fc_kv_begin(kv, false, &txn) == FC_OK);
    uint64_t number = fc_kv_txn_number(txn);
    fc_kv_abort(txn);
    return number;
}

static off_t file_bytes(const struct store *store)
{
    struct stat file = {};
    return stat(store->data, &file) == 0 ? file.st_size : -1;
}

static void limit_files(rlim_t bytes)
{
    struct rlimit limit;
    CHILD_CHECK(signal(SIGXFSZ, SIG_IGN) != SIG_ERR && getrlimit(RLIMIT_FSIZE, &limit) == 0);
    limit.rlim_cur = bytes < limit.rlim_max ? bytes : limit.rlim_max;
    CHILD_CHECK(setrlimit(RLIMIT_FSIZE, &limit) == 0);
}

/* In a child. The deferred rows are larger than the whole file, so no flush fits into it. */
static int commit_and_crash(void *context)
{
    struct store *store = context;
    CHILD_CHECK(reopen(store, true) == FC_OK);
    for (uint64_t number = 1; number <= COMMITS; number++)
        CHILD_CHECK(commit(store->kv, number, (uint8_t)number) == FC_OK);
    CHILD_CHECK(file_bytes(store) < (off_t)(COMMITS - DIRECT) * ROW_BYTES);
    _exit(CHILD_OK);
}

static int open_on_a_full_disk(void *context)
{
    struct store *store = context;
    char *path = tempdir_path(store->dir, "backup");
    struct fc_kv *backup = nullptr;
    limit_files((rlim_t)file_bytes(store));
    for (int journal = 0; journal < 2; journal++) { /* as a command opens it, and as a node */
        CHILD_CHECK(reopen(store, journal) == FC_OK && holds(store->kv, COMMITS));
        CHILD_CHECK(commit(store->kv, COMMITS + 1, 0) == FC_E_FULL);
        CHILD_CHECK(fc_kv_lmdb_flush(store->kv) == FC_E_FULL && holds(store->kv, COMMITS));
    }
    const uint64_t number = commit_number(store->kv);
    limit_files((rlim_t)file_bytes(store) + (rlim_t)8 * ROW_BYTES); /* still too little */
    CHILD_CHECK(commit(store->kv, COMMITS + 1, 0) == FC_E_FULL && holds(store->kv, COMMITS));
    CHILD_CHECK(commit_number(store->kv) == number);

    limit_files(RLIM_INFINITY);
    CHILD_CHECK(fc_kv_backup(store->kv, path) == FC_OK);
    CHILD_CHECK(fc_kv_lmdb_open(&(struct fc_kv_lmdb_config){.path = path}, &backup) == FC_OK);
    CHILD_CHECK(holds(backup, COMMITS));
    CHILD_CHECK(commit(store->kv, COMMITS + 1, 0) == FC_OK && holds(store->kv, COMMITS + 1));
    CHILD_CHECK(commit_number(store->kv) == number + 1);
    _exit(CHILD_OK);
}

static void a_full_disk_stops_only_writes(void **state)
{
    struct store *store = *state;
    assert_int_equal(child_run(commit_and_crash, store), CHILD_OK);
    assert_int_equal(child_run(open_on_a_full_disk, store), CHILD_OK);
    OK(reopen(store, true));
    assert_true(holds(store->kv, COMMITS + 1));
}

/* Another program, which holds a snapshot of the closed store until it is killed. */
static pid_t start_reader(struct store *store)
{
    int ready[2];
    char byte = 0;
    OK(reopen(store, false));
    fc_kv_close(store->kv);
    store->kv = nullptr;
    assert_int_equal(pipe(ready), 0);
    pid_t reader = fork();
    if (reader == 0) {
        MDB_env *env;
        MDB_txn *txn;
        CHILD_CHECK(mdb_env_create(&env) == 0);
        CHILD_CHECK(mdb_env_open(env, store->data, MDB_NOSUBDIR | MDB_RDONLY, 0) == 0);
        CHILD_CHECK(mdb_txn_begin(env, nullptr, MDB_RDONLY, &txn) == 0);
        CHILD_CHECK(write(ready[1], &byte, 1) == 1);
        sleep(60);
        _exit(CHILD_FAILED);
    }
    close(ready[1]);
    assert_int_equal(read(ready[0], &byte, 1), 1);
    close(ready[0]);
    return reader;
}

static void stop_reader(pid_t reader)
{
    assert_int_equal(kill(reader, SIGKILL), 0);
    assert_int_equal(waitpid(reader, nullptr, 0), reader);
}

static void recovery_waits_for_another_reader(void **state)
{
    struct store *store = *state;
    pid_t reader = start_reader(store);
    assert_int_equal(child_run(commit_and_crash, store), CHILD_OK);
    enum fc_err err = reopen(store, true);
    stop_reader(reader);
    assert_int_equal(err, FC_E_LOCKED);
    assert_true(store->damage.shared && !store->damage.found);
    assert_int_equal(store->damage.shared_pid, reader);
    OK(reopen(store, true));
    assert_true(holds(store->kv, COMMITS));
}

static void a_dead_reader_pins_no_pages(void **state)
{
    struct store *store = *state;
    pid_t reader = start_reader(store);
    OK(reopen(store, false));
    stop_reader(reader);
    OK(fc_kv_lmdb_tick(store->kv, 0));
    for (uint64_t number = 1; number <= COMMITS; number++)
        OK(commit(store->kv, number, 0));
    assert_true(file_bytes(store) < (off_t)COMMITS * ROW_BYTES);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_full_disk_stops_only_writes, setup, teardown),
        cmocka_unit_test_setup_teardown(recovery_waits_for_another_reader, setup, teardown),
        cmocka_unit_test_setup_teardown(a_dead_reader_pins_no_pages, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
