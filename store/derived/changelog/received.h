/* Records when this node received each decision of the governors. Most of these records carry no
 * date, and the replica stores only the order in which records arrived. The changelog's writer
 * therefore notes the time at which it first sees each one. */
#ifndef FC_STORE_DERIVED_CHANGELOG_RECEIVED_H
#define FC_STORE_DERIVED_CHANGELOG_RECEIVED_H

#include "store/core/replica/replica.h"

struct fc_received {
    uint64_t time_ms; /* a time at which the node had the record, or 0 if unknown */
    bool exact;       /* the record arrived at most a minute before `time_ms` */
};

/* Returns true for charters, certificates, revocations, takedowns and evidence. */
bool fc_record_is_decision(enum fc_record_type type);

/* Reads when a record was received. `*out` is all zero if that is not recorded. Returns the store's
 * errors. */
enum fc_err fc_received_read(struct fc_replica *replica, const struct fc_hash *record,
                             struct fc_received *out);

#endif
