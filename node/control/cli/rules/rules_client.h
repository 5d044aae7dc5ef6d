/* Asks a node about the governors' rules (protocol.md, 11.10): blocked keys, the entries they
 * cover, decisions, sections and rule sets.
 *
 * A block takes down every version of an entry until it is lifted. A section is a named body of
 * data that the governors sign, such as the rule set; it is cut into pieces, which a manifest lists
 * by hash. */
#ifndef FC_NODE_CONTROL_CLI_RULES_RULES_CLIENT_H
#define FC_NODE_CONTROL_CLI_RULES_RULES_CLIENT_H

#include "node/control/cli/answer.h"
#include "node/control/oversight/decision_details.h"
#include "store/derived/rules/ruleset.h"

/* Receives a block in force, as `fedcat blocks --json` prints it, or a "lifted" one whose document
 * the node still lacks. Its "key" is null if the feed has no such entry. */
typedef enum fc_err fc_block_each(void *ctx, const struct fc_json_value *block);

/* Lists the blocks in order of participant and key hash. With `hosted`, lists only those of
 * participants whose feed key is in the node's home. */
enum fc_err fc_client_blocks(struct fc_client *client,
                             const struct fc_hash *participant /* or NULL */, bool hosted,
                             fc_block_each *each, void *ctx);

/* Selects the entries that fc_client_covered visits. ENTRY is the one entry with the given key
 * hash. PARTS are the further entries in which that entry continues, if it is a large dataset. */
enum fc_covered { FC_COVERED_ENTRY, FC_COVERED_PARTS };

/* Calls `each` for the entries of a participant's feed that `which` selects. The callback must not
 * use the client. */
enum fc_err fc_client_covered(struct fc_client *client, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, enum fc_covered which,
                              enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                              void *ctx);

/* Sets `entry->lifted`. */
enum fc_err fc_client_mark_lifted(struct fc_client *client, struct fc_message_entry *entry);

/* Fetches what the node knows about a governance record. `out->key` points into `*answer`,
 * which the caller frees. The details are all zero if the node lacks the record. */
enum fc_err fc_client_decision_details(struct fc_client *client, const struct fc_hash *record,
                                       struct fc_json_value **answer,
                                       struct fc_decision_details *out);

/* Appends the data of the section whose manifest has this hash. Returns FC_E_MISSING if the node
 * lacks some of it, or another error of fc_section_join. */
enum fc_err fc_client_section(struct fc_client *client, const struct fc_hash *manifest,
                              struct fc_buf *out);

/* Fetches the rule set with this hash, or the one in force if `hash` is NULL, and compiles it in
 * this process. The caller releases `*out`. Returns the errors of fc_ruleset_in_force and of the
 * call, and describes them in `error`. */
enum fc_err fc_client_ruleset(struct fc_client *client, const struct fc_hash *hash,
                              struct fc_ruleset **out, struct fc_error *error);

#endif
