/* Heads for the ledger tests. */
#ifndef FC_TESTS_SUPPORT_LEDGER_HEADS_H
#define FC_TESTS_SUPPORT_LEDGER_HEADS_H

#include "tests/support/ledger.h"

/* A head at a version, under a party's certificate as it stands, complete for an incarnation's
 * first. `salt` makes it another one. */
static inline struct fc_head head_at(const struct fc_test_party *party, uint16_t incarnation,
                                     uint64_t seq, uint64_t salt)
{
    struct fc_head head = {.federation = party->certificate.federation,
                           .certificate = party->certificate_hash,
                           .participant = party->id,
                           .version = fc_version_make(incarnation, seq),
                           .time_ms = FC_TEST_NOW_MS + salt,
                           .ops = fc_ops_hash(fc_span(nullptr, 0))};
    if (seq != party->certificate.floor + 1)
        head.previous = fc_key_hash(fc_span_str("the one before"));
    return head;
}

#endif
