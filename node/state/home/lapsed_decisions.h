/* A new charter lists the governors' earlier decisions (certificates, revocations and takedowns)
 * that stay in force. A decision that it omits "lapses" (store/core/ledger/decisions/lapse.h).
 * Governors then either sign the decision again, or dismiss it so that it is no longer reported.
 * HOME/dismissed holds the hashes of those that were dismissed on this node, one on each line. */
#ifndef FC_NODE_STATE_HOME_LAPSED_DECISIONS_H
#define FC_NODE_STATE_HOME_LAPSED_DECISIONS_H

#include "node/state/home/home.h"
#include "store/core/ledger/decisions/lapse.h"

/* Reads the dismissed hashes, 32 bytes each and sorted, so that fc_carry_contains can search them.
 * A missing file is an empty list. Fails with FC_E_IO, FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_lapsed_read_dismissed(const struct fc_home *home, struct fc_buf *hashes);

/* Adds hashes, 32 bytes each, to the file. Returns the errors of fc_file_read and fc_file_write. */
enum fc_err fc_lapsed_dismiss(const struct fc_home *home, struct fc_span hashes);

/* The number of lapsed decisions that were not dismissed; all of them if the file is unreadable. */
uint64_t fc_lapsed_count(const struct fc_home *home, const struct fc_ledger *ledger);

#endif
