/* fedcat erase: runs an erasure pass, records it in the schedule and prints its report. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/cmd/node/erase/pass.h"
#include "node/cmd/review/quorum/governance.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/util/date.h"
#include "store/util/os/file.h"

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

/* A running node answers with a ticket and scrubs in the background; a stopped one at once. */
static enum fc_err scrub(struct fc_client *client)
{
    enum { PAUSE_US = 100 * 1000 };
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
        fc_erase_done(pass, "store", "erased deleted text in the database, index and journal");
    else if (err == FC_E_CLOSED)
        fc_erase_left(pass, "store", "the node stopped during the pass; erase again");
    else
        fc_erase_left(pass, "store", fc_client_explain(pass->client, err));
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
        fc_erase_failed(pass, "erasure.json", err);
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
    fc_erase_counters(&pass);
    fc_erase_old_stores(&pass);
    fc_erase_sources(&pass);
    fc_erase_leftovers(&pass);
    record(&pass, &erasure);
    close(lock);
    enum fc_exit status = report(&pass, caught_up);
    fc_erase_pass_finish(&pass);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    return fc_client_run(cli, argc, argv, &input, erase);
}

const struct fc_command fc_command_erase = {
    .name = "erase",
    .family = "catalogue",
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
    .run = run,
};
