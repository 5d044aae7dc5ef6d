/* Each special hash table beside store/util/hash_table.h doing the same job. A ratio below 1 is the
 * reason to keep the special one. */
#include <stdio.h>

#include "net/spread/recent.h"
#include "store/rdf/graph/internal.h"
#include "store/util/hash_table.h"
#include "tests/bench/bench.h"

enum { ROUNDS = 5, ADDS = 200000, LOOKUPS_PER_ADD = 5, NAME_BYTES = 48 };
static const char common[] = "store/util/hash_table.h";

static void require(bool condition)
{
    if (!condition)
        bench_die("a table ran out of memory or lost an entry");
}

/* Prints the best time of each job, per added entry. */
static void compare(struct bench *bench, const char *name, void (*special_job)(void),
                    void (*common_job)(void))
{
    double best[2] = {};
    if (!bench_wants(bench, (const char *const[]){name, nullptr}))
        return;
    for (unsigned i = 0; i < 2 * ROUNDS; i++) {
        double start = bench_cpu_s();
        (i % 2 ? common_job : special_job)();
        double ns = (bench_cpu_s() - start) * 1e9 / ADDS;
        best[i % 2] = i < 2 || ns < best[i % 2] ? ns : best[i % 2];
    }
    bench_figure(bench, name, best[0], "ns", BENCH_LOWER, best[1], common);
}

/* -- recent news: a full table, where each addition evicts the oldest entry -------------------- */

static uint64_t id_of(uint64_t number)
{
    number *= 0xbf58476d1ce4e5b9U;
    return (number ^ number >> 31) * 0x94d049bb133111ebU >> 8;
}

static void recent_special(void)
{
    struct fc_recents recents = {};
    for (uint32_t i = 0; i < ADDS; i++) {
        require(fc_recents_add(&recents, id_of(i), 0) != nullptr);
        for (uint32_t k = 0; k < LOOKUPS_PER_ADD; k++)
            require(fc_recents_find(&recents, id_of(i - i % (k + 1))) != nullptr);
    }
    fc_recents_finish(&recents);
}

struct ring_entry { /* as large as an fc_recent */
    uint64_t id, rest[8];
};

static bool has_id(const struct fc_hash_table *table, const struct ring_entry *ring, uint64_t id)
{
    struct fc_hash_probe probe = fc_hash_table_probe(table, (uint32_t)id);
    while (fc_hash_probe_next(&probe))
        if (ring[probe.value].id == id)
            return true;
    return false;
}

/* A ring stands in for the list by age, which favours the common table. */
static void recent_common(void)
{
    static struct ring_entry ring[FC_RECENTS_MAX];
    struct fc_hash_table table = {};
    for (uint32_t i = 0; i < ADDS; i++) {
        uint32_t at = i % FC_RECENTS_MAX;
        require(!has_id(&table, ring, id_of(i)));
        if (i >= FC_RECENTS_MAX)
            fc_hash_table_remove(&table, (uint32_t)ring[at].id, at);
        require(fc_hash_table_reserve(&table, 1) == FC_OK);
        ring[at] = (struct ring_entry){.id = id_of(i)};
        fc_hash_table_add(&table, (uint32_t)ring[at].id, at);
        for (uint32_t k = 0; k < LOOKUPS_PER_ADD; k++)
            require(has_id(&table, ring, id_of(i - i % (k + 1))));
    }
    fc_hash_table_finish(&table);
}

/* -- RDF terms: bytes of table per term, averaged over all sizes up to ADDS -------------------- */

static void compare_terms(struct bench *bench)
{
    static const char name[] = "table_terms_bytes";
    struct fc_rdf *rdf;
    struct fc_hash_table table = {};
    double special_bytes = 0, common_bytes = 0;
    if (!bench_wants(bench, (const char *const[]){name, nullptr}))
        return;
    bench_check(fc_rdf_create(&rdf), "creating a graph");
    const struct fc_rdf_terms *terms = &rdf->terms;
    for (unsigned count = 1; count <= ADDS; count++) {
        char iri[NAME_BYTES];
        int len = snprintf(iri, sizeof iri, "https://example.org/dataset/%u", count);
        struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = fc_span(iri, (size_t)len)};
        fc_rdf_id id = 0;
        bench_check(fc_rdf_intern(rdf, &term, &id), "adding a term");
        require(fc_hash_table_reserve(&table, 1) == FC_OK);
        fc_hash_table_add(&table, terms->list[id]->hash, id);
        special_bytes +=
            (double)(terms->slot_cap * (sizeof *terms->tags + sizeof *terms->slots)) / count;
        common_bytes += (double)(table.cap * sizeof *table.slots) / count;
    }
    bench_figure(bench, name, special_bytes / ADDS, "B", BENCH_LOWER, common_bytes / ADDS, common);
    fc_hash_table_finish(&table);
    fc_rdf_destroy(rdf);
}

void bench_tables(struct bench *bench)
{
    compare(bench, "table_recent_ns", recent_special, recent_common);
    compare_terms(bench);
}
