/* What documents state, taken out of what they are wrapped in. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "node/formats/input/statement.h"
#include "store/json/base64.h"

static const char *id_of(const struct fc_json_value *node)
{
    const char *id = fc_json_get_text(node, "@id");
    id = id ? id : fc_json_get_text(node, "id");
    return id ? id : "";
}

static void the_subject_is_found_in_its_wrapping(void **state)
{
    (void)state;
    static const struct {
        const char *text, *main, *type;
        size_t count;
    } rows[] = {
        {"{\"@id\":\"u:1\",\"@type\":\"dcat:Dataset\"}", "u:1", "dcat:Dataset", 1},
        {"{\"id\":\"u:1\"}", "", NULL, 0}, /* a reference says nothing */
        {"{\"@graph\":[{\"@id\":\"u:1\",\"@type\":\"foaf:Agent\"},"
         "{\"@id\":\"u:2\",\"@type\":[\"x\",\"https://v.example/Dataset\"]}]}",
         "u:2", "https://v.example/Dataset", 2},
        {"{\"id\":\"u:vc\",\"type\":\"VerifiableCredential\",\"credentialSubject\":"
         "{\"id\":\"u:1\",\"type\":\"gx:ServiceOffering\"}}",
         "u:1", "gx:ServiceOffering", 2},
        {"{\"type\":\"VerifiablePresentation\",\"verifiableCredential\":[{\"type\":"
         "\"VerifiableCredential\",\"credentialSubject\":[{\"id\":\"u:1\",\"type\":\"x\"},"
         "{\"id\":\"u:2\",\"type\":\"gx:ServiceOffering\"}]}]}",
         "u:2", "gx:ServiceOffering", 4},
        {"[]", "", NULL, 0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_statement statement;
        const char *type = "none";
        assert_int_equal(fc_statement_read(fc_span_str(rows[i].text), &statement), FC_OK);
        const struct fc_json_value *node = fc_statement_main(&statement, &type);
        if (statement.count != rows[i].count || strcmp(id_of(node), rows[i].main) != 0) {
            fail_msg("%s: %zu nodes, main %s", rows[i].text, statement.count, id_of(node));
        }
        assert_true(rows[i].type ? strcmp(type, rows[i].type) == 0 : type == NULL);
        fc_statement_finish(&statement);
    }
}

static void a_token_is_opened(void **state)
{
    (void)state;
    static const char payload[] = "{\"id\":\"u:vc\",\"vc\":{\"credentialSubject\":{\"id\":\"u:1\","
                                  "\"type\":\"gx:ServiceOffering\"}}}";
    struct fc_buf token = {0}, wrapped = {0};
    struct fc_statement statement;
    fc_base64url_encode(fc_span_str("{\"alg\":\"none\"}"), &token);
    fc_buf_append(&token, ".", 1);
    fc_base64url_encode(fc_span_str(payload), &token);
    fc_buf_append(&token, ".eA", 3);
    static const char envelope[] =
        "{\"type\":\"EnvelopedVerifiableCredential\",\"id\":\"data:application/vc+jwt,";
    fc_buf_append(&wrapped, envelope, sizeof envelope - 1);
    fc_buf_append(&wrapped, token.data, token.len);
    fc_buf_append(&wrapped, "\"}", 2);
    const struct fc_span ways[] = {fc_buf_span(&token), fc_buf_span(&wrapped)};
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(fc_statement_read(ways[i], &statement), FC_OK);
        assert_string_equal(id_of(fc_statement_main(&statement, NULL)), "u:1");
        fc_statement_finish(&statement);
    }
    fc_buf_finish(&token);
    fc_buf_finish(&wrapped);
}

static void members_go_by_their_local_name(void **state)
{
    (void)state;
    struct fc_json_value *node;
    assert_int_equal(
        fc_json_parse(fc_span_str("{\"https://v.example/#a\":1,\"x:b\":[2,3],\"c\":4,\"@d\":5,"
                                  "\"x:c\":6,\"@type\":[\"x:T\",7]}"),
                      &node, NULL),
        FC_OK);
    assert_int_equal(fc_json_as_int(fc_statement_get(node, "a")), 1);
    assert_int_equal(fc_json_as_int(fc_statement_get(node, "c")), 4); /* its very name is first */
    assert_null(fc_statement_get(node, "d"));
    assert_null(fc_statement_get(NULL, "a"));
    assert_int_equal(fc_statement_count(fc_statement_get(node, "b")), 2);
    assert_int_equal(fc_json_as_int(fc_statement_at(fc_statement_get(node, "b"), 1)), 3);
    assert_int_equal(fc_statement_count(fc_statement_get(node, "c")), 1);
    assert_int_equal(fc_json_as_int(fc_statement_at(fc_statement_get(node, "c"), 0)), 4);
    assert_int_equal(fc_statement_count(NULL), 0);
    assert_true(fc_statement_is(node, "T"));
    assert_false(fc_statement_is(node, "x:T"));
    fc_json_free(node);
}

/* What goes beyond a bound is left out, and no more than that. */
static void bounds_leave_out(void **state)
{
    (void)state;
    struct fc_statement statement;
    struct fc_buf many = {0}, deep = {0};
    for (size_t i = 0; i <= FC_STATEMENT_NODES_MAX; i++) {
        static const char node[] = ",{\"a\":1,\"b\":2}";
        fc_buf_append(&many, i ? node : "[{\"a\":1,\"b\":2}", sizeof node - 1);
    }
    fc_buf_append(&many, "]", 1);
    assert_int_equal(fc_statement_read(fc_buf_span(&many), &statement), FC_OK);
    assert_int_equal(statement.count, FC_STATEMENT_NODES_MAX);
    fc_statement_finish(&statement);
    for (size_t i = 0; i <= FC_STATEMENT_DEPTH_MAX + 1; i++) {
        fc_buf_append(&deep, "{\"a\":1,\"@graph\":", 16);
    }
    fc_buf_append(&deep, "1", 1);
    for (size_t i = 0; i <= FC_STATEMENT_DEPTH_MAX + 1; i++) {
        fc_buf_append(&deep, "}", 1);
    }
    assert_int_equal(fc_statement_read(fc_buf_span(&deep), &statement), FC_OK);
    assert_int_equal(statement.count, FC_STATEMENT_DEPTH_MAX + 1);
    fc_statement_finish(&statement);
    assert_int_equal(fc_statement_read(fc_span_str("{\"a\":"), &statement), FC_E_JSON);
    fc_statement_finish(&statement);
    fc_buf_finish(&many);
    fc_buf_finish(&deep);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_subject_is_found_in_its_wrapping),
        cmocka_unit_test(a_token_is_opened),
        cmocka_unit_test(members_go_by_their_local_name),
        cmocka_unit_test(bounds_leave_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
