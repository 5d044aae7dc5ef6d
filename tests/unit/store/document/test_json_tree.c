/* Loading document trees, strictly and leniently, and finding members in them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/document/text.h"
#include "store/document/tree_priv.h"
#include "store/json/view.h"
#include "tests/support/rng.h"

static const char document[] =
    "{\"@context\":[\"https://a.example/"
    "#\",{\"x\":\"urn:x:\"}],\r\n\t\"@graph\":[{\"@id\":\"urn:1\","
    "\"x:t\":\"B\xc3\xa4ume \\\"und\\\" \\n\\\\\",\"n\":[0,-1,12.50,-0.5e3,123456789012345678901],"
    "\"https://a.example/v1#b\":[true,false,null],\"a/b:c\":{},\"l\":[]},{\"@id\":\"urn:2\","
    "\"x:t\":\"\xf0\x9f\x8c\xb3 \\u20ac \\ud83c\\udf33 \\/\",\"t\":\"\"}]} \n";

static bool same(const struct fc_tree *tree, const struct fc_json_view *view, struct fc_span text)
{
    if (view->kind == FC_JSON_TEXT)
        return fc_tree_text(tree) && fc_span_eq(fc_span_str(tree->text), view->text);
    if (view->kind == FC_JSON_BOOL)
        return tree->kind == FC_TREE_BOOL && tree->integer == view->truth;
    if (view->kind == FC_JSON_NULL)
        return tree->kind == FC_TREE_OTHER;
    if (view->kind == FC_JSON_INT || view->kind == FC_JSON_REAL)
        return (tree->kind == FC_TREE_REAL ? tree->real : (double)tree->integer) ==
               fc_json_view_real(view);
    const struct fc_tree *child = tree->first;
    bool object = view->kind == FC_JSON_OBJECT;
    if (object != fc_tree_is_object(tree) || tree->count != view->count ||
        (object && fc_tree_source(tree, text).data != view->at))
        return false;
    for (view = view->first; view; view = view->next, child = child->next)
        if (!same(child, view, text) ||
            (object && (!fc_span_eq(fc_span_str(child->key), view->name) ||
                        child->local != fc_iri_local(child->key))))
            return false;
    return true;
}

/* Returns whether strict loading accepts the text; if so, the tree must equal the view. */
static bool compare(const char *bytes, size_t len)
{
    const struct fc_span text = fc_span(bytes, len);
    struct fc_strict_fault fault;
    struct fc_json_fault view_fault;
    struct fc_arena arena = {0};
    const struct fc_json_view *view;
    struct fc_tree *tree;
    if (fc_tree_load(text, true, &tree, &fault) != FC_OK)
        return false;
    if (fc_strict_check(text, &fault) != FC_OK ||
        fc_json_view_read(&arena, text, NULL, &view, &view_fault) != FC_OK ||
        !same(tree, view, text))
        fail_msg("the tree and the view differ: %.*s", (int)len, bytes);
    fc_tree_destroy(tree);
    fc_arena_finish(&arena);
    return true;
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
        {"{\"a\":\"x\"} \"closed\"", NULL},
        {"{\"a\":\"\xc3\"}", NULL},
        {"{\"a\":\"x\"}\xff", NULL},
    };
    struct fc_strict_fault fault;
    struct fc_tree *tree;
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_span text = fc_span_str(cases[i][0]);
        assert_int_equal(fc_tree_load(text, true, &tree, &fault), FC_E_JSON);
        assert_int_equal(fc_tree_load(text, false, &tree, &fault), cases[i][1] ? FC_OK : FC_E_JSON);
        if (cases[i][1])
            assert_string_equal(fc_tree_text(fc_tree_exact(tree, "a")), cases[i][1]);
        fc_tree_destroy(tree);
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
        assert_false(compare(text, len + (size_t)sprintf(text + len, "\"k%u\":1}", count / 2)));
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

static void trees_equal_views(void **state)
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
    struct fc_strict_fault fault;
    struct fc_tree *tree;
    (void)state;
    assert_int_equal(fc_tree_load(fc_span_str(text), true, &tree, &fault), FC_OK);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        uint64_t local = 0, exact = 0;
        (void)fc_tree_uint(fc_tree_get(tree, cases[i].name), &local);
        (void)fc_tree_uint(fc_tree_exact(tree, cases[i].name), &exact);
        if ((int)local != cases[i].local || (int)exact != cases[i].exact)
            fail_msg("%s: %d and %d", cases[i].name, (int)local, (int)exact);
    }
    static const struct fc_name names[] = {FC_NAME("titan"), FC_NAME("tithe"), FC_NAME("b"), {0}};
    const struct fc_name *at = names;
    assert_ptr_equal(fc_tree_find_next(tree, &at), fc_tree_get(tree, "tithe"));
    assert_ptr_equal(fc_tree_find_next(tree, &at), fc_tree_get(tree, "b"));
    assert_null(fc_tree_find_next(tree, &at));
    assert_ptr_equal(at, names + 3);
    fc_tree_destroy(tree);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(strict_loading_refuses_errors),
        cmocka_unit_test(trees_equal_views),
        cmocka_unit_test(lenient_loading_accepts_more),
        cmocka_unit_test(duplicates_are_found_in_objects_of_any_size),
        cmocka_unit_test(members_are_found_by_either_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
