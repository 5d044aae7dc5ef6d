/* Property test of the export's fast path: however a random dataset is serialised, the fast path
 * gives the JSON-LD processor's statements or declines, and the export is the same. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/formats/dcat_export/entry.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"
#include "store/util/splitmix.h"
#include "tests/support/written.h"

#define KEY         "http://e.example/1"
#define COUNT(list) (sizeof(list) / sizeof(list)[0])

enum { DATASETS = 300, SPELLINGS = 8, NODES = 4, PROPERTIES = 6, VALUES = 3 };

/* Each term has two spellings that the fast path reads, and one that it need not. */
typedef const char *const term[3];
static term properties[PROPERTIES] = {
    {"\"dct:title\"", "\"" FC_DCT "title\"", "\"dct:\\u0074itle\""},
    {"\"dct:description\"", "\"" FC_DCT "description\"", "\"dct:description\" "},
    {"\"dcat:keyword\"", "\"" FC_DCAT "keyword\"", " \"dcat:keyword\""},
    {"\"dcat:distribution\"", "\"" FC_DCAT "distribution\"", "\"dcat:distribution\""},
    {"\"dct:issued\"", "\"" FC_DCT "issued\"", "\"dct:issued\""},
    {"\"http://e.example/p\"", "\"http://e.example/p\"", "\"http:\\/\\/e.example\\/p\""},
};
static term literals[] = {
    {"\"a\"", "\"a\"", "{\"@value\":\"a\"}"},
    {"\"\\\"ä\\n\"", "\"\\\"ä\\n\"", "\"\\u0022\\u00e4\\u000a\""},
    {"\"dct:title\"", "\"dct:title\"", "{\"@value\":\"dct:title\",\"@type\":\"xsd:string\"}"},
    {"{\"@value\":\"a\",\"@language\":\"de\"}", "{\"@value\":\"a\",\"@language\":\"de\"}",
     "{\"@language\":\"de\",\"@value\":\"a\"}"},
    {"{\"@value\":\"7\",\"@type\":\"xsd:integer\"}",
     "{\"@value\":\"7\",\"@type\":\"" FC_XSD "integer\"}", "7"},
};
static const char *const ids[NODES] = {"\"" KEY "\"", "\"_:x\"", "\"urn:x:2\"", "\"_:y\""};
static term types[] = {
    {"\"dcat:Dataset\"", "\"" FC_DCAT "Dataset\"", "[ \"dcat:Dataset\" ]"},
    {"\"dcat:Distribution\"", "[\"" FC_DCAT "Distribution\"]", "\"dcat:Distribution\" "},
};

struct dataset {
    unsigned counts[NODES][PROPERTIES];
    unsigned values[NODES][PROPERTIES][VALUES]; /* a literal, or after those a node */
};

struct writer {
    const struct dataset *dataset;
    uint64_t *random;
    bool unusual; /* also use the spellings that the fast path declines */
    bool written[NODES];
    struct fc_buf out;
};

static unsigned below(uint64_t *random, size_t bound)
{
    return (unsigned)(fc_splitmix_next(random) % bound);
}

static void invent(struct dataset *dataset, uint64_t *random)
{
    for (unsigned n = 0; n < NODES; n++) {
        for (unsigned p = 0; p < PROPERTIES; p++) {
            bool required = n == 0 && p < 2; /* the title and the description */
            dataset->counts[n][p] = required + below(random, VALUES);
            for (unsigned v = 0; v < VALUES; v++)
                dataset->values[n][p][v] = below(random, COUNT(literals) + (p < 2 ? 0 : NODES));
        }
    }
}

static void put(struct writer *w, const char *text)
{
    fc_buf_append(&w->out, text, strlen(text));
}

static bool sometimes(struct writer *w)
{
    return w->unusual && below(w->random, 24) == 0;
}

static void put_term(struct writer *w, term spellings)
{
    put(w, spellings[sometimes(w) ? 2 : below(w->random, 2)]);
}

static void put_node(struct writer *w, unsigned node);

static void put_value(struct writer *w, unsigned value)
{
    unsigned node = value - (unsigned)COUNT(literals);
    if (value < COUNT(literals)) {
        put_term(w, literals[value]);
    } else if (!w->written[node] && sometimes(w)) {
        put_node(w, node);
    } else {
        put(w, "{\"@id\":");
        put(w, ids[node]);
        put(w, "}");
    }
}

static void put_property(struct writer *w, unsigned node, unsigned property)
{
    unsigned count = w->dataset->counts[node][property], first = below(w->random, VALUES);
    unsigned repeats = below(w->random, 2);
    bool set = sometimes(w);
    put_term(w, properties[property]);
    put(w, set ? ":{\"@set\":" : ":");
    put(w, count + repeats > 1 ? "[" : "");
    for (unsigned i = 0; i < count + repeats; i++) {
        put(w, i ? "," : "");
        put_value(w, w->dataset->values[node][property][(first + i) % count]);
    }
    put(w, count + repeats > 1 ? "]" : "");
    put(w, set ? "}" : "");
}

static void put_node(struct writer *w, unsigned node)
{
    unsigned first = below(w->random, PROPERTIES);
    bool nested = false;
    w->written[node] = true;
    put(w, "{\"@id\":");
    put(w, ids[node]);
    put(w, ",\"@type\":");
    put_term(w, types[node > 0]);
    for (unsigned i = 0; i < PROPERTIES; i++) {
        unsigned property = (first + i) % PROPERTIES;
        if (w->dataset->counts[node][property] > 0) {
            bool nest = !nested && sometimes(w);
            nested |= nest;
            put(w, nest ? ",\"@nest\":{" : ",");
            put_property(w, node, property);
            put(w, nest ? "}" : "");
        }
    }
    put(w, "}");
}

static void put_document(struct writer *w)
{
    unsigned first = below(w->random, NODES);
    assert_int_equal(fc_rdf_json_head(&w->out), FC_OK);
    put_node(w, 0);
    for (unsigned i = 0; i < NODES; i++) {
        if (!w->written[(first + i) % NODES]) {
            put(w, ",");
            put_node(w, (first + i) % NODES);
        }
    }
    put(w, "]}\n");
}

/* The exported statements, in a form that does not depend on their order or labels. */
static void export_to(struct fc_span document, struct fc_buf *out)
{
    const struct fc_dcat_entry entry = {.key = fc_span_str(KEY), .content = document};
    struct fc_json *json = fc_json_create();
    struct fc_rdf *rdf;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_dcat_entry_describe(rdf, &entry, nullptr), FC_OK);
    fc_rdf_sort(rdf);
    fc_json_array(json, nullptr);
    assert_int_equal(fc_rdf_json_nodes(json, rdf, fc_rdf_find_iri(rdf, KEY), "b", nullptr), FC_OK);
    fc_json_end(json);
    fc_buf_clear(out);
    assert_int_equal(fc_json_write(json, out), FC_OK);
    fc_buf_append(out, "", 1);
    fc_json_destroy(json);
    fc_rdf_destroy(rdf);
}

static void spellings_give_the_same_export(void **state)
{
    struct fc_buf expected = {}, found = {};
    uint64_t random = 1;
    unsigned fast = 0;
    (void)state;
    for (unsigned i = 0; i < DATASETS; i++) {
        struct dataset dataset;
        invent(&dataset, &random);
        for (unsigned k = 0; k < SPELLINGS; k++) {
            struct writer w = {.dataset = &dataset, .random = &random, .unusual = k % 2};
            const char *fault;
            put_document(&w);
            fast += fc_test_written(fc_span_str(KEY), fc_buf_span(&w.out), &fault);
            export_to(fc_buf_span(&w.out), k == 0 ? &expected : &found);
            if (fault || (k > 0 && !fc_span_eq(fc_buf_span(&expected), fc_buf_span(&found)))) {
                fail_msg("%s: %.*s", fault ? fault : "another export", (int)w.out.len,
                         (const char *)w.out.data);
            }
            fc_buf_finish(&w.out);
        }
    }
    assert_in_range(fast, DATASETS * SPELLINGS / 2, DATASETS * SPELLINGS * 3 / 4);
    fc_buf_finish(&expected);
    fc_buf_finish(&found);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(spellings_give_the_same_export)};
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
