/* The state and the steps of one run of `fedcat repair`. Each step looks at the node afresh, says
 * what it finds, asks, and calls an existing procedure.
 *
 * A step returns FC_EXIT_OK if the next one may run. That does not mean that it has repaired
 * everything: what is left is counted in `left`. All functions print their errors. */
#ifndef FC_NODE_CMD_NODE_REPAIR_INTERNAL_H
#define FC_NODE_CMD_NODE_REPAIR_INTERNAL_H

#include "node/cmd/node/recovery/catch_up.h"
#include "node/cmd/node/recovery/restore.h"
#include "node/state/conditions/conditions.h"

struct fc_repair {
    struct fc_cli *cli;
    const struct fc_restore *options;
    bool keeps_key, is_dry_run, says_yes; /* --keep-key, --dry-run and --yes */

    struct fc_json *json;      /* with --json, the open array of findings */
    uint32_t repaired, left;   /* findings */
    bool has_replaced_machine; /* a restore has given the feeds new keys */
    bool is_nodeless;          /* the home publishes with `submit --to` */
    struct fc_catch_up node;   /* the node, if this command has started it, and its last survey */
    bool has_surveyed;
    bool has_dropped_data;   /* damaged data, which peers must send again */
    uint64_t missing_before; /* documents that the node lacked before that */
};

/* -- findings.c -------------------------------------------------------------------------------- */

enum { FC_FINDING_TEXT_BYTES = 512 };

struct fc_finding {
    enum fc_repair_step step;
    char problem[FC_FINDING_TEXT_BYTES];
    const char *action; /* what `repair` would do, or NULL if it can do nothing */
    const char *loss;   /* what that would cost, or NULL if nothing */
};

/* Prints a labelled line of the report. The text may contain names from other members. */
void fc_repair_say(const char *label, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Prints the problem. */
void fc_finding_begin(struct fc_finding *finding, enum fc_repair_step step, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Prints the action and its cost. */
void fc_finding_propose(struct fc_finding *finding, const char *action, const char *loss);

/* Whether to go ahead: the answer at a terminal, or else --yes. Never in a dry run. */
bool fc_repair_agrees(const struct fc_repair *repair);

/* Asks a question that --yes does not answer. False without a terminal, and in a dry run. */
bool fc_repair_ask_person(const struct fc_repair *repair, const char *question);

void fc_finding_end(struct fc_repair *repair, const struct fc_finding *finding, bool is_repaired);

/* Runs another command on the same home. `arguments` ends with NULL. */
enum fc_exit fc_repair_run_command(const struct fc_repair *repair, const struct fc_command *command,
                                   const char *const *arguments);

/* Sets `*found` to whether the node reports a condition that this step repairs. */
enum fc_exit fc_repair_find_condition(const struct fc_repair *repair, enum fc_repair_step step,
                                      bool *found);

/* Prints the conditions that no step repairs, with their remedies. */
void fc_repair_report_other_conditions(const struct fc_repair *repair);

/* -- files.c ----------------------------------------------------------------------------------- */

enum fc_exit fc_repair_bootstrap_file(struct fc_repair *repair);
enum fc_exit fc_repair_missing_store(struct fc_repair *repair);
enum fc_exit fc_repair_damaged_store(struct fc_repair *repair);
enum fc_exit fc_repair_erasure(struct fc_repair *repair);

/* Stores the bootstrap peers and the records of the members that the command line names. */
enum fc_exit fc_repair_fetch_records(const struct fc_repair *repair);

/* -- named_backup.c ---------------------------------------------------------------------------- */

/* Fails if the command line names a backup that is not there, or in a dry run is not sound. */
enum fc_exit fc_repair_check_backup(const struct fc_repair *repair);

/* -- nodeless_home.c --------------------------------------------------------------------------- */

/* For a home that publishes with `submit --to`. If it was rolled back, this drops its copy of the
 * feed, so that a node can fetch the hubs' copy. Sets `*needs_node` unless all is well. */
enum fc_exit fc_repair_nodeless_home(struct fc_repair *repair, bool *needs_node);

/* Lets such a home sign again. `confirmed` is the last version that the hubs have. */
enum fc_exit fc_repair_end_rollback(const struct fc_repair *repair, fc_version confirmed);

/* -- running_node.c ---------------------------------------------------------------------------- */

/* Starts the node unless it runs, and waits for its signing gate. */
enum fc_exit fc_repair_start_node(struct fc_repair *repair);

/* Waits until peers have sent the documents that the repair of the database has dropped. */
enum fc_exit fc_repair_await_documents(struct fc_repair *repair);
enum fc_exit fc_repair_paused_signing(struct fc_repair *repair);
enum fc_exit fc_repair_unfinished_catch_up(struct fc_repair *repair);

/* Asks the other nodes for newer versions, once, and names those that are not heard. Sets
 * `*has_caught_up` if enough have answered, or none need to. */
enum fc_exit fc_repair_survey(struct fc_repair *repair, bool *has_caught_up);

/* -- own_feeds.c ------------------------------------------------------------------------------- */

enum fc_feed_need {
    FC_FEED_NEEDS_NOTHING,
    FC_FEED_NEEDS_SKIP, /* it is out of step with its key's counter */
    FC_FEED_NEEDS_NEW_KEY,
    FC_FEED_NEEDS_GOVERNORS,
    FC_FEED_HAS_MOVED, /* its key was replaced on another node */
};

/* A feed whose key is, or was, in this home. */
struct fc_own_feed {
    struct fc_hash participant;
    char name[FC_TEXT_BYTES_MAX + 1];
    char key_name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_key feed_key, recovery_key; /* as certified */
    enum fc_feed_need need;
    char problem[FC_FINDING_TEXT_BYTES / 2];
    bool is_forked, is_imposed;
    struct fc_feed held;
    bool has_counter;
    fc_version last_signed; /* by the counter; 0 without one */
    bool has_unstored_skip; /* an interrupted run has signed it */
};

struct fc_own_feeds {
    struct fc_own_feed *list;
    size_t count, cap;
    uint32_t unreadable_keys; /* files whose owner is unknown */
};

/* Free `out->list` even after a failure. */
enum fc_exit fc_own_feeds_examine(const struct fc_repair *repair, struct fc_own_feeds *out);

/* -- forgotten.c ------------------------------------------------------------------------------- */

/* Prints what has changed in the feed since the version in its key's counter. */
enum fc_exit fc_forgotten_print_feed(const struct fc_repair *repair, struct fc_client *client,
                                     const struct fc_ledger *ledger,
                                     const struct fc_own_feed *feed);

/* Prints the tokens and grants, because a rollback brings back revoked ones. */
enum fc_exit fc_forgotten_print_access(const struct fc_repair *repair);

/* Prints the entries that the feed's versions after `since` have changed. */
enum fc_exit fc_forgotten_print_unsent(const struct fc_repair *repair, struct fc_client *client,
                                       const struct fc_hash *participant, fc_version since);

/* -- kept_keys.c and new_keys.c ---------------------------------------------------------------- */

enum fc_exit fc_repair_keep_keys(struct fc_repair *repair);
enum fc_exit fc_repair_replace_keys(struct fc_repair *repair);

#endif
