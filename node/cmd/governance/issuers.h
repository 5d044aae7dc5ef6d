/* `fedcat rules issuer`: drafts and prints the list of trusted issuers. The list is one section of
 * the rules that the governors sign. It says which certification schemes, such as ISO 27001, each
 * issuer may attest. All functions that take `cli` print their errors. */
#ifndef FC_NODE_CMD_GOVERNANCE_ISSUERS_H
#define FC_NODE_CMD_GOVERNANCE_ISSUERS_H

#include "node/control/cli/rules/issuers_client.h"

enum fc_issuer_action { FC_ISSUER_ADD, FC_ISSUER_REMOVE, FC_ISSUER_LIST };

/* The command line of `fedcat rules issuer`. */
struct fc_issuer_edit {
    enum fc_issuer_action action;
    const char *issuer;                         /* a DID or a participant, as it was typed */
    const char *name;                           /* the display name; may be NULL */
    const char *schemes[FC_ISSUER_SCHEMES_MAX]; /* each may list several, with commas */
    uint32_t scheme_count;
    const char *key_files[FC_ISSUER_KEYS_MAX];
    uint32_t key_file_count;
    const char *amend; /* the record file or hash of the proposal to start from; may be NULL */
    bool fresh;        /* start from an empty list */
};

/* issuer_options.c */
/* Completes the edit from the words after "issuer". A usage error ends the process. */
void fc_issuer_edit_check(struct fc_issuer_edit *edit, char *const *words, int count,
                          struct argp_state *state);

/* Builds the issuer that the options of `add` describe. `*out` points into `edit` and `arena`. */
enum fc_exit fc_issuer_edit_read(const struct fc_issuer_edit *edit, struct fc_cli *cli,
                                 const struct fc_ledger *ledger, struct fc_arena *arena,
                                 struct fc_issuer *out);

/* Adds the schemes of --scheme to the issuer. A mirror may also be trusted with exchange rates. */
enum fc_exit fc_issuer_edit_read_schemes(const struct fc_issuer_edit *edit, struct fc_cli *cli,
                                         bool is_mirror, struct fc_issuer *issuer);

/* issuers_draft.c */
/* Gets the hash of the proposed section that --amend names. `path` is either that hash in
 * hexadecimal, or a file with the proposal. */
enum fc_exit fc_amended_section(struct fc_cli *cli, const char *path, const char *section,
                                struct fc_hash *out);

/* Applies the edit, and appends the encoded new list to `data`. Appends nothing if the same list is
 * already in force. */
enum fc_exit fc_issuers_draft(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_issuer_edit *edit, struct fc_buf *data);

/* Checks that `data`, the content of the file `path`, is a valid list of issuers. */
enum fc_exit fc_issuers_check_file(struct fc_cli *cli, const char *path, struct fc_span data);

/* issuers_list.c */
enum fc_exit fc_issuers_list(struct fc_cli *cli, struct fc_client *client);

/* Returns the exit status for a list that cannot be used: FC_EXIT_BUSY if this node has not
 * received it yet, and otherwise FC_EXIT_FAILED. */
enum fc_exit fc_issuers_exit_status(const struct fc_issuers *issuers);

#endif
