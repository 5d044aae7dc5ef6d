/* A feed's row in the store, for the layers of the store that read or write its tables. */
#ifndef FC_STORE_CORE_REPLICA_FEED_ROW_H
#define FC_STORE_CORE_REPLICA_FEED_ROW_H

#include "store/core/replica/replica.h"

/* A feed's row: what is public of it and what only bounds the tables beside it. */
struct fc_replica_row {
    struct fc_feed feed;
    uint32_t deletes; /* rows of table DELETED */
    uint32_t heads;   /* rows of table HEAD */
    uint16_t marks;   /* feed.damaged and feed.aside, as they are written */
};

FC_MUST_USE enum fc_err fc_replica_row_start(struct fc_replica *replica,
                                             const struct fc_hash *participant,
                                             struct fc_replica_row *row);

/* All but feed.accepted_ms. FC_E_MISSING when the feed is not held, or its row is damaged, which
 * fc_replica_verify reports. */
FC_MUST_USE enum fc_err fc_replica_row_get(struct fc_replica *replica,
                                           const struct fc_hash *participant,
                                           struct fc_replica_row *out);
/* The same for readers: FC_E_MISSING also when the feed is set aside; */
FC_MUST_USE enum fc_err fc_replica_row_seen(struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            struct fc_replica_row *out);
/* and for peers: also when it is damaged. */
FC_MUST_USE enum fc_err fc_replica_row_whole(struct fc_replica *replica,
                                             const struct fc_hash *participant,
                                             struct fc_replica_row *out);
/* Calls back for each in order of participant; what is written meanwhile is seen. A non-zero return
 * stops and is returned. */
FC_MUST_USE enum fc_err fc_replica_rows_each(struct fc_replica *replica,
                                             enum fc_err (*each)(void *ctx,
                                                                 const struct fc_replica_row *row),
                                             void *ctx);
/* Moves the cursor to the next row that parses, from the first that is not below `from` unless that
 * has NULL data. FC_E_MISSING past the end. */
FC_MUST_USE enum fc_err fc_replica_row_next(struct fc_kv_cursor *cursor, struct fc_span from,
                                            struct fc_replica_row *row);

FC_MUST_USE enum fc_err fc_replica_row_store(struct fc_replica *replica,
                                             const struct fc_replica_row *row);
void fc_replica_row_write(const struct fc_replica_row *row, struct fc_buf *out);
FC_MUST_USE enum fc_err fc_replica_row_parse(const struct fc_hash *participant,
                                             struct fc_span value, struct fc_replica_row *out);

#endif
