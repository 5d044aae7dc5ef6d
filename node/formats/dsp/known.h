/* Contexts that documents name and that are known here (store/rdf/contexts/contexts.h): each is
 * read when the first document names it, and then kept for the request. */
#ifndef FC_NODE_FORMATS_DSP_KNOWN_H
#define FC_NODE_FORMATS_DSP_KNOWN_H

#include "store/json/json.h"

struct fc_dsp_known {   /* all zero: those in the program */
    const char *folder; /* the operator's; NULL, "": none */
    struct fc_dsp_known_context *list;
    size_t count, cap;
};
/* The value of its "@context"; NULL: it is not known, or there is no memory for it. */
const struct fc_json_value *fc_dsp_known_find(struct fc_dsp_known *known, const char *address);
void fc_dsp_known_finish(struct fc_dsp_known *known);

#endif
