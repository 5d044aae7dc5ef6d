/* The parts of a search: the public replica and a reader's private views.
 *
 * A search of several replicas is a joint run. It makes every decision (spelling, expansion,
 * weights, partial hits) on sets that hold the documents of all of them, with a range of numbers
 * for each view. It has no transaction or caches. Each replica is read by a part: a run with that
 * replica's own numbers and caches, which never see a joint set. A search of one replica is its
 * own only part. */
#ifndef FC_STORE_SEARCH_READ_JOINT_SEARCH_H
#define FC_STORE_SEARCH_READ_JOINT_SEARCH_H

#include "store/search/read/search_run.h"

#define FC_PART_PUBLIC_DOCS 0x80000000u /* the views' numbers start here */
#define FC_PART_VIEW_DOCS   (FC_PART_PUBLIC_DOCS / FC_QUERY_VIEWS_MAX)

static inline bool fc_run_is_joint(const struct fc_search_run *run)
{
    return run->part_count > 1;
}
/* The part that reads the public replica, from any run of the search. */
static inline struct fc_search_run *fc_run_public(const struct fc_search_run *run)
{
    return run->joint->parts[0];
}
/* The joint number of a part's document. */
static inline uint32_t fc_part_joint_doc(const struct fc_search_run *part, uint32_t doc)
{
    return part->view == 0 ? doc : FC_PART_PUBLIC_DOCS + (part->view - 1) * FC_PART_VIEW_DOCS + doc;
}
/* The index in run->parts for a document; out of range only for a forged cursor. */
static inline uint32_t fc_run_part_of(const struct fc_search_run *run, uint32_t doc)
{
    bool is_view = fc_run_is_joint(run) && doc >= FC_PART_PUBLIC_DOCS;
    return is_view ? 1 + (doc - FC_PART_PUBLIC_DOCS) / FC_PART_VIEW_DOCS : 0;
}
/* The part that holds a document, whose number becomes that part's own. */
static inline struct fc_search_run *fc_run_locate(const struct fc_search_run *run, uint32_t *doc)
{
    uint32_t place = fc_run_part_of(run, *doc);
    *doc = place > 0 ? *doc % FC_PART_VIEW_DOCS : *doc;
    return run->parts[place];
}

/* Adds a part's documents, except its `copies`, to a joint set, which is created if it is NULL and
 * `own` is not. */
FC_MUST_USE enum fc_err fc_part_lift(const struct fc_search_run *part, const struct fc_docs *own,
                                     struct fc_docs **joint);
/* The same for `count` sets each; those of `own` are destroyed, also after an error. */
FC_MUST_USE enum fc_err fc_part_lift_all(const struct fc_search_run *part, struct fc_docs **own,
                                         struct fc_docs **joint, size_t count);
/* Sets part->found to its share of the joint run's matches. */
FC_MUST_USE enum fc_err fc_part_share_found(struct fc_search_run *part);

/* Calls `find` for each part, and adds the documents that it adds. */
typedef enum fc_err fc_part_finder(struct fc_search_run *part, const void *ctx,
                                   struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_run_gather(struct fc_search_run *run, fc_part_finder *find,
                                      const void *ctx, struct fc_docs *docs);
/* Whether any part has pending rows. */
bool fc_run_has_pending(const struct fc_search_run *run);

#endif
