/* Streaming reader that builds one small tree for each record of an XML document, and path queries
 * on such trees. Names are compared without their prefixes: real records mix namespace versions. */
#ifndef FC_NODE_FORMATS_CONVERT_XML_MAP_XML_TREE_H
#define FC_NODE_FORMATS_CONVERT_XML_MAP_XML_TREE_H

#include "store/rdf/parse/xml_events.h"
#include "store/util/bytes.h"

struct fc_xml_node {  /* an element or an attribute */
    const char *name; /* without its prefix */
    const char *text; /* its own text or value, trimmed; never NULL */
    struct fc_xml_node *parent, *children, *attributes, *next;
};

/* The callbacks that select a document's records and receive their trees. */
struct fc_xml_records {
    void *ctx;
    /* Decides whether an element is the root of a record. It is called for each element that is not
     * already inside one. `attributes` alternates names and values, and ends with NULL. The
     * document's root has depth 0. If this callback is NULL, the whole document is one record. */
    bool (*is_record)(void *ctx, const char *name, const char **attributes, unsigned depth);
    /* The tree is valid during the call. A result other than FC_OK stops the reader. */
    enum fc_err (*each)(void *ctx, const struct fc_xml_node *record);
    /* Set by the reader: how many records were too large or too deep. They are reported too. */
    uint64_t skipped;
};

/* Calls `records->each` for every record. Returns its errors, and those of fc_xml_events_read. */
enum fc_err fc_xml_records_read(struct fc_span bytes, struct fc_xml_records *records,
                                struct fc_rdf_diagnostics *diagnostics, struct fc_error *error);

/* Paths are constants in a small subset of XPath, with steps separated by "/":
 *   a|b     children with either name      @a       an attribute
 *   *       all children                   **       the node and all its descendants
 *   .       the node itself                p,q      the matches of p, then those of q
 * A step may end with conditions: [a] has the attribute, [a=v|w] with one of these values in any
 * case, [!a] and [!a=v|w] the opposite. A condition with a "/" tests a path instead: [./b=v]. */

/* Visits the matches until `visit` returns false, and returns whether it never did. */
bool fc_xml_each(const struct fc_xml_node *node, const char *path,
                 bool (*visit)(void *ctx, const struct fc_xml_node *match), void *ctx);

/* Returns the first match, or NULL. `node` may be NULL. */
const struct fc_xml_node *fc_xml_first(const struct fc_xml_node *node, const char *path);

/* Returns the first text among the matches that is not empty, or "". `node` may be NULL. */
const char *fc_xml_text(const struct fc_xml_node *node, const char *path);

#endif
