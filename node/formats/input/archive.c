/* libarchive reads zip and tar. gzip goes through zlib, because libarchive does not verify its
 * checksum. A zip file is read by its central directory, so that a truncated one is an error. */
#include "node/formats/input/archive.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/gzip.h"
#include "node/os/libarchive.h"
#include "store/util/ascii.h"
#include "store/util/os/spill.h"
#include "store/util/pack.h"

struct unpacker {
    enum fc_err (*each)(void *ctx, const struct fc_unpacked *file);
    void *ctx;
    struct fc_error *error;
    /* The bytes unpacked so far, their limit, and the members seen so far, over all nested
     * archives. */
    uint64_t bytes, bytes_max, files;
};

/* Collects one unpacked file. */
struct output {
    struct unpacker *unpacker;
    struct fc_spill_text text;
};

static bool is_gzip(struct fc_span bytes)
{
    return fc_span_has_at(bytes, 0, "\x1f\x8b");
}

/* Office documents are zip files too, but do not count. They are recognised by the name of their
 * first member. */
static bool is_zip(struct fc_span bytes)
{
    enum { FIRST_NAME_OFFSET = 30 };
    return (fc_span_has_at(bytes, 0, "PK\x03\x04") || fc_span_has_at(bytes, 0, "PK\x05\x06")) &&
           !fc_span_has_at(bytes, FIRST_NAME_OFFSET, "[Content_Types].xml") &&
           !fc_span_has_at(bytes, FIRST_NAME_OFFSET, "mimetypeapplication/vnd.oasis");
}

/* A text file could have "ustar" at the same offset. Unlike a tar header, it has no NUL bytes,
 * unless it is UTF-16, which its byte order mark shows. */
static bool is_tar(struct fc_span bytes)
{
    enum { MAGIC_OFFSET = 257 };
    return bytes.len > MAGIC_OFFSET && fc_span_has_at(bytes, MAGIC_OFFSET, "ustar") &&
           memchr(bytes.data, 0, MAGIC_OFFSET) && !fc_span_begins(bytes, fc_span("\xff\xfe", 2));
}

bool fc_archive_detect(struct fc_span bytes)
{
    return is_gzip(bytes) || is_zip(bytes) || is_tar(bytes);
}

static enum fc_err append_output(void *ctx, struct fc_span bytes)
{
    struct output *output = ctx;
    struct unpacker *unpacker = output->unpacker;
    unpacker->bytes += bytes.len;
    if (unpacker->bytes <= unpacker->bytes_max)
        return fc_spill_text_add(&output->text, bytes);
    fc_rdf_say(unpacker->error, 0, 0,
               "it unpacks to more than the limit of %d MiB plus %d times its size: if that is "
               "intended, unpack it and import the result",
               FC_UNPACKED_BYTES_MAX >> 20, FC_UNPACKED_FACTOR_MAX);
    return FC_E_BOUND;
}

static enum fc_err unpack(struct unpacker *unpacker, const struct fc_unpacked *file,
                          unsigned depth);

static enum fc_err read_gzip(struct unpacker *unpacker, const struct fc_unpacked *file,
                             unsigned depth)
{
    struct output output = {unpacker, {0}};
    size_t len = strlen(file->name);
    bool suffix = len > 3 && fc_ascii_eq(fc_span(file->name + len - 3, 3), ".gz");
    char *name = strndup(file->name, suffix ? len - 3 : len);
    enum fc_err err = name ? fc_gzip_stream(file->bytes, append_output, &output) : FC_E_NOMEM;
    if (err == FC_E_FORMAT)
        fc_rdf_say(unpacker->error, 0, 0,
                   "the gzip data is damaged or incomplete: download the file again");
    const struct fc_unpacked plain = {name, fc_spill_text_span(&output.text), file->is_member};
    if (err == FC_OK)
        err = unpack(unpacker, &plain, depth + 1);
    fc_spill_text_finish(&output.text);
    free(name);
    return err;
}

static enum fc_err report_archive_error(struct unpacker *unpacker, struct archive *archive)
{
    const char *reason = archive_error_string(archive);
    if (!reason)
        reason = "no data";
    /* archive_read_has_encrypted_entries crashes if no format was recognised. */
    if (archive_format(archive) != 0 && archive_read_has_encrypted_entries(archive) > 0)
        fc_rdf_say(unpacker->error, 0, 0,
                   "the archive is encrypted: unpack it with its password and import the result");
    else
        fc_rdf_say(unpacker->error, 0, 0,
                   "the archive is damaged or incomplete (%.*s): download it again, or unpack it "
                   "and import the result",
                   (int)strcspn(reason, "\n"), reason);
    return FC_E_FORMAT;
}

/* Returns "ARCHIVE/PATH", which the caller frees, or NULL if out of memory. The name is shown in
 * messages, so control characters become "?", as do all non-ASCII bytes if the path is not
 * UTF-8. */
static char *member_name(const char *archive, struct archive_entry *entry)
{
    const char *path = archive_entry_pathname(entry);
    char *name;
    if (!path)
        path = archive_entry_pathname_utf8(entry);
    if (asprintf(&name, "%s/%.200s", archive, path ? path : "?") < 0)
        return nullptr;
    char *member_path = name + strlen(archive);
    bool valid = fc_utf8_valid(fc_span_str(member_path));
    for (; *member_path; member_path++)
        if ((uint8_t)*member_path < ' ' || (!valid && (uint8_t)*member_path > '~'))
            *member_path = '?';
    return name;
}

static enum fc_err read_member(struct unpacker *unpacker, struct archive *archive, const char *name,
                               unsigned depth)
{
    struct output output = {unpacker, {0}};
    uint8_t block[16 * 1024];
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        la_ssize_t got = archive_read_data(archive, block, sizeof block);
        if (got == 0)
            break;
        if (got < 0)
            err = report_archive_error(unpacker, archive);
        else
            err = append_output(&output, fc_span(block, (size_t)got));
    }
    const struct fc_unpacked member = {name, fc_spill_text_span(&output.text), true};
    if (err == FC_OK)
        err = unpack(unpacker, &member, depth + 1);
    fc_spill_text_finish(&output.text);
    return err;
}

static enum fc_err read_members(struct unpacker *unpacker, struct archive *archive,
                                const char *archive_name, unsigned depth)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        struct archive_entry *entry;
        int status = archive_read_next_header(archive, &entry);
        if (status == ARCHIVE_EOF)
            break;
        if (status != ARCHIVE_OK && status != ARCHIVE_WARN) /* a warning is about the name */
            return report_archive_error(unpacker, archive);
        if (++unpacker->files > FC_UNPACKED_FILES_MAX) {
            fc_rdf_say(unpacker->error, 0, 0, "it has more than the limit of %d files: split it",
                       FC_UNPACKED_FILES_MAX);
            return FC_E_BOUND;
        }
        if (archive_entry_filetype(entry) != AE_IFREG || archive_entry_hardlink(entry))
            continue;
        char *name = member_name(archive_name, entry);
        err = name ? read_member(unpacker, archive, name, depth) : FC_E_NOMEM;
        free(name);
    }
    return err;
}

static enum fc_err read_archive(struct unpacker *unpacker, const struct fc_unpacked *file,
                                unsigned depth)
{
    struct archive *archive = archive_read_new();
    if (!archive)
        return FC_E_NOMEM;
    int status;
    if (is_zip(file->bytes))
        status = archive_read_support_format_zip_seekable(archive);
    else
        status = archive_read_support_format_tar(archive);
    if (status == ARCHIVE_OK)
        status = archive_read_open_memory(archive, file->bytes.data, file->bytes.len);

    enum fc_err err;
    if (status == ARCHIVE_OK)
        err = read_members(unpacker, archive, file->name, depth);
    else
        err = report_archive_error(unpacker, archive);
    archive_read_free(archive);
    return err;
}

/* Passes a plain file to the callback, and unpacks an archive recursively. */
static enum fc_err unpack(struct unpacker *unpacker, const struct fc_unpacked *file, unsigned depth)
{
    if (!fc_archive_detect(file->bytes))
        return unpacker->each(unpacker->ctx, file);
    if (depth == FC_UNPACKED_DEPTH_MAX) {
        fc_rdf_say(unpacker->error, 0, 0,
                   "it has archives inside archives, beyond the limit of %d levels: unpack it and "
                   "import the result",
                   FC_UNPACKED_DEPTH_MAX);
        return FC_E_BOUND;
    }
    if (is_gzip(file->bytes))
        return read_gzip(unpacker, file, depth);
    return read_archive(unpacker, file, depth);
}

enum fc_err fc_archive_read(const char *name, struct fc_span bytes,
                            enum fc_err (*each)(void *ctx, const struct fc_unpacked *file),
                            void *ctx, struct fc_error *error)
{
    struct unpacker unpacker = {.each = each,
                                .ctx = ctx,
                                .error = error,
                                .bytes_max = FC_UNPACKED_BYTES_MAX +
                                             (uint64_t)FC_UNPACKED_FACTOR_MAX * bytes.len};
    const struct fc_unpacked file = {name, bytes, false};
    fc_error_clear(error);
    return unpack(&unpacker, &file, 0);
}
