/* Documents as people's programs save them: in what encoding, how many in a file, and which of
 * them costs what when one is broken. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <iconv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/input/documents.h"
#include "store/util/json/json.h"
#include "store/util/os/file.h"
#include "tests/support/tempdir.h"

/* What was handed on, a line each: "place document" and "place! fault". */
struct seen {
    size_t dir_len;
    struct fc_buf text;
};

static void put(struct seen *seen, const char *place, const char *sign, struct fc_span text)
{
    struct fc_span parts[] = {fc_span_str(place + seen->dir_len + 1), fc_span_str(sign), text,
                              fc_span_str("\n")};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        fc_buf_append(&seen->text, parts[i].data, parts[i].len);
}

static enum fc_err take(void *ctx, const char *place, struct fc_span bytes)
{
    put(ctx, place, " ", bytes);
    return FC_OK;
}

static void fault(void *ctx, const char *place, const char *text)
{
    put(ctx, place, "! ", fc_span_str(text));
}

static void expect_file(const char *name, struct fc_span bytes, const char *expected)
{
    char *dir = tempdir_create(), *path = tempdir_path(dir, name);
    struct seen seen = {.dir_len = strlen(dir)};
    const struct fc_documents documents = {.ctx = &seen, .each = take, .fault = fault};
    uint64_t skipped = 0;
    assert_int_equal(fc_file_write(path, bytes, 0644, false), FC_OK);
    assert_int_equal(fc_documents_read(&documents, path, &skipped), FC_OK);
    if (!fc_span_eq(fc_buf_span(&seen.text), fc_span_str(expected)))
        fail_msg("%.*s\ngives\n%.*sinstead of\n%s", (int)bytes.len, (const char *)bytes.data,
                 (int)seen.text.len, (const char *)seen.text.data, expected);
    fc_buf_finish(&seen.text);
    free(path);
    tempdir_destroy(dir);
}

static void test_several_in_a_file(void **state)
{
    static const struct {
        const char *name, *text, *expected;
    } cases[] = {
        {"a", " {\"id\":1}\n", "a  {\"id\":1}\n\n"}, /* one keeps what stands around it */
        {"a", "[{\"id\":1},\n {\"id\":\"]\\\"}\"}]",
         "a:1:2 {\"id\":1}\na:2:2 {\"id\":\"]\\\"}\"}\n"},
        {"a", "[{\"id\":1}]\n", "a:1:2 {\"id\":1}\n"},
        {"a", "[]", ""},
        {"a", "[\"more than sixteen \\\\\",\"more than sixteen \\\",\tand sixteen more\"]",
         "a:1:2 \"more than sixteen \\\\\"\na:1:25 \"more than sixteen \\\",\tand sixteen "
         "more\"\n"},
        {"a.ndjson", "[{\"a\":1},{\"a\":2}]\n\n{\"a\":3}",
         "a.ndjson:1:2 {\"a\":1}\na.ndjson:1:10 {\"a\":2}\na.ndjson:3 {\"a\":3}\n"},
        {"a", "{\"a\":1}\n{\n\"a\":2}\n[{\"a\":3}]",
         "a:1:1 {\"a\":1}\na:2:1 {\n\"a\":2}\na:4:2 {\"a\":3}\n"},
        {"a", "{\"a\":1}\n\xef\xbb\xbf{\"a\":2}", "a:1:1 {\"a\":1}\na:2:2 {\"a\":2}\n"},
        {"a.jsonl", "{\"a\":1}\n\xef\xbb\xbf{\"a\":2}",
         "a.jsonl:1 {\"a\":1}\na.jsonl:2 {\"a\":2}\n"},
        {"a.ndjson", "[\n{\"a\":1},\n{\n\"a\":2}]\n",
         "a.ndjson:2:1 {\"a\":1}\na.ndjson:3:1 {\n\"a\":2}\n"},
        {"a.ndjson", "{\r\n\"a\":1}\r\n{\r\n\"a\":2}",
         "a.ndjson:1:1 {\r\n\"a\":1}\na.ndjson:3:1 {\r\n\"a\":2}\n"},
        /* a broken one costs itself */
        {"a", "[{\"a\":[1},{\"a\":2}]", "a:1:2 {\"a\":[1}\na:1:11 {\"a\":2}\n"},
        {"a", "[{\"a\":1}},{\"a\":2}]", "a:1:2 {\"a\":1}}\na:1:11 {\"a\":2}\n"},
        {"a", "[{\"a\":\"1},\n{\"a\":2}]", "a:1:2 {\"a\":\"1},\n{\"a\":2}\n"},
        {"a", "[{\"a\":\"1\n},{\"a\":2}]", "a:1:2 {\"a\":\"1\n}\na:2:3 {\"a\":2}\n"},
        {"a", "[{\"a\":1},,{\"a\":2},]",
         "a:1:2 {\"a\":1}\na:1:10! extra comma or missing document\n"
         "a:1:11 {\"a\":2}\na:1:19! extra comma or missing document\n"},
        {"a", "[{\"a\":1}, {\"a\":2",
         "a:1:2 {\"a\":1}\na:1:11 {\"a\":2\n"
         "a:1:17! the array is not closed: the file may be truncated\n"},
        {"a", "[{\"a\":1}] x",
         "a:1:2 {\"a\":1}\na:1:11! unexpected data after the end of the array\n"},
        {"a", "[1, \"x\"]", "a:1:2 1\na:1:5 \"x\"\n"},
        /* a JWT as JSON hands it on */
        {"a", "\"YQ.Yg.Yw\"\r\n", "a YQ.Yg.Yw\n"},
        {"a", "[\"YQ.Yg.Yw\"]", "a:1:2 YQ.Yg.Yw\n"},
        {"a.ndjson", "\"YQ.Yg.Yw\"\r\nYQ.Yg.Yg", "a.ndjson:1 YQ.Yg.Yw\na.ndjson:2 YQ.Yg.Yg\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        expect_file(cases[i].name, fc_span_str(cases[i].text), cases[i].expected);
}

#define SUBJECT(id, to) "{\"@id\":\"" id "\",\"http://v.example/to\":[{\"@id\":\"" to "\"}]}"

/* Expanded JSON-LD is one document where it is about one subject, and as many as it has. */
static void test_nodes_that_belong_together(void **state)
{
    static const struct {
        const char *text, *expected;
    } cases[] = {
        {"[" SUBJECT("u:1", "u:9") "]\n", "a [" SUBJECT("u:1", "u:9") "]\n\n"},
        {"[" SUBJECT("u:2", "u:9") "," SUBJECT("u:1", "u:2") "]",
         "a [" SUBJECT("u:2", "u:9") "," SUBJECT("u:1", "u:2") "]\n"},
        {"[" SUBJECT("u:1", "_:b") "," SUBJECT("u:2", "_:b") ", " SUBJECT("_:b", "u:9") "]",
         "a:1:2 [" SUBJECT("u:1", "_:b") "," SUBJECT(
             "_:b", "u:9") "]\n"
                           "a:1:54 [" SUBJECT("u:2", "_:b") "," SUBJECT("_:b", "u:9") "]\n"},
        {"[" SUBJECT("u:1", "u:1") "," SUBJECT("u:2", "u:3") "," SUBJECT("u:3", "u:2") "]",
         "a:1:2 " SUBJECT("u:1", "u:1") "\n"
                                        "a:1:54 [" SUBJECT("u:2", "u:3") "," SUBJECT("u:3",
                                                                                     "u:2") "]\n"},
        /* names that a context would explain: documents of their own */
        {"[{\"@context\":{},\"@id\":\"u:1\",\"p:to\":\"u:2\"},{\"@id\":\"u:2\"}]",
         "a:1:2 {\"@context\":{},\"@id\":\"u:1\",\"p:to\":\"u:2\"}\na:1:43 {\"@id\":\"u:2\"}\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        expect_file("a", fc_span_str(cases[i].text), cases[i].expected);
}

/* Nodes that all refer to all: told, and not gone through without end. */
static void test_a_thicket(void **state)
{
    enum { NODES = 1100 };
    struct fc_buf text = {};
    (void)state;
    fc_buf_append(&text, "[", 1);
    for (unsigned i = 0; i < 2 * NODES; i++) { /* subjects that lead to the first of a chain */
        char *part = nullptr;
        int len = asprintf(&part, "%s{\"@id\":\"u:%u\",\"u:t\":{\"@id\":\"u:%u\"}}", i ? "," : "",
                           i, i < NODES ? NODES : i + 1);
        assert_true(len > 0);
        fc_buf_append(&text, part, (size_t)len);
        free(part);
    }
    fc_buf_append(&text, "]", 1);
    struct fc_span document;
    struct fc_error said;
    struct fc_buf hold = {};
    assert_int_equal(fc_documents_single(fc_buf_span(&text), &hold, &document, &said), FC_E_JSON);
    assert_non_null(strstr(said.text, "too often"));
    fc_buf_finish(&text);
}

/* -- encodings --------------------------------------------------------------------------------- */

static void encode(const char *encoding, const char *text, struct fc_buf *out)
{
    char *from = strdup(text), *in = from;
    size_t left = strlen(text), room = 4 * left + 4;
    char *to = (char *)fc_buf_extend(out, room);
    iconv_t conversion = iconv_open(encoding, "UTF-8");
    assert_true(from && to && conversion != (iconv_t)-1);
    assert_true(iconv(conversion, &in, &left, &to, &room) != (size_t)-1);
    iconv_close(conversion);
    out->len -= room;
    free(from);
}

/* A character of which one half is a line's end, one of two units, one of three bytes. */
#define TEXT "\u4e0a \U0001f6b2 \u20ac \u00fc"
#define ONE  "{\"a\":\"" TEXT "\"}"

static void test_encodings(void **state)
{
    static const char two[] = "{\"a\":1,\"b\":\"\u4e0a\"}\r\n{\"a\":\"\u010a\U0001f6b2\"}\r\n";
    static const struct {
        const char *mark, *encoding, *end;
        size_t mark_len, end_len;
    } cases[] = {
        {"\xef\xbb\xbf", "UTF-8", "\x1a", 3, 1},
        {"", "UTF-8", "\0\0", 0, 2},
        {"\xff\xfe", "UTF-16LE", "\x1a\0", 2, 2},
        {"\xfe\xff", "UTF-16BE", "\0", 2, 1},
        {"", "UTF-16LE", "", 0, 0},
        {"", "UTF-16BE", "", 0, 0},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf bytes = {}, lines = {};
        fc_buf_append(&bytes, cases[i].mark, cases[i].mark_len);
        encode(cases[i].encoding, ONE, &bytes);
        fc_buf_append(&bytes, cases[i].end, cases[i].end_len);
        expect_file("a.json", fc_buf_span(&bytes), "a.json " ONE "\n");

        fc_buf_append(&lines, cases[i].mark, cases[i].mark_len);
        encode(cases[i].encoding, two, &lines);
        fc_buf_append(&lines, cases[i].end, cases[i].end_len);
        expect_file(
            "a.jsonl", fc_buf_span(&lines),
            "a.jsonl:1 {\"a\":1,\"b\":\"\u4e0a\"}\na.jsonl:2 {\"a\":\"\u010a\U0001f6b2\"}\n");

        struct fc_json_value *value;
        assert_int_equal(fc_json_parse(fc_buf_span(&bytes), &value, nullptr), FC_OK);
        assert_string_equal(fc_json_get_text(value, "a"), TEXT);
        fc_json_free(value);
        fc_buf_finish(&bytes);
        fc_buf_finish(&lines);
    }
}

/* Their ends fall on every place around that of what is read at a time. */
static void test_long_lines(void **state)
{
    static const char *const encodings[] = {"UTF-8", "UTF-16LE", "UTF-16BE"};
    enum { AROUND = 16 * 1024 };
    static char text[2 * AROUND], expected[2 * AROUND];
    (void)state;
    for (size_t i = 0; i < sizeof encodings / sizeof encodings[0]; i++)
        for (int len = AROUND - 16; len < AROUND; len++) {
            struct fc_buf bytes = {};
            snprintf(text, sizeof text, "{\"a\":\"%*s\"}\n{\"a\":2}\n", len, "x");
            snprintf(expected, sizeof expected, "a.jsonl:1 {\"a\":\"%*s\"}\na.jsonl:2 {\"a\":2}\n",
                     len, "x");
            encode(encodings[i], text, &bytes);
            expect_file("a.jsonl", fc_buf_span(&bytes), expected);
            fc_buf_finish(&bytes);
        }
}

static void test_what_no_encoding_has(void **state)
{
    static const struct {
        const char *bytes;
        size_t len;
    } cases[] = {
        {"{\"a\":\"\xfc\"}", 9},                   /* an older Windows */
        {"\xff\xfe{\0\"\0a\0\"\0\x3d\xd8}\0", 14}, /* half of a pair */
        {"\xfe\xff\0{\0}\x20", 7},                 /* cut within a character */
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_error said = {};
        struct fc_json_value *value;
        assert_int_equal(fc_json_parse(fc_span(cases[i].bytes, cases[i].len), &value, &said),
                         FC_E_JSON);
        assert_null(value);
        assert_int_equal(said.line, 1);
        if (i < 2)
            assert_non_null(strstr(said.text, "not UTF-8 (byte 0xf"));
    }
}

/* What comes in one piece is one document. */
static void test_single(void **state)
{
    static const struct {
        const char *text, *document, *fault;
    } cases[] = {
        {"\xef\xbb\xbf{\"a\":1}", "{\"a\":1}", nullptr},
        {"[ {\"a\":1} ]", "{\"a\":1}", nullptr},
        {"{\"a\":", "{\"a\":", nullptr}, /* for whoever reads it to say */
        {"[{\"a\":1},{\"a\":2}]", nullptr, "contains 2 documents"},
        {"{\"a\":1}{\"a\":2}", nullptr, "contains 2 documents"},
        {"[]", nullptr, "0 documents"},
        {"[{\"a\":1},]", nullptr, "extra comma"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf hold = {};
        struct fc_span document;
        struct fc_error said;
        enum fc_err err = fc_documents_single(fc_span_str(cases[i].text), &hold, &document, &said);
        assert_int_equal(err, cases[i].fault ? FC_E_JSON : FC_OK);
        if (cases[i].fault)
            assert_non_null(strstr(said.text, cases[i].fault));
        else
            assert_true(fc_span_eq(document, fc_span_str(cases[i].document)));
        fc_buf_finish(&hold);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_several_in_a_file),
        cmocka_unit_test(test_nodes_that_belong_together),
        cmocka_unit_test(test_a_thicket),
        cmocka_unit_test(test_encodings),
        cmocka_unit_test(test_long_lines),
        cmocka_unit_test(test_what_no_encoding_has),
        cmocka_unit_test(test_single),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
