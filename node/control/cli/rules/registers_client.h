/* What whoever keeps a register asks a node. All three return the errors of the call. */
#ifndef FC_NODE_CONTROL_CLI_RULES_REGISTERS_CLIENT_H
#define FC_NODE_CONTROL_CLI_RULES_REGISTERS_CLIENT_H

#include "node/control/cli/client.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/derived/offers/issuers/register_row.h"

struct fc_holder_request {
    const struct fc_register_row *row;
    struct fc_hash *holder; /* receives the member that the row is about, or zero */
};

enum fc_err fc_client_row_holders(struct fc_client *client,
                                  const struct fc_holder_request *requests, size_t count);

/* See fc_offers_linked_digest. */
enum fc_err fc_client_linked_digest(struct fc_client *client, const struct fc_hash *participant,
                                    const char *key, struct fc_hash *out);

/* Fetches the mirrors that count now. Finish `out` even after a failure. */
enum fc_err fc_client_mirrors(struct fc_client *client, struct fc_mirrors *out);

#endif
