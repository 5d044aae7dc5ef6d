/* Detects imposed keys: keys that the governors gave a participant without its consent
 * (docs/reference/protocol.md, section 11.13).
 *
 * A participant's id is the hash of its first feed key and its first recovery key. The "owner" is
 * whoever has that recovery key. The owner chooses a new feed key by signing a certificate called a
 * recovery. The stored records therefore show which feed keys are the owner's: the first one, and
 * those named in the owner's recoveries. */
#ifndef FC_STORE_CORE_LEDGER_IMPOSED_H
#define FC_STORE_CORE_LEDGER_IMPOSED_H

#include "store/core/ledger/ledger.h"

/* These values are stored, so they must not change. */
enum fc_imposed {
    FC_IMPOSED_NOTHING = 0,
    FC_IMPOSED_FEED_KEY = 1,     /* a feed key that the owner never chose */
    FC_IMPOSED_RECOVERY_KEY = 2, /* another recovery key; this takes precedence */
    FC_IMPOSED_REPLACED_KEY = 3, /* a feed key that the owner has replaced */
};

/* Returns "feed_key", "recovery_key" or "replaced_key", or NULL for FC_IMPOSED_NOTHING. */
const char *fc_imposed_name(enum fc_imposed imposed);

/* A quick test that is false for almost every participant: whether a stored certificate has keys
 * that the owner did not choose, or a recovery is not in force. */
bool fc_ledger_has_foreign_keys(const struct fc_ledger *ledger, const struct fc_hash *participant);

/* Returns what a certificate's keys would impose, whether or not it is stored or in force. */
enum fc_imposed fc_ledger_imposes(const struct fc_ledger *ledger,
                                  const struct fc_certificate *certificate);

/* Returns what a stored certificate imposes now, which is nothing unless it is in force. The
 * current certificate also imposes its key if a charter rotation has dropped the recovery that
 * replaced it. */
enum fc_imposed fc_ledger_imposes_now(const struct fc_ledger *ledger, const struct fc_held *held);

/* How many of the owner's held recoveries name the certificate's feed key. */
uint32_t fc_ledger_owner_choices(const struct fc_ledger *ledger,
                                 const struct fc_certificate *certificate);

/* Returns one of a participant's stored certificates, or NULL past the last. They are ordered by
 * the governors' serial number (g), and then by the number of the recovery (r). */
const struct fc_held *fc_ledger_certificate_at(const struct fc_ledger *ledger,
                                               const struct fc_hash *participant, size_t index);

#endif
