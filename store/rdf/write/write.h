/* Statements written out: Turtle and TriG, JSON-LD with one fixed context of prefixes, RDF/XML.
 * Writers first repair the graph in place for strict parsers (fc_rdf_strict). The exception is
 * fc_rdf_json_nodes, which also makes the documents that are stored. */
#ifndef FC_STORE_RDF_WRITE_WRITE_H
#define FC_STORE_RDF_WRITE_WRITE_H

#include <stdio.h>

#include "store/rdf/graph/rdf.h"
#include "store/util/json/json.h"

struct fc_rdf_diagnostics; /* store/rdf/graph/diagnostics.h */

/* Turtle, in pieces: a graph after another, their blank nodes kept apart. */
struct fc_rdf_turtle;
enum fc_err fc_rdf_turtle_create(FILE *out, struct fc_rdf_turtle **turtle);
/* The same with graphs that have names. */
enum fc_err fc_rdf_trig_create(FILE *out, struct fc_rdf_turtle **turtle);
/* Writes a sorted graph. FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_rdf_turtle_add(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf);
/* The same in two steps, the first of which any thread can do: the text of a graph without names
 * that comes after `number` others, and then that. FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_rdf_turtle_write(struct fc_rdf *rdf, uint32_t number,
                                struct fc_buf *text);
enum fc_err fc_rdf_turtle_add_written(struct fc_rdf_turtle *turtle, struct fc_rdf *rdf,
                                      struct fc_span text);
/* Ends the text; FC_E_IO when any of it could not be written. */
enum fc_err fc_rdf_turtle_end(struct fc_rdf_turtle *turtle);
void fc_rdf_turtle_destroy(struct fc_rdf_turtle *turtle); /* NULL is fine */

/* JSON-LD. The context goes into an open object as "@context". */
void fc_rdf_json_context(struct fc_json *json);
/* Each subject of a sorted graph as a node, one value of an open array: `first` before all others,
 * then IRIs by text, then blank nodes. Blank nodes are named after their place in the graph, with
 * `label` before a number, whatever they were called: the same statements give the same text. Only
 * a graph of blank nodes alike in all that surrounds them and yet not alike can be named in two
 * ways. `work` grows as fc_rdf_blank_names says. FC_E_NOMEM. */
enum fc_err fc_rdf_json_nodes(struct fc_json *json, const struct fc_rdf *rdf,
                              fc_rdf_id first, const char *label, uint64_t *work);
/* "@context" and "@graph" of a small document, into an open object. The context has only the
 * prefixes in use, and a blank node that is named once stands in that place. Otherwise like
 * fc_rdf_json_nodes. */
enum fc_err fc_rdf_json_compact(struct fc_json *json, const struct fc_rdf *rdf,
                                fc_rdf_id first);
/* A document of its own, with those of named graphs, each in an object {"@id": "...", "@graph":
 * [...]}; indented. However large it is, no more of it is held than a node. FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_rdf_json_print(struct fc_rdf *rdf, FILE *out);
/* For JSON-LD that is not made from a graph: a string that readers take as an IRI, repaired. */
void fc_rdf_json_iri(struct fc_json *json, const char *key, const char *iri);
/* Likewise "@language"; nothing if no part of the tag is well-formed. */
void fc_rdf_json_language(struct fc_json *json, const char *tag);
/* How every text begins that has the context and nodes: {"@context":{...},"@graph":[ */
enum fc_err fc_rdf_json_head(struct fc_buf *out);
/* Whether a text begins so, and where what is behind it begins. */
bool fc_rdf_json_begins(struct fc_span text, size_t *len);

/* RDF/XML of a sorted graph; what it cannot say is left out and told. FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_rdf_write_xml(FILE *out, struct fc_rdf *rdf,
                             struct fc_rdf_diagnostics *odds);
/* RDF/XML in pieces: the declaration (unless it is part of another document), the start tag with
 * its namespaces, any number of graphs, and the end tag. The functions append; FC_E_NOMEM. */
#define FC_RDF_XML_DECLARATION "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
#define FC_RDF_XML_CLOSE       "</rdf:RDF>\n"
enum fc_err fc_rdf_xml_open(struct fc_buf *text);
/* A sorted graph; `number` keeps its blank nodes apart from those of others. A character that XML
 * does not allow becomes U+FFFD, and a property that has no XML name becomes a comment. */
enum fc_err fc_rdf_xml_nodes(struct fc_rdf *rdf, uint32_t number, struct fc_buf *text);

#endif
