#include "sim/import/input.h"

#include <errno.h>
#include <fcntl.h>
#include <iconv.h>
#include <string.h>
#include <unistd.h>
#include <zlib.h>

#include "sim/import/rows.h"
#include "sim/topology/priv.h"
#include "store/base/ascii.h"
#include "store/base/decode.h"
#include "store/base/pack.h"

static enum fc_err read_all(gzFile file, struct fc_buf *out)
{
    enum { CHUNK = 1 << 16 };
    while (out->len <= FC_TOPOLOGY_FILE_BYTES_MAX) {
        uint8_t *space = fc_buf_extend(out, CHUNK);
        if (!space)
            return FC_E_NOMEM;
        int got = gzread(file, space, CHUNK), code;
        out->len -= (size_t)(CHUNK - (got > 0 ? got : 0));
        if (got == CHUNK)
            continue;
        gzerror(file, &code);
        return code == Z_OK          ? FC_OK
               : code == Z_ERRNO     ? FC_E_IO
               : code == Z_MEM_ERROR ? FC_E_NOMEM
                                     : FC_E_FORMAT;
    }
    return FC_E_BOUND;
}

enum fc_err fc_input_read(const char *path, struct fc_buf *out, struct fc_topology_fault *fault)
{
    int fd = strcmp(path, "-") == 0 ? fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0)
                                    : open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return fc_topology_fail(fault, errno == ENOENT ? FC_E_MISSING : FC_E_IO, "%.200s: %s", path,
                                strerror(errno));
    gzFile file = gzdopen(fd, "rb"); /* reads uncompressed files too */
    enum fc_err err = file ? read_all(file, out) : FC_E_NOMEM;
    if (err == FC_E_BOUND)
        fc_topology_fail(fault, err, "%.200s: larger than %d MiB", path,
                         FC_TOPOLOGY_FILE_BYTES_MAX >> 20);
    else if (err != FC_OK)
        fc_topology_fail(fault, err, "%.200s: %s", path,
                         err == FC_E_IO       ? strerror(errno)
                         : err == FC_E_FORMAT ? "the gzip data is damaged or incomplete"
                                              : fc_err_text(err));
    if (file)
        gzclose(file);
    else
        close(fd);
    return err;
}

/* -- text ------------------------------------------------------------------------------------- */

static void refuse_archives(struct fc_builder *builder, struct fc_span bytes)
{
    static const struct {
        size_t offset;
        const char *magic, *name, *command;
    } kinds[] = {{4, "1AY&SY", "bzip2", "bunzip2 -k"},
                 {0, "\3757zXZ", "xz", "unxz -k"},
                 {0, "\x28\xb5\x2f\xfd", "zstd", "unzstd"},
                 {0, "PK\3\4", "ZIP", "unzip"},
                 {257, "ustar", "tar", "tar xf"}};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        size_t offset = kinds[i].offset, len = strlen(kinds[i].magic);
        if (bytes.len >= offset + len && memcmp(bytes.data + offset, kinds[i].magic, len) == 0 &&
            (offset < 257 || memchr(bytes.data, 0, offset)))
            fc_builder_fail(
                builder, FC_E_FORMAT,
                "the file is packed with %s; unpack it first with '%s' (only gzip is read "
                "directly)",
                kinds[i].name, kinds[i].command);
    }
}

static void refuse_binary(struct fc_builder *builder, struct fc_span text)
{
    unsigned line = 1;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        line += c == '\n';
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
    union {
        const uint8_t *bytes;
        char *chars; /* iconv only reads them */
    } from = {text.data};
    size_t left = text.len, space = 3 * text.len;
    char *to = (char *)fc_buf_extend(out, space);
    if (!fc_builder_allocated(builder, to != NULL))
        return text;
    iconv_t converter = iconv_open("UTF-8", "WINDOWS-1252");
    if ((intptr_t)converter != -1) {
        iconv(converter, &from.chars, &left, &to, &space);
        iconv_close(converter);
    }
    if (left > 0)
        fc_builder_fail(builder, FC_E_FORMAT, "unknown character encoding; save the file as UTF-8");
    fc_builder_note(builder, "encoding", 1,
                    "the file is not UTF-8 and is assumed to be Latin-1 (Windows-1252)");
    out->len -= space;
    return fc_buf_span(out);
}

struct fc_span fc_input_text(struct fc_builder *builder, struct fc_span bytes,
                             struct fc_buf hold[2])
{
    struct fc_span text = {0};
    size_t mark;
    refuse_archives(builder, bytes);
    if (builder->err != FC_OK ||
        !fc_builder_allocated(builder, fc_decode(bytes, &hold[0], &text) == FC_OK))
        return text;
    refuse_binary(builder, text);
    const uint8_t *end = fc_ascii_begins(text, "<?xml") ? memchr(text.data, '>', text.len) : NULL;
    if (end) {
        struct fc_span declaration = fc_span(text.data, (size_t)(end + 1 - text.data));
        if (fc_encoding_of(bytes, &mark) == FC_ENCODING_UTF8 && mark == 0 &&
            fc_contains(declaration, "encoding") && !fc_contains(declaration, "UTF") &&
            !fc_contains(declaration, "utf"))
            return text;
        text = fc_span(end + 1, text.len - declaration.len); /* it may no longer be true */
    }
    if (builder->err == FC_OK && !fc_utf8_valid(text))
        text = from_windows_1252(builder, text, &hold[1]);
    return text;
}
