/* Where catalogues are, what came from there, and where their pages lead. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "node/ingest/crawl/links.h"
#include "node/ingest/crawl/media_type.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/discover.h"
#include "node/ingest/harvesters/harvesters.h"

static void a_page_names_its_catalogue(void **state)
{
    static const struct {
        const char *page, *found;
    } cases[] = {
        {"<html><link rel=\"alternate\" type=\"text/turtle\" href=\"/catalog.ttl\">",
         "https://data.example/catalog.ttl"},
        {"<link href='c.rdf?a=1#x' TYPE='Application/RDF+XML' rel='alternate' />",
         "https://data.example/en/c.rdf?a=1"},
        {"<link rel=stylesheet href=a.css><link rel=alternate type=text/turtle href=b.ttl>",
         "https://data.example/en/b.ttl"},
        {"<link rel=\"alternate\" type=\"application/atom+xml\" href=\"/feed\">", ""},
        {"<link rel=\"alternate\" hreflang=\"fr\" href=\"/fr\">", ""},
        {"<link rel=\"alternate\" type=\"text/turtle\"", ""},
        {"<link rel=alternate type=text/turtle href='c.ttl?a=1&amp;b=2&#38;c=3&#x26;d=4'>",
         "https://data.example/en/c.ttl?a=1&b=2&c=3&d=4"},
        {"<link rel=alternate type=text/turtle href='c.ttl?a=1&copy=2&amp;amp;b&'>",
         "https://data.example/en/c.ttl?a=1&copy=2&amp;b&"},
        {"<link", ""},
        {"", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char found[FC_FETCH_URL_BYTES] = "";
        bool is =
            fc_discover_in_page("https://data.example/en/", fc_span_str(cases[i].page), found);
        assert_int_equal(is, cases[i].found[0] != 0);
        assert_string_equal(found, cases[i].found);
    }
}

/* Servers name a type by a file's ending, or not at all. */
static void a_body_is_what_it_looks_like(void **state)
{
    static const struct {
        const char *type, *url, *body;
        enum fc_rdf_syntax syntax;
    } cases[] = {
        {"text/turtle", "x", "@prefix a: <b> .", FC_RDF_TURTLE},
        {"text/turtle", "x", "<?xml version='1.0'?><rdf:RDF/>", FC_RDF_XML},
        {"text/plain", "https://a.example/c.ttl", "@prefix a: <b> .", FC_RDF_TURTLE},
        {"application/xml", "x", "\n <rdf:RDF/>", FC_RDF_XML},
        {"application/json", "x", "{}", FC_RDF_JSON_LD},
        {"application/ld+json", "x", "\xef\xbb\xbf [{}]", FC_RDF_JSON_LD},
        {"application/n-triples", "x", "<a> <b> <c> .", FC_RDF_NTRIPLES},
        {"text/turtle", "x", "<!DOCTYPE html><html>", 0},
        {"text/html", "x", "<div>busy</div>", 0},
        {"application/xhtml+xml", "x", "<?xml version='1.0'?><!DOCTYPE html><html>", 0},
        {"", "x", "", 0},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span body = fc_span_str(cases[i].body);
        assert_int_equal(fc_media_detect_syntax(cases[i].type, cases[i].url, body),
                         cases[i].syntax);
    }
    assert_true(fc_media_is_html("text/html", fc_span_str("<div>busy</div>")));
    assert_false(fc_media_is_html("text/html", fc_span_str("@prefix a: <b> .")));
}

/* Portals write the address that they have behind their proxy. */
static void pages_lead_on(void **state)
{
    static const char from[] = "https://data.example/catalog.ttl?page=1";
    static const struct {
        const char *address, *link; /* NULL: none */
    } cases[] = {
        {"http://ckan:5000/catalog.ttl?page=2", "https://data.example/catalog.ttl?page=2"},
        {"?page=3", "https://data.example/catalog.ttl?page=3"},
        {"https://other.example/more.ttl", "https://other.example/more.ttl"},
        {"http://data.example/catalog.ttl?page=2", "https://data.example/catalog.ttl?page=2"},
        {"http://[", nullptr},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_crawl_page *pages = nullptr;
        size_t count = 0, cap = 0;
        assert_int_equal(fc_page_list_add(&pages, &count, &cap, from), FC_OK);
        for (int twice = 0; twice < 2; twice++)
            assert_int_equal(fc_links_add(&pages[0], from, cases[i].address), FC_OK);
        assert_int_equal(pages[0].link_count, cases[i].link != nullptr);
        if (cases[i].link)
            assert_string_equal(pages[0].links[0], cases[i].link);
        fc_page_list_free(pages, count);
    }
}

/* What a source's file has no word of is DCAT, as all were once. */
static void an_answer_tells_its_kind(void **state)
{
    static const struct {
        const char *type, *body, *kind;
    } cases[] = {
        {"text/turtle", "@prefix dcat: <http://www.w3.org/ns/dcat#> . <a> a dcat:Catalog .",
         "dcat"},
        {"text/turtle", "<a> <b> <c> .", nullptr},
        {"text/html", "<html>dcat: is what we offer</html>", nullptr},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct fc_source_page page = {.url = "https://data.example/",
                                            .final_url = "https://data.example/",
                                            .media_type = cases[i].type,
                                            .next_link = "",
                                            .body = fc_span_str(cases[i].body)};
        const struct fc_harvester *kind = fc_harvester_of(&page);
        assert_ptr_equal(kind, cases[i].kind ? fc_harvester(cases[i].kind) : nullptr);
    }
    assert_ptr_equal(fc_harvester(""), &fc_dcat_harvester);
    assert_null(fc_harvester("gopher"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_page_names_its_catalogue),
        cmocka_unit_test(a_body_is_what_it_looks_like),
        cmocka_unit_test(pages_lead_on),
        cmocka_unit_test(an_answer_tells_its_kind),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
