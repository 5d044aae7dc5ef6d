#include "node/formats/dsp/vocabulary.h"

#include <string.h>

#include "store/rdf/graph/names.h"

/* ODRL's terms: first the properties whose values are nodes, and then all others. */
static const char odrl_links[] =
    " assignee assigneeOf assigner assignerOf attributedParty attributingParty compensatedParty"
    " compensatingParty consentedParty consentingParty consequence constraint contractedParty"
    " contractingParty duty hasPolicy implies includedIn informedParty informingParty inheritFrom"
    " obligation output partOf permission profile prohibition refinement relation remedy source"
    " target trackedParty trackingParty ";
static const char odrl_others[] =
    " Action Agreement Assertion Asset AssetCollection ConflictTerm Constraint Duty LeftOperand"
    " LogicalConstraint Offer Operator Party PartyCollection PartyScope Permission Policy Privacy"
    " Prohibition Request RightOperand Rule Set Ticket absolutePosition absoluteSize"
    " absoluteSpatialPosition absoluteTemporalPosition acceptTracking action aggregate and"
    " andSequence annotate anonymize archive attribute compensate concurrentUse conflict count"
    " dataType dateTime delayPeriod delete deliveryChannel derive digitize display distribute"
    " elapsedTime ensureExclusivity eq event execute extract fileFormat function give grantUse gt"
    " gteq hasPart include index industry inform install invalid isA isAllOf isAnyOf isNoneOf"
    " isPartOf language leftOperand lt lteq media meteredTime modify move neq nextPolicy"
    " obtainConsent operator or payAmount percentage perm play policyUsage present print product"
    " prohibit purpose read recipient relativePosition relativeSize relativeSpatialPosition"
    " relativeTemporalPosition reproduce resolution reviewPolicy rightOperand"
    " rightOperandReference sell spatial spatialCoordinates status stream systemDevice"
    " textToSpeech timeInterval transfer transform translate uninstall unit unitOfCount use"
    " version virtualLocation watermark xone ";

bool fc_dsp_vocabulary_contains(const char *list, const char *word, size_t len)
{
    if (len == 0 || memchr(word, ' ', len))
        return false;
    for (const char *at = strchr(list, word[0]); at; at = strchr(at + 1, word[0]))
        if (at[-1] == ' ' && strncmp(at, word, len) == 0 && at[len] == ' ')
            return true;
    return false;
}

bool fc_dsp_vocabulary_is_link(const char *word)
{
    return fc_dsp_vocabulary_contains(odrl_links, word, strlen(word));
}

bool fc_dsp_vocabulary_is_odrl(const char *word)
{
    return fc_dsp_vocabulary_is_link(word) ||
           fc_dsp_vocabulary_contains(odrl_others, word, strlen(word));
}

const char *fc_dsp_vocabulary_prefix(const char *prefix, size_t len)
{
    static const struct fc_rdf_prefix connectors[] = {
        {"dspace", "https://w3id.org/dspace/2025/1/"},
        {"edc", FC_EDC},
        {"tx", "https://w3id.org/tractusx/v0.0.1/ns/"},
        {"tx-auth", "https://w3id.org/tractusx/auth/"},
    };
    for (size_t i = 0; i < sizeof connectors / sizeof connectors[0]; i++)
        if (fc_span_eq(fc_span_str(connectors[i].prefix), fc_span(prefix, len)))
            return connectors[i].ns;
    return fc_rdf_namespace(prefix, len);
}

bool fc_dsp_vocabulary_is_iri(const char *text)
{
    static const char schemes[] = " data did doi geo info mailto tag tel urn ";
    const char *colon = strchr(text, ':');
    return colon && colon > text &&
           (strncmp(colon, "://", 3) == 0 ||
            fc_dsp_vocabulary_contains(schemes, text, (size_t)(colon - text)));
}
