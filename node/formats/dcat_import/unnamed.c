#include "node/formats/dcat_import/unnamed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "store/base/crypto.h"
#include "store/os/spill.h"
#include "store/rdf/graph/names.h"

enum { DEPTH = 4, ALIKE_MAX = 1000 };
static const char urn[] = "urn:fedcat:unnamed:";

struct naming {
    struct fc_rdf *rdf;
    fc_rdf_id *names;      /* new id by old id; FC_RDF_NONE: unchanged */
    fc_rdf_id *catalogues; /* the catalogue that lists it, or FC_RDF_NONE */
    uint8_t *owned;        /* it belongs to another node */
    size_t count;
};

/* -- identifying a node ------------------------------------------------------------------------ */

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

/* Order-independent hash of all of a node's statements. */
static struct fc_hash hash_of(const struct fc_rdf *rdf, fc_rdf_id node, unsigned depth)
{
    struct fc_hash sum = {{0}};
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_of(rdf, node, &count);
    for (size_t i = 0; i < count && all; i++) {
        struct fc_rdf_term property = fc_rdf_term(rdf, all[i].p);
        struct fc_rdf_term value = fc_rdf_term(rdf, all[i].o);
        struct fc_hasher hasher;
        fc_hasher_init(&hasher, "fedcat.unnamed.1");
        add_term(&hasher, &property);
        if (value.kind != FC_RDF_BLANK) {
            add_term(&hasher, &value);
        } else if (depth < DEPTH) {
            struct fc_hash below = hash_of(rdf, all[i].o, depth + 1);
            fc_hasher_add(&hasher, fc_span(below.b, sizeof below.b));
        }
        struct fc_hash one = fc_hasher_end(&hasher);
        for (size_t k = 0; k < sizeof sum.b; k++)
            sum.b[k] ^= one.b[k];
    }
    return sum;
}

/* Hashes the value of a property, scoped to the node's catalogue. */
static bool hash_value(const struct naming *naming, fc_rdf_id node, const char *property,
                       struct fc_hash *hash)
{
    const struct fc_rdf *rdf = naming->rdf;
    fc_rdf_id value = fc_rdf_object(rdf, node, property), by = naming->catalogues[node];
    struct fc_hasher hasher;
    if (value == FC_RDF_NONE || fc_rdf_term(rdf, value).text.len == 0)
        return false;
    struct fc_rdf_term term = fc_rdf_term(rdf, value);
    struct fc_rdf_term catalogue = by == FC_RDF_NONE || fc_rdf_kind(rdf, by) != FC_RDF_IRI
                                       ? (struct fc_rdf_term){0}
                                       : fc_rdf_term(rdf, by);
    fc_hasher_init(&hasher, "fedcat.unnamed.1");
    fc_hasher_add(&hasher, fc_span(property, strlen(property) + 1));
    add_term(&hasher, &term);
    add_term(&hasher, &catalogue);
    *hash = fc_hasher_end(&hasher);
    return true;
}

/* -- names ------------------------------------------------------------------------------------- */

/* False: the name is already in use. */
static bool take_name(struct naming *naming, fc_rdf_id node, const struct fc_hash *hash,
                      enum fc_err *err)
{
    char name[sizeof urn + 32];
    memcpy(name, urn, sizeof urn);
    fc_hex(hash->b, 16, name + sizeof urn - 1);
    if (fc_rdf_find_iri(naming->rdf, name) != FC_RDF_NONE)
        return false;
    *err = fc_rdf_intern_iri(naming->rdf, name, &naming->names[node]);
    naming->count++;
    return true;
}

static enum fc_err name_one(struct naming *naming, fc_rdf_id node)
{
    enum fc_err err = FC_OK;
    struct fc_hash hash;
    if ((hash_value(naming, node, FC_DCT "identifier", &hash) &&
         take_name(naming, node, &hash, &err)) ||
        (hash_value(naming, node, FC_DCAT "landingPage", &hash) &&
         take_name(naming, node, &hash, &err)))
        return err;
    hash = hash_of(naming->rdf, node, 0);
    for (unsigned i = 0; i < ALIKE_MAX && !take_name(naming, node, &hash, &err); i++)
        hash = fc_hash("fedcat.unnamed.1", fc_span(hash.b, sizeof hash.b)); /* a duplicate */
    return err;
}

static void look_around(struct naming *naming)
{
    size_t count;
    const struct fc_dcat_lists lists = fc_dcat_lists_in(naming->rdf);
    const struct fc_rdf_triple *all = fc_rdf_all(naming->rdf, &count);
    for (size_t i = 0; i < count; i++) {
        if (fc_dcat_lists(&lists, &all[i]))
            naming->catalogues[all[i].o] = all[i].s;
        else
            naming->owned[all[i].o] = 1;
    }
}

enum fc_err fc_dcat_unnamed(struct fc_rdf *rdf)
{
    uint32_t terms = fc_rdf_term_count(rdf);
    size_t bytes = ((size_t)terms + 1) * sizeof(fc_rdf_id);
    struct naming naming = {.rdf = rdf,
                            .names = fc_spill_alloc(bytes),
                            .catalogues = fc_spill_alloc(bytes),
                            .owned = fc_spill_alloc((size_t)terms + 1)};
    enum fc_err err = naming.names && naming.catalogues && naming.owned ? FC_OK : FC_E_NOMEM;
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (uint32_t i = 0; i < terms && err == FC_OK; i++)
        naming.names[i] = naming.catalogues[i] = FC_RDF_NONE;
    if (err == FC_OK)
        look_around(&naming);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        fc_rdf_id node = all[i].s;
        bool alone = naming.catalogues[node] != FC_RDF_NONE || !naming.owned[node];
        if ((i == 0 || node != all[i - 1].s) && alone && fc_rdf_kind(rdf, node) == FC_RDF_BLANK &&
            fc_dcat_is_entry(rdf, node))
            err = name_one(&naming, node);
    }
    if (err == FC_OK && naming.count > 0) {
        fc_rdf_rename(rdf, naming.names);
        fc_rdf_sort(rdf);
    }
    fc_spill_free(naming.names, bytes);
    fc_spill_free(naming.catalogues, bytes);
    fc_spill_free(naming.owned, (size_t)terms + 1);
    return err;
}
