/* The exchange rates that a node uses: the newest of its operator's and those of the mirrors that
 * the governors trust with them. No other member's count, because false rates would reorder every
 * ranking. The operator controls this node's answers anyway. */
#ifndef FC_STORE_DERIVED_OFFERS_EXCHANGE_H
#define FC_STORE_DERIVED_OFFERS_EXCHANGE_H

#include "store/core/replica/replica.h"
#include "store/model/description/rates_entry.h"

enum fc_exchange_state {
    FC_EXCHANGE_MISSING,
    FC_EXCHANGE_STALE,
    FC_EXCHANGE_STALE_SOURCE, /* the operator has a source for them, which has stopped */
    FC_EXCHANGE_CURRENT,
};

struct fc_exchange { /* all zero: there are no rates */
    enum fc_exchange_state state;
    /* The rest is set only if they are current. */
    struct fc_rates rates;
    uint64_t date_ms;
    struct fc_hash participant;
    char participant_name[FC_TEXT_BYTES_MAX + 1];
};

/* `replica` is the public one. Unless `next_change_ms` is NULL, it is lowered to the time at which
 * the result may change without a commit. Returns FC_E_NOMEM or a store error. */
enum fc_err fc_exchange_load(struct fc_replica *replica, uint64_t now_ms, uint64_t *next_change_ms,
                             struct fc_exchange *out);

/* Returns FC_E_STALE if `content` has exchange rates of an earlier day than the rates entry `held`,
 * with the reason in `error`. Rates that are dated in the future never block others. */
enum fc_err fc_exchange_check_order(struct fc_span held, struct fc_span content, uint64_t now_ms,
                                    struct fc_error *error);

#endif
