#include "net/core/survey.h"

#include <stdlib.h>
#include <string.h>

#include "net/core/clock_votes.h"
#include "net/session/cursor.h"
#include "net/session/listed_peers.h"
#include "net/session/peer.h"
#include "net/session/pending.h"
#include "net/view/registry.h"
#include "store/util/splitmix.h"

enum {
    POLL_US = FC_SECOND_US / 10,
    CONNECT_US = 3 * FC_SECOND_US, /* before a node without a link is silent */
    LEASE_US = 5 * FC_SECOND_US,   /* the survey ends this long after the last fc_core_survey */
};

/* A survey asks a random sample of the nodes. Each node gets a pseudo-random rank, computed from
 * its key, and those of lowest rank are chosen. */
struct fc_survey {
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX]; /* ascending by rank */
    uint32_t count;
    uint64_t secret; /* randomises the ranks */
    /* When the survey began, when it ends, when the nodes' states are next updated, and when
     * requests are next repeated. fc_survey_run sets the first two if they are 0. */
    uint64_t begun_us, until_us, poll_at_us, ask_at_us;
    /* The number of the replica's newest record when the nodes were chosen. They are chosen again
     * when it changes. */
    uint64_t listed_index;
};

/* Whether the node has an address, either in the ledger or in the bootstrap list. */
static bool can_dial(const struct fc_core *core, const struct fc_node *node)
{
    return node->endpoint_count > 0 || fc_listed_find(core, &node->key);
}

/* Whether this node is a hub that must also survey dial-only nodes. A dial-only node links to
 * FC_REGISTRY_HUBS hubs. If the federation has that many other hubs, such a node has passed its
 * data on to them, and may never connect to this one. */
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

/* Fills `survey->nodes` with the FC_SURVEY_NODES_MAX eligible nodes of lowest rank. A node keeps
 * its rank throughout a survey, so a small change to the ledger changes the sample little. */
static void choose_nodes(struct fc_core *core, struct fc_survey *survey)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const struct fc_survey before = *survey;
    const bool include_dial_only = awaits_dial_only(core, ledger);
    uint64_t ranks[FC_SURVEY_NODES_MAX] = {0};
    struct fc_node node, self = {0};
    /* if unlisted, `self` stays zero */
    (void)!fc_ledger_node(ledger, &core->config.node_key, &self);

    survey->count = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        fc_ledger_node_at(ledger, i, &node);
        bool dialable = can_dial(core, &node);
        if ((!dialable && !include_dial_only) || fc_key_eq(&node.key, &core->config.node_key))
            continue;

        /* Ranks are pseudo-random, and the top bit puts dial-only nodes last. */
        uint64_t rank = dialable ? 0 : UINT64_C(1) << 63;
        rank |= fc_splitmix_scramble(survey->secret ^ fc_get_be64(node.key.b)) >> 1;
        /* Insertion sort; a full list drops its last node. */
        if (survey->count < FC_SURVEY_NODES_MAX)
            survey->count++;
        else if (rank >= ranks[FC_SURVEY_NODES_MAX - 1])
            continue;
        uint32_t at = survey->count - 1;
        for (; at > 0 && ranks[at - 1] > rank; at--) {
            ranks[at] = ranks[at - 1];
            survey->nodes[at] = survey->nodes[at - 1];
        }
        ranks[at] = rank;
        survey->nodes[at] =
            (struct fc_survey_node){node.key, node.participant, FC_SURVEY_ASKED,
                                    fc_hash_eq(&node.participant, &self.participant)};
    }

    /* Nodes that stay in the sample keep their state. */
    for (uint32_t i = 0; i < survey->count; i++)
        for (uint32_t j = 0; j < before.count; j++)
            if (fc_key_eq(&survey->nodes[i].key, &before.nodes[j].key))
                survey->nodes[i].state = before.nodes[j].state;
}

/* Whether the peer has sent a head whose feed this node has yet to fetch. A head that is dated in
 * the future counts only if it may be this node's clock that is behind. */
static bool has_newer_heads(struct fc_core *core, const struct fc_session *session)
{
    if (fc_cursor_has_future_heads(session) && fc_clock_peer_is_ahead(core, session))
        return true;
    for (uint32_t i = 0; i < session->pending_count; i++)
        if (session->pending[i].wait == FC_WAIT_LOAD)
            return true;
    return false;
}

/* Updates the state of one surveyed node, and asks the node if its answer is still needed. To ask
 * is to start a comparison (net/exchange/compare.h), which shows which records either side lacks.
 *
 * With `ask_again`, a finished comparison is repeated, and a node without a link is dialled. */
static void poll_node(struct fc_core *core, struct fc_survey_node *node, bool ask_again)
{
    const struct fc_survey *survey = core->survey;
    struct fc_session *session = fc_session_of(core, &node->key);
    const bool may_answer = session || core->now_us < survey->begun_us + CONNECT_US;
    /* A node has answered once a comparison with it has ended during this survey, and all that it
     * had has arrived. No answer counts while a pinned charter is missing here, because the
     * governors in force may then be retired ones. Without a new answer, only the states SILENT and
     * ASKED can change. */
    if (session && has_newer_heads(core, session))
        node->state = FC_SURVEY_AHEAD;
    else if (session && session->sync.compared_us >= survey->begun_us &&
             fc_cursor_is_synced(session) && !fc_replica_lacks_pinned_charter(core->config.replica))
        node->state = session->sync.is_current ? FC_SURVEY_CURRENT : FC_SURVEY_BEHIND;
    else if (node->state <= FC_SURVEY_ASKED)
        node->state = may_answer ? FC_SURVEY_ASKED : FC_SURVEY_SILENT;

    if (session && node->state != FC_SURVEY_CURRENT &&
        (ask_again || session->sync.compared_us < survey->begun_us)) {
        session->sync.audit = true; /* requests a comparison */
        fc_session_wake(session);
    } else if (!session && ask_again) {
        fc_peer_dial_now(core, &node->key);
    }
}

void fc_survey_run(struct fc_core *core)
{
    struct fc_survey *survey = core->survey;
    if (!survey || core->now_us < survey->poll_at_us)
        return;

    if (survey->begun_us == 0) {
        survey->begun_us = core->now_us;
        survey->secret = fc_rng_next(&core->rng);
        /* A node is current if it has the heads that were accepted here up to `surveyed_ms`. That
         * time is normally now. While restored feeds are withheld (fc_core_withhold), it is
         * `withheld_ms`, so that only the restored heads count. */
        core->surveyed_ms = core->withheld_ms ? core->withheld_ms : core->wall_ms;
        for (uint32_t i = 0; i < core->session_count; i++)
            core->sessions[i]->sync.is_current = false;
    }

    if (!survey->until_us)
        survey->until_us = core->now_us + LEASE_US;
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
    survey->poll_at_us = core->now_us + POLL_US;

    bool ask_again = core->now_us >= survey->ask_at_us;
    /* Requests are repeated less and less often, because a restored node may wait for days. The
     * interval grows by a sixteenth of the survey's age, up to a limit. */
    if (ask_again)
        survey->ask_at_us = core->now_us + FC_DIAL_MIN_US +
                            fc_earlier((core->now_us - survey->begun_us) / 16, FC_DIAL_MAX_US);
    for (uint32_t i = 0; i < survey->count; i++)
        if (survey->nodes[i].state != FC_SURVEY_CURRENT)
            poll_node(core, &survey->nodes[i], ask_again);
}

uint64_t fc_survey_deadline_us(const struct fc_core *core)
{
    return core->survey ? core->survey->poll_at_us : FC_NEVER;
}

uint32_t fc_core_survey(struct fc_core *core, bool restart,
                        struct fc_survey_node out[FC_SURVEY_NODES_MAX])
{
    if (!core->survey || restart) {
        free(core->survey);
        core->survey = calloc(1, sizeof *core->survey); /* on failure, the next call tries again */
        core->deadline_us = 0;                          /* run the core at once */
        return 0;
    }
    core->survey->until_us = 0; /* makes fc_survey_run extend the survey */
    memcpy(out, core->survey->nodes, sizeof core->survey->nodes);
    return core->survey->count;
}

enum fc_survey_result fc_survey_result(const struct fc_survey_node *nodes, uint32_t count)
{
    uint32_t by_state[FC_SURVEY_CURRENT + 1] = {0}, voters = 0;
    for (uint32_t i = 0; i < count; i++) {
        /* A node of this node's own operator may be the machine that is being replaced. If it is
         * SILENT, it is left out, so that the survey can be complete without it. It counts towards
         * the size of the majority only if it has answered, which is any state after ASKED. */
        if (!nodes[i].same_operator || nodes[i].state != FC_SURVEY_SILENT)
            by_state[nodes[i].state]++;
        if (!nodes[i].same_operator || nodes[i].state > FC_SURVEY_ASKED)
            voters++;
    }

    if (by_state[FC_SURVEY_CURRENT] == 0)
        return FC_SURVEY_NOTHING;
    if (by_state[FC_SURVEY_SILENT] + by_state[FC_SURVEY_ASKED] + by_state[FC_SURVEY_AHEAD] == 0)
        return FC_SURVEY_COMPLETE;
    if (by_state[FC_SURVEY_AHEAD] == 0 && 2 * by_state[FC_SURVEY_CURRENT] > voters)
        return FC_SURVEY_MAJORITY;
    return FC_SURVEY_TOO_FEW;
}
