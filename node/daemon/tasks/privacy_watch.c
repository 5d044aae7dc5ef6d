#include "node/daemon/tasks/privacy_watch.h"

#include "net/core/core.h"
#include "node/state/home/restored.h"
#include "store/core/rules/privacy.h"

enum { RETRY_US = 10 * 1000 * 1000 };

static bool has_feeds(const struct fc_service *service)
{
    struct fc_digest digest;
    return fc_replica_digest(service->replica, &digest) == FC_OK && digest.feeds > 0;
}

/* A store that an earlier release has run with has feeds and this node's descriptor. */
static bool is_new_store(const struct fc_service *service, bool has_run)
{
    struct fc_node self;
    if (!has_feeds(service))
        return true;
    return !has_run && (fc_ledger_node(fc_replica_ledger(service->replica), &service->node_key,
                                       &self) != FC_OK ||
                        !self.descriptor);
}

void fc_privacy_watch_init(struct fc_privacy_watch *watch, const struct fc_service *service,
                           const struct fc_log *log, enum fc_config_privacy setting)
{
    struct fc_privacy_state *state = &watch->state;
    const uint64_t epoch = fc_replica_arrival_mark(service->replica).epoch;
    *watch = (struct fc_privacy_watch){.service = service, .log = log};
    watch->shared.node_key = service->node_key;
    const bool has_run = fc_privacy_state_load(service->home, state);
    if (!has_run || state->epoch != epoch) {
        state->waiting =
            state->waiting || fc_restored_pending(service->home) || is_new_store(service, has_run);
        state->epoch = epoch;
        watch->unsaved = true;
    }
    fc_privacy_watch_run(watch, setting, 0);
}

static bool has_the_rules(const struct fc_service *service)
{
    struct fc_core_status status;
    fc_core_get_status(service->core, &status);
    if (status.in_sync_with > 0 || !service->expects_peers)
        return !fc_restored_pending(service->home);
    /* `restore --caught-up` vouches for the restored store, not for one that peers are filling. */
    return status.open == 0 && fc_restored_accepted(service->home) && has_feeds(service);
}

static void log_change(struct fc_privacy_watch *watch)
{
    const struct fc_privacy_state *state = &watch->state;
    const char *text = fc_privacy_state_text(state);
    if (text != watch->logged)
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
    const struct fc_privacy_rule rule =
        fc_privacy_rule(fc_replica_ledger(service->replica), &federation, before.on_serial);
    struct fc_privacy_state *state = &watch->state;
    state->on_serial = rule.on_serial;
    state->rule_on = fc_privacy_rule_is_on(rule);
    state->waiting = before.waiting && !has_the_rules(service);
    state->setting = setting;
    watch->shared.on_serial = state->on_serial;
    watch->shared.waiting = state->waiting;
    watch->unsaved = watch->unsaved || state->on_serial != before.on_serial ||
                     state->rule_on != before.rule_on || state->waiting != before.waiting ||
                     state->setting != before.setting;
    if (now_us > 0) /* not before the line that the node is running */
        log_change(watch);
    if (!watch->unsaved || now_us < watch->retry_us)
        return;
    enum fc_err err = fc_privacy_state_save(service->home, state);
    if (err != FC_OK && watch->retry_us == 0)
        fc_log_say(watch->log, FC_LOG_WARNING, "cannot write privacy.json: %s", fc_err_text(err));
    watch->unsaved = err != FC_OK;
    watch->retry_us = err == FC_OK ? 0 : now_us + RETRY_US;
}
