#include "node/formats/dsp/vocabulary.h"

#include <string.h>

#include "node/formats/dsp/dcat_terms.h"
#include "store/rdf/graph/names.h"

#define CX_2024 "https://w3id.org/catenax/policy/"
#define CX_2025 "https://w3id.org/catenax/2025/9/policy/"
#define DSPACE  "https://w3id.org/dspace/2025/1/"
#define TX_AUTH "https://w3id.org/tractusx/auth/"
#define SCHEMA  "https://schema.org/"

struct entry {
    const char *word, *ns, *local, *type;
};
struct fc_dsp_vocabulary {
    /* Space-delimited names in one namespace, by how their values are read: as strings, as
     * references ("@id"), or as terms ("@vocab"). */
    const char *ns, *plain, *things, *words;
    const struct entry *others; /* including prefixes; ends with a NULL word */
    const char *rest;
    const char *own_prefix; /* prefix for the context's own URL */
    bool dcat;              /* includes the terms of node/formats/dsp/dcat_terms.h */
    bool odrl_in_policies;
    bool open;
};

/* -- tables ------------------------------------------------------------------------------------ */

/* http://www.w3.org/ns/odrl.jsonld, where "neq" and "industry" are misspelt. */
static const struct entry odrl_others[] = {
    {"odrl", FC_ODRL, "", NULL},
    {"rdf", FC_RDF_NS, "", NULL},
    {"rdfs", "http://www.w3.org/2000/01/rdf-schema#", "", NULL},
    {"owl", "http://www.w3.org/2002/07/owl#", "", NULL},
    {"skos", "http://www.w3.org/2004/02/skos/core#", "", NULL},
    {"dct", FC_DCT, "", NULL},
    {"xsd", FC_XSD, "", NULL},
    {"vcard", "http://www.w3.org/2006/vcard/ns#", "", NULL},
    {"foaf", FC_FOAF, "", NULL},
    {"schema", "http://schema.org/", "", NULL},
    {"cc", "http://creativecommons.org/ns#", "", NULL},
    {"uid", "", "@id", NULL},
    {"type", "", "@type", NULL},
    {"dataType", FC_ODRL, "datatype", "xsd:anyType"},
    {"rightOperandReference", FC_ODRL, "rightOperandReference", "xsd:anyURI"},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary odrl = {
    .ns = FC_ODRL,
    .plain = " Action Agreement Assertion Asset AssetCollection ConflictTerm Constraint Duty"
             " LeftOperand LogicalConstraint Offer Operator Party PartyCollection PartyScope"
             " Permission Policy Privacy Prohibition Request RightOperand Rule Set Ticket"
             " absolutePosition absoluteSize absoluteSpatialPosition absoluteTemporalPosition"
             " acceptTracking aggregate and andSequence annotate anonymize archive attribute"
             " compensate concurrentUse count dateTime delayPeriod delete deliveryChannel derive"
             " digitize display distribute elapsedTime ensureExclusivity eq event execute extract"
             " fileFormat give grantUse gt gteq hasPart include index industry inform install"
             " invalid isA isAllOf isAnyOf isNoneOf isPartOf language lt lteq media meteredTime"
             " modify move neq nextPolicy obtainConsent or payAmount percentage perm play"
             " policyUsage present print product prohibit purpose read recipient relativePosition"
             " relativeSize relativeSpatialPosition relativeTemporalPosition reproduce resolution"
             " reviewPolicy rightOperand sell spatial spatialCoordinates status stream"
             " systemDevice textToSpeech timeInterval transfer transform translate uninstall unit"
             " unitOfCount use version virtualLocation watermark xone ",
    .things = " assignee assigneeOf assigner assignerOf attributedParty attributingParty"
              " compensatedParty compensatingParty consentedParty consentingParty consequence"
              " constraint contractedParty contractingParty duty hasPolicy implies includedIn"
              " informedParty informingParty inheritFrom obligation output partOf permission"
              " profile prohibition refinement relation remedy source target trackedParty"
              " trackingParty ",
    .words = " action conflict function leftOperand operator ",
    .others = odrl_others,
};

/* The protocol's own context, including the terms scoped to a dataset. */
static const struct entry dspace_others[] = {
    {"xsd", FC_XSD, "", NULL},
    {"dct", FC_DCT, "", NULL},
    {"dcat", FC_DCAT, "", NULL},
    {"odrl", FC_ODRL, "", NULL},
    {"dspace", DSPACE, "", NULL},
    {"hasPolicy", FC_ODRL, "hasPolicy", NULL},
    {"format", FC_DCT, "format", "@vocab"},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary dspace = {
    .ns = FC_DCAT,
    .plain = " Catalog DataService Dataset Distribution accessService catalog dataset"
             " distribution endpointDescription endpointURL service ",
    .others = dspace_others,
    .odrl_in_policies = true,
};

static const struct entry edc_others[] = {
    {"edc", FC_EDC, "", NULL},
    {"dct", FC_DCT, "", NULL},
    {"dcat", FC_DCAT, "", NULL},
    {"conformsTo", FC_DCT, "conformsTo", "@id"},
    {"endpointURL", FC_DCAT, "endpointURL", "@id"},
    {"format", FC_DCT, "format", "@id"},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary edc_dspace = {
    .ns = FC_EDC,
    .plain = " Criterion QuerySpec description id inForceDate isCatalog ",
    .others = edc_others,
};
static const struct entry edc_prefixes[] = {
    {"edc", FC_EDC, "", NULL},
    {"dct", FC_DCT, "", NULL},
    {"dcat", FC_DCAT, "", NULL},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary edc_management = {.others = edc_prefixes};
static const struct fc_dsp_vocabulary edc_vocab = {.others = edc_prefixes, .rest = FC_EDC};

static const struct entry cx_2025_others[] = {
    {"cx-policy", CX_2025, "", NULL},
    {"cred", "https://www.w3.org/2018/credentials#", "", NULL},
    {"xsd", FC_XSD, "", NULL},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary cx_2025 = {
    .ns = CX_2025,
    .plain = " AffiliatesBpnl AffiliatesRegion BusinessPartnerGroup BusinessPartnerNumber"
             " ConfidentialInformationMeasures ConfidentialInformationSharing ContractReference"
             " ContractTermination DataFrequency DataProvisioningEndDate"
             " DataProvisioningEndDurationDays DataUsageEndDate DataUsageEndDefinition"
             " DataUsageEndDurationDays ExclusiveUsage FrameworkAgreement JurisdictionLocation"
             " JurisdictionLocationReference Liability Membership Precedence UsagePurpose"
             " UsageRestriction VersionChanges Warranty WarrantyDefinition"
             " WarrantyDurationMonths access ",
    .others = cx_2025_others,
};
static const struct entry cx_2024_others[] = {
    {"cx-policy", CX_2024, "", NULL},
    {"cred", "https://www.w3.org/2018/credentials#", "", NULL},
    {"xsd", FC_XSD, "", NULL},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary cx_2024 = {
    .ns = CX_2024,
    .plain = " ContractReference Dismantler Dismantler.activityType Dismantler.allowedBrands"
             " FrameworkAgreement FrameworkAgreement.behavioraltwin FrameworkAgreement.pcf"
             " FrameworkAgreement.quality FrameworkAgreement.resiliency"
             " FrameworkAgreement.sustainability FrameworkAgreement.traceability Membership"
             " UsagePurpose ",
    .others = cx_2024_others,
};
static const struct entry tx_auth_others[] = {
    {"tx-auth", TX_AUTH, "", NULL},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary tx_auth = {
    .ns = TX_AUTH,
    .plain = " audience expiresIn refreshAudience refreshEndpoint refreshToken ",
    .others = tx_auth_others,
};

static const struct entry credential_others[] = {
    {"id", "", "@id", NULL},        {"type", "", "@type", NULL},
    {"name", SCHEMA, "name", NULL}, {"description", SCHEMA, "description", NULL},
    {NULL, NULL, NULL, NULL},
};
static const struct fc_dsp_vocabulary credentials = {.others = credential_others};
static const struct fc_dsp_vocabulary gaia_x = {.own_prefix = "gx", .open = true};
static const struct fc_dsp_vocabulary dcat_ap = {.dcat = true};

/* -- look-up ----------------------------------------------------------------------------------- */

const struct fc_dsp_vocabulary *fc_dsp_vocabulary_odrl(void)
{
    return &odrl;
}

const struct fc_dsp_vocabulary *fc_dsp_vocabulary_at(const char *address)
{
    static const struct {
        const char *address; /* without "http://" or "https://" */
        const struct fc_dsp_vocabulary *vocabulary;
    } known[] = {
        {"www.w3.org/ns/odrl.jsonld", &odrl},
        {"w3id.org/dspace/2025/1/odrl-profile.jsonld", &odrl},
        {"w3id.org/catenax/2025/9/policy/odrl.jsonld", &odrl},
        {"w3id.org/dspace/2025/1/context.jsonld", &dspace},
        {"w3id.org/edc/dspace/v0.0.1", &edc_dspace},
        {"w3id.org/edc/connector/management/v0.0.1", &edc_management},
        {"w3id.org/edc/connector/management/v2", &edc_management},
        {"w3id.org/edc/v0.0.1", &edc_vocab},
        {"w3id.org/catenax/2025/9/policy/context.jsonld", &cx_2025},
        {"w3id.org/tractusx/policy/v1.0.0", &cx_2024},
        {"w3id.org/tractusx/auth/v1.0.0", &tx_auth},
        {"www.w3.org/ns/credentials/v2", &credentials},
        {"www.w3.org/2018/credentials/v1", &credentials},
    };
    const char *rest = strstr(address, "://");
    rest = rest ? rest + 3 : address;
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (strcmp(known[i].address, rest) == 0) {
            return known[i].vocabulary;
        }
    }
    if (strncmp(rest, "w3id.org/gaia-x/", 16) == 0) {
        return &gaia_x;
    }
    return strstr(rest, "DCAT-AP/releases/3") ? &dcat_ap : NULL;
}

bool fc_dsp_vocabulary_open(const struct fc_dsp_vocabulary *vocabulary)
{
    return vocabulary->open;
}

const char *fc_dsp_vocabulary_rest(const struct fc_dsp_vocabulary *vocabulary)
{
    return vocabulary->rest;
}

bool fc_dsp_vocabulary_lists(const char *list, const char *word, size_t len)
{
    bool one = len > 0 && !memchr(word, ' ', len);
    for (const char *at = list; at && one && (at = strchr(at, word[0])); at++) {
        if (at[-1] == ' ' && strncmp(at, word, len) == 0 && at[len] == ' ') {
            return true;
        }
    }
    return false;
}

static bool is_listed(const char *list, const char *word)
{
    return fc_dsp_vocabulary_lists(list, word, strlen(word));
}

static bool find_dcat(const char *word, struct fc_dsp_word *out)
{
    const struct fc_dcat_term *term = fc_dcat_term(word);
    const char *colon = term ? strchr(term->name, ':') : NULL;
    for (const struct fc_rdf_prefix *p = fc_rdf_prefixes(); colon && p->prefix; p++) {
        if (strncmp(p->prefix, term->name, (size_t)(colon - term->name)) == 0 &&
            p->prefix[colon - term->name] == 0) {
            *out = (struct fc_dsp_word){p->ns, colon + 1, term->type};
            return true;
        }
    }
    return false;
}

bool fc_dsp_vocabulary_find(const struct fc_dsp_vocabulary *vocabulary, const char *address,
                            const char *word, bool policy, struct fc_dsp_word *out)
{
    if (strchr(word, ':')) {
        return false; /* no built-in context defines a prefixed name */
    }
    for (const struct entry *e = vocabulary->others; e && e->word; e++) {
        if (strcmp(e->word, word) == 0) {
            *out = (struct fc_dsp_word){e->ns, e->local, e->type};
            return true;
        }
    }
    if (vocabulary->own_prefix && strcmp(vocabulary->own_prefix, word) == 0) {
        *out = (struct fc_dsp_word){address, "", NULL};
        return true;
    }
    const char *type = is_listed(vocabulary->things, word)  ? "@id"
                       : is_listed(vocabulary->words, word) ? "@vocab"
                                                            : NULL;
    if (type || is_listed(vocabulary->plain, word)) {
        *out = (struct fc_dsp_word){vocabulary->ns, word, type};
        return true;
    }
    if (policy && vocabulary->odrl_in_policies) {
        return fc_dsp_vocabulary_find(&odrl, address, word, false, out);
    }
    return vocabulary->dcat && find_dcat(word, out);
}

const char *fc_dsp_vocabulary_prefix(const char *prefix)
{
    static const struct fc_rdf_prefix more[] = {
        {"dcterms", FC_DCT},  {"edc", FC_EDC},    {"tx", "https://w3id.org/tractusx/v0.0.1/ns/"},
        {"tx-auth", TX_AUTH}, {"dspace", DSPACE}, {NULL, NULL},
    };
    const struct fc_rdf_prefix *lists[] = {fc_rdf_prefixes(), more};
    for (size_t i = 0; i < 2; i++) {
        for (const struct fc_rdf_prefix *p = lists[i]; p->prefix; p++) {
            if (strcmp(p->prefix, prefix) == 0) {
                return p->ns;
            }
        }
    }
    return NULL;
}

bool fc_dsp_vocabulary_is_iri(const char *text)
{
    static const char schemes[] = " data did doi geo info mailto tag tel urn ";
    const char *colon = strchr(text, ':');
    return colon && colon > text &&
           (strncmp(colon, "://", 3) == 0 ||
            fc_dsp_vocabulary_lists(schemes, text, (size_t)(colon - text)));
}
