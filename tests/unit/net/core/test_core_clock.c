/* A feed that was signed with a clock that is ahead. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/world/priv.h"
#include "store/core/ledger/decisions/feed_restart.h"
#include "tests/support/inside.h"
#include "tests/support/world.h"

enum { PARIS, BERLIN, OSLO, NODES };
static constexpr uint64_t second_us = 1000000;
static constexpr uint64_t day_ms = 86400000;

static struct fc_world *begin(uint32_t count)
{
    static const char *const names[] = {"paris", "berlin", "oslo"};
    struct fc_world_config config = {.seed = 1};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    for (uint32_t i = 0; i < count; i++)
        fc_world_admit(world, fc_world_add(world, names[i], i == 0 ? FC_WORLD_NONE : 0, false), 0);
    assert_true(fc_world_converge(world, 30 * second_us));
    return world;
}

static struct fc_feed feed_of_paris(struct fc_world *world, uint32_t at)
{
    struct fc_feed feed = {};
    struct fc_hash paris = fc_world_participant(world, PARIS);
    enum fc_err err = fc_replica_feed(fc_world_replica(world, at), &paris, &feed);
    assert_true(err == FC_OK || err == FC_E_MISSING);
    return feed;
}

/* Governors renew the certificate of paris so that its feed starts afresh. */
static void restart(struct fc_world *world, fc_version spent)
{
    const struct fc_ledger *ledger = fc_replica_ledger(fc_world_replica(world, OSLO));
    struct fc_hash paris = fc_world_participant(world, PARIS);
    struct fc_signature signatures[FC_GOVERNORS_MAX];
    struct fc_participant known;
    struct fc_buf body = {}, record = {};
    assert_int_equal(fc_ledger_participant(ledger, &paris, &known), FC_OK);
    struct fc_certificate next = known.certificate->certificate;
    next.g++;
    assert_int_equal(fc_certificate_restart(ledger, fc_version_make(2, 1), &next), FC_E_ARG);
    assert_int_equal(fc_certificate_restart(ledger, fc_version_make(1, FC_SEQ_MAX), &next),
                     FC_E_BOUND);
    assert_int_equal(fc_certificate_restart(ledger, spent, &next), FC_OK);
    assert_int_equal(fc_certificate_body(&next, &body), FC_OK);
    struct fc_hash hash = fc_record_hash(FC_RECORD_CERTIFICATE, fc_buf_span(&body));
    for (uint32_t i = 0; i < world->charter.admit; i++)
        signatures[i] = (struct fc_signature){.signer = fc_sign_key_public(&world->governors[i]),
                                              .sig = fc_sign(&world->governors[i], &hash)};
    assert_int_equal(fc_record_write(FC_RECORD_CERTIFICATE, fc_buf_span(&body), signatures,
                                     world->charter.admit, &record),
                     FC_OK);
    assert_int_equal(fc_world_hand_in(world, OSLO, fc_buf_span(&record)), FC_OK);
    fc_buf_finish(&body);
    fc_buf_finish(&record);
}

/* A clock is ahead for a moment, and all that comes after it is held back, until the feed starts
 * afresh: with the same key, all entries, and the right time. */
static void a_feed_starts_afresh(void **state)
{
    (void)state;
    struct fc_world *world = begin(NODES);
    assert_int_equal(fc_world_put(world, PARIS, "urn:before", "{}"), FC_OK);
    fc_world_run(world, second_us);
    fc_world_skew(world, PARIS, (int64_t)(365 * day_ms));
    assert_int_equal(fc_world_put(world, PARIS, "urn:ahead", "{}"), FC_OK);
    fc_world_skew(world, PARIS, 0);
    assert_int_equal(fc_world_put(world, PARIS, "urn:after", "{}"), FC_OK);
    fc_world_run(world, 10 * second_us);
    struct fc_feed own = feed_of_paris(world, PARIS);
    assert_int_equal(own.entries, 3);
    assert_int_equal(feed_of_paris(world, BERLIN).entries, 1);
    restart(world, own.version);
    assert_int_equal(fc_world_put(world, PARIS, "urn:meanwhile", "{}"), FC_OK);
    fc_world_run(world, second_us);
    assert_int_equal(feed_of_paris(world, PARIS).entries, 4); /* what is held here stays */
    assert_int_equal(fc_world_publish(world, PARIS, PARIS, nullptr, 0), FC_OK);
    fc_world_run(world, 5 * second_us);
    struct fc_feed there = feed_of_paris(world, BERLIN);
    assert_int_equal(there.entries, 4);
    assert_int_equal(fc_version_incarnation(there.version), 2);
    assert_true(there.time_ms <= fc_world_wall_ms(world, world->nodes[BERLIN]));
    assert_int_equal(fc_world_put(world, PARIS, "urn:then", "{}"), FC_OK);
    fc_world_run(world, second_us);
    assert_int_equal(feed_of_paris(world, BERLIN).entries, 5);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_feed_starts_afresh),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
