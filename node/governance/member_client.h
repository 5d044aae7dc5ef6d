/* HTTP client for joining through an existing node: fetches the federation's charter and nodes to
 * dial, and submits records for its governors to sign. All functions print their errors. */
#ifndef FC_NODE_GOVERNANCE_MEMBER_CLIENT_H
#define FC_NODE_GOVERNANCE_MEMBER_CLIENT_H

#include "node/governance/member_request.h"
#include "node/state/config/bootfile.h"

/* Fetches the federation's id and first charter, and verifies that the charter hashes to the id. */
enum fc_exit fc_member_fetch_federation(struct fc_member_client *member, struct fc_bootfile *out);

/* Adds some nodes to dial to `out`, starting with those whose node keys sort after `from`. Callers
 * pass a key of their own, so that new nodes do not all dial the same ones. */
enum fc_exit fc_member_fetch_nodes(struct fc_member_client *member, const struct fc_key *from,
                                   struct fc_bootfile *out);

/* Appends all records that the node holds, except heads. They are not verified. `token_file` holds
 * the token for a private node, or is NULL. If `charter` is not NULL, it receives the hash of the
 * charter in force there. */
enum fc_exit fc_member_fetch_records(struct fc_member_client *member, const char *token_file,
                                     struct fc_buf *out, struct fc_hash *charter);

/* Submits an application, or a record that lacks signatures, for governors to review. */
enum fc_exit fc_member_submit_for_review(struct fc_member_client *member, struct fc_span record);

/* Submits a charter that lacks signatures for governors to review. `records` is the charter's carry
 * list, which names the earlier decisions that stay in force, followed by the charter itself. */
enum fc_exit fc_member_propose_charter(struct fc_member_client *member, struct fc_span records);

/* Submits a fully signed record, which the node broadcasts. */
enum fc_exit fc_member_submit(struct fc_member_client *member, struct fc_span record);

/* What a node says about its charter. Nothing of it is verified. */
struct fc_member_charter {
    struct fc_hash federation;
    struct fc_hash hash; /* of the charter in force; zero if the node is private */
    bool is_disputed;
};
enum fc_exit fc_member_fetch_charter(struct fc_member_client *member,
                                     struct fc_member_charter *out);

/* What a node says about a participant and its feed. Nothing of it is verified. */
struct fc_member_feed {
    uint64_t g, r; /* of the certificate; `g` is 0 if the node does not know the participant */
    bool is_revoked, is_contested;
    fc_version version;  /* 0: the node has no head */
    struct fc_hash head; /* zero likewise */
};
enum fc_exit fc_member_fetch_feed(struct fc_member_client *member,
                                  const struct fc_hash *participant, struct fc_member_feed *out);

/* Whether the node shows the participant. A private one does not, and that is no error. */
bool fc_member_shows_participant(struct fc_member_client *member,
                                 const struct fc_hash *participant);

/* Appends a proof (store/core/proof/proof.h) that contains the feed's head. It is not verified. */
enum fc_exit fc_member_fetch_head_proof(struct fc_member_client *member,
                                        const struct fc_hash *participant, struct fc_buf *out);

/* Submits a signed delta with its documents (node/control/cli/bundle.h). */
enum fc_exit fc_member_submit_delta(struct fc_member_client *member, struct fc_span bundle);

/* Fetches the charters after the first into `out->charters`. `out->federation` must be set. Returns
 * false if some may be missing, which happens if the node is private, if it has rival charters, or
 * if a request fails. A failure is printed as a warning. */
bool fc_member_fetch_charters(struct fc_member_client *member, struct fc_bootfile *out);

#endif
