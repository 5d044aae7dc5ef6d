/* The log of what followers are told: each key's last activity, at a time that never falls. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "store/core/replica/arrival_tags.h"
#include "store/derived/changelog/activity_query.h"
#include "store/derived/changelog/activity_tail.h"
#include "store/derived/changelog/internal.h"
#include "store/derived/changelog/received.h"
#include "store/derived/changelog/writer.h"
#include "store/kv/core/scan.h"

enum { LINES_MAX = 1024 };
static constexpr uint64_t start_us = 1700000000ull * 1000000;

struct told {
    char text[64]; /* "+urn:one", "~urn:one", "-urn:one" */
    uint64_t time_us;
};
struct log {
    struct told lines[LINES_MAX];
    size_t count;
};

static void follow_in(struct fc_test_node *node, struct fc_changelog_position *place,
                      uint64_t now_us, uint32_t step)
{
    bool more = true;
    for (int i = 0; more; i++) {
        assert_true(i < 100000);
        assert_ok(fc_replica_begin(node->replica));
        assert_ok(fc_changelog_write_batch(node->replica, place, now_us, step, &more));
        assert_ok(fc_replica_commit(node->replica));
    }
}

/* In steps so small that each ends within something. */
static void follow(struct fc_test_node *node, struct fc_changelog_position *place, uint64_t now_us)
{
    follow_in(node, place, now_us, 3);
}

static enum fc_err note(void *ctx, const struct fc_activity *activity)
{
    struct log *log = ctx;
    struct told *told = &log->lines[log->count++];
    assert_true(log->count < LINES_MAX);
    told->time_us = activity->time_us;
    snprintf(told->text, sizeof told->text, "%c%.*s", " +~-"[activity->kind],
             (int)activity->key.len, (const char *)activity->key.data);
    return FC_OK;
}

static struct log *read_log(struct fc_test_node *node)
{
    const struct fc_activity_range all = {0, UINT64_MAX};
    struct log *log = calloc(1, sizeof *log);
    assert_non_null(log);
    assert_ok(fc_activity_each(node->replica, &all, note, log));
    for (size_t i = 1; i < log->count; i++)
        assert_true(log->lines[i].time_us > log->lines[i - 1].time_us);
    return log;
}

static void expect(struct fc_test_node *node, const char *const *lines)
{
    struct log *log = read_log(node);
    size_t i = 0;
    for (; lines[i]; i++) {
        assert_true(i < log->count);
        assert_string_equal(log->lines[i].text, lines[i]);
    }
    assert_int_equal(log->count, i);
    free(log);
}
#define EXPECT(node, ...) expect(node, (const char *[]){__VA_ARGS__, nullptr})

static void erase(struct fc_test_node *node, const struct fc_test_party *party, const char *key)
{
    struct fc_test_batch batch = {};
    fc_test_batch_delete(&batch, key);
    assert_ok(fc_test_publish(node, party, &batch, nullptr));
    fc_test_batch_finish(&batch);
}

static void test_what_came_changed_and_went(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":2}");
    follow(&test->a, &place, start_us + 1000);
    EXPECT(&test->a, "+urn:one", "+urn:two");
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":3}");
    follow(&test->a, &place, start_us + 2000);
    EXPECT(&test->a, "+urn:two", "~urn:one");
    /* the clock was set back: what is told next is later all the same */
    erase(&test->a, &test->acme, "urn:two");
    follow(&test->a, &place, start_us - 5000);
    EXPECT(&test->a, "~urn:one", "-urn:two");
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":4}");
    follow(&test->a, &place, start_us + 3000);
    EXPECT(&test->a, "~urn:one", "+urn:two");
}

static void test_status_ends_and_revives(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    struct fc_test_batch batch = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    fc_test_batch_status(&batch, "urn:one", FC_STATUS_REVOKED);
    assert_ok(fc_test_publish(&test->a, &test->acme, &batch, nullptr));
    follow(&test->a, &place, start_us);
    EXPECT(&test->a, "-urn:one");
    fc_test_batch_status(&batch, "urn:one", FC_STATUS_ACTIVE);
    assert_ok(fc_test_publish(&test->a, &test->acme, &batch, nullptr));
    follow(&test->a, &place, start_us);
    EXPECT(&test->a, "+urn:one");
    fc_test_batch_finish(&batch);
}

/* A store from before there was a log: all of it is new, once, also for another process. */
static void test_first_start(void **state)
{
    struct fc_test_case *test = *state;
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":2}");
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":2}");
    follow(&test->a, &(struct fc_changelog_position){}, start_us);
    struct log *before = read_log(&test->a);
    assert_int_equal(before->count, 2);
    assert_int_equal(before->lines[0].text[0], '+');
    fc_test_node_reopen(&test->a);
    follow(&test->a, &(struct fc_changelog_position){}, start_us + 1000);
    struct log *after = read_log(&test->a);
    assert_memory_equal(before, after, sizeof *before);
    free(before);
    free(after);
}

struct ranges {
    struct fc_activity_range list[64];
    size_t count;
};
static enum fc_err note_range(void *ctx, const struct fc_activity_range *range)
{
    struct ranges *ranges = ctx;
    assert_true(ranges->count < 64);
    ranges->list[ranges->count++] = *range;
    return FC_OK;
}

static struct ranges parts_of(struct fc_test_node *node)
{
    struct ranges volumes = {}, parts = {};
    assert_ok(fc_activity_ranges(node->replica, FC_ACTIVITY_VOLUME, nullptr, note_range, &volumes));
    assert_true(volumes.count >= 1);
    for (size_t i = 0; i < volumes.count; i++) {
        assert_ok(fc_activity_ranges(node->replica, FC_ACTIVITY_PART, &volumes.list[i], note_range,
                                     &parts));
    }
    return parts;
}

static void put_many(struct fc_test_node *node, const struct fc_test_party *party, unsigned count,
                     const char *content)
{
    struct fc_test_batch batch = {};
    char (*keys)[16] = calloc(count, sizeof *keys);
    assert_non_null(keys);
    for (unsigned i = 0; i < count; i++) {
        snprintf(keys[i], sizeof keys[i], "urn:%u", i);
        fc_test_batch_put(&batch, keys[i], content);
    }
    assert_ok(fc_test_publish(node, party, &batch, nullptr));
    fc_test_batch_finish(&batch);
    free(keys);
}

static void test_parts_by_time(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    put_many(&test->a, &test->acme, 450, "{\"a\":1}");
    follow_in(&test->a, &place, start_us, 64);
    struct ranges parts = parts_of(&test->a);
    assert_true(parts.count >= 3 && parts.count <= 5);
    size_t in_parts = 0;
    for (size_t i = 0; i < parts.count; i++) {
        struct log log = {.count = 0};
        const struct fc_activity_range *range = &parts.list[i];
        struct fc_activity_range found;
        assert_ok(fc_activity_each(test->a.replica, range, note, &log));
        assert_true(log.count > 0 && log.count <= 200);
        assert_true(log.lines[0].time_us / 1000 >= range->from_ms);
        assert_true(log.lines[log.count - 1].time_us / 1000 < range->to_ms);
        assert_true(range->to_ms == (i + 1 < parts.count ? range[1].from_ms : UINT64_MAX));
        assert_ok(fc_activity_range_at(test->a.replica, FC_ACTIVITY_PART, range->from_ms, &found));
        assert_true(found.to_ms == range->to_ms);
        in_parts += log.count;
    }
    assert_int_equal(in_parts, 450);
    struct fc_activity_range none;
    assert_int_equal(
        fc_activity_range_at(test->a.replica, FC_ACTIVITY_PART, parts.list[0].from_ms - 1, &none),
        FC_E_MISSING);
    /* All of it changes: nothing is left in the first parts, and they go with the next review. */
    put_many(&test->a, &test->acme, 450, "{\"a\":2}");
    follow_in(&test->a, &place, start_us + 1000000, 64);
    follow_in(&test->a, &place, start_us + 48ull * 3600 * 1000000, 64);
    struct ranges later = parts_of(&test->a);
    assert_true(later.count <= parts.count + 1);
    assert_true(later.list[0].from_ms >= parts.list[parts.count - 1].from_ms);
    struct log *log = read_log(&test->a);
    assert_int_equal(log->count, 450);
    free(log);
}

static void test_deletions_end(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    uint64_t year_us = 365ull * 24 * 3600 * 1000000, seconds;
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    erase(&test->a, &test->acme, "urn:one");
    follow(&test->a, &place, start_us);
    follow(&test->a, &place, start_us + year_us - 1000000);
    EXPECT(&test->a, "+urn:two", "-urn:one");
    follow(&test->a, &place, start_us + year_us + 1000000);
    EXPECT(&test->a, "+urn:two");
    assert_ok(fc_activity_deletions_kept(test->a.replica, start_us, &seconds));
    assert_int_equal(seconds, year_us / 1000000);
}

/* Admits `other` after `acme`, and with a domain of its own. */
static void admit_other(struct fc_test_case *test)
{
    test->other.certificate.url = fc_span_str("https://other.example/");
    test->other.certificate.not_before_ms++;
    fc_test_certify(&test->other, &test->fed);
    fc_test_admit(&test->a, &test->fed, &test->other);
}

/* The earlier member speaks for a key; when it takes its entry away, the other one does. */
static void test_one_key_of_two(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    admit_other(test);
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    struct log *before = read_log(&test->a);
    fc_test_publish_one(&test->a, &test->other, "urn:one", "{\"a\":2}");
    follow(&test->a, &place, start_us + 1000);
    struct log *after = read_log(&test->a);
    assert_memory_equal(before, after, sizeof *before);
    free(before);
    free(after);
    erase(&test->a, &test->acme, "urn:one");
    follow(&test->a, &place, start_us + 2000);
    EXPECT(&test->a, "~urn:one");
    erase(&test->a, &test->other, "urn:one");
    follow(&test->a, &place, start_us + 3000);
    EXPECT(&test->a, "-urn:one");
}

/* Also checks the count, which would include index rows that were left behind. */
static void expect_of(struct fc_test_node *node, const struct fc_test_party *party, size_t count,
                      const char *last)
{
    const struct fc_activity_selection selection = {0, UINT64_MAX, &party->id};
    struct log *log = calloc(1, sizeof *log);
    uint64_t counted;
    assert_non_null(log);
    assert_ok(fc_activity_select(node->replica, &selection, note, log));
    assert_ok(fc_activity_count(node->replica, &selection, UINT64_MAX, &counted));
    assert_int_equal(log->count, count);
    assert_int_equal(counted, count);
    if (last)
        assert_string_equal(log->lines[count - 1].text, last);
    free(log);
}

static void test_by_participant(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    admit_other(test);
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    fc_test_publish_one(&test->a, &test->other, "urn:one", "{\"a\":2}");
    follow(&test->a, &place, start_us + 1000);
    expect_of(&test->a, &test->acme, 2, nullptr);
    expect_of(&test->a, &test->other, 0, nullptr);
    erase(&test->a, &test->acme, "urn:one");
    erase(&test->a, &test->acme, "urn:two");
    follow(&test->a, &place, start_us + 2000);
    expect_of(&test->a, &test->acme, 1, "-urn:two");
    expect_of(&test->a, &test->other, 1, "~urn:one");
    follow(&test->a, &place, start_us + 366ull * 24 * 3600 * 1000000);
    expect_of(&test->a, &test->acme, 0, nullptr);
}

static void test_owner_replaces_a_copy(void **state)
{
    static const char key[] = "https://other.example/e";
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    struct log *tail = calloc(1, sizeof *tail);
    admit_other(test);
    fc_test_publish_one(&test->a, &test->acme, key, "{\"a\":1}");
    follow(&test->a, &place, start_us);
    fc_test_publish_one(&test->a, &test->other, key, "{\"a\":2}");
    follow(&test->a, &place, start_us + 1000);
    fc_test_publish_one(&test->a, &test->acme, key, "{\"a\":3}");
    follow(&test->a, &place, start_us + 2000);
    expect_of(&test->a, &test->other, 1, "~https://other.example/e");
    expect_of(&test->a, &test->acme, 0, nullptr);

    /* Subscribers hear of the owner's new entry, of its taking over, and of the copy's change. */
    assert_ok(fc_activity_tail(test->a.replica, start_us + 999, note, tail));
    assert_int_equal(tail->count, 3);
    assert_string_equal(tail->lines[0].text, "+https://other.example/e");
    assert_string_equal(tail->lines[2].text, "~https://other.example/e");
    free(tail);

    erase(&test->a, &test->acme, key);
    erase(&test->a, &test->other, key);
    follow(&test->a, &place, start_us + 3000);
    EXPECT(&test->a, "-https://other.example/e");
}

static void test_certificate_changes_the_holder(void **state)
{
    static const char key[] = "https://new.example/e";
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    admit_other(test);
    fc_test_publish_one(&test->a, &test->other, key, "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->acme, key, "{\"a\":2}");
    follow(&test->a, &place, start_us);
    expect_of(&test->a, &test->acme, 1, nullptr);
    test->other.certificate.url = fc_span_str("https://new.example/");
    test->other.certificate.g++;
    fc_test_certify(&test->other, &test->fed);
    fc_test_admit(&test->a, &test->fed, &test->other);
    follow(&test->a, &place, start_us + 1000);
    expect_of(&test->a, &test->other, 1, "~https://new.example/e");
}

static void test_log_without_index_gets_one(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    const struct fc_activity_selection selection = {0, UINT64_MAX, &test->acme.id};
    uint64_t count;
    put_many(&test->a, &test->acme, 600, "{\"a\":1}");
    follow_in(&test->a, &place, start_us, 1000);
    assert_ok(fc_replica_begin(test->a.replica));
    for (const char *kind = "is"; *kind; kind++) {
        struct fc_activity_key prefix = fc_activity_key(*kind, (struct fc_span){});
        struct fc_kv_scan scan =
            fc_kv_scan(test->a.replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&prefix));
        while (fc_kv_scan_next(&scan))
            fc_kv_scan_del(&scan);
        assert_ok(fc_kv_scan_end(&scan));
    }
    assert_ok(fc_replica_commit(test->a.replica));
    assert_int_equal(fc_activity_count(test->a.replica, &selection, 1000, &count), FC_E_GAP);
    follow(&test->a, &place, start_us + 1000);
    expect_of(&test->a, &test->acme, 600, nullptr);
}

/* A feed that was caught up with leaves no trace of what went, and what stayed does not move. */
static void catch_up(struct fc_test_case *test, enum fc_load_mode mode)
{
    struct fc_changelog_position place = {};
    put_many(&test->a, &test->acme, 20, "{\"a\":1}");
    assert_ok(fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_WHOLE, 4096));
    follow(&test->b, &place, start_us);
    struct log *before = read_log(&test->b);
    assert_int_equal(before->count, 20);
    erase(&test->a, &test->acme, "urn:3");
    fc_test_publish_one(&test->a, &test->acme, "urn:new", "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->acme, "urn:4", "{\"a\":2}");
    assert_ok(fc_test_catch_up(&test->a, &test->b, &test->acme.id, mode, 4096));
    follow(&test->b, &place, start_us + 1000000);
    struct log *after = read_log(&test->b);
    assert_int_equal(after->count, 21);
    unsigned stayed = 0, other = 0;
    for (size_t i = 0; i < after->count; i++) {
        const struct told *told = &after->lines[i];
        if (told->time_us < start_us + 1000000)
            stayed += told->text[0] == '+';
        else if (strcmp(told->text, "-urn:3") == 0)
            other |= 1;
        else if (strcmp(told->text, "+urn:new") == 0)
            other |= 2;
        else if (strcmp(told->text, "~urn:4") == 0)
            other |= 4;
        else
            other |= 8;
    }
    assert_int_equal(stayed, 18);
    assert_int_equal(other, 7);
    free(before);
    free(after);
}

static void test_caught_up_whole(void **state)
{
    catch_up(*state, FC_LOAD_WHOLE);
}

static void test_caught_up_by_changes(void **state)
{
    catch_up(*state, FC_LOAD_CHANGES);
}

static void test_caught_up_by_a_walk(void **state)
{
    catch_up(*state, FC_LOAD_WALK);
}

/* Hands on a content that a delta came without. */
static void pass_content(struct fc_test_case *test, const char *key)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_entry entry;
    struct fc_buf hold = {}, plain = {};
    assert_ok(fc_replica_entry(test->a.replica, &test->acme.id, &key_hash, &hold, &entry));
    assert_ok(fc_replica_content(test->a.replica, &test->acme.id, &key_hash, &plain));
    struct fc_content content = {.key_hash = key_hash, .bytes = fc_buf_span(&plain)};
    memcpy(content.salt, entry.salt, sizeof content.salt);
    assert_ok(fc_replica_begin(test->b.replica));
    assert_ok(fc_replica_put_content(test->b.replica, &test->acme.id, &content));
    assert_ok(fc_replica_commit(test->b.replica));
    fc_buf_finish(&hold);
    fc_buf_finish(&plain);
}

static void test_contents_that_come_later(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, false));
    follow(&test->b, &place, start_us);
    EXPECT(&test->b, nullptr);
    pass_content(test, "urn:one");
    follow(&test->b, &place, start_us);
    EXPECT(&test->b, "+urn:one");
}

/* Parts are not told, but their whole is once more when one comes late. */
static void test_parts_of_a_whole(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {}, other = {};
    struct fc_test_batch batch = {};
    fc_test_batch_put(&batch, "urn:one", "{\"a\":1}");
    fc_test_batch_put(&batch, "urn:one#fedcat-part-1", "{\"a\":2}");
    assert_ok(fc_test_publish(&test->a, &test->acme, &batch, nullptr));
    fc_test_batch_finish(&batch);
    follow(&test->a, &place, start_us);
    EXPECT(&test->a, "+urn:one");
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, false));
    pass_content(test, "urn:one");
    follow(&test->b, &other, start_us);
    EXPECT(&test->b, "+urn:one");
    pass_content(test, "urn:one#fedcat-part-1");
    follow(&test->b, &other, start_us);
    EXPECT(&test->b, "~urn:one");
    /* A part's takedown is logged once, also after the daily scan, and so is its return. */
    const uint64_t day_us = 25ull * 3600 * 1000000;
    const struct fc_hash part = fc_key_hash(fc_span_str("urn:one#fedcat-part-1"));
    for (uint64_t step = 0; step < 2; step++) {
        const uint64_t now_us = start_us + (2 * step + 1) * day_us;
        assert_ok(fc_replica_begin(test->b.replica));
        assert_ok(fc_replica_takedown_local(test->b.replica, &test->acme.id, &part,
                                            fc_span_str("law"), step == 0));
        assert_ok(fc_replica_commit(test->b.replica));
        if (step == 1)
            pass_content(test, "urn:one#fedcat-part-1");
        follow(&test->b, &other, now_us);
        follow(&test->b, &other, now_us + day_us);
        EXPECT(&test->b, "~urn:one");
        struct log *log = read_log(&test->b);
        const uint64_t logged_us = log->lines[0].time_us;
        free(log);
        assert_in_range(logged_us, now_us, now_us + day_us - 1);
    }
    erase(&test->a, &test->acme, "urn:one#fedcat-part-1");
    follow(&test->a, &place, start_us);
    EXPECT(&test->a, "+urn:one");
}

static void test_takedowns_and_revocations(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    struct fc_hash one = fc_key_hash(fc_span_str("urn:one"));
    struct fc_buf record = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(
        fc_replica_takedown_local(test->a.replica, &test->acme.id, &one, fc_span_str("law"), true));
    assert_ok(fc_replica_commit(test->a.replica));
    follow(&test->a, &place, start_us);
    EXPECT(&test->a, "+urn:two", "-urn:one");
    fc_test_revocation(&test->acme, &test->fed, 0, FC_REVOKE_REMOVE, &record);
    assert_ok(fc_test_add(&test->a, &record));
    follow(&test->a, &place, start_us);
    EXPECT(&test->a, "-urn:one", "-urn:two");
    fc_buf_finish(&record);
}

static void expect_received(struct fc_test_node *node, struct fc_hash record, uint64_t time_us,
                            bool exact)
{
    struct fc_received received;
    assert_ok(fc_received_read(node->replica, &record, &received));
    assert_int_equal(received.time_ms, time_us / 1000);
    assert_int_equal(received.exact, exact);
}

static struct fc_hash add_freeze(struct fc_test_case *test, uint64_t seq)
{
    struct fc_buf record = {};
    fc_test_revocation(&test->acme, &test->fed, fc_version_make(1, seq), FC_REVOKE_FREEZE, &record);
    assert_ok(fc_test_add(&test->a, &record));
    const struct fc_hash hash = fc_test_parse(&record).hash;
    fc_buf_finish(&record);
    return hash;
}

/* A time is exact only if the writer was running when the record came. */
static void test_times_of_receipt(void **state)
{
    const uint64_t second_us = 1000000, later_us = start_us + 3600 * second_us;
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    follow(&test->a, &place, start_us);
    const struct fc_hash prompt = add_freeze(test, 1);
    expect_received(&test->a, prompt, 0, false);
    follow(&test->a, &place, start_us + second_us);
    const struct fc_hash delayed = add_freeze(test, 2);
    follow(&test->a, &place, later_us);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_new_epoch(test->a.replica));
    assert_ok(fc_replica_commit(test->a.replica));
    follow(&test->a, &place, later_us + second_us);
    expect_received(&test->a, test->acme.certificate_hash, start_us, false);
    expect_received(&test->a, prompt, start_us + second_us, true);
    expect_received(&test->a, delayed, later_us, false);
}

/* After a restore, what is told next stands in a part that nobody has read before. */
static void test_restored(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{\"a\":1}");
    follow(&test->a, &place, start_us);
    assert_int_equal(parts_of(&test->a).count, 1);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_new_epoch(test->a.replica));
    assert_ok(fc_replica_commit(test->a.replica));
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{\"a\":1}");
    follow(&test->a, &place, start_us + 1000000);
    EXPECT(&test->a, "+urn:one", "+urn:two");
    assert_int_equal(parts_of(&test->a).count, 2);
}

/* The same after a start or a jump of the clock, either of which may follow a rollback. */
static void test_new_tag(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_changelog_position place = {};
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{}");
    follow(&test->a, &place, start_us);
    fc_arrival_tag_renew(test->a.replica, 1);
    fc_test_publish_one(&test->a, &test->acme, "urn:two", "{}");
    follow(&test->a, &place, start_us + 1000000);
    assert_int_equal(parts_of(&test->a).count, 2);
    fc_test_publish_one(&test->a, &test->acme, "urn:three", "{}");
    follow(&test->a, &place, start_us + 2000000);
    assert_int_equal(parts_of(&test->a).count, 2);
}

int main(void)
{
#define BOTH(f) FC_TEST_ON(f, " (memory)", 0), FC_TEST_ON(f, " (lmdb)", 1)
    const struct CMUnitTest tests[] = {
        BOTH(test_what_came_changed_and_went),
        BOTH(test_status_ends_and_revives),
        BOTH(test_first_start),
        BOTH(test_parts_by_time),
        BOTH(test_deletions_end),
        BOTH(test_one_key_of_two),
        BOTH(test_by_participant),
        BOTH(test_owner_replaces_a_copy),
        BOTH(test_certificate_changes_the_holder),
        BOTH(test_log_without_index_gets_one),
        BOTH(test_caught_up_whole),
        BOTH(test_caught_up_by_changes),
        BOTH(test_caught_up_by_a_walk),
        BOTH(test_contents_that_come_later),
        BOTH(test_parts_of_a_whole),
        BOTH(test_takedowns_and_revocations),
        BOTH(test_times_of_receipt),
        BOTH(test_restored),
        BOTH(test_new_tag),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
