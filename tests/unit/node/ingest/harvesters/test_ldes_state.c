/* What event streams come to: each thing as its newest member has it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ingest/harvesters/ldes_state.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"

#define PREFIXES                                                                                   \
    "@prefix as: <https://www.w3.org/ns/activitystreams#> . @prefix ldes: "                        \
    "<https://w3id.org/ldes#> . @prefix tree: <https://w3id.org/tree#> . @prefix dct: "            \
    "<http://purl.org/dc/terms/> . @prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix xsd: "     \
    "<http://www.w3.org/2001/XMLSchema#> . @prefix prov: <http://www.w3.org/ns/prov#> . "          \
    "@prefix : <https://data.example/> .\n"

/* The pages' state is what `expected` says, statement for statement. */
static void comes_to(const char *const pages[], const char *expected)
{
    struct fc_rdf *stream = nullptr, *state = nullptr, *wanted = nullptr;
    struct fc_error fault = {};
    char *texts[2] = {nullptr, nullptr}, text[4096];
    size_t lens[2];
    assert_int_equal(fc_rdf_create(&stream), FC_OK);
    assert_int_equal(fc_rdf_create(&wanted), FC_OK);
    for (size_t i = 0; pages[i]; i++) {
        snprintf(text, sizeof text, PREFIXES "%s", pages[i]);
        assert_int_equal(
            fc_rdf_read(stream, FC_RDF_TRIG, fc_span_str(text), nullptr, nullptr, &fault), FC_OK);
    }
    snprintf(text, sizeof text, PREFIXES "%s", expected);
    assert_int_equal(fc_rdf_read(wanted, FC_RDF_TRIG, fc_span_str(text), nullptr, nullptr, &fault),
                     FC_OK);
    struct fc_inventory inventory = {};
    assert_int_equal(fc_ldes_state_build(stream, &state, &inventory), FC_OK);
    fc_inventory_finish(&inventory);
    struct fc_rdf *graphs[2] = {state, wanted};
    for (size_t i = 0; i < 2; i++) {
        FILE *out = open_memstream(&texts[i], &lens[i]);
        assert_non_null(out);
        fc_rdf_sort(graphs[i]);
        assert_int_equal(fc_rdf_json_print(graphs[i], out), FC_OK);
        fclose(out);
    }
    assert_string_equal(texts[0], texts[1]);
    free(texts[0]);
    free(texts[1]);
    fc_rdf_destroy(stream);
    fc_rdf_destroy(state);
    fc_rdf_destroy(wanted);
}
#define COMES_TO(expected, ...) comes_to((const char *const[]){__VA_ARGS__, nullptr}, expected)

#define FEED                                                                                       \
    ":feed a ldes:EventStream ; ldes:timestampPath as:published ; ldes:versionOfPath as:object ; " \
    "tree:view <https://data.example/page> . <https://data.example/page> tree:relation [ a "       \
    "tree:LessThanRelation ; tree:node <https://data.example/old> ] .\n"
#define ACTIVITY(name, kind, object, time)                                                         \
    ":feed tree:member :" name " . :" name " a as:" kind " ; as:object :" object                   \
    " ; as:published \"" time "\"^^xsd:dateTime .\n"
#define ENTRY(name, object, title)                                                                 \
    ":" name " { :" object " a dcat:Dataset ; dct:title \"" title "\" ; dcat:distribution [ "      \
    "dct:title \"" title ", a file\" ] }\n"

static void activities(void **state)
{
    (void)state;
    COMES_TO(
        ":a a dcat:Dataset ; dct:title \"new\" ; dcat:distribution [ dct:title \"new, a file\" ]"
        " . :c a dcat:Dataset ; dct:title \"back\" ; dcat:distribution [ dct:title \"back, a "
        "file\" ] .",
        /* pages come in any order, and a time may be of another zone */
        FEED ACTIVITY("2", "Update", "a", "2026-03-01T12:00:00Z") ENTRY("2", "a", "new")
            ACTIVITY("4", "Delete", "b", "2026-03-01T12:00:00.5Z")
                ACTIVITY("6", "Update", "c", "2026-03-03T00:00:00Z") ENTRY("6", "c", "back"),
        FEED ACTIVITY("1", "Create", "a", "2026-03-01T13:30:00+02:00") ENTRY("1", "a", "old")
            ACTIVITY("3", "Create", "b", "2026-03-01T12:00:00Z") ENTRY("3", "b", "gone")
                ACTIVITY("5", "Delete", "c", "2026-03-02T00:00:00Z"));
}

/* Within a millisecond, what was written decides. */
static void close_to_each_other(void **state)
{
    (void)state;
    COMES_TO("", FEED ACTIVITY("2", "Delete", "a", "2026-03-01T12:00:00.000020Z"),
             FEED ACTIVITY("1", "Create", "a", "2026-03-01T12:00:00.000010Z")
                 ENTRY("1", "a", "gone"));
}

/* Streams of versions, without activities or graphs: the newest has the thing's name. */
static void versions(void **state)
{
    (void)state;
    COMES_TO(
        ":a a dcat:Dataset ; dct:title \"new\" ; dcat:distribution :file ; dct:modified "
        "\"2026-03-02T12:00:00Z\"^^xsd:dateTime . :file a "
        "dcat:Distribution .",
        ":s a ldes:EventStream ; ldes:timestampPath dct:modified ; ldes:versionOfPath "
        "dct:isVersionOf ; tree:member :a1, :a2 .\n"
        ":a1 a dcat:Dataset ; dct:isVersionOf :a ; dct:title \"old\" ; dct:modified "
        "\"2026-03-01T12:00:00Z\"^^xsd:dateTime .\n"
        ":a2 a dcat:Dataset ; dct:isVersionOf :a ; dct:title \"new\" ; dcat:distribution :file "
        "; dct:modified \"2026-03-02T12:00:00Z\"^^xsd:dateTime . :file a dcat:Distribution .");
}

/* A stream that names neither: its members are what it is about. */
static void plain_members(void **state)
{
    (void)state;
    COMES_TO(":a a dcat:Dataset ; dct:title \"one\" .",
             ":s a ldes:EventStream ; tree:member :a . :a a dcat:Dataset ; dct:title \"one\" .");
}

/* A thing has been where its stream is from, and where it says itself. */
static void origins(void **state)
{
    (void)state;
    COMES_TO(
        ":a a dcat:Dataset ; prov:wasInfluencedBy <urn:fedcat:federation:1>,"
        " <urn:fedcat:federation:2> . :b a dcat:Dataset ; prov:wasInfluencedBy"
        " <urn:fedcat:federation:2> . :feed prov:wasInfluencedBy <urn:fedcat:federation:2> .",
        FEED ":feed prov:wasInfluencedBy <urn:fedcat:federation:2> .\n" ACTIVITY(
            "1", "Create", "a", "2026-03-01T12:00:00Z")
            ACTIVITY("2", "Create", "b", "2026-03-01T12:00:00Z") ACTIVITY(
                "3", "Delete", "c",
                "2026-03-01T12:00:00Z") ":1 { :a a dcat:Dataset ;"
                                        " prov:wasInfluencedBy <urn:fedcat:federation:1> }\n:2 { "
                                        ":b a dcat:Dataset ."
                                        " :a prov:wasInfluencedBy <urn:fedcat:federation:3> }\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(activities), cmocka_unit_test(close_to_each_other),
        cmocka_unit_test(versions),   cmocka_unit_test(plain_members),
        cmocka_unit_test(origins),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
