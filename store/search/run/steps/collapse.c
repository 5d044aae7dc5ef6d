#include "store/search/run/steps/collapse.h"

#include <stdlib.h>

#include "store/index/postings/facet_columns.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/read/dated_prices.h"
#include "store/search/run/columns.h"
#include "store/search/run/priv.h"
#include "store/search/run/steps/named_docs.h"
#include "store/search/views/arrival.h"

enum { NAMED_RANK = 0 }; /* before that of any cost */

struct choice {
    uint32_t doc;  /* a joint number */
    uint32_t rank; /* its place in the order by monthly cost; lower is better */
};

struct group {
    uint64_t key; /* a hash of the participant, and the column's value; 0 in a free slot */
    struct choice best;
    uint32_t size;
    uint16_t further_at, further_count; /* its part of `further` */
};

struct fc_collapsed {
    struct group *groups; /* a hash table */
    size_t capacity, count;
    struct fc_docs *found; /* all matches, while the run has only those that are listed */
    struct fc_docs *shown;
    struct fc_docs *named; /* NULL if the query names none */
    /* A second pass finds the matches that fill the page: up to `further_each` for each group,
     * the best first. It is 0 during the first pass. */
    uint32_t further_each;
    struct choice further[FC_QUERY_LIMIT_MAX];
};

static struct group *slot_of(const struct fc_collapsed *collapsed, uint64_t key)
{
    size_t at = (size_t)((key * 0x9e3779b97f4a7c15U) >> 32) & (collapsed->capacity - 1);
    while (collapsed->groups[at].key != 0 && collapsed->groups[at].key != key)
        at = (at + 1) & (collapsed->capacity - 1);
    return &collapsed->groups[at];
}

static bool grow(struct fc_collapsed *collapsed)
{
    enum { FIRST_CAPACITY = 4096 };
    struct fc_collapsed larger = {.capacity = FIRST_CAPACITY};
    if (collapsed->capacity > 0)
        larger.capacity = 4 * collapsed->capacity;
    larger.groups = calloc(larger.capacity, sizeof *larger.groups);
    if (!larger.groups)
        return false;
    for (size_t i = 0; i < collapsed->capacity; i++)
        if (collapsed->groups[i].key != 0)
            *slot_of(&larger, collapsed->groups[i].key) = collapsed->groups[i];
    free(collapsed->groups);
    collapsed->groups = larger.groups;
    collapsed->capacity = larger.capacity;
    return true;
}

/* The state while the matches of one replica are grouped. */
struct grouper {
    struct fc_collapsed *collapsed;
    struct fc_search_run *part;
    enum fc_column column;
    struct fc_docs *outdated;
    const struct fc_dated_prices *dated;
    bool has_feed; /* `feed` is that of `generation` */
    uint32_t generation;
    uint64_t feed;
    struct fc_span facets; /* the row with the generations of `facets_page` */
    uint32_t facets_page;
};

static enum fc_err find_feed(struct grouper *grouper, uint32_t generation)
{
    struct fc_index_generation of;
    if (grouper->has_feed && grouper->generation == generation)
        return FC_OK;
    const enum fc_err err = fc_index_generation_get(grouper->part->txn, generation, &of);
    grouper->has_feed = err == FC_OK;
    grouper->generation = generation;
    grouper->feed = err == FC_OK ? fc_get_be64(of.participant.b) : 0;
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Of two matches with the same rank, the newer is better. */
static enum fc_err is_better(struct fc_search_run *run, struct choice choice, struct choice other,
                             bool *out)
{
    uint64_t arrival = choice.doc, other_arrival = other.doc;
    enum fc_err err = FC_OK;
    if (choice.rank != other.rank) {
        *out = choice.rank < other.rank;
        return FC_OK;
    }
    if (fc_run_part_of(run, choice.doc) != fc_run_part_of(run, other.doc)) {
        err = fc_run_arrival(run, choice.doc, &arrival);
        if (err == FC_OK)
            err = fc_run_arrival(run, other.doc, &other_arrival);
    }
    *out = arrival > other_arrival;
    return err;
}

/* Inserts a match among the group's further ones, if it is good enough. */
static enum fc_err add_further(struct grouper *grouper, struct group *group, struct choice choice)
{
    struct fc_collapsed *collapsed = grouper->collapsed;
    struct choice *list = &collapsed->further[group->further_at];
    uint32_t at = group->further_count;
    enum fc_err err = FC_OK;
    if (fc_docs_has(collapsed->shown, choice.doc))
        return FC_OK;
    for (bool moves_up = true; at > 0; at--) {
        err = is_better(grouper->part->joint, choice, list[at - 1], &moves_up);
        if (err != FC_OK || !moves_up)
            break;
        if (at < collapsed->further_each)
            list[at] = list[at - 1];
    }
    if (at < collapsed->further_each)
        list[at] = choice;
    if (group->further_count < collapsed->further_each)
        group->further_count++;
    return err;
}

/* An entry without a value in the column, such as a dataset, is in no group. */
static enum fc_err add_doc(struct grouper *grouper, uint32_t doc, uint32_t generation,
                           uint32_t value, uint32_t monthly)
{
    struct fc_collapsed *collapsed = grouper->collapsed;
    const uint32_t joint_doc = fc_part_joint_doc(grouper->part, doc);
    if (value == 0) {
        fc_docs_add(collapsed->shown, joint_doc);
        return FC_OK;
    }
    enum fc_err err = find_feed(grouper, generation);
    if (err != FC_OK)
        return err;
    if (2 * collapsed->count >= collapsed->capacity && !grow(collapsed))
        return FC_E_NOMEM;
    const uint64_t key = (grouper->feed ^ value) | (uint64_t)1 << 63;
    const uint32_t outdated =
        grouper->outdated && fc_docs_has(grouper->outdated, doc) ? 1U << 31 : 0;
    monthly = fc_conversion_rank(&grouper->part->result->conversion, monthly);
    uint32_t rank = monthly > 0 ? monthly | outdated : UINT32_MAX;
    struct group *group = slot_of(collapsed, key);
    /* A service has no cost of its own, so its name still leads to its cheapest size. */
    if (monthly > 0 && collapsed->named && fc_docs_has(collapsed->named, joint_doc))
        rank = NAMED_RANK;
    const struct choice choice = {joint_doc, rank};
    if (collapsed->further_each > 0)
        return add_further(grouper, group, choice);
    if (rank == NAMED_RANK && group->size > 0 && group->best.rank == NAMED_RANK) {
        fc_docs_add(collapsed->shown, joint_doc);
        return FC_OK;
    }
    bool is_best = true;
    if (group->size > 0)
        err = is_better(grouper->part->joint, choice, group->best, &is_best);
    collapsed->count += group->size == 0;
    if (is_best)
        *group = (struct group){.key = key, .best = choice, .size = group->size};
    group->size++;
    return err;
}

/* Returns today's monthly cost, given the stored one. */
static uint32_t monthly_of(const struct grouper *grouper, uint32_t doc, uint32_t stored)
{
    if (!grouper->dated || !fc_docs_has(grouper->dated->docs, doc))
        return stored;
    const struct fc_price_values *values = fc_dated_prices_find(grouper->dated, doc);
    return values ? values->columns[FC_COLUMN_MONTHLY - FC_COLUMN_PRICE] : 0;
}

/* A match, with what it is grouped and ranked by. */
struct member {
    uint32_t doc, value, monthly;
    struct fc_span row;    /* of facet columns; only if it has a value */
    const uint8_t *facets; /* its codes in that row */
};

/* The codes of different matches lie far apart, so they are prefetched and read later. */
static enum fc_err locate_facets(struct grouper *grouper, struct member *member)
{
    const uint32_t page = member->doc / FC_FACET_COLUMNS_DOCS;
    if (grouper->facets.len == 0 || grouper->facets_page != page) {
        const struct fc_index_key key = fc_facet_columns_key(member->doc);
        const enum fc_err err = fc_run_get(grouper->part, &key, &grouper->facets);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_E_CORRUPT : err;
        if (!fc_facet_columns_valid(grouper->facets))
            return FC_E_CORRUPT;
        grouper->facets_page = page;
    }
    member->row = grouper->facets;
    member->facets = fc_facet_columns_doc(member->row, member->doc);
    __builtin_prefetch(member->facets + ((size_t)2 * FC_FACET_PARTICIPANT));
    return FC_OK;
}

static enum fc_err add_member(struct grouper *grouper, const struct member *member)
{
    struct fc_span list;
    uint32_t generation =
        member->facets ? fc_facet_columns_code(member->facets, FC_FACET_PARTICIPANT) : 0;
    if (generation >= FC_FACET_COLUMNS_FAR) {
        if (fc_facet_columns_list(member->row, generation, &list) != FC_OK || list.len == 0)
            return FC_E_CORRUPT;
        generation = fc_facet_columns_number(list, 0);
    }
    return add_doc(grouper, member->doc, generation, member->value,
                   monthly_of(grouper, member->doc, member->monthly));
}

/* Both walks stand on the same page. */
static enum fc_err add_page(struct grouper *grouper, const struct fc_column_walk *values,
                            const struct fc_column_walk *costs)
{
    struct member members[FC_COLUMN_PAGE];
    size_t count = 0;
    enum fc_err err = FC_OK;
    for (uint32_t group = 0; group < FC_COLUMN_GROUPS; group++) {
        for (uint32_t mask = values->masks[group]; mask != 0 && err == FC_OK; mask &= mask - 1) {
            const uint32_t slot = (group * FC_COLUMN_GROUP) + (uint32_t)__builtin_ctz(mask);
            struct member *member = &members[count++];
            *member = (struct member){.doc = (values->page * FC_COLUMN_PAGE) + slot,
                                      .value = fc_column_walk_value(values, slot),
                                      .monthly = fc_column_walk_value(costs, slot)};
            if (member->value != 0)
                err = locate_facets(grouper, member);
        }
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = add_member(grouper, &members[i]);
    return err;
}

static enum fc_err add_merged(struct grouper *grouper, const struct fc_docs *docs)
{
    struct fc_column_walk values = {.run = grouper->part, .column = grouper->column, .docs = docs};
    struct fc_column_walk costs = {.run = grouper->part, .column = FC_COLUMN_MONTHLY, .docs = docs};
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_column_walk_next(&values) && fc_column_walk_next(&costs))
        err = add_page(grouper, &values, &costs);
    const enum fc_err values_err = fc_column_walk_end(&values);
    const enum fc_err costs_err = fc_column_walk_end(&costs);
    if (err != FC_OK)
        return err;
    return values_err != FC_OK ? values_err : costs_err;
}

/* `docs` are the part's matches, and are changed. */
static enum fc_err add_matches(struct grouper *grouper, struct fc_docs *docs)
{
    const struct fc_search_run *part = grouper->part;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < part->pending_count && err == FC_OK; i++) {
        const struct fc_unmerged *pending = &part->pending[i];
        if (!fc_docs_has(docs, pending->doc))
            continue;
        fc_docs_remove(docs, pending->doc);
        err = add_doc(
            grouper, pending->doc, pending->terms.generation,
            fc_column_pending_value(pending, grouper->column),
            monthly_of(grouper, pending->doc, fc_column_pending_value(pending, FC_COLUMN_MONTHLY)));
    }
    if (err != FC_OK)
        return err;
    return add_merged(grouper, docs);
}

static enum fc_err add_part(struct fc_collapsed *collapsed, struct fc_search_run *part)
{
    struct fc_docs *docs = fc_docs_copy(part->found), *outdated = fc_docs_create();
    const bool is_by_service = fc_query_collapse(part->query) == FC_COLLAPSE_SERVICE;
    struct grouper grouper = {.collapsed = collapsed,
                              .part = part,
                              .column = is_by_service ? FC_COLUMN_SERVICE : FC_COLUMN_PROVIDER};
    enum fc_err err = docs && outdated ? fc_run_outdated(part, docs, outdated) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_dated_prices_get(part, &grouper.dated);
    if (err == FC_OK) {
        fc_dated_prices_sort(part->dated_prices);
        if (fc_docs_count(outdated) > 0)
            grouper.outdated = outdated;
        if (fc_docs_count(grouper.dated->docs) == 0)
            grouper.dated = nullptr;
        err = add_matches(&grouper, docs);
    }
    fc_docs_destroy(docs);
    fc_docs_destroy(outdated);
    return err;
}

static enum fc_err add_parts(struct fc_collapsed *collapsed, struct fc_search_run *run)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        err = fc_run_is_joint(run) ? fc_part_share_found(run->parts[i]) : FC_OK;
        if (err == FC_OK)
            err = add_part(collapsed, run->parts[i]);
    }
    return err;
}

/* Gives each group its part of `further`, for `each` matches or as many as it has left. Returns how
 * many that are in all. */
static uint32_t allot_further(struct fc_collapsed *collapsed, uint32_t each)
{
    uint32_t total = 0;
    for (size_t i = 0; i < collapsed->capacity; i++) {
        struct group *group = &collapsed->groups[i];
        if (group->key == 0)
            continue;
        group->further_at = (uint16_t)total;
        total += group->size - 1 < each ? group->size - 1 : each;
    }
    return total;
}

/* Shows the same number of further matches of each group, as many as fit. */
static enum fc_err fill(struct fc_collapsed *collapsed, struct fc_search_run *run)
{
    const uint64_t shown = fc_docs_count(collapsed->shown);
    if (shown >= run->query->fill_to || run->query->fill_to > FC_QUERY_LIMIT_MAX)
        return FC_OK;
    const uint32_t places = run->query->fill_to - (uint32_t)shown;
    uint32_t each = places;
    while (allot_further(collapsed, each) > places)
        each--;
    if (allot_further(collapsed, each) == 0)
        return FC_OK;
    collapsed->further_each = each;
    const enum fc_err err = add_parts(collapsed, run);
    for (size_t i = 0; i < collapsed->capacity; i++) {
        const struct group *group = &collapsed->groups[i];
        for (uint32_t k = 0; k < group->further_count; k++)
            fc_docs_add(collapsed->shown, collapsed->further[group->further_at + k].doc);
    }
    return err;
}

enum fc_err fc_collapse_begin(struct fc_search_run *run, struct fc_collapsed **out)
{
    *out = nullptr;
    if (fc_query_collapse(run->query) == FC_COLLAPSE_NONE || run->query->limit == 0)
        return FC_OK;
    struct fc_collapsed *collapsed = *out = calloc(1, sizeof *collapsed);
    if (!collapsed || !(collapsed->shown = fc_docs_create()))
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    if (run->query->collapse == FC_COLLAPSE_AUTO)
        err = fc_named_docs_find(run, &collapsed->named);
    if (err == FC_OK)
        err = add_parts(collapsed, run);
    if (err != FC_OK)
        return err;
    for (size_t i = 0; i < collapsed->capacity; i++)
        if (collapsed->groups[i].key != 0)
            fc_docs_add(collapsed->shown, collapsed->groups[i].best.doc);
    err = fill(collapsed, run);
    if (err != FC_OK)
        return err;
    if (run->base) /* so that the others do not return as partial hits */
        fc_docs_minus(run->base, run->found);
    collapsed->found = run->found;
    run->found = collapsed->shown;
    collapsed->shown = nullptr;
    return FC_OK;
}

static void set_more(const struct fc_collapsed *collapsed, struct fc_query_result *result)
{
    uint32_t lowest = UINT32_MAX, highest = 0;
    for (uint32_t i = 0; i < result->hit_count; i++) {
        lowest = result->hits[i].doc < lowest ? result->hits[i].doc : lowest;
        highest = result->hits[i].doc > highest ? result->hits[i].doc : highest;
    }
    for (size_t i = 0; i < collapsed->capacity; i++) {
        const struct group *group = &collapsed->groups[i];
        const uint32_t listed = 1 + group->further_count;
        uint32_t last = group->best.doc;
        if (group->further_count > 0)
            last = collapsed->further[group->further_at + group->further_count - 1].doc;
        const bool may_be_hit = group->size > listed && last >= lowest && last <= highest;
        for (uint32_t k = 0; may_be_hit && k < result->hit_count; k++)
            if (result->hits[k].doc == last)
                result->hits[k].more = group->size - listed;
    }
}

void fc_collapse_end(struct fc_search_run *run, struct fc_collapsed *collapsed)
{
    if (!collapsed)
        return;
    if (collapsed->found) {
        set_more(collapsed, run->result);
        fc_docs_destroy(run->found);
        run->found = collapsed->found;
    }
    fc_docs_destroy(collapsed->shown);
    fc_docs_destroy(collapsed->named);
    free(collapsed->groups);
    free(collapsed);
}
