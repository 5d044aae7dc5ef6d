/* Names of properties and classes in the reader's language.
 *
 * node/web/terms.json has the message of each class and of each property's local name. Other
 * properties use "property.NAME", if it exists. Only those of its well-known namespaces get a
 * translation. The offer editor reads the same file (node/web/js/labels.js). */
#ifndef FC_NODE_CONTROL_I18N_TERM_LABEL_H
#define FC_NODE_CONTROL_I18N_TERM_LABEL_H

#include "node/control/i18n/messages.h"

/* Appends the translation, else `name` unless it is NULL, else words made from the IRI. */
void fc_term_label_property(const struct fc_words *words, const char *iri, const char *name,
                            struct fc_buf *out);
void fc_term_label_class(const struct fc_words *words, const char *iri, struct fc_buf *out);

#endif
