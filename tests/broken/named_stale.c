/* A head that a recovery rolled back is refused even if a freeze names it. */
#include "store/core/replica/priv.h"

enum fc_err __real_fc_replica_judge(struct fc_replica *replica, const struct fc_record *record,
                                    const struct fc_head *head, uint64_t now_ms,
                                    struct fc_key *key);
enum fc_err __wrap_fc_replica_judge(struct fc_replica *replica, const struct fc_record *record,
                                    const struct fc_head *head, uint64_t now_ms,
                                    struct fc_key *key);

enum fc_err __wrap_fc_replica_judge(struct fc_replica *replica, const struct fc_record *record,
                                    const struct fc_head *head, uint64_t now_ms, struct fc_key *key)
{
    enum fc_err verdict = __real_fc_replica_judge(replica, record, head, now_ms, key);
    if (verdict != FC_E_KNOWN && fc_ledger_judge(replica->ledger, head, key) == FC_E_STALE)
        return FC_E_STALE;
    return verdict;
}
