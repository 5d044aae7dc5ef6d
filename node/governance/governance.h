/* What the commands of governors share: the ledger they judge by, keys to sign with, and files that
 * gather signatures on their way from hand to hand. */
#ifndef FC_NODE_GOVERNANCE_GOVERNANCE_H
#define FC_NODE_GOVERNANCE_GOVERNANCE_H

#include "node/control/cli/cli.h"
#include "node/control/render/record_text.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/record_file.h"

enum { FC_GOVERNANCE_KEYS_MAX = FC_GOVERNORS_MAX };

/* Options every such command takes: FC_GOVERNANCE_OPTIONS in its table, where its `struct input`
 * has this as `common`. */
struct fc_governance_input {
    const char *keys[FC_GOVERNANCE_KEYS_MAX]; /* files, or names under keys/ */
    uint32_t key_count;
    const char *out;
    const char *records; /* a file of records to judge by, instead of this node's */
    bool submit;
    bool allow_lapse, allow_rival; /* options of `charter`: see struct fc_rotation_guard */
    const char *abandon;
    struct fc_signing *open_keys; /* `keys`, if the caller has opened them already; or NULL */
    bool replaces_draft; /* no copy of the replaced file is kept */
};

/* clang-format off */
#define FC_GOVERNANCE_OPTIONS                                                                      \
    FC_GOVERNANCE_SIGNING_OPTIONS,                                                                 \
    {"records", 0, "FILE",                                                                         \
     "Validate against the records in FILE (charters first) instead of this node's",               \
     FC_TEXT(common.records), .group = 1}

#define FC_GOVERNANCE_SIGNING_OPTIONS                                                              \
    {"key", 'k', "KEY", "Sign with this key: a file, or a name in keys/ (may be repeated)",        \
     FC_TEXTS(common.keys, common.key_count), .group = 1},                                         \
    {"out", 'o', "FILE", "Write the record to this file", FC_TEXT(common.out), .group = 1},        \
    {"submit", 0, NULL, "Submit the record to this node if it has enough signatures",              \
     FC_FLAG(common.submit), .group = 1}
/* clang-format on */

/* A ledger filled from `records` (a file), or from this node, running or not. On failure the line
 * is printed and *ledger is NULL. */
enum fc_exit fc_governance_open(struct fc_cli *cli, const char *records, struct fc_ledger **ledger);
/* From records in any order. FC_E_UNKNOWN: the first charter is missing. Destroy *ledger even after
 * a failure. */
enum fc_err fc_governance_load(const struct fc_record_file *file,
                               struct fc_ledger **ledger);
/* Settles the disputes of a ledger that was loaded from `file`, in favour of this charter and those
 * before it. FC_E_NOMEM. */
enum fc_err fc_governance_follow(struct fc_ledger *ledger,
                                 const struct fc_record_file *file,
                                 const struct fc_hash *charter);
/* From a node that is already being asked. */
struct fc_client;
enum fc_exit fc_governance_from(struct fc_cli *cli, struct fc_client *client,
                                struct fc_ledger **ledger);
/* The same where none may be had: *ledger stays NULL then, which is no failure. */
void fc_governance_try(struct fc_cli *cli, const char *records, struct fc_ledger **ledger);
/* From this node. If `optional`, a node without a charter is no failure, and gives no ledger. */
enum fc_exit fc_governance_of_node(struct fc_cli *cli, bool optional, struct fc_ledger **ledger);

/* The charter in force, with a word when governance is halted; NULL with *status set and the reason
 * printed when there is none. */
const struct fc_held *fc_governance_charter(struct fc_cli *cli, const struct fc_ledger *ledger,
                                            enum fc_exit *status);
/* Says why a file of records could not be read. */
enum fc_exit fc_governance_unread(struct fc_cli *cli, enum fc_err err, const char *path);

/* Hands records to this node, one after the other, and prints each that is refused; the status is
 * that of the first of them. `became`, if not NULL, has room for each record. */
enum fc_submitted {
    FC_SUBMITTED_NOT = 0,
    FC_SUBMITTED_KNOWN,
    FC_SUBMITTED_NEW,
    FC_SUBMITTED_VOID /* stored, but not in force */
};
enum fc_exit fc_governance_submit(struct fc_cli *cli, struct fc_span records,
                                  enum fc_submitted *became);

/* Whether a key is given as a file, not as a name in keys/. */
bool fc_governance_is_file(const char *name);
/* Opens a signing key given as a file or a name. Prints a failure. Wipe it after use. */
enum fc_exit fc_governance_key(struct fc_cli *cli, const char *kind, const char *name,
                               struct fc_keyfile *key);

/* Signs `body` with the input's keys, writes the record (after `before`, whole records that go with
 * it, may be empty) to the input's file or `fallback`, says how many signatures it has of how many
 * it needs and what to do next, and hands it in if wished. */
enum fc_exit fc_governance_issue(struct fc_cli *cli, const struct fc_governance_input *input,
                                 const struct fc_ledger *ledger, enum fc_record_type type,
                                 struct fc_span body, struct fc_span before, const char *fallback);
/* The same of records without signatures, one after the other in a file. */
enum fc_exit fc_governance_issue_all(struct fc_cli *cli, const struct fc_governance_input *input,
                                     const struct fc_ledger *ledger, struct fc_span records,
                                     const char *fallback);
/* Adds the input's signatures to the last certificate, revocation, takedown or charter in a file
 * and to all others that lack some, or to charters alone when that is `type`; shows what they say
 * first. */
enum fc_exit fc_governance_cosign(struct fc_cli *cli, const struct fc_governance_input *input,
                                  const char *path, enum fc_record_type type);

/* Says so when a charter in a file lacks signatures: FC_EXIT_REFUSED; else FC_EXIT_OK. */
enum fc_exit fc_governance_lacks(struct fc_cli *cli, const char *path,
                                 const struct fc_record *record, const struct fc_ledger *ledger);

/* A participant by id, a prefix of it of 4 digits or more, or legal name. Prints a failure. */
enum fc_exit fc_governance_participant(struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *name, struct fc_participant *out);
/* A version as history shows it, such as 1.42. FC_E_FORMAT. */
enum fc_err fc_governance_version(const char *text, fc_version *out);
/* "NAME,COUNTRY,KEY" with KEY 64 digits or a key file. The spans borrow from `text`. */
enum fc_exit fc_governance_governor(struct fc_cli *cli, char *text, struct fc_governor *out);
/* Each says in one line what is wrong, where something is. */
enum fc_exit fc_governance_text(struct fc_cli *cli, const char *what, const char *text);
enum fc_exit fc_governance_country(struct fc_cli *cli, const char *text);
/* Governors sorted by key, quorum and admit. */
enum fc_exit fc_governance_terms(struct fc_cli *cli, const struct fc_charter *charter);

#endif
