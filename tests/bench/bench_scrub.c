/* A scrubbing pass in the daemon's steps, beside a plain copy of the data file. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/maintenance/scrub.h"
#include "tests/bench/bench.h"
#include "tests/bench/fixture.h"

enum { DELTA_ENTRIES = 2500, STEP_BYTES = 2 * 1024 * 1024 };

/* Seconds to copy the file and sync the copy. */
static double copy_file(const char *from, const char *to)
{
    char *block = malloc(STEP_BYTES);
    double start = bench_now_s();
    int in = open(from, O_RDONLY | O_CLOEXEC), out = open(to, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (!block || in < 0 || out < 0)
        bench_die("cannot copy %s", from);
    for (ssize_t got; (got = read(in, block, STEP_BYTES)) != 0;)
        if (got < 0 || write(out, block, (size_t)got) != got)
            bench_die("cannot copy %s", from);
    if (fsync(out) != 0)
        bench_die("cannot sync %s", to);
    double seconds = bench_now_s() - start;
    close(in);
    close(out);
    unlink(to);
    free(block);
    return seconds;
}

static double file_mb(const char *path)
{
    struct stat about;
    if (stat(path, &about) != 0)
        bench_die("cannot read %s", path);
    return (double)about.st_size / 1e6;
}

/* Seconds for the check and the pass; `*longest` is the longest step. */
static double run_pass(struct fc_replica *replica, double *longest)
{
    struct fc_scrub *scrub;
    double start = bench_now_s();
    bench_check(fc_kv_check(fc_replica_kv(replica)), "check");
    bench_check(fc_scrub_create(replica, &scrub), "scrub");
    *longest = 0;
    for (enum fc_scrub_state state = FC_SCRUB_WORKING; state != FC_SCRUB_DONE;) {
        double step = bench_now_s();
        bench_check(fc_scrub_step(scrub, STEP_BYTES, false, &state), "scrub");
        step = bench_now_s() - step;
        *longest = step > *longest ? step : *longest;
    }
    fc_scrub_destroy(scrub);
    return bench_now_s() - start;
}

static void measure(struct bench *bench, uint32_t entries, const char *const names[3])
{
    struct fixture fixture;
    char data[128], copy[128];
    double longest;
    if (!bench_wants(bench, names))
        return;
    fixture_init(&fixture, "scrub");
    fixture_path(&fixture, "store/data.mdb", data);
    fixture_path(&fixture, "copy", copy);
    struct fc_replica *replica = fixture_open_index(&fixture, "store");
    for (uint32_t from = 0; from < entries; from += DELTA_ENTRIES)
        fixture_publish(&fixture, replica, from, DELTA_ENTRIES, 0, nullptr);
    fixture_publish(&fixture, replica, 0, entries / 100, 1, nullptr);
    double before = file_mb(data), floor = copy_file(data, copy);
    double seconds = run_pass(replica, &longest);
    bench_figure(bench, names[0], seconds, "s", BENCH_LOWER, floor,
                 "copying the file, with a sync");
    bench_figure(bench, names[1], longest * 1000, "ms", BENCH_LOWER, 0, "");
    bench_note(bench, "the file has %.0f MB before the pass and %.0f MB after", before,
               file_mb(data));
    fc_replica_close(replica);
    fixture_finish(&fixture);
}

void bench_scrub(struct bench *bench)
{
    measure(bench, 10000, (const char *const[]){"scrub_10k_s", "scrub_10k_pause_ms", nullptr});
    measure(bench, 100000, (const char *const[]){"scrub_100k_s", "scrub_100k_pause_ms", nullptr});
}
