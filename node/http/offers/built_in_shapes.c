/* The shapes behind the built-in forms for a dataset, an API and a service. They are never used for
 * validation. A warning's sh:minCount marks a field as recommended. */
#include "node/http/offers/internal.h"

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
                               "@prefix schema: <https://schema.org/> .\n";

#define REQUIRED    "sh:minCount 1; "
#define ONE         "sh:maxCount 1; "
#define TEXT        "sh:datatype rdf:langString; sh:uniqueLang true; "
#define WORDS       "sh:datatype rdf:langString; "
#define IRI         "sh:nodeKind sh:IRI; "
#define STRING      "sh:datatype xsd:string; "
#define DATE        "sh:datatype xsd:date; "
#define CLASS(name) "sh:class " name "; "

/* One property shape each, in Turtle and in the order of the form. */
static const struct {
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
    {"schema:Service", "schema:offers", ONE CLASS("schema:Offer"), true},
    {"schema:Service", "schema:termsOfService", IRI},
    {"schema:Service", "schema:areaServed", STRING},
    {"schema:Organization", "schema:name", REQUIRED TEXT},
    {"schema:Organization", "schema:email", ONE STRING, true},
    {"schema:Organization", "schema:url", ONE IRI},
    {"schema:Offer", "schema:price", REQUIRED ONE "sh:datatype xsd:decimal; "},
    {"schema:Offer", "schema:priceCurrency",
     REQUIRED ONE
     "sh:in ('EUR' 'BGN' 'CHF' 'CZK' 'DKK' 'GBP' 'HUF' 'NOK' 'PLN' 'RON' 'SEK' 'USD'); "},
};

enum fc_err fc_built_in_shapes_init(struct fc_built_in_shapes *built_in)
{
    struct fc_buf turtle = {0};
    struct fc_error fault;
    *built_in = (struct fc_built_in_shapes){NULL, NULL};
    fc_buf_text(&turtle, prefixes);
    for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++) {
        fc_buf_format(
            &turtle,
            "[ a sh:NodeShape; sh:targetClass %s; sh:property [ sh:path %s; %ssh:order %zu ] ] .\n",
            properties[i].target, properties[i].path, properties[i].constraints, i);
        if (properties[i].recommended)
            fc_buf_format(&turtle,
                          "[ sh:targetClass %s; sh:property [ sh:path %s; sh:minCount 1; "
                          "sh:severity sh:Warning ] ] .\n",
                          properties[i].target, properties[i].path);
    }
    enum fc_err err = fc_buf_check(&turtle);
    if (err == FC_OK)
        err = fc_rdf_create(&built_in->graph);
    if (err == FC_OK)
        err = fc_rdf_read(built_in->graph, FC_RDF_TURTLE, fc_buf_span(&turtle), NULL, NULL, &fault);
    fc_buf_finish(&turtle);
    if (err != FC_OK)
        return err;
    fc_rdf_sort(built_in->graph);
    return fc_shacl_compile(built_in->graph, NULL, &built_in->shapes);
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
    return strcmp(kind, "service") == 0 ? "https://schema.org/Service" : NULL;
}
