/* Feed restarts: certificates that open a new incarnation of a feed. These are recoveries, with a
 * new key, and renewals that restart a feed under its existing key. Every node holds back
 * future-dated versions, and all that follow them, until their time; only a new incarnation avoids
 * that wait. */
#ifndef FC_STORE_CORE_LEDGER_FEED_RESTART_H
#define FC_STORE_CORE_LEDGER_FEED_RESTART_H

#include "store/core/ledger/ledger.h"

/* Versions that may be signed until the renewal has arrived. */
enum { FC_RESTART_MARGIN = 1000000 };

/* Builds the recovery of a certificate in force; the caller sets its feed key. It skips the
 * incarnations of lapsed certificates (numbers.h): a charter that drops an earlier recovery returns
 * the feed to the previous certificate, but heads signed under the dropped one still circulate.
 * `held` is the feed's last version here, unless it is set aside; 0: none. FC_E_BOUND: no
 * incarnation is left. */
FC_MUST_USE enum fc_err fc_certificate_recover(const struct fc_ledger *ledger, fc_version held,
                                               struct fc_certificate *certificate);
/* Builds a restart certificate, which is otherwise an ordinary renewal. `spent` is the last version
 * that the participant's node signed, as `status` reports there. FC_E_ARG: it is not in this
 * certificate's incarnation; FC_E_BOUND: no incarnation or number is left. */
FC_MUST_USE enum fc_err fc_certificate_restart(const struct fc_ledger *ledger, fc_version spent,
                                               struct fc_certificate *certificate);

/* Replaced feed keys: keys that a participant used before a recovery. */

/* The standing certificate of the participant that once had this feed key and now has another.
 * NULL if the key is still in use or was never a participant's. Borrowed until the next add. */
const struct fc_certificate *fc_ledger_replaced_key(const struct fc_ledger *ledger,
                                                    const struct fc_key *key);

#endif
