/* Converter interface, one per catalogue format that is not RDF: recognises a file and converts its
 * records to DCAT statements. To add a format, implement it in this folder and list it in
 * converter.c. */
#ifndef FC_NODE_FORMATS_CONVERT_CONVERTER_H
#define FC_NODE_FORMATS_CONVERT_CONVERTER_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/dcat_import/source_file.h"

/* Converters get text that is unpacked, has no byte order mark and is not UTF-16. It may still be
 * invalid UTF-8, such as XML that declares ISO-8859-1. */
struct fc_converter {
    const char *name; /* for --format */
    /* Whether the text is in this format. It may be cut off after some megabytes, so look at its
     * start and do not parse all of it. */
    bool (*is)(struct fc_span text);
    /* Adds statements to `catalogue->rdf`, which exists. A bad record is skipped and reported in
     * the catalogue's diagnostics. May return FC_E_FORMAT or FC_E_BOUND, with details in `fault`,
     * or FC_E_NOMEM. */
    enum fc_err (*convert)(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *fault);
};

/* All converters, NULL-terminated. A file belongs to the first one that recognises it; if none
 * does, it is read as RDF. */
extern const struct fc_converter *const fc_converters[];

#endif
