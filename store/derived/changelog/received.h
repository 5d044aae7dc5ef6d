/* Times of receipt: when this node got each decision of the governors. Most of these records carry
 * no date, and the arrival log has no clock, so the changelog's writer notes its own. */
#ifndef FC_STORE_DERIVED_CHANGELOG_RECEIVED_H
#define FC_STORE_DERIVED_CHANGELOG_RECEIVED_H

#include "store/core/replica/replica.h"

struct fc_received {
    uint64_t time_ms; /* the node had the record at this time; 0: not noted */
    bool exact;       /* it came in the minute before that; otherwise at any earlier time */
};

/* Charters, certificates, revocations, takedowns and evidence. */
bool fc_record_is_decision(enum fc_record_type type);
/* All zero for a record that is not noted. Store errors. */
FC_MUST_USE enum fc_err fc_received_read(struct fc_replica *replica, const struct fc_hash *record,
                                         struct fc_received *out);

#endif
