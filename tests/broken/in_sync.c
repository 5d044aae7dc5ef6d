/* A record that waits for good, such as a former member's checkpoint, means "not in sync". */
#include "net/session/cursor.h"
#include "tests/broken/numbered.h"

static bool lacks_nothing_1(const struct fc_session *session, const struct fc_core *excusing)
{
    (void)excusing;
    return session->pending_count == 0;
}

#define lacks_nothing_2 lacks_nothing_0
#define lacks_nothing   NUMBERED(lacks_nothing)
#include "net/session/cursor.c" // NOLINT(bugprone-suspicious-include)
