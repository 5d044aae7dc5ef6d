/* Repairs a home that publishes with `submit --to`, and so has no peers to catch up with.
 *
 * After a rollback it may have signed versions under numbers that it had used before. None of them
 * has left the home, and none may: a node that sees both contests the feed. So the home's copy of
 * the feed is dropped before a node starts and fetches the hubs' copy. */
#include "node/cmd/node/repair/internal.h"

#include <stdlib.h>

#include "node/cmd/catalogue/hubs/submit_to_hubs.h"
#include "node/state/home/submissions.h"

enum { ROOM_BYTES = 4 * 1024 * 1024 };

static enum fc_err drop_feed(struct fc_replica *replica, const struct fc_hash *participant)
{
    enum fc_err err = fc_service_begin(replica, ROOM_BYTES);
    if (err == FC_OK)
        err = fc_replica_feed_remove(replica, participant);
    return fc_service_end(replica, err);
}

static enum fc_exit take_hubs_copy(struct fc_repair *repair, const struct fc_submissions *state)
{
    struct fc_cli *cli = repair->cli;
    struct fc_client *client = nullptr;
    struct fc_finding finding;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    fc_finding_begin(&finding, FC_REPAIR_RESTORE,
                     "the hubs have versions of the feed that this home does not know");
    enum fc_exit status =
        fc_forgotten_print_unsent(repair, client, &state->participant, state->confirmed);
    fc_finding_propose(
        &finding,
        "run a node for a moment, which fetches the catalogue with the hubs' copy of "
        "the feed",
        "the unsent changes, if any are listed above. Repeat them afterwards");
    if (status == FC_EXIT_OK && !fc_repair_agrees(repair))
        status = FC_EXIT_PARTLY;
    if (status == FC_EXIT_OK) {
        const enum fc_err err = drop_feed(fc_client_service(client)->replica, &state->participant);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "cannot drop this home's copy of the feed");
    }
    fc_client_close(client);
    fc_finding_end(repair, &finding, status == FC_EXIT_OK);
    return status;
}

static enum fc_exit has_unusable_key(const struct fc_repair *repair, bool *out)
{
    struct fc_own_feeds feeds;
    const enum fc_exit status = fc_own_feeds_examine(repair, &feeds);
    *out = feeds.unreadable_keys > 0;
    for (size_t i = 0; i < feeds.count; i++)
        *out = *out || feeds.list[i].need != FC_FEED_NEEDS_NOTHING;
    free(feeds.list);
    return status;
}

enum fc_exit fc_repair_nodeless_home(struct fc_repair *repair, bool *needs_node)
{
    const struct fc_restore *options = repair->options;
    struct fc_submissions state = {};
    enum fc_exit status = FC_EXIT_OK;
    *needs_node = true;
    (void)fc_submissions_read(&repair->cli->home, &state);
    if (!state.is_rolled_back && options->via_count > 0 && !repair->is_dry_run) {
        status = fc_submit_check_hubs(repair->cli, options->via, options->via_count);
        (void)fc_submissions_read(&repair->cli->home, &state);
    }
    const bool is_contested = status == FC_EXIT_PARTLY;
    if (status != FC_EXIT_OK && !is_contested)
        return status;
    if (state.is_rolled_back)
        return take_hubs_copy(repair, &state);
    if (is_contested || options->stolen)
        return FC_EXIT_OK;

    status = has_unusable_key(repair, needs_node);
    if (!*needs_node && (options->via_count == 0 || repair->is_dry_run))
        fc_repair_say("note", "no hub was asked whether this home was rolled back. To ask one, run "
                              "fedcat repair URL");
    return status;
}

enum fc_exit fc_repair_end_rollback(const struct fc_repair *repair, fc_version confirmed)
{
    const struct fc_home *home = &repair->cli->home;
    struct fc_submissions state;
    if (!fc_submissions_read(home, &state) || !state.is_rolled_back)
        return FC_EXIT_OK;
    state.is_rolled_back = false;
    state.confirmed = confirmed;
    const enum fc_err err = fc_submissions_write(home, &state);
    if (err != FC_OK)
        return fc_cli_fail(repair->cli, err, "%s/submitted.json", home->path);
    return FC_EXIT_OK;
}
