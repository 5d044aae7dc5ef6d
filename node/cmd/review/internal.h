/* Internal interfaces of `fedcat review`, with which a governor signs what is pending.
 *
 * A review (node/governance/review/review_queue.h) is a list of items, and those marked `chosen`
 * get signed. Each item is one record: a draft of the next charter, or a "decision", which is a
 * certificate, revocation or takedown. A record is "complete" when it has enough signatures.
 *
 * Replacing the charter is called a rotation. The new charter lists the decisions that stay in
 * force, and those that it omits "lapse". Two successors of the same charter are "rivals". */
#ifndef FC_NODE_CMD_REVIEW_INTERNAL_H
#define FC_NODE_CMD_REVIEW_INTERNAL_H

#include "node/governance/own_keys.h"
#include "node/governance/review/review_queue.h"
#include "node/governance/rotation_guard.h"

/* -- cmd_applications.c, cmd_submit.c ---------------------------------------------------------- */

/* Discards the pending items with these id prefixes on this node. Prints the outcome. */
enum fc_exit fc_applications_drop(struct fc_cli *cli, const char *const *ids, size_t count);

/* Submits a file of signed records, or a signed delta, to this node. Prints the outcome. A rival
 * charter is refused unless `allow_rival` is set. */
enum fc_exit fc_submit_file(struct fc_cli *cli, const char *path, bool allow_rival);

/* -- review_files.c ---------------------------------------------------------------------------- */

/* Whether the file founds a federation, and still needs signatures. */
bool fc_review_is_founding(const char *path);

/* Shows a founding file, asks for confirmation unless `yes` is set, and signs the file. It needs no
 * node. */
enum fc_exit fc_review_sign_founding(struct fc_cli *cli, const struct fc_governance_input *input,
                                     const char *path, bool yes);

/* Submits the files that hold nothing for governors to sign, such as a signed delta, a recovery or
 * a node's announcement, and removes them from `paths`. */
enum fc_exit fc_review_submit_finished_files(struct fc_cli *cli, const struct fc_ledger *ledger,
                                             char **paths, int *count);

/* -- review_charters.c ------------------------------------------------------------------------- */

/* Removes the charter drafts that must not be signed: rivals, drafts that have been superseded, and
 * drafts that would let a decision lapse. That covers the decisions in force, and the complete ones
 * in this review.
 *
 * Sets `*refused` if the governor had asked for a removed draft, by naming its file or by choosing
 * it. With `signs_all` (--yes), the governor has asked for every draft that is not superseded. */
enum fc_exit fc_review_check_charters(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                      bool signs_all, struct fc_review *review, bool *refused);

/* Signs the chosen charters. Call it after the decisions were signed. A draft that must not be
 * signed is removed from the review, and `*refused` is set. */
enum fc_exit fc_review_sign_charters(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_signing *signing, struct fc_review *review,
                                     bool *refused);

/* Warns if a charter was completed in this home and has not been submitted. */
void fc_review_warn_unsubmitted(struct fc_cli *cli, const struct fc_ledger *ledger);

/* -- review_declines.c ------------------------------------------------------------------------- */

/* Stores a signed refusal of each chosen item by the governor's `own` keys, and deselects all
 * items. Prints any error. */
enum fc_exit fc_review_decline(struct fc_cli *cli, const struct fc_own_keys *own,
                               const struct fc_ledger *ledger, const char *reason,
                               struct fc_review *review);

/* Marks the items that are `declined`, and `declined_here` with one of these keys. */
void fc_review_find_declined(const struct fc_cli *cli, const struct fc_own_keys *own,
                             const struct fc_ledger *ledger, struct fc_review *review);

/* Deselects the items that are `declined`. */
void fc_review_skip_declined(const struct fc_cli *cli, struct fc_review *review);
/* These two show who has declined the item and why, as text and as JSON. */
void fc_review_declines_print(const struct fc_cli *cli, const struct fc_ledger *ledger,
                              const struct fc_review_item *item);
void fc_review_declines_json(const struct fc_cli *cli, const struct fc_ledger *ledger,
                             const struct fc_review_item *item, struct fc_json *json);

/* -- review_lapsed.c --------------------------------------------------------------------------- */

/* Adds the lapsed decisions, so that they can be signed again under the current charter. Call it
 * when all other items are in the review. `on_node` is false when the review runs on files alone
 * (--records); HOME/lapsed.fcr is then neither read nor written.
 *
 * It also removes the applications and renewals of the participants concerned, because a newer
 * certificate would end a lapsed revocation. */
enum fc_exit fc_review_add_lapsed(struct fc_cli *cli, const struct fc_ledger *ledger, bool on_node,
                                  struct fc_review *review);

/* Prints who had signed a lapsed item and whether to trust it; nothing for other items. */
void fc_review_lapsed_print(const struct fc_review_item *item, const struct fc_ledger *ledger);

/* Dismisses lapsed items in this home and removes them from the review. Each of `ids` is an id
 * prefix, or "unverified" for all the items that no current governor has signed. */
enum fc_exit fc_review_dismiss(struct fc_cli *cli, const char *const *ids, uint32_t count,
                               struct fc_review *review);

/* -- review_pairs.c ---------------------------------------------------------------------------- */

/* Sets `difference` and `is_continuing` for each member who moves here. `old_home` is the old
 * federation's home or backup. If it is NULL, only rival applications are looked for. */
enum fc_exit fc_review_compare_pairs(struct fc_cli *cli, const char *old_home,
                                     struct fc_review *review);

/* These two show the result as text and as JSON, and nothing for other items. */
void fc_review_pair_print(const struct fc_review_item *item);
void fc_review_pair_json(const struct fc_review_item *item, struct fc_json *json);

/* Deselects the items that have a `difference`, and says how to sign each. */
void fc_review_skip_differing(const struct fc_cli *cli, struct fc_review *review);

/* Asks once whether to admit the chosen members, and deselects them unless the answer is yes. */
enum fc_exit fc_review_confirm_continuing(struct fc_cli *cli, struct fc_review *review);

/* -- review_parts.c ---------------------------------------------------------------------------- */

/* A dataset that is too large for one entry continues in further entries, its "parts", and each
 * part has a takedown of its own. This links those items to the dataset's takedown and moves them
 * to the end of the list, where they are not shown. It has no effect unless this node has the
 * entries. Do not remove items afterwards. */
void fc_review_find_parts(const struct fc_cli *cli, struct fc_review *review);

/* Applies the choice of each dataset's takedown to those of its parts. */
void fc_review_choose_parts(struct fc_review *review);

/* Like fc_applications_drop, but also drops the takedowns of a dataset's parts. */
enum fc_exit fc_review_drop(struct fc_cli *cli, const char *const *ids, size_t count);

/* -- review_renamings.c ------------------------------------------------------------------------ */

/* Marks and warns of each item that gives a member the name of a provider whose offers it copies.
 */
void fc_review_find_renamings(struct fc_cli *cli, const struct fc_ledger *ledger, bool on_node,
                              struct fc_review *review);

/* Deselects the marked items. */
void fc_review_skip_renamings(const struct fc_cli *cli, struct fc_review *review);

/* -- review_warnings.c ------------------------------------------------------------------------- */

/* Fills in each item's `duplicates`: the other participants that have the same name, URL or key. If
 * `ledger` was read from a file, `records` is its path, and a warning is printed if the file is out
 * of date. Otherwise `records` is NULL. */
enum fc_exit fc_review_find_duplicates(struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *records, struct fc_review *review);
void fc_review_duplicates_print(const struct fc_review_item *item);
void fc_review_duplicates_json(struct fc_json *json, const struct fc_review_item *item);

/* Deselects the possible duplicates after "all" was chosen, and says how to sign each. */
void fc_review_skip_duplicates(const struct fc_cli *cli, struct fc_review *review);
/* Deselects the items whose numbers could block their participant. */
void fc_review_skip_far_ahead(const struct fc_cli *cli, const struct fc_ledger *ledger,
                              struct fc_review *review);

#endif
