#include "node/formats/dcat_import/generated_iris.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "store/rdf/graph/names.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"
#include "store/util/os/spill.h"

enum { HASH_DEPTH_MAX = 4, DUPLICATES_MAX = 1000 };

/* A blank node that needs a name, that is, an IRI. `hash` is that of the property that
 * name_by_property is currently trying. */
struct pending {
    fc_rdf_id node;
    bool has_hash;
    struct fc_hash hash;
};

struct naming {
    struct fc_rdf *rdf;
    fc_rdf_id *names;       /* new id by old id; FC_RDF_NONE: unchanged */
    fc_rdf_id *catalogues;  /* by node: the catalogue that lists it, or FC_RDF_NONE */
    uint8_t *is_referenced; /* by node: whether anything but a listing refers to it */
    struct pending *pending;
    size_t pending_count;
    uint32_t count; /* names assigned */
};

static void add_term(struct fc_hasher *hasher, const struct fc_rdf_term *term)
{
    const struct fc_span parts[] = {term->text, term->datatype, term->language};
    uint8_t kind = (uint8_t)term->kind;
    fc_hasher_add(hasher, fc_span(&kind, 1));
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        uint64_t len = parts[i].len;
        fc_hasher_add(hasher, fc_span(&len, sizeof len));
        fc_hasher_add(hasher, parts[i]);
    }
}

/* Order-independent hash of all of a node's statements. Many paths may lead to one blank node, so
 * `memo` keeps the hashes by node and depth. */
static struct fc_hash hash_of(const struct fc_rdf *rdf, fc_rdf_id node, unsigned depth,
                              struct fc_hash_map *memo)
{
    const uint32_t visit[2] = {node, depth};
    const struct fc_hash *known = fc_hash_map_get(memo, fc_span(visit, sizeof visit));
    if (known)
        return *known;

    struct fc_hash sum = {{0}};
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, node, &count);
    for (size_t i = 0; i < count && triples; i++) {
        struct fc_rdf_term property = fc_rdf_term(rdf, triples[i].p);
        struct fc_rdf_term value = fc_rdf_term(rdf, triples[i].o);
        struct fc_hasher hasher;
        fc_hasher_init(&hasher, "fedcat.unnamed.1");
        add_term(&hasher, &property);
        if (value.kind != FC_RDF_BLANK) {
            add_term(&hasher, &value);
        } else if (depth < HASH_DEPTH_MAX) {
            struct fc_hash below = hash_of(rdf, triples[i].o, depth + 1, memo);
            fc_hasher_add(&hasher, fc_span(below.b, sizeof below.b));
        }
        struct fc_hash statement_hash = fc_hasher_end(&hasher);
        for (size_t k = 0; k < sizeof sum.b; k++)
            sum.b[k] ^= statement_hash.b[k];
    }
    if (depth > 0) {
        const enum fc_err err =
            fc_hash_map_add(memo, fc_span(visit, sizeof visit), &sum, sizeof sum);
        (void)err; /* without memory, the hash is computed again */
    }
    return sum;
}

struct fc_hash fc_dcat_content_hash(const struct fc_rdf *rdf, fc_rdf_id node)
{
    struct fc_hash_map memo = {};
    const struct fc_hash hash = hash_of(rdf, node, 0, &memo);
    fc_hash_map_finish(&memo);
    return hash;
}

/* Hashes the value of a property, scoped to the node's catalogue. Returns false if there is no
 * value. */
static bool hash_value(const struct naming *naming, fc_rdf_id node, const char *property,
                       struct fc_hash *hash)
{
    const struct fc_rdf *rdf = naming->rdf;
    fc_rdf_id value = fc_rdf_object(rdf, node, property), catalogue_id = naming->catalogues[node];
    struct fc_hasher hasher;
    if (value == FC_RDF_NONE || fc_rdf_term(rdf, value).text.len == 0)
        return false;
    struct fc_rdf_term term = fc_rdf_term(rdf, value);
    struct fc_rdf_term catalogue =
        catalogue_id == FC_RDF_NONE || fc_rdf_kind(rdf, catalogue_id) != FC_RDF_IRI
            ? (struct fc_rdf_term){}
            : fc_rdf_term(rdf, catalogue_id);
    fc_hasher_init(&hasher, "fedcat.unnamed.1");
    fc_hasher_add(&hasher, fc_span(property, strlen(property) + 1));
    add_term(&hasher, &term);
    add_term(&hasher, &catalogue);
    *hash = fc_hasher_end(&hasher);
    return true;
}

void fc_dcat_unnamed_iri(const struct fc_hash *hash, char out[FC_DCAT_UNNAMED_BYTES])
{
    memcpy(out, FC_DCAT_UNNAMED, sizeof FC_DCAT_UNNAMED);
    fc_hex(hash->b, 16, out + strlen(FC_DCAT_UNNAMED));
}

/* Gives a node the IRI that is made from `hash`. Returns false if that IRI is already in use.
 * Otherwise returns true, and sets `*err` to the result of adding the IRI to the graph. */
static bool try_assign_name(struct naming *naming, fc_rdf_id node, const struct fc_hash *hash,
                            enum fc_err *err)
{
    char name[FC_DCAT_UNNAMED_BYTES];
    fc_dcat_unnamed_iri(hash, name);
    if (fc_rdf_find_iri(naming->rdf, name) != FC_RDF_NONE)
        return false;
    *err = fc_rdf_intern_iri(naming->rdf, name, &naming->names[node]);
    naming->count++;
    return true;
}

static int by_hash(const void *a, const void *b)
{
    const struct pending *x = a, *y = b;
    int order = fc_hash_cmp(&x->hash, &y->hash);
    return order ? order : (x->node > y->node) - (x->node < y->node);
}

/* Whether another node has the same hash. The pending nodes must be sorted by hash. */
static bool is_shared(const struct naming *naming, size_t at)
{
    const struct pending *nodes = naming->pending;
    return (at > 0 && fc_hash_eq(&nodes[at - 1].hash, &nodes[at].hash)) ||
           (at + 1 < naming->pending_count && fc_hash_eq(&nodes[at + 1].hash, &nodes[at].hash));
}

/* Names the remaining nodes whose value for this property is unique. */
static enum fc_err name_by_property(struct naming *naming, const char *property)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < naming->pending_count; i++) {
        struct pending *candidate = &naming->pending[i];
        candidate->has_hash = naming->names[candidate->node] == FC_RDF_NONE &&
                              hash_value(naming, candidate->node, property, &candidate->hash);
        if (!candidate->has_hash)
            candidate->hash = (struct fc_hash){{0}};
    }
    qsort(naming->pending, naming->pending_count, sizeof *naming->pending, by_hash);
    for (size_t i = 0; i < naming->pending_count && err == FC_OK; i++)
        if (naming->pending[i].has_hash && !is_shared(naming, i))
            (void)try_assign_name(naming, naming->pending[i].node, &naming->pending[i].hash, &err);
    return err;
}

static enum fc_err name_all(struct naming *naming)
{
    enum fc_err err = name_by_property(naming, FC_DCT "identifier");
    if (err == FC_OK)
        err = name_by_property(naming, FC_DCAT "landingPage");
    /* Name the remaining nodes by their content. Identical nodes would get the same name, so the
     * hash is hashed again until the name is free. */
    for (size_t i = 0; i < naming->pending_count && err == FC_OK; i++) {
        fc_rdf_id node = naming->pending[i].node;
        if (naming->names[node] != FC_RDF_NONE)
            continue;
        struct fc_hash hash = fc_dcat_content_hash(naming->rdf, node);
        for (unsigned k = 0; k < DUPLICATES_MAX && !try_assign_name(naming, node, &hash, &err); k++)
            hash = fc_hash("fedcat.unnamed.1", fc_span(hash.b, sizeof hash.b));
    }
    return err;
}

static enum fc_err add_pending(struct naming *naming, fc_rdf_id node)
{
    if (!fc_list_room_of(naming->pending, naming->pending_count))
        return FC_E_NOMEM;
    naming->pending[naming->pending_count++] = (struct pending){.node = node};
    return FC_OK;
}

/* Fills in `naming->catalogues` and `naming->is_referenced`. fc_dcat_lists tests whether a
 * statement lists a resource in a catalogue. */
static void find_referrers(struct naming *naming)
{
    size_t count;
    const struct fc_dcat_lists lists = fc_dcat_lists_in(naming->rdf);
    const struct fc_rdf_triple *triples = fc_rdf_all(naming->rdf, &count);
    for (size_t i = 0; i < count; i++)
        if (fc_dcat_lists(&lists, &triples[i]))
            naming->catalogues[triples[i].o] = triples[i].s;
        else
            naming->is_referenced[triples[i].o] = 1;
}

enum fc_err fc_dcat_generate_iris(struct fc_rdf *rdf, struct fc_dcat_generated *generated)
{
    uint32_t terms = fc_rdf_term_count(rdf);
    size_t bytes = ((size_t)terms + 1) * sizeof(fc_rdf_id);
    struct naming naming = {.rdf = rdf,
                            .names = fc_spill_alloc(bytes),
                            .catalogues = fc_spill_alloc(bytes),
                            .is_referenced = fc_spill_alloc((size_t)terms + 1)};
    enum fc_err err =
        naming.names && naming.catalogues && naming.is_referenced ? FC_OK : FC_E_NOMEM;
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);

    for (uint32_t i = 0; i < terms && err == FC_OK; i++)
        naming.names[i] = naming.catalogues[i] = FC_RDF_NONE;
    if (err == FC_OK)
        find_referrers(&naming);

    /* Collect each blank entry once, if a catalogue lists it or nothing refers to it. */
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        fc_rdf_id node = triples[i].s;
        bool is_standalone = naming.catalogues[node] != FC_RDF_NONE || !naming.is_referenced[node];
        if ((i == 0 || node != triples[i - 1].s) && is_standalone &&
            fc_rdf_kind(rdf, node) == FC_RDF_BLANK && fc_dcat_is_entry(rdf, node))
            err = add_pending(&naming, node);
    }
    if (err == FC_OK && naming.pending_count > 0)
        err = name_all(&naming);

    /* The new IRIs were appended to the graph's terms, so the first has the id `terms`. */
    *generated = (struct fc_dcat_generated){terms, naming.count};
    if (err == FC_OK && naming.count > 0) {
        fc_rdf_rename(rdf, naming.names);
        fc_rdf_sort(rdf);
    }

    free(naming.pending);
    fc_spill_free(naming.names, bytes);
    fc_spill_free(naming.catalogues, bytes);
    fc_spill_free(naming.is_referenced, (size_t)terms + 1);
    return err;
}
