/* The countries to which an offer says that it transfers personal data. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "store/model/description/document.h"

static void a_transfer_without_a_country_is_unknown(void **state)
{
    (void)state;
    static const struct {
        const char *transfer;
        bool is_denied, is_complete;
    } rows[] = {
        {"\"none\"", true, true},
        {"{\"subContractors\":{\"country\":\"FR\"}}", false, true},
        {"{\"name\":\"Support\"}", false, false},
        {"{\"name\":\"Support\",\"subContractors\":\"none\"}", false, false},
        {"{\"name\":\"Support\",\"subContractors\":[]}", false, false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char json[512];
        struct fc_document document;
        struct fc_error error;
        (void)snprintf(json, sizeof json,
                       "{\"@id\":\"urn:x\",\"@type\":\"ServiceOffering\",\"providedBy\":{"
                       "\"name\":\"A\",\"legalAddress\":{\"countryCode\":\"DE\"},"
                       "\"headquartersAddress\":{\"countryCode\":\"DE\"}},"
                       "\"possiblePersonalDataTransfers\":%s}",
                       rows[i].transfer);
        assert_int_equal(fc_document_describe(fc_span_str(json), &document, &error), FC_OK);
        const struct fc_desc_jurisdictions *found = &document.about.jurisdictions;
        assert_int_equal((found->none >> FC_JURISDICTION_TRANSFER) & 1, rows[i].is_denied);
        assert_int_equal(found->complete, rows[i].is_complete);
        fc_document_finish(&document);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_transfer_without_a_country_is_unknown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
