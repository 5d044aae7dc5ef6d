/* Hosting applications: their bound, their end, whose declines count; the limit on guesses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "node/http/account/passphrase_limit.h"
#include "node/os/clock.h"
#include "node/state/access/hosting_applications.h"
#include "tests/support/keys.h"
#include "tests/support/tempdir.h"

static constexpr uint64_t day_ms = 86400000;

struct fixture {
    struct fc_test_federation fed;
    struct fc_ledger *ledger;
    struct fc_home home;
    char *dir;
    uint64_t now_ms;
    struct fc_hosting applied;
};

static int setup(void **state)
{
    static struct fixture f;
    struct fc_ledger_change change = {};
    f = (struct fixture){.dir = tempdir_create(), .now_ms = fc_clock_wall_ms()};
    fc_test_federation_init(&f.fed, "gaia", 3);
    struct fc_record charter = fc_test_parse(&f.fed.charter_record);
    assert_int_equal(fc_ledger_create(&f.fed.id, fc_verifier_plain(), &f.ledger), FC_OK);
    assert_int_equal(fc_ledger_add(f.ledger, &charter, &change), FC_OK);
    fc_buf_finish(&change.evidence);
    assert_int_equal(fc_home_init(&f.home, f.dir), FC_OK);
    assert_int_equal(fc_home_create(&f.home), FC_OK);
    *state = &f;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *f = *state;
    fc_ledger_destroy(f->ledger);
    fc_test_federation_finish(&f->fed);
    fc_home_finish(&f->home);
    tempdir_destroy(f->dir);
    return 0;
}

static enum fc_err apply(struct fixture *f, uint8_t user)
{
    f->applied = (struct fc_hosting){
        .name = "Town", .country = "PL", .url = "https://town.example", .user.id.b = {user}};
    static const struct fc_contact contact = {.texts[FC_CONTACT_PERSON] = "Zofia"};
    f->applied.contact = &contact;
    return fc_hosting_apply(&f->home, f->ledger, &f->applied, f->now_ms);
}

static enum fc_hosting_state state_at(struct fixture *f, uint64_t now_ms)
{
    struct fc_hosting found;
    assert_int_equal(fc_hosting_find(&f->home, f->ledger, &f->applied.user.id, now_ms, &found),
                     FC_OK);
    return found.state;
}

static size_t count_keys(const struct fixture *f, const char *kind)
{
    char **names = nullptr;
    size_t count = 0;
    assert_int_equal(fc_home_keys(&f->home, kind, &names, &count), FC_OK);
    fc_home_names_free(names, count);
    return count;
}

static void abandoned_applications_are_bounded_and_lose_their_keys(void **state)
{
    struct fixture *f = *state;
    struct fc_hosting_waiting waiting;
    struct fc_hosting found;
    const struct fc_hash first_user = {{0}};
    for (int i = 0; i < FC_HOSTING_WAITING_MAX; i++)
        assert_int_equal(apply(f, (uint8_t)i), FC_OK);
    assert_int_equal(apply(f, 0), FC_E_KNOWN);
    assert_int_equal(apply(f, FC_HOSTING_WAITING_MAX), FC_E_AGAIN);
    /* After a long outage, the certificates may still be on their way. */
    assert_int_equal(fc_hosting_update_all(&f->home, f->ledger, f->now_ms + 90 * day_ms, &waiting),
                     FC_OK);
    assert_int_equal(waiting.count, FC_HOSTING_WAITING_MAX);
    assert_int_equal(count_keys(f, "feed"), FC_HOSTING_WAITING_MAX);

    assert_int_equal(fc_hosting_update_all(&f->home, f->ledger, f->now_ms + 92 * day_ms, &waiting),
                     FC_OK);
    assert_int_equal(waiting.count + count_keys(f, "feed") + count_keys(f, "recovery"), 0);
    assert_int_equal(fc_hosting_find(&f->home, f->ledger, &first_user, f->now_ms, &found), FC_OK);
    assert_int_equal(found.state, FC_HOSTING_EXPIRED);
    assert_int_equal(fc_hosting_update_all(&f->home, f->ledger, f->now_ms + 123 * day_ms, &waiting),
                     FC_OK);
    assert_int_equal(fc_hosting_find(&f->home, f->ledger, &first_user, f->now_ms, &found),
                     FC_E_MISSING);
}

/* Signs in another home, and passes the decline on as a node would. */
static enum fc_err decline(struct fixture *f, const struct fc_test_key *signer,
                           const struct fc_key *claimed)
{
    struct fc_declines one = {.items = {{f->applied.subject, *claimed, f->now_ms, "unknown to us"}},
                              .count = 1};
    struct fc_json *json = fc_json_create();
    struct fc_json_value *value = nullptr;
    struct fc_buf text = {};
    struct fc_home other;
    char *dir = tempdir_create();
    one.names[0] = fc_span_str("Governor");
    assert_int_equal(fc_home_init(&other, dir), FC_OK);
    const struct fc_hash hash = fc_decline_hash(&one.items[0]);
    one.items[0].signature = fc_sign(&signer->secret, &hash);
    assert_int_equal(fc_decline_save(&other, &one.items[0]), FC_OK);
    fc_declines_json(json, &one);
    assert_int_equal(fc_json_write(json, &text), FC_OK);
    assert_int_equal(fc_json_parse(fc_buf_span(&text), &value, nullptr), FC_OK);
    enum fc_err err = fc_decline_import(&f->home, &f->fed.charter, value, f->now_ms);
    fc_json_free(value);
    fc_json_destroy(json);
    fc_buf_finish(&text);
    fc_home_finish(&other);
    tempdir_destroy(dir);
    return err;
}

static void an_application_is_declined_when_too_few_governors_remain(void **state)
{
    struct fixture *f = *state;
    const struct fc_test_key stranger = fc_test_key("stranger", 0), *governors = f->fed.governors;
    assert_int_equal(apply(f, 1), FC_OK);
    assert_int_equal(decline(f, &governors[0], &governors[0].pub), FC_OK);
    assert_int_equal(decline(f, &governors[0], &governors[0].pub), FC_E_KNOWN);
    assert_int_equal(decline(f, &stranger, &stranger.pub), FC_E_SIGNATURE);
    assert_int_equal(decline(f, &governors[0], &governors[1].pub), FC_E_SIGNATURE);
    assert_int_equal(state_at(f, f->now_ms), FC_HOSTING_WAITING);
    assert_int_equal(count_keys(f, "feed"), 1);

    assert_int_equal(decline(f, &governors[1], &governors[1].pub), FC_OK);
    assert_int_equal(state_at(f, f->now_ms), FC_HOSTING_DECLINED);
    assert_int_equal(count_keys(f, "feed") + count_keys(f, "recovery"), 0);
    assert_int_equal(apply(f, 1), FC_OK);
    assert_int_equal(state_at(f, f->now_ms), FC_HOSTING_WAITING);
}

static void wrong_passphrases_are_limited_per_key(void **state)
{
    const struct fc_key one = {{1}}, other = {{2}};
    const uint64_t now_us = 5, period_us = FC_GUESS_PERIOD_S * 1000000ULL;
    (void)state;
    for (int i = 0; i < 20; i++) {
        assert_int_equal(fc_passphrase_limit_take(&one, now_us), 0);
        fc_passphrase_limit_refund(&one);
    }
    for (int i = 0; i < FC_GUESSES_MAX; i++)
        assert_int_equal(fc_passphrase_limit_take(&one, now_us), 0);
    assert_int_equal(fc_passphrase_limit_take(&one, now_us), FC_GUESS_PERIOD_S);
    assert_int_equal(fc_passphrase_limit_take(&other, now_us), 0);
    assert_int_equal(fc_passphrase_limit_take(&one, now_us + period_us), 0);
    assert_int_equal(fc_passphrase_limit_take(&one, now_us + period_us), FC_GUESS_PERIOD_S);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(abandoned_applications_are_bounded_and_lose_their_keys,
                                        setup, teardown),
        cmocka_unit_test_setup_teardown(an_application_is_declined_when_too_few_governors_remain,
                                        setup, teardown),
        cmocka_unit_test(wrong_passphrases_are_limited_per_key),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
