/* Builds certificates that open a new incarnation of a feed. There are two kinds:
 * - A recovery is signed by the participant, and replaces its feed key.
 * - A restart is a renewal by the governors that keeps the feed key.
 *
 * A restart helps a feed that has signed a version with a future date. Every node holds back that
 * version, and all that follow it, until the date comes. Only a new incarnation avoids the wait.
 *
 * A certificate's `floor` is the sequence number after which its incarnation starts. */
#ifndef FC_STORE_CORE_LEDGER_DECISIONS_FEED_RESTART_H
#define FC_STORE_CORE_LEDGER_DECISIONS_FEED_RESTART_H

#include "store/core/ledger/ledger.h"

/* A restarted feed continues this many sequence numbers after the last signed one. That leaves
 * space for the versions that its node signs before the renewal reaches it. */
enum { FC_RESTART_MARGIN = 1000000 };

/* Turns a copy of the certificate in force into a recovery. The caller sets the new feed key.
 * `held` is the feed's last version on this node. It is 0 if the node has none, or hides the feed
 * because its head is no longer valid. Returns FC_E_BOUND if no incarnation is left.
 *
 * The new incarnation also skips those of lapsed certificates, which a later charter did not keep
 * in force (numbers.h). Heads that were signed under them may still circulate, so their numbers
 * should not be reused. */
enum fc_err fc_certificate_recover(const struct fc_ledger *ledger, fc_version held,
                                   struct fc_certificate *certificate);

/* Turns an ordinary renewal into one that restarts the feed. `last_signed` is the last version that
 * the participant's node signed, as `status` reports there. Returns FC_E_ARG if that is not in this
 * certificate's incarnation, and FC_E_BOUND if no incarnation or sequence number is left. */
enum fc_err fc_certificate_restart(const struct fc_ledger *ledger, fc_version last_signed,
                                   struct fc_certificate *certificate);

/* Returns the current certificate of the participant that once had this feed key and has replaced
 * it, or NULL if the key is still in use or was never a participant's. The result is borrowed until
 * the next record is added. */
const struct fc_certificate *fc_ledger_replaced_key(const struct fc_ledger *ledger,
                                                    const struct fc_key *key);

#endif
