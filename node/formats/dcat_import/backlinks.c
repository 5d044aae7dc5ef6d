#include "node/formats/dcat_import/backlinks.h"

#include <stdlib.h>

#include "node/formats/dcat_import/kinds.h"
#include "store/rdf/graph/names.h"
#include "store/util/list.h"

enum {
    /* The values of a property are examined one by one if there are at most this many. */
    SHORT_LIST_MAX = 100,
    /* How many of a value's statements refers_back searches. */
    SEARCHED_STATEMENTS_MAX = 1000,
};

/* The bits of `fc_dcat_backlinks.flags`. */
enum {
    ENTRY_OR_DISTRIBUTION = 1, /* a possible target of a back link */
    REFERRED = 2,              /* the object of a statement */
    SHARED = 4, /* the object of several statements, or of a shared node's statement */
};

static void flag_terms(const struct fc_rdf *rdf, const uint8_t *kinds, uint8_t *flags)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    fc_rdf_id distribution = fc_rdf_find_iri(rdf, FC_DCAT "distribution");
    for (size_t i = 0; i < count; i++) {
        if (kinds[triples[i].s] & FC_DCAT_IS_ENTRY)
            flags[triples[i].s] |= ENTRY_OR_DISTRIBUTION;
        if (triples[i].p == distribution)
            flags[triples[i].o] |= ENTRY_OR_DISTRIBUTION;
        /* The first reference to a term makes it REFERRED, the second SHARED. */
        flags[triples[i].o] |= flags[triples[i].o] & REFERRED ? SHARED : REFERRED;
    }
    /* What a shared node refers to is shared too, unless that node is an entry or a
     * distribution. */
    for (size_t i = 0; i < count; i++)
        if ((flags[triples[i].s] & (SHARED | ENTRY_OR_DISTRIBUTION)) == SHARED)
            flags[triples[i].o] |= SHARED;
}

/* Whether the statement's object has a statement that points to its subject. */
static bool refers_back(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, triple->o, &count);
    for (size_t i = 0; i < count && i < SEARCHED_STATEMENTS_MAX; i++)
        if (triples[i].o == triple->s)
            return true;
    return false;
}

static enum fc_err add_run(struct fc_dcat_backlinks *links, const struct fc_rdf_triple *first,
                           size_t count)
{
    if (!fc_list_room(links->runs, links->count, links->cap))
        return FC_E_NOMEM;
    links->runs[links->count++] = (struct fc_dcat_backlink_run){first, count};
    return FC_OK;
}

/* Adds the back links in `list`, which holds the values of one property of a shared node. */
static enum fc_err find_in_list(struct fc_dcat_backlinks *links, const struct fc_rdf *rdf,
                                const struct fc_rdf_triple *list, size_t count)
{
    enum fc_err err = FC_OK;
    size_t targets = 0;
    for (size_t i = 0; i < count; i++)
        if (links->flags[list[i].o] & ENTRY_OR_DISTRIBUTION)
            targets++;
    if (targets > 0 && count > SHORT_LIST_MAX)
        return add_run(links, list, count);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if ((links->flags[list[i].o] & ENTRY_OR_DISTRIBUTION) && refers_back(rdf, &list[i]))
            err = add_run(links, &list[i], 1);
    return err;
}

enum fc_err fc_dcat_backlinks_find(const struct fc_rdf *rdf, const uint8_t *kinds,
                                   struct fc_dcat_backlinks *links)
{
    size_t count, run;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    *links = (struct fc_dcat_backlinks){.flags = calloc((size_t)fc_rdf_term_count(rdf) + 1, 1)};
    if (!links->flags)
        return FC_E_NOMEM;
    flag_terms(rdf, kinds, links->flags);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i += run) {
        run = 1;
        while (i + run < count && triples[i + run].s == triples[i].s &&
               triples[i + run].p == triples[i].p)
            run++;
        /* Only shared nodes have back links, and not entries, distributions, catalogues or
         * records. */
        if ((links->flags[triples[i].s] & (SHARED | ENTRY_OR_DISTRIBUTION)) == SHARED &&
            !(kinds[triples[i].s] & (FC_DCAT_IS_CATALOGUE | FC_DCAT_IS_RECORD)))
            err = find_in_list(links, rdf, &triples[i], run);
    }
    return err;
}

void fc_dcat_backlinks_finish(struct fc_dcat_backlinks *links)
{
    free(links->runs);
    free(links->flags);
    *links = (struct fc_dcat_backlinks){};
}

static int by_start(const void *triple, const void *run)
{
    const struct fc_rdf_triple *sought = triple;
    const struct fc_rdf_triple *first = ((const struct fc_dcat_backlink_run *)run)->first;
    return (sought > first) - (sought < first);
}

size_t fc_dcat_backlinks_at(const struct fc_dcat_backlinks *links,
                            const struct fc_rdf_triple *triple)
{
    if (links->count == 0 || !(links->flags[triple->s] & SHARED))
        return 0;
    const struct fc_dcat_backlink_run *run =
        bsearch(triple, links->runs, links->count, sizeof *run, by_start);
    return run ? run->count : 0;
}

const struct fc_rdf_triple *fc_dcat_backlink_to(const struct fc_dcat_backlinks *links,
                                                const struct fc_rdf *rdf,
                                                struct fc_dcat_backlink_run run, fc_rdf_id node)
{
    if (!(links->flags[node] & ENTRY_OR_DISTRIBUTION))
        return nullptr;
    /* Binary search: a run's objects are sorted as terms, not by id. */
    const struct fc_rdf_term sought = fc_rdf_term(rdf, node);
    for (size_t low = 0, high = run.count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (run.first[middle].o == node)
            return &run.first[middle];
        const struct fc_rdf_term found = fc_rdf_term(rdf, run.first[middle].o);
        if (fc_rdf_term_cmp(&found, &sought) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return nullptr;
}
