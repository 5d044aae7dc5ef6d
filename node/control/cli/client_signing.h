/* Asks a node about its signing gate. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_SIGNING_H
#define FC_NODE_CONTROL_CLI_CLIENT_SIGNING_H

#include "node/control/cli/answer.h"
#include "node/control/rpc/signing.h"

/* With `confirms`, the owner first vouches for the clock. The caller frees `*answer`. */
enum fc_err fc_client_signing_answer(struct fc_client *client, bool confirms,
                                     struct fc_json_value **answer);

/* The facts in that answer on which commands base their decisions. */
struct fc_signing_report {
    enum fc_gate_state state;
    bool allows_local;              /* FC_GATE_LOCAL */
    bool awaits_peer;               /* see fc_signing_awaits_peer */
    bool is_in_sync;                /* with a peer, just now; or there is nobody to ask */
    uint32_t agreeing, disagreeing; /* operators, about the clock */
    uint64_t others_time_ms;        /* see fc_signing_others_time_ms */
    char reason[FC_SIGNING_TEXT_BYTES], warning[FC_SIGNING_TEXT_BYTES];
};

enum fc_err fc_client_signing(struct fc_client *client, bool confirms,
                              struct fc_signing_report *out);

#endif
