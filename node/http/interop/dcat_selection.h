/* Selects and orders the entries for the paginated DCAT export at /dcat. The order depends on the
 * request's parameters:
 * - Without a filter, entries are ordered "by key": by participant, and then by the hash of their
 *   key.
 * - With a search (`q`), they are ordered "by arrival": as they were added to the search index.
 * - With `modified_since`, they are ordered "by time": by their last change in this node's
 *   changelog.
 * - With both, the first page chooses one of the last two orders.
 *
 * In each order, an entry that does not change keeps its position, and one that changes stays or
 * moves to the end. So a client that continues from a position misses nothing. */
#ifndef FC_NODE_HTTP_INTEROP_DCAT_SELECTION_H
#define FC_NODE_HTTP_INTEROP_DCAT_SELECTION_H

#include "store/core/replica/replica.h"
#include "store/search/parse/query_types.h"

struct fc_dcat_selection {
    bool by_time;           /* whether `since_ms` applies */
    uint64_t since_ms;      /* selects entries that changed at this node at or after this time */
    struct fc_query *query; /* borrowed; NULL selects all entries */
};

enum fc_dcat_order { FC_DCAT_AT_START, FC_DCAT_BY_KEY, FC_DCAT_BY_TIME, FC_DCAT_BY_ARRIVAL };

/* An entry's position. `order` says which of the other members are used. A zeroed position is
 * before the first entry. */
struct fc_dcat_position {
    enum fc_dcat_order order;
    struct fc_hash participant; /* by key and by time */
    struct fc_hash key_hash;    /* by key */
    uint64_t time_us;           /* by time */
    uint64_t epoch;             /* by arrival: changes when the search index is rebuilt */
    uint32_t document;          /* by arrival: the entry's number in the search index */
};

enum { FC_DCAT_POSITION_BYTES = 129 }; /* at most two hashes in hexadecimal, and a NUL */

/* Formats a position for the `page` query parameter. The start is an empty string. */
void fc_dcat_position_write(const struct fc_dcat_position *position,
                            char text[FC_DCAT_POSITION_BYTES]);

/* Parses the `page` parameter. Returns false if it is not a position in this selection. */
bool fc_dcat_position_read(struct fc_span text, const struct fc_dcat_selection *selection,
                           struct fc_dcat_position *position);

/* The iteration over one page. The caller sets `take`, `ctx` and `at`; the rest are results. */
struct fc_dcat_walk {
    /* Called for each selected entry that an export shows. Returns FC_E_AGAIN if the page is
     * already full. */
    enum fc_err (*take)(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry);
    void *ctx;
    struct fc_dcat_position at; /* moves to the last entry that was taken or skipped */
    bool more;                  /* the end was not reached */
    bool counted;               /* whether `count` is valid */
    uint64_t count;             /* selected entries on all pages, according to the search index */
};

/* Visits the entries after `walk->at`. A filtered walk also stops, with `more` set, after skipping
 * a few thousand entries.
 *
 * Returns FC_E_MISSING if a query needs the search index while it is being rebuilt, FC_E_STALE if
 * the index was rebuilt since the position was issued, or an error from `take` or the store. */
enum fc_err fc_dcat_selection_walk(const struct fc_dcat_selection *selection,
                                   struct fc_replica *replica, struct fc_dcat_walk *walk);

/* Tells whether a selection by time could still miss recent changes. The replica numbers the
 * updates that arrive, and the changelog processes them in that order with some delay. Sets `*lags`
 * if the changelog has yet to process an update numbered `index` or lower. Returns the store's
 * errors. */
enum fc_err fc_dcat_selection_lags(struct fc_replica *replica, uint64_t index, bool *lags);

#endif
