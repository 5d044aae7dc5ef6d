/* A publish with an error at each of its writes and syncs: the answer is true, repeating it is
 * safe, and after a power cut the key's counter is not behind the store. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/control/rpc/write_request.h"
#include "store/kv/core/mem.h"
#include "tests/support/home.h"
#include "tests/support/kv_fault.h"
#include "tests/support/powercut.h"
#include "tests/support/tempdir.h"

#define OK(call) assert_int_equal(call, FC_OK)

static enum fc_err put(struct fc_test_home *home, const char *key)
{
    return fc_test_home_author(home, FC_VERB_AUTHOR, key, "{}", nullptr);
}

static bool says_unknown(const struct fc_test_home *home)
{
    static const char words[] = "the outcome is unknown";
    return memmem(home->response.data, home->response.len, words, sizeof words - 1) != nullptr;
}

static bool has(const struct fc_test_home *home, const char *key)
{
    struct fc_buf content = {};
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    enum fc_err err = fc_replica_content(home->replica, &home->party.id, &key_hash, &content);
    fc_buf_finish(&content);
    return err == FC_OK;
}

static fc_version stored_version(const struct fc_test_home *home)
{
    struct fc_feed feed;
    OK(fc_replica_feed(home->replica, &home->party.id, &feed));
    return feed.version;
}

/* The log has both of the counter's files whole, since two versions were signed in it. */
static fc_version version_after_power_cut(const struct fc_test_home *home, const struct iolog *log)
{
    char *after = tempdir_create(), *path = tempdir_path(after, "keys/feed-operator.key");
    struct fc_counter_state state = {};
    powercut_replay(log, &(struct powercut){.cut = log->count, .kept = POWERCUT_NONE}, after);
    (void)fc_counter_peek(path, &home->party.feed.pub, &state);
    free(path);
    tempdir_destroy(after);
    return state.version;
}

/* False: the publish ended before the fault came. */
static bool answers_truly(unsigned nth, enum iolog_fault fault, bool repeats, unsigned *unknown)
{
    struct fc_test_home home;
    fc_test_home_init(&home, true);
    iolog_start(home.dir);
    OK(put(&home, "urn:a"));
    OK(put(&home, "urn:b"));
    iolog_fail(nth, fault);
    const bool fails = put(&home, "urn:c") != FC_OK, came = iolog_failed();
    const bool is_unknown = fails && says_unknown(&home);
    *unknown += is_unknown;
    iolog_fail(0, IOLOG_FAULT_NONE);
    OK(put(&home, repeats ? "urn:c" : "urn:a"));
    assert_true(has(&home, "urn:c") == (repeats || !fails) || (is_unknown && !repeats));
    assert_int_equal(stored_version(&home), fc_version_make(1, 2 + has(&home, "urn:c")));
    struct iolog *log = iolog_stop();
    assert_true(version_after_power_cut(&home, log) >= stored_version(&home));
    iolog_destroy(log);
    fc_test_home_finish(&home);
    return came;
}

static void error_everywhere(void **state)
{
    (void)state;
    unsigned unknown = 0;
    for (int repeats = 0; repeats < 2; repeats++)
        for (unsigned nth = 1; answers_truly(nth, IOLOG_FAULT_IO, repeats, &unknown);)
            nth++;
    assert_true(unknown >= 4);
}

/* Gives the home a store in memory whose writes can fail. */
static struct fc_kv_fault *use_faulty_store(struct fc_test_home *home)
{
    struct fc_kv_fault *fault;
    fc_test_home_init(home, false);
    fc_test_home_close(home);
    struct fc_replica_config config = {
        .verifier = fc_verifier_plain(), .federation = home->fed.id, .create = true};
    OK(fc_kv_mem_create(&config.kv));
    config.kv = fc_kv_fault_create(config.kv, &fault);
    OK(fc_replica_open(&config, &home->replica));
    home->service.replica = home->replica;
    OK(fc_replica_begin(home->replica));
    OK(fc_replica_add_record(home->replica, fc_buf_span(&home->fed.charter_record)));
    OK(fc_replica_add_record(home->replica, fc_buf_span(&home->party.certificate_record)));
    OK(fc_replica_commit(home->replica));
    return fault;
}

static enum fc_err put_if_absent(struct fc_test_home *home, const char *key, const char *text)
{
    const struct fc_op op = {.kind = FC_OP_PUT,
                             .key = fc_span_str(key),
                             .media_type = fc_span_str("application/json"),
                             .size = strlen(text),
                             .status = FC_STATUS_ACTIVE};
    const struct fc_content content = {.key_hash = fc_key_hash(op.key), .bytes = fc_span_str(text)};
    const struct fc_message_condition absent = {.key_hash = content.key_hash};
    const struct fc_write write = {.asker = FC_ASKER_OWNER,
                                   .participant = home->party.id,
                                   .ops = &op,
                                   .op_count = 1,
                                   .contents = &content,
                                   .content_count = 1,
                                   .condition = &absent};
    struct fc_buf arguments = {};
    enum fc_verb verb = fc_write_pack(&write, &arguments);
    return fc_test_home_call(home, verb, &arguments, nullptr);
}

static void a_signed_change_counts_before_it_is_stored(void **state)
{
    (void)state;
    struct fc_test_home home = {};
    struct fc_kv_fault *fault = use_faulty_store(&home);
    for (uint64_t writes = 0; writes == 0 || !says_unknown(&home); writes++) {
        fc_kv_fault_arm(fault, writes, FC_E_FULL);
        assert_int_equal(put(&home, "urn:a"), FC_E_FULL);
    }
    fc_kv_fault_arm(fault, 0, FC_E_FULL);
    assert_int_equal(put(&home, "urn:a"), FC_E_FULL);
    assert_true(says_unknown(&home));
    fc_kv_fault_disarm(fault);
    assert_int_equal(put_if_absent(&home, "urn:a", "{\"lost\":\"update\"}"), FC_E_STALE);
    assert_true(home.service.changed); /* so that peers hear of the resumed change */
    fc_test_home_finish(&home);
}

/* The service tries again by itself after the map has grown. */
static void a_second_attempt_reports_what_the_first_signed(void **state)
{
    (void)state;
    for (uint64_t writes = 0, came = 1; came; writes++) {
        struct fc_test_home home = {};
        struct fc_unpack body;
        struct fc_kv_fault *fault = use_faulty_store(&home);
        OK(put(&home, "urn:a"));
        fc_kv_fault_arm_once(fault, writes, FC_E_MAP_FULL);
        OK(fc_test_home_author(&home, FC_VERB_AUTHOR, "urn:a", nullptr, &body));
        assert_int_equal(fc_write_changed(fc_span(body.data, body.len)), 1);
        assert_int_equal(stored_version(&home), fc_version_make(1, 2));
        came = !fc_kv_fault_is_armed(fault);
        fc_test_home_finish(&home);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(error_everywhere),
        cmocka_unit_test(a_signed_change_counts_before_it_is_stored),
        cmocka_unit_test(a_second_attempt_reports_what_the_first_signed),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
