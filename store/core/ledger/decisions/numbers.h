/* Chooses the numbers for new records. There are three sequences:
 * - `g` numbers the certificates that governors issue to one participant.
 * - The incarnation numbers the periods of a feed between replacements of its key.
 * - The serial numbers the rules about one participant and key (store/core/record/rule.h).
 *
 * A new number exceeds those of all records that are in force ("count") or may yet come into force.
 *
 * A record has "lapsed" if a later charter did not keep it in force. Governors may sign it again,
 * so a new number skips the numbers of lapsed records too, but only within a margin. Retired
 * governors can sign a lapsed record with any number, and could otherwise use up a whole
 * sequence. */
#ifndef FC_STORE_CORE_LEDGER_DECISIONS_NUMBERS_H
#define FC_STORE_CORE_LEDGER_DECISIONS_NUMBERS_H

#include "store/core/ledger/ledger.h"

/* The margins: how far above the highest number in force a lapsed number is still skipped. */
enum {
    FC_SKIPPED_NUMBERS_MAX = 1024, /* of g, or serials */
    FC_SKIPPED_INCARNATIONS_MAX = 64,
};

/* Whether a certificate, revocation or takedown was signed under a charter that is not accepted
 * yet, but still may be. Such a charter waits either for this node to choose between it and a
 * rival, or for the list of earlier records that it keeps in force. */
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

/* Whether the numbers of a certificate, revocation or takedown are so far above those in force that
 * no honest author chose them. Signing such a record again would use up the sequence. */
bool fc_ledger_is_far_ahead(const struct fc_ledger *ledger, const struct fc_held *decision);

/* The same for a record that is yet to be signed. False for other types of record. */
bool fc_ledger_record_is_far_ahead(const struct fc_ledger *ledger, const struct fc_record *record);

#endif
