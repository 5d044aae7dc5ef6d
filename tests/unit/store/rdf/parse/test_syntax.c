/* What catalogues really hold beside plain statements: XML as a value, contexts that reset and
 * rebase, mistakes with their places. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/rdf/parse/read.h"

#define P "https://v.example/p"
#define XML(text)                                                                                  \
    "<r:RDF xmlns:r='http://www.w3.org/1999/02/22-rdf-syntax-ns#' xmlns='https://v.example/'>"     \
    "<r:Description r:about='https://x.example/1'>" text "</r:Description></r:RDF>"

/* The text of the one value of P in a document. */
static void says_value(enum fc_rdf_syntax syntax, const char *text, const char *wanted)
{
    struct fc_rdf *rdf;
    struct fc_error fault = {};
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, syntax, fc_span_str(text), "https://b.example/dir/file", nullptr,
                    &fault) != FC_OK) {
        fail_msg("%s\n%u: %s", text, fault.line, fault.text);
    }
    fc_rdf_sort(rdf);
    fc_rdf_id id = fc_rdf_object(rdf, fc_rdf_find_iri(rdf, "https://x.example/1"), P);
    if (id == FC_RDF_NONE || strcmp((const char *)fc_rdf_term(rdf, id).text.data, wanted) != 0) {
        fail_msg("%s\nis     %s\nwanted %s", text,
                 id == FC_RDF_NONE ? "nothing" : (const char *)fc_rdf_term(rdf, id).text.data,
                 wanted);
    }
    fc_rdf_destroy(rdf);
}

/* Exclusive XML Canonicalization 1.0, with comments. */
static void xml_is_a_value_in_one_form(void **state)
{
    (void)state;
    static const struct {
        const char *inside, *canonical;
    } rows[] = {
        {"a &amp; b", "a &amp; b"},
        {"<![CDATA[<b>]]>", "&lt;b&gt;"},
        {"<i/>", "<i xmlns=\"https://v.example/\"></i>"},
        {"<i xmlns=''/>", "<i></i>"},
        {"<i xmlns=''><b/></i>", "<i><b></b></i>"},
        {"<!-- why --><?go on?><?stop?>", "<!-- why --><?go on?><?stop?>"},
        {"<i xmlns='' b='2' a='1'/>", "<i a=\"1\" b=\"2\"></i>"},
        {"<i xmlns='' a='&quot;&lt;&#9;&#10;&gt;'/>", "<i a=\"&quot;&lt;&#x9;&#xA;>\"></i>"},
        {"<z:i xmlns:z='u:z' xmlns:a='u:a' xmlns:c='u:c' z:k='1' a:k='2' k='3'/>",
         "<z:i xmlns:a=\"u:a\" xmlns:z=\"u:z\" k=\"3\" a:k=\"2\" z:k=\"1\"></z:i>"},
        {"<z:i xmlns:z='u:z'><z:j/></z:i>", "<z:i xmlns:z=\"u:z\"><z:j></z:j></z:i>"},
        {"<z:i xmlns:z='u:z'><z:j xmlns:z='u:y'/></z:i>",
         "<z:i xmlns:z=\"u:z\"><z:j xmlns:z=\"u:y\"></z:j></z:i>"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char text[1000];
        (void)snprintf(text, sizeof text, XML("<p r:parseType='Literal'>%s</p>"), rows[i].inside);
        says_value(FC_RDF_XML, text, rows[i].canonical);
    }
}

#define LD(context, members)                                                                       \
    "{\"@context\":" context ",\"@id\":\"https://x.example/1\"," members "}"

static void contexts_reset_and_rebase(void **state)
{
    (void)state;
    static const struct {
        const char *text, *value;
    } rows[] = {
        {LD("{\"p\":\"" P "\"}", "\"p\":{\"@id\":\"a\"}"), "https://b.example/dir/a"},
        {LD("{\"p\":\"" P "\",\"@base\":\"https://c.example/x/\"}", "\"p\":{\"@id\":\"a\"}"),
         "https://c.example/x/a"},
        {LD("[{\"@base\":\"https://c.example/x/\"},{\"@base\":\"y/\",\"p\":\"" P "\"}]",
            "\"p\":{\"@id\":\"a\"}"),
         "https://c.example/x/y/a"},
        {LD("[{\"@base\":\"https://c.example/x/\"},null,{\"p\":\"" P "\"}]",
            "\"p\":{\"@id\":\"a\"}"),
         "https://b.example/dir/a"},
        {LD("[{\"p\":\"https://v.example/other\"},null,{\"p\":\"" P "\"}]", "\"p\":\"v\""), "v"},
        {LD("{\"@vocab\":\"https://v.example/\",\"p\":{\"@language\":\"de\"}}", "\"p\":\"v\""),
         "v"},
        {LD("{\"@vocab\":\"https://v.example/\"}",
            "\"q\":{\"@context\":null,\"https://v.example/z\":1},\"p\":\"v\""),
         "v"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        says_value(FC_RDF_JSON_LD, rows[i].text, rows[i].value);
}

static void mistakes_are_told_with_their_place(void **state)
{
    (void)state;
    static const struct {
        enum fc_rdf_syntax syntax;
        const char *text;
        unsigned line;
        const char *says;
    } rows[] = {
        {FC_RDF_TURTLE, "<https://x/1> <https://x/p> <https://x/2>", 1, ""},
        {FC_RDF_TURTLE, "<https://x/1> <https://x/p>\n\"text .", 2, "unterminated string"},
        {FC_RDF_TURTLE, "<https://x/1> d:p 1 .", 1, "d:"},
        {FC_RDF_TURTLE, "@prefix d:x <https://x/> .", 1, "a prefix must end with a colon"},
        {FC_RDF_NTRIPLES, "<https://x/1> <https://x/p> 1 .", 1, ""},
        {FC_RDF_XML, XML("\n<p>"), 2, ""},
        {FC_RDF_XML, XML("<q:p/>"), 1, "q"},
        {FC_RDF_JSON_LD, LD("5", "\"p\":1"), 1, "expected an object or a URL"},
        {FC_RDF_JSON_LD, LD("\"https://c.example/\"", "\"p\":1"), 1, "are never fetched"},
        {FC_RDF_JSON_LD, LD("{\"@base\":5}", "\"p\":1"), 1, "expected an IRI or null"},
        {FC_RDF_JSON_LD, LD("{\"p\":5}", "\"p\":1"), 1, "not a valid term definition"},
        {FC_RDF_JSON_LD, LD("{\"p\":{\"@id\":\"" P "\",\"@container\":\"@a\"}}", "\"p\":1"), 1,
         "@container"},
        {FC_RDF_JSON_LD, "{\"@id\":\n\"https://x/1\",}", 2, ""},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_rdf *rdf;
        struct fc_error fault = {};
        assert_int_equal(fc_rdf_create(&rdf), FC_OK);
        enum fc_err err = fc_rdf_read(rdf, rows[i].syntax, fc_span_str(rows[i].text), "https://b/",
                                      nullptr, &fault);
        if (err != FC_E_FORMAT || fault.line != rows[i].line || !fault.text[0] ||
            !strstr(fault.text, rows[i].says)) {
            fail_msg("%s\n%d, line %u: %s", rows[i].text, err, fault.line, fault.text);
        }
        fc_rdf_destroy(rdf);
    }
}

static void a_file_says_what_it_is(void **state)
{
    (void)state;
    static const struct {
        const char *path, *bytes;
        enum fc_rdf_syntax syntax;
    } rows[] = {
        {"a.ttl", "", FC_RDF_TURTLE},
        {"A.TTL", "", FC_RDF_TURTLE},
        {"a.nt", "", FC_RDF_NTRIPLES},
        {"a.rdf", "", FC_RDF_XML},
        {"a.jsonld", "", FC_RDF_JSON_LD},
        {"a.nq", "", FC_RDF_NQUADS},
        {"a.trig", "", FC_RDF_TRIG},
        {"-", "@prefix d: <https://x/> .", FC_RDF_TURTLE},
        {"-", "<?xml version='1.0'?>", FC_RDF_XML},
        {"-", " \n{\"@id\":\"u:1\"}", FC_RDF_JSON_LD},
        {"-", "\xef\xbb\xbf[{}]", FC_RDF_JSON_LD},
        {"-", "Dear all,", 0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (fc_rdf_guess(rows[i].path, fc_span_str(rows[i].bytes)) != rows[i].syntax)
            fail_msg("%s %s", rows[i].path, rows[i].bytes);
    assert_int_equal(fc_rdf_syntax("rdfxml"), FC_RDF_XML);
    assert_int_equal(fc_rdf_syntax("xml"), 0);
}

static void a_prefix_may_begin_with_a_keyword(void **state)
{
    (void)state;
    says_value(FC_RDF_TURTLE, "@prefix a.b: <" P ">. <//x.example/1> a.b: 1.", "1");
    says_value(FC_RDF_TURTLE, "@prefix base.b: <//x.example/>. base.b:1 <" P "> 1.", "1");
    says_value(FC_RDF_TURTLE, "@prefix true.b: <u:>. <//x.example/1> <" P "> true.b:c.", "u:c");
    says_value(FC_RDF_TURTLE, "@prefix b: <//x.example/>. b:1 <" P "> true.b:2 a b:C.", "true");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(xml_is_a_value_in_one_form),
        cmocka_unit_test(contexts_reset_and_rebase),
        cmocka_unit_test(mistakes_are_told_with_their_place),
        cmocka_unit_test(a_file_says_what_it_is),
        cmocka_unit_test(a_prefix_may_begin_with_a_keyword),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
