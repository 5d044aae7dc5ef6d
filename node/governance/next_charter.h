/* Drafts of the next charter, and the files that remember them so that a governor does not sign two
 * rival drafts.
 *
 * KEYFILE.charters, beside a governor's key file, lists the drafts that the key has signed.
 * HOME/charters.fcr lists those that were signed or reviewed in a home. Both are record files, with
 * the oldest draft first. Adding a draft removes the drafts of earlier charter versions. */
#ifndef FC_NODE_GOVERNANCE_NEXT_CHARTER_H
#define FC_NODE_GOVERNANCE_NEXT_CHARTER_H

#include "node/control/cli/cli.h"
#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

/* A parsed draft. A draft comes with a "carry list", a separate record that lists the certificates,
 * revocations and takedowns that stay in force under the new charter. The struct borrows from the
 * bytes of both records. */
struct fc_next_charter {
    const struct fc_record *record;
    struct fc_charter charter;
    struct fc_span carry;  /* the carry list as a record; empty if there is none */
    struct fc_span hashes; /* the hashes in the carry list, concatenated */
    bool has_list;         /* false if the charter commits to a list that was not found */
};

/* Reads a charter of version 2 or later, and looks for its carry list among `records`. Returns
 * false for any other record. */
bool fc_next_charter_read(const struct fc_record *record, struct fc_span records,
                          struct fc_next_charter *out);

/* Whether a quorum of both the old and the new governors has signed. Returns false if `ledger` is
 * NULL, because the old governors are then unknown. */
bool fc_next_charter_complete(const struct fc_record *record, const struct fc_ledger *ledger);

/* Returns the path of the drafts file of a key (a file or a name in keys/), or of the home if `key`
 * is NULL. The caller frees it. Returns NULL on failure. */
char *fc_drafts_path(const struct fc_cli *cli, const char *key);

/* Returns the path KEYFILE.SUFFIX, which the caller frees, or NULL on failure. */
char *fc_beside_key_path(const struct fc_cli *cli, const char *key, const char *suffix);

/* Reads a drafts file; a missing one counts as empty. Prints any error. */
enum fc_exit fc_drafts_read(struct fc_cli *cli, const char *path, struct fc_record_file *out);

/* Adds the draft to the drafts file at `path`. If the file already has a copy, the one with more
 * signatures is kept. Their signatures are never merged, because that could complete the draft.
 *
 * Pass `complete` if the draft has all the signatures that it needs. The other drafts of its
 * version are then removed, so that the file can be submitted.
 *
 * Returns FC_E_FORMAT or the errors of fc_file_write. */
enum fc_err fc_drafts_add(const char *path, const struct fc_next_charter *draft, bool complete);

/* Adds the drafts that the key file `from` has signed to those of its copy `to`. */
enum fc_err fc_drafts_copy(const struct fc_cli *cli, const char *from, const char *to);

#endif
