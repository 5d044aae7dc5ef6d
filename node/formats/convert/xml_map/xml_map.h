/* Table-driven mapper from the tree of an XML record to RDF statements. Errors are sticky: write
 * straight-line code and check the result of fc_xml_map_finish. Empty values give no statement. */
#ifndef FC_NODE_FORMATS_CONVERT_XML_MAP_XML_MAP_H
#define FC_NODE_FORMATS_CONVERT_XML_MAP_XML_MAP_H

#include "node/formats/convert/xml_map/xml_tree.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/arena.h"

/* An RDF node that statements are made about. It is created lazily: its class and the link from its
 * parent enter the graph only with its first statement. Empty XML elements therefore leave no empty
 * nodes. */
struct fc_xml_subject {
    const char *iri;  /* NULL: a blank node */
    const char *type; /* the IRI of its class; may be NULL */
    struct fc_xml_subject *parent;
    const char *property; /* the property that links the parent to it */
    /* The mapper maintains the rest, which starts as zero. */
    bool added;               /* whether it is in the graph yet */
    fc_rdf_id id;             /* its term in the graph, once added */
    struct fc_xml_used *used; /* the properties for which it has a value */
};

/* A blank node of class `type` that is the parent's value of `property`. */
static inline struct fc_xml_subject fc_xml_child(struct fc_xml_subject *parent,
                                                 const char *property, const char *type)
{
    return (struct fc_xml_subject){.type = type, .parent = parent, .property = property};
}

struct fc_xml_map;
struct fc_xml_rule;

/* The callback of an FC_XML_CALL rule. It gets each node that the rule's path matches. */
typedef void fc_xml_callback(struct fc_xml_map *map, struct fc_xml_subject *subject,
                             const struct fc_xml_node *node, const struct fc_xml_rule *rule);

/* What a rule makes of each element or attribute that its path matches. */
enum fc_xml_form {
    FC_XML_TEXT,  /* a literal in the language of xml:lang, else in that of the map */
    FC_XML_PLAIN, /* a literal without a language; `type` is its datatype, if any */
    FC_XML_DATE,  /* a literal with the datatype that fits its precision */
    FC_XML_IRI,   /* an IRI; other values are skipped */
    FC_XML_LINK,  /* an IRI if the value is a URL, else as FC_XML_TEXT */
    FC_XML_AGENT, /* a foaf:Agent with this name */
    /* A blank node of class `type`, which the nested `rules` describe. If the rule has no property,
     * they describe the current subject instead. */
    FC_XML_NODE,
    FC_XML_CALL, /* whatever `call` adds */
};

/* Maps the matches of a path (xml_tree.h has the syntax) to a property. A table of rules ends with
 * a NULL path. */
struct fc_xml_rule {
    const char *path;
    const char *property;
    enum fc_xml_form form;
    /* If set, the rule applies only while the subject has no value for the property, so earlier
     * rules and matches win. */
    bool once;
    const char *type; /* a class or datatype, or an argument for `call` */
    const struct fc_xml_rule *rules;
    fc_xml_callback *call;
};

/* Rows, for example FC_XML_RULE("title", FC_DCT "title", FC_XML_TEXT, .once = true). */
#define FC_XML_RULE(from, to, ...) {.path = (from), .property = (to), .form = __VA_ARGS__}
#define FC_XML_END                 {.path = nullptr}

/* The state of one record's conversion. Set the first four members; the rest starts as zero. */
struct fc_xml_map {
    struct fc_rdf *rdf;
    struct fc_rdf_diagnostics *diagnostics; /* for values that the graph refuses */
    const char *language;                   /* the default language of texts; may be NULL */
    void *ctx;                              /* for callbacks */
    struct fc_arena arena;
    enum fc_err err;
};

/* Applies a table of rules to `node`, adding statements about `subject`. */
void fc_xml_map(struct fc_xml_map *map, struct fc_xml_subject *subject,
                const struct fc_xml_node *node, const struct fc_xml_rule *rules);

/* Frees the map's memory and returns its first error: FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_xml_map_finish(struct fc_xml_map *map);

/* These add one statement each, from callbacks. `language` and `datatype` may be NULL; an invalid
 * language tag is left out. */
void fc_xml_add_text(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     const char *text, const char *language);
void fc_xml_add_typed(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                      const char *text, const char *datatype);
void fc_xml_add_date(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     const char *text);

/* Spaces and the like are percent-encoded. `iri` is skipped if it is NULL or not an IRI. */
void fc_xml_add_iri(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                    const char *iri);

/* Whether the subject has been given a value for this property. */
bool fc_xml_has_property(const struct fc_xml_subject *subject, const char *property);
bool fc_xml_is_url(const char *text); /* http, https, ftp, ftps or sftp */

/* Adds a bounding box, or a point, to a location. `sides` are west, south, east and north in
 * degrees. An invalid box is reported and skipped. */
void fc_xml_add_box(struct fc_xml_map *map, struct fc_xml_subject *location,
                    const char *const sides[4]);

/* A callback for the titles at the path `rule->type`. The first is the main one. A later one is its
 * translation if it is the first in another language, and otherwise an alternative title. */
fc_xml_callback fc_xml_map_titles;

/* A callback for the authors' names at the path `rule->type`. RDF does not order values, so if
 * there are several names, this records their order as schema:creditText "A; B". */
fc_xml_callback fc_xml_map_credit;

/* Detects duplicate records. Marks `key`, a record's IRI, and returns whether it was marked before.
 * The mark is kept in the graph, so it outlives this record's map. */
bool fc_xml_test_and_mark_key(struct fc_xml_map *map, const char *key);

/* Returns the code of a file format, such as "CSV", from the extension in a URL's path. Returns
 * NULL for a web page or an unknown extension. */
const char *fc_xml_file_format(const char *url);

/* Formats a string like printf. The results of this and the next two functions are valid until the
 * map is finished, and are empty after an error. */
const char *fc_xml_sprintf(struct fc_xml_map *map, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Percent-encodes what an IRI cannot contain; with `all`, everything but unreserved characters. */
const char *fc_xml_escape(struct fc_xml_map *map, const char *text, bool all);

/* The matches of a path, ending with NULL. */
const struct fc_xml_node *const *fc_xml_select(struct fc_xml_map *map,
                                               const struct fc_xml_node *node, const char *path);

#endif
