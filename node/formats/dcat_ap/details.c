#include "node/formats/dcat_ap/details.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

#define LINK(iri, detail) {iri, sizeof(iri) - 1, detail}

/* Returns what the objects of a property are. Case is ignored, because the export later corrects
 * spellings such as dcat:Distribution. */
static enum fc_dcat_detail detail_of(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const struct {
        const char *iri;
        size_t len;
        enum fc_dcat_detail detail;
    } links[] = {
        LINK(FC_DCAT "distribution", FC_DCAT_FILE),
        LINK("http://www.w3.org/ns/adms#sample", FC_DCAT_FILE),
        LINK(FC_DCAT "accessService", FC_DCAT_FILE_DETAIL),
        LINK("http://spdx.org/rdf/terms#checksum", FC_DCAT_FILE_DETAIL),
        LINK("http://www.w3.org/ns/odrl/2/hasPolicy", FC_DCAT_FILE_DETAIL),
        LINK(FC_DCT "publisher", FC_DCAT_SHARED_DETAIL),
        LINK(FC_DCT "creator", FC_DCAT_SHARED_DETAIL),
        LINK(FC_DCAT "contactPoint", FC_DCAT_SHARED_DETAIL),
        LINK(FC_DCT "spatial", FC_DCAT_SHARED_DETAIL),
        LINK(FC_DCT "temporal", FC_DCAT_SHARED_DETAIL),
        LINK(FC_DCT "provenance", FC_DCAT_SHARED_DETAIL),
        LINK(FC_DCT "rights", FC_DCAT_SHARED_DETAIL),
        LINK("http://www.w3.org/ns/adms#identifier", FC_DCAT_SHARED_DETAIL),
    };
    const struct fc_span iri = fc_rdf_term(rdf, property).text;
    for (size_t i = 0; i < sizeof links / sizeof links[0]; i++)
        if (iri.len == links[i].len && fc_ascii_eq(iri, links[i].iri))
            return links[i].detail;
    return FC_DCAT_NO_DETAIL;
}

void fc_dcat_details_find(const struct fc_rdf *rdf, uint8_t *details)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++) {
        if (fc_rdf_kind(rdf, triples[i].o) != FC_RDF_IRI)
            continue;
        const enum fc_dcat_detail detail = detail_of(rdf, triples[i].p);
        if (detail > details[triples[i].o])
            details[triples[i].o] = (uint8_t)detail;
    }
}

struct renaming {
    struct fc_rdf *rdf;
    fc_rdf_id *names; /* for each original term: its blank node, or the term itself */
    fc_rdf_id count;  /* of the original terms */
};

static fc_rdf_id name_of(const struct renaming *renaming, fc_rdf_id id)
{
    return id < renaming->count ? renaming->names[id] : id;
}

static struct fc_rdf_triple renamed(const struct renaming *renaming, struct fc_rdf_triple triple)
{
    const fc_rdf_id object = name_of(renaming, triple.o);
    triple.s = name_of(renaming, triple.s);
    if (object != triple.o && detail_of(renaming->rdf, triple.p) != FC_DCAT_NO_DETAIL)
        triple.o = object;
    return triple;
}

static bool is_unchanged(void *renaming, const struct fc_rdf_triple *triple)
{
    const struct fc_rdf_triple result = renamed(renaming, *triple);
    return result.s == triple->s && result.o == triple->o;
}

/* Describes the blank node that replaces a distribution of which only the IRI is known. */
static enum fc_err add_access_url(struct fc_rdf *rdf, fc_rdf_id blank, fc_rdf_id iri)
{
    const struct fc_rdf_term subject = fc_rdf_term(rdf, blank), url = fc_rdf_term(rdf, iri);
    const struct fc_rdf_term type = fc_rdf_iri(FC_RDF_TYPE);
    const struct fc_rdf_term class = fc_rdf_iri(FC_DCAT "Distribution");
    const struct fc_rdf_term access = fc_rdf_iri(FC_DCAT "accessURL");
    const enum fc_err err = fc_rdf_add(rdf, &subject, &type, &class);
    if (err != FC_OK)
        return err;
    return fc_rdf_add(rdf, &subject, &access, &url);
}

/* Adds the renamed form of each statement that changes, and marks the subjects in `is_subject`. */
static enum fc_err add_renamed(struct renaming *renaming, bool *is_subject)
{
    size_t count, grown;
    enum fc_err err = FC_OK;
    fc_rdf_all(renaming->rdf, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        /* Adding a statement may move the array. */
        const struct fc_rdf_triple triple = fc_rdf_all(renaming->rdf, &grown)[i];
        const struct fc_rdf_triple result = renamed(renaming, triple);
        is_subject[triple.s] = true;
        if (result.s != triple.s || result.o != triple.o)
            err = fc_rdf_add_ids(renaming->rdf, result.s, result.p, result.o);
    }
    return err;
}

enum fc_err fc_dcat_details_make_blank(struct fc_rdf *rdf, const bool *chosen, uint64_t *labels)
{
    const fc_rdf_id count = fc_rdf_term_count(rdf);
    struct renaming renaming = {rdf, calloc((size_t)count + 1, sizeof(fc_rdf_id)), count};
    bool *is_subject = calloc((size_t)count + 1, sizeof *is_subject);
    enum fc_err err = renaming.names && is_subject ? FC_OK : FC_E_NOMEM;
    for (fc_rdf_id id = 0; id < count && err == FC_OK; id++) {
        char label[32];
        renaming.names[id] = id;
        if (!chosen[id])
            continue;
        (void)snprintf(label, sizeof label, "detail%" PRIu64, (*labels)++);
        const struct fc_rdf_term blank = fc_rdf_blank(label);
        err = fc_rdf_intern(rdf, &blank, &renaming.names[id]);
    }
    if (err == FC_OK)
        err = add_renamed(&renaming, is_subject);
    for (fc_rdf_id id = 0; id < count && err == FC_OK; id++)
        if (chosen[id] && !is_subject[id])
            err = add_access_url(rdf, renaming.names[id], id);
    if (err == FC_OK) {
        fc_rdf_filter(rdf, is_unchanged, &renaming);
        fc_rdf_sort(rdf);
    }
    free(is_subject);
    free(renaming.names);
    return err;
}
