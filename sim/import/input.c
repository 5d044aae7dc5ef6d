/* Turns a file into text: decompression and character encodings. */
#include <archive.h>
#include <errno.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/topology/construction.h"
#include "store/util/ascii.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"
#include "store/util/text_encoding.h"

enum { CHUNK = 1 << 16 };

static enum fc_err read_all(struct archive *archive, struct fc_buf *out)
{
    while (out->len <= FC_TOPOLOGY_FILE_BYTES_MAX) {
        uint8_t *space = fc_buf_extend(out, CHUNK);
        if (!space)
            return FC_E_NOMEM;
        ssize_t got = archive_read_data(archive, space, CHUNK);
        out->len -= (size_t)(CHUNK - (got > 0 ? got : 0)); /* give back the unfilled part */
        if (got <= 0)
            return got == 0 ? FC_OK : FC_E_FORMAT;
    }
    return FC_E_BOUND;
}

/* Recognises the magic numbers of gzip, bzip2, xz and zstd. */
static bool is_compressed(struct fc_span bytes)
{
    return fc_span_has_at(bytes, 0, "\x1f\x8b") ||
           (fc_span_has_at(bytes, 0, "BZh") && fc_span_has_at(bytes, 4, "1AY&SY")) ||
           fc_span_has_at(bytes, 0, "\3757zXZ") || fc_span_has_at(bytes, 0, "\x28\xb5\x2f\xfd");
}

/* Replaces the bytes with what they decompress to. */
static enum fc_err decompress(struct fc_buf *bytes)
{
    struct archive *archive = archive_read_new();
    struct archive_entry *entry;
    struct fc_buf plain = {};
    enum fc_err err = FC_E_FORMAT;
    if (!archive)
        return FC_E_NOMEM;
    archive_read_support_filter_gzip(archive);
    archive_read_support_filter_bzip2(archive);
    archive_read_support_filter_xz(archive);
    archive_read_support_filter_zstd(archive);
    archive_read_support_format_raw(archive);
    if (archive_read_open_memory(archive, bytes->data, bytes->len) == ARCHIVE_OK &&
        archive_read_next_header(archive, &entry) == ARCHIVE_OK)
        err = read_all(archive, &plain);
    archive_read_free(archive);
    fc_buf_finish(bytes);
    *bytes = plain;
    return err;
}

enum fc_err fc_input_read(const char *path, struct fc_buf *out, struct fc_topology_fault *fault)
{
    enum fc_err err = fc_file_read(path, FC_TOPOLOGY_FILE_BYTES_MAX, out);
    int saved_errno = errno;
    if (err == FC_OK && is_compressed(fc_buf_span(out)))
        err = decompress(out);
    if (err == FC_E_BOUND)
        return fc_topology_fail(fault, err, "%.200s: larger than %d MiB", path,
                                FC_TOPOLOGY_FILE_BYTES_MAX >> 20);
    if (err == FC_E_FORMAT)
        return fc_topology_fail(fault, err, "%.200s: the compressed data is damaged or incomplete",
                                path);
    if (err != FC_OK)
        return fc_topology_fail(fault, err, "%.200s: %s", path,
                                err == FC_E_NOMEM ? fc_err_text(err) : strerror(saved_errno));
    return FC_OK;
}

/* -- text ------------------------------------------------------------------------------------- */

static void reject_archive(struct fc_builder *builder, struct fc_span bytes)
{
    if (fc_span_has_at(bytes, 0, "PK\3\4"))
        fc_builder_fail(builder, FC_E_FORMAT,
                        "this is a ZIP archive or a workbook; unzip it, or save it as CSV");
    /* The NUL tells a tar header from a text that happens to have "ustar" at that offset. */
    else if (fc_span_has_at(bytes, 257, "ustar") && memchr(bytes.data, 0, 257))
        fc_builder_fail(builder, FC_E_FORMAT, "this is a tar archive; unpack it with 'tar xf'");
}

static void reject_binary(struct fc_builder *builder, struct fc_span text)
{
    unsigned line = 1;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '\n')
            line++;
        if (c < 0x20 && !fc_ascii_space(c)) {
            builder->line = line;
            fc_builder_fail(builder, FC_E_FORMAT, "invalid byte 0x%02x: not a text file", c);
            return;
        }
    }
}

static struct fc_span from_windows_1252(struct fc_builder *builder, struct fc_span text,
                                        struct fc_buf *out)
{
    if (!fc_builder_check_alloc(builder, fc_decode_as("windows-1252", text, out) == FC_OK))
        return text;
    if (fc_span_contains(fc_buf_span(out), "\xef\xbf\xbd")) /* an unassigned byte */
        fc_builder_fail(builder, FC_E_FORMAT, "unknown character encoding; save the file as UTF-8");
    fc_builder_note(builder, "encoding", 1,
                    "the file is not UTF-8 and is assumed to be Latin-1 (Windows-1252)");
    return fc_buf_span(out);
}

struct fc_span fc_input_text(struct fc_builder *builder, struct fc_span bytes,
                             struct fc_buf scratch[2])
{
    struct fc_span text = {};
    size_t bom_len;
    reject_archive(builder, bytes);
    /* fc_decode removes any byte order mark, and converts UTF-16 to UTF-8. */
    if (builder->err != FC_OK ||
        !fc_builder_check_alloc(builder, fc_decode(bytes, &scratch[0], &text) == FC_OK))
        return text;
    reject_binary(builder, text);

    /* An XML declaration may name the encoding. If it names a legacy one, and the bytes show no
     * sign of Unicode, the XML parser does the decoding. */
    const uint8_t *end =
        fc_ascii_begins(text, "<?xml") ? memchr(text.data, '>', text.len) : nullptr;
    if (end) {
        struct fc_span declaration = fc_span(text.data, (size_t)(end + 1 - text.data));
        bool no_unicode_signs = fc_encoding_of(bytes, &bom_len) == FC_ENCODING_UTF8 && bom_len == 0;
        bool declares_legacy_encoding = fc_span_contains(declaration, "encoding") &&
                                        !fc_span_contains(declaration, "UTF") &&
                                        !fc_span_contains(declaration, "utf");
        if (no_unicode_signs && declares_legacy_encoding)
            return text;
        /* Drop the declaration, because the text may no longer have the encoding that it names. */
        text = fc_span(end + 1, text.len - declaration.len);
    }

    if (builder->err == FC_OK && !fc_utf8_valid(text))
        text = from_windows_1252(builder, text, &scratch[1]);
    return text;
}
