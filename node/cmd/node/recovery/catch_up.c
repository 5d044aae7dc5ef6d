/* The node runs a "survey" (net/core/survey.h): it asks other nodes whether they hold anything
 * newer. Each of them is then silent, asked (no answer yet), ahead, behind or current. The overall
 * result is, from worst to best: no node is current, too few are, a majority is, or complete. This
 * file polls the survey over the control socket.
 *
 * A node has `same_operator` set if it belongs to this node's operator or to a participant that is
 * being recovered. It may be the dead machine, so its silence does not count. In the node's status,
 * `core.loading` is the number of full syncs under way. */
#include "node/cmd/node/recovery/catch_up.h"

#include <unistd.h>

#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"

enum {
    POLL_US = 50 * 1000,
    EXPLAIN_AFTER_US = 5 * 1000 * 1000,
};

/* Also sets `same_operator` if the operator's recovery key is one of the owners' keys. */
static void read_node(const struct fc_json_value *item, const struct fc_owners *owners,
                      struct fc_survey_node *node, char name[FC_TEXT_BYTES_MAX + 1])
{
    const struct fc_key recovery = fc_json_key_of(item, "recovery_key");
    node->key = fc_json_key_of(item, "key");
    node->participant = fc_json_hash_of(item, "participant");
    node->state = (enum fc_survey_state)fc_json_uint_of(item, "state");
    node->same_operator = fc_json_bool_of(item, "same_operator");
    (void)snprintf(name, FC_TEXT_BYTES_MAX + 1, "%s", fc_json_text_of(item, "name"));
    for (size_t i = 0; i < owners->count && !node->same_operator; i++)
        node->same_operator = fc_key_eq(&owners->list[i].recovery.public_key, &recovery);
}

enum fc_err fc_catch_up_poll(struct fc_client *client, const struct fc_owners *owners, bool restart,
                             struct fc_catch_up *run)
{
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    fc_pack_array(&arguments, 1);
    fc_pack_uint(&arguments, restart);
    const enum fc_err err = fc_client_answer(client, FC_VERB_SURVEY, &arguments, &answer);
    const struct fc_json_value *nodes = fc_json_get(answer, "nodes");
    run->node_count = run->current_peers = 0;
    for (size_t i = 0; i < fc_json_count(nodes) && i < FC_SURVEY_NODES_MAX; i++) {
        read_node(fc_json_at(nodes, i), owners, &run->nodes[i], run->operator_names[i]);
        run->current_peers += run->nodes[i].state == FC_SURVEY_CURRENT;
        run->node_count++;
    }
    run->result = fc_survey_result(run->nodes, run->node_count);
    fc_json_free(answer);
    return err;
}

static bool has_node(const struct fc_catch_up *run, enum fc_survey_state state)
{
    for (uint32_t i = 0; i < run->node_count; i++)
        if (run->nodes[i].state == state)
            return true;
    return false;
}

/* A node can still fail to start after it has answered, because it opens its control socket before
 * its HTTP port. */
static void report_if_started(const struct fc_cli *cli, struct fc_catch_up *run)
{
    if (run->child > 0) {
        fc_child_node_stop(&run->child);
        fc_child_node_report_exit(cli, "has stopped");
    }
}

enum fc_exit fc_catch_up_wait(struct fc_cli *cli, struct fc_catch_up *run,
                              const struct fc_owners *owners, uint64_t wait_ms)
{
    struct fc_client *client = nullptr;
    struct fc_client_status node_status = {};
    if (fc_client_open(cli, &client) != FC_OK) {
        report_if_started(cli, run);
        return cli->status;
    }

    /* The timeout is measured from one of two times:
     *
     * - During a full sync, from `transfer_us`, when data last arrived. So a full sync may take any
     *   time, unless it stalls.
     * - Otherwise from `progress_us`, when a full sync last received data while some node was
     *   ahead. Ordinary traffic does not count, or a busy federation would prolong the wait for
     *   ever. */
    uint64_t progress_us = fc_clock_mono_us(), transfer_us = progress_us, bytes_in = 0;
    /* After a while, the user is told once which nodes are being waited for. */
    bool explained = cli->quiet || cli->json;
    /* Restart the survey if the node was already running, so that no earlier answer counts. */
    enum fc_err err = fc_catch_up_poll(client, owners, run->child == 0, run);
    while (err == FC_OK) {
        err = fc_client_status(client, &node_status);
        if (err != FC_OK)
            break;
        uint64_t now_us = fc_clock_mono_us();
        if (node_status.loading == 0 || node_status.bytes_in != bytes_in)
            transfer_us = now_us;
        if (node_status.bytes_in != bytes_in && node_status.loading > 0 &&
            has_node(run, FC_SURVEY_AHEAD))
            progress_us = now_us;
        bytes_in = node_status.bytes_in;

        const bool loading = node_status.loading > 0;
        const uint64_t waited_ms = (now_us - (loading ? transfer_us : progress_us)) / 1000;
        if (waited_ms >= wait_ms || (!loading && run->result == FC_SURVEY_COMPLETE))
            break;
        if (!explained && now_us - progress_us >= EXPLAIN_AFTER_US) {
            fc_catch_up_print_unconfirmed(cli, run, "still waiting, until --wait is over, for");
            explained = true;
        }
        usleep(POLL_US);
        err = fc_catch_up_poll(client, owners, false, run);
    }

    /* Whatever the others have answered, this node has not caught up while a full sync is
     * unfinished. */
    if (node_status.loading > 0 && run->result > FC_SURVEY_TOO_FEW)
        run->result = FC_SURVEY_TOO_FEW;
    run->disputed = node_status.disputed;
    run->needs_pin = node_status.disputed && has_node(run, FC_SURVEY_BEHIND);

    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, "the node stopped while catching up");
    fc_client_close(client);
    if (err != FC_OK)
        report_if_started(cli, run);
    return status;
}

/* Returns why `node` does not confirm that the local node is up to date. Returns NULL if it does
 * confirm that, or if its answer is not needed. */
static const char *unheard_reason(const struct fc_catch_up *run, const struct fc_survey_node *node)
{
    if (node->state == FC_SURVEY_AHEAD)
        return "has newer versions, which have not arrived";
    if (node->state == FC_SURVEY_BEHIND && run->result != FC_SURVEY_COMPLETE)
        return "holds less than this node";
    if (!fc_survey_has_answered(node) && (!node->same_operator || run->names_own_nodes))
        return "has not answered";
    return nullptr;
}

void fc_catch_up_print_unconfirmed(const struct fc_cli *cli, const struct fc_catch_up *run,
                                   const char *heading)
{
    for (uint32_t i = 0, named = 0; i < run->node_count; i++) {
        const char *why = unheard_reason(run, &run->nodes[i]);
        if (!why)
            continue;
        if (named++ == 0)
            fc_cli_warn(cli, "%s:", heading);
        const char *key = fc_hex_of(&run->nodes[i].key);
        (void)fputs("  ", stderr);
        fc_terminal_put(stderr, fc_span_str(run->operator_names[i]), FC_TEXT_BYTES_MAX, false);
        (void)fprintf(stderr, " (node %.12s) %s\n", key, why);
    }
}

void fc_catch_up_json(const struct fc_catch_up *run, struct fc_json *json)
{
    fc_json_array(json, "unheard");
    for (uint32_t i = 0; i < run->node_count; i++) {
        if (!unheard_reason(run, &run->nodes[i]))
            continue;
        fc_json_object(json, nullptr);
        fc_json_key(json, "node_key", &run->nodes[i].key);
        fc_json_hash(json, "participant", &run->nodes[i].participant);
        fc_json_text(json, "name", run->operator_names[i]);
        fc_json_end(json);
    }
    fc_json_end(json);
}
