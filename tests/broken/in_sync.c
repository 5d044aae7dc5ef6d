/* A record that waits for good, such as a former member's checkpoint, means "not in sync". */
#include "net/session/cursor.h"
#include "tests/broken/numbered.h"

static bool has_no_relevant_pending_1(const struct fc_session *session,
                                      const struct fc_core *space_core)
{
    (void)space_core;
    return session->pending_count == 0;
}

#define has_no_relevant_pending_2 has_no_relevant_pending_0
#define has_no_relevant_pending   NUMBERED(has_no_relevant_pending)
#include "net/session/cursor.c" // NOLINT(bugprone-suspicious-include)
