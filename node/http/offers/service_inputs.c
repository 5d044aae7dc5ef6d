/* Input controls of the built-in service form that SHACL shapes cannot describe. They produce the
 * same statements as the spreadsheet columns do (node/formats/sheet/fields.c). */
#include <stdio.h>

#include "node/formats/sheet/service_terms.h"
#include "node/http/offers/internal.h"
#include "store/model/codes/codes.h"
#include "store/model/description/attributes.h"
#include "store/model/document/country.h"
#include "store/rdf/graph/names.h"

#define GX     FC_SERVICE_GX
#define SCHEMA FC_SERVICE_SCHEMA

/* Writes one choice whose value is a literal and not an IRI. */
static void literal_json(struct fc_json *json, const char *value, const char *label)
{
    fc_json_object(json, nullptr);
    fc_json_text(json, "value", value);
    fc_json_text(json, "code", value);
    fc_json_text(json, "label", label);
    fc_json_bool(json, "literal", true);
    fc_json_end(json);
}

static void countries_json(struct fc_json *json)
{
    for (char code[] = "AA"; code[0] <= 'Z'; code[0]++)
        for (code[1] = 'A'; code[1] <= 'Z'; code[1]++)
            if (fc_country_alpha3(code))
                literal_json(json, code, code);
}

static void areas_json(struct fc_json *json)
{
    literal_json(json, "EEA", "EEA");
    countries_json(json);
}

static void statuses_json(struct fc_json *json)
{
    size_t position = 0;
    for (const struct fc_code *code = fc_code_each(FC_CODES_LIFECYCLE, &position); code;
         code = fc_code_each(FC_CODES_LIFECYCLE, &position))
        literal_json(json, code->code, code->name);
    literal_json(json, fc_service_sold_out.code, fc_service_sold_out.name);
}

/* Lists the certification schemes, by name. */
static void schemes_json(struct fc_json *json)
{
    size_t position = 0;
    for (const struct fc_code *code = fc_code_each(FC_CODES_SCHEME, &position); code;
         code = fc_code_each(FC_CODES_SCHEME, &position))
        literal_json(json, code->name, code->name);
}

static void units_json(struct fc_json *json)
{
    static const char *const units[] = {"month",    "year",       "hour", "GB-month",
                                        "TB-month", "user-month", "day",  "minute",
                                        "GB",       "TB",         "use",  FC_SERVICE_ONCE};
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
        literal_json(json, units[i], units[i]);
}

static void tier_units_json(struct fc_json *json)
{
    static const char *const units[] = {"GB", "TB", "user", "use", "hour"};
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
        literal_json(json, units[i], units[i]);
}

/* Each label is the unit in which a bare number is read. */
static void attributes_json(struct fc_json *json)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++)
        literal_json(json, fc_attributes[i].name, fc_attribute_unit_symbol((enum fc_attribute)i));
}

static void price_types_json(struct fc_json *json)
{
    literal_json(json, "trial", "trial");
    literal_json(json, "interruptible", "interruptible");
}

static void categories_json(struct fc_json *json)
{
    size_t position = 0;
    for (const struct fc_code *code = fc_code_next_with_iri(FC_CODES_CATEGORY, &position); code;
         code = fc_code_next_with_iri(FC_CODES_CATEGORY, &position)) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "value", code->iri);
        fc_json_text(json, "code", code->code);
        fc_json_text(json, "label", code->name);
        fc_json_end(json);
    }
}

/* Lists the usage rules, such as a prohibition to sell. Each choice has its own "path": the
 * properties that lead from the ODRL policy to the action. */
static void rules_json(struct fc_json *json)
{
    char text[FC_RDF_NAME_BYTES];
    for (size_t i = 0; fc_service_rule_at(i); i++) {
        const struct fc_service_rule *rule = fc_service_rule_at(i);
        fc_json_object(json, nullptr);
        (void)snprintf(text, sizeof text, FC_SERVICE_ODRL "%s", rule->action);
        fc_json_text(json, "value", text);
        (void)snprintf(text, sizeof text, "%s.%s", rule->kind, rule->action);
        fc_json_text(json, "code", text);
        fc_json_array(json, "path");
        (void)snprintf(text, sizeof text, FC_SERVICE_ODRL "%s", rule->kind);
        fc_json_text(json, nullptr, text);
        fc_json_text(json, nullptr, FC_SERVICE_ODRL "action");
        fc_json_end(json);
        fc_json_end(json);
    }
}

/* The properties that get a special control. For example, the row for gx:legalAddress shows a list
 * of countries instead of a nested form for an address. The chosen code becomes the gx:countryCode
 * of a nested node. */
static const struct input {
    const char *predicate, *list;          /* the property, and the name of its list of choices */
    void (*choices)(struct fc_json *json); /* writes the choices; NULL if there are none */
    const char *inner;    /* if set, the value goes into this property of a nested node */
    const char *datatype; /* if set, the user types the value; choices are suggestions */
    const char *owner;    /* if set, the input applies only to this class */
    const char *unit;     /* if set, the nested node always gets this unit */
    bool takes_town;      /* the value is the country of a site, which may also have a town */
} inputs[] = {
    {SCHEMA "additionalType", "category", categories_json},
    {SCHEMA "creativeWorkStatus", "state", statuses_json},
    {SCHEMA "unitText", "tier-unit", tier_units_json, .owner = SCHEMA "QuantitativeValue"},
    {SCHEMA "unitText", "unit", units_json},
    {SCHEMA "propertyID", "attribute", attributes_json},
    {SCHEMA "priceType", "price-type", price_types_json},
    {SCHEMA "eligibleRegion", "country", countries_json},
    {SCHEMA "eligibleDuration", .inner = SCHEMA "minValue", .datatype = FC_XSD "decimal",
     .unit = "month"},
    {SCHEMA "addOn", .inner = SCHEMA "price", .datatype = FC_XSD "decimal", .unit = "month"},
    {SCHEMA "name", "scheme", schemes_json, .datatype = FC_XSD "string",
     .owner = SCHEMA "Certification"},
    {SCHEMA "issuedBy", .inner = SCHEMA "name", .datatype = FC_XSD "string"},
    {SCHEMA "priceSpecification", .inner = SCHEMA "price", .datatype = FC_XSD "decimal",
     .unit = FC_SERVICE_ONCE},
    {FC_SERVICE_ODRL "hasPolicy", "rule", rules_json},
    {GX "hostedOn", "country", areas_json, GX "countryCode", .takes_town = true},
    {GX "legalAddress", "country", countries_json, GX "countryCode"},
    {GX "headquartersAddress", "country", countries_json, GX "countryCode"},
    {GX "applicableJurisdiction", "country", countries_json},
    {GX "possiblePersonalDataTransfers", "country", areas_json, GX "country"},
    {GX "legalDocuments", "country", countries_json, GX "governingLawCountries"},
};

/* Returns the word that may be given instead of a value, "none" or "on request", or NULL. */
static const char *alternative_word(const char *predicate)
{
    static const char *const takes_none[] = {GX "subOrganisationOf", GX "subContractors",
                                             GX "possiblePersonalDataTransfers", nullptr};
    static const char *const prices[] = {SCHEMA "price", "https://schema.org/price", nullptr};
    if (fc_span_is_one_of(fc_span_str(predicate), takes_none))
        return FC_SERVICE_NONE;
    return fc_span_is_one_of(fc_span_str(predicate), prices) ? FC_SERVICE_ON_REQUEST : nullptr;
}

static void input_json(struct fc_json *json, const struct input *input)
{
    fc_json_text(json, "input", input->datatype ? "literal" : "choice");
    if (input->datatype)
        fc_json_text(json, "datatype", input->datatype);
    if (input->choices) {
        fc_json_text(json, "list", input->list);
        fc_json_array(json, "choices");
        input->choices(json);
        fc_json_end(json);
        fc_json_bool(json, "closed", !input->datatype);
    }
    if (input->inner) {
        fc_json_array(json, "path");
        fc_json_text(json, nullptr, input->inner);
        fc_json_end(json);
    }
    if (input->takes_town)
        fc_json_bool(json, "takes_town", true);
    if (input->unit) {
        fc_json_object(json, "fixed");
        fc_json_text(json, SCHEMA "unitText", input->unit);
        fc_json_end(json);
    }
}

bool fc_service_input_json(struct fc_json *json, const char *class_iri, const char *predicate)
{
    if (alternative_word(predicate))
        fc_json_text(json, "instead", alternative_word(predicate));
    for (size_t i = 0; i < sizeof inputs / sizeof inputs[0]; i++) {
        if (strcmp(inputs[i].predicate, predicate) == 0 &&
            (!inputs[i].owner || strcmp(inputs[i].owner, class_iri) == 0)) {
            input_json(json, &inputs[i]);
            return true;
        }
    }
    return false;
}
