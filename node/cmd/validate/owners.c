#include "node/cmd/validate/owners.h"

#include <stdlib.h>

#include "node/formats/dcat_import/kinds.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/os/spill.h"

/* Flags in `kinds`, beside those of fc_dcat_kinds. REFERRED marks the object of some statement. No
 * other node can own a TOP_LEVEL one. */
enum { REFERRED = 128, TOP_LEVEL = FC_DCAT_IS_ENTRY | FC_DCAT_IS_CATALOGUE | FC_DCAT_IS_RECORD };

/* The state of a breadth-first search through the graph. `kinds` has each term's flags and `owners`
 * its owner; both are indexed by term id, and have `terms` elements. `type` is the id of rdf:type.
 * The nodes in `queue` from `done` up to `queued` have an owner, but their links are still to be
 * followed. */
struct search {
    const struct fc_rdf *rdf;
    uint8_t *kinds;
    fc_rdf_id *owners, *queue, type;
    size_t terms, queued, done;
};

/* Runs one round. Its starting points are the ownerless nodes that have one of the `wanted` flags
 * and none of the `unwanted`. Each of them becomes its own owner. The search then spreads from all
 * starting points at once, so an ownerless node goes to the nearest one. Links to classes
 * (rdf:type) and to TOP_LEVEL nodes are not followed. */
static void assign_owners(struct search *search, uint8_t wanted, uint8_t unwanted)
{
    for (fc_rdf_id id = 0; id < search->terms; id++)
        if (search->owners[id] == FC_RDF_NONE && (search->kinds[id] & wanted) &&
            !(search->kinds[id] & unwanted))
            search->queue[search->queued++] = search->owners[id] = id;

    for (; search->done < search->queued; search->done++) {
        size_t count;
        const struct fc_rdf_triple *triples =
            fc_rdf_of(search->rdf, search->queue[search->done], &count);
        for (size_t i = 0; i < count; i++) {
            const fc_rdf_id object = triples[i].o;
            if (search->owners[object] != FC_RDF_NONE || triples[i].p == search->type ||
                (search->kinds[object] & TOP_LEVEL))
                continue;
            search->owners[object] = search->owners[triples[i].s];
            /* A node is DESCRIBED if it is the subject of a statement. Other nodes lead nowhere. */
            if (search->kinds[object] & FC_DCAT_IS_DESCRIBED)
                search->queue[search->queued++] = object;
        }
    }
}

/* Marks every object as REFERRED, and the subjects of credentials as entries. */
static void mark_objects(struct search *search)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(search->rdf, &count);
    const fc_rdf_id subject =
        fc_rdf_find_iri(search->rdf, "https://www.w3.org/2018/credentials#credentialSubject");
    for (size_t i = 0; i < count; i++)
        search->kinds[all[i].o] |= REFERRED | (all[i].p == subject ? FC_DCAT_IS_ENTRY : 0);
}

enum fc_err fc_validate_owners_find(const struct fc_rdf *rdf, struct fc_validate_owners *out)
{
    const size_t terms = fc_rdf_term_count(rdf), bytes = (terms + 1) * sizeof(fc_rdf_id);
    struct search search = {.rdf = rdf, .terms = terms, .type = fc_rdf_find_iri(rdf, FC_RDF_TYPE)};
    search.kinds = fc_dcat_kinds(rdf);
    search.queue = fc_spill_alloc(bytes);
    search.owners = fc_spill_alloc(bytes);
    *out = (struct fc_validate_owners){search.owners, terms};
    const bool allocated = search.kinds && search.queue && search.owners;
    if (allocated) {
        memset(search.owners, 0xff, bytes); /* all FC_RDF_NONE */
        mark_objects(&search);
        /* The three rounds: entries, then catalogues and records, then subjects that nothing refers
         * to. */
        assign_owners(&search, FC_DCAT_IS_ENTRY, 0);
        assign_owners(&search, TOP_LEVEL, 0);
        assign_owners(&search, FC_DCAT_IS_DESCRIBED, REFERRED);
    }
    fc_spill_free(search.queue, bytes);
    fc_spill_free(search.kinds, terms + 1);
    return allocated ? FC_OK : FC_E_NOMEM;
}

void fc_validate_owners_finish(struct fc_validate_owners *owners)
{
    fc_spill_free(owners->of, (owners->count + 1) * sizeof *owners->of);
    *owners = (struct fc_validate_owners){};
}
