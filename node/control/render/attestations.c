#include "node/control/render/attestations.h"

#include "store/core/record/entry.h"
#include "store/model/codes/schemes.h"

static void put_text(struct fc_json *json, const char *key, const char *text)
{
    if (text)
        fc_json_text(json, key, text);
}

static void put_time(struct fc_json *json, const char *key, uint64_t at_ms)
{
    if (at_ms > 0)
        fc_json_time(json, key, at_ms);
}

static void put_caveats(struct fc_json *json, unsigned caveats)
{
    if (caveats == 0)
        return;
    fc_json_array(json, "caveats");
    for (unsigned i = 0; i < FC_CAVEATS; i++)
        if (caveats >> i & 1)
            fc_json_text(json, nullptr, fc_caveat_name((enum fc_caveat)i));
    fc_json_end(json);
}

static void put_mirror(struct fc_json *json, const struct fc_attestation *attestation,
                       uint64_t now_ms)
{
    if (!attestation->mirror.url)
        return;
    fc_json_object(json, "mirror");
    fc_json_hash(json, "participant", &attestation->participant);
    put_text(json, "participant_name", attestation->mirror.keeper);
    fc_json_text(json, "url", attestation->mirror.url);
    put_time(json, "checked", attestation->mirror.checked_ms);
    fc_json_bool(json, "stale", fc_attestation_is_stale(attestation, now_ms));
    fc_json_end(json);
}

/* Writes the JSON members that the items of "attestations" and of "certifications" have in common.
 * A scheme is the standard that is attested. */
static void put_certificate(struct fc_json *json, const struct fc_attestation *attestation,
                            uint64_t now_ms)
{
    if (attestation->scheme) {
        /* A scheme's code may name one edition of it. "scheme" is always the general code;
         * "edition" is written only if the attestation's code is more specific. */
        const struct fc_code *scheme = fc_code_without_edition(attestation->scheme);
        fc_json_text(json, "scheme", scheme->code);
        put_text(json, "edition",
                 scheme != attestation->scheme ? attestation->scheme->code : nullptr);
        fc_json_text(json, "text", attestation->scheme->name);
    }
    fc_json_text(json, "state",
                 fc_attestation_state_name(fc_attestation_state(attestation, now_ms)));
    put_text(json, "issuer", attestation->issuer);
    put_text(json, "issuer_name", attestation->issuer_name);
    put_time(json, "valid_from", attestation->from_ms);
    put_time(json, "valid_until", attestation->until_ms);
    put_caveats(json, fc_attestation_caveats(attestation, now_ms));
    put_mirror(json, attestation, now_ms);
}

void fc_attestation_members_json(struct fc_json *json, const struct fc_attestation *attestation,
                                 uint64_t now_ms)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(attestation->key));
    fc_json_text(json, "kind", fc_attestation_kind_name(attestation->kind));
    put_certificate(json, attestation, now_ms);
    put_text(json, "problem", fc_attestation_problem_name(attestation->problem));
    put_text(json, "detail", attestation->detail);
    put_time(json, "status_list_date", attestation->list_ms);
    put_text(json, "service", attestation->service);
    put_text(json, "scope", attestation->scope);
    if (attestation->edited)
        fc_json_bool(json, "edited_since", true);
    fc_json_hash(json, "participant", &attestation->participant);
    fc_json_text(json, "key", attestation->key);
    fc_json_hash(json, "key_hash", &key_hash);
}

void fc_attestations_json(struct fc_json *json, struct fc_attestations attestations,
                          uint64_t now_ms)
{
    if (attestations.count == 0)
        return;
    fc_json_array(json, "attestations");
    for (uint32_t i = 0; i < attestations.count; i++) {
        fc_json_object(json, nullptr);
        fc_attestation_members_json(json, &attestations.items[i], now_ms);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_attestations_packed_json(struct fc_json *json, struct fc_span packed, uint64_t now_ms)
{
    struct fc_arena arena = {};
    struct fc_attestations attestations;
    if (fc_attestations_unpack(packed, &arena, &attestations) == FC_OK)
        fc_attestations_json(json, attestations, now_ms);
    else
        fc_json_fail(json);
    fc_arena_finish(&arena);
}

void fc_attested_certifications_json(struct fc_json *json, struct fc_attestations attestations,
                                     uint64_t now_ms)
{
    for (uint32_t i = 0; i < attestations.count; i++) {
        if (!fc_attestation_is_certification(&attestations.items[i]))
            continue;
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", attestations.items[i].scheme->name);
        put_certificate(json, &attestations.items[i], now_ms);
        fc_json_text(json, "basis", "attested");
        fc_json_end(json);
    }
}
