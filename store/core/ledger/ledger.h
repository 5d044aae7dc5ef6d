/* The ledger: who may speak. Holds charters, carry lists, certificates, revocations, takedowns,
 * descriptors, evidence and checkpoints, and decides from the set of them alone: never from their
 * order of arrival, never from a clock (docs/reference/protocol.md, section 11).
 *
 * In memory; the replica keeps the records and fills a ledger when it opens. */
#ifndef FC_STORE_CORE_LEDGER_LEDGER_H
#define FC_STORE_CORE_LEDGER_LEDGER_H

#include "store/core/record/record.h"

struct fc_ledger;

enum fc_err fc_ledger_create(const struct fc_hash *federation,
                             struct fc_verifier verifier, struct fc_ledger **ledger);
void fc_ledger_destroy(struct fc_ledger *ledger); /* NULL is fine */
/* What `ledger` is now, as an object of its own that stays so while `ledger` changes: for readers
 * on other threads. sharing.h says what it costs. Made and destroyed on the thread that changes
 * `ledger`; not for a ledger of a pool. FC_E_NOMEM. */
enum fc_err fc_ledger_share(const struct fc_ledger *ledger, struct fc_ledger **out);
/* Another verifier from here on. Not for a ledger of a pool, which has its own. */
void fc_ledger_verify_with(struct fc_ledger *ledger, struct fc_verifier verifier);

struct fc_ledger_change {
    uint32_t displaced_count; /* records this one supersedes: the replica drops them */
    struct fc_hash displaced[2];
    bool charter;                    /* what is in force may have changed for everyone */
    struct fc_hash participant;      /* zero when the change is not about one */
    struct fc_buf evidence;          /* a new evidence record this addition revealed, or empty;
                                        add it too. The caller frees it */
};

/* Adds any record but a head or an application. Checks signatures against the charter or
 * certificate the record names. The bytes are copied.
 *   FC_OK            it stands, or is kept because with another it is evidence
 *   FC_E_KNOWN       the same record is held
 *   FC_E_STALE       one that stands above it is held; nothing is kept
 *   FC_E_UNKNOWN     it names a charter or certificate that is not held, or is a carry list no held
 *                    charter commits to, or a recovery certificate that extends
 *                    none that is held (but see protocol.md, 11.5.3): come again
 *   FC_E_DENIED      a charter whose version does not follow, evidence of no contradiction, more
 *                    nodes than a feed key may describe
 *   FC_E_AGAIN       nothing more of what does not count, and no more rivals of a charter
 *   FC_E_EXCLUDED    the carry list or a successor of a charter that a pin excludes
 *   FC_E_DISPUTED    no more successors of the charters in dispute
 *   FC_E_ARG         a head or an application
 *   FC_E_FEDERATION, FC_E_SIGNATURE, FC_E_QUORUM, FC_E_FORMAT, FC_E_BOUND
 *   FC_E_NOMEM       the ledger may be half changed: destroy it
 * A charter is held without its carry list, but comes into force with it. A record that does not
 * count, because of the charter it was signed under, is held all the same: a later record or a pin
 * may make it count. */
enum fc_err fc_ledger_add(struct fc_ledger *ledger, const struct fc_record *record,
                          struct fc_ledger_change *change);

/* Anyone can attach signatures to a record, because its hash leaves them out. If this one has any
 * that are invalid or by keys without a say in it, appends a copy without them; otherwise nothing.
 * The copy of evidence has another hash. FC_E_NOMEM. */
enum fc_err fc_ledger_trim_signatures(const struct fc_ledger *ledger,
                                      const struct fc_record *record,
                                      struct fc_buf *out);

/* Settles rival charters for this node; a pin of one takes back that of another. Kept by the
 * replica, given again after each create. Records found before the call must be found again.
 * FC_E_MISSING when no such charter is held. */
enum fc_err fc_ledger_pin(struct fc_ledger *ledger, const struct fc_hash *charter);

/* Borrowed from the ledger until the next add. */
struct fc_held {
    struct fc_record record;
    union {
        FC_RECORD_MEMBERS /* charter, certificate...: the one of its type */
    };
};

/* The charter in force; NULL before the first. `*disputed`, if not NULL: governance is halted. */
const struct fc_held *fc_ledger_charter(const struct fc_ledger *ledger, bool *disputed);
const struct fc_held *fc_ledger_charter_version(const struct fc_ledger *ledger, uint64_t version);
/* The list that a charter of that version, in force or before, commits to; NULL when it carries
 * nothing. */
const struct fc_held *fc_ledger_carry(const struct fc_ledger *ledger, uint64_t version);
/* Whether a held charter commits to this list. */
bool fc_ledger_commits_to(const struct fc_ledger *ledger, const struct fc_carry *carry);
/* Whether the ascending `hashes` of a carry list contain `hash`. */
bool fc_carry_contains(struct fc_span hashes, const struct fc_hash *hash);
/* Any held record by hash; NULL. */
const struct fc_held *fc_ledger_find(const struct fc_ledger *ledger, const struct fc_hash *hash);
/* One whose hash begins so, or NULL. */
const struct fc_held *fc_ledger_find_prefix(const struct fc_ledger *ledger,
                                            const uint8_t prefix[8]);

struct fc_participant {
    struct fc_hash id;
    const struct fc_held *certificate; /* the one that stands */
    const struct fc_held *revocation;  /* that covers it, or NULL */
    bool recovery_frozen; /* two recovery certificates at one (g, r): frozen until g + 1 */
    bool contested;       /* evidence against the standing incarnation */
    bool unsettled;       /* the certificate hangs on a disputed charter */
};
/* FC_E_MISSING when no certificate is held. */
enum fc_err fc_ledger_participant(const struct fc_ledger *ledger,
                                  const struct fc_hash *id, struct fc_participant *out);
size_t fc_ledger_participant_count(const struct fc_ledger *ledger);
/* In ascending order of id, index < count. */
void fc_ledger_participant_at(const struct fc_ledger *ledger, size_t index,
                              struct fc_participant *out);
/* Whether governance is disputed, and a pin may leave the participant without a certificate, or
 * revoked. */
bool fc_ledger_pin_may_expel(const struct fc_ledger *ledger, const struct fc_hash *participant);
bool fc_ledger_contested(const struct fc_ledger *ledger, const struct fc_hash *participant,
                         uint16_t incarnation);

/* Judges a head by the certificate it names and what is known of its participant; the signature is
 * the caller's to check, against `*key`. FC_OK; FC_E_UNKNOWN certificate; FC_E_DENIED (incarnation,
 * floor, a certificate that does not count); FC_E_DISPUTED (it hangs on a disputed charter);
 * FC_E_QUOTA; FC_E_REVOKED (removed, or recoveries in conflict); FC_E_CONTESTED; FC_E_FROZEN
 * (beyond the last valid version; store/core/ledger/frozen.h); FC_E_STALE (an incarnation older
 * than the standing one, above its floor). */
enum fc_err fc_ledger_judge(const struct fc_ledger *ledger, const struct fc_head *head,
                            struct fc_key *key);
/* The same of a head that was accepted under this certificate once, whatever it says itself. */
enum fc_err fc_ledger_judge_again(const struct fc_ledger *ledger,
                                  const struct fc_hash *certificate,
                                  fc_version version);
/* Puts the two records in order and checks that they are evidence; appends an evidence record.
 * FC_E_ARG when they are not. */
enum fc_err fc_ledger_evidence(const struct fc_ledger *ledger, struct fc_span first,
                               struct fc_span second, struct fc_buf *out);

/* NULL or the takedown that covers this content. */
const struct fc_held *fc_ledger_takedown(const struct fc_ledger *ledger,
                                         const struct fc_hash *participant,
                                         const struct fc_hash *key_hash,
                                         const struct fc_hash *commitment);

/* Nodes: from descriptors, and from certificates whose first node has no descriptor yet. */
struct fc_node {
    struct fc_key key;
    struct fc_hash participant;
    uint32_t endpoint_count;
    struct fc_span endpoints[FC_ENDPOINTS_MAX];
    struct fc_span region, release, privacy; /* store/core/record/node_tag.h */
    const struct fc_held *descriptor;        /* NULL: known from the certificate */
    uint32_t claims;                         /* participants that claim the key; usually 1 */
    bool certified;                          /* the participant's certificate names the key */
};
/* Those of one participant that hold their place; 0 when it has none, or is not known. */
size_t fc_ledger_participant_node_count(const struct fc_ledger *ledger, const struct fc_hash *id);
void fc_ledger_participant_node_at(const struct fc_ledger *ledger, const struct fc_hash *id,
                                   size_t index, struct fc_node *out);
/* Calls back for the nodes that it names within its quota, also while it is revoked. FC_E_NOMEM. */
enum fc_err fc_ledger_claimed_nodes(const struct fc_ledger *ledger,
                                    const struct fc_hash *id,
                                    void (*each)(void *ctx, const struct fc_node *node),
                                    void *ctx);
size_t fc_ledger_node_count(const struct fc_ledger *ledger);
void fc_ledger_node_at(const struct fc_ledger *ledger, size_t index, struct fc_node *out);
/* The indexes of the nodes with an endpoint, valid until the ledger changes. */
const uint32_t *fc_ledger_reachable(const struct fc_ledger *ledger, size_t *count);
/* FC_E_MISSING when `key` is no member's node, or its operator is revoked. */
enum fc_err fc_ledger_node(const struct fc_ledger *ledger, const struct fc_key *key,
                           struct fc_node *out);

/* The node as one claimant describes it, index < its `claims`. The first claim is the one that wins.
 * If that has no endpoint, fc_ledger_node gives those of another that is as well `certified`. */
void fc_ledger_node_claim_at(const struct fc_ledger *ledger, const struct fc_key *key,
                             uint32_t index, struct fc_node *out);
/* As fc_ledger_node, but prefers the claim of `operator_id`: a node knows who runs it. */
enum fc_err fc_ledger_own_node(const struct fc_ledger *ledger, const struct fc_key *key,
                               const struct fc_hash *operator_id, struct fc_node *out);

/* A certificate, revocation or takedown that is held and counts. */
bool fc_ledger_in_force(const struct fc_ledger *ledger, const struct fc_hash *record);
/* What a next charter carries over, so that nothing changes with it: appends the hashes of all
 * records in force, ascending. Where they are more than `most`, the oldest stay behind of those on
 * which nothing rests any more: certificates that were renewed with the same keys, and revocations
 * that a newer certificate ended. FC_E_BOUND when that does not suffice; FC_E_NOMEM. */
enum fc_err fc_ledger_carry_over(const struct fc_ledger *ledger, size_t most,
                                 struct fc_buf *hashes);

/* Over the hashes of all records held but checkpoints, ascending: equal digests and pins mean
 * equal decisions. Worked out when first asked for after a change. FC_E_NOMEM. */
enum fc_err fc_ledger_digest(const struct fc_ledger *ledger, struct fc_hash *out);

/* In ascending order of hash, index < count. */
size_t fc_ledger_checkpoint_count(const struct fc_ledger *ledger);
const struct fc_held *fc_ledger_checkpoint_at(const struct fc_ledger *ledger, size_t index);
/* NULL: the node has none. Not for a ledger from fc_ledger_share. */
const struct fc_checkpoint *fc_ledger_checkpoint_of(const struct fc_ledger *ledger,
 const struct fc_hash *participant, const struct fc_key *node_key);

/* Every record held, in no particular order; index < count. */
size_t fc_ledger_record_count(const struct fc_ledger *ledger);
const struct fc_held *fc_ledger_record_at(const struct fc_ledger *ledger, size_t index);

#endif
