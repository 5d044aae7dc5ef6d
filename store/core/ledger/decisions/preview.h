/* Predicts the effect that a proposed decision (a certificate, revocation or takedown) would have
 * if the governors signed it now. */
#ifndef FC_STORE_CORE_LEDGER_DECISIONS_PREVIEW_H
#define FC_STORE_CORE_LEDGER_DECISIONS_PREVIEW_H

#include "store/core/ledger/ledger.h"

enum fc_decision_effect {
    FC_DECISION_NORMAL,    /* it takes effect; also returned for other types of record */
    FC_DECISION_READMITS,  /* a certificate that lifts the current revocation */
    FC_DECISION_REPEATS,   /* no effect: a record in force already does the same */
    FC_DECISION_SETTLED,   /* no effect: governors have decided otherwise since */
    FC_DECISION_OUTRANKED, /* no effect: a renewal overtook this revocation, perhaps by accident */
    /* A rule for a section, drafted before the one in force came into force. It has no effect, or
     * undoes that one. */
    FC_DECISION_OVERTAKEN,
};

/* Returns the effect that the record would have. Its signatures and charter are ignored. */
enum fc_decision_effect fc_ledger_effect(const struct fc_ledger *ledger,
                                         const struct fc_record *record);

/* A block is a rule that withholds every version of a key, until another rule lifts it. An ordinary
 * takedown that only enforces a block says so at the end of its reason. FC_UNDER_BLOCK is the
 * printf format of that suffix, and takes the block's serial number. */
#define FC_UNDER_BLOCK_START "[under block "
#define FC_UNDER_BLOCK       FC_UNDER_BLOCK_START "%" PRIu64 "]"

#endif
