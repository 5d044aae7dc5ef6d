/* A command's way to the node: through the socket of a running one, else with the store opened
 * here. Either way the same request gets the same answer. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_H
#define FC_NODE_CONTROL_CLI_CLIENT_H

#include "node/control/cli/cli.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"
#include "store/kv/lmdb/recovery.h"

/* Prints the one clear line and sets cli->status when it fails. FC_E_MISSING: neither a running
 * node nor a store (init and join come first); FC_E_VERSION: the running node is of another
 * release; FC_E_LOCKED, and what opening a store may report. */
enum fc_err fc_client_open(struct fc_cli *cli, struct fc_client **client);
/* The same, with what is to be done about a damaged journal, and what was found. */
struct fc_lmdb_damage;
enum fc_err fc_client_open_damaged(struct fc_cli *cli, struct fc_lmdb_damage *damage,
                                   struct fc_client **client);
/* The same, but FC_E_CORRUPT is not printed. */
enum fc_err fc_client_open_unless_damaged(struct fc_cli *cli,
                                          struct fc_lmdb_damage *damage,
                                          struct fc_client **client);
/* fc_cli_parse and then fc_client_open. FC_EXIT_OK, else the status to return. */
[[nodiscard]] enum fc_exit fc_client_begin(struct fc_cli *cli, int argc, char **argv, void *input,
                                           struct fc_client **client);
/* What most commands are: that, `work`, whose status is returned, and the end. */
[[nodiscard]] enum fc_exit fc_client_run(struct fc_cli *cli, int argc, char **argv, void *input,
                                         enum fc_exit (*work)(struct fc_cli *cli,
                                                              struct fc_client *client, void *input));
enum fc_exit fc_client_run_command(struct fc_cli *cli, int argc, char **argv); /* with its table */
/* The same for commands that check on the node: calls fail if the daemon stays silent for ten
 * seconds, and fc_client_fail then reports that. */
[[nodiscard]] enum fc_exit fc_client_probe(struct fc_cli *cli, int argc, char **argv, void *input,
                                           enum fc_exit (*work)(struct fc_cli *cli,
                                                                struct fc_client *client,
                                                                void *input));
/* Only for fc_client_name. NULL, silently, with --json or if the node is silent for 3 seconds; NULL
 * with a warning if it is of another release. */
struct fc_client *fc_client_try(struct fc_cli *cli);
void fc_client_close(struct fc_client *client); /* NULL is fine */
/* For a client that has the store open: runs the node until the client is closed, and connects to
 * it. If the node does not start, that is printed, and the store is opened again. After an error,
 * the client can only be closed. */
enum fc_err fc_client_start_node(struct fc_client *client);
bool fc_client_running(const struct fc_client *client);
/* An opened store's service, to set its progress callback; NULL for a running node. */
struct fc_service *fc_client_service(struct fc_client *client);
/* From here on, searches, lists and lookups through fc_client_call include the restricted offers
 * that this participant's reading keys open. */
void fc_client_set_reader(struct fc_client *client, const struct fc_hash *participant);
/* The same for the option --reader, which may be NULL; it fails as fc_client_find_participant. */
enum fc_err fc_client_read_as(struct fc_cli *cli, struct fc_client *client,
                              const char *who);

/* Asks and waits. `arguments` is a packed array, which is given back; NULL: none. The answer (or
 * NULL) is about to be read, and valid until the next call. Returned is the answer's own code;
 * fc_client_explain has what it says beside it. FC_E_CLOSED when the node went away. */
enum fc_err fc_client_call(struct fc_client *client, enum fc_verb verb,
                           struct fc_buf *arguments, struct fc_unpack *answer);
/* The same for what takes its time, with a line that counts. */
enum fc_err fc_client_call_long(struct fc_cli *cli, struct fc_client *client,
                                const char *what, enum fc_verb verb,
                                struct fc_buf *arguments, struct fc_unpack *answer);
/* Many questions that change nothing, on their way at once: each is as quick as it is worked out,
 * not as the way there and back. */
struct fc_client_questions {
    enum fc_verb verb;
    size_t count;
    void *ctx;
    void (*ask)(void *ctx, size_t index, struct fc_buf *arguments); /* packs the array */
    /* In order, with the answer's own code; it makes no calls. What it returns other than FC_OK is
     * returned in the end. */
    enum fc_err (*answer)(void *ctx, size_t index, enum fc_err code, struct fc_unpack *answer);
};
enum fc_err fc_client_ask(struct fc_client *client,
                          const struct fc_client_questions *questions);
/* That, or what the error means where it says nothing. */
const char *fc_client_explain(const struct fc_client *client, enum fc_err err);
/* fc_cli_fail with that text. */
enum fc_exit fc_client_fail(struct fc_cli *cli, const struct fc_client *client, enum fc_err err,
                            const char *what);

/* Makes a store at `path`, which is new, that is a copy of this one. It is written with the
 * caller's rights: a running node hands the bytes over and need not reach the place. FC_E_KNOWN,
 * FC_E_FULL, FC_E_IO; FC_E_CORRUPT, and no copy, when the store is damaged. */
enum fc_err fc_client_backup(struct fc_client *client, const char *path);

/* Common calls. */
enum fc_err fc_client_submit_record(struct fc_client *client, struct fc_span record,
                                    struct fc_hash *hash);
/* Appends the charter in force (`version` 0) or an older one. */
enum fc_err fc_client_charter(struct fc_client *client, uint64_t version,
                              struct fc_buf *record, bool *disputed);
/* Spans of `out` are valid until the next call. */
enum fc_err fc_client_participant(struct fc_client *client, const struct fc_hash *id,
                                  struct fc_message_participant *out);
enum fc_err fc_client_by_feed_key(struct fc_client *client, const struct fc_key *key,
                                  struct fc_message_participant *out);
/* Replaces the buffer of the last answer, so that it outlives further calls, and returns it. */
struct fc_buf fc_client_swap_answer(struct fc_client *client, struct fc_buf other);
/* Empty after any failure, or if `client` is NULL. The previous answer stays valid. */
struct fc_name_suffix fc_client_name(struct fc_client *client, const struct fc_hash *id);
/* A participant as people name it: 64 hexadecimal digits, at least 8 first ones, or the legal name
 * in full; only one may fit. Prints what is wrong and sets cli->status. */
enum fc_err fc_client_find_participant(struct fc_cli *cli, struct fc_client *client,
                                       const char *text, struct fc_hash *id);
/* The feed's heads below a version (0: from the last one on). What is read next is their list, each
 * a record and its operations, and then whether there are more. */
enum fc_err fc_client_history(struct fc_client *client,
                              const struct fc_hash *participant, fc_version below,
                              uint64_t count, struct fc_unpack *answer);
/* Every participant in order of id. A non-zero return of `each` stops and is returned. */
enum fc_err fc_client_participants(
    struct fc_client *client,
    enum fc_err (*each)(void *ctx, const struct fc_message_participant *participant), void *ctx);
/* Every entry of a feed in order of H(key). */
enum fc_err fc_client_entries_all(
    struct fc_client *client, const struct fc_hash *participant,
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry), void *ctx);
/* Those of them that the filter passes, and every part, by which the caller knows that there may be
 * strays. */
struct fc_entry_filter;
enum fc_err fc_client_entries_filtered(
    struct fc_client *client, const struct fc_hash *participant,
    const struct fc_entry_filter *filter,
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry), void *ctx);
/* Every entry without restricted offers, groups and reading keys (store/core/record/restricted.h),
 * which exports must not contain and imports must not delete. */
enum fc_err fc_client_entries(
    struct fc_client *client, const struct fc_hash *participant,
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry), void *ctx);
/* The feed's stray entries (store/derived/strays/strays.h). */
enum fc_err fc_client_strays(
    struct fc_client *client, const struct fc_hash *participant,
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry), void *ctx);
/* As fc_strays_count. */
enum fc_err fc_client_stray_count(struct fc_client *client,
                                  const struct fc_hash *participant, uint64_t *count);
/* The entries under a key, in one feed or (NULL) in all. FC_E_MISSING. */
enum fc_err fc_client_find(
    struct fc_client *client, const struct fc_hash *participant, struct fc_span key,
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry), void *ctx);
/* Appends an entry's bytes. FC_E_MISSING, FC_E_WITHHELD, FC_E_CORRUPT. */
enum fc_err fc_client_content(struct fc_client *client,
                              const struct fc_hash *participant,
                              const struct fc_hash *key_hash, struct fc_buf *out);
/* The same of many entries of a feed; `each` is told in order, and makes no calls. It may be given
 * any error: asked alone, the node says why. */
struct fc_client_wanted {
    const struct fc_hash *participant;
    const struct fc_hash *key_hashes;
    size_t count;
    void *ctx;
    enum fc_err (*each)(void *ctx, size_t index, enum fc_err code, struct fc_span content);
};
enum fc_err fc_client_contents(struct fc_client *client,
                               const struct fc_client_wanted *wanted);
/* What fc_client_entries lists, each entry with its document. */
struct fc_client_documents {
    const struct fc_hash *participant;
    bool (*is_wanted)(const struct fc_message_entry *entry); /* NULL: all are */
    void *ctx;
    /* `held`: FC_OK, or why there is no content: FC_E_MISSING, FC_E_WITHHELD, errors of the node.
     * It may make calls. A non-zero return stops and is returned. */
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry, enum fc_err held,
                        struct fc_span content);
};
enum fc_err fc_client_documents(struct fc_client *client,
                                const struct fc_client_documents *wanted);
/* Every record in the order it arrived, heads included. */
enum fc_err fc_client_records(struct fc_client *client,
                              enum fc_err (*each)(void *ctx, uint64_t index,
                                                  const struct fc_record *record),
                              void *ctx);
/* Whether a node accepts connections on the control socket of this home. */
bool fc_client_node_runs(const struct fc_cli *cli);

/* If opening ended with `err` because the store cannot be recovered from a crash, prints why and
 * sets cli->status; else returns false. */
bool fc_journal_error_print(struct fc_cli *cli, enum fc_err err,
                            const struct fc_lmdb_damage *damage);

#endif
