/* fedcat erase: runs an erasure pass, records it in the schedule and prints its report. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/control/cli/client.h"
#include "node/governance/governance.h"
#include "node/ingest/harvest/removed_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/erasure/erasure.h"
#include "node/state/home/applications.h"
#include "node/state/home/counter.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/contacts.h"
#include "node/state/sources/source.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/list.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

struct input {
    bool scheduled;
};

static const struct fc_option options[] = {
    {"scheduled", 0, NULL,
     "Run as the node's schedule does: keep stores that were set aside less than half of "
     "erase_within ago",
     FC_FLAG(scheduled)},
    {0}};

/* Waits for a pass that is already running: it may have begun before the latest deletion. */
static enum fc_err lock_passes(const struct fc_home *home, int *fd)
{
    char *path = fc_home_path(home, "erasure.lock");
    if (!path)
        return FC_E_NOMEM;
    *fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    enum fc_err err = *fd >= 0 && flock(*fd, LOCK_EX) == 0 ? FC_OK : fc_file_error(errno);
    free(path);
    return err;
}

/* Erases the documents in signing counters. This needs no passphrase and no key file. */

enum { ATTEMPTS = 50, PAUSE_US = 100 * 1000 };

static const char in_use[] =
    "another command is signing with this key; erase again when it has ended";
static const char not_stored[] =
    "holds the last signed version, which the store lacks; run the node until it has caught up, or "
    "replace the key with fedcat recover";

/* The verdict on a counter's last delta. */
struct verdict {
    bool stored;     /* the store has this version or a later one */
    bool superseded; /* it can never be applied: the key was replaced or its owner revoked */
};

/* One erasure pass over a node's home: its steps, and the report that they share. A step that fails
 * reports what it left and does not stop the others. Every step can be interrupted and repeated. */

struct fc_erase_item {
    char *path; /* relative to the home */
    char *text; /* what was done, or why not and what to do */
    bool erased;
};
struct fc_erase_pass {
    struct fc_cli *cli;
    struct fc_client *client;
    uint64_t now_ms;
    uint64_t keep_after_ms; /* stores set aside after this time wait for a later pass */
    bool feed_behind;       /* a key here has signed a version that the store lacks */
    bool out_of_memory;     /* the report is incomplete */
    struct fc_erase_item *items;
    size_t count, cap;
};

static void add(struct fc_erase_pass *pass, const char *path, const char *text, bool erased)
{
    struct fc_erase_item item = {strdup(path), strdup(text), erased};
    if (item.path && item.text && fc_list_room(pass->items, pass->count, pass->cap)) {
        pass->items[pass->count++] = item;
        return;
    }
    free(item.path);
    free(item.text);
    pass->out_of_memory = true;
}

static void erase_done(struct fc_erase_pass *pass, const char *path, const char *text)
{
    add(pass, path, text, true);
}

static void erase_left(struct fc_erase_pass *pass, const char *path, const char *text)
{
    add(pass, path, text, false);
}

static void erase_failed(struct fc_erase_pass *pass, const char *path, enum fc_err err)
{
    erase_left(pass, path,
               err == FC_E_IO && errno ? strerror(errno) : fc_cli_err_text(pass->cli, err));
}

static void erase_pass_finish(struct fc_erase_pass *pass)
{
    for (size_t i = 0; i < pass->count; i++) {
        free(pass->items[i].path);
        free(pass->items[i].text);
    }
    free(pass->items);
}

/* Calls `visit` with the path (relative to the home) and name of everything in `folder`; "" is the
 * home itself. */
static void erase_each(struct fc_erase_pass *pass, const char *folder,
                       void (*visit)(struct fc_erase_pass *pass, const char *path,
                                     const char *name))
{
    struct fc_directory files = {0};
    char *full = fc_home_path(&pass->cli->home, folder);
    enum fc_err err = full ? fc_directory_list_if_any(full, "*", &files) : FC_E_NOMEM;
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        const char *name = files.entries[i].name;
        char *path = folder[0] ? fc_path_join(folder, name) : strdup(name);
        if (path)
            visit(pass, path, name);
        else
            err = FC_E_NOMEM;
        free(path);
    }
    if (err != FC_OK)
        erase_failed(pass, folder[0] ? folder : ".", err);
    fc_directory_finish(&files);
    free(full);
}

/* Removes a file or directory, and reports it with `text`. */
static void erase_remove(struct fc_erase_pass *pass, const char *path, const char *text)
{
    char *full = fc_home_path(&pass->cli->home, path);
    enum fc_err err = full ? fc_directory_remove(full) : FC_E_NOMEM;
    if (err == FC_OK)
        erase_done(pass, path, text);
    else
        erase_failed(pass, path, err);
    free(full);
}

/* The length of NAME if `name` has the form NAME.XXXXXX of a temporary file (store/util/os/file.h),
 * else 0. */
static size_t erase_draft_stem(const char *name)
{
    enum { RANDOM_CHARACTERS = 6 };
    const char *dot = strrchr(name, '.');
    bool matches = dot && strspn(dot + 1, FC_ASCII_ALNUM) == RANDOM_CHARACTERS &&
                   dot[1 + RANDOM_CHARACTERS] == 0;
    return matches ? (size_t)(dot - name) : 0;
}

static enum fc_err judge(struct fc_erase_pass *pass, const struct fc_counter_state *last,
                         struct verdict *verdict)
{
    struct fc_message_participant owner;
    struct fc_certificate certificate;
    *verdict = (struct verdict){.stored = last->serial == 0};
    if (verdict->stored)
        return FC_OK;
    enum fc_err err = fc_client_participant(pass->client, &last->participant, &owner);
    if (err != FC_OK)
        return err == FC_E_MISSING || err == FC_E_UNKNOWN ? FC_OK : err;
    verdict->stored = owner.feed.version >= last->version;
    verdict->superseded =
        owner.revoked != 0 || (fc_message_certificate(&owner, &certificate) == FC_OK &&
                               certificate.incarnation > fc_version_incarnation(last->version));
    return FC_OK;
}

/* The counter is not locked while the node is asked, because the node may be waiting for it. If the
 * key signs in between, the delta that was judged is an earlier one and is erased as such. */
static enum fc_err erase_once(struct fc_erase_pass *pass, const char *key_path,
                              struct fc_counter_erasure *result, struct verdict *verdict)
{
    struct fc_counter_state last;
    enum fc_err err = fc_counter_read_last(key_path, &last);
    if (err == FC_OK)
        err = judge(pass, &last, verdict);
    if (err != FC_OK)
        return err;
    return fc_counter_erase(
        key_path, verdict->stored || verdict->superseded ? &last.head_hash : NULL, result);
}

static void erase_counter(struct fc_erase_pass *pass, const char *path, const char *key_path)
{
    struct fc_counter_erasure result = {0};
    struct verdict verdict = {0};
    enum fc_err err = erase_once(pass, key_path, &result, &verdict);
    for (int i = 1; i < ATTEMPTS && err == FC_E_LOCKED; i++) {
        usleep(PAUSE_US);
        err = erase_once(pass, key_path, &result, &verdict);
    }
    bool behind = err == FC_OK && !verdict.stored && !verdict.superseded;
    pass->feed_behind = pass->feed_behind || behind;
    if (err == FC_E_COUNTER && strstr(path, ".key.retired-"))
        erase_remove(pass, path, "deleted the damaged counter of a retired key");
    else if (err == FC_E_COUNTER)
        erase_left(pass, path, "the counter is damaged; replace the key with fedcat recover");
    else if (err == FC_E_LOCKED)
        erase_left(pass, path, in_use);
    else if (err != FC_OK)
        erase_failed(pass, path, err);
    else if (behind && result.has_contents)
        erase_left(pass, path, not_stored);
    else if (result.changed)
        erase_done(pass, path, "erased the documents in the counter");
}

static void visit_counter(struct fc_erase_pass *pass, const char *path, const char *name)
{
    const char *suffix = strrchr(name, '.');
    bool first = suffix && strcmp(suffix, ".count0") == 0;
    if (!first && !(suffix && strcmp(suffix, ".count1") == 0))
        return;
    char *key_path = fc_home_path(&pass->cli->home, path);
    if (!key_path) {
        erase_failed(pass, path, FC_E_NOMEM);
        return;
    }
    size_t len = strlen(key_path);
    key_path[len - 1] = '0';
    if (first || access(key_path, F_OK) != 0) { /* one visit covers both files */
        key_path[len - strlen(suffix)] = 0;
        erase_counter(pass, path, key_path);
    }
    free(key_path);
}

/* A running node answers with a ticket and scrubs in the background; a stopped one at once. */
static enum fc_err scrub(struct fc_client *client)
{
    for (uint64_t ticket = 0;; usleep(PAUSE_US)) {
        struct fc_buf arguments = {0};
        struct fc_unpack in;
        fc_pack_array(&arguments, 1);
        fc_pack_uint(&arguments, ticket);
        enum fc_err err = fc_client_call(client, FC_VERB_SCRUB, &arguments, &in);
        if (err != FC_OK)
            return err;
        fc_unpack_array(&in, 2, 2);
        ticket = fc_unpack_uint(&in, UINT64_MAX);
        bool done = fc_unpack_uint(&in, 1) == 1;
        err = fc_unpack_end(&in);
        if (err != FC_OK || done)
            return err;
    }
}

static void erase_store(struct fc_erase_pass *pass)
{
    enum fc_err err = scrub(pass->client);
    if (err == FC_OK)
        erase_done(pass, "store", "erased deleted text in the database, index and journal");
    else
        erase_left(pass, "store", fc_client_explain(pass->client, err));
}

/* A set-aside store gets its grace period from the start of the schedule at the earliest, because
 * the release that set it aside may have given no warning. */
static uint64_t grace_from_ms(const struct fc_erase_pass *pass, const struct fc_erasure *erasure)
{
    uint64_t grace_ms = fc_erasure_within_ms(&pass->cli->home) / 2;
    return erasure->since_ms + grace_ms <= pass->now_ms ? pass->now_ms - grace_ms : 0;
}

static void record(struct fc_erase_pass *pass, struct fc_erasure *erasure)
{
    snprintf(erasure->problem, sizeof erasure->problem, "%s",
             pass->out_of_memory ? fc_err_text(FC_E_NOMEM) : "");
    for (size_t i = 0; i < pass->count && !erasure->problem[0]; i++)
        if (!pass->items[i].erased)
            snprintf(erasure->problem, sizeof erasure->problem, "%s: %s", pass->items[i].path,
                     pass->items[i].text);
    erasure->attempt_ms = pass->now_ms;
    if (erasure->problem[0])
        erasure->failures++;
    else
        erasure->last_pass_ms = pass->now_ms;
    enum fc_err err = fc_erasure_write(&pass->cli->home, erasure);
    if (err != FC_OK)
        erase_failed(pass, "erasure.json", err);
}

static void put_items(struct fc_json *json, const char *key, const struct fc_erase_pass *pass,
                      bool erased)
{
    fc_json_array(json, key);
    for (size_t i = 0; i < pass->count; i++) {
        if (pass->items[i].erased != erased)
            continue;
        fc_json_object(json, NULL);
        fc_json_text(json, "path", pass->items[i].path);
        fc_json_text(json, erased ? "action" : "reason", pass->items[i].text);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void print_items(const struct fc_erase_pass *pass)
{
    enum { PATH_COLUMNS = 512 };
    for (size_t i = 0; i < pass->count; i++) {
        const struct fc_erase_item *item = &pass->items[i];
        FILE *out = item->erased ? stdout : stderr;
        if (item->erased && pass->cli->quiet)
            continue;
        (void)fputs(item->erased ? "" : "fedcat erase: not erased: ", out);
        fc_terminal_put(out, fc_span_str(item->path), PATH_COLUMNS, false);
        (void)fprintf(out, ": %s\n", item->text);
    }
}

/* A node erases only the deletions that it has received. Warns, and returns false, unless it is in
 * sync or is the federation's only node. */
static bool check_caught_up(const struct fc_erase_pass *pass)
{
    struct fc_message_status now;
    struct fc_ledger *ledger = NULL;
    struct fc_node self;
    char date[FC_DATE_TEXT_BYTES], age[FC_CLOCK_TEXT_BYTES];
    if (fc_client_status(pass->client, &now) != FC_OK)
        return false; /* the pass reports that the node is gone */
    if (now.running && now.core.in_sync_with > 0 && now.core.loading == 0 && !now.health.restored)
        return true;
    bool alone = fc_governance_from(pass->cli, pass->client, &ledger) == FC_EXIT_OK &&
                 fc_ledger_node_count(ledger) ==
                     (fc_ledger_node(ledger, &now.node_key, &self) == FC_OK ? 1u : 0u);
    fc_ledger_destroy(ledger);
    if (alone || now.newest_ms == 0)
        return true;
    fc_cli_warn(pass->cli,
                "this node is %s, and its newest data is of %s (%s old). Text that was deleted or "
                "taken down elsewhere in the meantime is not erased. The node must catch up first: "
                "%swait until fedcat status says \"in sync\", then erase again",
                now.running ? "not in sync" : "stopped", fc_date_text(now.newest_ms, date),
                fc_clock_age(pass->now_ms > now.newest_ms ? pass->now_ms - now.newest_ms : 0, age),
                now.running ? "" : "start it, ");
    return false;
}

static enum fc_exit report(const struct fc_erase_pass *pass, bool caught_up)
{
    bool complete = true;
    for (size_t i = 0; i < pass->count; i++)
        complete = complete && pass->items[i].erased;
    if (pass->out_of_memory)
        return fc_cli_fail(pass->cli, FC_E_NOMEM, "erasure is incomplete");
    enum fc_exit status = FC_EXIT_OK;
    if (pass->cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_bool(json, "complete", complete);
        fc_json_bool(json, "caught_up", caught_up);
        fc_json_time(json, "started", pass->now_ms);
        put_items(json, "erased", pass, true);
        put_items(json, "not_erased", pass, false);
        fc_json_end(json);
        status = fc_cli_print_json(pass->cli, json);
    } else {
        print_items(pass);
    }
    return status == FC_EXIT_OK && !complete ? FC_EXIT_PARTLY : status;
}

/* Deletes expired applications and pending records, and temporary files left by crashes. */

enum { WRITING_MS = 10 * 1000 }; /* a younger temporary file may still be in use */

static bool is_older(const struct fc_erase_pass *pass, const char *path, uint64_t age_ms)
{
    struct stat status;
    char *full = fc_home_path(&pass->cli->home, path);
    bool older = full && lstat(full, &status) == 0 && S_ISREG(status.st_mode) &&
                 (uint64_t)status.st_mtime * 1000 + age_ms < pass->now_ms;
    free(full);
    return older;
}

static void visit_pending(struct fc_erase_pass *pass, const char *path, const char *name)
{
    enum { HASH_DIGITS = 64 };
    if (strspn(name, "0123456789abcdef") != HASH_DIGITS)
        return;
    if (erase_draft_stem(name) > 0 && is_older(pass, path, WRITING_MS))
        erase_remove(pass, path, "deleted a temporary file");
    else if (is_older(pass, path, FC_APPLICATION_DAYS * 24ULL * 60 * 60 * 1000))
        erase_remove(pass, path, "deleted an expired application or pending record");
}

/* Operators keep copies such as to-sign.fcr.backup here, so only a suffix that looks random counts:
 * one with both a small letter and, after its first character, a capital. */
static void visit_home(struct fc_erase_pass *pass, const char *path, const char *name)
{
    size_t stem = erase_draft_stem(name);
    if (stem < 4 || memcmp(name + stem - 4, ".fcr", 4) != 0 || !is_older(pass, path, WRITING_MS))
        return;
    const char *suffix = name + stem + 1;
    if (strpbrk(suffix + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") &&
        strpbrk(suffix, "abcdefghijklmnopqrstuvwxyz"))
        erase_remove(pass, path, "deleted a temporary file");
}

/* expired applications, temporary files */
static void erase_leftovers(struct fc_erase_pass *pass)
{
    erase_each(pass, fc_folder_applications.path, visit_pending);
    erase_each(pass, fc_folder_drafts.path, visit_pending);
    erase_each(pass, fc_folder_receipts.path, visit_pending);
    erase_each(pass, fc_folder_contacts.path, visit_pending);
    fc_contacts_prune(&pass->cli->home, NULL);
    erase_each(pass, "", visit_home);
}

/* Deletes the stores that fedcat set aside, and reports copies that the operator made. */

static const char maybe_needed[] =
    "may be the only copy of versions that a key here has signed; let the node catch up, or move "
    "it out of the home";
static const char not_ours[] =
    "a copy of a store that fedcat does not manage; delete it or move it out of the home";

static bool has_file(const char *folder, const char *name)
{
    char *path = fc_path_join(folder, name);
    bool found = path && access(path, F_OK) == 0;
    free(path);
    return found;
}

static void erase_old_store(struct fc_erase_pass *pass, const char *path, const char *name)
{
    struct stat status;
    char *full = fc_home_path(&pass->cli->home, path);
    if (!full) {
        erase_failed(pass, path, FC_E_NOMEM);
        return;
    }
    bool directory = lstat(full, &status) == 0 && S_ISDIR(status.st_mode);
    bool has_store = has_file(full, "data.mdb") || has_file(full, "store/data.mdb");
    uint64_t set_aside_ms = directory ? fc_set_aside_time_ms(name) : 0;
    free(full);
    if (set_aside_ms > pass->keep_after_ms && set_aside_ms <= pass->now_ms)
        return;
    if (set_aside_ms > 0 && pass->feed_behind)
        erase_left(pass, path, maybe_needed);
    else if (set_aside_ms > 0)
        erase_remove(pass, path, "deleted a set-aside store");
    else if (directory && strcmp(name, "store.restore") == 0)
        erase_remove(pass, path, "deleted the copy left by an interrupted restore");
    else if (directory && has_store && strcmp(name, "store") != 0)
        erase_left(pass, path, not_ours);
    else if (has_store && fc_set_aside_time_ms(name) > 0)
        erase_left(pass, path, "a link to a previous store; delete the store and the link");
}

/* Erases what harvests keep of other catalogues' text: downloaded pages, and the values quoted in
 * reports. Which page holds which entry is not recorded, so all pages of a source go if they may
 * hold removed text; its next harvest downloads those that it needs. */

enum { HARVEST_WAIT_MS = 60 * 1000, LOCK_POLL_US = 50 * 1000 };

/* Takes the lock that a harvest holds. FC_E_LOCKED if one is still running after the wait. */
static enum fc_err lock_source(const struct fc_home *home, const char *name, int *fd)
{
    char *path = fc_source_path(home, name, "lock");
    if (!path)
        return FC_E_NOMEM;
    *fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    enum fc_err err = *fd >= 0 ? FC_OK : errno == ENOTDIR ? FC_E_MISSING : fc_file_error(errno);
    free(path);
    uint64_t until_us = fc_clock_mono_us() + HARVEST_WAIT_MS * 1000ULL;
    while (err == FC_OK && flock(*fd, LOCK_EX | LOCK_NB) != 0) {
        err = errno != EWOULDBLOCK ? FC_E_IO : fc_clock_mono_us() > until_us ? FC_E_LOCKED : FC_OK;
        usleep(LOCK_POLL_US);
    }
    return err;
}

static bool is_empty(const struct fc_home *home, const char *folder)
{
    struct fc_directory files = {0};
    char *path = fc_home_path(home, folder);
    bool empty = path && fc_directory_list_if_any(path, "*", &files) == FC_OK && files.count == 0;
    fc_directory_finish(&files);
    free(path);
    return empty;
}

static bool is_harvest_draft(const char *name)
{
    static const char *const written[] = {"report.json", "state.json", "seen.ndjson", "offers",
                                          "keys",        "published",  "ledger",      NULL};
    return fc_span_is_one_of(fc_span(name, erase_draft_stem(name)), written);
}

static void visit_file(struct fc_erase_pass *pass, const char *path, const char *name)
{
    if (is_harvest_draft(name))
        erase_remove(pass, path, "deleted a temporary file");
}

static void erase_pages(struct fc_erase_pass *pass, const char *name)
{
    const struct fc_home *home = &pass->cli->home;
    char path[sizeof "sources//pages" + NAME_MAX];
    snprintf(path, sizeof path, "sources/%s/pages", name);
    if (!is_empty(home, path) && fc_removed_text_in_pages(home, pass->client, name))
        erase_remove(pass, path, "deleted the harvested pages");
}

static void visit_source(struct fc_erase_pass *pass, const char *path, const char *name)
{
    int fd = -1;
    bool changed = false;
    enum fc_err err = lock_source(&pass->cli->home, name, &fd);
    if (err == FC_OK) {
        erase_pages(pass, name);
        erase_each(pass, path, visit_file);
        err = fc_source_erase_report(&pass->cli->home, name, &changed);
    }
    if (err == FC_E_LOCKED)
        erase_left(pass, path, "a harvest is running; erase again when it has ended");
    else if (err != FC_OK && err != FC_E_MISSING)
        erase_failed(pass, path, err);
    else if (changed)
        erase_done(pass, path, "erased the details of the last report");
    if (fd >= 0)
        close(fd);
}

static enum fc_exit erase(struct fc_cli *cli, struct fc_client *client, void *ctx)
{
    const struct input *input = ctx;
    struct fc_erasure erasure;
    int lock = -1;
    enum fc_err err = lock_passes(&cli->home, &lock);
    if (err != FC_OK) {
        enum fc_exit status = fc_cli_fail(cli, err, "%s/erasure.lock", cli->home.path);
        if (lock >= 0)
            close(lock);
        return status;
    }
    struct fc_erase_pass pass = {.cli = cli, .client = client, .now_ms = fc_clock_wall_ms()};
    fc_erasure_read(&cli->home, &erasure);
    if (erasure.since_ms == 0 || erasure.since_ms > pass.now_ms)
        erasure.since_ms = pass.now_ms;
    pass.keep_after_ms = input->scheduled ? grace_from_ms(&pass, &erasure) : pass.now_ms;
    bool caught_up = check_caught_up(&pass);
    erase_store(&pass);
    erase_each(&pass, "keys", visit_counter);
    erase_each(&pass, "", erase_old_store); /* needs `feed_behind` from the counters */
    erase_each(&pass, "sources", visit_source);
    erase_leftovers(&pass);
    record(&pass, &erasure);
    close(lock);
    enum fc_exit status = report(&pass, caught_up);
    erase_pass_finish(&pass);
    return status;
}

const struct fc_command fc_command_erase = {
    .name = "erase",
    .summary = "Erase deleted and taken-down text from the node's files now",
    .help = "Erases it from the database, the search index, the journal and the signing counters, "
            "and deletes set-aside stores, harvested pages that may hold such text, the details of "
            "harvest reports, "
            "expired applications and temporary files. Current entries are not affected, and the "
            "node may be running. Returns when it is done; anything that could not be erased is "
            "listed, with exit status 3. A running node does this by itself, so that nothing stays "
            "longer than erase_within (24 hours by default). Backups and exports are not changed.",
    .example = "fedcat erase",
    .options = options,
    .input = &(struct input){0},
    .work = erase,
    .run = fc_client_run_command,
};
