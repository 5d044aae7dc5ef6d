/* Loading documents as views, strictly and leniently, and finding members in them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/model/document/json_members.h"
#include "tests/support/rng.h"

static const char document[] =
    "{\"@context\":[\"https://a.example/"
    "#\",{\"x\":\"urn:x:\"}],\r\n\t\"@graph\":[{\"@id\":\"urn:1\","
    "\"x:t\":\"B\xc3\xa4ume \\\"und\\\" \\n\\\\\",\"n\":[0,-1,12.50,-0.5e3,123456789012345678901],"
    "\"https://a.example/v1#b\":[true,false,null],\"a/b:c\":{},\"l\":[]},{\"@id\":\"urn:2\","
    "\"x:t\":\"\xf0\x9f\x8c\xb3 \\u20ac \\ud83c\\udf33 \\/\",\"t\":\"\"}]} \n";

static bool same(const struct fc_json_view *root, const struct fc_json_view *loaded,
                 const struct fc_json_view *view, struct fc_span text)
{
    if (loaded->kind != view->kind || !fc_span_eq(loaded->name, view->name))
        return false;
    if (view->kind == FC_JSON_TEXT)
        return fc_span_eq(fc_span_str(fc_json_view_text(loaded)), view->text);
    if (view->kind == FC_JSON_BOOL || view->kind == FC_JSON_NULL)
        return loaded->truth == view->truth;
    if (view->kind == FC_JSON_INT || view->kind == FC_JSON_REAL)
        return fc_span_eq(loaded->text, view->text);
    if (loaded->count != view->count || fc_json_view_source(root, text, loaded).data != view->at)
        return false;
    for (view = view->first, loaded = loaded->first; view; view = view->next, loaded = loaded->next)
        if (!same(root, loaded, view, text))
            return false;
    return true;
}

/* Returns whether strict loading accepts the text; if so, it must agree with reading. */
static bool compare(const char *bytes, size_t len)
{
    const struct fc_span text = fc_span(bytes, len);
    struct fc_error fault;
    struct fc_error view_fault;
    struct fc_arena arena = {};
    const struct fc_json_view *view, *loaded;
    bool accepted = fc_json_view_load(&arena, text, true, &loaded, &fault) == FC_OK;
    if (accepted && (fc_strict_check(text, &fault) != FC_OK ||
                     fc_json_view_read(&arena, text, nullptr, &view, &view_fault) != FC_OK ||
                     !same(loaded, loaded, view, text)))
        fail_msg("loading and reading differ: %.*s", (int)len, bytes);
    fc_arena_finish(&arena);
    return accepted;
}

/* Stored documents are indexed by these results. */
static void lenient_loading_accepts_more(void **state)
{
    static const char *const cases[][2] = {
        {"{\"a\":\"first\",\"a\":\"second\"}", "first"},
        {"{\"a\\u0000b\":\"x\\u0000y\"}", "x"},
        {"{\"a\":\"x\\ud83cy\"}", "x?y"},
        {"{\"a\":\"\\udf33\"}", "\xed\xbc\xb3"},
        {"{\"a\":\"\\ud83c\\u0041\"}", "\xf0\x9f\x81\x81"},
        {"{\"a\":\"\xc0\x80\"}", "\xc0\x80"},
        {"{\v\"a\":\f\"x\"}", "x"},
        {"{\"a\":\"x\"} \"unclosed", "x"},
        {"{\"a\":\"x\"} \"closed\"", nullptr},
        {"{\"a\":\"\xc3\"}", nullptr},
        {"{\"a\":\"x\"}\xff", nullptr},
    };
    struct fc_error fault;
    struct fc_arena arena = {};
    const struct fc_json_view *root;
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span text = fc_span_str(cases[i][0]);
        assert_int_equal(fc_json_view_load(&arena, text, true, &root, &fault), FC_E_JSON);
        assert_int_equal(fc_json_view_load(&arena, text, false, &root, &fault),
                         cases[i][1] ? FC_OK : FC_E_JSON);
        if (cases[i][1])
            assert_string_equal(fc_json_view_text(fc_json_view_get(root, "a")), cases[i][1]);
        fc_arena_finish(&arena);
    }
}

static void duplicates_are_found_in_objects_of_any_size(void **state)
{
    char text[4096] = "{";
    size_t len = 1;
    (void)state;
    for (unsigned count = 0; count < 200; count++) {
        len += (size_t)sprintf(text + len, "\"k%u\":1,", count);
        assert_true(compare(text, len + (size_t)sprintf(text + len, "\"last\":1}")));
        assert_false(compare(text, len + (size_t)sprintf(text + len, "\"k%u\":2}", count / 2)));
        struct fc_error fault;
        struct fc_arena arena = {};
        const struct fc_json_view *root;
        uint32_t members = 0;
        assert_int_equal(fc_json_view_load(&arena, fc_span_str(text), false, &root, &fault), FC_OK);
        for (const struct fc_json_view *m = root->first; m; m = m->next, members++)
            assert_int_equal(m->text.data[0], '1');
        assert_int_equal(members, count + 1);
        assert_int_equal(root->count, members);
        fc_arena_finish(&arena);
    }
}

static void strict_loading_refuses_errors(void **state)
{
    static const char *const others[] = {"",
                                         "1",
                                         "\"a\"",
                                         "{",
                                         "[1,]",
                                         "{\"a\":1,}",
                                         "[01]",
                                         "[-]",
                                         "[1.]",
                                         "[.5]",
                                         "[1e]",
                                         "[\"\\x\"]",
                                         "[\"\t\"]",
                                         "[1] 2",
                                         "[tru]",
                                         "[1 2]",
                                         "{\"a\" 1}",
                                         "{a:1}",
                                         "[\"\xff\"]",
                                         "[\"a]",
                                         "[\"a\\",
                                         "[\"\\u12",
                                         "[\"\\ud83c",
                                         "[+1]",
                                         "[nullx]",
                                         "[}",
                                         "{\"a\":1]",
                                         "[1}",
                                         "[\"\\udf33\"]",
                                         "[\"\\u0000\"]",
                                         "[\"\\ud83c\\u0041\"]"};
    (void)state;
    assert_true(compare(document, sizeof document - 1));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (compare(others[i], strlen(others[i])))
            fail_msg("%s is read", others[i]);
}

/* A document with some bytes changed, put in or left out. */
static size_t change(uint64_t *rng, char *text, size_t len)
{
    static const char bytes[] = "\"\"{}[],:\\ud83c0129.-+ \n\t\x01\xc3\xa4\xff#/@"
                                "ant";
    for (uint32_t changes = 1 + test_rng_below(rng, 3); changes > 0; changes--) {
        size_t at = test_rng_below(rng, (uint32_t)len);
        bool more = test_rng_below(rng, 2);
        memmove(text + at + more, text + at + !more, len - at - !more);
        len = more ? len + 1 : len - 1;
        if (more)
            text[at] = bytes[test_rng_below(rng, sizeof bytes)]; /* the zero, too */
    }
    return len;
}

static void loading_agrees_with_reading(void **state)
{
    enum { ROUNDS = 50000 };
    char text[sizeof document + 8];
    uint64_t rng = 20;
    unsigned accepted = 0;
    (void)state;
    for (unsigned i = 0; i < ROUNDS; i++) {
        memcpy(text, document, sizeof document);
        accepted += compare(text, change(&rng, text, sizeof document - 1));
    }
    assert_in_range(accepted, ROUNDS / 10, ROUNDS);
}

static void members_are_found_by_either_name(void **state)
{
    static const char text[] = "{\"x:a\":1,\"@a\":2,\"a\":3,\"y#b\":4,\"z/b\":5,\"@c\":6,\"\":7,"
                               "\"title\":8,\"tithe\":9,\"x:\":10}";
    static const struct {
        const char *name;
        int local, exact; /* 0: there is none */
    } cases[] = {{"a", 3, 3},     {"x:a", 1, 1},   {"@a", 2, 2},    {"b", 4, 0},
                 {"z/b", 5, 5},   {"c", 0, 0},     {"@c", 6, 6},    {"", 7, 7},
                 {"title", 8, 8}, {"tithe", 9, 9}, {"titan", 0, 0}, {"x:", 10, 10}};
    struct fc_error fault;
    struct fc_arena arena = {};
    const struct fc_json_view *root;
    (void)state;
    assert_int_equal(fc_json_view_load(&arena, fc_span_str(text), true, &root, &fault), FC_OK);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct fc_json_view *named = fc_member_named(root, cases[i].name);
        const struct fc_json_view *written = fc_json_view_get(root, cases[i].name);
        double local = named ? fc_json_view_real(named) : 0;
        double exact = written ? fc_json_view_real(written) : 0;
        if ((int)local != cases[i].local || (int)exact != cases[i].exact)
            fail_msg("%s: %d and %d", cases[i].name, (int)local, (int)exact);
    }
    fc_arena_finish(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(strict_loading_refuses_errors),
        cmocka_unit_test(loading_agrees_with_reading),
        cmocka_unit_test(lenient_loading_accepts_more),
        cmocka_unit_test(duplicates_are_found_in_objects_of_any_size),
        cmocka_unit_test(members_are_found_by_either_name),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
