/* The JSON-LD part of the data model check (data_model.h). */
#ifndef FC_NODE_FORMATS_VC_JWT_DATA_MODEL_TERMS_H
#define FC_NODE_FORMATS_VC_JWT_DATA_MODEL_TERMS_H

#include "store/util/json/view.h"

/* Checks the definitions that a credential's @context makes inline. It passes if it makes none, or
 * if it also names a context that is not built in. `types` may be NULL. Returns FC_E_FORMAT if they
 * are not valid JSON-LD, FC_E_GAP if a type does not expand to a URL, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_data_model_check_terms(const struct fc_json_view *contexts,
                                                  const struct fc_json_view *types);

#endif
