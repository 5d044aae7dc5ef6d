#include "store/rdf/graph/internal.h"

/* A stored term is contiguous from its kind to the end of its strings. That excludes its hash,
 * which is keyed differently in each table. */
static struct fc_span held_bytes(const struct fc_rdf_held *held)
{
    const uint8_t *begin = (const uint8_t *)&held->kind;
    if (held->kind == FC_RDF_BLANK)
        return fc_span(begin, sizeof held->kind);
    const char *end = held->texts + held->text_len + 1 + held->extra_len + 1;
    return fc_span(begin, (size_t)((const uint8_t *)end - begin));
}

struct fc_hash fc_rdf_fingerprint(const struct fc_rdf *rdf)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.rdf.1");
    fc_hasher_add(&hasher, fc_span(&rdf->triple_count, sizeof rdf->triple_count));
    fc_hasher_add(&hasher, fc_span(rdf->triples, rdf->triple_count * sizeof *rdf->triples));
    for (size_t i = 0; i < rdf->terms.count; i++)
        fc_hasher_add(&hasher, held_bytes(rdf->terms.list[i]));
    return fc_hasher_end(&hasher);
}
