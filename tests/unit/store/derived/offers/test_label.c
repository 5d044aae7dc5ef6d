/* Reading labels, and the digests by which they list credentials. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/derived/offers/label.h"
#include "store/util/limits.h"
#include "store/util/os/file.h"
#include "tests/support/data.h"

#define OPEN "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\"],"
#define OFFER                                                                                      \
    "\"id\":\"urn:a\",\"type\":\"VerifiableCredential\",\"credentialSubject\":{\"id\":\"urn:b\""

static struct fc_arena arena;
static struct fc_buf file;

static int clear(void **state)
{
    (void)state;
    fc_arena_finish(&arena);
    fc_buf_finish(&file);
    return 0;
}

static struct fc_signed_credentials credentials_of(struct fc_span document)
{
    struct fc_signed_credentials all;
    assert_int_equal(fc_signed_credentials_read(document, &arena, &all), FC_OK);
    return all;
}

static struct fc_signed_credentials credentials_in(const char *path)
{
    assert_int_equal(fc_file_read(data_path("%s", path), FC_CONTENT_BYTES_MAX, &file), FC_OK);
    return credentials_of(fc_buf_span(&file));
}

static struct fc_label only_label(struct fc_signed_credentials all)
{
    struct fc_label label = {}, next;
    unsigned count = 0;
    for (uint32_t i = 0; i < all.count; i++) {
        if (fc_label_read(&all.items[i], &arena, &next) == FC_OK) {
            label = next;
            count++;
        }
    }
    assert_int_equal(count, 1);
    return label;
}

static void the_digests_of_a_real_loire_label_are_reproduced(void **state)
{
    (void)state;
    const struct fc_signed_credentials all =
        credentials_in("gaia-x/loire/company-with-label.vp.jwt");
    const struct fc_label label = only_label(all);
    assert_string_equal(label.scheme ? label.scheme->code : "", "gaia-x-sc");
    assert_int_equal(label.item_count, 4);
    for (uint32_t i = 0; i < label.item_count; i++) {
        const struct fc_signed_credential *listed =
            fc_signed_credentials_find(all, &label.items[i].digest);
        assert_string_equal(listed ? listed->id : "", label.items[i].id);
        assert_false(label.items[i].may_be_offer); /* it is a company's label */
    }
}

static void a_real_label_with_a_base64_digest_lists_its_offer(void **state)
{
    (void)state;
    const struct fc_label label =
        only_label(credentials_in("gaia-x/loire/service-offering-compliance-credential.json"));
    unsigned offers = 0;
    for (uint32_t i = 0; i < label.item_count; i++)
        offers += label.items[i].may_be_offer;
    assert_string_equal(label.scheme ? label.scheme->code : "", "gaia-x-sc");
    assert_int_equal(offers, 1);
}

static void a_document_with_a_member_twice_has_no_digest(void **state)
{
    (void)state;
    assert_int_equal(credentials_of(fc_span_str(OPEN OFFER ",\"name\":\"x\"}}")).count, 1);
    assert_int_equal(
        credentials_of(fc_span_str(OPEN OFFER ",\"name\":\"x\",\"name\":\"y\"}}")).count, 0);
}

static void no_digest_covers_what_a_presentation_adds(void **state)
{
    (void)state;
#define PRESENTATION                                                                               \
    OPEN "\"type\":\"VerifiablePresentation\",\"verifiableCredential\":[" OPEN OFFER "}}]"
    assert_true(credentials_of(fc_span_str(PRESENTATION ",\"holder\":\"urn:c\"}")).complete);
    assert_false(
        credentials_of(fc_span_str(PRESENTATION ",\"holder\":{\"id\":\"urn:b\",\"name\":\"x\"}}"))
            .complete);
}

/* The same RDF, and so the same proof, with an end date that a reader of JSON would miss. */
static void a_proof_does_not_vouch_for_rewritten_terms(void **state)
{
    (void)state;
    assert_true(fc_credential_is_plain(
        credentials_of(fc_span_str(OPEN OFFER "},\"validUntil\":\"2020\"}")).items));
    assert_false(fc_credential_is_plain(
        credentials_of(
            fc_span_str(OPEN OFFER
                        "},\"https://www.w3.org/2018/credentials#validUntil\":\"2020\"}"))
            .items));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(the_digests_of_a_real_loire_label_are_reproduced, clear),
        cmocka_unit_test_teardown(a_real_label_with_a_base64_digest_lists_its_offer, clear),
        cmocka_unit_test_teardown(a_document_with_a_member_twice_has_no_digest, clear),
        cmocka_unit_test_teardown(no_digest_covers_what_a_presentation_adds, clear),
        cmocka_unit_test_teardown(a_proof_does_not_vouch_for_rewritten_terms, clear),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
