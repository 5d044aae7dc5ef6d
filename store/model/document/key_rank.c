/* This table decides which subject gives an entry its key, so it must never change: publishing a
 * document again has to replace the entry that a release made of it. */
#include "store/model/document/key_rank.h"

#include <string.h>
#include <strings.h>

#include "store/model/document/json_members.h"
#include "store/model/document/text.h"

/* The columns are: type, rank, whether the type is a suffix, and whether a catalogue can list it.
 * Ranks 1 to 6 are things that are offered, 7 is who offers them, and the rest are statements about
 * either. */
static const struct fc_key_rank ranks[] = {
    {"Catalog", 2, false, true},
    {"Catalogue", 2, false, true},
    {"Dataset", 3, false, true},
    {"DatasetSeries", 3, false, true},
    {"DataProduct", 3, false, false},
    {"DataProductCatalogue", 1, false, false},
    {"DataService", 4, false, true},
    {"DataSpaceConnector", 4, false, false},
    {"DataExchangeComponent", 4, false, false},
    {"Distribution", 9, false, true},
    {"CatalogRecord", 9, false, true},
    {"SoftwareOffering", 1, false, false},
    {"ServiceOfferingExperimental", 1, false, false},
    {"ServiceOffering", 1, true, false},
    {"ServiceAccessPoint", 6, false, false},
    {"Datacenter", 5, false, false},
    {"AvailabilityZone", 5, false, false},
    {"Region", 5, false, false},
    {"PointOfPresence", 5, false, false},
    {"InternetExchangePoint", 5, false, false},
    {"CodeArtifact", 5, false, false},
    {"ComputeFunctionTemplate", 5, false, false},
    {"Hypervisor", 5, false, false},
    {"OperatingSystem", 5, false, false},
    {"Image", 5, true, false},
    {"Resource", 5, true, false},
    {"LegalPerson", 7, false, false},
    {"LegalParticipant", 7, false, false},
    {"NaturalPerson", 7, false, false},
    {"NaturalParticipant", 7, false, false},
    {"Participant", 7, false, false},
    {"InternetServiceProvider", 7, false, false},
    {"Organization", 7, false, false},
    {"LegalEntity", 7, false, false},
    {"Provider", 7, false, false},
    {"Agent", 7, false, false},
    {"ComplianceCredential", 8, false, false},
    {"LabelCredential", 8, false, false},
    {"CompliantCredential", 8, false, false},
    {"compliance", 8, false, false},
    {"gaiaxCompliance", 8, false, false},
    {"RegistrationNumber", 10, true, false},
    {"VatID", 10, false, false},
    {"LeiCode", 10, false, false},
    {"EORI", 10, false, false},
    {"EUID", 10, false, false},
    {"TaxID", 10, false, false},
    {"CountryCompanyNumber", 10, false, false},
    {"TermsAndConditions", 10, true, false},
    {"Issuer", 10, false, false},
};

const struct fc_key_rank *fc_key_rank_of_type(const char *local)
{
    const size_t len = strlen(local);
    for (size_t i = 0; i < sizeof ranks / sizeof ranks[0]; i++) {
        const struct fc_key_rank *rank = &ranks[i];
        const char *start = local;
        if (rank->matches_suffix && len > strlen(rank->type))
            start += len - strlen(rank->type);
        /* Comparing two letters in lower case avoids most calls of strcasecmp. */
        if ((start[0] | 0x20) == (rank->type[0] | 0x20) &&
            (start[1] | 0x20) == (rank->type[1] | 0x20) && strcasecmp(start, rank->type) == 0) {
            return rank;
        }
    }
    return nullptr;
}

const struct fc_key_rank *fc_key_rank_of(const struct fc_json_view *object)
{
    const struct fc_json_view *types = fc_member_types(object);
    const struct fc_key_rank *best = nullptr;
    uint8_t lowest = UINT8_MAX;
    for (const struct fc_json_view *item = fc_json_view_first(types); item;
         item = fc_json_view_after(types, item)) {
        const char *type = fc_json_view_text(item);
        if (!type)
            continue;
        const struct fc_key_rank *rank = fc_key_rank_of_type(fc_iri_local(type));
        const uint8_t order = rank ? rank->rank : FC_KEY_RANK_OTHER;
        if (order < lowest) {
            lowest = order;
            best = rank;
        }
    }
    return best;
}
