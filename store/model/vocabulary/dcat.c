/* DCAT 3 (w3.org/TR/vocab-dcat-3), and the properties that its application profiles add.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. The values of FC_PROP_OTHER are searched but not shown, and
 * those of FC_PROP_IGNORED are not even searched. Namespaces are written without "http:" or
 * "https:". A final "*" matches any continuation, such as a version. */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row dcat_properties[] = {
    {FC_PROP_KEYWORD, "keyword"},
    {FC_PROP_THEME, "theme"},
    {FC_PROP_VERSION, "version"},
    {FC_PROP_CONTACT, "contactPoint"},
    {FC_PROP_DISTRIBUTION, "distribution"},
    {FC_PROP_SERVICE, "service accessService"},
    {FC_PROP_SERVES, "servesDataset"},
    {FC_PROP_ROLE, "hadRole"},
    {FC_PROP_ENDPOINT, "endpointURL"},
    {FC_PROP_DOCUMENTATION, "endpointDescription"},
    {FC_PROP_ACCESS_URL, "accessURL"},
    {FC_PROP_DOWNLOAD_URL, "downloadURL"},
    {FC_PROP_LANDING_PAGE, "landingPage"},
    {FC_PROP_MEDIA_TYPE, "mediaType"},
    {FC_PROP_SIZE, "byteSize size"},
    {FC_PROP_GEOMETRY, "bbox"},
    {FC_PROP_CENTROID, "centroid"},
    {FC_PROP_START, "startDate"},
    {FC_PROP_END, "endDate"},
    {FC_PROP_IGNORED, "temporalResolution spatialResolutionInMeters compressFormat "
                      "packageFormat"},
    {FC_PROP_OTHER, "catalog dataset record resource themeTaxonomy qualifiedRelation "
                    "inSeries seriesMember first last prev next hasVersion isVersionOf "
                    "hasCurrentVersion previousVersion nextVersion inCatalog "
                    "isDistributionOf"},
    {0},
};

static const struct fc_vocabulary_row dcat_classes[] = {
    {FC_CLASS_CATALOG, "Catalog"},          {FC_CLASS_DATASET, "Dataset DatasetSeries"},
    {FC_CLASS_DATA_SERVICE, "DataService"}, {FC_CLASS_CATALOG_PART, "Distribution CatalogRecord"},
    {FC_CLASS_RESOURCE, "Resource"},        {0},
};

const struct fc_vocabulary fc_vocabulary_dcat = {
    .title = "DCAT",
    .namespaces = "//www.w3.org/ns/dcat#",
    .properties = dcat_properties,
    .classes = dcat_classes,
    .complete = true, /* all its names are listed, so any other is a misspelling */
};

static const struct fc_vocabulary_row dcat_profiles_properties[] = {
    {FC_PROP_LEGISLATION, "applicableLegislation legalBasis"},
    {FC_PROP_HVD_CATEGORY, "hvdCategory"},
    {FC_PROP_THEME, "healthTheme healthCategory mobilityTheme transportMode "
                    "topicCategory"},
    {FC_PROP_OWNER, "maintainer custodian participantId"},
    {FC_PROP_CREATOR, "originator"},
    {FC_PROP_PLACE, "politicalGeocodingURI geocodingDescription"},
    {FC_PROP_URL, "geographicalIdentifier"},
    {FC_PROP_DATA_STANDARD, "mobilityDataStandard"},
    {FC_PROP_ACCESS_RIGHTS, "accessLevel"},
    {FC_PROP_DOCUMENTATION, "describedBy"},
    {FC_PROP_IGNORED, "bureauCode programCode describedByType"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_dcat_profiles = {
    .title = "DCAT-AP and its national and sectoral profiles, Dataspace Protocol",
    .namespaces = "//data.europa.eu/r5r/ //data.europa.eu/930/ "
                  "//dcat-ap.de/def/dcatde/* //dati.gov.it/onto/dcatapit# "
                  "//healthdataportal.eu/ns/health# //w3id.org/mobilitydcat-ap# "
                  "//project-open-data.cio.gov/v1.1/schema* //w3id.org/dspace/*",
    .properties = dcat_profiles_properties,
};
