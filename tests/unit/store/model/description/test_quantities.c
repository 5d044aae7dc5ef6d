/* Billing periods, file sizes and language tags, as the description reads them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "store/model/description/document.h"

/* `members` is JSON that is written with apostrophes for quotation marks. */
static void describe(const char *members, struct fc_document *document)
{
    char json[512];
    struct fc_error fault;
    (void)snprintf(json, sizeof json, "{'@id':'urn:x',%s}", members);
    for (char *at = json; *at; at++)
        if (*at == '\'')
            *at = '"';
    assert_int_equal(fc_document_describe(fc_span_str(json), document, &fault), FC_OK);
}

static void fractional_periods_are_kept_as_written(void **state)
{
    (void)state;
    struct fc_document document;
    describe("'@type':'ServiceOffering','price':'3','currency':'EUR','unitText':'1.5 months'",
             &document);
    assert_int_equal(document.about.plans.count, 1);
    const struct fc_charge *charge = document.about.plans.items[0].charges[0];
    assert_int_equal(charge->per, FC_PER_OTHER);
    assert_int_equal(charge->type, FC_CHARGE_RECURRING);
    assert_null(charge->period);
    assert_string_equal(charge->unit, "1.5 months");
    fc_document_finish(&document);
    assert_int_equal(fc_price_unit_find(fc_span_str("P1.5M")), FC_PER_OTHER);
    assert_int_equal(fc_price_unit_find(fc_span_str("1.0 months")), FC_PER_MONTH);
}

static void a_bare_duration_is_not_a_period(void **state)
{
    (void)state;
    static const struct {
        const char *members;
        enum fc_price_unit per;
    } rows[] = {
        {"'unitText':'user','schema:billingDuration':'0.5'", FC_PER_NOTHING},
        {"'unitText':'user','schema:billingDuration':'0'", FC_PER_NOTHING},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char members[256];
        struct fc_document document;
        (void)snprintf(members, sizeof members,
                       "'@type':'ServiceOffering','price':'3','currency':'EUR',%s",
                       rows[i].members);
        describe(members, &document);
        assert_int_equal(document.about.plans.count, 1);
        assert_int_equal(document.about.plans.items[0].charges[0]->per, rows[i].per);
        fc_document_finish(&document);
    }
}

static void sizes_need_a_unit_of_bytes(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        uint64_t bytes;
    } rows[] = {
        {"12 pages", 0}, {"3 tables", 0},       {"2 books", 0},       {"5 min", 0},
        {"7", 7},        {"7 Bytes", 7},        {"2k", 2000},         {"2 Ko", 2000},
        {"2 KiB", 2048}, {"2 kilobytes", 2000}, {"2 kB (zip)", 2000}, {"1 mebibyte", 1048576},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char members[256];
        struct fc_document document;
        (void)snprintf(members, sizeof members,
                       "'@type':'dcat:Dataset','dcat:distribution':"
                       "{'dcat:downloadURL':'https://a.example/s','dcat:byteSize':'%s'}",
                       rows[i].text);
        describe(members, &document);
        assert_int_equal(document.about.distribution_count, 1);
        assert_int_equal(document.about.distributions[0].bytes, rows[i].bytes);
        fc_document_finish(&document);
    }
}

static void malformed_language_subtags_are_dropped(void **state)
{
    (void)state;
    struct fc_document document;
    describe("'@type':'dcat:Dataset','dct:title':{'value':'Flüsse','language':'de-ä'}", &document);
    assert_int_equal(document.about.titles.count, 1);
    assert_string_equal(document.about.titles.items[0].language, "de");
    fc_document_finish(&document);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fractional_periods_are_kept_as_written),
        cmocka_unit_test(a_bare_duration_is_not_a_period),
        cmocka_unit_test(sizes_need_a_unit_of_bytes),
        cmocka_unit_test(malformed_language_subtags_are_dropped),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
