#include "node/control/cli/default_participant.h"

#include "node/control/cli/client_status.h"

enum fc_exit fc_client_participant_or_operator(struct fc_cli *cli, struct fc_client *client,
                                               const char *name, const char *argument,
                                               struct fc_hash *id)
{
    struct fc_client_status status;
    if (name) {
        if (fc_client_find_participant(cli, client, name, id) != FC_OK)
            return cli->status;
        return FC_EXIT_OK;
    }

    enum fc_err err = fc_client_status(client, &status);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "status");
    *id = status.operator_id;
    if (!fc_hash_is_zero(id))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "this node's operator is not admitted: specify %s", argument);
    return FC_EXIT_USAGE;
}
