/* By whose word nodes are described in an export, and that each is. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/agents.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/util/append.h"

enum { CITY, RIVAL, OLD };
static const struct fc_hash ids[] = {{{9}}, {{1}}, {{5}}};

static void make_members(struct fc_dcat_members *members)
{
    static const struct {
        const char *name, *url;
        uint64_t since_ms;
    } rows[] = {
        {"City", "https://city.example/", 300},
        {"Rival", "did:web:rival.example%3A8443:x", 200},
        {"Old", "https://user@old.example:8443/home", 100},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_certificate certificate = {.participant = ids[i],
                                                   .name = fc_span_str(rows[i].name),
                                                   .url = fc_span_str(rows[i].url),
                                                   .not_before_ms = rows[i].since_ms};
        assert_int_equal(fc_dcat_members_add(members, &certificate), FC_OK);
    }
}

static void whose_word_goes_first(void **state)
{
    static const struct {
        const char *iri;
        int first, second;
    } rows[] = {
        {"https://city.example/data/1", CITY, OLD},
        {"https://DATA.city.example:8080/1", CITY, OLD},
        {"https://notcity.example/1", OLD, CITY}, /* nobody's: who was there first */
        {"https://city.example@rival.example/1", RIVAL, CITY},
        {"https://rival.example/?https://city.example/", RIVAL, CITY},
        {"http://old.example/1", OLD, RIVAL},
        {"urn:uuid:1", OLD, RIVAL},
        {"urn:uuid:1", RIVAL, CITY},
    };
    struct fc_dcat_members members = {};
    (void)state;
    make_members(&members);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct fc_hash *a = &ids[rows[i].first], *b = &ids[rows[i].second];
        if (!fc_dcat_members_before(&members, rows[i].iri, a, b) ||
            fc_dcat_members_before(&members, rows[i].iri, b, a))
            fail_msg("%s is not %d's", rows[i].iri, rows[i].first);
    }
    const struct fc_dcat_member *named =
        fc_dcat_members_find_by_url(&members, "https://city.example/");
    assert_true(named && fc_hash_eq(&named->id, &ids[CITY]));
    assert_null(fc_dcat_members_find_by_url(&members, "https://city.example/x"));
    assert_null(fc_dcat_members_find_by_url(&members, ""));
    fc_dcat_members_finish(&members);
}

/* The city's entries. */
static const char set[] = "https://city.example/set";
static const char office[] = "https://city.example/office";
static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    (void)ctx;
    *participant = ids[CITY];
    const char *const keys[] = {set, office, "urn:a[1]", "urn:b%5B1%5D", nullptr};
    return fc_is_one_of(key, keys) ? FC_OK : FC_E_MISSING;
}
static enum fc_err find_entry(void *ctx, const struct fc_hash *participant, struct fc_span key,
                              struct fc_buf *content)
{
    static const char text[] =
        "{\"@context\":{\"v\":\"http://www.w3.org/2006/vcard/ns#\",\"d\":\"" FC_DCT "\"},"
        "\"@id\":\"https://city.example/office\",\"@type\":\"v:Organization\",\"v:fn\":\"Office\","
        "\"v:hasAddress\":{\"v:locality\":\"City\"},\"d:relation\":{\"@id\":\"urn:r\",\"v:fn\":"
        "\"R\"}}";
    (void)ctx;
    if (!fc_hash_eq(participant, &ids[CITY]) || !fc_span_eq(key, fc_span_str(office)))
        return FC_E_MISSING;
    fc_buf_append(content, text, sizeof text - 1);
    return FC_OK;
}

static struct fc_rdf *read_turtle(const char *text)
{
    char all[1024];
    struct fc_rdf *rdf;
    struct fc_error fault;
    snprintf(all, sizeof all, "@prefix p: <urn:> . @prefix dct: <%s> . %s", FC_DCT, text);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(all), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s: %s", all, fault.text);
    fc_rdf_sort(rdf);
    return rdf;
}

/* What participants say one after the other, and how many statements of each go out. */
static void each_node_once_by_its_own(void **state)
{
    static const struct {
        int who;
        const char *says;
        size_t goes;
    } rows[] = {
        {RIVAL, "<https://city.example/set> p:title 'hijacked' . <urn:own> p:a 1 .", 1},
        {RIVAL, "<https://city.example/> p:name 'hijacked' .", 0},
        {CITY,
         "<https://city.example/set> p:title 'Trees' ; p:by <https://city.example/> ."
         "<https://city.example/> p:name 'City' ; p:address [ p:street 'Main' ] .",
         5},
        {CITY, "<https://city.example/> p:name 'City' ; p:address [ p:street 'Main' ] .", 0},
        {CITY, "<https://city.example/> p:name 'City' ; p:address [ p:street 'Side' ] .", 3},
        {CITY, "<urn:own> p:a 2 ; p:b [ p:c [ p:d 1 ] ] . [] p:e 1 .", 1},
        {RIVAL, "<urn:own> p:a 3 .", 1},
        {RIVAL, "<urn:reserved> p:a 3 .", 0},
        /* Spellings that are exported as one node. */
        {RIVAL, "<urn:a%5B1%5D> p:a 1 . <urn:a%5B1]> p:a 1 . <urn:b[1]> p:a 1 .", 0},
        {CITY, "<urn:a[1]> p:a 1 . <urn:b%5B1%5D> p:a 1 . <urn:c%5B> p:a 1 .", 3},
        {RIVAL, "<urn:c[> p:a 2 .", 0},
        /* A domain is its member's, whoever comes first. A publisher there keeps its name. */
        {RIVAL,
         "<urn:d> dct:license <https://x.CITY.example/l> . <https://x.CITY.example/l> p:a 1 .", 1},
        {CITY, "<https://x.CITY.example/l> p:a 2 .", 1},
        {RIVAL, "<urn:e> dct:publisher <https://city.example/p> . <https://city.example/p> p:a 1 .",
         2},
        {RIVAL, "<https://notcity.example/p> p:a 1 .", 1},
        /* Nothing of a copy goes out. */
        {CITY, "<urn:key> p:a 1 .", 1},
        {RIVAL, "<urn:key> p:a <urn:f> . <urn:f> p:a 1 .", 0},
    };
    struct fc_dcat_members members = {};
    struct fc_dcat_described *described;
    const struct fc_dcat_others others = {&members, find_holder, nullptr};
    (void)state;
    make_members(&members);
    assert_int_equal(fc_dcat_described_create(&others, false, &described), FC_OK);
    assert_int_equal(fc_dcat_described_reserve(described, "urn:reserved"), FC_OK);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        size_t count;
        struct fc_rdf *rdf = read_turtle(rows[i].says);
        assert_int_equal(
            fc_dcat_described_take(described, rdf, fc_span_str("urn:key"), &ids[rows[i].who]),
            FC_OK);
        fc_rdf_all(rdf, &count);
        if (count != rows[i].goes)
            fail_msg("%s: %zu statements go out", rows[i].says, count);
        fc_rdf_destroy(rdf);
    }
    fc_dcat_described_destroy(described);
    fc_dcat_members_finish(&members);
}

/* Agents that are only named: from their own entry, from a certificate; what is listed is none. */
static void agents_are_described(void **state)
{
    static const struct {
        const char *says;
        size_t more;
    } rows[] = {
        {"<urn:1> dct:publisher <https://city.example/office> .", 5},
        {"<urn:2> dct:publisher <https://city.example/office> .", 0},
        {"<urn:3> dct:creator <https://city.example/> .", 2},
        {"<urn:4> dct:creator <https://nobody.example/> ; dct:relation <urn:x> .", 0},
        {"<urn:5> dct:publisher [ p:name 'own' ], 'text' .", 0},
    };
    struct fc_dcat_members members = {};
    struct fc_dcat_described *described;
    const struct fc_dcat_others others = {&members, find_holder, nullptr};
    const struct fc_contexts contexts = {nullptr, find_entry, nullptr, {{0}}};
    (void)state;
    make_members(&members);
    assert_int_equal(fc_dcat_described_create(&others, false, &described), FC_OK);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        size_t before, after;
        struct fc_rdf *rdf = read_turtle(rows[i].says);
        fc_rdf_all(rdf, &before);
        assert_int_equal(fc_dcat_agents_add(rdf, described, &others, &contexts), FC_OK);
        fc_rdf_all(rdf, &after);
        if (after - before != rows[i].more)
            fail_msg("%s: %zu more", rows[i].says, after - before);
        fc_rdf_destroy(rdf);
    }
    fc_dcat_described_destroy(described);
    fc_dcat_members_finish(&members);
}

enum { LOOPS = 500 }; /* too many to follow every path */

static void a_looped_node_is_described_once(void **state)
{
    struct fc_dcat_described *described;
    const struct fc_dcat_others others = {nullptr, find_holder, nullptr};
    (void)state;
    assert_int_equal(fc_dcat_described_create(&others, false, &described), FC_OK);
    for (int round = 0; round < 2; round++) {
        size_t count;
        struct fc_rdf *rdf = read_turtle("");
        const struct fc_rdf_term root = fc_rdf_iri(set), blank = fc_rdf_blank("b");
        assert_int_equal(fc_rdf_add(rdf, &root, &root, &blank), FC_OK);
        for (int i = 0; i < LOOPS; i++) {
            char iri[24];
            (void)snprintf(iri, sizeof iri, "urn:p%d", i);
            const struct fc_rdf_term property = fc_rdf_iri(iri);
            assert_int_equal(fc_rdf_add(rdf, &blank, &property, &blank), FC_OK);
        }
        fc_rdf_sort(rdf);
        assert_int_equal(fc_dcat_described_take(described, rdf, fc_span_str(set), &ids[CITY]),
                         FC_OK);
        fc_rdf_all(rdf, &count);
        assert_int_equal(count, round == 0 ? LOOPS + 1 : 0);
        fc_rdf_destroy(rdf);
    }
    fc_dcat_described_destroy(described);
}

/* An office whose blank node links to itself by many properties. */
static enum fc_err find_looped_entry(void *ctx, const struct fc_hash *participant,
                                     struct fc_span key, struct fc_buf *content)
{
    (void)ctx, (void)participant, (void)key;
    fc_buf_format(content, "{\"@id\":\"%s\",\"@type\":\"" FC_FOAF "Agent\",", office);
    fc_buf_text(content, "\"" FC_FOAF "name\":\"Office\",\"urn:q\":{\"@id\":\"_:b\"");
    for (int i = 0; i < LOOPS; i++)
        fc_buf_format(content, ",\"urn:p%d\":{\"@id\":\"_:b\"}", i);
    fc_buf_text(content, "}}");
    return fc_buf_check(content);
}

static void a_looped_agent_is_copied(void **state)
{
    struct fc_dcat_described *described;
    const struct fc_dcat_others others = {nullptr, find_holder, nullptr};
    const struct fc_contexts contexts = {nullptr, find_looped_entry, nullptr, {{0}}};
    struct fc_rdf *rdf = read_turtle("p:a dct:publisher <https://city.example/office> .");
    size_t count;
    (void)state;
    assert_int_equal(fc_dcat_described_create(&others, false, &described), FC_OK);
    assert_int_equal(fc_dcat_agents_add(rdf, described, &others, &contexts), FC_OK);
    fc_rdf_all(rdf, &count);
    assert_int_equal(count, LOOPS + 4);
    fc_rdf_destroy(rdf);
    fc_dcat_described_destroy(described);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(whose_word_goes_first),
        cmocka_unit_test(each_node_once_by_its_own),
        cmocka_unit_test(agents_are_described),
        cmocka_unit_test(a_looped_node_is_described_once),
        cmocka_unit_test(a_looped_agent_is_copied),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
