/* Stray entries: entries with the key of a part (store/core/record/part.h) that nothing stands for.
 * Lists leave parts out, so a member could otherwise keep documents on every node that no operator
 * or governor sees. A part is not a stray if one of these holds:
 *
 * - Its main entry is listed as a public entry, and its document refers to the part.
 * - Its main entry is listed, and neither has a document here, as after a takedown of the dataset.
 * - It carries a piece that a rule that counts names (store/core/rules/section.h), or has the key
 * of such a piece and no document here.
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

/* A position in a feed; zeroed, its start. A walk keeps the order in which it began. */
struct fc_strays_cursor {
    enum fc_strays_order {
        FC_STRAYS_AT_START,
        FC_STRAYS_BY_INDEX, /* H(main entry's key), then H(key) */
        FC_STRAYS_BY_ENTRY, /* H(key), while the search index is built */
    } order;
    struct fc_hash whole, part; /* H(key) of the last part that was tested, and of its main entry */
};

/* Tests the next few thousand parts of a feed, calls back for each stray, and advances the cursor.
 * A return other than FC_OK stops before that stray and is returned. A participant without a feed
 * has none. FC_OK: the feed's end is reached. FC_E_AGAIN: call again, even if nothing was found.
 * FC_E_STALE: the index that the walk began with is being rebuilt. Store errors. */
FC_MUST_USE enum fc_err fc_strays_next(struct fc_replica *replica,
                                       const struct fc_hash *participant,
                                       struct fc_strays_cursor *cursor,
                                       enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                                       void *ctx);

/* Counts those that are not taken down, and charges `budget`, which several feeds may share.
 * FC_E_AGAIN: the search index is being built. FC_E_BOUND: the budget is too small for this feed.
 * Store errors. */
FC_MUST_USE enum fc_err fc_strays_count(struct fc_replica *replica,
                                        const struct fc_hash *participant,
                                        struct fc_strays_budget *budget, uint64_t *out);

#endif
