/* `fedcat init`: creates a node's home, keys and configuration, without joining a federation. */
#include "node/cmd/node/setup/new_node.h"
#include "node/control/cli/cli.h"
#include "node/control/render/show.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/state/config/config_validators.h"
#include "node/state/config/public_address.h"

struct input {
    const char *listen[FC_ENDPOINTS_MAX], *announce[FC_ENDPOINTS_MAX];
    uint32_t listen_count, announce_count;
    const char *region, *operator_name;
    bool sealed;
};

static const struct fc_option options[] = {
    {"listen", 0, "ENDPOINT",
     "Listen on this endpoint, such as tcp://*:7400 (may be repeated; default: outgoing "
     "connections only)",
     FC_TEXTS(listen, listen_count)},
    {"announce", 0, "ENDPOINT",
     "Public endpoint for peers to connect to, such as tcp://node.example:7400",
     FC_TEXTS(announce, announce_count)},
    {"region", 0, "TEXT", "The node's location, such as DE or eu-central", FC_TEXT(region)},
    {"operator", 0, "NAME", "Name of the operator's keys (default: operator)",
     FC_TEXT(operator_name)},
    {"seal", 's', nullptr, "Protect the recovery key with a passphrase (recommended)",
     FC_FLAG(sealed)},
    {0}};

/* Rejects the endpoints that do not have the syntax `form`, or whose host is a word such as "none"
 * or "yes". Endpoints to announce must also be valid public addresses. */
static void check_endpoints(struct argp_state *state, const struct fc_config_form *form,
                            const char *const *list, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        struct fc_span endpoint = fc_span_str(list[i]);
        if (!form->is_valid(list[i]) || fc_public_address_is_placeholder(endpoint) ||
            (form == &fc_config_form_announce && !fc_public_address_is_valid(endpoint))) {
            argp_error(state, "\"%s\" is not %s, such as %s", list[i], form->description,
                       form->example);
        }
    }
}

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    /* A single value such as "none" stands for an empty list. */
    if (input->listen_count == 1 && fc_address_is_none(input->listen[0]))
        input->listen_count = 0;
    if (input->announce_count == 1 && fc_address_is_none(input->announce[0]))
        input->announce_count = 0;
    check_endpoints(state, &fc_config_form_listen, input->listen, input->listen_count);
    check_endpoints(state, &fc_config_form_announce, input->announce, input->announce_count);
}

/* Writes the participant's id. The ledger takes precedence over the id computed from the keys,
 * because a member keeps its id when its keys are replaced or moved away. */
static void participant_json(struct fc_cli *cli, struct fc_json *json,
                             const struct fc_new_node_keys *keys)
{
    struct fc_ledger *ledger = nullptr;
    struct fc_participant member = {.id = fc_participant_id(&keys->feed, &keys->recovery)};
    /* Load the ledger if the home has one; otherwise it stays NULL. The id is known if the ledger
     * has a member with these keys, or else if both keys are on this machine. */
    fc_governance_try(cli, nullptr, &ledger);
    if (fc_identity_by_keys(ledger, &keys->feed, &keys->recovery, &member) ||
        (!fc_key_is_zero(&keys->feed) && !fc_key_is_zero(&keys->recovery))) {
        fc_json_hash(json, "participant", &member.id);
    } else {
        fc_json_null(json, "participant");
    }
    fc_ledger_destroy(ledger);
}

static enum fc_exit report(struct fc_cli *cli, const struct fc_new_node_keys *keys)
{
    const struct {
        const char *name;
        const struct fc_key *key;
    } shown[] = {
        {"node_key", &keys->node}, {"feed_key", &keys->feed}, {"recovery_key", &keys->recovery}};
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_text(json, "home", cli->home.path);
        for (int i = 0; i < 3; i++)
            fc_show_id_json(json, shown[i].name,
                            fc_key_is_zero(shown[i].key) ? nullptr : shown[i].key->b);
        participant_json(cli, json, keys);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }

    printf("Node initialised in %s\n", cli->home.path);
    for (int i = 0; i < 3; i++) {
        printf("  %-13s %s\n", shown[i].name,
               fc_key_is_zero(shown[i].key) ? "not on this machine; no new key was created"
                                            : fc_hex_of(shown[i].key));
    }
    fc_cli_note(cli, "\nNext:\n"
                     "  fedcat join FILE            the federation's bootstrap or charter file\n"
                     "For a member's further node, then run this where the member's feed key is:\n"
                     "  fedcat node add NODE-KEY    with the node_key above\n"
                     "For a new member:\n"
                     "  fedcat apply --help         ask the governors for admission\n"
                     "  fedcat review CERTIFICATE   when they have signed\n"
                     "  Once you are admitted, move keys/recovery-*.key off this machine.\n"
                     "Finally:\n"
                     "  fedcat run");
    return FC_EXIT_OK;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.operator_name = "operator"};
    struct fc_new_node_keys keys;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    const struct fc_new_node plan = {
        .listen = input.listen,
        .listen_count = input.listen_count,
        .announce = input.announce,
        .announce_count = input.announce_count,
        .region = input.region,
        .operator_name = input.operator_name,
        .sealed = input.sealed,
    };
    status = fc_new_node_make(cli, &plan, &keys);
    if (status != FC_EXIT_OK)
        return status;
    return report(cli, &keys);
}

const struct fc_command fc_command_init = {
    .name = "init",
    .summary = "Create a node's directory, keys and configuration",
    .help = "Creates the node's transport key and its operator's feed and recovery keys. Existing "
            "files are not changed.",
    .example = "fedcat init --listen 'tcp://*:7400' --announce tcp://node.example:7400",
    .options = options,
    .home = FC_HOME_OWN,
    .check = check,
    .run = run,
};
