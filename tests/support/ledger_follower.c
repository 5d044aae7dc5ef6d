#include "tests/support/ledger_follower.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/core/ledger/imposed.h"
#include "store/core/ledger/traits.h"
#include "tests/support/ledger.h"
#include "tests/support/rng.h"

/* A snapshot keeps no list of hashes, so it sorts them all. */
static void check_digest(const struct fc_ledger *ledger)
{
    struct fc_ledger *snapshot;
    struct fc_hash kept, recomputed;
    assert_int_equal(fc_ledger_share(ledger, &snapshot), FC_OK);
    assert_int_equal(fc_ledger_digest(ledger, &kept), FC_OK);
    assert_int_equal(fc_ledger_digest(snapshot, &recomputed), FC_OK);
    assert_memory_equal(&kept, &recomputed, sizeof kept);
    fc_ledger_destroy(snapshot);
}

static void check_nodes(const struct fc_ledger *ledger)
{
    size_t count, found = 0, cursor = 0;
    const uint32_t *reachable = fc_ledger_reachable(ledger, &count);
    struct fc_node node, listed;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        fc_ledger_node_at(ledger, i, &node);
        if (node.endpoint_count > 0) {
            assert_true(found < count);
            assert_int_equal(reachable[found++], i);
        }
        if (node.claims > 1) {
            assert_true(fc_ledger_next_claimed_twice(ledger, &cursor, &listed));
            assert_memory_equal(&listed.key, &node.key, sizeof node.key);
        }
    }
    assert_int_equal(found, count);
    assert_false(fc_ledger_next_claimed_twice(ledger, &cursor, &listed));
}

static bool is_listed(const struct fc_ledger *ledger, enum fc_trait trait, const struct fc_hash *id)
{
    struct fc_participant one;
    for (size_t cursor = 0; fc_ledger_next_with_trait(ledger, trait, &cursor, &one);)
        if (fc_hash_eq(&one.id, id))
            return true;
    return false;
}

static void check_traits(const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant one;
        fc_ledger_participant_at(ledger, i, &one);
        assert_true(!one.revocation || is_listed(ledger, FC_TRAIT_REVOCATION, &one.id));
        assert_true(!one.contested || is_listed(ledger, FC_TRAIT_EVIDENCE, &one.id));
        assert_true(one.certificate->certificate.incarnation == 1 ||
                    is_listed(ledger, FC_TRAIT_RECOVERED, &one.id));
        assert_int_equal(fc_ledger_has_foreign_keys(ledger, &one.id),
                         is_listed(ledger, FC_TRAIT_FOREIGN_KEYS, &one.id));
    }
}

static bool is_updated(const struct fc_ledger_updates *updates, const struct fc_hash *id)
{
    for (size_t i = 0; i < updates->count; i++)
        if (fc_hash_eq(&updates->list[i].participant, id))
            return true;
    return false;
}

/* Every participant and node of `a` that is not among the updates is the same in `b`. */
static void check_others(const struct fc_ledger *a, const struct fc_ledger *b,
                         const struct fc_ledger_updates *updates)
{
    for (size_t i = 0; i < fc_ledger_participant_count(a); i++) {
        struct fc_participant one, same;
        fc_ledger_participant_at(a, i, &one);
        if (is_updated(updates, &one.id))
            continue;
        assert_int_equal(fc_ledger_participant(b, &one.id, &same), FC_OK);
        assert_true(one.certificate == same.certificate && one.revocation == same.revocation &&
                    one.contested == same.contested && one.unsettled == same.unsettled);
    }
    for (size_t i = 0; i < fc_ledger_node_count(a); i++) {
        struct fc_node one, same;
        fc_ledger_node_at(a, i, &one);
        if (is_updated(updates, &one.participant))
            continue;
        assert_int_equal(fc_ledger_node(b, &one.key, &same), FC_OK);
        assert_true(fc_hash_eq(&one.participant, &same.participant) &&
                    one.descriptor == same.descriptor && one.claims == same.claims);
    }
}

static void check_updates(const struct fc_ledger *before, const struct fc_ledger *now)
{
    struct fc_ledger_id seen = fc_ledger_id(before);
    struct fc_ledger_updates updates;
    if (!fc_ledger_updates_since(now, &seen, &updates))
        return;
    check_others(before, now, &updates);
    check_others(now, before, &updates);
}

static void write_answers(const struct fc_ledger *ledger, struct fc_buf *out)
{
    fc_test_ledger_dump(ledger, &(struct fc_test_question){}, out);
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++)
        fc_buf_append(out, &fc_ledger_record_at(ledger, i)->record.hash, sizeof(struct fc_hash));
}

static void release(struct fc_test_snapshot *snapshot)
{
    struct fc_buf answers = {};
    if (!snapshot->ledger)
        return;
    write_answers(snapshot->ledger, &answers);
    assert_true(fc_span_eq(fc_buf_span(&answers), fc_buf_span(&snapshot->answers)));
    fc_buf_finish(&answers);
    fc_buf_finish(&snapshot->answers);
    fc_ledger_destroy(snapshot->ledger);
    snapshot->ledger = nullptr;
}

void fc_test_follow(struct fc_test_follower *follower, const struct fc_ledger *ledger)
{
    check_digest(ledger);
    check_nodes(ledger);
    check_traits(ledger);
    if (follower->latest.ledger)
        check_updates(follower->latest.ledger, ledger);
    if (test_rng_below(&follower->rng, 3) == 0)
        return; /* the next change is in the same commit */
    release(&follower->slow);
    if (test_rng_below(&follower->rng, 4) == 0)
        follower->slow = follower->latest;
    else
        release(&follower->latest);
    follower->latest = (struct fc_test_snapshot){};
    assert_int_equal(fc_ledger_share(ledger, &follower->latest.ledger), FC_OK);
    write_answers(ledger, &follower->latest.answers);
}

void fc_test_follower_finish(struct fc_test_follower *follower)
{
    release(&follower->latest);
    release(&follower->slow);
}
