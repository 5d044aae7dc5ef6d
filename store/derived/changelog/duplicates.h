/* Changelog internals: changes of entries whose key another participant's entry represents in the
 * main log. Only the tail (store/derived/changelog/tail.h) shows them.
 *
 * 'A' 'D' H(key) participant -> its last activity; that of a deletion expires
 * 'A' 'T' time -> H(key) participant; expires */
#ifndef FC_STORE_DERIVED_CHANGELOG_DUPLICATES_H
#define FC_STORE_DERIVED_CHANGELOG_DUPLICATES_H

#include "store/derived/changelog/internal.h"

/* Logs the state of a participant's entry under the key of `last`, if it has changed. `shown` is
 * NULL if the entry is not shown; `existed`: log its deletion even if it has no row, as in a
 * log that an older release wrote. */
FC_MUST_USE enum fc_err fc_duplicate_note(struct fc_activity_log *log,
                                          const struct fc_activity *last,
                                          const struct fc_hash *participant,
                                          const struct fc_entry *shown, bool existed);
/* Keeps a deletion, at its own time, that another participant's entry replaces in the main log. */
FC_MUST_USE enum fc_err fc_duplicate_keep(struct fc_activity_log *log,
                                          const struct fc_activity *deletion);
/* Logs the deletion of the entry that represented a key, whose place a duplicate takes. */
FC_MUST_USE enum fc_err fc_duplicate_succeed(struct fc_activity_log *log,
                                             const struct fc_activity *gone,
                                             const struct fc_activity *heir);
/* Moves `*participant` (zero at first) to the next one that has a row for the key. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_duplicate_next_holder(struct fc_txn *txn, const struct fc_hash *key_hash,
                                                 struct fc_hash *participant);
/* The first activity after a time, with the time UINT64_MAX if there is none. `hold` backs its key.
 */
FC_MUST_USE enum fc_err fc_duplicate_after(struct fc_txn *txn, uint64_t after_us,
                                           struct fc_buf *hold, struct fc_activity *out);
/* Expires at most `max` old activities. */
FC_MUST_USE enum fc_err fc_duplicate_expire(struct fc_activity_log *log, uint32_t max);

#endif
