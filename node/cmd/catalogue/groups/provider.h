/* Shared by `fedcat group` and `fedcat reading-key`: finds the participant to act for, and sends
 * group requests on its behalf. The functions that take `cli` print their errors. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_PROVIDER_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_PROVIDER_H

#include "node/cmd/catalogue/ingest/publisher_setup.h"

/* Finds the participant that the options select. Unlike fc_publisher_open, it needs no passphrase,
 * and no feed key if --as names a participant. */
[[nodiscard]] enum fc_exit fc_provider_find(struct fc_cli *cli, struct fc_client *client,
                                            const struct fc_publisher_options *options,
                                            struct fc_hash *participant);

/* Fetches the participant's published reading key. Returns FC_E_MISSING if it has none. */
enum fc_err fc_provider_fetch_reading_key(struct fc_client *client,
                                          const struct fc_hash *participant, struct fc_key *key);

/* Asks the node to carry out `audience->action`, such as adding members to a group, without
 * publishing any document. Sets `*has_signed` if that added a delta to the feed. */
[[nodiscard]] enum fc_exit fc_provider_send(struct fc_cli *cli, struct fc_publisher *publisher,
                                            const struct fc_audience *audience, bool *has_signed);

/* Sends an action again and again until it adds no more deltas to the feed. Sets `*deltas` to the
 * number that were added. */
[[nodiscard]] enum fc_exit fc_provider_send_until_done(struct fc_cli *cli,
                                                       struct fc_publisher *publisher,
                                                       enum fc_group_action action,
                                                       uint64_t *deltas);

/* Creates and publishes a reading key, and gives the groups new keys. */
[[nodiscard]] enum fc_exit fc_provider_new_reading_key(struct fc_cli *cli,
                                                       struct fc_publisher *publisher,
                                                       struct fc_key *key);

/* Prints the node's explanation of a failed call. */
enum fc_exit fc_provider_fail(struct fc_cli *cli, const struct fc_client *client, enum fc_err err);

#endif
