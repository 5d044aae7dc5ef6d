/* The services that a catalogue lists: each once, whichever of its datasets name it. Connectors
 * take no more than a service's identifier from a dataset, and look for its address there. */
#ifndef FC_NODE_FORMATS_DSP_SERVICES_H
#define FC_NODE_FORMATS_DSP_SERVICES_H

#include "store/json/json.h"

enum { FC_DSP_SERVICES_MAX = 1000 }; /* of a page; each dataset names its own all the same */

struct fc_dsp_service {
    const struct fc_dsp_service *next;
    const char *id, *endpoint;
};
struct fc_dsp_services { /* all zero: none */
    struct fc_buf list;  /* JSON, with commas between */
    struct fc_hash *seen;
    size_t count, cap;
};
/* FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dsp_services_add(struct fc_dsp_services *services,
                                            const struct fc_dsp_service *list);
void fc_dsp_services_finish(struct fc_dsp_services *services);

#endif
