/* Which entries the pages of /dcat have, and in what order.
 *
 * The whole catalogue is in order of (participant, H(key)). With `q` it is in the search index's
 * order of arrival, and with `modified_since` in the changelog's order of time. In each, an entry
 * that does not change keeps its position, and one that changes stays or moves to the end. So a
 * client that continues from a position misses nothing. */
#ifndef FC_NODE_HTTP_INTEROP_DCAT_SELECTION_H
#define FC_NODE_HTTP_INTEROP_DCAT_SELECTION_H

#include "store/core/replica/replica.h"
#include "store/search/parse/query_types.h"

struct fc_dcat_selection {
    bool by_time;
    uint64_t since_ms;      /* with `by_time`: changed at this node then or later */
    struct fc_query *query; /* borrowed; NULL: all entries */
};

enum fc_dcat_order { FC_DCAT_AT_START, FC_DCAT_BY_KEY, FC_DCAT_BY_TIME, FC_DCAT_BY_ARRIVAL };
struct fc_dcat_position { /* of an entry; all zero: before the first */
    enum fc_dcat_order order;
    struct fc_hash participant; /* by key and by time */
    struct fc_hash key_hash;    /* by key */
    uint64_t time_us;           /* by time */
    uint64_t epoch;             /* by arrival: of the search index */
    uint32_t document;          /* by arrival */
};
enum { FC_DCAT_POSITION_BYTES = 129 };
/* As the value of `page`; empty at the start. */
void fc_dcat_position_write(const struct fc_dcat_position *position,
                            char text[FC_DCAT_POSITION_BYTES]);
/* False: the text is not a position in this selection. */
bool fc_dcat_position_read(struct fc_span text, const struct fc_dcat_selection *selection,
                           struct fc_dcat_position *position);

struct fc_dcat_walk {
    /* Gets each selected entry that an export shows. FC_E_AGAIN: the page was already full. */
    enum fc_err (*take)(void *ctx, const struct fc_hash *participant, const struct fc_entry *entry);
    void *ctx;
    struct fc_dcat_position at; /* moves to the last entry that was taken or passed over */
    bool more;                  /* the end was not reached */
    bool counted;               /* the search index knows how many entries are selected: */
    uint64_t count;
};
/* Continues after `walk->at`. A filtered walk also stops, with `more`, when it has passed over some
 * thousands of entries. FC_E_MISSING: a query needs the search index, which is being rebuilt;
 * FC_E_STALE: it was rebuilt since that position; errors of `take` and of the store. */
FC_MUST_USE enum fc_err fc_dcat_selection_walk(const struct fc_dcat_selection *selection,
                                               struct fc_replica *replica,
                                               struct fc_dcat_walk *walk);
/* Whether the changelog has yet to read one of the arrivals up to `index`. Store errors. */
FC_MUST_USE enum fc_err fc_dcat_selection_lags(struct fc_replica *replica, uint64_t index,
                                               bool *lags);

#endif
