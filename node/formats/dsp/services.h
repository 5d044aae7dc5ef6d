/* Deduplicated list of a catalogue's services. Connectors read only a service's identifier from a
 * dataset and look up its endpoint in this list. */
#ifndef FC_NODE_FORMATS_DSP_SERVICES_H
#define FC_NODE_FORMATS_DSP_SERVICES_H

#include "store/util/json/json.h"

enum { FC_DSP_SERVICES_MAX = 1000 }; /* per page; each dataset still names its own */

struct fc_dsp_service {
    const struct fc_dsp_service *next;
    const char *id, *endpoint;
};

/* A zeroed list is empty. */
struct fc_dsp_services {
    struct fc_buf list;   /* JSON objects, separated by commas */
    struct fc_hash *seen; /* a hash of each one's identifier and endpoint */
    size_t count, cap;
};

/* Copies the services of a linked list, except duplicates and those beyond the limit. Fails only
 * with FC_E_NOMEM. */
enum fc_err fc_dsp_services_add(struct fc_dsp_services *services,
                                const struct fc_dsp_service *list);
void fc_dsp_services_finish(struct fc_dsp_services *services);

#endif
