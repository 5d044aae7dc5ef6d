/* Private views follow the public replica, whatever happens to it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/formats/restricted/group.h"
#include "node/formats/restricted/offer.h"
#include "node/state/restricted/opened_links.h"
#include "node/state/restricted/view_update.h"
#include "store/index/postings/rebuild.h"
#include "store/search/run/query.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "tests/support/replica.h"
#include "tests/support/tempdir.h"

enum { TEXTS = 2048, MANY = 700 };

struct world {
    char *dir;
    struct fc_home home;
    struct fc_test_federation fed;
    struct fc_test_party provider;
    struct fc_test_node origin, node; /* the provider's, and the one with the views */
    struct fc_private_views *views;
    struct fc_hash reader;
    struct fc_key reading_key;
    struct fc_test_batch batch;
    char *texts[TEXTS]; /* that the batch borrows */
    size_t text_count;
    uint8_t seals;
    bool contested; /* the first hit of the last search */
};

static void open_views(struct world *w)
{
    assert_int_equal(fc_private_views_create(&w->home, w->node.replica, &w->views), FC_OK);
}

static void restart(struct world *w)
{
    fc_private_views_destroy(w->views);
    fc_test_node_reopen(&w->node);
    open_views(w);
}

static int set_up(void **state)
{
    struct world *w = calloc(1, sizeof *w);
    assert_non_null(w);
    assert_int_equal(fc_crypto_init(), FC_OK);
    w->dir = tempdir_create();
    assert_int_equal(fc_home_init(&w->home, w->dir), FC_OK);
    assert_int_equal(fc_home_create(&w->home), FC_OK);
    fc_test_federation_init(&w->fed, "views", 3);
    fc_test_party_init(&w->provider, &w->fed, "provider");
    fc_test_node_init(&w->origin, FC_TEST_MEMORY, &w->fed, "origin");
    fc_test_node_init_index(&w->node, FC_TEST_MEMORY, &w->fed, "node");
    fc_test_admit(&w->origin, &w->fed, &w->provider);
    fc_test_admit(&w->node, &w->fed, &w->provider);
    w->reader = fc_key_hash(fc_span_str("reader"));
    assert_int_equal(fc_reading_key_create(&w->home, &w->reader, &w->reading_key), FC_OK);
    open_views(w);
    *state = w;
    return 0;
}

static int tear_down(void **state)
{
    struct world *w = *state;
    fc_private_views_destroy(w->views);
    fc_test_batch_finish(&w->batch);
    fc_test_node_finish(&w->node);
    fc_test_node_finish(&w->origin);
    fc_test_party_finish(&w->provider);
    fc_test_federation_finish(&w->fed);
    fc_home_finish(&w->home);
    tempdir_destroy(w->dir);
    while (w->text_count > 0)
        free(w->texts[--w->text_count]);
    free(w);
    return 0;
}

/* -- the provider ------------------------------------------------------------------------------ */

static const char *keep(struct world *w, struct fc_span text)
{
    assert_true(w->text_count < TEXTS);
    return w->texts[w->text_count++] = (char *)fc_span_dup(text);
}

static struct fc_restricted_id outer_id(const char *name)
{
    static const struct fc_naming_secret secret = {{1}};
    return fc_restricted_offer_id(&secret, fc_span_str(name));
}

static struct fc_hash outer_hash(const char *name)
{
    struct fc_restricted_id id = outer_id(name);
    return fc_key_hash(fc_span_str(id.text));
}

/* The group has the keys 1 to `newest`. */
static void put_group(struct world *w, uint8_t newest, const struct fc_key *member)
{
    struct fc_group_key keys[4];
    struct fc_restricted_member members[] = {{w->reader, member ? *member : (struct fc_key){{0}}}};
    struct fc_restricted_group group = {
        .keys = keys, .key_count = newest, .name = "g", .members = members, .member_count = 1};
    for (uint8_t i = 0; i < newest; i++)
        memset(&keys[i], newest - i, sizeof keys[i]);
    struct fc_restricted_id id = fc_restricted_group_id(&group.naming_secret, fc_span_str("g"));
    const struct fc_restricted_place place = {w->provider.id, fc_span_str(id.text)};
    const struct fc_restricted_seed seed = {{++w->seals}};
    struct fc_buf out = {};
    assert_int_equal(
        fc_restricted_group_seal(&group, &place, &w->provider.node.secret, &seed, &out, nullptr),
        FC_OK);
    fc_test_batch_put(&w->batch, keep(w, place.key), keep(w, fc_buf_span(&out)));
    fc_buf_finish(&out);
}

/* An offer with the real key `key` and the name `word`, in the encrypted entry called `outer`. */
static void put_offer_in(struct world *w, const char *outer, const char *key, const char *word,
                         uint8_t group_key)
{
    char document[300];
    snprintf(document, sizeof document, "{\"id\":\"%s\",\"name\":\"%s\"}", key, word);
    const struct fc_restricted_offer offer = {fc_span_str(key), fc_span_str("application/json"),
                                              FC_STATUS_ACTIVE, fc_span_str(document)};
    struct fc_restricted_id id = outer_id(outer);
    const struct fc_restricted_place place = {w->provider.id, fc_span_str(id.text)};
    const struct fc_restricted_seed seed = {{++w->seals}};
    struct fc_group_key under;
    struct fc_buf out = {};
    memset(&under, group_key, sizeof under);
    assert_int_equal(fc_restricted_offer_seal(&offer, &place, &under, &seed, &out, nullptr), FC_OK);
    fc_test_batch_put(&w->batch, keep(w, place.key), keep(w, fc_buf_span(&out)));
    fc_buf_finish(&out);
}

static void put_offer(struct world *w, const char *key, const char *word, uint8_t group_key)
{
    put_offer_in(w, key, key, word, group_key);
}

static void delete_offer(struct world *w, const char *outer)
{
    struct fc_restricted_id id = outer_id(outer);
    fc_test_batch_delete(&w->batch, keep(w, fc_span_str(id.text)));
}

static fc_version sign(struct world *w)
{
    fc_version version;
    assert_int_equal(fc_test_publish(&w->origin, &w->provider, &w->batch, &version), FC_OK);
    return version;
}

static fc_version publish(struct world *w)
{
    fc_version version = sign(w);
    assert_int_equal(fc_test_pass_delta(&w->origin, &w->node, &w->provider.id, true), FC_OK);
    return version;
}

static void publish_two(struct world *w)
{
    put_group(w, 1, &w->reading_key);
    put_offer(w, "urn:a", "aardvark", 1);
    put_offer(w, "urn:b", "buffalo", 1);
    publish(w);
}

static void deliver_content(struct world *w, const struct fc_hash *key_hash)
{
    struct fc_buf hold = {};
    struct fc_content content;
    assert_int_equal(
        fc_replica_content_frame(w->origin.replica, &w->provider.id, key_hash, &hold, &content),
        FC_OK);
    assert_int_equal(fc_replica_begin(w->node.replica), FC_OK);
    assert_int_equal(fc_replica_put_content(w->node.replica, &w->provider.id, &content), FC_OK);
    assert_int_equal(fc_replica_commit(w->node.replica), FC_OK);
    fc_buf_finish(&hold);
}

static void take_down_locally(struct world *w, struct fc_hash key_hash, bool on)
{
    assert_int_equal(fc_replica_begin(w->node.replica), FC_OK);
    assert_int_equal(fc_replica_takedown_local(w->node.replica, &w->provider.id, &key_hash,
                                               fc_span_str("reason"), on),
                     FC_OK);
    assert_int_equal(fc_replica_commit(w->node.replica), FC_OK);
}

static void revoke_provider(struct world *w, fc_version last_valid, enum fc_revocation_mode mode)
{
    struct fc_buf record = {};
    fc_test_revocation(&w->provider, &w->fed, last_valid, mode, &record);
    assert_int_equal(fc_test_add(&w->node, &record), FC_OK);
    fc_buf_finish(&record);
}

/* -- the reader -------------------------------------------------------------------------------- */

static enum fc_err begin(struct world *w, struct fc_private_snapshot *snapshot)
{
    return fc_private_snapshot_begin(w->views, w->node.replica, &w->reader, 1, snapshot);
}

/* Catches up first. */
static uint64_t hits(struct world *w, const char *words)
{
    struct fc_private_snapshot snapshot;
    struct fc_query query;
    struct fc_query_fault fault;
    struct fc_query_result *result;
    assert_int_equal(fc_private_views_catch_up(w->views), FC_OK);
    assert_int_equal(begin(w, &snapshot), FC_OK);
    fc_query_init(&query);
    assert_int_equal(fc_query_parse(&query, fc_span_str(words), &fault), FC_OK);
    fc_query_demand(&query);
    assert_int_equal(
        fc_query_run_with(w->node.replica, snapshot.views, snapshot.count, &query, &result), FC_OK);
    uint64_t total = result->total;
    w->contested = result->hit_count > 0 && result->hits[0].contested;
    fc_query_result_destroy(result);
    fc_private_snapshot_end(&snapshot);
    return total;
}

static void keep_status(void *ctx, const struct fc_private_view_status *status)
{
    *(struct fc_private_view_status *)ctx = *status;
}

static struct fc_private_view_status status_of(struct world *w)
{
    struct fc_private_view_status status = {};
    assert_int_equal(fc_private_views_status(w->views, true, keep_status, &status), FC_OK);
    return status;
}

static char *view_file(struct world *w, const char *name)
{
    char *path;
    assert_true(asprintf(&path, "%s/views/%s/%s", w->dir, status_of(w).name, name) > 0);
    return path;
}

static bool file_has(struct world *w, const char *word)
{
    struct fc_buf bytes = {};
    char *path = view_file(w, "data.mdb");
    assert_int_equal(fc_file_read(path, 1 << 28, &bytes), FC_OK);
    bool found = memmem(bytes.data, bytes.len, word, strlen(word)) != nullptr;
    fc_buf_finish(&bytes);
    free(path);
    return found;
}

/* -- tests ------------------------------------------------------------------------------------- */

static void follows_new_changed_and_deleted_offers(void **state)
{
    struct world *w = *state;
    struct fc_private_snapshot snapshot;
    struct fc_hash real = fc_key_hash(fc_span_str("urn:a")), outer = outer_hash("urn:a"), found;
    publish_two(w);
    assert_int_equal(status_of(w).backlog, 1);
    assert_int_equal(begin(w, &snapshot), FC_E_AGAIN);
    assert_int_equal(hits(w, "aardvark"), 1);
    assert_int_equal(status_of(w).entries, 2);
    assert_int_equal(status_of(w).backlog, 0);

    assert_int_equal(begin(w, &snapshot), FC_OK);
    struct fc_replica *view = snapshot.views[0];
    assert_int_equal(fc_opened_find_outer(view, w->node.replica, &w->provider.id, &real, &found),
                     FC_OK);
    assert_true(fc_hash_eq(&found, &outer));
    assert_int_equal(fc_opened_find_shown_key(view, &w->provider.id, &outer, &found), FC_OK);
    assert_true(fc_hash_eq(&found, &real));
    fc_private_snapshot_end(&snapshot);

    put_offer(w, "urn:a", "antelope", 1);
    delete_offer(w, "urn:b");
    publish(w);
    assert_int_equal(begin(w, &snapshot), FC_OK); /* before the view has followed */
    assert_int_equal(
        fc_opened_find_outer(snapshot.views[0], w->node.replica, &w->provider.id, &real, &found),
        FC_E_MISSING);
    fc_private_snapshot_end(&snapshot);
    assert_int_equal(hits(w, "antelope"), 1);
    assert_int_equal(hits(w, "aardvark OR buffalo"), 0);

    assert_true(file_has(w, "urn:b"));
    assert_int_equal(fc_private_views_scrub(w->views), FC_OK);
    assert_false(file_has(w, "urn:b") || file_has(w, "buffalo") || file_has(w, "aardvark"));
    assert_int_equal(hits(w, "antelope"), 1);
}

static void a_reader_is_added_and_removed(void **state)
{
    struct world *w = *state;
    put_offer(w, "urn:a", "aardvark", 1);
    put_offer(w, "urn:b", "buffalo", 1);
    publish(w);
    assert_int_equal(hits(w, ""), 0);
    put_group(w, 1, nullptr);
    publish(w);
    assert_int_equal(hits(w, ""), 0);
    put_group(w, 1, &w->reading_key);
    publish(w);
    assert_int_equal(hits(w, ""), 2);

    put_group(w, 2, nullptr);
    put_offer(w, "urn:b", "bison", 2);
    put_offer(w, "urn:c", "camel", 2);
    publish(w);
    assert_int_equal(hits(w, ""), 1);
    delete_offer(w, "urn:c");
    sign(w);
    assert_int_equal(fc_test_catch_up(&w->origin, &w->node, &w->provider.id, FC_LOAD_WHOLE, 4096),
                     FC_OK);
    restart(w);
    assert_int_equal(fc_private_views_reindex(w->views), FC_OK);
    assert_int_equal(hits(w, "aardvark"), 1);
    assert_int_equal(hits(w, ""), 1);
}

static void content_arrives_late(void **state)
{
    struct world *w = *state;
    struct fc_want wanted[3];
    uint32_t count;
    const struct fc_hash offer = outer_hash("urn:a");
    put_group(w, 1, &w->reading_key);
    put_offer(w, "urn:a", "aardvark", 1);
    sign(w);
    assert_int_equal(fc_test_pass_delta(&w->origin, &w->node, &w->provider.id, false), FC_OK);
    assert_int_equal(hits(w, ""), 0);
    assert_int_equal(status_of(w).waiting, 2);
    deliver_content(w, &offer);
    assert_int_equal(hits(w, ""), 0);
    assert_int_equal(fc_replica_wanted(w->node.replica, wanted, 3, &count), FC_OK);
    assert_int_equal(count, 1);
    deliver_content(w, &wanted[0].key_hash);
    assert_int_equal(hits(w, "aardvark"), 1);
    assert_int_equal(status_of(w).waiting, 0);
}

static void takedowns_hold_also_across_a_restart(void **state)
{
    struct world *w = *state;
    const struct fc_hash a = outer_hash("urn:a"), b = outer_hash("urn:b");
    struct fc_buf hold = {}, record = {};
    struct fc_entry entry;
    publish_two(w);
    assert_int_equal(hits(w, ""), 2);
    take_down_locally(w, a, true);
    assert_int_equal(hits(w, "aardvark"), 0);
    take_down_locally(w, a, false);
    assert_int_equal(hits(w, "aardvark"), 0);
    deliver_content(w, &a);
    assert_int_equal(hits(w, "aardvark"), 1);
    take_down_locally(w, fc_key_hash(fc_span_str("urn:a")), true);
    assert_int_equal(hits(w, "aardvark"), 0);
    take_down_locally(w, fc_key_hash(fc_span_str("urn:a")), false);
    assert_int_equal(hits(w, "aardvark"), 1);

    assert_int_equal(fc_replica_entry(w->node.replica, &w->provider.id, &b, &hold, &entry), FC_OK);
    fc_test_takedown(&w->provider, &w->fed, &b, &entry.commitment, &record);
    assert_int_equal(fc_test_add(&w->node, &record), FC_OK);
    restart(w);
    assert_int_equal(hits(w, "buffalo"), 0);
    assert_int_equal(hits(w, ""), 1);
    fc_buf_finish(&hold);
    fc_buf_finish(&record);
}

static void a_freeze_hides_later_offers(void **state)
{
    struct world *w = *state;
    publish_two(w);
    fc_version last_valid = fc_test_feed(&w->node, &w->provider.id).version;
    fc_test_batch_put(&w->batch, "urn:public", "{\"name\":\"camel\"}");
    put_offer(w, "urn:c", "camel", 1);
    publish(w);
    assert_int_equal(hits(w, "camel"), 2);
    revoke_provider(w, last_valid, FC_REVOKE_FREEZE);
    assert_int_equal(hits(w, "camel"), 0);
    assert_int_equal(hits(w, ""), 2);
}

static void a_fork_marks_the_offers_as_contested(void **state)
{
    struct world *w = *state;
    struct fc_test_node rival;
    struct fc_buf hold = {};
    publish_two(w);
    assert_int_equal(hits(w, "aardvark"), 1);
    assert_false(w->contested);
    fc_test_node_init(&rival, FC_TEST_MEMORY, &w->fed, "rival");
    fc_test_admit(&rival, &w->fed, &w->provider);
    fc_test_publish_one(&rival, &w->provider, "urn:other", "{}");
    struct fc_record head = fc_test_head_of(&rival, &w->provider.id, &hold);
    assert_int_equal(fc_replica_begin(w->node.replica), FC_OK);
    assert_int_equal(fc_replica_contest(w->node.replica, &head), FC_OK);
    assert_int_equal(fc_replica_commit(w->node.replica), FC_OK);
    assert_int_equal(hits(w, "aardvark"), 1);
    assert_true(w->contested);
    fc_buf_finish(&hold);
    fc_test_node_finish(&rival);
}

static void a_removal_while_stopped_deletes_the_offers(void **state)
{
    struct world *w = *state;
    publish_two(w);
    assert_int_equal(hits(w, ""), 2);
    revoke_provider(w, 0, FC_REVOKE_REMOVE);
    restart(w);
    assert_int_equal(hits(w, ""), 0);
    assert_int_equal(fc_private_views_scrub(w->views), FC_OK);
    assert_false(file_has(w, "urn:a"));
}

static void follows_a_full_sync_and_a_restore(void **state)
{
    struct world *w = *state;
    struct fc_test_node backup;
    publish_two(w);
    fc_test_node_init_index(&backup, FC_TEST_MEMORY, &w->fed, "backup");
    fc_test_admit(&backup, &w->fed, &w->provider);
    assert_int_equal(fc_test_pass_delta(&w->origin, &backup, &w->provider.id, true), FC_OK);
    assert_int_equal(hits(w, ""), 2);
    delete_offer(w, "urn:a");
    sign(w);
    put_offer(w, "urn:c", "camel", 1);
    sign(w);
    assert_int_equal(fc_test_catch_up(&w->origin, &w->node, &w->provider.id, FC_LOAD_WHOLE, 4096),
                     FC_OK);
    assert_int_equal(hits(w, "buffalo OR camel"), 2);
    assert_int_equal(hits(w, ""), 2);

    fc_private_views_destroy(w->views);
    fc_test_node_finish(&w->node);
    w->node = backup;
    open_views(w);
    assert_int_equal(hits(w, "aardvark OR buffalo"), 2);
    assert_int_equal(hits(w, ""), 2);
}

static void counts_damaged_offers_and_shows_one_per_key(void **state)
{
    struct world *w = *state;
    struct fc_restricted_id id = outer_id("urn:b");
    publish_two(w);
    assert_int_equal(hits(w, ""), 2);
    fc_test_batch_put(&w->batch, id.text, "{\"not\":\"a JWE\"}");
    put_offer_in(w, "second", "urn:a", "impostor", 1);
    publish(w);
    assert_int_equal(hits(w, ""), 1);
    assert_int_equal(hits(w, "impostor"), 1);
    assert_int_equal(status_of(w).damaged, 1);
    delete_offer(w, "second");
    delete_offer(w, "urn:b");
    publish(w);
    assert_int_equal(hits(w, "aardvark"), 1);
    assert_int_equal(status_of(w).damaged, 0);
}

/* With a deadline in the past, each slice reads one entry. */
static void resumes_after_any_slice(void **state)
{
    struct world *w = *state;
    char key[32];
    put_group(w, 1, &w->reading_key);
    for (int i = 0; i < MANY; i++) {
        snprintf(key, sizeof key, "urn:%d", i);
        put_offer(w, key, "many", 1);
    }
    publish(w);
    for (int stop = 0; stop < 3; stop++) {
        assert_int_equal(fc_view_pool_load_keys(w->views), FC_OK);
        assert_int_equal(fc_feed_watch_update(&w->views->watch, UINT64_MAX), FC_OK);
        for (int slice = 0; slice < 5; slice++)
            assert_int_equal(fc_view_update(w->views, w->views->list[0], 0), FC_OK);
        assert_in_range(status_of(w).entries, 1, 15);
        assert_false(status_of(w).ready);
        snprintf(key, sizeof key, "urn:%d", stop);
        delete_offer(w, key);
        snprintf(key, sizeof key, "urn:new:%d", stop);
        put_offer(w, key, "fresh", 1);
        publish(w);
        restart(w);
    }
    assert_int_equal(hits(w, "many"), MANY - 3);
    assert_int_equal(hits(w, "fresh"), 3);
}

static void is_rebuilt_and_goes_with_its_key(void **state)
{
    struct world *w = *state;
    struct fc_private_snapshot snapshot;
    struct stat about;
    publish_two(w);
    assert_int_equal(hits(w, ""), 2);
    char *folder = view_file(w, ""), *data = view_file(w, "data.mdb");
    char *key = fc_reading_key_path(&w->home, &w->reader, &w->reading_key);
    assert_int_equal(stat(folder, &about), 0);
    assert_int_equal(about.st_mode & 0777, 0700);
    assert_int_equal(fc_directory_remove(folder), FC_OK);
    assert_int_equal(hits(w, ""), 2);
    assert_int_equal(access(data, F_OK), 0);
    restart(w);
    assert_int_equal(fc_file_write(data, fc_span_str("damaged"), 0600, false), FC_OK);
    assert_int_equal(hits(w, ""), 2);

    assert_int_equal(unlink(key), 0);
    assert_int_equal(begin(w, &snapshot), FC_OK);
    assert_int_equal(snapshot.count, 0);
    assert_int_equal(fc_private_views_catch_up_participant(w->views, &w->reader, UINT64_MAX),
                     FC_E_MISSING);
    assert_int_equal(access(folder, F_OK), -1);
    free(folder);
    free(data);
    free(key);
}

/* As after an upgrade that changes the format of the index. */
static void an_outdated_index_is_rebuilt_from_the_view(void **state)
{
    struct world *w = *state;
    struct fc_private_snapshot snapshot;
    publish_two(w);
    assert_int_equal(hits(w, ""), 2);
    put_group(w, 2, nullptr);
    publish(w);
    assert_int_equal(fc_replica_index_discard(w->views->list[0]->replica), FC_OK);
    assert_int_equal(begin(w, &snapshot), FC_E_AGAIN);
    restart(w);
    assert_int_equal(hits(w, "aardvark"), 1);
}

static void keeps_few_views_open(void **state)
{
    struct world *w = *state;
    struct fc_private_snapshot snapshot;
    struct fc_hash others[FC_PRIVATE_VIEWS_OPEN_MAX + 4];
    const size_t count = sizeof others / sizeof others[0];
    for (size_t i = 0; i < count; i++) {
        struct fc_key made;
        others[i] = (struct fc_hash){{(uint8_t)(i * 7), 1}};
        assert_int_equal(fc_reading_key_create(&w->home, &others[i], &made), FC_OK);
    }
    publish_two(w);
    assert_int_equal(hits(w, ""), 2);
    for (size_t i = 0; i < count; i++) {
        struct fc_digest digest;
        assert_int_equal(
            fc_private_snapshot_begin(w->views, w->node.replica, &others[i], 1, &snapshot), FC_OK);
        assert_int_equal(fc_replica_digest(snapshot.views[0], &digest), FC_OK);
        assert_int_equal(digest.entries, 0);
        fc_private_snapshot_end(&snapshot);
        assert_int_equal(w->views->open_count, FC_PRIVATE_VIEWS_OPEN_MAX);
    }
    assert_int_equal(hits(w, ""), 2);
    assert_int_equal(fc_private_snapshot_begin(w->views, w->node.replica, others, count, &snapshot),
                     FC_E_BOUND);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(follows_new_changed_and_deleted_offers),
        TEST(a_reader_is_added_and_removed),
        TEST(content_arrives_late),
        TEST(takedowns_hold_also_across_a_restart),
        TEST(a_freeze_hides_later_offers),
        TEST(a_fork_marks_the_offers_as_contested),
        TEST(a_removal_while_stopped_deletes_the_offers),
        TEST(follows_a_full_sync_and_a_restore),
        TEST(counts_damaged_offers_and_shows_one_per_key),
        TEST(resumes_after_any_slice),
        TEST(is_rebuilt_and_goes_with_its_key),
        TEST(an_outdated_index_is_rebuilt_from_the_view),
        TEST(keeps_few_views_open),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
