/* Search with restricted offers. One entry in ten is encrypted, a hundred to a group, and the
 * reader is in every group. Public search is timed beside a copy of the store from before they
 * came. The three searches take turns, so that a busy machine slows them alike.
 *
 * With FEDCAT_BENCH_KEEP=FOLDER the stores are built there once and reused by later runs. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include "node/formats/restricted/group.h"
#include "node/formats/restricted/offer.h"
#include "node/state/restricted/private_views.h"
#include "store/search/run/query.h"
#include "store/util/splitmix.h"
#include "tests/bench/bench.h"
#include "tests/bench/catalogue.h"
#include "tests/bench/fixture.h"

enum { BATCH = 2000, GROUP_OFFERS = 100, WARM_UP = 30, QUERIES = 200 };
enum side { BEFORE, PUBLIC, PRIVATE, SIDES };

static const char *const names[] = {"restricted_view_s",
                                    "restricted_private_p99_ms",
                                    "restricted_public_ms",
                                    "restricted_public_p99_ms",
                                    "restricted_facets_private_p99_ms",
                                    "restricted_facets_public_ms",
                                    "restricted_facets_public_p99_ms",
                                    nullptr};

/* For the fixture's callbacks, which have no context. Entries are numbered: the groups first. */
static struct {
    struct fc_hash participant;
    struct fc_box_key key;
    struct fc_key reader;
    struct fc_naming_secret naming;
    unsigned groups, first_offer;
} provider;

struct restricted {
    struct bench *bench;
    struct fixture fixture;
    struct fc_home home;
    struct fc_replica *before, *after;
    struct fc_private_views *views;
    unsigned offers;
    uint32_t facets; /* that the searches count */
};

/* -- building ---------------------------------------------------------------------------------- */

static void fill(void *bytes, size_t len, uint64_t seed)
{
    for (size_t i = 0; i < len; i++)
        ((uint8_t *)bytes)[i] = (uint8_t)fc_splitmix_next(&seed);
}

static struct fc_group_key group_key(uint64_t number)
{
    struct fc_group_key key;
    fill(&key, sizeof key, ~(number % provider.groups));
    return key;
}

static struct fc_restricted_id id_of(uint64_t number)
{
    struct fc_buf name = {};
    catalogue_key(provider.first_offer + number, &name);
    struct fc_restricted_id id = number < provider.groups
                                     ? fc_restricted_group_id(&provider.naming, fc_buf_span(&name))
                                     : fc_restricted_offer_id(&provider.naming, fc_buf_span(&name));
    fc_buf_finish(&name);
    return id;
}

static void write_key(uint64_t number, struct fc_buf *out)
{
    struct fc_restricted_id id = id_of(number);
    fc_buf_append(out, id.text, strlen(id.text));
}

static void write_encrypted(uint64_t number, uint32_t revision, struct fc_buf *out)
{
    struct fc_restricted_id id = id_of(number);
    const struct fc_restricted_place place = {provider.participant, fc_span_str(id.text)};
    struct fc_group_key key = group_key(number);
    struct fc_restricted_seed seed;
    fill(&seed, sizeof seed, number);
    if (number < provider.groups) {
        struct fc_restricted_member member = {provider.participant, provider.reader};
        const struct fc_restricted_group group = {.keys = &key,
                                                  .key_count = 1,
                                                  .name = "bench",
                                                  .naming_secret = provider.naming,
                                                  .members = &member,
                                                  .member_count = 1};
        bench_check(fc_restricted_group_seal(&group, &place, &provider.key, &seed, out, nullptr),
                    "group");
        return;
    }
    struct fc_buf real_key = {}, document = {};
    catalogue_key(provider.first_offer + number, &real_key);
    catalogue_write(provider.first_offer + number, revision, &document);
    const struct fc_restricted_offer offer = {fc_buf_span(&real_key),
                                              fc_span_str("application/ld+json"), FC_STATUS_ACTIVE,
                                              fc_buf_span(&document)};
    bench_check(fc_restricted_offer_seal(&offer, &place, &key, &seed, out, nullptr), "offer");
    fc_buf_finish(&real_key);
    fc_buf_finish(&document);
}

static void publish(struct fixture *fixture, struct fc_replica *replica, unsigned count)
{
    for (unsigned i = 0; i < count; i += BATCH) {
        bench_check(fc_kv_reserve(fc_replica_kv(replica), 256u << 20), "reserve");
        fixture_publish(fixture, replica, i, count - i < BATCH ? count - i : BATCH, 0, nullptr);
    }
    for (bool more = true; more;) {
        bench_check(fc_replica_begin(replica), "begin");
        bench_check(fc_replica_tidy(replica, BATCH, &more), "tidy");
        bench_check(fc_replica_commit(replica), "commit");
    }
}

static void build_stores(struct restricted *all)
{
    struct fixture *fixture = &all->fixture;
    bench_check(fc_home_create(&all->home), "home");
    bench_check(fc_reading_key_create(&all->home, &fixture->party.id, &provider.reader), "key");
    fill(&provider.key, sizeof provider.key, 1);
    fill(&provider.naming, sizeof provider.naming, 2);
    fixture->key = catalogue_key;
    fixture->write = catalogue_write;
    all->before = fixture_open_index(fixture, "before");
    publish(fixture, all->before, provider.first_offer);
    fc_replica_close(all->before);
    fixture_copy(fixture, "before", "after");
    all->before = fixture_open_index(fixture, "before");
    all->after = fixture_open_index(fixture, "after");
    fixture->key = write_key;
    fixture->write = write_encrypted;
    fixture->media_type = FC_RESTRICTED_MEDIA_TYPE;
    publish(fixture, all->after, provider.groups + all->offers);
}

/* Returns whether the stores are new. */
static bool open_stores(struct restricted *all)
{
    struct fixture *fixture = &all->fixture;
    char path[128];
    struct stat status;
    provider.participant = fixture->party.id;
    provider.groups = all->offers / GROUP_OFFERS;
    provider.first_offer = all->bench->documents - all->offers - provider.groups;
    fixture_path(fixture, "home", path);
    bench_check(fc_home_init(&all->home, path), "home");
    if (stat(path, &status) != 0) {
        build_stores(all);
        return true;
    }
    all->before = fixture_open_index(fixture, "before");
    all->after = fixture_open_index(fixture, "after");
    return false;
}

static void open_view(struct restricted *all, bool is_new)
{
    double cpu = bench_cpu_s(), start = bench_now_s();
    bench_check(fc_private_views_create(&all->home, all->after, &all->views), "views");
    bench_check(fc_private_views_catch_up(all->views), "building the view");
    cpu = bench_cpu_s() - cpu;
    if (!is_new)
        return;
    bench_note(all->bench,
               "%u entries, %u of them restricted in %u groups; the view took %.2f s elapsed",
               all->bench->documents, all->offers, provider.groups, bench_now_s() - start);
    bench_figure(all->bench, "restricted_view_s", cpu, "s", BENCH_LOWER, 0, nullptr);
}

/* -- searching --------------------------------------------------------------------------------- */

static const struct kind {
    const char *name, *before, *after; /* the text around the words */
    uint32_t ranks[2][2]; /* of up to two words: the lowest, and how many to pick from */
} kinds[] = {
    {"a rare word", "", "", {{3000, 20000}}},
    {"two words", "", "", {{0, 60}, {20, 2000}}},
    {"a word in nine of ten", CATALOGUE_COMMON, "", {{0}}},
    {"a prefix", "", "*", {{0, 400}}},
    {"a misspelt word", "", "q", {{20, 2000}}},
    {"a filter", "country:DE ", "", {{0, 400}}},
    {"by name", "sort:name ", "", {{0, 400}}},
    {"by date", "sort:modified ", "", {{0, 400}}},
    {"everything, newest first", "sort:newest", "", {{0}}},
    {"restricted offers only", "restricted:yes ", "", {{0, 400}}},
};
enum { KINDS = sizeof kinds / sizeof kinds[0] };

/* As the page asks: twenty hits with snippets, duplicates joined. */
static void make_query(const struct kind *kind, uint64_t number, struct fc_query *query)
{
    char words[2][32] = {"", ""}, text[128];
    unsigned language = (unsigned)(number % 6);
    for (unsigned i = 0; i < 2 && kind->ranks[i][1] > 0; i++) {
        uint32_t pick = (uint32_t)(fc_splitmix_next(&number) % kind->ranks[i][1]);
        catalogue_word(language, kind->ranks[i][0] + pick, words[i]);
    }
    snprintf(text, sizeof text, "%s%s%s %s", kind->before, words[0], kind->after, words[1]);
    fc_query_init(query);
    query->together = true;
    bench_check(fc_query_parse(query, fc_span_str(text), nullptr), text);
}

/* Returns the total. A reader's search includes getting a snapshot of its view. */
static uint64_t search(struct restricted *all, enum side side, const struct fc_query *query)
{
    struct fc_private_snapshot snapshot = {};
    struct fc_query_result *result;
    if (side == PRIVATE) {
        bench_check(
            fc_private_snapshot_begin(all->views, all->after, &provider.participant, 1, &snapshot),
            "snapshot");
    }
    bench_check(fc_query_run_with(side == BEFORE ? all->before : all->after, snapshot.views,
                                  snapshot.count, query, &result),
                "search");
    if (result->entries != provider.first_offer + (side == PRIVATE ? all->offers : 0)) {
        bench_die("the search has the wrong number of entries; kept stores must be complete, "
                  "and built with the same --documents");
    }
    uint64_t total = result->total;
    fc_query_result_destroy(result);
    fc_private_snapshot_end(&snapshot);
    return total;
}

struct times { /* in milliseconds, kind after kind */
    double cpu[SIDES][KINDS * QUERIES], elapsed[SIDES][KINDS * QUERIES];
};

static void time_query(struct restricted *all, size_t kind, unsigned number, struct times *times)
{
    size_t at = kind * QUERIES + number % QUERIES;
    uint64_t totals[SIDES];
    struct fc_query query;
    make_query(&kinds[kind], kind << 20 | number, &query);
    /* PUBLIC and PRIVATE share caches, and would warm them for one another with the same query. */
    for (unsigned turn = 0; turn < SIDES; turn++) {
        enum side side = turn == PRIVATE ? PRIVATE : (enum side)((turn + number) % 2);
        if (side == PRIVATE)
            make_query(&kinds[kind], (kind + KINDS) << 20 | number, &query);
        query.facets = all->facets;
        double start = bench_now_s(), cpu = bench_cpu_s();
        totals[side] = search(all, side, &query);
        times->cpu[side][at] = (bench_cpu_s() - cpu) * 1000;
        times->elapsed[side][at] = (bench_now_s() - start) * 1000;
    }
    if (totals[BEFORE] != totals[PUBLIC])
        bench_die("restricted entries changed a public answer");
}

struct spread {
    double median, p99;
};

static struct spread spread_of(double *times, size_t count)
{
    qsort(times, count, sizeof *times, bench_compare_doubles);
    return (struct spread){times[count / 2], times[count * 99 / 100]};
}

static void report(struct bench *bench, const char *name, struct times *times, size_t from,
                   size_t count, struct spread cpu[SIDES])
{
    static const char *const sides[] = {"without restricted entries", "public", "private"};
    for (unsigned side = 0; side < SIDES; side++) {
        struct spread elapsed = spread_of(times->elapsed[side] + from, count);
        cpu[side] = spread_of(times->cpu[side] + from, count);
        bench_note(bench, "%s, %s: CPU median %.2f ms, p99 %.2f ms; elapsed %.2f ms, p99 %.2f ms",
                   name, sides[side], cpu[side].median, cpu[side].p99, elapsed.median, elapsed.p99);
    }
}

/* Maps every page of the open stores, as in a node that has been answering for a while. Otherwise
 * the slowest searches measure page faults. The call stops with an error at the end of the file. */
static void warm_stores(void)
{
    char line[512];
    FILE *maps = fopen("/proc/self/maps", "r");
    while (maps && fgets(line, sizeof line, maps)) {
        void *start, *end;
        if (strstr(line, "/data.mdb\n") && sscanf(line, "%p-%p", &start, &end) == 2)
            (void)madvise(start, (size_t)((char *)end - (char *)start), MADV_POPULATE_READ);
    }
    if (!maps || fclose(maps) != 0)
        bench_die("cannot read /proc/self/maps");
}

static void time_searches(struct restricted *all)
{
    static struct times times;
    struct spread cpu[SIDES];
    for (size_t kind = 0; kind < KINDS; kind++) {
        warm_stores();
        for (unsigned number = QUERIES + WARM_UP; number-- > 0;)
            time_query(all, kind, number, &times);
        report(all->bench, kinds[kind].name, &times, kind * QUERIES, QUERIES, cpu);
    }
    report(all->bench, "all", &times, 0, (size_t)KINDS * QUERIES, cpu);
    const char *const *name = names + (all->facets ? 4 : 1);
    bench_figure(all->bench, name[0], cpu[PRIVATE].p99, "ms", BENCH_LOWER, 10, "the goal");
    bench_figure(all->bench, name[1], cpu[PUBLIC].median, "ms", BENCH_LOWER, cpu[BEFORE].median,
                 "without restricted entries");
    bench_figure(all->bench, name[2], cpu[PUBLIC].p99, "ms", BENCH_LOWER, cpu[BEFORE].p99,
                 "without restricted entries");
}

void bench_restricted(struct bench *bench)
{
    struct restricted all = {.bench = bench, .offers = bench->documents / 10};
    if (!bench_wants(bench, names))
        return;
    fixture_init(&all.fixture, "restricted");
    fixture_keep_in(&all.fixture, getenv("FEDCAT_BENCH_KEEP"));
    open_view(&all, open_stores(&all));
    time_searches(&all);
    all.facets = FC_FACETS_ALL;
    time_searches(&all);
    fc_private_views_destroy(all.views);
    fc_replica_close(all.after);
    fc_replica_close(all.before);
    fc_home_finish(&all.home);
    fixture_finish(&all.fixture);
}
