/* Table-driven conversion of a JSON record to RDF statements. A converter defines a shape, which is
 * a table of rules, and applies it to each record with fc_json_map_describe. A rule selects values
 * by a path, and adds them under one RDF property.
 *
 * Paths start at the current value, and arrays are flattened at every step:
 * - "publisher.name" is a member of a member.
 * - "links[rel=license].href" uses only the links whose "rel" is "license".
 * - "" is the current value itself.
 * - "a|b" is the first alternative that has a value, so "name|" falls back on the current value.
 *
 * null and blank strings count as absent. */
#ifndef FC_NODE_FORMATS_CONVERT_JSON_MAP_JSON_MAP_H
#define FC_NODE_FORMATS_CONVERT_JSON_MAP_JSON_MAP_H

#include "node/formats/dcat_import/catalogue.h"
#include "store/util/json/view_load.h"

/* How a JSON value is converted to an RDF term. */
enum fc_json_form {
    FC_JSON_AS_TEXT,  /* text; may be a language map such as {"de": "...", "fr": ["..."]} */
    FC_JSON_AS_PLAIN, /* text that never has a language, such as an identifier */
    FC_JSON_AS_IRI,   /* repaired or resolved if need be; else reported and skipped */
    FC_JSON_AS_MAILTO,
    /* Typed literals. A value that does not fit is reported and kept as plain text. */
    FC_JSON_AS_DATE,
    FC_JSON_AS_COUNT,
    FC_JSON_AS_DECIMAL,
    FC_JSON_AS_DURATION,
    FC_JSON_AS_HEX,
    /* An IRI; any other text becomes a node with that rdfs:label. */
    FC_JSON_AS_RESOURCE,
    /* The same, but a known name or code becomes the IRI of its vocabulary. */
    FC_JSON_AS_FORMAT,
    FC_JSON_AS_MEDIA_TYPE,
    FC_JSON_AS_LANGUAGE,
    FC_JSON_AS_FREQUENCY,
    FC_JSON_AS_ACCESS,
    FC_JSON_AS_LICENSE,
    FC_JSON_AS_THEME,    /* an IRI or an EU data theme; any other text becomes a keyword */
    FC_JSON_AS_GEOMETRY, /* GeoJSON, as an object or a string, or WKT */
    FC_JSON_AS_NODE,     /* described by `shape`; left out if that yields no statement */
    FC_JSON_AS_CUSTOM,   /* passed to `convert` */
};

enum fc_json_rule_flag {
    FC_JSON_RULE_ONE = 1,      /* only the first value */
    FC_JSON_RULE_REQUIRED = 2, /* a nested node is left out if this rule finds no value */
    FC_JSON_RULE_COMMAS = 4,   /* a string is a comma-separated list */
    FC_JSON_RULE_ENCODED = 8,  /* a string may hold a JSON array or object */
};

struct fc_json_map;
struct fc_json_shape;

/* Maps the values at a path to statements with one property. */
struct fc_json_rule {
    const char *path;     /* NULL ends a table */
    const char *property; /* a full IRI */
    enum fc_json_form form;
    unsigned flags;                    /* from enum fc_json_rule_flag */
    const struct fc_json_shape *shape; /* only for FC_JSON_AS_NODE */
    /* Only for FC_JSON_AS_CUSTOM: adds the statements for one value. */
    void (*convert)(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                    const struct fc_json_view *value);
};

/* Rows of a table. */
#define FC_JSON_RULE(path_, property_, form_, flags_)                                              \
    {.path = (path_), .property = (property_), .form = FC_JSON_AS_##form_, .flags = (flags_)}
#define FC_JSON_NODE(path_, property_, shape_, flags_)                                             \
    {.path = (path_),                                                                              \
     .property = (property_),                                                                      \
     .form = FC_JSON_AS_NODE,                                                                      \
     .flags = (flags_),                                                                            \
     .shape = (shape_)}
#define FC_JSON_CUSTOM(path_, property_, convert_, flags_)                                         \
    {.path = (path_),                                                                              \
     .property = (property_),                                                                      \
     .form = FC_JSON_AS_CUSTOM,                                                                    \
     .flags = (flags_),                                                                            \
     .convert = (convert_)}
#define FC_JSON_END {.path = nullptr}

/* The class of a node, and the rules that describe it. */
struct fc_json_shape {
    const char *type; /* a full IRI; may be NULL */
    const struct fc_json_rule *rules;
};

/* Defines the shape of a blank node from its rules. */
#define FC_JSON_SHAPE(name, type, ...)                                                             \
    static const struct fc_json_rule name##_rules[] = {__VA_ARGS__, FC_JSON_END};                  \
    static const struct fc_json_shape name = {type, name##_rules}

/* The state of a conversion. Set `catalogue`, which receives the statements, and optionally the
 * next four members. The rest starts as zero. After the first error, later calls do nothing. A bad
 * value is not an error: it is reported in the catalogue's diagnostics. */
struct fc_json_map {
    struct fc_catalogue *catalogue;
    const char *base;     /* for relative IRIs; may be NULL */
    const char *language; /* of texts that state none; may be NULL */
    /* Looks up a member that an object lacks or leaves blank; may be NULL. */
    const struct fc_json_view *(*fallback)(const struct fc_json_view *object, struct fc_span name);
    void *ctx; /* for `convert` functions */

    const char *record;    /* names the record in reports */
    struct fc_arena arena; /* memory for the current record and temporary strings */
    uint64_t statements;   /* how many have been added; shows whether a call added any */
    enum fc_err err;
};

/* Frees the memory and returns the first error: FC_E_NOMEM, FC_E_BOUND (the graph is full). */
enum fc_err fc_json_map_finish(struct fc_json_map *map);

/* Parses the next record and frees the previous one. Returns NULL if it is invalid, which is
 * reported under the name `place`. */
const struct fc_json_view *fc_json_map_load(struct fc_json_map *map, struct fc_span text,
                                            const char *place);

/* The node of an IRI, or a new blank node if `iri` is NULL or not an absolute IRI. */
fc_rdf_id fc_json_map_node(struct fc_json_map *map, const char *iri);

/* Adds the shape's type and the statements of its rules. */
void fc_json_map_describe(struct fc_json_map *map, fc_rdf_id subject,
                          const struct fc_json_shape *shape, const struct fc_json_view *value);

/* Return the first value at a path, or its text if it is a string or a number; otherwise NULL.
 * These and the following functions serve `convert` callbacks, and whatever a table cannot
 * express. */
const struct fc_json_view *fc_json_map_find(struct fc_json_map *map,
                                            const struct fc_json_view *from, const char *path);
const char *fc_json_map_text(struct fc_json_map *map, const struct fc_json_view *from,
                             const char *path);

/* Formats a string that lives as long as the record; "" after an error. */
__attribute__((format(printf, 2, 3))) const char *fc_json_map_sprintf(struct fc_json_map *map,
                                                                      const char *format, ...);

/* Percent-encodes a text for use in a URL, with the same lifetime. */
const char *fc_json_map_escape(struct fc_json_map *map, const char *text);

/* Converts `text` according to `form`, which is neither NODE nor CUSTOM, and adds it as a value of
 * `property`. A NULL or blank text adds nothing. */
void fc_json_map_add(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     enum fc_json_form form, const char *text);

/* Adds a statement with a ready-made term. One that is invalid or too long is reported and
 * skipped. */
void fc_json_map_add_term(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                          const struct fc_rdf_term *value);

/* Adds a statement between two nodes. */
void fc_json_map_link(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      fc_rdf_id object);

/* Adds a nested node for a value, which may be NULL, as a row of the form NODE does. */
void fc_json_map_nest(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      const struct fc_json_shape *shape, const struct fc_json_view *value);

/* Reports a problem with the current record. */
void fc_json_map_report(struct fc_json_map *map, const char *problem);

#endif
