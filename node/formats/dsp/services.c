#include "node/formats/dsp/services.h"

#include <stdlib.h>
#include <string.h>

#include "store/rdf/write/write.h"
#include "store/util/list.h"

static bool is_listed(const struct fc_dsp_services *services, const struct fc_hash *hash)
{
    for (size_t i = 0; i < services->count; i++)
        if (fc_hash_eq(&services->seen[i], hash))
            return true;
    return false;
}

static enum fc_err add_service(struct fc_dsp_services *services,
                               const struct fc_dsp_service *service)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.service.1");
    fc_hasher_add(&hasher, fc_span(service->id, strlen(service->id) + 1));
    fc_hasher_add(&hasher, fc_span_str(service->endpoint));
    struct fc_hash hash = fc_hasher_end(&hasher);

    if (services->count == FC_DSP_SERVICES_MAX || is_listed(services, &hash))
        return FC_OK;
    if (!fc_list_room(services->seen, services->count, services->cap))
        return FC_E_NOMEM;
    services->seen[services->count++] = hash;

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_rdf_json_iri(json, "@id", service->id);
    fc_json_text(json, "@type", "DataService");
    fc_json_text(json, "endpointURL", service->endpoint);
    fc_json_end(json);
    if (services->list.len > 0)
        fc_buf_append(&services->list, ",", 1);
    enum fc_err err = fc_json_write(json, &services->list);
    fc_json_destroy(json);
    return err;
}

enum fc_err fc_dsp_services_add(struct fc_dsp_services *services, const struct fc_dsp_service *list)
{
    enum fc_err err = FC_OK;
    for (; list && err == FC_OK; list = list->next)
        err = add_service(services, list);
    return err;
}

void fc_dsp_services_finish(struct fc_dsp_services *services)
{
    fc_buf_finish(&services->list);
    free(services->seen);
    *services = (struct fc_dsp_services){.count = 0};
}
