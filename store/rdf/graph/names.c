#include "store/rdf/graph/names.h"

#include <stdio.h>
#include <string.h>

static const struct fc_rdf_prefix prefixes[] = {
#define FC_RDF_PREFIX_ROW(prefix, ns) {prefix, ns},
    FC_RDF_PREFIX_TABLE(FC_RDF_PREFIX_ROW)
#undef FC_RDF_PREFIX_ROW
        {NULL, NULL},
};

const struct fc_rdf_prefix *fc_rdf_prefixes(void)
{
    return prefixes;
}

const struct fc_rdf_prefix *fc_rdf_prefix_of(struct fc_span iri, size_t *local)
{
    static const size_t lens[] = {
#define FC_RDF_PREFIX_LEN(prefix, ns) sizeof(ns) - 1,
        FC_RDF_PREFIX_TABLE(FC_RDF_PREFIX_LEN)
#undef FC_RDF_PREFIX_LEN
    };
    for (size_t i = 0; i < FC_RDF_PREFIXES; i++) {
        size_t len = lens[i];
        if (iri.len > len && iri.data[len - 2] == (uint8_t)prefixes[i].ns[len - 2] &&
            memcmp(iri.data, prefixes[i].ns, len) == 0) {
            *local = len;
            return &prefixes[i];
        }
    }
    return NULL;
}

const char *fc_rdf_namespace(const char *prefix, size_t len)
{
    static const char other[] = "dcterms"; /* for dct: CKAN's */
    for (size_t i = 0; prefixes[i].prefix; i++)
        if (strlen(prefixes[i].prefix) == len && memcmp(prefixes[i].prefix, prefix, len) == 0)
            return prefixes[i].ns;
    return len == sizeof other - 1 && memcmp(other, prefix, len) == 0 ? FC_DCT : NULL;
}

const char *fc_rdf_full_name(const char *name, char *out, size_t size)
{
    const char *colon = strchr(name, ':');
    const char *ns = colon ? fc_rdf_namespace(name, (size_t)(colon - name)) : NULL;
    int made = ns ? snprintf(out, size, "%s%s", ns, colon + 1) : -1;
    return made > 0 && (size_t)made < size ? out : NULL;
}
