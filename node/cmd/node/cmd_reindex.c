#include <inttypes.h>
#include <time.h>
#include <unistd.h>

#include "node/cmd/node/reindex.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client_status.h"
#include "store/index/postings/rebuild.h"

static const char what[] = "entries indexed:";

/* Of an index that is made beside the one that answers. */
static enum fc_err ask_renewal(struct fc_client *client, bool *more, struct fc_index_progress *at)
{
    struct fc_json_value *answer;
    const enum fc_err err = fc_client_answer(client, FC_VERB_INDEX_RENEWAL, NULL, &answer);
    *more = fc_json_bool_of(answer, "filling");
    at->done = fc_json_uint_of(answer, "done");
    at->total = fc_json_uint_of(answer, "total");
    fc_json_free(answer);
    return err;
}

static enum fc_err ask(struct fc_client *client, bool *more, struct fc_index_progress *at)
{
    struct fc_client_status status;
    *more = false;
    enum fc_err err = ask_renewal(client, more, at);
    if (err == FC_OK)
        err = fc_client_status(client, &status);
    if (err == FC_OK && !status.index_ready) {
        *more = true;
        *at = (struct fc_index_progress){.done = status.indexed, .total = status.entries};
    }
    return err;
}

/* A running node begins, and says how far it is when it is asked. */
static enum fc_err wait_for_node(struct fc_cli *cli, struct fc_client *client)
{
    const struct timespec pause = {.tv_nsec = 200 * 1000 * 1000};
    struct fc_index_progress at;
    struct fc_progress progress;
    bool more = false;
    fc_progress_start(&progress, cli, what);
    enum fc_err err = ask(client, &more, &at);
    while (err == FC_OK && more) {
        fc_progress_show(&progress, at.done, at.total);
        nanosleep(&pause, NULL);
        err = ask(client, &more, &at);
    }
    fc_progress_end(&progress);
    return err;
}

enum fc_err fc_reindex(struct fc_cli *cli, struct fc_client *client, uint64_t *entries)
{
    struct fc_unpack in;
    struct fc_json_value *answer = NULL;
    enum fc_err err = fc_client_call_long(cli, client, what, FC_VERB_REINDEX, NULL, &in);
    if (err == FC_OK)
        err = fc_json_load(fc_span(in.data, in.len), &answer);
    *entries = fc_json_uint_of(answer, "entries");
    fc_json_free(answer);
    return err == FC_OK && fc_client_running(client) ? wait_for_node(cli, client) : err;
}

/* A terminal gets one line that counts up, a log a line for each part. */
static void show_part(struct fc_progress *progress, const struct fc_index_progress *at)
{
    if (isatty(STDERR_FILENO))
        fc_progress_show(progress, at->done, at->total);
    else if (!progress->cli->quiet)
        fc_cli_warn(progress->cli, "%s %" PRIu64 " of %" PRIu64, what, at->done, at->total);
}

enum fc_err fc_reindex_if_outdated(const struct fc_cli *cli, struct fc_client *client)
{
    enum { PART_ENTRIES = 65536 };
    const struct fc_service *service = fc_client_service(client);
    struct fc_progress progress;
    enum fc_err err = FC_OK;
    if (!service || fc_replica_index_state(service->replica) == FC_INDEX_READY)
        return FC_OK;
    if (!cli->quiet)
        fc_cli_warn(cli, "the search index is outdated or incomplete; rebuilding it first");
    fc_progress_start(&progress, cli, what);
    for (uint64_t shown = 0;
         err == FC_OK && fc_replica_index_state(service->replica) != FC_INDEX_READY;) {
        struct fc_index_progress at;
        err = fc_replica_index_build(service->replica, PART_ENTRIES);
        if (err == FC_OK)
            err = fc_replica_index_progress(service->replica, &at);
        if (err == FC_OK && at.done > shown) {
            shown = at.done;
            show_part(&progress, &at);
        }
    }
    fc_progress_end(&progress);
    return err;
}

static enum fc_exit reindex(struct fc_cli *cli, struct fc_client *client, void *input)
{
    uint64_t entries = 0;
    (void)input;
    enum fc_err err = fc_reindex(cli, client, &entries);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "reindex");
    if (!cli->json) {
        printf("%" PRIu64 " %s indexed\n", entries, fc_cli_entries(entries));
        return FC_EXIT_OK;
    }
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_uint(json, "entries", entries);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

const struct fc_command fc_command_reindex = {
    .name = "reindex",
    .summary = "Rebuild the search index from the entries",
    .help = "You rarely need this command. The index is updated with every change, and an index in "
            "an older format is rebuilt when the node starts or at the next search.\n\n"
            "A running node keeps working during a rebuild. It searches the old index until the "
            "new one is complete, so the disk must have space for both. The command waits for the "
            "rebuild. If you interrupt the command, a running node still finishes the rebuild.",
    .example = "fedcat reindex",
    .work = reindex,
    .run = fc_client_run_command,
};
