#include "node/control/rpc/signing.h"

#include <stdio.h>

#include "net/core/offered_heads.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/health.h"
#include "node/os/clock.h"
#include "node/state/conditions/board.h"
#include "node/state/config/bootfile.h"
#include "node/state/home/restored.h"
#include "node/state/home/submissions.h"
#include "store/util/date.h"

struct fc_gate_verdict fc_signing_check(const struct fc_service *service, enum fc_gate_work work)
{
    return fc_gate_check(&service->gate, work, fc_clock_mono_us(), fc_clock_wall_ms());
}

uint64_t fc_signing_others_time_ms(const struct fc_service *service, uint64_t wall_ms)
{
    const struct fc_clock_standing clock =
        fc_gate_clock(&service->gate, fc_clock_mono_us(), wall_ms);
    return clock.view == FC_CLOCK_BEHIND && clock.others_ms > wall_ms ? clock.others_ms : wall_ms;
}

/* A home that submits to hubs asks those instead. */
bool fc_signing_needs_peer(const struct fc_service *service)
{
    return fc_gate_has_other_operator(fc_replica_ledger(service->replica), &service->node_key) &&
           !fc_restored_accepted(service->home) &&
           !fc_submissions_read(service->home, &(struct fc_submissions){});
}

bool fc_signing_awaits_peer(const struct fc_service *service)
{
    if (!service->gate.is_running)
        return fc_signing_needs_peer(service);
    return fc_gate_awaits_peer(&service->gate, fc_clock_mono_us(), fc_clock_wall_ms());
}

/* A node that has joined, but not run, knows of other nodes only from its bootstrap file. */
static bool has_bootstrap_peer(const struct fc_service *service)
{
    struct fc_bootfile file = {};
    bool has_peer = false;
    if (fc_bootfile_load(service->home, &file) == FC_OK)
        for (uint32_t i = 0; i < file.node_count; i++)
            has_peer = has_peer || !fc_key_eq(&file.nodes[i].key, &service->node_key);
    fc_bootfile_finish(&file);
    return has_peer;
}

static bool is_in_sync(const struct fc_service *service)
{
    if (fc_restored_accepted(service->home))
        return true;
    if (service->gate.is_running)
        return fc_health_is_in_sync(service);
    return !fc_gate_has_other_operator(fc_replica_ledger(service->replica), &service->node_key) &&
           !has_bootstrap_peer(service) && !fc_restored_pending(service->home);
}

const char *fc_signing_state_name(enum fc_gate_state state)
{
    static const char *const names[] = {[FC_GATE_OPEN] = "open",
                                        [FC_GATE_UNCONFIRMED] = "unconfirmed",
                                        [FC_GATE_JUMPED] = "clock_jumped",
                                        [FC_GATE_CLOCK_AHEAD] = "clock_ahead",
                                        [FC_GATE_CLONED] = "cloned"};
    return names[state];
}

/* -- explanations ------------------------------------------------------------------------------ */

/* Says which fact a closed gate lacks. */
static void describe_wait(const struct fc_gate *gate, const char *prefix,
                          char out[FC_SIGNING_TEXT_BYTES])
{
    const uint64_t wall_ms = fc_clock_wall_ms();
    const struct fc_clock_standing clock = fc_gate_clock(gate, fc_clock_mono_us(), wall_ms);
    char own[FC_DATE_TEXT_BYTES], others[FC_DATE_TEXT_BYTES];
    const char *text = "it waits up to 30 s for more peers, and for clocks to be corrected";
    if (clock.view != FC_CLOCK_GOOD) {
        (void)snprintf(out, FC_SIGNING_TEXT_BYTES,
                       "this node's clock shows %s, but its peers' time is %s",
                       fc_date_text(wall_ms, own), fc_date_text(clock.others_ms, others));
        return;
    }
    if (!gate->config.expects_peers)
        text = "a node without peers waits up to 13 min for its clock to be corrected";
    else if (!gate->evidence.has_peer)
        text = "no peer has confirmed this node's clock, or that its feeds are up to date (nodes "
               "of the same operator do not count)";
    else if (gate->evidence.votes.agreeing == 0)
        text = "no peer has confirmed this node's clock";
    (void)snprintf(out, FC_SIGNING_TEXT_BYTES, "%s%s", prefix, text);
}

const char *fc_signing_reason(const struct fc_service *service, char out[FC_SIGNING_TEXT_BYTES])
{
    out[0] = 0;
    switch (fc_signing_check(service, FC_GATE_UNATTENDED).state) {
    case FC_GATE_OPEN:
        break;
    case FC_GATE_UNCONFIRMED:
    case FC_GATE_CLOCK_AHEAD:
        describe_wait(&service->gate, "", out);
        break;
    case FC_GATE_JUMPED:
        describe_wait(&service->gate, "the clock has jumped, and ", out);
        break;
    case FC_GATE_CLONED:
        (void)snprintf(out, FC_SIGNING_TEXT_BYTES, "another machine signs with this node's keys");
        break;
    }
    return out;
}

const char *fc_signing_warning(const struct fc_service *service, char out[FC_SIGNING_TEXT_BYTES])
{
    const struct fc_gate *gate = &service->gate;
    const uint64_t now_us = fc_clock_mono_us(), wall_ms = fc_clock_wall_ms();
    const struct fc_gate_verdict verdict = fc_gate_check(gate, FC_GATE_FORCED, now_us, wall_ms);
    char reason[FC_SIGNING_TEXT_BYTES], date[FC_DATE_TEXT_BYTES];
    /* One peer's word is enough here, and a node without peers has nobody to conflict with. */
    const bool is_confirmed = !gate->config.expects_peers ||
                              (gate->evidence.has_peer && gate->evidence.votes.agreeing > 0);
    const bool is_outvoted = fc_gate_clock(gate, now_us, wall_ms).view != FC_CLOCK_GOOD;
    out[0] = 0;
    if (verdict.time_ms != wall_ms)
        (void)snprintf(out, FC_SIGNING_TEXT_BYTES,
                       "signed, although %.200s. The change is dated %s",
                       fc_signing_reason(service, reason), fc_date_text(verdict.time_ms, date));
    else if (verdict.state == FC_GATE_CLONED || is_outvoted ||
             (verdict.state != FC_GATE_OPEN && !is_confirmed))
        (void)snprintf(out, FC_SIGNING_TEXT_BYTES, "signed, although %.200s",
                       fc_signing_reason(service, reason));
    return out;
}

/* -- the write path ---------------------------------------------------------------------------- */

static enum fc_err check_feed(const struct fc_core *core, const struct fc_hash *participant,
                              char refusal[FC_SIGNING_TEXT_BYTES])
{
    const enum fc_err err = fc_offered_heads_check(core, participant);
    const char *rest = ", which the node must fetch first";
    if (err == FC_E_FUTURE)
        rest = " that is dated in the future; check this machine's clock. If it is correct, "
               "run fedcat repair";
    else if (err == FC_E_CONTESTED)
        rest = " that conflicts with this node's; run fedcat repair";
    if (err != FC_OK)
        (void)snprintf(refusal, FC_SIGNING_TEXT_BYTES, "a peer has a newer version of this feed%s",
                       rest);
    return err;
}

enum fc_err fc_signing_admit(const struct fc_service *service, enum fc_gate_work work,
                             const struct fc_hash *participant, uint64_t *time_ms,
                             char refusal[FC_SIGNING_TEXT_BYTES])
{
    char reason[FC_SIGNING_TEXT_BYTES];
    if (!service->gate.is_running) {
        (void)snprintf(refusal, FC_SIGNING_TEXT_BYTES, FC_SIGNING_UNCONFIRMED ": start the node");
        return work != FC_GATE_FORCED && fc_signing_needs_peer(service) ? FC_E_DENIED : FC_OK;
    }
    const struct fc_gate_verdict verdict = fc_signing_check(service, work);
    *time_ms = verdict.time_ms;
    if (verdict.is_allowed)
        return check_feed(service->core, participant, refusal);
    if (work != FC_GATE_COMMAND && work != FC_GATE_FORCED) {
        (void)snprintf(refusal, FC_SIGNING_TEXT_BYTES, "unattended signing is paused: %.280s",
                       fc_signing_reason(service, reason));
    } else if (fc_signing_check(service, FC_GATE_FORCED).is_allowed) {
        (void)snprintf(refusal, FC_SIGNING_TEXT_BYTES, FC_SIGNING_UNCONFIRMED);
        fc_board_post(service->board, FC_CONDITION_SIGNING_PAUSED, "",
                      fc_signing_reason(service, reason));
    } else {
        (void)snprintf(refusal, FC_SIGNING_TEXT_BYTES,
                       "the node has just started and is checking with its peers first");
    }
    return FC_E_AGAIN;
}

/* -- the request ------------------------------------------------------------------------------- */

static const char *const reachability_names[] = {[FC_REACHABLE_UNKNOWN] = "unknown",
                                                 [FC_REACHABLE_YES] = "yes",
                                                 [FC_REACHABLE_NO] = "no",
                                                 [FC_REACHABLE_NO_ADDRESS] = "no address"};

/* Lists the operators whose clocks differ from this one. */
static void put_dissenters(struct fc_json *json, const struct fc_ledger *ledger,
                           const struct fc_clock_votes *votes)
{
    fc_json_array(json, "differing");
    for (uint32_t i = 0; i < votes->disagreeing && i < FC_CLOCK_DISSENTERS_MAX; i++) {
        const struct fc_clock_vote *vote = &votes->dissenters[i];
        const int64_t time_ms = vote->offset_ms + (int64_t)(fc_clock_mono_us() / 1000);
        struct fc_participant member;
        struct fc_span name = fc_span_str("");
        if (fc_ledger_participant(ledger, &vote->operator_id, &member) == FC_OK)
            name = member.certificate->certificate.name;
        fc_json_object(json, nullptr);
        fc_json_hash(json, "participant", &vote->operator_id);
        fc_json_span(json, "name", name);
        fc_json_key(json, "node_key", &vote->node_key);
        fc_json_time(json, "time", time_ms > 0 ? (uint64_t)time_ms : 0);
        fc_json_end(json);
    }
    fc_json_end(json);
}

enum fc_err fc_service_signing(struct fc_call *call)
{
    struct fc_service *service = call->service;
    char text[FC_SIGNING_TEXT_BYTES];
    const bool confirms = fc_unpack_uint(&call->in, 1) == 1;
    const enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (service->core) {
        service->gate.config.needs_peer = fc_signing_needs_peer(service);
        fc_gate_update(&service->gate, service->core, fc_clock_mono_us(), fc_clock_wall_ms());
        if (confirms)
            fc_gate_confirm(&service->gate, fc_clock_mono_us());
    }
    const struct fc_gate_verdict verdict = fc_signing_check(service, FC_GATE_LOCAL);
    const struct fc_clock_votes *votes = &service->gate.evidence.votes;
    struct fc_json *json = fc_call_json(call);
    fc_json_text(json, "signing", fc_signing_state_name(verdict.state));
    fc_json_text(json, "reason", fc_signing_reason(service, text));
    fc_json_text(json, "warning", fc_signing_warning(service, text));
    fc_json_text(json, "reachable", reachability_names[service->reachable]);
    fc_json_bool(json, "allows_local", verdict.is_allowed);
    fc_json_bool(json, "awaits_peer", fc_signing_awaits_peer(service));
    fc_json_bool(json, "in_sync", is_in_sync(service));
    fc_json_uint(json, "others_time_ms", fc_signing_others_time_ms(service, fc_clock_wall_ms()));
    fc_json_uint(json, "agreeing", votes->agreeing);
    fc_json_uint(json, "disagreeing", votes->disagreeing);
    put_dissenters(json, fc_replica_ledger(call->replica), votes);
    return FC_OK;
}
