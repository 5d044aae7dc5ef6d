/* Explains why a node has no peers, for `status` and the log. */
#include "node/daemon/tasks/bootstrapper.h"

#include "node/control/rpc/health.h"
#include "node/os/clock.h"
#include "node/state/home/revocation.h"

enum {
    UNTRIED_TIMEOUT_US = 10 * 1000 * 1000, /* for peers not tried yet, once others have failed */
    LOG_INTERVAL_US = 60 * 1000 * 1000,
};

struct problem {
    const char *name, *text, *remedy;
};

static const struct problem
    no_addresses = {"no addresses", "this node knows no peer and no DNS seed",
                    "unless it is the federation's first node, run fedcat join with a member's "
                    "URL, a bootstrap file or a DNS seed"},
    unreachable = {"unreachable", "no bootstrap peer can be reached",
                   "check the network and the firewall, or run fedcat join with a running member's "
                   "URL, a newer bootstrap file or a DNS seed"},
    not_admitted = {"not admitted", "peers refuse this node until the governors have admitted it",
                    "wait for the governors; if they do not have your application, send them "
                    "application.fcr or run fedcat join with a member's URL. If they have already "
                    "signed, these peers may be out of date or no longer members: run fedcat join "
                    "with another member's address"},
    operator_revoked = {"revoked", FC_REVOKED_TEXT, FC_REVOKED_REMEDY},
    operator_left = {"left", FC_LEFT_TEXT, FC_LEFT_REMEDY},
    not_recognised = {"not recognised", "peers do not accept this node's certificate",
                      "ask the governors whether it was revoked, or has not been submitted to a "
                      "running node yet"};

static const struct {
    const char *name, *reason;
    bool failed;
} peer_states[] = {
    [FC_BOOTSTRAP_UNTRIED] = {"untried", "not tried yet", false},
    [FC_BOOTSTRAP_UNREACHABLE] = {"unreachable", "no answer from a node with this key", true},
    [FC_BOOTSTRAP_NOT_ADMITTED] = {"not admitted", "it does not know this node as a member", true},
    [FC_BOOTSTRAP_REFUSED] = {"refused", "it refused the connection", true},
    [FC_BOOTSTRAP_OTHER_FEDERATION] = {"other federation", "it belongs to another federation",
                                       true},
    [FC_BOOTSTRAP_NOT_MEMBER] = {"not a member", "it is not a member, or no longer one", true},
    [FC_BOOTSTRAP_FAULTY] = {"faulty", "it does not follow the protocol", true},
    [FC_BOOTSTRAP_REACHED] = {"reached", "it was connected earlier", false},
    [FC_BOOTSTRAP_CONNECTED] = {"connected", "it is connected", false},
};

static const char *reason_of(const struct fc_bootstrap_info *peer)
{
    return peer->reason[0] ? peer->reason : peer_states[peer->state].reason;
}

/* Returns NULL if the node has peers, is still trying, or is a founder that waits for others. */
static const struct problem *diagnose(const struct fc_bootstrapper *boot, uint64_t now_us)
{
    const struct fc_core *core = boot->service->core;
    /* The node has an operator's id once its own ledger shows that it was admitted. */
    bool admitted = !fc_hash_is_zero(&boot->service->operator_id), failed = false, pending = false;
    struct fc_core_status status;
    fc_core_get_status(core, &status);
    if (fc_revocation_operator_has_left(fc_replica_ledger(boot->service->replica),
                                        &boot->service->node_key))
        return &operator_left;
    if (fc_revocation_of_node(fc_replica_ledger(boot->service->replica), &boot->service->node_key))
        return &operator_revoked;
    /* `status.open` counts the connected peers. `isolated_us` is the time since which there have
     * been none, and is 0 until the bootstrapper has noticed that. */
    if (status.open > 0 || boot->isolated_us == 0)
        return nullptr;
    if (fc_bootstrapper_is_empty(boot))
        return admitted ? nullptr : &no_addresses;

    for (size_t i = 0; i < fc_core_bootstrap_count(core); i++) {
        struct fc_bootstrap_info peer;
        fc_core_bootstrap_at(core, i, &peer);
        if (peer.state == FC_BOOTSTRAP_NOT_ADMITTED)
            return admitted ? &not_recognised : &not_admitted;
        failed = failed || peer_states[peer.state].failed;
        pending = pending || !peer_states[peer.state].failed;
    }
    for (uint32_t i = 0; i < boot->seed_count; i++) {
        failed = failed || boot->seeds[i].state == FC_SEED_FAILED;
        pending = pending || boot->seeds[i].state == FC_SEED_PENDING;
    }
    const bool is_still_trying = pending && now_us < boot->isolated_us + UNTRIED_TIMEOUT_US;
    return failed && !is_still_trying ? &unreachable : nullptr;
}

/* Lists each endpoint of a peer, with its source. */
static void endpoints_json(const struct fc_bootstrapper *boot, const struct fc_key *key,
                           struct fc_json *json)
{
    const struct fc_bootfile *source;
    const char *name;
    fc_json_array(json, "endpoints");
    for (uint32_t i = 0; (source = fc_bootstrapper_source(boot, i, &name)) != nullptr; i++) {
        for (uint32_t j = 0; j < source->node_count; j++) {
            if (!fc_key_eq(&source->nodes[j].key, key))
                continue;
            fc_json_object(json, nullptr);
            fc_json_text(json, "endpoint", source->nodes[j].endpoint);
            fc_json_text(json, "source", name);
            fc_json_end(json);
        }
    }
    fc_json_end(json);
}

static void seeds_json(const struct fc_bootstrapper *boot, struct fc_json *json)
{
    static const char *const states[] = {[FC_SEED_PENDING] = "pending",
                                         [FC_SEED_RESOLVED] = "resolved",
                                         [FC_SEED_FAILED] = "failed"};
    fc_json_array(json, "seeds");
    for (uint32_t i = 0; i < boot->seed_count; i++) {
        const struct fc_seed_poller *seed = &boot->seeds[i];
        fc_json_object(json, nullptr);
        fc_json_text(json, "seed", seed->address.text);
        fc_json_text(json, "state", states[seed->state]);
        fc_json_text(json, "reason", seed->summary[0] ? seed->summary : "no answer yet");
        fc_json_uint(json, "peers", seed->peers.node_count);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_bootstrap_report_json(const void *ctx, struct fc_json *json, const char *key)
{
    const struct fc_bootstrapper *boot = ctx;
    const struct problem *problem = diagnose(boot, fc_clock_mono_us());
    fc_json_object(json, key);
    fc_json_text(json, "problem", problem ? problem->name : nullptr);
    fc_json_text(json, "message", problem ? problem->text : nullptr);
    fc_json_text(json, "remedy", problem ? problem->remedy : nullptr);
    fc_json_array(json, "peers");
    for (size_t i = 0; i < fc_core_bootstrap_count(boot->service->core); i++) {
        struct fc_bootstrap_info peer;
        fc_core_bootstrap_at(boot->service->core, i, &peer);
        fc_json_object(json, nullptr);
        fc_json_key(json, "key", &peer.key);
        fc_json_text(json, "state", peer_states[peer.state].name);
        fc_json_text(json, "reason", reason_of(&peer));
        fc_json_time(json, "tried", peer.contact_ms);
        endpoints_json(boot, &peer.key, json);
        fc_json_end(json);
    }
    fc_json_end(json);
    seeds_json(boot, json);
    fc_json_end(json);
}

/* A checksum of the peers and their states, to notice changes. */
static uint64_t states_checksum(const struct fc_core *core)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < fc_core_bootstrap_count(core); i++) {
        struct fc_bootstrap_info peer;
        fc_core_bootstrap_at(core, i, &peer);
        sum += (peer.key.b[0] * 256ull + peer.key.b[1] + 1) * (peer.state + 1ull);
    }
    return sum;
}

/* Raises `no_peers` for a node that is not a member, if it cannot even reach a peer. */
static void post_no_peers(struct fc_bootstrapper *boot, uint64_t now_us)
{
    const bool is_lone_applicant = boot->isolated_us > 0 && boot->service->expects_peers &&
                                   fc_health_of(boot->service).membership == FC_MEMBERSHIP_NONE;
    const struct problem *problem = is_lone_applicant ? diagnose(boot, now_us) : nullptr;
    const bool holds = problem == &unreachable;
    if (holds && !boot->posted_no_peers)
        fc_board_post(boot->log->board, FC_CONDITION_NO_PEERS, "", problem->text);
    else if (!holds && boot->posted_no_peers)
        fc_board_withdraw(boot->log->board, FC_CONDITION_NO_PEERS, "");
    boot->posted_no_peers = holds;
}

void fc_bootstrap_report_log(struct fc_bootstrapper *boot, uint64_t now_us)
{
    const struct fc_core *core = boot->service->core;
    post_no_peers(boot, now_us);
    if (boot->isolated_us == 0) {
        if (boot->logged_us)
            fc_log_say(boot->log, FC_LOG_INFO, "connected to the federation");
        boot->logged_us = 0;
        return;
    }
    if (boot->logged_us && (now_us < boot->logged_us + LOG_INTERVAL_US ||
                            states_checksum(core) == boot->logged_states))
        return;
    const struct problem *problem = diagnose(boot, now_us);
    if (!problem || problem == &operator_revoked) /* the alerts log a revocation */
        return;

    enum fc_log_level level =
        problem == &not_admitted || problem == &no_addresses ? FC_LOG_INFO : FC_LOG_WARNING;
    boot->logged_us = now_us;
    boot->logged_states = states_checksum(core);
    fc_log_say(boot->log, level, "%s: %s", problem->text, problem->remedy);
    for (size_t i = 0; i < fc_core_bootstrap_count(core); i++) {
        struct fc_bootstrap_info peer;
        fc_core_bootstrap_at(core, i, &peer);
        if (peer_states[peer.state].failed)
            fc_log_say(boot->log, level, "bootstrap peer %.*s: %s", (int)peer.endpoint.len,
                       (const char *)peer.endpoint.data, reason_of(&peer));
    }
}
