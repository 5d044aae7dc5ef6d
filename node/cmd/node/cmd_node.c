/* `fedcat node`: manages an operator's nodes. The certificate names the first; the operator's feed
 * key authorises the others, without the governors. */
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/node/descriptor.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/passphrase.h"
#include "node/control/oversight/claimants.h"
#include "node/control/oversight/findings.h"
#include "node/control/render/show.h"
#include "node/governance/governance.h"
#include "node/state/config/public_address.h"
#include "node/state/home/node_operator.h"
#include "store/core/ledger/decisions/feed_restart.h"

struct input {
    const char *verb, *node_key, *as, *region;
    const char *endpoints[FC_ENDPOINTS_MAX];
    uint32_t endpoint_count;
};

static const struct fc_option options[] = {
    {"endpoint", 'e', "tcp://HOST:PORT",
     "Public endpoint of the added node (may be repeated; default: outgoing connections only)",
     FC_TEXTS(endpoints, endpoint_count)},
    {"region", 0, "TEXT", "The added node's location, such as DE or eu-central", FC_TEXT(region)},
    {"as", 0, "NAME", "Sign with keys/feed-NAME.key (default: the node's operator)", FC_TEXT(as)},
    FC_ARGUMENT(verb, nullptr),
    FC_ARGUMENT(node_key, nullptr),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (!input->verb)
        input->verb = "list";
    bool is_list = strcmp(input->verb, "list") == 0, is_add = strcmp(input->verb, "add") == 0;
    fc_cli_check_subcommand(state, input->verb,
                            (const char *const[]){"list", "add", "drop", nullptr});
    const bool has_node_key = input->node_key != nullptr;
    if ((is_list && has_node_key) || (!is_list && !has_node_key))
        argp_error(state, "add and drop require a NODE-KEY; list takes no argument");
    if (!is_add && (input->endpoint_count > 0 || input->region))
        argp_error(state, "--endpoint and --region are only valid with add");
    if (input->endpoint_count == 1 && fc_address_is_none(input->endpoints[0]))
        input->endpoint_count = 0;
    for (uint32_t i = 0; i < input->endpoint_count; i++)
        if (!fc_public_address_is_valid(fc_span_str(input->endpoints[i])))
            argp_error(state, "invalid endpoint \"%s\"; example: tcp://node.example:7400",
                       input->endpoints[i]);
}

/* -- the operator ------------------------------------------------------------------------------ */

/* Finds the participant whose current feed key is in the file `path`. */
static enum fc_exit find_operator(struct fc_cli *cli, const struct fc_ledger *ledger,
                                  const char *path, struct fc_participant *out)
{
    struct fc_keyfile key;
    enum fc_err err = fc_keyfile_read(path, &key);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        fc_ledger_participant_at(ledger, i, out);
        if (fc_key_eq(&out->certificate->certificate.feed_key, &key.public_key) && !out->revocation)
            return FC_EXIT_OK;
    }
    fc_cli_warn(cli,
                "%s: no participant has this feed key: run this command on the node with the "
                "operator's key",
                path);
    return FC_EXIT_REFUSED;
}

/* Finds the operator without its current feed key, which a standby node does not have. Unless --as
 * is given, it first looks for the operator of this node's own key. Next it looks for the
 * participant that used to have the key at `feed_path`. Returns false if neither is found. */
static bool find_operator_for_listing(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                      const char *as, const char *feed_path,
                                      struct fc_participant *out)
{
    struct fc_keyfile key;
    const struct fc_certificate *current_certificate = nullptr;
    bool found = !as && fc_home_key_read(&cli->home, "node", "", &key) == FC_OK &&
                 fc_node_operator(&cli->home, ledger, &key.public_key, out) && !out->revocation;
    if (!found && fc_keyfile_read(feed_path, &key) == FC_OK)
        current_certificate = fc_ledger_replaced_key(ledger, &key.public_key);
    return found ||
           (current_certificate &&
            fc_ledger_participant(ledger, &current_certificate->participant, out) == FC_OK);
}

/* -- listing ----------------------------------------------------------------------------------- */

struct listing {
    const struct fc_ledger *ledger;
    struct fc_json *json; /* NULL to print text */
};

static void list_node(void *ctx, const struct fc_node *node)
{
    const struct listing *listing = ctx;
    struct fc_json *json = listing->json;
    if (!json) {
        printf("%s%s%.*s", fc_hex_of(&node->key), node->region.len > 0 ? "  " : "",
               (int)node->region.len, (const char *)node->region.data);
        for (uint32_t j = 0; j < node->endpoint_count; j++)
            printf("  %.*s", (int)node->endpoints[j].len, (const char *)node->endpoints[j].data);
        puts(node->endpoint_count > 0 ? "" : "  outgoing only");
        fc_claimants_print(listing->ledger, node);
        return;
    }

    fc_json_object(json, nullptr);
    fc_json_text(json, "key", fc_hex_of(&node->key));
    fc_json_array(json, "endpoints");
    for (uint32_t j = 0; j < node->endpoint_count; j++)
        fc_json_span(json, nullptr, node->endpoints[j]);
    fc_json_end(json);
    fc_json_span(json, "region", node->region);
    fc_claimants_json(json, listing->ledger, node);
    fc_json_end(json);
}

/* Lists every node that the operator has announced. Another member may have announced the same node
 * key, and count as its operator. Such a node is listed too, with the names of both claimants. */
static enum fc_exit list_nodes(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_participant *owner)
{
    struct fc_json *json = cli->json ? fc_json_create() : nullptr;
    fc_json_object(json, nullptr);
    fc_json_hash(json, "operator", &owner->id);
    fc_json_uint(json, "nodes_max", owner->certificate->certificate.quota_nodes);
    fc_json_array(json, "nodes");
    struct listing listing = {ledger, json};
    enum fc_err err = FC_OK;
    /* An operator has no nodes while it is revoked, or its certificate depends on a disputed
     * charter (`unsettled`). */
    if (!owner->unsettled && !owner->revocation)
        err = fc_ledger_claimed_nodes(ledger, &owner->id, list_node, &listing);
    fc_json_end(json);
    fc_json_end(json);
    if (err == FC_OK)
        return cli->json ? fc_cli_print_json(cli, json) : FC_EXIT_OK;
    fc_json_destroy(json);
    return fc_cli_fail(cli, err, "cannot list the nodes");
}

/* -- adding and dropping ----------------------------------------------------------------------- */

static enum fc_exit submit_descriptor(struct fc_cli *cli, struct fc_client *client,
                                      const char *path, const struct fc_ledger *ledger,
                                      const struct fc_participant *owner,
                                      const struct fc_descriptor *descriptor)
{
    struct fc_keyfile key = {};
    struct fc_buf record = {};
    struct fc_hash hash;
    enum fc_exit status = FC_EXIT_OK;
    if (fc_passphrase_open_key(cli, path, &key, &status) != FC_OK)
        return status;
    enum fc_err err = fc_descriptor_sign(ledger, &owner->certificate->certificate, descriptor,
                                         &key.sign, &record);
    if (err == FC_OK)
        err = fc_client_submit_record(client, fc_buf_span(&record), &hash);
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, "cannot submit the node's descriptor");
    fc_keyfile_wipe(&key);
    fc_buf_finish(&record);
    return status;
}

/* Refuses to add a node if the operator already has as many as its certificate allows, because the
 * new node would displace another. */
static enum fc_exit check_node_quota(struct fc_cli *cli, const struct fc_ledger *ledger,
                                     const struct fc_participant *owner)
{
    uint32_t nodes_max = owner->certificate->certificate.quota_nodes;
    if (fc_ledger_participant_node_count(ledger, &owner->id) < nodes_max)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "the certificate's limit of %u nodes is reached: drop one, or ask the governors "
                "for more (fedcat review --quota-nodes)",
                nodes_max);
    return FC_EXIT_REFUSED;
}

/* A node cannot add itself, because peers refuse it before it can show them its descriptor. */
static enum fc_exit warn_if_own_node(struct fc_cli *cli, const struct fc_ledger *ledger,
                                     const struct fc_key *key)
{
    struct fc_keyfile own;
    bool self =
        fc_home_key_read(&cli->home, "node", "", &own) == FC_OK && fc_key_eq(&own.public_key, key);
    if (!self || fc_ledger_node_count(ledger) <= 1)
        return FC_EXIT_OK;
    fc_cli_warn(cli, "that is this node's own key, and peers refuse this node until they hear "
                     "of it from another: run fedcat repair MEMBER-URL --recovery KEY");
    return FC_EXIT_PARTLY;
}

/* Signs and submits a descriptor, the record that announces or retires a node. `path` is the
 * operator's feed key. */
static enum fc_exit add_or_drop_node(struct fc_cli *cli, struct fc_client *client,
                                     const struct input *input, const struct fc_ledger *ledger,
                                     const struct fc_participant *owner, const char *path)
{
    struct fc_node node = {};
    struct fc_descriptor descriptor = {
        .region = fc_span_str(input->region ? input->region : ""),
        .retired = strcmp(input->verb, "drop") == 0,
        .endpoint_count = input->endpoint_count,
    };
    if (fc_cli_key(input->node_key, &descriptor.node_key) != FC_OK) {
        fc_cli_warn(cli,
                    "\"%.80s\" is not a node key: expected the 64 digits that fedcat key list "
                    "shows on that node",
                    input->node_key);
        return FC_EXIT_USAGE;
    }
    for (uint32_t i = 0; i < input->endpoint_count; i++)
        descriptor.endpoints[i] = fc_span_str(input->endpoints[i]);

    /* This lookup finds the node whoever runs it, but prefers this operator if several members
     * claim it. */
    bool known = fc_ledger_own_node(ledger, &descriptor.node_key, &owner->id, &node) == FC_OK;
    if (known && !fc_hash_eq(&node.participant, &owner->id)) {
        fc_cli_warn(cli, "another participant runs that node; if it is hosted here, name its key "
                         "with --as (see fedcat key list)");
        return FC_EXIT_REFUSED;
    }
    if (!known && descriptor.retired) {
        fc_cli_warn(cli, "%.16s... is not one of this operator's nodes (see fedcat node)",
                    input->node_key);
        return FC_EXIT_MISSING;
    }

    enum fc_exit status = FC_EXIT_OK;
    if (!known)
        status = check_node_quota(cli, ledger, owner);
    if (status == FC_EXIT_OK)
        status = submit_descriptor(cli, client, path, ledger, owner, &descriptor);
    if (status == FC_EXIT_OK && !known)
        status = warn_if_own_node(cli, ledger, &descriptor.node_key);

    struct fc_client_status node_status;
    if (status == FC_EXIT_OK && fc_client_status(client, &node_status) == FC_OK &&
        (node_status.membership != FC_MEMBERSHIP_MEMBER || node_status.is_refused))
        fc_cli_warn(cli, "the change is stored, but peers refuse this node, so it does not reach "
                         "them: see fedcat status");
    else if (status == FC_EXIT_OK)
        fc_cli_note(cli,
                    descriptor.retired
                        ? "%.16s... is no longer a node of %.*s"
                        : "%.16s... is now a node of %.*s: the federation's nodes will accept it",
                    input->node_key, (int)owner->certificate->certificate.name.len,
                    (const char *)owner->certificate->certificate.name.data);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_ledger *ledger = nullptr;
    struct fc_participant owner = {};
    char *path = nullptr;
    if (fc_publisher_key_path(cli, &(struct fc_publisher_options){.as = input->as}, &path) != FC_OK)
        return cli->status;
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    bool is_list = strcmp(input->verb, "list") == 0;
    /* Adding and dropping need the current feed key. Listing first tries to do without it. */
    if (status == FC_EXIT_OK &&
        !(is_list && find_operator_for_listing(cli, ledger, input->as, path, &owner)))
        status = find_operator(cli, ledger, path, &owner);
    if (status == FC_EXIT_OK && owner.certificate) {
        if (is_list)
            status = list_nodes(cli, ledger, &owner);
        else
            status =
                fc_cli_done(cli, add_or_drop_node(cli, client, input, ledger, &owner, path),
                            strcmp(input->verb, "add") == 0 ? "added" : "dropped", input->node_key);
    }
    fc_ledger_destroy(ledger);
    free(path);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"list", "List your own nodes, which is the default", "as"},
    {"add NODE-KEY", "Add a node, or change its endpoints", "as endpoint region"},
    {"drop NODE-KEY", "Retire a node, so that peers refuse it", "as"},
    {0}};

const struct fc_command fc_command_node = {
    .name = "node",
    .subcommands = subcommands,
    .summary = "Add, drop and list your own nodes (fedcat nodes lists all)",
    .help = "To run a second node, create it with fedcat init and fedcat join FILE. Then run "
            "fedcat node add on the node that has the operator's feed key. If the second node's "
            "endpoint changes, run fedcat node add again.",
    .example = "fedcat node add 5c1f... --endpoint tcp://second.nimbus.example:7400",
    .options = options,
    .check = check,
    .input = &(struct input){},
    .work = run,
    .run = fc_client_run_command,
};
