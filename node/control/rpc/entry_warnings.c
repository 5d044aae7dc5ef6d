#include "node/control/rpc/entry_warnings.h"

#include <string.h>

#include "node/control/rpc/withheld.h"
#include "store/core/local/imposed_keys.h"
#include "store/search/read/query_result.h"

#define DEFINITION(id, name, grave, explanation) {name, grave, explanation},
const struct fc_warning_definition fc_warnings[FC_WARNINGS] = {FC_WARNING_TABLE(DEFINITION)};

static uint32_t bit_if(bool condition, enum fc_warning warning)
{
    return condition ? 1U << warning : 0;
}

/* Returns the bit of the warning with this name, or 0 if there is none. Statuses and lifecycle
 * codes that deserve a warning have the same name as that warning. */
static uint32_t bit_named(const char *name)
{
    for (unsigned i = 0; name && i < FC_WARNINGS; i++)
        if (strcmp(fc_warnings[i].name, name) == 0)
            return 1U << i;
    return 0;
}

uint32_t fc_warnings_of_keys(struct fc_replica *replica, const struct fc_participant *member)
{
    struct fc_imposition imposition;
    /* An imposition is a certificate in which the governors set keys that the member did not
     * choose. There is no warning if the member never had one. A failed look-up does lead to a
     * warning, because the store is read only if the ledger already shows such keys. */
    if (fc_imposition_latest(replica, &member->id, &imposition) == FC_OK && !imposition.certificate)
        return 0;
    const bool is_current = fc_ledger_imposes_now(fc_replica_ledger(replica),
                                                  member->certificate) != FC_IMPOSED_NOTHING;
    return 1U << (is_current ? FC_WARNING_IMPOSED_KEYS : FC_WARNING_IMPOSED_KEYS_EARLIER);
}

uint32_t fc_warnings_of_entry(struct fc_replica *replica, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, enum fc_status status,
                              enum fc_content_state content, bool hidden)
{
    struct fc_participant member;
    uint32_t warnings = bit_named(fc_status_name(status)) | bit_if(hidden, FC_WARNING_HIDDEN) |
                        bit_if(!hidden && content == FC_CONTENT_MISSING, FC_WARNING_MISSING);
    if (!hidden && content == FC_CONTENT_REFUSED) {
        const bool lifted = fc_withheld_is_lifted(replica, participant, key_hash);
        warnings |= bit_if(lifted, FC_WARNING_LIFTED) | bit_if(!lifted, FC_WARNING_REFUSED);
    }
    if (fc_ledger_participant(fc_replica_ledger(replica), participant, &member) == FC_OK) {
        const bool frozen =
            member.recovery_frozen ||
            (member.revocation && member.revocation->revocation.mode == FC_REVOKE_FREEZE);
        warnings |= bit_if(member.contested, FC_WARNING_CONTESTED) |
                    bit_if(frozen, FC_WARNING_FROZEN) | fc_warnings_of_keys(replica, &member);
    }
    return warnings;
}

/* The warnings from the document's own lifecycle and period of validity. Each string may be NULL.
 */
static uint32_t warnings_of_document(const char *lifecycle, const char *valid_from,
                                     const char *valid_until, uint64_t now_ms)
{
    const enum fc_desc_validity validity = fc_desc_period_state(valid_from, valid_until, now_ms);
    return bit_named(lifecycle) | bit_if(validity == FC_VALIDITY_EXPIRED, FC_WARNING_EXPIRED) |
           bit_if(validity == FC_VALIDITY_NOT_YET, FC_WARNING_NOT_YET_VALID);
}

/* `name` is from fc_service_status_warning. A document may call itself unavailable too, so a second
 * warning says that the service is the reason. */
static uint32_t warnings_of_service(const char *name)
{
    const uint32_t warning = bit_named(name);
    return warning | bit_if(warning == 1U << FC_WARNING_UNAVAILABLE, FC_WARNING_SERVICE_MISSING);
}

uint32_t fc_warnings_of_description(const struct fc_description *about, uint64_t now_ms)
{
    return warnings_of_service(fc_service_status_warning(about->service_status)) |
           warnings_of_document(about->lifecycle ? about->lifecycle->code : nullptr,
                                about->valid_from, about->valid_until, now_ms);
}

uint32_t fc_warnings_of_hit(struct fc_replica *replica, const struct fc_query_hit *hit,
                            uint64_t now_ms)
{
    return fc_warnings_of_entry(replica, &hit->participant, &hit->key_hash, hit->status,
                                hit->content, false) |
           warnings_of_service(fc_card_first(hit->card, FC_CARD_SERVICE_WARNING)) |
           warnings_of_document(fc_card_first(hit->card, FC_CARD_LIFECYCLE),
                                fc_card_first(hit->card, FC_CARD_VALID_FROM),
                                fc_card_first(hit->card, FC_CARD_VALID_UNTIL), now_ms);
}

/* A credential's `standing` is what its issuer's status lists say about it. */
uint32_t fc_warnings_of_credential(const struct fc_credential *credential)
{
    return bit_if(credential->state == FC_CREDENTIAL_WRONG, FC_WARNING_INVALID_SIGNATURE) |
           bit_if(credential->period == FC_CREDENTIAL_EXPIRED, FC_WARNING_EXPIRED) |
           bit_if(credential->period == FC_CREDENTIAL_NOT_YET, FC_WARNING_NOT_YET_VALID) |
           bit_if(credential->standing.state == FC_STANDING_SUSPENDED, FC_WARNING_SUSPENDED) |
           bit_if(credential->standing.state == FC_STANDING_REVOKED, FC_WARNING_CREDENTIAL_REVOKED);
}

void fc_warnings_json(struct fc_json *json, uint32_t warnings)
{
    fc_json_array(json, "warnings");
    for (unsigned i = 0; i < FC_WARNINGS; i++)
        if (warnings & (1U << i))
            fc_json_text(json, nullptr, fc_warnings[i].name);
    fc_json_end(json);
}

uint32_t fc_warnings_read(const struct fc_json_value *object)
{
    uint32_t warnings = 0;
    const struct fc_json_value *names = fc_json_get(object, "warnings");
    for (size_t i = 0; i < fc_json_count(names); i++)
        warnings |= bit_named(fc_json_as_text(fc_json_at(names, i)));
    return warnings;
}
