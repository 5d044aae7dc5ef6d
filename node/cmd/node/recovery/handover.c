#include "node/cmd/node/recovery/handover.h"

#include <stdlib.h>

#include "node/cmd/node/peer_wait.h"
#include "node/cmd/node/recovery/kept_nodes.h"
#include "node/cmd/node/recovery/members.h"
#include "node/cmd/review/quorum/governance.h"
#include "node/state/config/config.h"
#include "node/state/home/node_operator.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

struct situation {
    struct fc_key node_key;
    bool running;
    bool member;     /* the ledger listed this node */
    bool operates;   /* the participant is its operator */
    bool own;        /* and is not revoked */
    size_t siblings; /* the participant's nodes, except this one */
    size_t foreign;  /* other participants' nodes, except this one */
};

static enum fc_exit assess(struct fc_cli *cli, const struct fc_handover *handover,
                           struct situation *out)
{
    const struct fc_ledger *ledger = handover->ledger;
    const struct fc_hash *id = &handover->recovery->participant;
    struct fc_client *client = NULL;
    struct fc_message_status status;
    struct fc_participant owner;
    struct fc_node node;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_err err = fc_client_status(client, &status);
    enum fc_exit result = err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "status");
    fc_client_close(client);
    if (err != FC_OK)
        return result;
    out->node_key = status.node_key;
    out->running = status.running;
    out->member = fc_ledger_node(ledger, &out->node_key, &node) == FC_OK;
    out->operates = fc_node_operator(ledger, &out->node_key, &owner) && fc_hash_eq(&owner.id, id);
    out->own = out->operates && !owner.revocation;
    out->siblings = fc_ledger_participant_node_count(ledger, id) - (out->member && out->own);
    out->foreign = fc_ledger_node_count(ledger) - out->member - out->siblings;
    return FC_EXIT_OK;
}

/* A key that was made elsewhere may not open here, which matters only if this node needs it. */
static enum fc_exit announce(struct fc_cli *cli, const struct fc_handover *handover,
                             const struct fc_config *config, const struct situation *now,
                             struct fc_buf *records)
{
    struct fc_kept_nodes kept = {.config = config,
                                 .participant = handover->recovery->participant,
                                 .key_path = handover->key_path,
                                 .key_name = handover->key_name,
                                 .self = now->operates ? &now->node_key : NULL};
    if (fc_client_open(cli, &kept.client) != FC_OK)
        return cli->status;
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_governance_from(cli, kept.client, &ledger);
    if (status == FC_EXIT_OK)
        status = fc_kept_nodes_sign(cli, ledger, &kept, records);
    fc_ledger_destroy(ledger);
    fc_client_close(kept.client);
    return handover->key_name || (now->own && !now->member) ? status : FC_EXIT_OK;
}

/* One page at a time, so that a bad one does not keep the records from the others. */
static bool post(struct fc_cli *cli, const char *const *urls, uint32_t count,
                 struct fc_span records)
{
    bool accepted = false;
    for (uint32_t i = 0; i < count; i++) {
        struct fc_members members = {0};
        if (fc_members_open(&members, cli, &urls[i], 1, NULL) == FC_EXIT_OK &&
            fc_members_submit(&members, records))
            accepted = true;
        fc_members_close(&members);
    }
    return accepted;
}

/* The participant's other nodes may be a thief's, so they count only if there are no others. */
static bool peer_confirms(struct fc_cli *cli, const struct fc_handover *handover,
                          const struct situation *now)
{
    struct fc_peer_wait wait = {.timeout_ms = handover->wait_ms};
    if (!now->running || !now->member || fc_client_open(cli, &wait.client) != FC_OK)
        return false;
    if (now->foreign > 0)
        wait.except = handover->recovery->participant;
    bool confirmed = fc_peer_wait_replicated(&wait) == FC_OK;
    fc_client_close(wait.client);
    return confirmed;
}

static enum fc_exit leave_file(struct fc_cli *cli, const struct situation *now, bool strict,
                               struct fc_span records)
{
    char *path = fc_home_path(&cli->home, "recovery.fcr");
    enum fc_err err = path ? fc_file_write(path, records, 0644, false) : FC_E_NOMEM;
    enum fc_exit status = strict || (now->own && !now->member) ? FC_EXIT_PARTLY : FC_EXIT_OK;
    fc_cli_warn(
        cli, "no other node is known to have the recovery, so the old key may still work there: %s",
        !now->member   ? "peers refuse this node"
        : now->running ? "no peer has confirmed it"
                       : "this node is stopped; start it");
    if (err == FC_OK)
        fc_cli_warn(cli,
                    "give %s to the operator of a running hub, who runs: fedcat submit "
                    "recovery.fcr. Or run this command again with --via URL, a member's page",
                    path);
    else
        status = fc_cli_fail(cli, err, "%s/recovery.fcr", cli->home.path);
    free(path);
    return status;
}

static enum fc_exit deliver(struct fc_cli *cli, const struct fc_handover *handover,
                            const struct fc_config *config, const struct situation *now,
                            struct fc_span records)
{
    const struct fc_config_governance *known = &config->governance;
    if (post(cli, handover->via, handover->via_count, records) ||
        now->siblings + now->foreign == 0 || peer_confirms(cli, handover, now) ||
        post(cli, (const char *const *)known->forward_to, known->forward_to_count, records))
        return FC_EXIT_OK;
    return leave_file(cli, now, handover->strict, records);
}

/* Nodes that a thief added can fill the certificate's quota. */
static enum fc_exit check_place(struct fc_cli *cli, const struct fc_key *node_key)
{
    struct fc_ledger *ledger = NULL;
    struct fc_node node;
    enum fc_exit status = fc_governance_open(cli, NULL, &ledger);
    if (status == FC_EXIT_OK && fc_ledger_node(ledger, node_key, &node) == FC_OK) {
        fc_cli_note(cli, "this node was retired, and is now announced again with the new key");
    } else if (status == FC_EXIT_OK) {
        fc_cli_warn(cli, "peers still refuse this node, because other nodes fill the operator's "
                         "quota. Drop those that are not yours (fedcat node drop), run fedcat "
                         "records -o FILE, and have a hub's operator run fedcat submit FILE");
        status = FC_EXIT_PARTLY;
    }
    fc_ledger_destroy(ledger);
    return status;
}

enum fc_exit fc_handover_run(struct fc_cli *cli, const struct fc_handover *handover)
{
    struct situation now = {0};
    struct fc_config *config = NULL;
    struct fc_buf records = {0};
    char fault[300] = "";
    enum fc_exit status = assess(cli, handover, &now);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = fc_config_load(&cli->home, &config, fault, sizeof fault);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/fedcat.yaml: %s", cli->home.path, fault);
    fc_buf_put(&records, handover->record);
    status = announce(cli, handover, config, &now, &records);
    if (status == FC_EXIT_OK && now.own && !now.member)
        status = check_place(cli, &now.node_key);
    /* The recovery goes out even if the announcement failed. */
    err = fc_buf_check(&records);
    enum fc_exit sent = err == FC_OK ? deliver(cli, handover, config, &now, fc_buf_span(&records))
                                     : fc_cli_fail(cli, err, "cannot collect the records");
    if (handover->withdrew && !now.running)
        fc_cli_warn(cli, "start the node now: until then, providers encrypt to the stolen key");
    fc_buf_finish(&records);
    fc_config_free(config);
    return status == FC_EXIT_OK ? sent : FC_EXIT_PARTLY;
}
