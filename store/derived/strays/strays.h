/* Stray entries: entries that have the key of a part (store/core/record/part.h), but belong to no
 * dataset or rule. Lists leave parts out, so a member could otherwise keep documents on every node
 * that no operator or governor sees. A part is not a stray if one of these holds:
 *
 * - Its main entry is listed as a public entry, and that entry's document refers to the part.
 * - Its main entry is listed, and neither has a document here, as after a dataset's takedown.
 * - It carries a piece (store/core/rules/section.h) that is named by a valid rule.
 * - It has the key of such a piece, and no document here.
 *
 * Only the public replica is read. A restricted dataset's parts are encrypted entries, which lists
 * show like any restricted offer. */
#ifndef FC_STORE_DERIVED_STRAYS_STRAYS_H
#define FC_STORE_DERIVED_STRAYS_STRAYS_H

#include "store/core/replica/replica.h"

/* A member can publish millions of parts, so the work for one request is limited. */
enum {
    FC_STRAYS_PARTS_MAX = 20000,
    FC_STRAYS_DOCUMENT_BYTES_MAX = 64 * 1024 * 1024, /* documents that are cached are free */
};

/* What a request may still test and read. */
struct fc_strays_budget {
    size_t parts;
    uint64_t document_bytes;
};

static inline struct fc_strays_budget fc_strays_full_budget(void)
{
    return (struct fc_strays_budget){FC_STRAYS_PARTS_MAX, FC_STRAYS_DOCUMENT_BYTES_MAX};
}

/* A position in a feed. Zero it to start. The order of a walk depends on whether the search index
 * is ready at its first step, and stays the same afterwards. */
struct fc_strays_cursor {
    enum fc_strays_order {
        FC_STRAYS_AT_START,
        FC_STRAYS_BY_INDEX, /* by the main entry's key hash, then by the part's */
        FC_STRAYS_BY_ENTRY, /* by key hash; used while the index is being built */
    } order;
    /* The key hashes of the last part that was tested (`part`) and of its main entry. */
    struct fc_hash main_entry, part;
};

/* Tests the next few thousand parts of a feed, calls `each` for the strays, and advances the
 * cursor. If `each` fails, the cursor stays before that stray and the error is returned. A
 * participant without a feed has no strays.
 *
 * Returns FC_OK at the end of the feed, and FC_E_AGAIN if it must be called again, even if it found
 * nothing. Returns FC_E_STALE if the index that the walk began with is being rebuilt, or a store
 * error. */
enum fc_err fc_strays_next(struct fc_replica *replica, const struct fc_hash *participant,
                           struct fc_strays_cursor *cursor,
                           enum fc_err (*each)(void *ctx, const struct fc_entry *entry), void *ctx);

/* Counts a feed's strays that are not taken down, and charges `budget`, which several feeds may
 * share. Returns FC_E_AGAIN while the search index is being built, FC_E_BOUND if the budget is too
 * small for this feed, or a store error. */
enum fc_err fc_strays_count(struct fc_replica *replica, const struct fc_hash *participant,
                            struct fc_strays_budget *budget, uint64_t *out);

#endif
