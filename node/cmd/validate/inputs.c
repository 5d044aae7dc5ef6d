#include "node/cmd/validate/inputs.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "node/formats/input/document_boundaries.h"
#include "node/formats/input/documents.h"
#include "node/formats/input/split.h"
#include "store/rdf/parse/read.h"
#include "store/util/ascii.h"
#include "store/util/os/directory.h"
#include "store/util/os/spill.h"
#include "store/util/text_encoding.h"

enum { FOLDER_LEVELS = 32 };

struct reading {
    struct fc_validate_inputs *inputs;
    const char *file;
    enum fc_err err; /* the first error that the `on_unreadable` callback returned */
};

static bool has_extension(const char *path, const char *const *extensions)
{
    const char *dot = strrchr(path, '.');
    return dot && fc_ascii_is_one_of(fc_span_str(dot + 1), extensions);
}

static bool is_ndjson(const char *path)
{
    static const char *const extensions[] = {"ndjson", "jsonl", nullptr};
    return has_extension(path, extensions);
}

/* Whether the file's extension is that of a supported format. With no content, fc_rdf_guess goes by
 * the name alone. */
static bool is_input(const char *path)
{
    static const char *const extensions[] = {"jwt", "vc",  "vp",  "csv", "tsv", "xlsx",
                                             "ods", "zip", "tar", "tgz", "gz",  nullptr};
    return fc_rdf_guess(path, fc_span("", 0)) || is_ndjson(path) || has_extension(path, extensions);
}

/* Whether the text is a JWT, or JSON that may hold credentials or JWTs. Every JWT begins with
 * "eyJ", and "erifiableCredential" matches either case of the first letter. */
static bool has_credentials(struct fc_span text)
{
    static const char *const markers[] = {"credentialSubject\"", "erifiableCredential\"",
                                          "VerifiablePresentation\"", "\"eyJ"};
    const size_t start = fc_elements_skip_blanks(text, 0);
    if (start == text.len)
        return false;
    text = fc_span(text.data + start, text.len - start);
    /* Text that does not start like JSON can only be a bare JWT. */
    if (!memchr("{[\"", text.data[0], 3))
        return fc_ascii_begins(text, "eyJ");
    for (size_t i = 0; i < sizeof markers / sizeof markers[0]; i++)
        if (memmem(text.data, text.len, markers[i], strlen(markers[i])))
            return true;
    return false;
}

static void on_error(void *ctx, const char *place, const char *text)
{
    struct reading *reading = ctx;
    if (reading->err == FC_OK)
        reading->err = reading->inputs->on_unreadable(reading->inputs->ctx, place, text);
}

static enum fc_err on_document(void *ctx, unsigned line, unsigned column, struct fc_span bytes)
{
    const struct reading *reading = ctx;
    /* A unit's line 0 would mean a whole file, so a document's line is at least 1. */
    const struct fc_validate_unit unit = {reading->file, bytes, line > 0 ? line : 1};
    (void)column;
    return reading->inputs->each(reading->inputs->ctx, &unit);
}

static void on_split_error(void *ctx, unsigned line, unsigned column, const char *text)
{
    const struct reading *reading = ctx;
    char place[1024];
    fc_rdf_snprintf(place, sizeof place, "%s:%u:%u", reading->file, line, column);
    on_error(ctx, place, text);
}

/* Called for each document of an NDJSON file. It takes the line number from `place`, which is
 * "FILE:LINE", or just "FILE" if the document is the whole file. */
static enum fc_err on_line(void *ctx, const char *place, struct fc_span bytes)
{
    const struct reading *reading = ctx;
    const char *line = place + strlen(reading->file);
    return on_document(ctx, *line ? (unsigned)strtoul(line + 1, nullptr, 10) : 0, 0, bytes);
}

enum fc_err fc_validate_inputs_split(struct fc_validate_inputs *inputs,
                                     const struct fc_validate_unit *file)
{
    struct reading reading = {inputs, file->file, FC_OK};
    const struct fc_split split = {&reading, on_document, on_split_error};
    struct fc_buf decoded = {};
    struct fc_span text;
    enum fc_err err = fc_decode(file->bytes, &decoded, &text);
    if (err == FC_OK)
        err = fc_split_text(&split, text);
    fc_buf_finish(&decoded);
    return err == FC_OK ? reading.err : err;
}

static enum fc_err read_ndjson(struct fc_validate_inputs *inputs, const char *path)
{
    struct reading reading = {inputs, path, FC_OK};
    const struct fc_documents documents = {.ctx = &reading, .each = on_line, .fault = on_error};
    enum fc_err err = fc_documents_read(&documents, path, &inputs->skipped);
    return err == FC_OK ? reading.err : err;
}

/* Passes a file on as one unit, or as one unit for each document if it holds NDJSON or credentials.
 * A UTF-8 copy is made here only to look for credentials. */
static enum fc_err read_file(struct fc_validate_inputs *inputs, const char *path)
{
    struct fc_spill_text file = {};
    struct fc_buf decoded = {};
    struct fc_span text = {};
    inputs->files++;
    if (inputs->detect && is_ndjson(path))
        return read_ndjson(inputs, path);
    enum fc_err err = fc_spill_text_load(&file, path);
    const struct fc_validate_unit unit = {path, fc_spill_text_span(&file), 0};
    if (err == FC_OK)
        err = fc_decode(unit.bytes, &decoded, &text);
    const bool credentials = err == FC_OK && inputs->detect && has_credentials(text);
    fc_buf_finish(&decoded);
    if (credentials)
        err = fc_validate_inputs_split(inputs, &unit);
    else if (err == FC_OK)
        err = inputs->each(inputs->ctx, &unit);
    else if (err != FC_E_NOMEM)
        err = inputs->on_unreadable(inputs->ctx, path, strerror(errno));
    fc_spill_text_finish(&file);
    return err;
}

static enum fc_err read_path(struct fc_validate_inputs *inputs, const char *path, unsigned level);

static enum fc_err read_folder(struct fc_validate_inputs *inputs, const char *path, unsigned level)
{
    struct fc_directory files;
    if (level == FOLDER_LEVELS)
        return inputs->on_unreadable(inputs->ctx, path,
                                     "folders are nested more than 32 levels deep");
    enum fc_err err = fc_directory_list_if_any(path, FC_DIRECTORY_VISIBLE, &files);
    if (err == FC_E_IO)
        err = inputs->on_unreadable(inputs->ctx, path, strerror(errno));
    for (size_t i = 0; i < files.count && err == FC_OK; i++)
        err = read_path(inputs, files.entries[i].path, level + 1);
    fc_directory_finish(&files);
    return err;
}

static enum fc_err read_path(struct fc_validate_inputs *inputs, const char *path, unsigned level)
{
    struct stat status;
    if (strcmp(path, "-") != 0 && stat(path, &status) == 0 && S_ISDIR(status.st_mode))
        return read_folder(inputs, path, level);
    /* A file named on the command line is read whatever its extension. */
    if (level == 0 || is_input(path))
        return read_file(inputs, path);
    inputs->skipped++;
    return FC_OK;
}

enum fc_err fc_validate_inputs_read(struct fc_validate_inputs *inputs, const char *path)
{
    const uint64_t before = inputs->files;
    enum fc_err err = read_path(inputs, path, 0);
    if (err != FC_OK || inputs->files > before)
        return err;
    return inputs->on_unreadable(inputs->ctx, path,
                                 "the folder has no file with the extension of a supported format");
}
