/* Groups and restricted offers through the service's verbs, checked with the readers' own keys. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/control/restricted/group_owner.h"
#include "node/control/restricted/reader_roster.h"
#include "node/control/rpc/groups/own_offer.h"
#include "node/control/rpc/write_request.h"
#include "node/state/home/keyfile.h"
#include "tests/support/home.h"

enum { BOB, EVE, READERS, NAME_BYTES = 32, BATCH = 1000, GROUP_KEYS = 64 };

struct world {
    struct fc_test_home home;
    struct fc_test_party readers[READERS];
    struct fc_group_checks checks;
    enum fc_asker asker;
    uint32_t changed; /* as the last response says */
};
static const struct fc_audience unsaid = {.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW},
                                partners = {.group = "partners"}, everybody = {.is_public = true};

static void add_record(struct world *world, const struct fc_buf *record)
{
    struct fc_replica *replica = world->home.replica;
    assert_int_equal(fc_replica_begin(replica), FC_OK);
    assert_int_equal(fc_replica_add_record(replica, fc_buf_span(record)), FC_OK);
    assert_int_equal(fc_replica_commit(replica), FC_OK);
}

static int setup(void **state)
{
    struct world *world = *state = calloc(1, sizeof *world);
    fc_test_home_init(&world->home, false);
    world->asker = FC_ASKER_OWNER;
    world->home.service.group_checks = &world->checks;
    for (int i = 0; i < READERS; i++) {
        struct fc_test_party *party = &world->readers[i];
        struct fc_key made;
        char *path = nullptr;
        fc_test_party_init(party, &world->home.fed, i == BOB ? "bob" : "eve");
        add_record(world, &party->certificate_record);
        assert_int_equal(fc_home_key_path(&world->home.home, "feed", party->label, &path), FC_OK);
        assert_int_equal(
            fc_keyfile_create(path, FC_KEY_FEED, party->feed.secret.b, fc_span(nullptr, 0), &made),
            FC_OK);
        free(path);
    }
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    for (int i = 0; i < READERS; i++)
        fc_test_party_finish(&world->readers[i]);
    fc_group_checks_finish(&world->checks);
    fc_test_home_finish(&world->home);
    free(world);
    return 0;
}

/* Every put has the same document. */
static enum fc_err send_as(struct world *world, const struct fc_hash *participant,
                           const struct fc_audience *audience, const struct fc_op *ops,
                           uint32_t count, const char *document)
{
    struct fc_content *contents = calloc(count + 1, sizeof *contents);
    struct fc_buf arguments = {};
    struct fc_unpack body;
    for (uint32_t i = 0; i < count; i++) {
        contents[i].key_hash = fc_key_hash(ops[i].key);
        contents[i].bytes = fc_span_str(document ? document : "");
    }
    const struct fc_write write = {.asker = world->asker,
                                   .participant = *participant,
                                   .audience = *audience,
                                   .ops = ops,
                                   .op_count = count,
                                   .contents = contents,
                                   .content_count = document ? count : 0};
    const enum fc_verb verb = fc_write_pack(&write, &arguments);
    free(contents);
    enum fc_err err = fc_test_home_call(&world->home, verb, &arguments, &body);
    fc_unpack_array(&body, 2, 2);
    fc_unpack_uint(&body, UINT64_MAX);
    world->changed = (uint32_t)fc_unpack_uint(&body, FC_OPS_MAX);
    return err;
}

static struct fc_op put_op(const char *key)
{
    return (struct fc_op){.kind = FC_OP_PUT,
                          .key = fc_span_str(key),
                          .media_type = fc_span_str("application/json"),
                          .status = FC_STATUS_ACTIVE};
}

static enum fc_err put(struct world *world, const struct fc_audience *audience, const char *key,
                       const char *document)
{
    struct fc_op op = put_op(key);
    return send_as(world, &world->home.party.id, audience, &op, 1, document);
}

/* Status 0 deletes. */
static enum fc_err set_status(struct world *world, const char *key, enum fc_status status)
{
    struct fc_op op = {
        .kind = status ? FC_OP_STATUS : FC_OP_DELETE, .key = fc_span_str(key), .status = status};
    return send_as(world, &world->home.party.id, &unsaid, &op, 1, nullptr);
}

/* `reader` -1 names no member. */
static enum fc_err act(struct world *world, enum fc_group_action action, const char *group,
                       int reader)
{
    struct fc_audience audience = {.group = group, .action = action};
    if (reader >= 0) {
        audience.members = &world->readers[reader].id;
        audience.member_count = 1;
    }
    return send_as(world, &world->home.party.id, &audience, nullptr, 0, nullptr);
}

static struct fc_reading_key new_key(struct world *world, const struct fc_hash *participant)
{
    struct fc_audience audience = {.action = FC_GROUP_READING_KEY};
    struct fc_reading_key key;
    assert_int_equal(fc_reading_key_create(&world->home.home, participant, &audience.reading_key),
                     FC_OK);
    assert_int_equal(send_as(world, participant, &audience, nullptr, 0, nullptr), FC_OK);
    assert_int_equal(
        fc_reading_key_load(&world->home.home, participant, &audience.reading_key, &key), FC_OK);
    return key;
}

static struct fc_feed feed_of(struct world *world)
{
    struct fc_feed feed;
    assert_int_equal(fc_replica_feed(world->home.replica, &world->home.party.id, &feed), FC_OK);
    return feed;
}

static uint32_t last_op_count(struct world *world)
{
    struct fc_buf record = {}, bytes = {};
    struct fc_ops ops;
    bool has_ops;
    assert_int_equal(
        fc_replica_head(world->home.replica, &world->home.party.id, &record, &bytes, &has_ops),
        FC_OK);
    assert_int_equal(fc_ops_init(&ops, fc_buf_span(&bytes)), FC_OK);
    fc_buf_finish(&record);
    fc_buf_finish(&bytes);
    return ops.count;
}

/* A reader, who keeps every group key that it has ever seen. */
struct reader {
    struct fc_reading_key key;
    struct world *world;
    struct fc_group_key keys[GROUP_KEYS];
    size_t key_count, offers;
    enum fc_restricted_kind kind;
};

static enum fc_err read_entry(void *ctx, const struct fc_entry *entry)
{
    struct reader *reader = ctx;
    struct fc_restricted_place place = {reader->world->home.party.id, entry->key};
    struct fc_restricted_group group = {};
    struct fc_restricted_opened opened = {};
    struct fc_buf bytes = {};
    if (fc_restricted_kind(entry->key) != reader->kind)
        return FC_OK;
    assert_int_equal(fc_replica_content(reader->world->home.replica, &place.participant,
                                        &entry->key_hash, &bytes),
                     FC_OK);
    if (reader->kind == FC_RESTRICTED_OFFER) {
        reader->offers += fc_restricted_offer_open(fc_buf_span(&bytes), &place, reader->keys,
                                                   reader->key_count, &opened, nullptr) == FC_OK;
    } else if (fc_restricted_group_open(fc_buf_span(&bytes), &place, &reader->key.secret, &group,
                                        nullptr) == FC_OK) {
        assert_true(reader->key_count + group.key_count <= GROUP_KEYS);
        memcpy(reader->keys + reader->key_count, group.keys, group.key_count * sizeof *group.keys);
        reader->key_count += group.key_count;
    }
    fc_restricted_group_finish(&group);
    fc_restricted_opened_finish(&opened);
    fc_buf_finish(&bytes);
    return FC_OK;
}

static size_t readable(struct reader *reader)
{
    struct fc_test_home *home = &reader->world->home;
    reader->offers = 0;
    assert_int_equal(fc_replica_begin(home->replica), FC_OK);
    for (int pass = 0; pass < 2; pass++) {
        reader->kind = pass == 0 ? FC_RESTRICTED_GROUP : FC_RESTRICTED_OFFER;
        assert_int_equal(
            fc_replica_entries_all(home->replica, &home->party.id, nullptr, read_entry, reader),
            FC_OK);
    }
    assert_int_equal(fc_replica_commit(home->replica), FC_OK);
    return reader->offers;
}

static struct reader new_reader(struct world *world, int index)
{
    return (struct reader){.key = new_key(world, &world->readers[index].id), .world = world};
}

static enum fc_err own_offer(struct world *world, const char *key, struct fc_own_offer *offer)
{
    struct fc_buf arguments = {};
    struct fc_unpack body;
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &world->home.party.id);
    fc_message_put_hash(&arguments, &key_hash);
    enum fc_err err = fc_test_home_call(&world->home, FC_VERB_OWN_OFFER, &arguments, &body);
    fc_own_offer_get(&body, offer);
    return err;
}

static uint64_t key_count(struct world *world, const char *group)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &world->home.party.id);
    fc_pack_str(&arguments, fc_span_str(group));
    struct fc_json_value *answer = fc_test_home_answer(&world->home, FC_VERB_GROUP, &arguments);
    const uint64_t count = fc_json_uint_of(answer, "keys");
    fc_json_free(answer);
    return count;
}

static enum fc_status public_status(struct world *world, const char *key)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf hold = {};
    struct fc_entry entry;
    enum fc_err err =
        fc_replica_entry(world->home.replica, &world->home.party.id, &key_hash, &hold, &entry);
    fc_buf_finish(&hold);
    return err == FC_OK ? entry.status : 0;
}

static void assert_says(struct world *world, const char *words)
{
    const struct fc_buf *response = &world->home.response;
    assert_non_null(memmem(response->data, response->len, words, strlen(words)));
}

static void offers_move_only_when_told(void **state)
{
    struct world *world = *state;
    struct reader bob = new_reader(world, BOB), eve = new_reader(world, EVE);
    struct fc_own_offer offer;
    assert_int_equal(put(world, &partners, "urn:a", "{}"), FC_E_ARG);
    assert_int_equal(put(world, &(struct fc_audience){.group = ""}, "urn:a", "{}"), FC_E_ARG);
    assert_int_equal(act(world, FC_GROUP_NEW, "partners", BOB), FC_OK);
    assert_int_equal(act(world, FC_GROUP_NEW, "others", EVE), FC_OK);
    assert_int_equal(put(world, &unsaid, "urn:a", "{}"), FC_OK);
    assert_int_equal(set_status(world, "urn:a", FC_STATUS_ENDED), FC_OK);

    assert_int_equal(put(world, &partners, "urn:a", "{}"), FC_OK);
    assert_int_equal(world->changed, 1);
    assert_int_equal(public_status(world, "urn:a"), 0);
    assert_int_equal(readable(&bob), 1);
    assert_int_equal(readable(&eve), 0);
    fc_version version = feed_of(world).version;
    assert_int_equal(put(world, &partners, "urn:a", "{}"), FC_OK);
    assert_int_equal(put(world, &unsaid, "urn:a", "{}"), FC_E_DENIED);
    assert_int_equal(fc_test_home_author(&world->home, FC_VERB_PREPARE, "urn:a", "{}", nullptr),
                     FC_E_DENIED);
    assert_int_equal(put(world, &unsaid, FC_READING_KEY_ENTRY, "{}"), FC_E_ARG);
    assert_int_equal(act(world, FC_GROUP_DELETE, "partners", -1), FC_E_DENIED);
    assert_int_equal(feed_of(world).version, version);

    assert_int_equal(put(world, &(struct fc_audience){.group = "others"}, "urn:a", "{}"), FC_OK);
    assert_int_equal(readable(&bob), 0);
    assert_int_equal(readable(&eve), 1);
    assert_int_equal(own_offer(world, "urn:a", &offer), FC_OK);
    assert_int_equal(offer.entry.entry.status, FC_STATUS_ENDED);
    assert_true(fc_span_eq(offer.group, fc_span_str("others")));
    assert_int_equal(set_status(world, "urn:a", FC_STATUS_DEPRECATED), FC_OK);
    assert_int_equal(put(world, &everybody, "urn:a", "{}"), FC_OK);
    assert_int_equal(public_status(world, "urn:a"), FC_STATUS_DEPRECATED);
    assert_int_equal(own_offer(world, "urn:a", &offer), FC_E_MISSING);

    assert_int_equal(put(world, &partners, "urn:b", "{}"), FC_OK);
    assert_int_equal(set_status(world, "urn:b", 0), FC_OK);
    assert_int_equal(set_status(world, "urn:b", 0), FC_E_MISSING);
    assert_int_equal(act(world, FC_GROUP_DELETE, "partners", -1), FC_OK);
    assert_int_equal(act(world, FC_GROUP_DELETE, "others", -1), FC_OK);
    assert_int_equal(feed_of(world).entries, 2); /* the offer and the reading key */
}

static void former_members_read_nothing_new(void **state)
{
    struct world *world = *state;
    const struct fc_audience members = {.group = FC_GROUP_OF_MEMBERS};
    struct fc_buf revocation = {};
    struct reader eve = new_reader(world, EVE);
    assert_int_equal(put(world, &members, "urn:1", "{}"), FC_OK);
    assert_int_equal(readable(&eve), 1);

    struct reader bob = new_reader(world, BOB); /* a heartbeat adds him, under the same key */
    assert_int_equal(fc_test_home_author(&world->home, FC_VERB_AUTHOR, nullptr, nullptr, nullptr),
                     FC_OK);
    assert_int_equal(readable(&bob), 1);
    assert_int_equal(key_count(world, FC_GROUP_OF_MEMBERS), 1);

    struct reader bob_again = new_reader(world, BOB);
    assert_int_equal(put(world, &members, "urn:2", "{}"), FC_OK);
    assert_int_equal(world->changed, 1);
    assert_int_equal(readable(&bob), 1);
    assert_int_equal(readable(&bob_again), 2);
    assert_int_equal(readable(&eve), 2);

    fc_test_revocation(&world->readers[EVE], &world->home.fed, 0, FC_REVOKE_REMOVE, &revocation);
    add_record(world, &revocation);
    fc_buf_finish(&revocation);
    assert_int_equal(put(world, &members, "urn:3", "{}"), FC_OK);
    assert_int_equal(readable(&eve), 2);
    assert_int_equal(readable(&bob_again), 3);
    assert_int_equal(key_count(world, FC_GROUP_OF_MEMBERS), 3);

    assert_int_equal(set_status(world, "urn:1", 0), FC_OK);
    assert_int_equal(set_status(world, "urn:2", 0), FC_OK);
    world->home.now_ms = world->readers[BOB].certificate.not_after_ms;
    assert_int_equal(put(world, &members, "urn:4", "{}"), FC_OK);
    assert_int_equal(readable(&bob_again), 1);
    assert_int_equal(key_count(world, FC_GROUP_OF_MEMBERS), 2);
}

static void changing_a_large_group_writes_one_entry(void **state)
{
    struct world *world = *state;
    struct reader bob = new_reader(world, BOB), eve = new_reader(world, EVE);
    static char names[BATCH][NAME_BYTES];
    static struct fc_op ops[BATCH];
    assert_int_equal(act(world, FC_GROUP_NEW, "partners", EVE), FC_OK);
    for (int batch = 0; batch < 10; batch++) {
        for (int i = 0; i < BATCH; i++) {
            snprintf(names[i], NAME_BYTES, "urn:%d:%d", batch, i);
            ops[i] = put_op(names[i]);
        }
        assert_int_equal(send_as(world, &world->home.party.id, &partners, ops, BATCH, "{}"), FC_OK);
    }
    assert_int_equal(readable(&eve), 10 * BATCH);
    assert_int_equal(act(world, FC_GROUP_REMOVE, "partners", EVE), FC_OK);
    assert_int_equal(last_op_count(world), 1);
    assert_int_equal(act(world, FC_GROUP_ADD, "partners", BOB), FC_OK);
    assert_int_equal(last_op_count(world), 1);
    assert_int_equal(put(world, &partners, "urn:0:0", "[]"), FC_OK);
    assert_int_equal(readable(&eve), 10 * BATCH - 1);
    assert_int_equal(readable(&bob), 10 * BATCH);
}

static void one_revocation_rekeys_many_groups(void **state)
{
    enum { GROUPS = 40, OPS = 16 };
    struct world *world = *state;
    struct fc_buf revocation = {};
    (void)new_reader(world, EVE);
    world->home.party.certificate.quota_ops = OPS;
    world->home.party.certificate.g++;
    fc_test_certify(&world->home.party, &world->home.fed);
    add_record(world, &world->home.party.certificate_record);
    for (int i = 0; i < GROUPS; i++) {
        char name[NAME_BYTES];
        snprintf(name, sizeof name, "g%d", i);
        assert_int_equal(act(world, FC_GROUP_NEW, name, EVE), FC_OK);
    }
    assert_int_equal(act(world, FC_GROUP_REFRESH, nullptr, -1), FC_OK);
    fc_test_revocation(&world->readers[EVE], &world->home.fed, 0, FC_REVOKE_REMOVE, &revocation);
    add_record(world, &revocation);
    fc_buf_finish(&revocation);
    fc_version version = feed_of(world).version;
    for (int i = 0; i < 4; i++)
        assert_int_equal(act(world, FC_GROUP_REFRESH, nullptr, -1), FC_OK);
    assert_int_equal(feed_of(world).version, version + 3);
    assert_int_equal(last_op_count(world), GROUPS - 2 * OPS);
}

static void the_provider_replaces_and_loses_its_key(void **state)
{
    struct world *world = *state;
    const struct fc_hash *provider = &world->home.party.id;
    struct reader bob = new_reader(world, BOB);
    struct reader thief = {.key = new_key(world, provider), .world = world};
    assert_int_equal(act(world, FC_GROUP_NEW, "partners", BOB), FC_OK);
    assert_int_equal(put(world, &partners, "urn:1", "{}"), FC_OK);
    assert_int_equal(readable(&thief), 1);
    struct fc_reading_key keys[] = {thief.key, new_key(world, provider)};
    for (int i = 0; i < 2; i++) {
        char *path = fc_reading_key_path(&world->home.home, provider, &keys[i].public_key);
        assert_int_equal(unlink(path), 0);
        free(path);
        assert_int_equal(put(world, &partners, "urn:2", "{}"), i == 0 ? FC_OK : FC_E_DENIED);
    }
    assert_int_equal(readable(&thief), 1);
    assert_int_equal(readable(&bob), 2);
    assert_int_equal(put(world, &unsaid, "urn:1", "{}"), FC_E_DENIED);
    assert_int_equal(put(world, &everybody, "urn:3", "{}"), FC_OK);
    assert_int_equal(put(world, &unsaid, "urn:3", "[]"), FC_OK);
    assert_int_equal(act(world, FC_GROUP_DISCARD, nullptr, -1), FC_OK);
    assert_int_equal(feed_of(world).entries, 2);
}

/* What no route lets through, or only in a race. */
static void a_request_states_its_asker_and_audience(void **state)
{
    struct world *world = *state;
    const struct fc_audience edit = {.otherwise = FC_AUDIENCE_UNCHANGED};
    assert_int_equal(put(world, &(struct fc_audience){}, "urn:a", "{}"), FC_E_ARG);
    assert_int_equal(put(world, &edit, "urn:a", "{}"), FC_E_MISSING); /* it was just deleted */
    assert_int_equal(act(world, FC_GROUP_NEW, "partners", -1), FC_OK);
    assert_int_equal(put(world, &partners, "urn:a", "{}"), FC_OK);
    const fc_version version = feed_of(world).version;
    world->asker = FC_ASKER_STRANGER;
    assert_int_equal(put(world, &everybody, "urn:b", "{}"), FC_E_DENIED);
    world->asker = FC_ASKER_PUBLISHER;
    assert_int_equal(act(world, FC_GROUP_ADD, "partners", BOB), FC_E_DENIED);
    assert_int_equal(put(world, &edit, "urn:a", "[]"), FC_E_MISSING);
    assert_int_equal(set_status(world, "urn:a", FC_STATUS_ENDED), FC_E_MISSING);
    assert_int_equal(set_status(world, "urn:a", 0), FC_E_MISSING);
    assert_int_equal(feed_of(world).version, version);
}

static void limits_are_named(void **state)
{
    struct world *world = *state;
    struct fc_reading_keys keys;
    struct fc_hash *ids = calloc(FC_RESTRICTED_MEMBERS_MAX, sizeof *ids);
    for (uint32_t i = 0; i < FC_RESTRICTED_MEMBERS_MAX; i++)
        fc_put_be32(ids[i].b, i);
    struct fc_audience large = {.group = "large",
                                .action = FC_GROUP_NEW,
                                .members = ids,
                                .member_count = FC_RESTRICTED_MEMBERS_MAX};
    assert_int_equal(send_as(world, &world->home.party.id, &large, nullptr, 0, nullptr),
                     FC_E_BOUND);
    assert_says(world, "4,096");
    free(ids);
    assert_int_equal(fc_reading_keys_load(&world->home.home, nullptr, &keys), FC_OK);
    assert_int_equal(keys.count, 0); /* a refused request leaves no key behind */
    fc_reading_keys_finish(&keys);

    char *document = calloc(FC_RESTRICTED_DOCUMENT_BYTES_MAX + 2, 1);
    memset(document, '1', FC_RESTRICTED_DOCUMENT_BYTES_MAX);
    assert_int_equal(act(world, FC_GROUP_NEW, "partners", -1), FC_OK);
    assert_int_equal(put(world, &partners, "urn:a", document), FC_OK);
    document[FC_RESTRICTED_DOCUMENT_BYTES_MAX] = '1';
    assert_int_equal(put(world, &partners, "urn:a", document), FC_E_BOUND);
    assert_says(world, "512 KiB");
    free(document);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(offers_move_only_when_told, setup, teardown),
        cmocka_unit_test_setup_teardown(former_members_read_nothing_new, setup, teardown),
        cmocka_unit_test_setup_teardown(changing_a_large_group_writes_one_entry, setup, teardown),
        cmocka_unit_test_setup_teardown(one_revocation_rekeys_many_groups, setup, teardown),
        cmocka_unit_test_setup_teardown(the_provider_replaces_and_loses_its_key, setup, teardown),
        cmocka_unit_test_setup_teardown(a_request_states_its_asker_and_audience, setup, teardown),
        cmocka_unit_test_setup_teardown(limits_are_named, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
