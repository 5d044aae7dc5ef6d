/* What a next charter carries over: all that counts, and where there is no room, all that decides.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/ledger.h"
#include "tests/support/rng.h"

enum { PARTIES = 3, STEPS = 24, RECORDS_MAX = 128, SEEDS = 60 };

/* A federation with some history. */
struct past {
    struct fc_test_federation fed;
    struct fc_test_party parties[PARTIES];
    struct fc_buf records[RECORDS_MAX];
    size_t count;
    struct fc_test_question question;
    struct fc_ledger *ledger;
};

static void keep(struct past *past, const struct fc_buf *record)
{
    assert_true(past->count < RECORDS_MAX);
    fc_buf_append(&past->records[past->count++], record->data, record->len);
    (void)fc_test_ledger_add(past->ledger, record);
}

static void ask(struct past *past, const struct fc_test_party *party, uint64_t seq)
{
    struct fc_head head = {
        .federation = past->fed.id,
        .certificate = party->certificate_hash,
        .participant = party->id,
        .version = fc_version_make(party->certificate.incarnation, party->certificate.floor + seq),
        .time_ms = FC_TEST_NOW_MS,
        .ops = fc_ops_hash(fc_span(nullptr, 0))};
    struct fc_test_question *question = &past->question;
    if (seq != 1)
        head.previous = head.ops;
    if (question->head_count < sizeof question->heads / sizeof question->heads[0])
        fc_test_head_by(&head, &party->feed, &question->heads[question->head_count++]);
}

static void renew(struct past *past, struct fc_test_party *party, unsigned new_key)
{
    party->certificate.g++;
    party->certificate.r = 0;
    party->certificate.not_after_ms++;
    if (new_key) {
        party->feed = fc_test_key(party->label, new_key);
        party->certificate.feed_key = party->feed.pub;
        party->certificate.incarnation++;
    }
    fc_test_certify(party, &past->fed);
    keep(past, &party->certificate_record);
}

static void rotate(struct past *past, size_t most)
{
    struct fc_buf hashes = {};
    assert_int_equal(fc_ledger_carry_over(past->ledger, most, &hashes), FC_OK);
    struct fc_hash *carried = malloc(hashes.len + 1);
    assert_non_null(carried);
    memcpy(carried, hashes.data, hashes.len);
    fc_test_rotate(&past->fed, "later", 3, carried, (uint32_t)(hashes.len / sizeof *carried));
    keep(past, &past->fed.charter_record);
    keep(past, &past->fed.carry_record);
    fc_buf_finish(&hashes);
    free(carried);
}

static void step(struct past *past, uint64_t *rng, unsigned number)
{
    struct fc_test_party *party = &past->parties[test_rng_below(rng, PARTIES)];
    struct fc_buf record = {};
    struct fc_hash key = fc_key_hash(fc_span_str("urn:1")), commitment = key;
    switch (test_rng_below(rng, 13)) {
    case 0:
        renew(past, party, number + 1);
        break;
    case 1:
        fc_test_recover(party, number + 1, party->certificate.floor);
        fc_buf_append(&record, party->certificate_record.data, party->certificate_record.len);
        break;
    case 2:
    case 3:
        fc_test_revocation(party, &past->fed, fc_version_make(1, 1 + test_rng_below(rng, 3)),
                           test_rng_below(rng, 2) ? FC_REVOKE_FREEZE : FC_REVOKE_REMOVE, &record);
        break;
    case 4:
        commitment.b[0] = (uint8_t)number;
        fc_test_takedown(party, &past->fed, &key, &commitment, &record);
        break;
    case 5:
        fc_test_descriptor(party, &party->node, "tcp://node.example:7400", number + 1, &record);
        break;
    case 6:
        rotate(past, SIZE_MAX);
        break;
    case 7:
        party->recovery = fc_test_key("recovery", number);
        party->certificate.recovery_key = party->recovery.pub;
        renew(past, party, 0);
        break;
    default:
        renew(past, party, 0);
    }
    if (record.len > 0)
        keep(past, &record);
    if (test_rng_below(rng, 3) == 0)
        ask(past, party, 1 + test_rng_below(rng, 3));
    fc_buf_finish(&record);
}

static void begin(struct past *past, uint64_t seed)
{
    static const char *const labels[PARTIES] = {"acme", "bolt", "cord"};
    memset(past, 0, sizeof *past);
    fc_test_federation_init(&past->fed, "carry", 3);
    past->ledger = fc_test_ledger(&past->fed);
    keep(past, &past->fed.charter_record);
    for (size_t i = 0; i < PARTIES; i++) {
        fc_test_party_init(&past->parties[i], &past->fed, labels[i]);
        keep(past, &past->parties[i].certificate_record);
    }
    for (unsigned i = 0; i < STEPS; i++)
        step(past, &seed, i);
}

static void end(struct past *past)
{
    fc_ledger_destroy(past->ledger);
    for (size_t i = 0; i < past->count; i++)
        fc_buf_finish(&past->records[i]);
    for (size_t i = 0; i < past->question.head_count; i++)
        fc_buf_finish(&past->question.heads[i]);
    for (size_t i = 0; i < PARTIES; i++)
        fc_test_party_finish(&past->parties[i]);
    fc_test_federation_finish(&past->fed);
}

/* All answers but which charters there are: the first two lines. */
static void dump(const struct fc_ledger *ledger, const struct past *past, struct fc_buf *out)
{
    struct fc_buf all = {};
    size_t at = 0;
    fc_test_ledger_dump(ledger, &past->question, &all);
    for (int lines = 0; lines < 2; at++)
        lines += all.data[at] == '\n';
    fc_buf_clear(out);
    fc_buf_append(out, all.data + at, all.len - at);
    fc_buf_append(out, "", 1);
    fc_buf_finish(&all);
}

static size_t carried(const struct past *past, size_t most, enum fc_err expected)
{
    struct fc_buf hashes = {};
    assert_int_equal(fc_ledger_carry_over(past->ledger, most, &hashes), expected);
    size_t count = hashes.len / sizeof(struct fc_hash);
    fc_buf_finish(&hashes);
    return count;
}

/* What the next charter says to who was there, and to who comes later. */
static void expect_the_same(struct past *past, size_t most)
{
    struct fc_buf before = {}, after = {}, later = {};
    struct fc_ledger *newcomer = fc_test_ledger(&past->fed);
    dump(past->ledger, past, &before);
    rotate(past, most);
    dump(past->ledger, past, &after);
    fc_test_ledger_fill(newcomer, past->records, past->count, nullptr);
    dump(newcomer, past, &later);
    assert_string_equal((const char *)after.data, (const char *)before.data);
    assert_string_equal((const char *)later.data, (const char *)before.data);
    fc_ledger_destroy(newcomer);
    fc_buf_finish(&before);
    fc_buf_finish(&after);
    fc_buf_finish(&later);
}

static void what_stays_behind_changes_nothing(void **state)
{
    (void)state;
    struct past past;
    size_t behind = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        begin(&past, seed);
        size_t all = carried(&past, SIZE_MAX, FC_OK), most = all;
        assert_int_equal(carried(&past, all, FC_OK), all);
        struct fc_buf hashes = {};
        while (most > 0 && fc_ledger_carry_over(past.ledger, most - 1, &hashes) == FC_OK) {
            most--;
            assert_int_equal(carried(&past, most, FC_OK), most);
        }
        behind += all - most;
        expect_the_same(&past, most);
        fc_buf_finish(&hashes);
        end(&past);
    }
    assert_true(behind > SEEDS); /* there was something to leave */
}

/* The oldest goes first, and who has only one certificate keeps it. */
static void the_oldest_stays_behind(void **state)
{
    (void)state;
    struct past past;
    struct fc_buf hashes = {};
    memset(&past, 0, sizeof past);
    fc_test_federation_init(&past.fed, "oldest", 3);
    past.ledger = fc_test_ledger(&past.fed);
    keep(&past, &past.fed.charter_record);
    fc_test_party_init(&past.parties[0], &past.fed, "acme");
    fc_test_party_init(&past.parties[1], &past.fed, "bolt");
    struct fc_hash first = past.parties[0].certificate_hash;
    keep(&past, &past.parties[0].certificate_record);
    keep(&past, &past.parties[1].certificate_record);
    rotate(&past, SIZE_MAX);
    renew(&past, &past.parties[0], 0);
    renew(&past, &past.parties[0], 0);
    assert_int_equal(carried(&past, SIZE_MAX, FC_OK), 4);
    assert_int_equal(fc_ledger_carry_over(past.ledger, 3, &hashes), FC_OK);
    for (size_t at = 0; at < hashes.len; at += sizeof first)
        assert_memory_not_equal(hashes.data + at, &first, sizeof first);
    assert_int_equal(carried(&past, 2, FC_OK), 2);
    assert_int_equal(carried(&past, 1, FC_E_BOUND), 0);
    /* With another recovery key only the ones before show whose id it is. */
    past.parties[0].certificate.recovery_key = fc_test_key("recovery", 1).pub;
    renew(&past, &past.parties[0], 0);
    assert_int_equal(carried(&past, 3, FC_OK), 3);
    assert_int_equal(carried(&past, 2, FC_E_BOUND), 0);
    fc_buf_finish(&hashes);
    end(&past);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_stays_behind_changes_nothing),
        cmocka_unit_test(the_oldest_stays_behind),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
