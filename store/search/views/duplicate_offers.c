#include "store/search/views/duplicate_offers.h"

#include <stdlib.h>

#include "store/search/read/joint_search.h"
#include "store/util/list.h"

/* The two views that are compared: the one that holds the cache, and an earlier one. */
enum { OWN, OTHER, SIDES };

/* One of two views, as it was when they were last compared. */
struct side {
    /* The epoch is a random number that identifies the view's index, and changes when that is
     * rebuilt. `commit` is the number of the commit that was compared. */
    uint64_t epoch, commit;
    struct fc_docs *seen; /* its visible documents */
};

/* The numbers of one offer in both views. */
struct pair {
    uint32_t docs[SIDES];
};

/* The offers that a view has in common with one earlier view. */
struct overlap {
    struct side sides[SIDES];
    struct pair *pairs;
    size_t count, cap;
    struct fc_docs *docs; /* the OWN document of every pair */
};

/* One view's cache, with a slot for each earlier view that it has been compared with. */
struct fc_copies {
    uint32_t next; /* the slot to reuse */
    struct overlap overlaps[FC_QUERY_VIEWS_MAX];
};

static void overlap_finish(struct overlap *overlap)
{
    fc_docs_destroy(overlap->sides[OWN].seen);
    fc_docs_destroy(overlap->sides[OTHER].seen);
    fc_docs_destroy(overlap->docs);
    free(overlap->pairs);
    *overlap = (struct overlap){};
    overlap->pairs = nullptr; /* clang-tidy does not see that this is cleared */
}

void fc_copies_destroy(struct fc_copies *copies)
{
    for (size_t i = 0; copies && i < FC_QUERY_VIEWS_MAX; i++)
        overlap_finish(&copies->overlaps[i]);
    free(copies);
}

/* Returns the cached overlap with the view of this epoch, or else empties the oldest slot for
 * it. */
static struct overlap *find_or_evict_overlap(struct fc_copies *copies, uint64_t epoch)
{
    for (size_t i = 0; i < FC_QUERY_VIEWS_MAX; i++)
        if (copies->overlaps[i].sides[OTHER].epoch == epoch)
            return &copies->overlaps[i];
    struct overlap *oldest = &copies->overlaps[copies->next++ % FC_QUERY_VIEWS_MAX];
    overlap_finish(oldest);
    return oldest;
}

/* Finds the visible document of view `to` that has the same participant and key as `doc` in view
 * `from`, or returns FC_E_MISSING. An index refers to a feed by a generation number that is local
 * to its replica, so the lookup goes through the participant's id. */
static enum fc_err find_copy(struct fc_search_run *from, uint32_t doc, struct fc_search_run *to,
                             uint32_t *copy)
{
    struct fc_index_doc location;
    struct fc_index_generation generation;
    struct fc_replica_row row;
    enum fc_err err = fc_run_doc(from, doc, &location);
    if (err == FC_OK)
        err = fc_index_generation_get(from->txn, location.generation, &generation);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    err = fc_replica_row_get(to->replica, &generation.participant, &row);
    if (err == FC_OK)
        err = fc_index_doc_find(to->txn, row.feed.generation, &location.key_hash, copy);
    return err == FC_OK && !fc_docs_has(to->seen, *copy) ? FC_E_MISSING : err;
}

/* Looks for a document of one side in the opposite view, and records the pair unless it is known
 * already. */
static enum fc_err add_pair(struct overlap *overlap, struct fc_search_run *const parts[SIDES],
                            unsigned side, uint32_t doc)
{
    struct pair pair;
    unsigned opposite = side == OWN ? OTHER : OWN;
    pair.docs[side] = doc;
    enum fc_err err = find_copy(parts[side], doc, parts[opposite], &pair.docs[opposite]);
    if (err != FC_OK || fc_docs_has(overlap->docs, pair.docs[OWN]))
        return err == FC_E_MISSING ? FC_OK : err;
    if (!fc_list_room(overlap->pairs, overlap->count, overlap->cap))
        return FC_E_NOMEM;
    overlap->pairs[overlap->count++] = pair;
    fc_docs_add(overlap->docs, pair.docs[OWN]);
    return FC_OK;
}

/* Looks up the documents that one side has gained. */
static enum fc_err add_pairs(struct overlap *overlap, struct fc_search_run *const parts[SIDES],
                             unsigned side)
{
    enum { BATCH = 256 };
    uint32_t list[BATCH], from = 0;
    struct fc_docs *added = fc_docs_copy(parts[side]->seen);
    if (!added)
        return FC_E_NOMEM;
    if (overlap->sides[side].seen)
        fc_docs_minus(added, overlap->sides[side].seen);

    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        const size_t count = fc_docs_up(added, from, list, BATCH);
        if (count == 0)
            break;
        for (size_t i = 0; i < count && err == FC_OK; i++)
            err = add_pair(overlap, parts, side, list[i]);
        from = list[count - 1] + 1;
    }
    fc_docs_destroy(added);
    return err;
}

static void drop_stale_pairs(struct overlap *overlap, struct fc_search_run *const parts[SIDES])
{
    size_t kept = 0;
    for (size_t i = 0; i < overlap->count; i++) {
        struct pair pair = overlap->pairs[i];
        if (fc_docs_has(parts[OWN]->seen, pair.docs[OWN]) &&
            fc_docs_has(parts[OTHER]->seen, pair.docs[OTHER])) {
            overlap->pairs[kept++] = pair;
        } else {
            fc_docs_remove(overlap->docs, pair.docs[OWN]);
        }
    }
    overlap->count = kept;
}

/* Whether the cached document numbers are still valid. They are reassigned in a rebuilt index,
 * which has another epoch, and after an aborted transaction. `part->number` is the commit being
 * searched, or 0 if its data may still change. */
static bool has_same_numbers(const struct side *side, const struct fc_search_run *part)
{
    return side->commit > 0 && part->number > 0 && side->epoch == part->index->epoch;
}

/* Brings the list of offers that two views share up to date. There are three cases:
 * - If either view's document numbers may have changed, the list is rebuilt. Every shared offer is
 *   in both views, so it is enough to go through the smaller one.
 * - If either view has a new commit, pairs with a document that is no longer visible are dropped,
 *   and the new documents of both views are looked up.
 * - Otherwise the list is still current. */
static enum fc_err update_overlap(struct overlap *overlap, struct fc_search_run *const parts[SIDES])
{
    enum fc_err err = FC_OK;
    if (!has_same_numbers(&overlap->sides[OWN], parts[OWN]) ||
        !has_same_numbers(&overlap->sides[OTHER], parts[OTHER])) {
        overlap_finish(overlap);
        overlap->docs = fc_docs_create();
        if (!overlap->docs)
            return FC_E_NOMEM;
        bool own_is_smaller = fc_docs_count(parts[OWN]->seen) <= fc_docs_count(parts[OTHER]->seen);
        err = add_pairs(overlap, parts, own_is_smaller ? OWN : OTHER);
    } else if (overlap->sides[OWN].commit != parts[OWN]->number ||
               overlap->sides[OTHER].commit != parts[OTHER]->number) {
        drop_stale_pairs(overlap, parts);
        err = add_pairs(overlap, parts, OWN);
        if (err == FC_OK)
            err = add_pairs(overlap, parts, OTHER);
    } else {
        return FC_OK;
    }

    /* Remember both views' state for the next comparison. */
    for (unsigned i = 0; i < SIDES && err == FC_OK; i++) {
        fc_docs_destroy(overlap->sides[i].seen);
        overlap->sides[i] =
            (struct side){parts[i]->index->epoch, parts[i]->number, fc_docs_copy(parts[i]->seen)};
        err = overlap->sides[i].seen ? FC_OK : FC_E_NOMEM;
    }
    return err;
}

/* Adds to `part->copies` the documents that the earlier view `other` has too. The cache is in
 * `part->memory`, which outlives the search. */
static enum fc_err add_copies(struct fc_search_run *part, struct fc_search_run *other)
{
    struct fc_search_run *const parts[SIDES] = {part, other};
    struct fc_copies **copies = &part->memory->copies;
    if (!*copies)
        *copies = calloc(1, sizeof **copies);
    if (!*copies)
        return FC_E_NOMEM;

    struct overlap *overlap = find_or_evict_overlap(*copies, other->index->epoch);
    enum fc_err err = update_overlap(overlap, parts);
    if (err != FC_OK) {
        overlap_finish(overlap);
        return err;
    }

    if (overlap->count == 0)
        return FC_OK;
    if (!part->copies)
        part->copies = fc_docs_create();
    if (!part->copies)
        return FC_E_NOMEM;
    fc_docs_or(part->copies, overlap->docs);
    return FC_OK;
}

enum fc_err fc_run_join_seen(struct fc_search_run *run)
{
    run->seen = fc_docs_create();
    enum fc_err err = run->seen ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        struct fc_search_run *part = run->parts[i];
        /* Part 0 is the public replica, which is not compared. */
        for (uint32_t earlier = 1; earlier < i && err == FC_OK; earlier++)
            err = add_copies(part, run->parts[earlier]);
        /* Convert the visible documents (`seen`) to the numbering of the whole search, leaving out
         * the copies. */
        if (err == FC_OK)
            err = fc_part_lift(part, part->seen, &part->shown);
        if (err == FC_OK)
            fc_docs_or(run->seen, part->shown);
    }
    return err;
}
