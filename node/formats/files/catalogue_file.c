#include "node/formats/files/catalogue_file.h"

#include <string.h>
#include <strings.h>

#include "store/base/decode.h"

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
    bool is = fc_decode(bytes, &held, &text) == FC_OK && converter_of(text);
    fc_buf_finish(&held);
    return is;
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_converter *converter,
                           const struct fc_catalogue_file *file, struct fc_rdf_fault *fault)
{
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    *fault = (struct fc_rdf_fault){0};
    catalogue->odds.file = file->name;
    if (err == FC_OK)
        err = converter->convert(catalogue, file, fault);
    return err == FC_OK && catalogue->strict && fc_rdf_diagnostics_any(&catalogue->odds)
               ? FC_E_FORMAT
               : err;
}

enum fc_err fc_catalogue_file_add(struct fc_catalogue *catalogue,
                                  const struct fc_catalogue_file *file,
                                  const struct fc_file_format *format, struct fc_rdf_fault *fault)
{
    struct fc_buf held = {0};
    struct fc_catalogue_file decoded = *file;
    const struct fc_converter *converter = format->converter;
    enum fc_err err = format->syntax ? FC_OK : fc_decode(file->bytes, &held, &decoded.bytes);
    if (err == FC_OK && !format->syntax && !converter)
        converter = converter_of(decoded.bytes);
    if (err == FC_OK && converter)
        err = convert(catalogue, converter, &decoded, fault);
    fc_buf_finish(&held);
    if (err != FC_OK || converter)
        return err;
    return fc_catalogue_add(catalogue, file->name,
                            format->syntax ? format->syntax : format->otherwise, file->bytes,
                            file->base, fault);
}
