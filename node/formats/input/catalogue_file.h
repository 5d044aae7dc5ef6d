/* Reads a catalogue file in any supported format: RDF, or one that has a converter, also compressed
 * or in an archive. */
#ifndef FC_NODE_FORMATS_INPUT_CATALOGUE_FILE_H
#define FC_NODE_FORMATS_INPUT_CATALOGUE_FILE_H

#include "node/formats/convert/converter.h"

/* The format in which to read a file. A zeroed struct asks for it to be detected. */
struct fc_file_format {
    enum fc_rdf_syntax syntax;            /* the RDF syntax to use, or 0 */
    const struct fc_converter *converter; /* the converter to use, or NULL */
    /* The syntax to use if the file is detected to be RDF; 0 to go by its name and content. */
    enum fc_rdf_syntax otherwise;
    /* If set, a catalogue saved from a Dataspace Protocol (DSP) connector is recognised, and
     * converted as if it had been harvested. */
    bool connectors;
};

/* Looks up an RDF syntax or a converter by name. Returns false if there is none. */
bool fc_file_format_named(const char *name, struct fc_file_format *format);

/* Writes all names, as "a, b or c"; returns `out`. */
char *fc_file_format_names(char *out, size_t size);

/* Whether the file needs unpacking or converting before it is RDF. `bytes` may be only its
 * start. */
bool fc_catalogue_file_is_converted(struct fc_span bytes);

/* Adds the file's statements to the catalogue. An invalid file in an archive is skipped, reported
 * and counted in `catalogue->unread_files`. Returns FC_E_ARG if the format cannot be detected;
 * other results are those of fc_catalogue_add. */
enum fc_err fc_catalogue_file_add(struct fc_catalogue *catalogue,
                                  const struct fc_catalogue_file *file,
                                  const struct fc_file_format *format, struct fc_error *error);

#endif
