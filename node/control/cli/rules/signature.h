/* Whether an entry's document is signed by whom it says, as commands and the API tell it; DID
 * documents are looked up among the entries of the replica. */
#ifndef FC_NODE_CONTROL_CLI_RULES_SIGNATURE_H
#define FC_NODE_CONTROL_CLI_RULES_SIGNATURE_H

#include "node/control/cli/client.h"
#include "node/formats/vc_jwt/certificate.h"

/* The certificates that the configuration of the node's home trusts; NULL: none, or they cannot be
 * read, which is told. For fc_roots_destroy. */
struct fc_roots *fc_signature_roots(struct fc_cli *cli);
/* fc_credential_check by the wall clock. FC_E_NOMEM, errors of the calls to the node. */
enum fc_err fc_signature_check(struct fc_client *client, struct fc_span content,
                               const struct fc_roots *roots, struct fc_credential *out);
/* fc_signature_check_held (node/control/rpc/signature.h) is for who has the replica at hand. */
/* Signed by whom it says, in force now, and not taken back. */
bool fc_signature_is_valid(const struct fc_credential *credential);
/* As a member "signature" of an open JSON object, and in lines for people. */
void fc_signature_json(struct fc_json *json, const struct fc_credential *credential);
void fc_signature_print(const struct fc_credential *credential, FILE *out);

#endif
