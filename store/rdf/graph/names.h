/* Namespaces of the vocabularies that DCAT-AP draws on, and the prefixes they are written with. */
#ifndef FC_STORE_RDF_GRAPH_NAMES_H
#define FC_STORE_RDF_GRAPH_NAMES_H

#include "store/util/bytes.h"

#define FC_RDF_NS   "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
#define FC_RDF_TYPE FC_RDF_NS "type"
#define FC_XSD      "http://www.w3.org/2001/XMLSchema#"
#define FC_DCAT     "http://www.w3.org/ns/dcat#"
#define FC_DCT      "http://purl.org/dc/terms/"
#define FC_FOAF     "http://xmlns.com/foaf/0.1/"
#define FC_PROV     "http://www.w3.org/ns/prov#"
#define FC_HYDRA    "http://www.w3.org/ns/hydra/core#"
#define FC_ORG      "http://www.w3.org/ns/org#"
#define FC_VCARD    "http://www.w3.org/2006/vcard/ns#"

/* prefix, namespace; in order of prefix */
#define FC_RDF_PREFIX_TABLE(X)                                                                     \
    X("adms", "http://www.w3.org/ns/adms#")                                                        \
    X("dcat", FC_DCAT)                                                                             \
    X("dcatap", "http://data.europa.eu/r5r/")                                                      \
    X("dct", FC_DCT)                                                                               \
    X("foaf", FC_FOAF)                                                                             \
    X("hydra", FC_HYDRA)                                                                           \
    X("locn", "http://www.w3.org/ns/locn#")                                                        \
    X("odrl", "http://www.w3.org/ns/odrl/2/")                                                      \
    X("org", FC_ORG)                                                                               \
    X("owl", "http://www.w3.org/2002/07/owl#")                                                     \
    X("prov", FC_PROV)                                                                             \
    X("rdf", FC_RDF_NS)                                                                            \
    X("rdfs", "http://www.w3.org/2000/01/rdf-schema#")                                             \
    X("schema", "http://schema.org/")                                                              \
    X("skos", "http://www.w3.org/2004/02/skos/core#")                                              \
    X("spdx", "http://spdx.org/rdf/terms#")                                                        \
    X("time", "http://www.w3.org/2006/time#")                                                      \
    X("vcard", FC_VCARD)                                                                           \
    X("xsd", FC_XSD)

enum {
#define FC_RDF_PREFIX_COUNT(prefix, ns) +1
    FC_RDF_PREFIXES = 0 FC_RDF_PREFIX_TABLE(FC_RDF_PREFIX_COUNT)
#undef FC_RDF_PREFIX_COUNT
};
struct fc_rdf_prefix {
    const char *prefix, *ns;
};
/* Ends with a NULL prefix. */
const struct fc_rdf_prefix *fc_rdf_prefixes(void);

/* The one of whose namespace an IRI is, and where in it its own part begins; NULL: there is none.
 */
const struct fc_rdf_prefix *fc_rdf_prefix_of(struct fc_span iri, size_t *local);

/* What one of these prefixes stands for, or another that is as common; NULL: neither. */
const char *fc_rdf_namespace(const char *prefix, size_t len);

/* "dcat:Dataset" in full; NULL when the prefix is unknown or the room is too small. */
const char *fc_rdf_full_name(const char *name, char *out, size_t size);
enum { FC_RDF_NAME_BYTES = 96 }; /* room for any name of our tables in full */

#endif
