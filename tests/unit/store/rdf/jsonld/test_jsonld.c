/* JSON-LD beyond the W3C's tests: what is odd costs itself alone, contexts from elsewhere are asked
 * for once, and no text takes more than its size explains. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/rdf/jsonld/jsonld.h"
#include "store/util/append.h"
#include "tests/support/rdf.h"

#define V         "https://v.example/"
#define CONTEXT   "{\"@context\":{\"@vocab\":\"" V "\"},\"@id\":\"u:1\","
#define WITH(ctx) "{\"@context\":{\"@vocab\":\"" V "\"," ctx "},\"@id\":\"u:1\","
#define ABOUT(name)                                                                                \
    "{\"@context\":[{\"@vocab\":\"" V "\"},\"https://c.example/" name "\"],\"@id\":\"u:1\","

struct seen {
    char said[1024]; /* each statement's object, or "_" for a blank node */
    char told[512];  /* code, name, line of each odd one */
    struct fc_span text;
    unsigned loaded;
};

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    struct seen *seen = ctx;
    const struct fc_rdf_term *o = &statement->parts[FC_LD_OBJECT]->term;
    size_t len = strlen(seen->said);
    if (o->kind == FC_RDF_BLANK)
        (void)snprintf(seen->said + len, sizeof seen->said - len, "_ ");
    else
        (void)snprintf(seen->said + len, sizeof seen->said - len, "%.*s%s%.*s ", (int)o->text.len,
                       (const char *)o->text.data, o->language.len ? "@" : "", (int)o->language.len,
                       (const char *)o->language.data);
    return FC_OK;
}

static enum fc_err tell(void *ctx, const struct fc_ld_odd *odd)
{
    struct seen *seen = ctx;
    unsigned line = 0, column;
    size_t len = strlen(seen->told);
    if (odd->at)
        fc_json_view_place(seen->text, odd->at, &line, &column);
    (void)snprintf(seen->told + len, sizeof seen->told - len, "%s %.*s:%u; ",
                   fc_ld_code_text(odd->code), (int)odd->name.len, (const char *)odd->name.data,
                   line);
    assert_true(strlen(odd->text) > 10);
    return FC_OK;
}

static const struct {
    const char *address, *text;
} elsewhere[] = {
    {"https://c.example/terms", "{\"@context\":{\"@vocab\":\"" V "\",\"n\":{\"@type\":\"@id\"}}}"},
    {"https://c.example/more", "{\"@context\":[\"terms\",{\"m\":\"n\"}]}"},
    {"https://c.example/self", "{\"@context\":[\"self\",\"self\"]}"},
    {"https://c.example/none", "{\"context\":{}}"},
    {"https://c.example/torn", "{\"@context\":{"},
    {"https://c.example/wrong", "{\"@context\":{\"b\":5}}"},
};

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    struct seen *seen = ctx;
    seen->loaded++;
    for (size_t i = 0; i < sizeof elsewhere / sizeof elsewhere[0]; i++) {
        if (!fc_span_eq(address, fc_span_str(elsewhere[i].address)))
            continue;
        fc_buf_append(text, elsewhere[i].text, strlen(elsewhere[i].text));
        return fc_buf_check(text);
    }
    return FC_E_MISSING;
}

static enum fc_err read_text(struct fc_ld *ld, struct seen *seen, struct fc_span text)
{
    const struct fc_ld_items *items;
    seen->text = text;
    seen->said[0] = seen->told[0] = '\0';
    enum fc_err err = fc_ld_expand(ld, text, nullptr, &items);
    return err == FC_OK ? fc_ld_to_rdf(ld, items, take, seen) : err;
}

static struct fc_ld *reader(struct seen *seen, bool lenient)
{
    const struct fc_ld_options options = {
        .ctx = seen, .load = load, .odd = lenient ? tell : nullptr};
    struct fc_ld *ld;
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    return ld;
}

static void one_odd_value_costs_itself(void **state)
{
    static const struct {
        const char *text, *said, *told;
        bool fault; /* for whom nothing is told */
    } rows[] = {
        {CONTEXT "\"a\":[1,{\"@value\":[]},\"b\"]}", "1 b ", "invalid value object value a:1; ",
         true},
        {CONTEXT "\n\"a\":{\"@value\":\"b\",\"c\":1}}", "b ", "invalid value object a:2; ", true},
        {CONTEXT "\"a\":{\"@value\":\"b\",\"@type\":\"u:t\",\"@language\":\"de\"}}", "b@de ",
         "invalid value object a:1; ", true},
        {CONTEXT "\"a\":{\"@value\":1,\"@language\":\"de\"}}", "1 ",
         "invalid language-tagged value a:1; ", true},
        {CONTEXT "\"a\":{\"@id\":7,\"b\":\"c\"}}", "_ c ", "invalid @id value @id:1; ", true},
        {CONTEXT "\"@type\":[\"T\",8],\"a\":1}", V "T 1 ", "invalid type value @type:1; ", true},
        {CONTEXT "\"a\":{\"@list\":[1],\"b\":2}}",
         "_ 1 http://www.w3.org/1999/02/22-rdf-syntax-ns#nil ", "invalid set or list object a:1; ",
         true},
        {CONTEXT "\"@reverse\":{\"a\":[\"b\",{\"@id\":\"u:2\"}]},\"c\":1}", "1 u:1 ",
         "invalid reverse property value " V "a:1; ", true},
        {WITH("\"a\":{\"@type\":5}") "\"a\":\"b\"}", "b ", "invalid type mapping a:1; ", true},
        {WITH("\"a\":{\"@id\":6}") "\"a\":\"b\",\"c\":1}", "b 1 ", "invalid IRI mapping a:1; ",
         true},
        {WITH("\"@language\":{}") "\"a\":\"b\"}", "b ", "invalid default language @language:1; ",
         true},
        {WITH("\"a\":{\"@id\":\"b:x\"},\"b\":{\"@id\":\"a:y\"}") "\"c\":1}", "1 ",
         "cyclic IRI mapping a:1; ", true},
        {WITH("\"a\":{\"@container\":\"@language\"}") "\"a\":{\"de\":[\"b\",5]}}", "b@de ",
         "invalid language map value de:1; ", true},
        {WITH("\"a\":{\"@container\":\"@language\"}") "\"a\":{\"@value\":\"b\",\"@language\":"
                                                      "\"en\"}}",
         "b@en ", "", false},
        {"{\"@id\":\"u:1\",\n\"a\":1,\"u:b\":2}", "2 ", "a key that means nothing a:2; ", false},
        {WITH("\"x\":{\"@id\":\"u:x#\"}") "\"a\":{\"@id\":\"x:y\"}}", "u:x#y ",
         "a prefix that is not said to be one x:1; ", false},
        {WITH("\"x\":{\"@id\":\"u:x#\",\"@prefix\":false}") "\"a\":{\"@id\":\"x:y\"}}", "x:y ", "",
         false},
        {"[\"a\",{\"@id\":\"u:1\",\"u:b\":2}]", "2 ", "a value that belongs to nothing a:1; ",
         false},
        {"{\"x\":{\"@context\":{\"@vocab\":\"" V "\"},\"a\":1},\"@id\":\"u:1\",\"u:b\":2}", "2 1 ",
         "a key that means nothing x:1; ", false},
        {ABOUT("other") "\"a\":1}", "1 ",
         "loading remote context failed https://c.example/other:1; ", true},
        {ABOUT("torn") "\"a\":1}", "1 ", "invalid remote context https://c.example/torn:1; ", true},
        {ABOUT("wrong") "\"a\":1}", "1 ", "invalid term definition b:0; ", true},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct seen seen = {.loaded = 0};
        struct fc_ld *ld = reader(&seen, true);
        enum fc_err err = read_text(ld, &seen, fc_span_str(rows[i].text));
        if (err != FC_OK || strcmp(seen.said, rows[i].said) != 0 ||
            strcmp(seen.told, rows[i].told) != 0)
            fail_msg("%s\n%s: said %s\ntold %s", rows[i].text, fc_err_name(err), seen.said,
                     seen.told);
        fc_ld_destroy(ld);
        ld = reader(&seen, false);
        err = read_text(ld, &seen, fc_span_str(rows[i].text));
        if ((err == FC_E_FORMAT) != rows[i].fault || err == FC_E_NOMEM)
            fail_msg("%s\n%s %s", rows[i].text, fc_err_name(err), fc_ld_fault(ld)->text);
        fc_ld_destroy(ld);
    }
}

static void contexts_are_asked_for_once(void **state)
{
    struct seen seen = {.loaded = 0};
    struct fc_ld *ld = reader(&seen, true);
    (void)state;
    for (int i = 0; i < 3; i++) {
        assert_int_equal(read_text(ld, &seen,
                                   fc_span_str("{\"@context\":\"https://c.example/more\",\"@id\":"
                                               "\"u:1\",\"m\":\"u:2\",\"n\":\"u:3\",\"o\":\"p\"}")),
                         FC_OK);
        assert_string_equal(seen.said, "u:2 u:3 p ");
        assert_int_equal(seen.loaded, 2);
    }
    fc_ld_destroy(ld);
}

static void faults_have_code_and_place(void **state)
{
    static const struct {
        const char *text;
        enum fc_ld_code code;
        unsigned line, column;
        const char *says;
    } rows[] = {
        {"{\n \"@context\": \"https://c.example/other\"}", FC_LD_LOADING_CONTEXT, 2, 14,
         "never fetched"},
        {"{\"@context\":\"https://c.example/none\"}", FC_LD_REMOTE_CONTEXT, 1, 13, "not a context"},
        {"{\"@context\":\"https://c.example/torn\"}", FC_LD_REMOTE_CONTEXT, 1, 13, "not a context"},
        {"{\"@context\":\"here\"}", FC_LD_LOADING_DOCUMENT, 1, 13, "relative"},
        {"{\"a\":\n1,}", FC_LD_NO_CODE, 2, 3, "comma"},
        {"{\"a\":1}{", FC_LD_NO_CODE, 1, 8, ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct seen seen = {.loaded = 0};
        struct fc_ld *ld = reader(&seen, false);
        assert_int_equal(read_text(ld, &seen, fc_span_str(rows[i].text)), FC_E_FORMAT);
        const struct fc_ld_fault *fault = fc_ld_fault(ld);
        if (fault->code != rows[i].code || fault->line != rows[i].line ||
            fault->column != rows[i].column || !strstr(fault->text, rows[i].says))
            fail_msg("%s\n%u:%u %s %s", rows[i].text, fault->line, fault->column,
                     fc_ld_code_text(fault->code), fault->text);
        fc_ld_destroy(ld);
    }
}

/* -- texts that stand for far more than they say ----------------------------------------------- */

static void nested_lists(struct fc_buf *out)
{
    fc_buf_text(out, "{\"u:a\":");
    for (int i = 0; i < 100000; i++)
        fc_buf_text(out, "[");
}

static void contexts_that_include_themselves(struct fc_buf *out)
{
    fc_buf_text(out, "{\"@context\":\"https://c.example/self\"}");
}

/* Each type brings a context along, and no two nodes have the same ones: much to do, and no more
 * than the text explains. */
static void types_with_contexts(struct fc_buf *out)
{
    enum { TYPES = 400 };
    char one[200];
    fc_buf_text(out, "{\"@context\":{\"@vocab\":\"u:\"");
    for (int i = 0; i < TYPES; i++) {
        (void)snprintf(one, sizeof one,
                       ",\"t%d\":{\"@context\":{\"@propagate\":true,\"p%d\":\"u:x\"}}", i, i);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "},\"@graph\":[");
    for (int n = 0; n < 2000; n++) {
        fc_buf_text(out, n ? ",{\"@type\":[\"t0\"" : "{\"@type\":[\"t0\"");
        for (int i = 1; i < TYPES; i++) {
            (void)snprintf(one, sizeof one, ",\"t%d\"", i == n % TYPES ? 0 : i);
            fc_buf_text(out, one);
        }
        (void)snprintf(one, sizeof one, "],\"q%d\":1}", n);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "]}");
}

/* Each word of the context is another name for @type. */
static void types_under_many_names(struct fc_buf *out)
{
    enum { NAMES = 100000 };
    char one[40];
    fc_buf_text(out, "{\"@context\":{\"x\":null");
    for (int i = 0; i < NAMES; i++) {
        (void)snprintf(one, sizeof one, ",\"t%d\":\"@type\"", i);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "}");
    for (int i = 0; i < NAMES; i++) {
        (void)snprintf(one, sizeof one, ",\"t%d\":\"u:%d\"", i, i);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "}");
}

static void terms_with_contexts(struct fc_buf *out)
{
    enum { TERMS = 50000 };
    char one[60];
    fc_buf_text(out, "{\"@context\":{\"x\":null");
    for (int i = 0; i < TERMS; i++) {
        (void)snprintf(one, sizeof one, ",\"t%d\":{\"@id\":\"u:%d\",\"@context\":{}}", i, i);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "}");
    for (int i = 0; i < TERMS; i++) {
        (void)snprintf(one, sizeof one, ",\"t%d\":1", i);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "}");
}

static void a_prefix_for_much(struct fc_buf *out)
{
    char one[40];
    fc_buf_text(out, "{\"@context\":{\"p\":\"u:");
    for (int i = 0; i < 4000; i++)
        fc_buf_text(out, "x");
    fc_buf_text(out, "#\"},\"@graph\":[");
    for (int i = 0; i < 200000; i++) {
        (void)snprintf(one, sizeof one, "%s{\"@id\":\"p:%d\"}", i ? "," : "", i);
        fc_buf_text(out, one);
    }
    fc_buf_text(out, "]}");
}

static void costly_texts_are_read_or_refused(void **state)
{
    static const struct {
        void (*write)(struct fc_buf *out);
        bool refused;
    } texts[] = {
        {nested_lists, true},         {contexts_that_include_themselves, true},
        {types_with_contexts, false}, {types_under_many_names, false},
        {terms_with_contexts, true},  {a_prefix_for_much, true},
    };
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct seen seen = {.loaded = 0};
        struct fc_buf text = {};
        struct fc_ld *ld = reader(&seen, true);
        texts[i].write(&text);
        enum fc_err err = read_text(ld, &seen, fc_buf_span(&text));
        bool refused = (err == FC_E_FORMAT || err == FC_E_BOUND) && fc_ld_fault(ld)->text[0];
        if (!refused && (texts[i].refused || err != FC_OK))
            fail_msg("text %zu: %s: %s", i, fc_err_name(err), fc_ld_fault(ld)->text);
        fc_ld_destroy(ld);
        fc_buf_finish(&text);
    }
}

#define SCOPED(terms) "{\"@protected\":true,\"t\":{\"@id\":\"u:t\",\"@context\":{" terms "}}}"
#define REDEFINED(terms)                                                                           \
    "{\"@context\":[" SCOPED("\"a\":\"u:a\",\"b\":\"u:b\"") "," SCOPED(terms) "],\"t\":1}"

static void protected_terms_ignore_member_order(void **state)
{
    (void)state;
    struct seen seen = {};
    struct fc_ld *ld = reader(&seen, false);
    const char *same = REDEFINED("\"b\":\"u:b\",\"a\":\"u:a\"");
    const char *other = REDEFINED("\"b\":\"u:a\",\"a\":\"u:b\"");
    assert_int_equal(read_text(ld, &seen, fc_span_str(same)), FC_OK);
    assert_int_equal(read_text(ld, &seen, fc_span_str(other)), FC_E_FORMAT);
    fc_ld_destroy(ld);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_odd_value_costs_itself),
        cmocka_unit_test(contexts_are_asked_for_once),
        cmocka_unit_test(faults_have_code_and_place),
        cmocka_unit_test(costly_texts_are_read_or_refused),
        cmocka_unit_test(protected_terms_ignore_member_order),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
