/* Polls the node once a second with a cursor, and gets back the matches after the cursor and a new
 * cursor. A cursor that the node does not recognise, such as an empty one, means "from now on".
 * Each poll uses a new connection, so the node may be restarted in between. */
#include "node/cmd/catalogue/search/follow.h"

#include <signal.h>
#include <time.h>

#include "node/cmd/catalogue/search/hit_text.h"
#include "node/control/cli/answer.h"
#include "node/control/rpc/search/arguments.h"

enum { POLL_INTERVAL_S = 1 };

struct follow {
    struct fc_cli *cli;
    struct fc_span query;
    struct fc_json_value *news; /* the node's last answer, with the cursor; NULL before the first */
    size_t shown;               /* how many of its matches have been shown */
    sigset_t stop_signals;
};

static enum fc_err fetch_matches(struct follow *follow, struct fc_client *client)
{
    struct fc_buf arguments = {};
    struct fc_json_value *news;
    fc_pack_array(&arguments, 2);
    fc_pack_str(&arguments, follow->query);
    fc_pack_str(&arguments, fc_json_span_of(follow->news, "cursor"));
    const enum fc_err err = fc_client_answer(client, FC_VERB_NEWS, &arguments, &news);
    if (err != FC_OK)
        return err;
    fc_json_free(follow->news);
    follow->news = news;
    follow->shown = 0;
    return FC_OK;
}

/* Prints a match as in a page of results, or as JSON in a line of its own. */
static enum fc_err show_match(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_json_value *match)
{
    char text[192];
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    (void)snprintf(text, sizeof text, "key:%s participant:%s", fc_json_text_of(match, "key_hash"),
                   fc_json_text_of(match, "participant"));
    const struct fc_search_arguments search = {.text = fc_span_str(text),
                                               .form = cli->json ? FC_SEARCH_HITS : FC_SEARCH_CARDS,
                                               .limit = 1};
    fc_search_arguments_pack(&search, &arguments);
    enum fc_err err = fc_client_answer(client, FC_VERB_SEARCH, &arguments, &answer);
    /* There is no hit if the entry was deleted meanwhile. */
    const struct fc_json_value *hit = fc_json_at(fc_json_get(answer, "hits"), 0);
    if (hit && cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_copy(json, nullptr, hit);
        err = fc_cli_print_json_line(json);
    } else if (hit) {
        fc_search_hit_print(cli, hit, false);
    }
    fc_json_free(answer);
    return err;
}

static enum fc_err show_pending(struct follow *follow, struct fc_client *client)
{
    const struct fc_json_value *matches = fc_json_get(follow->news, "matches");
    for (; follow->shown < fc_json_count(matches); follow->shown++) {
        const enum fc_err err = show_match(follow->cli, client, fc_json_at(matches, follow->shown));
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

/* Shows all matches since the last poll. */
static enum fc_exit show_new_matches(struct follow *follow, struct fc_client *client)
{
    bool more = true;
    /* First show any matches that were left over when the node stopped. */
    enum fc_err err = show_pending(follow, client);
    while (more && err == FC_OK) {
        err = fetch_matches(follow, client);
        more = fc_json_bool_of(follow->news, "more");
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

enum fc_exit fc_search_follow(struct fc_cli *cli, struct fc_span query)
{
    struct follow follow = {.cli = cli, .query = query};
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
    fc_json_free(follow.news);
    return status;
}
