/* tests/vectors/governance.json: what follows from records and a pin (sections 11.2, 11.3, 11.12
 * and 11.13 of protocol.md). Each case is also tried in other orders of arrival.
 * FEDCAT_GOLDEN_WRITE=1 writes the file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/core/ledger/imposed.h"
#include "tests/support/golden.h"
#include "tests/support/governance.h"
#include "tests/support/json_hex.h"
#include "tests/support/ledger.h"

enum { RECORDS_MAX = 10, ORDERS = 12 };

struct example {
    struct fc_test_federation fed; /* the first charter */
    struct fc_test_party acme;
    struct fc_buf records[RECORDS_MAX];
    enum fc_imposed marks[RECORDS_MAX];
    size_t count;
    size_t pinned;     /* the last of the records that come before the pin is pinned; 0: no pin */
    size_t first_lost; /* it and the later ones are not held; 0: all are */
    uint64_t public_version;
    bool is_private;
};

static void add(struct example *example, const struct fc_buf *record)
{
    assert_true(example->count < RECORDS_MAX);
    fc_buf_append(&example->records[example->count++], record->data, record->len);
}

static void add_certificate(struct example *example, enum fc_imposed mark)
{
    example->marks[example->count] = mark;
    add(example, &example->acme.certificate_record);
}

static void renew(struct example *example, const struct fc_test_key *feed, enum fc_imposed mark)
{
    fc_test_renew(&example->acme, &example->fed, feed);
    add_certificate(example, mark);
}

static void recover(struct example *example, unsigned key, enum fc_imposed mark)
{
    fc_test_recover(&example->acme, key, 0);
    add_certificate(example, mark);
}

static void add_rule(struct example *example, const struct fc_test_federation *fed, bool on,
                     uint64_t serial)
{
    fc_test_privacy_rule(fed, on, serial, &example->records[example->count++]);
}

/* Adds the second charter, which carries one record, and returns it. */
static struct fc_test_federation rotate(struct example *example, size_t carried)
{
    const struct fc_hash hash = fc_test_parse(&example->records[carried]).hash;
    struct fc_test_federation next = fc_test_successor(&example->fed, "next", &hash);
    add(example, &next.carry_record);
    add(example, &next.charter_record);
    fc_buf_finish(&next.charter_record);
    fc_buf_finish(&next.carry_record);
    return next;
}

/* -- the examples: each begins with the first charter and Acme's first certificate ------------- */

static void renewals_and_recoveries(struct example *example)
{
    renew(example, nullptr, FC_IMPOSED_NOTHING);
    recover(example, 1, FC_IMPOSED_NOTHING);
    recover(example, 2, FC_IMPOSED_NOTHING);
    renew(example, nullptr, FC_IMPOSED_NOTHING);
}

static void a_renewal_that_crosses_a_recovery(struct example *example)
{
    const struct fc_certificate before = example->acme.certificate;
    recover(example, 1, FC_IMPOSED_NOTHING);
    example->acme.certificate = before;
    renew(example, nullptr, FC_IMPOSED_NOTHING);
}

static void a_readmission_with_the_same_key(struct example *example)
{
    recover(example, 1, FC_IMPOSED_NOTHING);
    renew(example, &example->acme.feed, FC_IMPOSED_NOTHING);
}

static void a_new_feed_key_after_a_freeze(struct example *example)
{
    const struct fc_test_key key = fc_test_key("governors", 0);
    fc_test_revocation(&example->acme, &example->fed, 0, FC_REVOKE_FREEZE,
                       &example->records[example->count++]);
    renew(example, &key, FC_IMPOSED_FEED_KEY);
    recover(example, 1, FC_IMPOSED_NOTHING);
}

static void a_certificate_that_never_stands(struct example *example)
{
    example->acme.certificate.feed_key = fc_test_key("governors", 0).pub;
    renew(example, nullptr, FC_IMPOSED_FEED_KEY);
}

static void a_new_recovery_key(struct example *example)
{
    example->acme.recovery = fc_test_key("governors", 0);
    example->acme.certificate.recovery_key = example->acme.recovery.pub;
    renew(example, nullptr, FC_IMPOSED_RECOVERY_KEY);
    recover(example, 1, FC_IMPOSED_RECOVERY_KEY);
}

static void a_replaced_key_is_revived(struct example *example)
{
    const struct fc_test_key stolen = example->acme.feed;
    recover(example, 1, FC_IMPOSED_NOTHING);
    renew(example, &stolen, FC_IMPOSED_REPLACED_KEY);
}

static void a_rotation_drops_a_recovery(struct example *example)
{
    renew(example, nullptr, FC_IMPOSED_NOTHING);
    recover(example, 1, FC_IMPOSED_NOTHING);
    rotate(example, 1);
    example->marks[1] = FC_IMPOSED_REPLACED_KEY;
}

static void retired_governors_impose_nothing(struct example *example)
{
    const struct fc_test_key key = fc_test_key("governors", 0);
    rotate(example, 1);
    renew(example, &key, FC_IMPOSED_NOTHING);
}

static void a_node_in_doubt_is_private(struct example *example)
{
    rotate(example, 1);
    add_rule(example, &example->fed, true, FC_NUMBER_MAX);
    example->is_private = true;
}

static void a_node_that_was_public_ignores_a_late_on(struct example *example)
{
    rotate(example, 1);
    example->pinned = example->count - 1;
    example->public_version = 2;
    add_rule(example, &example->fed, true, FC_NUMBER_MAX);
}

static void an_off_of_a_later_charter_wins(struct example *example)
{
    const struct fc_test_federation next = rotate(example, 1);
    add_rule(example, &example->fed, true, FC_NUMBER_MAX);
    add_rule(example, &next, false, 1);
}

static void a_lapsed_on_beats_the_off_before_it(struct example *example)
{
    add_rule(example, &example->fed, false, 2);
    add_rule(example, &example->fed, true, 3);
    rotate(example, 2);
    example->is_private = true;
}

static void a_carried_on_is_never_ignored(struct example *example)
{
    add_rule(example, &example->fed, true, 1);
    rotate(example, 2);
    example->pinned = example->count - 1;
    example->public_version = 2;
    example->is_private = true;
}

static void a_list_without_its_charter(struct example *example)
{
    rotate(example, 1);
    fc_buf_finish(&example->records[--example->count]);
    example->first_lost = example->count - 1;
}

static void a_pin_excludes_a_rival(struct example *example)
{
    struct fc_test_federation rival = fc_test_successor(&example->fed, "rival", &example->fed.id);
    rotate(example, 1);
    example->pinned = example->count - 1;
    add(example, &rival.charter_record);
    example->first_lost = example->count;
    add(example, &rival.carry_record);
    fc_test_rotate(&rival, "after", 3, nullptr, 0);
    add(example, &rival.charter_record);
    fc_test_federation_finish(&rival);
}

/* -- checking ---------------------------------------------------------------------------------- */

static void fill_shuffled(struct fc_ledger *ledger, const struct fc_buf *records, size_t count,
                          size_t turn)
{
    size_t order[RECORDS_MAX];
    for (size_t i = 0; i < count; i++) {
        const size_t other = turn == 0 ? i : (turn * 7 + i * turn) % (i + 1);
        order[i] = i;
        order[i] = order[other];
        order[other] = i;
    }
    fc_test_ledger_fill(ledger, records, count, order);
}

static void check(const struct example *example, size_t turn)
{
    struct fc_ledger *ledger = fc_test_ledger(&example->fed);
    const struct fc_privacy_memory memory = {.public_version = example->public_version};
    const size_t before_pin = example->pinned ? example->pinned + 1 : 0;
    fill_shuffled(ledger, example->records, before_pin, turn);
    if (example->pinned) {
        const struct fc_hash charter = fc_test_parse(&example->records[example->pinned]).hash;
        assert_ok(fc_ledger_pin(ledger, &charter));
    }
    fill_shuffled(ledger, example->records + before_pin, example->count - before_pin, turn);
    for (size_t i = 0; i < example->count; i++) {
        const struct fc_record record = fc_test_parse(&example->records[i]);
        const struct fc_held *held = fc_ledger_find(ledger, &record.hash);
        assert_int_equal(held != nullptr, example->first_lost == 0 || i < example->first_lost);
        if (held && record.type == FC_RECORD_CERTIFICATE)
            assert_int_equal(fc_ledger_imposes_now(ledger, held), example->marks[i]);
    }
    assert_int_equal(fc_privacy_rule(ledger, &example->fed.id, &memory).on, example->is_private);
    fc_ledger_destroy(ledger);
}

static json_t *describe(const char *name, const struct example *example)
{
    json_t *records = json_array();
    for (size_t i = 0; i < example->count; i++)
        json_array_append_new(records,
                              json_pack("{s:o,s:b,s:b,s:s?}", "record",
                                        hex(fc_buf_span(&example->records[i])), "then_pinned",
                                        i > 0 && i == example->pinned, "held",
                                        example->first_lost == 0 || i < example->first_lost,
                                        "imposed", fc_imposed_name(example->marks[i])));
    return json_pack("{s:s,s:o,s:i,s:b}", "name", name, "records", records,
                     "was_public_under_version", (int)example->public_version, "private",
                     example->is_private);
}

static void try_example(json_t *all, const char *name, void (*build)(struct example *example))
{
    struct example example = {};
    print_message("%s\n", name);
    fc_test_federation_init(&example.fed, "governance", 1);
    fc_test_party_init(&example.acme, &example.fed, "acme");
    add(&example, &example.fed.charter_record);
    add_certificate(&example, FC_IMPOSED_NOTHING);
    build(&example);
    for (size_t turn = 0; turn < ORDERS; turn++)
        check(&example, turn);
    json_array_append_new(all, describe(name, &example));
    for (size_t i = 0; i < example.count; i++)
        fc_buf_finish(&example.records[i]);
    fc_test_party_finish(&example.acme);
    fc_test_federation_finish(&example.fed);
}

#define TRY(example) try_example(all, #example, example)

static void the_examples_hold_in_any_order(void **state)
{
    json_t *all = json_array();
    (void)state;
    TRY(renewals_and_recoveries);
    TRY(a_renewal_that_crosses_a_recovery);
    TRY(a_readmission_with_the_same_key);
    TRY(a_new_feed_key_after_a_freeze);
    TRY(a_certificate_that_never_stands);
    TRY(a_new_recovery_key);
    TRY(a_replaced_key_is_revived);
    TRY(a_rotation_drops_a_recovery);
    TRY(retired_governors_impose_nothing);
    TRY(a_node_in_doubt_is_private);
    TRY(a_node_that_was_public_ignores_a_late_on);
    TRY(an_off_of_a_later_charter_wins);
    TRY(a_lapsed_on_beats_the_off_before_it);
    TRY(a_carried_on_is_never_ignored);
    TRY(a_list_without_its_charter);
    TRY(a_pin_excludes_a_rival);
    assert_true(fc_golden_json("tests/vectors/governance.json", json_pack("{s:o}", "cases", all)));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(the_examples_hold_in_any_order)};
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
