/* Sorts a graph, and looks up statements in a sorted one. The functions are declared in rdf.h.
 *
 * A statement consists of three term ids: its subject `s`, predicate `p` and object `o`. Statements
 * are first grouped by subject id. Each subject's statements are then sorted by the text of their
 * predicate and object, in parallel for a large graph. Lookups are binary searches, which in a
 * large graph start from an index of the subjects.
 *
 * Large arrays come from fc_spill_alloc, which returns zeroed memory that may be backed by a
 * temporary file. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/internal.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"
#include "store/util/thread_pool.h"

/* Up to this many statements are sorted directly and need no index. */
enum { SMALL_GRAPH_MAX = 4096 };

/* Orders statements by subject id, and then by the predicate and object themselves, which are
 * looked up in the graph's dictionary. */
static int compare_triples(const void *a, const void *b, void *ctx)
{
    const struct fc_rdf *rdf = ctx;
    const struct fc_rdf_triple *x = a, *y = b;
    if (x->s != y->s)
        return x->s < y->s ? -1 : 1;
    const fc_rdf_id pairs[2][2] = {{x->p, y->p}, {x->o, y->o}};
    for (size_t i = 0; i < 2; i++) {
        if (pairs[i][0] == pairs[i][1])
            continue;
        struct fc_rdf_term left = fc_rdf_held_view(rdf->terms.list[pairs[i][0]]);
        struct fc_rdf_term right = fc_rdf_held_view(rdf->terms.list[pairs[i][1]]);
        return fc_rdf_term_cmp(&left, &right);
    }
    return 0;
}

static int compare_quads(const void *a, const void *b, void *ctx)
{
    const struct fc_rdf_quad *x = a, *y = b;
    if (x->graph != y->graph)
        return x->graph < y->graph ? -1 : 1;
    return compare_triples(&x->triple, &y->triple, ctx);
}

/* Removes duplicates from sorted tuples and returns the new count. */
static size_t remove_duplicates(void *list, size_t count, size_t item_size)
{
    uint8_t *items = list;
    size_t last = 0;
    if (count == 0)
        return 0;
    for (size_t i = 1; i < count; i++) {
        if (memcmp(items + last * item_size, items + i * item_size, item_size) == 0)
            continue;
        last++;
        if (last != i)
            memcpy(items + last * item_size, items + i * item_size, item_size);
    }
    return last + 1;
}

static bool is_grouped_by_subject(const struct fc_rdf *rdf)
{
    size_t i = 1;
    while (i < rdf->triple_count && rdf->triples[i - 1].s <= rdf->triples[i].s)
        i++;
    return i >= rdf->triple_count;
}

/* Groups the statements by subject with a counting sort. Returns false if memory runs out. */
static bool group_by_subject(struct fc_rdf *rdf)
{
    size_t offset_bytes = (rdf->terms.count + 1) * sizeof(size_t);
    size_t triple_bytes = rdf->triple_cap * sizeof *rdf->triples;
    size_t *offsets = fc_spill_alloc(offset_bytes); /* where the next one of each subject goes */
    struct fc_rdf_triple *grouped = offsets ? fc_spill_alloc(triple_bytes) : nullptr;
    for (size_t i = 0; i < rdf->triple_count && grouped; i++)
        offsets[rdf->triples[i].s + 1]++;
    for (size_t i = 1; i < rdf->terms.count && grouped; i++)
        offsets[i] += offsets[i - 1];
    for (size_t i = 0; i < rdf->triple_count && grouped; i++)
        grouped[offsets[rdf->triples[i].s]++] = rdf->triples[i];
    fc_spill_free(offsets, offset_bytes);
    if (!grouped)
        return false;
    fc_spill_free(rdf->triples, triple_bytes);
    rdf->triples = grouped;
    return true;
}

/* This check saves the sorting for most graphs that were extracted from a sorted graph. */
static bool is_sorted(struct fc_rdf *rdf, const struct fc_rdf_triple *triples, size_t count)
{
    size_t i = 1;
    while (i < count && compare_triples(&triples[i - 1], &triples[i], rdf) <= 0)
        i++;
    return i >= count;
}

static int compare_subjects(const void *a, const void *b)
{
    const struct fc_rdf_triple *x = a, *y = b;
    return (x->s > y->s) - (x->s < y->s);
}

/* Sorts each subject's statements by their terms' text. */
static void sort_subjects(struct fc_rdf *rdf, size_t from, size_t to)
{
    struct fc_rdf_triple *triples = rdf->triples;
    for (size_t i = from, end; i < to; i = end) {
        end = i + 1;
        while (end < to && triples[end].s == triples[i].s)
            end++;
        if (!is_sorted(rdf, triples + i, end - i))
            qsort_r(triples + i, end - i, sizeof *triples, compare_triples, rdf);
    }
}

/* For sorting in parallel, the statements are cut into parts, one for each job. A subject's
 * statements are never split between parts. */
enum {
    PARTS_MIN = 128,           /* a graph with fewer parts is not worth the threads */
    PART_STATEMENTS_MIN = 8192 /* the least size of a part, except the last */
};

/* The range of statements that one job sorts. */
struct part {
    size_t from, to;
};

static size_t sort_part(void *ctx, void *thread_state, void *job)
{
    const struct part *part = job;
    (void)thread_state;
    sort_subjects(ctx, part->from, part->to);
    return 0;
}

/* Returns false, having done nothing, if the graph is too small or the thread pool cannot be set
 * up. */
static bool sort_subjects_in_parallel(struct fc_rdf *rdf)
{
    /* The pool pauses while `bytes_max` bytes of results are waiting. sort_part reports 0 bytes, so
     * it never does. */
    const struct fc_thread_pool_plan plan = {.ctx = rdf, .bytes_max = 1, .work = sort_part};
    const struct fc_rdf_triple *triples = rdf->triples;
    const size_t count = rdf->triple_count;
    if (count <= (size_t)PARTS_MIN * PART_STATEMENTS_MIN)
        return false;

    /* Make the parts large enough that there are at most FC_THREAD_POOL_JOBS of them. */
    size_t part_size = count / FC_THREAD_POOL_JOBS + 1;
    if (part_size < PART_STATEMENTS_MIN)
        part_size = PART_STATEMENTS_MIN;
    struct fc_thread_pool *pool = nullptr;
    struct part *parts = calloc(FC_THREAD_POOL_JOBS, sizeof *parts);
    bool started = parts && fc_thread_pool_create(&plan, &pool) == FC_OK;
    for (size_t i = 0, from = 0; started && from < count; i++) {
        size_t to = from + part_size;
        while (to < count && triples[to].s == triples[to - 1].s)
            to++;
        parts[i] = (struct part){from, to < count ? to : count};
        fc_thread_pool_put(pool, &parts[i]);
        from = parts[i].to;
    }

    /* Wait for all jobs. */
    while (started && fc_thread_pool_take(pool))
        continue;
    fc_thread_pool_destroy(pool);
    free(parts);
    return started;
}

static void sort_triples(struct fc_rdf *rdf)
{
    bool grouped = is_grouped_by_subject(rdf);
    if (!grouped && rdf->triple_count > SMALL_GRAPH_MAX)
        grouped = group_by_subject(rdf);
    if (!grouped)
        qsort(rdf->triples, rdf->triple_count, sizeof *rdf->triples, compare_subjects);
    if (!sort_subjects_in_parallel(rdf))
        sort_subjects(rdf, 0, rdf->triple_count);
}

enum { SUBJECTS_PER_SLOT = 8 }; /* this many consecutive terms share an index slot */

static void free_index(struct fc_rdf *rdf)
{
    fc_spill_free(rdf->starts, rdf->start_count * sizeof *rdf->starts);
    rdf->starts = nullptr;
    rdf->start_count = rdf->placed = 0;
}

/* Sets starts[n] to the first statement whose subject id is at least n * SUBJECTS_PER_SLOT.
 * `placed` records how many statements the index covers, and is 0 if there is no index. If memory
 * is short, lookups work without the index, as in a small graph. */
static void build_index(struct fc_rdf *rdf)
{
    size_t last = rdf->terms.count / SUBJECTS_PER_SLOT + 1, next = 0;
    free_index(rdf);
    if (rdf->triple_count <= SMALL_GRAPH_MAX)
        return;
    rdf->starts = fc_spill_alloc((last + 1) * sizeof *rdf->starts);
    if (!rdf->starts)
        return;

    rdf->start_count = last + 1;
    rdf->placed = rdf->triple_count;
    for (size_t i = 0; i < rdf->triple_count; i++)
        while (next <= rdf->triples[i].s / SUBJECTS_PER_SLOT)
            rdf->starts[next++] = i;
    while (next <= last)
        rdf->starts[next++] = rdf->triple_count;
}

void fc_rdf_sort(struct fc_rdf *rdf)
{
    sort_triples(rdf);
    rdf->triple_count = remove_duplicates(rdf->triples, rdf->triple_count, sizeof *rdf->triples);
    if (rdf->named_count > 0)
        qsort_r(rdf->named, rdf->named_count, sizeof *rdf->named, compare_quads, rdf);
    rdf->named_count = remove_duplicates(rdf->named, rdf->named_count, sizeof *rdf->named);
    build_index(rdf);
}

/* Returns the position of the first statement that is not less than `wanted`. Only the first
 * `term_count` of subject, predicate and object are compared. */
static size_t lower_bound(const struct fc_rdf *rdf, struct fc_rdf_triple wanted,
                          unsigned term_count)
{
    size_t low = 0, high = rdf->triple_count, slot = wanted.s / SUBJECTS_PER_SLOT;
    /* `placed` is the number of statements when the index was built, or 0 if there is no index. */
    const bool index_is_current = rdf->placed > 0 && rdf->placed == rdf->triple_count;
    if (index_is_current && slot + 1 < rdf->start_count) {
        low = rdf->starts[slot];
        high = rdf->starts[slot + 1];
    }

    while (low < high) {
        size_t mid = low + (high - low) / 2;
        struct fc_rdf_triple candidate = rdf->triples[mid];
        /* Make the terms that are not compared equal. */
        if (term_count < 3)
            candidate.o = wanted.o;
        if (term_count < 2)
            candidate.p = wanted.p;
        if (compare_triples(&candidate, &wanted, (void *)(uintptr_t)rdf) < 0)
            low = mid + 1;
        else
            high = mid;
    }
    return low;
}

/* Returns the statements whose subject is `s`. They end where those of the next id would begin. */
const struct fc_rdf_triple *fc_rdf_of(const struct fc_rdf *rdf, fc_rdf_id s, size_t *count)
{
    size_t first = lower_bound(rdf, (struct fc_rdf_triple){.s = s}, 1);
    *count = 0;
    if (s != FC_RDF_NONE)
        *count = lower_bound(rdf, (struct fc_rdf_triple){.s = s + 1}, 1) - first;
    return *count ? &rdf->triples[first] : nullptr;
}

/* Returns the first object that `s` has for the predicate, or FC_RDF_NONE. */
fc_rdf_id fc_rdf_object(const struct fc_rdf *rdf, fc_rdf_id s, const char *predicate)
{
    const struct fc_rdf_triple wanted = {.s = s, .p = fc_rdf_find_iri(rdf, predicate)};
    if (wanted.p == FC_RDF_NONE)
        return FC_RDF_NONE;
    size_t at = lower_bound(rdf, wanted, 2);
    bool found =
        at < rdf->triple_count && rdf->triples[at].s == s && rdf->triples[at].p == wanted.p;
    return found ? rdf->triples[at].o : FC_RDF_NONE;
}

bool fc_rdf_has_type(const struct fc_rdf *rdf, fc_rdf_id s, const char *type)
{
    const struct fc_rdf_triple wanted = {s, fc_rdf_find_iri(rdf, FC_RDF_TYPE),
                                         fc_rdf_find_iri(rdf, type)};
    if (wanted.p == FC_RDF_NONE || wanted.o == FC_RDF_NONE)
        return false;
    size_t at = lower_bound(rdf, wanted, 3);
    return at < rdf->triple_count && memcmp(&rdf->triples[at], &wanted, sizeof wanted) == 0;
}

void fc_rdf_filter(struct fc_rdf *rdf, bool (*keep)(void *ctx, const struct fc_rdf_triple *triple),
                   void *ctx)
{
    size_t kept = 0;
    for (size_t i = 0; i < rdf->triple_count; i++)
        if (keep(ctx, &rdf->triples[i]))
            rdf->triples[kept++] = rdf->triples[i];
    rdf->triple_count = kept;

    kept = 0;
    for (size_t i = 0; i < rdf->named_count; i++)
        if (keep(ctx, &rdf->named[i].triple))
            rdf->named[kept++] = rdf->named[i];
    rdf->named_count = kept;

    if (rdf->placed > 0)
        build_index(rdf);
}
