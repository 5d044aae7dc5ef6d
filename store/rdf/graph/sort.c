#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/internal.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"
#include "store/util/thread_pool.h"

enum { FEW = 4096 }; /* up to this many statements are sorted directly and need no index */

/* -- order ------------------------------------------------------------------------------------- */

static int by_terms(const void *a, const void *b, void *ctx)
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

static int by_graph(const void *a, const void *b, void *ctx)
{
    const struct fc_rdf_quad *x = a, *y = b;
    if (x->graph != y->graph)
        return x->graph < y->graph ? -1 : 1;
    return by_terms(&x->triple, &y->triple, ctx);
}

/* Removes duplicates from sorted tuples and returns the new count. */
static size_t keep_once(void *list, size_t count, size_t bytes)
{
    uint8_t *items = list;
    size_t kept = 0;
    if (count == 0)
        return 0;
    for (size_t i = 1; i < count; i++)
        if (memcmp(items + kept * bytes, items + i * bytes, bytes) != 0 && ++kept != i)
            memcpy(items + kept * bytes, items + i * bytes, bytes);
    return kept + 1;
}

static bool are_gathered(const struct fc_rdf *rdf)
{
    size_t i = 1;
    while (i < rdf->triple_count && rdf->triples[i - 1].s <= rdf->triples[i].s)
        i++;
    return i >= rdf->triple_count;
}

/* Groups the statements by subject. False: out of memory. */
static bool gather(struct fc_rdf *rdf)
{
    size_t place_bytes = (rdf->terms.count + 1) * sizeof(size_t);
    size_t triple_bytes = rdf->triple_cap * sizeof *rdf->triples;
    size_t *places = fc_spill_alloc(place_bytes); /* where the next one of each subject goes */
    struct fc_rdf_triple *gathered = places ? fc_spill_alloc(triple_bytes) : NULL;
    for (size_t i = 0; i < rdf->triple_count && gathered; i++)
        places[rdf->triples[i].s + 1]++;
    for (size_t i = 1; i < rdf->terms.count && gathered; i++)
        places[i] += places[i - 1];
    for (size_t i = 0; i < rdf->triple_count && gathered; i++)
        gathered[places[rdf->triples[i].s]++] = rdf->triples[i];
    fc_spill_free(places, place_bytes);
    if (!gathered)
        return false;
    fc_spill_free(rdf->triples, triple_bytes);
    rdf->triples = gathered;
    return true;
}

/* True for most graphs that were extracted from a sorted graph. */
static bool is_sorted(struct fc_rdf *rdf, const struct fc_rdf_triple *all, size_t count)
{
    size_t i = 1;
    while (i < count && by_terms(&all[i - 1], &all[i], rdf) <= 0)
        i++;
    return i >= count;
}

static int by_subject(const void *a, const void *b)
{
    const struct fc_rdf_triple *x = a, *y = b;
    return (x->s > y->s) - (x->s < y->s);
}

/* Sorts each subject's statements by their terms' text. */
static void sort_subjects(struct fc_rdf *rdf, size_t from, size_t to)
{
    struct fc_rdf_triple *all = rdf->triples;
    for (size_t i = from, end; i < to; i = end) {
        for (end = i + 1; end < to && all[end].s == all[i].s;)
            end++;
        if (!is_sorted(rdf, all + i, end - i))
            qsort_r(all + i, end - i, sizeof *all, by_terms, rdf);
    }
}

/* -- parallel sorting -------------------------------------------------------------------------- */

enum {
    PARTS_MIN = 128,
    PART = 8192
}; /* statements per job, extended to the end of the last subject */

struct part {
    size_t from, to;
};

static size_t sort_part(void *ctx, void *tools, void *job)
{
    const struct part *part = job;
    (void)tools;
    sort_subjects(ctx, part->from, part->to);
    return 0;
}

/* False: it was not done. */
static bool sort_together(struct fc_rdf *rdf)
{
    const struct fc_thread_pool_plan plan = {.ctx = rdf, .bytes_max = 1, .work = sort_part};
    const struct fc_rdf_triple *all = rdf->triples;
    size_t count = rdf->triple_count, least = count / FC_THREAD_POOL_JOBS + 1;
    struct fc_thread_pool *crew = NULL;
    struct part *parts =
        count > (size_t)PARTS_MIN * PART ? calloc(FC_THREAD_POOL_JOBS, sizeof *parts) : NULL;
    bool able = parts && fc_thread_pool_create(&plan, &crew) == FC_OK;
    for (size_t i = 0, from = 0; able && from < count; from = parts[i++].to) {
        size_t to = from + (least > PART ? least : PART);
        while (to < count && all[to].s == all[to - 1].s)
            to++;
        parts[i] = (struct part){from, to < count ? to : count};
        fc_thread_pool_put(crew, &parts[i]);
    }
    while (able && fc_thread_pool_take(crew))
        continue;
    fc_thread_pool_destroy(crew);
    free(parts);
    return able;
}

/* Sorts by term number first. */
static void sort_triples(struct fc_rdf *rdf)
{
    if (!are_gathered(rdf) && (rdf->triple_count <= FEW || !gather(rdf)))
        qsort(rdf->triples, rdf->triple_count, sizeof *rdf->triples, by_subject);
    if (!sort_together(rdf))
        sort_subjects(rdf, 0, rdf->triple_count);
}

/* -- places ------------------------------------------------------------------------------------ */

enum { SUBJECTS = 8 }; /* this many consecutive terms share an index slot */

static void forget_places(struct fc_rdf *rdf)
{
    fc_spill_free(rdf->starts, rdf->start_count * sizeof *rdf->starts);
    rdf->starts = NULL;
    rdf->start_count = rdf->placed = 0;
}

/* If memory is short, lookups work without the index, as in a small graph. */
static void note_places(struct fc_rdf *rdf)
{
    size_t last = rdf->terms.count / SUBJECTS + 1, next = 0;
    forget_places(rdf);
    if (rdf->triple_count <= FEW)
        return;
    rdf->starts = fc_spill_alloc((last + 1) * sizeof *rdf->starts);
    if (!rdf->starts)
        return;
    rdf->start_count = last + 1;
    rdf->placed = rdf->triple_count;
    for (size_t i = 0; i < rdf->triple_count; i++)
        while (next <= rdf->triples[i].s / SUBJECTS)
            rdf->starts[next++] = i;
    while (next <= last)
        rdf->starts[next++] = rdf->triple_count;
}

void fc_rdf_sort(struct fc_rdf *rdf)
{
    sort_triples(rdf);
    rdf->triple_count = keep_once(rdf->triples, rdf->triple_count, sizeof *rdf->triples);
    if (rdf->named_count > 0)
        qsort_r(rdf->named, rdf->named_count, sizeof *rdf->named, by_graph, rdf);
    rdf->named_count = keep_once(rdf->named, rdf->named_count, sizeof *rdf->named);
    note_places(rdf);
}

/* -- looking things up --------------------------------------------------------------------------
 */

/* Lower bound in a sorted graph: the first statement whose leading terms match. */
static size_t seek(const struct fc_rdf *rdf, struct fc_rdf_triple like, unsigned terms)
{
    size_t low = 0, high = rdf->triple_count, near = like.s / SUBJECTS;
    if (rdf->placed > 0 && rdf->placed == high && near + 1 < rdf->start_count) {
        low = rdf->starts[near];
        high = rdf->starts[near + 1];
    }
    while (low < high) {
        size_t mid = low + (high - low) / 2;
        struct fc_rdf_triple at = rdf->triples[mid];
        if (terms < 3)
            at.o = like.o;
        if (terms < 2)
            at.p = like.p;
        if (by_terms(&at, &like, (void *)(uintptr_t)rdf) < 0)
            low = mid + 1;
        else
            high = mid;
    }
    return low;
}

const struct fc_rdf_triple *fc_rdf_of(const struct fc_rdf *rdf, fc_rdf_id s, size_t *count)
{
    size_t first = seek(rdf, (struct fc_rdf_triple){.s = s}, 1);
    *count = 0;
    if (s != FC_RDF_NONE)
        *count = seek(rdf, (struct fc_rdf_triple){.s = s + 1}, 1) - first;
    return *count ? &rdf->triples[first] : NULL;
}

fc_rdf_id fc_rdf_object(const struct fc_rdf *rdf, fc_rdf_id s, const char *predicate)
{
    const struct fc_rdf_triple sought = {.s = s, .p = fc_rdf_find_iri(rdf, predicate)};
    if (sought.p == FC_RDF_NONE)
        return FC_RDF_NONE;
    size_t at = seek(rdf, sought, 2);
    bool is = at < rdf->triple_count && rdf->triples[at].s == s && rdf->triples[at].p == sought.p;
    return is ? rdf->triples[at].o : FC_RDF_NONE;
}

bool fc_rdf_has_type(const struct fc_rdf *rdf, fc_rdf_id s, const char *type)
{
    const struct fc_rdf_triple sought = {s, fc_rdf_find_iri(rdf, FC_RDF_TYPE),
                                         fc_rdf_find_iri(rdf, type)};
    if (sought.p == FC_RDF_NONE || sought.o == FC_RDF_NONE)
        return false;
    size_t at = seek(rdf, sought, 3);
    return at < rdf->triple_count && memcmp(&rdf->triples[at], &sought, sizeof sought) == 0;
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
        note_places(rdf);
}
