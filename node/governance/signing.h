/* Signing with governor keys, each unlocked only once for any number of records. */
#ifndef FC_NODE_GOVERNANCE_SIGNING_H
#define FC_NODE_GOVERNANCE_SIGNING_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/ledger.h"

/* A set of unlocked keys. The three arrays each have `count` elements. */
struct fc_signing {
    struct fc_keyfile *keys;
    struct fc_sign_command *commands; /* used for keys that sign through an external program */
    const char *const *names;         /* borrowed: the names they were opened with */
    uint32_t count;
    /* Records that these keys have signed, and that are still to be saved beside the keys
     * (signed_decisions.h). */
    struct fc_buf decisions;
};

/* How the keys were selected: found in keys/, or named with --key. A key file may contain a command
 * that does the signing, for example with a hardware token. Such a key is used only if it was named
 * with --key. */
enum fc_key_choice { FC_KEY_BY_DEFAULT, FC_KEY_BY_OPTION };

/* Each name is a file or a name in keys/. On failure, prints the error and leaves no key open. */
enum fc_exit fc_signing_open(struct fc_cli *cli, const char *const *names, uint32_t count,
                             enum fc_key_choice choice, struct fc_signing *out);
void fc_signing_close(struct fc_signing *signing); /* wipes the keys */

/* Signs a hash with the key at `index`. Prints a failure. */
enum fc_exit fc_signing_sign(struct fc_cli *cli, const struct fc_signing *signing, uint32_t index,
                             const struct fc_hash *hash, struct fc_sig *out);

/* Appends the record with these keys' signatures added. */
enum fc_exit fc_signing_add(struct fc_cli *cli, const struct fc_signing *signing,
                            const struct fc_record *record, struct fc_buf *out);

/* Warns about keys that are not a governor's in the current charter, nor in `record` if that is a
 * charter. Their signatures are still written, because this node's ledger may be out of date. */
void fc_signing_warn(const struct fc_cli *cli, const struct fc_signing *signing,
                     const struct fc_record *record, const struct fc_ledger *ledger);

#endif
