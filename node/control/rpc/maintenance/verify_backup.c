/* Whole-store requests: verification, repair and backup. */
#include "node/control/rpc/call.h"
#include "store/maintenance/repair_steps.h"

struct damage_report {
    struct fc_call *call;
    struct fc_buf items;
    uint32_t listed; /* the number of `items` */
    uint64_t count;  /* including those that are not listed */
};

static void add_damage(void *ctx, const struct fc_damage *damage)
{
    enum { LISTED_MAX = 1000 };
    struct damage_report *damages = ctx;
    damages->count++;
    if (damages->listed == LISTED_MAX)
        return;
    damages->listed++;
    fc_pack_array(&damages->items, 4);
    fc_pack_str(&damages->items, fc_span_str(damage->text));
    fc_message_put_hash(&damages->items, &damage->participant);
    fc_message_put_hash(&damages->items, &damage->key_hash);
    fc_pack_uint(&damages->items, damage->repaired);
}

static void report_progress(void *ctx, const struct fc_verify_progress *position)
{
    struct damage_report *damages = ctx;
    const struct fc_service *service = damages->call->service;
    if (service->progress)
        service->progress(service->progress_ctx, position->done, position->total);
}

/* Unless the work ended with an error, writes the response [[damage...], total count]. Frees the
 * report. */
static enum fc_err end_report(struct damage_report *damages, bool repaired, enum fc_err err)
{
    struct fc_call *call = damages->call;
    if (err == FC_OK) {
        if (repaired && damages->count > 0)
            call->service->changed = true;
        fc_pack_array(&call->body, 2);
        fc_pack_array(&call->body, damages->listed);
        fc_buf_append(&call->body, damages->items.data, damages->items.len);
        fc_pack_uint(&call->body, damages->count);
        err = fc_buf_check(&damages->items);
    }
    fc_buf_finish(&damages->items);
    return err;
}

enum fc_err fc_service_verify(struct fc_call *call)
{
    const bool repair = fc_unpack_uint(&call->in, 1) == 1;
    struct damage_report damages = {.call = call};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_replica_verify(call->replica, repair, add_damage, report_progress, &damages);
    return end_report(&damages, repair, err);
}

enum fc_err fc_service_repair_part(struct fc_call *call)
{
    const enum fc_verify_part part =
        (enum fc_verify_part)fc_unpack_uint(&call->in, FC_VERIFY_PARTS - 1);
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    struct damage_report damages = {.call = call};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && part == FC_VERIFY_ALL)
        err = FC_E_ARG;
    if (err == FC_OK)
        err = fc_replica_repair(call->replica, part, &participant, add_damage, &damages);
    return end_report(&damages, true, err);
}

/* Refuses a COPY request. A running node streams the copy on a background thread
 * (node/daemon/loop/background_job.h), so it need not get here unless all of those are busy. A
 * stopped node does not support the request. */
enum fc_err fc_service_copy(struct fc_call *call)
{
    fc_call_say(call, "other backups of the store are in progress");
    return call->service->core ? FC_E_AGAIN : FC_E_ARG;
}
