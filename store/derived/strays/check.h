/* Tests single parts of one feed for being strays (store/derived/strays/strays.h). */
#ifndef FC_STORE_DERIVED_STRAYS_CHECK_H
#define FC_STORE_DERIVED_STRAYS_CHECK_H

#include "store/derived/strays/strays.h"

/* The state for one request. Set the first three members and zero the rest. */
struct fc_stray_check {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    struct fc_strays_budget *budget;
    struct fc_buf entry_buf, document, references; /* scratch space */
    /* The sorted hashes of the pieces that rules name. They are read when the first part needs
     * them. */
    bool has_pieces;
    struct fc_buf pieces;
    size_t piece_count;
};

void fc_stray_check_finish(struct fc_stray_check *check);

/* Tests a part, and charges the budget. Returns FC_E_AGAIN if the budget is already used up, or a
 * store error. */
FC_MUST_USE enum fc_err fc_stray_check_part(struct fc_stray_check *check,
                                            const struct fc_entry *part, bool *is_stray);

#endif
