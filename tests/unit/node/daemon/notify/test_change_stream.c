/* Notifications: what the stream sends for changes in a replica, and which endpoints are local. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "node/daemon/notify/change_stream.h"
#include "node/http/v1/cursor.h"
#include "node/state/config/config.h"
#include "store/core/replica/arrival_tags.h"
#include "store/derived/changelog/writer.h"
#include "store/util/json/json.h"

static constexpr uint64_t day_us = 24ull * 3600 * 1000000;

struct subscriber {
    struct fc_test_case *test;
    struct fc_change_stream *stream;
    struct fc_changelog_position place;
    uint64_t now_us;
    size_t count;
    char lines[512]; /* "acme added 1/1;": the participant's and the general sequence number */
    char cursor[FC_ARRIVAL_CURSOR_BYTES], stream_id[17];
};

static void receive(void *ctx, const char *topic, struct fc_span body)
{
    struct subscriber *it = ctx;
    struct fc_json_value *json;
    char acme[65];
    assert_ok(fc_json_parse(body, &json, nullptr));
    fc_hex(it->test->acme.id.b, 32, acme);
    const char *slash = strchr(topic, '/');
    const char *scope = "all";
    if (slash)
        scope = strncmp(topic, acme, 64) == 0 ? "acme" : "other";
    const size_t len = strlen(it->lines);
    snprintf(it->lines + len, sizeof it->lines - len, "%s %s %d/%d;", scope,
             slash ? slash + 1 : topic,
             slash ? (int)fc_json_as_int(fc_json_get(json, "participant_sequence")) : 0,
             (int)fc_json_as_int(fc_json_get(json, "sequence")));
    snprintf(it->cursor, sizeof it->cursor, "%s", fc_json_get_text(json, "cursor"));
    snprintf(it->stream_id, sizeof it->stream_id, "%s", fc_json_get_text(json, "stream"));
    it->count++;
    fc_json_free(json);
}

static void write_log(struct subscriber *it)
{
    struct fc_replica *replica = it->test->a.replica;
    for (bool more = true; more;) {
        assert_ok(fc_replica_begin(replica));
        assert_ok(fc_changelog_write_batch(replica, &it->place, it->now_us, 100, &more));
        assert_ok(fc_replica_commit(replica));
    }
}

static bool send_batch(struct subscriber *it)
{
    bool more;
    assert_ok(fc_change_stream_read(it->stream, it->test->a.replica, &more));
    fc_change_stream_send(it->stream, (struct fc_change_sink){receive, it});
    return more;
}

static void expect(struct subscriber *it, const char *lines)
{
    it->lines[0] = 0;
    write_log(it);
    assert_false(send_batch(it));
    assert_string_equal(it->lines, lines);
}

static void expect_heartbeats(struct subscriber *it, const char *lines)
{
    it->lines[0] = 0;
    fc_change_stream_heartbeat(it->stream, (struct fc_change_sink){receive, it});
    assert_string_equal(it->lines, lines);
}

static struct subscriber subscribe(struct fc_test_case *test)
{
    struct subscriber it = {.test = test, .now_us = 20000 * day_us};
    test->other.certificate.not_before_ms++; /* so that acme's entries have precedence */
    fc_test_certify(&test->other, &test->fed);
    fc_test_admit(&test->a, &test->fed, &test->other);
    fc_test_publish_one(&test->a, &test->acme, "urn:earlier", "{}");
    write_log(&it);
    assert_ok(fc_change_stream_create(test->a.replica, &it.stream));
    return it;
}

static void erase(struct fc_test_case *test, const struct fc_test_party *party)
{
    struct fc_test_batch batch = {};
    fc_test_batch_delete(&batch, "urn:one");
    assert_ok(fc_test_publish(&test->a, party, &batch, nullptr));
    fc_test_batch_finish(&batch);
}

static void test_two_participants_with_one_key(void **state)
{
    struct fc_test_case *test = *state;
    struct subscriber it = subscribe(test);
    struct fc_buf record = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->other, "urn:one", "{\"a\":2}");
    expect(&it, "acme added 1/1;other added 1/2;");
    fc_test_publish_one(&test->a, &test->other, "urn:one", "{\"a\":3}");
    expect(&it, "other changed 2/3;");
    erase(test, &test->acme);
    expect(&it, "acme deleted 2/4;other changed 3/5;");
    erase(test, &test->other);
    write_log(&it); /* replaced in the main log before it is sent */
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":4}");
    expect(&it, "other deleted 4/6;acme added 3/7;");
    fc_test_publish_one(&test->a, &test->other, "urn:one", "{\"a\":5}");
    expect(&it, "other added 5/8;");
    it.now_us += 2 * day_us; /* the daily scan, and expiry */
    expect(&it, "");
    fc_test_revocation(&test->other, &test->fed, 0, FC_REVOKE_REMOVE, &record);
    assert_ok(fc_test_add(&test->a, &record));
    expect(&it, "other deleted 6/9;");
    it.now_us += 2 * day_us;
    expect(&it, "");
    fc_buf_finish(&record);
    fc_change_stream_destroy(it.stream);
}

static void write_last_cursor(struct fc_replica *replica, char cursor[FC_ARRIVAL_CURSOR_BYTES])
{
    assert_ok(fc_arrival_cursor_write(replica, fc_replica_arrival_mark(replica).index, cursor));
}

static void test_a_new_tag_changes_the_id_and_loses_nothing(void **state)
{
    struct fc_test_case *test = *state;
    fc_arrival_tag_renew(test->a.replica, 1);
    struct subscriber it = subscribe(test);
    char cursor[FC_ARRIVAL_CURSOR_BYTES], first_id[sizeof it.stream_id];
    expect_heartbeats(&it, "all heartbeat 0/0;");
    memcpy(first_id, it.stream_id, sizeof first_id);
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{}");
    expect(&it, "acme added 1/1;");
    assert_string_equal(it.stream_id, first_id);

    fc_arrival_tag_renew(test->a.replica, 2);
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{}");
    expect(&it, "acme added 2/2;");
    assert_string_not_equal(it.stream_id, first_id);
    write_last_cursor(test->a.replica, cursor);
    assert_string_equal(it.cursor, cursor);
    fc_change_stream_destroy(it.stream);
}

static void test_cursor_moves_when_all_is_sent(void **state)
{
    struct fc_test_case *test = *state;
    struct subscriber it = subscribe(test);
    char cursor[FC_ARRIVAL_CURSOR_BYTES], key[32];
    bool more;
    write_last_cursor(test->a.replica, cursor);
    for (int i = 0; i < 300; i++) {
        snprintf(key, sizeof key, "urn:%d", i);
        fc_test_publish_one(&test->a, &test->acme, key, "{}");
    }
    expect_heartbeats(&it, "all heartbeat 0/0;");
    assert_string_equal(it.cursor, cursor);
    write_log(&it);
    assert_true(send_batch(&it));
    assert_string_equal(it.cursor, cursor);
    assert_false(send_batch(&it));
    assert_int_equal(it.count, 1 + 300);
    write_last_cursor(test->a.replica, cursor);
    assert_string_equal(it.cursor, cursor);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_new_epoch(test->a.replica));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_int_equal(fc_change_stream_read(it.stream, test->a.replica, &more), FC_E_STALE);
    fc_change_stream_destroy(it.stream);
}

static void test_heartbeats_follow_subscriptions(void **state)
{
    struct fc_test_case *test = *state;
    struct subscriber it = subscribe(test);
    char id[65], topic[80];
    fc_hex(test->acme.id.b, 32, id);
    snprintf(topic, sizeof topic, "%s/", id);
    assert_ok(fc_change_stream_subscribe(it.stream, id, true));
    assert_ok(fc_change_stream_subscribe(it.stream, topic, true));
    assert_ok(fc_change_stream_subscribe(it.stream, id, false));
    expect_heartbeats(&it, "all heartbeat 0/0;acme heartbeat 0/0;");
    fc_test_publish_one(&test->a, &test->other, "urn:two", "{}");
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{}");
    expect(&it, "other added 1/1;acme added 1/2;");
    expect_heartbeats(&it, "all heartbeat 0/2;acme heartbeat 1/2;");
    assert_ok(fc_change_stream_subscribe(it.stream, topic, false));
    expect_heartbeats(&it, "all heartbeat 0/2;");
    for (unsigned i = 0; i <= FC_STREAM_WATCHED_MAX; i++) {
        snprintf(topic, sizeof topic, "%064x", i);
        assert_int_equal(fc_change_stream_subscribe(it.stream, topic, true),
                         i < FC_STREAM_WATCHED_MAX ? FC_OK : FC_E_BOUND);
    }
    fc_change_stream_unsubscribe_all(it.stream);
    assert_ok(fc_change_stream_subscribe(it.stream, id, true));
    expect_heartbeats(&it, "all heartbeat 0/2;acme heartbeat 1/2;");
    fc_change_stream_destroy(it.stream);
}

static bool parses(const char *endpoint, bool curve)
{
    struct fc_config *config;
    char text[128];
    struct fc_error fault;
    snprintf(text, sizeof text, "notify: {listen: '%s', curve: %s}", endpoint,
             curve ? "true" : "false");
    const enum fc_err err = fc_config_parse(fc_span_str(text), &config, &fault);
    fc_config_free(config);
    return err == FC_OK;
}

static void test_only_local_endpoints_go_without_curve(void **state)
{
    static const struct {
        const char *endpoint;
        bool plain, curve;
    } cases[] = {{"", true, true},
                 {"ipc://notify.sock", true, true},
                 {"tcp://127.0.0.1:7490", true, true},
                 {"tcp://[::1]:7490", true, true},
                 {"tcp://*:7490", false, true},
                 {"tcp://0.0.0.0:7490", false, true},
                 {"tcp://[::]:7490", false, true},
                 {"tcp://192.0.2.1:7490", false, true},
                 {"tcp://127.0.0.1.example:7490", false, false},
                 {"tcp://127.0.0.1:*", false, false},
                 {"ipc://@abstract", false, false},
                 {"ipc://", false, false},
                 {"inproc://x", false, false}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (parses(cases[i].endpoint, false) != cases[i].plain ||
            parses(cases[i].endpoint, true) != cases[i].curve)
            fail_msg("%s", cases[i].endpoint);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FC_TEST_ON(test_two_participants_with_one_key, " (memory)", 0),
        FC_TEST_ON(test_two_participants_with_one_key, " (lmdb)", 1),
        FC_TEST_ON(test_cursor_moves_when_all_is_sent, "", 0),
        FC_TEST_ON(test_a_new_tag_changes_the_id_and_loses_nothing, "", 0),
        FC_TEST_ON(test_heartbeats_follow_subscriptions, "", 0),
        cmocka_unit_test(test_only_local_endpoints_go_without_curve),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
