/* A member's node, asked over HTTP by one who wants to join: which federation it is of, and whom
 * else to dial; and to keep for its governors what they have to sign. */
#ifndef FC_NODE_CMD_QUORUM_MEMBER_CLIENT_H
#define FC_NODE_CMD_QUORUM_MEMBER_CLIENT_H

#include "node/control/cli/cli.h"
#include "node/state/config/bootfile.h"

struct fc_member;
/* `url` is that of its page: "https://node.example". All of these print what fails. */
enum fc_exit fc_member_open(struct fc_cli *cli, const char *url, struct fc_member **out);
void fc_member_close(struct fc_member *member); /* NULL is fine */
/* Whether a text is the address of one, not a file's name. */
bool fc_member_is_url(const char *text);

/* The federation and its first charter, which hashes to its id whatever the node says. */
enum fc_exit fc_member_federation(struct fc_member *member, struct fc_bootfile *out);
/* Adds nodes to dial: some of those after `from`, a key of the caller's, so that not all who join
 * dial the same. */
enum fc_exit fc_member_nodes(struct fc_member *member, const struct fc_key *from,
                             struct fc_bootfile *out);
/* An application, or a record that lacks signatures, for its governors. */
enum fc_exit fc_member_hand_in(struct fc_member *member, struct fc_span record);
/* A complete record, for everybody: it passes that on. */
enum fc_exit fc_member_submit(struct fc_member *member, struct fc_span record);

#endif
