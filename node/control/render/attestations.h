/* Attestations as JSON, by the schema "Attestation" of openapi.json. */
#ifndef FC_NODE_CONTROL_RENDER_ATTESTATIONS_H
#define FC_NODE_CONTROL_RENDER_ATTESTATIONS_H

#include "store/model/description/attestation.h"
#include "store/util/json/json.h"

/* Writes the members of one into an open object. */
void fc_attestation_members_json(struct fc_json *json, const struct fc_attestation *one,
                                 uint64_t now_ms);
/* Writes the member "attestations", unless there are none. */
void fc_attestations_json(struct fc_json *json, struct fc_attestations all, uint64_t now_ms);
/* The same from their packed form. */
void fc_packed_attestations_json(struct fc_json *json, struct fc_span packed, uint64_t now_ms);
/* Adds those without a problem that are about the offer itself to an open list of
 * "certifications". */
void fc_attested_certifications_json(struct fc_json *json, struct fc_attestations all,
                                     uint64_t now_ms);
static inline bool fc_attestation_is_certificate(const struct fc_attestation *one)
{
    return one->problem == FC_PROBLEM_NONE && one->kind != FC_ATTESTATION_PROVIDER;
}

#endif
