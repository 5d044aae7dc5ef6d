/* What a certificate, revocation or takedown would do if it were completed now. */
#ifndef FC_STORE_CORE_LEDGER_PREVIEW_H
#define FC_STORE_CORE_LEDGER_PREVIEW_H

#include "store/core/ledger/ledger.h"

enum fc_decision_effect {
    FC_DECISION_NORMAL,    /* also for records of other types */
    FC_DECISION_READMITS,  /* a certificate that lifts the standing revocation */
    FC_DECISION_REPEATS,   /* none: another record in force already does the same */
    FC_DECISION_SETTLED,   /* none: governors have decided otherwise since */
    FC_DECISION_OUTRANKED, /* none: a revocation that a renewal overtook, perhaps unintentionally */
};
/* The record's signatures and charter are ignored. */
enum fc_decision_effect fc_ledger_effect(const struct fc_ledger *ledger,
                                         const struct fc_record *record);

/* Ends the reason of an ordinary takedown that only serves a block; takes the block's serial. */
#define FC_UNDER_BLOCK_START "[under block "
#define FC_UNDER_BLOCK       FC_UNDER_BLOCK_START "%" PRIu64 "]"

#endif
