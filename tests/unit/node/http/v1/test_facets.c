/* What is written of facets outside of C is what their table says. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/index/analyser/facets.h"
#include "store/search/parse/query_types.h"
#include "store/util/append.h"
#include "tests/support/golden.h"

#define PARAMETER(id, name, other, values, ...)                                                    \
    "          {\n"                                                                                \
    "            \"name\": \"" name "\",\n"                                                        \
    "            \"in\": \"query\",\n"                                                             \
    "            \"required\": false,\n"                                                           \
    "            \"description\": \"Return only entries with one of these values: " values         \
    ". This facet's own counts ignore the filter.\",\n"                                            \
    "            \"schema\": {\n"                                                                  \
    "              \"type\": \"array\",\n"                                                         \
    "              \"items\": {\n"                                                                 \
    "                \"type\": \"string\"\n"                                                       \
    "              }\n"                                                                            \
    "            },\n"                                                                             \
    "            \"explode\": true\n"                                                              \
    "          },\n"
#define TEXT_PARAMETER(name, description)                                                          \
    "          {\n            \"name\": \"" name "\",\n            \"in\": \"query\",\n"           \
    "            \"required\": false,\n            \"description\": \"" description "\",\n"        \
    "            \"schema\": {\n              \"type\": \"string\"\n            }\n          },\n"
#define ATTRIBUTE(id, name, other, values, ...) TEXT_PARAMETER(name, "Filters by " values ".")
#define CHOSEN(id, name, ...)                                                                      \
    ",\n              \"" name "\": {\n"                                                           \
    "                \"type\": \"array\",\n"                                                       \
    "                \"minItems\": 1,\n"                                                           \
    "                \"items\": {\n"                                                               \
    "                  \"type\": \"string\"\n"                                                     \
    "                }\n"                                                                          \
    "              }"
#define COUNTED(id, name, ...) "                \"" name "\",\n"
#define FIELD(id, name, ...)   "                  \"" name "\",\n"

/* What stands between two pieces of a file. */
static const struct {
    const char *path, *before, *text, *after;
} places[] = {
    {"node/http/v1/openapi.json",
     "as a person types or pastes it.\",\n            \"schema\": {\n"
     "              \"type\": \"string\"\n            }\n          },\n",
     FC_FACET_TABLE(PARAMETER), "          {\n            \"name\": \"facets\","},
    {"node/http/v1/openapi.json",
     "\"chosen\": {\n            \"type\": \"object\",\n            \"properties\": {",
     &FC_FACET_TABLE(CHOSEN)[1], "\n            },\n            \"additionalProperties\""},
    {"node/http/v1/openapi.json",
     "\"facets\": {\n            \"type\": \"array\",\n            \"items\": {\n"
     "              \"type\": \"string\",\n              \"enum\": [\n",
     FC_FACET_TABLE(COUNTED) FC_ATTRIBUTE_TABLE(COUNTED), "                \"all\"\n"},
    {"node/http/v1/openapi.json",
     "                  \"keyword\",\n                  \"description\",\n", FC_FACET_TABLE(FIELD),
     "                  \"key\",\n"},
    {"node/http/v1/openapi.json", "                  \"variant-of\",\n", FC_ATTRIBUTE_TABLE(FIELD),
     "                  \"bbox\"\n"},
};

static void texts_follow_the_table(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++)
        assert_true(
            fc_golden_between(places[i].path, places[i].before, places[i].text, places[i].after));
}

/* Only quantities have bounds and orders. */
static void quantities_follow_the_table(void **state)
{
    static const char *const path = "node/http/v1/openapi.json";
    struct fc_buf texts[3] = {};
    (void)state;
    fc_buf_text(&texts[0], FC_ATTRIBUTE_TABLE(ATTRIBUTE));
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const char *name = fc_attributes[i].name;
        if (fc_attributes[i].type != FC_ATTRIBUTE_QUANTITY)
            continue;
        fc_buf_format(&texts[0], TEXT_PARAMETER("%s_min", "The least `%s`, for forms."), name,
                      name);
        fc_buf_format(&texts[0], TEXT_PARAMETER("%s_max", "The most `%s`, for forms."), name, name);
        fc_buf_format(&texts[1], ",\n%16s\"%s\",\n%16s\"-%s\"", "", name, "", name);
        fc_buf_format(&texts[2], ",\n%14s\"%s\",\n%14s\"-%s\"", "", name, "", name);
    }
    for (size_t i = 0; i < 3; i++)
        fc_buf_append(&texts[i], "", 1);
    assert_true(fc_golden_between(
        path,
        "service with this IRI.\",\n            \"schema\": {\n              \"type\": \"array\",\n"
        "              \"items\": {\n                \"type\": \"string\"\n              }\n"
        "            },\n            \"explode\": true\n          },\n",
        (const char *)texts[0].data, "          {\n            \"name\": \"bbox\","));
    assert_true(fc_golden_between(path, "\n                \"-per-gb\"",
                                  (const char *)texts[1].data, "\n              ]"));
    assert_true(fc_golden_between(path, "\n              \"-per-gb\"", (const char *)texts[2].data,
                                  "\n            ]"));
    for (size_t i = 0; i < 3; i++)
        fc_buf_finish(&texts[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(texts_follow_the_table),
                                       cmocka_unit_test(quantities_follow_the_table)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
