/* add_members STORE GOVERNOR-KEY COUNT NOW-MS: fills the store of a stopped node with members, for
 * tests/bench/members. Each has a certificate, a dial-only node with a checkpoint, and a feed with
 * one offer and a heartbeat. Equal arguments give equal records. The federation has one governor.
 *
 * The store also gets a new epoch, so its peers' cursors are void and they have to compare. */
#include <stdio.h>
#include <stdlib.h>

#include "node/state/home/keyfile.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/os/entropy.h"
#include "tests/bench/offers.h"
#include "tests/support/replica.h"

enum { MEMBERS_PER_COMMIT = 500 };
static constexpr uint64_t YEAR_MS = 365ull * 24 * 3600 * 1000;

struct filling {
    struct fc_test_node node;
    struct fc_test_federation fed;
    struct fc_test_batch batch;
    uint64_t now_ms;
};

static void check(enum fc_err err, const char *what)
{
    if (err == FC_OK)
        return;
    fprintf(stderr, "add_members: %s: %s\n", what, fc_err_text(err));
    exit(1);
}

static void sign_and_add(struct filling *filling, const struct fc_test_party *party,
                         enum fc_record_type type, struct fc_buf *body)
{
    struct fc_buf record = {};
    fc_test_sign(type, body, &party->feed, 1, &record);
    check(fc_replica_add_record(filling->node.replica, fc_buf_span(&record)), "record");
    fc_buf_finish(&record);
    fc_buf_finish(body);
}

static void add_node(struct filling *filling, const struct fc_test_party *party, uint64_t time_ms)
{
    struct fc_buf body = {};
    const struct fc_descriptor descriptor = {.federation = filling->fed.id,
                                             .participant = party->id,
                                             .node_key = party->node.pub,
                                             .region = fc_span_str("FR"),
                                             .seq = 1,
                                             .time_ms = time_ms};
    const struct fc_checkpoint checkpoint = {.federation = filling->fed.id,
                                             .participant = party->id,
                                             .node_key = party->node.pub,
                                             .charter = filling->fed.charter_hash,
                                             .digest = party->id, /* a state long past */
                                             .time_ms = time_ms};
    check(fc_descriptor_body(&descriptor, &body), "descriptor");
    sign_and_add(filling, party, FC_RECORD_DESCRIPTOR, &body);
    check(fc_checkpoint_body(&checkpoint, &body), "checkpoint");
    sign_and_add(filling, party, FC_RECORD_CHECKPOINT, &body);
}

static void add_feed(struct filling *filling, const struct fc_test_party *party, unsigned number,
                     uint64_t time_ms)
{
    struct fc_test_batch *batch = &filling->batch;
    struct fc_buf key = {}, offer = {};
    offer_key(number, &key);
    offer_write(number, 0, &offer);
    fc_buf_append(&key, "", 1);
    fc_buf_append(&offer, "", 1);
    fc_test_batch_put(batch, (const char *)key.data, (const char *)offer.data);
    batch->salt_secret = &party->id;
    batch->now_ms = time_ms - party->certificate.heartbeat_ms;
    check(fc_test_author(&filling->node, party, batch), "offer");
    batch->heartbeat = true;
    batch->now_ms = time_ms;
    check(fc_test_author(&filling->node, party, batch), "heartbeat");
    fc_buf_finish(&key);
    fc_buf_finish(&offer);
}

static void add_member(struct filling *filling, unsigned number, unsigned count)
{
    const uint64_t heartbeat_ms = filling->fed.charter.heartbeat_ms;
    const uint64_t time_ms = filling->now_ms - heartbeat_ms + heartbeat_ms * number / count;
    struct fc_test_party party;
    char name[32];
    snprintf(name, sizeof name, "Member %u", number);
    fc_test_party_init(&party, &filling->fed, name);
    party.certificate.heartbeat_ms = heartbeat_ms;
    party.certificate.not_before_ms = filling->now_ms - YEAR_MS;
    party.certificate.not_after_ms = filling->now_ms + YEAR_MS;
    fc_test_certify(&party, &filling->fed);
    check(fc_replica_add_record(filling->node.replica, fc_buf_span(&party.certificate_record)),
          "certificate");
    add_node(filling, &party, time_ms);
    add_feed(filling, &party, number, time_ms);
    fc_test_party_finish(&party);
}

static void open_store(struct filling *filling, const char *store, const char *governor)
{
    struct fc_keyfile key;
    struct fc_replica_config config = {.verifier = {.verify = fc_test_accept_signatures},
                                       .observer = &fc_search_index};
    check(fc_keyfile_open(governor, fc_span(nullptr, 0), &key), governor);
    check(fc_entropy_fill(config.seed, sizeof config.seed), "entropy");
    check(fc_kv_lmdb_open(&(struct fc_kv_lmdb_config){.path = store}, &config.kv), store);
    check(fc_replica_open(&config, &filling->node.replica), store);
    const struct fc_held *held =
        fc_ledger_charter(fc_replica_ledger(filling->node.replica), nullptr);
    check(held ? FC_OK : FC_E_MISSING, "charter");
    filling->fed.id = filling->fed.charter_hash = held->record.hash;
    filling->fed.charter = held->charter;
    filling->fed.governors[0] = (struct fc_test_key){key.sign, key.public_key};
}

int main(int argc, char **argv)
{
    static struct filling filling;
    if (argc != 5) {
        fprintf(stderr, "usage: add_members STORE GOVERNOR-KEY COUNT NOW-MS\n");
        return 2;
    }
    const unsigned count = (unsigned)strtoul(argv[3], nullptr, 10);
    filling.now_ms = strtoull(argv[4], nullptr, 10);
    check(fc_crypto_init(), "libsodium");
    open_store(&filling, argv[1], argv[2]);
    struct fc_replica *replica = filling.node.replica;
    check(fc_replica_begin(replica), "begin");
    for (unsigned i = 0; i < count; i++) {
        add_member(&filling, i, count);
        if ((i + 1) % MEMBERS_PER_COMMIT == 0) {
            check(fc_replica_commit(replica), "commit");
            check(fc_replica_begin(replica), "begin");
        }
    }
    check(fc_replica_new_epoch(replica), "epoch");
    check(fc_replica_commit(replica), "commit");
    fc_test_batch_finish(&filling.batch);
    fc_replica_close(replica);
    return 0;
}
