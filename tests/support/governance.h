/* Charters, rules and imposed keys for tests of a replica. Include it after cmocka.h. */
#ifndef FC_TESTS_SUPPORT_GOVERNANCE_H
#define FC_TESTS_SUPPORT_GOVERNANCE_H

#include <inttypes.h>
#include <stdio.h>

#include "store/core/rules/privacy.h"
#include "store/core/rules/section.h"
#include "tests/support/replica.h"

#define assert_ok(expression) assert_int_equal((expression), FC_OK)

/* The charter after `before`, which is left as it is. `carried` may be NULL. Finish the result. */
static inline struct fc_test_federation fc_test_successor(const struct fc_test_federation *before,
                                                          const char *label,
                                                          const struct fc_hash *carried)
{
    struct fc_test_federation next = *before;
    next.charter_record = next.carry_record = (struct fc_buf){};
    fc_test_rotate(&next, label, 3, carried, carried ? 1 : 0);
    return next;
}

static inline void fc_test_add_charter(struct fc_test_node *node,
                                       const struct fc_test_federation *fed)
{
    assert_ok(fc_test_add(node, &fed->charter_record));
    const enum fc_err err =
        fed->charter.carried_count > 0 ? fc_test_add(node, &fed->carry_record) : FC_OK;
    assert_true(err == FC_OK || err == FC_E_KNOWN);
}

static inline void fc_test_pin(struct fc_test_node *node, const struct fc_hash *charter)
{
    assert_ok(fc_replica_begin(node->replica));
    assert_ok(fc_replica_pin(node->replica, charter));
    assert_ok(fc_replica_commit(node->replica));
}

static inline void fc_test_privacy_rule(const struct fc_test_federation *fed, bool on,
                                        uint64_t serial, struct fc_buf *out)
{
    struct fc_buf manifest = {}, body = {};
    char tag[64];
    (void)snprintf(tag, sizeof tag, "[rule %" PRIu64 ": section private]", serial);
    assert_ok(fc_manifest_write(fc_privacy_data(on), &manifest));
    const struct fc_takedown rule = {.federation = fed->id,
                                     .charter = fed->charter_hash,
                                     .participant = fed->id,
                                     .key = fc_key_hash(fc_span_str("private")),
                                     .commitment = fc_piece_hash(fc_buf_span(&manifest)),
                                     .reason = fc_span_str(tag)};
    assert_ok(fc_takedown_body(&rule, &body));
    fc_test_sign(FC_RECORD_TAKEDOWN, &body, fed->governors, fed->charter.admit, out);
    fc_buf_finish(&manifest);
    fc_buf_finish(&body);
}

/* The governors' next certificate for the party. With `feed`, it opens an incarnation for it. */
static inline void fc_test_renew(struct fc_test_party *party, const struct fc_test_federation *fed,
                                 const struct fc_test_key *feed)
{
    party->certificate.g++;
    party->certificate.r = 0;
    if (feed) {
        party->feed = *feed;
        party->certificate.feed_key = feed->pub;
        party->certificate.incarnation++;
    }
    fc_test_certify(party, fed);
}

#endif
