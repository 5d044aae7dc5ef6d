#include "node/formats/dcat_import/origins.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "store/rdf/graph/names.h"
#include "store/util/list.h"

static const char urn[] = "urn:fedcat:federation:";
enum { URN = sizeof urn - 1 };

char *fc_dcat_origin(const struct fc_hash *federation, char out[FC_DCAT_ORIGIN_BYTES])
{
    memcpy(out, urn, URN);
    fc_hex(federation->b, sizeof federation->b, out + URN);
    return out;
}

bool fc_dcat_is_origin(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    return fc_rdf_is(rdf, triple->p, FC_PROV "wasInfluencedBy") &&
           fc_rdf_kind(rdf, triple->o) == FC_RDF_IRI &&
           fc_span_begins(fc_rdf_term(rdf, triple->o).text, fc_span_str(urn));
}

/* Whether a node may state an entry's origin: a dcat:CatalogRecord, or an untyped record that the
 * entry references with foaf:isPrimaryTopicOf. */
static bool is_record(const struct fc_rdf *rdf, fc_rdf_id node, fc_rdf_id entry)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(rdf, entry, &count);
    bool is = fc_rdf_has_type(rdf, node, FC_DCAT "CatalogRecord");
    for (size_t i = 0; i < count && !is; i++)
        is = of[i].o == node && fc_rdf_is(rdf, of[i].p, FC_FOAF "isPrimaryTopicOf");
    return is;
}

/* Copies origins from records to their entries. */
static enum fc_err take_from_records(struct fc_rdf *rdf)
{
    struct fc_rdf_triple *said = NULL;
    size_t count, found = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    const fc_rdf_id influence = fc_rdf_find_iri(rdf, FC_PROV "wasInfluencedBy");
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (all[i].p != influence || !fc_dcat_is_origin(rdf, &all[i]))
            continue;
        fc_rdf_id entry = fc_rdf_object(rdf, all[i].s, FC_FOAF "primaryTopic");
        if (entry == FC_RDF_NONE || fc_rdf_term(rdf, entry).kind != FC_RDF_IRI ||
            !is_record(rdf, all[i].s, entry))
            continue;
        if (!fc_list_room_of(said, found))
            err = FC_E_NOMEM;
        else
            said[found++] = (struct fc_rdf_triple){entry, all[i].p, all[i].o};
    }
    for (size_t i = 0; i < found && err == FC_OK; i++)
        err = fc_rdf_add_ids(rdf, said[i].s, said[i].p, said[i].o);
    free(said);
    if (found > 0)
        fc_rdf_sort(rdf);
    return err;
}

struct leaving {
    const struct fc_rdf *rdf;
    uint8_t *own; /* bitmap of the terms that are entries of this federation */
};

static bool is_own(const struct leaving *leaving, fc_rdf_id id)
{
    return leaving->own[id / 8] & (1u << (id % 8));
}

/* Other nodes may still refer to such an entry, but the catalogue no longer lists it. */
static bool stays(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct leaving *leaving = ctx;
    return !is_own(leaving, triple->s) &&
           !(is_own(leaving, triple->o) && fc_dcat_listed_as(leaving->rdf, triple));
}

enum fc_err fc_dcat_origins_settle(struct fc_rdf *rdf, const struct fc_hash *federation,
                                   size_t *own)
{
    char name[FC_DCAT_ORIGIN_BYTES];
    size_t count;
    enum fc_err err = take_from_records(rdf);
    fc_rdf_id us = fc_rdf_find_iri(rdf, fc_dcat_origin(federation, name));
    *own = 0;
    if (err != FC_OK || us == FC_RDF_NONE)
        return err;
    struct leaving leaving = {rdf, calloc(fc_rdf_term_count(rdf) / 8 + 1, 1)};
    if (!leaving.own)
        return FC_E_NOMEM;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++) {
        if (all[i].o != us || !fc_dcat_is_origin(rdf, &all[i]) || !fc_dcat_is_entry(rdf, all[i].s))
            continue;
        leaving.own[all[i].s / 8] |= (uint8_t)(1u << (all[i].s % 8));
        ++*own;
    }
    if (*own > 0)
        fc_rdf_filter(rdf, stays, &leaving);
    free(leaving.own);
    return FC_OK;
}

bool fc_dcat_origins_agree(const struct fc_rdf *rdf, struct fc_span entry, struct fc_span held)
{
    size_t count = 0;
    struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = entry};
    fc_rdf_id id = fc_rdf_find(rdf, &term);
    const struct fc_rdf_triple *of = id == FC_RDF_NONE ? NULL : fc_rdf_of(rdf, id, &count);
    for (size_t i = 0; of && i < count; i++)
        if (fc_dcat_is_origin(rdf, &of[i]) &&
            !fc_span_contains(held, (const char *)fc_rdf_term(rdf, of[i].o).text.data))
            return false;
    return true;
}
