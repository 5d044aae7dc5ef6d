#include "node/ingest/import/deletions.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/url.h"

struct fc_span fc_harvest_host_of(const char *iri)
{
    const struct fc_span authority = fc_url_split(fc_span_str(iri)).authority;
    const char *colon = strchr(iri, ':');
    if (authority.len > 0)
        return fc_span(authority.data + 2, authority.len - 2); /* without its "//" */
    if (!colon)
        return fc_span(iri, strlen(iri));
    return fc_span(iri, (size_t)(colon - iri) + 1 + strcspn(colon + 1, ":/"));
}

enum fc_err fc_harvest_delete(struct fc_publisher *publisher, const struct fc_harvest_names *keys,
                              uint64_t *deleted)
{
    const struct fc_batch_config config = {
        .ops_max = publisher->ops_max, .publisher = publisher, .review.input = FC_PLAN_OWN};
    struct fc_batch *batch = nullptr;
    enum fc_err err = fc_batch_create(&config, &batch);
    for (size_t i = 0; i < keys->count && err == FC_OK; i++)
        err = fc_batch_add_key(batch, keys->list[i], 0);
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    if (batch)
        *deleted += fc_batch_counts(batch).without_document;
    fc_batch_destroy(batch);
    return err;
}
