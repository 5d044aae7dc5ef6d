/* The handlers that whoever keeps a register needs: ROW_HOLDERS, LINKED_DIGEST and MIRRORS. */
#include "node/control/rpc/call.h"
#include "store/derived/offers/issuers/holder_match.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/derived/offers/lookup.h"

static const char *unpack_text(struct fc_unpack *in, struct fc_arena *arena)
{
    const struct fc_span text = fc_unpack_bin(in, FC_REGISTER_TEXT_BYTES_MAX);
    const char *copy = text.len > 0 ? fc_arena_copy(arena, text) : nullptr;
    if (text.len > 0 && !copy)
        fc_unpack_fail(in, FC_E_NOMEM);
    return copy;
}

static void unpack_row(struct fc_unpack *in, struct fc_arena *arena, struct fc_register_row *out)
{
    const uint32_t fields = fc_unpack_array(in, 2, 2 + FC_IDENTITY_VALUES_MAX);
    out->holder_name = unpack_text(in, arena);
    out->website = unpack_text(in, arena);
    for (uint32_t i = 2; i < fields; i++) {
        const char *number = unpack_text(in, arena);
        if (number)
            out->company_numbers.items[out->company_numbers.count++] = number;
    }
}

enum fc_err fc_service_row_holders(struct fc_call *call)
{
    struct fc_arena arena = {};
    struct fc_identities identities = {};
    struct fc_holder_matcher matcher = {.identities = &identities};
    const uint32_t count = fc_unpack_array(&call->in, 0, FC_ROW_HOLDERS_MAX);
    struct fc_register_row *rows = fc_arena_alloc(&arena, (count + 1) * sizeof *rows);
    for (uint32_t i = 0; rows && i < count; i++) {
        rows[i] = (struct fc_register_row){};
        unpack_row(&call->in, &arena, &rows[i]);
    }
    enum fc_err err = rows ? fc_call_ready(call) : FC_E_NOMEM;
    if (err == FC_OK) {
        matcher.ledger = fc_replica_ledger(call->replica);
        err = fc_identities_refresh(call->replica, &identities);
    }
    fc_json_array(fc_call_json(call), "holders");
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_hash holder = {};
        err = fc_holder_match(&matcher, &rows[i], &holder);
        fc_json_hash(fc_call_json(call), nullptr, &holder);
    }
    fc_holder_matcher_finish(&matcher);
    fc_identities_finish(&identities);
    fc_arena_finish(&arena);
    return err;
}

enum fc_err fc_service_linked_digest(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const struct fc_hash key_hash = fc_message_get_hash(&call->in);
    struct fc_hash digest = {{0}};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_offers_linked_digest(call->replica, &participant, &key_hash, &digest);
    fc_json_hash(fc_call_json(call), "digest", &digest);
    return err;
}

enum fc_err fc_service_mirrors(struct fc_call *call)
{
    struct fc_mirrors mirrors = {};
    struct fc_buf data = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_mirrors_in_force(call->replica, &mirrors);
    fc_mirrors_write(&mirrors, &data);
    fc_pack_array(&call->body, 1);
    fc_pack_bin(&call->body, fc_buf_span(&data));
    if (err == FC_OK)
        err = fc_buf_check(&data);
    fc_buf_finish(&data);
    fc_mirrors_finish(&mirrors);
    return err;
}
