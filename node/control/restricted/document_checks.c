#include "node/control/restricted/document_checks.h"

#include "node/formats/vc_proofs/status_list.h"
#include "store/derived/offers/exchange.h"
#include "store/derived/offers/label.h"

/* -- older versions ---------------------------------------------------------------------------- */

/* A list that is dated in the future blocks no other. */
static enum fc_err check_status_list(struct fc_span held, struct fc_span next, uint64_t now_ms,
                                     struct fc_error *reason)
{
    const uint64_t held_ms = fc_status_list_since_ms(held);
    const uint64_t next_ms = held_ms > 0 && held_ms <= now_ms ? fc_status_list_since_ms(next) : 0;
    if (next_ms == 0 || next_ms >= held_ms)
        return FC_OK;
    return fc_error_set(reason, FC_E_STALE,
                        "the status list is older than the published one, and could undo its "
                        "revocations: sign it again with a later validFrom");
}

enum fc_err fc_rewrite_check_order(const struct fc_group_rewrite *rewrite,
                                   const struct fc_rewrite_target *target)
{
    const struct fc_group_context *context = &rewrite->owner.context;
    const struct fc_span next = target->content->bytes;
    const bool is_rates = fc_span_eq(target->op->key, fc_span_str(FC_RATES_KEY));
    /* A JWT begins with "eyJ", also in its envelope. */
    if (!is_rates && !fc_span_contains(next, "encodedList") && !fc_span_contains(next, "eyJ"))
        return FC_OK;

    struct fc_buf held = {};
    struct fc_error reason;
    enum fc_err err = FC_OK;
    if (fc_replica_content(context->replica, &rewrite->owner.participant, &target->op->key_hash,
                           &held) == FC_OK &&
        !fc_span_eq(fc_buf_span(&held), next))
        err = (is_rates ? fc_exchange_check_order : check_status_list)(fc_buf_span(&held), next,
                                                                       context->now_ms, &reason);
    fc_buf_finish(&held);
    return err == FC_OK ? FC_OK : fc_group_owner_fail(&rewrite->owner, FC_E_ARG, "%s", reason.text);
}

/* -- labels ------------------------------------------------------------------------------------ */

static enum fc_err check_listed(struct fc_group_rewrite *rewrite, const char *id)
{
    struct fc_entry entry;
    if (!id)
        return FC_OK;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(id));
    const struct fc_restricted_id opaque = fc_group_owner_offer_id(&rewrite->owner, &key_hash);
    const struct fc_hash opaque_hash = fc_key_hash(fc_span_str(opaque.text));
    const enum fc_err err = fc_group_owner_entry(&rewrite->owner, &opaque_hash, &entry);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    return fc_group_owner_fail(
        &rewrite->owner, FC_E_ARG,
        "the label lists a restricted offer, and would reveal its ID: name a "
        "group with --for, or say --public (over HTTP, for=GROUP or "
        "public=true)");
}

enum fc_err fc_rewrite_check_labels(struct fc_group_rewrite *rewrite, struct fc_span document)
{
    struct fc_arena arena = {};
    struct fc_signed_credentials credentials = {};
    if (!rewrite->owner.has_index || rewrite->owner.index_err != FC_OK ||
        !fc_label_may_be_in(document))
        return FC_OK;
    enum fc_err err = fc_signed_credentials_read(document, &arena, &credentials);
    const uint32_t count = err == FC_OK ? credentials.count : 0;
    err = err == FC_E_NOMEM ? err : FC_OK;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_label label;
        if (fc_label_read(&credentials.items[i], &arena, &label) != FC_OK)
            continue;
        err = check_listed(rewrite, label.subject);
        for (uint32_t item = 0; item < label.item_count && err == FC_OK; item++)
            err = check_listed(rewrite, label.items[item].id);
    }
    fc_arena_finish(&arena);
    return err;
}
