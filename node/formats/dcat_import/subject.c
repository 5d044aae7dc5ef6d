#include "node/formats/dcat_import/subject.h"

#include <string.h>

#include "node/formats/dcat_export/fast_path.h"
#include "store/rdf/graph/names.h"
#include "store/util/limits.h"

#define SKOS "http://www.w3.org/2004/02/skos/core#"
#define ADMS "http://www.w3.org/ns/adms#"
#define SPDX "http://spdx.org/rdf/terms#"

/* Classes that are preferred as a document's subject. */
static bool is_offer(struct fc_span class)
{
    static const char *const names[] = {FC_DCAT "Dataset", FC_DCAT "DatasetSeries",
                                        FC_DCAT "DataService", NULL};
    return fc_span_is_one_of(class, names);
}

/* Classes that are never the subject. */
static bool is_detail(struct fc_span class)
{
    static const char *const names[] = {
        FC_DCAT "Distribution",
        FC_DCT "PeriodOfTime",
        FC_DCT "Location",
        FC_FOAF "Organization",
        FC_FOAF "Agent",
        FC_FOAF "Person",
        FC_VCARD "Organization",
        FC_VCARD "Kind",
        FC_VCARD "Individual",
        SKOS "Concept",
        FC_DCT "RightsStatement",
        FC_DCT "LicenseDocument",
        FC_DCT "MediaTypeOrExtent",
        FC_DCT "Standard",
        FC_DCT "ProvenanceStatement",
        FC_DCT "Frequency",
        FC_DCT "LinguisticSystem",
        FC_FOAF "Document",
        SPDX "Checksum",
        ADMS "Identifier",
        FC_PROV "Attribution",
        NULL,
    };
    return fc_span_is_one_of(class, names);
}

bool fc_dcat_is_subject(const struct fc_rdf *rdf, fc_rdf_id entry)
{
    struct fc_span iri = fc_rdf_term(rdf, entry).text;
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE), before = FC_RDF_NONE;
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    bool offer = false;
    if (!fc_span_begins(iri, fc_span_str("http")) || !memmem(iri.data, iri.len, "://", 3) ||
        iri.len > FC_KEY_BYTES_MAX)
        return false;
    for (size_t i = 0; i < count; before = all[i++].p) {
        struct fc_span class = fc_rdf_term(rdf, all[i].o).text;
        if (all[i].p != before && fc_dcat_is_credential_property(fc_rdf_term(rdf, all[i].p).text))
            return false;
        if (all[i].p != type)
            continue;
        bool own = all[i].s == entry && is_offer(class);
        if (!own && !is_detail(class))
            return false;
        offer = offer || own;
    }
    return offer;
}
