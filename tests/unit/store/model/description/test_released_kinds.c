/* Signed rules validate an entry by its kind, so that must stay what release 0.4 gave it, even
 * where search and the pages now know better. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/model/description/describer.h"

static void check_kinds(const char *text, const char *for_rules, const char *shown)
{
    struct fc_document document;
    struct fc_description about = {};
    assert_int_equal(fc_document_read(fc_span_str(text), &document, nullptr), FC_OK);
    assert_string_equal(document.kind, shown);
    struct fc_describer d = {
        .arena = &document.arena, .statements = &document.statements, .result = &about};
    fc_desc_map_nodes(&d);
    fc_describe_kind(&d);
    assert_string_equal(about.kind, for_rules);
    fc_document_finish(&document);
}

static void later_kinds_do_not_reach_the_rules(void **state)
{
    (void)state;
    check_kinds("{\"id\":\"did:op:1\",\"metadata\":{\"type\":\"dataset\"}}", "other", "dataset");
    check_kinds("{\"id\":\"urn:x:1\",\"hasServiceOffering\":{\"name\":\"A\"}}", "other", "service");
    check_kinds("{\"id\":\"urn:x:1\",\"isSellable\":true}", "other", "service");
    check_kinds("{\"id\":\"urn:x:1\",\"serviceName\":\"A\"}", "other", "service");
    check_kinds("{\"id\":\"urn:x:1\",\"type\":\"PublicService\",\"name\":\"A\"}", "other",
                "service");
    check_kinds("{\"id\":\"urn:x:1\",\"name\":\"A\",\"apis\":[{\"name\":\"B\"}]}", "other",
                "data service");
    check_kinds("{\"type\":\"VerifiableCredential\",\"credentialSubject\":"
                "{\"id\":\"urn:x:1\",\"type\":\"Application\",\"name\":\"A\"}}",
                "credential", "service");
    check_kinds("{\"id\":\"urn:ngsi-ld:product-offering:1\"}", "service", "service");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(later_kinds_do_not_reach_the_rules)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
