/* The form of a register's rows. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/derived/offers/issuers/register_row.h"
#include "store/model/description/document.h"

#define KEY    "urn:fedcat:register:1"
#define HOLDER "0700000000000000000000000000000000000000000000000000000000000000"
#define START  "{\"@type\":\"Certification\",\"@id\":\"" KEY "\",\"category\":\"c5\""
#define ABOUT  ",\"about\":{\"identifier\":\"" HOLDER "\""

static struct fc_arena arena;
static struct fc_buf document;

static int clear(void **state)
{
    (void)state;
    fc_arena_finish(&arena);
    fc_buf_finish(&document);
    return 0;
}

static struct fc_register_row bare_row(void)
{
    return (struct fc_register_row){
        .key = KEY, .scheme = fc_code_find(FC_CODES_SCHEME, fc_span_str("c5")), .holder = {{7}}};
}

static enum fc_err write_and_read(const struct fc_register_row *row, struct fc_register_row *out)
{
    fc_buf_clear(&document);
    fc_register_row_write(row, &document);
    return fc_register_row_read(&(struct fc_entry){.key = fc_span_str(KEY)}, fc_buf_span(&document),
                                &arena, out);
}

static enum fc_err read_text(const char *text, struct fc_register_row *out)
{
    return fc_register_row_read(&(struct fc_entry){.key = fc_span_str(KEY)}, fc_span_str(text),
                                &arena, out);
}

static void a_bare_row_has_a_fixed_form(void **state)
{
    (void)state;
    const struct fc_register_row row = bare_row();
    struct fc_register_row read;
    assert_int_equal(write_and_read(&row, &read), FC_OK);
    assert_false(read.withdrawn);
    assert_null(read.service);
    assert_int_equal(read.offer_count, 0);
    fc_buf_append(&document, "", 1);
    assert_string_equal(document.data,
                        "{\"@context\":\"https://schema.org/\",\"@type\":\"Certification\","
                        "\"@id\":\"" KEY "\",\"name\":\"BSI C5\",\"category\":\"c5\","
                        "\"certificationStatus\":\"CertificationActive\",\"about\":{\"@type\":"
                        "\"Organization\",\"identifier\":\"" HOLDER "\"}}\n");
}

static void every_field_is_read_back(void **state)
{
    (void)state;
    const struct fc_register_offer offers[] = {{"urn:a", {{1}}}, {"urn:\"b\"", {{0}}}};
    struct fc_register_row row = bare_row(), read;
    row.holder_name = "Société";
    row.service = "Store \\ \"S3\"";
    row.scope = "one\ntwo";
    row.number = "007";
    row.url = "https://authority.example/7";
    row.valid_from = "2026-01-31";
    row.valid_until = "2029-01-30";
    row.withdrawn = true;
    row.offers = offers;
    row.offer_count = 2;
    assert_int_equal(write_and_read(&row, &read), FC_OK);
    assert_ptr_equal(read.scheme, row.scheme);
    assert_true(fc_hash_eq(&read.holder, &row.holder));
    assert_string_equal(read.holder_name, row.holder_name);
    assert_string_equal(read.service, row.service);
    assert_string_equal(read.scope, row.scope);
    assert_string_equal(read.number, row.number);
    assert_string_equal(read.url, row.url);
    assert_string_equal(read.valid_from, row.valid_from);
    assert_string_equal(read.valid_until, row.valid_until);
    assert_true(read.withdrawn);
    assert_int_equal(read.offer_count, 2);
    for (size_t i = 0; i < 2; i++) {
        assert_string_equal(read.offers[i].key, offers[i].key);
        assert_true(fc_hash_eq(&read.offers[i].sha256, &offers[i].sha256));
    }
}

static void every_scheme_is_read_back(void **state)
{
    (void)state;
    struct fc_register_row row = bare_row(), read;
    for (size_t position = 0; (row.scheme = fc_code_each(FC_CODES_SCHEME, &position));) {
        assert_int_equal(write_and_read(&row, &read), FC_OK);
        assert_ptr_equal(read.scheme, row.scheme);
    }
}

static void a_row_without_a_status_is_withdrawn(void **state)
{
    (void)state;
    struct fc_register_row read;
    assert_int_equal(read_text(START ABOUT "}}", &read), FC_OK);
    assert_true(read.withdrawn);
}

static void malformed_rows_are_refused(void **state)
{
    (void)state;
    static const char *const texts[] = {
        "",
        "[]",
        START "}",
        START ",\"about\":{\"identifier\":\"07\"}}",
        START ",\"expires\":\"2027-03\"" ABOUT "}}",
        START ",\"expires\":\"2027-02-30\"" ABOUT "}}",
        START ",\"expires\":2027" ABOUT "}}",
        START ",\"validFrom\":\"1969-12-31\"" ABOUT "}}",
        START ",\"category\":\"hds\"" ABOUT "}}",
        START ABOUT ",\"makesOffer\":[]}}",
        START ABOUT ",\"makesOffer\":[\"urn:a\"]}}",
        START ABOUT ",\"makesOffer\":{\"@id\":\"urn:a\"}}}",
        "{\"@type\":\"Certification\",\"@id\":\"urn:other\",\"category\":\"c5\"" ABOUT "}}",
        "{\"@type\":\"Certification\",\"@id\":\"" KEY "\",\"category\":\"new\"" ABOUT "}}",
        "{\"@type\":\"Offer\",\"@id\":\"" KEY "\",\"category\":\"c5\"" ABOUT "}}",
    };
    struct fc_register_row read;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        if (read_text(texts[i], &read) != FC_E_FORMAT)
            fail_msg("accepted: %s", texts[i]);
}

static void limits_hold(void **state)
{
    (void)state;
    static char text[FC_REGISTER_TEXT_BYTES_MAX + 2];
    static struct fc_register_offer offers[FC_REGISTER_OFFERS_MAX + 1];
    struct fc_register_row row = bare_row(), read;
    memset(text, 'x', FC_REGISTER_TEXT_BYTES_MAX);
    for (size_t i = 0; i <= FC_REGISTER_OFFERS_MAX; i++)
        offers[i].key = "urn:a";
    row.service = text;
    row.offers = offers;
    row.offer_count = FC_REGISTER_OFFERS_MAX;
    assert_int_equal(write_and_read(&row, &read), FC_OK);
    row.offer_count++;
    assert_int_equal(write_and_read(&row, &read), FC_E_FORMAT);
    row.offer_count--;
    text[FC_REGISTER_TEXT_BYTES_MAX] = 'x';
    assert_int_equal(write_and_read(&row, &read), FC_E_FORMAT);
}

static void the_last_day_is_included(void **state)
{
    (void)state;
    struct fc_register_row row = bare_row();
    uint64_t from_ms = 1, until_ms = 1;
    fc_register_row_period(&row, &from_ms, &until_ms);
    assert_int_equal(from_ms + until_ms, 0);
    row.valid_from = row.valid_until = "1970-01-02";
    fc_register_row_period(&row, &from_ms, &until_ms);
    assert_int_equal(from_ms, 86400000);
    assert_int_equal(until_ms, 172800000);
}

/* Harvests, imports and `publish` give an entry the type that is detected. */
static void its_media_type_is_never_detected(void **state)
{
    (void)state;
    const struct fc_register_row row = bare_row();
    struct fc_document identified = {};
    fc_register_row_write(&row, &document);
    assert_int_equal(fc_document_identify(fc_buf_span(&document), &identified, nullptr), FC_OK);
    assert_string_equal(identified.key, KEY);
    assert_string_equal(identified.media_type, "application/ld+json");
    fc_document_finish(&identified);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_bare_row_has_a_fixed_form, clear),
        cmocka_unit_test_teardown(every_field_is_read_back, clear),
        cmocka_unit_test_teardown(every_scheme_is_read_back, clear),
        cmocka_unit_test_teardown(a_row_without_a_status_is_withdrawn, clear),
        cmocka_unit_test_teardown(malformed_rows_are_refused, clear),
        cmocka_unit_test_teardown(limits_hold, clear),
        cmocka_unit_test(the_last_day_is_included),
        cmocka_unit_test_teardown(its_media_type_is_never_detected, clear),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
