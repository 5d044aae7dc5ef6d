/* libarchive reads a zip file by its central directory but cannot seek to a member, so each part
 * opens it anew. expat buffers a whole tag and keeps all open elements, so both are limited. */
#include "node/formats/table/zip_package.h"

#include <archive.h>
#include <archive_entry.h>
#include <expat.h>
#include <strings.h>

enum { PARTS = 10000, DEPTH = 256, TAG_BYTES = 4 * 1024 * 1024, BLOCK_BYTES = 64 * 1024 };

static struct archive *open_zip(struct fc_span zip)
{
    struct archive *archive = archive_read_new();
    if (archive && (archive_read_support_format_zip_seekable(archive) != ARCHIVE_OK ||
                    archive_read_open_memory(archive, zip.data, zip.len) != ARCHIVE_OK)) {
        archive_read_free(archive);
        return NULL;
    }
    return archive;
}

/* The path of the next member; NULL at the end. `*status` tells whether that is an error. */
static const char *next_part(struct archive *archive, struct archive_entry **entry, int *status)
{
    *status = archive ? archive_read_next_header(archive, entry) : ARCHIVE_FATAL;
    if (*status != ARCHIVE_OK && *status != ARCHIVE_WARN) /* a warning is about the name */
        return NULL;
    const char *path = archive_entry_pathname(*entry);
    return path ? path + (path[0] == '/') : "";
}

enum fc_package_kind fc_package_kind(struct fc_span zip)
{
    enum { FIRST_NAME = 30 };
    static const char ods[] = "mimetypeapplication/vnd.oasis.opendocument.spreadsheet";
    if (zip.len > FIRST_NAME &&
        fc_span_begins(fc_span(zip.data + FIRST_NAME, zip.len - FIRST_NAME), fc_span_str(ods)))
        return FC_PACKAGE_ODS;
    enum fc_package_kind kind = FC_PACKAGE_OTHER;
    struct archive *archive = open_zip(zip);
    struct archive_entry *entry;
    const char *path;
    int status;
    for (size_t i = 0; i < PARTS && !kind && (path = next_part(archive, &entry, &status)); i++) {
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

static void too_large(struct fc_workbook_builder *builder)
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
        if (size > FC_WORKBOOK_BYTES_MAX - bytes || ++parts > PARTS)
            too_large(builder);
        bytes += size;
    }
    if (status != ARCHIVE_EOF)
        fc_table_builder_damaged(builder, "it is not a complete zip file");
    archive_read_free(archive);
}

struct parsing {
    struct fc_workbook_builder *builder;
    const struct fc_part_events *events;
    unsigned depth;
    size_t silent_bytes; /* since the last event */
};

static const char *local_name(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon ? colon + 1 : name;
}

const char *fc_part_attribute(const char **attributes, const char *name)
{
    for (; *attributes; attributes += 2)
        if (strcmp(local_name(*attributes), name) == 0 && strncmp(*attributes, "xmlns", 5) != 0)
            return attributes[1];
    return "";
}

static void on_start(void *ctx, const char *name, const char **attributes)
{
    struct parsing *parsing = ctx;
    parsing->silent_bytes = 0;
    if (++parsing->depth > DEPTH)
        fc_table_builder_damaged(parsing->builder, "its XML is nested too deeply");
    if (parsing->builder->err == FC_OK)
        parsing->events->start(parsing->events->ctx, local_name(name), attributes);
}

static void on_end(void *ctx, const char *name)
{
    struct parsing *parsing = ctx;
    parsing->depth--;
    if (parsing->builder->err == FC_OK && parsing->events->end)
        parsing->events->end(parsing->events->ctx, local_name(name));
}

static void on_text(void *ctx, const char *text, int len)
{
    struct parsing *parsing = ctx;
    parsing->silent_bytes = 0;
    if (parsing->builder->err == FC_OK && parsing->events->text)
        parsing->events->text(parsing->events->ctx, fc_span(text, (size_t)len));
}

static void on_doctype(void *ctx, const char *name, const char *system, const char *public,
                       int has_subset)
{
    const struct parsing *parsing = ctx;
    (void)name;
    (void)system;
    (void)public;
    if (has_subset)
        fc_table_builder_damaged(parsing->builder, "its XML declares entities");
}

static void parse(struct fc_package *package, struct archive *archive, XML_Parser parser,
                  struct parsing *parsing)
{
    struct fc_workbook_builder *builder = package->builder;
    XML_SetUserData(parser, parsing);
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
            fc_table_builder_damaged(builder, "a part cannot be unpacked");
            return;
        }
        package->unpacked_bytes += (uint64_t)got;
        parsing->silent_bytes += (size_t)got;
        if (package->unpacked_bytes > FC_WORKBOOK_BYTES_MAX) /* the declared sizes were false */
            too_large(builder);
        else if (parsing->silent_bytes > TAG_BYTES)
            fc_table_builder_damaged(builder, "its XML has an overlong tag");
        else if (XML_ParseBuffer(parser, (int)got, got == 0) != XML_STATUS_OK)
            fc_table_builder_damaged(builder, XML_ErrorString(XML_GetErrorCode(parser)));
    }
}

bool fc_package_parse(struct fc_package *package, const char *path,
                      const struct fc_part_events *events)
{
    if (package->builder->err != FC_OK)
        return true;
    struct archive *archive = open_zip(package->zip);
    struct archive_entry *entry;
    const char *name;
    int status;
    do
        name = next_part(archive, &entry, &status);
    while (name && strcasecmp(name, path) != 0);
    if (name) {
        struct parsing parsing = {.builder = package->builder, .events = events};
        XML_Parser parser = XML_ParserCreate(NULL);
        if (parser)
            parse(package, archive, parser, &parsing);
        else
            package->builder->err = FC_E_NOMEM;
        XML_ParserFree(parser);
    }
    archive_read_free(archive);
    return name != NULL;
}

static la_ssize_t append(struct archive *archive, void *ctx, const void *bytes, size_t len)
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
    bool fine = archive && archive_write_set_format_zip(archive) == ARCHIVE_OK &&
                archive_write_set_bytes_per_block(archive, 0) == ARCHIVE_OK &&
                archive_write_open(archive, out, NULL, append, NULL) == ARCHIVE_OK;
    for (size_t i = 0; i < count && fine; i++)
        fine = write_part(archive, &parts[i]);
    fine = fine && archive_write_close(archive) == ARCHIVE_OK;
    archive_write_free(archive);
    return fine ? FC_OK : FC_E_NOMEM;
}
