/* libarchive reads a zip file by its central directory but cannot seek to a member, so the file is
 * reopened for each part. expat buffers a whole tag and keeps all open elements, so the size of a
 * tag and the nesting depth are limited. */
#include "node/formats/table/zip_package.h"

#include <expat.h>
#include <strings.h>

#include "node/os/libarchive.h"

/* The limits on the number of parts, the nesting of XML and the size of a tag, and the size of the
 * blocks in which a part is unpacked. */
enum { PARTS = 10000, DEPTH = 256, TAG_BYTES = 4 * 1024 * 1024, BLOCK_BYTES = 64 * 1024 };

static struct archive *open_zip(struct fc_span zip)
{
    struct archive *archive = archive_read_new();
    if (archive && (archive_read_support_format_zip_seekable(archive) != ARCHIVE_OK ||
                    archive_read_open_memory(archive, zip.data, zip.len) != ARCHIVE_OK)) {
        archive_read_free(archive);
        return nullptr;
    }
    return archive;
}

/* Returns the path of the next member, or NULL at the end or on error. `*status` is libarchive's
 * result. */
static const char *next_part(struct archive *archive, struct archive_entry **entry, int *status)
{
    *status = archive ? archive_read_next_header(archive, entry) : ARCHIVE_FATAL;
    if (*status != ARCHIVE_OK && *status != ARCHIVE_WARN) /* a warning is about the name */
        return nullptr;
    const char *path = archive_entry_pathname(*entry);
    if (!path)
        return "";
    return path[0] == '/' ? path + 1 : path;
}

enum fc_package_kind fc_package_kind(struct fc_span zip)
{
    /* An ODS file normally starts with the uncompressed member "mimetype", whose content directly
     * follows its name. */
    enum { FIRST_NAME_OFFSET = 30 };
    static const char ods[] = "mimetypeapplication/vnd.oasis.opendocument.spreadsheet";
    if (zip.len > FIRST_NAME_OFFSET &&
        fc_span_begins(fc_span(zip.data + FIRST_NAME_OFFSET, zip.len - FIRST_NAME_OFFSET),
                       fc_span_str(ods)))
        return FC_PACKAGE_ODS;

    enum fc_package_kind kind = FC_PACKAGE_OTHER;
    struct archive *archive = open_zip(zip);
    struct archive_entry *entry;
    int status;
    for (size_t i = 0; i < PARTS && kind == FC_PACKAGE_OTHER; i++) {
        const char *path = next_part(archive, &entry, &status);
        if (!path)
            break;
        char type[sizeof ods] = "";
        if (strncasecmp(path, "xl/workbook", strlen("xl/workbook")) == 0)
            kind = strstr(path, ".bin") ? FC_PACKAGE_XLSB : FC_PACKAGE_XLSX;
        else if (strcmp(path, "mimetype") == 0 &&
                 archive_read_data(archive, type, sizeof type - 1) > 0 &&
                 strstr(type, "opendocument.spreadsheet"))
            kind = FC_PACKAGE_ODS;
    }
    archive_read_free(archive);
    return kind;
}

static void fail_too_large(struct fc_workbook_builder *builder)
{
    fc_table_builder_fail(
        builder, "too_large", 0,
        "it unpacks to more than the limit of %d MiB or %d files: split it, or remove "
        "the worksheets and pictures that are not needed",
        FC_WORKBOOK_BYTES_MAX >> 20, PARTS);
}

void fc_package_check(struct fc_workbook_builder *builder, struct fc_span zip)
{
    struct archive *archive = open_zip(zip);
    struct archive_entry *entry;
    uint64_t bytes = 0, parts = 0;
    int status = ARCHIVE_EOF;
    while (builder->err == FC_OK && next_part(archive, &entry, &status)) {
        uint64_t size = (uint64_t)archive_entry_size(entry);
        parts++;
        if (size > FC_WORKBOOK_BYTES_MAX - bytes || parts > PARTS)
            fail_too_large(builder);
        bytes += size;
    }
    if (status != ARCHIVE_EOF)
        fc_table_builder_fail_damaged(builder, "it is not a complete zip file");
    archive_read_free(archive);
}

struct part_parser {
    struct fc_workbook_builder *builder;
    const struct fc_package_events *events;
    unsigned depth;
    /* bytes read since the last start tag or text; detects an overlong tag */
    size_t bytes_since_event;
};

static const char *local_name(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon ? colon + 1 : name;
}

const char *fc_package_attribute(const char **attributes, const char *name)
{
    for (; *attributes; attributes += 2)
        if (strcmp(local_name(*attributes), name) == 0 && strncmp(*attributes, "xmlns", 5) != 0)
            return attributes[1];
    return "";
}

static void on_start(void *ctx, const char *name, const char **attributes)
{
    struct part_parser *part_parser = ctx;
    part_parser->bytes_since_event = 0;
    if (++part_parser->depth > DEPTH)
        fc_table_builder_fail_damaged(part_parser->builder, "its XML is nested too deeply");
    if (part_parser->builder->err == FC_OK)
        part_parser->events->start(part_parser->events->ctx, local_name(name), attributes);
}

static void on_end(void *ctx, const char *name)
{
    struct part_parser *part_parser = ctx;
    part_parser->depth--;
    if (part_parser->builder->err == FC_OK && part_parser->events->end)
        part_parser->events->end(part_parser->events->ctx, local_name(name));
}

static void on_text(void *ctx, const char *text, int len)
{
    struct part_parser *part_parser = ctx;
    part_parser->bytes_since_event = 0;
    if (part_parser->builder->err == FC_OK && part_parser->events->text)
        part_parser->events->text(part_parser->events->ctx, fc_span(text, (size_t)len));
}

/* Refuses a DOCTYPE with an internal subset, because the entities declared there could expand to a
 * huge text. */
static void on_doctype(void *ctx, const char *name, const char *system, const char *public,
                       int has_subset)
{
    const struct part_parser *part_parser = ctx;
    (void)name;
    (void)system;
    (void)public;
    if (has_subset)
        fc_table_builder_fail_damaged(part_parser->builder, "its XML declares entities");
}

static void parse_part(struct fc_package *package, struct archive *archive, XML_Parser parser,
                       struct part_parser *part_parser)
{
    struct fc_workbook_builder *builder = package->builder;
    XML_SetUserData(parser, part_parser);
    XML_SetElementHandler(parser, on_start, on_end);
    XML_SetCharacterDataHandler(parser, on_text);
    XML_SetStartDoctypeDeclHandler(parser, on_doctype);

    for (la_ssize_t got = 1; got > 0 && builder->err == FC_OK;) {
        void *block = XML_GetBuffer(parser, BLOCK_BYTES);
        if (!block) {
            builder->err = FC_E_NOMEM;
            return;
        }
        got = archive_read_data(archive, block, BLOCK_BYTES);
        if (got < 0) {
            fc_table_builder_fail_damaged(builder, "a part cannot be unpacked");
            return;
        }
        package->unpacked_bytes += (uint64_t)got;
        part_parser->bytes_since_event += (size_t)got;
        if (package->unpacked_bytes > FC_WORKBOOK_BYTES_MAX) /* the declared sizes were false */
            fail_too_large(builder);
        else if (part_parser->bytes_since_event > TAG_BYTES)
            fc_table_builder_fail_damaged(builder, "its XML has an overlong tag");
        else if (XML_ParseBuffer(parser, (int)got, got == 0) != XML_STATUS_OK)
            fc_table_builder_fail_damaged(builder, XML_ErrorString(XML_GetErrorCode(parser)));
    }
}

bool fc_package_parse(struct fc_package *package, const char *path,
                      const struct fc_package_events *events)
{
    if (package->builder->err != FC_OK)
        /* The result is true because false would report a missing part. */
        return true;
    struct archive *archive = open_zip(package->zip);
    struct archive_entry *entry;
    const char *name;
    int status;
    do
        name = next_part(archive, &entry, &status);
    while (name && strcasecmp(name, path) != 0);
    if (name) {
        struct part_parser part_parser = {.builder = package->builder, .events = events};
        XML_Parser parser = XML_ParserCreate(nullptr);
        if (parser)
            parse_part(package, archive, parser, &part_parser);
        else
            package->builder->err = FC_E_NOMEM;
        XML_ParserFree(parser);
    }
    archive_read_free(archive);
    return name != nullptr;
}

static la_ssize_t append_output(struct archive *archive, void *ctx, const void *bytes, size_t len)
{
    struct fc_buf *out = ctx;
    (void)archive;
    fc_buf_append(out, bytes, len);
    return out->failed ? -1 : (la_ssize_t)len;
}

static bool write_part(struct archive *archive, const struct fc_package_part *part)
{
    struct archive_entry *entry = archive_entry_new();
    if (!entry)
        return false;
    archive_entry_set_pathname(entry, part->path);
    archive_entry_set_mode(entry, AE_IFREG | 0644);
    archive_entry_set_size(entry, (la_int64_t)part->bytes.len);
    bool written = archive_write_header(archive, entry) == ARCHIVE_OK &&
                   archive_write_data(archive, part->bytes.data, part->bytes.len) >= 0;
    archive_entry_free(entry);
    return written;
}

enum fc_err fc_package_write(const struct fc_package_part *parts, size_t count, struct fc_buf *out)
{
    struct archive *archive = archive_write_new();
    bool ok = archive && archive_write_set_format_zip(archive) == ARCHIVE_OK &&
              archive_write_set_bytes_per_block(archive, 0) == ARCHIVE_OK &&
              archive_write_open(archive, out, nullptr, append_output, nullptr) == ARCHIVE_OK;
    for (size_t i = 0; i < count && ok; i++)
        ok = write_part(archive, &parts[i]);
    ok = ok && archive_write_close(archive) == ARCHIVE_OK;
    archive_write_free(archive);
    return ok ? FC_OK : FC_E_NOMEM;
}
