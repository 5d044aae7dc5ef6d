/* Self-descriptions of Simpl-Open, the EU's middleware for data spaces. They group their properties
 * in nested objects, called sections.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. Namespaces are written without "http:" or "https:". */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row simpl_properties[] = {
    {FC_PROP_SECTION, "generalServiceProperties providerInformation offeringPrice "
                      "dataProperties applicationProperties infrastructureProperties "
                      "servicePolicy edcConnector"},
    {FC_PROP_TITLE, "name"},
    {FC_PROP_DESCRIPTION, "description"},
    {FC_PROP_KEYWORD_LIST, "keywords"},
    {FC_PROP_LANGUAGE, "inLanguage"},
    {FC_PROP_PROVIDER, "providedBy"},
    {FC_PROP_CREATOR, "producedBy"},
    {FC_PROP_CONTACT, "contact"},
    {FC_PROP_ENDPOINT, "serviceAccessPoint providerEndpointURL"},
    {FC_PROP_API_DESCRIPTION, "openAPI"},
    {FC_PROP_FORMAT, "format"},
    {FC_PROP_LICENSE, "license"},
    {FC_PROP_TERMS, "contractTemplate"},
    {FC_PROP_URL, "contractTemplateURL billingSchemaURL"},
    {FC_PROP_AUDIENCE, "targetUsers"},
    {FC_PROP_DATA_PROTECTION, "dataProtectionRegime"},
    {FC_PROP_PRICE, "price"},
    {FC_PROP_CURRENCY, "currency"},
    {FC_PROP_PRICE_TYPE, "priceType"},
    {FC_PROP_PRICING, "billingSchema"},
    {FC_PROP_POLICY, "usage-policy access-policy"},
    {FC_PROP_IGNORED, "signature assetProperties edcRegistration contractTemplateHashAlg "
                      "contractTemplateHashValue billingSchemaHashAlg "
                      "billingSchemaHashValue slaAgreementsHashAlg slaAgreementsHashValue "
                      "providerDataAddress sharingMethodId"},
    {0},
};

static const struct fc_vocabulary_row simpl_classes[] = {
    {FC_CLASS_DATA_PRODUCT, "DataOffering"},
    {FC_CLASS_SERVICE, "ApplicationOffering InfrastructureOffering"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_simpl = {
    .title = "Simpl",
    .namespaces = "//w3id.org/gaia-x/simpl#",
    .properties = simpl_properties,
    .classes = simpl_classes,
    .plain = true, /* these names are also recognised without their namespace, as in plain JSON */
};
