/* Works on the stores of stopped nodes, for tests/bench/joining.
 *
 *   fedcat-feeds publish STORE REVISION NOW-MS COUNT...
 *     Each member that add_members made publishes COUNT offers of that revision, in one version.
 *     Equal arguments give equal records, so several hubs can be filled alike.
 *   fedcat-feeds minimum STORE [EARLIER-STORE]
 *     Prints, as JSON, the bytes that a new node must receive to hold STORE, or a node that already
 *     holds EARLIER-STORE, which must have the same records except for heads. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/wire/wire.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/os/entropy.h"
#include "tests/bench/offers.h"
#include "tests/support/replica.h"

enum { MEMBERS_PER_COMMIT = 500 };

struct minimum {
    struct fc_replica *replica, *earlier;
    size_t documents, certificates, heads, other_records;
};

static void check(enum fc_err err, const char *what)
{
    if (err == FC_OK)
        return;
    fprintf(stderr, "fedcat-feeds: %s: %s\n", what, fc_err_text(err));
    exit(1);
}

static struct fc_replica *open_store(const char *path)
{
    struct fc_replica *replica = nullptr;
    struct fc_replica_config config = {.verifier = {.verify = fc_test_accept_signatures},
                                       .observer = &fc_search_index};
    check(fc_entropy_fill(config.seed, sizeof config.seed), "entropy");
    check(fc_kv_lmdb_open(&(struct fc_kv_lmdb_config){.path = path}, &config.kv), path);
    check(fc_replica_open(&config, &replica), path);
    return replica;
}

/* The first offer has the member's number, like the one that add_members gave it. */
static void put_offers(struct fc_test_batch *batch, struct fc_buf *texts, uint64_t member,
                       uint64_t members, uint64_t count, uint32_t revision)
{
    for (uint64_t i = 0; i < count; i++) {
        offer_key(member + i * members, texts);
        fc_buf_append(texts, "", 1);
        offer_write(member + i * members, revision, texts);
        fc_buf_append(texts, "", 1);
    }
    check(fc_buf_check(texts), "offers");
    /* The batch borrows the texts, so it gets them only when they can no longer move. */
    const char *key = (const char *)texts->data;
    for (uint64_t i = 0; i < count; i++) {
        const char *offer = key + strlen(key) + 1;
        fc_test_batch_put(batch, key, offer);
        key = offer + strlen(offer) + 1;
    }
}

static void publish(const char *store, uint32_t revision, uint64_t now_ms, char **counts,
                    unsigned members)
{
    struct fc_test_node node = {.replica = open_store(store)};
    struct fc_test_batch batch = {.now_ms = now_ms};
    struct fc_test_federation fed; /* any will do: a member's keys follow from its name alone */
    fc_test_federation_init(&fed, "any", 1);
    check(fc_replica_begin(node.replica), "begin");
    for (unsigned i = 0; i < members; i++) {
        struct fc_test_party party;
        struct fc_buf texts = {};
        char name[32];
        snprintf(name, sizeof name, "Member %u", i);
        fc_test_party_init(&party, &fed, name);
        put_offers(&batch, &texts, i, members, strtoull(counts[i], nullptr, 10), revision);
        batch.salt_secret = &party.id;
        batch.heartbeat = true; /* or unchanged feeds would all come first in the arrival log */
        check(fc_test_author(&node, &party, &batch), name);
        fc_buf_finish(&texts);
        fc_test_party_finish(&party);
        if ((i + 1) % MEMBERS_PER_COMMIT == 0) {
            check(fc_replica_commit(node.replica), "commit");
            check(fc_replica_begin(node.replica), "begin");
        }
    }
    check(fc_replica_commit(node.replica), "commit");
    fc_test_batch_finish(&batch);
    fc_test_federation_finish(&fed);
    fc_replica_close(node.replica);
}

static size_t packed_size(struct fc_replica *replica, const struct fc_buf *plain)
{
    struct fc_codec *codec = nullptr;
    struct fc_buf packed = {};
    if (plain->len == 0)
        return 0;
    check(fc_replica_codec(replica, &codec), "codec");
    check(fc_block_pack(codec, fc_buf_span(plain), &packed), "compressing");
    const size_t size = packed.len;
    fc_buf_finish(&packed);
    return size;
}

/* The items and frames of a catch-up's blocks, in one of the two forms that a sender may choose. */
static size_t catch_up_size(struct fc_replica *replica, const struct fc_hash *participant,
                            fc_version since, bool as_stored)
{
    struct fc_resume at = {};
    size_t size = 0;
    for (bool done = false; !done;) {
        struct fc_buf items = {}, frames = {};
        if (as_stored) {
            check(fc_replica_read_packed(replica, participant, since, &at, FC_BLOCK_BYTES, &items,
                                         &frames, &done),
                  "reading");
            size += frames.len;
        } else {
            check(fc_replica_read_changes(replica, participant, since, &at, FC_BLOCK_OPEN_BYTES,
                                          &items, &frames, &done),
                  "reading");
            size += packed_size(replica, &frames);
        }
        size += packed_size(replica, &items);
        fc_buf_finish(&items);
        fc_buf_finish(&frames);
    }
    return size;
}

static enum fc_err count_feed(void *ctx, const struct fc_feed *feed)
{
    struct minimum *minimum = ctx;
    struct fc_feed held = {};
    if (minimum->earlier)
        check(fc_replica_feed(minimum->earlier, &feed->participant, &held), "the earlier feed");
    if (held.version == feed->version)
        return FC_OK;
    struct fc_buf head = {};
    bool has_ops = false;
    check(fc_replica_head(minimum->replica, &feed->participant, &head, nullptr, &has_ops), "head");
    minimum->heads += head.len;
    fc_buf_finish(&head);
    const size_t stored = catch_up_size(minimum->replica, &feed->participant, held.version, true);
    const size_t joint = catch_up_size(minimum->replica, &feed->participant, held.version, false);
    minimum->documents += stored < joint ? stored : joint;
    return FC_OK;
}

static enum fc_err count_record(void *ctx, const struct fc_arrival *arrival)
{
    struct minimum *minimum = ctx;
    if (arrival->type == FC_RECORD_CERTIFICATE)
        minimum->certificates += arrival->record.len;
    else if (arrival->type != FC_RECORD_HEAD)
        minimum->other_records += arrival->record.len;
    return FC_OK;
}

static void print_minimum(const char *store, const char *earlier)
{
    struct minimum minimum = {.replica = open_store(store)};
    /* The callbacks read as well, and only the write transaction can be shared with them. */
    check(fc_replica_begin(minimum.replica), "begin");
    if (earlier)
        minimum.earlier = open_store(earlier);
    else
        check(fc_replica_arrivals(minimum.replica, 0, count_record, &minimum), "records");
    check(fc_replica_feeds(minimum.replica, count_feed, &minimum), "feeds");
    printf("{\"documents\": %zu, \"certificates\": %zu, \"heads\": %zu, \"other_records\": %zu}\n",
           minimum.documents, minimum.certificates, minimum.heads, minimum.other_records);
    fc_replica_close(minimum.earlier);
    fc_replica_close(minimum.replica);
}

int main(int argc, char **argv)
{
    check(fc_crypto_init(), "libsodium");
    if (argc > 5 && strcmp(argv[1], "publish") == 0) {
        publish(argv[2], (uint32_t)strtoul(argv[3], nullptr, 10), strtoull(argv[4], nullptr, 10),
                argv + 5, (unsigned)argc - 5);
    } else if ((argc == 3 || argc == 4) && strcmp(argv[1], "minimum") == 0) {
        print_minimum(argv[2], argv[3]);
    } else {
        fprintf(stderr, "usage: fedcat-feeds publish STORE REVISION NOW-MS COUNT...\n"
                        "       fedcat-feeds minimum STORE [EARLIER-STORE]\n");
        return 2;
    }
    return 0;
}
