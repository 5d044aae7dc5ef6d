/* The JSON-LD part of the data model check (data_model.h). */
#ifndef FC_NODE_FORMATS_VC_JWT_DATA_MODEL_TERMS_H
#define FC_NODE_FORMATS_VC_JWT_DATA_MODEL_TERMS_H

#include "store/util/json/view.h"

/* Checks the term definitions that are written inline in a credential's @context. `contexts` is the
 * value of "@context". `types` is the value of "type", and may be NULL.
 *
 * Returns FC_E_FORMAT if the definitions are not valid JSON-LD, FC_E_GAP if a type does not expand
 * to a URL, or FC_E_NOMEM. Returns FC_OK without checking if there are no inline definitions, or if
 * the credential also names a context that is not built in. */
enum fc_err fc_data_model_check_terms(const struct fc_json_view *contexts,
                                      const struct fc_json_view *types);

#endif
