/* XML literals (rdf:parseType="Literal"), serialised with Exclusive XML Canonicalization 1.0 with
 * comments. */
#ifndef FC_STORE_RDF_PARSE_XML_LITERAL_H
#define FC_STORE_RDF_PARSE_XML_LITERAL_H

#include "store/rdf/parse/xml_names.h"

struct fc_xml_literal { /* all zero is empty */
    struct fc_buf text; /* at most one byte longer than the limit for a term */
    struct fc_xml_names shown;
};
void fc_xml_literal_finish(struct fc_xml_literal *literal);
/* These take the arguments of expat's handlers; `depth` as in `names`. */
FC_MUST_USE enum fc_err fc_xml_literal_start(struct fc_xml_literal *literal,
                                             const struct fc_xml_names *names, const char *name,
                                             const char **attributes, unsigned depth);
void fc_xml_literal_end(struct fc_xml_literal *literal, const char *name, unsigned depth);
void fc_xml_literal_text(struct fc_xml_literal *literal, struct fc_span text);
void fc_xml_literal_comment(struct fc_xml_literal *literal, const char *text);
void fc_xml_literal_instruction(struct fc_xml_literal *literal, const char *target,
                                const char *data);

#endif
