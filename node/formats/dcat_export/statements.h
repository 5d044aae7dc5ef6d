/* Statements from strings. A subject or object that starts with "_:" is a blank node. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_STATEMENTS_H
#define FC_NODE_FORMATS_DCAT_EXPORT_STATEMENTS_H

#include "store/rdf/graph/rdf.h"

/* Both add nothing if a term is NULL, empty or invalid. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_say_iri(struct fc_rdf *rdf, const char *s, const char *p,
                                        const char *o);
FC_MUST_USE enum fc_err fc_dcat_say_text(struct fc_rdf *rdf, const char *s, const char *p,
                                         struct fc_span text, const char *datatype,
                                         const char *language);

/* Whether a node of a sorted graph is a person, an organisation or a contact point. */
bool fc_dcat_is_agent(const struct fc_rdf *rdf, fc_rdf_id id);

#endif
