/* The checks that a signed delta passes before it is stored, whether a peer has pushed it or a user
 * has submitted it. The caller judges the head first (fc_replica_judge), which checks the
 * certificate and its quotas, and gives the key that must have signed. */
#ifndef FC_NET_EXCHANGE_DELTA_INTAKE_H
#define FC_NET_EXCHANGE_DELTA_INTAKE_H

#include "store/core/replica/replica.h"

struct fc_core;

struct fc_delta_intake {
    struct fc_replica *replica;
    struct fc_core *core; /* knows the free disk space; NULL if no node runs */
    uint64_t now_ms;
    struct fc_key key;
    bool is_opening; /* the head was judged FC_E_GAP, and may open an incarnation */

    uint32_t bad_count; /* output: the documents that were not what the delta has signed */
};

/* Whether the head is signed by the key, and by no other. */
bool fc_delta_intake_is_signed(const struct fc_delta_intake *intake, const struct fc_record *head);

/* Verifies the signature, keeps the disk reserve free, and applies the delta in the open
 * transaction. Fails with FC_E_SIGNATURE, with FC_E_AGAIN if the feed has to wait for disk space,
 * or as fc_replica_apply and fc_replica_apply_opening do. */
enum fc_err fc_delta_intake_apply(struct fc_delta_intake *intake, const struct fc_delta *delta,
                                  const struct fc_content *contents, uint32_t count);

#endif
