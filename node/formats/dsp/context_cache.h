/* Per-request cache of locally available JSON-LD contexts (store/rdf/contexts/contexts.h). Each is
 * loaded when a document first references it. */
#ifndef FC_NODE_FORMATS_DSP_CONTEXT_CACHE_H
#define FC_NODE_FORMATS_DSP_CONTEXT_CACHE_H

#include "store/json/json.h"

struct fc_dsp_known {   /* all zero: only built-in contexts */
    const char *folder; /* the operator's contexts; NULL or "": none */
    struct fc_dsp_known_context *list;
    size_t count, cap;
};
/* The value of its "@context"; NULL if it is unknown or memory runs out. */
const struct fc_json_value *fc_dsp_known_find(struct fc_dsp_known *known, const char *address);
void fc_dsp_known_finish(struct fc_dsp_known *known);

#endif
