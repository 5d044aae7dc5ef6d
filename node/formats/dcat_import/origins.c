#include "node/formats/dcat_import/origins.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "store/rdf/graph/names.h"
#include "store/util/list.h"

static const char origin_prefix[] = "urn:fedcat:federation:";
enum { PREFIX_LEN = sizeof origin_prefix - 1 };

char *fc_dcat_origin(const struct fc_hash *federation, char out[FC_DCAT_ORIGIN_BYTES])
{
    memcpy(out, origin_prefix, PREFIX_LEN);
    fc_hex(federation->b, sizeof federation->b, out + PREFIX_LEN);
    return out;
}

bool fc_dcat_is_origin(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    return fc_rdf_is(rdf, triple->p, FC_PROV "wasInfluencedBy") &&
           fc_rdf_kind(rdf, triple->o) == FC_RDF_IRI &&
           fc_span_begins(fc_rdf_term(rdf, triple->o).text, fc_span_str(origin_prefix));
}

/* Whether a node may state an entry's origin: a dcat:CatalogRecord, or an untyped record that the
 * entry references with foaf:isPrimaryTopicOf. */
static bool is_record(const struct fc_rdf *rdf, fc_rdf_id node, fc_rdf_id entry)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, entry, &count);
    bool found = fc_rdf_has_type(rdf, node, FC_DCAT "CatalogRecord");
    for (size_t i = 0; i < count && !found; i++)
        found = triples[i].o == node && fc_rdf_is(rdf, triples[i].p, FC_FOAF "isPrimaryTopicOf");
    return found;
}

/* Copies origins from records to their entries. */
static enum fc_err copy_from_records(struct fc_rdf *rdf)
{
    struct fc_rdf_triple *origins = nullptr;
    size_t count, found = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    const fc_rdf_id influence = fc_rdf_find_iri(rdf, FC_PROV "wasInfluencedBy");
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (triples[i].p != influence || !fc_dcat_is_origin(rdf, &triples[i]))
            continue;
        fc_rdf_id entry = fc_rdf_object(rdf, triples[i].s, FC_FOAF "primaryTopic");
        if (entry == FC_RDF_NONE || fc_rdf_term(rdf, entry).kind != FC_RDF_IRI ||
            !is_record(rdf, triples[i].s, entry))
            continue;
        if (!fc_list_room_of(origins, found))
            err = FC_E_NOMEM;
        else
            origins[found++] = (struct fc_rdf_triple){entry, triples[i].p, triples[i].o};
    }

    for (size_t i = 0; i < found && err == FC_OK; i++)
        err = fc_rdf_add_ids(rdf, origins[i].s, origins[i].p, origins[i].o);
    free(origins);
    if (found > 0)
        fc_rdf_sort(rdf);
    return err;
}

struct loop_filter {
    const struct fc_rdf *rdf;
    uint8_t *own; /* bitmap, by term id, of the entries that came back to our federation */
};

static bool is_looped(const struct loop_filter *filter, fc_rdf_id id)
{
    return filter->own[id / 8] & (1u << (id % 8));
}

/* Drops a looped entry's statements, and the statement that lists it in the catalogue. Other
 * references to it stay. */
static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct loop_filter *filter = ctx;
    return !is_looped(filter, triple->s) &&
           !(is_looped(filter, triple->o) && fc_dcat_listed_implied_class(filter->rdf, triple));
}

enum fc_err fc_dcat_origins_apply(struct fc_rdf *rdf, const struct fc_hash *federation, size_t *own)
{
    char name[FC_DCAT_ORIGIN_BYTES];
    size_t count;
    enum fc_err err = copy_from_records(rdf);
    fc_rdf_id own_origin = fc_rdf_find_iri(rdf, fc_dcat_origin(federation, name));
    *own = 0;
    if (err != FC_OK || own_origin == FC_RDF_NONE)
        return err;

    struct loop_filter filter = {rdf, calloc(fc_rdf_term_count(rdf) / 8 + 1, 1)};
    if (!filter.own)
        return FC_E_NOMEM;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++) {
        if (triples[i].o != own_origin || !fc_dcat_is_origin(rdf, &triples[i]) ||
            !fc_dcat_is_entry(rdf, triples[i].s))
            continue;
        filter.own[triples[i].s / 8] |= (uint8_t)(1u << (triples[i].s % 8));
        ++*own;
    }
    if (*own > 0)
        fc_rdf_filter(rdf, is_kept, &filter);
    free(filter.own);
    return FC_OK;
}

bool fc_dcat_origins_agree(const struct fc_rdf *rdf, struct fc_span entry,
                           struct fc_span stored_document)
{
    size_t count = 0;
    struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = entry};
    fc_rdf_id id = fc_rdf_find(rdf, &term);
    const struct fc_rdf_triple *triples = id == FC_RDF_NONE ? nullptr : fc_rdf_of(rdf, id, &count);
    for (size_t i = 0; triples && i < count; i++)
        if (fc_dcat_is_origin(rdf, &triples[i]) &&
            !fc_span_contains(stored_document,
                              (const char *)fc_rdf_term(rdf, triples[i].o).text.data))
            return false;
    return true;
}
