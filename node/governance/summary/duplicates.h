/* Duplicate detection: applicants whose name, URL, DID or key is a member's or another applicant's.
 */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_DUPLICATES_H
#define FC_NODE_GOVERNANCE_SUMMARY_DUPLICATES_H

#include "node/control/cli/cli.h"
#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

struct fc_duplicates;

/* Indexes the members of `ledger`, which must outlive the index. NULL if out of memory. */
struct fc_duplicates *fc_duplicates_create(const struct fc_ledger *ledger);
void fc_duplicates_destroy(struct fc_duplicates *index); /* accepts NULL */

/* Adds a pending application or certificate, and ignores other records. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_duplicates_add(struct fc_duplicates *index, const struct fc_record *record);

/* Appends a line to `out` for each other participant that has the same name, URL, DID or key as
 * this application or certificate. Values that a renewal leaves unchanged are not compared. Unless
 * `json` is NULL, also adds an object for each such participant to its open array. */
void fc_duplicates_describe(const struct fc_duplicates *index, const struct fc_record *record,
                            struct fc_buf *out, struct fc_json *json);

/* Reports whether the record's URL is a page on another participant's site, as
 * https://example.org/a is on https://example.org. Both participants then control the page's
 * did:web. This deserves a warning, but does not make the record a duplicate. The output is as for
 * fc_duplicates_describe, with at most one line. */
void fc_duplicates_describe_site(const struct fc_duplicates *index, const struct fc_record *record,
                                 struct fc_buf *out, struct fc_json *json);

/* Warns of duplicates in a file that is about to be signed, and refuses it unless the governor
 * agrees at a terminal. Also compares with the applications that wait on this node. `ledger` may be
 * NULL. */
enum fc_exit fc_duplicates_confirm(struct fc_cli *cli, const struct fc_ledger *ledger,
                                   const struct fc_record_file *file);

#endif
