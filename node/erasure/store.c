/* Asks the node to erase removed text in its database, index and journal. */
#include <unistd.h>

#include "node/control/cli/answer.h"
#include "node/control/cli/client.h"
#include "node/erasure/internal.h"

enum { POLL_US = 100 * 1000 };

/* Sends the request until the reply says that scrubbing is done. Ticket 0 starts
 * it. A running node scrubs in the background and returns a ticket to poll with. If the node is
 * stopped, the work is done within the first call. */
static enum fc_err scrub(struct fc_client *client)
{
    uint64_t ticket = 0;
    for (;;) {
        struct fc_buf arguments = {};
        struct fc_json_value *answer;
        fc_pack_array(&arguments, 1);
        fc_pack_uint(&arguments, ticket);
        const enum fc_err err = fc_client_answer(client, FC_VERB_SCRUB, &arguments, &answer);
        const bool done = fc_json_bool_of(answer, "done");
        ticket = fc_json_uint_of(answer, "ticket");
        fc_json_free(answer);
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
