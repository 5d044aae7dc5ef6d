/* Scrubbing, judged by the raw files: every content has a marker word of its own, and after a pass
 * the files hold exactly the markers of the contents that the store still has. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <ftw.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/core/replica/priv.h"
#include "store/core/replica/reader.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/priv.h"
#include "store/index/postings/rebuild.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/maintenance/scrub.h"
#include "tests/support/crash.h"
#include "tests/support/publisher.h"
#include "tests/support/replica.h"
#include "tests/support/tempdir.h"

enum { KEYS = 400, MARKERS = 26 * 26 * 26, STEP_BYTES = 24 * 1024, WHOLE = 1 << 20 };

struct world {
    char *dir, *path;
    struct fc_test_federation fed;
    struct fc_test_party party;
    struct fc_test_node node;
    uint64_t random;
    unsigned markers;      /* handed out; the first is 1 */
    unsigned marker[KEYS]; /* of each key's content; 0: it has none */
    bool withheld[KEYS];
};

static void ok(enum fc_err err)
{
    assert_string_equal(fc_err_text(err), fc_err_text(FC_OK));
}

static unsigned draw(struct world *world, unsigned below)
{
    world->random = world->random * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(world->random >> 33) % below;
}

static void open_store(struct world *world)
{
    const struct fc_kv_lmdb_config store = {.path = world->path, .create = true, .journal = true};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .federation = world->fed.id,
                                       .create = true,
                                       .observer = &fc_search_index};
    fc_replica_close(world->node.replica);
    ok(fc_kv_lmdb_open(&store, &config.kv));
    ok(fc_replica_open(&config, &world->node.replica));
    world->node.replica->index->word_prefixes_after = 32;
}

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    world->dir = tempdir_create();
    world->path = tempdir_path(world->dir, "store");
    fc_test_federation_init(&world->fed, "scrub", 3);
    fc_test_party_init(&world->party, &world->fed, "acme");
    open_store(world);
    fc_test_admit(&world->node, &world->fed, &world->party);
    *state = world;
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    fc_replica_close(world->node.replica);
    fc_test_party_finish(&world->party);
    fc_test_federation_finish(&world->fed);
    tempdir_destroy(world->dir);
    free(world->path);
    free(world);
    return 0;
}

/* -- changes ----------------------------------------------------------------------------------- */

/* A marker is "zqzqj", three letters and "k". The endings give the stemmer something to remove, and
 * some contents are too large for a page. */
static char *make_content(struct world *world, unsigned marker)
{
    struct fc_buf text = {};
    char word[16], front[400];
    snprintf(word, sizeof word, "zqzqj%c%c%ck", 'a' + marker / 676 % 26, 'a' + marker / 26 % 26,
             'a' + marker % 26);
    int len = snprintf(front, sizeof front,
                       "{\"@context\":{\"@vocab\":\"http://schema.org/\"},\"@type\":\"Dataset\","
                       "\"name\":\"%sings\",\"keywords\":[\"%s\"],\"publisher\":{\"name\":\"%s\"},"
                       "\"inLanguage\":\"en\",\"description\":\"the %sed data ",
                       word, word, word, word);
    fc_buf_append(&text, front, (size_t)len);
    for (unsigned left = draw(world, 16) ? draw(world, 40) : 2000; left > 0; left--)
        fc_buf_append(&text, front, (size_t)snprintf(front, 16, "%u ", draw(world, 900)));
    fc_buf_append(&text, "\"}", 3);
    ok(fc_buf_check(&text));
    return (char *)text.data;
}

static void name_key(unsigned number, char key[40])
{
    snprintf(key, 40, "https://acme.example/%u", number);
}

/* Puts or deletes `count` keys in a row, in one delta. */
static void change(struct world *world, unsigned first, unsigned count, bool deletes)
{
    struct fc_test_batch batch = {};
    char keys[KEYS][40], *contents[KEYS] = {};
    for (unsigned i = first; i < first + count && i < KEYS; i++) {
        name_key(i, keys[i]);
        if (world->withheld[i] || (deletes && !world->marker[i]))
            continue;
        world->marker[i] = deletes ? 0 : ++world->markers;
        assert_true(world->markers < MARKERS);
        if (deletes) {
            fc_test_batch_delete(&batch, keys[i]);
        } else {
            contents[i] = make_content(world, world->marker[i]);
            fc_test_batch_put(&batch, keys[i], contents[i]);
        }
    }
    if (batch.op_count > 0)
        ok(fc_test_publish(&world->node, &world->party, &batch, nullptr));
    fc_test_batch_finish(&batch);
    for (unsigned i = 0; i < KEYS; i++)
        free(contents[i]);
}

static void take_down(struct world *world, unsigned number)
{
    char key[40];
    if (!world->marker[number])
        return;
    name_key(number, key);
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    ok(fc_replica_begin(world->node.replica));
    ok(fc_replica_takedown_local(world->node.replica, &world->party.id, &key_hash,
                                 fc_span_str("court order"), true));
    ok(fc_replica_commit(world->node.replica));
    world->withheld[number] = true;
    world->marker[number] = 0;
}

static void change_at_random(struct world *world)
{
    unsigned kind = draw(world, 40), key = draw(world, KEYS);
    if (kind < 4)
        take_down(world, key);
    else if (kind == 4)
        ok(fc_replica_index_renew(world->node.replica));
    else if (kind < 8)
        ok(fc_replica_index_build(world->node.replica, 100));
    else
        change(world, key, 1 + draw(world, kind == 8 ? KEYS : 6), kind >= 28);
}

/* -- the raw files ----------------------------------------------------------------------------- */

static struct {
    struct fc_codec *codec;
    bool plain[MARKERS], packed[MARKERS];
} found;

static void find_markers(struct fc_span bytes, bool seen[MARKERS])
{
    const uint8_t *end = bytes.data + bytes.len;
    for (const uint8_t *at = bytes.data; (at = memmem(at, (size_t)(end - at), "zqzqj", 5)); at++) {
        if (end - at < 9 || at[8] != 'k')
            continue;
        unsigned a = at[5] - 'a', b = at[6] - 'a', c = at[7] - 'a';
        if (a < 26 && b < 26 && c < 26)
            seen[a * 676 + b * 26 + c] = true;
    }
}

/* Unpacks the Zstandard frame of one block that starts here, if it is whole (RFC 8878, 3.1.1). */
static void find_in_frame(const uint8_t *at, size_t left)
{
    static const size_t id_bytes[] = {0, 1, 2, 4};
    if (left < 32 || !(at[4] & 0x20) || at[4] >> 6 > 1)
        return;
    const uint8_t *size = at + 5 + id_bytes[at[4] & 3], *block = size + 1 + (at[4] >> 6);
    size_t plain_bytes = at[4] >> 6 ? 256u + size[0] + 256u * size[1] : size[0];
    size_t len = (size_t)(block - at) + 3 + (at[4] & 4) +
                 ((block[0] | (size_t)block[1] << 8 | (size_t)block[2] << 16) >> 3);
    struct fc_buf plain = {};
    struct fc_span frame = fc_span(at - 1, len + 1); /* with the format byte before it */
    if (len <= left && fc_content_unpack(found.codec, frame, plain_bytes, &plain) == FC_OK)
        find_markers(fc_buf_span(&plain), found.packed);
    fc_buf_finish(&plain);
}

static int search_file(const char *path, const struct stat *about, int kind, struct FTW *walk)
{
    (void)walk;
    if (kind != FTW_F || about->st_size == 0 || strstr(path, "lock")) /* closing one unlocks it */
        return 0;
    size_t len = (size_t)about->st_size;
    uint8_t *bytes = malloc(len), *end = bytes + len;
    FILE *file = fopen(path, "rb");
    assert_int_equal(fread(bytes, 1, len, file), len);
    fclose(file);
    find_markers(fc_span(bytes, len), found.plain);
    for (uint8_t *at = bytes + 1; (at = memmem(at, (size_t)(end - at), "\x28\xb5\x2f\xfd", 4));
         at++)
        find_in_frame(at, (size_t)(end - at));
    free(bytes);
    return 0;
}

/* How many markers up to `last` the files have that are not among `live`. */
static unsigned count_traces(struct world *world, const char *dir, const unsigned live[KEYS],
                             unsigned last)
{
    memset(&found, 0, sizeof found);
    ok(fc_replica_codec(world->node.replica, &found.codec));
    assert_int_equal(nftw(dir, search_file, 8, FTW_PHYS), 0);
    for (unsigned i = 0; i < KEYS; i++) /* the search finds what is there */
        assert_true(!world->marker[i] || found.packed[world->marker[i]]);
    for (unsigned i = 0; i < KEYS; i++)
        found.plain[live[i]] = found.packed[live[i]] = false;
    unsigned traces = 0;
    for (unsigned marker = 1; marker <= last; marker++)
        traces += found.plain[marker] || found.packed[marker];
    return traces;
}

static unsigned traces(struct world *world)
{
    return count_traces(world, world->dir, world->marker, world->markers);
}

/* -- passes ------------------------------------------------------------------------------------ */

/* A pass of at most `steps`, with changes between the first few. True: it finished. */
static bool run_busy_pass(struct world *world, unsigned steps)
{
    struct fc_scrub *scrub;
    enum fc_scrub_state state = FC_SCRUB_WORKING;
    ok(fc_scrub_create(world->node.replica, &scrub));
    for (unsigned i = 0; i < steps && state != FC_SCRUB_DONE; i++) {
        ok(fc_scrub_step(scrub, i < 10 ? WHOLE : STEP_BYTES * 4, i < 16, &state));
        if (i < 20)
            change_at_random(world);
    }
    fc_scrub_destroy(scrub);
    return state == FC_SCRUB_DONE;
}

static void test_a_pass_erases_what_was_removed_before_it(void **state)
{
    struct world *world = *state;
    unsigned live[KEYS];
    change(world, 0, KEYS, false);
    for (uint64_t seed = 1; seed <= 5; seed++) {
        world->random = seed;
        for (unsigned i = 0; i < 12; i++)
            change_at_random(world);
        change(world, draw(world, KEYS - 20), 20, false);
        assert_true(traces(world) > 0);
        assert_false(run_busy_pass(world, 1 + draw(world, 15)));
        if (seed % 2)
            open_store(world);
        assert_true(fc_scrub_needed(world->node.replica));
        unsigned last = world->markers;
        memcpy(live, world->marker, sizeof live);
        assert_true(run_busy_pass(world, UINT32_MAX));
        assert_int_equal(count_traces(world, world->dir, live, last), 0);
        assert_int_equal(fc_test_verify(&world->node, false), 0);
        if (fc_scrub_needed(world->node.replica))
            ok(fc_scrub_run(world->node.replica));
        assert_int_equal(traces(world), 0);
    }
    char *backup = tempdir_path(world->dir, "backup");
    ok(fc_kv_backup(fc_replica_kv(world->node.replica), backup));
    assert_int_equal(count_traces(world, backup, world->marker, world->markers), 0);
    free(backup);
}

static void test_a_dropped_feed_leaves_nothing(void **state)
{
    struct world *world = *state;
    struct fc_replica *replica = world->node.replica;
    struct fc_span row;
    struct fc_txn *txn;
    struct fc_index_key prefix = {.len = 7, .b = {FC_INDEX_PREFIXES, 0, 0, 0, 'z', 'q', 'z'}};
    change(world, 0, KEYS, false);
    ok(fc_scrub_run(replica));
    ok(fc_replica_begin(replica));
    ok(fc_index_row_get(replica->txn, &prefix, &row));
    ok(fc_replica_feed_remove(replica, &world->party.id));
    ok(fc_replica_commit(replica));
    memset(world->marker, 0, sizeof world->marker);
    assert_true(fc_scrub_needed(replica));
    ok(fc_scrub_run(replica));
    assert_int_equal(traces(world), 0);
    ok(fc_kv_begin(replica->kv, false, &txn));
    assert_int_equal(fc_index_row_get(txn, &prefix, &row), FC_E_MISSING);
    fc_kv_abort(txn);
}

static void expect_needed(struct world *world, bool needed)
{
    assert_int_equal(fc_scrub_needed(world->node.replica), needed);
    open_store(world);
    assert_int_equal(fc_scrub_needed(world->node.replica), needed);
    ok(fc_scrub_run(world->node.replica));
}

static void test_only_removals_call_for_a_pass(void **state)
{
    struct world *world = *state;
    change(world, 0, 10, false);
    expect_needed(world, true);
    expect_needed(world, false);
    change(world, 10, 10, false);
    expect_needed(world, false);
    change(world, 0, 1, false);
    expect_needed(world, true);
    change(world, 1, 1, true);
    expect_needed(world, true);
    take_down(world, 2);
    expect_needed(world, true);

    /* The row of release 0.7 may be older than a removal. */
    const uint8_t position[24] = {1};
    ok(fc_replica_begin(world->node.replica));
    ok(fc_kv_put(world->node.replica->txn, FC_TABLE_META, fc_span_str("scrubbed"),
                 fc_span(position, sizeof position)));
    ok(fc_replica_commit(world->node.replica));
    open_store(world);
    expect_needed(world, true);
    expect_needed(world, false);
}

static void test_a_full_disk_loses_nothing(void **state)
{
    struct world *world = *state;
    struct rlimit before, limit;
    struct fc_scrub *scrub;
    enum fc_scrub_state stage;
    enum fc_err err = FC_OK;
    char *spare = tempdir_path(world->path, "rewrite");
    change(world, 0, KEYS, false);
    change(world, 0, 50, true);
    ok(fc_scrub_create(world->node.replica, &scrub));
    while (access(spare, F_OK) != 0)
        ok(fc_scrub_step(scrub, WHOLE, true, &stage));
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    limit = (struct rlimit){.rlim_cur = 200 * 1024, .rlim_max = before.rlim_max};
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
    for (unsigned i = 0; i < 100 && err == FC_OK; i++)
        err = fc_scrub_step(scrub, STEP_BYTES, true, &stage);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_equal(err, FC_E_FULL);
    fc_scrub_destroy(scrub);
    assert_int_not_equal(access(spare, F_OK), 0);
    free(spare);
    expect_needed(world, true);
    assert_int_equal(traces(world), 0);
    assert_int_equal(fc_test_verify(&world->node, false), 0);
}

static void test_a_pass_waits_for_a_long_reader_and_survives_a_cleared_table(void **state)
{
    struct world *world = *state;
    struct fc_scrub *scrub;
    enum fc_scrub_state stage = FC_SCRUB_WORKING;
    change(world, 0, KEYS, false);
    change(world, 0, 50, true);
    ok(fc_scrub_create(world->node.replica, &scrub));
    while (stage == FC_SCRUB_WORKING)
        ok(fc_scrub_step(scrub, WHOLE, true, &stage));
    assert_int_equal(stage, FC_SCRUB_WAITING);
    assert_true(traces(world) > 0);
    ok(fc_replica_reindex(world->node.replica, nullptr, nullptr));
    while (stage != FC_SCRUB_DONE)
        ok(fc_scrub_step(scrub, WHOLE, false, &stage));
    fc_scrub_destroy(scrub);
    assert_int_equal(traces(world), 0);
    assert_int_equal(fc_test_verify(&world->node, false), 0);
}

struct looker {
    struct fc_reader *reader;
    const struct fc_hash *participant;
    atomic_bool stop;
    atomic_uint looks, failures;
};

static void *look(void *arg)
{
    struct looker *looker = arg;
    struct fc_hash key_hash = fc_key_hash(fc_span_str("https://acme.example/0"));
    struct fc_buf content = {};
    struct fc_replica *seen;
    uint64_t last = 0;
    for (; !looker->stop; looker->looks++) {
        if (fc_reader_begin(looker->reader, &seen) != FC_OK) {
            looker->failures++;
            continue;
        }
        fc_buf_clear(&content);
        looker->failures += fc_replica_content(seen, looker->participant, &key_hash, &content) ||
                            fc_replica_commit_number(seen) < last; /* caches go by it */
        last = fc_replica_commit_number(seen);
        fc_reader_end(looker->reader);
        usleep(100);
    }
    fc_buf_finish(&content);
    return nullptr;
}

static void test_readers_go_on_across_the_switch(void **state)
{
    struct world *world = *state;
    struct fc_readers *readers;
    struct looker looker = {.participant = &world->party.id};
    pthread_t thread;
    change(world, 0, 50, false);
    ok(fc_readers_create(world->node.replica, &readers));
    ok(fc_reader_open(readers, &looker.reader));
    assert_int_equal(pthread_create(&thread, nullptr, look, &looker), 0);
    for (unsigned i = 1; i <= 8; i++) {
        change(world, i, 1, true);
        ok(fc_scrub_run(world->node.replica));
        for (unsigned looks = looker.looks; looker.looks < looks + 2;)
            usleep(100);
    }
    looker.stop = true;
    pthread_join(thread, nullptr);
    fc_reader_close(looker.reader);
    fc_readers_destroy(readers);
    assert_int_equal(looker.failures, 0);
}

struct killed {
    struct publisher publisher;
    const char *dir;
};

static void publish_and_scrub(void *context, uint64_t next, int acks)
{
    struct killed *killed = context;
    struct fc_replica *replica;
    struct fc_scrub *scrub = nullptr;
    enum fc_scrub_state state;
    enum fc_err err = publisher_open(&killed->publisher, killed->dir, &replica);
    while (err == FC_OK && (err = publisher_publish(&killed->publisher, replica, next)) == FC_OK) {
        crash_acknowledge(acks, next++);
        err = scrub ? FC_OK : fc_scrub_create(replica, &scrub);
        if (err == FC_OK)
            err = fc_scrub_step(scrub, 4 * STEP_BYTES, false, &state);
        if (err == FC_OK && state == FC_SCRUB_DONE) {
            fc_scrub_destroy(scrub);
            scrub = nullptr;
        }
    }
}

static bool holds(void *context, uint64_t *last)
{
    struct killed *killed = context;
    struct fc_replica *replica;
    char *spare = tempdir_path(killed->dir, "store/rewrite");
    ok(publisher_open(&killed->publisher, killed->dir, &replica));
    bool sound = publisher_holds(&killed->publisher, replica, last) && access(spare, F_OK) != 0;
    fc_replica_close(replica);
    free(spare);
    return sound;
}

static void test_a_kill_loses_nothing(void **state)
{
    struct killed killed = {.dir = *state};
    struct crash_report report;
    const struct crash_job job = {publish_and_scrub, holds, &killed, 7, 25, 120 * 1000};
    publisher_init(&killed.publisher);
    assert_true(crash_run(&job, &report));
    assert_true(report.busy_rounds > 0);
    publisher_finish(&killed.publisher);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_a_pass_erases_what_was_removed_before_it, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(test_a_dropped_feed_leaves_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(test_only_removals_call_for_a_pass, setup, teardown),
        cmocka_unit_test_setup_teardown(test_a_full_disk_loses_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(
            test_a_pass_waits_for_a_long_reader_and_survives_a_cleared_table, setup, teardown),
        cmocka_unit_test_setup_teardown(test_readers_go_on_across_the_switch, setup, teardown),
        cmocka_unit_test_setup_teardown(test_a_kill_loses_nothing, tempdir_setup, tempdir_teardown),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
