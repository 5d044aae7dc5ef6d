/* Receipts in proofs, and proofs against a ledger. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>

#include "store/core/local/witness.h"
#include "store/core/proof/receipt.h"
#include "store/core/proof/validity.h"
#include "store/core/replica/checkpoint.h"
#include "store/util/append.h"
#include "store/util/pack.h"
#include "tests/support/governance.h"
#include "tests/support/json_hex.h"

static const char key[] = "https://acme.example/offers/1";
static const char vectors_path[] = FEDCAT_SOURCE_DIR "/tests/vectors/receipts.json";
static constexpr uint64_t later_ms = FC_TEST_NOW_MS + 3600 * 1000;

struct scene {
    struct fc_test_federation fed;
    struct fc_test_party acme, witness, second;
    struct fc_test_node node;
    struct fc_buf plain, confirmed, receipts[FC_RECEIPTS_MAX];
    uint32_t receipt_count;
    struct fc_proof proof; /* of `confirmed` */
};

static struct fc_witness_request request_of(struct scene *scene, const struct fc_test_party *signer)
{
    return (struct fc_witness_request){
        .participant = scene->acme.id,
        .head = fc_test_feed(&scene->node, &scene->acme.id).head_hash,
        .key = &signer->feed.secret,
        .now_ms = later_ms,
    };
}

static enum fc_err sign(struct scene *scene, struct fc_witness_request request)
{
    struct fc_buf *out = &scene->receipts[scene->receipt_count];
    const enum fc_err err = fc_witness_sign(scene->node.replica, &request, out);
    scene->receipt_count += err == FC_OK;
    return err;
}

static void forget_receipts(struct scene *scene)
{
    while (scene->receipt_count > 0)
        fc_buf_clear(&scene->receipts[--scene->receipt_count]);
}

/* Makes a proof of the current head, with the receipts so far. */
static void prove(struct scene *scene)
{
    struct fc_span receipts[FC_RECEIPTS_MAX];
    for (uint32_t i = 0; i < scene->receipt_count; i++)
        receipts[i] = fc_buf_span(&scene->receipts[i]);
    fc_buf_clear(&scene->plain);
    fc_buf_clear(&scene->confirmed);
    assert_ok(
        fc_proof_write(scene->node.replica, &scene->acme.id, fc_span_str(key), &scene->plain));
    assert_ok(fc_receipts_attach(fc_buf_span(&scene->plain), receipts, scene->receipt_count,
                                 &scene->confirmed));
    assert_ok(fc_proof_check(fc_buf_span(&scene->confirmed), &scene->fed.id, fc_verifier_plain(),
                             &scene->proof));
}

static void prove_with_witness(struct scene *scene)
{
    forget_receipts(scene);
    assert_ok(sign(scene, request_of(scene, &scene->witness)));
    prove(scene);
}

static const struct fc_ledger *ledger_of(const struct scene *scene)
{
    return fc_replica_ledger(scene->node.replica);
}

static enum fc_proof_validity validity(const struct scene *scene)
{
    return fc_proof_validity(ledger_of(scene), &scene->proof);
}

static enum fc_receipt_validity receipt_validity(const struct scene *scene)
{
    return fc_receipt_validity(ledger_of(scene), &scene->proof.receipts[0]);
}

static void add_certificate(struct scene *scene, const struct fc_test_party *party)
{
    assert_ok(fc_test_add(&scene->node, &party->certificate_record));
}

static void add_revocation(struct scene *scene, const struct fc_test_party *party,
                           fc_version last_valid, const struct fc_hash *last_head,
                           enum fc_revocation_mode mode)
{
    struct fc_buf record = {};
    fc_test_revocation_at(party, &scene->fed, last_valid, last_head, mode, &record);
    assert_ok(fc_test_add(&scene->node, &record));
    fc_buf_finish(&record);
}

static int setup(void **state)
{
    struct scene *scene = calloc(1, sizeof *scene);
    assert_non_null(scene);
    assert_ok(fc_crypto_init());
    fc_test_federation_init(&scene->fed, "receipts", 3);
    fc_test_party_init(&scene->acme, &scene->fed, "acme");
    fc_test_party_init(&scene->witness, &scene->fed, "witness");
    fc_test_party_init(&scene->second, &scene->fed, "second");
    fc_test_node_init(&scene->node, FC_TEST_MEMORY, &scene->fed, "node");
    fc_test_admit(&scene->node, &scene->fed, &scene->acme);
    add_certificate(scene, &scene->witness);
    add_certificate(scene, &scene->second);
    fc_test_publish_one(&scene->node, &scene->acme, key, "{}");
    prove_with_witness(scene);
    *state = scene;
    return 0;
}

static int teardown(void **state)
{
    struct scene *scene = *state;
    for (size_t i = 0; i < FC_RECEIPTS_MAX; i++)
        fc_buf_finish(&scene->receipts[i]);
    fc_buf_finish(&scene->plain);
    fc_buf_finish(&scene->confirmed);
    fc_test_node_finish(&scene->node);
    fc_test_party_finish(&scene->acme);
    fc_test_party_finish(&scene->witness);
    fc_test_party_finish(&scene->second);
    fc_test_federation_finish(&scene->fed);
    free(scene);
    return 0;
}

/* -- the witness ------------------------------------------------------------------------------- */

static void test_a_receipt_is_the_digest_of_one_feed(void **state)
{
    struct scene *scene = *state;
    struct fc_digest digest;
    const struct fc_checkpoint receipt =
        fc_receipt_for(&scene->proof.head, &scene->proof.head_hash);
    assert_ok(fc_replica_digest(scene->node.replica, &digest));
    assert_true(fc_hash_eq(&receipt.digest, &digest.hash));
    assert_int_equal(scene->proof.receipt_count, 1);
    assert_true(fc_hash_eq(&scene->proof.receipts[0].witness, &scene->witness.id));
}

static void test_one_receipt_a_minute_and_none_before_the_head(void **state)
{
    struct scene *scene = *state;
    struct fc_witness_request request = request_of(scene, &scene->witness);
    request.now_ms = scene->proof.receipts[0].time_ms + 59999;
    assert_ok(sign(scene, request));
    assert_true(fc_span_eq(fc_buf_span(&scene->receipts[0]), fc_buf_span(&scene->receipts[1])));
    forget_receipts(scene);
    const uint64_t accepted_ms = fc_test_feed(&scene->node, &scene->acme.id).accepted_ms;
    assert_int_not_equal(accepted_ms % 60000, 0);
    request.now_ms = accepted_ms + 1;
    assert_ok(sign(scene, request));
    prove(scene);
    assert_int_equal(scene->proof.receipts[0].time_ms, accepted_ms);
}

static void test_what_a_witness_refuses(void **state)
{
    struct scene *scene = *state;
    const struct fc_witness_request old = request_of(scene, &scene->witness);
    assert_int_equal(sign(scene, request_of(scene, &scene->acme)), FC_E_ARG);
    fc_test_publish_one(&scene->node, &scene->acme, key, "[]");
    assert_int_equal(sign(scene, old), FC_E_STALE);
    add_revocation(scene, &scene->witness, 0, &(struct fc_hash){{0}}, FC_REVOKE_FREEZE);
    assert_int_equal(sign(scene, request_of(scene, &scene->witness)), FC_E_NO_KEY);
    const struct fc_witness_request current = request_of(scene, &scene->second);
    add_revocation(scene, &scene->acme, fc_version_make(1, 2), &current.head, FC_REVOKE_FREEZE);
    assert_int_equal(sign(scene, current), FC_E_REVOKED);
}

static void test_no_ledger_holds_a_receipt(void **state)
{
    struct scene *scene = *state;
    struct fc_unpack in;
    struct fc_buf record = {};
    fc_unpack_init(&in, fc_buf_span(&scene->receipts[0]));
    fc_unpack_array(&in, 3, 3);
    fc_buf_put(&record, fc_unpack_bin(&in, FC_RECORD_BYTES_MAX));
    assert_int_equal(fc_test_add(&scene->node, &record), FC_E_UNKNOWN);
    fc_buf_finish(&record);
}

/* -- against a ledger -------------------------------------------------------------------------- */

static void test_a_replaced_key_is_valid_only_below_the_floor(void **state)
{
    struct scene *scene = *state;
    fc_test_publish_one(&scene->node, &scene->acme, key, "[]");
    const struct fc_proof first = scene->proof;
    prove_with_witness(scene);
    fc_test_recover(&scene->acme, 1, 1);
    add_certificate(scene, &scene->acme);
    assert_int_equal(fc_proof_validity(ledger_of(scene), &first), FC_PROOF_VALID);
    assert_int_equal(validity(scene), FC_PROOF_KEY_REPLACED);
}

static void test_a_frozen_feed_vouches_only_for_the_named_head(void **state)
{
    struct scene *scene = *state;
    const struct fc_proof first = scene->proof;
    fc_test_publish_one(&scene->node, &scene->acme, key, "[]");
    prove_with_witness(scene);
    const struct fc_proof named = scene->proof;
    fc_test_publish_one(&scene->node, &scene->acme, key, "1");
    prove_with_witness(scene);
    add_revocation(scene, &scene->acme, named.version, &named.head_hash, FC_REVOKE_FREEZE);
    assert_int_equal(fc_proof_validity(ledger_of(scene), &first), FC_PROOF_FROZEN_LATER);
    assert_int_equal(fc_proof_validity(ledger_of(scene), &named), FC_PROOF_VALID);
    assert_int_equal(validity(scene), FC_PROOF_FROZEN);
}

static void test_a_second_head_contests_the_proof(void **state)
{
    struct scene *scene = *state;
    struct fc_buf one = {}, other = {}, evidence = {};
    struct fc_head head = scene->proof.head;
    fc_test_head(&scene->acme, &head, &one);
    head.time_ms++;
    fc_test_head(&scene->acme, &head, &other);
    fc_test_evidence(&scene->fed, &one, &other, &evidence);
    const struct fc_witness_request request = request_of(scene, &scene->second);
    assert_ok(fc_test_add(&scene->node, &evidence));
    assert_int_equal(validity(scene), FC_PROOF_CONTESTED);
    assert_int_equal(sign(scene, request), FC_E_CONTESTED);
    fc_buf_finish(&one);
    fc_buf_finish(&other);
    fc_buf_finish(&evidence);
}

static void test_a_dispute_matters_until_a_pin(void **state)
{
    struct scene *scene = *state;
    struct fc_test_federation keeps =
        fc_test_successor(&scene->fed, "keeps", &scene->acme.certificate_hash);
    struct fc_test_federation drops =
        fc_test_successor(&scene->fed, "drops", &scene->witness.certificate_hash);
    fc_test_add_charter(&scene->node, &keeps);
    assert_int_equal(validity(scene), FC_PROOF_VALID);
    assert_int_equal(receipt_validity(scene), FC_RECEIPT_NO_MEMBER);
    fc_test_add_charter(&scene->node, &drops);
    assert_int_equal(validity(scene), FC_PROOF_DISPUTED);
    assert_int_equal(receipt_validity(scene), FC_RECEIPT_DISPUTED);
    fc_test_pin(&scene->node, &drops.charter_hash);
    assert_int_equal(validity(scene), FC_PROOF_RETIRED_CHARTER);
    assert_int_equal(receipt_validity(scene), FC_RECEIPT_VALID);
    fc_test_federation_finish(&keeps);
    fc_test_federation_finish(&drops);
}

static void test_a_witness_must_sign_with_its_own_current_key(void **state)
{
    struct scene *scene = *state;
    const struct fc_receipt *receipt = &scene->proof.receipts[0];
    fc_test_recover(&scene->witness, 1, 0);
    add_certificate(scene, &scene->witness);
    assert_int_equal(receipt_validity(scene), FC_RECEIPT_KEY_REPLACED);
    prove_with_witness(scene);
    assert_int_equal(fc_receipt_validity(nullptr, receipt), FC_RECEIPT_VALID);

    fc_test_renew(&scene->witness, &scene->fed, nullptr);
    add_certificate(scene, &scene->witness);
    prove_with_witness(scene);
    assert_int_equal(fc_receipt_validity(nullptr, receipt), FC_RECEIPT_NEEDS_RECORDS);
    assert_int_equal(receipt_validity(scene), FC_RECEIPT_VALID);

    const struct fc_test_key imposed = fc_test_key("imposed", 0);
    fc_test_renew(&scene->witness, &scene->fed, &imposed);
    add_certificate(scene, &scene->witness);
    prove_with_witness(scene);
    assert_int_equal(fc_receipt_validity(nullptr, receipt), FC_RECEIPT_NEEDS_RECORDS);
    assert_int_equal(receipt_validity(scene), FC_RECEIPT_KEY_IMPOSED);
}

static void test_a_certificate_that_the_records_lack_is_refused(void **state)
{
    struct scene *scene = *state;
    struct fc_test_node partial;
    fc_test_node_init(&partial, FC_TEST_MEMORY, &scene->fed, "partial");
    fc_test_admit(&partial, &scene->fed, &scene->second);
    const struct fc_ledger *ledger = fc_replica_ledger(partial.replica);
    assert_int_equal(fc_proof_validity(ledger, &scene->proof), FC_PROOF_UNKNOWN_CERTIFICATE);
    assert_int_equal(fc_receipt_validity(ledger, &scene->proof.receipts[0]), FC_RECEIPT_NO_MEMBER);
    fc_test_node_finish(&partial);
}

/* -- vectors, which the page's checker reads too ----------------------------------------------- */

static json_t *witnesses_json(const struct fc_proof *proof)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < proof->receipt_count; i++) {
        const struct fc_receipt *receipt = &proof->receipts[i];
        json_array_append_new(list, json_pack("{s:o, s:I, s:b}", "witness",
                                              hex(fc_span(receipt->witness.b, 32)), "time_ms",
                                              (json_int_t)receipt->time_ms, "owners_key",
                                              receipt->is_owners_key));
    }
    return list;
}

static void add_vector(struct scene *scene, json_t *list, const char *name, uint32_t confirming)
{
    prove(scene);
    assert_int_equal(scene->proof.receipt_count, confirming);
    assert_int_equal(scene->proof.ignored_receipts, scene->receipt_count - confirming);
    json_array_append_new(list, json_pack("{s:s, s:o, s:o, s:o}", "name", name, "receipts",
                                          witnesses_json(&scene->proof), "federation",
                                          hex(fc_span(scene->fed.id.b, 32)), "proof",
                                          hex(fc_buf_span(&scene->confirmed))));
}

/* As a participant could make by hand. */
static void add_own_receipt(struct scene *scene)
{
    struct fc_checkpoint receipt = fc_receipt_for(&scene->proof.head, &scene->proof.head_hash);
    struct fc_buf body = {}, bytes = {};
    receipt.participant = scene->acme.id;
    receipt.charter = scene->fed.charter_hash;
    receipt.time_ms = later_ms;
    assert_ok(fc_checkpoint_body(&receipt, &body));
    fc_test_sign(FC_RECORD_CHECKPOINT, &body, &scene->acme.feed, 1, &bytes);
    const struct fc_record record = fc_test_parse(&bytes);
    assert_ok(fc_proof_write_checkpoint(
        ledger_of(scene), &record, fc_ledger_find(ledger_of(scene), &scene->acme.certificate_hash),
        &scene->receipts[scene->receipt_count++]));
    fc_buf_finish(&body);
    fc_buf_finish(&bytes);
}

static json_t *make_vectors(struct scene *scene)
{
    json_t *list = json_array();
    add_vector(scene, list, "one witness", 1);
    assert_ok(sign(scene, request_of(scene, &scene->second)));
    assert_ok(sign(scene, request_of(scene, &scene->witness)));
    add_own_receipt(scene);
    add_vector(scene, list, "two witnesses, one repeated, and the participant itself", 2);
    fc_test_publish_one(&scene->node, &scene->acme, key, "[]");
    add_vector(scene, list, "receipts for an earlier head", 0);
    forget_receipts(scene);
    fc_test_recover(&scene->witness, 1, 0);
    add_certificate(scene, &scene->witness);
    assert_ok(sign(scene, request_of(scene, &scene->witness)));
    const struct fc_test_key imposed = fc_test_key("imposed", 0);
    fc_test_renew(&scene->second, &scene->fed, &imposed);
    add_certificate(scene, &scene->second);
    assert_ok(sign(scene, request_of(scene, &scene->second)));
    add_vector(scene, list, "a recovered key, and one that the governors set", 2);
    return json_pack("{s:s, s:o}", "about",
                     "Proofs with receipts, and those that confirm the head.", "proofs", list);
}

/* FEDCAT_VECTORS_WRITE=1 writes them anew. */
static void test_vectors(void **state)
{
    json_t *made = make_vectors(*state);
    if (getenv("FEDCAT_VECTORS_WRITE"))
        assert_int_equal(json_dump_file(made, vectors_path, JSON_INDENT(1)), 0);
    json_t *frozen = json_load_file(vectors_path, JSON_REJECT_DUPLICATES, nullptr);
    assert_true(json_equal(made, frozen));
    json_decref(made);
    json_decref(frozen);
}

#define WITH_SCENE(test) cmocka_unit_test_setup_teardown(test, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_SCENE(test_a_receipt_is_the_digest_of_one_feed),
        WITH_SCENE(test_one_receipt_a_minute_and_none_before_the_head),
        WITH_SCENE(test_what_a_witness_refuses),
        WITH_SCENE(test_no_ledger_holds_a_receipt),
        WITH_SCENE(test_a_replaced_key_is_valid_only_below_the_floor),
        WITH_SCENE(test_a_frozen_feed_vouches_only_for_the_named_head),
        WITH_SCENE(test_a_second_head_contests_the_proof),
        WITH_SCENE(test_a_dispute_matters_until_a_pin),
        WITH_SCENE(test_a_witness_must_sign_with_its_own_current_key),
        WITH_SCENE(test_a_certificate_that_the_records_lack_is_refused),
        WITH_SCENE(test_vectors),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
