/* Datasets that are larger than a document: cut into parts, put together again, and changed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/formats/dcat_export/entry.h"
#include "node/formats/dcat_import/split.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/util/limits.h"

enum { DISTRIBUTIONS = 3000, GIVEN_MAX = 64, CHANGED = 1234 };
#define KEY "https://data.example/set/1"

/* -- catalogues -------------------------------------------------------------------------------- */

enum { NAMELESS = 1, ALIKE = 2 }; /* distributions without an IRI; which all lead to one address */

static struct fc_rdf *make(unsigned count, unsigned changed, int flags)
{
    char *text = nullptr;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    struct fc_rdf *rdf;
    struct fc_error fault;
    assert_non_null(out);
    fprintf(out,
            "@prefix c: <%s> . @prefix d: <%s> . <" KEY "> a c:Dataset ; d:title 'Gauges' ;"
            " d:publisher <urn:p> . <urn:p> d:title 'Office' .\n",
            FC_DCAT, FC_DCT);
    for (unsigned i = 0; i < count; i++) {
        char name[64];
        snprintf(name, sizeof name, flags ? "_:d%u" : "<" KEY "/%u>", i);
        fprintf(out,
                "<" KEY "> c:distribution %s . %s a c:Distribution ; d:title 'Gauge g%ux'@en ;"
                " c:accessURL <https://data.example/%u> ; d:description \"%s%0300u\" .\n",
                name, name, i, flags & ALIKE ? 0 : i, i == changed ? "other " : "", i);
    }
    assert_int_equal(fclose(out), 0);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    if (fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span(text, len), nullptr, nullptr, &fault) != FC_OK)
        fail_msg("%u: %s", fault.line, fault.text);
    fc_rdf_sort(rdf);
    free(text);
    return rdf;
}

/* -- what is given ----------------------------------------------------------------------------- */

struct given {
    char *keys[GIVEN_MAX];
    struct fc_span documents[GIVEN_MAX]; /* owned */
    unsigned count, faults;
};

static enum fc_err keep(void *ctx, const char *iri, struct fc_span document)
{
    struct given *given = ctx;
    struct fc_document about;
    assert_true(given->count < GIVEN_MAX && document.len <= FC_CONTENT_BYTES_MAX);
    given->keys[given->count] = strdup(iri);
    given->documents[given->count++] = fc_span(fc_span_dup(document), document.len);
    assert_int_equal(fc_document_read(document, &about, nullptr), FC_OK);
    assert_string_equal(about.key, iri);
    fc_document_finish(&about);
    return FC_OK;
}

static void count_fault(void *ctx, const char *name, const char *text)
{
    struct given *given = ctx;
    (void)name, (void)text;
    given->faults++;
}

static void split(unsigned count, unsigned changed, int flags, struct given *given)
{
    struct fc_rdf *rdf = make(count, changed, flags);
    const struct fc_dcat_split how = {given, keep, count_fault};
    *given = (struct given){.count = 0};
    assert_int_equal(fc_dcat_split(rdf, &how), FC_OK);
    assert_int_equal(given->faults, 0);
    for (unsigned i = 0; i + 1 < given->count; i++) /* the entry that names them comes last */
        assert_true(fc_part_is(fc_span_str(given->keys[i])));
    assert_string_equal(given->keys[given->count - 1], KEY);
    fc_rdf_destroy(rdf);
}

static void finish(struct given *given)
{
    for (unsigned i = 0; i < given->count; i++) {
        free(given->keys[i]);
        free((void *)(uintptr_t)given->documents[i].data);
    }
}

static unsigned find(const struct given *given, const char *key)
{
    unsigned i = 0;
    while (i < given->count && strcmp(given->keys[i], key) != 0)
        i++;
    return i;
}

/* Documents of `after` that were not in `before`. */
static unsigned count_changed(const struct given *before, const struct given *after)
{
    unsigned changed = 0;
    for (unsigned i = 0; i < after->count; i++) {
        unsigned k = find(before, after->keys[i]);
        changed += k == before->count || !fc_span_eq(before->documents[k], after->documents[i]);
    }
    return changed;
}

/* -- and put together again -------------------------------------------------------------------- */

static enum fc_err get(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                       struct fc_buf *content)
{
    const struct given *given = ctx;
    char text[256];
    snprintf(text, sizeof text, "%.*s", (int)key.len, (const char *)key.data);
    unsigned i = find(given, text);
    assert_int_equal(publisher->b[0], 7);
    if (i == given->count)
        return FC_E_MISSING;
    fc_buf_append(content, given->documents[i].data, given->documents[i].len);
    return fc_buf_check(content);
}

static size_t count_of(const struct fc_rdf *rdf, const char *property)
{
    size_t count, found = 0;
    fc_rdf_id id = fc_rdf_find_iri(rdf, property);
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++)
        found += all[i].p == id;
    return found;
}

static void is_whole_again(int flags)
{
    struct given given;
    struct fc_rdf *rdf, *before = make(DISTRIBUTIONS, UINT32_MAX, flags);
    size_t count, count_before;
    split(DISTRIBUTIONS, UINT32_MAX, flags, &given);
    assert_in_range(given.count, 2, 12);
    struct fc_dcat_entry entry = {.key = fc_span_str(KEY),
                                  .content = given.documents[given.count - 1]};
    entry.participant.b[0] = 7;
    const struct fc_contexts contexts = {nullptr, get, &given, entry.participant};
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_dcat_entry_describe(rdf, &entry, &contexts), FC_OK);
    fc_rdf_sort(rdf);
    fc_rdf_all(rdf, &count);
    fc_rdf_all(before, &count_before);
    assert_int_equal(count, count_before); /* the very statements: nothing lost, nothing of ours */
    assert_int_equal(count_of(rdf, FC_DCAT "distribution"), DISTRIBUTIONS);
    assert_int_equal(count_of(rdf, FC_DCAT "accessURL"), DISTRIBUTIONS);
    assert_int_equal(count_of(rdf, FC_DCT "hasPart"), 0);
    for (size_t i = 0; i < count_before && !flags; i++) {
        const struct fc_rdf_triple *all = fc_rdf_all(before, &count_before);
        struct fc_rdf_term s = fc_rdf_term(before, all[i].s), o = fc_rdf_term(before, all[i].o);
        assert_true(fc_rdf_find(rdf, &s) != FC_RDF_NONE && fc_rdf_find(rdf, &o) != FC_RDF_NONE);
    }
    fc_rdf_destroy(rdf);
    fc_rdf_destroy(before);
    finish(&given);
}

static void parts_make_a_whole(void **state)
{
    (void)state;
    is_whole_again(0);
    is_whole_again(NAMELESS);
    is_whole_again(NAMELESS | ALIKE);
}

/* A distribution that changes, comes or goes concerns one part, and the entry that names it. */
static void a_change_is_small(void **state)
{
    struct given before, same, changed, more, small;
    (void)state;
    for (int flags = 0; flags <= NAMELESS; flags++) {
        split(DISTRIBUTIONS, UINT32_MAX, flags, &before);
        split(DISTRIBUTIONS, UINT32_MAX, flags, &same);
        split(DISTRIBUTIONS, CHANGED, flags, &changed);
        split(DISTRIBUTIONS + 1, UINT32_MAX, flags, &more);
        assert_int_equal(count_changed(&before, &same), 0);
        assert_in_range(count_changed(&before, &changed), 1, 2);
        assert_in_range(count_changed(&before, &more), 1, 2);
        assert_int_equal(more.count, before.count);
        finish(&before);
        finish(&same);
        finish(&changed);
        finish(&more);
    }
    split(10, UINT32_MAX, 0, &small);
    assert_int_equal(small.count, 1);
    assert_false(fc_part_has(fc_span_str(KEY), small.documents[0]));
    finish(&small);
}

/* -- what searches read ------------------------------------------------------------------------ */

struct looking {
    const char *word;
    bool found;
};
static void look_at(void *ctx, const struct fc_document_text *text)
{
    struct looking *looking = ctx;
    looking->found = looking->found ||
                     memmem(text->text.data, text->text.len, looking->word, strlen(looking->word));
}

static void words_lead_to_the_entry(void **state)
{
    struct given given;
    (void)state;
    split(DISTRIBUTIONS, CHANGED, 0, &given);
    for (unsigned i = 0; i < DISTRIBUTIONS; i++) {
        char word[16];
        struct fc_document document;
        struct looking looking = {.word = word};
        snprintf(word, sizeof word, "g%ux", i);
        if (i % 97 != 0 && i != DISTRIBUTIONS - 1)
            continue;
        assert_int_equal(
            fc_document_index(given.documents[given.count - 1], &document, look_at, &looking),
            FC_OK);
        assert_string_equal(document.name, "Gauges");
        assert_string_equal(document.kind, "dataset");
        if (!looking.found)
            fail_msg("%s does not lead to the dataset", word);
        fc_document_finish(&document);
    }
    finish(&given);
}

/* -- what has no room -------------------------------------------------------------------------- */

static enum fc_err count_given(void *ctx, const char *iri, struct fc_span document)
{
    struct given *given = ctx;
    (void)iri;
    assert_true(document.len <= FC_CONTENT_BYTES_MAX);
    given->count++;
    return FC_OK;
}

static void one_that_is_too_large_is_left_out(void **state)
{
    static const char *const ends[] = {
        " c:distribution <urn:d1>, <urn:d2> . <urn:d2> d:title 'small' . <urn:d1>", ""};
    static const unsigned counts[] = {1, 0}; /* the dataset without the one, and not at all */
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        char *large = malloc(FC_CONTENT_BYTES_MAX + 1), *text = nullptr;
        struct given given = {.count = 0};
        const struct fc_dcat_split how = {&given, count_given, count_fault};
        struct fc_rdf *rdf;
        struct fc_error fault;
        memset(large, 'x', FC_CONTENT_BYTES_MAX - 8);
        large[FC_CONTENT_BYTES_MAX - 8] = '\0';
        assert_true(asprintf(&text,
                             "@prefix c: <%s> . @prefix d: <%s> . <urn:1> a c:Dataset ;%s"
                             " d:description '%s' .",
                             FC_DCAT, FC_DCT, ends[i], large) > 0);
        assert_int_equal(fc_rdf_create(&rdf), FC_OK);
        assert_int_equal(
            fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(text), nullptr, nullptr, &fault), FC_OK);
        fc_rdf_sort(rdf);
        assert_int_equal(fc_dcat_split(rdf, &how), FC_OK);
        assert_int_equal(given.count, counts[i]);
        assert_int_equal(given.faults, 1);
        fc_rdf_destroy(rdf);
        free(large);
        free(text);
    }
}

/* Splits a dataset whose distributions all reach one long text, more than the limit in total. Each
 * has the text as its own description, or else they share a licence that has it. */
static struct given split_repetitive(bool in_license)
{
    enum { TEXT_BYTES = 32 * 1024, COUNT = FC_DCAT_WHOLE_BYTES_MAX / TEXT_BYTES + 1 };
    static char text[TEXT_BYTES];
    struct given given = {.count = 0};
    const struct fc_dcat_split how = {&given, count_given, count_fault};
    struct fc_rdf *rdf = make(COUNT, UINT32_MAX, 0);
    memset(text, 'x', sizeof text);
    for (unsigned i = 0; i < COUNT; i++) {
        char name[64];
        snprintf(name, sizeof name, KEY "/%u", i);
        assert_int_equal(fc_dcat_say_iri(rdf, name, FC_DCT "license", "urn:l"), FC_OK);
        if (!in_license || i == 0)
            assert_int_equal(fc_dcat_say_text(rdf, in_license ? "urn:l" : name,
                                              FC_DCT "description", fc_span(text, sizeof text),
                                              nullptr, nullptr),
                             FC_OK);
    }
    fc_rdf_sort(rdf);
    assert_int_equal(fc_dcat_split(rdf, &how), FC_OK);
    fc_rdf_destroy(rdf);
    return given;
}

static void a_whole_dataset_is_bounded(void **state)
{
    (void)state;
    struct given given = split_repetitive(true); /* each part has the licence only once */
    assert_true(given.count > 1);
    assert_int_equal(given.faults, 0);
    given = split_repetitive(false);
    assert_int_equal(given.count, 0);
    assert_int_equal(given.faults, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parts_make_a_whole),
        cmocka_unit_test(a_change_is_small),
        cmocka_unit_test(words_lead_to_the_entry),
        cmocka_unit_test(one_that_is_too_large_is_left_out),
        cmocka_unit_test(a_whole_dataset_is_bounded),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
