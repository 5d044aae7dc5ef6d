/* Asks a node about the rules: blocked keys, the entries they cover, and sections. */
#ifndef FC_NODE_CONTROL_CLI_RULES_CLIENT_H
#define FC_NODE_CONTROL_CLI_RULES_CLIENT_H

#include "node/control/cli/client.h"
#include "node/control/oversight/decision_details.h"
#include "store/derived/rules/ruleset.h"

/* A block in force, or a lifted one whose document the node still lacks. */
struct fc_block {
    struct fc_hash participant, key_hash, record;
    struct fc_span name;   /* of the participant */
    struct fc_span key;    /* empty if the feed has no such entry */
    struct fc_span reason; /* without the rule's tag */
    uint64_t serial;
    bool lifted;
};
typedef enum fc_err fc_block_each(void *ctx, const struct fc_block *block);

/* In order of participant and H(key); with `hosted`, only of participants whose feed key is in the
 * node's home. Spans are valid during the callback, which makes no calls. A node of an earlier
 * release has no blocks. */
FC_MUST_USE enum fc_err fc_client_blocks(struct fc_client *client,
                                         const struct fc_hash *participant /* or NULL */,
                                         bool hosted, fc_block_each *each, void *ctx);

enum fc_covered { FC_COVERED_ENTRY, FC_COVERED_PARTS, FC_COVERED_BLOCKED };
/* The entry with this H(key), its parts, or all entries of the feed that blocks cover (`key_hash`
 * is ignored). The callback makes no calls. FC_E_VERSION: the node is of an earlier release. */
FC_MUST_USE enum fc_err fc_client_covered(
    struct fc_client *client, const struct fc_hash *participant, const struct fc_hash *key_hash,
    enum fc_covered which, enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
    void *ctx);

/* The key is valid until the next call. A node of an earlier release has no details. */
FC_MUST_USE enum fc_err fc_client_decision_details(struct fc_client *client,
                                                   const struct fc_hash *record,
                                                   struct fc_decision_details *out);

/* Appends the data of the section whose manifest has this hash. FC_E_MISSING: the node lacks some
 * of it. Errors of fc_section_join. */
FC_MUST_USE enum fc_err fc_client_section(struct fc_client *client, const struct fc_hash *manifest,
                                          struct fc_buf *out);

/* Fetches rule sets from the node and compiles them in this process. */

/* The rule set with this hash, or with NULL the one in force. Errors as for fc_ruleset_in_force,
 * and those of the call; all of them set the fault. A node of an earlier release has none. */
FC_MUST_USE enum fc_err fc_client_ruleset(struct fc_client *client, const struct fc_hash *hash,
                                          struct fc_ruleset **out, struct fc_error *fault);

#endif
