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

/* Borrows from the record and from the bytes that hold its carry list. */
struct fc_next_charter {
    const struct fc_record *record;
    struct fc_charter charter;
    struct fc_span carry;  /* the carry list as a record; empty if there is none */
    struct fc_span hashes; /* its contents */
    bool has_list;         /* false: it commits to a list that was not found */
};
/* Reads a charter of version 2 or later, and looks for its carry list in `beside`, which holds any
 * records. Returns false for any other record. */
bool fc_next_charter_read(const struct fc_record *record, struct fc_span beside,
                          struct fc_next_charter *out);
/* Whether it has the signatures of both quorums. `ledger` may be NULL: that is then unknown. */
bool fc_next_charter_complete(const struct fc_record *record, const struct fc_ledger *ledger);

/* The path of the file for a key (a file or a name in keys/), or for the home if `key` is NULL.
 * The caller frees it; NULL when out of memory. */
char *fc_drafts_path(const struct fc_cli *cli, const char *key);
/* The same for KEYFILE.SUFFIX. */
char *fc_beside_key_path(const struct fc_cli *cli, const char *key, const char *suffix);
/* Reads such a file; a missing one is empty. Prints a failure. */
enum fc_exit fc_drafts_read(struct fc_cli *cli, const char *path, struct fc_record_file *out);
/* Adds the draft to such a file. Of two copies, the one with more signatures is kept, and they are
 * never merged: that could complete a draft. A `complete` one replaces the other drafts, so that
 * the file can be submitted.
 * The errors of fc_file_write; FC_E_FORMAT. */
FC_MUST_USE enum fc_err fc_drafts_add(const char *path, const struct fc_next_charter *draft,
                                      bool complete);

#endif
