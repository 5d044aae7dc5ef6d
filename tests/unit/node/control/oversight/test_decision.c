/* Each governance record is called what it is, says whether it counts, and names only real signers.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/control/oversight/decision_text.h"
#include "node/control/render/record_text.h"
#include "store/core/rules/privacy.h"
#include "store/core/rules/section.h"
#include "tests/support/ledger.h"

struct world {
    struct fc_test_federation fed;
    struct fc_test_party party;
    struct fc_ledger *ledger;
    struct fc_buf record; /* the last one made */
};

static struct fc_hash add(struct world *world, const struct fc_buf *record)
{
    assert_int_equal(fc_test_ledger_add(world->ledger, record), FC_OK);
    return fc_test_parse(record).hash;
}

static int set_up(void **state)
{
    struct world *world = *state = calloc(1, sizeof *world);
    assert_non_null(world);
    fc_test_federation_init(&world->fed, "decisions", 3);
    fc_test_party_init(&world->party, &world->fed, "acme");
    world->ledger = fc_test_ledger(&world->fed);
    (void)fc_test_ledger_add(world->ledger, &world->fed.charter_record);
    add(world, &world->party.certificate_record);
    return 0;
}

static int tear_down(void **state)
{
    struct world *world = *state;
    fc_ledger_destroy(world->ledger);
    fc_buf_finish(&world->record);
    fc_test_party_finish(&world->party);
    fc_test_federation_finish(&world->fed);
    free(world);
    return 0;
}

static struct fc_decision classify(const struct world *world, struct fc_hash hash)
{
    struct fc_classifier classifier = {.ledger = world->ledger};
    struct fc_decision decision;
    assert_int_equal(
        fc_decision_classify(&classifier, fc_ledger_find(world->ledger, &hash), &decision), FC_OK);
    fc_classifier_finish(&classifier);
    return decision;
}

#define EXPECT(hash, KIND, STATUS)                                                                 \
    do {                                                                                           \
        const struct fc_decision found = classify(world, hash);                                    \
        assert_int_equal(found.kind, FC_DECISION_KIND_##KIND);                                     \
        assert_int_equal(found.status, FC_DECISION_STATUS_##STATUS);                               \
    } while (0)

static struct fc_hash certify(struct world *world)
{
    world->party.certificate.g++;
    world->party.certificate.r = 0;
    fc_test_certify(&world->party, &world->fed);
    return add(world, &world->party.certificate_record);
}

static struct fc_hash revoke_party(struct world *world, enum fc_revocation_mode mode)
{
    fc_buf_clear(&world->record);
    fc_test_revocation(&world->party, &world->fed, 0, mode, &world->record);
    return add(world, &world->record);
}

static struct fc_hash take_down(struct world *world, struct fc_hash participant, const char *key,
                                struct fc_hash commitment, const char *reason)
{
    const struct fc_takedown takedown = {world->fed.id, world->fed.charter_hash,
                                         participant,   fc_key_hash(fc_span_str(key)),
                                         commitment,    fc_span_str(reason)};
    struct fc_buf body = {};
    assert_int_equal(fc_takedown_body(&takedown, &body), FC_OK);
    fc_buf_clear(&world->record);
    fc_test_sign(FC_RECORD_TAKEDOWN, &body, world->fed.governors, 2, &world->record);
    fc_buf_finish(&body);
    return add(world, &world->record);
}

static struct fc_hash on_entry(struct world *world, const char *reason)
{
    return take_down(world, world->party.id, "urn:one", (struct fc_hash){{1}}, reason);
}

static struct fc_hash on_section(struct world *world, const char *name, struct fc_span data,
                                 const char *reason)
{
    struct fc_buf manifest = {};
    assert_int_equal(fc_manifest_write(data, &manifest), FC_OK);
    const struct fc_hash commitment = fc_piece_hash(fc_buf_span(&manifest));
    fc_buf_finish(&manifest);
    return take_down(world, world->fed.id, name, commitment, reason);
}

static void test_life_of_a_member(void **state)
{
    struct world *world = *state;
    const struct fc_hash admission = world->party.certificate_hash;
    fc_test_recover(&world->party, 1, 0);
    const struct fc_hash recovery = add(world, &world->party.certificate_record);
    EXPECT(admission, ADMISSION, IN_FORCE);
    EXPECT(recovery, RECOVERY, IN_FORCE);
    const struct fc_hash renewal = certify(world), freeze = revoke_party(world, FC_REVOKE_FREEZE);
    EXPECT(admission, ADMISSION, SUPERSEDED);
    EXPECT(freeze, FREEZE, IN_FORCE);
    const struct fc_hash unfreeze = certify(world);
    EXPECT(freeze, FREEZE, SUPERSEDED);
    EXPECT(unfreeze, UNFREEZE, IN_FORCE);
    const struct fc_hash second_renewal = certify(world);
    revoke_party(world, FC_REVOKE_FREEZE);
    EXPECT(revoke_party(world, FC_REVOKE_REMOVE), REMOVAL, IN_FORCE);
    EXPECT(second_renewal, RENEWAL, SUPERSEDED);
    EXPECT(certify(world), READMISSION, IN_FORCE);
    EXPECT(renewal, RENEWAL, SUPERSEDED);
    EXPECT(unfreeze, UNFREEZE, SUPERSEDED);
}

static void test_a_rule_that_erases_a_document_is_a_takedown(void **state)
{
    struct world *world = *state;
    EXPECT(on_entry(world, "[rule 1: lift the block]"), TAKEDOWN, IN_FORCE);
    EXPECT(on_entry(world, "[rule 2: section terms]"), TAKEDOWN, IN_FORCE);
    EXPECT(on_entry(world, "[rule 3: nothing at all]"), TAKEDOWN, IN_FORCE);
}

static void test_a_renewal_shows_what_it_changes(void **state)
{
    struct world *world = *state;
    struct fc_certificate *certificate = &world->party.certificate;
    const struct fc_span name = certificate->name;
    fc_test_recover(&world->party, 1, 0);
    add(world, &world->party.certificate_record);
    struct fc_decision decision = classify(world, certify(world));
    for (int i = 0; i < FC_DECISION_CHANGES; i++)
        assert_false(decision.changes[i]);
    certificate->name = fc_span_str("Another");
    certificate->url = fc_span_str("https://another.example");
    certificate->node_key = fc_test_box("another", 0).pub;
    certificate->incarnation++;
    decision = classify(world, certify(world));
    for (int i = 0; i < FC_DECISION_CHANGES; i++)
        assert_true(decision.changes[i]);
    assert_true(fc_span_eq(decision.previous_name, name));
}

static void test_takedowns_and_rules(void **state)
{
    struct world *world = *state;
    const struct fc_span data = fc_span_str("data");
    const struct fc_hash block = on_entry(world, "court [rule 1: block this key]");
    const struct fc_hash version = on_entry(world, "court [under block 1]");
    EXPECT(block, BLOCK, IN_FORCE);
    EXPECT(version, TAKEDOWN, IN_FORCE);
    assert_true(fc_span_eq(classify(world, block).reason, fc_span_str("court")));
    assert_true(fc_span_eq(classify(world, version).reason, fc_span_str("court")));
    assert_true(
        fc_span_eq(classify(world, on_entry(world, "see [1]")).reason, fc_span_str("see [1]")));
    EXPECT(take_down(world, world->party.id, "urn:one", fc_rule_no_content(),
                     "[rule 2: lift the block]"),
           LIFT, IN_FORCE);
    EXPECT(block, BLOCK, SUPERSEDED);
    EXPECT(take_down(world, world->party.id, "urn:one", fc_rule_no_content(),
                     "[rule 3: something new]"),
           UNKNOWN_RULE, NO_EFFECT);
    EXPECT(on_section(world, "validation", data, "[rule 1: section validation]"), RULE_SET,
           IN_FORCE);
    EXPECT(on_section(world, "terms", data, "[rule 1: section terms]"), SECTION, IN_FORCE);
    /* The tag cannot disguise which section changes. */
    EXPECT(on_section(world, "issuers", data, "[rule 1: section terms]"), ISSUERS, IN_FORCE);
    const struct fc_hash on =
        on_section(world, "private", fc_privacy_data(true), "[rule 1: section private]");
    EXPECT(on, PRIVATE, IN_FORCE);
    EXPECT(on_section(world, "private", fc_privacy_data(false), "[rule 2: section private]"),
           PUBLIC, IN_FORCE);
    EXPECT(on, PRIVATE, SUPERSEDED);
}

static struct fc_hash rotate(struct world *world, struct fc_test_federation *fed, const char *label)
{
    fc_test_rotate(fed, label, 3, &world->party.certificate_hash, 1);
    const struct fc_hash hash = add(world, &fed->charter_record);
    (void)fc_test_ledger_add(world->ledger, &fed->carry_record); /* rivals share theirs */
    return hash;
}

static void test_lapsed(void **state)
{
    struct world *world = *state;
    const struct fc_hash freeze = revoke_party(world, FC_REVOKE_FREEZE);
    const struct fc_hash on =
        on_section(world, "private", fc_privacy_data(true), "[rule 1: section private]");
    const struct fc_hash charter = rotate(world, &world->fed, "next");
    EXPECT(world->fed.id, FOUNDING, SUPERSEDED);
    EXPECT(charter, CHARTER, IN_FORCE);
    assert_int_equal(classify(world, charter).signer_count, 6);
    EXPECT(freeze, FREEZE, LAPSED);
    assert_int_equal(classify(world, freeze).signer_count, 2); /* of the earlier charter */
    EXPECT(on, PRIVATE, IN_FORCE);
    EXPECT(certify(world), RENEWAL, IN_FORCE); /* there was no freeze to end */
}

static void test_rival_charters(void **state)
{
    struct world *world = *state;
    struct fc_test_federation *other = calloc(1, sizeof *other);
    assert_non_null(other);
    fc_test_federation_init(other, "decisions", 3);
    const struct fc_hash left = rotate(world, &world->fed, "left");
    const struct fc_hash freeze = revoke_party(world, FC_REVOKE_FREEZE);
    const struct fc_hash right = rotate(world, other, "right");
    EXPECT(left, RIVAL_CHARTER, DISPUTED);
    EXPECT(right, RIVAL_CHARTER, DISPUTED);
    EXPECT(freeze, FREEZE, DISPUTED);
    fc_buf_clear(&world->record);
    fc_test_evidence(other, &world->fed.charter_record, &other->charter_record, &world->record);
    EXPECT(fc_test_parse(&world->record).hash, CONFLICTING_CHARTERS, NONE);
    assert_int_equal(fc_ledger_pin(world->ledger, &right), FC_OK);
    EXPECT(right, CHARTER, IN_FORCE);
    EXPECT(left, RIVAL_CHARTER, LAPSED);
    EXPECT(freeze, FREEZE, LAPSED);
    fc_test_federation_finish(other);
    free(other);
}

static void test_conflicting_recoveries(void **state)
{
    struct world *world = *state;
    struct fc_test_party thief;
    fc_test_party_init(&thief, &world->fed, "acme");
    fc_test_recover(&world->party, 1, 0);
    fc_test_recover(&thief, 2, 0);
    add(world, &world->party.certificate_record);
    EXPECT(add(world, &thief.certificate_record), RECOVERY, NO_EFFECT);
    fc_test_evidence(&world->fed, &world->party.certificate_record, &thief.certificate_record,
                     &world->record);
    const struct fc_hash evidence = fc_test_parse(&world->record).hash;
    EXPECT(evidence, CONFLICTING_RECOVERIES, NONE);
    assert_true(fc_span_eq(classify(world, evidence).name, thief.certificate.name));
    fc_test_party_finish(&thief);
}

static void test_forged_signature_gets_no_name(void **state)
{
    struct world *world = *state;
    struct fc_signature signatures[3];
    struct fc_buf forged = {};
    char *text = nullptr;
    size_t len = 0;
    world->fed.charter.admit = 3;
    fc_test_revocation(&world->party, &world->fed, 0, FC_REVOKE_FREEZE, &world->record);
    const struct fc_record record = fc_test_parse(&world->record);
    for (uint32_t i = 0; i < 3; i++)
        fc_record_signature(&record, i, &signatures[i]);
    signatures[1].sig.b[0] ^= 1;
    assert_int_equal(fc_record_write(record.type, record.body, signatures, 3, &forged), FC_OK);
    const struct fc_decision decision = classify(world, add(world, &forged));
    assert_int_equal(decision.signer_count, 2);

    FILE *out = open_memstream(&text, &len);
    assert_non_null(out);
    fc_decision_print(&decision, &(struct fc_decision_details){}, out);
    fc_record_print(&fc_ledger_find(world->ledger, &record.hash)->record, world->ledger, out);
    assert_int_equal(fclose(out), 0);
    for (uint32_t i = 0; i < 3; i++) {
        const struct fc_span name = world->fed.charter.governors[i].name;
        assert_int_equal(memmem(text, len, name.data, name.len) != nullptr, i != 1);
    }
    free(text);
    fc_buf_finish(&forged);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
    const struct CMUnitTest tests[] = {TEST(test_life_of_a_member),
                                       TEST(test_takedowns_and_rules),
                                       TEST(test_a_rule_that_erases_a_document_is_a_takedown),
                                       TEST(test_a_renewal_shows_what_it_changes),
                                       TEST(test_lapsed),
                                       TEST(test_rival_charters),
                                       TEST(test_conflicting_recoveries),
                                       TEST(test_forged_signature_gets_no_name)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
