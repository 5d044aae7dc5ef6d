/* Rate limit on wrong passphrases, per governor key. Thread-safe. */
#ifndef FC_NODE_HTTP_ACCOUNT_PASSPHRASE_LIMIT_H
#define FC_NODE_HTTP_ACCOUNT_PASSPHRASE_LIMIT_H

#include "store/util/crypto.h"

/* A key allows a burst of FC_GUESSES_MAX wrong guesses, and then one per period. */
enum { FC_GUESSES_MAX = 5, FC_GUESS_PERIOD_S = 600 };

/* Counts an attempt as wrong before it is made, so that parallel ones cannot exceed the limit.
 * Returns 0 if it may go ahead, and otherwise the seconds to wait. */
uint64_t fc_passphrase_limit_take(const struct fc_key *key, uint64_t now_us);

/* Takes back one attempt that turned out not to be a wrong guess. */
void fc_passphrase_limit_refund(const struct fc_key *key);

#endif
