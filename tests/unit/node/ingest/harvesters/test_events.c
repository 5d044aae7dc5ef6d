/* How services of credentials events are told, and how their lists go on. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvesters/harvesters.h"

#define SERVICE "https://ces.example/v2/credentials-events"
#define EVENT(id, more)                                                                            \
    "{\"specversion\":\"1.0\",\"type\":\"t\",\"source\":\"s\",\"id\":\"" id "\"," more "}"
#define ZEROS "0000000000000000000000000000000000000000000000000000000000000000"
#define OFFER(name)                                                                                \
    "{\"@context\":\"https://www.w3.org/ns/credentials/v2\",\"id\":\"urn:x:1\",\"type\":"          \
    "\"VerifiableCredential\",\"credentialSubject\":{\"id\":\"urn:x:1#s\",\"name\":\"" name "\"}}"

static struct fc_source_page page_of(const char *url, const char *body)
{
    return (struct fc_source_page){url, url, "application/json", "", fc_span_str(body)};
}

static void is_told_by_its_first_event(void **state)
{
    static const struct {
        const char *url, *body;
        bool is;
    } cases[] = {
        {"https://x.example/", "[" EVENT("1", "\"data\":{}") "]", true},
        {SERVICE, "[]", true},
        {"https://x.example/", "[]", false},
        {SERVICE, "{\"error\":\"specversion\"}", false},
        {SERVICE, "<html>", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct fc_source_page page = page_of(cases[i].url, cases[i].body);
        assert_int_equal(fc_events_harvester.recognises(&page), cases[i].is);
        assert_true(!cases[i].is || fc_harvester_of(&page) == &fc_events_harvester);
    }
}

static void append(void *ctx, const char *address)
{
    strcat(ctx, address);
    strcat(ctx, "\n");
}

static void a_list_goes_on_behind_its_last(void **state)
{
    static const char pointer[] =
        "\"data\":{\"credentialSubject\":[{\"id\":\"https://p.example/1#x\",\"gx:integrity\":"
        "\"sha256-" ZEROS "\",\"gx:integrityNormalization\":\"RFC8785:JCS\"},"
        "{\"id\":\"https://p.example/2\",\"gx:integrity\":\"md5-1\"}]}";
    static const struct {
        const char *url, *data, *next;
    } cases[] = {
        {SERVICE, "\"data\":{}", SERVICE "?page=0&size=200&lastReceivedID=a%2Fb\n"},
        {SERVICE "?type=t&page=3&size=5", "\"data\":{}",
         SERVICE "?page=0&size=200&type=t&lastReceivedID=a%2Fb\n"},
        {SERVICE, pointer,
         "https://p.example/1#x#jcs:" ZEROS "\n" SERVICE "?page=0&size=200&lastReceivedID=a%2Fb\n"},
        /* the same last one again: there is nothing behind it */
        {SERVICE "?page=0&size=200&lastReceivedID=a%2Fb", "\"data\":{}", ""},
        {"https://p.example/1#x#jcs:" ZEROS, "\"data\":{}", ""}, /* no list */
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char body[1000], all[1000] = "";
        const struct fc_source_link_sink leads = {all, append};
        snprintf(body, sizeof body, "[" EVENT("a/b", "%s") "]", cases[i].data);
        const struct fc_source_page page = page_of(cases[i].url, body);
        fc_events_harvester.find_next_pages(nullptr, &page, &leads);
        assert_string_equal(all, cases[i].next);
    }
    assert_int_equal(fc_events_harvester.missing_page_impact(SERVICE), FC_SOURCE_PAGE_PARTIAL);
    assert_int_equal(fc_events_harvester.missing_page_impact("https://p.example/1#jcs:" ZEROS),
                     FC_SOURCE_PAGE_DOCUMENT);
}

static enum fc_err take(void *ctx, const char *key, struct fc_span bytes)
{
    assert_string_equal(key, "urn:x:1");
    fc_buf_append(ctx, bytes.data, bytes.len);
    return FC_OK;
}

/* Whatever the order of texts, and whether or not one was there before. */
static void what_came_last_counts(void **state)
{
    struct fc_catalogue catalogue = {.rdf = nullptr};
    struct fc_buf all = {};
    struct fc_error fault;
    const struct fc_source_page pages[] = {
        page_of(SERVICE,
                "[" EVENT("1", "\"data\":" OFFER("b")) "," EVENT("2", "\"data\":" OFFER("a")) "]"),
        page_of(SERVICE, "[" EVENT("3", "\"data\":" OFFER("b")) "," EVENT("4", "\"data\":{}") "]"),
    };
    (void)state;
    for (size_t i = 0; i < 2; i++)
        assert_int_equal(fc_events_harvester.read(&catalogue, &pages[i], &fault), FC_OK);
    assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
    assert_int_equal(fc_newest_each(catalogue.rdf, &all, take), FC_OK);
    fc_buf_append(&all, "", 1);
    assert_string_equal((char *)all.data, OFFER("b"));
    assert_int_equal(fc_rdf_diagnostics_count_lossy(&catalogue.odds),
                     1); /* the last one has no subject */
    fc_buf_finish(&all);
    fc_catalogue_finish(&catalogue);
}

static void what_was_not_announced_is_no_page(void **state)
{
    struct fc_catalogue catalogue = {.rdf = nullptr};
    struct fc_error fault = {};
    const struct fc_source_page page = page_of("https://p.example/1#sha256:" ZEROS, OFFER("a"));
    (void)state;
    assert_int_equal(fc_events_harvester.read(&catalogue, &page, &fault), FC_E_FORMAT);
    assert_string_equal(fault.text, "the downloaded credential does not match gx:integrity");
    fc_catalogue_finish(&catalogue);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(is_told_by_its_first_event),
        cmocka_unit_test(a_list_goes_on_behind_its_last),
        cmocka_unit_test(what_came_last_counts),
        cmocka_unit_test(what_was_not_announced_is_no_page),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
