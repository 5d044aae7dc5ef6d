/* Two nodes for tests/bench/peers, which holds them against other programs, and the offers that all
 * of these get.
 *
 *   fedcat-pair offers FROM COUNT STEP REVISION
 *   fedcat-pair nodes PROGRAM SAVED OFFERS FEEDS CHANGED PUBLISHED
 *
 * The first prints offers, one a line. The second reads steps, one a line (fill, replicate, change,
 * publish, rest), and answers each with a line of numbers: what it measured, and the processes of
 * the source and of the replica, 0 for one that does not run. Filling saves the nodes in the
 * folder SAVED, or copies them from there if it exists. */
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "node/control/cli/answer.h"
#include "node/control/rpc/search/arguments.h"
#include "node/control/rpc/write_request.h"
#include "store/util/crypto.h"
#include "store/util/pack.h"
#include "tests/bench/bench.h"
#include "tests/bench/daemons.h"
#include "tests/bench/offers.h"

enum { WARM = 5, PUBLISHED_MAX = 200, PATIENCE_S = 600, QUIET_S = 3 };

static void print_offers(FILE *file, uint64_t from, uint64_t count, uint64_t step,
                         uint32_t revision)
{
    struct fc_buf line = {};
    for (uint64_t i = 0; i < count; i++) {
        fc_buf_clear(&line);
        offer_write(from + i * step, revision, &line);
        fc_buf_append(&line, "\n", 1);
        if (fwrite(line.data, 1, line.len, file) != line.len)
            bench_die("the offers cannot be written");
    }
    fc_buf_finish(&line);
}

static struct catalogue { /* of this process, for it has to be removed whatever ends it */
    struct federation fed;
    uint64_t offers, changed, added;
    unsigned feeds, published;
    struct bench bench;
    const char *saved;
} all;

static void publish_some(unsigned feed, uint64_t from, uint64_t count, uint64_t step,
                         uint32_t revision)
{
    char path[128], as[16];
    snprintf(path, sizeof path, "%s/offers.ndjson", all.fed.folder);
    snprintf(as, sizeof as, "p%u", feed);
    FILE *file = fopen(path, "w");
    if (!file)
        bench_die("%s cannot be written", path);
    print_offers(file, from, count, step, revision);
    if (fclose(file) != 0)
        bench_die("%s cannot be written", path);
    fedcat(&all.fed, &all.fed.a, "publish", path, "--as", as, "--quiet", nullptr);
    unlink(path);
}

/* The first offer of a feed; of the one after the last, how many there are. */
static uint64_t first_of(unsigned feed)
{
    return all.offers * feed / all.feeds;
}

/* Offers of the first tenth, evenly: numbers 0, step, 2 * step... as tests/bench/peers has them. */
static void change(void)
{
    daemon_stop(&all.fed.b);
    uint64_t step = all.offers / 10 / all.changed, end = step * all.changed;
    for (unsigned i = 0; i < all.feeds && first_of(i) < end; i++) {
        uint64_t from = (first_of(i) + step - 1) / step * step;
        uint64_t to = first_of(i + 1) < end ? first_of(i + 1) : end;
        if (from < to)
            publish_some(i, from, (to - from + step - 1) / step, step, 1);
    }
}

static bool same(void)
{
    struct fc_digest b = daemon_digest(&all.fed.b), a = daemon_digest(&all.fed.a);
    return fc_hash_eq(&a.hash, &b.hash);
}

/* Every offer is found by a word that all of them have. A search is refused while the index is
 * made. */
static bool searchable(void)
{
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    const struct fc_search_arguments request = {
        .text = fc_span_str("provider"), .limit = 1, .demands_all_words = true};
    fc_search_arguments_pack(&request, &arguments);
    if (fc_client_answer(all.fed.b.client, FC_VERB_SEARCH, &arguments, &answer) != FC_OK)
        return false;
    const uint64_t total = fc_json_uint_of(answer, "total");
    fc_json_free(answer);
    return total == all.offers;
}

static double until(bool (*reached)(void), double start, const char *what)
{
    while (!reached()) {
        double passed = bench_now_s() - start;
        if (passed > PATIENCE_S)
            bench_die("after %d s the replica is not %s", PATIENCE_S, what);
        usleep(passed < 0.1 ? 1000 : (useconds_t)(passed * 1e4)); /* a hundredth of it */
    }
    return bench_now_s() - start;
}

/* Seconds until it has all, verified and in a commit that lies on the disk; and until all is found.
 */
static void replicate(void)
{
    double start = bench_now_s();
    daemon_start(&all.fed, &all.fed.b);
    daemon_open(&all.fed.b);
    double has = until(same, start, "what the source is");
    printf("%f %f ", has, until(searchable, start, "searchable"));
}

static struct fc_hash author(const struct fc_hash *participant, uint64_t number)
{
    struct fc_buf arguments = {}, key = {}, offer = {};
    offer_key(number, &key);
    offer_write(number, 0, &offer);
    struct fc_op op = {.kind = FC_OP_PUT,
                       .key = fc_buf_span(&key),
                       .key_hash = fc_key_hash(fc_buf_span(&key)),
                       .media_type = fc_span_str("application/ld+json"),
                       .size = offer.len,
                       .status = FC_STATUS_ACTIVE};
    struct fc_content content = {.key_hash = op.key_hash, .bytes = fc_buf_span(&offer)};
    const struct fc_write write = {.asker = FC_ASKER_OWNER,
                                   .participant = *participant,
                                   .audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW,
                                   .ops = &op,
                                   .op_count = 1,
                                   .contents = &content,
                                   .content_count = 1};
    const enum fc_verb verb = fc_write_pack(&write, &arguments);
    bench_check(fc_client_call(all.fed.a.client, verb, &arguments, nullptr), "publish");
    fc_buf_finish(&key);
    fc_buf_finish(&offer);
    return op.key_hash;
}

static bool visible(const struct fc_hash *participant, const struct fc_hash *key_hash)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, key_hash);
    enum fc_err err = fc_client_call(all.fed.b.client, FC_VERB_CONTENT, &arguments, nullptr);
    if (err != FC_OK && err != FC_E_MISSING)
        bench_check(err, "asking the replica");
    return err == FC_OK;
}

/* Milliseconds from before an offer is handed to the source until the replica has it: the median
 * and the 99th percentile. The first few do not count. */
static void publish(void)
{
    double times[WARM + PUBLISHED_MAX];
    struct fc_hash participant;
    if (fc_client_find_participant(&all.fed.a.cli, all.fed.a.client, "Participant 0",
                                   &participant) != FC_OK)
        bench_die("the participant is not there");
    for (uint64_t i = 0; i < WARM + all.published; i++) {
        double start = bench_now_s();
        struct fc_hash key_hash = author(&participant, all.offers + all.added++);
        while (!visible(&participant, &key_hash)) {
            if (bench_now_s() - start > PATIENCE_S)
                bench_die("an offer did not become visible within %d s", PATIENCE_S);
            sched_yield();
        }
        times[i] = (bench_now_s() - start) * 1e3;
        usleep(20000);
    }
    qsort(times + WARM, all.published, sizeof times[0], bench_compare_doubles);
    printf("%f %f ", times[WARM + all.published / 2], times[WARM + all.published * 99 / 100]);
}

static double processor_s(pid_t pid)
{
    clockid_t clock;
    struct timespec spent;
    if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &spent) != 0)
        bench_die("a node has ended");
    return (double)spent.tv_sec + (double)spent.tv_nsec / 1e9;
}

/* Seconds until both have done what a load leaves for later: the log of /ldes, their indexes
 * tidied.
 */
static void rest(void)
{
    double start = bench_now_s(), before = 0, now = 0;
    do {
        before = now;
        sleep(QUIET_S);
        now = processor_s(all.fed.a.pid) + processor_s(all.fed.b.pid);
    } while (now - before > 0.02 * QUIET_S && bench_now_s() - start < PATIENCE_S);
    printf("%f ", bench_now_s() - start - QUIET_S);
}

/* The source finishes its background work first, so that this does not count as replication. */
static void fill(void)
{
    if (access(all.saved, F_OK) == 0) {
        federation_restore(&all.fed, &all.bench, all.saved);
    } else {
        federation_init(&all.fed, &all.bench, all.feeds);
        for (unsigned i = 0; i < all.feeds; i++)
            publish_some(i, first_of(i), first_of(i + 1) - first_of(i), 1, 0);
        daemon_start(&all.fed, &all.fed.a);
        rest();
        daemon_stop(&all.fed.a);
        federation_save(&all.fed, all.saved);
    }
    daemon_start(&all.fed, &all.fed.a);
    daemon_open(&all.fed.a);
}

static void end_nodes(void)
{
    pid_t running[] = {all.fed.a.pid, all.fed.b.pid};
    for (int i = 0; i < 2; i++)
        if (running[i] > 0 && kill(running[i], SIGKILL) == 0)
            waitpid(running[i], nullptr, 0);
    if (all.fed.folder[0])
        execl("/bin/sh", "sh", "-c", "rm -rf \"$1\"; exit 1", "sh", all.fed.folder,
              (char *)nullptr);
}

static void interrupted(int number)
{
    (void)number;
    end_nodes();
    _exit(1);
}

static void do_steps(const char *program, const char *saved, const unsigned long numbers[4])
{
    static const struct {
        const char *name;
        void (*take)(void);
    } steps[] = {{"fill\n", fill},
                 {"replicate\n", replicate},
                 {"change\n", change},
                 {"publish\n", publish},
                 {"rest\n", rest}};
    char line[32];
    all.bench.fedcat = program;
    all.saved = saved;
    all.offers = numbers[0];
    all.feeds = (unsigned)numbers[1];
    all.changed = numbers[2];
    all.published = numbers[3] < PUBLISHED_MAX ? (unsigned)numbers[3] : PUBLISHED_MAX;
    bench_check(fc_crypto_init(), "libsodium");
    atexit(end_nodes);
    signal(SIGTERM, interrupted);
    signal(SIGINT, interrupted);
    while (fgets(line, sizeof line, stdin)) {
        for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++)
            if (strcmp(line, steps[i].name) == 0)
                steps[i].take();
        printf("%d %d\n", (int)all.fed.a.pid, (int)all.fed.b.pid);
        fflush(stdout);
    }
    federation_finish(&all.fed);
    all.fed.folder[0] = 0;
}

int main(int argc, char **argv)
{
    bool nodes = argc == 8 && strcmp(argv[1], "nodes") == 0;
    unsigned long numbers[4];
    if (!nodes && (argc != 6 || strcmp(argv[1], "offers") != 0)) {
        fputs("usage: fedcat-pair offers FROM COUNT STEP REVISION\n"
              "       fedcat-pair nodes PROGRAM SAVED OFFERS FEEDS CHANGED PUBLISHED\n",
              stderr);
        return 2;
    }
    for (int i = 0; i < 4; i++)
        numbers[i] = strtoul(argv[argc - 4 + i], nullptr, 10);
    if (nodes)
        do_steps(argv[2], argv[3], numbers);
    else
        print_offers(stdout, numbers[0], numbers[1], numbers[2], (uint32_t)numbers[3]);
    return 0;
}
