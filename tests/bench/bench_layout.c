/* What another layout in LMDB would give, on a model: the rows of one feed of 300,000 entries
 * without their meaning, and without the search index. The floor is the same bytes written side by
 * side, and one sync. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "store/kv/core/scan.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/crypto.h"
#include "store/util/sorted.h"
#include "tests/bench/bench.h"
#include "tests/bench/fixture.h"

enum { ENTRIES = 300000, DELTA = 4096, CONTENT_BYTES = 780, ENTRY_BYTES = 130, FORK_BYTES = 640 };
enum { ROWS_BYTES = CONTENT_BYTES + ENTRY_BYTES };

enum layout {
    BY_KEY,     /* as a replica has them: entries and contents in the order of their keys' hashes */
    BY_ARRIVAL, /* contents as they came; an entry names its own */
    AS_LOG,     /* all as it came, and no tree: nothing could be looked up or proven */
    LAYOUTS,
};
static const char *const layout_names[LAYOUTS] = {"key", "arrival", "log"};

struct model {
    enum layout layout;
    char path[128];
    struct fc_kv *kv;
    uint64_t arrivals, version;
};

static void put(struct fc_txn *txn, enum fc_table table, struct fc_span key, size_t bytes,
                uint64_t says)
{
    uint8_t value[ROWS_BYTES] = {};
    fc_put_be64(value, says);
    bench_check(fc_kv_append(txn, table, key, fc_span(value, bytes)), "a row");
}

/* Takes away the rows that an entry names. */
static void replace(const struct model *model, struct fc_txn *txn, const struct fc_hash *hash)
{
    struct fc_span row;
    uint8_t key[8 + sizeof hash->b];
    if (fc_kv_get(txn, FC_TABLE_ENTRY, fc_span(hash->b, sizeof hash->b), &row) != FC_OK)
        return;
    memcpy(key, row.data, 8);
    memcpy(key + 8, hash->b, sizeof hash->b);
    bench_check(fc_kv_del(txn, FC_TABLE_BYVER, fc_span(key, sizeof key)), "a version");
    if (model->layout == BY_ARRIVAL)
        bench_check(fc_kv_del(txn, FC_TABLE_CONTENT, fc_span(key, 8)), "a content");
}

static void write_entry(struct model *model, struct fc_txn *txn, const struct fc_hash *hash)
{
    uint8_t key[8 + sizeof hash->b];
    struct fc_span by_key = fc_span(hash->b, sizeof hash->b), by_arrival = fc_span(key, 8);
    fc_put_be64(key, ++model->arrivals);
    memcpy(key + 8, hash->b, sizeof hash->b);
    if (model->layout == AS_LOG) {
        put(txn, FC_TABLE_CONTENT, by_arrival, ROWS_BYTES, 0);
        return;
    }
    replace(model, txn, hash);
    put(txn, FC_TABLE_ENTRY, by_key, ENTRY_BYTES, model->arrivals);
    put(txn, FC_TABLE_BYVER, fc_span(key, sizeof key), 0, 0);
    put(txn, FC_TABLE_CONTENT, model->layout == BY_KEY ? by_key : by_arrival, CONTENT_BYTES, 0);
    for (uint8_t depth = 0; depth < 4; depth++) { /* the forks of the state tree above it */
        uint16_t prefix = (uint16_t)((hash->b[0] << 8 | hash->b[1]) >> (16 - 4 * depth));
        const uint8_t fork[3] = {depth, (uint8_t)(prefix >> 8), (uint8_t)prefix};
        put(txn, FC_TABLE_TREE, fc_span(fork, sizeof fork), FORK_BYTES, model->arrivals);
    }
}

/* Entries first, first + step..., in one commit. */
static void write_delta(struct model *model, uint64_t first, uint32_t count, uint32_t step)
{
    static struct fc_hash hashes[DELTA];
    struct fc_txn *txn;
    for (uint32_t i = 0; i < count; i++) {
        uint64_t number = first + (uint64_t)i * step;
        hashes[i] = fc_hash("model", fc_span(&number, sizeof number));
    }
    qsort(hashes, count, sizeof *hashes, fc_compare_hashes);
    bench_check(fc_kv_reserve(model->kv, 64 << 20), "room");
    bench_check(fc_kv_begin(model->kv, true, &txn), "begin");
    for (uint32_t i = 0; i < count; i++)
        write_entry(model, txn, &hashes[i]);
    bench_check(fc_kv_commit(txn), "commit");
}

static void reopen(struct model *model, bool journal)
{
    struct fc_kv_lmdb_config config = {.path = model->path, .create = true, .journal = journal};
    fc_kv_close(model->kv);
    bench_check(fc_kv_lmdb_open(&config, &model->kv), model->path);
}

/* Pages that a peer who fetches the whole feed makes the node come to, one after the other: where
 * the store is larger than memory, each is read from the disk. */
static double pages_served(const struct model *model)
{
    struct fc_txn *txn;
    uintptr_t before = 0;
    double pages = 0;
    bench_check(fc_kv_begin(model->kv, false, &txn), "begin");
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_ENTRY, fc_span("", 0));
    while (fc_kv_scan_next(&scan)) {
        struct fc_span content,
            key = model->layout == BY_KEY ? scan.key : fc_span(scan.value.data, 8);
        scan.err = fc_kv_get(txn, FC_TABLE_CONTENT, key, &content);
        pages += (uintptr_t)content.data / 4096 != before;
        before = (uintptr_t)content.data / 4096;
    }
    bench_check(fc_kv_scan_end(&scan), "reading");
    fc_kv_abort(txn);
    return pages;
}

static double written_mb(void)
{
    char line[64];
    double bytes = 0;
    FILE *io = fopen("/proc/self/io", "r");
    while (io && fgets(line, sizeof line, io))
        if (strncmp(line, "wchar:", 6) == 0)
            bytes = strtod(line + 6, nullptr);
    if (io)
        (void)fclose(io);
    return bytes / 1e6;
}

/* Milliseconds for each of so many writes of so many entries' bytes, each synced. */
static double floor_ms(const struct fixture *fixture, uint32_t entries, uint32_t times)
{
    static uint8_t bytes[DELTA * ROWS_BYTES];
    char path[128];
    size_t len = (size_t)entries * ROWS_BYTES;
    double took = 0;
    fixture_path(fixture, "floor", path);
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    for (uint32_t i = 0; i <= times; i++) { /* the first makes room */
        usleep(10 * 1000);
        double start = bench_now_s();
        if (pwrite(fd, bytes, len, 0) != (ssize_t)len || fdatasync(fd) != 0)
            bench_die("%s cannot be written", path);
        took += i > 0 ? bench_now_s() - start : 0;
    }
    close(fd);
    return 1e3 * took / times;
}

/* The same of commits that change so many entries. */
static double change_ms(struct model *model, uint32_t entries, uint32_t times)
{
    double took = 0;
    for (uint32_t i = 0; i < times; i++) {
        usleep(10 * 1000);
        double start = bench_now_s();
        write_delta(model, ++model->version, entries, 97);
        took += bench_now_s() - start;
    }
    return 1e3 * took / times;
}

static void figure(struct bench *bench, const struct model *model, const char *what, double value,
                   const char *unit, double floor)
{
    char name[64];
    (void)snprintf(name, sizeof name, "layout_%s_%s", layout_names[model->layout], what);
    bench_figure(bench, name, value, unit, BENCH_LOWER, floor, "the bytes alone, side by side");
}

static void measure(struct bench *bench, const struct fixture *fixture, enum layout layout)
{
    struct model model = {.layout = layout};
    const double all_mb = (double)ENTRIES * ROWS_BYTES / 1e6;
    fixture_path(fixture, layout_names[layout], model.path);
    reopen(&model, false);
    double start = bench_now_s(), before_mb = written_mb();
    for (uint32_t done = 0; done < ENTRIES; done += DELTA)
        write_delta(&model, done, ENTRIES - done < DELTA ? ENTRIES - done : DELTA, 1);
    double took_s = bench_now_s() - start, took_mb = written_mb() - before_mb;
    figure(bench, &model, "publish_s", took_s, "s",
           floor_ms(fixture, DELTA, 10) / 1e3 * ENTRIES / DELTA);
    figure(bench, &model, "publish_mb", took_mb, "MB", all_mb);
    if (layout != AS_LOG)
        figure(bench, &model, "serve_mb", pages_served(&model) * 4096 / 1e6, "MB",
               (double)ENTRIES * CONTENT_BYTES / 1e6);
    figure(bench, &model, "thousand_ms", change_ms(&model, 1000, 10), "ms",
           floor_ms(fixture, 1000, 10));
    double one_ms = floor_ms(fixture, 1, 100);
    figure(bench, &model, "one_ms", change_ms(&model, 1, 100), "ms", one_ms);
    reopen(&model, true);
    figure(bench, &model, "journal_ms", change_ms(&model, 1, 100), "ms", one_ms);
    fc_kv_close(model.kv);
}

void bench_layout(struct bench *bench)
{
    static const char *const names[] = {"layout_key", "layout_arrival", "layout_log", nullptr};
    struct fixture fixture;
    if (!bench_wants(bench, names))
        return;
    fixture_init(&fixture, "layout");
    for (enum layout layout = BY_KEY; layout < LAYOUTS; layout++)
        measure(bench, &fixture, layout);
    fixture_finish(&fixture);
}
