/* What of a catalogue becomes an entry, and whether a file is a whole catalogue. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/pagination.h"
#include "node/formats/dcat_import/split.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"

#define P                                                                                          \
    "@prefix c: <http://www.w3.org/ns/dcat#> . @prefix d: <http://purl.org/dc/terms/> . "          \
    "@prefix h: <http://www.w3.org/ns/hydra/core#> . @prefix t: <https://w3id.org/tree#> . "       \
    "@prefix f: <http://xmlns.com/foaf/0.1/> . "

static struct fc_rdf *read_turtle(const char *text)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(text), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%s\n%u: %s", text, fault.line, fault.text);
    fc_rdf_sort(rdf);
    assert_int_equal(fc_dcat_listed_classes(rdf), FC_OK);
    assert_int_equal(fc_dcat_listed_assign_iris(rdf), FC_OK);
    return rdf;
}

struct given {
    char iris[256], faults[256], *last;
};
static void add(char out[256], const char *name)
{
    size_t len = strlen(out);
    fc_rdf_snprintf(out + len, 256 - len, "%s ", name);
}
static enum fc_err keep(void *ctx, const char *iri, struct fc_span document)
{
    struct given *given = ctx;
    struct fc_document about;
    add(given->iris, iri);
    free(given->last);
    given->last = (char *)fc_span_dup(document);
    assert_int_equal(fc_document_read(document, &about, nullptr), FC_OK);
    assert_string_equal(about.key, iri); /* whatever else is in it */
    fc_document_finish(&about);
    return FC_OK;
}
static void note(void *ctx, const char *name, const char *text)
{
    struct given *given = ctx;
    (void)text;
    add(given->faults, name);
}
static void note_bare(void *ctx, const char *iri)
{
    note(ctx, iri, "");
}

/* An entry's document holds what has no name and belongs to it, of whatever class. */
static void what_has_no_name(void **state)
{
    static const struct {
        const char *text, *iris, *faults, *in, *out;
    } cases[] = {
        {"<urn:1> a c:Dataset ; c:distribution [ c:accessService [ a c:DataService ;"
         " d:title 'wms' ] ] .",
         "urn:1 ", "", "wms", nullptr},
        {"<urn:1> a c:DataService ; c:servesDataset [ a c:Dataset ; d:title 'served' ] .", "urn:1 ",
         "", "served", nullptr},
        {"<urn:1> a c:Dataset ; d:source [ a c:Catalog ; d:title 'portal' ] ;"
         " c:inSeries [ a c:DatasetSeries ; d:title 'series' ] .",
         "urn:1 ", "", "portal", nullptr},
        {"<urn:1> a c:Dataset ; d:isPartOf _:c . _:c a c:Catalog ; d:title 'frame' ;"
         " c:dataset <urn:1>, <urn:2> . <urn:2> a c:Dataset .",
         "urn:1 urn:2 ", "", "urn:2", "frame"},
        {"<urn:1> a c:Dataset ; f:isPrimaryTopicOf [ a c:CatalogRecord ; f:primaryTopic <urn:1> ;"
         " d:title 'record' ] .",
         "urn:1 ", "", "urn:1", "record"},
        {"<urn:c> a c:Catalog ; c:dataset [ a c:Dataset ; d:title 'lost' ;"
         " d:source [ a c:Dataset ; d:title 'with it' ] ] .",
         "", "\"lost\" ", nullptr, nullptr},
        {"<urn:c> a c:Catalog ; c:dataset [ d:identifier 'urn:1' ; d:title 'named' ],"
         " [ d:identifier '2' ; d:title 'two' ], [ d:identifier 'urn:t' ; d:title 'other' ] ."
         "<urn:t> d:title 'taken' .",
         "urn:1 ", "\"two\" \"other\" ", "named", nullptr},
        {"_:a a c:Dataset ; d:title 'a' ; d:source _:b . _:b a c:Dataset ; d:source _:a .", "",
         "\"a\" ", nullptr, nullptr},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[1024];
        struct given given = {.iris = ""};
        struct fc_dcat_split split = {&given, keep, note};
        fc_rdf_snprintf(text, sizeof text, P "%s", cases[i].text);
        struct fc_rdf *rdf = read_turtle(text);
        assert_int_equal(fc_dcat_split(rdf, &split), FC_OK);
        if (strcmp(given.iris, cases[i].iris) != 0 || strcmp(given.faults, cases[i].faults) != 0 ||
            (cases[i].in && !strstr(given.last, cases[i].in)) ||
            (cases[i].out && strstr(given.last, cases[i].out)))
            fail_msg("%s: %s; %s; %s", text, given.iris, given.faults, given.last);
        free(given.last);
        fc_rdf_destroy(rdf);
    }
}

/* So many that several threads make their documents: each comes in its turn, with what was done
 * ahead, and is what it would be alone. */
struct turns {
    unsigned next, with, without, known;
    struct fc_span only; /* the document of one */
    unsigned number;
    atomic_int held;
};
static void *read_ahead(void *ctx, const char *iri, struct fc_span document,
                        const struct fc_dcat_source *source)
{
    struct turns *turns = ctx;
    (void)document;
    assert_true(source->work > 0);
    if (iri[strlen(iri) - 1] == '3') /* nothing is to be done with these */
        return nullptr;
    atomic_fetch_add(&turns->held, 1);
    return strdup(iri);
}
static struct turns *forgetting;
static void forget(void *made)
{
    atomic_fetch_sub(&forgetting->held, 1);
    free(made);
}
static enum fc_err in_turn(void *ctx, const char *iri, struct fc_span document)
{
    struct turns *turns = ctx;
    char wanted[32];
    fc_rdf_snprintf(wanted, sizeof wanted, "urn:%05u", turns->next++);
    assert_string_equal(iri, wanted);
    assert_non_null(memmem(document.data, document.len, iri, strlen(iri)));
    if (turns->next - 1 == turns->number)
        turns->only = fc_span(fc_span_dup(document), document.len);
    turns->without++;
    return turns->next == 9000 ? FC_E_CLOSED : FC_OK;
}
static enum fc_err in_turn_with(void *ctx, const char *iri, struct fc_span document, void *made)
{
    struct turns *turns = ctx;
    assert_string_equal(made, iri);
    forget(made);
    turns->with++;
    turns->without--;
    return in_turn(ctx, iri, document);
}
static bool is_known(void *ctx, const char *iri, struct fc_dcat_source *source)
{
    (void)ctx;
    source->work = 1;
    return iri[strlen(iri) - 1] == '7' && !fc_hash_is_zero(&source->statements);
}
static enum fc_err known_in_turn(void *ctx, const char *iri)
{
    struct turns *turns = ctx;
    turns->known++;
    turns->without--;
    return in_turn(ctx, iri, fc_span_str(iri));
}
static void no_fault(void *ctx, const char *name, const char *text)
{
    (void)ctx;
    fail_msg("%s: %s", name, text);
}

static struct turns split_many(unsigned from, unsigned to, unsigned number, enum fc_err wanted)
{
    struct turns turns = {.next = from, .number = number};
    const struct fc_dcat_split split = {&turns,       in_turn, no_fault, read_ahead,
                                        in_turn_with, forget,  is_known, known_in_turn};
    struct fc_buf text = {};
    forgetting = &turns;
    fc_buf_append(&text, P, strlen(P));
    for (unsigned i = from; i < to; i++) {
        char more[256];
        fc_rdf_snprintf(more, sizeof more,
                        "<urn:%05u> a c:Dataset ; d:title 'number %u' ; d:publisher <urn:o%u> ;"
                        " c:distribution [ d:title 'a' ] , [ d:title 'b%u' ] ."
                        "<urn:o%u> f:name 'o' .\n",
                        i, i, i % 7, i, i % 7);
        fc_buf_append(&text, more, strlen(more));
    }
    fc_buf_append(&text, "", 1);
    struct fc_rdf *rdf = read_turtle((const char *)text.data);
    assert_int_equal(fc_dcat_split(rdf, &split), wanted);
    assert_int_equal(turns.held, 0);
    fc_rdf_destroy(rdf);
    fc_buf_finish(&text);
    return turns;
}

static void many_are_given_in_turn(void **state)
{
    (void)state;
    struct turns all = split_many(0, 7000, 4321, FC_OK);
    assert_int_equal(all.next, 7000);
    assert_int_equal(all.without, 700);
    assert_int_equal(all.known, 700);
    assert_int_equal(all.with, 5600);
    struct turns one = split_many(4321, 4322, 4321, FC_OK);
    assert_true(fc_span_eq(all.only, one.only));
    struct turns stopped = split_many(5000, 12000, 5000, FC_E_CLOSED);
    assert_int_equal(stopped.next, 9000); /* what was made beyond it is forgotten */
    free((void *)(uintptr_t)all.only.data);
    free((void *)(uintptr_t)one.only.data);
    free((void *)(uintptr_t)stopped.only.data);
}

static void what_is_listed(void **state)
{
    struct given given = {.iris = ""};
    struct fc_rdf *rdf = read_turtle(
        P "<urn:c> a c:Catalog ; c:dataset <urn:1>, <urn:2>, <urn:s>, <urn:none> ;"
          " c:service <urn:w>, <urn:nothing> ; c:resource <urn:r> . <urn:1> a c:Dataset ."
          "<urn:2> d:title 'two' . <urn:s> a c:DatasetSeries . <urn:w> d:title 'w' ."
          "<urn:r> d:title 'r' . <urn:tool> a <urn:Tool> ; c:inCatalog <urn:c> ."
          "<urn:x> a <urn:Tool> .");
    (void)state;
    assert_int_equal(fc_dcat_count(rdf), 6);
    assert_true(fc_dcat_has(rdf, "urn:2") && fc_dcat_has(rdf, "urn:r"));
    assert_true(fc_dcat_has(rdf, "urn:tool") && !fc_dcat_has(rdf, "urn:x"));
    assert_true(fc_rdf_has_type(rdf, fc_rdf_find_iri(rdf, "urn:w"),
                                "http://www.w3.org/ns/dcat#DataService"));
    assert_false(
        fc_rdf_has_type(rdf, fc_rdf_find_iri(rdf, "urn:s"), "http://www.w3.org/ns/dcat#Dataset"));
    assert_int_equal(fc_dcat_listed_each_undescribed(rdf, note_bare, &given), FC_OK);
    assert_string_equal(given.faults, "urn:none urn:nothing ");
    fc_rdf_destroy(rdf);
}

static void pages_of_a_catalogue(void **state)
{
#define D(n) "<urn:" #n "> a c:Dataset . "
#define CKAN(n, more)                                                                              \
    "<http://e/c?page=" #n "> a h:PagedCollection ; h:totalItems 3 ;"                              \
    " h:itemsPerPage 1 ; h:firstPage 'http://e/c?page=1' ; " more                                  \
    " h:lastPage 'http://e/c?page=3' . " D(n)
#define UDATA(n, more)                                                                             \
    "<http://e/c> a c:Catalog, h:Collection ; h:totalItems 2 ; h:view <http://"                    \
    "e/c?page=" #n "&s=1> . <http://e/c?page=" #n "&s=1> a "                                       \
    "h:PartialCollectionView ; h:first <http://e/c?page=1&s=1> ; " more                            \
    " h:last <http://e/c?page=2&s=1> . " D(n)
#define TREE(n, more)                                                                              \
    "<http://e/f> t:view <http://e/p" #n "> . <http://e/p" #n "> a t:Node" more " . " D(n)
/* As this program writes them: the collection is called like its first page. */
#define OWN(self, n, more)                                                                         \
    "<http://e/c> a h:PagedCollection ; h:totalItems 3 ; h:itemsPerPage 1 ; h:firstPage "          \
    "<http://e/c> ; h:view <" self "> . <" self "> a h:PartialCollectionView ; " more              \
    " h:first <http://e/c> . " D(n)
#define TO(n) " ; t:relation [ t:node <http://e/p" #n "> ]"
    static const struct {
        const char *text;
        bool part;
        uint64_t page, pages;
        const char *next;
    } cases[] = {
        {D(1), false, 0, 0, nullptr},
        {CKAN(1, "h:nextPage 'http://e/c?page=2' ;"), true, 1, 3, "http://e/c?page=2"},
        {CKAN(2, "h:nextPage 'http://e/c?page=3' ; h:previousPage 'http://e/c?page=1' ;"), true, 2,
         3, "http://e/c?page=3"},
        {CKAN(3, ""), true, 3, 3, "http://e/c?page=1"},
        {CKAN(1, "h:nextPage 'http://e/c?page=2' ;") CKAN(2, "h:nextPage 'http://e/c?page=3' ;"),
         true, 0, 3, "http://e/c?page=3"},
        {CKAN(1, "h:nextPage 'http://e/c?page=2' ;") CKAN(2, "h:nextPage 'http://e/c?page=3' ;")
             CKAN(3, "h:previousPage 'http://e/c?page=2' ;"),
         false, 0, 3, nullptr},
        {UDATA(1, "h:next <http://e/c?page=2&s=1> ;"), true, 1, 2, "http://e/c?page=2&s=1"},
        {UDATA(1, "h:next <http://e/c?page=2&s=1> ;")
             UDATA(2, "h:previous <http://e/c?page=1&s=1> ;"),
         false, 0, 0, nullptr},
        {TREE(1, TO(2)), true, 0, 0, "http://e/p2"},
        {TREE(1, TO(2)) TREE(2, ""), false, 0, 0, nullptr},
        {OWN("http://e/c", 1, "h:next <http://e/c?p=x> ;"), true, 1, 3, "http://e/c?p=x"},
        {OWN("http://e/c?p=x", 2, "h:next <http://e/c?p=y> ;"), true, 0, 3, "http://e/c?p=y"},
        {OWN("http://e/c?p=y", 3, ""), true, 0, 3, "http://e/c"},
        {OWN("http://e/c", 1, "h:next <http://e/c?p=x> ;")
             OWN("http://e/c?p=x", 2, "h:next <http://e/c?p=y> ;") OWN("http://e/c?p=y", 3, ""),
         false, 0, 0, nullptr},
        /* one page that is called otherwise than the first and last; a number alone */
        {"<http://e/c> a h:PagedCollection ; h:firstPage <http://e/c?page=1> ;"
         " h:lastPage <http://e/c?page=1> . " D(1),
         false, 0, 0, nullptr},
        {"<http://e/c> a h:Collection ; h:totalItems 2 . " D(1), true, 0, 0, nullptr},
        {"<http://e/c> a h:Collection ; h:totalItems 1 . " D(1), false, 0, 0, nullptr},
        {"<urn:1> a c:Dataset, h:Collection ; h:totalItems 99 .", false, 0, 0, nullptr},
        /* all pages under one name: that there are enough shows that they are all */
        {"<http://e/c> a h:PagedCollection ; h:totalItems 2 ; h:nextPage 'http://e/c?page=2' . " D(
             1) D(2),
         false, 0, 0, nullptr},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[4096];
        struct fc_dcat_pages pages;
        fc_rdf_snprintf(text, sizeof text, P "%s", cases[i].text);
        struct fc_rdf *rdf = read_turtle(text);
        fc_dcat_pages_read(rdf, &pages);
        if (pages.part != cases[i].part ||
            (pages.part &&
             (pages.page != cases[i].page || pages.pages != cases[i].pages ||
              strcmp(pages.next ? pages.next : "", cases[i].next ? cases[i].next : "") != 0)))
            fail_msg("%s\npart %d, page %d of %d, next %s", text, pages.part, (int)pages.page,
                     (int)pages.pages, pages.next);
        fc_rdf_destroy(rdf);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_has_no_name),
        cmocka_unit_test(many_are_given_in_turn),
        cmocka_unit_test(what_is_listed),
        cmocka_unit_test(pages_of_a_catalogue),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
