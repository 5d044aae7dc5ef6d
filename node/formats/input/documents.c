#include "node/formats/input/documents.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/formats/input/split.h"
#include "node/formats/sheet/sheet.h"
#include "node/formats/table/workbook.h"
#include "store/util/limits.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/text_encoding.h"

static bool ends_with(const char *name, const char *const *endings, size_t count)
{
    size_t len = strlen(name);
    for (size_t i = 0; i < count; i++) {
        size_t ending = strlen(endings[i]);
        if (len > ending && strcasecmp(name + len - ending, endings[i]) == 0)
            return true;
    }
    return false;
}

static bool is_lines(const char *name)
{
    static const char *const endings[] = {".ndjson", ".jsonl"};
    return ends_with(name, endings, 2);
}

static bool is_document(const char *name)
{
    static const char *const endings[] = {".json", ".jsonld", ".jwt", ".vc", ".vp"};
    return ends_with(name, endings, 5) || is_lines(name);
}

static void too_long(const struct fc_documents *documents, const char *path)
{
    documents->fault(
        documents->ctx, path,
        "larger than 512 MiB: write one document per line, in a file with the extension .ndjson");
}

/* -- documents of one text --------------------------------------------------------------------- */

struct giving {
    const struct fc_documents *documents;
    const char *path;
    unsigned long line; /* of NDJSON; 0: the text is the whole file */
};

/* "FILE", "FILE:LINE" of NDJSON, "FILE:LINE:COLUMN" of one among others; NULL: out of memory. */
static char *place_of(const struct giving *giving, unsigned line, unsigned column)
{
    char *place = NULL;
    int made = line == 0 && giving->line == 0 ? asprintf(&place, "%s", giving->path)
               : line == 0 ? asprintf(&place, "%s:%lu", giving->path, giving->line)
                           : asprintf(&place, "%s:%lu:%u", giving->path,
                                      giving->line ? giving->line : line, column);
    return made < 0 ? NULL : place;
}

static enum fc_err give(void *ctx, unsigned line, unsigned column, struct fc_span document)
{
    const struct giving *giving = ctx;
    const struct fc_documents *documents = giving->documents;
    char *place = place_of(giving, line, column);
    enum fc_err err = place ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && document.len > FC_CONTENT_BYTES_MAX)
        documents->fault(documents->ctx, place, "the document is larger than 1 MiB");
    else if (err == FC_OK)
        err = documents->each(documents->ctx, place, document);
    free(place);
    return err;
}

static void give_fault(void *ctx, unsigned line, unsigned column, const char *text)
{
    const struct giving *giving = ctx;
    char *place = place_of(giving, line, column);
    giving->documents->fault(giving->documents->ctx, place ? place : giving->path, text);
    free(place);
}

static enum fc_err give_text(const struct fc_documents *documents, const char *path,
                             unsigned long line, struct fc_span text)
{
    struct giving giving = {documents, path, line};
    const struct fc_split split = {.ctx = &giving, .each = give, .fault = give_fault};
    return fc_split_text(&split, text);
}

/* -- NDJSON ------------------------------------------------------------------------------------ */

enum { BLOCK_BYTES = 16 * 1024 };
_Static_assert((int)BLOCK_BYTES >= (int)FC_ENCODING_HEAD_BYTES,
               "the first bytes determine the encoding");

struct lines {
    FILE *file;
    uint8_t block[BLOCK_BYTES]; /* read last */
    size_t at, count;
    enum fc_encoding encoding;
    uint8_t *line;
    size_t len, bytes_max;
    struct fc_buf text; /* a line of UTF-16, decoded */
};

/* False at the end. */
static bool has_more(struct lines *lines)
{
    if (lines->at == lines->count) {
        lines->count = fread(lines->block, 1, sizeof lines->block, lines->file);
        lines->at = 0;
    }
    return lines->at < lines->count;
}

static enum fc_err begin_lines(struct lines *lines)
{
    (void)has_more(lines);
    lines->encoding = fc_encoding_of(fc_span(lines->block, lines->count), &lines->at);
    lines->bytes_max = (size_t)FC_CONTENT_BYTES_MAX + 2; /* and its end */
    if (lines->encoding != FC_ENCODING_UTF8)
        lines->bytes_max *= 2;
    lines->line = malloc(lines->bytes_max);
    return lines->line ? FC_OK : FC_E_NOMEM;
}

/* How much of `bytes` belongs to the line at hand, with its end; 0: more than that. In UTF-16 they
 * begin with a unit. */
static size_t line_end(enum fc_encoding encoding, struct fc_span bytes)
{
    if (encoding == FC_ENCODING_UTF8) {
        const uint8_t *end = memchr(bytes.data, '\n', bytes.len);
        return end ? (size_t)(end - bytes.data) + 1 : 0;
    }
    const uint8_t *end = (const uint8_t *)(encoding == FC_ENCODING_UTF16_LE ? "\n\0" : "\0\n");
    for (size_t i = 0; i + 2 <= bytes.len; i += 2)
        if (memcmp(bytes.data + i, end, 2) == 0)
            return i + 2;
    return 0;
}

/* One line with its end. What is beyond a document's size is read and dropped, and the line comes
 * back too long. False at the end. */
static bool read_line(struct lines *lines)
{
    size_t end = 0;
    lines->len = 0;
    while (end == 0 && has_more(lines)) {
        struct fc_span bytes = fc_span(lines->block + lines->at, lines->count - lines->at);
        end = line_end(lines->encoding, bytes);
        size_t taken = end > 0 ? end : bytes.len, room = lines->bytes_max - lines->len;
        size_t kept = taken < room ? taken : room;
        memcpy(lines->line + lines->len, bytes.data, kept);
        lines->len += kept;
        lines->at += taken;
    }
    return lines->len > 0;
}

static bool is_end(uint8_t c)
{
    return c == '\n' || c == '\r' || c == '\0' || c == FC_CTRL_Z;
}

static enum fc_err give_line(const struct fc_documents *documents, const char *path,
                             unsigned long number, struct lines *lines)
{
    struct fc_span text = fc_span(lines->line, lines->len);
    if (lines->encoding != FC_ENCODING_UTF8) {
        fc_buf_clear(&lines->text);
        enum fc_err err = fc_decode_as(fc_encoding_name(lines->encoding), text, &lines->text);
        if (err != FC_OK)
            return err;
        text = fc_buf_span(&lines->text);
    }
    size_t mark; /* before any line, where files were put together */
    if (fc_encoding_of(text, &mark) == FC_ENCODING_UTF8 && mark > 0)
        text = fc_span(text.data + mark, text.len - mark);
    while (text.len > 0 && is_end(text.data[text.len - 1]))
        text.len--;
    if (fc_span_is_made_of(text, " \t"))
        return FC_OK;
    return give_text(documents, path, number, text);
}

/* Brackets alone: the file has its documents over several lines, whatever it is named. */
static bool is_spread(const struct lines *lines)
{
    bool any = false;
    for (size_t i = 0; i < lines->len; i++) {
        if (!memchr("[{ \t\r\n", lines->line[i], 7))
            return false;
        any = any || lines->line[i] == '[' || lines->line[i] == '{';
    }
    return any;
}

static enum fc_err give_rest(const struct fc_documents *documents, const char *path,
                             struct lines *lines)
{
    struct fc_buf bytes = {0}, hold = {0};
    struct fc_span text;
    size_t got = 1, want = 65536;
    fc_buf_append(&bytes, lines->line, lines->len);
    fc_buf_append(&bytes, lines->block + lines->at, lines->count - lines->at);
    lines->at = lines->count;
    while (got > 0 && bytes.len <= FC_DOCUMENTS_BYTES_MAX) {
        uint8_t *at = fc_buf_extend(&bytes, want);
        got = at ? fread(at, 1, want, lines->file) : 0;
        bytes.len -= at ? want - got : 0;
    }
    enum fc_err err = fc_buf_check(&bytes);
    if (err == FC_OK && got > 0) {
        too_long(documents, path);
    } else if (err == FC_OK) {
        err = fc_decode(fc_buf_span(&bytes), &hold, &text);
        err = err == FC_OK ? give_text(documents, path, 0, text) : err;
    }
    fc_buf_finish(&bytes);
    fc_buf_finish(&hold);
    return err;
}

static enum fc_err read_lines(const struct fc_documents *documents, const char *path)
{
    struct lines lines = {.file = strcmp(path, "-") == 0 ? stdin : fopen(path, "re")};
    if (!lines.file) {
        documents->fault(documents->ctx, path, strerror(errno));
        return FC_OK;
    }
    enum fc_err err = begin_lines(&lines);
    for (unsigned long number = 1; err == FC_OK && read_line(&lines); number++) {
        err = number == 1 && is_spread(&lines) ? give_rest(documents, path, &lines)
                                               : give_line(documents, path, number, &lines);
    }
    if (ferror(lines.file))
        documents->fault(documents->ctx, path, "cannot be read to the end");
    free(lines.line);
    fc_buf_finish(&lines.text);
    if (lines.file != stdin)
        fclose(lines.file);
    return err;
}

/* -- files ------------------------------------------------------------------------------------- */

static bool is_sheet(const char *path, struct fc_span bytes)
{
    return bytes.len > 0 && bytes.data[0] != '{' && bytes.data[0] != '[' &&
           (fc_workbook_is_named(path) || fc_sheet_is(bytes));
}

static enum fc_err read_whole(const struct fc_documents *documents, const char *path)
{
    struct fc_buf bytes = {0}, hold = {0};
    struct fc_span text;
    enum fc_err err = fc_file_read(path, FC_DOCUMENTS_BYTES_MAX, &bytes);
    if (err == FC_OK && is_sheet(path, fc_buf_span(&bytes))) {
        documents->fault(documents->ctx, path, "this is a spreadsheet: use fedcat import for it");
    } else if (err == FC_OK) {
        err = fc_decode(fc_buf_span(&bytes), &hold, &text);
        err = err == FC_OK ? give_text(documents, path, 0, text) : err;
    } else if (err == FC_E_BOUND) {
        too_long(documents, path);
        err = FC_OK;
    } else if (err != FC_E_NOMEM) {
        documents->fault(documents->ctx, path, strerror(errno));
        err = FC_OK;
    }
    fc_buf_finish(&bytes);
    fc_buf_finish(&hold);
    return err;
}

static enum fc_err read_directory(const struct fc_documents *documents, const char *path,
                                  uint64_t *skipped, unsigned depth);

static enum fc_err read_path(const struct fc_documents *documents, const char *path, bool named,
                             uint64_t *skipped, unsigned depth)
{
    struct stat about = {0};
    if (strcmp(path, "-") != 0 && stat(path, &about) != 0) {
        documents->fault(documents->ctx, path, strerror(errno));
        return FC_OK;
    }
    if (S_ISDIR(about.st_mode))
        return read_directory(documents, path, skipped, depth);
    if (!named && !is_document(path)) {
        ++*skipped;
        return FC_OK;
    }
    return documents->ndjson || is_lines(path) ? read_lines(documents, path)
                                               : read_whole(documents, path);
}

static enum fc_err read_directory(const struct fc_documents *documents, const char *path,
                                  uint64_t *skipped, unsigned depth)
{
    enum { DEPTH_MAX = 32 };
    struct fc_directory list;
    if (depth == DEPTH_MAX) {
        documents->fault(documents->ctx, path,
                         "directories are nested too deeply: the limit is 32 levels");
        return FC_OK;
    }
    if (fc_directory_list(path, FC_DIRECTORY_VISIBLE, &list) != FC_OK) {
        documents->fault(documents->ctx, path, strerror(errno));
        return FC_OK;
    }
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < list.count && err == FC_OK; i++)
        err = read_path(documents, list.entries[i].path, false, skipped, depth + 1);
    fc_directory_finish(&list);
    return err;
}

enum fc_err fc_documents_read(const struct fc_documents *documents, const char *path,
                              uint64_t *skipped)
{
    return read_path(documents, path, true, skipped, 0);
}

/* -- what comes in one piece ------------------------------------------------------------------- */

struct single {
    struct fc_span document;
    struct fc_error *fault;
    size_t count;
};

/* One alone has its bytes in the text that was split. */
static enum fc_err take_single(void *ctx, unsigned line, unsigned column, struct fc_span document)
{
    struct single *single = ctx;
    (void)line;
    (void)column;
    single->document = document;
    single->count++;
    return FC_OK;
}

static void take_fault(void *ctx, unsigned line, unsigned column, const char *text)
{
    struct fc_error *fault = ((struct single *)ctx)->fault;
    if (fault->text[0] == '\0') {
        fault->line = line;
        fault->column = column;
        (void)fc_error_set(fault, FC_E_JSON, "%s", text);
    }
}

enum fc_err fc_documents_single(struct fc_span bytes, struct fc_buf *hold, struct fc_span *document,
                                struct fc_error *fault)
{
    struct single single = {.fault = fault};
    const struct fc_split split = {.ctx = &single, .each = take_single, .fault = take_fault};
    struct fc_span text;
    fc_error_clear(fault);
    *document = (struct fc_span){0};
    enum fc_err err = fc_decode(bytes, hold, &text);
    if (err == FC_OK)
        err = fc_split_text(&split, text);
    if (err != FC_OK)
        return err;
    if (fault->text[0] == '\0' && single.count != 1) {
        (void)fc_error_set(
            fault, FC_E_JSON,
            "the input contains %zu documents: send each separately, or use fedcat publish, "
            "which accepts several",
            single.count);
    }
    *document = single.document;
    return fault->text[0] == '\0' ? FC_OK : FC_E_JSON;
}
