/* Whole-store requests: verification, repair and backup. */
#include <stdlib.h>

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

/* The arguments are [repair] for the whole store, or [1, part, participant] for one step of a
 * repair (store/maintenance/repair_steps.h). The response is [[damage...], total count]. */
enum fc_err fc_service_verify(struct fc_call *call)
{
    bool repair = fc_unpack_uint(&call->in, 1) == 1;
    struct damage_report damages = {.call = call};
    enum fc_verify_part part = FC_VERIFY_ALL;
    struct fc_hash participant = {{0}};
    if (repair && call->arguments > 1) {
        part = (enum fc_verify_part)fc_unpack_uint(&call->in, FC_VERIFY_PARTS - 1);
        participant = fc_message_get_hash(&call->in);
    }

    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && part != FC_VERIFY_ALL)
        err = fc_replica_repair(call->replica, part, &participant, add_damage, &damages);
    else if (err == FC_OK)
        err = fc_replica_verify(call->replica, repair, add_damage, report_progress, &damages);
    if (err == FC_OK) {
        if (repair && damages.count > 0)
            call->service->changed = true;
        fc_pack_array(&call->body, 2);
        fc_pack_array(&call->body, damages.listed);
        fc_buf_append(&call->body, damages.items.data, damages.items.len);
        fc_pack_uint(&call->body, damages.count);
        err = fc_buf_check(&damages.items);
    }
    fc_buf_finish(&damages.items);
    return err;
}

enum fc_err fc_service_backup(struct fc_call *call)
{
    enum { PATH_BYTES_MAX = 4096 };
    struct fc_span path = fc_unpack_str(&call->in, PATH_BYTES_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (path.len == 0 || path.data[0] != '/') {
        fc_call_say(call, "the backup path must be absolute");
        return FC_E_ARG;
    }

    char *text = (char *)fc_span_dup(path);
    if (!text)
        return FC_E_NOMEM;
    err = fc_kv_backup(fc_replica_kv(call->replica), text);
    if (err == FC_OK)
        fc_pack_array(&call->body, 0);
    free(text);
    return err;
}

/* Refuses a COPY request. A running node streams the copy on a background thread
 * (node/daemon/loop/background_job.h), so it need not get here unless all of those are busy. A
 * stopped node does not support the request. */
enum fc_err fc_service_copy(struct fc_call *call)
{
    fc_call_say(call, "other backups of the store are in progress");
    return call->service->core ? FC_E_AGAIN : FC_E_ARG;
}
