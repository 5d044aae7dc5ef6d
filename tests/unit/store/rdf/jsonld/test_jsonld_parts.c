/* A long document says the same part by part as it does whole. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/jsonld/jsonld.h"

#define CONTEXT                                                                                    \
    "{\"@vocab\":\"https://v.example/\",\"n\":{\"@type\":\"@id\"},"                                \
    "\"T\":{\"@context\":{\"x\":\"https://x.example/\"}}}"

struct told {
    struct fc_buf said;
    unsigned parts;
};

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    struct told *told = ctx;
    for (size_t i = 0; i < FC_LD_TERMS; i++) {
        const struct fc_rdf_term *term = &statement->parts[i]->term;
        fc_buf_append(&told->said, term->kind == FC_RDF_BLANK ? "_" : " ", 1);
        if (term->text.len > 0)
            fc_buf_append(&told->said, term->text.data, term->text.len);
    }
    fc_buf_append(&told->said, "\n", 1);
    return fc_buf_check(&told->said);
}

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    static const char context[] = "{\"@context\":" CONTEXT "}";
    (void)ctx;
    (void)address;
    fc_buf_append(text, context, strlen(context));
    return fc_buf_check(text);
}

/* `head`, 3,000 nodes of all kinds, `tail`. */
static struct fc_buf make(const char *head, const char *tail)
{
    struct fc_buf text = {};
    fc_buf_append(&text, head, strlen(head));
    for (unsigned i = 0; i < 3000; i++) {
        char node[400];
        int len =
            snprintf(node, sizeof node,
                     "%s{\"@id\":\"https://e.example/%u\",\"@type\":\"T\",\"x\":[\"a \\\"%u\\\\\","
                     "{\"y\":%u}],\n\"n\":\"_:b%u\",\"z\":{\"@list\":[1,{\"w\":\"]}\"}]}}",
                     i ? " ,\n" : "", i, i, i, i % 7);
        fc_buf_append(&text, node, (size_t)len);
    }
    fc_buf_append(&text, tail, strlen(tail));
    assert_int_equal(fc_buf_check(&text), FC_OK);
    return text;
}

static struct fc_ld *reader(void)
{
    struct fc_ld *ld;
    const struct fc_ld_options options = {.load = load, .base = fc_span_str("https://b.example/")};
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    return ld;
}

static enum fc_err read_parts(struct fc_ld *ld, struct fc_span text, size_t *used,
                              struct told *told)
{
    bool more = true;
    enum fc_err err = FC_OK;
    for (fc_ld_open(ld, text, used); err == FC_OK && more; told->parts += more)
        err = fc_ld_next(ld, take, told, &more);
    return err;
}

static void parts_say_what_the_whole_does(void **state)
{
    static const struct {
        const char *head, *tail;
        bool parts;
    } rows[] = {
        {"{\"@context\":" CONTEXT ",\"@graph\":[", "]}", true},
        {" { \"@graph\" : [ ", " ] , \"@context\" : \"https://c.example/\" } \n", true},
        {"{\"@context\":[null,\"https://c.example/\"],\"@graph\":[", "]}", true},
        {"[", "]", true},
        {"{\"@context\":" CONTEXT ",\"@id\":\"u:g\",\"@graph\":[", "]}", false},
        {"{\"@context\":" CONTEXT ",\"@graph\":[", "],\"p\":1}", false},
        {"{\"@context\":" CONTEXT ",\"@graph\":[", ",5]}", false},
        {"{\"@context\":" CONTEXT ",\"p\":[", "]}", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_buf text = make(rows[i].head, rows[i].tail);
        struct told whole = {{0}, 0}, parts = {{0}, 0};
        struct fc_ld *ld = reader();
        const struct fc_ld_items *items;
        assert_int_equal(fc_ld_expand(ld, fc_buf_span(&text), nullptr, &items), FC_OK);
        assert_int_equal(fc_ld_to_rdf(ld, items, take, &whole), FC_OK);
        assert_int_equal(read_parts(ld, fc_buf_span(&text), nullptr, &parts), FC_OK);
        assert_int_equal(parts.parts > 1, rows[i].parts);
        assert_true(whole.said.len > 0 || rows[i].head[0] == '[');
        if (!fc_span_eq(fc_buf_span(&whole.said), fc_buf_span(&parts.said)))
            fail_msg("%s: %zu bytes are said whole, %zu in parts", rows[i].head, whole.said.len,
                     parts.said.len);
        fc_ld_destroy(ld);
        fc_buf_finish(&whole.said);
        fc_buf_finish(&parts.said);
        fc_buf_finish(&text);
    }
}

static void faults_stand_where_they_are(void **state)
{
    static const char *const tails[] = {" ,\n{\"a\":tru}]}", " ,\n{\"a\":1]}", "]", "]} x"};
    (void)state;
    for (size_t i = 0; i < sizeof tails / sizeof tails[0]; i++) {
        struct fc_buf text = make("{\"@context\":" CONTEXT ",\"@graph\":[", tails[i]);
        struct told told = {{0}, 0};
        struct fc_ld *ld = reader();
        assert_int_equal(read_parts(ld, fc_buf_span(&text), nullptr, &told), FC_E_FORMAT);
        assert_int_equal(fc_ld_fault(ld)->line, i < 2 ? 6001 : 6000);
        assert_true(fc_ld_fault(ld)->text[0]);
        fc_ld_destroy(ld);
        fc_buf_finish(&told.said);
        fc_buf_finish(&text);
    }
}

static void what_follows_is_left(void **state)
{
    struct fc_buf text = make("{\"@context\":" CONTEXT ",\"@graph\":[", "]}\n{\"next\":1}");
    struct told told = {{0}, 0};
    struct fc_ld *ld = reader();
    size_t used = 0;
    (void)state;
    assert_int_equal(read_parts(ld, fc_buf_span(&text), &used, &told), FC_OK);
    assert_int_equal(used, text.len - strlen("{\"next\":1}"));
    assert_true(told.parts > 1);
    fc_ld_destroy(ld);
    fc_buf_finish(&told.said);
    fc_buf_finish(&text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parts_say_what_the_whole_does),
        cmocka_unit_test(faults_stand_where_they_are),
        cmocka_unit_test(what_follows_is_left),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
