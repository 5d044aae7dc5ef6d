/* The canonical form of statements, against W3C's tests of it (RDFC-1.0). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/wire/rng.h"
#include "store/rdf/graph/canon.h"
#include "store/rdf/parse/read.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/json/json.h"
#include "store/util/os/file.h"
#include "tests/support/data.h"
#include "tests/support/rdf.h"

enum { TEXT_MAX = 4 * 1024 * 1024 };

static struct fc_rdf *read_nquads(struct fc_span text)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_NQUADS, text, nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%u: %s", fault.line, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

/* A zero byte is no text to us, as everywhere: it is cut out of the one test that has it. */
static void cut(struct fc_buf *text, const char *what)
{
    uint8_t *at;
    while ((at = memmem(text->data, text->len, what, strlen(what)))) {
        uint8_t *behind = at + strlen(what);
        memmove(at, behind, (size_t)(text->data + text->len - behind));
        text->len -= strlen(what);
    }
}

static void read_file(const char *name, struct fc_buf *bytes)
{
    char path[1024];
    fc_rdf_snprintf(path, sizeof path, "%s/%s", data_path("w3c/rdf-canon"), name);
    if (fc_file_read(path, TEXT_MAX, bytes) != FC_OK)
        fail_msg("%s cannot be read", path);
    cut(bytes, "\\u0000");
    cut(bytes, "\\U00000000");
}

static const char *text_of(const struct fc_json_value *value, const char *key)
{
    const char *text = fc_json_get_text(value, key);
    return text ? text : "";
}

/* {"e0":"c14n0"}: each label that was given, and what became of it. */
static bool maps(const struct fc_rdf *rdf, const uint32_t *labels, struct fc_span wanted)
{
    struct fc_json_value *map;
    size_t named = 0;
    bool same = true;
    assert_int_equal(fc_json_parse(wanted, &map, nullptr), FC_OK);
    for (uint32_t i = 0; i < fc_rdf_term_count(rdf); i++) {
        char label[16];
        if (labels[i] == UINT32_MAX)
            continue;
        fc_rdf_snprintf(label, sizeof label, "c14n%u", labels[i]);
        same =
            same && strcmp(text_of(map, (const char *)fc_rdf_term(rdf, i).text.data), label) == 0;
        named++;
    }
    for (const uint8_t *c = wanted.data; c < wanted.data + wanted.len; c++)
        named -= *c == ':';
    fc_json_free(map);
    return same && named == 0;
}

/* What is wrong; NULL: nothing. */
static const char *fail_of(const struct fc_json_value *test)
{
    const char *type = text_of(test, "type"), *failure = nullptr;
    struct fc_buf action = {}, result = {}, is = {};
    uint32_t *labels = nullptr;
    bool sha384 = strcmp(text_of(test, "hashAlgorithm"), "SHA384") == 0;
    read_file(text_of(test, "action"), &action);
    struct fc_rdf *rdf = read_nquads(fc_buf_span(&action));
    enum fc_err err =
        fc_canon(rdf, sha384 ? FC_CANON_SHA384 : FC_CANON_SHA256, FC_CANON_WORK, &is, &labels);
    if (strcmp(type, "rdfc:RDFC10NegativeEvalTest") == 0) {
        failure = err == FC_E_BOUND ? nullptr : "has no bound";
    } else if (err != FC_OK) {
        failure = fc_err_name(err);
    } else {
        read_file(text_of(test, "result"), &result);
        bool same = strcmp(type, "rdfc:RDFC10MapTest") == 0
                        ? maps(rdf, labels, fc_buf_span(&result))
                        : fc_span_eq(fc_buf_span(&is), fc_buf_span(&result));
        failure = same ? nullptr : "comes out otherwise";
    }
    free(labels);
    fc_buf_finish(&action);
    fc_buf_finish(&result);
    fc_buf_finish(&is);
    fc_rdf_destroy(rdf);
    return failure;
}

static void w3c(void **state)
{
    struct fc_buf text = {};
    struct fc_json_value *manifest;
    unsigned failed = 0;
    (void)state;
    assert_int_equal(fc_file_read(data_path("w3c/rdf-canon/manifest.jsonld"), TEXT_MAX, &text),
                     FC_OK);
    assert_int_equal(fc_json_parse(fc_buf_span(&text), &manifest, nullptr), FC_OK);
    const struct fc_json_value *entries = fc_json_get(manifest, "entries");
    for (size_t i = 0; i < fc_json_count(entries); i++) {
        const struct fc_json_value *test = fc_json_at(entries, i);
        const char *failure = fail_of(test);
        if (failure)
            print_error("%s: %s\n", text_of(test, "id"), failure);
        failed += failure != nullptr;
    }
    assert_true(fc_json_count(entries) > 60);
    assert_int_equal(failed, 0);
    fc_json_free(manifest);
    fc_buf_finish(&text);
}

/* Random statements about few nodes, most of them blank and alike: as text, in any order and with
 * other labels. */
enum { STATEMENTS = 12, NODES = 6, TEXTS = 1000 };

static void write_shuffled(struct fc_rng *rng, const uint8_t parts[STATEMENTS][4],
                           struct fc_buf *out)
{
    size_t order[STATEMENTS];
    unsigned mask = (unsigned)fc_rng_below(rng, 1000);
    for (size_t i = 0; i < STATEMENTS; i++) {
        size_t at = fc_rng_below(rng, i + 1);
        order[i] = order[at];
        order[at] = i;
    }
    for (size_t i = 0; i < STATEMENTS; i++) {
        const uint8_t *part = parts[order[i]]; /* subject, property, object, graph */
        char object[32] = "<u:o>", graph[32] = "", line[128];
        if (part[2] < NODES)
            fc_rdf_snprintf(object, sizeof object, "_:x%u", part[2] ^ mask);
        if (part[3] < 2)
            fc_rdf_snprintf(graph, sizeof graph, "_:x%u", part[3] ^ mask);
        fc_rdf_snprintf(line, sizeof line, "_:x%u <u:p%u> %s %s .\n", part[0] ^ mask, part[1],
                        object, graph);
        fc_buf_append(out, line, strlen(line));
    }
}

static void canonical(const struct fc_buf *text, struct fc_buf *out)
{
    struct fc_rdf *rdf = read_nquads(fc_buf_span(text));
    assert_int_equal(fc_canon(rdf, FC_CANON_SHA256, FC_CANON_WORK, out, nullptr), FC_OK);
    fc_rdf_destroy(rdf);
}

static void order_and_labels_do_not_matter(void **state)
{
    static const uint8_t seed[32] = {7};
    struct fc_rng rng;
    (void)state;
    fc_rng_init(&rng, seed);
    for (unsigned i = 0; i < TEXTS; i++) {
        struct fc_buf one = {}, other = {}, left = {}, right = {}, again = {};
        uint8_t parts[STATEMENTS][4];
        for (size_t k = 0; k < STATEMENTS; k++) {
            parts[k][0] = (uint8_t)fc_rng_below(&rng, NODES);
            parts[k][1] = (uint8_t)fc_rng_below(&rng, 2);
            parts[k][2] = (uint8_t)fc_rng_below(&rng, NODES + 1);
            parts[k][3] = (uint8_t)fc_rng_below(&rng, 4);
        }
        write_shuffled(&rng, parts, &one);
        write_shuffled(&rng, parts, &other);
        canonical(&one, &left);
        canonical(&other, &right);
        canonical(&left, &again);
        if (!fc_span_eq(fc_buf_span(&left), fc_buf_span(&right)) ||
            !fc_span_eq(fc_buf_span(&left), fc_buf_span(&again)))
            fail_msg("%.*s\nis %.*s", (int)one.len, (char *)one.data, (int)left.len,
                     (char *)left.data);
        fc_buf_finish(&one);
        fc_buf_finish(&other);
        fc_buf_finish(&left);
        fc_buf_finish(&right);
        fc_buf_finish(&again);
    }
}

/* Two chains each end in two leaves that are linked twice, and get the temporary labels b9 and b10.
 * The expected hash is that of the output of npm's rdf-canonize 5.0.0. */
static void labelled_leaves_are_ordered_as_text(void **state)
{
    struct fc_buf text = {}, out = {};
    (void)state;
    for (const char *chain = "ab"; *chain; chain++) {
        for (int i = 0; i < 9; i++)
            fc_buf_format(&text, "_:%c%d <urn:next3> _:%c%d .\n", *chain, i, *chain, i + 1);
        fc_buf_format(&text, "_:%c0 <urn:name> \"%c\" .\n", *chain, *chain);
        for (const char *leaf = "xy"; *leaf; leaf++)
            for (const char *link = "pq"; *link; link++)
                fc_buf_format(&text, "_:%c9 <urn:%c> _:%c%c .\n", *chain, *link, *chain, *leaf);
    }
    canonical(&text, &out);
    const struct fc_hash hash = fc_sha256(fc_buf_span(&out));
    assert_string_equal(fc_hex_of(&hash),
                        "33755e4d33798ce634ef53b5d40566c8356e71c34811df90da4870d8b71d7f11");
    fc_buf_finish(&text);
    fc_buf_finish(&out);
}

/* A ring of nodes that are all alike: each leads to the next, without end. */
static void work_has_a_bound(void **state)
{
    static const size_t lengths[] = {100, 100000};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct fc_buf text = {}, out = {};
        for (size_t k = 0; k < lengths[i]; k++) {
            char line[64];
            fc_rdf_snprintf(line, sizeof line, "_:n%zu <u:next> _:n%zu .\n", k,
                            (k + 1) % lengths[i]);
            fc_buf_append(&text, line, strlen(line));
        }
        struct fc_rdf *rdf = read_nquads(fc_buf_span(&text));
        assert_int_equal(fc_canon(rdf, FC_CANON_SHA256, FC_CANON_WORK, &out, nullptr),
                         i == 0 ? FC_OK : FC_E_BOUND);
        fc_rdf_destroy(rdf);
        fc_buf_finish(&text);
        fc_buf_finish(&out);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(w3c),
        cmocka_unit_test(order_and_labels_do_not_matter),
        cmocka_unit_test(labelled_leaves_are_ordered_as_text),
        cmocka_unit_test(work_has_a_bound),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
