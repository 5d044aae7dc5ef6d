/* Reads topology files. The format is detected from the content, and everything that is guessed,
 * defaulted or dropped on the way becomes a note of the topology. docs/simulate/topologies.md
 * describes the formats. */
#ifndef FC_SIM_IMPORT_H
#define FC_SIM_IMPORT_H

#include "sim/topology/topology.h"

/* The options that say how to read a file. Their descriptions are in fc_import_params. */
enum fc_import_option {
    FC_IMPORT_FORMAT,
    FC_IMPORT_SEPARATOR,
    FC_IMPORT_LATENCY_ATTRIBUTE,
    FC_IMPORT_LATENCY_UNIT,
    FC_IMPORT_ROUND_TRIP,
    FC_IMPORT_BANDWIDTH_ATTRIBUTE,
    FC_IMPORT_BANDWIDTH_UNIT,
    FC_IMPORT_LATENCY,
    FC_IMPORT_INFLATION,
    FC_IMPORT_HOP,
    FC_IMPORT_OPTIONS
};

/* The names and help text of an option. */
struct fc_import_param {
    const char *key, *option;    /* its name in a scenario file, and on the command line */
    const char *value, *summary; /* the placeholder for the value, and the description, in --help */
};

extern const struct fc_import_param fc_import_params[FC_IMPORT_OPTIONS];

/* The value that the user gave for each option, as text. It is empty if the user gave none. */
struct fc_import_options {
    char values[FC_IMPORT_OPTIONS][64];
};

/* Sets an option. Returns FC_E_FORMAT, and changes nothing, if the value is invalid. */
enum fc_err fc_import_set(struct fc_import_options *options, enum fc_import_option option,
                          const char *value, struct fc_topology_fault *error);

/* Reads a file, which may be compressed; "-" is standard input. `options` may be NULL. `seed` is
 * for latencies drawn from a range. The caller frees `out` with fc_topology_finish; it is empty on
 * error. Returns FC_E_FORMAT, with the message "file:line: problem", or FC_E_BOUND, FC_E_MISSING,
 * FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_import_file(const char *path, const struct fc_import_options *options, uint64_t seed,
                           struct fc_topology *out, struct fc_topology_fault *error);

/* The same for uncompressed bytes. `name` appears in errors and may hint at units. */
enum fc_err fc_import_bytes(struct fc_span bytes, const char *name,
                            const struct fc_import_options *options, uint64_t seed,
                            struct fc_topology *out, struct fc_topology_fault *error);

#endif
