/* What waits for governors, looked through by two of three; certificates that end. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/state/home/certificate_expiry.h"
#include "tests/support/command.h"

static constexpr uint64_t DAY_MS = (uint64_t)24 * 3600 * 1000;

static void an_end_is_told_a_month_before(void **state)
{
    const uint64_t now_ms = 1000 * DAY_MS;
    char text[FC_EXPIRY_TEXT_BYTES];
    (void)state;
    assert_false(fc_expiry_soon(now_ms + 30 * DAY_MS + 1, now_ms));
    assert_true(fc_expiry_soon(now_ms + 30 * DAY_MS, now_ms));
    assert_true(fc_expiry_soon(now_ms - 1, now_ms));
    assert_string_equal(fc_expiry_text(now_ms + 12 * DAY_MS, now_ms, text), "expires in 12 d");
    assert_string_equal(fc_expiry_text(now_ms - 3 * DAY_MS, now_ms, text), "expired 3 d ago");
}

#define HOSTED                                                                                     \
    "apply --node-key none --country FR --url https://h.example --keys alpha --name Alpha "        \
    "--out alpha.fcr"

static void two_governors_sign_one_after_the_other(void **state)
{
    static const struct command_case cases[] = {
        {"key new feed alpha", 0, "", nullptr},
        {"key new recovery alpha", 0, "", nullptr},
        {HOSTED, 0, "", nullptr},
        {"review", 0, "0 to review", nullptr},
        {"review --yes", FC_EXIT_USAGE, "", "specify yours with --key"},
        {"review none.fcr", FC_EXIT_MISSING, nullptr, "none.fcr"},
        {"review alpha.fcr --key alice.key", 0, "admit until ", "--yes for all"},
        {"review alpha.fcr --key alice.key --only 00000000", FC_EXIT_MISSING, "",
         "no pending item has that id"},
        {"review alpha.fcr --key alice.key --yes", 0, "1 need more signatures: send ", nullptr},
        {"participants", 0, "Nimbus", nullptr},
        /* once is enough */
        {"review --key alice.key --yes", 0, "signed by 1 of 2, including you", nullptr},
        {"review --json", 0, "\"signatures\":1,\"needed\":2,\"signed\":false,\"complete\":false",
         nullptr},
        {"review --key bruno.key --yes", 0, "1 complete and submitted", nullptr},
        {"participants", 0, "Alpha", nullptr},
        {"review", 0, "0 to review", nullptr},
        /* what others wrote */
        {"revoke Alpha --remove --reason 'left us' --key alice.key --out gone.fcr", 0, "1 of 2",
         ""},
        {"charter rotate --name Next --key alice.key --out next.fcr", 0, "1 of 2", ""},
        {"review gone.fcr next.fcr --key carla.key --yes", FC_EXIT_REFUSED,
         "1 complete and submitted", "remove all entries of Alpha"},
        {"charter refresh next.fcr --key alice.key", 0, "1 of 2", "carries over 1 more"},
        {"review next.fcr --key carla.key --yes", 0, "1 complete and submitted", nullptr},
        {"charter show", 0, "charter 2 of Next", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void who_has_no_node_signs_a_file(void **state)
{
    static const struct command_case cases[] = {
        {"review app.fcr --key alice.key --yes --out half.fcr", 0, "send half.fcr to", nullptr},
        {"--home away review half.fcr --records charter.fcr --key bruno.key --yes", FC_EXIT_USAGE,
         "", "requires FILE and --out"},
        {"--home away review half.fcr --records charter.fcr --key bruno.key --yes --out back.fcr",
         0, "1 written to back.fcr: send it to", "charter.fcr is out of date"},
        {"review back.fcr", 0, "1 complete and submitted", nullptr},
    };
    COMMANDS_HOLD(*state, cases);
}

static void the_passphrase_is_asked_for_once(void **state)
{
    static const char *const made[] = {"correct horse\n", "correct horse\n", nullptr};
    static const char *const typed[] = {"9\n", "1 2\n", "correct horse\n", nullptr};
    struct command_shell *shell = *state;
    static const struct command_case before[] = {
        {"charter rotate --add Dora,ES,dora.key --key alice.key --key bruno.key --key carla.key "
         "--submit --out next.fcr",
         0, "3 of 3", ""},
        {"key new feed alpha", 0, "", nullptr},
        {"key new recovery alpha", 0, "", nullptr},
        {HOSTED, 0, "", nullptr},
    };
    assert_int_equal(command_typed(shell, "key new governor --seal --out dora.key", made), 0);
    COMMANDS_HOLD(shell, before);
    assert_int_equal(command_typed(shell, "review alpha.fcr app.fcr --key dora.key", typed), 0);
    assert_non_null(strstr(shell->out, "2 need more signatures"));
}

static void what_ends_is_told_and_renewed(void **state)
{
    struct command_shell *shell = *state;
    command_file(shell, "offer.json", "{\"id\":\"https://x.example/1\"}");
    static const struct command_case cases[] = {
        {"status --json", 0, "\"certificates_ending_count\":0,\"certificates_ending\":[]", nullptr},
        {"publish offer.json --quiet", 0, "Nimbus Cloud: ", nullptr},
        {"admit app.fcr --days 12 --key alice.key --key bruno.key --submit --quiet --out soon.fcr",
         0, "2 of 2", nullptr},
        {"status", 0, "Nimbus Cloud: the certificate expires in 1", nullptr},
        {"status --json", 0, "\"certificates_ending_count\":1", nullptr},
        {"publish offer.json --quiet", 0,
         "Nimbus Cloud: ", "the certificate of Nimbus Cloud expires in 1"},
        {"review --key alice.key --key bruno.key --yes", 0, "renew until ", nullptr},
        {"status --json", 0, "\"certificates_ending_count\":0", nullptr},
        {"publish offer.json --quiet", 0, "Nimbus Cloud: ", nullptr},
    };
    COMMANDS_HOLD(shell, cases);
}

int main(void)
{
#define EACH(test) cmocka_unit_test_setup_teardown(test, command_setup_founded, command_teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_end_is_told_a_month_before),
        EACH(two_governors_sign_one_after_the_other),
        EACH(who_has_no_node_signs_a_file),
        EACH(the_passphrase_is_asked_for_once),
        EACH(what_ends_is_told_and_renewed),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
