#include "node/formats/input/catalogue_file.h"

#include <string.h>
#include <strings.h>

#include "node/formats/convert/dsp_to_dcat.h"
#include "node/formats/convert/sheet.h"
#include "node/formats/input/archive.h"
#include "node/formats/input/not_rdf.h"
#include "node/formats/table/workbook.h"
#include "store/util/bytes.h"
#include "store/util/text/yaml.h"
#include "store/util/text_encoding.h"

bool fc_file_format_named(const char *name, struct fc_file_format *format)
{
    *format = (struct fc_file_format){.syntax = fc_rdf_syntax(name)};
    for (const struct fc_converter *const *each = fc_converters; *each; each++)
        if (strcasecmp((*each)->name, name) == 0)
            format->converter = *each;
    return format->syntax || format->converter;
}

char *fc_file_format_names(char *out, size_t size)
{
    fc_rdf_snprintf(out, size, "turtle, ntriples, rdfxml, jsonld, nquads%s trig",
                    fc_converters[0] ? "," : " or");
    for (const struct fc_converter *const *each = fc_converters; *each; each++) {
        size_t len = strlen(out);
        fc_rdf_snprintf(out + len, size - len, "%s %s", each[1] ? "," : " or", (*each)->name);
    }
    return out;
}

static const struct fc_converter *detect_converter(struct fc_span text)
{
    for (const struct fc_converter *const *each = fc_converters; *each && text.len > 0; each++)
        if ((*each)->is(text))
            return *each;
    return nullptr;
}

bool fc_catalogue_file_is_converted(struct fc_span bytes)
{
    struct fc_buf decode_buffer = {};
    struct fc_span text;
    bool is_converted =
        fc_archive_detect(bytes) ||
        (fc_decode(bytes, &decode_buffer, &text) == FC_OK && detect_converter(text));
    fc_buf_finish(&decode_buffer);
    return is_converted;
}

/* Runs the converter, which adds statements to the catalogue's graph. Warnings are collected in
 * `catalogue->odds`, and are an error in strict mode. `catalogue->lines` records where each
 * statement came from. */
static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_converter *converter,
                           const struct fc_catalogue_file *file, struct fc_error *error)
{
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    fc_error_clear(error);
    catalogue->odds.file = file->name;
    catalogue->converted = true;
    if (err != FC_OK)
        return err;
    fc_rdf_lines_begin(catalogue->lines, catalogue->rdf, file->name);
    err = converter->convert(catalogue, file, error);
    fc_rdf_lines_mark(catalogue->lines, catalogue->rdf, 0);
    if (err == FC_OK && catalogue->strict && fc_rdf_diagnostics_any(&catalogue->odds))
        return FC_E_FORMAT;
    return err;
}

/* Reads a file that no converter claims; `text` is its decoded content. */
static enum fc_err read_rdf(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                            struct fc_span text, const struct fc_file_format *format,
                            struct fc_error *error)
{
    const enum fc_rdf_syntax syntax = format->syntax ? format->syntax : format->otherwise;
    const struct fc_span name = fc_span_str(file->name);
    if (!syntax && (fc_span_ends(name, ".yaml") || fc_span_ends(name, ".yml")) &&
        fc_yaml_detect(text))
        return fc_error_set(error, FC_E_FORMAT, FC_YAML_REFUSAL);
    if (fc_not_rdf_detect(text, error))
        return FC_E_FORMAT;
    if (format->connectors && (!syntax || syntax == FC_RDF_JSON_LD) &&
        fc_dsp_to_dcat_detect(text)) {
        const struct fc_catalogue_file decoded = {file->name, file->base, text};
        return fc_dsp_to_dcat_read_saved(catalogue, &decoded, error);
    }
    return fc_catalogue_add(catalogue, file->name, syntax, file->bytes, file->base, error);
}

/* Adds a file that is not an archive. fc_decode converts its text to UTF-8. */
static enum fc_err add_single_file(struct fc_catalogue *catalogue,
                                   const struct fc_catalogue_file *file,
                                   const struct fc_file_format *format, struct fc_error *error)
{
    struct fc_buf decode_buffer = {};
    struct fc_catalogue_file decoded = *file;
    const struct fc_converter *converter = format->converter;
    enum fc_err err = fc_decode(file->bytes, &decode_buffer, &decoded.bytes);
    if (err == FC_OK && !format->syntax && !converter)
        converter = detect_converter(decoded.bytes);
    if (err == FC_OK && converter)
        err = convert(catalogue, converter, &decoded, error);
    else if (err == FC_OK)
        err = read_rdf(catalogue, file, decoded.bytes, format, error);
    fc_buf_finish(&decode_buffer);
    return err;
}

struct archive_import {
    struct fc_catalogue *catalogue;
    const struct fc_catalogue_file *archive;
    struct fc_file_format format;
    struct fc_error *error;
    uint64_t files_read;
    struct fc_error first_problem; /* why a member was not read */
    bool first_is_error;           /* that member was invalid, and not merely skipped */
};

/* Reports a member of the archive that was not read, either because it is invalid (`is_error`) or
 * because it is not a catalogue. */
static void report_unread(struct archive_import *import, const char *name,
                          const struct fc_error *error, bool is_error)
{
    struct fc_rdf_diagnostics *diagnostics = &import->catalogue->odds;
    size_t archive_name_len = strlen(import->archive->name);
    /* `name` is "ARCHIVE/MEMBER". Messages show only the second part. */
    const char *member = strlen(name) > archive_name_len ? name + archive_name_len : name;
    if (*member == '/')
        member++;

    char reason[sizeof error->text + 32], line[24] = "";
    if (error->line)
        fc_rdf_snprintf(line, sizeof line, "line %u: ", error->line);
    fc_rdf_snprintf(reason, sizeof reason, "%s%s", line,
                    error->text[0] ? error->text : "unknown format");
    /* Remember one problem in case no member is readable: the first error, else the first skip. */
    if (!import->first_problem.text[0] || (is_error && !import->first_is_error)) {
        (void)fc_error_set(&import->first_problem, FC_E_FORMAT,
                           "none of its files is a readable catalogue. %.40s: %s", member, reason);
        import->first_is_error = is_error;
    }

    /* A skipped file is not reported in strict mode, where any diagnostic would be an error. */
    diagnostics->file = import->archive->name;
    if (is_error) {
        import->catalogue->unread_files++;
        (void)fc_rdf_diagnostics_add(diagnostics, FC_RDF_DIAGNOSTIC_UNREAD, fc_span_str(member),
                                     fc_span_str(reason));
    } else if (!import->catalogue->strict) {
        (void)fc_rdf_diagnostics_add(diagnostics, FC_RDF_DIAGNOSTIC_SKIPPED, fc_span_str(member),
                                     fc_span_str(""));
    }
}

/* Whether it is a hidden file, such as those that macOS adds. */
static bool member_is_hidden(const char *name)
{
    const char *slash = strrchr(name, '/');
    return (slash && slash[1] == '.') || strstr(name, "/__MACOSX/");
}

/* Whether a decoded file that no converter recognises was meant to be a catalogue, so that failing
 * to read it is an error. A README, a picture or a data file was not. Without a suffix, it must
 * look like DCAT. XML and JSON count if they may be RDF, or are the error page of a failed
 * download. Any other suffix must be that of an RDF syntax. */
static bool member_is_catalogue(const char *name, struct fc_span text)
{
    struct fc_error unused;
    const char *slash = strrchr(name, '/'), *suffix = strrchr(slash ? slash : name, '.');
    enum fc_rdf_syntax by_name = fc_rdf_guess(name, fc_span("", 0));
    if (!suffix)
        return fc_rdf_guess(name, text) && memmem(text.data, text.len, "ns/dcat#", 8);
    if (strcasecmp(suffix, ".xml") == 0 || strcasecmp(suffix, ".json") == 0)
        return !fc_not_rdf_detect(text, &unused) || fc_not_rdf_is_failed_download(text);
    return by_name != 0;
}

/* Decides whether to import a member of the archive. There are three outcomes:
 * - it is a valid catalogue, and `*usable` is set;
 * - it looks like a catalogue but is invalid or empty, and is reported as an error;
 * - it is something else, such as a README, and is reported as skipped.
 *
 * The member is parsed into a temporary catalogue, because a parser that fails leaves some
 * statements behind. The caller parses a usable member again. The only error returned is
 * FC_E_NOMEM. */
static enum fc_err try_member(struct archive_import *import, const struct fc_catalogue_file *file,
                              bool *usable)
{
    struct fc_catalogue trial = {.contexts = import->catalogue->contexts,
                                 .allows_lost_keys = import->catalogue->allows_lost_keys};
    struct fc_error error = {};
    struct fc_buf decode_buffer = {};
    struct fc_span text;
    enum fc_err err = fc_decode(file->bytes, &decode_buffer, &text);

    /* Tables in an archive are far more often its data than its catalogue. */
    const struct fc_converter *converter = err == FC_OK ? detect_converter(text) : nullptr;
    *usable = err == FC_OK && ((converter && converter != &fc_sheet_converter) ||
                               member_is_catalogue(file->name, text));
    if (*usable) {
        err = add_single_file(&trial, file, &import->format, &error);
        if (err == FC_OK && text.len == 0)
            fc_rdf_say(&error, 0, 0, "it is empty");
        *usable = err == FC_OK && text.len > 0;
        if (!*usable && err != FC_E_NOMEM)
            report_unread(import, file->name, &error, true);
    } else if (err == FC_OK) {
        (void)fc_not_rdf_detect(text, &error); /* only for its message */
        report_unread(import, file->name, &error, false);
    }
    fc_buf_finish(&decode_buffer);
    fc_catalogue_finish(&trial);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err add_unpacked(void *ctx, const struct fc_unpacked *unpacked)
{
    struct archive_import *import = ctx;
    char *name = fc_arena_copy(&import->catalogue->file_names, fc_span_str(unpacked->name));
    if (!name)
        return FC_E_NOMEM;
    const struct fc_catalogue_file file = {name, import->archive->base, unpacked->bytes};
    if (unpacked->is_member) {
        if (member_is_hidden(name))
            return FC_OK;
        bool usable;
        enum fc_err err = try_member(import, &file, &usable);
        if (err != FC_OK || !usable)
            return err;
    }
    import->files_read++;
    return add_single_file(import->catalogue, &file, &import->format, import->error);
}

enum fc_err fc_catalogue_file_add(struct fc_catalogue *catalogue,
                                  const struct fc_catalogue_file *file,
                                  const struct fc_file_format *format, struct fc_error *error)
{
    if (fc_workbook_detect(file->bytes))
        return convert(catalogue, &fc_sheet_converter, file, error);
    if (!fc_archive_detect(file->bytes))
        return add_single_file(catalogue, file, format, error);

    struct archive_import import = {.catalogue = catalogue,
                                    .archive = file,
                                    .format = {.syntax = format->syntax,
                                               .converter = format->converter,
                                               .connectors = format->connectors},
                                    .error = error};
    enum fc_err err = fc_archive_read(file->name, file->bytes, add_unpacked, &import, error);
    if (err == FC_OK && import.files_read == 0) {
        fc_rdf_say(error, 0, 0, "%s",
                   import.first_problem.text[0] ? import.first_problem.text
                                                : "the archive is empty");
        return FC_E_FORMAT;
    }
    return err == FC_OK && catalogue->strict && catalogue->unread_files > 0 ? FC_E_FORMAT : err;
}
