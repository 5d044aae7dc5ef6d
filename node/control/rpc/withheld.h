/* Why a content is withheld: who took it down, and the reason that they gave. */
#ifndef FC_NODE_CONTROL_RPC_WITHHELD_H
#define FC_NODE_CONTROL_RPC_WITHHELD_H

#include "store/core/record/rule.h"
#include "store/core/replica/replica.h"

struct fc_withheld {
    bool known;            /* false: the takedown is not held here, or no longer */
    bool lifted;           /* the block has ended: `record` is the lift, and `known` is false */
    struct fc_hash record; /* of the federation's governors; zero: this node's operator did it */
    char reason[FC_TEXT_BYTES_MAX + 1];
};
/* Of an entry whose content is refused. */
void fc_withheld_read(struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_entry *entry, struct fc_withheld *out);

/* Whether the entry's content is refused only because of a block that has since been lifted. */
bool fc_withheld_is_lifted(struct fc_replica *replica, const struct fc_hash *participant,
                           const struct fc_hash *key_hash);

/* FC_RULE_BLOCK: the key is blocked. FC_RULE_LIFT: it was, and its entry has had no document since.
 * Otherwise 0. */
enum fc_rule_kind fc_withheld_block_of(struct fc_replica *replica,
                                       const struct fc_hash *participant,
                                       const struct fc_hash *key_hash);

enum { FC_WITHHELD_BYTES = FC_TEXT_BYTES_MAX + 64 };
/* The same as a sentence for those who ask for the content: "Taken down by the federation's
 * governors: ..." or "... by this node: ...", or that the block was lifted; returns `out`.
 * `record`, if not NULL, gets the hash of the takedown or lift; zero: there is no record. */
char *fc_withheld_text(struct fc_replica *replica, const struct fc_hash *participant,
                       const struct fc_entry *entry, char out[FC_WITHHELD_BYTES],
                       struct fc_hash *record);

struct fc_home;
/* Counts the blocked entries of participants whose feed keys are in `home`; 0 on failure. */
enum fc_err fc_blocked_entries(struct fc_replica *replica, const struct fc_home *home,
                               uint64_t *count);

#endif
