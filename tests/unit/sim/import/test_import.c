/* Each case is a small file and what must be read from it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "sim/import/import.h"
#include "sim/topology/priv.h"
#include "store/util/append.h"
#include "tests/support/data.h"
#include "tests/support/topology.h"

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

struct example {
    const char *text;
    const char *read;  /* "FORMAT: A[/COUNTRY]-B=MICROSECONDS[@MBIT] ...", or a part of the error */
    const char *notes; /* their kinds; NULL: the file is refused */
    const char *file;
    struct fc_import_options options;
};

static void put_site(struct fc_buf *out, const char *before, const struct fc_site *site)
{
    fc_buf_text(out, before);
    fc_buf_text(out, site->name);
    fc_buf_text(out, site->country[0] ? "/" : "");
    fc_buf_text(out, site->country);
}

static void assert_read(const struct fc_topology *topology, const struct example *example)
{
    struct fc_buf read = {}, notes = {};
    char number[32];
    fc_buf_text(&read, topology->format);
    fc_buf_text(&read, ":");
    for (uint64_t i = 0; i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        put_site(&read, " ", &topology->sites[edge->a]);
        put_site(&read, "-", &topology->sites[edge->b]);
        snprintf(number, sizeof number, "=%u", edge->latency_us);
        fc_buf_text(&read, number);
        snprintf(number, sizeof number, "@%g", (double)edge->bandwidth_bps / 1e6);
        fc_buf_text(&read, edge->bandwidth_bps ? number : "");
    }
    for (uint32_t i = 0; i < topology->note_count; i++) {
        fc_buf_text(&notes, i ? " " : "");
        fc_buf_text(&notes, topology->notes[i].kind);
    }
    fc_buf_append(&read, "", 1);
    fc_buf_append(&notes, "", 1);
    if (!example->notes || strcmp((char *)read.data, example->read) != 0 ||
        strcmp((char *)notes.data, example->notes) != 0)
        fail_msg("%s\ngave \"%s\", \"%s\"", example->text, read.data, notes.data);
    fc_buf_finish(&read);
    fc_buf_finish(&notes);
}

static void assert_graphml_keeps(const struct fc_topology *topology)
{
    struct fc_buf text = {};
    struct fc_topology again;
    assert_int_equal(fc_graphml_write(topology, &text, nullptr), FC_OK);
    assert_int_equal(fc_import_bytes(fc_buf_span(&text), "copy", nullptr, 0, &again, nullptr),
                     FC_OK);
    struct fc_hash before = fc_topology_digest(topology), after = fc_topology_digest(&again);
    assert_true(fc_hash_eq(&before, &after));
    assert_int_equal(again.note_count, topology->note_count);
    for (uint32_t i = 0; i < again.note_count; i++) {
        assert_string_equal(again.notes[i].text, topology->notes[i].text);
        assert_int_equal(again.notes[i].count, topology->notes[i].count);
    }
    fc_topology_finish(&again);
    fc_buf_finish(&text);
}

static void check_bytes(const struct example *example, struct fc_span bytes)
{
    struct fc_topology topology;
    struct fc_topology_fault fault;
    if (fc_import_bytes(bytes, example->file ? example->file : "f", &example->options, 0, &topology,
                        &fault) != FC_OK) {
        if (example->notes || !strstr(fault.text, example->read))
            fail_msg("%s\ngave %s", example->text, fault.text);
        return;
    }
    assert_read(&topology, example);
    assert_graphml_keeps(&topology);
    fc_topology_finish(&topology);
}

/* An ASCII file gives the same as UTF-16 with CRLF. Cut anywhere, it is still handled. */
static void check(const struct example *examples, size_t count)
{
    for (const struct example *example = examples; example < examples + count; example++) {
        struct fc_buf wide = {};
        struct fc_topology topology;
        bool ascii = true;
        check_bytes(example, fc_span_str(example->text));
        fc_buf_text(&wide, "\xff\xfe");
        for (const char *at = example->text; *at; at++) {
            ascii &= (uint8_t)*at < 0x80;
            fc_buf_append(&wide, "\r\0", *at == '\n' ? 2 : 0);
            fc_buf_append(&wide, (char[]){*at, 0}, 2);
            if (fc_import_bytes(fc_span(example->text, (size_t)(at - example->text)), "cut",
                                &example->options, 0, &topology, nullptr) == FC_OK)
                fc_topology_finish(&topology);
        }
        if (ascii && example->notes)
            check_bytes(example, fc_buf_span(&wide));
        fc_buf_finish(&wide);
    }
}

static void edge_lists_have_any_separator(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"a,b,1.5\nb,c,2\n", "edges: a-b=1500 b-c=2000", "latency-unit"},
        {"a, b, 5 ms\nb, c, 2us\n", "edges: a-b=5000 b-c=2", ""},
        {"a;b;1,5\nb;c;2\n", "edges: a-b=1500 b-c=2000", "latency-unit"},
        {"San Jose\tLyon, FR\t7ms\n", "edges: San Jose-Lyon, FR=7000", ""},
        {"a,x b,y 7\n", "edges: a,x-b,y=7", "latency-unit"},
        {"\"a \"\"1\"\"\" \"b c\" 1ms\n", "edges: a \"1\"-b c=1000", ""},
        {"\"a\",\"b\" # a link\n", "edges: a-b=10000", "default-latency"},
        {"\"Open\" net,b,1ms\n", "edges: \"Open\" net-b=1000", ""},
        {"a:b\nb:c\n", "edges: a-b=10000 b-c=10000", "default-latency"},
        {"h:1 h:2\n", "edges: h:1-h:2=10000", "default-latency"},
        {"a -> b\n", "edges: a-b=10000", "default-latency"},
        {"a b {'delay_ms': 3, 'color': 'red'}\n", "edges: a-b=3000", "unused-edge-attributes"},
        {"K\xf6ln Bonn 1ms\n", "edges: K\xc3\xb6ln-Bonn=1000", "encoding"},
        {"a$b\n", "edges: a-b=10000", "default-latency",
         .options = {{[FC_IMPORT_SEPARATOR] = "$"}}},
        {"a$b\nb$c\n", "state the separator"},
        {"a,b\nb,c\nc d\n", "f:3: the line lacks the separator ','"},
    };
    check(examples, COUNT(examples));
}

static void columns_and_units_are_found_or_stated(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"id,Source,Target,RTT (ms),Capacity (Gbps)\n1,a,b,8,10\n", "edges: a-b=4000@10000",
         "round-trip"},
        {"city1 city2 delay\na b 3\n", "edges: a-b=3000", "header-row latency-unit"},
        {"src dst 500\n", "edges: src-dst=500", "latency-unit"},
        {"# source target delay_ms\na b 3\n", "edges: a-b=3000", ""},
        {"from,to,weight,delay_us\na,b,1,70\nb,c,1,\n", "edges: a-b=70 b-c=10000",
         "unused-edge-attributes default-latency"},
        {"from,to,km\na,b,200\n", "edges: a-b=2501", "latency-from-length"},
        {"a b 4\n", "edges: a-b=4000", "", .options = {{[FC_IMPORT_LATENCY_UNIT] = "ms"}}},
        {"a b 100 8\n", "edges: a-b=4000@100", "",
         .options = {{[FC_IMPORT_LATENCY_ATTRIBUTE] = "4",
                      [FC_IMPORT_LATENCY_UNIT] = "ms",
                      [FC_IMPORT_ROUND_TRIP] = "yes",
                      [FC_IMPORT_BANDWIDTH_ATTRIBUTE] = "3",
                      [FC_IMPORT_BANDWIDTH_UNIT] = "Mbit/s"}}},
        {"a b 4\n", "edges: a-b=7000", "unused-edge-attributes stated-latency",
         .options = {{[FC_IMPORT_LATENCY_ATTRIBUTE] = "none", [FC_IMPORT_LATENCY] = "7ms"}}},
        {"from,to,cost\na,b,4\n", "no edge has the attribute 'delay'; the file has: cost",
         .options = {{[FC_IMPORT_LATENCY_ATTRIBUTE] = "delay"}}},
    };
    check(examples, COUNT(examples));
}

static void edges_are_merged(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"a b 2ms\nb b 1ms\nb a 4ms\nc d 0ms\n", "edges: a-b=3000 c-d=1",
         "self-loops both-directions asymmetric-latencies zero-latencies disconnected"},
        {"graph [ node [ id 1 ] node [ id 2 ]\n"
         "edge [ source 1 target 2 delay \"4ms\" bandwidth \"1 Gbit\" ]\n"
         "edge [ source 2 target 1 delay \"2ms\" bandwidth \"500 Mbps\" ] ]\n",
         "gml: 1-2=2000@1500", "parallel-edges"},
    };
    check(examples, COUNT(examples));
}

static void published_lists_are_recognised(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"# serial 2\n1|2|-1|bgp\n2|3|0|mlp\n", "caida: 1-2=10000 2-3=10000",
         "unused-edge-attributes default-latency"},
        {"# Directed graph\n# Nodes: 2 Edges: 1\n# FromNodeId\tToNodeId\n0\t1\t1217567877\n",
         "snap: 0-1=10000", "unused-edge-attributes one-direction default-latency"},
        {"Bath,+UnitedKingdom1 Waco,+TX2 40\n",
         "rocketfuel: Bath,+UnitedKingdom1/GB-Waco,+TX2/US=40000", "assumed-countries",
         "latencies.intra"},
        {"Nice,+France1 Metz,+France2 2.5\n", "rocketfuel: Nice,+France1/FR-Metz,+France2/FR=10000",
         "unused-edge-attributes default-latency", "weights.intra"},
        {"-7 =192.0.2.1 r1\n1 @Nice,+France + bb (1) &1 -> <2> {-7} =r.example r0\n",
         "rocketfuel: -7-Nice,+France1/FR=10000 Nice,+France1/FR-2=10000",
         "external-routers no-country default-latency"},
        {"PK\3\4", "this is a ZIP archive"},
        {"digraph { a -> b }", "DOT format is not supported"},
    };
    check(examples, COUNT(examples));
}

static void matrices_are_read(void **state)
{
    (void)state;
    static const char all[] = "matrix: n1-n2=4000 n1-n3=6000 n2-n3=8000";
    static const char guesses[] = "round-trip latency-unit";
    static const struct example examples[] = {
        {"Source,a,b,c\na,,8,NA\nb,12,,6\nc,-1,,\n", "matrix: a-b=5000 b-c=3000",
         "latency-unit round-trip one-direction asymmetric-latencies matrix-gaps", "x-rtt-ms.csv"},
        {"latency_us,a,b\na,0,7\nb,7,0\n", "matrix: a-b=7", ""},
        {"0 4 6\n4 0 8\n6 8 0\n", all, guesses},
        {",4,6\n4,,8\n6,8,\n", all, guesses},
        {"\tn1\tn2\tn3\nn3\t6\t8\t0\nn1\t0\t4\t6\nn2\t4\t0\t8\n", all, guesses},
        {"n1 n2 n3\nn1 0 4 6\nn2 4 0 8\nn3 6 8 0\n", all, guesses},
        {"n1,n2,n3\n0,4,6\n4,0,8\n6,8,0\n", all, guesses},
        {"n1,0,4,6\nn2,4,0,8\nn3,6,8,0\n", all, guesses},
        {"0\n4 0\n6 8 0\n", all, "round-trip latency-unit one-direction"},
        {",0,1,2\n0,0,4,6\n1,4,0,8\n2,6,8,0\n", "matrix: 0-1=4000 0-2=6000 1-2=8000", guesses},
        {"1 2 3\n2 3 4\n3 1 5\n", "edges: 1-2=3 1-3=5 2-3=4", "latency-unit"},
        {",a,b,c\na,0,1,2\nb,1,0,fast\nc,2,3,0\n", "f:3: 'fast' in column 4 is not a latency"},
    };
    check(examples, COUNT(examples));
}

static void graphs_with_attributes_are_read(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"graph [ node [ id 0 label \"Z&#252;rich\" Country \"Trinidad and Tobago\" ]\n"
         "node [ id 1 label \"{x}\" Country \"Czech Republic\" ]\n"
         "node [ id 2 label \"{x}\" Country \"Atlantis\" ]\n"
         "edge [ source 0 target 1 LinkSpeed \"2.5\" LinkSpeedUnits \"G\" ]\n"
         "edge [ source 1 target 2 LinkLabel \"OC-3\" ] ]",
         "gml: Z\xc3\xbcrich/TT-{x}/CZ=10000@2500 {x}/CZ-{x}-2=10000@155.52",
         "duplicate-names unknown-countries no-country default-latency"},
        {"<?xml version=\"1.0\" encoding=\"UTF-8\"?><graphml>"
         "<key id=\"l\" for=\"edge\" attr.name=\"latency\" attr.type=\"integer\"/>"
         "<graph edgedefault=\"undirected\"><node id=\"a\"/><node id=\"b\"/>"
         "<edge source=\"a\" target=\"b\"><data key=\"l\">113</data></edge></graph></graphml>",
         "graphml: a-b=113000", "latency-unit"},
        {"{\"graph\": {\"delay_unit\": \"us\"}, \"nodes\": [{\"id\": 1}, {\"id\": 0}],\n"
         "\"edges\": [{\"source\": 0, \"target\": 1, \"delay\": 9, \"bw\": 10}]}",
         "json: 1-0=9@10", "bandwidth-unit"},
        {"{\"nodes\": [{\"name\": \"a\"}, {\"name\": \"b\", \"lat\": 91, \"lon\": 0}],\n"
         "\"links\": [{\"source\": 0, \"target\": 1, \"latency\": \"2 ms\"}]}",
         "json: a-b=2000", "invalid-coordinates"},
        {"{\"nodes\": []}", "needs an array"},
        /* An attribute of the graph may be a number or a boolean, as in GML and GraphML. */
        {"{\"graph\": {\"hop_us\": -1}, \"nodes\": [1, 2], \"links\": []}", "hop_us"},
        {"{\"graph\": {\"whole\": true, \"latency_us\": 777}, \"nodes\": [1, 2], \"links\": []}",
         "json:", ""},
        {"?SNDlib native format; type: network; version: 1.0\nNODES (\n a ( 0 0 )\n b ( 1 0 )\n)\n"
         "LINKS (\n L ( a b ) 40.0 0 0 0 ( 1 2 )\n)\nDEMANDS (\n D ( a b ) 1 2 UNLIMITED\n)\n",
         "sndlib: a-b=1835@40",
         "unused-sections assumed-degrees bandwidth-unit latency-from-coordinates"},
        {"<network><networkStructure><nodes coordinatesType=\"pixel\">"
         "<node id=\"a\"><coordinates><x>1</x><y>2</y></coordinates></node><node id=\"b\"/></nodes>"
         "<links><link id=\"L\"><source>a</source><target>b</target><preInstalledModule>"
         "<capacity>40</capacity></preInstalledModule><additionalModules><addModule>"
         "<capacity>9</capacity></addModule></additionalModules></link></links></networkStructure>"
         "<demands><demand><source>a</source><target>c</target></demand></demands></network>",
         "sndlib: a-b=10000@40",
         "unused-sections bandwidth-unit unused-node-attributes default-latency"},
        /* Three degrees of the equator are 333.6 km, or 2,504 us with the default inflation. */
        {"graph [ node [ id 0 lat 0 lon 179 ] node [ id 1 ] node [ id 2 ]\n"
         "node [ id 3 lat 0 lon -178 ] edge [ source 0 target 1 ] edge [ source 1 target 2 ]\n"
         "edge [ source 2 target 3 ] ]",
         "gml: 0-1=1835 1-2=1835 2-3=1835", "latency-from-neighbours"},
    };
    check(examples, COUNT(examples));
}

/* The counts are those of NetworkX. */
static void published_files_are_read(void **state)
{
    (void)state;
    struct fc_topology gml, graphml, matrix;
    assert_int_equal(
        fc_import_file(data_path("topologies/Geant2012.gml"), nullptr, 0, &gml, nullptr), FC_OK);
    assert_int_equal(
        fc_import_file(data_path("topologies/Geant2012.graphml"), nullptr, 0, &graphml, nullptr),
        FC_OK);
    struct fc_hash one = fc_topology_digest(&gml), other = fc_topology_digest(&graphml);
    assert_true(fc_hash_eq(&one, &other));
    assert_int_equal(gml.node_count, 40);
    assert_int_equal(gml.edge_count, 61);
    assert_int_equal(fc_import_file(data_path("topologies/azure-europe-rtt-ms.csv"), nullptr, 0,
                                    &matrix, nullptr),
                     FC_OK);
    assert_int_equal(fc_topology_latency_us(&matrix, topology_find(&matrix, "UK South"),
                                            topology_find(&matrix, "UK West")),
                     3750); /* round trips of 7 and 8 ms */
    fc_topology_finish(&gml);
    fc_topology_finish(&graphml);
    fc_topology_finish(&matrix);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(edge_lists_have_any_separator),
        cmocka_unit_test(columns_and_units_are_found_or_stated),
        cmocka_unit_test(edges_are_merged),
        cmocka_unit_test(published_lists_are_recognised),
        cmocka_unit_test(matrices_are_read),
        cmocka_unit_test(graphs_with_attributes_are_read),
        cmocka_unit_test(published_files_are_read),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
