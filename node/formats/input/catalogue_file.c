#include "node/formats/input/catalogue_file.h"

#include <string.h>
#include <strings.h>

#include "node/formats/convert/dsp_to_dcat.h"
#include "node/formats/convert/sheet.h"
#include "node/formats/input/archive.h"
#include "node/formats/input/diagnostics.h"
#include "node/formats/table/workbook.h"
#include "store/util/bytes.h"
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
    fc_rdf_format(out, size, "turtle, ntriples, rdfxml, jsonld, nquads%s trig",
                  fc_converters[0] ? "," : " or");
    for (const struct fc_converter *const *each = fc_converters; *each; each++) {
        size_t len = strlen(out);
        fc_rdf_format(out + len, size - len, "%s %s", each[1] ? "," : " or", (*each)->name);
    }
    return out;
}

static const struct fc_converter *converter_of(struct fc_span text)
{
    for (const struct fc_converter *const *each = fc_converters; *each && text.len > 0; each++)
        if ((*each)->is(text))
            return *each;
    return NULL;
}

bool fc_catalogue_file_is_converted(struct fc_span bytes)
{
    struct fc_buf held = {0};
    struct fc_span text;
    bool is =
        fc_packed_is(bytes) || (fc_decode(bytes, &held, &text) == FC_OK && converter_of(text));
    fc_buf_finish(&held);
    return is;
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_converter *converter,
                           const struct fc_catalogue_file *file, struct fc_error *fault)
{
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    fc_error_clear(fault);
    catalogue->odds.file = file->name;
    catalogue->converted = true;
    if (err != FC_OK)
        return err;
    fc_rdf_lines_begin(catalogue->lines, catalogue->rdf, file->name);
    err = converter->convert(catalogue, file, fault);
    fc_rdf_lines_mark(catalogue->lines, catalogue->rdf, 0);
    return err == FC_OK && catalogue->strict && fc_rdf_diagnostics_any(&catalogue->odds)
               ? FC_E_FORMAT
               : err;
}

static enum fc_err read_rdf(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                            struct fc_span text, const struct fc_file_format *format,
                            struct fc_error *fault)
{
    const enum fc_rdf_syntax syntax = format->syntax ? format->syntax : format->otherwise;
    if (fc_cause_not_rdf(text, fault))
        return FC_E_FORMAT;
    if (format->connectors && (!syntax || syntax == FC_RDF_JSON_LD) && fc_offered_is(text)) {
        const struct fc_catalogue_file decoded = {file->name, file->base, text};
        return fc_offered_read_saved(catalogue, &decoded, fault);
    }
    enum fc_err err =
        fc_catalogue_add(catalogue, file->name, syntax, file->bytes, file->base, fault);
    bool at_start = err == FC_E_ARG || (err == FC_E_FORMAT && fault->line <= 1);
    return at_start && fc_cause_unparsed(text, fault) ? FC_E_FORMAT : err;
}

static enum fc_err add_plain(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                             const struct fc_file_format *format, struct fc_error *fault)
{
    struct fc_buf held = {0};
    struct fc_catalogue_file decoded = *file;
    const struct fc_converter *converter = format->converter;
    enum fc_err err = fc_decode(file->bytes, &held, &decoded.bytes);
    if (err == FC_OK && !format->syntax && !converter)
        converter = converter_of(decoded.bytes);
    if (err == FC_OK)
        err = converter ? convert(catalogue, converter, &decoded, fault)
                        : read_rdf(catalogue, file, decoded.bytes, format, fault);
    fc_buf_finish(&held);
    return err;
}

struct unpacking {
    struct fc_catalogue *catalogue;
    const struct fc_catalogue_file *packed;
    struct fc_file_format format;
    struct fc_error *fault;
    uint64_t read;
    struct fc_error first; /* why a member was not read */
    bool first_is_error;
};

static void note_unread(struct unpacking *unpacking, const char *name, const struct fc_error *fault,
                        bool is_error)
{
    struct fc_rdf_diagnostics *odds = &unpacking->catalogue->odds;
    size_t outer = strlen(unpacking->packed->name);
    const char *slash = strlen(name) > outer ? name + outer : name;
    const char *own = slash + (*slash == '/');
    char why[sizeof fault->text + 32], line[24] = "";
    if (fault->line)
        fc_rdf_format(line, sizeof line, "line %u: ", fault->line);
    fc_rdf_format(why, sizeof why, "%s%s", line, fault->text[0] ? fault->text : "unknown format");
    if (!unpacking->first.text[0] || (is_error && !unpacking->first_is_error)) {
        fc_error_set(&unpacking->first, FC_E_FORMAT,
                     "none of its files is a readable catalogue. %.40s: %s", own, why);
        unpacking->first_is_error = is_error;
    }
    odds->file = unpacking->packed->name;
    unpacking->catalogue->unread_files += is_error;
    if (is_error || !unpacking->catalogue->strict)
        (void)fc_rdf_diagnostics_add(
            odds, is_error ? FC_RDF_DIAGNOSTIC_UNREAD : FC_RDF_DIAGNOSTIC_SKIPPED, fc_span_str(own),
            fc_span_str(is_error ? why : ""));
}

/* Decides which files of an archive belong to the catalogue. */

/* Whether it is a hidden file, such as those that macOS adds. */
static bool member_is_hidden(const char *name)
{
    const char *slash = strrchr(name, '/');
    return (slash && slash[1] == '.') || strstr(name, "/__MACOSX/");
}

/* Whether a decoded file that no converter recognises is meant to be RDF, or is what is left of a
 * record. A README, a picture or a data file is neither. */
static bool member_is_catalogue(const char *name, struct fc_span text)
{
    struct fc_error unused;
    const char *slash = strrchr(name, '/'), *suffix = strrchr(slash ? slash : name, '.');
    enum fc_rdf_syntax by_name = fc_rdf_guess(name, fc_span("", 0));
    if (!suffix)
        return fc_rdf_guess(name, text) && memmem(text.data, text.len, "ns/dcat#", 8);
    if (strcasecmp(suffix, ".xml") == 0 || strcasecmp(suffix, ".json") == 0)
        return !fc_cause_not_rdf(text, &unused) || fc_cause_is_failed_download(text);
    return by_name != 0;
}

/* A parser that fails leaves some statements behind, so a member is first read on its own. */
static enum fc_err try_member(struct unpacking *unpacking, const struct fc_catalogue_file *file,
                              bool *fine)
{
    struct fc_catalogue alone = {.contexts = unpacking->catalogue->contexts};
    struct fc_error fault = {0};
    struct fc_buf held = {0};
    struct fc_span text;
    enum fc_err err = fc_decode(file->bytes, &held, &text);
    /* Tables in an archive are far more often its data than its catalogue. */
    const struct fc_converter *converter = err == FC_OK ? converter_of(text) : NULL;
    *fine = err == FC_OK && ((converter && converter != &fc_sheet_converter) ||
                             member_is_catalogue(file->name, text));
    if (*fine) {
        err = add_plain(&alone, file, &unpacking->format, &fault);
        if (err == FC_OK && text.len == 0)
            fc_rdf_say(&fault, 0, 0, "it is empty");
        *fine = err == FC_OK && text.len > 0;
        if (!*fine && err != FC_E_NOMEM)
            note_unread(unpacking, file->name, &fault, true);
    } else if (err == FC_OK) {
        (void)(fc_cause_not_rdf(text, &fault) || fc_cause_unparsed(text, &fault));
        note_unread(unpacking, file->name, &fault, false);
    }
    fc_buf_finish(&held);
    fc_catalogue_finish(&alone);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static enum fc_err add_unpacked(void *ctx, const struct fc_unpacked *unpacked)
{
    struct unpacking *unpacking = ctx;
    char *name = fc_arena_copy(&unpacking->catalogue->file_names, fc_span_str(unpacked->name));
    if (!name)
        return FC_E_NOMEM;
    const struct fc_catalogue_file file = {name, unpacking->packed->base, unpacked->bytes};
    bool fine = !unpacked->member || !member_is_hidden(name);
    enum fc_err err = fine && unpacked->member ? try_member(unpacking, &file, &fine) : FC_OK;
    if (err != FC_OK || !fine)
        return err;
    unpacking->read++;
    return add_plain(unpacking->catalogue, &file, &unpacking->format, unpacking->fault);
}

enum fc_err fc_catalogue_file_add(struct fc_catalogue *catalogue,
                                  const struct fc_catalogue_file *file,
                                  const struct fc_file_format *format, struct fc_error *fault)
{
    if (fc_workbook_is(file->bytes))
        return convert(catalogue, &fc_sheet_converter, file, fault);
    if (!fc_packed_is(file->bytes))
        return add_plain(catalogue, file, format, fault);
    struct unpacking unpacking = {.catalogue = catalogue,
                                  .packed = file,
                                  .format = {.syntax = format->syntax,
                                             .converter = format->converter,
                                             .connectors = format->connectors},
                                  .fault = fault};
    enum fc_err err = fc_packed_read(file->name, file->bytes, add_unpacked, &unpacking, fault);
    if (err == FC_OK && unpacking.read == 0) {
        fc_rdf_say(fault, 0, 0, "%s",
                   unpacking.first.text[0] ? unpacking.first.text : "the archive is empty");
        return FC_E_FORMAT;
    }
    return err == FC_OK && catalogue->strict && catalogue->unread_files > 0 ? FC_E_FORMAT : err;
}
