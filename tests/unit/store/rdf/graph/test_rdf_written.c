/* Catalogues as people really write them: one odd value costs that value, and is told. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"

#define PREFIXES                                                                                   \
    "@prefix d: <http://purl.org/dc/terms/> . @prefix c: <http://www.w3.org/ns/dcat#> .\n"
#define T PREFIXES "<https://e/1> a c:Dataset ;\n"
#define X                                                                                          \
    "<r:RDF xmlns:r='http://www.w3.org/1999/02/22-rdf-syntax-ns#' "                                \
    "xmlns:d='http://purl.org/dc/terms/' xmlns:c='http://www.w3.org/ns/dcat#'>\n"                  \
    "<c:Dataset r:about='https://e/1'>\n"
#define X_END "</c:Dataset></r:RDF>"
#define J                                                                                          \
    "{\"@context\":{\"d\":\"http://purl.org/dc/terms/\",\"c\":\"http://www.w3.org/ns/dcat#\"},\n"  \
    "\"@id\":\"https://e/1\",\"@type\":\"c:Dataset\",\n"
#define N                                                                                          \
    "<https://e/1> <http://www.w3.org/1999/02/22-rdf-syntax-ns#type> "                             \
    "<http://www.w3.org/ns/dcat#Dataset> .\n\n<https://e/1> "

static struct fc_rdf *read_as(enum fc_rdf_syntax syntax, struct fc_span text, const char *base,
                              struct fc_rdf_diagnostics *odds)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, syntax, text, base, odds, &fault) != FC_OK)
        fail_msg("%.*s\n%u: %s", (int)text.len, (const char *)text.data, fault.line, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

static char *canonical(const struct fc_rdf *rdf)
{
    struct fc_buf text = {};
    struct fc_json *json = fc_json_create();
    fc_json_array(json, nullptr);
    assert_int_equal(fc_rdf_json_nodes(json, rdf, FC_RDF_NONE, "b", nullptr), FC_OK);
    fc_json_end(json);
    assert_int_equal(fc_json_write(json, &text), FC_OK);
    fc_json_destroy(json);
    fc_buf_append(&text, "", 1);
    return (char *)text.data;
}

/* The text says what the Turtle says. */
static void check_says(const char *text, const struct fc_rdf *rdf, const char *turtle)
{
    struct fc_rdf *wanted = read_as(FC_RDF_TURTLE, fc_span_str(turtle), nullptr, nullptr);
    char *is = canonical(rdf), *should = canonical(wanted);
    if (strcmp(is, should) != 0)
        fail_msg("%s\nis     %s\nwanted %s", text, is, should);
    free(is);
    free(should);
    fc_rdf_destroy(wanted);
}

/* One value is told, of this kind, on this line, with these words; none when they are NULL. */
static void check_told(const char *text, const struct fc_rdf_diagnostics *odds,
                       enum fc_rdf_diagnostic_kind kind, unsigned line, const char *words)
{
    unsigned told = 0;
    for (size_t k = 0; k < FC_RDF_DIAGNOSTIC_KINDS; k++)
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++)
            told += odds->kept[k][i].count > 0;
    const struct fc_rdf_diagnostic *odd = &odds->kept[kind][0];
    char said[1024] = "";
    if (odd->count > 0)
        fc_rdf_diagnostic_format(kind, fc_span_str(odd->text), fc_span_str(odd->instead), said,
                                 sizeof said);
    if (told != (words != nullptr) || (words && (!strstr(said, words) || odd->line != line)))
        fail_msg("%s\n%u told; %u: %s", text, told, odd->line, said);
}

static void add_escaped(FILE *out, enum fc_rdf_syntax syntax, const char *text)
{
    for (; *text; text++)
        if (syntax == FC_RDF_XML && strchr("&<'\t\n", *text))
            (void)fprintf(out, "&#%d;", *text);
        else if (syntax == FC_RDF_JSON_LD && strchr("\\\"\t\n", *text))
            (void)fprintf(out, "\\u%04x", (unsigned)*text);
        else
            (void)fputc(*text, out);
}

/* A dataset with this link on its third line. */
static char *with_link(enum fc_rdf_syntax syntax, const char *link)
{
    static const char *const parts[][2] = {
        [FC_RDF_TURTLE] = {T "c:page <", "> ; d:title 'T' ."},
        [FC_RDF_NTRIPLES] = {N "<http://www.w3.org/ns/dcat#page> <",
                             "> .\n<https://e/1> <http://purl.org/dc/terms/title> \"T\" ."},
        [FC_RDF_XML] = {X "<c:page r:resource='", "'/><d:title>T</d:title>" X_END},
        [FC_RDF_JSON_LD] = {J "\"c:page\":{\"@id\":\"", "\"},\"d:title\":\"T\"}"},
    };
    char *text = nullptr;
    size_t len = 0;
    FILE *out = open_memstream(&text, &len);
    (void)fputs(parts[syntax][0], out);
    add_escaped(out, syntax, link);
    (void)fputs(parts[syntax][1], out);
    (void)fclose(out);
    return text;
}

static void one_link_in_all_syntaxes(void **state)
{
    static const struct {
        const char *link, *is;   /* is: NULL: nothing is left of it */
        const char *base, *says; /* says: NULL: nothing is told */
        enum fc_rdf_diagnostic_kind kind;
    } cases[] = {
        {"https://e/a b", "https://e/a%20b", nullptr,
         "<https://e/a b> is not a valid IRI: read as <https://e/a%20b>", FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/a\t", "https://e/a", nullptr, "a\\t> is not", FC_RDF_DIAGNOSTIC_IRI},
        {" \nhttps://e/a\n", "https://e/a", nullptr, "a\\n> is not", FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/a\nb", "https://e/a%20b", nullptr, "a\\nb> is not", FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/\"a\"", "https://e/%22a%22", nullptr, "\"a\"> is not", FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/<id>/x", "https://e/%3Cid%3E/x", nullptr, "<id>", FC_RDF_DIAGNOSTIC_IRI},
        {"<https://e/a", "https://e/a", nullptr, "<<https://e/a> is not", FC_RDF_DIAGNOSTIC_IRI},
        {"\"https://e/a\"", "https://e/a", nullptr, "is not a valid IRI", FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/{id}|^`", "https://e/%7Bid%7D%7C%5E%60", nullptr, "{id}",
         FC_RDF_DIAGNOSTIC_IRI},
        {"file:\\\\e\\a", "file:%5C%5Ce%5Ca", nullptr, "\\e\\a>", FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/100%/%zz%2", "https://e/100%25/%25zz%252", nullptr, "100%/",
         FC_RDF_DIAGNOSTIC_IRI},
        {"https://e/B\xc3\xa4ume%20.html", "https://e/B\xc3\xa4ume%20.html", nullptr, nullptr, 0},
        {"mailto:a@e", "mailto:a@e", nullptr, nullptr, 0},
        {"", nullptr, nullptr, "<> is relative: use --base", FC_RDF_DIAGNOSTIC_RELATIVE},
        {"", "https://b/c/d", "https://b/c/d#e", nullptr, 0},
        {"#kontakt", nullptr, nullptr, "<#kontakt> is relative: use --base",
         FC_RDF_DIAGNOSTIC_RELATIVE},
        {"www.e/a b", nullptr, nullptr, "<www.e/a b> is relative", FC_RDF_DIAGNOSTIC_RELATIVE},
        {"../x", "https://b/x", "https://b/c/d", nullptr, 0},
        {"x y", "https://b/c/x%20y", "https://b/c/d", "read as <https://b/c/x%20y>",
         FC_RDF_DIAGNOSTIC_IRI},
        {"dct:LicenseDocument", "http://purl.org/dc/terms/LicenseDocument", nullptr,
         "<dct:LicenseDocument> is not a complete IRI", FC_RDF_DIAGNOSTIC_NAME},
        {"data@city.example", "mailto:data@city.example", nullptr,
         "<data@city.example> is not a complete IRI: read as <mailto:", FC_RDF_DIAGNOSTIC_NAME},
        {"www.city.example/data", "http://www.city.example/data", nullptr, "read as <http://www.",
         FC_RDF_DIAGNOSTIC_NAME},
        {"data@city.example", "mailto:data@city.example", "https://b/c/d",
         "read as <mailto:", FC_RDF_DIAGNOSTIC_NAME},
        {"www.city.example/data", "http://www.city.example/data", "https://b/c/d",
         "read as <http://www.", FC_RDF_DIAGNOSTIC_NAME},
        {"a/b@city.example", "https://b/c/a/b@city.example", "https://b/c/d", nullptr, 0},
        {"x:LicenseDocument", "x:LicenseDocument", nullptr, nullptr, 0},
        {"http:", nullptr, nullptr, "\"http:\" is not a valid IRI", FC_RDF_DIAGNOSTIC_TEXT},
    };
    static const enum fc_rdf_syntax syntaxes[] = {FC_RDF_TURTLE, FC_RDF_NTRIPLES, FC_RDF_XML,
                                                  FC_RDF_JSON_LD};
    (void)state;
    for (size_t i = 0; i < 4 * sizeof cases / sizeof cases[0]; i++) {
        size_t k = i / 4;
        char *text = with_link(syntaxes[i % 4], cases[k].link), wanted[512];
        struct fc_rdf_diagnostics odds = {};
        struct fc_rdf *rdf = read_as(syntaxes[i % 4], fc_span_str(text), cases[k].base, &odds);
        fc_rdf_snprintf(wanted, sizeof wanted, T "d:title 'T' %s%s%s .",
                        cases[k].is ? "; c:page <" : "", cases[k].is ? cases[k].is : "",
                        cases[k].is ? ">" : "");
        check_says(text, rdf, wanted);
        check_told(text, &odds, cases[k].kind, 3, cases[k].says);
        fc_rdf_diagnostics_finish(&odds);
        fc_rdf_destroy(rdf);
        free(text);
    }
}

static void single_values(void **state)
{
    static const struct {
        enum fc_rdf_syntax syntax;
        const char *text, *is; /* is: behind T */
        enum fc_rdf_diagnostic_kind kind;
        unsigned line;
        const char *says; /* NULL: nothing is told */
    } cases[] = {
        /* file types */
        {FC_RDF_XML, X "<d:format r:resource='CSV'/>" X_END, "d:format 'CSV'",
         FC_RDF_DIAGNOSTIC_WORD, 3, "<CSV> is a word, not an IRI: kept as a literal"},
        {FC_RDF_TURTLE, T "d:format <CSV>, <https://e/CSV> .", "d:format 'CSV', <https://e/CSV>",
         FC_RDF_DIAGNOSTIC_WORD, 3, "<CSV>"},
        {FC_RDF_TURTLE, T "d:source <CSV> ; d:title 'T' .", "d:title 'T'",
         FC_RDF_DIAGNOSTIC_RELATIVE, 3, "<CSV>"},
        /* languages */
        {FC_RDF_TURTLE, T "d:title 'T'@de_DE .", "d:title 'T'@de-DE", FC_RDF_DIAGNOSTIC_LANGUAGE, 3,
         "\"de_DE\" is not a valid language tag: read as \"de-DE\""},
        {FC_RDF_TURTLE, T "d:title 'T'@ , 'U'@1x .", "d:title 'T', 'U'", FC_RDF_DIAGNOSTIC_LANGUAGE,
         3, ""},
        {FC_RDF_XML, X "<d:title xml:lang='de_DE'>T</d:title>" X_END, "d:title 'T'@de-DE",
         FC_RDF_DIAGNOSTIC_LANGUAGE, 3, "de-DE"},
        {FC_RDF_XML, X "<d:title xml:lang='sehr deutsch'>T</d:title>" X_END, "d:title 'T'",
         FC_RDF_DIAGNOSTIC_LANGUAGE, 3, "kept without it"},
        {FC_RDF_JSON_LD, J "\"d:title\":{\"@value\":\"T\",\"@language\":\"de_DE\"}}",
         "d:title 'T'@de-DE", FC_RDF_DIAGNOSTIC_LANGUAGE, 3, "de-DE"},
        {FC_RDF_JSON_LD, J "\"d:title\":[{\"@value\":null,\"@language\":\"en\"},\"T\"]}",
         "d:title 'T'", 0, 0, nullptr},
        /* datatypes */
        {FC_RDF_TURTLE, T "d:date '1'^^<date> .", "d:date '1'", FC_RDF_DIAGNOSTIC_DATATYPE, 3,
         "\"date\""},
        {FC_RDF_TURTLE, T "d:date '2026'^^xsd:gYear .",
         "d:date '2026'^^<http://www.w3.org/2001/XMLSchema#gYear>", FC_RDF_DIAGNOSTIC_KNOWN_PREFIX,
         3, "\"xsd:\" is not declared: read as <http"},
        {FC_RDF_XML, X "<d:date r:datatype='a date'>1</d:date>" X_END, "d:date '1'",
         FC_RDF_DIAGNOSTIC_DATATYPE, 3, "a date"},
        {FC_RDF_XML, X "<d:date r:datatype='xsd:gYear'>2026</d:date>" X_END,
         "d:date '2026'^^<http://www.w3.org/2001/XMLSchema#gYear>", FC_RDF_DIAGNOSTIC_NAME, 3,
         "xsd:gYear"},
        {FC_RDF_JSON_LD, J "\"d:date\":{\"@value\":\"1\",\"@type\":\"date\"}}", "d:date '1'",
         FC_RDF_DIAGNOSTIC_DATATYPE, 3, "date"},
        /* texts */
        {FC_RDF_TURTLE, T "d:title 'a\nb' ; d:date '1' .", "d:title 'a\\nb' ; d:date '1'",
         FC_RDF_DIAGNOSTIC_TEXT, 3, "line break"},
        {FC_RDF_TURTLE, T "d:title 'C:\\data' .", "d:title 'C:\\\\data'", FC_RDF_DIAGNOSTIC_TEXT, 3,
         "invalid escape"},
        {FC_RDF_TURTLE, T "d:title \"\"\"say \"\\u0061\"\"\"\" .", "d:title 'say \"a\"'", 0, 0,
         nullptr},
        {FC_RDF_TURTLE, T "d:title <https://e/a\\uD800b> .", "d:title <https://e/a%5CuD800b>",
         FC_RDF_DIAGNOSTIC_IRI, 3, "is not a valid IRI"},
        {FC_RDF_TURTLE, T "d:title '\\uD83D\\uDE00' .", "d:title '\xf0\x9f\x98\x80'", 0, 0,
         nullptr},
        {FC_RDF_TURTLE, T "d:title 'a\\u0000b', 'T' .", "d:title 'T'", FC_RDF_DIAGNOSTIC_TEXT, 3,
         "zero byte"},
        {FC_RDF_XML, X "<d:title>a <b>b</b><b>c</b></d:title>" X_END, "d:title 'a bc'",
         FC_RDF_DIAGNOSTIC_PLACE, 3, "\"b\": markup inside a literal"},
        {FC_RDF_XML, X "<d:title>A&B</d:title>" X_END, "d:title 'A&B'", FC_RDF_DIAGNOSTIC_TEXT, 3,
         "&amp;"},
        {FC_RDF_XML, X "\n<d:title>A&nbsp;&nbsp;</d:title>" X_END, "d:title 'A\xc2\xa0\xc2\xa0'",
         FC_RDF_DIAGNOSTIC_TEXT, 4, "\"&nbsp;\""},
        {FC_RDF_XML, X "<d:title>a\vb</d:title>" X_END, "d:title 'a b'", FC_RDF_DIAGNOSTIC_TEXT, 3,
         "\\x0b"},
        {FC_RDF_XML, X "<c:page\nr:resource='https://e/?a=1&b=2'/>" X_END,
         "c:page <https://e/?a=1&b=2>", FC_RDF_DIAGNOSTIC_TEXT, 4, "&b"},
        {FC_RDF_XML, X "<d:title><![CDATA[A&B]]></d:title><!-- & -->" X_END, "d:title 'A&B'", 0, 0,
         nullptr},
        /* names */
        {FC_RDF_TURTLE, T "\n  dct:title 'T' ; dct:date '1' .", "d:title 'T' ; d:date '1'",
         FC_RDF_DIAGNOSTIC_KNOWN_PREFIX, 4, "\"dct:\" is not declared: read as <http://purl"},
        {FC_RDF_TURTLE, T "x:title 'T' ; d:date '1' .", "d:date '1'", FC_RDF_DIAGNOSTIC_NO_PREFIX,
         3, "\"x:\""},
        {FC_RDF_TURTLE, T "d:title 'T' ; d:license d:a/b=1 .",
         "d:title 'T' ; d:license <http://purl.org/dc/terms/a/b=1>", 0, 0, nullptr},
        {FC_RDF_XML, X "<dct:title>T</dct:title>" X_END, "d:title 'T'",
         FC_RDF_DIAGNOSTIC_KNOWN_PREFIX, 3, "\"dct:\""},
        {FC_RDF_XML, X "<x:a><c:Y/></x:a><d:date>1</d:date>" X_END, "d:date '1'",
         FC_RDF_DIAGNOSTIC_NO_PREFIX, 3, "\"x:\""},
        {FC_RDF_XML, X "<title>T</title><d:date>1</d:date>" X_END, "d:date '1'",
         FC_RDF_DIAGNOSTIC_PLACE, 3, "\"title\": has no namespace"},
        {FC_RDF_JSON_LD, J "\"dcat:keyword\":\"T\"}", "c:keyword 'T'", FC_RDF_DIAGNOSTIC_NAME, 3,
         "<dcat:keyword>"},
        /* nodes in their wrong places */
        {FC_RDF_XML,
         X
         "<d:Agent r:about='https://e/2'><d:title>A</d:title></d:Agent><d:title>T</d:title>" X_END,
         "d:title 'T' . <https://e/2> a d:Agent ; d:title 'A'", FC_RDF_DIAGNOSTIC_PLACE, 3,
         "\"d:Agent\": expected a property but found a node"},
        {FC_RDF_JSON_LD,
         J "\"c:x\":{\"@context\":{\"x\":{\"@id\":\"http://purl.org/dc/terms/"
           "\"}},\"x:title\":\"T\"}}",
         "c:x [ d:title 'T' ]", FC_RDF_DIAGNOSTIC_KNOWN_PREFIX, 3,
         "\"x\" is not declared: read as <http"},
        /* keys that say nothing */
        {FC_RDF_JSON_LD, J "\"d:title\":\"T\",\n\"__comment\":\"x\"}", "d:title 'T'",
         FC_RDF_DIAGNOSTIC_KEY, 4, "\"__comment\" is neither a term"},
        {FC_RDF_JSON_LD, J "\"d:title\":\"T\",\"@foo\":{\"d:x\":1}}", "d:title 'T'",
         FC_RDF_DIAGNOSTIC_KEY, 3, "\"@foo\""},
        {FC_RDF_JSON_LD, J "\"d:title\":\"T\",\"Titel: alt\":1}", "d:title 'T'",
         FC_RDF_DIAGNOSTIC_KEY, 3, "Titel"},
        {FC_RDF_JSON_LD, J "\"d:title\":[null,\"T\",{\"@value\":null}],\"d:date\":null}",
         "d:title 'T'", 0, 0, nullptr},
        {FC_RDF_JSON_LD, J "\"d:title\":\"T\",\"d:date\":{\"@value\":{\"a\":1}}}", "d:title 'T'",
         FC_RDF_DIAGNOSTIC_PLACE, 3, "\"d:date\": expected a scalar value"},
        {FC_RDF_JSON_LD, J "\"d:title\":\"T\",\"@nest\":[{\"d:date\":\"1\"},7]}",
         "d:title 'T' ; d:date '1'", FC_RDF_DIAGNOSTIC_PLACE, 3, "\"@nest\": contains a value"},
        {FC_RDF_JSON_LD,
         J "\"d:title\":\"T\",\"@graph\":[7,{\"@id\":\"https://e/1\",\"d:date\":\"1\"}]}",
         "d:title 'T'", FC_RDF_DIAGNOSTIC_PLACE, 3, "not an object"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char wanted[512];
        struct fc_rdf_diagnostics odds = {};
        struct fc_rdf *rdf = read_as(cases[i].syntax, fc_span_str(cases[i].text), nullptr, &odds);
        fc_rdf_snprintf(wanted, sizeof wanted, T "%s .", cases[i].is);
        check_says(cases[i].text, rdf, wanted);
        if (!cases[i].says || cases[i].says[0])
            check_told(cases[i].text, &odds, cases[i].kind, cases[i].line, cases[i].says);
        fc_rdf_diagnostics_finish(&odds);
        fc_rdf_destroy(rdf);
    }
}

/* The examples of RFC 3986, section 5.4, and the edges of its algorithm. */
static void references(void **state)
{
    static const char *const cases[][3] = {
        {"http://a/b/c/d;p?q", "g:h", "g:h"},
        {"http://a/b/c/d;p?q", "g", "http://a/b/c/g"},
        {"http://a/b/c/d;p?q", "./g/", "http://a/b/c/g/"},
        {"http://a/b/c/d;p?q", "/g", "http://a/g"},
        {"http://a/b/c/d;p?q", "//g", "http://g"},
        {"http://a/b/c/d;p?q", "?y", "http://a/b/c/d;p?y"},
        {"http://a/b/c/d;p?q", "g?y/../x", "http://a/b/c/g?y/../x"},
        {"http://a/b/c/d;p?q", "#s", "http://a/b/c/d;p?q#s"},
        {"http://a/b/c/d;p?q", "g#s/./x", "http://a/b/c/g#s/./x"},
        {"http://a/b/c/d;p?q", "", "http://a/b/c/d;p?q"},
        {"http://a/b/c/d;p?q#f", "", "http://a/b/c/d;p?q"},
        {"http://a/b/c/d;p?q", ".", "http://a/b/c/"},
        {"http://a/b/c/d;p?q", "..", "http://a/b/"},
        {"http://a/b/c/d;p?q", "../../../../g", "http://a/g"},
        {"http://a/b/c/d;p?q", "/./g", "http://a/g"},
        {"http://a/b/c/d;p?q", "g.", "http://a/b/c/g."},
        {"http://a/b/c/d;p?q", "..g", "http://a/b/c/..g"},
        {"http://a/b/c/d;p?q", "./../g", "http://a/b/g"},
        {"http://a/b/c/d;p?q", "g;x=1/../y", "http://a/b/c/y"},
        {"http://a", "g", "http://a/g"},
        {"urn:a:b", "g", "urn:g"},
        {"file:///a/b", "../c", "file:///c"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {};
        fc_iri_resolve(fc_span_str(cases[i][0]), fc_span_str(cases[i][1]), &out);
        if (!fc_span_eq(fc_buf_span(&out), fc_span_str(cases[i][2])))
            fail_msg("%s in %s is %.*s", cases[i][1], cases[i][0], (int)out.len,
                     (const char *)out.data);
        fc_buf_finish(&out);
    }
}

/* A thousand equal faults are one line, a thousand different ones a few. */
static void faults_are_summed_up(void **state)
{
    enum { MANY = 1000 };
    struct fc_rdf_diagnostics odds = {.file = "f"};
    (void)state;
    for (int i = 0; i < 2 * MANY; i++) {
        char text[32];
        fc_rdf_snprintf(text, sizeof text, "%d", i < MANY ? 0 : i);
        (void)fc_rdf_diagnostics_add(&odds, FC_RDF_DIAGNOSTIC_IRI, fc_span_str(text),
                                     fc_span_str("y"));
    }
    (void)fc_rdf_diagnostics_add(&odds, FC_RDF_DIAGNOSTIC_KEY, fc_span_str("note"),
                                 fc_span_str(""));
    assert_int_equal(odds.kept[FC_RDF_DIAGNOSTIC_IRI][0].count, MANY);
    assert_int_equal(odds.kept[FC_RDF_DIAGNOSTIC_IRI][FC_RDF_DIAGNOSTIC_KEPT - 1].count, 1);
    assert_int_equal(odds.omitted[FC_RDF_DIAGNOSTIC_IRI], MANY - (FC_RDF_DIAGNOSTIC_KEPT - 1));
    assert_int_equal(fc_rdf_diagnostics_count_lossy(&odds), 2 * MANY); /* a note is none */
    fc_rdf_diagnostics_finish(&odds);
}

/* Pages that were joined into one text: each has blank nodes of its own, and its lines. */
static void documents_that_follow_each_other(void **state)
{
    static const struct {
        enum fc_rdf_syntax syntax;
        const char *one; /* %c: what tells it from the other */
    } cases[] = {
        {FC_RDF_TURTLE, PREFIXES "<https://e/%c> d:by _:b .\n_:b d:title '%c' ; d:x <l/%c> .\n"},
        {FC_RDF_XML, "<?xml version='1.0'?>\n" X "<d:by r:nodeID='b'/></c:Dataset>"
                     "<c:Y r:nodeID='b' d:title='%c' d:date='%c'>\n<d:x r:resource='l/%c'/></c:Y>"
                     "</r:RDF>\n"},
        {FC_RDF_JSON_LD, J "\"d:by\":{\"@id\":\"_:b\",\"d:title\":\"%c\",\"d:date\":\"%c\",\n"
                           "\"d:x\":{\"@id\":\"l/%c\"}}}\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[2048] = "";
        struct fc_rdf_diagnostics odds = {};
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
        for (int c = 'p'; c <= 'q'; c++) {
            size_t len = strlen(text);
            fc_rdf_snprintf(text + len, sizeof text - len, cases[i].one, c, c, c);
        }
#pragma GCC diagnostic pop
        struct fc_rdf *rdf = read_as(cases[i].syntax, fc_span_str(text), nullptr, &odds);
        size_t count, nodes = 0;
        unsigned lines = 0;
        const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
        for (size_t k = 0; k < count; k++)
            nodes += (k == 0 || all[k].s != all[k - 1].s) &&
                     fc_rdf_term(rdf, all[k].s).kind == FC_RDF_BLANK;
        for (const char *c = text; *c; c++)
            lines += *c == '\n';
        if (nodes != 2)
            fail_msg("%s\n%zu blank nodes", text, nodes);
        assert_string_equal(odds.kept[FC_RDF_DIAGNOSTIC_RELATIVE][1].text, "l/q");
        if (odds.kept[FC_RDF_DIAGNOSTIC_RELATIVE][1].line != lines)
            fail_msg("%s\nline %u", text, odds.kept[FC_RDF_DIAGNOSTIC_RELATIVE][1].line);
        fc_rdf_diagnostics_finish(&odds);
        fc_rdf_destroy(rdf);
    }
}

static void nesting_has_a_bound(void **state)
{
    static const struct {
        enum fc_rdf_syntax syntax;
        const char *head, *each;
    } cases[] = {{FC_RDF_TURTLE, "<a:a> <a:b> ", "[<a:b> "},
                 {FC_RDF_TURTLE, "<a:a> <a:b> ", "("},
                 {FC_RDF_XML, X, "<d:a><d:b>"},
                 {FC_RDF_JSON_LD, "{\"@id\":\"a:a\"", ",\"a:b\":{\"a:c\":1"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf text = {};
        struct fc_rdf_diagnostics odds = {};
        struct fc_error fault;
        struct fc_rdf *rdf;
        fc_buf_append(&text, cases[i].head, strlen(cases[i].head));
        for (int k = 0; k < 300000; k++)
            fc_buf_append(&text, cases[i].each, strlen(cases[i].each));
        assert_int_equal(fc_rdf_create(&rdf), FC_OK);
        assert_int_equal(
            fc_rdf_read(rdf, cases[i].syntax, fc_buf_span(&text), nullptr, &odds, &fault),
            FC_E_FORMAT);
        assert_true(fault.text[0]);
        fc_rdf_diagnostics_finish(&odds);
        fc_rdf_destroy(rdf);
        fc_buf_finish(&text);
    }
}

/* What a catalogue service (CSW) answers: RDF in an envelope that says how much there is. */
static void an_envelope(void **state)
{
    static const char xml[] =
        "<?xml version='1.0'?><s:GetRecordsResponse xmlns:s='http://www.opengis.net/cat/csw/2.0.2'>"
        "<s:SearchStatus timestamp='1'/><s:SearchResults numberOfRecordsMatched='6'>" X
        "<d:title>T</d:title>" X_END "</s:SearchResults></s:GetRecordsResponse>";
    struct fc_rdf_diagnostics odds = {};
    struct fc_rdf *rdf = read_as(FC_RDF_XML, fc_span_str(xml), nullptr, &odds);
    (void)state;
    check_told(xml, &odds, 0, 0, nullptr);
    check_says(xml, rdf,
               T "d:title 'T' . [] a <" FC_HYDRA "Collection> ; <" FC_HYDRA "totalItems> '6' .");
    fc_rdf_destroy(rdf);
}

/* Only XML says in which letters it is. */
static void letters_of_western_europe(void **state)
{
    static const char xml[] =
        "<?xml version='1.0' encoding='ISO-8859-1'?>" X "<d:title>B\xe4ume \x80</d:title>" X_END;
    struct fc_rdf_diagnostics odds = {};
    struct fc_error fault;
    (void)state;
    struct fc_rdf *rdf = read_as(FC_RDF_XML, fc_span_str(xml), nullptr, &odds);
    check_says(xml, rdf, T "d:title 'B\xc3\xa4ume \xe2\x82\xac' .");
    fc_rdf_destroy(rdf);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(
        fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(T "d:title 'B\xe4' ."), nullptr, &odds, &fault),
        FC_E_FORMAT);
    assert_non_null(strstr(fault.text, "not UTF-8"));
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
}

/* As editors of Windows save it, with a mark and without; some only say so. */
static void units_of_two_bytes(void **state)
{
    static const char says[] =
        "<?xml version='1.0' encoding='utf-16'?>" X "<d:title>T</d:title>" X_END;
    static const char turtle[] = T "d:title 'T' .";
    (void)state;
    for (unsigned i = 0; i < 6; i++) { /* two orders, three beginnings */
        const char *text = i / 2 == 2 ? turtle : says;
        struct fc_buf wide = {};
        struct fc_rdf_diagnostics odds = {};
        if (i / 2 > 0)
            fc_buf_append(&wide, i % 2 ? "\xfe\xff" : "\xff\xfe", 2);
        for (const char *c = text; *c; c++) {
            const char unit[3] = {0, *c, 0};
            fc_buf_append(&wide, i % 2 ? unit : unit + 1, 2);
        }
        struct fc_rdf *rdf = read_as(text == turtle ? FC_RDF_TURTLE : FC_RDF_XML,
                                     fc_buf_span(&wide), nullptr, &odds);
        check_says(text, rdf, turtle);
        check_told(text, &odds, 0, 0, nullptr);
        fc_rdf_destroy(rdf);
        fc_buf_finish(&wide);
    }
    struct fc_rdf *rdf = read_as(FC_RDF_XML, fc_span_str(says), nullptr, nullptr);
    check_says(says, rdf, turtle);
    fc_rdf_destroy(rdf);
}

static void utf8_may_follow_latin1(void **state)
{
    (void)state;
    static const char xml[] =
        "<?xml version='1.0' encoding='ISO-8859-1'?>" X "<d:title>B\xe4ume</d:title>" X_END
        "<?xml version='1.0' encoding='UTF-8'?>" X "<d:title>Wälder</d:title>" X_END;
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_rdf *rdf = read_as(FC_RDF_XML, fc_span_str(xml), nullptr, &diagnostics);
    check_says(xml, rdf, T "d:title 'Bäume', 'Wälder' .");
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_rdf_destroy(rdf);
}

static void brackets_end_a_language_tag(void **state)
{
    (void)state;
    static const char trig[] = "{<urn:a> <urn:b> ('x'@en[] 'y'@en()), 'z'@en}";
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_rdf *rdf = read_as(FC_RDF_TRIG, fc_span_str(trig), nullptr, &diagnostics);
    assert_false(fc_rdf_diagnostics_any(&diagnostics));
    fc_rdf_diagnostics_finish(&diagnostics);
    fc_rdf_destroy(rdf);
}

static void latin1_may_have_a_stylesheet(void **state)
{
    (void)state;
    static const char xml[] =
        "<?xml version='1.0' encoding='ISO-8859-1'?>"
        "<?xml-stylesheet href='a.xsl'?>" X "<d:title>B\xe4ume</d:title>" X_END;
    struct fc_rdf_diagnostics odds = {};
    struct fc_rdf *rdf = read_as(FC_RDF_XML, fc_span_str(xml), nullptr, &odds);
    check_says(xml, rdf, T "d:title 'Bäume' .");
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
}

static void xml_properties_may_end_in_any_letter(void **state)
{
    (void)state;
    static const char turtle[] = T "<http://e/café> 'x'; <http://e/1名前> 'y' .";
    struct fc_buf xml = {};
    struct fc_rdf *rdf = read_as(FC_RDF_TURTLE, fc_span_str(turtle), nullptr, nullptr);
    assert_int_equal(fc_rdf_xml_open(&xml), FC_OK);
    assert_int_equal(fc_rdf_xml_nodes(rdf, 0, &xml), FC_OK);
    fc_buf_append(&xml, FC_RDF_XML_CLOSE, strlen(FC_RDF_XML_CLOSE));
    struct fc_rdf *again = read_as(FC_RDF_XML, fc_buf_span(&xml), nullptr, nullptr);
    check_says(turtle, again, turtle);
    fc_rdf_destroy(again);
    fc_rdf_destroy(rdf);
    fc_buf_finish(&xml);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_link_in_all_syntaxes),
        cmocka_unit_test(single_values),
        cmocka_unit_test(references),
        cmocka_unit_test(faults_are_summed_up),
        cmocka_unit_test(documents_that_follow_each_other),
        cmocka_unit_test(nesting_has_a_bound),
        cmocka_unit_test(an_envelope),
        cmocka_unit_test(letters_of_western_europe),
        cmocka_unit_test(units_of_two_bytes),
        cmocka_unit_test(utf8_may_follow_latin1),
        cmocka_unit_test(brackets_end_a_language_tag),
        cmocka_unit_test(latin1_may_have_a_stylesheet),
        cmocka_unit_test(xml_properties_may_end_in_any_letter),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
