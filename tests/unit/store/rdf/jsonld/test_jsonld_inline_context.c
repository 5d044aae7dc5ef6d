/* A thread keeps the inline context that it compiled last. No document may notice that. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/rdf/jsonld/jsonld.h"
#include "store/util/append.h"

#define DOCUMENT(context, members)                                                                 \
    "{\"@context\":{" context "},\"@graph\":[{\"@id\":\"urn:s\"," members "}]}"

struct reading {
    const char *name;   /* that the callbacks put into IRIs, to tell the readers apart */
    const char *nested; /* a document to read during every statement, or NULL */
    struct fc_buf log;  /* the properties, their values, and a "!" for each warning in the text */
};

static void read_document(struct reading *reading, const char *base, const char *document);

static enum fc_err load(void *ctx, struct fc_span, struct fc_buf *text)
{
    const struct reading *reading = ctx;
    fc_buf_text(text, "{\"@context\":{\"p\":\"urn:");
    fc_buf_text(text, reading->name);
    fc_buf_text(text, "\"}}");
    return fc_buf_check(text);
}

static enum fc_err resolve(void *ctx, struct fc_span base, struct fc_span reference,
                           const uint8_t *, struct fc_buf *out)
{
    const struct reading *reading = ctx;
    fc_buf_append(out, base.data, base.len);
    fc_buf_text(out, reading->name);
    fc_buf_text(out, ":");
    fc_buf_append(out, reference.data, reference.len);
    return FC_OK;
}

static enum fc_err warn(void *ctx, const struct fc_ld_odd *warning)
{
    struct reading *reading = ctx;
    fc_buf_text(&reading->log, warning->at ? "! " : "? ");
    return FC_OK;
}

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    struct reading *reading = ctx;
    if (reading->nested) {
        struct reading inner = {.name = "inner"};
        read_document(&inner, "", reading->nested);
        fc_buf_finish(&inner.log);
    }
    for (size_t i = FC_LD_PREDICATE; i <= FC_LD_OBJECT; i++) {
        const struct fc_span text = statement->parts[i]->term.text;
        fc_buf_append(&reading->log, text.data, text.len);
        fc_buf_text(&reading->log, " ");
    }
    return FC_OK;
}

static void read_document(struct reading *reading, const char *base, const char *document)
{
    const struct fc_ld_options options = {
        .base = fc_span_str(base), .ctx = reading, .load = load, .odd = warn, .resolve = resolve};
    struct fc_ld *ld;
    assert_int_equal(fc_ld_create(&options, &ld), FC_OK);
    fc_ld_open(ld, fc_span_str(document), nullptr);
    for (bool more = true; more;)
        assert_int_equal(fc_ld_next(ld, take, reading, &more), FC_OK);
    fc_ld_destroy(ld);
}

static void expect(struct reading reading, const char *base, const char *document, const char *log)
{
    read_document(&reading, base, document);
    fc_buf_append(&reading.log, "", 1);
    assert_string_equal((const char *)reading.log.data, log);
    fc_buf_finish(&reading.log);
}

static void each_document_is_read_by_its_own_context_and_reader(void **)
{
    static const struct {
        const char *name, *base, *document, *log;
    } rows[] = {
        {"a", "", DOCUMENT("\"p\":\"urn:1\"", "\"p\":\"x\""), "urn:1 x "},
        {"a", "", DOCUMENT("\"p\":\"urn:2\"", "\"p\":\"x\""), "urn:2 x "},
        {"a", "", DOCUMENT("\"p\":\"urn:2\"", "\"p\":{\"@id\":\"x\"}"), "urn:2 a:x "},
        {"a", "base:", DOCUMENT("\"p\":\"urn:2\"", "\"p\":{\"@id\":\"x\"}"), "urn:2 base:a:x "},
        {"a", "", DOCUMENT("\"p\":\"urn:1\",\"q\":5", "\"p\":\"x\""), "! urn:1 x "},
        {"a", "", DOCUMENT("\"@import\":\"urn:context\"", "\"p\":\"x\""), "urn:a x "},
        {"b", "", DOCUMENT("\"@import\":\"urn:context\"", "\"p\":\"x\""), "urn:b x "},
        {"a", "", DOCUMENT("\"@vocab\":\"v/\"", "\"p\":\"x\""), "a:v/p x "},
        {"b", "", DOCUMENT("\"@vocab\":\"v/\"", "\"p\":\"x\""), "b:v/p x "},
        {"a", "", DOCUMENT("\"p\":{\"@id\":\"urn:1\",\"@context\":{\"q\":5}}", "\"p\":\"x\""),
         "! urn:1 x "},
        {"a", "", DOCUMENT("\"@propagate\":false", "\"urn:1\":\"x\""), "urn:1 x "},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        for (unsigned round = 0; round < 2; round++)
            expect((struct reading){.name = rows[i].name}, rows[i].base, rows[i].document,
                   rows[i].log);
}

static void a_callback_may_read_another_document(void **)
{
    const struct reading reading = {.name = "outer",
                                    .nested = DOCUMENT("\"p\":\"urn:inner\"", "\"p\":\"x\"")};
    for (unsigned round = 0; round < 2; round++)
        expect(reading, "", DOCUMENT("\"p\":\"urn:outer\"", "\"p\":[\"x\",\"y\"]"),
               "urn:outer x urn:outer y ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_document_is_read_by_its_own_context_and_reader),
        cmocka_unit_test(a_callback_may_read_another_document),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
