#include "store/model/description/attestation.h"

#include "store/util/limits.h"
#include "store/util/pack.h"

#define PROBLEM(id, name, ends) {name, ends},

static const struct {
    const char *name;
    bool ends;
} problems[] = {FC_ATTESTATION_PROBLEM_TABLE(PROBLEM)};
#undef PROBLEM

enum { PACKED_FIELDS = 14 };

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

enum fc_attestation_state fc_attestation_state(const struct fc_attestation *attestation,
                                               uint64_t now_ms)
{
    if (attestation->problem != FC_PROBLEM_NONE)
        return problems[attestation->problem].ends ? FC_ATTESTATION_ENDED : FC_ATTESTATION_INVALID;
    if (attestation->until_ms > 0 && now_ms >= attestation->until_ms)
        return FC_ATTESTATION_EXPIRED;
    return now_ms < attestation->from_ms ? FC_ATTESTATION_NOT_YET : FC_ATTESTATION_CURRENT;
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

/* Commands of release 0.5 refuse further fields, but read the key only up to a zero. So the caveats
 * follow one. */
static void pack_key(struct fc_buf *out, const struct fc_attestation *attestation)
{
    char key[FC_KEY_BYTES_MAX + 2];
    size_t len = strnlen(attestation->key ? attestation->key : "", FC_KEY_BYTES_MAX);
    memcpy(key, len > 0 ? attestation->key : "", len);
    if (attestation->caveats != 0) {
        key[len++] = '\0';
        key[len++] = (char)attestation->caveats;
    }
    fc_pack_bin(out, fc_span(key, len));
}

void fc_attestation_pack(const struct fc_attestation *attestation, struct fc_buf *out)
{
    fc_pack_array(out, PACKED_FIELDS);
    fc_pack_uint(out, attestation->kind);
    fc_pack_uint(out, attestation->problem);
    pack_text(out, attestation->detail);
    pack_text(out, attestation->scheme ? attestation->scheme->code : NULL);
    pack_text(out, attestation->issuer);
    pack_text(out, attestation->issuer_name);
    fc_pack_uint(out, attestation->from_ms);
    fc_pack_uint(out, attestation->until_ms);
    fc_pack_uint(out, attestation->list_ms);
    pack_text(out, attestation->service);
    pack_text(out, attestation->scope);
    fc_pack_uint(out, attestation->edited);
    fc_pack_bin(out, fc_span(attestation->participant.b, sizeof attestation->participant.b));
    pack_key(out, attestation);
}

static const char *unpack_text(struct fc_unpack *in, struct fc_arena *arena)
{
    const struct fc_span text = fc_unpack_bin(in, FC_CONTENT_BYTES_MAX);
    const char *copy = text.len > 0 ? fc_arena_copy(arena, text) : NULL;
    if (text.len > 0 && !copy)
        fc_unpack_fail(in, FC_E_NOMEM);
    return copy;
}

static void unpack_attestation(struct fc_unpack *in, struct fc_arena *arena,
                               struct fc_attestation *out)
{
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
    struct fc_unpack ahead = *in;
    const struct fc_span key = fc_unpack_bin(&ahead, FC_CONTENT_BYTES_MAX);
    out->caveats = key.len > 2 && key.data[key.len - 2] == 0 ? key.data[key.len - 1] : 0;
    out->key = unpack_text(in, arena);
    if (!out->key || (!out->scheme && out->problem == FC_PROBLEM_NONE))
        fc_unpack_fail(in, FC_E_FORMAT);
}

enum fc_err fc_attestations_unpack(struct fc_span bytes, struct fc_arena *arena,
                                   struct fc_attestations *out)
{
    struct fc_unpack in;
    uint32_t count = 0;
    *out = (struct fc_attestations){0};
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
