#include "node/ingest/import/deletions.h"

#include <stdlib.h>
#include <string.h>

#include "node/ingest/publish/orphaned_sizes.h"
#include "store/util/url.h"

bool fc_harvest_may_delete(const struct fc_harvest *harvest, const struct fc_harvest_counts *counts)
{
    uint64_t gone = counts->gone, held = counts->held;
    if (harvest->keep || gone == 0) /* nothing will be deleted */
        return true;
    /* The user has given a limit, as a percentage or as a number of entries. */
    if (harvest->limited)
        return harvest->percent ? gone * 100 <= held * harvest->deletes_max
                                : gone <= harvest->deletes_max;
    /* By default, a few entries or a small share may be deleted, but never all of them. */
    return gone < held &&
           (gone <= FC_HARVEST_DELETES_FREE || gone * 100 <= held * FC_HARVEST_DELETES_PERCENT);
}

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

uint64_t fc_harvest_preview_deletion(struct fc_publisher *publisher,
                                     const struct fc_harvest_names *keys)
{
    fc_orphaned_sizes_warn(publisher, keys->list, keys->count);
    for (size_t i = 0; i < keys->count; i++)
        fc_label_warnings_preview(publisher, keys->list[i], (struct fc_span){});
    return keys->count;
}

enum fc_err fc_harvest_delete(struct fc_publisher *publisher, const struct fc_harvest_names *keys,
                              uint64_t *deleted)
{
    enum { OP_OVERHEAD_BYTES = 64 };
    struct fc_op *ops = calloc(publisher->ops_max, sizeof *ops);
    enum fc_err err = ops ? FC_OK : FC_E_NOMEM;
    size_t at = 0;
    fc_orphaned_sizes_warn(publisher, keys->list, keys->count);
    while (err == FC_OK && at < keys->count) {
        uint32_t count = 0;
        size_t bytes = 0;
        /* Fill one delta, up to half of the size limit for its operations. */
        while (count < publisher->ops_max && at < keys->count && bytes < FC_OPS_BYTES_MAX / 2) {
            struct fc_span key = fc_span_str(keys->list[at++]);
            ops[count++] =
                (struct fc_op){.kind = FC_OP_DELETE, .key = key, .key_hash = fc_key_hash(key)};
            bytes += key.len + OP_OVERHEAD_BYTES;
        }
        err = fc_publisher_send_all(publisher, ops, count, deleted);
    }
    free(ops);
    return err;
}
