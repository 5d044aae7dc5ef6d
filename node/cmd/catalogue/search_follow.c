/* Polls the node once a second with a cursor, and gets back the matches after the cursor and a new
 * cursor. A cursor that the node does not recognise, such as the initial zero, means "from now on".
 * Each poll uses a new connection, so the node may be restarted in between. */
#include "node/cmd/catalogue/search_follow.h"

#include <signal.h>
#include <time.h>

#include "node/control/cli/client.h"
#include "store/core/replica/news.h"
#include "store/derived/offers/lookup.h"

enum { POLL_INTERVAL_S = 1, MATCHES_MAX = 1000 };

struct follow {
    struct fc_cli *cli;
    struct fc_span query;
    fc_search_follow_show *show;
    /* The next three members are the cursor, which is only passed back to the node. The node keeps
     * a log of the changes that it has received. `epoch` identifies that log, and is 0 until the
     * node first responds. */
    uint64_t epoch;
    struct fc_news_mark mark; /* the position in that log */
    /* The position in a second log, of offers whose derived data (such as labels) changed while
     * their own entry did not. */
    struct fc_offer_changes_position changes;
    struct fc_buf pending; /* the last response's matches: pairs of participant and key hash */
    size_t shown;          /* how many of the pending matches have been shown */
    sigset_t stop_signals;
};

/* Asks for the matches after the saved cursor. */
static enum fc_err send_request(const struct follow *follow, struct fc_client *client,
                                struct fc_unpack *in)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 6);
    fc_pack_str(&arguments, follow->query);
    fc_pack_uint(&arguments, follow->epoch);
    fc_pack_uint(&arguments, follow->mark.index);
    fc_pack_uint(&arguments, follow->mark.version);
    fc_pack_bin(&arguments, fc_span(follow->mark.key_hash.b, 32));
    fc_pack_array(&arguments, 3);
    fc_pack_uint(&arguments, follow->changes.epoch);
    fc_pack_uint(&arguments, follow->changes.serial);
    fc_pack_uint(&arguments, follow->changes.index);
    return fc_client_call(client, FC_VERB_NEWS, &arguments, in);
}

/* Makes one request; sets `*more` if further results are ready. */
static enum fc_err fetch_matches(struct follow *follow, struct fc_client *client, bool *more)
{
    struct fc_unpack in;
    enum fc_err err = send_request(follow, client, &in);
    if (err != FC_OK)
        return err;

    /* The reply is [epoch, index, version, key hash, more, matches, changes]. */
    fc_unpack_array(&in, 7, 7);
    follow->epoch = fc_unpack_uint(&in, UINT64_MAX);
    follow->mark.index = fc_unpack_uint(&in, UINT64_MAX);
    follow->mark.version = fc_unpack_uint(&in, UINT64_MAX);
    follow->mark.key_hash = fc_message_get_hash(&in);
    *more = fc_unpack_uint(&in, 1) == 1;

    uint32_t count = fc_unpack_array(&in, 0, MATCHES_MAX);
    for (uint32_t i = 0; i < count; i++) {
        fc_unpack_array(&in, 2, 2);
        const struct fc_hash participant = fc_message_get_hash(&in);
        const struct fc_hash key_hash = fc_message_get_hash(&in);
        fc_buf_append(&follow->pending, participant.b, sizeof participant.b);
        fc_buf_append(&follow->pending, key_hash.b, sizeof key_hash.b);
    }

    fc_unpack_array(&in, 3, 3);
    follow->changes.epoch = fc_unpack_uint(&in, UINT64_MAX);
    follow->changes.serial = (uint32_t)fc_unpack_uint(&in, UINT32_MAX);
    follow->changes.index = (uint32_t)fc_unpack_uint(&in, UINT32_MAX);
    err = fc_unpack_end(&in);
    if (err != FC_OK)
        return err;
    return fc_buf_check(&follow->pending);
}

static enum fc_err show_pending(struct follow *follow, struct fc_client *client)
{
    const struct fc_hash *hashes = (const struct fc_hash *)(const void *)follow->pending.data;
    for (; follow->shown < follow->pending.len / (2 * sizeof *hashes); follow->shown++) {
        const struct fc_hash *match = &hashes[2 * follow->shown];
        enum fc_err err = follow->show(follow->cli, client, &match[0], &match[1]);
        if (err != FC_OK)
            return err;
    }
    fc_buf_clear(&follow->pending);
    follow->shown = 0;
    return FC_OK;
}

/* Shows all matches since the last poll. */
static enum fc_exit show_new_matches(struct follow *follow, struct fc_client *client)
{
    bool more = true;
    /* First show any matches that were left over when the node stopped. */
    enum fc_err err = show_pending(follow, client);
    while (more && err == FC_OK) {
        err = fetch_matches(follow, client, &more);
        if (err == FC_OK)
            err = show_pending(follow, client);
    }
    if (err == FC_OK || err == FC_E_CLOSED) /* the node is stopping: resume when it is back */
        return FC_EXIT_OK;
    return fc_client_fail(follow->cli, client, err, "search");
}

/* Returns false if a termination signal arrived. */
static bool wait_for_next_poll(const struct follow *follow)
{
    const struct timespec pause = {.tv_sec = POLL_INTERVAL_S};
    return sigtimedwait(&follow->stop_signals, nullptr, &pause) < 0;
}

enum fc_exit fc_search_follow(struct fc_cli *cli, struct fc_span query, fc_search_follow_show *show)
{
    struct follow follow = {.cli = cli, .query = query, .show = show};
    struct fc_client *first = nullptr;
    enum fc_exit status = FC_EXIT_OK;
    bool reported_stopped = false;
    if (fc_client_open(cli, &first) != FC_OK) /* fails if there is no node; also locates its home */
        return cli->status;
    fc_client_close(first);

    sigemptyset(&follow.stop_signals);
    sigaddset(&follow.stop_signals, SIGINT);
    sigaddset(&follow.stop_signals, SIGTERM);
    sigaddset(&follow.stop_signals, SIGHUP);
    sigprocmask(SIG_BLOCK, &follow.stop_signals, nullptr);

    do {
        struct fc_client *client = nullptr;
        /* Without a node this process would open the store, and keep a node from starting. */
        if (!fc_client_node_runs(cli)) {
            if (!reported_stopped) {
                fc_cli_note(cli, "the node in %s is not running; waiting for it to start",
                            cli->home.path);
            }
            reported_stopped = true;
            continue;
        }

        reported_stopped = false;
        if (fc_client_open(cli, &client) != FC_OK) {
            status = cli->status;
            break;
        }
        /* The node may have stopped since the check above. */
        if (fc_client_running(client))
            status = show_new_matches(&follow, client);
        fc_client_close(client);
        if (fflush(stdout) != 0)
            status = FC_EXIT_FAILED;
    } while (status == FC_EXIT_OK && wait_for_next_poll(&follow));
    fc_buf_finish(&follow.pending);
    return status;
}
