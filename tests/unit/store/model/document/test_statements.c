/* Reading documents into statements. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include "store/model/document/statements.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"

#define DCT "http://purl.org/dc/terms/"
#define V2  "'https://www.w3.org/ns/credentials/v2'"

__attribute__((format(printf, 2, 3))) static void put(struct fc_buf *out, const char *format, ...)
{
    char text[200];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    fc_buf_text(out, text);
}

/* The tests write JSON with single quotes. */
static void put_json(struct fc_buf *out, const char *text)
{
    for (; *text; text++)
        fc_buf_append(out, *text == '\'' ? "\"" : text, 1);
}

static void put_node(struct fc_buf *out, const struct fc_stmt_node *node)
{
    if (node->id)
        put(out, "<%.40s>", node->id);
    else
        put(out, "_%u", node->number);
}

static void put_values(struct fc_buf *out, const struct fc_stmt_value *value)
{
    for (; value; value = value->next) {
        fc_buf_text(out, " ");
        if (value->node) {
            put_node(out, value->node);
        } else if (value->kind == FC_STMT_LIST) {
            fc_buf_text(out, "(");
            put_values(out, value->items);
            fc_buf_text(out, " )");
        } else {
            put(out, value->kind == FC_STMT_STRING ? "'%s'" : "%s", value->text);
            put(out, "%s%s", value->language ? "@" : "", value->language ? value->language : "");
        }
    }
}

static void put_statements(struct fc_buf *out, const struct fc_statements *statements)
{
    for (uint32_t i = 0; i < statements->node_count; i++) {
        const struct fc_stmt_node *node = statements->nodes[i];
        if (!node->properties && node->type_count == 0)
            continue;
        put_node(out, node);
        for (uint32_t k = 0; k < node->type_count; k++)
            put(out, " a %s;", node->types[k].local);
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
            put(out, " %s", p->name.iri ? p->name.iri : p->name.local);
            put_values(out, p->values);
            fc_buf_text(out, ";");
        }
        fc_buf_text(out, " ");
    }
    fc_buf_text(out, "about");
    for (uint32_t i = 0; i < statements->subject_count; i++) {
        fc_buf_text(out, " ");
        put_node(out, statements->subjects[i].node);
        if (statements->subjects[i].credential) {
            fc_buf_text(out, " in ");
            put_node(out, statements->subjects[i].credential);
        }
    }
    for (uint32_t i = 0; i < statements->unknown_context_count; i++)
        put(out, " lacks %s", statements->unknown_contexts[i]);
}

struct result {
    struct fc_arena arena;
    struct fc_statements statements;
    struct fc_error fault;
};

static enum fc_err read_json(struct result *result, const char *json, bool strict)
{
    const struct fc_statements_options options = {.strict = strict};
    struct fc_buf text = {};
    put_json(&text, json);
    *result = (struct result){};
    enum fc_err err = fc_statements_read(fc_buf_span(&text), &options, &result->arena,
                                         &result->statements, &result->fault);
    memset(text.data, 0, text.len); /* the result must not refer to it */
    fc_buf_finish(&text);
    return err;
}

/* Twice, because the second time uses the cache. */
static void expect(const char *json, const char *wanted)
{
    for (int i = 0; i < 2; i++) {
        struct result result;
        struct fc_buf text = {};
        assert_int_equal(read_json(&result, json, false), FC_OK);
        put_statements(&text, &result.statements);
        fc_buf_append(&text, "", 1);
        assert_string_equal((const char *)text.data, wanted);
        fc_buf_finish(&text);
        fc_arena_finish(&result.arena);
    }
}

static void plain_json_is_kept(void **state)
{
    (void)state;
    expect(
        "{'id':'urn:a','type':'my:Thing','my:size':1.50,'ok':true,'no':null,'tags':['a','b','a']}",
        "<urn:a> a Thing; size 1.50; ok true; tags 'a' 'b'; about <urn:a>");
    expect("{'id':7,'type':{'name':'t'}}", "_0 id 7; type _1; _1 name 't'; about _0");
    expect("{'@id':'urn:a','@type':'T','id':'x','type':'y'}",
           "<urn:a> a T; id 'x'; type 'y'; about <urn:a>");
    expect("{'a':{'id':'1','n':'x'},'b':{'id':'1','n':'y'}}",
           "_0 a <1>; b <1>; <1> n 'x'; <1> n 'y'; about _0");
    expect("{'a':1,'a':2}", "_0 a 1; about _0");
    expect("{'a':{'@value':'5','unit':'kg'},'b':{'@value':['x','y']}}",
           "_0 a '5' _1; b 'x' 'y'; _1 unit 'kg'; about _0");
    expect("{'dct:title':'T'}", "_0 " DCT "title 'T'; about _0");
    expect("{'@context':'https://w3id.org/gaia-x/9901#','gx:name':'N'}",
           "_0 https://w3id.org/gaia-x/9901#name 'N'; about _0");
}

static void languages_are_tagged(void **state)
{
    (void)state;
    expect("{'name':{'de':'Fluss','pt-BR':['rio','Rio']},'at':{'lat':'1','lon':'2'}}",
           "_0 name 'Fluss'@de 'rio'@pt-BR 'Rio'@pt-BR; at _1; _1 lat '1'; lon '2'; about _0");
    expect("{'@context':{'@language':'nl'},'name':'rivier'}", "_0 name 'rivier'@nl; about _0");
    expect("{'@context':{'t':{'@id':'urn:t','@container':'@language'}},'t':{'x':{'n':'N'}}}",
           "_0 urn:t _1; _1 x _2; _2 n 'N'; about _0");
}

static void nodes_are_merged(void **state)
{
    (void)state;
    expect("{'@context':{'g':'@graph'},'g':[{'@id':'urn:a','p':{'@id':'_:b'}},"
           "{'@id':'_:b','n':1},{'@id':'urn:a','p':{'@id':'_:b'},'q':{'@list':[1,1]}}]}",
           "<urn:a> p _1; q ( 1 1 ); _1 n 1; about <urn:a>");
    expect("{'@id':'urn:file','@reverse':{'urn:has':{'@id':'urn:set','rdf:type':{'@id':'urn:T'}}}}",
           "<urn:set> a T; urn:has <urn:file>; about <urn:file> <urn:set>");
    expect(
        "{'@id':'urn:c','dataset':[{'@id':'urn:d'},{'@id':'urn:e'}],"
        "'see':{'@id':'urn:d','@type':'Dataset'}}",
        "<urn:c> dataset <urn:d> <urn:e>; see <urn:d>; <urn:d> a Dataset; about <urn:c> <urn:d>");
}

static void bad_contexts_lose_no_members(void **state)
{
    (void)state;
    expect("{'@context':['https://unknown.example/v1','relative',7,{'a':5,'b':null,'c':'urn:c'}],"
           "'a':1,'b':2,'c':3}",
           "_0 a 1; b 2; urn:c 3; about _0 lacks https://unknown.example/v1 lacks relative");
    expect(
        "{'@context':{'m':{'@id':'urn:m','@container':'@index','@index':[1]}},'m':{'k':{'n':1}}}",
        "_0 urn:m _1; _1 n 1; about _0");
    expect("{'@context':[" V2 ",{'name':'urn:other'}],'name':'N','id':5}",
           "_0 https://schema.org/name 'N'; id 5; about _0");
}

static void credentials_name_their_subjects(void **state)
{
    (void)state;
    expect("{'id':'urn:p','verifiableCredential':[{'id':'urn:c','credentialSubject':"
           "[{'id':'urn:s'},'urn:t']}]}",
           "<urn:p> verifiableCredential <urn:c>; <urn:c> credentialSubject <urn:s> 'urn:t'; "
           "about <urn:s> in <urn:c> <urn:t> in <urn:c>");
    expect("[{'@id':'urn:s','n':1},{'@id':'urn:c','credentialSubject':{'@id':'urn:s'}}]",
           "<urn:s> n 1; <urn:c> credentialSubject <urn:s>; about <urn:s> in <urn:c>");
    expect("{'@context':{'of':'urn:vc:credentialSubject'},'@id':'urn:c','of':{'@id':'urn:s'}}",
           "<urn:c> urn:vc:credentialSubject <urn:s>; about <urn:s> in <urn:c>");
}

static void a_jwt_completes_its_credential(void **state)
{
    struct fc_buf payload = {};
    struct fc_buf jwt = {};
    struct result result;
    (void)state;
    put_json(&payload, "{'jti':'urn:c','iss':'did:i','exp':86400,'vc':{'credentialSubject':"
                       "{'id':'urn:s','n':1}}}");
    fc_buf_text(&jwt, "e30.");
    fc_base64url_encode(fc_buf_span(&payload), &jwt);
    fc_buf_append(&jwt, ".AA", 4);
    expect((const char *)jwt.data, "<urn:c> credentialSubject <urn:s>; issuer 'did:i'; validUntil "
                                   "'1970-01-02T00:00:00Z'; <urn:s> n 1; about <urn:s> in <urn:c>");
    assert_int_equal(read_json(&result, (const char *)jwt.data, true), FC_OK);
    assert_string_equal(result.statements.key, "urn:c");
    assert_string_equal(result.statements.media_type, "application/vc+jwt");
    assert_string_equal(result.statements.proof, "jwt");
    fc_arena_finish(&result.arena);
    fc_buf_finish(&payload);
    fc_buf_finish(&jwt);
}

static void a_wrapper_adds_nothing_to_a_jwt(void **state)
{
    static const char *const wrappers[] = {
        "{'credential':{'id':'urn:s','name':'forged'},'jwtCredential':'",
        "{'@included':{'id':'urn:s','name':'forged'},'verifiableCredential':'",
    };
    (void)state;
    for (size_t i = 0; i < sizeof wrappers / sizeof wrappers[0]; i++) {
        struct fc_buf payload = {};
        struct fc_buf document = {};
        struct result result;
        put_json(&payload, "{'id':'urn:c','credentialSubject':{'id':'urn:s','name':'signed'}}");
        fc_buf_text(&document, wrappers[i]);
        fc_buf_text(&document, "e30.");
        fc_base64url_encode(fc_buf_span(&payload), &document);
        fc_buf_append(&document, ".AA'}", 6);
        assert_int_equal(read_json(&result, (const char *)document.data, true), FC_OK);
        assert_int_equal(result.statements.subject_count, 1);
        const struct fc_stmt_value *name =
            fc_stmt_values_named(result.statements.subjects[0].node, "name");
        assert_string_equal(name->text, "signed");
        assert_null(name->next);
        fc_arena_finish(&result.arena);
        fc_buf_finish(&payload);
        fc_buf_finish(&document);
    }
}

/* Only prefixes change a key: aliases and @base did not in the releases. */
static void keys_come_from_the_json_as_written(void **state)
{
    static const char *const cases[][2] = {
        {"{'@context':{'ex':'https://e.example/'},'@id':'ex:a'}", "https://e.example/a"},
        {"{'@context':{'@base':'https://e.example/'},'@id':'a'}", nullptr},
        {"{'@context':{'D':'dcat:Dataset'},'@graph':[{'@id':'urn:a'},{'@id':'urn:b','@type':'D'}]}",
         "urn:a"},
        {"[{'@id':'urn:a'},{'@id':'urn:b','@type':'dcat:Dataset'}]", "urn:b"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct result result;
        assert_int_equal(read_json(&result, cases[i][0], true), FC_OK);
        if (cases[i][1])
            assert_string_equal(result.statements.key, cases[i][1]);
        else
            assert_null(result.statements.key);
        fc_arena_finish(&result.arena);
    }
}

static void errors_have_a_place(void **state)
{
    struct result result;
    (void)state;
    assert_int_equal(read_json(&result, "{'a':1,\n 'a':2}", true), FC_E_JSON);
    assert_int_equal(result.fault.line, 2);
    fc_arena_finish(&result.arena);
    assert_int_equal(read_json(&result, " \n", false), FC_E_JSON);
    assert_string_equal(result.fault.text, "the document is empty");
}

static void large_nodes_are_merged(void **state)
{
    enum { COUNT = 300 };
    struct fc_buf json = {};
    struct result result;
    (void)state;
    for (unsigned i = 0; i < 2 * COUNT; i++) {
        put(&json, "%c{'@id':'urn:a','@type':'T%u','p%u':1,'v':'%u'}", i ? ',' : '[', i % COUNT,
            i % COUNT, i % COUNT);
    }
    fc_buf_append(&json, "]", 2);
    assert_int_equal(read_json(&result, (const char *)json.data, true), FC_OK);
    const struct fc_stmt_node *node = fc_statements_find(&result.statements, "urn:a");
    size_t values = 0;
    size_t properties = 0;
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next, properties++)
        for (const struct fc_stmt_value *v = p->values; v; v = v->next)
            values++;
    assert_int_equal(node->type_count, COUNT);
    assert_int_equal(properties, COUNT + 1);
    assert_int_equal(values, 2 * COUNT);
    fc_arena_finish(&result.arena);
    fc_buf_finish(&json);
}

static void similar_names_do_not_collide(void **state)
{
    struct fc_buf json = {};
    struct result result;
    (void)state;
    for (unsigned i = 0; i < 90000; i++)
        put(&json, "%c'k%u':1", i ? ',' : '{', i);
    fc_buf_append(&json, "}", 2);
    assert_int_equal(read_json(&result, (const char *)json.data, false), FC_OK);
    assert_non_null(fc_stmt_values_named(result.statements.root, "k89999"));
    fc_arena_finish(&result.arena);
    fc_buf_finish(&json);
}

static void costly_contexts_are_ignored(void **state)
{
    struct fc_buf json = {};
    struct result result;
    (void)state;
    fc_buf_text(&json, "{'n':1,'@context':{'n':'urn:n'");
    for (unsigned i = 0; i < 40000; i++)
        put(&json, ",'t%u':'t%u'", i, i + 1);
    fc_buf_append(&json, "}}", 3);
    expect((const char *)json.data, "_0 n 1; about _0");
    fc_buf_clear(&json);
    fc_buf_text(&json, "{'@context':{'n':'urn:n'},'n':[1");
    for (unsigned i = 0; i < 8000; i++)
        put(&json, ",{'@context':{'t%u':'urn:t'}}", i);
    fc_buf_append(&json, "]}", 3);
    assert_int_equal(read_json(&result, (const char *)json.data, true), FC_OK);
    assert_null(result.statements.root->properties->name.iri);
    assert_string_equal(result.statements.root->properties->values->text, "1");
    fc_arena_finish(&result.arena);
    fc_buf_finish(&json);
}

static void long_iris_are_not_copied_without_end(void **state)
{
    struct fc_buf json = {};
    struct result result;
    (void)state;
    fc_buf_text(&json, "{'@context':{'n':'urn:");
    for (unsigned i = 0; i < 4000; i++)
        fc_buf_text(&json, "n");
    fc_buf_text(&json, "'},'@graph':[{'n':0}");
    for (unsigned i = 0; i < 20000; i++)
        fc_buf_text(&json, ",{'n':1}");
    fc_buf_append(&json, "]}", 3);
    assert_int_equal(read_json(&result, (const char *)json.data, true), FC_OK);
    assert_int_equal(result.statements.subject_count, 20001);
    assert_string_equal(result.statements.subjects[0].node->properties->name.local, "n");
    fc_arena_finish(&result.arena);
    fc_buf_finish(&json);
}

/* More contexts than a cache holds, of one length and with one term. */
static void *read_many_contexts(void *wrong)
{
    for (unsigned i = 0; i < 3000; i++) {
        char json[80];
        char iri[20];
        struct result result;
        (void)snprintf(iri, sizeof iri, "urn:t:%04u", i * 7 % 1000);
        (void)snprintf(json, sizeof json, "{'@context':{'t':'%s'},'t':1}", iri);
        *(unsigned *)wrong += read_json(&result, json, false) != FC_OK ||
                              !fc_stmt_values(result.statements.root, iri);
        fc_arena_finish(&result.arena);
    }
    return nullptr;
}

static void results_do_not_depend_on_the_cache(void **state)
{
    pthread_t thread;
    unsigned wrong[2] = {};
    (void)state;
    assert_int_equal(pthread_create(&thread, nullptr, read_many_contexts, &wrong[0]), 0);
    (void)read_many_contexts(&wrong[1]);
    assert_int_equal(pthread_join(thread, nullptr), 0);
    assert_int_equal(wrong[0] + wrong[1], 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plain_json_is_kept),
        cmocka_unit_test(languages_are_tagged),
        cmocka_unit_test(nodes_are_merged),
        cmocka_unit_test(bad_contexts_lose_no_members),
        cmocka_unit_test(credentials_name_their_subjects),
        cmocka_unit_test(a_jwt_completes_its_credential),
        cmocka_unit_test(a_wrapper_adds_nothing_to_a_jwt),
        cmocka_unit_test(keys_come_from_the_json_as_written),
        cmocka_unit_test(errors_have_a_place),
        cmocka_unit_test(large_nodes_are_merged),
        cmocka_unit_test(similar_names_do_not_collide),
        cmocka_unit_test(costly_contexts_are_ignored),
        cmocka_unit_test(long_iris_are_not_copied_without_end),
        cmocka_unit_test(results_do_not_depend_on_the_cache),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
