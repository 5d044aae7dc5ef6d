/* Intake of forwarded work: whose receipts count, and what a flood of applications cannot do. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "node/os/clock.h"
#include "node/state/home/applications.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/intake.h"
#include "node/state/pending/work.h"
#include "tests/support/keys.h"
#include "tests/support/tempdir.h"

struct fixture {
    struct fc_test_federation fed;
    struct fc_test_party member, newcomer;
    struct fc_buf application;
    struct fc_ledger *ledger;
    struct fc_home home;
    char *dir;
    uint64_t now_ms;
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
    static struct fixture f;
    struct fc_buf body = {};
    f = (struct fixture){.dir = tempdir_create(), .now_ms = fc_clock_wall_ms()};
    fc_test_federation_init(&f.fed, "gaia", 3);
    fc_test_party_init(&f.member, &f.fed, "member");
    fc_test_party_init(&f.newcomer, &f.fed, "newcomer");
    assert_int_equal(fc_ledger_create(&f.fed.id, fc_verifier_plain(), &f.ledger), FC_OK);
    learn(f.ledger, &f.fed.charter_record);
    learn(f.ledger, &f.member.certificate_record);
    assert_int_equal(fc_home_init(&f.home, f.dir), FC_OK);
    struct fc_application application = {.wanted = f.newcomer.certificate};
    const struct fc_test_key signers[] = {f.newcomer.feed, f.newcomer.recovery};
    application.wanted.g = 0;
    application.wanted.charter = (struct fc_hash){{0}};
    assert_int_equal(fc_application_body(&application, &body), FC_OK);
    fc_test_sign(FC_RECORD_APPLICATION, &body, signers, 2, &f.application);
    fc_buf_finish(&body);
    *state = &f;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *f = *state;
    fc_ledger_destroy(f->ledger);
    fc_buf_finish(&f->application);
    fc_test_party_finish(&f->member);
    fc_test_party_finish(&f->newcomer);
    fc_test_federation_finish(&f->fed);
    fc_home_finish(&f->home);
    tempdir_destroy(f->dir);
    return 0;
}

static struct fc_pending_intake forwarded_by(const struct fixture *f, const struct fc_test_key *key,
                                             uint64_t received_ms)
{
    struct fc_record record = fc_test_parse(&f->application);
    struct fc_pending_intake intake = {.forwarded = true,
                                       .receipt = {.received_ms = received_ms},
                                       .voucher = f->member.id,
                                       .now_ms = f->now_ms};
    struct fc_hash hash = fc_receipt_hash(&record.hash, &intake.receipt);
    intake.signature = fc_sign(&key->secret, &hash);
    return intake;
}

static enum fc_err receive(const struct fixture *f, const struct fc_pending_intake *intake)
{
    struct fc_record record = fc_test_parse(&f->application);
    enum fc_err err = fc_intake_check(&f->home, f->ledger, intake, &record);
    return err == FC_OK ? fc_intake_keep(&f->home, f->ledger, intake, &record) : err;
}

static size_t pending(const struct fixture *f)
{
    struct fc_work work;
    assert_int_equal(fc_work_collect(&f->home, f->ledger, f->now_ms, &work), FC_OK);
    size_t count = work.count;
    fc_pending_work_finish(&work);
    return count;
}

static void only_members_can_date_an_application(void **state)
{
    const struct fixture *f = *state;
    struct fc_record record = fc_test_parse(&f->application);
    struct fc_pending_intake forged = forwarded_by(f, &f->newcomer.feed, f->now_ms - 9000);
    struct fc_pending_intake earlier = forwarded_by(f, &f->member.feed, f->now_ms - 5000);
    struct fc_pending_intake later = forwarded_by(f, &f->member.feed, f->now_ms - 1000);
    assert_false(fc_intake_is_vouched(f->ledger, &forged, &record.hash));
    assert_true(fc_intake_is_vouched(f->ledger, &earlier, &record.hash));
    assert_int_equal(receive(f, &forged), FC_OK);
    assert_int_equal(fc_receipt_valid_from(&f->home, f->ledger, &record), f->now_ms);
    assert_int_equal(receive(f, &earlier), FC_E_KNOWN);
    assert_int_equal(receive(f, &later), FC_E_KNOWN);
    assert_int_equal(fc_receipt_valid_from(&f->home, f->ledger, &record), f->now_ms - 5000);
}

static void a_late_copy_is_no_request_for_renewal(void **state)
{
    const struct fixture *f = *state;
    struct fc_pending_intake copy = forwarded_by(f, &f->member.feed, f->now_ms);
    struct fc_pending_intake direct = {.now_ms = f->now_ms};
    assert_int_equal(receive(f, &copy), FC_OK);
    assert_int_equal(pending(f), 1);
    learn(f->ledger, &f->newcomer.certificate_record);
    assert_int_equal(pending(f), 0);
    assert_int_equal(receive(f, &copy), FC_E_KNOWN);
    assert_int_equal(pending(f), 0);
    assert_int_equal(receive(f, &direct), FC_OK);
    assert_int_equal(pending(f), 1);
}

static void applications_do_not_displace_signed_records(void **state)
{
    const struct fixture *f = *state;
    struct fc_record whole = fc_test_parse(&f->newcomer.certificate_record);
    struct fc_buf body = {}, half = {};
    fc_buf_append(&body, whole.body.data, whole.body.len);
    fc_test_sign(FC_RECORD_CERTIFICATE, &body, f->fed.governors, 1, &half);
    struct fc_record record = fc_test_parse(&half);
    struct fc_pending_intake direct = {.now_ms = f->now_ms};
    assert_int_equal(fc_intake_signed(&f->home, f->ledger, &direct, &record), FC_OK);
    for (unsigned i = 0; i < FC_APPLICATIONS_MAX; i++) {
        struct fc_hash name = {{0xff, 0xff, (uint8_t)i}};
        char *path = fc_hash_folder_path(&f->home, &fc_folder_applications, &name);
        FILE *file = fopen(path, "w");
        assert_non_null(file);
        assert_int_equal(fwrite(f->application.data, f->application.len, 1, file), 1);
        assert_int_equal(fclose(file), 0);
        free(path);
    }
    assert_int_equal(receive(f, &direct), FC_E_AGAIN);
    /* The full queue still takes a signature; two days on, the oldest application makes room. */
    fc_buf_clear(&half);
    fc_test_sign(FC_RECORD_CERTIFICATE, &body, f->fed.governors + 1, 1, &half);
    record = fc_test_parse(&half);
    assert_int_equal(fc_intake_signed(&f->home, f->ledger, &direct, &record), FC_OK);
    direct.now_ms += 48ull * 3600 * 1000;
    assert_int_equal(receive(f, &direct), FC_OK);
    assert_true(fc_hash_folder_has(&f->home, &fc_folder_applications, &record.hash));
    fc_buf_finish(&body);
    fc_buf_finish(&half);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_members_can_date_an_application, setup, teardown),
        cmocka_unit_test_setup_teardown(a_late_copy_is_no_request_for_renewal, setup, teardown),
        cmocka_unit_test_setup_teardown(applications_do_not_displace_signed_records, setup,
                                        teardown),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
