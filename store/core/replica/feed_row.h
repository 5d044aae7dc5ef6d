/* A feed's row in the store, for the layers of the store that read or write its tables. */
#ifndef FC_STORE_CORE_REPLICA_FEED_ROW_H
#define FC_STORE_CORE_REPLICA_FEED_ROW_H

#include "store/core/replica/replica.h"

/* A row of table FEED: the feed's public state, and counters that limit its rows in other
 * tables. */
struct fc_replica_row {
    struct fc_feed feed;
    uint32_t deletes; /* its number of rows in table DELETED */
    uint32_t heads;   /* its number of rows in table HEAD */
    uint16_t marks;   /* the stored encoding of feed.damaged and feed.aside */
};

/* Reads a feed's row. For a new feed, initialises `row` instead, and allocates a generation: the
 * number that prefixes the keys of the feed's rows in other tables. Needs the write transaction. */
enum fc_err fc_replica_row_start(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_replica_row *row);

/* Reads a feed's row, except for feed.accepted_ms. Returns FC_E_MISSING if there is no such feed,
 * or if the row cannot be parsed, which fc_replica_verify reports. */
enum fc_err fc_replica_row_get(struct fc_replica *replica, const struct fc_hash *participant,
                               struct fc_replica_row *out);

/* Reads the row of a feed that users may see. Like fc_replica_row_get, but also returns
 * FC_E_MISSING if the feed is set aside because its head was rolled back. */
enum fc_err fc_replica_row_seen(struct fc_replica *replica, const struct fc_hash *participant,
                                struct fc_replica_row *out);

/* Reads the row of a feed that may be served to peers. Like fc_replica_row_seen, but also returns
 * FC_E_MISSING if the feed is marked as damaged. */
enum fc_err fc_replica_row_whole(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_replica_row *out);

/* Calls `each` for every row, in order of participant. The iteration sees rows that are written
 * meanwhile. A result other than FC_OK stops it and is returned. */
enum fc_err fc_replica_rows_each(struct fc_replica *replica,
                                 enum fc_err (*each)(void *ctx, const struct fc_replica_row *row),
                                 void *ctx);

/* Advances the cursor to the next row that can be parsed. If `from.data` is not NULL, it starts at
 * the first key at or above `from`. Returns FC_E_MISSING at the end. */
enum fc_err fc_replica_row_next(struct fc_kv_cursor *cursor, struct fc_span from,
                                struct fc_replica_row *row);

/* Saves the row in table FEED. Needs the write transaction. */
enum fc_err fc_replica_row_store(struct fc_replica *replica, const struct fc_replica_row *row);

/* Appends the row's encoding to `out`. */
void fc_replica_row_write(const struct fc_replica_row *row, struct fc_buf *out);

/* Decodes a value of table FEED, whose key is `participant`. */
enum fc_err fc_replica_row_parse(const struct fc_hash *participant, struct fc_span value,
                                 struct fc_replica_row *out);

#endif
