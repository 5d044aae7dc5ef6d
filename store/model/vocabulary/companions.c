/* The small vocabularies that DCAT uses for agents, contacts, concepts, places and times.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. The values of FC_PROP_OTHER are searched but not shown, and
 * those of FC_PROP_IGNORED are not even searched. Namespaces are written without "http:" or
 * "https:". */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row foaf_properties[] = {
    {FC_PROP_TITLE, "name"},
    {FC_PROP_EMAIL, "mbox"},
    {FC_PROP_PHONE, "phone"},
    {FC_PROP_HOMEPAGE, "homepage workplaceHomepage"},
    {FC_PROP_PAGE, "page"},
    {FC_PROP_IGNORED, "mbox_sha1sum"},
    {0},
};

static const struct fc_vocabulary_row foaf_classes[] = {
    {FC_CLASS_PARTICIPANT, "Agent Organization Person"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_foaf = {
    .title = "FOAF",
    .namespaces = "//xmlns.com/foaf/0.1/",
    .properties = foaf_properties,
    .classes = foaf_classes,
};

static const struct fc_vocabulary_row vcard_properties[] = {
    {FC_PROP_CONTACT_NAME, "fn hasFN organization-name hasOrganizationName organization-unit"},
    {FC_PROP_VALUE, "hasValue value"},
    {FC_PROP_URL, "hasURL url"},
    {FC_PROP_EMAIL, "hasEmail email"},
    {FC_PROP_PHONE, "hasTelephone tel"},
    {FC_PROP_ADDRESS, "hasAddress adr"},
    {FC_PROP_COUNTRY, "country-name hasCountryName"},
    {FC_PROP_STREET, "street-address hasStreetAddress"},
    {FC_PROP_POSTCODE, "postal-code hasPostalCode"},
    {FC_PROP_LOCALITY, "locality hasLocality"},
    {FC_PROP_OTHER, "title role region"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_vcard = {
    .title = "vCard",
    .namespaces = "//www.w3.org/2006/vcard/ns#",
    .properties = vcard_properties,
};

static const struct fc_vocabulary_row skos_properties[] = {
    {FC_PROP_LABEL, "prefLabel"},        {FC_PROP_ALTERNATIVE_TITLE, "altLabel"},
    {FC_PROP_DESCRIPTION, "definition"}, {FC_PROP_VALUE, "notation"},
    {FC_PROP_URL, "exactMatch"},         {0},
};

const struct fc_vocabulary fc_vocabulary_skos = {
    .title = "SKOS",
    .namespaces = "//www.w3.org/2004/02/skos/core#",
    .properties = skos_properties,
};

static const struct fc_vocabulary_row rdf_properties[] = {
    {FC_PROP_TYPE, "type"},           {FC_PROP_VALUE, "value"},         {FC_PROP_LABEL, "label"},
    {FC_PROP_DESCRIPTION, "comment"}, {FC_PROP_VERSION, "versionInfo"}, {0},
};

const struct fc_vocabulary fc_vocabulary_rdf = {
    .title = "RDF, RDFS, OWL",
    .namespaces = "//www.w3.org/1999/02/22-rdf-syntax-ns# "
                  "//www.w3.org/2000/01/rdf-schema# //www.w3.org/2002/07/owl#",
    .properties = rdf_properties,
};

static const struct fc_vocabulary_row adms_properties[] = {
    {FC_PROP_IDENTIFIER, "identifier"},
    {FC_PROP_CONTACT, "contactPoint"},
    {FC_PROP_LIFECYCLE, "status"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_adms = {
    .title = "ADMS",
    .namespaces = "//www.w3.org/ns/adms#",
    .properties = adms_properties,
};

static const struct fc_vocabulary_row locations_properties[] = {
    {FC_PROP_LABEL, "geographicName"},
    {FC_PROP_ADDRESS, "address"},
    {FC_PROP_COUNTRY, "adminUnitL1"},
    {FC_PROP_STREET, "thoroughfare"},
    {FC_PROP_POSTCODE, "postCode"},
    {FC_PROP_LOCALITY, "postName"},
    {FC_PROP_GEOMETRY, "geometry hasGeometry asWKT asGeoJSON asGML"},
    {FC_PROP_LATITUDE, "lat"},
    {FC_PROP_LONGITUDE, "long"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_locations = {
    .title = "LOCN, GeoSPARQL, WGS 84",
    .namespaces = "//www.w3.org/ns/locn# //www.opengis.net/ont/geosparql# "
                  "//www.w3.org/2003/01/geo/wgs84_pos#",
    .properties = locations_properties,
};

static const struct fc_vocabulary_row time_properties[] = {
    {FC_PROP_START, "hasBeginning"},
    {FC_PROP_END, "hasEnd"},
    {FC_PROP_YEARS, "years"},
    {FC_PROP_MONTHS, "months"},
    {FC_PROP_WEEKS, "weeks"},
    {FC_PROP_DAYS, "days"},
    {FC_PROP_HOURS, "hours"},
    {FC_PROP_INSTANT, "inXSDDateTimeStamp inXSDDateTime inXSDDate inXSDgYearMonth "
                      "inXSDgYear"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_time = {
    .title = "OWL-Time",
    .namespaces = "//www.w3.org/2006/time#",
    .properties = time_properties,
};

static const struct fc_vocabulary_row provenance_properties[] = {
    {FC_PROP_PARTY, "qualifiedAttribution"},
    {FC_PROP_ROLE, "hadRole"},
    {FC_PROP_VALUE, "agent"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_provenance = {
    .title = "PROV-O",
    .namespaces = "//www.w3.org/ns/prov#",
    .properties = provenance_properties,
};

static const struct fc_vocabulary_row checksums_properties[] = {
    {FC_PROP_IGNORED, "checksum checksumValue algorithm"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_checksums = {
    .title = "SPDX checksums",
    .namespaces = "//spdx.org/rdf/terms#",
    .properties = checksums_properties,
};
