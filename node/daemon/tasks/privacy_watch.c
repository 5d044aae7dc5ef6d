#include "node/daemon/tasks/privacy_watch.h"

#include "net/core/core.h"
#include "node/control/rpc/health.h"
#include "node/state/home/restored.h"
#include "store/core/ledger/pins.h"
#include "store/core/rules/privacy.h"

enum { RETRY_US = 10 * 1000 * 1000 };

static bool has_feeds(const struct fc_service *service)
{
    struct fc_digest digest;
    return fc_replica_digest(service->replica, &digest) == FC_OK && digest.feeds > 0;
}

/* Whether the store has never been in service, and so may lack the privacy rule. `has_state_file`
 * says whether privacy.json exists. Earlier releases did not write that file, so without it, a
 * store counts as established if it has feeds and this node's descriptor. */
static bool is_new_store(const struct fc_service *service, bool has_state_file)
{
    struct fc_node self;
    if (!has_feeds(service))
        return true;
    if (has_state_file)
        return false;
    return fc_ledger_node(fc_replica_ledger(service->replica), &service->node_key, &self) !=
               FC_OK ||
           !self.descriptor;
}

void fc_privacy_watch_init(struct fc_privacy_watch *watch, const struct fc_service *service,
                           const struct fc_log *log, enum fc_config_privacy setting)
{
    struct fc_privacy_state *state = &watch->state;
    const uint64_t epoch = fc_replica_arrival_mark(service->replica).epoch;
    *watch = (struct fc_privacy_watch){.service = service, .log = log};
    watch->shared.node_key = service->node_key;
    const bool has_state_file = fc_privacy_state_load(service->home, state);
    /* The epoch is a number that identifies the store's log of arrived records, and the saved state
     * uses it to recognise its store. If it differs, the store may have been replaced. A new or
     * restored store is treated as private until it has synced. */
    if (!has_state_file || state->store_epoch != epoch) {
        state->awaiting_sync = state->awaiting_sync || fc_restored_pending(service->home) ||
                               is_new_store(service, has_state_file);
        state->store_epoch = epoch;
        watch->unsaved = true;
    }
    fc_privacy_watch_run(watch, setting, 0);
}

/* Whether the node has caught up far enough to know the governors' privacy rule. */
static bool knows_privacy_rule(const struct fc_service *service)
{
    struct fc_core_status status;
    if (fc_health_is_in_sync(service))
        return true;
    fc_core_get_status(service->core, &status);
    /* Without a sync, the operator's word is enough: `fedcat restore --caught-up` declares the
     * restored store complete. That counts only while no peer is connected (`open`) and may still
     * be filling the store. */
    return status.open == 0 && fc_restored_accepted(service->home) && has_feeds(service);
}

/* Remembers the latest settled charter under which this node has seen the federation public. A
 * privacy rule that turns up later under an older charter is then ignored, so retired governors
 * cannot make this node private. Charter 1 has no older one, so it is not remembered. */
static void remember_public_charter(const struct fc_service *service,
                                    struct fc_privacy_state *state)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    const uint64_t version = fc_ledger_settled_version(ledger);
    if (state->rule_on) {
        state->public_charter = (struct fc_hash){{0}};
    } else if (version > 1 && !state->awaiting_sync) {
        const struct fc_hash *settled = &fc_ledger_charter_version(ledger, version)->record.hash;
        if (!fc_hash_eq(settled, &state->public_charter) && fc_health_is_in_sync(service))
            state->public_charter = *settled;
    }
}

static bool differs(const struct fc_privacy_state *a, const struct fc_privacy_state *b)
{
    return memcmp(&a->last_on, &b->last_on, sizeof a->last_on) != 0 ||
           !fc_hash_eq(&a->public_charter, &b->public_charter) || a->rule_on != b->rule_on ||
           a->awaiting_sync != b->awaiting_sync || a->setting != b->setting;
}

static void log_change(struct fc_privacy_watch *watch)
{
    const struct fc_privacy_state *state = &watch->state;
    const char *text = fc_privacy_state_text(state);
    if (text != watch->logged) /* the texts are static, so their addresses identify them */
        fc_log_say(watch->log,
                   text && state->setting == FC_PRIVACY_NEVER ? FC_LOG_WARNING : FC_LOG_INFO,
                   "privacy: %s", text ? text : "anyone can read");
    watch->logged = text;
}

void fc_privacy_watch_run(struct fc_privacy_watch *watch, enum fc_config_privacy setting,
                          uint64_t now_us)
{
    const struct fc_service *service = watch->service;
    const struct fc_hash federation = fc_replica_federation(service->replica);
    const struct fc_privacy_state before = watch->state;
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    /* Decide from the ledger and from what this node remembers, because the store may have lost a
     * rule that turned privacy on. `rule.last` is the latest such rule, and `rule.by_memory` says
     * that it is no longer in the ledger. */
    const struct fc_privacy_memory memory = fc_privacy_state_memory(&before, ledger);
    const struct fc_privacy_rule rule = fc_privacy_rule(ledger, &federation, &memory);

    struct fc_privacy_state *state = &watch->state;
    state->last_on = rule.last;
    state->rule_on = rule.on;
    state->awaiting_sync = before.awaiting_sync && !knows_privacy_rule(service);
    state->setting = setting;
    remember_public_charter(service, state);

    watch->shared.on_by_memory = rule.by_memory;
    watch->shared.public_version = fc_privacy_state_memory(state, ledger).public_version;
    watch->shared.waiting = state->awaiting_sync;
    watch->unsaved = watch->unsaved || differs(state, &before);
    if (now_us > 0) /* 0 comes from init, which precedes the node's first log line */
        log_change(watch);

    if (!watch->unsaved || now_us < watch->retry_us)
        return;
    enum fc_err err = fc_privacy_state_save(service->home, state);
    if (err != FC_OK && watch->retry_us == 0)
        fc_log_say(watch->log, FC_LOG_WARNING, "cannot write privacy.json: %s", fc_err_text(err));
    watch->unsaved = err != FC_OK;
    watch->retry_us = err == FC_OK ? 0 : now_us + RETRY_US;
}
