/* Topology builder. The reader of each file format adds nodes, edges and named attributes just as
 * its file has them. These are the "raw" data. The builder alone decides what an attribute means
 * (its "role"), so that all formats follow the same rules. Finally, the raw data are turned into a
 * struct fc_topology, whose nodes are called sites.
 *
 * Errors are sticky: after the first one every call does nothing, and `err` holds it. */
#ifndef FC_SIM_IMPORT_BUILDER_H
#define FC_SIM_IMPORT_BUILDER_H

#include "sim/import/import.h"
#include "sim/topology/graph.h"
#include "store/util/arena.h"
#include "store/util/hash_map.h"

enum fc_format {
    FC_FORMAT_AUTO,
    FC_FORMAT_GRAPHML,
    FC_FORMAT_GML,
    FC_FORMAT_JSON,
    FC_FORMAT_SNDLIB,
    FC_FORMAT_CAIDA,
    FC_FORMAT_SNAP,
    FC_FORMAT_ROCKETFUEL,
    FC_FORMAT_SHADOW,
    FC_FORMAT_EDGES,
    FC_FORMAT_MATRIX,
    FC_FORMATS
};

extern const char *const fc_format_names[FC_FORMATS + 1]; /* ends with NULL */

/* What an attribute means. The order matters: the roles up to FC_ROLE_LENGTH are the "measures" of
 * an edge, and those from FC_ROLE_NAME to FC_ROLE_HUB are the texts of a node. */
enum fc_role {
    FC_ROLE_LATENCY,   /* base unit: microseconds */
    FC_ROLE_BANDWIDTH, /* base unit: bits per second */
    FC_ROLE_LENGTH,    /* base unit: metres */
    FC_ROLE_NAME,
    FC_ROLE_ID,
    FC_ROLE_COUNTRY,
    FC_ROLE_HUB,
    FC_ROLE_LATITUDE,
    FC_ROLE_LONGITUDE,
    FC_ROLE_SPEED_PREFIX, /* the prefix of a speed, such as "G", if the file has it separately */
    FC_ROLE_IGNORED,      /* not used, and not reported to the user: the format's bookkeeping */
    FC_ROLE_UNUSED,       /* not used, which a note tells the user */
};

/* The number of roles that are measures of an edge, and the number that are texts of a node. */
enum { FC_MEASURES = FC_ROLE_NAME, FC_NODE_TEXTS = FC_ROLE_LATITUDE - FC_ROLE_NAME };

/* The highest link speed, in bits per second. It fits the 15 digits with which GraphML is
 * written. */
static constexpr double FC_FASTEST_BPS = 9e14;

/* A yes or no that the user or the file may have left open. */
enum fc_stated { FC_UNSTATED, FC_NO, FC_YES };

/* struct fc_import_options, parsed. Its strings point into the options. */
struct fc_import_settings {
    enum fc_format format;
    const char *separator; /* NULL: detect it */
    /* For each measure, the name or column number of the attribute that the user chose. If it is
     * NULL, the attribute is recognised by its name. */
    const char *attribute[FC_MEASURES];
    /* For each measure, the size of the user's unit in base units, or 0 if the user gave none. */
    double unit[FC_MEASURES];
    enum fc_stated round_trip; /* whether the file's latencies are round-trip times */
    bool latency_stated;       /* the user chose `latency` */
    struct fc_latency latency; /* the model for edges that have no latency in the file */
};

/* Parses the options, which may be NULL. Returns FC_E_FORMAT if one is invalid. */
enum fc_err fc_import_settings(const struct fc_import_options *options,
                               struct fc_import_settings *out, struct fc_topology_fault *error);

/* A named attribute of nodes or edges, such as a column of a table. */
struct fc_attribute {
    char name[64];
    enum fc_graph_element element; /* whether it belongs to nodes or to edges */
    enum fc_role role;
    uint8_t rank; /* of two attributes with one role, the lower rank wins */
    /* The unit of values that state none, as a multiple of the base unit. It is 0 if unknown. */
    double unit;
    bool round_trip;      /* the values are round-trip times, not one-way latencies */
    bool lenient;         /* free text: a value that is not understood is skipped */
    bool integers_are_us; /* whole numbers of unknown unit are microseconds */
    uint64_t count;       /* how many values the file has */
};

struct fc_raw_node {
    const char *text[FC_NODE_TEXTS]; /* indexed by role - FC_ROLE_NAME; NULL if absent */
    uint8_t rank[FC_NODE_TEXTS];     /* the rank of the attribute that each text came from */
    double latitude, longitude;      /* NAN: none */
};

/* An edge as the file gave it. A value with its own unit, such as "10 ms", is converted to the base
 * unit at once. A plain number is kept as it is until fc_import_convert_units has chosen a unit for
 * its attribute. */
struct fc_raw_edge {
    uint32_t from, to;               /* indexes into the builder's `nodes` */
    double value[FC_MEASURES];       /* indexed by role; NAN if absent */
    uint16_t attribute[FC_MEASURES]; /* the attribute that each value came from */
    uint8_t converted;               /* bit `1 << role` is set if that value is in the base unit */
    uint8_t speed_prefix;            /* 1 for kilo, 2 for mega, and so on; 0 if there is none */
};

struct fc_builder {
    const char *file; /* the name of the input file */
    unsigned line;    /* for errors; 0: unknown */
    struct fc_import_settings settings;
    enum fc_format format;
    /* Whether the file says that its edges are directed. If it does not say, an edge "b a" that
     * follows "a b" is taken as the reverse direction of that edge. */
    enum fc_stated directed;
    bool maybe_drawing;            /* coordinates may be positions in a drawing, not degrees */
    double file_unit[FC_MEASURES]; /* the units that the file declares; 0 if it does not */

    struct fc_raw_node *nodes;
    struct fc_raw_edge *edges;
    struct fc_attribute *attributes;
    size_t node_count, node_cap, edge_count, edge_cap, attribute_count, attribute_cap;
    /* These map a node's identifier and an attribute's name to their indexes in the arrays
     * above. */
    struct fc_hash_map node_ids, attribute_names;
    struct fc_arena strings; /* owns the texts of the nodes */

    struct fc_topology *out; /* the topology being built, which the caller owns */
    enum fc_err err;
    struct fc_topology_fault *fault; /* receives the error message; may be NULL */
};

/* -- builder.c -------------------------------------------------------------------------------- */

/* Frees the raw data, but not `out`. */
void fc_builder_finish(struct fc_builder *builder);

/* Records the first error as "file:line: message". */
void fc_builder_fail(struct fc_builder *builder, enum fc_err err, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Fails the builder with FC_E_NOMEM if `allocated` is false. Returns `allocated`. */
static inline bool fc_builder_check_alloc(struct fc_builder *builder, bool allocated)
{
    if (!allocated)
        fc_builder_fail(builder, FC_E_NOMEM, "out of memory");
    return allocated;
}

/* Adds a note, which tells the user what the import assumed or changed. `count` is the number of
 * items affected. Does nothing if it is 0, or if there is already a note of this kind. */
void fc_builder_note(struct fc_builder *builder, const char *kind, uint64_t count,
                     const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Adds a node without an identifier, and returns its index. As with the next three functions, the
 * result is meaningless once the builder has failed. */
uint32_t fc_builder_add_node(struct fc_builder *builder);

/* The node with this identifier, which is added if it is new. */
uint32_t fc_builder_find_or_add_node(struct fc_builder *builder, struct fc_span id);

/* Adds an edge, and returns its index. */
uint32_t fc_builder_add_edge(struct fc_builder *builder, uint32_t from, uint32_t to);

/* The number of the node or edge attribute with this name, which is added if it is new. */
uint16_t fc_builder_find_or_add_attribute(struct fc_builder *builder, enum fc_graph_element element,
                                          struct fc_span name);

/* These set an attribute of the node or edge `index`. Empty text and NAN mean no value. */
void fc_builder_set_text(struct fc_builder *builder, uint16_t attribute_id, uint32_t index,
                         struct fc_span text);
void fc_builder_set_number(struct fc_builder *builder, uint16_t attribute_id, uint32_t index,
                           double value);

/* Sets an attribute of the whole graph. */
void fc_builder_set_graph_text(struct fc_builder *builder, const char *name, const char *text);

/* The label or identifier of a node, for messages. */
const char *fc_builder_node_label(const struct fc_builder *builder, uint32_t node);

/* Replaces control characters with spaces, and invalid UTF-8 with question marks. */
void fc_import_make_printable(char *text);

/* -- attribute.c ------------------------------------------------------------------------------ */

/* Fills in the role, rank and unit that follow from the name and the settings. */
void fc_attribute_classify(struct fc_attribute *attribute,
                           const struct fc_import_settings *settings);

/* Searches `text`, which is an attribute's name or a file name such as "azure-rtt-ms.csv", for a
 * unit and for a word that means "round trip". Sets `unit` if it is still unknown, and
 * `round_trip`. */
void fc_attribute_infer_unit(struct fc_attribute *attribute, const char *text);

/* Lower-case words joined by "_": "LinkSpeedRaw" gives "link_speed_raw", "RTT (ms)" "rtt_ms". */
void fc_attribute_snake_case(struct fc_span text, char *out, size_t size);

/* Returns the size of a unit in the role's base unit, or 0 if the text is not a unit. */
double fc_attribute_parse_unit(enum fc_role role, const char *text);

/* Whether the text stands for no value: empty, "-", "NA" and the like. */
bool fc_attribute_is_missing(struct fc_span text);

/* Parses "12.5" (`*unit` is then 0), "10 ms" or "1 Gbit". */
bool fc_attribute_parse_measure(enum fc_role role, struct fc_span text, double *number,
                                double *unit);
bool fc_attribute_parse_number(struct fc_span text, double *number); /* without a unit */

/* -- the steps from raw data to `out`, in this order ------------------------------------------ */

void fc_import_build_sites(struct fc_builder *builder);   /* names, countries, coordinates, hubs */
void fc_import_convert_units(struct fc_builder *builder); /* converts all measures to base units */
void fc_import_build_edges(struct fc_builder *builder);   /* removes loops, merges duplicates */
void fc_import_estimate_latencies(struct fc_builder *builder,
                                  uint64_t seed); /* for edges without one */

/* -- readers; the text is UTF-8, unless it is XML that declares another encoding -------------- */

void fc_import_read_graph(struct fc_builder *builder, struct fc_span text); /* GraphML or GML */
void fc_import_read_node_link(struct fc_builder *builder, struct fc_span text);
void fc_import_read_sndlib_native(struct fc_builder *builder, struct fc_span text);
void fc_import_read_sndlib_xml(struct fc_builder *builder, struct fc_span text);
bool fc_import_is_rocketfuel(struct fc_span text);
void fc_import_read_rocketfuel(struct fc_builder *builder, struct fc_span text);
bool fc_import_is_matrix(struct fc_span text, const char *separator);
void fc_import_read_matrix(struct fc_builder *builder, struct fc_span text, const char *separator);

/* Detects the kind of an edge list, and returns FC_FORMAT_CAIDA, FC_FORMAT_SNAP or FC_FORMAT_EDGES.
 * fc_import_read_edge_list reads all three. */
enum fc_format fc_edge_list_format(struct fc_span text, const char *separator);
void fc_import_read_edge_list(struct fc_builder *builder, struct fc_span text,
                              const char *separator);

/* -- input.c ----------------------------------------------------------------------------------- */

/* Reads a file, or standard input for "-", into an empty buffer, and decompresses it. Returns
 * FC_E_MISSING, FC_E_IO, FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM on failure. */
enum fc_err fc_input_read(const char *path, struct fc_buf *out, struct fc_topology_fault *error);

/* Returns the bytes as UTF-8; XML that declares a legacy encoding is left to its parser. The result
 * points into `bytes`, or into `scratch[0]` if it was converted from UTF-16, or into `scratch[1]`
 * if it was converted from Windows-1252. The caller finishes both buffers. Fails the builder if the
 * bytes are not text. */
struct fc_span fc_input_text(struct fc_builder *builder, struct fc_span bytes,
                             struct fc_buf scratch[2]);

#endif
