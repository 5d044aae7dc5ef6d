/* The meanings that fedcat gives to RDF properties and classes. The tables in this folder map each
 * vocabulary's names to them, so that the rest of the code need not know the vocabularies. For
 * example, dct:title and schema:name both become FC_PROP_TITLE. */
#ifndef FC_STORE_MODEL_VOCABULARY_TERMS_H
#define FC_STORE_MODEL_VOCABULARY_TERMS_H

/* Each X(id, text) defines FC_PROP_<id>. The text describes the meaning in the manual. The first
 * two stand for properties without a particular meaning, and differ in whether their values are
 * searched. */
#define FC_PROPERTY_TABLE(X)                                                                       \
    X(OTHER, "searched, but not shown")                                                            \
    X(IGNORED, "not searched")                                                                     \
    X(TYPE, "class")                                                                               \
    X(SECTION, "object whose members count as the subject's")                                      \
    X(LEGAL_NAME, "legal name")                                                                    \
    X(TITLE, "title")                                                                              \
    X(LABEL, "label")                                                                              \
    X(ALTERNATIVE_TITLE, "alternative title")                                                      \
    X(DESCRIPTION, "description")                                                                  \
    X(KEYWORD, "keyword")                                                                          \
    X(KEYWORD_LIST, "keywords, as a list or separated by commas")                                  \
    X(THEME, "theme")                                                                              \
    X(HVD_CATEGORY, "high-value category")                                                         \
    X(CATEGORY, "service category")                                                                \
    X(LIFECYCLE, "lifecycle status")                                                               \
    X(SELLABLE, "whether it is for sale")                                                          \
    X(IDENTIFIER, "identifier")                                                                    \
    X(SOURCE, "source")                                                                            \
    X(VERSION, "version")                                                                          \
    X(LANGUAGE, "language")                                                                        \
    X(VALUE, "value of an object")                                                                 \
    X(URL, "URL of an object")                                                                     \
    X(PROVIDER, "provider")                                                                        \
    X(PUBLISHER, "publisher")                                                                      \
    X(PARTY, "party with a role")                                                                  \
    X(ROLE, "role")                                                                                \
    X(OWNER, "provider, if there is no publisher")                                                 \
    X(CREATOR, "creator")                                                                          \
    X(CONTACT, "contact")                                                                          \
    X(CONTACT_NAME, "name of a contact")                                                           \
    X(EMAIL, "email address")                                                                      \
    X(PHONE, "phone number")                                                                       \
    X(ADDRESS, "postal address")                                                                   \
    X(HEADQUARTERS, "headquarters")                                                                \
    X(PARENT, "parent company")                                                                    \
    X(SUBCONTRACTOR, "subcontractor")                                                              \
    X(TRANSFER, "transfer of data")                                                                \
    X(LEGAL_DOCUMENT, "legal document")                                                            \
    X(JURISDICTION, "country whose law applies")                                                   \
    X(COUNTRY, "country")                                                                          \
    X(STREET, "street")                                                                            \
    X(POSTCODE, "postcode")                                                                        \
    X(LOCALITY, "town")                                                                            \
    X(REGISTRATION, "registration number")                                                         \
    X(DISTRIBUTION, "distribution")                                                                \
    X(SERVICE, "service that gives access")                                                        \
    X(SERVES, "dataset that a service gives access to")                                            \
    X(PART, "resource that it consists of")                                                        \
    X(ENDPOINT, "endpoint")                                                                        \
    X(API_DESCRIPTION, "API description")                                                          \
    X(HOST, "host of an endpoint")                                                                 \
    X(ACCESS_URL, "access URL")                                                                    \
    X(DOWNLOAD_URL, "download URL")                                                                \
    X(LANDING_PAGE, "landing page")                                                                \
    X(HOMEPAGE, "home page")                                                                       \
    X(PAGE, "related page")                                                                        \
    X(DOCUMENTATION, "documentation")                                                              \
    X(FORMAT, "format")                                                                            \
    X(MEDIA_TYPE, "media type")                                                                    \
    X(SIZE, "file size")                                                                           \
    X(LICENSE, "licence")                                                                          \
    X(NATURE, "type of a licence or of a statement of rights")                                     \
    X(RIGHTS, "rights")                                                                            \
    X(ACCESS_RIGHTS, "access rights")                                                              \
    X(TERMS, "terms and conditions")                                                               \
    X(LEGISLATION, "legislation")                                                                  \
    X(CERTIFICATION, "certification")                                                              \
    X(CERTIFIED_FLAG, "whether it has one scheme's certificate")                                   \
    X(LABEL_LEVEL, "Gaia-X label level")                                                           \
    X(AUDITOR, "auditor of a certificate")                                                         \
    X(CERTIFICATE_STATUS, "status of a certificate")                                               \
    X(CHARACTERISTIC, "characteristic, which may be a certificate")                                \
    X(CHARACTERISTIC_VALUE, "value of a characteristic")                                           \
    X(STANDARD, "standard")                                                                        \
    X(DATA_STANDARD, "standard of a distribution's data")                                          \
    X(AUDIENCE, "audience")                                                                        \
    X(DATA_PROTECTION, "data protection law")                                                      \
    X(PERSONAL_DATA, "contains personal data")                                                     \
    X(PORTABILITY, "terms for leaving")                                                            \
    X(EXPORT_MEANS, "how data is exported")                                                        \
    X(EXPORT_REQUEST, "how an export is requested")                                                \
    X(EXPORT_FORMAT, "format of an export")                                                        \
    X(NOTICE_PERIOD, "notice period")                                                              \
    X(TRANSITION_PERIOD, "transition period")                                                      \
    X(RETRIEVAL_PERIOD, "retrieval period")                                                        \
    X(DELETION_TIME, "time until deletion")                                                        \
    X(DELETION_METHOD, "method of deletion")                                                       \
    X(PLAN, "price plan")                                                                          \
    X(OFFER, "object with a price")                                                                \
    X(PRICE_COMPONENT, "price within a bundle")                                                    \
    X(PRICE, "price")                                                                              \
    X(CURRENCY, "currency")                                                                        \
    X(PRICE_UNIT, "unit of the price")                                                             \
    X(PRICE_PERIOD, "period of the price")                                                         \
    X(PRICE_PERIODS, "number of such periods")                                                     \
    X(PRICE_QUANTITY, "quantity that the price is for")                                            \
    X(PRICE_TYPE, "price type")                                                                    \
    X(PRICING, "pricing information")                                                              \
    X(MAX_PRICE, "upper end of a price range")                                                     \
    X(PERCENTAGE, "price as a percentage")                                                         \
    X(DISCOUNT, "discount on a price")                                                             \
    X(ADD_ON, "optional extra")                                                                    \
    X(TAX_INCLUDED, "whether a price includes tax")                                                \
    X(PRICE_UNTIL, "end of a price")                                                               \
    X(PRICE_PLACE, "place where a price applies")                                                  \
    X(MIN_TERM, "minimum term")                                                                    \
    X(BILLING_START, "start of billing")                                                           \
    X(ELIGIBLE_QUANTITY, "quantities for which a price applies")                                   \
    X(MINIMUM, "lower end of a quantity")                                                          \
    X(MAXIMUM, "upper end of a quantity")                                                          \
    X(FREE, "free of charge")                                                                      \
    X(HOSTING, "where the data is stored")                                                         \
    X(LOCATION, "location")                                                                        \
    X(HOSTED_ON, "resource that hosts it")                                                         \
    X(BACKUP, "place of backups")                                                                  \
    X(DEPENDENCY, "service that it depends on")                                                    \
    X(PLACE, "place covered")                                                                      \
    X(SCOPE, "scope, which may be a country")                                                      \
    X(ATTRIBUTE, "attribute, such as memory")                                                      \
    X(FLAVOUR, "size of a machine")                                                                \
    X(VARIANT_OF, "service that it is a size of")                                                  \
    X(GEOMETRY, "geometry")                                                                        \
    X(CENTROID, "centre of a place")                                                               \
    X(LATITUDE, "latitude")                                                                        \
    X(LONGITUDE, "longitude")                                                                      \
    X(PERIOD, "time covered")                                                                      \
    X(START, "start of a period")                                                                  \
    X(END, "end of a period")                                                                      \
    X(INSTANT, "date of an instant")                                                               \
    X(YEARS, "years of a duration")                                                                \
    X(MONTHS, "months of a duration")                                                              \
    X(WEEKS, "weeks of a duration")                                                                \
    X(DAYS, "days of a duration")                                                                  \
    X(HOURS, "hours of a duration")                                                                \
    X(FREQUENCY, "update frequency")                                                               \
    X(ISSUED, "issued")                                                                            \
    X(RELEASED, "issued, if there is no such date")                                                \
    X(MODIFIED, "modified")                                                                        \
    X(VALIDITY, "period of validity")                                                              \
    X(VALID_FROM, "valid from")                                                                    \
    X(VALID_UNTIL, "valid until")                                                                  \
    X(POLICY, "policy")                                                                            \
    X(POLICY_ID, "identifier of a policy")                                                         \
    X(PERMISSION, "permission")                                                                    \
    X(PROHIBITION, "prohibition")                                                                  \
    X(OBLIGATION, "obligation")                                                                    \
    X(ACTION, "action of a rule")                                                                  \
    X(CONSTRAINT, "constraint")                                                                    \
    X(ANY_OF, "constraints of which one must hold")                                                \
    X(ONE_OF, "constraints of which exactly one must hold")                                        \
    X(LEFT_OPERAND, "left operand")                                                                \
    X(OPERATOR, "operator")                                                                        \
    X(RIGHT_OPERAND, "right operand")                                                              \
    X(UNIT, "unit of an amount")                                                                   \
    X(ISSUER, "issuer of a credential")                                                            \
    X(CREDENTIAL_SUBJECT, "subject of a credential")                                               \
    X(STATUS, "status of a credential")                                                            \
    X(STATUS_PURPOSE, "purpose of a status")                                                       \
    X(STATUS_LIST, "status list")                                                                  \
    X(STATUS_INDEX, "index in a status list")                                                      \
    X(STATUS_SIZE, "bits of a status")

enum fc_property {
#define FC_PROPERTY_ID(id, name) FC_PROP_##id,
    FC_PROPERTY_TABLE(FC_PROPERTY_ID)
#undef FC_PROPERTY_ID
        FC_PROP_COUNT
};

/* Each X(id, kind, rank, is_dcat) defines FC_CLASS_<id>. The kind is what an entry of this class is
 * called, and is_dcat says whether DCAT defines the class.
 *
 * If a document describes several things, the one with the lowest rank is its main subject. Things
 * on offer have the lowest ranks. Their providers come next, and statements about either come
 * last. */
#define FC_CLASS_TABLE(X)                                                                          \
    X(SERVICE, "service", 1, false)                                                                \
    X(CATALOG, "dataset", 2, true)                                                                 \
    X(DATASET, "dataset", 3, true)                                                                 \
    X(DATA_PRODUCT, "dataset", 3, false)                                                           \
    X(DATA_SERVICE, "data service", 4, true)                                                       \
    X(CONNECTOR, "data service", 4, false)                                                         \
    X(API, "data service", 4, false)                                                               \
    X(RESOURCE, "resource", 5, false)                                                              \
    X(PRODUCT, "service", 6, false)                                                                \
    X(ACCESS_POINT, "resource", 6, false)                                                          \
    X(PARTICIPANT, "participant", 7, false)                                                        \
    X(COMPLIANCE, "compliance", 8, false)                                                          \
    X(CATALOG_PART, "other", 9, true)                                                              \
    X(CLAIM, "credential", 10, false)                                                              \
    X(UNKNOWN, "other", 9, false)

enum fc_term_class {
#define FC_CLASS_ID(id, ...) FC_CLASS_##id,
    FC_CLASS_TABLE(FC_CLASS_ID)
#undef FC_CLASS_ID
};

#endif
