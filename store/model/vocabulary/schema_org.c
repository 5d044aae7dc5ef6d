/* schema.org, and Croissant (mlcommons.org/croissant), which extends its datasets.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. The values of FC_PROP_OTHER are searched but not shown, and
 * those of FC_PROP_IGNORED are not even searched. Namespaces are written without "http:" or
 * "https:". A final "*" matches any continuation, such as a version. */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row schema_org_properties[] = {
    {FC_PROP_LEGAL_NAME, "legalName"},
    {FC_PROP_TITLE, "name headline"},
    {FC_PROP_ALTERNATIVE_TITLE, "alternateName alternativeHeadline"},
    {FC_PROP_DESCRIPTION, "description abstract disambiguatingDescription"},
    {FC_PROP_KEYWORD_LIST, "keywords"},
    {FC_PROP_THEME, "category serviceType applicationCategory about genre"},
    {FC_PROP_CATEGORY, "additionalType"},
    {FC_PROP_LIFECYCLE, "creativeWorkStatus availability"},
    {FC_PROP_IDENTIFIER, "identifier sku"},
    {FC_PROP_SOURCE, "isBasedOn"},
    {FC_PROP_VERSION, "version softwareVersion"},
    {FC_PROP_LANGUAGE, "inLanguage availableLanguage"},
    {FC_PROP_VALUE, "value text termCode"},
    {FC_PROP_URL, "url"},
    {FC_PROP_PROVIDER, "provider"},
    {FC_PROP_PUBLISHER, "publisher"},
    {FC_PROP_OWNER, "maintainer offeredBy seller producer sourceOrganization "
                    "copyrightHolder manufacturer brand"},
    {FC_PROP_CREATOR, "creator author"},
    {FC_PROP_CONTACT, "contactPoint"},
    {FC_PROP_CONTACT_NAME, "contactType"},
    {FC_PROP_EMAIL, "email"},
    {FC_PROP_PHONE, "telephone"},
    {FC_PROP_ADDRESS, "address"},
    {FC_PROP_PARENT, "parentOrganization"},
    {FC_PROP_COUNTRY, "addressCountry"},
    {FC_PROP_STREET, "streetAddress"},
    {FC_PROP_POSTCODE, "postalCode"},
    {FC_PROP_LOCALITY, "addressLocality"},
    {FC_PROP_REGISTRATION, "vatID leiCode taxID duns"},
    {FC_PROP_DISTRIBUTION, "distribution"},
    {FC_PROP_DOWNLOAD_URL, "contentUrl downloadUrl"},
    {FC_PROP_PAGE, "mainEntityOfPage"},
    {FC_PROP_DOCUMENTATION, "documentation"},
    {FC_PROP_FORMAT, "encodingFormat fileFormat"},
    {FC_PROP_SIZE, "contentSize fileSize"},
    {FC_PROP_LICENSE, "license"},
    {FC_PROP_RIGHTS, "copyrightNotice usageInfo"},
    {FC_PROP_ACCESS_RIGHTS, "conditionsOfAccess"},
    {FC_PROP_TERMS, "termsOfService"},
    {FC_PROP_CERTIFICATION, "hasCertification"},
    {FC_PROP_AUDITOR, "issuedBy"},
    {FC_PROP_CERTIFICATE_STATUS, "certificationStatus"},
    {FC_PROP_AUDIENCE, "audience serviceAudience audienceType"},
    {FC_PROP_PLAN, "offers"},
    {FC_PROP_OFFER, "priceSpecification"},
    {FC_PROP_PRICE_COMPONENT, "priceComponent"},
    {FC_PROP_PRICE, "price lowPrice minPrice"},
    {FC_PROP_CURRENCY, "priceCurrency currency"},
    {FC_PROP_PRICE_UNIT, "unitText unitCode"},
    {FC_PROP_PRICE_PERIOD, "billingDuration"},
    {FC_PROP_PRICE_QUANTITY, "referenceQuantity"},
    {FC_PROP_PRICE_TYPE, "priceComponentType"},
    {FC_PROP_FREE, "isAccessibleForFree"},
    {FC_PROP_LOCATION, "location"},
    {FC_PROP_PLACE, "spatialCoverage spatial contentLocation areaServed serviceArea"},
    {FC_PROP_GEOMETRY, "geo box polygon line"},
    {FC_PROP_LATITUDE, "latitude"},
    {FC_PROP_LONGITUDE, "longitude"},
    {FC_PROP_PERIOD, "temporalCoverage temporal datasetTimeInterval"},
    {FC_PROP_START, "startDate"},
    {FC_PROP_END, "endDate"},
    {FC_PROP_FREQUENCY, "repeatFrequency"},
    {FC_PROP_RELEASED, "datePublished releaseDate dateCreated"},
    {FC_PROP_MODIFIED, "dateModified"},
    {FC_PROP_VALID_FROM, "validFrom"},
    {FC_PROP_VALID_UNTIL, "validThrough validUntil expires"},
    {FC_PROP_IGNORED, "sha256 md5 propertyID"},
    {0},
};

static const struct fc_vocabulary_row schema_org_classes[] = {
    {FC_CLASS_CATALOG, "DataCatalog"},
    {FC_CLASS_DATASET, "Dataset DataFeed"},
    {FC_CLASS_API, "WebAPI"},
    {FC_CLASS_PRODUCT, "Service Product SoftwareApplication WebApplication "
                       "MobileApplication GovernmentService FinancialProduct"},
    {FC_CLASS_PARTICIPANT, "Organization Corporation GovernmentOrganization "
                           "ResearchOrganization EducationalOrganization NGO LocalBusiness "
                           "Person"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_schema_org = {
    .title = "schema.org",
    .namespaces = "//schema.org/ //www.schema.org/",
    .properties = schema_org_properties,
    .classes = schema_org_classes,
};

static const struct fc_vocabulary_row croissant_properties[] = {
    {FC_PROP_IGNORED, "md5 sha256 source extract transform regex jsonPath fileProperty "
                      "includes excludes data examples format separator replace dataType"},
    {FC_PROP_OTHER, "recordSet field subField column citeAs"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_croissant = {
    .title = "Croissant",
    .namespaces = "//mlcommons.org/croissant/*",
    .properties = croissant_properties,
};
