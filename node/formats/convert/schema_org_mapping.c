#include "node/formats/convert/schema_org_mapping.h"

#include "store/rdf/graph/names.h"

#define ALL(meaning, property, form) {FC_PROP_##meaning, property, FC_JSON_AS_##form, false, NULL}
#define ONE(meaning, property, form) {FC_PROP_##meaning, property, FC_JSON_AS_##form, true, NULL}
#define NODE(meaning, property, one, shape)                                                        \
    {FC_PROP_##meaning, property, FC_JSON_AS_NODE, one, shape}

static const struct fc_schema_row agent_rows[] = {
    ALL(TITLE, FC_FOAF "name", TEXT),
    ONE(LEGAL_NAME, FC_FOAF "name", TEXT),
    ALL(URL, FC_FOAF "homepage", IRI),
    ALL(EMAIL, FC_FOAF "mbox", MAILTO),
    {0},
};
static const struct fc_schema_shape agent = {1, FC_FOAF "Agent", agent_rows};

static const struct fc_schema_row contact_rows[] = {
    ALL(TITLE, FC_VCARD "fn", TEXT),
    ONE(CONTACT_NAME, FC_VCARD "fn", TEXT),
    ALL(EMAIL, FC_VCARD "hasEmail", MAILTO),
    ALL(URL, FC_VCARD "hasURL", IRI),
    {0},
};
static const struct fc_schema_shape contact = {2, FC_VCARD "Kind", contact_rows};

static const struct fc_schema_row location_rows[] = {
    ALL(TITLE, "http://www.w3.org/2004/02/skos/core#prefLabel", TEXT),
    ONE(GEOMETRY, FC_DCAT "bbox", CUSTOM),
    {0},
};
const struct fc_schema_shape fc_schema_location = {4, FC_DCT "Location", location_rows};

static const struct fc_schema_row distribution_rows[] = {
    ALL(URL, FC_DCAT "accessURL", IRI),
    ALL(DOWNLOAD_URL, FC_DCAT "downloadURL", IRI),
    ALL(TITLE, FC_DCT "title", TEXT),
    ALL(DESCRIPTION, FC_DCT "description", TEXT),
    ONE(FORMAT, FC_DCT "format", FORMAT),
    ONE(SIZE, FC_DCAT "byteSize", CUSTOM),
    ONE(LICENSE, FC_DCT "license", LICENSE),
    ALL(LANGUAGE, FC_DCT "language", LANGUAGE),
    ONE(RELEASED, FC_DCT "issued", DATE),
    ONE(MODIFIED, FC_DCT "modified", DATE),
    {0},
};
const struct fc_schema_shape fc_schema_distribution = {8, FC_DCAT "Distribution",
                                                       distribution_rows};

static const struct fc_schema_row dataset_rows[] = {
    ALL(TITLE, FC_DCT "title", TEXT),
    ALL(ALTERNATIVE_TITLE, FC_DCT "alternative", TEXT),
    ALL(DESCRIPTION, FC_DCT "description", TEXT),
    ALL(KEYWORD_LIST, FC_DCAT "keyword", TEXT),
    ALL(THEME, FC_DCAT "theme", THEME),
    ALL(IDENTIFIER, FC_DCT "identifier", PLAIN),
    ALL(SOURCE, FC_DCT "source", RESOURCE),
    ONE(VERSION, FC_DCAT "version", PLAIN),
    ALL(LANGUAGE, FC_DCT "language", LANGUAGE),
    ALL(URL, FC_DCAT "landingPage", IRI),
    ALL(PAGE, FC_FOAF "page", IRI),
    NODE(PUBLISHER, FC_DCT "publisher", true, &agent),
    NODE(PROVIDER, FC_DCT "publisher", true, &agent),
    NODE(CREATOR, FC_DCT "creator", false, &agent),
    NODE(CONTACT, FC_DCAT "contactPoint", false, &contact),
    NODE(DISTRIBUTION, FC_DCAT "distribution", false, &fc_schema_distribution),
    ALL(LICENSE, FC_DCT "license", LICENSE),
    ALL(RIGHTS, FC_DCT "rights", RESOURCE),
    ONE(ACCESS_RIGHTS, FC_DCT "accessRights", ACCESS),
    NODE(PLACE, FC_DCT "spatial", false, &fc_schema_location),
    ALL(PERIOD, FC_DCT "temporal", CUSTOM),
    ONE(FREQUENCY, FC_DCT "accrualPeriodicity", FREQUENCY),
    ONE(RELEASED, FC_DCT "issued", DATE),
    ONE(MODIFIED, FC_DCT "modified", DATE),
    {0},
};
const struct fc_schema_shape fc_schema_dataset = {16, FC_DCAT "Dataset", dataset_rows};
