/* Numbering of new records: g (which numbers the certificates that governors issue to a
 * participant), the incarnation, and a rule's serial.
 *
 * A new number exceeds those of all records that are in force ("count") or may yet come into force.
 * It also skips the numbers of lapsed records, which governors may sign again, but only those that
 * are close by: retired keys can sign any number, and would otherwise use them all up. */
#ifndef FC_STORE_CORE_LEDGER_NUMBERS_H
#define FC_STORE_CORE_LEDGER_NUMBERS_H

#include "store/core/ledger/ledger.h"

enum {
    FC_SKIPPED_NUMBERS_MAX = 1024, /* of g, or serials */
    FC_SKIPPED_INCARNATIONS_MAX = 64,
};

/* Whether the charter of a certificate, revocation or takedown waits for a pin or its carry list.
 */
bool fc_ledger_may_yet_count(const struct fc_ledger *ledger, const struct fc_held *decision);

/* The highest g among a participant's certificates and revocations that count, or 0. */
uint64_t fc_ledger_last_g_in_force(const struct fc_ledger *ledger,
                                   const struct fc_hash *participant);

/* The g that a new certificate must exceed, and that a revocation covers. */
uint64_t fc_ledger_last_g(const struct fc_ledger *ledger, const struct fc_hash *participant);

/* The highest incarnation among its certificates that count, or 0. */
uint16_t fc_ledger_last_incarnation_in_force(const struct fc_ledger *ledger,
                                             const struct fc_hash *participant);

/* The incarnation that a new one must exceed, skipping at most `skip` for lapsed certificates. */
uint16_t fc_ledger_last_incarnation(const struct fc_ledger *ledger,
                                    const struct fc_hash *participant, uint32_t skip);

/* The serial of a new rule about this subject. */
uint64_t fc_ledger_next_serial(const struct fc_ledger *ledger, const struct fc_hash *participant,
                               const struct fc_hash *key_hash);

/* Whether a decision's numbers are so far above those in force that no honest author gave them.
 * Signing it again would use them up. */
bool fc_ledger_is_far_ahead(const struct fc_ledger *ledger, const struct fc_held *decision);

#endif
