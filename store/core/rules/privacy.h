/* Decides whether a federation is private (protocol.md, "Private federations").
 *
 * The governors switch privacy by signing a rule. A rule is encoded as a takedown record. It has a
 * serial number, and gives the hash of a manifest that describes its data (section.h). The data of
 * a privacy rule is either "on" or "off", so that hash alone shows which, and no node has to wait
 * for the data.
 *
 * When in doubt, a federation stays private. A node obeys an "on" rule even if the rule is no
 * longer in force or was lost from the store, until an "off" rule in force outranks it. An "off"
 * rule outranks every "on" rule with a lower serial number. It also outranks one that was signed
 * under an earlier charter and is no longer in force. */
#ifndef FC_STORE_CORE_RULES_PRIVACY_H
#define FC_STORE_CORE_RULES_PRIVACY_H

#include "store/core/ledger/rules.h"

/* Returns the data that an "on" or an "off" rule refers to. The text is static. */
struct fc_span fc_privacy_data(bool on);

/* Returns true if the takedown record encodes a privacy rule. Sets `*on` to false if the rule's
 * data is "off", and to true for any other data. */
bool fc_privacy_rule_is(const struct fc_takedown *takedown, bool *on);

/* Identifies an "on" rule. Such rules are ordered by `version`, and then by `serial`. */
struct fc_privacy_on {
    /* The hash of the rule's record. It is zero if the node knows of the rule only from a bootstrap
     * file, or from what a release up to 0.4 stored. */
    struct fc_hash record;
    /* `version` is the version of the charter under which the rule was signed, or 0 if that is
     * unknown. If that charter is not in the accepted chain of charters, its nearest ancestor in
     * the chain counts. `serial` is the rule's serial number, or 0 if there is no rule. */
    uint64_t version, serial;
};

/* What a node knows besides its ledger. */
struct fc_privacy_memory {
    /* The latest "on" rule that the node has obeyed, in case the store loses it. */
    struct fc_privacy_on on;
    /* The version of a settled charter under which the node was in sync and found the federation
     * public, or 0. An "on" rule of an earlier charter can only have arrived later than that, so
     * the node ignores it unless it is in force. */
    uint64_t public_version;
};

/* The result of the decision. */
struct fc_privacy_rule {
    bool on;                   /* the federation is private */
    bool by_memory;            /* because of a remembered rule that is not in the ledger */
    struct fc_privacy_on last; /* the latest "on" rule, for the caller to remember */
    /* The record of an "on" rule that is no longer in force, but that no "off" rule outranks. If
     * `on` is false, the rule was ignored because of `public_version`. This is NULL if there is no
     * such rule, or if an "on" rule is in force anyway. The record belongs to the ledger. */
    const struct fc_held *doubtful;
};

/* Decides whether the federation is private. */
struct fc_privacy_rule fc_privacy_rule(const struct fc_ledger *ledger,
                                       const struct fc_hash *federation,
                                       const struct fc_privacy_memory *memory);

#endif
