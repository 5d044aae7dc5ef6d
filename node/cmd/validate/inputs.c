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
    enum fc_err err; /* of the callback for faults */
};

static bool has_extension(const char *path, const char *const *extensions)
{
    const char *dot = strrchr(path, '.');
    return dot && fc_ascii_is_one_of(fc_span_str(dot + 1), extensions);
}

static bool is_ndjson(const char *path)
{
    static const char *const extensions[] = {"ndjson", "jsonl", NULL};
    return has_extension(path, extensions);
}

static bool is_input(const char *path)
{
    static const char *const extensions[] = {"jwt", "vc",  "vp",  "csv", "tsv", "xlsx",
                                             "ods", "zip", "tar", "tgz", "gz",  NULL};
    return fc_rdf_guess(path, fc_span("", 0)) || is_ndjson(path) || has_extension(path, extensions);
}

/* Whether the text is a JWT, or JSON that may hold credentials or JWTs. */
static bool has_credentials(struct fc_span text)
{
    static const char *const signs[] = {"credentialSubject\"", "erifiableCredential\"",
                                        "VerifiablePresentation\"", "\"eyJ"};
    const size_t start = fc_elements_skip_blanks(text, 0);
    if (start == text.len)
        return false;
    text = fc_span(text.data + start, text.len - start);
    if (!memchr("{[\"", text.data[0], 3))
        return fc_ascii_begins(text, "eyJ");
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
        if (memmem(text.data, text.len, signs[i], strlen(signs[i])))
            return true;
    return false;
}

static void take_fault(void *ctx, const char *place, const char *text)
{
    struct reading *r = ctx;
    if (r->err == FC_OK)
        r->err = r->inputs->fault(r->inputs->ctx, place, text);
}

static enum fc_err take_document(void *ctx, unsigned line, unsigned column, struct fc_span bytes)
{
    const struct reading *r = ctx;
    const struct fc_validate_unit unit = {r->file, bytes, line > 0 ? line : 1};
    (void)column;
    return r->inputs->each(r->inputs->ctx, &unit);
}

static void take_split_fault(void *ctx, unsigned line, unsigned column, const char *text)
{
    const struct reading *r = ctx;
    char place[1024];
    fc_rdf_format(place, sizeof place, "%s:%u:%u", r->file, line, column);
    take_fault(ctx, place, text);
}

/* `place` is the file's name, followed by ":LINE" unless the document is all of it. */
static enum fc_err take_line(void *ctx, const char *place, struct fc_span bytes)
{
    const struct reading *r = ctx;
    const char *line = place + strlen(r->file);
    return take_document(ctx, *line ? (unsigned)strtoul(line + 1, NULL, 10) : 0, 0, bytes);
}

enum fc_err fc_validate_inputs_split(struct fc_validate_inputs *inputs,
                                     const struct fc_validate_unit *file)
{
    struct reading r = {inputs, file->file, FC_OK};
    const struct fc_split split = {&r, take_document, take_split_fault};
    struct fc_buf held = {0};
    struct fc_span text;
    enum fc_err err = fc_decode(file->bytes, &held, &text);
    if (err == FC_OK)
        err = fc_split_text(&split, text);
    fc_buf_finish(&held);
    return err == FC_OK ? r.err : err;
}

static enum fc_err read_ndjson(struct fc_validate_inputs *inputs, const char *path)
{
    struct reading r = {inputs, path, FC_OK};
    const struct fc_documents documents = {.ctx = &r, .each = take_line, .fault = take_fault};
    enum fc_err err = fc_documents_read(&documents, path, &inputs->skipped);
    return err == FC_OK ? r.err : err;
}

static enum fc_err read_file(struct fc_validate_inputs *inputs, const char *path)
{
    struct fc_spill_text file = {0};
    struct fc_buf held = {0};
    struct fc_span text = {0};
    inputs->files++;
    if (inputs->detect && is_ndjson(path))
        return read_ndjson(inputs, path);
    enum fc_err err = fc_spill_text_load(&file, path);
    const struct fc_validate_unit unit = {path, fc_spill_text_span(&file), 0};
    if (err == FC_OK)
        err = fc_decode(unit.bytes, &held, &text);
    const bool credentials = err == FC_OK && inputs->detect && has_credentials(text);
    fc_buf_finish(&held);
    if (err == FC_OK)
        err = credentials ? fc_validate_inputs_split(inputs, &unit)
                          : inputs->each(inputs->ctx, &unit);
    else if (err != FC_E_NOMEM)
        err = inputs->fault(inputs->ctx, path, strerror(errno));
    fc_spill_text_finish(&file);
    return err;
}

static enum fc_err read_path(struct fc_validate_inputs *inputs, const char *path, unsigned level);

static enum fc_err read_folder(struct fc_validate_inputs *inputs, const char *path, unsigned level)
{
    struct fc_directory files;
    if (level == FOLDER_LEVELS)
        return inputs->fault(inputs->ctx, path, "folders are nested more than 32 levels deep");
    enum fc_err err = fc_directory_list_if_any(path, FC_DIRECTORY_VISIBLE, &files);
    if (err == FC_E_IO)
        err = inputs->fault(inputs->ctx, path, strerror(errno));
    for (size_t i = 0; i < files.count && err == FC_OK; i++)
        err = read_path(inputs, files.entries[i].path, level + 1);
    fc_directory_finish(&files);
    return err;
}

static enum fc_err read_path(struct fc_validate_inputs *inputs, const char *path, unsigned level)
{
    struct stat about;
    if (strcmp(path, "-") != 0 && stat(path, &about) == 0 && S_ISDIR(about.st_mode))
        return read_folder(inputs, path, level);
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
    return inputs->fault(inputs->ctx, path,
                         "the folder has no file with the extension of a supported format");
}
