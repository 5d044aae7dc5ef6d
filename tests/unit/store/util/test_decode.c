/* Text as Windows' programs save it, and gzip as clients unpack it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "node/os/gzip.h"
#include "store/util/append.h"
#include "store/util/os/spill_decode.h"
#include "store/util/text_encoding.h"

#define BYTES(text) {text, sizeof(text) - 1}

static void what_does_not_belong_to_a_text_is_left_out(void **state)
{
    (void)state;
    static const struct {
        struct {
            const char *data;
            size_t len;
        } bytes;
        const char *text;
    } rows[] = {
        {BYTES(""), ""},
        {BYTES("plain"), "plain"},
        {BYTES("\xef\xbb\xbf"), ""},
        {BYTES("\xef\xbb\xbfmarked\r\n"), "marked\r\n"},
        {BYTES("\xef\xbb"), "\xef\xbb"}, /* half a mark is none */
        {BYTES("dos\x1a\0\0"), "dos"},
        {BYTES("\xff\xfe"), ""},
        {BYTES("\xff\xfeh\0i\0"), "hi"},
        {BYTES("\xfe\xff\0h\0i"), "hi"},
        {BYTES("{\0}\0"), "{}"}, /* without a mark, by how JSON begins */
        {BYTES("\0[\0]"), "[]"},
        {BYTES("\xff\xfe\xe9\0\xac\x20\x3d\xd8\x00\xde"), "\xc3\xa9\xe2\x82\xac\xf0\x9f\x98\x80"},
        {BYTES("\xfe\xff\xdb\xff\xdf\xff"), "\xf4\x8f\xbf\xbf"}, /* the last character there is */
        {BYTES("\xff\xfe\x00\xd8x\0"), "\xffx"},                 /* half a pair */
        {BYTES("\xff\xfe\x00\xdc"), "\xff"},                     /* its other half */
        {BYTES("\xff\xfex\0y"), "x\xff"},                        /* cut within a character */
        {BYTES("\xff\xfex\0\x1a\0\0"), "x"},
    };
    struct fc_buf hold = {};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_span text;
        /* of its own size, so that a byte too many is noticed where memory is watched */
        char *bytes = malloc(rows[i].bytes.len + 1);
        assert_non_null(bytes);
        memcpy(bytes, rows[i].bytes.data, rows[i].bytes.len);
        assert_int_equal(fc_decode(fc_span(bytes, rows[i].bytes.len), &hold, &text), FC_OK);
        if (!fc_span_eq(text, fc_span_str(rows[i].text)))
            fail_msg("row %zu: %.*s", i, (int)text.len, (const char *)text.data);
        free(bytes);
    }
    fc_buf_finish(&hold);
}

static void code_pages_are_converted(void **state)
{
    (void)state;
    static const struct {
        const char *encoding, *bytes, *text;
    } rows[] = {
        {"windows-1252", "\x93K\xf6ln\x94 5 \x80", "“Köln” 5 €"},
        {"windows-1250", "\x84\xa3\xf3\x64\x9f\x94", "„Łódź”"},
        {"windows-1257", "R\xeega", "Rīga"},
        {"windows-1253", "\xa2\xf1\xf4\xe1", "Άρτα"},
        {"windows-1251", "\xb9 5 \x88", "№ 5 €"},
        {"iso-8859-2", "\xa6l\xb1sk", "Śląsk"},
        {"windows-1252", "x\x81y\x9d", "x\uFFFDy\uFFFD"}, /* bytes that are not assigned */
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_buf text = {};
        assert_int_equal(fc_decode_as(rows[i].encoding, fc_span_str(rows[i].bytes), &text), FC_OK);
        if (!fc_span_eq(fc_buf_span(&text), fc_span_str(rows[i].text)))
            fail_msg("row %zu: %.*s", i, (int)text.len, (const char *)text.data);
        fc_buf_finish(&text);
    }
}

static void long_texts_keep_every_character(void **state)
{
    (void)state;
    struct fc_buf utf16 = {}, expected = {};
    struct fc_spill_text text = {};
    for (int i = 0; i < 30000; i++) { /* the odd length puts characters across the pieces' ends */
        fc_buf_append(&utf16, "x\0\x3d\xd8\x00\xde", 6);
        fc_buf_text(&expected, "x\xf0\x9f\x98\x80");
    }
    assert_int_equal(fc_spill_decode_as("UTF-16LE", fc_buf_span(&utf16), &text), FC_OK);
    assert_true(fc_span_eq(fc_spill_text_span(&text), fc_buf_span(&expected)));
    fc_spill_text_finish(&text);
    fc_buf_finish(&utf16);
    fc_buf_finish(&expected);
}

static void gzip_is_unpacked_by_others(void **state)
{
    (void)state;
    static const size_t sizes[] = {0, 1, 100000};
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        uint8_t *plain = malloc(sizes[i] + 1), *back = malloc(sizes[i] + 1);
        struct fc_buf packed = {};
        assert_true(plain && back);
        for (size_t k = 0; k < sizes[i]; k++)
            plain[k] = (uint8_t)(k * k >> 7);
        fc_buf_append(&packed, "head", 4);
        assert_int_equal(fc_gzip_pack(fc_span(plain, sizes[i]), &packed), FC_OK);
        z_stream stream = {.next_in = packed.data + 4, .avail_in = (uInt)packed.len - 4};
        stream.next_out = back;
        stream.avail_out = (uInt)sizes[i] + 1;
        assert_int_equal(inflateInit2(&stream, 15 + 16), Z_OK);
        assert_int_equal(inflate(&stream, Z_FINISH), Z_STREAM_END);
        assert_int_equal(stream.avail_in, 0);
        assert_int_equal(stream.total_out, sizes[i]);
        assert_memory_equal(back, plain, sizes[i]);
        inflateEnd(&stream);
        fc_buf_finish(&packed);
        free(plain);
        free(back);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_does_not_belong_to_a_text_is_left_out),
        cmocka_unit_test(code_pages_are_converted),
        cmocka_unit_test(long_texts_keep_every_character),
        cmocka_unit_test(gzip_is_unpacked_by_others),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
