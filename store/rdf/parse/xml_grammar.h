/* RDF/XML grammar (RDF 1.1 XML Syntax, section 7), driven by XML parser events. */
#ifndef FC_STORE_RDF_PARSE_XML_GRAMMAR_H
#define FC_STORE_RDF_PARSE_XML_GRAMMAR_H

#include "store/rdf/parse/take.h"

struct fc_xml_grammar;
/* FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_grammar_create(struct fc_rdf_reader *reader,
                                              struct fc_xml_grammar **grammar);
void fc_xml_grammar_destroy(struct fc_xml_grammar *grammar); /* NULL is fine */

/* Each returns FC_OK or a fatal error: FC_E_FORMAT and FC_E_BOUND with the fault, FC_E_NOMEM.
 * `attributes`: alternating names and values, ending with NULL. */
FC_MUST_USE enum fc_err fc_xml_grammar_start(struct fc_xml_grammar *grammar, unsigned line,
                                             const char *name, const char **attributes);
FC_MUST_USE enum fc_err fc_xml_grammar_end(struct fc_xml_grammar *grammar, const char *name);
FC_MUST_USE enum fc_err fc_xml_grammar_text(struct fc_xml_grammar *grammar, unsigned line,
                                            struct fc_span text);
void fc_xml_grammar_comment(struct fc_xml_grammar *grammar, const char *text);
void fc_xml_grammar_instruction(struct fc_xml_grammar *grammar, const char *target,
                                const char *data);
/* Whether no element is open. */
bool fc_xml_grammar_is_outside(const struct fc_xml_grammar *grammar);
/* Of the current position. */
unsigned fc_xml_grammar_line(const struct fc_xml_grammar *grammar);

#endif
