/* `fedcat move`: leaves for another federation with everything that is the members' own. */
#include <stdlib.h>
#include <sys/stat.h>

#include "node/cmd/catalogue/groups/provider.h"
#include "node/cmd/node/move/internal.h"
#include "node/governance/governance.h"

struct input {
    char **addresses;
    int count;
    const char *from, *federation, *charter, *participant, *as;
    const char *key_places[FC_OWNERS_OPTIONS];
    uint32_t key_place_count;
    bool accepts_new_audience;
    struct fc_operator operator;
};

static const struct fc_option options[] = {
    {"from", 0, "OLD-HOME", "The old node's home, or a backup of it; it is only read",
     FC_TEXT(from)},
    {"recovery", 0, "FILE|DIR",
     "The recovery key of a participant who moves, or a folder from fedcat key export. A hosted "
     "participant moves only if its own key file is named (may be repeated)",
     FC_TEXTS(key_places, key_place_count)},
    {"new-audience", 0, nullptr,
     "Also copy what was meant only for the old federation's members, although the new "
     "federation's members can then read it. This covers offers and sources that are restricted to "
     "all members, and the entries of a private federation",
     FC_FLAG(accepts_new_audience)},
    {"participant", 'p', "WHO",
     "For a participant that has lost its recovery key and joined under a new id: copy the entries "
     "of its old id, WHO, to the new one",
     FC_TEXT(participant)},
    {"as", 0, "NAME",
     "With --participant: the new member, or the name of its key (default: the node's operator)",
     FC_TEXT(as)},
    {"federation", 'f', "ID", "The expected federation id, obtained through another channel",
     FC_TEXT(federation)},
    FC_JOIN_CHARTER_OPTION(charter),
    FC_OPERATOR_DETAIL_OPTIONS,
    FC_ARGUMENTS(addresses, count, nullptr),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    if (!input->from)
        argp_error(state, "--from is required: the old node's home, or a backup of it");
    if (input->as && !input->participant)
        argp_error(state, "--as requires --participant");
    if (input->count == 0 && !input->participant)
        argp_error(state, "missing argument: the URL of a member's node in the new federation, a "
                          "bootstrap file or its charter file");
}

static enum fc_exit check_other_federation(const struct fc_move *move,
                                           const struct fc_hash *federation)
{
    const struct fc_held *first = fc_ledger_charter_version(move->origin.ledger, 1);
    if (!first || !fc_hash_eq(&first->record.hash, federation))
        return FC_EXIT_OK;
    fc_cli_warn(move->cli,
                "%s belongs to this very federation. To move a node to another machine, use fedcat "
                "repair",
                move->origin.cli.home.path);
    return FC_EXIT_USAGE;
}

static enum fc_exit apply(struct fc_move *move, struct input *input)
{
    struct fc_cli *cli = move->cli;
    struct fc_owners owners = {};
    struct fc_join_request join;
    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    enum fc_exit status = fc_join_open(&join, cli, input->addresses, (size_t)input->count,
                                       input->federation, input->charter);
    if (status == FC_EXIT_OK)
        status = check_other_federation(move, &join.boot.federation);
    if (status == FC_EXIT_OK)
        status = fc_join_confirm(&join, &ask);
    if (status == FC_EXIT_OK)
        status = fc_owners_open(cli, input->key_places, input->key_place_count, &owners);
    if (status == FC_EXIT_OK)
        status = fc_origin_identify(cli, &move->origin, &owners);
    if (status == FC_EXIT_OK)
        status = fc_move_apply(move, &join, &ask, &input->operator, &owners);
    if (status == FC_EXIT_OK && move->mover_count == 0) {
        fc_cli_warn(cli, "give the recovery keys of those who move with --recovery");
        status = FC_EXIT_USAGE;
    }
    fc_owners_finish(&owners);
    fc_ask_finish(&ask);
    fc_join_close(&join);
    return status;
}

/* Makes the one mover of a member that has joined anew, and so has another id. */
static enum fc_exit find_new_member(struct fc_move *move, struct fc_client *client,
                                    const struct input *input)
{
    struct fc_cli *cli = move->cli;
    struct fc_ledger *ledger = nullptr;
    struct fc_hash old_id;
    if (fc_client_find_participant(&move->origin.cli, move->origin.client, input->participant,
                                   &old_id) != FC_OK)
        return move->origin.cli.status;
    struct fc_mover *mover = fc_mover_add(move, &old_id);
    if (!mover)
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot start");

    enum fc_exit status =
        fc_provider_find(cli, client, &(struct fc_publisher_options){.as = input->as}, &mover->id);
    if (status == FC_EXIT_OK)
        status = fc_governance_from(cli, client, &ledger);
    if (status == FC_EXIT_OK)
        status = check_other_federation(move, &fc_ledger_charter_version(ledger, 1)->record.hash);
    if (status == FC_EXIT_OK)
        fc_mover_check_member(&cli->home, ledger, mover);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit copy_all(struct fc_move *move, const struct input *input)
{
    struct fc_client *client = nullptr;
    if (fc_client_open(move->cli, &client) != FC_OK)
        return move->cli->status;
    enum fc_exit status = FC_EXIT_OK;
    if (input->participant)
        status = find_new_member(move, client, input);
    for (size_t i = 0; i < move->mover_count && status == FC_EXIT_OK; i++)
        status = fc_move_copy(move, client, &move->movers[i]);
    if (status == FC_EXIT_OK)
        status = fc_move_report(move, client);
    fc_client_close(client);
    return status;
}

static bool is_same_folder(const char *one, const char *other)
{
    struct stat first, second;
    return stat(one, &first) == 0 && stat(other, &second) == 0 && first.st_dev == second.st_dev &&
           first.st_ino == second.st_ino;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (is_same_folder(input.from, cli->home.path)) {
        fc_cli_warn(cli, "the new federation needs a home of its own: choose one with --home");
        return FC_EXIT_USAGE;
    }

    struct fc_move move = {.cli = cli,
                           .key_places = input.key_places,
                           .key_place_count = input.key_place_count,
                           .accepts_new_audience = input.accepts_new_audience,
                           .left = fc_json_create()};
    fc_json_array(move.left, nullptr);
    status = fc_origin_open(cli, input.from, &move.origin);
    if (status == FC_EXIT_OK && !input.participant)
        status = apply(&move, &input);
    if (status == FC_EXIT_OK)
        status = copy_all(&move, &input);
    fc_origin_close(&move.origin);
    fc_json_destroy(move.left);
    free(move.movers);
    return status;
}

const struct fc_command fc_command_move = {
    .name = "move",
    .args = "ADDRESS...",
    .summary = "Leave for another federation, with the same id and entries",
    .help =
        "An ADDRESS says where to find the new federation, as in fedcat join.\n\n"
        "Moving takes two runs. The first run creates the new node's directory, and submits an "
        "application for each participant whose recovery key you give. It also says what will and "
        "will not move. Run the command again after the new governors have admitted you. It then "
        "copies your entries with their statuses, your groups, your restricted offers and your "
        "sources.\n\n"
        "You can interrupt the command and repeat it, because it never copies anything twice. The "
        "exit status is 3 if some entries are still waiting to be copied, or cannot be copied.",
    .example = "fedcat move https://node.new.example --from /var/lib/fedcat --home "
               "/var/lib/fedcat-new --recovery /media/safe/keys",
    .options = options,
    .check = check,
    .home = FC_HOME_NEW_NODE,
    .run = run,
};
