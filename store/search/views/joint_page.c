#include "store/search/views/joint_page.h"

#include <stdlib.h>

#include "store/search/read/joint_search.h"
#include "store/search/read/names.h"
#include "store/search/views/arrival.h"

/* A hit from one part's page. A document has one number in its own part and another in the joint
 * run; `ranked.doc` is the joint one. */
struct candidate {
    struct fc_ranked ranked;
    uint64_t arrival;    /* its place in the order of arrival.h */
    struct fc_span name; /* borrowed from the store; only to sort by */
};

/* The hits from all parts' pages, which are then sorted into one page. */
struct merge {
    struct fc_search_run *run;
    bool by_name;
    struct fc_collation *collation; /* NULL if names are sorted in folded form, or not at all */
    struct candidate *list;
    size_t count;
};

/* Orders by name or by score, and then by arrival. */
static int compare_candidates(const void *a, const void *b, void *ctx)
{
    const struct candidate *left = a, *right = b;
    const struct merge *merge = ctx;
    int order =
        (left->ranked.score > right->ranked.score) - (left->ranked.score < right->ranked.score);
    if (order == 0)
        order = (left->ranked.tie > right->ranked.tie) - (left->ranked.tie < right->ranked.tie);
    if (merge->collation)
        order = fc_collation_compare(merge->collation, left->name, right->name);
    else if (merge->by_name)
        order = fc_span_cmp(left->name, right->name);
    if (order == 0)
        order = (left->arrival > right->arrival) - (left->arrival < right->arrival);
    return fc_sort_ascends(merge->run->query->sort) ? order : -order;
}

/* With a collation, names are compared as written. Otherwise it is the name in the index's row,
 * which is folded to lower case without accents. */
static enum fc_err read_name(const struct merge *merge, uint32_t doc, struct fc_span *name)
{
    struct fc_search_run *part = fc_run_locate(merge->run, &doc);
    struct fc_index_doc row = {};
    const enum fc_err err =
        merge->collation ? fc_run_written_name(part, doc, &row.name) : fc_run_doc(part, doc, &row);
    *name = row.name;
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

static enum fc_err add_candidate(struct merge *merge, struct fc_ranked ranked)
{
    struct candidate *added = &merge->list[merge->count++];
    *added = (struct candidate){.ranked = ranked};
    const enum fc_err err = merge->by_name ? read_name(merge, ranked.doc, &added->name) : FC_OK;
    return err == FC_OK ? fc_run_arrival(merge->run, ranked.doc, &added->arrival) : err;
}

/* Converts `start` from the joint numbering to the same position in one part's numbering. The
 * cursor's document may belong to another part, its `owner`. */
static enum fc_err translate_start(const struct merge *merge, struct fc_search_run *part,
                                   struct fc_page_start *start)
{
    uint32_t doc = start->doc;
    struct fc_search_run *owner = fc_run_locate(merge->run, &doc);
    uint64_t arrival;
    enum fc_err err = fc_run_arrival(merge->run, start->doc, &arrival);
    /* Only the owner can look up the cursor's name, so store that name for `part` to use. */
    if (err == FC_OK && merge->by_name) {
        err = fc_run_cursor_name(owner, doc, &start->name, &start->name.whole);
        start->name.has_full_name = true;
    }
    if (err == FC_OK && owner != part) {
        err = fc_arrival_first_doc(part, arrival, &doc);
        /* `doc` is now this part's first document that arrived after the cursor's. An ascending
         * page must include it, but a page begins after its start, so step back by one. If `doc` is
         * 0, this wraps around, and the finder's own increment wraps back. */
        if (fc_sort_ascends(merge->run->query->sort))
            doc--;
    }
    start->doc = start->name.doc = doc;
    return err;
}

/* Calls `find` on the joint run, whose matches (`found`) are temporarily narrowed to one part's
 * documents (`shown`). */
static enum fc_err rank_part(struct fc_search_run *part, fc_page_finder *find,
                             struct fc_page_start start, uint32_t wanted, struct fc_ranked *list,
                             uint32_t *count)
{
    struct fc_search_run *run = part->joint;
    struct fc_docs *found = run->found;
    if (start.given)
        start.doc = fc_part_joint_doc(part, start.doc);
    run->found = fc_docs_and_of(found, part->shown);
    enum fc_err err = FC_E_NOMEM;
    if (run->found)
        err = find(run, &start, wanted, list, count);
    fc_docs_destroy(run->found);
    run->found = found;
    return err;
}

/* Adds a part's own page to the candidates. `list` is scratch space. */
static enum fc_err add_part(struct merge *merge, struct fc_search_run *part, fc_page_finder *find,
                            struct fc_page_start start, uint32_t wanted, struct fc_ranked *list)
{
    bool by_relevance = merge->run->query->sort == FC_QUERY_BEST;
    uint32_t count = 0;
    enum fc_err err = FC_OK;
    if (start.given)
        err = translate_start(merge, part, &start);
    if (err != FC_OK)
        return err;

    if (by_relevance) {
        err = rank_part(part, find, start, wanted, list, &count);
    } else {
        /* Give the part its share of the joint matches, in its own numbering. */
        err = fc_part_share_found(part);
        if (err == FC_OK)
            err = find(part, &start, wanted, list, &count);
    }
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        list[i].doc = by_relevance ? list[i].doc : fc_part_joint_doc(part, list[i].doc);
        err = add_candidate(merge, list[i]);
    }
    return err;
}

enum fc_err fc_run_joint_page(struct fc_search_run *run, fc_page_finder *find,
                              const struct fc_page_start *start, uint32_t wanted,
                              struct fc_ranked *list, uint32_t *count)
{
    if (!fc_run_is_joint(run))
        return find(run, start, wanted, list, count);

    enum fc_query_sort sort = run->query->sort;
    struct merge merge = {.run = run,
                          .by_name = sort == FC_QUERY_NAME_UP || sort == FC_QUERY_NAME_DOWN,
                          .list = malloc((size_t)run->part_count * wanted * sizeof *merge.list)};
    enum fc_err err = merge.list ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && merge.by_name && !fc_run_sorts_folded(run))
        err = fc_collation_create(run->query->language, &merge.collation);
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++)
        err = add_part(&merge, run->parts[i], find, *start, wanted, list);

    *count = 0;
    if (err == FC_OK) {
        qsort_r(merge.list, merge.count, sizeof *merge.list, compare_candidates, &merge);
        *count = merge.count < wanted ? (uint32_t)merge.count : wanted;
    }
    for (uint32_t i = 0; i < *count; i++)
        list[i] = merge.list[i].ranked;

    fc_collation_destroy(merge.collation);
    free(merge.list);
    return err;
}
