#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/http/html/entry/schema_org.h"
#include "store/model/description/document.h"

/* The markup for a description, NUL-terminated. */
static const char *markup_of(const struct fc_description *about, struct fc_buf *out)
{
    const struct fc_schema_org linked = {.description = about,
                                         .catalogue = "https://c.example",
                                         .url = "https://c.example/e",
                                         .key = "k"};
    fc_buf_clear(out);
    fc_schema_org_put(&linked, out);
    fc_buf_append(out, "", 1);
    return (const char *)out->data;
}

static void text_cannot_end_the_script(void **state)
{
    const struct fc_desc_text name = {"</script><!--&", nullptr};
    struct fc_description about = {.kind = "service", .titles = {&name, 1}};
    struct fc_buf out = {};
    (void)state;
    assert_string_equal(markup_of(&about, &out),
                        "<script type=\"application/ld+json\" data-here>"
                        "{\"@context\":\"https://schema.org\",\"@type\":\"Service\","
                        "\"@id\":\"https://c.example/e\",\"url\":\"https://c.example/e\","
                        "\"identifier\":\"k\",\"name\":\"\\u003c/script\\u003e\\u003c!--\\u0026\"}"
                        "</script>\n");
    about.kind = "did";
    assert_string_equal(markup_of(&about, &out), "");
    assert_string_equal(markup_of(&(struct fc_description){.kind = "service"}, &out), "");
    fc_buf_finish(&out);
}

static void a_dataset_has_its_files_and_coverage(void **state)
{
    static const char text[] =
        "{\"@context\":{\"c\":\"http://www.w3.org/ns/dcat#\",\"d\":\"http://purl.org/dc/terms/\"},"
        "\"@id\":\"https://x.example/1\",\"@type\":\"c:Dataset\",\"d:modified\":\"2021-05-06\","
        "\"d:title\":[{\"@value\":\"Wege\",\"@language\":\"de\"},"
        "{\"@value\":\"Paths\",\"@language\":\"en\"}],"
        "\"d:spatial\":{\"c:bbox\":\"POLYGON((4 50,6 50,6 52,4 52,4 50))\"},"
        "\"d:temporal\":{\"c:startDate\":\"2019-01-01\"},\"c:distribution\":["
        "{\"c:downloadURL\":\"https://x.example/sample\",\"d:license\":\"CC0\",\"c:byteSize\":7},"
        "{\"c:downloadURL\":\"https://x.example/all\",\"c:mediaType\":\"text/csv\"}]}";
    static const char *const parts[] = {
        "{\"@value\":\"Wege\",\"@language\":\"de\"}",
        "{\"@value\":\"Paths\",\"@language\":\"en\"}",
        "\"dateModified\":\"2021-05-06\"",
        "\"box\":\"50 4 52 6\"",
        "\"temporalCoverage\":\"2019-01-01/..\"",
        "/sample\",\"contentSize\":\"7 B\",\"license\":\"https://creativecommons.org/publicdomain/",
        "/all\",\"encodingFormat\":\"CSV\"}",
    };
    struct fc_document document;
    struct fc_buf out = {};
    (void)state;
    assert_int_equal(fc_document_read(fc_span_str(text), &document, nullptr), FC_OK);
    const char *markup = markup_of(&document.about, &out);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        if (!strstr(markup, parts[i]))
            fail_msg("no %s in %s", parts[i], markup);
    /* The sample's licence is not the dataset's. */
    assert_null(strstr(strstr(markup, "\"license\"") + 1, "\"license\""));
    fc_buf_finish(&out);
    fc_document_finish(&document);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(text_cannot_end_the_script),
        cmocka_unit_test(a_dataset_has_its_files_and_coverage),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
