/* Numbered entries for the replica tests. */
#ifndef FC_TESTS_SUPPORT_MANY_ENTRIES_H
#define FC_TESTS_SUPPORT_MANY_ENTRIES_H

#include <stdio.h>

#include "tests/support/replica_case.h"

static inline void put_many(struct fc_test_case *test, struct fc_test_batch *batch, unsigned from,
                            unsigned to, const char *word)
{
    static char keys[1024][40], contents[1024][64];
    (void)test;
    for (unsigned i = from; i < to; i++) {
        snprintf(keys[i], sizeof keys[i], "https://acme.example/%u", i);
        snprintf(contents[i], sizeof contents[i], "{\"number\":%u,\"word\":\"%s\"}", i, word);
        fc_test_batch_put(batch, keys[i], contents[i]);
    }
}

static inline struct fc_hash hash_of(const char *key)
{
    return fc_key_hash(fc_span_str(key));
}

#endif
