/* Entries in other vocabularies as DCAT-AP. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/formats/dcat_export/entry.h"
#include "store/rdf/graph/names.h"

#define KEY "https://x.example/1"
#define EU  "http://publications.europa.eu/resource/authority/"
#define DATASET(members)                                                                           \
    "{\"@context\":\"https://schema.org\",\"@id\":\"" KEY "\",\"@type\":\"Dataset\","              \
    "\"name\":[{\"@value\":\"Wege\",\"@language\":\"de\"},{\"@value\":\"Paths\",\"@language\":"    \
    "\"en\"}],\"description\":\"All paths\"," members "}"
#define FILES                                                                                      \
    "\"distribution\":[{\"@id\":\"urn:x:sample\",\"contentUrl\":\"https://x.example/sample\","     \
    "\"license\":\"CC0\"},{\"@id\":\"urn:x:all\",\"contentUrl\":\"https://x.example/a b\","        \
    "\"encodingFormat\":\"text/csv\",\"contentSize\":\"1024\"}]"

/* The graph under DCAT-AP's rules, which must have nothing to remove. */
static struct fc_rdf *exported(const char *content)
{
    const struct fc_dcat_entry entry = {.key = fc_span_str(KEY), .content = fc_span_str(content)};
    struct fc_dcat_conformed done = {};
    struct fc_rdf *rdf;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_dcat_entry_describe(rdf, &entry, nullptr), FC_OK);
    fc_rdf_sort(rdf);
    assert_int_equal(fc_dcat_conform(rdf, &done), FC_OK);
    assert_int_equal(done.dropped + done.demoted, 0);
    return rdf;
}

static const char *value_of(const struct fc_rdf *rdf, const char *subject, const char *first,
                            const char *second)
{
    fc_rdf_id id = fc_rdf_object(rdf, fc_rdf_find_iri(rdf, subject), first);
    id = second && id != FC_RDF_NONE ? fc_rdf_object(rdf, id, second) : id;
    return id == FC_RDF_NONE ? "" : (const char *)fc_rdf_term(rdf, id).text.data;
}

static void the_whole_description_is_exported(void **state)
{
    static const char *const rows[][4] = {
        {KEY, FC_DCT "language", nullptr, EU "language/CAT"},
        {KEY, FC_DCAT "keyword", nullptr, "Hiking"},
        {KEY, FC_DCT "modified", nullptr, "2021-05-06"},
        {KEY, FC_DCT "publisher", FC_FOAF "name", "City"},
        {KEY, FC_DCT "creator", FC_FOAF "name", "Ada"},
        {KEY, FC_DCAT "contactPoint", FC_VCARD "hasEmail", "mailto:a@x.example"},
        {KEY, FC_DCT "temporal", FC_DCAT "endDate", "2020-06"},
        {KEY, FC_DCT "spatial", FC_DCAT "bbox", "POLYGON((4 50,6 50,6 52,4 52,4 50))"},
        {"urn:x:all", FC_DCAT "downloadURL", nullptr, "https://x.example/a%20b"},
        {"urn:x:all", FC_DCT "format", nullptr, EU "file-type/CSV"},
        {"urn:x:all", FC_DCAT "byteSize", nullptr, "1024"},
    };
    const struct fc_rdf_term german = {
        .kind = FC_RDF_LITERAL, .text = fc_span_str("Wege"), .language = fc_span_str("de")};
    const struct fc_rdf_term english = {
        .kind = FC_RDF_LITERAL, .text = fc_span_str("Paths"), .language = fc_span_str("en")};
    struct fc_rdf *rdf = exported(DATASET(
        FILES ",\"http://www.w3.org/ns/dcat#theme\":\"Hiking\","
              "\"inLanguage\":\"ca\",\"dateModified\":\"2021-05-06\",\"publisher\":{\"name\":"
              "\"City\"},\"creator\":{\"name\":\"Ada\"},\"contactPoint\":{\"email\":"
              "\"a@x.example\"},\"temporalCoverage\":\"2019/2020-06\",\"spatialCoverage\":{\"geo\":"
              "{\"box\":\"50 4 52 6\"}}"));
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        assert_string_equal(value_of(rdf, rows[i][0], rows[i][1], rows[i][2]), rows[i][3]);
    assert_int_not_equal(fc_rdf_find(rdf, &german), FC_RDF_NONE);
    assert_int_not_equal(fc_rdf_find(rdf, &english), FC_RDF_NONE);
    fc_rdf_destroy(rdf);
}

static void a_file_inherits_only_the_licence_of_its_dataset(void **state)
{
    struct fc_rdf *rdf = exported(DATASET(FILES));
    (void)state;
    assert_string_equal(value_of(rdf, "urn:x:all", FC_DCT "license", nullptr), "");
    assert_string_equal(value_of(rdf, KEY, FC_DCT "license", nullptr), "");
    fc_rdf_destroy(rdf);
    rdf = exported(DATASET(FILES ",\"license\":\"CC BY-NC 4.0\""));
    assert_string_equal(value_of(rdf, "urn:x:all", FC_DCT "license", nullptr),
                        "https://creativecommons.org/licenses/by-nc/4.0/");
    assert_string_equal(value_of(rdf, "urn:x:sample", FC_DCT "license", nullptr),
                        "https://creativecommons.org/publicdomain/zero/1.0/");
    fc_rdf_destroy(rdf);
}

static void declaring_the_prefix_does_not_make_an_entry_dcat(void **state)
{
    struct fc_rdf *rdf = exported("{\"@context\":{\"dcat\":\"" FC_DCAT "\",\"@vocab\":"
                                  "\"http://schema.org/\"},\"@id\":\"" KEY "\","
                                  "\"@type\":\"Dataset\",\"name\":\"Paths\"}");
    (void)state;
    assert_string_equal(value_of(rdf, KEY, FC_RDF_TYPE, nullptr), FC_DCAT "Dataset");
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_whole_description_is_exported),
        cmocka_unit_test(a_file_inherits_only_the_licence_of_its_dataset),
        cmocka_unit_test(declaring_the_prefix_does_not_make_an_entry_dcat),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
