/* The requests with which `fedcat repair` continues a feed (node/state/home/feed_skip.h). The node
 * prepares the head, and the command signs it, because the key may need a passphrase. */
#include "net/core/offered_heads.h"
#include "net/exchange/forks.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/signing.h"
#include "node/state/home/feed_skip.h"
#include "node/state/home/foreign_heads.h"

enum fc_err fc_service_offered(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    enum fc_err offered = FC_OK;
    if (call->service->core)
        offered = fc_offered_heads_check(call->service->core, &participant);
    fc_json_bool(fc_call_json(call), "other_branch", offered == FC_E_CONTESTED);
    fc_json_bool(fc_call_json(call), "future_version", offered == FC_E_FUTURE);
    return FC_OK;
}

/* The person's confirmation covers only the head that was shown to them. */
static enum fc_err check_may_skip(struct fc_call *call, const struct fc_hash *participant,
                                  const struct fc_hash *shown_head)
{
    const struct fc_service *service = call->service;
    char reason[FC_SIGNING_TEXT_BYTES];
    struct fc_feed feed;
    if (!service->core)
        return FC_E_CLOSED;
    if (!fc_signing_check(service, FC_GATE_UNATTENDED).is_allowed) {
        fc_call_say(call, "signing is paused: %s", fc_signing_reason(service, reason));
        return FC_E_DENIED;
    }
    if (fc_foreign_heads_prevent_signing(service->home, call->replica, participant)) {
        fc_call_say(call, "the governors gave the feed to another key");
        return FC_E_DENIED;
    }
    const enum fc_err err = fc_replica_feed(call->replica, participant, &feed);
    if (err != FC_OK)
        return err;
    /* A fork is the only head on offer that this node will never fetch. */
    const enum fc_err offered = fc_offered_heads_check(service->core, participant);
    if (!fc_hash_eq(&feed.head_hash, shown_head) ||
        (offered != FC_OK && offered != FC_E_CONTESTED)) {
        fc_call_say(call, "another version has arrived meanwhile, so its key may be in use "
                          "elsewhere. Run fedcat repair again to see it");
        return FC_E_STALE;
    }
    return FC_OK;
}

/* The highest sequence number in the incarnation of `stored` that the key is known to have used. */
static uint64_t highest_sequence(const struct fc_call *call, const struct fc_hash *participant,
                                 fc_version stored, fc_version last_signed)
{
    const fc_version others[] = {last_signed, fc_forks_version(call->service->core, participant)};
    fc_version highest = stored;
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (fc_version_incarnation(others[i]) == fc_version_incarnation(stored) &&
            others[i] > highest)
            highest = others[i];
    return fc_version_seq(highest);
}

/* Takes what would be signed, and refuses to sign, so that the replica stays as it was. */
static enum fc_err capture(void *ctx, struct fc_span head_body, struct fc_span delta_ops,
                           const struct fc_content *contents, uint32_t count, struct fc_buf *record)
{
    struct fc_buf *out = ctx;
    (void)contents, (void)count, (void)record;
    fc_pack_array(out, 2);
    fc_pack_bin(out, head_body);
    fc_pack_bin(out, delta_ops);
    return out->failed ? FC_E_NOMEM : FC_E_CLOSED;
}

enum fc_err fc_service_prepare_skip(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const struct fc_hash shown_head = fc_message_get_hash(&call->in);
    const fc_version last_signed = fc_unpack_uint(&call->in, UINT64_MAX);
    fc_version stored = 0, version;
    struct fc_hash hash;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = check_may_skip(call, &participant, &shown_head);
    if (err == FC_OK)
        err = fc_replica_highest_head(call->replica, &participant, &stored, &hash);
    if (err != FC_OK)
        return err;

    const struct fc_author author = {
        .participant = participant,
        .heartbeat = true,
        .skip_to = fc_skip_sequence(call->now_ms,
                                    highest_sequence(call, &participant, stored, last_signed)),
        .now_ms = call->now_ms,
        .ctx = &call->body,
        .sign = capture};
    if (author.skip_to == 0) {
        fc_call_say(call, "its version numbers are too high to skip, so it needs a new key");
        return FC_E_BOUND;
    }
    err = fc_replica_author(call->replica, &author, &version);
    return err == FC_E_CLOSED ? FC_OK : err;
}
