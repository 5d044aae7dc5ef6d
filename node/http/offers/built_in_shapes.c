/* The SHACL shapes from which the offer editor's built-in forms for a dataset, an API and a service
 * are generated. Each row of the tables below becomes one property shape in Turtle, and so one
 * field of a form. The shapes are never used for validation.
 *
 * SHACL has no term for "recommended". A recommended field therefore gets a second shape, which
 * requires a value but has only the severity sh:Warning. */
#include "node/http/offers/internal.h"

#include "node/formats/sheet/service_terms.h"
#include "store/rdf/parse/read.h"
#include "store/util/append.h"

static const char prefixes[] = "@prefix sh: <http://www.w3.org/ns/shacl#> .\n"
                               "@prefix rdf: <http://www.w3.org/1999/02/22-rdf-syntax-ns#> .\n"
                               "@prefix xsd: <http://www.w3.org/2001/XMLSchema#> .\n"
                               "@prefix dcat: <http://www.w3.org/ns/dcat#> .\n"
                               "@prefix dcatap: <http://data.europa.eu/r5r/> .\n"
                               "@prefix dct: <http://purl.org/dc/terms/> .\n"
                               "@prefix foaf: <http://xmlns.com/foaf/0.1/> .\n"
                               "@prefix vcard: <http://www.w3.org/2006/vcard/ns#> .\n"
                               "@prefix schema: <https://schema.org/> .\n"
                               "@prefix s: <" FC_SERVICE_SCHEMA "> .\n"
                               "@prefix gx: <" FC_SERVICE_GX "> .\n"
                               "@prefix odrl: <" FC_SERVICE_ODRL "> .\n"
                               "@prefix own: <" FC_SERVICE_OWN "> .\n";

/* Constraints in Turtle. TEXT allows one text per language, and WORDS any number. */
#define REQUIRED "sh:minCount 1; "
#define ONE      "sh:maxCount 1; "
#define TEXT     "sh:datatype rdf:langString; sh:uniqueLang true; "
#define WORDS    "sh:datatype rdf:langString; "
#define IRI      "sh:nodeKind sh:IRI; "
#define STRING   "sh:datatype xsd:string; "
#define DATE     "sh:datatype xsd:date; "
#define DECIMAL  "sh:datatype xsd:decimal; "
#define DURATION "sh:datatype xsd:duration; "
#define BOOLEAN  "sh:datatype xsd:boolean; "
#define CURRENCY "sh:in ('EUR' 'BGN' 'CHF' 'CZK' 'DKK' 'GBP' 'HUF' 'NOK' 'PLN' 'RON' 'SEK' 'USD'); "
#define CLASS(name) "sh:class " name "; "

/* The fields, in the order in which a form shows them. `target` is the class, or a list of classes,
 * whose form has the field. `path` is the field's property. */
static const struct property {
    const char *target, *path, *constraints;
    bool recommended;
} properties[] = {
    {"dcat:Dataset", "dct:title", REQUIRED TEXT},
    {"dcat:Dataset", "dct:description", REQUIRED TEXT},
    {"dcat:Dataset", "dcat:keyword", WORDS, true},
    {"dcat:Dataset", "dcat:theme", IRI, true},
    {"dcat:Dataset", "dct:license", ONE IRI, true},
    {"dcat:Dataset", "dct:publisher", ONE CLASS("foaf:Agent"), true},
    {"dcat:Dataset", "dcat:contactPoint", CLASS("vcard:Kind"), true},
    {"dcat:Dataset", "dcat:distribution", CLASS("dcat:Distribution"), true},
    {"dcat:Dataset", "dcat:landingPage", IRI},
    {"dcat:Dataset", "dct:accessRights", ONE IRI},
    {"dcat:Dataset", "dct:accrualPeriodicity", ONE IRI},
    {"dcat:Dataset", "dct:language", IRI},
    {"dcat:Dataset", "dct:issued", ONE DATE},
    {"dcat:Dataset", "dct:modified", ONE DATE},
    {"dcat:Dataset", "dct:temporal", CLASS("dct:PeriodOfTime")},
    {"dcat:Dataset", "dct:spatial", IRI},
    {"dcat:Dataset", "dct:creator", CLASS("foaf:Agent")},
    {"dcat:Dataset", "dct:identifier", STRING},
    {"dcat:Dataset", "dcat:version", ONE STRING},
    {"dcat:Dataset", "foaf:page", IRI},
    {"dcat:Dataset", "dcatap:applicableLegislation", IRI},
    {"dcat:Dataset", "dcatap:hvdCategory", IRI},
    {"dcat:DataService", "dct:title", REQUIRED TEXT},
    {"dcat:DataService", "dct:description", TEXT, true},
    {"dcat:DataService", "dcat:endpointURL", REQUIRED IRI},
    {"dcat:DataService", "dcat:endpointDescription", IRI, true},
    {"dcat:DataService", "dcat:keyword", WORDS, true},
    {"dcat:DataService", "dct:license", ONE IRI, true},
    {"dcat:DataService", "dct:publisher", ONE CLASS("foaf:Agent"), true},
    {"dcat:DataService", "dcat:contactPoint", CLASS("vcard:Kind"), true},
    {"dcat:DataService", "dcat:theme", IRI},
    {"dcat:DataService", "dct:format", IRI},
    {"dcat:DataService", "dct:accessRights", ONE IRI},
    {"dcat:DataService", "dcat:landingPage", IRI},
    {"dcat:DataService", "dct:conformsTo", IRI},
    {"dcat:DataService", "dcat:servesDataset", IRI},
    {"dcat:Distribution", "dcat:accessURL", REQUIRED IRI},
    {"dcat:Distribution", "dct:title", TEXT, true},
    {"dcat:Distribution", "dct:format", ONE IRI, true},
    {"dcat:Distribution", "dct:license", ONE IRI, true},
    {"dcat:Distribution", "dcat:downloadURL", IRI},
    {"dcat:Distribution", "dct:description", TEXT},
    {"dcat:Distribution", "dcat:byteSize", ONE "sh:datatype xsd:nonNegativeInteger; "},
    {"dcat:Distribution", "dct:issued", ONE DATE},
    {"dcat:Distribution", "dct:modified", ONE DATE},
    {"foaf:Agent", "foaf:name", REQUIRED TEXT},
    {"foaf:Agent", "foaf:homepage", ONE IRI},
    {"vcard:Kind", "vcard:fn", ONE STRING, true},
    {"vcard:Kind", "vcard:hasEmail", ONE IRI, true},
    {"vcard:Kind", "vcard:hasURL", ONE IRI},
    {"dct:PeriodOfTime", "dcat:startDate", ONE DATE, true},
    {"dct:PeriodOfTime", "dcat:endDate", ONE DATE, true},
    {"schema:Service", "schema:name", REQUIRED TEXT},
    {"schema:Service", "schema:description", REQUIRED TEXT},
    {"schema:Service", "schema:url", ONE IRI, true},
    {"schema:Service", "schema:keywords", WORDS, true},
    {"schema:Service", "schema:license", ONE IRI, true},
    {"schema:Service", "schema:provider", ONE CLASS("schema:Organization"), true},
    {"schema:Service", "schema:offers", CLASS("schema:Offer"), true},
    {"schema:Service", "schema:termsOfService", IRI},
    {"schema:Service", "schema:areaServed", STRING},
    {"schema:Organization", "schema:name", REQUIRED TEXT},
    {"schema:Organization", "schema:email", ONE STRING, true},
    {"schema:Organization", "schema:url", ONE IRI},
    {"schema:Offer", "schema:price", REQUIRED ONE DECIMAL},
    {"schema:Offer", "schema:priceCurrency", REQUIRED ONE CURRENCY},
};

/* The additional fields for entries of the kind "service", which can have one of two classes:
 * - A new service is a gx:ServiceOffering, with the same properties as one imported from a
 *   spreadsheet. It gets the rows marked OFFERING or SERVICES.
 * - An existing schema:Service keeps its fields from the table above, and gains the rows marked
 *   SERVICES.
 *
 * Both "s:" and "schema:" stand for schema.org. The first has "http://", as the spreadsheet import
 * writes it, and the second "https://". PLANS are the classes of a price plan. */
#define OFFERING "gx:ServiceOffering"
#define SERVICES OFFERING ", schema:Service"
#define PLANS    "s:Offer, schema:Offer"
#define AGENTS   "foaf:Agent, schema:Organization"

static const struct property service_properties[] = {
    {OFFERING, "dct:title", REQUIRED TEXT},
    {OFFERING, "dct:description", REQUIRED TEXT},
    {SERVICES, "s:additionalType", IRI, true},
    {OFFERING, "dcat:landingPage", IRI, true},
    {OFFERING, "dcat:keyword", WORDS, true},
    {OFFERING, "dcat:contactPoint", CLASS("vcard:Kind"), true},
    {OFFERING, "s:offers", CLASS("s:Offer"), true},
    {SERVICES, "s:additionalProperty", CLASS("s:PropertyValue"), true},
    {SERVICES, "s:isVariantOf", ONE IRI, true},
    {SERVICES, "s:hasCertification", CLASS("s:Certification"), true},
    {SERVICES, "gx:hostedOn", CLASS("gx:PhysicalResource"), true},
    {OFFERING, "dct:spatial", IRI},
    {OFFERING, "dct:publisher", ONE CLASS("foaf:Agent"), true},
    {SERVICES, "gx:subContractors", CLASS("gx:SubContractor"), true},
    {SERVICES, "gx:possiblePersonalDataTransfers", CLASS("gx:DataTransfer"), true},
    {SERVICES, "gx:legalDocuments", CLASS("gx:LegalDocument"), true},
    {SERVICES, "gx:dataPortability", ONE CLASS("gx:DataPortability"), true},
    {OFFERING, "s:termsOfService", IRI, true},
    {OFFERING, "dct:license", ONE IRI},
    {SERVICES, "odrl:hasPolicy", CLASS("odrl:Set")},
    {SERVICES, "s:creativeWorkStatus", ONE STRING},
    {SERVICES, "s:validFrom", ONE DATE},
    {SERVICES, "s:validThrough", ONE DATE},
    {OFFERING, "dcat:theme", IRI},
    {OFFERING, "foaf:page", IRI},
    {OFFERING, "dcat:endpointURL", IRI},
    {OFFERING, "dct:format", IRI},
    {OFFERING, "dct:language", IRI},
    {OFFERING, "dct:accessRights", ONE IRI},
    {OFFERING, "dct:issued", ONE DATE},
    {OFFERING, "dct:modified", ONE DATE},
    {OFFERING, "dct:identifier", STRING},
    {OFFERING, "dcat:version", ONE STRING},
    {"s:Offer", "s:price", REQUIRED ONE DECIMAL},
    {"s:Offer", "s:priceCurrency", REQUIRED ONE CURRENCY},
    {PLANS, "s:unitText", ONE STRING, true},
    {PLANS, "s:priceSpecification", CLASS("s:UnitPriceSpecification"), true},
    {PLANS, "s:name", ONE STRING, true},
    {PLANS, "s:valueAddedTaxIncluded", ONE BOOLEAN},
    {PLANS, "s:eligibleDuration", ONE CLASS("s:QuantitativeValue")},
    {PLANS, "s:validFrom", ONE DATE},
    {PLANS, "s:validThrough", ONE DATE},
    {PLANS, "s:eligibleRegion", STRING},
    {PLANS, "s:minPrice", ONE DECIMAL},
    {PLANS, "s:maxPrice", ONE DECIMAL},
    {PLANS, "s:addOn", CLASS("s:Offer")},
    {PLANS, "s:eligibleQuantity", ONE CLASS("s:QuantitativeValue")},
    {PLANS, "s:billingDuration", ONE DURATION},
    {PLANS, "s:billingStart", ONE DURATION},
    {PLANS, "s:priceType", ONE STRING},
    {"s:QuantitativeValue", "s:minValue", ONE DECIMAL, true},
    {"s:QuantitativeValue", "s:maxValue", ONE DECIMAL, true},
    {"s:QuantitativeValue", "s:unitText", REQUIRED ONE STRING},
    {"s:PropertyValue", "s:propertyID", REQUIRED ONE STRING},
    {"s:PropertyValue", "s:value", REQUIRED ONE STRING},
    {"s:Certification", "s:name", REQUIRED ONE STRING},
    {"s:Certification", "s:issuedBy", ONE CLASS("s:Organization"), true},
    {"s:Certification", "s:url", ONE IRI, true},
    {"s:Certification", "s:validFrom", ONE DATE, true},
    {"s:Certification", "s:expires", ONE DATE, true},
    {"gx:LegalPerson, gx:SubContractor", "gx:legalName", ONE STRING, true},
    {AGENTS ", gx:LegalPerson", "gx:legalAddress", ONE CLASS("gx:Address"), true},
    {AGENTS, "gx:headquartersAddress", ONE CLASS("gx:Address"), true},
    {AGENTS, "gx:subOrganisationOf", CLASS("gx:LegalPerson"), true},
    {"gx:SubContractor", "gx:applicableJurisdiction", STRING, true},
    {"gx:DataPortability", "gx:means", ONE STRING, true},
    {"gx:DataPortability", "gx:formats", STRING, true},
    {"gx:DataPortability", "gx:pricing", ONE STRING, true},
    {"gx:DataPortability", "own:noticePeriod", ONE STRING, true},
    {"gx:DataPortability", "own:transitionPeriod", ONE STRING, true},
    {"gx:DataPortability", "own:retrievalPeriod", ONE STRING, true},
    {"gx:DataPortability", "gx:deletionTimeframe", ONE STRING, true},
    {"gx:DataPortability", "gx:documentations", IRI, true},
};

static void append_shape(struct fc_buf *turtle, const struct property *property, size_t order)
{
    fc_buf_format(
        turtle,
        "[ a sh:NodeShape; sh:targetClass %s; sh:property [ sh:path %s; %ssh:order %zu ] ] .\n",
        property->target, property->path, property->constraints, order);
    if (property->recommended)
        fc_buf_format(turtle,
                      "[ sh:targetClass %s; sh:property [ sh:path %s; sh:minCount 1; "
                      "sh:severity sh:Warning ] ] .\n",
                      property->target, property->path);
}

enum fc_err fc_built_in_shapes_init(struct fc_built_in_shapes *built_in, const char *kind)
{
    enum {
        GENERAL_COUNT = sizeof properties / sizeof properties[0],
        SERVICE_COUNT = sizeof service_properties / sizeof service_properties[0],
    };
    struct fc_buf turtle = {};
    struct fc_error error;
    *built_in = (struct fc_built_in_shapes){nullptr, nullptr};
    fc_buf_text(&turtle, prefixes);
    for (size_t i = 0; i < GENERAL_COUNT; i++)
        append_shape(&turtle, &properties[i], i);
    if (strcmp(kind, "service") == 0)
        for (size_t i = 0; i < SERVICE_COUNT; i++)
            append_shape(&turtle, &service_properties[i], GENERAL_COUNT + i);

    enum fc_err err = fc_buf_check(&turtle);
    if (err == FC_OK)
        err = fc_rdf_create(&built_in->graph);
    if (err == FC_OK)
        err = fc_rdf_read(built_in->graph, FC_RDF_TURTLE, fc_buf_span(&turtle), nullptr, nullptr,
                          &error);
    fc_buf_finish(&turtle);
    if (err != FC_OK)
        return err;
    fc_rdf_sort(built_in->graph);
    return fc_shacl_compile(built_in->graph, nullptr, &built_in->shapes);
}

void fc_built_in_shapes_finish(struct fc_built_in_shapes *built_in)
{
    fc_shacl_shapes_destroy(built_in->shapes);
    fc_rdf_destroy(built_in->graph);
}

const char *fc_built_in_class(const char *kind)
{
    if (strcmp(kind, "dataset") == 0)
        return "http://www.w3.org/ns/dcat#Dataset";
    if (strcmp(kind, "data service") == 0)
        return "http://www.w3.org/ns/dcat#DataService";
    return strcmp(kind, "service") == 0 ? FC_SERVICE_CLASS : nullptr;
}

bool fc_built_in_is_replaceable(const char *class_iri)
{
    const struct fc_span iri = fc_span_str(class_iri);
    return fc_span_begins(iri, fc_span_str(FC_SERVICE_GX)) ||
           fc_span_begins(iri, fc_span_str(FC_SERVICE_SCHEMA));
}
