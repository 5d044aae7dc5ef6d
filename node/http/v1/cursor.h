/* The cursor with which a client of /v1/changes continues where it left off.
 *
 * The cursor is a position in the arrival log, where the replica lists what it has received, in
 * order. The index counts those arrivals. The epoch is a random number that identifies the log. It
 * changes when the store is restored or repaired. The tag reveals a rollback, which keeps the epoch
 * (store/core/replica/arrival_tags.h).
 *
 * The text is the epoch in 16 hexadecimal digits, a dot, and the decimal number 10^18 + index *
 * 10^6 + tag. The JavaScript follower accepts no other shape, and at most 19 digits.
 * A plain index is accepted too: the page of changes looks back to positions whose tags it does
 * not know (node/web/js/change_list.js). */
#ifndef FC_NODE_HTTP_V1_CURSOR_H
#define FC_NODE_HTTP_V1_CURSOR_H

#include "store/core/replica/replica.h"

enum { FC_ARRIVAL_CURSOR_BYTES = 48 };

/* Writes the cursor for `index` in the replica's log. Returns the store's errors. */
enum fc_err fc_arrival_cursor_write(struct fc_replica *replica, uint64_t index,
                                    char out[FC_ARRIVAL_CURSOR_BYTES]);

/* Gets the index that a cursor stands for. Returns FC_E_FORMAT if the text is no cursor, FC_E_STALE
 * if it is not a position in the replica's log, or a store error. */
enum fc_err fc_arrival_cursor_read(struct fc_replica *replica, struct fc_span text,
                                   uint64_t *index);

#endif
