/* A check for fuzzers and fixtures, which run outside cmocka. */
#ifndef FC_TESTS_SUPPORT_REQUIRE_H
#define FC_TESTS_SUPPORT_REQUIRE_H

#include <stdlib.h>

static inline void require(int condition)
{
    if (!condition)
        abort();
}

#endif
