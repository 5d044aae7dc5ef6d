#include "node/control/render/attestations.h"

#include "store/core/record/entry.h"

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

/* The members that an attestation has in common with a certification. */
static void put_certificate(struct fc_json *json, const struct fc_attestation *one, uint64_t now_ms)
{
    if (one->scheme) {
        const struct fc_code *scheme = fc_code_without_edition(one->scheme);
        fc_json_text(json, "scheme", scheme->code);
        put_text(json, "edition", scheme != one->scheme ? one->scheme->code : NULL);
        fc_json_text(json, "text", one->scheme->name);
    }
    fc_json_text(json, "state", fc_attestation_state_name(fc_attestation_state(one, now_ms)));
    put_text(json, "issuer", one->issuer);
    put_text(json, "issuer_name", one->issuer_name);
    put_time(json, "valid_from", one->from_ms);
    put_time(json, "valid_until", one->until_ms);
}

void fc_attestation_members_json(struct fc_json *json, const struct fc_attestation *one,
                                 uint64_t now_ms)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(one->key));
    fc_json_text(json, "kind", fc_attestation_kind_name(one->kind));
    put_certificate(json, one, now_ms);
    put_text(json, "problem", fc_attestation_problem_name(one->problem));
    put_text(json, "detail", one->detail);
    put_time(json, "status_list_date", one->list_ms);
    put_text(json, "service", one->service);
    put_text(json, "scope", one->scope);
    if (one->edited)
        fc_json_bool(json, "edited_since", true);
    fc_json_hash(json, "participant", &one->participant);
    fc_json_text(json, "key", one->key);
    fc_json_hash(json, "key_hash", &key_hash);
}

void fc_attestations_json(struct fc_json *json, struct fc_attestations all, uint64_t now_ms)
{
    if (all.count == 0)
        return;
    fc_json_array(json, "attestations");
    for (uint32_t i = 0; i < all.count; i++) {
        fc_json_object(json, NULL);
        fc_attestation_members_json(json, &all.items[i], now_ms);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_packed_attestations_json(struct fc_json *json, struct fc_span packed, uint64_t now_ms)
{
    struct fc_arena arena = {0};
    struct fc_attestations all;
    if (fc_attestations_unpack(packed, &arena, &all) == FC_OK) {
        fc_attestations_json(json, all, now_ms);
    } else {
        struct fc_buf *out = fc_json_members(json);
        if (out)
            out->failed = true;
    }
    fc_arena_finish(&arena);
}

void fc_attested_certifications_json(struct fc_json *json, struct fc_attestations all,
                                     uint64_t now_ms)
{
    for (uint32_t i = 0; i < all.count; i++) {
        if (!fc_attestation_is_certificate(&all.items[i]))
            continue;
        fc_json_object(json, NULL);
        fc_json_text(json, "name", all.items[i].scheme->name);
        put_certificate(json, &all.items[i], now_ms);
        fc_json_text(json, "basis", "attested");
        fc_json_end(json);
    }
}
