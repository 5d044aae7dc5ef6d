/* `fedcat digest`: prints the hash of the whole catalogue. */
#include <inttypes.h>

#include "node/control/cli/answer.h"

static enum fc_exit print_digest(struct fc_cli *cli, struct fc_client *client, void *)
{
    struct fc_json_value *answer;
    enum fc_exit status = FC_EXIT_OK;
    const enum fc_err err = fc_client_answer(client, FC_VERB_DIGEST, nullptr, &answer);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "digest");
    if (cli->json)
        status = fc_cli_print_value(cli, answer);
    else
        printf("%s  %" PRIu64 " feeds  %" PRIu64 " entries  %" PRIu64 " bytes\n",
               fc_json_text_of(answer, "digest"), fc_json_uint_of(answer, "feeds"),
               fc_json_uint_of(answer, "entries"), fc_json_uint_of(answer, "bytes"));
    fc_json_free(answer);
    return status;
}

const struct fc_command fc_command_digest = {
    .name = "digest",
    .summary = "Print a hash that is equal on nodes with equal catalogues",
    .example = "fedcat digest",
    .work = print_digest,
    .run = fc_client_run_command,
};
