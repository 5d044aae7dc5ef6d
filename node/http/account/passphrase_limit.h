/* Limit on wrong passphrases, per governor key. Safe across threads. */
#ifndef FC_NODE_HTTP_ACCOUNT_PASSPHRASE_LIMIT_H
#define FC_NODE_HTTP_ACCOUNT_PASSPHRASE_LIMIT_H

#include "store/util/crypto.h"

enum { FC_GUESSES_MAX = 5, FC_GUESS_PERIOD_S = 600 }; /* so many at once, then one per period */

/* Counts an attempt as wrong before it is made, so that parallel ones cannot exceed the limit.
 * Returns 0, or for how many seconds attempts are refused. */
uint64_t fc_guesses_take(const struct fc_key *key, uint64_t now_us);
/* Takes back one attempt, which was no wrong guess. */
void fc_guesses_refund(const struct fc_key *key);

#endif
