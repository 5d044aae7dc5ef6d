/* Taking in records and documents. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/restricted/write_decision.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/signing.h"
#include "node/control/rpc/publisher_warnings.h"
#include "node/control/rpc/write_request.h"
#include "node/state/erasure/local_takedowns.h"
#include "node/state/home/author.h"
#include "node/state/home/submissions.h"
#include "node/state/pending/outbox.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/replica.h"

enum fc_err fc_service_submit_record(struct fc_call *call)
{
    struct fc_record record = {0};
    struct fc_span bytes = fc_unpack_bin(&call->in, FC_CARRY_BYTES_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_record_parse(bytes, &record);
    if (err == FC_OK && record.type == FC_RECORD_HEAD) {
        fc_call_say(call, "a head cannot be submitted without its operations: submit the delta");
        err = FC_E_ARG;
    } else if (err == FC_OK && record.type == FC_RECORD_APPLICATION) {
        fc_call_say(call, "an application must go to a governor, who runs fedcat review");
        err = FC_E_ARG;
    }
    if (err == FC_OK) {
        err = fc_replica_add_record(call->replica, bytes);
        call->service->changed = call->service->changed || err == FC_OK;
    }
    if (err == FC_OK)
        fc_outbox_add(call->service->home, &record);
    if (err == FC_OK && record.type == FC_RECORD_CHARTER)
        err = fc_early_lists_store(&call->service->early_lists, call->replica);
    if (err == FC_E_UNKNOWN && record.type == FC_RECORD_CARRY)
        err = fc_early_lists_add(&call->service->early_lists, bytes, call->now_ms);
    if (err == FC_OK || err == FC_E_KNOWN) {
        fc_pack_array(&call->body, 2);
        fc_message_put_hash(&call->body, &record.hash);
        fc_pack_uint(&call->body, (uint64_t)record.type);
        err = FC_OK;
    }
    return err;
}

struct batch {
    struct fc_author author;
    struct fc_message_condition condition;
    bool conditional;
    bool only_checks; /* its group, so it need not wait for a peer, but signs nothing */
    struct fc_op *ops;
    struct fc_content *contents;
    struct fc_write write; /* only its asker, audience and options */
    char group[FC_TEXT_BYTES_MAX + 1];
    struct fc_encrypted_batch encrypted;
};

static void batch_finish(struct batch *batch)
{
    free(batch->ops);
    free(batch->contents);
    fc_encrypted_batch_finish(&batch->encrypted);
}

/* Whether the entry is still as whoever asks knows it. */
static enum fc_err check_condition(struct fc_call *call, const struct batch *batch)
{
    const struct fc_message_condition *wanted = &batch->condition;
    struct fc_buf hold = {0};
    struct fc_entry entry;
    if (!batch->conditional)
        return FC_OK;
    enum fc_err err = fc_replica_entry(call->replica, &batch->author.participant, &wanted->key_hash,
                                       &hold, &entry);
    if (err == FC_E_MISSING) {
        err = fc_encrypted_entry(FC_CALL_GROUP_CONTEXT(call), &batch->author.participant,
                                 &wanted->key_hash, &entry);
    }
    bool there = err == FC_OK;
    if (there || err == FC_E_MISSING) {
        bool same = there == wanted->there &&
                    (!there || (fc_hash_eq(&entry.commitment, &wanted->commitment) &&
                                entry.status == wanted->status));
        err = same ? FC_OK : FC_E_STALE;
    }
    if (err == FC_E_STALE)
        fc_call_say(call, "the entry has changed since the request was made");
    fc_buf_finish(&hold);
    return err;
}

/* Turns the request into the operations to sign. */
static enum fc_err complete_batch(struct fc_call *call, struct batch *batch)
{
    struct fc_encrypted_batch *encrypted = &batch->encrypted;
    struct fc_publish_request request = {&batch->author, batch->write.asker, batch->write.audience};
    enum fc_err err = check_condition(call, batch);
    if (err == FC_OK)
        err = fc_write_decide(FC_CALL_GROUP_CONTEXT(call), &request, encrypted);
    if (err == FC_OK && batch->only_checks)
        err = FC_E_KNOWN;
    if (err != FC_OK) {
        fc_encrypted_batch_abandon(encrypted, call->service->home, &batch->author.participant);
        return err;
    }
    batch->author.ops = encrypted->ops;
    batch->author.op_count = encrypted->op_count;
    batch->author.contents = encrypted->contents;
    batch->author.content_count = encrypted->content_count;
    return FC_OK;
}

/* Every head passes here before it is signed or prepared, and takes the gate's date. Peers can
 * make that early, so the request keeps the wall clock, by which readers expire. */
static enum fc_err pass_gate(struct fc_call *call, struct batch *batch)
{
    char refusal[FC_SIGNING_TEXT_BYTES];
    enum fc_gate_work work = FC_GATE_COMMAND;
    const char *why = NULL;
    if (!call->service->gate.is_running)
        why = fc_submissions_refusal(call->service->home, call->replica, &batch->author.participant,
                                     batch->write.audience.group);
    else if (call->service->is_catching_up)
        why = fc_submissions_rollback_refusal(call->service->home, &batch->author.participant);
    if (why) {
        fc_call_say(call, "%s", why);
        return FC_E_DENIED;
    }
    batch->only_checks = batch->author.op_count == 0 && batch->write.audience.group &&
                         batch->write.audience.action == FC_GROUP_PUBLISH &&
                         fc_signing_awaits_peer(call->service);
    if (batch->write.accepts_unconfirmed || batch->only_checks)
        work = FC_GATE_FORCED;
    else if (batch->write.is_unattended)
        work = batch->author.heartbeat ? FC_GATE_UNATTENDED : FC_GATE_LOCAL;
    batch->author.now_ms = call->now_ms;
    enum fc_err err = fc_signing_admit(call->service, work, &batch->author.participant,
                                       &batch->author.now_ms, refusal);
    if (err != FC_OK)
        fc_call_say(call, "%s", refusal);
    return err;
}

static enum fc_err read_batch(struct fc_call *call, struct batch *batch)
{
    *batch = (struct batch){0};
    batch->author.participant = fc_message_get_hash(&call->in);
    batch->author.op_count = fc_unpack_array(&call->in, 0, FC_OPS_MAX);
    batch->ops = calloc(batch->author.op_count + 1, sizeof *batch->ops);
    if (!batch->ops)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < batch->author.op_count && call->in.err == FC_OK; i++)
        fc_message_get_op(&call->in, &batch->ops[i]);
    enum fc_err err =
        fc_message_get_contents(&call->in, &batch->contents, &batch->author.content_count);
    if (err == FC_OK && !fc_unpack_nil(&call->in)) {
        batch->conditional = true;
        fc_message_get_condition(&call->in, &batch->condition);
    }
    batch->write.asker = (enum fc_asker)fc_unpack_uint(&call->in, FC_ASKER_FORCING);
    batch->write.puts_set_status = fc_unpack_uint(&call->in, 1) == 1;
    batch->write.is_unattended = fc_unpack_uint(&call->in, 1) == 1;
    batch->write.accepts_unconfirmed = fc_unpack_uint(&call->in, 1) == 1;
    fc_audience_get(&call->in, batch->group, &batch->write.audience);
    batch->author.puts_set_status = batch->write.puts_set_status;
    batch->author.ops = batch->ops;
    batch->author.contents = batch->contents;
    batch->author.heartbeat =
        batch->author.op_count == 0 && !fc_audience_is_set(&batch->write.audience);
    if (err == FC_OK)
        err = fc_call_ready(call);
    return err == FC_OK ? pass_gate(call, batch) : err;
}

static enum fc_err no_key(struct fc_call *call, enum fc_err err)
{
    if (err == FC_E_PASSPHRASE)
        fc_call_say(call, "the participant's feed key is passphrase-protected");
    return err == FC_E_MISSING ? FC_E_NO_KEY : err;
}

static enum fc_err find_key(struct fc_call *call, const struct fc_hash *participant,
                            struct fc_author_key *key)
{
    struct fc_participant owner;
    struct fc_feed feed;
    enum fc_err err = fc_ledger_participant(fc_replica_ledger(call->replica), participant, &owner);
    if (err != FC_OK)
        return err;
    bool held = fc_replica_feed_kept(call->replica, participant, &feed) == FC_OK;
    return no_key(call, fc_author_key_find(call->service->home, call->service->key_places,
                                           &owner.certificate->certificate.feed_key,
                                           held ? &feed.head_hash : NULL, key));
}

/* The last signed delta may be missing after a crash or a failed write. It comes first, because
 * conditions and groups depend on it. */
static enum fc_err resume(struct fc_call *call, const struct batch *batch,
                          const struct fc_author_key *key)
{
    uint64_t arrivals = fc_replica_arrival_mark(call->replica).index;
    enum fc_err err =
        fc_author_resume(call->replica, &batch->author.participant, key, call->now_ms);
    if (err == FC_OK && fc_replica_arrival_mark(call->replica).index != arrivals)
        call->service->changed = true;
    return err;
}

/* Signs and applies the batch. If it changes nothing, `*made` has the feed's version. */
static enum fc_err sign_batch(struct fc_call *call, struct batch *batch, struct fc_author_key *key,
                              struct fc_signed_change *made)
{
    const struct fc_hash *participant = &batch->author.participant;
    const struct fc_counter_state *last = fc_counter_state(key->counter);
    const uint64_t serial = last->serial;
    uint32_t ops = 0;
    enum fc_err err = complete_batch(call, batch);
    if (err == FC_OK)
        err = fc_author_sign(call->replica, &batch->author, key, &made->version, &ops);
    made->ops = ops > batch->encrypted.extra_count ? ops - batch->encrypted.extra_count : 0;
    if (last->serial != serial) {
        call->service->signed_change = (struct fc_signed_change){last->version, made->ops};
        if (err != FC_OK)
            fc_call_say(call, FC_OUTCOME_UNKNOWN, fc_err_text(err));
    } else if (err != FC_OK && ops == 0) { /* nothing reached the key */
        fc_encrypted_batch_abandon(&batch->encrypted, call->service->home, participant);
    }
    if (err == FC_E_KNOWN) {
        struct fc_feed feed;
        err = fc_replica_feed_kept(call->replica, participant, &feed);
        made->version = err == FC_OK ? feed.version : 0;
        err = err == FC_E_MISSING ? FC_OK : err;
    }
    if (err == FC_OK && batch->encrypted.is_checked) {
        batch->encrypted.check.version = made->version;
        fc_group_checks_add(call->service->group_checks, &batch->encrypted.check);
    }
    return err;
}

enum fc_err fc_service_author(struct fc_call *call)
{
    struct batch batch;
    struct fc_author_key key = {0};
    struct fc_signed_change made = call->service->signed_change;
    enum fc_err err = read_batch(call, &batch);
    if (err == FC_OK)
        err = find_key(call, &batch.author.participant, &key);
    if (err == FC_OK)
        err = resume(call, &batch, &key);
    if (err == FC_OK && made.version == 0)
        err = sign_batch(call, &batch, &key, &made);
    if (err == FC_OK) {
        fc_publisher_warnings_say(call, &batch.author.participant);
        call->service->changed |= call->service->signed_change.version > 0;
        fc_pack_array(&call->body, 2);
        fc_pack_uint(&call->body, made.version);
        fc_pack_uint(&call->body, made.ops);
    }
    fc_author_key_finish(&key);
    batch_finish(&batch);
    return err;
}

struct capturing {
    struct fc_buf *out;
    uint32_t extra_count; /* of the operations that the node added */
};

/* Takes what would be signed, and refuses to sign: the replica stays as it was. */
static enum fc_err capture(void *ctx, struct fc_span head_body, struct fc_span delta_ops,
                           const struct fc_content *contents, uint32_t count, struct fc_buf *record)
{
    const struct capturing *capturing = ctx;
    struct fc_buf *out = capturing->out;
    (void)record;
    fc_pack_array(out, 4);
    fc_pack_bin(out, head_body);
    fc_pack_bin(out, delta_ops);
    fc_message_put_contents(out, contents, count);
    fc_pack_uint(out, capturing->extra_count);
    enum fc_err err = fc_buf_check(out);
    return err == FC_OK ? FC_E_CLOSED : err;
}

enum fc_err fc_service_prepare(struct fc_call *call)
{
    struct batch batch;
    fc_version version;
    enum fc_err err = read_batch(call, &batch);
    if (err == FC_OK)
        err = complete_batch(call, &batch);
    if (err == FC_OK && batch.encrypted.is_checked && !batch.encrypted.uses_groups)
        fc_group_checks_add(call->service->group_checks, &batch.encrypted.check);
    if (err == FC_OK) {
        struct capturing capturing = {&call->body, batch.encrypted.extra_count};
        batch.author.ctx = &capturing;
        batch.author.sign = capture;
        err = fc_replica_author(call->replica, &batch.author, &version);
        err = err == FC_E_CLOSED ? FC_OK : err;
    }
    if (err != FC_OK) {
        fc_encrypted_batch_abandon(&batch.encrypted, call->service->home,
                                   &batch.author.participant);
    }
    batch_finish(&batch);
    return err;
}

enum fc_err fc_service_takedown_local(struct fc_call *call)
{
    struct fc_hash participant = fc_message_get_hash(&call->in);
    struct fc_hash key_hash = fc_message_get_hash(&call->in);
    struct fc_span reason = fc_unpack_str(&call->in, FC_TEXT_BYTES_MAX);
    bool on = fc_unpack_uint(&call->in, 1) == 1;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_local_takedowns_set(call->service->home, call->replica,
                                     &(struct fc_entry_id){participant, key_hash}, reason, on);
    if (err == FC_OK) {
        call->service->changed = true;
        fc_pack_array(&call->body, 0);
    }
    return err;
}

enum fc_err fc_service_pin(struct fc_call *call)
{
    struct fc_hash charter = fc_message_get_hash(&call->in);
    const bool when_held = fc_unpack_uint(&call->in, 1) == 1;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = when_held ? fc_replica_pin_when_held(call->replica, &charter)
                        : fc_replica_pin(call->replica, &charter);
    if (err == FC_OK) {
        call->service->changed = true;
        fc_pack_array(&call->body, 0);
    }
    return err;
}
