/* Classification of governance records: what each decides, about whom, who signed it, and whether
 * it is in force. The page, the API and `fedcat log` all show this. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_DECISION_H
#define FC_NODE_CONTROL_OVERSIGHT_DECISION_H

#include "store/core/rules/privacy.h"

/* X(ID, name in JSON, words in `fedcat log`). A new kind also needs its name in the schema Decision
 * of openapi.json, and the message decision.NAME in node/web/i18n. */
#define FC_DECISION_KIND_TABLE(X)                                                                  \
    X(ADMISSION, "admission", "admission")                                                         \
    X(RENEWAL, "renewal", "renewal")                                                               \
    X(UNFREEZE, "unfreeze", "end of the freeze")                                                   \
    X(READMISSION, "readmission", "readmission")                                                   \
    X(RECOVERY, "recovery", "owner's key recovery")                                                \
    X(FREEZE, "freeze", "freeze")                                                                  \
    X(REMOVAL, "removal", "removal")                                                               \
    X(TAKEDOWN, "takedown", "takedown of one version of an entry")                                 \
    X(BLOCK, "block", "block on an entry")                                                         \
    X(LIFT, "lift", "lift of the block on an entry")                                               \
    X(RULE_SET, "rule_set", "change of the rule set")                                              \
    X(ISSUERS, "issuers", "change of the trusted issuers")                                         \
    X(PRIVATE, "private", "rule (private on)")                                                     \
    X(PUBLIC, "public", "rule (private off)")                                                      \
    X(SECTION, "section", "change of the rules' section")                                          \
    X(UNKNOWN_RULE, "unknown_rule", "rule that this release does not know")                        \
    X(FOUNDING, "founding", "founding charter")                                                    \
    X(CHARTER, "charter", "new charter")                                                           \
    X(RIVAL_CHARTER, "rival_charter", "rival charter")                                             \
    X(CONFLICTING_VERSIONS, "conflicting_versions", "evidence of two contradictory versions")      \
    X(CONFLICTING_RECOVERIES, "conflicting_recoveries",                                            \
      "evidence of two contradictory key recoveries")                                              \
    X(CONFLICTING_CHARTERS, "conflicting_charters",                                                \
      "evidence of two charters that contradict each other")

/* The statuses of a decision, as X(ID, name in JSON, words in `fedcat log`). NULL means that
 * nothing is shown. A record of evidence, which proves that two signed records contradict each
 * other, has the status NONE because it decides nothing. */
#define FC_DECISION_STATUS_TABLE(X)                                                                \
    X(NONE, nullptr, nullptr)                                                                      \
    X(IN_FORCE, "in_force", nullptr)                                                               \
    X(SUPERSEDED, "superseded", "superseded")                                                      \
    X(LAPSED, "lapsed", "does not count: earlier or rival charter")                                \
    X(DISPUTED, "disputed", "does not count while the charter is disputed")                        \
    X(NO_EFFECT, "no_effect", "not in force")

/* X(ID, name in JSON, words in `fedcat log`): what a later certificate changes. */
#define FC_DECISION_CHANGE_TABLE(X)                                                                \
    X(NAME, "name", "name")                                                                        \
    X(URL, "url", "URL")                                                                           \
    X(NODE_KEY, "node_key", "node key")                                                            \
    X(INCARNATION, "incarnation", "incarnation of the feed")

enum fc_decision_change {
#define FC_DECISION_CHANGE_ENUM(ID, ...) FC_DECISION_CHANGE_##ID,
    FC_DECISION_CHANGE_TABLE(FC_DECISION_CHANGE_ENUM)
#undef FC_DECISION_CHANGE_ENUM
        FC_DECISION_CHANGES
};

enum fc_decision_kind {
#define FC_DECISION_KIND_ENUM(ID, ...) FC_DECISION_KIND_##ID,
    FC_DECISION_KIND_TABLE(FC_DECISION_KIND_ENUM)
#undef FC_DECISION_KIND_ENUM
};

enum fc_decision_status {
#define FC_DECISION_STATUS_ENUM(ID, ...) FC_DECISION_STATUS_##ID,
    FC_DECISION_STATUS_TABLE(FC_DECISION_STATUS_ENUM)
#undef FC_DECISION_STATUS_ENUM
};

/* Spans are borrowed from the ledger. What does not apply to the kind is empty or zero. */
struct fc_decision {
    enum fc_decision_kind kind;
    enum fc_decision_status status;
    struct fc_hash participant;
    bool is_listed; /* the participant is in the ledger's list of members */
    /* The name of the participant, of the charter, or of the section of the federation's rules that
     * the decision sets. */
    struct fc_span name;
    bool changes[FC_DECISION_CHANGES]; /* what differs from the previous certificate */
    struct fc_span previous_name;      /* set if the certificate changes the name */
    uint64_t charter_version;          /* set if the record is a charter */
    struct fc_hash key_hash;           /* of the entry that a takedown, block or lift names */
    struct fc_span reason;             /* without the machine-readable tag of a rule */
    /* The names of the governors whose signatures verify, taken from the charter under which the
     * record was signed. If the record is itself a charter, both its own governors and those of the
     * previous charter are included. */
    struct fc_span signers[FC_SIGNATURES_MAX];
    uint32_t signer_count;
    uint32_t signatures_checked; /* valid or not; a measure of the work done */
};

/* The state for classifying records of one ledger. Set `ledger` and `privacy`, and zero the rest.
 * The ledger must not change before fc_classifier_finish. */
struct fc_classifier {
    const struct fc_ledger *ledger;
    /* What the node remembers about earlier rules that made the federation private. */
    struct fc_privacy_memory privacy;
    /* All certificates and revocations, sorted by participant. The list is built on first use. */
    const struct fc_held **memberships;
    size_t membership_count;
};

void fc_classifier_finish(struct fc_classifier *classifier);

/* Classifies `held`, a record stored in the classifier's ledger. Returns FC_E_ARG if that type of
 * record is not a decision, or FC_E_NOMEM. */
enum fc_err fc_decision_classify(struct fc_classifier *classifier, const struct fc_held *held,
                                 struct fc_decision *out);

/* Marks a takedown as superseded if it came with a block that has been lifted. This is a step of
 * its own because it needs the entry's `key` (decision_details.h), which the ledger lacks. */
void fc_decision_apply_lift(const struct fc_ledger *ledger, const struct fc_held *held,
                            struct fc_span key, struct fc_decision *decision);

#endif
