/* Tests whether a part is a stray. A part is an entry whose key ends in "fedcat-part-" and binary
 * digits. It is a stray if it belongs neither to a large dataset nor to a rule;
 * store/derived/strays/strays.h gives the exact conditions. */
#ifndef FC_STORE_DERIVED_STRAYS_CHECK_H
#define FC_STORE_DERIVED_STRAYS_CHECK_H

#include "store/derived/strays/strays.h"

/* The state for one request. Set the first three members and zero the rest. */
struct fc_stray_check {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    struct fc_strays_budget *budget;
    struct fc_buf entry_buf, document, references; /* scratch space */
    /* The governors' rules are cut into pieces, each of which is stored in a part. `pieces` holds
     * the sorted hashes of all pieces that the rules name. They are read when the first part needs
     * them, which sets `has_pieces`. */
    bool has_pieces;
    struct fc_buf pieces;
    size_t piece_count;
};

/* Frees the buffers in `check`. */
void fc_stray_check_finish(struct fc_stray_check *check);

/* Tests a part, and charges the budget. Returns FC_E_AGAIN if the budget is already used up, or a
 * store error. */
enum fc_err fc_stray_check_part(struct fc_stray_check *check, const struct fc_entry *part,
                                bool *is_stray);

#endif
