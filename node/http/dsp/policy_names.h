/* What the policies in a document may be called, found in its bytes: a tenth of the time that
 * reading it takes. Names are as the document has them, "ex:1" or "../1" for an IRI as well, so
 * whoever looks for an identifier asks for each of its forms, and looks again at what is found. */
#ifndef FC_NODE_HTTP_DSP_POLICY_NAMES_H
#define FC_NODE_HTTP_DSP_POLICY_NAMES_H

#include "store/base/bytes.h"

enum { FC_POLICY_FORMS = 2 };
/* The forms of an identifier: as a whole, and what any short form of it ends with. */
void fc_policy_forms(struct fc_span id, uint64_t forms[FC_POLICY_FORMS]);

/* Calls back with a form of each identifier that a policy has in the document; there may be more,
 * of what a policy holds. False: names may be hidden from this, in Base64 or by escapes, and the
 * document has to be read. */
FC_MUST_USE bool fc_policy_names(struct fc_span document, void (*each)(void *ctx, uint64_t form),
                                 void *ctx);

#endif
