/* A node that holds nothing of a contested feed refuses all its heads. */
#include "store/core/replica/priv.h"
#include "tests/broken/numbered.h"

static bool is_new_to_feed_1(const struct fc_replica_row *row, const struct fc_head *head);

#define is_new_to_feed NUMBERED(is_new_to_feed)
#include "store/core/replica/updates/accept_head.c" // NOLINT(bugprone-suspicious-include)

static bool is_new_to_feed_1(const struct fc_replica_row *row, const struct fc_head *head)
{
    return row && is_new_to_feed_0(row, head);
}
