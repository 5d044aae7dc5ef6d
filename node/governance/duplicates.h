/* Duplicate detection: applicants whose name, URL, DID or key is a member's or another applicant's.
 */
#ifndef FC_NODE_GOVERNANCE_DUPLICATES_H
#define FC_NODE_GOVERNANCE_DUPLICATES_H

#include "node/control/cli/cli.h"
#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

struct fc_duplicates;

/* Indexes the members of `ledger`, which must outlive the index. NULL if out of memory. */
struct fc_duplicates *fc_duplicates_create(const struct fc_ledger *ledger);
void fc_duplicates_destroy(struct fc_duplicates *index); /* accepts NULL */

/* Adds a pending application or certificate, and ignores other records. Fails only with
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_duplicates_add(struct fc_duplicates *index,
                                          const struct fc_record *record);

/* Appends one line for each other participant that shares something with this application or
 * certificate. What a renewal leaves unchanged is not reported. Also adds an object for each to
 * an open array of `json`, which may be NULL. */
void fc_duplicates_describe(const struct fc_duplicates *index, const struct fc_record *record,
                            struct fc_buf *out, struct fc_json *json);

/* Like fc_duplicates_describe, for a URL that is a page on another participant's site, so that both
 * control the page's DID. That gets a warning of at most one line, but does not count as a
 * duplicate. */
void fc_duplicates_describe_site(const struct fc_duplicates *index, const struct fc_record *record,
                                 struct fc_buf *out, struct fc_json *json);

/* Warns of duplicates in a file that is about to be signed, and on a terminal asks whether to
 * continue. Also compares with the applications that wait on this node. `ledger` may be NULL. */
enum fc_exit fc_duplicates_confirm(struct fc_cli *cli, const struct fc_ledger *ledger,
                                   const struct fc_record_file *file);

#endif
