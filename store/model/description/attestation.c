#include "store/model/description/attestation.h"

#include "store/model/codes/schemes.h"
#include "store/model/description/list_entry.h"
#include "store/util/limits.h"
#include "store/util/pack.h"

#define PROBLEM(id, name, ends) {name, ends},

static const struct {
    const char *name;
    bool ends;
} problems[] = {FC_ATTESTATION_PROBLEM_TABLE(PROBLEM)};
#undef PROBLEM

enum { PACKED_FIELDS = 21 };

const char *fc_attestation_problem_name(enum fc_attestation_problem problem)
{
    return problems[problem].name;
}

const char *fc_caveat_name(enum fc_caveat caveat)
{
#define NAME(id, name) name,
    static const char *const names[] = {FC_CAVEAT_TABLE(NAME)};
#undef NAME
    return names[caveat];
}

const char *fc_attestation_kind_name(enum fc_attestation_kind kind)
{
    static const char *const names[] = {"label", "register", "provider"};
    return names[kind];
}

uint64_t fc_attestation_start_ms(const struct fc_attestation *attestation)
{
    const uint64_t checked_ms = attestation->mirror.checked_ms;
    /* A check that is dated ahead must not keep a copy current for longer. */
    if (checked_ms > attestation->from_ms + FC_LIST_CLOCK_SKEW_MS)
        return checked_ms - FC_LIST_CLOCK_SKEW_MS;
    return attestation->from_ms;
}

uint64_t fc_attestation_end_ms(const struct fc_attestation *attestation)
{
    const uint64_t own_ms = attestation->until_ms, mirror_ms = attestation->mirror.until_ms;
    return mirror_ms > 0 && (own_ms == 0 || mirror_ms < own_ms) ? mirror_ms : own_ms;
}

static bool has_passed(uint64_t at_ms, uint64_t now_ms)
{
    return at_ms > 0 && now_ms >= at_ms;
}

bool fc_attestation_is_stale(const struct fc_attestation *attestation, uint64_t now_ms)
{
    return has_passed(attestation->mirror.until_ms, now_ms);
}

enum fc_attestation_state fc_attestation_state(const struct fc_attestation *attestation,
                                               uint64_t now_ms)
{
    if (attestation->problem != FC_PROBLEM_NONE)
        return problems[attestation->problem].ends ? FC_ATTESTATION_ENDED : FC_ATTESTATION_INVALID;
    if (has_passed(fc_attestation_end_ms(attestation), now_ms))
        return FC_ATTESTATION_EXPIRED;
    return now_ms < fc_attestation_start_ms(attestation) ? FC_ATTESTATION_NOT_YET
                                                         : FC_ATTESTATION_CURRENT;
}

unsigned fc_attestation_caveats(const struct fc_attestation *attestation, uint64_t now_ms)
{
    unsigned caveats = attestation->caveats;
    if (attestation->edited)
        caveats |= 1U << FC_CAVEAT_EDITED;
    if (has_passed(attestation->issuer_expires_ms, now_ms))
        caveats |= 1U << FC_CAVEAT_ISSUER_EXPIRED;
    if (has_passed(attestation->issuer_silent_ms, now_ms))
        caveats |= 1U << FC_CAVEAT_ISSUER_SILENT;
    return caveats;
}

void fc_attestation_next_change(const struct fc_attestation *attestation, uint64_t now_ms,
                                uint64_t *next_change_ms)
{
    const uint64_t times[] = {fc_attestation_start_ms(attestation), attestation->until_ms,
                              attestation->mirror.until_ms, attestation->issuer_expires_ms,
                              attestation->issuer_silent_ms};
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++)
        if (times[i] > now_ms && times[i] < *next_change_ms)
            *next_change_ms = times[i];
}

bool fc_attestation_is_withdrawal(const struct fc_attestation *attestation)
{
    const enum fc_attestation_problem problem = attestation->problem;
    return problem == FC_PROBLEM_WITHDRAWN || problem == FC_PROBLEM_ABSENT ||
           problem == FC_PROBLEM_REVOKED || problem == FC_PROBLEM_SUSPENDED;
}

const struct fc_attestation *fc_attestations_find_withdrawal(struct fc_attestations attestations,
                                                             const struct fc_code *claimed,
                                                             uint64_t now_ms)
{
    const struct fc_attestation *found = nullptr;
    bool is_provider_certified = false;
    for (uint32_t i = 0; claimed && i < attestations.count; i++) {
        const struct fc_attestation *item = &attestations.items[i];
        const bool is_about_provider = item->kind == FC_ATTESTATION_PROVIDER;
        if (!item->scheme)
            continue;
        const bool confirms = fc_scheme_satisfies(item->scheme, claimed);
        if (confirms && fc_attestation_state(item, now_ms) == FC_ATTESTATION_CURRENT) {
            if (!is_about_provider)
                return nullptr;
            is_provider_certified = true;
        }
        /* A row about the provider says nothing of this offer if it names a service. */
        if (fc_attestation_is_withdrawal(item) &&
            (confirms || fc_scheme_satisfies(claimed, item->scheme)) &&
            (!is_about_provider || (!found && !item->service)))
            found = item;
    }
    return found && found->kind == FC_ATTESTATION_PROVIDER && is_provider_certified ? nullptr
                                                                                    : found;
}

const char *fc_attestation_state_name(enum fc_attestation_state state)
{
    static const char *const names[] = {"current", "not_yet_valid", "expired", "ended", "invalid"};
    return names[state];
}

static void pack_text(struct fc_buf *out, const char *text)
{
    fc_pack_bin(out, fc_span_str(text ? text : ""));
}

void fc_attestation_pack(const struct fc_attestation *attestation, struct fc_buf *out)
{
    fc_pack_array(out, PACKED_FIELDS);
    fc_pack_uint(out, attestation->kind);
    fc_pack_uint(out, attestation->problem);
    pack_text(out, attestation->detail);
    pack_text(out, attestation->scheme ? attestation->scheme->code : nullptr);
    pack_text(out, attestation->issuer);
    pack_text(out, attestation->issuer_name);
    fc_pack_uint(out, attestation->from_ms);
    fc_pack_uint(out, attestation->until_ms);
    fc_pack_uint(out, attestation->list_ms);
    pack_text(out, attestation->service);
    pack_text(out, attestation->scope);
    fc_pack_uint(out, attestation->edited);
    fc_pack_bin(out, fc_span(attestation->participant.b, sizeof attestation->participant.b));
    pack_text(out, attestation->key);
    fc_pack_uint(out, attestation->caveats);
    fc_pack_uint(out, attestation->issuer_expires_ms);
    fc_pack_uint(out, attestation->issuer_silent_ms);
    pack_text(out, attestation->mirror.url);
    pack_text(out, attestation->mirror.keeper);
    fc_pack_uint(out, attestation->mirror.checked_ms);
    fc_pack_uint(out, attestation->mirror.until_ms);
}

static const char *unpack_text(struct fc_unpack *in, struct fc_arena *arena)
{
    const struct fc_span text = fc_unpack_bin(in, FC_CONTENT_BYTES_MAX);
    const char *copy = text.len > 0 ? fc_arena_copy(arena, text) : nullptr;
    if (text.len > 0 && !copy)
        fc_unpack_fail(in, FC_E_NOMEM);
    return copy;
}

static void unpack_attestation(struct fc_unpack *in, struct fc_arena *arena,
                               struct fc_attestation *out)
{
    *out = (struct fc_attestation){};
    fc_unpack_array(in, PACKED_FIELDS, PACKED_FIELDS);
    out->kind = (enum fc_attestation_kind)fc_unpack_uint(in, FC_ATTESTATION_PROVIDER);
    out->problem = (enum fc_attestation_problem)fc_unpack_uint(in, FC_ATTESTATION_PROBLEMS - 1);
    out->detail = unpack_text(in, arena);
    out->scheme = fc_code_find(FC_CODES_SCHEME, fc_unpack_bin(in, FC_CONTENT_BYTES_MAX));
    out->issuer = unpack_text(in, arena);
    out->issuer_name = unpack_text(in, arena);
    out->from_ms = fc_unpack_uint(in, UINT64_MAX);
    out->until_ms = fc_unpack_uint(in, UINT64_MAX);
    out->list_ms = fc_unpack_uint(in, UINT64_MAX);
    out->service = unpack_text(in, arena);
    out->scope = unpack_text(in, arena);
    out->edited = fc_unpack_uint(in, 1) == 1;
    fc_unpack_fixed(in, out->participant.b, sizeof out->participant.b);
    out->key = unpack_text(in, arena);
    out->caveats = (uint8_t)fc_unpack_uint(in, UINT8_MAX);
    out->issuer_expires_ms = fc_unpack_uint(in, UINT64_MAX);
    out->issuer_silent_ms = fc_unpack_uint(in, UINT64_MAX);
    out->mirror.url = unpack_text(in, arena);
    out->mirror.keeper = unpack_text(in, arena);
    out->mirror.checked_ms = fc_unpack_uint(in, UINT64_MAX);
    out->mirror.until_ms = fc_unpack_uint(in, UINT64_MAX);
    if (!out->key || (!out->scheme && out->problem == FC_PROBLEM_NONE))
        fc_unpack_fail(in, FC_E_FORMAT);
}

enum fc_err fc_attestations_unpack(struct fc_span bytes, struct fc_arena *arena,
                                   struct fc_attestations *out)
{
    struct fc_unpack in;
    uint32_t count = 0;
    *out = (struct fc_attestations){};
    /* Count the attestations first, so that they can be allocated as one array. */
    fc_unpack_init(&in, bytes);
    while (in.pos < in.len && in.err == FC_OK) {
        (void)fc_unpack_any(&in);
        count++;
    }
    if (count == 0)
        return FC_OK;
    if (in.err != FC_OK)
        return FC_E_FORMAT;

    struct fc_attestation *items = fc_arena_alloc(arena, count * sizeof *items);
    if (!items)
        return FC_E_NOMEM;
    fc_unpack_init(&in, bytes);
    for (uint32_t i = 0; i < count; i++)
        unpack_attestation(&in, arena, &items[i]);
    if (in.err != FC_OK)
        return in.err == FC_E_NOMEM ? FC_E_NOMEM : FC_E_FORMAT;
    *out = (struct fc_attestations){items, count};
    return FC_OK;
}
