/* Searching several replicas as one: the public replica, and a reader's private views, which hold
 * the restricted offers that the reader may open.
 *
 * Each replica is read by a "part": a struct fc_search_run with that replica's transaction, caches
 * and document numbers. Above the parts is the "joint" run, which has no transaction or caches. It
 * makes every decision (spelling, expansion, weights, partial hits) on sets that hold the documents
 * of all parts. The parts' caches never see such a set. In a search of one replica, a single run
 * has both roles.
 *
 * In joint sets, public documents keep their numbers, and each view's are shifted into a range of
 * their own. A part's `view` is 0 for the public replica, and counts the views from 1. */
#ifndef FC_STORE_SEARCH_READ_JOINT_SEARCH_H
#define FC_STORE_SEARCH_READ_JOINT_SEARCH_H

#include "store/search/read/search_run.h"

#define FC_PART_PUBLIC_DOCS 0x80000000u /* the views' numbers start here */
/* The size of each view's range of document numbers. */
#define FC_PART_VIEW_DOCS (FC_PART_PUBLIC_DOCS / FC_QUERY_VIEWS_MAX)

static inline bool fc_run_is_joint(const struct fc_search_run *run)
{
    return run->part_count > 1;
}

/* The part that reads the public replica, from any run of the search. */
static inline struct fc_search_run *fc_run_public(const struct fc_search_run *run)
{
    return run->joint->parts[0];
}

/* Computes the marks by which a member's own offers are known (origin.h). */
static inline void fc_run_signer_marks(const struct fc_search_run *run,
                                       const struct fc_certificate *signer,
                                       struct fc_origin_marks *out)
{
    fc_identities_signer_marks(&fc_run_public(run)->memory->identities, run->replica->ledger,
                               signer, out);
}

/* The joint number of a part's document. */
static inline uint32_t fc_part_joint_doc(const struct fc_search_run *part, uint32_t doc)
{
    return part->view == 0 ? doc : FC_PART_PUBLIC_DOCS + (part->view - 1) * FC_PART_VIEW_DOCS + doc;
}

/* Returns the index in run->parts of the part that holds a document. The result is out of range
 * only if `doc` comes from a paging cursor that a client forged. */
static inline uint32_t fc_run_part_of(const struct fc_search_run *run, uint32_t doc)
{
    bool is_view = fc_run_is_joint(run) && doc >= FC_PART_PUBLIC_DOCS;
    return is_view ? 1 + (doc - FC_PART_PUBLIC_DOCS) / FC_PART_VIEW_DOCS : 0;
}

/* Returns the part that holds a document, and converts `*doc` to that part's own numbering. */
static inline struct fc_search_run *fc_run_locate(const struct fc_search_run *run, uint32_t *doc)
{
    uint32_t part_index = fc_run_part_of(run, *doc);
    *doc = part_index > 0 ? *doc % FC_PART_VIEW_DOCS : *doc;
    return run->parts[part_index];
}

/* Converts `part_docs` from the part's numbers to joint numbers, and adds them to `*joint`. An
 * offer that an earlier view also has is left out, so that it is found only once. Does nothing if
 * `part_docs` is NULL. Otherwise it creates `*joint` if that is NULL. */
enum fc_err fc_part_lift(const struct fc_search_run *part, const struct fc_docs *part_docs,
                         struct fc_docs **joint);

/* Calls fc_part_lift for `count` pairs of sets. It destroys those in `part_docs`, even on error. */
enum fc_err fc_part_lift_all(const struct fc_search_run *part, struct fc_docs **part_docs,
                             struct fc_docs **joint, size_t count);

/* Sets part->found to those of the joint run's matches that belong to this part, in the part's own
 * numbers. */
enum fc_err fc_part_share_found(struct fc_search_run *part);

/* Adds a part's matches to `docs`, in the part's own numbers. */
typedef enum fc_err fc_part_finder(struct fc_search_run *part, const void *ctx,
                                   struct fc_docs *docs);

/* Calls `find` for each part, and adds all matches to `docs`, in joint numbers. */
enum fc_err fc_run_gather(struct fc_search_run *run, fc_part_finder *find, const void *ctx,
                          struct fc_docs *docs);

/* Whether any part has pending documents: new ones that are not yet merged into the index's main
 * rows. */
bool fc_run_has_pending(const struct fc_search_run *run);

#endif
