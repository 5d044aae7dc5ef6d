#include "node/cmd/validate/owners.h"

#include "node/formats/dcat_import/kinds.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"

enum { REFERRED = 128, OWN_RIGHT = FC_DCAT_IS_ENTRY | FC_DCAT_IS_CATALOGUE | FC_DCAT_IS_RECORD };

struct search {
    const struct fc_rdf *rdf;
    uint8_t *kinds;
    fc_rdf_id *owners, *queue, type;
    size_t terms, queued, done;
};

/* Breadth-first search from all nodes without an owner that have one of the `wanted` flags and none
 * of the `unwanted`. */
static void spread(struct search *s, uint8_t wanted, uint8_t unwanted)
{
    for (fc_rdf_id id = 0; id < s->terms; id++)
        if (s->owners[id] == FC_RDF_NONE && (s->kinds[id] & wanted) && !(s->kinds[id] & unwanted))
            s->queue[s->queued++] = s->owners[id] = id;
    for (; s->done < s->queued; s->done++) {
        size_t count;
        const struct fc_rdf_triple *of = fc_rdf_of(s->rdf, s->queue[s->done], &count);
        for (size_t i = 0; i < count; i++) {
            const fc_rdf_id o = of[i].o;
            if (s->owners[o] != FC_RDF_NONE || of[i].p == s->type || (s->kinds[o] & OWN_RIGHT))
                continue;
            s->owners[o] = s->owners[of[i].s];
            if (s->kinds[o] & FC_DCAT_IS_DESCRIBED)
                s->queue[s->queued++] = o;
        }
    }
}

static void mark_objects(struct search *s)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(s->rdf, &count);
    const fc_rdf_id subject =
        fc_rdf_find_iri(s->rdf, "https://www.w3.org/2018/credentials#credentialSubject");
    for (size_t i = 0; i < count; i++)
        s->kinds[all[i].o] |= REFERRED | (all[i].p == subject ? FC_DCAT_IS_ENTRY : 0);
}

enum fc_err fc_validate_owners_find(const struct fc_rdf *rdf, struct fc_validate_owners *out)
{
    const size_t terms = fc_rdf_term_count(rdf), bytes = (terms + 1) * sizeof(fc_rdf_id);
    struct search s = {.rdf = rdf, .terms = terms, .type = fc_rdf_find_iri(rdf, FC_RDF_TYPE)};
    s.kinds = fc_dcat_kinds(rdf);
    s.queue = fc_spill_alloc(bytes);
    s.owners = fc_spill_alloc(bytes);
    *out = (struct fc_validate_owners){s.owners, terms};
    const bool able = s.kinds && s.queue && s.owners;
    if (able) {
        memset(s.owners, 0xff, bytes);
        mark_objects(&s);
        spread(&s, FC_DCAT_IS_ENTRY, 0);
        spread(&s, OWN_RIGHT, 0);
        spread(&s, FC_DCAT_IS_DESCRIBED, REFERRED);
    }
    fc_spill_free(s.queue, bytes);
    fc_spill_free(s.kinds, terms + 1);
    return able ? FC_OK : FC_E_NOMEM;
}

void fc_validate_owners_finish(struct fc_validate_owners *owners)
{
    fc_spill_free(owners->of, (owners->count + 1) * sizeof *owners->of);
    *owners = (struct fc_validate_owners){0};
}
