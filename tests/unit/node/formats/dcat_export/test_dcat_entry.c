/* Entries as DCAT: the fields of credentials that harvesters look for, and imported datasets. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/formats/dcat_export/entry.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"

/* A credential of one subject. */
#define VC(type, members)                                                                          \
    "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\"],\"id\":\"https://x.example/1\","     \
    "\"type\":[\"VerifiableCredential\"],\"credentialSubject\":{\"id\":\"https://x.example/1#s\"," \
    "\"type\":\"" type "\"," members "}}"

static const char *text_of(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return id == FC_RDF_NONE ? "" : (const char *)fc_rdf_term(rdf, id).text.data;
}

/* What stands at the end of a path of one or two properties. */
static const char *at(const struct fc_rdf *rdf, const char *first, const char *second)
{
    fc_rdf_id id = fc_rdf_object(rdf, fc_rdf_find_iri(rdf, "https://x.example/1"), first);
    return text_of(rdf, second && id != FC_RDF_NONE ? fc_rdf_object(rdf, id, second) : id);
}

static void fields_become_statements(void **state)
{
    (void)state;
    static const struct {
        const char *content, *first, *second, *value;
    } rows[] = {
        {VC("gx:ServiceOffering", "\"gx:name\":\"Disks\""), FC_DCT "title", nullptr, "Disks"},
        {VC("gx:ServiceOffering", "\"gx:name\":\"Disks\""), FC_RDF_TYPE, nullptr,
         FC_DCAT "Resource"},
        {VC("gx:ServiceOffering", "\"gx:name\":\"Disks\",\"gx:endpoint\":{\"gx:endpointURL\":"
                                  "\"https://x.example/api\"}"),
         FC_DCAT "endpointURL", nullptr, "https://x.example/api"},
        {VC("gx:ServiceOffering", "\"gx:name\":\"Disks\",\"gx:endpoint\":{\"gx:endpointURL\":"
                                  "\"https://x.example/api\"}"),
         FC_RDF_TYPE, nullptr, FC_DCAT "DataService"},
        {VC("gx:ServiceOffering",
            "\"gx:name\":\"Disks\",\"gx:providedBy\":{\"id\":\"https://p.example/\"}"),
         FC_DCT "publisher", nullptr, "https://p.example/"},
        {VC("gx:ServiceOffering", "\"gx:name\":\"Disks\",\"gx:keyword\":[\"raid\"]"),
         FC_DCAT "keyword", nullptr, "raid"},
        {VC("gx:ServiceOffering", "\"gx:name\":\"Disks\",\"gx:license\":\"https://l.example/1\""),
         FC_DCT "license", nullptr, "https://l.example/1"},
        {VC("gx:DataProduct", "\"gx:name\":\"Maps\",\"gx:license\":\"https://l.example/1\","
                              "\"gx:accessURL\":\"https://x.example/get\""),
         FC_DCAT "distribution", FC_DCAT "accessURL", "https://x.example/get"},
        {VC("gx:DataProduct", "\"gx:name\":\"Maps\",\"gx:license\":\"https://l.example/1\","
                              "\"gx:accessURL\":\"https://x.example/get\""),
         FC_DCAT "distribution", FC_DCT "license", "https://l.example/1"},
        {VC("gx:LegalPerson", "\"gx:legalName\":\"Nimbus\""), FC_FOAF "name", nullptr, "Nimbus"},
        {VC("gx:LegalPerson", "\"gx:legalName\":\"Nimbus\""), FC_RDF_TYPE, nullptr,
         FC_FOAF "Agent"},
        {"no document", FC_RDF_TYPE, nullptr, FC_DCAT "Resource"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_dcat_entry entry = {.key = fc_span_str("https://x.example/1"),
                                            .content = fc_span_str(rows[i].content)};
        struct fc_rdf *rdf;
        assert_int_equal(fc_rdf_create(&rdf), FC_OK);
        assert_int_equal(fc_dcat_entry_describe(rdf, &entry, nullptr), FC_OK);
        fc_rdf_sort(rdf);
        const char *is = at(rdf, rows[i].first, rows[i].second);
        if (strcmp(is, rows[i].value) != 0)
            fail_msg("%s\n%s is \"%s\", not %s", rows[i].content, rows[i].first, is, rows[i].value);
        fc_rdf_destroy(rdf);
    }
}

/* Exports nodes under the context of an import, after `indent`. */
static struct fc_rdf *describe_nodes(const char *indent, const char *nodes)
{
    struct fc_buf document = {};
    struct fc_rdf *rdf;
    fc_buf_text(&document, indent);
    assert_int_equal(fc_rdf_json_head(&document), FC_OK);
    fc_buf_text(&document, nodes);
    fc_buf_text(&document, "]}\n");
    const struct fc_dcat_entry entry = {.key = fc_span_str("https://x.example/1"),
                                        .content = fc_buf_span(&document)};
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_dcat_entry_describe(rdf, &entry, nullptr), FC_OK);
    fc_rdf_sort(rdf);
    fc_buf_finish(&document);
    return rdf;
}

#define NODE(type, members) "{\"@id\":\"https://x.example/1\",\"@type\":\"" type "\"," members "}"
#define TEXTS               "\"dct:title\":\"Maps\",\"dct:description\":\"Of roads\""
#define SUBJECT             "{\"@id\":\"https://x.example/2\",\"dct:title\":\"Other\"}"

/* With a space in front, a document is not taken for an import's, and is always described. */
static void an_imported_entry_is_exported_like_any_other(void **state)
{
    (void)state;
    static const char *const rows[] = {
        NODE("dcat:Dataset", TEXTS ",\"dcat:keyword\":[\"b\",\"a\"]"),
        NODE("dcat:Dataset", "\"dct:title\":\"Maps\",\"schema:description\":\"Of roads\""),
        NODE("dcat:Dataset", "\"schema:name\":\"Maps\",\"dct:description\":\"Of roads\""),
        NODE("foaf:Organization", TEXTS),
        NODE("dcat:Dataset", TEXTS ",\"urn:x#credentialSubject\":" SUBJECT),
        NODE("dcat:Dataset", TEXTS ",\"credentialSubject\":" SUBJECT),
        NODE("dcat:Dataset", TEXTS ",\"dct:title\":\"twice\""),
        SUBJECT,
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_rdf *imported = describe_nodes("", rows[i]),
                      *other = describe_nodes(" ", rows[i]);
        const struct fc_hash found = fc_rdf_fingerprint(imported),
                             wanted = fc_rdf_fingerprint(other);
        if (!fc_hash_eq(&found, &wanted))
            fail_msg("%s", rows[i]);
        fc_rdf_destroy(imported);
        fc_rdf_destroy(other);
    }
}

static void another_catalogues_frame_is_left_out(void **state)
{
    (void)state;
    static const char nodes[] =
        NODE("dcat:Catalog",
             TEXTS) "," SUBJECT
                    ",{\"@id\":\"urn:catalog\",\"@type\":\"dcat:Catalog\",\"dct:title\":\"Portal\"}"
                    ",{\"@id\":\"urn:record\",\"@type\":\"dcat:CatalogRecord\"}";
    struct fc_rdf *rdf = describe_nodes("", nodes);
    assert_string_equal(at(rdf, FC_DCT "title", nullptr), "Maps");
    assert_int_not_equal(fc_rdf_find_iri(rdf, "https://x.example/2"), FC_RDF_NONE);
    assert_int_equal(fc_rdf_find_iri(rdf, "urn:catalog"), FC_RDF_NONE);
    assert_int_equal(fc_rdf_find_iri(rdf, "urn:record"), FC_RDF_NONE);
    fc_rdf_destroy(rdf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fields_become_statements),
        cmocka_unit_test(an_imported_entry_is_exported_like_any_other),
        cmocka_unit_test(another_catalogues_frame_is_left_out),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
