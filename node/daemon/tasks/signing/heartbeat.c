#include "node/daemon/tasks/signing/heartbeat.h"

#include "node/control/rpc/write_request.h"
#include "node/state/home/heartbeat_due.h"
#include "node/state/home/keyfile.h"

static void end_round(struct fc_heartbeats *heartbeats)
{
    fc_home_names_free(heartbeats->names, heartbeats->count);
    heartbeats->names = nullptr;
    heartbeats->count = heartbeats->next = 0;
}

void fc_heartbeats_finish(struct fc_heartbeats *heartbeats)
{
    end_round(heartbeats);
}

/* Signs a heartbeat, which is a write without operations. Only an error of the store (`err`) is
 * returned. If the write is refused, `code` says why, and the refusal is logged. FC_E_COUNTER gets
 * a warning, because the key's record of what it has signed then disagrees with the feed. */
static enum fc_err sign_heartbeat(const struct fc_heartbeats *heartbeats,
                                  const struct fc_hash *participant, const char *name,
                                  uint64_t now_ms)
{
    const struct fc_write write = {.asker = FC_ASKER_OWNER, .participant = *participant};
    enum fc_err code, err = fc_write_run(heartbeats->service, &write, now_ms, &code);
    if (err == FC_OK && code != FC_OK) {
        fc_log_say(heartbeats->log, code == FC_E_COUNTER ? FC_LOG_WARNING : FC_LOG_DEBUG,
                   "no heartbeat for the feed of key %s: %s", name, fc_err_text(code));
    }
    return err;
}

/* Signs the heartbeats that are due for each participant with this feed key. Skips a key that needs
 * a passphrase. */
static enum fc_err check_key(struct fc_heartbeats *heartbeats, const char *name, uint64_t now_ms)
{
    struct fc_replica *replica = heartbeats->service->replica;
    struct fc_participant owner;
    struct fc_keyfile key;
    if (fc_home_key_read(heartbeats->service->home, "feed", name, &key) != FC_OK || key.sealed)
        return FC_OK;
    /* `skip` steps through the key's owners, and FC_E_MISSING follows the last. */
    for (size_t skip = 0;; skip++) {
        enum fc_err err =
            fc_feed_owners_find(fc_replica_ledger(replica), &key.public_key, skip, &owner);
        if (err == FC_OK && fc_heartbeat_is_due(replica, &owner, now_ms))
            err = sign_heartbeat(heartbeats, &owner.id, name, now_ms);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err;
    }
}

enum fc_err fc_heartbeats_run(struct fc_heartbeats *heartbeats, uint64_t now_ms)
{
    enum fc_err err = FC_OK;
    if (heartbeats->next == heartbeats->count) {
        end_round(heartbeats);
        err =
            fc_home_keys(heartbeats->service->home, "feed", &heartbeats->names, &heartbeats->count);
    }
    if (err != FC_OK) {
        end_round(heartbeats);
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    for (size_t i = 0;
         i < FC_HEARTBEATS_KEYS && heartbeats->next < heartbeats->count && err == FC_OK; i++)
        err = check_key(heartbeats, heartbeats->names[heartbeats->next++], now_ms);
    return err;
}
