/* Every sample document gets the same description whether its graph is written nested or flat. The
 * two forms also differ in the order of their nodes and in the labels of their blank nodes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/render/description.h"
#include "store/model/description/buyer_filters.h"
#include "store/model/document/text.h"
#include "store/util/append.h"
#include "tests/support/data.h"
#include "tests/support/golden.h"

/* -- writing a graph in either layout ---------------------------------------------------------- */

struct writer {
    const struct fc_statements *statements;
    struct fc_json *json;
    bool *is_written; /* by node number */
    bool is_flat;
};

static void write_id(const struct writer *writer, const struct fc_stmt_node *node)
{
    char label[32];
    if (node->id && fc_iri_ok(node->id)) {
        fc_json_text(writer->json, "@id", node->id);
        return;
    }
    (void)snprintf(label, sizeof label, "_:b%u",
                   writer->is_flat ? writer->statements->node_count - node->number : node->number);
    fc_json_text(writer->json, "@id", label);
}

static const char *name_of(const struct fc_stmt_name *name)
{
    return name->iri ? name->iri : name->local;
}

static void write_literal(struct fc_json *json, const struct fc_stmt_value *value)
{
    fc_json_object(json, nullptr);
    if (value->kind == FC_STMT_STRING)
        fc_json_text(json, "@value", value->text);
    else
        fc_json_made(json, "@value", fc_span_str(value->text));
    if (value->language)
        fc_json_text(json, "@language", value->language);
    else if (value->kind == FC_STMT_JSON || value->datatype)
        fc_json_text(json, "@type", value->kind == FC_STMT_JSON ? "@json" : value->datatype);
    fc_json_end(json);
}

static void write_node(const struct writer *writer, const struct fc_stmt_node *node,
                       bool may_describe);

/* NOLINTNEXTLINE(misc-no-recursion): each node is described once */
static void write_values(const struct writer *writer, const char *key,
                         const struct fc_stmt_value *value)
{
    fc_json_array(writer->json, key);
    for (; value; value = value->next) {
        if (value->kind == FC_STMT_NODE) {
            write_node(writer, value->node, !writer->is_flat);
        } else if (value->kind == FC_STMT_LIST) {
            fc_json_object(writer->json, nullptr);
            write_values(writer, "@list", value->items);
            fc_json_end(writer->json);
        } else {
            write_literal(writer->json, value);
        }
    }
    fc_json_end(writer->json);
}

/* NOLINTNEXTLINE(misc-no-recursion): each node is described once */
static void write_node(const struct writer *writer, const struct fc_stmt_node *node,
                       bool may_describe)
{
    fc_json_object(writer->json, nullptr);
    write_id(writer, node);
    if (may_describe && !writer->is_written[node->number]) {
        writer->is_written[node->number] = true;
        fc_json_array(writer->json, "@type");
        for (uint32_t i = 0; i < node->type_count; i++)
            fc_json_text(writer->json, nullptr, name_of(&node->types[i]));
        fc_json_end(writer->json);
        for (const struct fc_stmt_property *each = node->properties; each; each = each->next)
            write_values(writer, name_of(&each->name), each->values);
    }
    fc_json_end(writer->json);
}

static void write_at_top(const struct writer *writer, const struct fc_stmt_node *node)
{
    if (node && !writer->is_written[node->number] && (node->properties || node->type_count > 0))
        write_node(writer, node, true);
}

/* The main subject comes first in both layouts, because an entry's key is taken from the JSON as
 * written. */
static void write_graph(const struct fc_document *document, bool is_flat, struct fc_buf *out)
{
    const struct fc_statements *statements = &document->statements;
    const uint32_t count = statements->node_count;
    const struct writer writer = {statements, fc_json_create(), calloc(count + 1, sizeof(bool)),
                                  is_flat};
    assert_non_null(writer.is_written);
    fc_json_array(writer.json, nullptr);
    write_at_top(&writer, statements->presentation);
    write_at_top(&writer, document->about.credential);
    write_at_top(&writer, document->about.node);
    for (uint32_t i = 0; i < count; i++)
        write_at_top(&writer, statements->nodes[is_flat ? count - 1 - i : i]);
    fc_json_end(writer.json);
    assert_int_equal(fc_json_write(writer.json, out), FC_OK);
    fc_json_destroy(writer.json);
    free(writer.is_written);
}

/* -- comparing --------------------------------------------------------------------------------- */

static void add_search_text(void *out, const struct fc_document_text *text)
{
    fc_buf_format(out, "\ntext %d: ", (int)text->tier);
    fc_buf_put(out, text->text);
}

/* Writes all that the API, the filters and the full-text search learn of a document. */
static void describe(struct fc_span text, struct fc_buf *out)
{
    struct fc_document document;
    struct fc_json *json = fc_json_create();
    assert_int_equal(fc_document_show(text, &document, add_search_text, out), FC_OK);
    /* A statement that is moved out of a credential no longer has that credential's issuer. */
    document.about.other_issuers.count = 0;
    struct fc_files files = {.content = text, .about = &document.about};
    fc_buf_format(out, "\nkind %s\n", document.kind);
    fc_desc_buyer_filters(&document.about, FC_STATUS_ACTIVE, 0, out);
    for (uint32_t i = 0; i < document.about.links.count; i++)
        fc_buf_format(out, "\nlink %s", document.about.links.items[i]);
    for (uint32_t i = 0; i < document.fact_count; i++)
        fc_buf_format(out, "\nfact %d: %s", document.facts[i].field, document.facts[i].text);
    assert_int_equal(fc_description_json(json, nullptr, &files), FC_OK);
    assert_int_equal(fc_json_write(json, out), FC_OK);
    fc_buf_append(out, "", 1);
    fc_json_destroy(json);
    fc_document_finish(&document);
}

struct tally {
    unsigned compared, different;
    struct fc_buf last; /* the description of the last document's flat form */
};

static void compare_layouts(struct tally *tally, const char *name, struct fc_span text)
{
    struct fc_document document;
    struct fc_buf nested = {}, flat = {}, expected = {};
    if (fc_document_read(text, &document, nullptr) != FC_OK)
        return;
    write_graph(&document, false, &nested);
    write_graph(&document, true, &flat);
    describe(fc_buf_span(&nested), &expected);
    fc_buf_clear(&tally->last);
    describe(fc_buf_span(&flat), &tally->last);
    tally->compared++;

    const char *left = (const char *)expected.data, *right = (const char *)tally->last.data;
    if (strcmp(left, right) != 0) {
        enum { BEFORE = 60, SHOWN = 240 };
        size_t at = 0;
        while (left[at] == right[at])
            at++;
        at = at > BEFORE ? at - BEFORE : 0;
        print_error("%s\nnested: %.*s\nflat:   %.*s\n", name, SHOWN, left + at, SHOWN, right + at);
        tally->different++;
    }
    fc_buf_finish(&nested);
    fc_buf_finish(&flat);
    fc_buf_finish(&expected);
    fc_document_finish(&document);
}

/* Compares every document in a file or below a folder. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the depth of the folders */
static void compare_files(struct tally *tally, const char *path)
{
    DIR *folder = opendir(path);
    if (!folder) {
        struct fc_buf text = {};
        assert_true(fc_golden_read(path, &text));
        compare_layouts(tally, path, fc_buf_span(&text));
        fc_buf_finish(&text);
        return;
    }
    for (const struct dirent *entry = readdir(folder); entry; entry = readdir(folder)) {
        char inner[PATH_MAX];
        (void)snprintf(inner, sizeof inner, "%s/%s", path, entry->d_name);
        if (entry->d_name[0] != '.')
            compare_files(tally, inner);
    }
    closedir(folder);
}

static void conclude(struct tally *tally, unsigned compared_min)
{
    fc_buf_finish(&tally->last);
    assert_in_range(tally->compared, compared_min, UINT_MAX);
    assert_int_equal(tally->different, 0);
}

static void our_samples(void **state)
{
    struct tally tally = {};
    (void)state;
    compare_files(&tally, FEDCAT_SOURCE_DIR "/node/samples");
    compare_files(&tally, FEDCAT_SOURCE_DIR "/node/examples/clouds");
    compare_files(&tally, FEDCAT_SOURCE_DIR "/tests/fuzz/corpus/fuzz_document");
    conclude(&tally, 100);
}

static void published_documents(void **state)
{
    struct tally tally = {};
    (void)state;
    compare_files(&tally, data_path("gaia-x/loire"));
    compare_files(&tally, data_path("gaia-x/tagus"));
    compare_files(&tally, data_path("dsp-2025-1/example"));
    compare_files(&tally, data_path("dcat-ap-3.0.1/example"));
    conclude(&tally, 20);
}

/* -- graphs in which the layout could change the law ------------------------------------------- */

#define OFFICES  "'legalAddress':{'countryCode':'FR'},'headquartersAddress':{'countryCode':'FR'}"
#define PROVIDER "'providedBy':{'name':'Nuage'," OFFICES "}"
#define IN_USA   "'location':{'countryCode':'US'}"

static void companies_and_sites(void **state)
{
    static const struct {
        const char *members, *expected;
    } rows[] = {
        /* Only one of a company's mentions has its offices, or its parent. */
        {"'providedBy':[{'name':'Nuage'},{'name':'Nuage'," OFFICES "}]", "jurisdiction-only:EU"},
        {"'providedBy':{'name':'Nuage'},'publisher':{'name':'Nuage'," OFFICES "}",
         "jurisdiction-only:EU"},
        {PROVIDER ",'publisher':{'name':'Nuage','subOrganisationOf':{'name':'Big','country':'US'}}",
         "jurisdiction-only:FR,US"},
        /* A node with nothing but a name refers to another entry. */
        {"'providedBy':{'name':'Nuage'," OFFICES "},'offers':{'@id':'urn:price','name':'Small'}",
         "link urn:price"},
        /* Another party's resource is no site of the offer. */
        {PROVIDER ",'contactPoint':{'owns':{'@type':'PhysicalResource'," IN_USA "}}",
         "jurisdiction-only:EU"},
        {PROVIDER ",'proof':{'note':'not for the search'}", "jurisdiction-only:EU"},
    };
    struct tally tally = {};
    unsigned unexpected = 0;
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char text[512];
        (void)snprintf(text, sizeof text, "{'@id':'urn:x','@type':'ServiceOffering',%s}",
                       rows[i].members);
        for (char *quote = strchr(text, '\''); quote; quote = strchr(quote, '\''))
            *quote = '"';
        compare_layouts(&tally, text, fc_span_str(text));
        if (!strstr((const char *)tally.last.data, rows[i].expected)) {
            print_error("%s\nlacks %s\n", text, rows[i].expected);
            unexpected++;
        }
    }
    conclude(&tally, sizeof rows / sizeof rows[0]);
    assert_int_equal(unexpected, 0);
}

/* A resource may refer to the offer, which is then not the graph's root. */
static void an_offer_that_is_referred_to(void **state)
{
    static const char text[] =
        "{\"claims\":[{\"@id\":\"urn:disk\",\"@type\":\"VirtualResource\","
        "\"exposedThrough\":{\"@id\":\"urn:x\"}},{\"@id\":\"urn:x\",\"@type\":\"ServiceOffering\"}]"
        ","
        "\"verifiableCredentials\":[{\"credentialSubject\":{\"type\":\"LegalParticipant\"}}]}";
    struct fc_document document;
    (void)state;
    assert_int_equal(fc_document_read(fc_span_str(text), &document, nullptr), FC_OK);
    assert_string_equal(document.subject, "urn:x");
    fc_document_finish(&document);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(our_samples),
        cmocka_unit_test(published_documents),
        cmocka_unit_test(companies_and_sites),
        cmocka_unit_test(an_offer_that_is_referred_to),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
