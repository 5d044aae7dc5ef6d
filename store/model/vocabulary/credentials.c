/* Verifiable Credentials 1.1 and 2.0, with their status lists and proofs.
 *
 * Each row gives a meaning (terms.h), and then the names that have this meaning, separated by
 * spaces and in order of preference. Namespaces are written without "http:" or "https:". */
#include "store/model/vocabulary/tables.h"

static const struct fc_vocabulary_row credentials_properties[] = {
    {FC_PROP_ISSUER, "issuer"},
    {FC_PROP_CREDENTIAL_SUBJECT, "credentialSubject"},
    {FC_PROP_VALID_FROM, "validFrom issuanceDate issued"},
    {FC_PROP_VALID_UNTIL, "validUntil expirationDate"},
    {FC_PROP_STATUS, "credentialStatus"},
    {FC_PROP_STATUS_PURPOSE, "statusPurpose"},
    {FC_PROP_STATUS_LIST, "statusListCredential"},
    {FC_PROP_STATUS_INDEX, "statusListIndex"},
    {FC_PROP_STATUS_SIZE, "statusSize"},
    {FC_PROP_IGNORED, "proof jws proofValue verificationMethod publicKeyJwk "
                      "publicKeyMultibase credentialSchema encodedList digestSRI "
                      "digestMultibase"},
    {0},
};

const struct fc_vocabulary fc_vocabulary_credentials = {
    .title = "Verifiable credentials",
    .namespaces = "//www.w3.org/2018/credentials# //www.w3.org/ns/credentials/status# "
                  "//w3id.org/vc/status-list# //w3id.org/security#",
    .properties = credentials_properties,
};
