/* What a certificate, revocation or takedown would do if it were completed now. */
#ifndef FC_STORE_CORE_LEDGER_PREVIEW_H
#define FC_STORE_CORE_LEDGER_PREVIEW_H

#include "store/core/ledger/ledger.h"

enum fc_decision_effect {
    FC_DECISION_NORMAL,    /* also for records of other types */
    FC_DECISION_READMITS,  /* a certificate that lifts the current revocation */
    FC_DECISION_REPEATS,   /* no effect: a record in force already does the same */
    FC_DECISION_SETTLED,   /* no effect: governors have decided otherwise since */
    FC_DECISION_OUTRANKED, /* no effect: a renewal overtook this revocation, perhaps by accident */
};

/* The record's signatures and charter are ignored. */
enum fc_decision_effect fc_ledger_effect(const struct fc_ledger *ledger,
                                         const struct fc_record *record);

/* The suffix of the reason of an ordinary takedown that only enforces a block. It is a printf
 * format for the block's serial. */
#define FC_UNDER_BLOCK_START "[under block "
#define FC_UNDER_BLOCK       FC_UNDER_BLOCK_START "%" PRIu64 "]"

#endif
