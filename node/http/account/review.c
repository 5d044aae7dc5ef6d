/* Routes of the review page, where governors sign or decline pending records, and propose new
 * decisions. Each route runs fedcat's commands as child processes, on a job thread: the page gets
 * every check of the command, and an unlocked governor key never enters the daemon's memory. The
 * key must be "sealed", that is, protected by a passphrase, which the child reads from its standard
 * input.
 *
 * A pending record takes one command, `fedcat review`. A new decision takes two: `revoke`,
 * `takedown` or `rules` writes a signed draft, and `review` then submits it, or queues it in
 * to-sign.fcr for the other governors. */
#include <inttypes.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/cli.h"
#include "node/control/render/record_text.h"
#include "node/http/account/passphrase_limit.h"
#include "node/http/server/cookies.h"
#include "node/http/v1/v1.h"
#include "node/os/clock.h"
#include "node/os/spawn_self.h"
#include "node/state/home/keyfile.h"
#include "store/util/pack.h"

enum {
    PASSPHRASE_BYTES = 1000,
    BODY_BYTES = 2048,
    OUTPUT_BYTES = 64 * 1024 * 1024,
    TIMEOUT_MS = 120 * 1000,
    RULE_TRIAL_TIMEOUT_MS = 600 * 1000,
    MESSAGE_BYTES = 600,
    ARGUMENTS_MAX = 16,
};

/* Commands run one at a time: they rewrite to-sign.fcr, and hashing a passphrase takes much
 * memory. */
static pthread_mutex_t signing_mutex = PTHREAD_MUTEX_INITIALIZER; /* guards to-sign.fcr */
/* A trial tests a proposed rule set on the whole catalogue. Only one may run at a time. */
static pthread_mutex_t trial_mutex = PTHREAD_MUTEX_INITIALIZER; /* guards the processor's time */

/* One request. The call owns it, and fc_http_kept returns it once the job thread is done. */
struct job {
    const struct fc_home *home;
    char *arguments[ARGUMENTS_MAX + 1]; /* of the next command */
    size_t argument_count;
    /* `key_path` is the governor's key file. `draft_path` is the file to which the first command
     * writes a new decision, or NULL if the request makes none. */
    char *key_path, *draft_path;
    struct fc_key key; /* the public key in `key_path` */
    /* Every passphrase is counted as a wrong guess before it is tried. While this flag is set,
     * job_destroy takes that count back. It is cleared if the passphrase really was wrong. */
    bool refund_guess;
    struct fc_self_run run; /* the child process: its input, outputs and exit status */
    enum fc_err err; /* a failure to prepare or run the command, as opposed to its exit status */
};

static void clear_command(struct job *job)
{
    while (job->argument_count > 0) {
        free(job->arguments[--job->argument_count]);
        job->arguments[job->argument_count] = nullptr;
    }
    fc_buf_finish(&job->run.output);
    fc_buf_finish(&job->run.errors);
}

static void job_destroy(void *arg)
{
    struct job *job = arg;
    if (job->refund_guess)
        fc_passphrase_limit_refund(&job->key);
    clear_command(job);
    free(job->key_path);
    free(job->draft_path);
    free(job);
}

static bool is_stopping(void *call)
{
    return fc_http_stopping(call);
}

__attribute__((format(printf, 2, 3))) static void add_argument(struct job *job, const char *format,
                                                               ...)
{
    char *text = nullptr;
    va_list values;
    va_start(values, format);
    if (job->argument_count < ARGUMENTS_MAX && vasprintf(&text, format, values) >= 0)
        job->arguments[job->argument_count++] = text;
    else
        job->err = FC_E_NOMEM;
    va_end(values);
}

/* Discards the previous command and its output, and starts the arguments of `fedcat NAME`. */
static void begin_command(struct job *job, const char *name)
{
    clear_command(job);
    add_argument(job, "fedcat");
    add_argument(job, "%s", name);
    add_argument(job, "--json");
    add_argument(job, "--home=%s", job->home->path);
}

static void add_key_arguments(struct job *job)
{
    add_argument(job, "--key=%s", job->key_path);
    add_argument(job, "--passphrase-file=-");
}

/* Creates a job that the call owns. Returns NULL if it has answered the call with an error. */
static struct job *job_create(struct fc_http_call *call, const char *command)
{
    struct job *job = fc_http_keep_new(call, sizeof *job, job_destroy);
    if (!job)
        return nullptr;
    job->home = fc_http_home(call);
    job->run = (struct fc_self_run){.arguments = (const char *const *)job->arguments,
                                    .timeout_ms = TIMEOUT_MS,
                                    .bytes_max = OUTPUT_BYTES,
                                    .stop = is_stopping,
                                    .ctx = call};
    begin_command(job, command);
    return job;
}

/* Returns true if the command ran and succeeded. */
static bool run_command(struct job *job)
{
    if (job->err == FC_OK)
        job->err = fc_spawn_self_and_wait(&job->run);
    return job->err == FC_OK && job->run.status == FC_EXIT_OK;
}

static bool stderr_contains(const struct job *job, const char *text)
{
    return job->run.errors.len > 0 &&
           memmem(job->run.errors.data, job->run.errors.len, text, strlen(text));
}

static bool is_wrong_passphrase(const struct job *job)
{
    return job->err == FC_OK && job->run.status == FC_EXIT_FAILED &&
           stderr_contains(job, ": wrong passphrase");
}

/* Passes a signed draft to `review`, which queues it for the other governors or submits it. */
static void review_draft(struct job *job)
{
    struct fc_json_value *drafted = nullptr;
    struct fc_hash hash = {{0}};
    job->err = fc_json_parse(fc_buf_span(&job->run.output), &drafted, nullptr);
    if (job->err == FC_OK)
        job->err = fc_json_get_hex32(drafted, "hash", hash.b);
    fc_json_free(drafted);

    begin_command(job, "review");
    add_key_arguments(job);
    add_argument(job, "--hash=%s", fc_hex_of(&hash));
    add_argument(job, "--");
    add_argument(job, "%s", job->draft_path);
    run_command(job);
}

/* Runs the prepared command on a job thread. If the command wrote a draft, passes the draft to
 * `fedcat review` and then deletes it. */
static void run_job(void *arg)
{
    struct job *job = arg;
    pthread_mutex_lock(&signing_mutex);
    /* `rules` succeeds without a draft if nothing would change. */
    if (run_command(job) && job->draft_path && job->run.output.len == 0)
        job->run.status = FC_EXIT_REFUSED;
    else if (job->err == FC_OK && job->run.status == FC_EXIT_OK && job->draft_path)
        review_draft(job);
    if (job->draft_path)
        unlink(job->draft_path);
    pthread_mutex_unlock(&signing_mutex);
    if (is_wrong_passphrase(job))
        job->refund_guess = false;
}

/* Returns the last line of the command's standard error, which gives the cause of a failure. */
static struct fc_span last_message(const struct job *job)
{
    struct fc_span text = fc_buf_span(&job->run.errors);
    if (text.len > 0 && text.data[text.len - 1] == '\n')
        text.len--;
    const uint8_t *end = text.len > 0 ? memrchr(text.data, '\n', text.len) : nullptr;
    if (end)
        text = fc_span(end + 1, text.len - (size_t)(end + 1 - text.data));
    return text.len > 0 ? fc_span(text.data, fc_utf8_fit(text, MESSAGE_BYTES))
                        : fc_span_str("The command failed.");
}

/* If the command failed, answers the call with the error and returns true. */
static bool reply_if_failed(struct fc_http_call *call, const struct job *job)
{
    struct fc_span message = last_message(job);
    int status = job->run.status;
    bool refused =
        status == FC_EXIT_REFUSED || status == FC_EXIT_USAGE || status == FC_EXIT_MISSING;
    if (job->err != FC_OK)
        fc_http_fail_err(call, job->err, "the command did not finish");
    else if (is_wrong_passphrase(job))
        fc_http_fail(call, 403, "PASSPHRASE", "The passphrase is wrong; nothing was signed.");
    else if (status == FC_EXIT_MISSING && stderr_contains(job, "no pending record has that hash"))
        fc_http_fail(call, 409, "CHANGED",
                     "No pending record has this hash any more; nothing was signed.");
    else if (status == FC_EXIT_BUSY)
        fc_http_fail(call, 503, "BUSY", "%.*s", (int)message.len, (const char *)message.data);
    else if (status != FC_EXIT_OK)
        fc_http_fail(call, refused ? 409 : 500, refused ? "REFUSED" : "REVIEW", "%.*s",
                     (int)message.len, (const char *)message.data);
    return job->err != FC_OK || status != FC_EXIT_OK;
}

/* Writes the lines of the command's standard error as "notes". */
static void put_notes(struct fc_json *json, const struct job *job)
{
    struct fc_span rest = fc_buf_span(&job->run.errors);
    fc_json_array(json, "notes");
    while (rest.len > 0) {
        const uint8_t *end = memchr(rest.data, '\n', rest.len);
        if (!end)
            break;
        struct fc_span line = fc_span(rest.data, (size_t)(end - rest.data));
        if (line.len > 0 && fc_utf8_valid(line))
            fc_json_span(json, nullptr, line);
        rest = fc_span(end + 1, rest.len - line.len - 1);
    }
    fc_json_end(json);
}

/* Reads the public part of a governor key in keys/. It need not be in the charter: new governors
 * sign the charter that names them. */
static bool read_key(const struct fc_home *home, const char *name, struct fc_keyfile *key)
{
    char *path = nullptr;
    bool found = fc_home_key_path(home, "governor", name, &path) == FC_OK &&
                 fc_keyfile_read(path, key) == FC_OK;
    free(path);
    return found;
}

/* Lists the governor keys in the node's home for the page to choose from. Keys that sign by running
 * an external command are left out, because the node never runs those. */
static void put_keys(struct fc_json *json, const struct fc_home *home,
                     const struct fc_ledger *ledger)
{
    char **names = nullptr, governor[FC_TEXT_BYTES_MAX + 1];
    size_t count = 0;
    struct fc_keyfile key;
    if (fc_home_keys(home, "governor", &names, &count) != FC_OK)
        count = 0;
    fc_json_array(json, "keys");
    for (size_t i = 0; i < count; i++) {
        if (!read_key(home, names[i], &key) || key.has_command)
            continue;
        fc_record_signer(ledger, &key.public_key, governor, sizeof governor);
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", names[i]);
        fc_json_text(json, "governor", governor);
        fc_json_key(json, "key", &key.public_key);
        fc_json_bool(json, "sealed", key.sealed);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_home_names_free(names, count);
}

static void reply_with_review(struct fc_http_call *call)
{
    const struct job *job = fc_http_kept(call);
    if (reply_if_failed(call, job))
        return;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;

    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_bool(json, "confidential", fc_http_is_confidential(call));
    put_keys(json, fc_http_home(call), ledger);
    if (charter)
        fc_record_json(json, "charter", &charter->record, ledger);
    fc_json_embed(json, "review", fc_buf_span(&job->run.output));
    put_notes(json, job);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static void get_review(struct fc_http_call *call)
{
    if (job_create(call, "review"))
        fc_http_work(call, run_job, reply_with_review);
}

/* Tries proposed rules on the whole catalogue. That is slow, so it does not take the signing mutex,
 * and a second trial is refused instead of occupying another job thread. */
static void try_rules(void *arg)
{
    struct job *job = arg;
    if (pthread_mutex_trylock(&trial_mutex) != 0) {
        job->err = FC_E_AGAIN;
        return;
    }
    run_command(job);
    pthread_mutex_unlock(&trial_mutex);
}

static void reply_with_trial(struct fc_http_call *call)
{
    struct job *job = fc_http_kept(call);
    if (job->err == FC_OK && job->run.status == FC_EXIT_BUSY)
        fc_http_fail(call, 409, "REFUSED",
                     "This node has no rule set with this hash. If it was just proposed, try again "
                     "later.");
    else if (!reply_if_failed(call, job))
        fc_http_reply(call, 200, "application/json", &job->run.output);
}

static void get_trial(struct fc_http_call *call)
{
    struct fc_hash hash;
    if (!fc_http_param_hash(call, "hash", &hash))
        return;
    struct job *job = job_create(call, "rules");
    if (!job)
        return;
    job->run.timeout_ms = RULE_TRIAL_TIMEOUT_MS;
    add_argument(job, "try");
    add_argument(job, "--amend=%s", fc_hex_of(&hash));
    fc_http_work(call, try_rules, reply_with_trial);
}

/* Selects the governor key that the query names. Returns false if it has answered the call with an
 * error. */
static bool choose_key(struct fc_http_call *call, struct job *job)
{
    struct fc_span key_name = fc_span_str("");
    struct fc_keyfile key;
    /* The extra byte keeps an overlong name from being truncated to a valid one. */
    char name[FC_HOME_NAME_BYTES_MAX + 2];
    (void)fc_http_query(call, "key", &key_name);
    (void)snprintf(name, sizeof name, "%.*s", (int)key_name.len, (const char *)key_name.data);
    if (!read_key(fc_http_home(call), name, &key)) {
        fc_http_fail(call, 422, "KEY", "key must name a governor key on this node.");
        return false;
    }
    if (key.has_command) {
        fc_http_fail(call, 422, "KEY",
                     "This key signs by running a command, which the node never does. Use fedcat "
                     "review --key.");
        return false;
    }
    if (!key.sealed) {
        fc_http_fail(call, 403, "UNSEALED",
                     "A key without a passphrase is never used from the browser. Protect it with "
                     "fedcat key seal.");
        return false;
    }

    job->key = key.public_key;
    if (fc_home_key_path(fc_http_home(call), "governor", name, &job->key_path) == FC_OK)
        return true;
    fc_http_fail_err(call, FC_E_NOMEM, nullptr);
    return false;
}

/* Passes the first line of the body, the passphrase, to the command's standard input. If the
 * command needs a reason, `reason_option` names its option, such as "--reason", and the second line
 * of the body is the value. Otherwise `reason_option` is NULL.
 *
 * The body is not JSON, so that no parser leaves copies of the passphrase in memory. Returns false
 * if it has answered the call with an error. */
static bool read_body(struct fc_http_call *call, const char *reason_option, struct job *job)
{
    struct fc_span body = fc_http_body(call), reason = fc_span_str("");
    const uint8_t *end = body.len > 0 ? memchr(body.data, '\n', body.len) : nullptr;
    job->run.input = end ? fc_span(body.data, (size_t)(end - body.data)) : body;
    if (end)
        reason = fc_span(end + 1, body.len - job->run.input.len - 1);

    if (job->run.input.len == 0 || job->run.input.len > PASSPHRASE_BYTES) {
        fc_http_fail(call, 403, "PASSPHRASE", "The first line of the body must be the passphrase.");
        return false;
    }
    if (reason_option && !fc_text_valid(reason, 1, FC_TEXT_BYTES_MAX)) {
        fc_http_fail(call, 422, "REASON",
                     "The second line of the body must be a reason of 1 to %d bytes.",
                     FC_TEXT_BYTES_MAX);
        return false;
    }
    if (reason_option)
        add_argument(job, "%s=%.*s", reason_option, (int)reason.len, (const char *)reason.data);
    return true;
}

/* Creates the job for a command that signs, and counts a passphrase attempt. Returns NULL if it has
 * answered the call with an error. */
static struct job *create_signing_job(struct fc_http_call *call, const char *command,
                                      const char *reason_option)
{
    char seconds[24];
    if (!fc_http_is_confidential(call)) {
        fc_http_fail(call, 403, "INSECURE",
                     "A passphrase is accepted only over HTTPS or from this machine.");
        return nullptr;
    }
    struct job *job = job_create(call, command);
    if (!job || !choose_key(call, job) || !read_body(call, reason_option, job))
        return nullptr;

    uint64_t wait_s = fc_passphrase_limit_take(&job->key, fc_clock_mono_us());
    if (wait_s > 0) {
        (void)snprintf(seconds, sizeof seconds, "%" PRIu64, wait_s);
        fc_http_set(call, "Retry-After", seconds);
        fc_http_fail(call, 429, "GUESSES",
                     "Too many wrong passphrases for this key; try again in %s seconds.", seconds);
        return nullptr;
    }
    job->refund_guess = true;
    add_key_arguments(job);
    return job;
}

/* Runs `fedcat review` on the pending record that the path names. The command signs the record if
 * `reason_option` is NULL, and declines it if that is "--decline". */
static void sign_or_decline(struct fc_http_call *call, const char *reason_option)
{
    struct fc_hash hash;
    if (!fc_http_param_hash(call, "hash", &hash))
        return;
    struct job *job = create_signing_job(call, "review", reason_option);
    if (!job)
        return;
    add_argument(job, "--hash=%s", fc_hex_of(&hash));
    fc_http_work(call, run_job, reply_with_review);
}

static void post_sign(struct fc_http_call *call)
{
    sign_or_decline(call, nullptr);
}

static void post_decline(struct fc_http_call *call)
{
    sign_or_decline(call, "--decline");
}

/* Creates the job for a command that drafts a decision on the participant that the path names.
 * Returns NULL if it has answered the call with an error. */
static struct job *create_drafting_job(struct fc_http_call *call, const char *command,
                                       const char *reason_option, struct fc_hash *participant)
{
    if (!fc_http_param_hash(call, "participant", participant))
        return nullptr;
    struct job *job = create_signing_job(call, command, reason_option);
    if (!job)
        return nullptr;
    job->draft_path = fc_home_path(job->home, "review-draft.fcr");
    if (!job->draft_path) {
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
        return nullptr;
    }
    add_argument(job, "--out=%s", job->draft_path);
    return job;
}

/* Drafts and signs a decision on the participant that the path names, by running
 *
 * fedcat COMMAND [REASON_OPTION=REASON] [OPTION] -- PARTICIPANT [ENTRY_KEY]
 *
 * `option` and `entry_key` are left out if they are empty, and the reason if `reason_option` is
 * NULL. */
static void draft_decision(struct fc_http_call *call, const char *command, const char *option,
                           const char *reason_option, struct fc_span entry_key)
{
    struct fc_hash participant;
    struct job *job = create_drafting_job(call, command, reason_option, &participant);
    if (!job)
        return;
    if (option[0])
        add_argument(job, "%s", option);
    add_argument(job, "--");
    add_argument(job, "%s", fc_hex_of(&participant));
    if (entry_key.len > 0)
        add_argument(job, "%.*s", (int)entry_key.len, (const char *)entry_key.data);
    fc_http_work(call, run_job, reply_with_review);
}

/* Freezes a participant. --last-valid, which names the last version to trust, implies --freeze. */
static void post_freeze(struct fc_http_call *call)
{
    char option[96] = "--freeze";
    struct fc_span last;
    if (fc_http_query(call, "last_valid", &last))
        (void)snprintf(option, sizeof option, "--last-valid=%.*s", (int)last.len,
                       (const char *)last.data);
    draft_decision(call, "revoke", option, "--reason", fc_span_str(""));
}

static void post_remove(struct fc_http_call *call)
{
    draft_decision(call, "revoke", "--remove", "--reason", fc_span_str(""));
}

static void post_unfreeze(struct fc_http_call *call)
{
    draft_decision(call, "revoke", "--lift", nullptr, fc_span_str(""));
}

/* Proposes all of a member's identities. Without any, it proposes to remove them. */
static void post_identity(struct fc_http_call *call)
{
    static const char *const names[] = {"number", "domain", "did"};
    struct fc_hash participant;
    bool has_values = false;
    struct job *job = create_drafting_job(call, "rules", "--reason", &participant);
    if (!job)
        return;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct fc_span values;
        if (!fc_http_query(call, names[i], &values) || values.len == 0)
            continue;
        add_argument(job, "--%s=%.*s", names[i], (int)values.len, (const char *)values.data);
        has_values = true;
    }
    add_argument(job, "identity");
    add_argument(job, "%s", has_values ? "set" : "remove");
    add_argument(job, "%s", fc_hex_of(&participant));
    fc_http_work(call, run_job, reply_with_review);
}

/* Drafts a takedown, or lifts one if `option` is "--lift". The path has only the hash of the
 * entry's key, so the key is looked up. The lookup uses the public replica, so that the record,
 * which everyone can read, never reveals the decrypted key of a restricted offer. */
static void draft_takedown(struct fc_http_call *call, const char *option)
{
    struct fc_hash participant, key_hash;
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica || !fc_http_param_hash(call, "participant", &participant) ||
        !fc_http_param_hash(call, "key", &key_hash))
        return;
    enum fc_err err = fc_replica_entry(replica, &participant, &key_hash, &entry_buf, &entry);
    if (err == FC_OK) {
        fc_http_audit_hash(call, &participant, &key_hash);
        draft_decision(call, "takedown", option, "--reason", entry.key);
    } else {
        fc_http_fail_err(call, err, "the entry");
    }
    fc_buf_finish(&entry_buf);
}

static void post_takedown(struct fc_http_call *call)
{
    draft_takedown(call, "");
}

static void post_lift(struct fc_http_call *call)
{
    draft_takedown(call, "--lift");
}

enum { GOVERNOR = FC_HTTP_GOVERNOR | FC_HTTP_IF_REVIEW, SIGNING = GOVERNOR | FC_HTTP_SECRET_BODY };

static const char *const key_only[] = {"key", nullptr};
static const char *const freeze_parameters[] = {"key", "last_valid", nullptr};
static const char *const identity_parameters[] = {"key", "number", "domain", "did", nullptr};

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/account/review", get_review, 0, GOVERNOR},
    {FC_HTTP_GET, "/v1/account/review/rules/{hash}", get_trial, 0, GOVERNOR},
    {FC_HTTP_POST, "/v1/account/review/{hash}/sign", post_sign, BODY_BYTES, SIGNING, key_only},
    {FC_HTTP_POST, "/v1/account/review/{hash}/decline", post_decline, BODY_BYTES, SIGNING,
     key_only},
    {FC_HTTP_POST, "/v1/account/review/participants/{participant}/freeze", post_freeze, BODY_BYTES,
     SIGNING, freeze_parameters},
    {FC_HTTP_POST, "/v1/account/review/participants/{participant}/unfreeze", post_unfreeze,
     BODY_BYTES, SIGNING, key_only},
    {FC_HTTP_POST, "/v1/account/review/participants/{participant}/remove", post_remove, BODY_BYTES,
     SIGNING, key_only},
    {FC_HTTP_POST, "/v1/account/review/participants/{participant}/identity", post_identity,
     BODY_BYTES, SIGNING, identity_parameters},
    {FC_HTTP_POST, "/v1/account/review/participants/{participant}/entries/{key}/takedown",
     post_takedown, BODY_BYTES, SIGNING, key_only},
    {FC_HTTP_POST, "/v1/account/review/participants/{participant}/entries/{key}/lift", post_lift,
     BODY_BYTES, SIGNING, key_only},
};

const struct fc_http_group fc_api_v1_review = {"review", routes, sizeof routes / sizeof routes[0]};
