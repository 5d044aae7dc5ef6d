/* Adds statements to a graph, given as strings, which are copied. A subject or object that starts
 * with "_:" is a blank node. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_STATEMENTS_H
#define FC_NODE_FORMATS_DCAT_EXPORT_STATEMENTS_H

#include "store/rdf/graph/rdf.h"

/* Adds a statement with subject `s`, predicate `p` and the node `o` as its object. Adds nothing if
 * `s` or `o` is NULL, or a term is empty or invalid. Fails only with FC_E_NOMEM. */
enum fc_err fc_dcat_say_iri(struct fc_rdf *rdf, const char *s, const char *p, const char *o);

/* Like fc_dcat_say_iri, with a literal as the object. `datatype` and `language` may be NULL. */
enum fc_err fc_dcat_say_text(struct fc_rdf *rdf, const char *s, const char *p, struct fc_span text,
                             const char *datatype, const char *language);

/* Whether a node of a sorted graph is a person, an organisation or a contact point. */
bool fc_dcat_is_agent(const struct fc_rdf *rdf, fc_rdf_id id);

/* Whether a property, in any vocabulary, marks its subject as a credential or presentation. */
bool fc_dcat_is_credential_property(struct fc_span name);

#endif
