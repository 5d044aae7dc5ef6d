/* Records that governors hand in half signed: what is kept of them, and what is not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/os/clock.h"
#include "node/state/home/applications.h"
#include "node/state/home/cosigned.h"
#include "tests/support/keys.h"
#include "tests/support/tempdir.h"

struct fixture {
    struct fc_test_federation fed;
    struct fc_ledger *ledger;
    struct fc_home home;
    char *dir;
};

static void learn(struct fc_ledger *ledger, const struct fc_buf *bytes)
{
    struct fc_record record = fc_test_parse(bytes);
    struct fc_ledger_change change = {};
    assert_int_equal(fc_ledger_add(ledger, &record, &change), FC_OK);
    fc_buf_finish(&change.evidence);
}

static int setup(void **state)
{
    static struct fixture fixture;
    fixture = (struct fixture){.dir = tempdir_create()};
    fc_test_federation_init(&fixture.fed, "gaia", 3);
    assert_int_equal(fc_ledger_create(&fixture.fed.id, fc_verifier_plain(), &fixture.ledger),
                     FC_OK);
    learn(fixture.ledger, &fixture.fed.charter_record);
    assert_int_equal(fc_home_init(&fixture.home, fixture.dir), FC_OK);
    *state = &fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    fc_ledger_destroy(fixture->ledger);
    fc_test_federation_finish(&fixture->fed);
    fc_home_finish(&fixture->home);
    tempdir_destroy(fixture->dir);
    return 0;
}

/* A party's certificate, signed by these alone. */
static void sign(const struct fc_test_party *party, const struct fc_test_key *signers,
                 uint32_t count, struct fc_buf *out)
{
    struct fc_buf body = {};
    struct fc_record whole = fc_test_parse(&party->certificate_record);
    fc_buf_clear(out);
    fc_buf_append(&body, whole.body.data, whole.body.len);
    fc_test_sign(FC_RECORD_CERTIFICATE, &body, signers, count, out);
    fc_buf_finish(&body);
}

/* How many signatures it has then; or an error, below 0. */
static int hand_in(const struct fixture *fixture, const struct fc_buf *bytes)
{
    struct fc_record record = fc_test_parse(bytes);
    struct fc_buf out = {};
    enum fc_err err = fc_cosigned_check(&fixture->home, fixture->ledger, &record, &out);
    int count = (int)err;
    if (err == FC_OK) {
        assert_int_equal(fc_applications_keep(&fixture->home, fc_buf_span(&out), &record.hash,
                                              fc_clock_wall_ms()),
                         FC_OK);
        count = (int)fc_test_parse(&out).signature_count;
    }
    fc_buf_finish(&out);
    return count;
}

static void signatures_add_up(void **state)
{
    const struct fixture *fixture = *state;
    const struct fc_test_key *governors = fixture->fed.governors;
    struct fc_test_party party;
    struct fc_buf record = {};
    fc_test_party_init(&party, &fixture->fed, "acme");
    sign(&party, &governors[0], 1, &record);
    assert_int_equal(hand_in(fixture, &record), 1);
    assert_int_equal(hand_in(fixture, &record), FC_E_KNOWN);
    sign(&party, &governors[2], 1, &record);
    assert_int_equal(hand_in(fixture, &record), 2);
    sign(&party, governors, 3, &record);
    assert_int_equal(hand_in(fixture, &record), 3);
    /* once it is held, nobody has to sign it */
    learn(fixture->ledger, &record);
    sign(&party, &governors[1], 1, &record);
    assert_int_equal(hand_in(fixture, &record), FC_E_ARG);
    fc_buf_finish(&record);
    fc_test_party_finish(&party);
}

static void only_governors_signatures_count(void **state)
{
    struct fixture *fixture = *state;
    struct fc_test_key signers[2] = {fixture->fed.governors[0], fc_test_key("stranger", 1)};
    struct fc_test_party party;
    struct fc_test_federation other;
    struct fc_buf record = {};
    fc_test_party_init(&party, &fixture->fed, "acme");
    sign(&party, &signers[1], 1, &record);
    assert_int_equal(hand_in(fixture, &record), FC_E_SIGNATURE);
    sign(&party, signers, 2, &record);
    assert_int_equal(hand_in(fixture, &record), 1);
    assert_int_equal(hand_in(fixture, &fixture->fed.charter_record), FC_E_ARG);
    fc_test_party_finish(&party);
    /* nor what is of another federation, or of a charter that is over */
    fc_test_federation_init(&other, "other", 3);
    fc_test_party_init(&party, &other, "acme");
    assert_int_equal(hand_in(fixture, &party.certificate_record), FC_E_FEDERATION);
    fc_test_party_finish(&party);
    fc_test_federation_finish(&other);
    fc_test_party_init(&party, &fixture->fed, "late");
    fc_test_rotate(&fixture->fed, "gaia", 3, nullptr, 0);
    learn(fixture->ledger, &fixture->fed.charter_record);
    assert_int_equal(hand_in(fixture, &party.certificate_record), FC_E_STALE);
    fc_buf_finish(&record);
    fc_test_party_finish(&party);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(signatures_add_up, setup, teardown),
        cmocka_unit_test_setup_teardown(only_governors_signatures_count, setup, teardown),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
