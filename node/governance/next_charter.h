/* Drafts of the next charter, and the files that remember them.
 *
 * KEYFILE.charters lists the drafts that a governor's key has signed, and HOME/charters.fcr those
 * that were signed or reviewed in a home. Both are record files, oldest draft first, and hold only
 * the drafts that follow the latest predecessor. */
#ifndef FC_NODE_GOVERNANCE_NEXT_CHARTER_H
#define FC_NODE_GOVERNANCE_NEXT_CHARTER_H

#include "node/control/cli/cli.h"
#include "node/state/home/record_file.h"
#include "store/core/ledger/ledger.h"

/* A parsed draft. Its carry list names the decisions that stay in force under it. The struct
 * borrows from the record and from the bytes that hold that list. */
struct fc_next_charter {
    const struct fc_record *record;
    struct fc_charter charter;
    struct fc_span carry;  /* the carry list as a record; empty if there is none */
    struct fc_span hashes; /* its contents */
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

/* Adds the draft to a drafts file. Of two copies, the one with more signatures is kept; they are
 * never merged, because that could complete a draft. A `complete` draft replaces the others, so
 * that the file can be submitted. Returns FC_E_FORMAT or the errors of fc_file_write. */
FC_MUST_USE enum fc_err fc_drafts_add(const char *path, const struct fc_next_charter *draft,
                                      bool complete);

#endif
