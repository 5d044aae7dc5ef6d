/* Gaia-X, from the first self-descriptions to the releases Tagus and Loire. Each release has a new
 * namespace.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. Namespaces are written without "http:" or "https:". A final
 * "*" matches any continuation, such as a version. */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row gaia_x_properties[] = {
    {FC_PROP_SECTION, "dataProductDescription"},
    {FC_PROP_LEGAL_NAME, "legalName"},
    {FC_PROP_TITLE, "name title serviceTitle digitalServiceOfferingName"},
    {FC_PROP_DESCRIPTION, "description serviceDescription digitalServiceOfferingShortDescription"},
    {FC_PROP_IDENTIFIER, "digitalServiceOfferingIdentifier"},
    {FC_PROP_KEYWORD, "keyword"},
    {FC_PROP_THEME, "dataDomain serviceType"},
    {FC_PROP_VALUE, "value content"},
    {FC_PROP_URL, "url URL genericLicense"},
    {FC_PROP_PROVIDER, "providedBy digitalServiceOfferingProvider"},
    {FC_PROP_OWNER, "producedBy maintainedBy offeredBy operatedBy ownedBy "
                    "copyrightOwnedBy tenantOwnedBy manufacturedBy dataRightsHolders"},
    {FC_PROP_CONTACT, "providerContactInformation contactInformation "
                      "digitalServiceOfferingContactInformation"},
    {FC_PROP_EMAIL, "email"},
    {FC_PROP_PHONE, "phoneNumber"},
    {FC_PROP_ADDRESS, "legalAddress"},
    {FC_PROP_HEADQUARTERS, "headquartersAddress headquarterAddress"},
    {FC_PROP_PARENT,
     "subOrganisationOf parentOrganizationOf parentOrganization parentOrganisation"},
    {FC_PROP_SUBCONTRACTOR, "subContractors subProcessor"},
    {FC_PROP_TRANSFER, "possiblePersonalDataTransfers"},
    {FC_PROP_LEGAL_DOCUMENT, "legalDocuments digitalServiceLegalDocuments"},
    {FC_PROP_JURISDICTION, "applicableJurisdiction governingLawCountries"},
    {FC_PROP_COUNTRY, "countryCode addressCountryCode country countryName "
                      "countrySubdivisionCode subdivisionCountryCode addressCode"},
    {FC_PROP_REGISTRATION, "registrationNumber legalRegistrationNumber vatID leiCode euid eori "
                           "taxId local countryCompanyNumber"},
    {FC_PROP_SERVICE, "exposedThrough"},
    {FC_PROP_PART, "aggregationOfResources aggregationOf"},
    {FC_PROP_ENDPOINT, "endpoint endpointURL serviceAccessPoint defaultEndpoint"},
    {FC_PROP_API_DESCRIPTION, "openAPI"},
    {FC_PROP_HOST, "host"},
    {FC_PROP_DOCUMENTATION, "formalDescription"},
    {FC_PROP_LICENSE, "license"},
    {FC_PROP_TERMS, "termsAndConditions serviceOfferingTermsAndConditions "
                    "serviceTermsAndConditions usageTermsAndConditions "
                    "digitalServiceOfferingTermsAndConditions "
                    "digitalServiceUsageTermsAndConditions"},
    {FC_PROP_CERTIFICATION, "complianceLabel certifications"},
    {FC_PROP_LABEL_LEVEL, "labelLevel"},
    {FC_PROP_STANDARD, "standardConformity"},
    {FC_PROP_DATA_PROTECTION, "dataProtectionRegime"},
    {FC_PROP_PERSONAL_DATA, "containsPII"},
    {FC_PROP_PORTABILITY, "dataPortability dataAccountExport dataExport"},
    {FC_PROP_EXPORT_MEANS, "means"},
    {FC_PROP_EXPORT_REQUEST, "requestType"},
    {FC_PROP_EXPORT_FORMAT, "formatType"},
    {FC_PROP_DELETION_TIME, "deletionTimeframe"},
    {FC_PROP_DELETION_METHOD, "deletionMethods"},
    {FC_PROP_HOSTING, "locationAddress"},
    {FC_PROP_LOCATION, "location"},
    {FC_PROP_HOSTED_ON, "hostedOn datacenterAllocation region availabilityZone"},
    {FC_PROP_BACKUP, "backupLocation"},
    {FC_PROP_DEPENDENCY, "dependsOn"},
    {FC_PROP_SCOPE, "serviceScope"},
    {FC_PROP_RELEASED, "digitalServiceOfferingLaunchDate"},
    {FC_PROP_VALID_UNTIL, "expirationDateTime digitalServiceOfferingEndDate"},
    {FC_PROP_POLICY, "servicePolicy policy resourcePolicy digitalServiceUsageDataPolicy"},
    {FC_PROP_IGNORED, "hash integrity accessType"},
    {0},
};

static const struct fc_vocabulary_row gaia_x_classes[] = {
    {FC_CLASS_SERVICE, "ServiceOffering SoftwareOffering ServiceOfferingExperimental "
                       "DataProductCatalogue"},
    {FC_CLASS_DATA_PRODUCT, "DataProduct"},
    {FC_CLASS_CONNECTOR, "DataSpaceConnector"},
    {FC_CLASS_API, "DataExchangeComponent"},
    {FC_CLASS_ACCESS_POINT, "ServiceAccessPoint"},
    {FC_CLASS_RESOURCE, "Resource Datacenter AvailabilityZone Region PointOfPresence "
                        "InternetExchangePoint CodeArtifact ComputeFunctionTemplate "
                        "Hypervisor OperatingSystem"},
    {FC_CLASS_PARTICIPANT, "LegalPerson LegalParticipant NaturalPerson NaturalParticipant "
                           "Participant InternetServiceProvider Provider"},
    {FC_CLASS_COMPLIANCE, "ComplianceCredential LabelCredential CompliantCredential "
                          "compliance"},
    {FC_CLASS_CLAIM, "VatID LeiCode EORI EUID TaxID CountryCompanyNumber Issuer"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_gaia_x = {
    .title = "Gaia-X",
    .namespaces = "//w3id.org/gaia-x/* //registry.gaia-x.eu/* "
                  "//registry.lab.gaia-x.eu/* //www.w3id.org/gaia-x/*",
    .properties = gaia_x_properties,
    .classes = gaia_x_classes,
    .plain = true, /* these names are also recognised without their namespace, as in plain JSON */
};
