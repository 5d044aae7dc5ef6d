/* The RDF graph that `fedcat validate` checks, with the source line of each statement. It is built
 * from one or more units of input, each of which is a file or a document in a file (inputs.h). */
#ifndef FC_NODE_CMD_VALIDATE_DATA_H
#define FC_NODE_CMD_VALIDATE_DATA_H

#include "node/cmd/validate/inputs.h"
#include "node/cmd/validate/outcome.h"
#include "node/formats/input/catalogue_file.h"

struct fc_validate_data {          /* all zero is empty; it must not move once it is used */
    struct fc_catalogue catalogue; /* holds the graph and the parsers' diagnostics */
    struct fc_rdf_lines lines;
    const char *name;      /* for messages: the first unit's file, perhaps with its line */
    const char *file;      /* the file of the unit that was added last */
    struct fc_error error; /* why the last unit could not be read */
};

/* How the inputs are parsed. */
struct fc_validate_read_options {
    struct fc_file_format format;
    struct fc_contexts contexts;
    const char *base; /* may be NULL */
};

/* Adds a unit's statements, including those in JWTs. Returns FC_E_NOMEM, or FC_E_FORMAT with the
 * reason in `error`, after which the graph is of no use. */
enum fc_err fc_validate_data_add(struct fc_validate_data *data,
                                 const struct fc_validate_read_options *reading,
                                 const struct fc_validate_unit *unit);

/* Adds an error from fc_validate_data_add to the outcome. Returns true if `err` is FC_OK. */
bool fc_validate_data_check(const struct fc_validate_data *data, enum fc_err err,
                            struct fc_validate_outcome *outcome);

/* Adds notices for what the readers repaired or skipped. */
void fc_validate_data_add_notices(const struct fc_validate_data *data,
                                  struct fc_validate_outcome *outcome);

/* Fills `entry` with the IRI, title and class of a node, for the heading in the report. The graph
 * must be sorted. The class is abbreviated with the prefixes in `names` and stored in `class_name`.
 * The entry's strings point into the graph and into that buffer. Fails only with FC_E_NOMEM. */
enum fc_err fc_validate_data_describe_entry(const struct fc_validate_data *data, fc_rdf_id node,
                                            const struct fc_short_names *names,
                                            struct fc_buf *class_name,
                                            struct fc_validate_entry *entry);
void fc_validate_data_finish(struct fc_validate_data *data);

/* Adds a finding for each departure of a unit's credentials from the W3C data model. */
void fc_validate_credentials(const struct fc_validate_unit *unit,
                             struct fc_validate_outcome *outcome);

#endif
