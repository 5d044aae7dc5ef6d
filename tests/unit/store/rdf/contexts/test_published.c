/* Contexts in the program: each can be used, and says what its publisher does. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/contexts/built_in.h"
#include "store/rdf/jsonld/jsonld.h"
#include "store/util/append.h"
#include "store/util/json/jcs.h"
#include "store/util/os/file.h"
#include "tests/support/data.h"
#include "tests/support/golden.h"

#define TABLE FEDCAT_SOURCE_DIR "/store/rdf/contexts/published.table"

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    (void)ctx;
    return fc_contexts_find_built_in(address, false, text);
}

/* What a property or type means under a context; "" when it means nothing. */
static const char *meaning(const char *address, const char *text)
{
    static char iri[200];
    char document[400];
    struct fc_ld *ld;
    const struct fc_ld_items *items;
    const struct fc_ld_options options = {.load = load};
    snprintf(document, sizeof document, "{\"@context\":\"%s\",\"%s\":\"urn:x\",\"@id\":\"urn:s\"}",
             address, text);
    iri[0] = '\0';
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    enum fc_err err = fc_ld_expand(ld, fc_span_str(document), nullptr, &items);
    if (err != FC_OK)
        fail_msg("%s: %s", address, fc_ld_fault(ld)->text);
    const struct fc_ld_property *first = items->first ? items->first->properties.first : nullptr;
    if (first)
        snprintf(iri, sizeof iri, "%.*s", (int)first->iri.len, (const char *)first->iri.data);
    fc_ld_destroy(ld);
    return iri;
}

/* Strictly, so that a term which is none, or a context that it needs and lacks, shows. */
static void test_all_can_be_used(void **state)
{
    (void)state;
    struct fc_buf table = {};
    size_t count = 0;
    assert_int_equal(fc_file_read(TABLE, 1 << 20, &table), FC_OK);
    fc_buf_append(&table, "", 1);
    for (char *line = strtok((char *)table.data, "\n"); line; line = strtok(nullptr, "\n")) {
        char address[200];
        if (line[0] < '0' || line[0] > '9')
            continue;
        line += strspn(line, "0123456789 ~");
        snprintf(address, sizeof address, "%s", line); /* a star fits itself */
        meaning(address, "urn:p");
        count++;
    }
    assert_true(count > 40);
    fc_buf_finish(&table);
}

static void test_terms_mean_what_they_should(void **state)
{
    (void)state;
    static const struct {
        const char *address, *text, *iri;
    } cases[] = {
        {"https://www.w3.org/ns/credentials/v2", "name", "https://schema.org/name"},
        {"https://www.w3.org/ns/did/v1", "alsoKnownAs",
         "https://www.w3.org/ns/activitystreams#alsoKnownAs"},
        {"https://w3id.org/security/v2", "proofPurpose", "https://w3id.org/security#proofPurpose"},
        {"https://w3id.org/gaia-x/2411#", "legalAddress",
         "https://w3id.org/gaia-x/2411#legalAddress"},
        {"https://w3id.org/gaia-x/2511#", "legalAddress",
         "https://w3id.org/gaia-x/2511#legalAddress"},
        {"https://w3id.org/gaia-x/development#", "name", "https://schema.org/name"},
        {"https://semiceu.github.io/DCAT-AP/releases/3.0.0/context/dcat-ap.jsonld", "title",
         "http://purl.org/dc/terms/title"},
        {"http://www.w3.org/ns/odrl.jsonld", "permission",
         "http://www.w3.org/ns/odrl/2/permission"},
        {"https://schema.org", "license", "http://schema.org/license"},
        {"http://schema.org/", "unheardOf", "http://schema.org/unheardOf"},
        {"https://www.w3.org/ns/activitystreams", "published",
         "https://www.w3.org/ns/activitystreams#published"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        assert_string_equal(meaning(cases[i].address, cases[i].text), cases[i].iri);
}

/* Signatures need the published words and no others. */
static void test_near_ones_are_not_exact(void **state)
{
    (void)state;
    struct fc_buf out = {};
    struct fc_span schema = fc_span_str("https://schema.org/"), none = fc_span_str("https://x/");
    assert_int_equal(fc_contexts_find_built_in(schema, true, &out), FC_E_MISSING);
    assert_int_equal(fc_contexts_find_built_in(schema, false, &out), FC_OK);
    assert_int_equal(fc_contexts_find_built_in(none, false, &out), FC_E_MISSING);
    assert_int_equal(fc_contexts_find_built_in(fc_span_str(""), false, &out), FC_E_MISSING);
    assert_int_equal(
        fc_contexts_find_built_in(fc_span_str("https://www.w3.org/ns/credentials/v2"), true, &out),
        FC_OK);
    fc_buf_finish(&out);
}

static void test_the_same_as_published(void **state)
{
    (void)state;
    static const char *const pairs[][2] = {
        {"https://w3id.org/dspace/2025/1/context.jsonld", "dspace.jsonld"},
        {"https://w3id.org/dspace/2025/1/odrl-profile.jsonld", "odrl.jsonld"},
    };
    for (size_t i = 0; i < 2; i++) {
        struct fc_buf published = {}, ours = {}, texts[2] = {{0}, {0}};
        struct fc_error fault;
        const char *path = data_path("dsp-2025-1/context/%s", pairs[i][1]);
        assert_int_equal(fc_file_read(path, 1 << 20, &published), FC_OK);
        assert_int_equal(fc_contexts_find_built_in(fc_span_str(pairs[i][0]), true, &ours), FC_OK);
        assert_int_equal(fc_jcs_write(fc_buf_span(&published), &texts[0], &fault), FC_OK);
        assert_int_equal(fc_jcs_write(fc_buf_span(&ours), &texts[1], &fault), FC_OK);
        fc_buf_append(&texts[0], "", 1);
        fc_buf_append(&texts[1], "", 1);
        assert_string_equal((char *)texts[0].data, (char *)texts[1].data);
        fc_buf_finish(&published);
        fc_buf_finish(&ours);
        fc_buf_finish(&texts[0]);
        fc_buf_finish(&texts[1]);
    }
}

/* The repository and commit in the comment above a context. */
static void put_origin(struct fc_buf *out, const char *context)
{
    char repository[100], commit[41], text[150];
    const char *comment = context - 1;
    while (comment[-1] != '\n')
        comment--;
    assert_int_equal(sscanf(comment, "# %99s %40s", repository, commit), 2);
    snprintf(text, sizeof text, "%s, %s", repository, commit);
    fc_buf_text(out, text);
}

/* The docs list each URL as what the loader takes it for. */
static void test_docs_list_the_table(void **state)
{
    (void)state;
    struct fc_buf table = {}, rows[2] = {{0}, {0}}, text = {};
    const char *difference = nullptr;
    assert_int_equal(fc_file_read(TABLE, 1 << 20, &table), FC_OK);
    fc_buf_append(&table, "", 1);
    char *body = strstr((char *)table.data, "\n\n");
    assert_non_null(body);
    *body = '\0';
    for (char *line = strtok((char *)table.data, "\n"); line; line = strtok(nullptr, "\n")) {
        if (line[0] == '#') {
            difference = line + 2;
            continue;
        }
        const char *url = line + strspn(line, "0123456789 ~");
        const bool exact = fc_contexts_find_built_in(fc_span_str(url), true, &text) == FC_OK;
        if (strchr(url, '%'))
            continue; /* another spelling of the URL before it */
        fc_buf_text(&rows[exact], "| `");
        fc_buf_text(&rows[exact], url);
        fc_buf_text(&rows[exact], "` | ");
        if (exact)
            put_origin(&rows[exact], body + 2 + strtoul(line, nullptr, 10));
        else
            fc_buf_text(&rows[exact], difference);
        fc_buf_text(&rows[exact], " |\n");
    }
    static const char *const headings[] = {"| URL | what is built in |\n|---|---|\n",
                                           "| URL | copied from |\n|---|---|\n"};
    for (size_t i = 0; i < 2; i++) {
        fc_buf_append(&rows[i], "", 1);
        assert_true(fc_golden_between("docs/reference/vocabularies.md", headings[i],
                                      (char *)rows[i].data, "\n#"));
        fc_buf_finish(&rows[i]);
    }
    fc_buf_finish(&text);
    fc_buf_finish(&table);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_all_can_be_used),
        cmocka_unit_test(test_terms_mean_what_they_should),
        cmocka_unit_test(test_near_ones_are_not_exact),
        cmocka_unit_test(test_the_same_as_published),
        cmocka_unit_test(test_docs_list_the_table),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
