/* TM Forum product offerings (TMF620), as plain JSON or as the NGSI-LD entities of the DOME
 * marketplace.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. Namespaces are written without "http:" or "https:". A final
 * "*" matches any continuation, such as a version. */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row tm_forum_properties[] = {
    {FC_PROP_SECTION, "productSpecification"},
    {FC_PROP_TITLE, "name"},
    {FC_PROP_DESCRIPTION, "description"},
    {FC_PROP_THEME, "category"},
    {FC_PROP_LIFECYCLE, "lifecycleStatus"},
    {FC_PROP_SELLABLE, "isSellable"},
    {FC_PROP_CHARACTERISTIC, "productSpecCharacteristic prodSpecCharValueUse"},
    {FC_PROP_CHARACTERISTIC_VALUE,
     "productSpecCharacteristicValue characteristicValueSpecification"},
    {FC_PROP_IDENTIFIER, "productNumber"},
    {FC_PROP_PARTY, "relatedParty"},
    {FC_PROP_ROLE, "role"},
    {FC_PROP_VALUE, "value amount partyOrPartyRole"},
    {FC_PROP_LEGAL_NAME, "tradingName"},
    {FC_PROP_OWNER, "brand"},
    {FC_PROP_TERMS, "productOfferingTerm"},
    {FC_PROP_AUDIENCE, "marketSegment"},
    {FC_PROP_DEPENDENCY,
     "productOfferingRelationship productSpecificationRelationship bundledProductOffering"},
    {FC_PROP_OFFER, "productOfferingPrice"},
    {FC_PROP_PRICE, "price taxIncludedAmount dutyFreeAmount"},
    {FC_PROP_PRICE_COMPONENT, "bundledPopRelationship"},
    {FC_PROP_PRICE_UNIT, "unitOfMeasure"},
    {FC_PROP_PRICE_PERIOD, "recurringChargePeriodType recurringChargePeriod"},
    {FC_PROP_PRICE_PERIODS, "recurringChargePeriodLength"},
    {FC_PROP_PRICE_TYPE, "priceType"},
    {FC_PROP_PERCENTAGE, "percentage"},
    {FC_PROP_DISCOUNT, "productOfferPriceAlteration priceAlteration"},
    {FC_PROP_UNIT, "units"},
    {FC_PROP_PLACE, "place"},
    {FC_PROP_MODIFIED, "lastUpdate"},
    {FC_PROP_VALIDITY, "validFor"},
    {FC_PROP_START, "startDateTime"},
    {FC_PROP_END, "endDateTime"},
    {FC_PROP_IGNORED, "href @referredType @schemaLocation @baseType referredType "
                      "valueType relationshipType bundledProductOfferingOption"},
    {0},
};

static const struct fc_vocabulary_row tm_forum_classes[] = {
    {FC_CLASS_SERVICE, "ProductOffering BundledProductOffering SimpleProductOffering"},
    {FC_CLASS_PRODUCT, "ProductSpecification"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_tm_forum = {
    .title = "TM Forum",
    .namespaces = "//www.tmforum.org/* //uri.etsi.org/ngsi-ld/*",
    .properties = tm_forum_properties,
    .classes = tm_forum_classes,
    .plain = true, /* these names are also recognised without their namespace, as in plain JSON */
};
