/* Feed restarts: certificates that open a new incarnation of a feed. These are recoveries, with a
 * new key, and renewals that restart a feed under its existing key. Every node holds back
 * future-dated versions, and all that follow them, until their time; only a new incarnation avoids
 * that wait. */
#ifndef FC_STORE_CORE_LEDGER_FEED_RESTART_H
#define FC_STORE_CORE_LEDGER_FEED_RESTART_H

#include "store/core/ledger/ledger.h"

/* A restarted feed continues this many sequence numbers after the last signed one. That leaves
 * space for the versions that its node signs before the renewal reaches it. */
enum { FC_RESTART_MARGIN = 1000000 };

/* Turns a certificate in force into its recovery; the caller sets the new feed key. It skips the
 * incarnations of lapsed certificates (numbers.h): a charter that drops an earlier recovery returns
 * the feed to the previous certificate, but heads signed under the dropped one still circulate.
 * `held` is the feed's last version on this node, or 0 if there is none or the feed is set aside.
 * Returns FC_E_BOUND if no incarnation is left. */
FC_MUST_USE enum fc_err fc_certificate_recover(const struct fc_ledger *ledger, fc_version held,
                                               struct fc_certificate *certificate);

/* Turns an ordinary renewal into one that restarts the feed. `last_signed` is the last version that
 * the participant's node signed, as `status` reports there. Returns FC_E_ARG if that is not in this
 * certificate's incarnation, and FC_E_BOUND if no incarnation or sequence number is left. */
FC_MUST_USE enum fc_err fc_certificate_restart(const struct fc_ledger *ledger,
                                               fc_version last_signed,
                                               struct fc_certificate *certificate);

/* Returns the current certificate of the participant that once had this feed key and has replaced
 * it, or NULL if the key is still in use or was never a participant's. The result is borrowed until
 * the next record is added. */
const struct fc_certificate *fc_ledger_replaced_key(const struct fc_ledger *ledger,
                                                    const struct fc_key *key);

#endif
