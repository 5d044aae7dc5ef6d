#include "node/cmd/catalogue/export/export_restricted.h"

#include <inttypes.h>

#include "node/cmd/catalogue/groups/provider.h"
#include "node/control/rpc/own_offer.h"

enum fc_exit fc_export_restricted(struct fc_cli *cli, struct fc_client *client, const char *as,
                                  FILE *out)
{
    struct fc_own_export export = {0};
    char problem[FC_TEXT_BYTES_MAX + 1] = "";
    enum fc_exit status = fc_provider_find(cli, client, &(struct fc_publisher_options){.as = as},
                                           &export.participant);
    if (status != FC_EXIT_OK)
        return status;
    while (!export.is_done) {
        struct fc_buf arguments = {0};
        struct fc_unpack in;
        fc_own_export_ask(&export, &arguments);
        enum fc_err err = fc_client_call(client, FC_VERB_OWN_EXPORT, &arguments, &in);
        if (err == FC_OK)
            err = fc_own_export_take(&export, &in);
        if (err != FC_OK)
            return fc_client_fail(cli, client, err, "cannot read the restricted offers");
        if (fwrite(export.lines.data, 1, export.lines.len, out) != export.lines.len)
            return fc_cli_fail(cli, FC_E_IO, "cannot write the export");
        if (export.problem.len > 0)
            snprintf(problem, sizeof problem, "%.*s", (int)export.problem.len,
                     (const char *)export.problem.data);
    }
    if (export.failed > 0) {
        fc_cli_warn(cli,
                    "of %" PRIu64 " restricted offers, %" PRIu64 " could not be exported; their "
                    "lines have an \"error\", such as: %s",
                    export.count, export.failed, problem);
        return FC_EXIT_PARTLY;
    }
    fc_cli_note(cli, "%" PRIu64 " restricted %s exported, unencrypted", export.count,
                export.count == 1 ? "entry" : "entries");
    return FC_EXIT_OK;
}
