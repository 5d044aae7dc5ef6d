/* Asks the node to erase removed text in its database, index and journal. */
#include <unistd.h>

#include "node/control/cli/client.h"
#include "node/erasure/internal.h"

enum { POLL_US = 100 * 1000 };

/* Sends the request until the reply, [ticket, done], says that scrubbing is done. Ticket 0 starts
 * it. A running node scrubs in the background and returns a ticket to poll with. If the node is
 * stopped, the work is done within the first call. */
static enum fc_err scrub(struct fc_client *client)
{
    uint64_t ticket = 0;
    for (;;) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 1);
        fc_pack_uint(&arguments, ticket);
        enum fc_err err = fc_client_call(client, FC_VERB_SCRUB, &arguments, &in);
        if (err != FC_OK)
            return err;
        fc_unpack_array(&in, 2, 2);
        ticket = fc_unpack_uint(&in, UINT64_MAX);
        bool done = fc_unpack_uint(&in, 1) == 1;
        err = fc_unpack_end(&in);
        if (err != FC_OK || done)
            return err;
        usleep(POLL_US);
    }
}

void fc_erasure_store(struct fc_erasure_pass *pass)
{
    enum fc_err err = scrub(pass->client);
    if (err == FC_OK)
        fc_erasure_report_done(pass, "store",
                               "erased deleted text in the database, index and journal");
    else
        fc_erasure_report_left(pass, "store", fc_client_explain(pass->client, err));
}
