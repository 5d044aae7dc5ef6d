#include "net/core/survey.h"

#include <stdlib.h>
#include <string.h>

#include "net/session/bootstrap_peers.h"
#include "net/session/cursor.h"
#include "net/session/peer.h"
#include "net/session/pending.h"
#include "net/view/registry.h"
#include "store/util/splitmix.h"

enum {
    LOOK_US = FC_SECOND_US / 10,
    CONNECT_US = 3 * FC_SECOND_US, /* before a node without a link is silent */
    LEASE_US = 5 * FC_SECOND_US,
};

struct fc_survey {
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX]; /* ascending by rank */
    uint32_t count;
    uint64_t secret;
    uint64_t begun_us, until_us, look_at_us, ask_at_us;
    uint64_t listed_index; /* the last arrival when the nodes were chosen */
};

static bool can_dial(const struct fc_core *core, const struct fc_node *node)
{
    return node->endpoint_count > 0 || fc_listed_find(core, &node->key);
}

/* A dial-only node keeps three links. With that many other hubs, it has passed on what it holds and
 * need not come here; with fewer, it is one of this hub's members. */
static bool awaits_dial_only(const struct fc_core *core, const struct fc_ledger *ledger)
{
    uint32_t hubs = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger) && hubs < FC_REGISTRY_HUBS; i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        hubs += can_dial(core, &node) && !fc_key_eq(&node.key, &core->config.node_key);
    }
    return !core->dials_only && hubs < FC_REGISTRY_HUBS;
}

/* The sample is the nodes of lowest rank, so it stays as it is when the ledger changes a little. */
static void choose_nodes(struct fc_core *core, struct fc_survey *survey)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const struct fc_survey before = *survey;
    const bool all = awaits_dial_only(core, ledger);
    uint64_t ranks[FC_SURVEY_NODES_MAX] = {0};
    struct fc_node node, self = {0};
    (void)!fc_ledger_node(ledger, &core->config.node_key, &self);
    survey->count = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        fc_ledger_node_at(ledger, i, &node);
        bool dialled = can_dial(core, &node);
        if ((!dialled && !all) || fc_key_eq(&node.key, &core->config.node_key))
            continue;
        uint64_t rank = dialled ? 0 : UINT64_C(1) << 63;
        rank |= fc_splitmix_scramble(survey->secret ^ fc_get_be64(node.key.b)) >> 1;
        uint32_t at = survey->count;
        if (at == FC_SURVEY_NODES_MAX && rank >= ranks[--at])
            continue;
        survey->count = at + 1;
        for (; at > 0 && ranks[at - 1] > rank; at--) {
            ranks[at] = ranks[at - 1];
            survey->nodes[at] = survey->nodes[at - 1];
        }
        ranks[at] = rank;
        survey->nodes[at] =
            (struct fc_survey_node){node.key, node.participant, FC_SURVEY_ASKED,
                                    fc_hash_eq(&node.participant, &self.participant)};
    }
    for (uint32_t i = 0; i < survey->count; i++)
        for (uint32_t j = 0; j < before.count; j++)
            if (fc_key_eq(&survey->nodes[i].key, &before.nodes[j].key))
                survey->nodes[i].state = before.nodes[j].state;
}

static bool has_newer_heads(const struct fc_session *session)
{
    for (uint32_t i = 0; i < session->pending_count; i++)
        if (session->pending[i].wait == FC_WAIT_LOAD)
            return true;
    return false;
}

static void look_at(struct fc_core *core, struct fc_survey_node *node, bool asks)
{
    const struct fc_survey *survey = core->survey;
    struct fc_session *session = fc_session_of(core, &node->key);
    if (session && session->sync.compared_us >= survey->begun_us && fc_cursor_is_synced(session) &&
        !fc_replica_lacks_pinned_charter(core->config.replica))
        node->state = session->sync.is_current ? FC_SURVEY_CURRENT : FC_SURVEY_BEHIND;
    else if (session && has_newer_heads(session))
        node->state = FC_SURVEY_AHEAD;
    else if (node->state <= FC_SURVEY_ASKED)
        node->state = session || core->now_us < survey->begun_us + CONNECT_US ? FC_SURVEY_ASKED
                                                                              : FC_SURVEY_SILENT;
    if (session && node->state != FC_SURVEY_CURRENT &&
        (asks || session->sync.compared_us < survey->begun_us)) {
        session->sync.audit = true;
        fc_session_wake(session);
    } else if (!session && asks) {
        fc_peer_dial_now(core, &node->key);
    }
}

void fc_survey_run(struct fc_core *core)
{
    struct fc_survey *survey = core->survey;
    if (!survey || core->now_us < survey->look_at_us)
        return;
    if (survey->begun_us == 0) {
        survey->begun_us = core->now_us;
        survey->secret = fc_rng_next(&core->rng);
        core->surveyed_ms = core->withheld_ms ? core->withheld_ms : core->wall_ms;
        for (uint32_t i = 0; i < core->session_count; i++)
            core->sessions[i]->sync.is_current = false;
    }
    survey->until_us = survey->until_us ? survey->until_us : core->now_us + LEASE_US;
    if (core->now_us >= survey->until_us) {
        free(survey);
        core->survey = NULL;
        core->surveyed_ms = 0;
        return;
    }
    uint64_t index = fc_replica_arrival_mark(core->config.replica).index;
    if (index != survey->listed_index)
        choose_nodes(core, survey);
    survey->listed_index = index;
    survey->look_at_us = core->now_us + LOOK_US;
    bool asks = core->now_us >= survey->ask_at_us;
    if (asks) /* less and less often, because a restored node may wait for days */
        survey->ask_at_us = core->now_us + FC_DIAL_MIN_US +
                            fc_earlier((core->now_us - survey->begun_us) / 16, FC_DIAL_MAX_US);
    for (uint32_t i = 0; i < survey->count; i++)
        if (survey->nodes[i].state != FC_SURVEY_CURRENT)
            look_at(core, &survey->nodes[i], asks);
}

uint64_t fc_survey_deadline_us(const struct fc_core *core)
{
    return core->survey ? core->survey->look_at_us : FC_NEVER;
}

uint32_t fc_core_survey(struct fc_core *core, bool afresh,
                        struct fc_survey_node out[FC_SURVEY_NODES_MAX])
{
    if (!core->survey || afresh) {
        free(core->survey);
        core->survey = calloc(1, sizeof *core->survey); /* on failure, the next call tries again */
        core->deadline_us = 0;
        return 0;
    }
    core->survey->until_us = 0;
    memcpy(out, core->survey->nodes, sizeof core->survey->nodes);
    return core->survey->count;
}

enum fc_survey_result fc_survey_result(const struct fc_survey_node *nodes, uint32_t count)
{
    uint32_t in[FC_SURVEY_CURRENT + 1] = {0}, counted = 0;
    for (uint32_t i = 0; i < count; i++) {
        in[nodes[i].state] += !nodes[i].own || nodes[i].state != FC_SURVEY_SILENT;
        counted += !nodes[i].own || nodes[i].state > FC_SURVEY_ASKED;
    }
    if (in[FC_SURVEY_CURRENT] == 0)
        return FC_SURVEY_NOTHING;
    if (in[FC_SURVEY_SILENT] + in[FC_SURVEY_ASKED] + in[FC_SURVEY_AHEAD] == 0)
        return FC_SURVEY_COMPLETE;
    return in[FC_SURVEY_AHEAD] == 0 && 2 * in[FC_SURVEY_CURRENT] > counted ? FC_SURVEY_MAJORITY
                                                                           : FC_SURVEY_TOO_FEW;
}
