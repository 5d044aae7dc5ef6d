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
    CONNECT_US = 3 * FC_SECOND_US, /* a node with no link by then counts as silent */
    LEASE_US = 5 * FC_SECOND_US,   /* the survey ends this long after the last fc_core_survey */
};

/* A survey asks a random sample of the nodes. Each node gets a pseudo-random rank, computed from
 * its key, and those of lowest rank are chosen. */
struct fc_survey {
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX]; /* ascending by rank */
    uint32_t count;
    uint64_t secret;      /* randomises the ranks */
    bool has_begun;       /* the core has run since fc_core_survey created it */
    bool is_still_wanted; /* fc_core_survey was called since the last run */
    uint64_t begun_us;
    uint64_t until_us;   /* the end of the lease */
    uint64_t poll_at_us; /* when the nodes' states are next updated */
    uint64_t ask_at_us;  /* when requests are next repeated */
    /* The position in the arrival log when the nodes were chosen. They are chosen again when a
     * record arrives. */
    uint64_t chosen_at_position;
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

/* A pseudo-random number that stays the same throughout a survey, so that a small change to the
 * ledger changes the sample little. Dial-only nodes rank after all others. */
static uint64_t rank_of(const struct fc_survey *survey, const struct fc_key *key, bool dialable)
{
    const uint64_t random = fc_splitmix_scramble(survey->secret ^ fc_get_be64(key->b)) >> 1;
    return dialable ? random : random | UINT64_C(1) << 63;
}

/* Inserts a node into the sample in order of rank. A full sample drops its last node. */
static void insert_by_rank(struct fc_survey *survey, uint64_t ranks[FC_SURVEY_NODES_MAX],
                           uint64_t rank, const struct fc_survey_node *node)
{
    if (survey->count < FC_SURVEY_NODES_MAX)
        survey->count++;
    else if (rank >= ranks[FC_SURVEY_NODES_MAX - 1])
        return;
    uint32_t at = survey->count - 1;
    for (; at > 0 && ranks[at - 1] > rank; at--) {
        ranks[at] = ranks[at - 1];
        survey->nodes[at] = survey->nodes[at - 1];
    }
    ranks[at] = rank;
    survey->nodes[at] = *node;
}

/* Fills `survey->nodes` with the FC_SURVEY_NODES_MAX eligible nodes of lowest rank. */
static void choose_nodes(struct fc_core *core, struct fc_survey *survey)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const struct fc_survey before = *survey;
    const bool include_dial_only = awaits_dial_only(core, ledger);
    uint64_t ranks[FC_SURVEY_NODES_MAX] = {};
    struct fc_node node, self = {};
    /* If the ledger does not list this node, `self` stays zero and matches no operator. */
    (void)!fc_ledger_node(ledger, &core->config.node_key, &self);

    survey->count = 0;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        fc_ledger_node_at(ledger, i, &node);
        const bool dialable = can_dial(core, &node);
        if ((!dialable && !include_dial_only) || fc_key_eq(&node.key, &core->config.node_key))
            continue;
        const struct fc_survey_node candidate = {
            .key = node.key,
            .participant = node.participant,
            .state = FC_SURVEY_ASKED,
            .same_operator = fc_hash_eq(&node.participant, &self.participant)};
        insert_by_rank(survey, ranks, rank_of(survey, &node.key, dialable), &candidate);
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

bool fc_survey_has_answered(const struct fc_survey_node *node)
{
    return node->state != FC_SURVEY_SILENT && node->state != FC_SURVEY_ASKED;
}

/* Whether a comparison with the peer has ended during this survey, and all that the peer had has
 * arrived. None counts while a pinned charter is missing here, because the governors in force may
 * then be retired ones. */
static bool has_finished_comparison(struct fc_core *core, struct fc_session *session)
{
    return session->sync.compared_us >= core->survey->begun_us && fc_cursor_is_synced(session) &&
           !fc_replica_lacks_pinned_charter(core->config.replica);
}

/* `session` is NULL if the node has no link. An earlier answer stands until there is a new one. */
static void update_state(struct fc_core *core, struct fc_survey_node *node,
                         struct fc_session *session)
{
    const bool may_answer = session || core->now_us < core->survey->begun_us + CONNECT_US;
    if (session && has_newer_heads(core, session))
        node->state = FC_SURVEY_AHEAD;
    else if (session && has_finished_comparison(core, session))
        node->state = session->sync.is_current ? FC_SURVEY_CURRENT : FC_SURVEY_BEHIND;
    else if (!fc_survey_has_answered(node))
        node->state = may_answer ? FC_SURVEY_ASKED : FC_SURVEY_SILENT;
}

/* Updates the state of one surveyed node, and asks the node if its answer is still needed. To ask
 * is to start a comparison (net/exchange/compare.h), which shows which records either side lacks.
 *
 * With `ask_again`, a finished comparison is repeated, and a node without a link is dialled. */
static void poll_node(struct fc_core *core, struct fc_survey_node *node, bool ask_again)
{
    struct fc_session *session = fc_session_of(core, &node->key);
    update_state(core, node, session);
    if (!session) {
        if (ask_again)
            fc_peer_dial_now(core, &node->key);
        return;
    }
    const bool was_compared = session->sync.compared_us >= core->survey->begun_us;
    if (node->state != FC_SURVEY_CURRENT && (ask_again || !was_compared)) {
        session->sync.audit = true; /* requests a comparison */
        fc_session_wake(session);
    }
}

static void begin(struct fc_core *core, struct fc_survey *survey)
{
    survey->has_begun = true;
    survey->begun_us = core->now_us;
    survey->until_us = core->now_us + LEASE_US;
    survey->secret = fc_rng_next(&core->rng);
    /* A node is current if it has the heads that were accepted here up to `surveyed_ms`. That time
     * is normally now. While restored feeds are withheld (fc_core_withhold), it is `withheld_ms`,
     * so that only the restored heads count. */
    core->surveyed_ms = core->withheld_ms ? core->withheld_ms : core->wall_ms;
    for (uint32_t i = 0; i < core->session_count; i++)
        core->sessions[i]->sync.is_current = false;
}

/* Requests are repeated less and less often, because a restored node may wait for days. The
 * interval grows by a sixteenth of the survey's age, up to a limit. */
static uint64_t ask_interval_us(const struct fc_core *core, const struct fc_survey *survey)
{
    return FC_DIAL_MIN_US + fc_earlier((core->now_us - survey->begun_us) / 16, FC_DIAL_MAX_US);
}

void fc_survey_run(struct fc_core *core)
{
    struct fc_survey *survey = core->survey;
    if (!survey || core->now_us < survey->poll_at_us)
        return;
    if (!survey->has_begun)
        begin(core, survey);

    if (survey->is_still_wanted)
        survey->until_us = core->now_us + LEASE_US;
    survey->is_still_wanted = false;
    if (core->now_us >= survey->until_us) {
        free(survey);
        core->survey = nullptr;
        core->surveyed_ms = 0;
        return;
    }

    const uint64_t arrival_position = fc_replica_arrival_mark(core->config.replica).index;
    if (arrival_position != survey->chosen_at_position)
        choose_nodes(core, survey);
    survey->chosen_at_position = arrival_position;
    survey->poll_at_us = core->now_us + POLL_US;

    const bool ask_again = core->now_us >= survey->ask_at_us;
    if (ask_again)
        survey->ask_at_us = core->now_us + ask_interval_us(core, survey);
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
    core->survey->is_still_wanted = true;
    memcpy(out, core->survey->nodes, sizeof core->survey->nodes);
    return core->survey->count;
}

enum fc_survey_result fc_survey_result(const struct fc_survey_node *nodes, uint32_t count)
{
    uint32_t by_state[FC_SURVEY_CURRENT + 1] = {}, voters = 0;
    for (uint32_t i = 0; i < count; i++) {
        /* A node of this node's own operator may be the machine that is being replaced. If it is
         * SILENT, it is left out, so that the survey can be complete without it. It counts towards
         * the size of the majority only if it has answered. */
        if (!nodes[i].same_operator || nodes[i].state != FC_SURVEY_SILENT)
            by_state[nodes[i].state]++;
        if (!nodes[i].same_operator || fc_survey_has_answered(&nodes[i]))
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
