/* A node whose head is set aside refuses every head of a contested feed. */
#include "store/core/replica/priv.h"
#include "tests/broken/numbered.h"

static bool newcomer_1(const struct fc_replica_row *row, const struct fc_head *head);

#define newcomer NUMBERED(newcomer)
#include "store/core/replica/accept_head.c" // NOLINT(bugprone-suspicious-include)

static bool newcomer_1(const struct fc_replica_row *row, const struct fc_head *head)
{
    return !(row && row->feed.aside) && newcomer_0(row, head);
}
