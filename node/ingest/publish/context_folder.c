#include "node/ingest/publish/context_folder.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/config/config.h"

enum fc_err fc_context_folder(struct fc_cli *cli, char **folder)
{
    struct fc_config *config = NULL;
    char fault[200];
    enum fc_err err = fc_config_load(&cli->home, &config, fault, sizeof fault);
    *folder = err == FC_OK ? strdup(config->contexts) : NULL;
    fc_config_free(config);
    if (err == FC_OK && !*folder)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        return FC_OK;
    fc_cli_warn(cli, "%s/fedcat.yaml: %s", cli->home.path, fault[0] ? fault : fc_err_text(err));
    cli->status = fc_cli_exit(err);
    return err;
}

enum fc_err fc_context_entry(void *client, const struct fc_hash *publisher, struct fc_span key,
                             struct fc_buf *content)
{
    struct fc_hash key_hash = fc_key_hash(key);
    return fc_client_content(client, publisher, &key_hash, content);
}
