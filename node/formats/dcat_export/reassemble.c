#include "node/formats/dcat_export/reassemble.h"

#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/util/list.h"

struct keys {
    char **list; /* owned */
    size_t count;
};

static enum fc_err list_parts(const struct fc_rdf *rdf, struct fc_span key, struct keys *keys)
{
    size_t count;
    struct fc_rdf_term main = {.kind = FC_RDF_IRI, .text = key};
    fc_rdf_id id = fc_rdf_find(rdf, &main);
    const struct fc_rdf_triple *of = id == FC_RDF_NONE ? NULL : fc_rdf_of(rdf, id, &count);
    for (size_t i = 0; of && i < count; i++) {
        struct fc_span part = fc_rdf_term(rdf, of[i].o).text;
        if (!fc_rdf_is(rdf, of[i].p, FC_DCT "hasPart") || !fc_span_eq(fc_part_whole(part), key))
            continue;
        if (!fc_list_room_of(keys->list, keys->count))
            return FC_E_NOMEM;
        keys->list[keys->count] = (char *)fc_span_dup(part);
        if (!keys->list[keys->count++])
            return FC_E_NOMEM;
    }
    return FC_OK;
}

static enum fc_err read_part(struct fc_rdf *rdf, struct fc_span document)
{
    const struct fc_rdf_from from = {0}; /* a part embeds its context */
    struct fc_rdf_diagnostics odds = {0};
    struct fc_error fault;
    enum fc_err err = fc_rdf_read_from(rdf, FC_RDF_JSON_LD, document, &from, &odds, &fault);
    fc_rdf_diagnostics_finish(&odds);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static bool is_said(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct fc_rdf *rdf = ctx;
    return !fc_part_is(fc_rdf_term(rdf, triple->s).text) &&
           !(fc_rdf_term(rdf, triple->o).kind == FC_RDF_IRI &&
             fc_part_is(fc_rdf_term(rdf, triple->o).text));
}

enum fc_err fc_dcat_whole_read(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                               const struct fc_contexts *contexts)
{
    struct keys keys = {0};
    struct fc_buf content = {0};
    uint64_t bytes = 0;
    enum fc_err err = list_parts(rdf, entry->key, &keys);
    for (size_t i = 0; i < keys.count && contexts && contexts->entry && err == FC_OK; i++) {
        fc_buf_clear(&content);
        enum fc_err found = contexts->entry(contexts->ctx, &entry->participant,
                                            fc_span_str(keys.list[i]), &content);
        bytes += content.len;
        if (found == FC_OK && bytes <= FC_DCAT_WHOLE_BYTES_MAX)
            err = read_part(rdf, fc_buf_span(&content));
    }
    if (err == FC_OK && keys.count > 0) {
        fc_rdf_filter(rdf, is_said, rdf);
        fc_rdf_sort(rdf);
    }
    for (size_t i = 0; i < keys.count; i++)
        free(keys.list[i]);
    free(keys.list);
    fc_buf_finish(&content);
    return err;
}
