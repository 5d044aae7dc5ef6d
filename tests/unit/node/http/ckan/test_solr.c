#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "node/http/ckan/solr.h"
#include "store/util/date.h"

static struct fc_solr solr;

static void put(struct fc_buf *out, const char *text)
{
    fc_buf_append(out, text, strlen(text));
}

static void print(const struct fc_solr_node *node, struct fc_buf *out)
{
    char term[200];
    put(out, node->negated ? "-" : "");
    if (node->kind == FC_SOLR_AND || node->kind == FC_SOLR_OR) {
        put(out, "(");
        for (const struct fc_solr_node *at = node->first; at; at = at->next) {
            print(at, out);
            if (at->next)
                put(out, node->kind == FC_SOLR_OR ? "|" : "&");
        }
        put(out, ")");
    } else if (node->kind == FC_SOLR_RANGE) {
        (void)snprintf(term, sizeof term, "%s %s%s,%s%s", node->field,
                       node->low.included ? "[" : "{", node->low.value ? node->low.value : "",
                       node->high.value ? node->high.value : "", node->high.included ? "]" : "}");
        put(out, term);
    } else {
        (void)snprintf(term, sizeof term, "%s%s%s", node->field,
                       node->kind == FC_SOLR_PREFIX ? "^" : "=", node->value);
        put(out, term);
    }
}

static void queries_keep_their_structure(void **state)
{
    static const char *const cases[][2] = {
        {" \r\n", "()"},
        {"*:*", "(*^)"},
        {"+a:1 -b:2 NOT c:3 !d:4", "(a=1&-b=2&-c=3&-d=4)"},
        {"a:1 b:2 OR b:3", "(a=1&(b=2|b=3))"},
        {"a:(x OR \"y \\\" z\") AND -(b:1 c:2)", "(((a=x|a=y \" z))&-(b=1&c=2))"},
        {"ORANGE NOTE a:CC-BY-4.0 b:x\\:y\\* c: wat*",
         "(text=ORANGE&text=NOTE&a=CC-BY-4.0&b=x:y*&c^wat)"},
        {"t:[2026-01-01T00:00:00Z TO *] id:{\"4f\" TO b]", "(t [2026-01-01T00:00:00Z,]&id {4f,b])"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf out = {};
        assert_true(fc_solr_parse(&solr, cases[i][0]));
        print(solr.root, &out);
        fc_buf_append(&out, "", 1);
        assert_string_equal((const char *)out.data, cases[i][1]);
        fc_buf_finish(&out);
    }
}

static void unsupported_syntax_is_refused(void **state)
{
    static const char *const cases[] = {
        "a:",      "a:b:c",     "a^2",     "a~",           "a?c",          "*a",
        "a*b",     "/a/",       "(a",      "a)",           "()",           "\"a",
        "a AND",   "OR a",      "a OR -b", "a OR b AND c", "a AND b OR c", "{!tag=x}a:b",
        "a:[1 2]", "a:[1 TO 2", "--a",     "\xff",         "\"a b\"~3",    "(((((((((((((((((a"};
    char many[2 * FC_SOLR_TERMS_MAX + 2] = "";
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (fc_solr_parse(&solr, cases[i]))
            fail_msg("accepted: %s", cases[i]);
    for (size_t i = 0; i <= FC_SOLR_TERMS_MAX; i++) {
        assert_true(fc_solr_parse(&solr, many));
        many[2 * i] = 'a';
        many[2 * i + 1] = i < FC_SOLR_TERMS_MAX ? ' ' : '\0';
    }
    assert_false(fc_solr_parse(&solr, many));
}

static void times_follow_the_calendar(void **state)
{
    static const char *const cases[][2] = {
        {"NOW", "2024-03-31T10:20:30.5Z"},
        {"NOW-1MONTH", "2024-02-29T10:20:30.5Z"},
        {"NOW/DAY-7DAYS", "2024-03-24T00:00:00Z"},
        {"NOW/YEAR+1YEAR", "2025-01-01T00:00:00Z"},
        {"2020-01-01T00:00:00.123456Z+90MINUTES", "2020-01-01T01:30:00.123Z"},
        {"2020-01-01T02:00:00+02:00", "2020-01-01T00:00:00Z"},
        {"NOW-1WEEK", nullptr},
        {"NOW+999999YEARS", nullptr},
        {"2020-02-30T00:00:00Z", nullptr},
        {"2020-01-01", nullptr}};
    uint64_t now_ms, expected_ms;
    int64_t time_ms;
    (void)state;
    assert_true(fc_time_read(cases[0][1], &now_ms));
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(fc_solr_time(cases[i][0], (int64_t)now_ms, &time_ms), !!cases[i][1]);
        if (cases[i][1]) {
            assert_true(fc_time_read(cases[i][1], &expected_ms));
            assert_int_equal(time_ms, expected_ms);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(queries_keep_their_structure),
                                       cmocka_unit_test(unsupported_syntax_is_refused),
                                       cmocka_unit_test(times_follow_the_calendar)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
