/* What a buyer asks is described as its table says. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/model/description/facts.h"
#include "tests/support/golden.h"

#define TYPE_TEXT "            \"type\": \"string\",\n"
#define TYPE_FLAG "            \"type\": \"boolean\",\n"
#define TYPE_LIST                                                                                  \
    "            \"type\": \"array\",\n"                                                           \
    "            \"items\": {\n"                                                                   \
    "              \"type\": \"string\"\n"                                                         \
    "            },\n"
#define TYPE_SAID                                                                                  \
    "            \"type\": \"object\",\n"                                                          \
    "            \"additionalProperties\": {\n"                                                    \
    "              \"type\": \"string\"\n"                                                         \
    "            },\n"
#define PROPERTY(id, name, form, card, about)                                                      \
    ",\n          \"" name "\": {\n" TYPE_##form "            \"description\": \"" about           \
                                                 "\"\n          }"

static void the_description_follows_the_table(void **state)
{
    (void)state;
    assert_true(fc_golden_between(
        "node/http/v1/openapi.json",
        "\"Facts about the offer, as far as the document states them.\",\n"
        "        \"properties\": {",
        &FC_FACT_TABLE(PROPERTY)[1], "\n        },\n        \"additionalProperties\": true"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_description_follows_the_table)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
