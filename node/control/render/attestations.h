/* Attestations as JSON, by the schema "Attestation" of openapi.json. */
#ifndef FC_NODE_CONTROL_RENDER_ATTESTATIONS_H
#define FC_NODE_CONTROL_RENDER_ATTESTATIONS_H

#include "store/model/description/attestation.h"
#include "store/util/json/json.h"

/* Writes the members of an attestation into an open object. */
void fc_attestation_members_json(struct fc_json *json, const struct fc_attestation *attestation,
                                 uint64_t now_ms);

/* Writes the member "attestations", unless there are none. */
void fc_attestations_json(struct fc_json *json, struct fc_attestations attestations,
                          uint64_t now_ms);

/* Like fc_attestations_json, for packed attestations. If they cannot be unpacked, the JSON output
 * is marked as failed. */
void fc_attestations_packed_json(struct fc_json *json, struct fc_span packed, uint64_t now_ms);

/* Adds the attestations that count as certificates to an open "certifications" array. */
void fc_attested_certifications_json(struct fc_json *json, struct fc_attestations attestations,
                                     uint64_t now_ms);

/* Whether the attestation is shown as a certification of the offer, such as ISO 27001. It must have
 * no problem, and be about the offer rather than its provider. This has nothing to do with a
 * participant's membership certificate. */
static inline bool fc_attestation_is_certification(const struct fc_attestation *attestation)
{
    return attestation->problem == FC_PROBLEM_NONE && attestation->kind != FC_ATTESTATION_PROVIDER;
}

#endif
