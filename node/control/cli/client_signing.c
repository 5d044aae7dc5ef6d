#include "node/control/cli/client_signing.h"

enum fc_err fc_client_signing(struct fc_client *client, bool confirms,
                              struct fc_signing_report *out)
{
    struct fc_buf arguments = {};
    struct fc_unpack response;
    fc_pack_array(&arguments, 1);
    fc_pack_uint(&arguments, confirms);
    const enum fc_err err = fc_client_call(client, FC_VERB_SIGNING, &arguments, &response);
    if (err != FC_OK)
        return err;
    fc_signing_report_get(&response, out);
    return fc_unpack_end(&response);
}
