/* A proof that stands alone: what someone without a node checks against a federation id they trust.
 *
 * Canonical array: [format, charters, certificates, carry proofs, head record, state proof,
 * participant, key, salt or nil, content or nil, checkpoints]. protocol.md, "Proofs". */
#ifndef FC_STORE_CORE_PROOF_PROOF_H
#define FC_STORE_CORE_PROOF_PROOF_H

#include "store/core/record/entry.h"

enum {
    FC_PROOF_CHARTERS_MAX = 256,
    FC_PROOF_CHECKPOINTS_MAX = 4,
    FC_PROOF_STATE_BYTES_MAX = 32 * 1024,
    FC_PROOF_BYTES_MAX = 32 * 1024 * 1024,
};

/* Another member's signed word that its node held the proof's head (store/core/proof/receipt.h). */
struct fc_receipt {
    struct fc_hash witness;
    struct fc_span name, country; /* as its certificate in the proof has them */
    struct fc_key key;            /* that signed */
    bool is_owners_key;           /* as far as the proof alone shows that */
    uint64_t time_ms;             /* by the witness's clock */
};

struct fc_proof {
    bool present;
    struct fc_hash participant;
    struct fc_span name, country, url; /* of the participant */
    struct fc_span key;
    struct fc_entry entry; /* when present */
    bool has_content;
    struct fc_span content; /* matches the commitment */
    fc_version version;
    uint64_t time_ms; /* signed by the participant */
    uint64_t charter_version;
    struct fc_span charter_name;
    uint32_t certificate_signatures; /* of governors, verified */
    uint64_t checkpoint_ms;          /* latest attached checkpoint or receipt, 0: none */
    struct fc_head head;
    struct fc_hash head_hash;
    struct fc_certificate certificate; /* that the head names */
    bool is_owners_key;                /* the participant's id commits to the head's key */
    struct fc_hash charter;            /* the last */
    uint32_t receipt_count;            /* one for each witness */
    struct fc_receipt receipts[FC_PROOF_CHECKPOINTS_MAX];
    uint32_t ignored_receipts; /* for another head, by the participant itself, or repeated */
};
/* Checks everything from the charter of version 1, whose hash must be `federation`. Needs no store.
 * FC_E_FORMAT, FC_E_FEDERATION, FC_E_QUORUM, FC_E_SIGNATURE, FC_E_ROOT, FC_E_DENIED. */
enum fc_err fc_proof_check(struct fc_span proof, const struct fc_hash *federation,
                           struct fc_verifier verifier, struct fc_proof *out);
/* Whether the charter, which may be NULL, lists `key` as a governor. */
bool fc_proof_governs(const struct fc_charter *charter, const struct fc_key *key);
/* A recovery certificate may differ from the one it rests on in r, feed key, incarnation (by as
 * much as r) and floor. */
bool fc_proof_extends(const struct fc_certificate *recovery, const struct fc_certificate *base);

#endif
