/* Rate limit on wrong passphrases, per governor key. Thread-safe. */
#ifndef FC_NODE_HTTP_ACCOUNT_PASSPHRASE_LIMIT_H
#define FC_NODE_HTTP_ACCOUNT_PASSPHRASE_LIMIT_H

#include "store/util/crypto.h"

/* A key allows a burst of FC_GUESSES_MAX wrong guesses, and then one per period. */
enum { FC_GUESSES_MAX = 5, FC_GUESS_PERIOD_S = 600 };

/* Counts an attempt as a wrong guess before the passphrase is tried, so that parallel attempts
 * cannot exceed the limit. Returns 0 if the attempt may go ahead. Otherwise counts nothing, and
 * returns the number of seconds to wait. `now_us` is from the monotonic clock. */
uint64_t fc_passphrase_limit_take(const struct fc_key *key, uint64_t now_us);

/* Refunds one attempt that turned out not to be a wrong guess. */
void fc_passphrase_limit_refund(const struct fc_key *key);

#endif
