#include "node/control/conditions/internal.h"
#include "node/control/reports/status.h"
#include "node/control/rpc/call.h"

/* A set of conditions has a bit for each. */
#define OF(id) (1ULL << FC_CONDITION_##id)
static_assert(FC_CONDITION_COUNT <= 64, "a set of conditions is a uint64_t");

static const struct {
    enum fc_err (*run)(const struct fc_condition_check *check);
    const char *subject;
    uint64_t unknown_on_failure; /* the conditions that it may miss if it fails */
} checks[] = {
    {fc_conditions_check_network, "the peers", 0},
    {fc_conditions_check_mirror, "the triple store's mirror", OF(MIRROR_FAILING)},
    {fc_conditions_check_storage, "the disk", OF(ERASURE_OVERDUE) | OF(NO_ROOM_FOR_ERASURE)},
    {fc_conditions_check_waiting_feeds, "the feeds that wait for disk space",
     OF(NO_ROOM) | OF(NO_ROOM_AT_ALL)},
    {fc_conditions_check_membership, "the membership", OF(ENTRIES_BLOCKED)},
    {fc_conditions_check_findings, "the governors' records",
     OF(CHARTER_MISSING) | OF(RIVAL_CHARTER) | OF(GOVERNANCE_SPLIT) | OF(PRIVACY_RULE_DOUBTFUL) |
         OF(KEYS_IMPOSED) | OF(NODE_CLAIMED)},
    {fc_conditions_check_decisions, "the pending decisions",
     OF(DECISIONS_PENDING) | OF(FORWARDING_FAILING)},
    {fc_conditions_check_keys, "the keys",
     OF(KEY_CANNOT_SIGN) | OF(READING_KEY_MISSING) | OF(GROUPS_UNCONFIRMED) |
         OF(KEYS_NOT_EXPORTED)},
    {fc_conditions_check_groups, "the groups", OF(GROUPS_OUT_OF_DATE)},
    {fc_conditions_check_sources, "the sources",
     OF(SOURCE_PAUSED) | OF(SOURCE_FAILING) | OF(SOURCE_NEEDS_DECISION)},
};

/* The conditions that depend on settings, and so are unknown while fedcat.yaml is invalid. */
static constexpr uint64_t configured = OF(BACKUP_OLD) | OF(ERASURE_OVERDUE) | OF(RENEWALS_WAITING);

/* Returns the conditions that are unknown because a check failed. */
static uint64_t run_checks(const struct fc_condition_inputs *inputs, const struct fc_config *config,
                           struct fc_conditions *out)
{
    const struct fc_condition_check check = {.home = inputs->home,
                                             .replica = inputs->replica,
                                             .board = inputs->board,
                                             .status = inputs->status,
                                             .config = config,
                                             .now_ms = inputs->status->now_ms,
                                             .out = out};
    uint64_t unknown = 0;
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        const enum fc_err err = checks[i].run(&check);
        if (err == FC_OK)
            continue;
        fc_conditions_add(out, FC_CONDITION_TASK_FAILING, "cannot check %s: %s", checks[i].subject,
                          fc_err_text(err));
        unknown |= checks[i].unknown_on_failure;
    }
    return unknown;
}

/* A failed check proves nothing, so the conditions in `unknown` stay as they were last known. */
static void keep_unknown(struct fc_board *board, uint64_t unknown, struct fc_conditions *out)
{
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        if (!((unknown >> i) & 1) || out->of[i].count > 0)
            continue;
        const uint64_t count = fc_board_last_count(board, i);
        if (count > 0) {
            fc_conditions_add(out, i, "found earlier, and cannot be checked now");
            fc_conditions_add_count(out, i, count - 1);
        }
    }
}

void fc_conditions_collect(const struct fc_condition_inputs *inputs, struct fc_conditions *out)
{
    struct fc_config *config = nullptr;
    uint64_t unknown = 0;
    enum fc_err err = fc_config_load(inputs->home, &config, nullptr);
    if (err == FC_E_IO || err == FC_E_NOMEM) {
        /* Without memory or file descriptors, other files may read as empty. */
        fc_conditions_add(out, FC_CONDITION_TASK_FAILING, "cannot read fedcat.yaml: %s",
                          fc_err_text(err));
        unknown = UINT64_MAX;
    }
    if (err != FC_OK) {
        unknown |= configured;
        err = fc_config_default(&config);
    }
    fc_board_read(inputs->board, out);
    if (err == FC_OK) {
        unknown |= run_checks(inputs, config, out);
    } else {
        fc_conditions_add(out, FC_CONDITION_TASK_FAILING, "%s", fc_err_text(err));
        unknown = UINT64_MAX;
    }
    keep_unknown(inputs->board, unknown, out);
    fc_config_free(config);
}

enum fc_err fc_conditions_of_service(struct fc_service *service, uint64_t now_ms,
                                     struct fc_conditions *out)
{
    struct fc_snapshot own = {};
    struct fc_node_status status;
    if (!service->home)
        return FC_E_MISSING;
    enum fc_err err = service->snapshot ? FC_OK : fc_snapshot_make(service, &own);
    if (err == FC_OK)
        err = fc_node_status_read(service, service->snapshot ? service->snapshot : &own, now_ms,
                                  &status);
    if (err == FC_OK)
        fc_conditions_collect(
            &(struct fc_condition_inputs){service->home, service->replica, service->board, &status},
            out);
    fc_snapshot_finish(&own);
    return err;
}

enum fc_err fc_service_conditions(struct fc_call *call)
{
    struct fc_conditions conditions = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_conditions_of_service(call->service, call->now_ms, &conditions);
    if (err == FC_OK)
        fc_conditions_json(fc_call_json(call), "conditions", &conditions);
    fc_conditions_finish(&conditions);
    return err;
}
